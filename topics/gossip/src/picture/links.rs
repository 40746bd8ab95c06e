//! Draws the links between the nodes of the ring, and the network's faults: broken links, the
//! zigzag line of a partition, and packet loss.
//!
//! Positions on the ring are polar: a *turn* is an angle (1.0 is a full circle), and a *depth* is a
//! distance from the centre (1.0 is the ring of nodes).

use super::at_one_of;
use super::ring::{Formation, MAX_IN_SMALL_MESH, Ring};
use super::traffic::silent_node;
use crate::World;
use crate::settings::Action;
use crate::trace::probes;
use cluster::NodeId;
use draw::motion::lerp;
use draw::scene::Token;
use sketch::sizes::{DOT_RADIUS, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Em, Look, Path, Place, Point, Sketch, Style, Text};

/// A partition leaves the middle of the ring to the monitor, up to this depth.
const DEPTH_OF_HUB: f32 = 0.55;
/// Half of the gap in a broken link.
const CRACK: Em = Em(0.9);
/// The offsets below the gap at which the label of a broken link is tried, in this order.
const BELOW_CRACK: [Em; 4] = [Em(2.1), Em(-2.1), Em(3.4), Em(-3.4)];

/// The part of the ring that a partition cuts off: all between two angles that is further out than
/// `depth`.
pub struct Sector {
    from: f32,
    to: f32,
    depth: f32,
}

impl Sector {
    pub fn contains(&self, ring: &Ring, point: Point) -> bool {
        let (turn, depth) = ring.turn_and_depth(point);
        // Adding whole turns keeps the remainder positive.
        let turns_past_start = (turn - self.from + 2.0) % 1.0;
        turns_past_start < self.to - self.from && depth >= self.depth
    }

    /// The corners of the line that separates the sector from the rest of the ring.
    fn border(&self, ring: &Ring) -> Vec<Point> {
        const PIECES: u8 = 5;
        let inner = (0..=PIECES)
            .map(|piece| lerp(self.from, self.to, f32::from(piece) / f32::from(PIECES)));
        let mut border = vec![ring.point(self.from, ring.outer_depth())];
        border.extend(inner.map(|turn| ring.point(turn, self.depth)));
        border.push(ring.point(self.to, ring.outer_depth()));
        border
    }
}

/// One sector for each run of neighbours on the side of the partition that the first node is not
/// on.
pub fn sectors(world: &World, ring: &Ring) -> Vec<Sector> {
    const MOST: usize = 12;
    let Some(side) = &world.network.side else { return Vec::new() };
    let count = world.count() as NodeId;
    let is_inside = |id: NodeId| id < count && side.has(id) != side.has(0);
    let runs = (1..count).filter(|id| is_inside(*id) && !is_inside(id - 1));
    let sector = |first: NodeId| {
        let end = (first..count).find(|id| !is_inside(*id)).unwrap_or(count);
        let from = ring.turn(f32::from(first) - 0.5);
        let to = ring.turn(f32::from(end) - 0.5);
        let depth = if ring.hub.is_some() { DEPTH_OF_HUB } else { 0.0 };
        Sector { from, to, depth }
    };
    runs.take(MOST).map(sector).collect()
}

fn is_broken(world: &World, a: NodeId, b: NodeId) -> bool {
    world.network.cut_links.contains(&(a, b))
}

/// Where a broken link is broken.
pub fn break_point(ring: &Ring, a: NodeId, b: NodeId) -> Point {
    on_link(ring, a, b, 0.5)
}

/// The point at a share of a link, which lies between the routes of its two directions.
fn on_link(ring: &Ring, a: NodeId, b: NodeId, share: f32) -> Point {
    ring.route(a, b).at(share).along(ring.route(b, a).at(1.0 - share), 0.5)
}

pub fn draw(sketch: &mut Sketch, world: &World, ring: &Ring) {
    let count = world.count() as NodeId;
    let is_partitioned =
        |a, b| world.network.side.as_ref().is_some_and(|side| side.has(a) != side.has(b));
    let mut mesh = Path::default();
    for a in 0..nodes_with_links(world, ring) {
        for b in a + 1..count {
            if !is_broken(world, a, b) && !is_partitioned(a, b) {
                mesh = mesh.jump_to(ring.home(a).centre).line_to(ring.home(b).centre);
            }
        }
    }
    let width = if world.count() <= MAX_IN_SMALL_MESH { MEDIUM } else { THIN };
    sketch.path(&mesh, Style::line(Token::Line, width));

    for &(a, b) in world.network.cut_links.iter().filter(|(a, b)| a < b) {
        draw_broken_link(sketch, ring, a, b);
    }
    for sector in sectors(world, ring) {
        for ends in sector.border(ring).windows(2).filter(|ends| ends[0].distance_to(ends[1]) > 1.0)
        {
            sketch.zigzag(ends[0], ends[1]);
        }
    }
}

/// How many nodes, counted from the first, have their links to all others drawn.
fn nodes_with_links(world: &World, ring: &Ring) -> NodeId {
    match (ring.formation, ring.hub) {
        (Formation::Crowd, _) | (Formation::Circle, None) => 0,
        // The monitor is the first node.
        (_, Some(_)) => 1,
        (Formation::Mesh, None) => {
            let has_arrows = probes::shown(world).is_some() || silent_node(world, ring).is_some();
            if has_arrows { 0 } else { world.count() as NodeId }
        }
    }
}

/// Two red stumps, with a crack between them.
fn draw_broken_link(sketch: &mut Sketch, ring: &Ring, a: NodeId, b: NodeId) {
    const PIECES: u8 = 6;
    let middle = break_point(ring, a, b);
    let gap = (CRACK * sketch.em).min(middle.distance_to(ring.home(a).centre) / 5.0);
    for (from, to) in [(a, b), (b, a)] {
        let end = 0.5 - (gap / ring.route(from, to).length()).min(0.3);
        let corner =
            |piece: u8| on_link(ring, from, to, end * f32::from(piece) / f32::from(PIECES));
        let stump = (0..=PIECES).map(corner).fold(Path::at(ring.home(from).centre), Path::line_to);
        sketch.path(&stump, Style::line(Token::Red, THICK));
    }

    // The crack is a quarter turn from the direction of the link.
    let across = middle.turn_to(on_link(ring, a, b, 0.4)) + 0.25;
    let reach = gap + sketch.space.small;
    sketch.zigzag(middle.on_circle(reach, across), middle.on_circle(-reach, across));
}

/// Names the faults of the network.
pub fn label_faults(sketch: &mut Sketch, world: &World, ring: &Ring) {
    if let Some(&(a, b)) = world.network.cut_links.first() {
        let crack = break_point(ring, a, b);
        label_cut(sketch, "broken link", &BELOW_CRACK.map(|by| crack.down(by * sketch.em)));
    }
    if let Some(sector) = sectors(world, ring).first() {
        let points =
            [0.0, 0.5, 0.75].map(|depth: f32| ring.point(sector.to, depth.max(sector.depth)));
        label_cut(sketch, "partition", &points);
    }
    if !world.settings.loss.is_zero() {
        let (sign, words) = ring.area.bottom_part(LINE_HEIGHT * sketch.em).split_left(sketch.em);
        sketch.cross(sign.middle(), DOT_RADIUS * sketch.em);
        // In a small picture, the ring reaches into this corner.
        let text = Text::name(&format!("{}% lost", world.settings.loss.0))
            .small()
            .ink(Token::Red)
            .on_patch();
        sketch.label(text, Place::left_in(words));
    }
}

/// Labels a cut at the first of `points` that has room. Clicking the label heals the network.
fn label_cut(sketch: &mut Sketch, name: &str, points: &[Point]) {
    sketch.label_then(
        Text::tag(name, Look::Solid(Token::Red)).or("cut"),
        at_one_of(points),
        |sketch, tag| {
            if let Some(tag) = tag {
                sketch.action_button(tag, "Heal the network", &Action::Heal);
            }
        },
    );
}
