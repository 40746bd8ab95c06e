//! Records SWIM probes for the picture, and chooses the most interesting one to show.
//!
//! In a probe, the *origin* pings a *target*. Without an ack, it asks *helpers* to relay the ping.
//! A `ProbeTrail` holds all messages of one probe, and its outcome.

use super::{Belief, Situation, Update, current, latest_flight};
use crate::World;
use crate::member::Timer;
use crate::model::State;
use crate::model::swim::Probe;
use crate::record::UpdateKind;
use cluster::{Flight, NodeId};
use sim::{Micros, SECOND};

const MAX_OPEN: usize = 8;
/// How long a probe that ran into trouble stays in the picture, while ordinary ones come and go.
const TROUBLE_SHOWN_FOR: Micros = 4 * SECOND;

#[derive(Clone, Copy, PartialEq, Hash)]
pub enum Direction {
    Ping,
    Ack,
}

/// One message of a probe.
#[derive(Clone, Copy, Hash)]
pub struct Leg {
    pub flight: Flight,
    pub direction: Direction,
    /// The node that relays it. `None` for the direct ping and its ack.
    pub helper: Option<NodeId>,
}

#[derive(Clone, Copy, PartialEq, Hash)]
pub enum Outcome {
    Open,
    /// With the helper that has delivered the ack.
    Acked(Option<NodeId>),
    Suspected,
    /// With the moment at which the origin heard the refutation.
    Refuted(Micros),
    Declared,
}

#[derive(Clone, Hash)]
pub struct ProbeTrail {
    pub probe: Probe,
    pub began: Micros,
    /// When the origin stops waiting for the direct ack, and asks helpers.
    pub ping_ends: Micros,
    /// When the origin stops waiting for any ack.
    pub ends: Micros,
    pub legs: Vec<Leg>,
    pub outcome: Outcome,
}

impl ProbeTrail {
    pub fn helpers(&self) -> impl Iterator<Item = NodeId> {
        self.legs
            .iter()
            .filter(|leg| leg.flight.from == self.probe.origin)
            .filter_map(|leg| leg.helper)
    }

    /// Whether this probe, which is over, should stay in the picture in place of a later one.
    fn outranks(&self, later: Outcome, now: Micros) -> bool {
        match (self.outcome, later) {
            (Outcome::Suspected | Outcome::Declared, _) => true,
            (Outcome::Refuted(at), Outcome::Open | Outcome::Acked(_)) => {
                now < at + TROUBLE_SHOWN_FOR
            }
            (Outcome::Acked(Some(_)), Outcome::Open | Outcome::Acked(None)) => {
                now < self.began + TROUBLE_SHOWN_FOR
            }
            _ => false,
        }
    }
}

#[derive(Clone, Default, Hash)]
pub struct Probes {
    open: Vec<ProbeTrail>,
    /// The most interesting of the probes that are over.
    closed: Option<ProbeTrail>,
}

impl Probes {
    pub fn keep_only_open_probes_of(&mut self, target: Option<NodeId>) {
        self.open.retain(|trail| Some(trail.probe.target) == target);
        self.closed = None;
    }

    /// Updates the outcome of the closed probe when its origin changes its mind about the target.
    pub fn belief_changed(&mut self, update: &Update) {
        let Some(trail) = self.closed.as_mut().filter(|trail| trail.probe.origin == update.node)
        else {
            return;
        };
        trail.outcome = match (trail.outcome, update.belief) {
            (Outcome::Suspected, Belief::Dead) => Outcome::Declared,
            (Outcome::Suspected, _) => Outcome::Refuted(update.at),
            (Outcome::Declared, Belief::Joined) => {
                self.closed = None;
                return;
            }
            (outcome, _) => outcome,
        };
    }
}

/// The probe that the picture shows.
pub fn shown(world: &World) -> Option<&ProbeTrail> {
    let Probes { open, closed } = &world.record.trace.probes;
    let is_running =
        |trail: &&ProbeTrail| world.is_up(trail.probe.origin) && world.now <= trail.ends;
    let Some(running) = open.iter().find(is_running) else { return closed.as_ref() };
    let standing = closed.as_ref().filter(|closed| closed.outranks(Outcome::Open, world.now));
    standing.or(Some(running))
}

/// Without a member to follow, the picture follows the probes across a broken link, or else the
/// probes of the first node.
fn is_followed(world: &World, probe: Probe) -> bool {
    let tracked = &world.record.tracked;
    if world.record.trace.situation == Situation::Partition {
        return false;
    }
    match tracked.news {
        UpdateKind::Dead => probe.target == tracked.subject,
        UpdateKind::None if world.network.is_whole() => probe.origin == 0,
        UpdateKind::None => world.network.is_cut(probe.target, probe.origin),
        UpdateKind::Rumour(_) | UpdateKind::Alive => false,
    }
}

/// The probe as its origin first sent it, which identifies its trail.
fn direct(mut probe: Probe) -> Probe {
    probe.is_indirect = false;
    probe
}

/// Records a ping or an ack. A direct ping opens a new trail.
pub fn sent(world: &mut World, (from, to): (NodeId, NodeId), probe: Probe, direction: Direction) {
    if !is_followed(world, probe) {
        return;
    }
    let Some(flight) = latest_flight(world, (from, to)) else { return };
    let helper = [from, to].into_iter().find(|id| ![probe.origin, probe.target].contains(id));
    let leg = Leg { flight, direction, helper };

    let starts_probe = direction == Direction::Ping && helper.is_none();
    if starts_probe {
        let due = |wanted| {
            world.timers(from).find(|(timer, ..)| *timer == wanted).map_or(world.now, |(.., at)| at)
        };
        let began = world.now;
        let ping_ends = due(Timer::Ping);
        let ends = due(Timer::Period);
        let open = &mut world.record.trace.probes.open;
        if open.len() == MAX_OPEN {
            open.remove(0);
        }
        open.push(ProbeTrail {
            probe,
            began,
            ping_ends,
            ends,
            legs: vec![leg],
            outcome: Outcome::Open,
        });
    } else if let Some(trail) =
        world.record.trace.probes.open.iter_mut().find(|trail| trail.probe == direct(probe))
    {
        trail.legs.push(leg);
    }
}

pub fn record_ack(world: &mut World, from: NodeId, probe: Probe) {
    close(world, direct(probe), Outcome::Acked(probe.is_indirect.then_some(from)));
}

pub fn record_failure(world: &mut World, origin: NodeId, target: NodeId) {
    let mut probes = world.record.trace.probes.open.iter().map(|trail| trail.probe);
    let Some(probe) = probes.find(|probe| (probe.origin, probe.target) == (origin, target)) else {
        return;
    };
    let outcome = match world.node(origin).map(|node| node.state(target)) {
        Some(State::Suspect) => Outcome::Suspected,
        Some(State::Alive) => Outcome::Refuted(world.now),
        _ => Outcome::Declared,
    };
    close(world, probe, outcome);
}

/// Ends an open probe. It replaces the closed probe, unless the closed probe is more interesting.
fn close(world: &mut World, probe: Probe, outcome: Outcome) {
    let open = &mut world.record.trace.probes.open;
    let Some(place) = open.iter().position(|trail| trail.probe == probe) else { return };
    let mut trail = ProbeTrail { outcome, ..open.remove(place) };
    // The network forgets its messages after a while, and the trail may stay for longer.
    for leg in &mut trail.legs {
        leg.flight = current(world, &leg.flight);
    }
    let closed = &mut world.record.trace.probes.closed;
    if !closed.as_ref().is_some_and(|closed| closed.outranks(outcome, world.now)) {
        *closed = Some(trail);
    }
}
