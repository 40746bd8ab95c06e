//! A history panel that shows the spread of news as a tree. Time runs from left to right. Each node
//! is drawn at the moment at which it heard the news, with a branch from its *informant*, the node
//! that told it.

use super::beliefs;
use super::{longest_name, short_name};
use crate::World;
use crate::trace::{Belief, Update};
use cluster::NodeId;
use draw::motion::{between, ease};
use draw::scene::{Ink, Token};
use sim::{MS, Micros};
use sketch::sizes::{DOT_RADIUS, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, TimeScale};

/// The most pieces of news that are drawn: a suspicion, its refutation and a verdict.
const MAX_WAVES: usize = 3;
/// How long the tree takes to make room for a new node.
const UNFOLDING: Micros = 200 * MS;
/// The distance between two rows of the tree, unless the panel is too low.
const MAX_PITCH: Em = Em(2.8);
const MIN_PITCH: Em = Em(0.7);
/// A node's radius: a share of the pitch, within limits.
const RADIUS_OF_PITCH: f32 = 0.52;
const MAX_RADIUS: Em = Em(1.4);
const MIN_RADIUS_PX: f32 = 1.3;
const MIN_LIT_RADIUS_PX: f32 = 2.8;
/// A dot grows with the mean distance between dots.
const DOT_OF_SPACING: f32 = 0.08;
const MIN_RADIUS_WITH_NAME: Em = Em(0.62);

/// The spread of one piece of news.
pub struct Wave {
    pub belief: Belief,
    /// When each node last came to believe it, the oldest first.
    pub updates: Vec<Update>,
    /// For each update, the index of its informant's update.
    parents: Vec<Option<usize>>,
}

/// The latest pieces of news, in the order in which they began.
pub fn waves(world: &World) -> Vec<Wave> {
    let mut beliefs = Vec::new();
    for update in world.record.trace.updates.iter() {
        if !beliefs.contains(&update.belief) {
            beliefs.push(update.belief);
        }
    }
    let latest = &beliefs[beliefs.len().saturating_sub(MAX_WAVES)..];
    latest.iter().map(|belief| Wave::new(world, *belief)).collect()
}

impl Wave {
    fn new(world: &World, belief: Belief) -> Wave {
        let mut is_seen = vec![false; world.count()];
        let mut updates = Vec::new();
        // Going backwards finds each node's latest update first.
        for update in world.record.trace.updates.iter().rev() {
            let node = usize::from(update.node);
            if update.belief == belief && !is_seen[node] {
                is_seen[node] = true;
                updates.push(*update);
            }
        }
        updates.reverse();
        let mut index_of = vec![None; world.count()];
        let mut parents = Vec::new();
        for (index, update) in updates.iter().enumerate() {
            parents.push(update.informant.and_then(|informant| index_of[usize::from(informant)]));
            index_of[usize::from(update.node)] = Some(index);
        }
        Wave { belief, updates, parents }
    }

    pub fn has_informants(&self) -> bool {
        self.updates.iter().any(|update| update.informant.is_some())
    }

    /// The indexes of the updates on the way to `node`. The end comes first.
    fn indexes_back_from(&self, node: Option<NodeId>) -> Vec<usize> {
        let own = self.updates.iter().position(|update| Some(update.node) == node);
        std::iter::successors(own, |index| self.parents[*index]).collect()
    }

    /// The nodes through which the news came to `node`.
    pub fn path_to(&self, node: Option<NodeId>) -> Vec<NodeId> {
        let way = self.indexes_back_from(node);
        // The first informant need not be part of the wave: it may never have changed its mind.
        let source = match way.last() {
            Some(&first) if self.belief == Belief::Joined => self.updates[first].informant,
            _ => None,
        };
        source.into_iter().chain(way.iter().rev().map(|index| self.updates[*index].node)).collect()
    }

    /// The row of each update, and the number of rows. A node's children go above and below it in
    /// turn, the earliest furthest out, so that the branches do not cross.
    fn rows(&self, now: Micros) -> (Vec<f32>, f32) {
        // A subtree needs one row for each of its nodes. A new node's row grows gradually.
        let own_height = |update: &Update| ease(between(now, update.at, update.at + UNFOLDING));
        let mut heights: Vec<_> = self.updates.iter().map(own_height).collect();
        for (index, parent) in self.parents.iter().enumerate().rev() {
            if let Some(parent) = *parent {
                heights[parent] += heights[index];
            }
        }
        let mut free: Vec<FreeRows> = Vec::new();
        let mut total = 0.0;
        for (parent, height) in self.parents.iter().zip(heights) {
            let rows = match *parent {
                Some(parent) => free[parent].take(height),
                None => {
                    total += height;
                    let next_child_goes_above = true;
                    FreeRows::new(total - height, height, next_child_goes_above)
                }
            };
            free.push(rows);
        }

        // What is left of a node's rows is its own row.
        let middles = free.into_iter().map(|rows| (rows.top + rows.bottom) / 2.0).collect();
        (middles, total)
    }
}

/// The rows of a node's subtree that it has not yet given to its children.
struct FreeRows {
    top: f32,
    bottom: f32,
    next_child_goes_above: bool,
}

impl FreeRows {
    fn new(top: f32, height: f32, next_child_goes_above: bool) -> FreeRows {
        FreeRows { top, bottom: top + height, next_child_goes_above }
    }

    /// Gives `height` rows to the next child, from the top and from the bottom in turn.
    fn take(&mut self, height: f32) -> FreeRows {
        let goes_above = self.next_child_goes_above;
        self.next_child_goes_above = !goes_above;
        let top = if goes_above {
            self.top += height;
            self.top - height
        } else {
            self.bottom -= height;
            self.bottom
        };
        FreeRows::new(top, height, goes_above)
    }
}

/// Draws the tree of one wave, with a bold path to `traced`. Returns the top of that node, or else
/// of the first node, at which a note can point.
pub fn draw(
    sketch: &mut Sketch,
    world: &World,
    scale: TimeScale,
    wave: &Wave,
    traced: Option<NodeId>,
) -> Point {
    let plot = scale.plot;
    let em = sketch.em;
    let colour = beliefs::colour(wave.belief);
    let (rows, total) = wave.rows(world.now);
    // The size of a node does not change while the tree grows.
    let final_pitch = (plot.h / world.count() as f32).min(MAX_PITCH * em);
    let radius = (final_pitch * RADIUS_OF_PITCH).min(MAX_RADIUS * em).max(MIN_RADIUS_PX);
    let pitch =
        ((plot.h - 2.0 * radius).max(0.0) / total.max(1.0)).min(final_pitch.max(MIN_PITCH * em));
    let place = |(update, row): (&Update, f32)| {
        scale.point(update.at, plot).down((row - total / 2.0) * pitch)
    };
    let places: Vec<Point> = wave.updates.iter().zip(rows).map(place).collect();

    // Adds the branch that leads to a node.
    let branch = |path: Path, index: usize| match wave.parents[index] {
        Some(parent) => path.jump_to(places[parent]).sweep_to(places[index]),
        None => path,
    };

    // The more branches, the fainter each.
    let (alpha, width) = match places.len() {
        ..=30 => (170, THIN),
        31..=200 => (140, HAIRLINE),
        _ => (50, HAIRLINE),
    };
    sketch.path(
        &(0..places.len()).fold(Path::default(), branch),
        Style::line(Ink::with_alpha(colour, alpha), width),
    );

    let way = wave.indexes_back_from(traced);
    let end =
        places.get(way.first().copied().unwrap_or(0)).map_or(plot.top_left(), |at| at.up(radius));
    let has_names = radius >= MIN_RADIUS_WITH_NAME * em;
    let way_style =
        if has_names { Style::line(colour, THICK) } else { Style::line(Token::Ink, MEDIUM) };
    sketch.path(&way.iter().copied().fold(Path::default(), branch), way_style);
    if has_names {
        for (update, at) in wave.updates.iter().zip(places) {
            draw_named(sketch, world, update.node, at, radius, colour);
        }
    } else {
        let radius = radius.max(
            ((plot.w * plot.h / world.count() as f32).sqrt() * DOT_OF_SPACING).min(DOT_RADIUS * em),
        );
        sketch.dots(places.iter().copied(), radius, colour);
        sketch.dots(
            way.iter().map(|index| places[*index]),
            radius.max(MIN_LIT_RADIUS_PX),
            Token::Ink,
        );
    }
    end
}

fn draw_named(
    sketch: &mut Sketch,
    world: &World,
    id: NodeId,
    at: Point,
    radius: f32,
    colour: Token,
) {
    let name = world.name(id);
    let area = Area::of_disc(at, radius);
    sketch.hit_area(area, cluster::node(id), &name);
    sketch.circle(at, radius, Style::filled(colour));
    let name = if longest_name(sketch, world) + sketch.space.small <= area.w {
        &name
    } else {
        short_name(&name)
    };
    // Nodes that hear the news at almost the same time may overlap.
    sketch.label(Text::name(name).small().ink(colour.text_on()).optional(), Place::inside(area));
}
