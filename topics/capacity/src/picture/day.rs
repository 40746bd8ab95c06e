//! The load over a day. A sheet gives only its average and its peak. For an example, this draws a
//! typical curve from midnight to midnight with these two, and the reader can drag its peak. For
//! the reader's own sheet, it draws only two bars.

use super::{Painter, ViewCache, baseline_style};
use crate::eval::Eval;
use crate::formula::factors;
use crate::quantity::Quantity;
use crate::settings::{Action, Settings};
use crate::world::World;
use draw::scene::Token;
use explainer::{Drawn, Gesture, Strokes, View};
use sim::{Micros, SECOND};
use sketch::sizes::{CELL_CORNER, HAIRLINE, ICON, LINE_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, Track, WIRE, faded, tint};

/// How long a day takes to play. A run begins at the peak.
pub const DAY: Micros = 12 * SECOND;
pub const SAMPLES: usize = 96;
const PEAK_HOUR: f64 = 20.0;
const PEAK_SHARE_OF_DAY: f32 = PEAK_HOUR as f32 / 24.0;
const KNOB_RADIUS: Em = Em(0.45);
/// The width of the dashed column that shows the earlier peak.
const PEAK_OUTLINE: Em = Em(2.4);
const THICKEST_BAR: Em = Em(4.0);
/// The least share of its room that the load fills.
const FLATTEST: f32 = 0.08;
const LARGEST_DRAGGED_FACTOR: f32 = 10.0;

pub struct Day {
    /// The lines of the average load and of the peak.
    pub average: usize,
    pub peak: usize,
    /// The peak, divided by the average.
    pub factor: f64,
    /// The input that holds the factor, if the sheet has one.
    factor_line: Option<usize>,
    /// The load from midnight to midnight, as shares of the peak.
    loads: Vec<f32>,
}

impl Day {
    /// `None` unless `peak` is a rate with “peak” in its name, and a plausible multiple of
    /// `average`.
    pub fn of(eval: &Eval, average: usize, peak: usize) -> Option<Day> {
        let factor = eval.number(peak) / eval.number(average);
        let is_peak = eval.quantity(peak) == Quantity::Rate && eval.is_called(peak, &["peak"]);
        if !is_peak || eval.is_called(average, &["peak"]) || !(1.0..1e3).contains(&factor) {
            return None;
        }

        let holds_factor = |line: &usize| {
            *line != average && eval.is_input(*line) && (eval.number(*line) - factor).abs() < 1e-9
        };
        let factor_line =
            factors(eval, peak).iter().filter_map(|factor| factor.line).find(holds_factor);
        Some(Day { average, peak, factor, factor_line, loads: loads(factor) })
    }

    /// The load at a moment of the run, as a share of the peak.
    pub fn load_at(&self, at: Micros) -> f32 {
        let position = share_of_day(at) * SAMPLES as f32;
        let [before, after] = [0, 1].map(|next| self.loads[(position as usize + next) % SAMPLES]);
        before + (after - before) * position.fract()
    }
}

fn share_of_day(at: Micros) -> f32 {
    (PEAK_SHARE_OF_DAY + (at % DAY) as f32 / DAY as f32).fract()
}

/// A typical day whose peak is `factor` times its average, as shares of the peak. It has a quiet
/// night, a bump at noon and a peak in the evening.
pub fn loads(factor: f64) -> Vec<f32> {
    let typical = |hour: f64| {
        let bump = |middle: f64, hours: f64| {
            let apart = (hour - middle).abs().min(24.0 - (hour - middle).abs()) / hours;
            libm::pow(std::f64::consts::E, -apart * apart)
        };
        0.27 + 0.36 * bump(12.5, 3.0) + 0.73 * bump(PEAK_HOUR, 2.5)
    };
    let shape: Vec<_> = (0..SAMPLES)
        .map(|nth| typical(24.0 * nth as f64 / SAMPLES as f64) / typical(PEAK_HOUR))
        .collect();

    // A higher power lowers the mean and keeps the peak at 1. Bisect for the right one.
    let raised =
        |power: f64| shape.iter().map(|load| libm::pow(*load, power) as f32).collect::<Vec<_>>();
    let mut low = 0.0;
    let mut high = 512.0;
    for _ in 0..20 {
        let power = (low + high) / 2.0;
        let mean = raised(power).iter().sum::<f32>() / SAMPLES as f32;
        if f64::from(mean) * factor > 1.0 { low = power } else { high = power }
    }
    raised(low)
}

impl Painter<'_> {
    /// The area from the axis up to a peak of this value.
    fn plot(&self, sketch: &Sketch, body: Area, day: &Day, peak: f64) -> Area {
        let room = body.split_bottom(LINE_HEIGHT * sketch.em).0.split_top(sketch.space.small).1;

        // The height follows the average, and the peak factor relative to the example's.
        let usual_factor =
            self.usual(day.peak).zip(self.usual(day.average)).map(|(peak, average)| peak / average);
        let average = self.reach(day.average);
        let highest = self.reach(day.peak);
        let share = self.fullness(day.average, average)
            * usual_factor.map_or(1.0, |usual| highest / average / usual) as f32;
        room.bottom_part(room.h * (share.min(1.0) * (peak / highest) as f32).max(FLATTEST))
    }

    /// Cuts the load into a band for each server, if the peak alone decides their number and they
    /// are few.
    fn server_bands(&self, sketch: &mut Sketch, plot: Area, day: &Day) {
        const THINNEST_PX: f32 = 5.0;
        let eval = self.eval;
        let is_servers =
            |line: &&usize| eval.quantity(**line) == Quantity::Machines && eval.is_known(**line);
        if self.bottleneck().is_some() {
            return;
        }
        let Some(&servers) = eval.used_by[day.peak].iter().find(is_servers) else { return };
        // The formula has to be like `peak / speed`.
        let &[_, speed] = eval.uses(servers) else { return };
        let share = (eval.number(speed) / eval.number(day.peak)) as f32;
        if share * plot.h < THINNEST_PX || f64::from((1.0 / share).ceil()) != eval.number(servers) {
            return;
        }
        for level in (1..eval.number(servers) as usize).map(|nth| nth as f32 * share) {
            let start = day.loads.iter().position(|load| *load >= level).unwrap_or(0) as f32
                / SAMPLES as f32;
            sketch.line(
                plot.point(start, 1.0 - level),
                plot.point(1.0, 1.0 - level),
                Style::line(Token::Card, THICK),
            );
        }
    }

    /// Two bars: the peak, and below it the average.
    pub fn peak_over_average(&self, sketch: &mut Sketch, body: Area, day: &Day) {
        let bar = || Track::rest().at_most(THICKEST_BAR * sketch.em);
        let room = body.top_part(2.0 * (THICKEST_BAR * sketch.em + sketch.em));
        let [peak, average, words] = room.rows(sketch.space.tiny, [bar(), bar(), sketch.lines(1)]);
        let corner = CELL_CORNER * sketch.em;
        sketch.rect(peak, corner, Style::filled(Token::Blue));
        sketch.rect(
            average.left_part(average.w / day.factor as f32),
            corner,
            Style::filled(faded(Token::Blue)),
        );
        let text = Text::soft(&format!(
            "{} {}",
            self.eval.title(day.average),
            self.eval.value(day.average)
        ));
        sketch.label(sketch.clipped(text.ink(Token::Blue), words.w), Place::left_in(words));
    }

    /// Such as “average 17,400 pictures/s”. A phone leaves the unit out if the peak shows it.
    fn average_label(&self, size: Size, day: &Day) -> String {
        let eval = self.eval;
        let name =
            eval.wording.own_title(&eval.written_title(day.average)).unwrap_or("average".into());
        let value = eval.value(day.average);
        let has_unit_of_peak = eval.rounded(day.peak, eval.number(day.average)) == value;
        match value.rsplit_once('\u{a0}') {
            Some((number, _)) if size == Size::Phone && has_unit_of_peak => {
                format!("{name} {number}")
            }
            _ => format!("{name} {value}"),
        }
    }

    /// Draws the day's curve, a dashed line at the average, and a marker at the present hour.
    pub fn day_of_load(&self, sketch: &mut Sketch, head: Area, body: Area, day: &Day) {
        let plot = self.plot(sketch, body, day, self.eval.number(day.peak));
        let point = |time: f32, load: f32| plot.point(time, 1.0 - load.clamp(0.0, 1.0));
        let curve = Path::through(
            (0..=SAMPLES).map(|nth| point(nth as f32 / SAMPLES as f32, day.loads[nth % SAMPLES])),
        );
        let under = curve.clone().line_to(plot.bottom_right()).line_to(plot.bottom_left()).close();
        sketch.path(&under, Style::filled(tint(Token::Blue)));
        self.server_bands(sketch, plot, day);
        sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(WIRE, HAIRLINE));
        sketch.path(&curve, Style::line(Token::Blue, THICK));

        if let Some(earlier) = self.earlier(day.peak) {
            let outline = self.plot(sketch, body, day, earlier);
            let evening = Area::around(
                outline.point(PEAK_SHARE_OF_DAY, 0.5),
                PEAK_OUTLINE * sketch.em,
                outline.h,
            );
            sketch.rect(evening.moved_into(body), 0.0, baseline_style());
        }

        let level = (1.0 / day.factor) as f32;
        sketch.line(point(0.0, level), point(1.0, level), Style::line(Token::Blue, THIN).dashed());
        let eval = self.eval;

        // A red dashed line shows a wrong published peak.
        if let Some(found) = self.mistake(day.peak) {
            let level = (found.value / eval.number(day.peak)) as f32;
            sketch.line(
                point(0.62, level),
                point(1.0, level),
                Style::line(Token::Red, THICK).dashed(),
            );
        }

        let words = Text::soft(&self.average_label(sketch.size, day)).ink(Token::Blue);
        sketch
            .label(words, Place::starting_at(point(0.02, level).up(LINE_HEIGHT * sketch.em / 2.0)));
        sketch.label(
            Text::name("An assumed day’s load").or("An assumed day").optional(),
            Place::aligned_in(head, 0.0, 0.0),
        );

        let axis = body.bottom_part(sketch.em);
        sketch.label(Text::soft("midnight"), Place::left_in(axis));
        sketch.label(Text::soft("noon").optional(), Place::inside(axis));
        sketch.label(Text::soft("8 pm"), Place::at(axis.point(PEAK_SHARE_OF_DAY, 0.5)));

        // The present hour, and the knob by which the peak is dragged.
        let radius = KNOB_RADIUS * sketch.em;
        let now = point(share_of_day(self.at), day.load_at(self.at));
        sketch.line(now, Point::new(now.x, plot.bottom()), Style::line(Token::Blue, THIN));
        if day.factor_line.is_some() {
            sketch.circle(
                point(PEAK_SHARE_OF_DAY, 1.0),
                radius,
                Style::filled(Token::Card).outlined(Token::Blue, THICK),
            );
        }
        sketch.circle(
            sketch.disc_inside(now, radius / 2.0),
            radius / 2.0,
            Style::filled(Token::Blue),
        );
    }
}

/// The change of the peak factor that a drag means. `None` if it does not begin at the peak.
pub fn dragged(world: &World, view: &View, from: (f32, f32), to: (f32, f32)) -> Option<Action> {
    if world.plan.is_some() || !world.is_example {
        return None;
    }
    let sketch = Sketch::new(view);
    let samples = ViewCache::default();
    let painter = Painter::new(world, 0, view, &samples);
    painter.layout(&sketch).cells.iter().find_map(|cell| {
        let day = cell.panel.day().filter(|day| world.eval.is_known(day.peak))?;
        let name = world.eval.sheet.lines.get(day.factor_line?)?.name.clone()?;
        let plot = painter.plot(&sketch, cell.body, day, world.eval.number(day.peak));
        let is_held = plot.point(PEAK_SHARE_OF_DAY, 0.0).distance_to(Point::new(from.0, from.1))
            <= ICON * sketch.em;
        let factor = (day.factor as f32 * (1.0 + (from.1 - to.1) / plot.h.max(sketch.em)))
            .clamp(1.0, LARGEST_DRAGGED_FACTOR);
        if is_held {
            Some(Action::Set(name, sim::decimal::trimmed(factor.into(), 1)))
        } else {
            None
        }
    })
}

pub struct PeakDrag;

impl Strokes<World> for PeakDrag {
    fn gesture(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        dragged(world, view, point, point).map(|_| Gesture::Drag)
    }

    fn stroke(
        &self,
        world: &World,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        dragged(world, view, from, to).map(Drawn::Act).ok_or("")
    }

    fn hint(&self, _settings: &Settings) -> &'static str {
        "Drag the peak up or down."
    }

    fn shows_hint(&self, world: &World) -> bool {
        let has_knob = |day: &Day| day.factor_line.is_some();
        world.plan.is_none()
            && world.is_example
            && world.eval.panels().iter().any(|panel| panel.day().is_some_and(has_knob))
    }
}
