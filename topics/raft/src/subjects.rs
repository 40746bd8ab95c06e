//! The words and colours of Raft's servers, entries and messages.

use crate::model::{Command, Message, Role, Server, Servers, has};
use crate::record::leader;
use crate::regions::region_of;
use crate::server::node_of;
use crate::{Rules, World};
use cluster::{Label, NodeId, Status, Subjects, letter, members};
use draw::scene::Token;

const PRE_VOTE: &str = "could I win?";
const VOTE: &str = "vote?";
const YES: &str = "yes";
const NO: &str = "no";
const OLD_LOG: &str = "no, old log";
/// The words of the messages of an election.
pub const ABOUT_VOTES: [&str; 5] = [PRE_VOTE, VOTE, YES, NO, OLD_LOG];

impl Subjects for Rules {
    const NODE: &'static str = "server";

    fn heading(world: &World) -> String {
        match leader(world) {
            Some((id, server)) => format!("{} leads in term {}", letter(id), server.term),
            None => "No leader".into(),
        }
    }

    fn status(world: &World, _id: NodeId, server: &Server) -> Status {
        match server.role {
            Role::Follower if !has(current_members(world), server.id) => Status::plain("removed"),
            Role::Follower => Status::plain("follower"),
            Role::PreCandidate => Status::marked("asking", term_colour(server.term)),
            Role::Candidate => Status::marked("candidate", term_colour(server.term)),
            Role::Leader => Status::marked("leader", term_colour(server.term)),
        }
    }

    fn facts(world: &World, _id: NodeId, server: &Server) -> Vec<String> {
        let id = node_of(server.id);
        let mut facts = vec![format!("term {}", server.term)];
        if world.settings.regions > 1 {
            facts.push(format!("region {}", region_of(&world.settings, id)));
        }
        if server.leader == 0 && server.vote != 0 {
            facts.push(format!("voted for {}", letter(node_of(server.vote))));
        }
        if let Some(last) = server.log.last() {
            let state =
                if server.commit as usize == server.log.len() { "committed" } else { "stored" };
            facts.push(format!(
                "entry {} is {} ({state})",
                server.log.len(),
                command_text(last.command)
            ));
        }
        if server.compacted > 0 {
            facts.push(format!("a snapshot up to entry {}", server.compacted));
        }
        match why_unelectable(world, server) {
            _ if !world.is_up(id) => {}
            Some(why) => facts.push(why.into()),
            None if leader(world).is_none() => facts.push("could win".into()),
            None => {}
        }
        facts
    }

    fn client(world: &World, client: usize) -> Option<String> {
        world.record.clients[client].clone()
    }

    fn label(message: &Message) -> Label {
        // Grey marks a message as routine, which only heartbeats and their answers are.
        let colour = term_colour(message.term().max(1));
        match message {
            Message::RequestVote { pre: true, .. } => Label::request(PRE_VOTE, colour),
            Message::RequestVote { .. } => Label::request(VOTE, colour),
            Message::Vote { granted: true, .. } => Label::reply(YES, colour),
            Message::Vote { has_newer_log: true, .. } => Label::reply(OLD_LOG, Token::Red),
            Message::Vote { .. } => Label::reply(NO, Token::Red),
            Message::Append { entries, previous: (_, previous), .. } => match entries.len() {
                0 => Label::request("heartbeat", Token::Soft),
                1 => Label::request("entry #", colour).of(previous + 1),
                many => Label::request("# entries", colour).of(many as u32),
            },
            Message::Snapshot { .. } => Label::request("snapshot", colour),
            Message::TakeOver { .. } => Label::request("take over", colour),
            Message::Appended { accepted: false, term, .. } => {
                Label::reply("no, term #", Token::Red).of(*term)
            }
            Message::Appended { stored: 0, .. } => Label::reply("here", Token::Soft),
            Message::Appended { matched, .. } => Label::reply("has entry #", colour).of(*matched),
        }
    }
}

/// The colour of a term's leader, its followers, its messages and its entries.
pub fn term_colour(term: u32) -> Token {
    term.checked_sub(1).map_or(Token::Soft, |index| sketch::hue(index as usize))
}

/// The members of the cluster according to the newest log. A removed server's own log may not show
/// its removal.
pub fn current_members(world: &World) -> Servers {
    world.nodes().max_by_key(|(_, server)| server.last()).map_or(0, |(_, newest)| newest.members())
}

/// The reason why a server cannot win an election now, if any.
fn why_unelectable(world: &World, server: &Server) -> Option<&'static str> {
    let id = node_of(server.id);
    let mut reached: Servers = 0;
    let mut voters: Servers = 0;
    for (other, voter) in world.running() {
        let is_cut_off = world.network.is_cut(id, other) || world.network.is_cut(other, id);
        if other == id || !is_cut_off {
            reached |= 1 << voter.id;
            if voter.last() <= server.last() {
                voters |= 1 << voter.id;
            }
        }
    }
    if !server.may_lead() {
        Some("is not a member")
    } else if !server.is_majority(reached) {
        Some("reaches no majority")
    } else if !server.is_majority(voters) {
        Some("log too old to win")
    } else {
        None
    }
}

pub const EMPTY: &str = "empty";

/// What an entry says, in a word or two.
pub fn command_text(command: Command) -> String {
    match command {
        Command::Empty => EMPTY.into(),
        Command::Value(value) => format!("v{value}"),
        Command::Members(servers) => members(servers >> 1).map(letter).collect(),
        Command::Lock(client) => format!("lock {}", client + 1),
        Command::EndSession(client) => format!("end {}", client + 1),
    }
}
