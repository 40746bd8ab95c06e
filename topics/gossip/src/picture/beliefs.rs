//! How the picture shows what a node believes: colours, labels and node styles. `Focus` says which
//! belief that is, such as "has heard the rumour" or "thinks that C is dead".

use crate::World;
use crate::member::Node;
use crate::model::State;
use crate::record::UpdateKind;
use crate::trace::{Belief, Situation, Update};
use cluster::NodeId;
use draw::scene::{Ink, Token};
use sketch::{Look, Style};

pub const RUMOUR: Token = Token::Blue;
pub const ALIVE: Token = Token::Green;
pub const SUSPECT: Token = Token::Orange;
pub const DEAD: Token = Token::Pink;
/// The messages of an indirect probe.
pub const HELP: Token = Token::Sky;

/// What the picture is about at the moment.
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
    if world.record.trace.situation == Situation::Partition {
        return Focus::Partition;
    }
    match world.record.tracked.news {
        UpdateKind::None => Focus::Routine,
        UpdateKind::Rumour(_) => Focus::Rumour,
        UpdateKind::Alive => Focus::Newcomer,
        UpdateKind::Dead => Focus::Member,
    }
}

/// The first of the latest changes in which a node has put a crashed member back on its list.
pub fn false_revival(world: &World) -> Option<&Update> {
    const SEARCHED: usize = 20;
    if world.is_up(world.record.tracked.subject) {
        return None;
    }
    let latest = world.record.trace.updates.iter().rev().take(SEARCHED);
    latest.filter(|update| update.belief == Belief::Joined).min_by_key(|update| update.at)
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

/// The background and the text colour of an entry in a member list. The initial belief is pale, and
/// news has a strong colour.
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

    // Divide the ids into `shown` ranges, and take one from each.
    let pick = |place: usize| {
        let range = (place * count / shown) as NodeId..((place + 1) * count / shown) as NodeId;
        if range.contains(&needed) { needed } else { range.start }
    };
    (0..shown).map(pick).collect()
}

/// The look of a node, which shows what it believes.
pub fn look(world: &World, id: NodeId, node: &Node) -> Look {
    let tracked = &world.record.tracked;
    if !world.is_up(id) {
        return Look::Down;
    }
    let considers_itself_dead = !node.state(id).is_listed();
    if considers_itself_dead {
        return Look::Ghost(Token::Soft);
    }
    match focus(world) {
        Focus::Rumour if tracked.is_known_by(node) => Look::Solid(RUMOUR),
        Focus::Newcomer if tracked.is_known_by(node) => Look::Solid(ALIVE),
        Focus::Member => match Belief::about(tracked.subject, node) {
            Belief::Alive(0) => Look::Plain,
            belief if id == tracked.subject => Look::Tinted(colour(belief)),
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
pub fn timeout_share_left(world: &World, age: impl Into<f32>) -> f32 {
    1.0 - age.into() / (world.settings.heartbeat_timeout.0 + 1) as f32
}

/// How many nodes `node` has on its member list.
pub fn listed_count(world: &World, node: &Node) -> usize {
    (0..world.count() as NodeId).filter(|other| node.state(*other).is_listed()).count()
}
