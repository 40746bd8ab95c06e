//! The words and colours of nodes and messages.

use crate::captions::{entry_words, state_word};
use crate::model::{COORDINATOR, Message, Outcome, State, Variant};
use crate::server::{Node, Packet};
use crate::{Settings, World, record};
use cluster::{Label, NodeId, Status};
use draw::scene::{Subject, Token};
use explainer::words::count;
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

pub const IN_DOUBT: Token = Token::Orange;
pub const PRECOMMIT: Token = Token::Sky;

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = cluster::SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.nodes_and_clients()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        self.info(subject, facts)
    }

    fn describe(&self, _at: Micros) -> String {
        let [committed, aborted] = [Outcome::Commit, Outcome::Abort]
            .map(|outcome| record::ended_with(self, outcome).len());
        self.description(&format!(
            "Of {} participants, {committed} committed and {aborted} aborted",
            self.settings.participants
        ))
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        self.node_ink(subject)
    }
}

pub fn status(world: &World, id: NodeId, node: &Node) -> Status {
    let setup = world.settings.setup();
    match setup.variant {
        variant if setup.participants().contains(&id) => {
            Status::marked(state_word(variant, node.state()), state_colour(node.state()))
        }
        Variant::Percolator => Status::marked("client", Token::Blue),
        _ if id == COORDINATOR => Status::marked("coordinator", Token::Blue),
        _ => Status::plain("coordinator"),
    }
}

fn facts(world: &World, id: NodeId, node: &Node) -> Vec<String> {
    let mut facts = Vec::new();
    if let Some(entry) = node.log.last() {
        facts.push(format!("its log ends with {}", entry_words(*entry)));
    }
    let waiting = record::waiting(world, id) as usize;
    if waiting > 0 {
        facts.push(format!("{} waiting", count(waiting, "transaction")));
    }
    facts
}

pub fn label(packet: &Packet) -> Label {
    let word = |usual, percolator| if packet.is_percolator { percolator } else { usual };
    match packet.message {
        Message::Prepare => Label::request(word("prepare", "prewrite"), Token::Blue),
        Message::Yes => Label::reply(word("yes", "locked"), IN_DOUBT),
        Message::No => Label::reply("no", outcome_colour(Outcome::Abort)),
        Message::Precommit => Label::request("pre-commit", PRECOMMIT),
        Message::Precommitted => Label::reply("ack", PRECOMMIT),
        Message::Decision(outcome) => {
            let is_commit = outcome == Outcome::Commit;
            let text = if is_commit { "commit" } else { word("abort", "rollback") };
            Label::request(text, outcome_colour(outcome))
        }
        Message::Ack => Label::reply("ack", Token::Blue),
        Message::Inquiry => Label::request("inquiry", Token::Gold),
        Message::Undecided(State::Precommitted) => Label::reply("pre-commit", PRECOMMIT),
        Message::Undecided(_) => Label::reply("in doubt", IN_DOUBT),
        Message::TakeOver(ballot) => Label::request("ballot #", Token::Gold).of(ballot),
        Message::Promise(..) => Label::reply("promise", Token::Gold),
        Message::Accept(..) => Label::request("accept", PRECOMMIT),
        Message::Accepted(..) => Label::reply("stored", PRECOMMIT),
    }
}

pub fn outcome_colour(outcome: Outcome) -> Token {
    if outcome == Outcome::Commit { Token::Green } else { Token::Pink }
}

pub fn state_colour(state: State) -> Token {
    match state {
        State::Working => Token::Blue,
        State::Prepared | State::Precommitted => IN_DOUBT,
        State::Ended(outcome) => outcome_colour(outcome),
    }
}
