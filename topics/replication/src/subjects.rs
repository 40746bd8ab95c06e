//! Names and descriptions of the servers and their messages, for tooltips, the sequence diagram and
//! screen readers. In a message's label, `#` is replaced by the number given to `of`.

use crate::model::Epoch;
use crate::record::{self, leaders};
use crate::server::{Message, Node, Replay};
use crate::settings::{Leaders, Settings};
use crate::{World, clients, failover};
use cluster::{Label, NodeId, Status};
use draw::scene::{Subject, Token};
use explainer::words::count;
use explainer::{SubjectInfo, Subjects};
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
        let all: Vec<NodeId> = leaders(self).map(|(id, _)| id).collect();
        let names = cluster::names(&all, self.count());
        let heading = match all.len() {
            0 => "No leader".into(),
            1 => format!("Server {names} takes the writes"),
            _ => format!("Servers {names} take writes"),
        };
        self.description(&heading)
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        self.node_ink(subject)
    }
}

pub fn status(world: &World, id: NodeId, node: &Node) -> Status {
    let word = if id < world.settings.servers() { "follower" } else { "manager" };
    if node.replica.is_leader {
        Status::marked("leader", colour(world, node.replica.epoch))
    } else if node.failover.is_suspicious {
        Status::marked(word, Token::Orange)
    } else {
        Status::plain(word)
    }
}

fn facts(world: &World, id: NodeId, Node { replica, failover, replay, .. }: &Node) -> Vec<String> {
    if id >= world.settings.servers() {
        let does = if failover.is_suspicious { "misses" } else { "watches" };
        return vec![format!("{does} {}", world.name(replica.epoch.leader))];
    }
    let mut facts = vec![
        format!("shows {}", clients::names(&clients::read_values(world, replica.readable()))),
        format!(
            "{} received, {} on disk, {} applied",
            replica.log.len(),
            replica.flushed,
            replica.applied
        ),
    ];
    if replica.is_leader && world.settings.leaders == Leaders::One {
        facts.push(format!("epoch {}", replica.epoch.number));
    }
    match replay {
        Replay::Running => {}
        Replay::Paused => facts.push("replay paused".into()),
        Replay::PausedWithoutStream => facts.push("replay paused, not connected".into()),
    }
    match record::lag(world, replica) {
        0 => {}
        lag => facts.push(format!("{} behind", count(lag, "write"))),
    }
    facts
}

pub fn label(message: &Message) -> Label {
    use failover::Message::*;
    match *message {
        Message::Log { is_news: false, len, .. } => HEARTBEAT.of(len as u32),
        Message::Log { ref log, len, .. } => COPY.of(log[len - 1].value),
        Message::Confirm { is_news: false, .. } => Label::reply("heartbeat", Token::Soft),
        Message::Confirm { entries, .. } => CONFIRM.of(entries as u32),
        Message::Fenced(epoch) => FENCED.of(epoch),
        Message::Failover(AskForVote(_)) => Label::request("fail over?", Token::Orange),
        Message::Failover(Vote(_)) => Label::reply("yes", Token::Orange),
        Message::Failover(AskForPosition(_)) => Label::request("how far?", Token::Orange),
        Message::Failover(Position(_, position)) => POSITION.of(position.len as u32),
        Message::Failover(Promote(_)) => PROMOTE,
        Message::Write(value) => WRITE.of(value),
        Message::Done(value) => ACK.of(value),
        Message::Read { .. } => READ,
        Message::Answer { value: 0, .. } => Label::reply("nothing", Token::Ink),
        Message::Answer { value, .. } => Label::reply("v#", Token::Ink).of(value),
        Message::Refused => Label::reply("not the leader", Token::Red),
    }
}

/// A node's name at the beginning of a sentence: “Server A” or “Manager D”.
pub fn title(world: &World, id: NodeId) -> String {
    if id < world.settings.servers() {
        world.title(id)
    } else {
        format!("Manager {}", world.name(id))
    }
}

/// The colour of a leader, and of the entries that it has written. Green, orange and red are left
/// for acks, waits and losses.
pub fn colour(world: &World, epoch: Epoch) -> Token {
    const COLOURS: [Token; 4] = [Token::Blue, Token::Pink, Token::Sky, Token::Gold];
    let index = match world.settings.leaders {
        Leaders::One => epoch.number.saturating_sub(1),
        Leaders::Two => epoch.leader.into(),
    };
    COLOURS[index as usize % COLOURS.len()]
}

// The labels by which the picture recognises a message in flight.
pub const HEARTBEAT: Label = Label::request("heartbeat", Token::Soft);
pub const COPY: Label = Label::request("copy v#", Token::Blue);
pub const CONFIRM: Label = Label::reply("has #", Token::Blue);
pub const FENCED: Label = Label::reply("no: epoch #", Token::Red);
pub const POSITION: Label = Label::reply("I have #", Token::Orange);
pub const PROMOTE: Label = Label::request("you lead", Token::Orange);
pub const WRITE: Label = Label::request("write v#", Token::Ink);
pub const ACK: Label = Label::reply("ack v#", Token::Green);
pub const READ: Label = Label::request("read", Token::Ink);
