//! What the picture is about, and the colours and words for what a node believes.

use crate::World;
use crate::member::Node;
use crate::model::State;
use crate::record::UpdateKind;
use crate::trace::{Belief, Topic, Update};
use cluster::NodeId;
use draw::scene::{Ink, Token};
use sketch::{Look, Style};

pub const RUMOUR: Token = Token::Blue;
pub const ALIVE: Token = Token::Green;
pub const SUSPECT: Token = Token::Orange;
pub const DEAD: Token = Token::Pink;
/// The messages of an indirect probe.
pub const HELP: Token = Token::Sky;

#[derive(Clone, Copy, PartialEq)]
pub enum Focus {
    /// Nothing has happened yet.
    Routine,
    Rumour,
    /// A node has joined or restarted.
    Newcomer,
    /// One member may have failed.
    Member,
    Partition,
}

pub fn focus(world: &World) -> Focus {
    match world.record.story.news {
        _ if world.record.trace.topic == Topic::Partition => Focus::Partition,
        UpdateKind::None => Focus::Routine,
        UpdateKind::Rumour(_) => Focus::Rumour,
        UpdateKind::Alive => Focus::Newcomer,
        UpdateKind::Dead => Focus::Member,
    }
}

/// The first of the latest changes in which a node has put a crashed member back on its list.
pub fn false_return(world: &World) -> Option<&Update> {
    const SEARCHED: usize = 20;
    let latest = world.record.trace.updates.iter().rev().take(SEARCHED);
    let first =
        latest.filter(|update| update.belief == Belief::Joined).min_by_key(|update| update.at);
    first.filter(|_| !world.is_up(world.record.story.subject))
}

pub fn colour(belief: Belief) -> Token {
    match belief {
        Belief::Rumour => RUMOUR,
        Belief::Alive(_) | Belief::Joined => ALIVE,
        Belief::Suspect(_) => SUSPECT,
        Belief::Dead | Belief::Nothing => DEAD,
    }
}

pub fn word(belief: Belief) -> &'static str {
    match belief {
        Belief::Nothing => "forgotten",
        Belief::Rumour => "knows",
        Belief::Alive(_) | Belief::Joined => "alive",
        Belief::Suspect(_) => "suspect",
        Belief::Dead => "dead",
    }
}

/// The ground and the text colour of an entry in a member list. What was always believed is pale,
/// and news is strong.
pub fn entry_style(belief: Belief) -> (Style, Token) {
    match belief {
        Belief::Alive(0) => (Style::filled(Ink::with_alpha(ALIVE, 40)), Token::Ink),
        Belief::Nothing => (Style::filled(Ink::with_alpha(DEAD, 70)), Token::Ink),
        _ => (Style::filled(colour(belief)), colour(belief).text_on()),
    }
}

/// At most `most` nodes, evenly spaced, among which is `needed`.
pub fn sample(count: usize, most: usize, needed: NodeId) -> Vec<NodeId> {
    let shown = count.min(most.max(1));
    let pick = |place: usize| {
        let range = (place * count / shown) as NodeId..((place + 1) * count / shown) as NodeId;
        if range.contains(&needed) { needed } else { range.start }
    };
    (0..shown).map(pick).collect()
}

/// The look of a node, which shows what it believes.
pub fn look(world: &World, id: NodeId, node: &Node) -> Look {
    let story = &world.record.story;
    match focus(world) {
        _ if !world.is_up(id) => Look::Down,
        _ if !node.state(id).is_listed() => Look::Ghost(Token::Soft),
        Focus::Rumour if story.is_known_by(node) => Look::Solid(RUMOUR),
        Focus::Newcomer if story.is_known_by(node) => Look::Solid(ALIVE),
        Focus::Member => match Belief::about(story.subject, node) {
            Belief::Alive(0) => Look::Plain,
            belief if id == story.subject => Look::Tinted(colour(belief)),
            Belief::Nothing => Look::Tinted(DEAD),
            Belief::Suspect(_) => Look::Tinted(SUSPECT),
            belief => Look::Solid(colour(belief)),
        },
        Focus::Partition => worst_opinion(world, node),
        _ => Look::Plain,
    }
}

/// Whether a node considers others dead, or at least suspects them. In a large cluster, a sample of
/// its list decides.
fn worst_opinion(world: &World, node: &Node) -> Look {
    const SAMPLE: usize = 30;
    let others = || (0..world.count() as NodeId).step_by(world.count().div_ceil(SAMPLE));
    if others().any(|other| !node.state(other).is_listed()) {
        Look::Tinted(DEAD)
    } else if others().any(|other| node.state(other) == State::Suspect) {
        Look::Tinted(SUSPECT)
    } else {
        Look::Plain
    }
}

/// The share of its timeout that a node will still wait for a heartbeat, after `age` rounds without
/// one.
pub fn patience_left(world: &World, age: impl Into<f32>) -> f32 {
    1.0 - age.into() / (world.settings.heartbeat_timeout.0 + 1) as f32
}

pub fn listed_count(world: &World, node: &Node) -> usize {
    (0..world.count() as NodeId).filter(|other| node.state(*other).is_listed()).count()
}
