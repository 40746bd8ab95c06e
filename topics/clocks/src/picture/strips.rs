//! The two strips under the diagram: the clocks' errors over time, and all events in the order of
//! their timestamps.

use super::{Picture, colour};
use crate::model::{Machine, Scheme, machine_name};
use crate::words;
use crate::world::mark_subject;
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THICK};
use sketch::{Area, Curve, Em, Path, Place, Point, Style, Text, Track, WIRE, tint};

/// The scale of the errors is a multiple of this, and at least twice as large.
const ERROR_STEP_MICROS: i64 = 10_000;
const LINE_END_RADIUS: Em = Em(0.62);
/// The most that an event takes of the sorted row's height.
const DISC_SHARE: f32 = 0.42;
const FEWEST_PLACES: usize = 4;

impl Picture<'_> {
    pub(super) fn draw_strips(&mut self) {
        if !self.layout.errors.is_empty() {
            self.draw_errors(self.layout.errors);
        }
        if !self.layout.sorted.is_empty() {
            self.draw_sorted(self.layout.sorted);
        }
    }

    /// Draws only the graph of the errors, as large as the diagram, with the clocks at its right.
    pub(super) fn draw_clocks_alone(&mut self) {
        let plot = self.layout.plot.padded(0.0, self.sketch.em);
        let end = self.draw_errors(plot);
        self.sketch.label(Text::soft("true time"), Place::above(plot.point(0.75, 0.5)));
        let error = self.run.clock_error_micros(0, self.now * 1_000);
        let state = if error == 0 { "right".into() } else { words::clock_error(error) };
        self.sketch.note(
            self.layout.note,
            Text::note(&format!("After {} ms, A’s clock is {state}.", self.now)),
            end,
        );
        self.layout.headers = self.layout.replicas.right_part(self.layout.headers.w);
        (0..self.world.plan.machines()).for_each(|machine| self.draw_machine(machine));
    }

    /// Draws the background of a strip, and its title on the left. Returns the room of the title.
    fn draw_strip(&mut self, strip: Area, title: Text) -> Area {
        let left = self.layout.headers.in_row(strip);
        self.sketch.rect(strip, CELL_CORNER * self.sketch.em, Style::filled(Token::Wash));
        self.sketch.label(title.wrapping(), Place::left_in(left));
        left.split_right(LINE_END_RADIUS * self.sketch.em).0
    }

    /// Draws each clock's error over time as a line that ends in a disc with the machine's name.
    /// Returns the top of the first machine's disc.
    fn draw_errors(&mut self, area: Area) -> Point {
        let run = self.run;
        let machines = 0..self.world.plan.machines();
        let error = |machine: Machine, micros: i64| run.clock_error_micros(machine, micros);
        let bound =
            if run.rules.scheme == Scheme::CommitWait { run.rules.uncertainty * 1_000 } else { 0 };

        // The scale holds all errors of the whole run, so that it does not change while playing.
        let all_errors = machines
            .clone()
            .flat_map(|machine| (0..=self.layout.span).map(move |at| error(machine, at * 1_000)));
        let largest = all_errors.map(i64::abs).fold(bound.max(2 * ERROR_STEP_MICROS), i64::max);
        let largest = (largest + ERROR_STEP_MICROS - 1) / ERROR_STEP_MICROS * ERROR_STEP_MICROS;
        let radius = LINE_END_RADIUS * self.sketch.em;
        let y = |micros: i64| {
            area.middle().y - (area.h / 2.0 - radius) * micros as f32 / largest as f32
        };

        let left = self.draw_strip(area, Text::soft("clock error"));
        for (micros, sign, end) in [(largest, "+", 0.0), (-largest, "", 1.0)] {
            let words = [sign, &words::millis(micros)].concat();
            self.sketch.label(
                Text::soft(&words).or(words.trim_end_matches(" ms")),
                Place::aligned_in(left, 1.0, end),
            );
        }

        let rule = Style::line(WIRE, HAIRLINE);
        if bound > 0 {
            let band = Area { y: y(bound), h: y(-bound) - y(bound), ..area };
            self.sketch.rect(band, 0.0, Style { fill: Some(tint(Token::Gold)), ..rule.dashed() });
            self.sketch.label(Text::soft("uncertainty").on_patch(), Place::at(band.middle()));
        }

        self.sketch.line(area.left_middle(), area.right_middle(), rule);
        for machine in machines {
            // Each millisecond has a point just before it as well, so that a step is upright.
            let moments = (0..=self.now).flat_map(|at| [(at * 1_000 - 1).max(0), at * 1_000]);
            let point = |micros: i64| {
                Point::new(self.layout.x(micros as f32 / 1_000.0), y(error(machine, micros)))
            };
            let line = Path::through(moments.map(point));
            let wedge = line
                .clone()
                .line_to(Point { y: y(0), ..point(self.now * 1_000) })
                .line_to(area.left_middle());
            self.sketch.path(&wedge.close(), Style::filled(tint(colour(machine))));
            self.sketch.path(&line, Style::line(colour(machine), THICK));
        }

        // The discs of clocks that agree lie on each other, and the topmost shows its name.
        let mut names: Vec<(Point, Text)> = Vec::new();
        for machine in 0..self.world.plan.machines() {
            let end =
                Point::new(self.layout.x(self.now as f32), y(error(machine, self.now * 1_000)));
            let end = self.sketch.disc_inside(end, radius);
            self.sketch.circle(end, radius, Style::filled(colour(machine)));
            names.retain(|(other, _)| other.distance_to(end) > 1.5 * radius);
            names.push((
                end,
                Text::name(machine_name(machine)).small().ink(colour(machine).text_on()),
            ));
        }

        for (end, name) in names {
            self.sketch.label(name, Place::at(end));
        }
        Point::new(self.layout.x(self.now as f32), y(error(0, self.now * 1_000))).up(radius)
    }

    /// Draws the events in a row, ordered by timestamp. A red arrow leads from a cause to an effect
    /// that is sorted before it.
    fn draw_sorted(&mut self, area: Area) {
        let sorted = self.run.sorted(self.now);
        self.draw_strip(area, Text::soft("sorted by timestamp").or("sorted"));
        let places = self.run.events.len().max(FEWEST_PLACES);
        let size = (area.w / places as f32 - self.sketch.space.small)
            .min(2.0 * self.layout.radius)
            .min(DISC_SHARE * area.h);
        let [arcs, discs, stamps] =
            area.rows(0.0, [Track::rest(), Track::fixed(size.max(0.0)), self.sketch.lines(1)]);
        let disc = |place: usize| discs.column(place, places).fitted(1.0);

        let inversions = self.run.inversions(self.now);
        let place_of = |id| sorted.iter().position(|event| event.id == id).unwrap_or(0);
        for inversion in &inversions {
            let [from, to] =
                [inversion.cause.id, inversion.effect.id].map(|id| disc(place_of(id)).top_middle());
            // A curve goes half the way to its control point.
            let control = from.along(to, 0.5).up(2.0 * (arcs.h - self.sketch.space.small));
            self.sketch.curved_arrow(
                &Curve { from, control, to },
                1.0,
                Style::line(Token::Red, MEDIUM),
            );
        }

        for (place, event) in sorted.iter().enumerate() {
            self.sketch.hit_area(
                disc(place),
                mark_subject(event.id),
                &format!("Event {}", event.name()),
            );
            let name = self.draw_event(event, disc(place));
            self.sketch.label(name, Place::inside(discs.column(place, places)));
            let is_wrong = inversions.iter().any(|inversion| inversion.effect.id == event.id);
            let stamp = Text::name(&words::stamp(self.run, event)).small().optional();
            let ink = if is_wrong { Token::Red } else { Token::Ink };
            self.sketch.label(stamp.ink(ink), Place::inside(stamps.column(place, places)));
        }
    }
}
