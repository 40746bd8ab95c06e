//! Samples of how far each server's log had got over the last seconds. The picture uses them for
//! the chart of the lag, for the phases of a write, and to move markers smoothly between entries.

use crate::World;
use crate::model::MOST_SERVERS;
use crate::record::{KeyEvent, followers, leaders, set_key_event, slowest_follower};
use crate::server::Node;
use cluster::NodeId;
use sim::{CowVec, Micros, SECOND};

/// How far back the samples reach at least.
pub const KEPT_FOR: Micros = 3 * SECOND;
/// A follower with this many writes on disk that it has not applied has a backlog.
const BACKLOG: usize = 3;

#[derive(Clone, Default, Hash)]
pub struct History {
    /// A sample for each change, the oldest first.
    samples: CowVec<(Micros, Sample)>,
    pub catch_up: Option<CatchUp>,
    /// The largest lag of the whole run, in writes.
    pub peak_lag: usize,
}

#[derive(Clone, Copy, Default, PartialEq, Hash)]
pub struct Sample {
    pub servers: [Positions; MOST_SERVERS],
    /// The fewest entries that a running server has applied.
    pub least_applied: u32,
    /// The lag of the slowest follower, in writes.
    pub lag: u32,
    pub trouble: Option<Trouble>,
}

/// How many entries of a log have reached each state.
#[derive(Clone, Copy, Default, PartialEq, Hash)]
pub struct Positions {
    pub received: u32,
    pub on_disk: u32,
    pub applied: u32,
    pub acknowledged: u32,
}

/// A reason for lag, which the chart shows as a shaded band.
#[derive(Clone, Copy, PartialEq, Hash)]
pub enum Trouble {
    NoLeader,
    Cut,
    /// Writes come faster than some follower applies them.
    Overload,
}

/// The time in which a follower works off its backlog, from the end of an overload.
#[derive(Clone, Copy, Hash)]
pub struct CatchUp {
    pub follower: NodeId,
    pub began: Micros,
    pub ended: Option<Micros>,
}

impl CatchUp {
    pub fn duration(&self, now: Micros) -> Micros {
        self.ended.unwrap_or(now) - self.began
    }
}

impl Sample {
    pub fn of(&self, id: NodeId) -> Positions {
        self.servers.get(usize::from(id)).copied().unwrap_or_default()
    }
}

impl History {
    /// The sample that holds at a moment, and all later ones.
    pub fn since(&self, moment: Micros) -> impl Iterator<Item = &(Micros, Sample)> {
        let first_later = self.samples.partition_point(|(at, _)| *at <= moment);
        self.samples.from(first_later.saturating_sub(1))
    }

    pub fn at(&self, moment: Micros) -> Sample {
        self.since(moment).next().map(|(_, sample)| *sample).unwrap_or_default()
    }

    /// The mean of a value over the last `span`. After a step, it reaches the new value in that
    /// time.
    pub fn mean(&self, now: Micros, span: Micros, value: &dyn Fn(&Sample) -> u32) -> f32 {
        // Integrate as if the first value had lasted, and then correct that for each change.
        let start = now.saturating_sub(span);
        let mut sum = i64::from(value(&self.at(start))) * span as i64;
        for ((_, before), (at, after)) in self.since(start).zip(self.since(start).skip(1)) {
            if *at > now {
                break;
            }
            let change = i64::from(value(after)) - i64::from(value(before));
            let lasted = (now - at).min(span);
            sum += change * lasted as i64;
        }
        (sum as f64 / span.max(1) as f64) as f32
    }
}

/// Whether writes come faster than this follower applies them.
pub fn is_overloaded(world: &World, node: &Node) -> bool {
    world.settings.writes_per_second * node.replay_time(&world.settings) > SECOND
}

pub fn has_backlog(node: &Node) -> bool {
    node.replica.flushed >= node.replica.applied + BACKLOG
}

fn trouble(world: &World) -> Option<Trouble> {
    if leaders(world).next().is_none() {
        Some(Trouble::NoLeader)
    } else if !world.network.is_whole() {
        Some(Trouble::Cut)
    } else if followers(world).any(|(_, node)| is_overloaded(world, node)) {
        Some(Trouble::Overload)
    } else {
        None
    }
}

/// Adds a sample, if anything has changed.
pub fn sample(world: &mut World) {
    let mut servers = [Positions::default(); MOST_SERVERS];
    for (positions, (_, Node { replica, .. })) in servers.iter_mut().zip(world.nodes()) {
        *positions = Positions {
            received: replica.log.len() as u32,
            on_disk: replica.flushed as u32,
            applied: replica.applied as u32,
            acknowledged: replica.acknowledged as u32,
        };
    }

    let running = world.running().filter(|(id, _)| *id < world.settings.servers());
    let least_applied = running.map(|(_, node)| node.replica.applied as u32).min().unwrap_or(0);
    let (slowest, lag) = slowest_follower(world).unwrap_or_default();
    world.record.history.peak_lag = world.record.history.peak_lag.max(lag);
    let sample = Sample { servers, least_applied, lag: lag as u32, trouble: trouble(world) };

    let now = world.now;
    let before = world.record.history.samples.last().map(|(_, sample)| *sample);
    if before != Some(sample) {
        follow_catch_up(world, before.unwrap_or_default(), sample, slowest);
        let samples = &mut world.record.history.samples;
        samples.drop_front_if(|(at, _)| at + 2 * KEPT_FOR < now);
        samples.push((now, sample));
    }
}

/// Starts timing a catch-up when an overload ends, and stops when the lag is gone.
fn follow_catch_up(world: &mut World, before: Sample, sample: Sample, slowest: NodeId) {
    let has_backlog = world.node(slowest).is_some_and(has_backlog);
    let catch_up = &mut world.record.history.catch_up;
    if sample.trouble.is_some() {
        *catch_up = None;
    } else if before.trouble == Some(Trouble::Overload) && has_backlog {
        *catch_up = Some(CatchUp { follower: slowest, began: world.now, ended: None });
    } else if let Some(catch_up) = catch_up
        && catch_up.ended.is_none()
        && sample.lag == 0
    {
        catch_up.ended = Some(world.now);
        let follower = catch_up.follower;
        set_key_event(world, KeyEvent::CaughtUp(follower));
    }
}
