//! Records a gossip run's history and derives log events and checks from it. `TrackedUpdate` tracks
//! the spread of the one rumour or membership change that the picture shows.

use crate::member::{Node, contact};
use crate::model::{Change, State};
use crate::readouts::{ACCURATE, LISTED, REMOVED};
use crate::settings::{Action, Method};
use crate::trace::{self, Sighting, Trace};
use crate::{Rules, World, actions};
use cluster::{Fault, MOST_LETTERED, NodeId, Simulation};
use explainer::{Tone, grouped};
use sim::{CowVec, Micros, SECOND, decimal};
use std::rc::Rc;

/// The maximum number of events logged per action. Partitioning a large cluster would otherwise log
/// thousands.
const MOST_EVENTS: usize = 40;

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
    pub story: TrackedUpdate,
    reputations: Rc<Vec<SuspicionStatus>>,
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
    events_told: usize,
    last_change: Micros,
}

pub enum Report {
    /// A change in the node's member list, and the sender of the message that caused it.
    Changed(Change, Option<NodeId>),
    /// The number of a rumour, and the node that has told it.
    Rumour(u32, Option<NodeId>),
    AskedForHelp(NodeId),
    /// The number of a request, and the node that has answered it.
    Answered(usize, NodeId),
    Seen(Sighting),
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

impl Simulation for Rules {
    type Action = Action;
    type Alarm = Alarm;
    type Record = Record;
    const PATIENCE: Micros = 40 * SECOND;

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
        let story = &mut world.record.story;
        match report {
            Report::Changed(change, sender) => {
                if change.subject == id {
                    heard_of_itself(world, change);
                } else {
                    belief_changed(world, id, change);
                }
                trace::belief_changed(world, id, change, sender);
            }
            Report::Rumour(number, teller) if story.news == UpdateKind::Rumour(number) => {
                count_one(world, id, 1);
                trace::rumour_heard(world, id, teller);
            }
            Report::Seen(sighting) => trace::observe(world, id, sighting),
            Report::AskedForHelp(target)
                if target == story.subject && !story.was_probed_indirectly =>
            {
                story.was_probed_indirectly = true;
                tell(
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
                return started(world, number as NodeId - 1);
            }
            Fault::Crash(number) => {
                let id = number as NodeId - 1;
                reputation(world, id).last_crash_or_start = world.now;
                begin_story(world, UpdateKind::Dead, id);
                if world.record.story.informed_count() == 0 {
                    world.record.undetected.push((id, world.now));
                }
            }
            Fault::Pause(number, _)
            | Fault::Slow(number, _)
            | Fault::Jitter(number, _)
            | Fault::Lossy(number, _) => {
                begin_story(world, UpdateKind::Dead, number as NodeId - 1);
            }
            Fault::Cut(_) | Fault::CutLink(..) | Fault::Mute(_) => {
                world.record.story = TrackedUpdate::default();
                trace::begin_story(world);
            }
            _ => {}
        }
        start_deadline(world);
    }

    fn is_calm(world: &World) -> bool {
        let story = &world.record.story;
        let is_spreading =
            matches!(story.news, UpdateKind::Rumour(_)) && story.known_by_all.is_none();
        let is_past_deadline = world.now > story.began + world.settings.deadline.micros();
        (!is_spreading && world.settings.loss.is_zero()) || is_past_deadline
    }
}

/// The nodes that are up, excluding any that stopped after learning that they were declared dead.
pub fn active(world: &World) -> impl Iterator<Item = (NodeId, &Node)> {
    world.running().filter(|(id, node)| node.state(*id).is_listed())
}

fn reputation(world: &mut World, id: NodeId) -> &mut SuspicionStatus {
    let count = world.count();
    let all = Rc::make_mut(&mut world.record.reputations);
    all.resize(count, SuspicionStatus::default());
    &mut all[usize::from(id)]
}

pub fn begin_story(world: &mut World, news: UpdateKind, subject: NodeId) {
    world.record.story =
        TrackedUpdate { news, subject, began: world.now, ..TrackedUpdate::default() };
    trace::begin_story(world);
    recount(world);
}

fn recount(world: &mut World) {
    let story = &world.record.story;
    let audience = || {
        active(world)
            .filter(|(id, _)| *id != story.subject || matches!(story.news, UpdateKind::Rumour(_)))
    };
    let knowing = audience().filter(|(_, node)| story.is_known_by(node)).count();
    world.record.story.audience = audience().count();
    set_informed_count(world, knowing);
}

fn set_informed_count(world: &mut World, knowing: usize) {
    let story = &mut world.record.story;
    let took = world.now - story.began;
    let before = story.informed_count();
    story.curve.push((took, knowing));
    let passes_half = before * 2 < story.audience && knowing * 2 >= story.audience;
    let nodes = if matches!(story.news, UpdateKind::Rumour(_)) { "nodes" } else { "others" };
    let head = match story.known_by_all {
        None if knowing >= story.audience.max(1) => {
            format!("All {} {nodes} know.", grouped(knowing as i64))
        }
        None if story.audience > MOST_LETTERED && passes_half => "Half of the nodes know.".into(),
        _ => return,
    };
    story.known_by_all = (knowing >= story.audience).then_some(took);
    if took > 0 {
        let rounds = rounds(took.saturating_sub(story.declared.unwrap_or(0)));
        let news = match story.news {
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

pub fn news_in_words(world: &World) -> String {
    let TrackedUpdate { news, subject, .. } = world.record.story;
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
fn tell(world: &mut World, tone: Tone, (id, other): (NodeId, NodeId), does: &str, text: &str) {
    let is_aside = tone != Tone::Bad && matches!(world.record.story.news, UpdateKind::Rumour(_));
    if !is_aside && world.record.events_told < MOST_EVENTS {
        world.record.events_told += 1;
        let name = world.name(other);
        world.log_node_event(tone, id, &does.replace('@', &name), &text.replace('@', &name));
    }
}

/// Adjusts the count of informed nodes by `step` (+1 or -1), unless node `id` considers itself
/// dead.
fn count_one(world: &mut World, id: NodeId, step: isize) {
    if world.node(id).is_some_and(|node| node.state(id).is_listed()) {
        let story = &world.record.story;
        let knowing = story.informed_count().saturating_add_signed(step).min(story.audience);
        set_informed_count(world, knowing);
    }
}

fn heard_of_itself(world: &mut World, Change { subject, was, now, .. }: Change) {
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
    reputation(world, subject).is_suspected = false;
    tell(world, Tone::Plain, (subject, subject), does, text);
    if now == State::Dead {
        recount(world);
    }
}

fn belief_changed(world: &mut World, id: NodeId, Change { subject, was, now, is_own }: Change) {
    let is_up = world.is_up(subject);
    let pair = (id, subject);
    if now == State::Dead {
        world.record.end_undetected(subject, world.now);
    }
    let status = reputation(world, subject);
    if is_own && now == State::Suspect && !status.is_suspected {
        status.is_suspected = true;
        if is_up {
            world.record.false_suspicions += 1;
        }
        tell(
            world,
            Tone::Warn,
            pair,
            "suspects @",
            "Its probe has had no answer for a whole second.",
        );
    } else if is_own && now == State::Dead && !status.is_declared_dead {
        status.is_declared_dead = true;
        if is_up {
            tell(
                world,
                Tone::Bad,
                pair,
                "declares @ dead",
                "That is a false positive: @ is running.",
            );
            world.record.false_alarms += 1;
            let why = format!(
                "{} declares {} dead, which is running.",
                world.link(id),
                world.link(subject)
            );
            world.violate(ACCURATE, why);
        } else {
            tell(world, Tone::Plain, pair, "declares @ dead", "It is the first node to find out.");
        }
    } else if status.is_declared_dead && !is_up && now.is_listed() && !was.is_listed() {
        world.record.returns += 1;
        tell(
            world,
            Tone::Bad,
            pair,
            "lists @ again",
            "It found @, which is still down, on another node’s old list.",
        );
    }
    let story = &mut world.record.story;
    if story.news == UpdateKind::None && is_own {
        begin_story(world, UpdateKind::Dead, subject);
    } else if story.subject == subject && matches!(story.news, UpdateKind::Alive | UpdateKind::Dead)
    {
        match now {
            State::Suspect => _ = story.suspected.get_or_insert(world.now - story.began),
            State::Dead => _ = story.declared.get_or_insert(world.now - story.began),
            _ => {}
        }
        if was.is_listed() != now.is_listed() {
            let knows = now.is_listed() == (story.news == UpdateKind::Alive);
            count_one(world, id, if knows { 1 } else { -1 });
        }
    }
}

/// Handles a node's join or restart: the node contacts the first other active node as its seed.
pub fn started(world: &mut World, id: NodeId) {
    world.record.end_undetected(id, world.now);
    *reputation(world, id) =
        SuspicionStatus { last_crash_or_start: world.now, ..SuspicionStatus::default() };
    begin_story(world, UpdateKind::Alive, id);
    let seed = active(world).map(|(other, _)| other).find(|other| *other != id);
    if let Some(seed) = seed {
        world.run(id, |context| contact(context, seed));
    }
    start_deadline(world);
}

fn start_deadline(world: &mut World) {
    world.record.last_change = world.now;
    world.record.events_told = 0;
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
            reputation(world, id).last_crash_or_start
        };
        if changed > since {
            continue;
        }
        let wrong = active(world).find(|(_, node)| node.state(id).is_listed() != is_up);
        if let Some((holder, _)) = wrong {
            let (claim, does) =
                if is_up { (LISTED, "does not list") } else { (REMOVED, "still lists") };
            let seconds = world.settings.deadline.0;
            world.violate(
                claim,
                format!("{} {does} {} after {seconds} s.", world.link(holder), world.link(id)),
            );
        }
    }
}
