//! Draws the traffic on the wires. Each wire has a *stream* of reads and one of writes: a band as
//! wide as its rate, along which *marks* travel (dots for reads, diamonds for writes). Failures are
//! red crosses that travel back.
//!
//! A *port* is where a wire meets a part. Ports are spread along the part's side so that the
//! streams do not overlap. `index` is the index of a wire throughout.

use super::figures::{GOLDEN, Machine, READ, WRITE, diamonds};
use super::{Picture, open};
use crate::model::choices::ReadFrom;
use crate::model::{Kind, Op, Unit, WireFigures};
use crate::workbench::run::wire_subject;
use blueprint::layout::Direction;
use draw::scene::{Ink, Token};
use explainer::View;
use sim::SECOND;
use sketch::sizes::{DOT_RADIUS, MARK_ARM, MEDIUM, THIN};
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, WIRE};

/// How far marks travel in a second.
const SPEED: Em = Em(3.5);
/// The width of a stream that has all the requests which the clients usually send.
const USUAL_WIDTH: Em = Em(3.6);
/// The same for a wire that passes other parts, and so has only a narrow lane.
const LANE_WIDTH: Em = Em(1.0);
/// A stream's width is at most these shares of the side of its parts, and of its length.
const SHARE_OF_SIDE: f32 = 0.24;
const SHARE_OF_LENGTH: f32 = 0.8;
/// The usual width between parts without cards, as a share of the picture's height.
const OPEN_WIDTH: f32 = 0.15;
/// A pointer finds a wire along this many straight pieces.
const PIECES: u8 = 8;
const THINNEST_PX: f32 = 2.0;
/// A thinner stream has a stronger colour.
const FAINT_FROM_PX: f32 = 5.0;
/// No stream meets a part this near to its corner: as a share of its side, and at most.
const CORNER_SHARE: f32 = 0.2;
const CORNER: Em = Em(1.5);
/// The radius of a mark: as a share of the stream's length, and at least.
const MARK_SHARE: f32 = 0.08;
const SMALLEST_MARK: Em = Em(0.13);
/// How many marks a stream has in each em of its length: at least, and with the usual rate besides.
const LEAST_DENSITY: f32 = 0.12;
const USUAL_DENSITY: f32 = 1.2;
/// Between parts without cards, a narrower stream has fewer marks, which would else clump.
const ROOM_FOR_USUAL: Em = Em(5.0);
const MAX_MARKS: f32 = 30.0;
/// Half the length of the zigzag that shows an open circuit breaker.
const BREAK_ARM: Em = Em(0.8);

fn draw_marks(sketch: &mut Sketch, op: Op, at: &[Point], radius: f32) {
    /// A diamond of this radius looks as large as a dot.
    const DIAMOND: f32 = 1.35;
    match op {
        Op::Read => sketch.dots(at.iter().copied(), radius, READ),
        Op::Write => diamonds(sketch, at, DIAMOND * radius),
    }
}

/// The reads or the writes that go to one machine.
struct Stream {
    op: Op,
    rate: u64,
    width: f32,
}

#[derive(Clone, Copy, PartialEq)]
enum End {
    Caller,
    Called,
}

impl Picture<'_> {
    fn traffic(&self, wire: usize) -> WireFigures {
        if !self.run.can_run() {
            return WireFigures::default();
        }
        self.recent.wires.get(wire).copied().unwrap_or_default()
    }

    /// A rate as a multiple of what the clients usually send, up to 2.
    fn share(&self, rate: u64) -> f32 {
        (rate as f32 / self.run.design().rate().max(1) as f32).min(2.0)
    }

    /// The width of a stream of this rate on a wire.
    fn width(&self, index: usize, rate: u64, em: f32) -> f32 {
        let wire = &self.run.design().wires[index];
        let [from, to] =
            [wire.from, wire.to].map(|part| self.plan.span(part)).map(|span| span.end - span.start);
        let widest = if self.plan.stations[index].len() > 2 { LANE_WIDTH } else { USUAL_WIDTH };
        let usual = (widest * em)
            .min(SHARE_OF_SIDE * from.min(to))
            .min(SHARE_OF_LENGTH * self.plan.gap.max(em));
        let is_free = self.plan.is_open && self.plan.stations[index].len() == 2;
        let usual = if is_free { OPEN_WIDTH * self.plan.sheet.h } else { usual };
        if rate == 0 { 0.0 } else { THINNEST_PX + usual * self.share(rate) }
    }

    fn whole_width(&self, index: usize, em: f32) -> f32 {
        let traffic = self.traffic(index);
        self.width(index, traffic.reads, em) + self.width(index, traffic.writes, em)
    }

    /// The ideal position of a port across the flow: where the wire would run straight.
    fn ideal_port(&self, index: usize, end: End) -> f32 {
        let stations = &self.plan.stations[index];
        if stations.len() > 2 {
            let nearest_bend = if end == End::Caller { 1 } else { stations.len() - 2 };
            return self.plan.direction.across(stations[nearest_bend]);
        }
        let wire = &self.run.design().wires[index];
        let [from, to] = [wire.from, wire.to].map(|part| self.plan.span(part));
        if self.plan.is_open {
            let from = self.running(wire.from).middle().y;
            let to = self.plan.places[wire.to].middle().y;
            let is_alone = self.run.design().wires_from(wire.from).count() == 1;
            return match end {
                End::Caller if is_alone => from,
                End::Caller => from.midpoint(to),
                End::Called => to,
            };
        }
        // The middle of where the two parts face each other.
        from.start.max(to.start).midpoint(from.end.min(to.end))
    }

    /// The position of a port across the flow: as near to its ideal as the other streams on that
    /// side allow.
    fn port(&self, index: usize, end: End, em: f32) -> f32 {
        let wires = &self.run.design().wires;
        let part_of =
            |wire: usize| if end == End::Caller { wires[wire].from } else { wires[wire].to };
        // The wires on this side of the part, sorted by their ideal positions.
        let mut side: Vec<(f32, usize)> = Vec::new();
        for wire in (0..wires.len()).filter(|wire| part_of(*wire) == part_of(index)) {
            let ideal = self.ideal_port(wire, end);
            side.insert(side.partition_point(|(other, _)| *other <= ideal), (ideal, wire));
        }
        // Place them one after the other, and leave room for the rest. If they do not all fit, they
        // overlap.
        let span = self.plan.span(part_of(index));
        let margin = (CORNER_SHARE * (span.end - span.start)).min(CORNER * em);
        let mut needed: f32 = side.iter().map(|(_, wire)| self.whole_width(*wire, em) + 1.0).sum();
        let squeeze = ((span.end - span.start - 2.0 * margin) / needed).min(1.0);
        let mut next_free = span.start + margin;
        for (ideal, wire) in side {
            let width = self.whole_width(wire, em) + 1.0;
            let edge = (ideal - squeeze * width / 2.0)
                .min(span.end - margin - squeeze * needed)
                .max(next_free);
            if wire == index {
                return edge + squeeze * width / 2.0;
            }
            next_free = edge + squeeze * width;
            needed -= width;
        }
        next_free
    }

    /// The stations of a wire, from port to port.
    fn stations(&self, index: usize, em: f32) -> Vec<Point> {
        let direction = self.plan.direction;
        let mut points = self.plan.stations[index].clone();
        if let [first, .., last] = &mut points[..] {
            for (point, end) in [(first, End::Caller), (last, End::Called)] {
                *point =
                    direction.aside(*point, self.port(index, end, em) - direction.across(*point));
            }
        }
        points
    }

    pub(super) fn draw_streams(&self, sketch: &mut Sketch, view: &View) {
        for index in 0..self.run.design().wires.len() {
            self.draw_wire(sketch, view, index);
        }
    }

    fn draw_wire(&self, sketch: &mut Sketch, view: &View, index: usize) {
        let em = sketch.em;
        let direction = self.plan.direction;
        let traffic = self.traffic(index);
        let width = self.whole_width(index, em);

        // Keep the stream inside the picture, even if a part has been put at the very edge.
        let reach = width / 2.0 + BREAK_ARM * em;
        let stations = self.stations(index, em).into_iter();
        let stations: Vec<_> = stations.map(|point| sketch.disc_inside(point, reach)).collect();
        let route = &self.plan.route(&stations, em);

        if width == 0.0 {
            sketch.path(route, Style::line(WIRE, THIN).dashed());
        }
        self.draw_lanes(sketch, index, &stations);
        if traffic.is_breaker_open {
            let middle = route.point_at(0.5);
            sketch.zigzag(
                direction.aside(middle, BREAK_ARM * -em),
                direction.aside(middle, BREAK_ARM * em),
            );
        }
        if self.plan.is_open {
            return self.name_streams(sketch, index, &stations);
        }

        // On the drawing board, a wire can be selected.
        if view.camera.is_some() {
            let name = self.run.name(wire_subject(index)).unwrap_or_default();
            let start_of = |piece: u8| route.point_at(f32::from(piece) / f32::from(PIECES));
            for piece in 0..PIECES {
                sketch.hit_line(start_of(piece), start_of(piece + 1), wire_subject(index), &name);
            }
        }

        let is_lit = self.is_highlighted(view, index);
        if is_lit || sketch.is_lit(wire_subject(index)) {
            sketch.path(route, Style::line(Token::Ink, MEDIUM));
        }
        let tip = route.point_at(1.0).on_circle(-(DOT_RADIUS * em), direction.heading());
        let tip_colour = if is_lit { Token::Ink } else { Token::Soft };
        sketch.chevron(tip, MARK_ARM * em, direction.heading(), tip_colour);
        if direction == Direction::Right && sketch.size != Size::Phone {
            draw_rate(sketch, &stations, width, traffic.reads + traffic.writes);
        }
    }

    /// Whether a wire touches the highlighted part, or joins two parts of the followed request.
    fn is_highlighted(&self, view: &View, index: usize) -> bool {
        let wire = &self.run.design().wires[index];
        let lit = self.run.part(view.lit());
        let is_visited = |part: usize| {
            self.trace.is_some_and(|trace| trace.spans.iter().any(|span| span.part == part))
        };
        lit == Some(wire.from)
            || lit == Some(wire.to)
            || (is_visited(wire.from) && is_visited(wire.to))
    }

    /// How much of a part's side the streams that arrive there span.
    pub(super) fn inflow(&self, part: usize, em: f32) -> f32 {
        let wires = self.run.design().wires.iter().enumerate().filter(|(_, wire)| wire.to == part);
        let width = wires.map(|(index, _)| self.whole_width(index, em)).sum::<f32>();
        let machines = self.machines(part).len();
        let height = self.plan.places[part].h;
        height + (width - height) / machines.max(1) as f32
    }

    /// Whether a wire brings requests of this sort to one of the machines at its end.
    fn reaches(&self, index: usize, op: Op, machine: &Machine, all: &[Machine]) -> bool {
        let design = self.run.design();
        let [from, to] =
            [design.wires[index].from, design.wires[index].to].map(|part| &design.parts[part]);
        if all.len() == 1 || all.iter().all(|other| other.is_down) {
            return true;
        }

        match to.kind {
            Kind::Database => {
                let read_from = to.chosen::<ReadFrom>();
                if op == Op::Write || read_from == ReadFrom::Primary {
                    return machine.is_primary;
                }
                let has_replica = all.iter().any(|other| !other.is_primary && !other.is_down);
                let is_spared =
                    machine.is_primary && has_replica && read_from == ReadFrom::Replicas;
                !is_spared && !machine.is_down
            }
            Kind::Service | Kind::Cache => {
                // Without a balancer, calls keep going to a crashed machine.
                let hits_crashed = from.kind != Kind::Balancer && self.traffic(index).failed > 0;
                hits_crashed || !machine.is_down
            }
            _ => !machine.is_down,
        }
    }

    /// Draws the reads and writes of a wire. If its target's machines are stacked, it forks to
    /// each.
    fn draw_lanes(&self, sketch: &mut Sketch, index: usize, stations: &[Point]) {
        let em = sketch.em;
        let traffic = self.traffic(index);
        let to = self.run.design().wires[index].to;
        let forks = self.plan.is_open
            && stations.len() == 2
            && open::is_stacked(&self.run.design().parts[to]);
        let machines = if forks { self.machines(to) } else { vec![Machine::default()] };
        let takers = |op| {
            machines
                .iter()
                .filter(|machine| self.reaches(index, op, machine, &machines))
                .count()
                .max(1)
        };
        let mut edge = -self.whole_width(index, em) / 2.0;
        for (row, machine) in machines.iter().enumerate() {
            // This machine's share of the reads or the writes.
            let stream = |op: Op, rate: u64| {
                let rate = if self.reaches(index, op, machine, &machines) { rate } else { 0 };
                let takers = takers(op);
                Stream {
                    op,
                    rate: rate / takers as u64,
                    width: self.width(index, rate, em) / takers as f32,
                }
            };
            let reads = stream(Op::Read, traffic.reads);
            let writes = stream(Op::Write, traffic.writes);
            let both_widths = reads.width + writes.width;

            // The branches of a fork start side by side, and each ends at its machine.
            let mut points = stations.to_vec();
            if machines.len() > 1
                && let [start, end] = &mut points[..]
            {
                start.y += edge + both_widths / 2.0;
                end.y = self.plan.places[to].row(row, machines.len()).middle().y;
            }
            edge += both_widths;
            let route = self.plan.route(&points, em);
            if machine.is_down && both_widths > 0.0 {
                self.draw_band(sketch, &points, both_widths, Ink::with_alpha(Token::Red, 50));
            } else if machine.is_down && self.run.design().parts[to].kind == Kind::Service {
                sketch.path(&route, Style::line(WIRE, THIN).dashed());
            }
            for Stream { op, rate, width } in [reads, writes] {
                if width <= 0.0 || machine.is_down {
                    continue;
                }
                let shift =
                    if op == Op::Read { width - both_widths } else { both_widths - width } / 2.0;
                let shifted: Vec<_> =
                    points.iter().map(|point| self.plan.direction.aside(*point, shift)).collect();
                self.draw_stream(sketch, &shifted, op, rate, width);
            }
            if traffic.failed > 0 && both_widths > 0.0 && (machine.is_down || !forks) {
                self.draw_failures(sketch, &route, traffic.failed / 3, both_widths);
            }
        }
    }

    /// Labels the streams “reads” and “writes” on the design's first wire, if the wire is straight
    /// and clear.
    fn name_streams(&self, sketch: &mut Sketch, index: usize, stations: &[Point]) {
        let traffic = self.traffic(index);
        let to = self.run.design().wires[index].to;
        let is_clear = self.heap(to, sketch.em).is_none() && traffic.failed == 0;
        let is_plain =
            is_clear && self.machines(to).len() == 1 && self.run.design().clients().count() == 1;
        if index != 0 || !is_plain {
            return;
        }
        let &[from, to] = stations else { return };
        let stream = Area::between(from, to)
            .padded(0.0, -self.whole_width(index, sketch.em) / 2.0 - DOT_RADIUS * sketch.em);
        for (word, rate, ink, place) in [
            ("reads", traffic.reads, READ, Place::above(stream)),
            ("writes", traffic.writes, WRITE, Place::below(stream)),
        ] {
            if rate > 0 {
                sketch.label(
                    Text::soft(word).ink(ink).optional(),
                    place.within(stream.w - sketch.em),
                );
            }
        }
    }

    fn draw_band(&self, sketch: &mut Sketch, stations: &[Point], width: f32, ink: Ink) {
        let half = width / 2.0;
        if self.plan.is_open
            && let [from, to] = stations
        {
            let ribbon = Path::at(from.up(half))
                .sweep_to(to.up(half))
                .line_to(to.down(half))
                .sweep_to(from.down(half));
            sketch.path(&ribbon.close(), Style::filled(ink));
        } else {
            sketch.path(&self.plan.route(stations, sketch.em), Style::line(ink, width));
        }
    }

    fn draw_stream(&self, sketch: &mut Sketch, stations: &[Point], op: Op, rate: u64, width: f32) {
        let colour = if op == Op::Read { READ } else { WRITE };
        self.draw_band(
            sketch,
            stations,
            width,
            Ink::with_alpha(colour, if width < FAINT_FROM_PX { 110 } else { 56 }),
        );
        let route = &self.plan.route(stations, sketch.em);
        let radius =
            (MARK_SHARE * self.plan.gap).max(SMALLEST_MARK * sketch.em).min(DOT_RADIUS * sketch.em);
        let room = if self.plan.is_open { width / (ROOM_FOR_USUAL * sketch.em) } else { f32::MAX };
        let mut marks = self.mark_positions(
            route,
            self.share(rate).min(room),
            width - 2.0 * radius,
            SPEED,
            sketch.em,
        );
        for heap in (0..self.plan.places.len()).filter_map(|part| self.heap(part, sketch.em)) {
            marks.retain(|mark| !heap.grown(2.0 * radius).contains(*mark));
        }
        draw_marks(sketch, op, &marks, radius);
    }

    /// Crosses that travel back to the caller.
    fn draw_failures(&self, sketch: &mut Sketch, route: &Path, rate: u64, width: f32) {
        /// They keep to this share of the stream's width.
        const SPREAD: f32 = 0.6;
        let arm = DOT_RADIUS * sketch.em;
        let marks = self.mark_positions(
            route,
            self.share(rate).min(1.0),
            SPREAD * width,
            Em(-SPEED.0),
            sketch.em,
        );
        let crosses = marks.into_iter().fold(Path::default(), |path, at| path.with_cross(at, arm));
        sketch.path(&crosses, Style::line(Token::Red, MEDIUM));
    }

    /// Where the marks of a stream are now. A fuller stream has more of them.
    fn mark_positions(
        &self,
        route: &Path,
        share: f32,
        width: f32,
        speed: Em,
        em: f32,
    ) -> Vec<Point> {
        let length = route.point_at(0.0).distance_to(route.point_at(1.0)).max(1.0);
        let count =
            (length / em * (LEAST_DENSITY + USUAL_DENSITY * share)).ceil().min(MAX_MARKS) as u32;
        let travelled = self.at as f32 / SECOND as f32 * (speed * em) / length;
        let place = |mark: u32| {
            // A mark keeps its place when the count changes.
            let along = travelled + mark as f32 * GOLDEN;
            let progress = MARK_SHARE + (1.0 - 2.0 * MARK_SHARE) * (along - along.floor());
            let across = (scatter(mark) - 0.5) * width.max(0.0);
            self.plan.direction.aside(route.point_at(progress), across)
        };
        (0..count).map(place).collect()
    }
}

/// A number from 0 to 1 that looks random, from Knuth's multiplicative hash. Mark 0 gets about 0.5.
fn scatter(mark: u32) -> f32 {
    let hash = mark.wrapping_mul(mark).wrapping_mul(2_654_435_761).wrapping_add(1 << 31);
    (hash >> 24) as f32 / 255.0
}

/// Writes the calls a second above a short and level stream, and keeps other labels off the stream.
fn draw_rate(sketch: &mut Sketch, stations: &[Point], width: f32, rate: u64) {
    for &[from, to] in stations.as_chunks().0 {
        let stream = Area::between(from, to).padded(sketch.space.small, -width / 2.0);
        sketch.keep_clear(stream);
        if rate > 0 && stations.len() == 2 && stream.h < width + sketch.em {
            // Round to two digits, because the others vary by chance.
            let step = 10u64.pow(rate.ilog10().saturating_sub(1));
            let rounded = (rate + step / 2) / step * step;
            let short = if rounded < 1_000 {
                String::new()
            } else {
                Unit::Factor.show(rounded * 1_000) + "k/s"
            };
            let text = Text::soft(&(Unit::Count.show(rounded) + "/s")).or(&short).optional();
            sketch.label(text, Place::above(stream).within(to.x - from.x - 2.0 * THIN));
        }
    }
}
