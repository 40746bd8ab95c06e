//! The names, descriptions and colours of Raft's servers, entries and messages, for the picture,
//! tooltips and screen readers.

use crate::model::{Command, Message, NO_SERVER, Role, Server, ServerSet, Servers};
use crate::record::leader;
use crate::regions::region_of;
use crate::server::node_of;
use crate::{Settings, World};
use cluster::{Label, NodeId, Status, letter};
use draw::scene::{Subject, Token};
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

const PRE_VOTE: &str = "PreVote";
const VOTE: &str = "RequestVote";
const INSTALL_SNAPSHOT: &str = "InstallSnapshot";
const TIMEOUT_NOW: &str = "TimeoutNow";
const YES: &str = "yes";
const NO: &str = "no";
const OLD_LOG: &str = "no, old log";
/// The labels of the messages that belong to an election.
pub const ELECTION_LABELS: [&str; 5] = [PRE_VOTE, VOTE, YES, NO, OLD_LOG];
/// The requests that are labelled with their name. An AppendEntries says what it carries instead.
pub const NAMED_REQUESTS: [&str; 4] = [PRE_VOTE, VOTE, INSTALL_SNAPSHOT, TIMEOUT_NOW];

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = cluster::SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.nodes_and_clients()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        self.info(subject, facts)
    }

    fn describe(&self, _at: Micros) -> String {
        let heading = match leader(self) {
            Some((id, server)) => format!("{} leads in term {}", letter(id), server.current_term),
            None => "No leader".into(),
        };
        self.description(&heading)
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        self.node_ink(subject)
    }
}

pub fn status(world: &World, _id: NodeId, server: &Server) -> Status {
    match server.role {
        Role::Follower if !current_members(world).contains(server.id) => Status::plain("removed"),
        Role::Follower => Status::plain("follower"),
        Role::PreCandidate => Status::marked("asking", term_colour(server.current_term)),
        Role::Candidate => Status::marked("candidate", term_colour(server.current_term)),
        Role::Leader => Status::marked("leader", term_colour(server.current_term)),
    }
}

fn facts(world: &World, _id: NodeId, server: &Server) -> Vec<String> {
    let id = node_of(server.id);
    let mut facts = vec![format!("term {}", server.current_term)];
    if world.settings.regions > 1 {
        facts.push(format!("region {}", region_of(&world.settings, id)));
    }
    if server.leader == NO_SERVER && server.voted_for != NO_SERVER {
        facts.push(format!("voted for {}", letter(node_of(server.voted_for))));
    }

    if let Some(last) = server.log.last() {
        let index = server.last_index();
        let state = if server.commit_index == index { "committed" } else { "stored" };
        facts.push(format!("entry {index} is {} ({state})", command_text(last.command)));
    }
    if server.compacted > 0 {
        facts.push(format!("a snapshot up to entry {}", server.compacted));
    }

    if world.is_up(id) {
        if let Some(why) = why_unelectable(world, server) {
            facts.push(why.into());
        } else if leader(world).is_none() {
            facts.push("could win".into());
        }
    }
    facts
}

/// In a label, `of` supplies the number that replaces the `#`.
pub fn label(message: &Message) -> Label {
    // Grey (`Token::Soft`) marks heartbeats and their answers as routine. Term 0 is grey too,
    // so its messages take the colour of term 1.
    let colour = term_colour(message.term().max(1));
    match message {
        Message::RequestVote { pre: true, .. } => Label::request(PRE_VOTE, colour),
        Message::RequestVote { .. } => Label::request(VOTE, colour),
        Message::RequestVoteResponse { vote_granted: true, .. } => Label::reply(YES, colour),
        Message::RequestVoteResponse { has_newer_log: true, .. } => {
            Label::reply(OLD_LOG, Token::Red)
        }
        Message::RequestVoteResponse { .. } => Label::reply(NO, Token::Red),
        Message::AppendEntries { entries, previous: (_, previous_index), .. } => {
            match entries.len() {
                0 => Label::request("heartbeat", Token::Soft),
                1 => Label::request("entry #", colour).of(previous_index + 1),
                many => Label::request("# entries", colour).of(many as u32),
            }
        }
        Message::InstallSnapshot { .. } => Label::request(INSTALL_SNAPSHOT, colour),
        Message::TimeoutNow { .. } => Label::request(TIMEOUT_NOW, colour),
        Message::AppendEntriesResponse { success: false, term, .. } => {
            Label::reply("no, term #", Token::Red).of(*term)
        }
        Message::AppendEntriesResponse { stored: 0, .. } => Label::reply("here", Token::Soft),
        Message::AppendEntriesResponse { match_index, .. } => {
            Label::reply("has entry #", colour).of(*match_index)
        }
    }
}

/// The colour of a term's leader, its followers, its messages and its entries.
pub fn term_colour(term: u32) -> Token {
    if term == 0 { Token::Soft } else { sketch::hue(term as usize - 1) }
}

/// The members of the cluster according to the newest log. A removed server's own log may not show
/// its removal.
pub fn current_members(world: &World) -> Servers {
    let newest = world.nodes().map(|(_, server)| server).max_by_key(|server| server.last());
    newest.map_or(Servers::EMPTY, Server::members)
}

/// Whether messages get through between two servers, in both directions.
pub fn are_connected(world: &World, first: NodeId, second: NodeId) -> bool {
    let network = &world.network;
    first == second || (!network.is_cut(first, second) && !network.is_cut(second, first))
}

/// The reason why a server cannot win an election now, if any.
fn why_unelectable(world: &World, candidate: &Server) -> Option<&'static str> {
    let mut reachable = Servers::EMPTY;
    let mut would_vote = Servers::EMPTY;
    for (id, voter) in world.running() {
        if are_connected(world, node_of(candidate.id), id) {
            reachable.insert(voter.id);
            if candidate.last() >= voter.last() {
                would_vote.insert(voter.id);
            }
        }
    }

    if !candidate.may_lead() {
        Some("is not a member")
    } else if !candidate.is_majority(reachable) {
        Some("reaches no majority")
    } else if !candidate.is_majority(would_vote) {
        Some("log too old to win")
    } else {
        None
    }
}

/// The names of the servers in a set, such as “ABD”.
pub fn letters_of(servers: Servers) -> String {
    servers.iter().map(node_of).map(letter).collect()
}

/// What an entry says, in a word or two.
pub fn command_text(command: Command) -> String {
    match command {
        Command::Empty => "empty".into(),
        Command::Value(value) => format!("v{value}"),
        Command::Members(servers) => letters_of(servers),
        Command::Lock(client) => format!("lock {}", client + 1),
        Command::EndSession(client) => format!("end {}", client + 1),
    }
}
