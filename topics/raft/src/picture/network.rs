//! The network: links, regions and cuts.

use super::layout::{Arrangement, Layout};
use super::{Frame, Messages};
use crate::Rules;
use crate::regions::region_of;
use crate::settings::Action;
use crate::trail::is_cut_off;
use cluster::{NodeId, Nodes};
use draw::motion::lerp;
use draw::scene::Token;
use explainer::words::milliseconds;
use sketch::sizes::{CARD_CORNER, PILL_HEIGHT, THIN};
use sketch::{Area, Curve, Em, Look, Path, Place, Point, Sketch, Style, Text};

/// A line ends this far from the thing that it leads to.
pub const CLEARANCE_PX: f32 = 3.0;
/// Messages keep this far to the right of their link, so that the two directions stay apart.
const LANE_OFFSET_PX: f32 = 4.0;
const QUARTER_TURN: f32 = 0.25;
/// How far the ground of a region reaches beyond its servers.
const REGION_MARGIN: Em = Em(0.45);

pub type Segment = [Point; 2];

/// The way of a message between two servers.
pub fn route(layout: &Layout, from: NodeId, to: NodeId) -> Curve {
    /// The share of their room that the arches between neighbours take, and those between the first
    /// and last server.
    const SHALLOWEST_ARCH: f32 = 0.42;
    const DEEPEST_ARCH: f32 = 0.85;
    /// An arch begins and ends this share of the radius off the server's middle.
    const OFF_MIDDLE: f32 = 0.3;
    match layout.arrangement {
        Arrangement::Ring => {
            let [start, end] = link(layout, from, to);
            let [from, to] = [start, end]
                .map(|at| at.on_circle(LANE_OFFSET_PX, start.turn_to(end) + QUARTER_TURN));
            Curve { from, control: from.along(to, 0.5), to }
        }
        Arrangement::Rows => {
            let [start, end] =
                [from, to].map(|id| layout.centre(id).left(layout.radius + CLEARANCE_PX));
            let reach = f32::from(from.abs_diff(to)) / (layout.centres.len().max(3) - 1) as f32;
            let depth =
                (start.x - layout.network.x).max(0.0) * lerp(SHALLOWEST_ARCH, DEEPEST_ARCH, reach);
            let inwards = (layout.radius * OFF_MIDDLE).copysign(end.y - start.y);
            Curve {
                from: start.down(inwards),
                control: start.along(end, 0.5).left(2.0 * depth),
                to: end.up(inwards),
            }
        }
    }
}

/// The straight line between two servers of the ring.
fn link(layout: &Layout, from: NodeId, to: NodeId) -> Segment {
    let start = layout.centre(from);
    let end = layout.centre(to);
    let clear = layout.radius + CLEARANCE_PX;
    [start.towards(end, clear), end.towards(start, clear)]
}

/// The point half-way between a server of the ring and the next.
fn gap_after(layout: &Layout, id: NodeId) -> Point {
    let count = layout.centres.len().max(1) as NodeId;
    layout.centre(id % count).along(layout.centre((id + 1) % count), 0.5)
}

/// The lines that separate the two sides of a partition.
pub fn cut(frame: &Frame) -> Vec<Segment> {
    let Frame { world, layout, .. } = frame;
    let count = world.count() as NodeId;
    let is_apart = |id: NodeId| is_cut_off(world, id % count);
    if layout.arrangement == Arrangement::Rows {
        let borders =
            (1..count).filter(|id| is_apart(id - 1) != is_apart(*id)).map(|id| layout.row(id));
        return borders.map(|row| [row.top_left(), row.top_right()]).collect();
    }
    // Each stretch of the ring that is cut off gets a line that enters before it and leaves after
    // it.
    let outside = |id: NodeId| way_out(frame, id % count, (id + 1) % count);
    let mut segments = Vec::new();
    for before in (0..count).filter(|id| !is_apart(*id) && is_apart(id + 1)) {
        let last = (before + 1..before + count).find(|id| !is_apart(id + 1)).unwrap_or(before);
        let entry = gap_after(layout, before);
        let exit = gap_after(layout, last);
        segments.extend([[outside(before), entry], [entry, exit], [exit, outside(last)]]);
    }
    segments.retain(|[from, to]| from.distance_to(*to) > 1.0);
    segments
}

/// Where a cut ends that leaves the ring between two neighbours.
fn way_out(frame: &Frame, first: NodeId, next: NodeId) -> Point {
    /// How far a cut reaches out of the ring, in radii of a server.
    const REACH: f32 = 2.2;
    /// The room above the cut's end, for half of its name.
    const HEADROOM_PX: f32 = 12.0;
    let layout = &frame.layout;
    let gap = gap_after(layout, first);
    let room = layout.network.split_top(HEADROOM_PX).1.inset(CLEARANCE_PX);
    if next == 0 {
        // The opening of the ring, where the cut passes between the clients.
        return Point {
            y: if frame.shown.clients { layout.clients[0].middle().y } else { room.bottom() },
            ..gap
        };
    }
    // Between two upper servers it goes straight up, to keep clear of their words.
    let between = Area::between(layout.centre(first), layout.centre(next));
    let goes_up = layout.is_upper(first) && layout.is_upper(next) && between.w > between.h;
    let end = if goes_up {
        gap.up(room.h)
    } else {
        gap.on_circle(REACH * layout.radius, layout.turn_after(first))
    };
    Area::from(end).moved_into(room).middle()
}

/// Draws what lies behind the servers: regions, links and cuts.
pub fn draw(sketch: &mut Sketch, frame: &Frame) {
    let Frame { world, layout, .. } = frame;
    if world.settings.regions > 1 {
        draw_regions(sketch, frame);
        label_region_delays(sketch, frame);
    }
    let mut near_links = Path::default();
    let mut far_links = Path::default();
    for (from, to) in frame.ids().flat_map(|to| (0..to).map(move |from| (from, to))) {
        if world.network.cut_links.contains(&(from, to)) {
            draw_cut_link(sketch, route(layout, from, to));
        } else if layout.arrangement == Arrangement::Ring
            && is_cut_off(world, from) == is_cut_off(world, to)
        {
            let [start, end] = link(layout, from, to);
            let is_far = Rules::extra_delay(&world.settings, from, to) > 0;
            let links = if is_far { &mut far_links } else { &mut near_links };
            *links = std::mem::take(links).jump_to(start).line_to(end);
        }
    }
    // Among three servers, the links would only double the heartbeats.
    let are_doubled = matches!(frame.shown.messages, Messages::All) && world.count() <= 3;
    if !are_doubled && !matches!(frame.shown.messages, Messages::AboutVotes) {
        sketch.path(&near_links, Style::line(Token::Line, THIN));
    }
    sketch.path(&far_links, Style::line(Token::Line, THIN).dashed());
    draw_cut(sketch, frame);
}

fn draw_cut_link(sketch: &mut Sketch, route: Curve) {
    sketch.path(&route.path(1.0), Style::line(Token::Red, THIN).dashed());
    let across = route.at(0.45).turn_to(route.at(0.55)) + QUARTER_TURN;
    let middle = sketch.disc_inside(route.at(0.5), sketch.em + CLEARANCE_PX);
    sketch.zigzag(middle.on_circle(-sketch.em, across), middle.on_circle(sketch.em, across));
}

/// Draws a partition. Its name stands at its highest end, and is a handle that heals it.
fn draw_cut(sketch: &mut Sketch, frame: &Frame) {
    let segments = cut(frame);
    for [from, to] in &segments {
        sketch.zigzag(*from, *to);
    }
    let highest =
        segments.iter().flatten().reduce(|best, end| if end.y < best.y { end } else { best });
    let Some(end) = highest else { return };
    let step = PILL_HEIGHT * sketch.em;
    let asides = [
        end.right(step),
        end.left(step),
        end.down(step),
        end.up(step),
        end.down(2.0 * step),
        end.down(3.0 * step),
    ];
    let place = asides.iter().fold(Place::at(*end), |place, aside| place.or(Place::at(*aside)));
    let place = segments.iter().fold(place, |place, [start, _]| place.or(Place::at(*start)));
    sketch.label_then(
        Text::tag("partition", Look::Solid(Token::Red)).or("cut"),
        place,
        |sketch, tag| {
            if let Some(tag) = tag {
                sketch.handle(tag, "Heal the network", &Action::Heal);
            }
        },
    );
}

/// Gives the servers of each region a common ground.
fn draw_regions(sketch: &mut Sketch, frame: &Frame) {
    let Frame { world, layout, .. } = frame;
    let ground = Style::filled(Token::Wash);
    let ids: Vec<_> = frame.ids().collect();
    for region in
        ids.chunk_by(|a, b| region_of(&world.settings, *a) == region_of(&world.settings, *b))
    {
        let (Some(first), Some(last)) = (region.first(), region.last()) else { continue };
        match layout.arrangement {
            Arrangement::Ring => {
                let radius = layout.radius + REGION_MARGIN * sketch.em;
                for pair in region.windows(2) {
                    sketch.line(
                        layout.centre(pair[0]),
                        layout.centre(pair[1]),
                        Style::line(Token::Line, 2.0 * radius),
                    );
                }
                for id in region {
                    sketch.circle(layout.centre(*id), radius, Style::filled(Token::Line));
                    sketch.circle(
                        layout.centre(*id),
                        layout.radius + THIN,
                        Style::filled(Token::Card),
                    );
                }
            }
            Arrangement::Rows => {
                let area = layout.row(*first).union(layout.row(*last)).inset(1.5);
                sketch.rect(area, CARD_CORNER * sketch.em, ground.outlined(Token::Line, THIN));
                // Messages pass behind the name. At the top, it would hide the tip of the first
                // client's arrow.
                let name = Text::soft(&format!("region {}", region_of(&world.settings, *first)))
                    .boxed(ground);
                sketch.label(name, Place::aligned_in(area, 0.0, 1.0));
            }
        }
    }
}

/// Writes the extra delay outside the ring, at each border between two regions. Rows have no room
/// for it, and a cut would cross it.
fn label_region_delays(sketch: &mut Sketch, frame: &Frame) {
    const OUT_SIDEWAYS: Em = Em(3.0);
    const OUT_UPRIGHT: Em = Em(1.2);
    let Frame { world, layout, .. } = frame;
    if layout.arrangement == Arrangement::Rows || world.network.side.is_some() {
        return;
    }
    let count = world.count() as NodeId;
    for id in 0..if count > 2 { count } else { count - 1 } {
        let delay = Rules::extra_delay(&world.settings, id, (id + 1) % count);
        let outwards =
            |by: Em| gap_after(layout, id).on_circle(by * sketch.em, layout.turn_after(id));
        let at = Point::new(outwards(OUT_SIDEWAYS).x, outwards(OUT_UPRIGHT).y);
        if delay > 0 {
            sketch
                .label(Text::soft(&format!("+{}", milliseconds(delay))).optional(), Place::at(at));
        }
    }
}
