//! Draws what lies behind the servers: the backgrounds of regions, the links between servers, and
//! the zigzag lines of partitions. It also defines the routes that messages follow.
//!
//! The servers form either a ring or rows (see `layout`). Directions are in turns, clockwise from
//! the top.

use super::layout::{Arrangement, Layout};
use super::{Frame, MessageFilter};
use crate::Rules;
use crate::recent::is_cut_off;
use crate::regions::region_of;
use crate::settings::Action;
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
/// How far the background of a region reaches beyond its servers.
const REGION_MARGIN: Em = Em(0.45);

/// The two ends of a straight line.
pub type Segment = [Point; 2];

pub fn draw(sketch: &mut Sketch, frame: &Frame) {
    if frame.world.settings.regions > 1 {
        draw_regions(sketch, frame);
        label_region_delays(sketch, frame);
    }
    draw_links(sketch, frame);
    draw_partition(sketch, frame);
}

/// The curve that a message follows from one server to another.
pub fn route(layout: &Layout, from: NodeId, to: NodeId) -> Curve {
    match layout.arrangement {
        Arrangement::Ring => straight_route(layout, from, to),
        Arrangement::Rows => arched_route(layout, from, to),
    }
}

fn straight_route(layout: &Layout, from: NodeId, to: NodeId) -> Curve {
    let [start, end] = link(layout, from, to);
    let to_the_right = start.turn_to(end) + QUARTER_TURN;
    let from = start.on_circle(LANE_OFFSET_PX, to_the_right);
    let to = end.on_circle(LANE_OFFSET_PX, to_the_right);
    Curve { from, control: from.along(to, 0.5), to }
}

/// An arch left of the servers. The more rows it spans, the deeper it is.
fn arched_route(layout: &Layout, from: NodeId, to: NodeId) -> Curve {
    /// The limits of an arch's depth, as shares of the room left of the servers.
    const MIN_DEPTH: f32 = 0.42;
    const MAX_DEPTH: f32 = 0.85;
    /// An arch begins and ends this share of the radius above or below the server's middle.
    const OFF_MIDDLE: f32 = 0.3;
    let start = layout.centre(from).left(layout.radius + CLEARANCE_PX);
    let end = layout.centre(to).left(layout.radius + CLEARANCE_PX);

    let longest_span = layout.centres.len().max(3) - 1;
    let span_share = f32::from(from.abs_diff(to)) / longest_span as f32;
    let room = (start.x - layout.network.x).max(0.0);
    let depth = room * lerp(MIN_DEPTH, MAX_DEPTH, span_share);
    let inwards = (layout.radius * OFF_MIDDLE).copysign(end.y - start.y);
    // A quadratic curve reaches half as far as its control point.
    let control = start.along(end, 0.5).left(2.0 * depth);
    Curve { from: start.down(inwards), control, to: end.up(inwards) }
}

/// The straight line between the edges of two servers of the ring.
fn link(layout: &Layout, from: NodeId, to: NodeId) -> Segment {
    let start = layout.centre(from);
    let end = layout.centre(to);
    let clearance = layout.radius + CLEARANCE_PX;
    [start.towards(end, clearance), end.towards(start, clearance)]
}

/// Draws each link that is cut. In the ring, it also draws the intact links, dashed if they join
/// two regions.
fn draw_links(sketch: &mut Sketch, frame: &Frame) {
    let Frame { world, layout, .. } = frame;
    let mut near_links = Path::default();
    let mut far_links = Path::default();
    for to in frame.ids() {
        for from in 0..to {
            if world.network.cut_links.contains(&(from, to)) {
                draw_cut_link(sketch, route(layout, from, to));
            } else if frame.is_ring() && is_cut_off(world, from) == is_cut_off(world, to) {
                let [start, end] = link(layout, from, to);
                if Rules::extra_delay(&world.settings, from, to) > 0 {
                    far_links = far_links.jump_to(start).line_to(end);
                } else {
                    near_links = near_links.jump_to(start).line_to(end);
                }
            }
        }
    }

    let shows_near_links = match frame.shown.messages {
        // Among three servers, the links would only double the lines of the heartbeats.
        MessageFilter::All => world.count() > 3,
        MessageFilter::WithoutHeartbeats => true,
        MessageFilter::OnlyVotes => false,
    };
    if shows_near_links {
        sketch.path(&near_links, Style::line(Token::Line, THIN));
    }
    sketch.path(&far_links, Style::line(Token::Line, THIN).dashed());
}

/// A dashed red line, with a short zigzag across its middle.
fn draw_cut_link(sketch: &mut Sketch, route: Curve) {
    sketch.path(&route.path(1.0), Style::line(Token::Red, THIN).dashed());
    let across = route.at(0.45).turn_to(route.at(0.55)) + QUARTER_TURN;
    let middle = sketch.disc_inside(route.at(0.5), sketch.em + CLEARANCE_PX);
    sketch.zigzag(middle.on_circle(-sketch.em, across), middle.on_circle(sketch.em, across));
}

/// The segments that separate the two sides of a partition. Without one, there are none.
pub fn partition_line(frame: &Frame) -> Vec<Segment> {
    match frame.layout.arrangement {
        Arrangement::Ring => partition_in_ring(frame),
        Arrangement::Rows => partition_between_rows(frame),
    }
}

fn partition_between_rows(frame: &Frame) -> Vec<Segment> {
    let mut segments = Vec::new();
    for id in frame.ids().skip(1) {
        if is_cut_off(frame.world, id - 1) != is_cut_off(frame.world, id) {
            let row = frame.layout.row(id);
            segments.push([row.top_left(), row.top_right()]);
        }
    }
    segments
}

/// Each run of neighbours that is cut off gets a line that enters the ring before the run, and
/// leaves it after the run. Positions beyond the last server wrap round to the first.
fn partition_in_ring(frame: &Frame) -> Vec<Segment> {
    let count = frame.world.count() as NodeId;
    let is_apart = |position: NodeId| is_cut_off(frame.world, position % count);
    let outside_after =
        |position: NodeId| outer_end_of_partition(frame, position % count, (position + 1) % count);

    let mut segments = Vec::new();
    for before_run in (0..count).filter(|id| !is_apart(*id) && is_apart(id + 1)) {
        let mut rest_of_ring = before_run + 1..before_run + count;
        let last = rest_of_ring.find(|position| !is_apart(position + 1)).unwrap_or(before_run);
        let entry = gap_after(&frame.layout, before_run);
        let exit = gap_after(&frame.layout, last);
        segments.push([outside_after(before_run), entry]);
        segments.push([entry, exit]);
        segments.push([exit, outside_after(last)]);
    }
    segments.retain(|[from, to]| from.distance_to(*to) > 1.0);
    segments
}

/// The point half-way between a server of the ring and the next.
fn gap_after(layout: &Layout, position: NodeId) -> Point {
    let count = layout.centres.len().max(1) as NodeId;
    layout.centre(position % count).along(layout.centre((position + 1) % count), 0.5)
}

/// Where the line of a partition ends that leaves the ring between two neighbours.
fn outer_end_of_partition(frame: &Frame, first: NodeId, next: NodeId) -> Point {
    /// How far the line reaches out of the ring, in radii of a server.
    const REACH: f32 = 2.2;
    /// The room above the line's end, for half of its label.
    const HEADROOM_PX: f32 = 12.0;
    let layout = &frame.layout;
    let gap = gap_after(layout, first);
    let (_, below_headroom) = layout.network.split_top(HEADROOM_PX);
    let room = below_headroom.inset(CLEARANCE_PX);

    // Through the opening at the bottom of the ring, the line passes between the clients.
    if next == 0 {
        let y = if frame.shown.clients { layout.clients[0].middle().y } else { room.bottom() };
        return Point { y, ..gap };
    }

    // Between two upper servers it goes straight up, to keep clear of their badges.
    let span = Area::between(layout.centre(first), layout.centre(next));
    let goes_up = layout.is_upper(first) && layout.is_upper(next) && span.w > span.h;
    let end = if goes_up {
        gap.up(room.h)
    } else {
        gap.on_circle(REACH * layout.radius, layout.direction_of_gap_after(first))
    };
    Area::from(end).moved_into(room).middle()
}

/// Draws a partition. Its label is a button that heals it.
fn draw_partition(sketch: &mut Sketch, frame: &Frame) {
    let segments = partition_line(frame);
    for [from, to] in &segments {
        sketch.zigzag(*from, *to);
    }

    // The label is at the highest end, or else near it, or else at the start of any segment.
    let ends = segments.iter().flatten();
    let Some(top) = ends.reduce(|highest, end| if end.y < highest.y { end } else { highest })
    else {
        return;
    };
    let step = PILL_HEIGHT * sketch.em;
    let nearby = [
        top.right(step),
        top.left(step),
        top.down(step),
        top.up(step),
        top.down(2.0 * step),
        top.down(3.0 * step),
    ];
    let mut place = Place::at(*top);
    for fallback in nearby.into_iter().chain(segments.iter().map(|[start, _]| *start)) {
        place = place.or(Place::at(fallback));
    }

    let tag = Text::tag("partition", Look::Solid(Token::Red)).or("cut");
    sketch.label_then(tag, place, |sketch, placed| {
        if let Some(area) = placed {
            sketch.action_button(area, "Heal the network", &Action::Heal);
        }
    });
}

/// Gives the neighbouring servers of each region a common background.
fn draw_regions(sketch: &mut Sketch, frame: &Frame) {
    let settings = &frame.world.settings;
    let ids: Vec<NodeId> = frame.ids().collect();
    for region in ids.chunk_by(|a, b| region_of(settings, *a) == region_of(settings, *b)) {
        match frame.layout.arrangement {
            Arrangement::Ring => draw_region_in_ring(sketch, &frame.layout, region),
            Arrangement::Rows => draw_region_in_rows(sketch, frame, region),
        }
    }
}

/// A grey band from server to server, with a hole for each.
fn draw_region_in_ring(sketch: &mut Sketch, layout: &Layout, region: &[NodeId]) {
    let radius = layout.radius + REGION_MARGIN * sketch.em;
    let band = Style::line(Token::Line, 2.0 * radius);
    for pair in region.windows(2) {
        sketch.line(layout.centre(pair[0]), layout.centre(pair[1]), band);
    }
    for id in region {
        let centre = layout.centre(*id);
        sketch.circle(centre, radius, Style::filled(Token::Line));
        sketch.circle(centre, layout.radius + THIN, Style::filled(Token::Card));
    }
}

/// A box round the rows, with the region's name.
fn draw_region_in_rows(sketch: &mut Sketch, frame: &Frame, region: &[NodeId]) {
    let (Some(first), Some(last)) = (region.first(), region.last()) else { return };
    let background = Style::filled(Token::Wash);
    let area = frame.layout.row(*first).union(frame.layout.row(*last)).inset(1.5);
    sketch.rect(area, CARD_CORNER * sketch.em, background.outlined(Token::Line, THIN));

    // The name is at the bottom left, and messages pass behind it. At the top, it would hide the
    // tip of the first client's arrow.
    let name = format!("region {}", region_of(&frame.world.settings, *first));
    sketch.label(Text::soft(&name).boxed(background), Place::aligned_in(area, 0.0, 1.0));
}

/// Writes the extra delay outside the ring, at each border between two regions. Rows have no room
/// for it, and the line of a partition would cross it.
fn label_region_delays(sketch: &mut Sketch, frame: &Frame) {
    /// How far outside the ring a label is. It is wider than high.
    const HORIZONTAL_DISTANCE: Em = Em(3.0);
    const VERTICAL_DISTANCE: Em = Em(1.2);
    let Frame { world, layout, .. } = frame;
    if !frame.is_ring() || world.network.side.is_some() {
        return;
    }

    let count = world.count() as NodeId;
    let gaps = if count > 2 { count } else { count - 1 };
    for id in 0..gaps {
        let delay = Rules::extra_delay(&world.settings, id, (id + 1) % count);
        if delay == 0 {
            continue;
        }
        let direction = layout.direction_of_gap_after(id);
        let outside =
            |distance: Em| gap_after(layout, id).on_circle(distance * sketch.em, direction);
        let position = Point::new(outside(HORIZONTAL_DISTANCE).x, outside(VERTICAL_DISTANCE).y);
        let text = Text::soft(&format!("+{}", milliseconds(delay)));
        sketch.label(text.optional(), Place::at(position));
    }
}
