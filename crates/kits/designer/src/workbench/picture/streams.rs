//! The traffic on the wires: a stream of reads and one of writes, each as wide as its rate.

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
/// It is at most this share of the side of its parts, and of its length.
const SHARE_OF_SIDE: f32 = 0.24;
const SHARE_OF_LENGTH: f32 = 0.8;
/// The same between parts without cards, as a share of the picture's height.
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
const MOST_MARKS: f32 = 30.0;
const BREAK_ARM: Em = Em(0.8);

fn draw_marks(sketch: &mut Sketch, op: Op, at: &[Point], radius: f32) {
    /// A diamond of this radius looks as large as a dot.
    const DIAMOND: f32 = 1.35;
    match op {
        Op::Read => sketch.dots(at.iter().copied(), radius, READ),
        Op::Write => diamonds(sketch, at, DIAMOND * radius),
    }
}

#[derive(Clone, Copy, PartialEq)]
enum End {
    Caller,
    Called,
}

impl Picture<'_> {
    fn traffic(&self, wire: usize) -> WireFigures {
        self.recent.wires.get(wire).copied().filter(|_| self.run.can_run()).unwrap_or_default()
    }

    /// A rate as a multiple of what the clients usually send, up to 2.
    fn share(&self, rate: u64) -> f32 {
        (rate as f32 / self.run.design().rate().max(1) as f32).min(2.0)
    }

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

    /// Where a wire would best meet the part at one of its ends, across the flow: so that it runs
    /// straight.
    fn wish(&self, index: usize, end: End) -> f32 {
        let stations = &self.plan.stations[index];
        if stations.len() > 2 {
            return self
                .plan
                .direction
                .across(stations[if end == End::Caller { 1 } else { stations.len() - 2 }]);
        }
        let wire = &self.run.design().wires[index];
        let [from, to] = [wire.from, wire.to].map(|part| self.plan.span(part));
        if self.plan.is_open {
            let [from, to] =
                [self.running(wire.from).middle().y, self.plan.places[wire.to].middle().y];
            let is_alone = self.run.design().wires_from(wire.from).count() == 1;
            return match end {
                End::Caller if is_alone => from,
                End::Caller => from.midpoint(to),
                End::Called => to,
            };
        }
        from.start.max(to.start).midpoint(from.end.min(to.end))
    }

    /// Where it does meet the part: as near to its wish as the other streams on that side allow.
    fn port(&self, index: usize, end: End, em: f32) -> f32 {
        let wires = &self.run.design().wires;
        let part_of =
            |wire: usize| if end == End::Caller { wires[wire].from } else { wires[wire].to };
        let mut side: Vec<(f32, usize)> = Vec::new();
        for wire in (0..wires.len()).filter(|wire| part_of(*wire) == part_of(index)) {
            let wish = self.wish(wire, end);
            side.insert(side.partition_point(|(other, _)| *other <= wish), (wish, wire));
        }
        let span = self.plan.span(part_of(index));
        let margin = (CORNER_SHARE * (span.end - span.start)).min(CORNER * em);
        let mut needed: f32 = side.iter().map(|(_, wire)| self.whole_width(*wire, em) + 1.0).sum();
        let squeeze = ((span.end - span.start - 2.0 * margin) / needed).min(1.0);
        let mut taken = span.start + margin;
        for (wish, wire) in side {
            let width = self.whole_width(wire, em) + 1.0;
            let edge =
                (wish - squeeze * width / 2.0).min(span.end - margin - squeeze * needed).max(taken);
            if wire == index {
                return edge + squeeze * width / 2.0;
            }
            taken = edge + squeeze * width;
            needed -= width;
        }
        taken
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
        let em = sketch.em;
        let direction = self.plan.direction;
        let lit = self.run.part(view.lit());
        for (index, wire) in self.run.design().wires.iter().enumerate() {
            let traffic = self.traffic(index);
            // A part may have been put at the very edge.
            let reach = self.whole_width(index, em) / 2.0 + BREAK_ARM * em;
            let stations: Vec<_> = self
                .stations(index, em)
                .into_iter()
                .map(|it| sketch.disc_inside(it, reach))
                .collect();
            let route = &self.plan.route(&stations, em);
            let [reads, writes] =
                [traffic.reads, traffic.writes].map(|rate| self.width(index, rate, em));
            if reads + writes == 0.0 {
                sketch.path(route, Style::line(WIRE, THIN).dashed());
            }
            self.draw_lanes(sketch, index, &stations);
            if traffic.is_breaker_open {
                let [from, to] =
                    [-em, em].map(|em| direction.aside(route.point_at(0.5), BREAK_ARM * em));
                sketch.zigzag(from, to);
            }
            if self.plan.is_open {
                self.name_streams(sketch, index, &stations);
                continue;
            }
            if view.camera.is_some() {
                let name = self.run.name(wire_subject(index)).unwrap_or_default();
                for piece in 0..PIECES {
                    let [from, to] = [piece, piece + 1]
                        .map(|it| route.point_at(f32::from(it) / f32::from(PIECES)));
                    sketch.hit_line(from, to, wire_subject(index), &name);
                }
            }
            let is_visited = |part: usize| {
                self.trace.is_some_and(|it| it.spans.iter().any(|span| span.part == part))
            };
            let is_lit = lit == Some(wire.from)
                || lit == Some(wire.to)
                || (is_visited(wire.from) && is_visited(wire.to));
            if is_lit || sketch.is_lit(wire_subject(index)) {
                sketch.path(route, Style::line(Token::Ink, MEDIUM));
            }
            let tip = route.point_at(1.0).on_circle(-(DOT_RADIUS * em), direction.heading());
            sketch.chevron(
                tip,
                MARK_ARM * em,
                direction.heading(),
                if is_lit { Token::Ink } else { Token::Soft },
            );
            if direction == Direction::Right && sketch.size != Size::Phone {
                draw_rate(sketch, &stations, reads + writes, traffic.reads + traffic.writes);
            }
        }
    }

    /// How much of a part's side the streams that arrive there span.
    pub(super) fn inflow(&self, part: usize, em: f32) -> f32 {
        let wires = self.run.design().wires.iter().enumerate().filter(|(_, wire)| wire.to == part);
        let width = wires.map(|(it, _)| self.whole_width(it, em)).sum::<f32>();
        let machines = self.machines(part).len();
        let height = self.plan.places[part].h;
        height + (width - height) / machines.max(1) as f32
    }

    /// Whether a wire brings requests of this sort to one of the machines at its end.
    fn reaches(&self, index: usize, op: Op, machine: &Machine, all: &[Machine]) -> bool {
        let design = self.run.design();
        let [from, to] =
            [design.wires[index].from, design.wires[index].to].map(|part| &design.parts[part]);
        let has_replica = all.iter().any(|it| !it.is_primary && !it.is_down);
        match to.kind {
            _ if all.len() == 1 || all.iter().all(|it| it.is_down) => true,
            Kind::Database if op == Op::Write || to.chosen::<ReadFrom>() == ReadFrom::Primary => {
                machine.is_primary
            }
            Kind::Database
                if machine.is_primary
                    && has_replica
                    && to.chosen::<ReadFrom>() == ReadFrom::Replicas =>
            {
                false
            }
            Kind::Service | Kind::Cache
                if from.kind != Kind::Balancer && self.traffic(index).failed > 0 =>
            {
                true
            }
            _ => !machine.is_down,
        }
    }

    /// The reads and writes of a wire. They fork, where machines stand above each other.
    fn draw_lanes(&self, sketch: &mut Sketch, index: usize, stations: &[Point]) {
        let em = sketch.em;
        let traffic = self.traffic(index);
        let to = self.run.design().wires[index].to;
        let forks = self.plan.is_open
            && stations.len() == 2
            && open::is_stacked(&self.run.design().parts[to]);
        let machines = if forks { self.machines(to) } else { vec![Machine::default()] };
        let takers =
            |op| machines.iter().filter(|it| self.reaches(index, op, it, &machines)).count().max(1);
        let mut edge = -self.whole_width(index, em) / 2.0;
        for (row, machine) in machines.iter().enumerate() {
            let streams =
                [(Op::Read, traffic.reads), (Op::Write, traffic.writes)].map(|(op, rate)| {
                    let rate = if self.reaches(index, op, machine, &machines) { rate } else { 0 };
                    (op, rate / takers(op) as u64, self.width(index, rate, em) / takers(op) as f32)
                });
            let whole = streams[0].2 + streams[1].2;
            let mut points = stations.to_vec();
            if let ([start, end], 2..) = (&mut points[..], machines.len()) {
                start.y += edge + whole / 2.0;
                end.y = self.plan.places[to].row(row, machines.len()).middle().y;
            }
            edge += whole;
            let route = self.plan.route(&points, em);
            if machine.is_down && whole > 0.0 {
                self.draw_band(sketch, &points, whole, Ink::with_alpha(Token::Red, 50));
            } else if machine.is_down && self.run.design().parts[to].kind == Kind::Service {
                sketch.path(&route, Style::line(WIRE, THIN).dashed());
            }
            for (op, rate, width) in
                streams.into_iter().filter(|stream| stream.2 > 0.0 && !machine.is_down)
            {
                let shift = if op == Op::Read { width - whole } else { whole - width } / 2.0;
                let shifted: Vec<_> =
                    points.iter().map(|point| self.plan.direction.aside(*point, shift)).collect();
                self.draw_stream(sketch, &shifted, op, rate, width);
            }
            if traffic.failed > 0 && whole > 0.0 && (machine.is_down || !forks) {
                self.draw_failures(sketch, &route, traffic.failed / 3, whole);
            }
        }
    }

    /// Says what the colours mean, at a first stream that runs straight and has no heap.
    fn name_streams(&self, sketch: &mut Sketch, index: usize, stations: &[Point]) {
        let traffic = self.traffic(index);
        let to = self.run.design().wires[index].to;
        let is_clear = self.heap(to, sketch.em).is_none() && traffic.failed == 0;
        let is_plain =
            is_clear && self.machines(to).len() == 1 && self.run.design().clients().count() == 1;
        let (&[from, to], 0, true) = (stations, index, is_plain) else { return };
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
        if let ([from, to], true) = (stations, self.plan.is_open) {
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
        let mut marks = self.travellers(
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
        let marks = self.travellers(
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
    fn travellers(&self, route: &Path, share: f32, width: f32, speed: Em, em: f32) -> Vec<Point> {
        let length = route.point_at(0.0).distance_to(route.point_at(1.0)).max(1.0);
        let count =
            (length / em * (LEAST_DENSITY + USUAL_DENSITY * share)).ceil().min(MOST_MARKS) as u32;
        let travelled = self.at as f32 / SECOND as f32 * (speed * em) / length;
        let place = |mark: u32| {
            // A mark keeps its place when the count changes.
            let along = travelled + mark as f32 * GOLDEN;
            let scatter =
                mark.wrapping_mul(mark).wrapping_mul(2_654_435_761).wrapping_add(1 << 31) >> 24;
            let across = (scatter as f32 / 255.0 - 0.5) * width.max(0.0);
            self.plan.direction.aside(
                route.point_at(MARK_SHARE + (1.0 - 2.0 * MARK_SHARE) * (along - along.floor())),
                across,
            )
        };
        (0..count).map(place).collect()
    }
}

/// The calls a second, above a short and level stream. The rates of other streams keep out of this
/// one.
fn draw_rate(sketch: &mut Sketch, stations: &[Point], width: f32, rate: u64) {
    for gap in stations.chunks_exact(2) {
        let stream = Area::between(gap[0], gap[1]).padded(sketch.space.small, -width / 2.0);
        sketch.keep_clear(stream);
        if rate > 0 && stations.len() == 2 && stream.h < width + sketch.em {
            // Further digits are chance.
            let step = 10u64.pow(rate.ilog10().saturating_sub(1));
            let rounded = (rate + step / 2) / step * step;
            let short = if rounded < 1_000 {
                String::new()
            } else {
                Unit::Factor.show(rounded * 1_000) + "k/s"
            };
            let text = Text::soft(&(Unit::Count.show(rounded) + "/s")).or(&short).optional();
            sketch.label(text, Place::above(stream).within(gap[1].x - gap[0].x - 2.0 * THIN));
        }
    }
}
