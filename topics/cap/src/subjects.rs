//! Designs, replicas, messages and requests in words and colours.

use crate::model::{Design, FIRST, Key, Message, Operation, Replica, Request};
use crate::record::{Call, Outcome, assignment};
use crate::{Settings, World};
use cluster::{Label, NodeId, Status};
use draw::scene::{Subject, Token};
use explainer::words::milliseconds;
use explainer::{SubjectInfo, Subjects, Tone};
use sim::Micros;

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = cluster::SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.nodes_and_clients()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        self.info(subject, facts)
    }

    fn describe(&self, _at: Micros) -> String {
        let unanswered = self.record.calls.iter().filter(|call| call.has_timed_out()).count();
        let name = design_name(self.settings.design());
        self.description(&format!(
            "{name}: {unanswered} of {} requests got no answer",
            self.record.calls.len()
        ))
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        self.node_ink(subject)
    }
}

pub fn status(world: &World, id: NodeId, _replica: &Replica) -> Status {
    role(world, id).map_or(Status::plain("running"), |role| Status::marked(role, Token::Blue))
}

fn facts(world: &World, id: NodeId, replica: &Replica) -> Vec<String> {
    let mut facts = vec![format!("in {}", world.settings.city(id).name())];
    facts.extend(
        world.record.keys().iter().map(|key| assignment(*key, replica.version(*key).value)),
    );
    let held = replica.held().iter();
    facts.extend(held.map(|update| {
        format!("holds back {}", assignment(update.request.key, update.version.value))
    }));
    facts
}

/// A message has the colour of the region in which its request began.
pub fn label(message: &Message) -> Label {
    let words = |request: &Request, of_x, of_y| if request.key == Key::X { of_x } else { of_y };
    let ask = |request: &Request, of_x, of_y| {
        Label::request(words(request, of_x, of_y), hue(request.via))
    };
    let reply =
        |request: &Request, of_x, of_y| Label::reply(words(request, of_x, of_y), hue(request.via));
    match message {
        Message::Forward(request @ Request { operation: Operation::Write(value), .. }) => {
            ask(request, "write x=#", "write y=#").of(*value)
        }
        Message::Forward(request @ Request { operation: Operation::Claim(value), .. }) => {
            ask(request, "claim x=#", "claim y=#").of(*value)
        }
        Message::Refuse(request) => ask(request, "refuse", "refuse"),
        Message::Forward(request) => ask(request, "read x", "read y"),
        Message::Query(request) => ask(request, "ask x", "ask y"),
        Message::Answer(request, version) if request.operation.is_refused_by(*version) => {
            reply(request, "refused", "refused")
        }
        Message::Answer(request, _) if request.operation.value().is_some() => {
            reply(request, "ack", "ack")
        }
        Message::Answer(request, version) | Message::Has(request, version) => {
            reply(request, "x=#", "y=#").of(version.value)
        }
        Message::Copy(updates) => match updates.as_slice() {
            [update] => ask(&update.request, "x=#", "y=#").of(update.version.value),
            _ => Label::request("# writes", Token::Pink).of(updates.len() as u32),
        },
        Message::Got(_) => Label::reply("ack", Token::Soft),
    }
}

pub fn design_name(design: Design) -> &'static str {
    match design {
        Design::Leader => "Single leader",
        Design::Majority => "Majority",
        Design::Chain => "Chain",
        Design::Anywhere => "Multi-leader",
        Design::Causal => "Multi-leader, causal",
    }
}

/// The last word of a design's name, for narrow places.
pub fn short_name(name: &str) -> String {
    explainer::words::capitalised(name.rsplit(' ').next().unwrap_or(name))
}

/// The rule by which the replicas answer.
pub fn rule(world: &World) -> &'static str {
    match (world.settings.design(), world.settings.read() == Operation::LocalRead) {
        (Design::Leader, false) => "The leader answers every read and every write.",
        (Design::Leader, true) => "The leader answers writes. Any replica answers reads.",
        (Design::Majority, false) => "A replica answers once a second replica has replied.",
        (Design::Majority, true) => "Writes need two replicas. Any replica answers reads.",
        (Design::Chain, false) => "Writes pass from head to tail. The tail answers reads.",
        (Design::Chain, true) => "Writes pass from head to tail. Any replica answers reads.",
        (Design::Anywhere, _) => "Each replica answers alone, and tells the others later.",
        (Design::Causal, _) => "Each replica answers alone, and applies causes first.",
    }
}

/// The part that a replica plays in the design, if it has a special one.
pub fn role(world: &World, id: NodeId) -> Option<&'static str> {
    match world.settings.design() {
        Design::Leader if id == FIRST => Some("leader"),
        Design::Chain if id == FIRST => Some("head"),
        Design::Chain if id + 1 == world.settings.replicas() => Some("tail"),
        _ => None,
    }
}

/// The colour of a region's own client.
pub fn hue(region: u16) -> Token {
    sketch::hue(region.into())
}

/// A request in a sentence without its full stop.
pub fn sentence(world: &World, call: &Call) -> String {
    let number = call.client + 1;
    let content = call.content();
    match (call.outcome, world.record.verdicts.broken_by(call)) {
        (Outcome::Waiting, _) => format!("Client {number} asks to {}", call.words()),
        (Outcome::TimedOut(_), _) => {
            format!("Client {number} gets no answer to its {}", call.verb())
        }
        (_, Some(_)) if call.is_write() => {
            format!("Client {number} gets {}, which was taken", call.request.key.name())
        }
        (_, None) if call.is_refused() => {
            format!("The claim of client {number} finds {content}, and is refused")
        }
        (_, Some(guarantee)) => format!("Client {number} reads {content}, {}", guarantee.reason()),
        (_, None) => format!("Client {number} {}s {content}", call.verb()),
    }
}

/// How a follower has decided on the latest request, if the request is a read with a bound on
/// staleness.
pub fn staleness_decision(world: &World) -> Option<String> {
    let request = world.record.calls.last()?.request;
    let Operation::ReadWithin(bound) = request.operation else { return None };
    let (_, age) = world.record.copy_age.filter(|(id, _)| *id == request.id)?;
    let verdict = if age <= bound { "fresh enough" } else { "too stale" };
    Some(format!("{}’s copy was {} old: {verdict}.", world.name(request.via), milliseconds(age)))
}

/// Whose answer a request depends on.
pub fn awaited_party(world: &World, call: &Call) -> String {
    let request = call.request;
    let is_up = world.is_up(request.via) && world.paused_until(request.via).is_none();
    let is_passed_on =
        (is_up || call.answer().is_some()) && request.operation != Operation::LocalRead;
    match world.settings.design() {
        Design::Leader if is_passed_on => "the leader".into(),
        Design::Majority if is_passed_on => "a majority".into(),
        Design::Chain if is_passed_on => "the tail".into(),
        _ => format!("replica {}", world.name(request.via)),
    }
}

pub fn log_call(world: &mut World, call: &Call) {
    let replica = world.title(call.request.via);
    let awaited = awaited_party(world, call);
    let (tone, text) = match (call.outcome, call.latency()) {
        (Outcome::Waiting, _) => (Tone::Plain, format!("It waits for {awaited}.")),
        (_, None) if call.is_write() => {
            (Tone::Warn, "It cannot know whether the write will take effect.".into())
        }
        (_, None) => (
            Tone::Warn,
            format!("It gave up after {}.", milliseconds(world.settings.timeout.micros())),
        ),
        (_, Some(0)) => (
            Tone::Plain,
            format!("{replica} answered at once, without waiting for another region."),
        ),
        (_, Some(latency)) => {
            (Tone::Plain, format!("It waited {} for {awaited}.", milliseconds(latency)))
        }
    };
    let tone = if world.record.verdicts.broken_by(call).is_some() { Tone::Bad } else { tone };
    world.log_event(tone, Some(call.request.via), &(sentence(world, call) + "."), &text);
}
