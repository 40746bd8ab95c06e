//! Observes a run, and derives its measurements, event log and invariant checks. The nodes send
//! `Report`s here.
//!
//! One rumour or membership change at a time is *tracked*: `TrackedUpdate` records how it spreads,
//! and the picture shows it. Each new fault, join or rumour replaces the tracked update.

use crate::member::{Node, contact};
use crate::model::{Change, State};
use crate::readouts::Invariant;
use crate::settings::{Action, Method};
use crate::trace::{self, Observation, Trace};
use crate::{Rules, World, actions, subjects};
use cluster::{Fault, Label, MOST_LETTERED, NodeId, Protocol, Status};
use explainer::{Tone, grouped};
use sim::{CowVec, Micros, SECOND, decimal};
use std::rc::Rc;

/// The maximum number of events logged per action. Partitioning a large cluster would otherwise log
/// thousands.
const MAX_EVENTS: usize = 40;

#[derive(Clone, Hash)]
pub enum Alarm {
    /// The deadline by which all member lists must reflect the change that happened at the given
    /// time.
    Deadline(Micros),
    /// A forwarded request times out. The fields are the request's index and the forwarding node.
    Request(usize, NodeId),
}

#[derive(Clone, Copy, Default, PartialEq, Hash)]
pub enum UpdateKind {
    #[default]
    None,
    Rumour(u32),
    Alive,
    Dead,
}

#[derive(Clone, Default, Hash)]
pub struct TrackedUpdate {
    pub news: UpdateKind,
    /// The node whose membership change is being tracked, or the node that started the rumour.
    pub subject: NodeId,
    pub began: Micros,
    /// The time from `began` until `subject` was first suspected.
    pub suspected: Option<Micros>,
    /// The time from `began` until `subject` was first declared dead.
    pub declared: Option<Micros>,
    /// The time from `began` until all nodes had received the update.
    pub known_by_all: Option<Micros>,
    /// The number of nodes that should receive the update.
    pub audience: usize,
    /// The update's spread, as `(time since began, number of informed nodes)`.
    pub curve: CowVec<(Micros, usize)>,
    was_probed_indirectly: bool,
}

/// Whether a node has been suspected or declared dead since it last started. Refuting a suspicion
/// clears `is_suspected`.
#[derive(Clone, Copy, Default, Hash)]
pub struct SuspicionStatus {
    is_suspected: bool,
    pub is_declared_dead: bool,
    last_crash_or_start: Micros,
}

#[derive(Clone, Default, Hash)]
pub struct Record {
    pub tracked: TrackedUpdate,
    statuses: Rc<Vec<SuspicionStatus>>,
    pub trace: Trace,
    pub rumours: u32,
    /// For each request, whether it has been answered.
    pub requests: Vec<bool>,
    pub false_suspicions: usize,
    pub false_alarms: usize,
    /// The number of times that a dead node was added back to a member list.
    pub returns: usize,
    /// The crashed nodes that no node has declared dead yet, each with the time of its crash.
    undetected: Vec<(NodeId, Micros)>,
    /// The longest that an earlier crash stayed undetected.
    longest_undetected: Micros,
    /// The events logged since `last_change`, which `MAX_EVENTS` limits.
    events_logged: usize,
    /// The time of the latest fault, repair or join.
    last_change: Micros,
}

/// What a node tells the observer about itself.
pub enum Report {
    /// A change in the node's member list, and the sender of the message that caused it.
    Changed(Change, Option<NodeId>),
    /// The number of a rumour, and the node that has told it.
    Rumour(u32, Option<NodeId>),
    /// The node has begun indirect probes of this target.
    AskedForHelp(NodeId),
    /// The number of a request, and the node that has answered it.
    Answered(usize, NodeId),
    Seen(Observation),
}

impl Record {
    /// The longest time for which a node has been down without being declared dead.
    pub fn time_undetected(&self, now: Micros) -> Micros {
        self.undetected
            .iter()
            .map(|(_, crashed)| now - crashed)
            .fold(self.longest_undetected, Micros::max)
    }

    fn end_undetected(&mut self, id: NodeId, now: Micros) {
        self.longest_undetected = self.time_undetected(now);
        self.undetected.retain(|(other, _)| *other != id);
    }
}

impl TrackedUpdate {
    pub fn is_known_by(&self, node: &Node) -> bool {
        match self.news {
            UpdateKind::None => false,
            UpdateKind::Rumour(number) => node.rumour >= number,
            news => node.state(self.subject).is_listed() == (news == UpdateKind::Alive),
        }
    }

    /// The time from the first node that knew the news to the last.
    pub fn spread_time(&self) -> Option<Micros> {
        self.known_by_all.map(|all| all.saturating_sub(self.declared.unwrap_or(0)))
    }

    pub fn informed_count(&self) -> usize {
        self.curve.last().map_or(0, |(_, count)| *count)
    }
}

impl Protocol for Rules {
    type Action = Action;
    type Alarm = Alarm;
    type Record = Record;
    const PATIENCE: Micros = 40 * SECOND;
    const NODE: &'static str = "node";

    fn open(world: &mut World) {
        let text = match world.settings.method {
            Method::Swim => {
                "Once a second, each pings one other node. News piggybacks on the pings and their \
                 acks."
            }
            Method::Counters => {
                "Once a second, each raises its own counter and sends all counters to random \
                 partners."
            }
            Method::Monitor => {
                "Once a second, each reports to the first node, and gets the list of members from \
                 it."
            }
            Method::AllToAll => "Once a second, each sends a heartbeat to every other node.",
        };
        world.log_event(
            Tone::Plain,
            None,
            &format!("{} nodes know each other.", grouped(world.count() as i64)),
            text,
        );
    }

    fn alarm(world: &mut World, alarm: Alarm) {
        match alarm {
            Alarm::Deadline(since) => check_lists(world, since),
            Alarm::Request(number, entry) => actions::time_out_request(world, number, entry),
        }
    }

    fn observe(world: &mut World, id: NodeId, report: Report) {
        let tracked = &mut world.record.tracked;
        match report {
            Report::Changed(change, sender) => {
                if change.subject == id {
                    own_state_changed(world, change);
                } else {
                    belief_changed(world, id, change);
                }
                trace::belief_changed(world, id, change, sender);
            }
            Report::Rumour(number, informant) if tracked.news == UpdateKind::Rumour(number) => {
                adjust_informed_count(world, id, 1);
                trace::rumour_heard(world, id, informant);
            }
            Report::Seen(observation) => trace::observe(world, id, observation),
            Report::AskedForHelp(target)
                if target == tracked.subject && !tracked.was_probed_indirectly =>
            {
                tracked.was_probed_indirectly = true;
                log_about(
                    world,
                    Tone::Plain,
                    (id, target),
                    "gets no direct ack from @",
                    "It begins indirect probes of @.",
                );
            }
            Report::Answered(number, owner) => {
                world.record.requests[number] = true;
                let text = format!("{} has served it.", world.title(owner));
                world.log_node_event(Tone::Plain, id, "answers the request", &text);
            }
            _ => {}
        }
    }

    fn observe_fault(world: &mut World, fault: &Fault) {
        trace::observe_fault(world, fault);
        match *fault {
            Fault::Restart(number) | Fault::Wipe(number) => {
                return handle_start(world, number as NodeId - 1);
            }
            Fault::Crash(number) => {
                let id = number as NodeId - 1;
                suspicion_status(world, id).last_crash_or_start = world.now;
                begin_tracking(world, UpdateKind::Dead, id);
                if world.record.tracked.informed_count() == 0 {
                    world.record.undetected.push((id, world.now));
                }
            }
            Fault::Pause(number, _)
            | Fault::Slow(number, _)
            | Fault::Jitter(number, _)
            | Fault::Lossy(number, _) => {
                begin_tracking(world, UpdateKind::Dead, number as NodeId - 1);
            }
            Fault::Cut(_) | Fault::CutLink(..) | Fault::Mute(_) => {
                world.record.tracked = TrackedUpdate::default();
                trace::begin_tracking(world);
            }
            _ => {}
        }
        start_deadline(world);
    }

    fn is_calm(world: &World) -> bool {
        let tracked = &world.record.tracked;
        let is_spreading =
            matches!(tracked.news, UpdateKind::Rumour(_)) && tracked.known_by_all.is_none();
        let is_past_deadline = world.now > tracked.began + world.settings.deadline.micros();
        (!is_spreading && world.settings.loss.is_zero()) || is_past_deadline
    }

    fn label(message: &Self::Message) -> Label {
        subjects::label(message)
    }

    fn status(world: &World, id: NodeId, node: &Self::Node) -> Status {
        subjects::status(world, id, node)
    }

    fn opened(world: &World) -> NodeId {
        world.record.tracked.subject
    }
}

/// The nodes that are up, excluding any that stopped after learning that they were declared dead.
pub fn active(world: &World) -> impl Iterator<Item = (NodeId, &Node)> {
    world.running().filter(|(id, node)| node.state(*id).is_listed())
}

fn suspicion_status(world: &mut World, id: NodeId) -> &mut SuspicionStatus {
    let count = world.count();
    let all = Rc::make_mut(&mut world.record.statuses);
    all.resize(count, SuspicionStatus::default());
    &mut all[usize::from(id)]
}

pub fn begin_tracking(world: &mut World, news: UpdateKind, subject: NodeId) {
    world.record.tracked =
        TrackedUpdate { news, subject, began: world.now, ..TrackedUpdate::default() };
    trace::begin_tracking(world);
    recount(world);
}

/// Counts from scratch how many nodes should hear the tracked update, and how many have.
fn recount(world: &mut World) {
    let tracked = &world.record.tracked;
    // A membership change is news to all but its subject.
    let is_rumour = matches!(tracked.news, UpdateKind::Rumour(_));
    let audience = || active(world).filter(|(id, _)| *id != tracked.subject || is_rumour);
    let knowing = audience().filter(|(_, node)| tracked.is_known_by(node)).count();
    world.record.tracked.audience = audience().count();
    set_informed_count(world, knowing);
}

/// Extends the curve of informed nodes, and logs when half or all of them know.
fn set_informed_count(world: &mut World, knowing: usize) {
    let tracked = &mut world.record.tracked;
    let took = world.now - tracked.began;
    let before = tracked.informed_count();
    tracked.curve.push((took, knowing));
    if tracked.known_by_all.is_some() {
        return;
    }

    let passes_half = before * 2 < tracked.audience && knowing * 2 >= tracked.audience;
    let nodes = if matches!(tracked.news, UpdateKind::Rumour(_)) { "nodes" } else { "others" };
    let head = if knowing >= tracked.audience.max(1) {
        format!("All {} {nodes} know.", grouped(knowing as i64))
    } else if tracked.audience > MOST_LETTERED && passes_half {
        "Half of the nodes know.".into()
    } else {
        return;
    };
    tracked.known_by_all = (knowing >= tracked.audience).then_some(took);
    if took > 0 {
        let rounds = rounds(took.saturating_sub(tracked.declared.unwrap_or(0)));
        let news = match tracked.news {
            UpdateKind::Rumour(_) => "The rumour".into(),
            _ => format!("The news {}", news_in_words(world)),
        };
        let text = format!("{news} has reached them in {rounds} rounds.");
        world.log_event(Tone::Plain, None, &head, &text);
    }
}

/// A duration as a number of one-second rounds: “2.3”.
pub fn rounds(duration: Micros) -> String {
    decimal::fixed(duration as f64 / SECOND as f64, 1)
}

/// The tracked update as the object of "has heard", such as "that C is dead".
pub fn news_in_words(world: &World) -> String {
    let TrackedUpdate { news, subject, .. } = world.record.tracked;
    match news {
        UpdateKind::Alive => format!("that {} is a member", world.name(subject)),
        UpdateKind::Dead if world.is_up(subject) => {
            format!("that {} is declared dead", world.name(subject))
        }
        UpdateKind::Dead => format!("that {} is dead", world.name(subject)),
        _ => "the rumour".into(),
    }
}

/// Logs an event in which node `id` acts on node `other`. `@` in `does` and `text` is replaced by
/// the name of `other`.
fn log_about(world: &mut World, tone: Tone, (id, other): (NodeId, NodeId), does: &str, text: &str) {
    // While a rumour is tracked, only bad events are worth a distraction.
    let is_aside = tone != Tone::Bad && matches!(world.record.tracked.news, UpdateKind::Rumour(_));
    if !is_aside && world.record.events_logged < MAX_EVENTS {
        world.record.events_logged += 1;
        let name = world.name(other);
        world.log_node_event(tone, id, &does.replace('@', &name), &text.replace('@', &name));
    }
}

/// Adjusts the count of informed nodes by `step` (+1 or -1), unless node `id` considers itself
/// dead.
fn adjust_informed_count(world: &mut World, id: NodeId, step: isize) {
    if world.node(id).is_some_and(|node| node.state(id).is_listed()) {
        let tracked = &world.record.tracked;
        let knowing = tracked.informed_count().saturating_add_signed(step).min(tracked.audience);
        set_informed_count(world, knowing);
    }
}

/// Logs how a node reacts to hearing that it is suspected or declared dead.
fn own_state_changed(world: &mut World, Change { subject, was, now, .. }: Change) {
    let (does, text) = match (was, now) {
        (_, State::Dead) => {
            ("hears that it was declared dead", "The others ignore it from now on, so it stops.")
        }
        (State::Dead, _) => {
            ("hears that it was declared dead", "It joins again under a new identity.")
        }
        _ => (
            "refutes the suspicion",
            "It raises its incarnation number. News with the higher number wins.",
        ),
    };
    suspicion_status(world, subject).is_suspected = false;
    log_about(world, Tone::Plain, (subject, subject), does, text);
    if now == State::Dead {
        recount(world);
    }
}

/// Handles a change in what node `id` believes about another node.
fn belief_changed(world: &mut World, id: NodeId, change: Change) {
    if change.now == State::Dead {
        world.record.end_undetected(change.subject, world.now);
    }
    log_accusation_or_revival(world, id, change);
    track_change(world, id, change);
}

/// Logs and counts the first suspicion of a node, the first verdict on it, and each time that it is
/// put back on a list although it is down.
fn log_accusation_or_revival(world: &mut World, id: NodeId, change: Change) {
    let Change { subject, was, now, is_own } = change;
    let is_up = world.is_up(subject);
    let pair = (id, subject);
    let status = suspicion_status(world, subject);
    let is_listed_again = now.is_listed() && !was.is_listed();

    if is_own && now == State::Suspect && !status.is_suspected {
        status.is_suspected = true;
        if is_up {
            world.record.false_suspicions += 1;
        }
        let text = "Its probe has had no answer for a whole second.";
        log_about(world, Tone::Warn, pair, "suspects @", text);
    } else if is_own && now == State::Dead && !status.is_declared_dead {
        status.is_declared_dead = true;
        if is_up {
            record_false_alarm(world, id, subject);
        } else {
            let text = "It is the first node to find out.";
            log_about(world, Tone::Plain, pair, "declares @ dead", text);
        }
    } else if status.is_declared_dead && !is_up && is_listed_again {
        world.record.returns += 1;
        let text = "It found @, which is still down, on another node’s old list.";
        log_about(world, Tone::Bad, pair, "lists @ again", text);
    }
}

fn record_false_alarm(world: &mut World, accuser: NodeId, accused: NodeId) {
    let text = "That is a false positive: @ is running.";
    log_about(world, Tone::Bad, (accuser, accused), "declares @ dead", text);
    world.record.false_alarms += 1;

    let why =
        format!("{} declares {} dead, which is running.", world.link(accuser), world.link(accused));
    world.violate(Invariant::Accurate, why);
}

/// Adds a change to the tracked update if it is about the same node. If nothing is tracked, a
/// node's own finding starts a new update.
fn track_change(world: &mut World, id: NodeId, change: Change) {
    let Change { subject, was, now, is_own } = change;
    let tracked = &mut world.record.tracked;
    if tracked.news == UpdateKind::None && is_own {
        return begin_tracking(world, UpdateKind::Dead, subject);
    }
    let tracks_membership = matches!(tracked.news, UpdateKind::Alive | UpdateKind::Dead);
    if tracked.subject != subject || !tracks_membership {
        return;
    }

    if now == State::Suspect {
        tracked.suspected.get_or_insert(world.now - tracked.began);
    } else if now == State::Dead {
        tracked.declared.get_or_insert(world.now - tracked.began);
    }
    if was.is_listed() != now.is_listed() {
        let knows = now.is_listed() == (tracked.news == UpdateKind::Alive);
        adjust_informed_count(world, id, if knows { 1 } else { -1 });
    }
}

/// Handles a node's join or restart: the node contacts the first other active node as its seed.
pub fn handle_start(world: &mut World, id: NodeId) {
    world.record.end_undetected(id, world.now);
    *suspicion_status(world, id) =
        SuspicionStatus { last_crash_or_start: world.now, ..SuspicionStatus::default() };
    begin_tracking(world, UpdateKind::Alive, id);
    let seed = active(world).map(|(other, _)| other).find(|other| *other != id);
    if let Some(seed) = seed {
        world.run(id, |context| contact(context, seed));
    }
    start_deadline(world);
}

/// Schedules the check that all member lists have caught up with a change that happens now.
fn start_deadline(world: &mut World) {
    world.record.last_change = world.now;
    world.record.events_logged = 0;
    world.set_alarm(world.settings.deadline.micros(), Alarm::Deadline(world.now));
}

/// Checks that every member list contains the live nodes and no crashed nodes. Skips nodes that
/// crashed after `since`, and all live nodes if there was any fault, repair or join after `since`.
pub fn check_lists(world: &mut World, since: Micros) {
    for id in 0..world.count() as NodeId {
        let is_up = world.is_up(id);
        let changed = if is_up {
            world.record.last_change
        } else {
            suspicion_status(world, id).last_crash_or_start
        };
        if changed > since {
            continue;
        }
        let wrong = active(world).find(|(_, node)| node.state(id).is_listed() != is_up);
        if let Some((holder, _)) = wrong {
            let (claim, does) = if is_up {
                (Invariant::Listed, "does not list")
            } else {
                (Invariant::Removed, "still lists")
            };
            let seconds = world.settings.deadline.0;
            world.violate(
                claim,
                format!("{} {does} {} after {seconds} s.", world.link(holder), world.link(id)),
            );
        }
    }
}
