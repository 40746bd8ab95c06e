//! The main picture: each result of the sheet is a *panel*, with a heading and a shape that suits
//! its dimension. Machines are racks, bandwidth is a pipe, storage is piles of disks, and so on. A
//! one-sentence note explains them.
//!
//! `plan` chooses the panels, `layout` places them, and each shape has a module that extends
//! `Painter`. The *baseline* is the sheet before the latest change; its shapes are drawn as dashed
//! outlines. If machines are ordered, `order` draws that in place of the panels.

mod bars;
mod bill;
pub mod blocks;
pub mod day;
pub mod diagram;
pub mod disks;
pub mod heading;
mod heap;
mod icons;
mod layout;
mod notes;
mod order;
mod pipe;
pub mod plan;
mod racks;
pub mod samples;
mod scales;
mod tornado;

pub use samples::ViewCache;

use crate::bottleneck::Bottleneck;
use crate::eval::Eval;
use crate::quantity::Quantity;
use crate::subjects::{self, line_index};
use crate::world::World;
use day::Day;
use draw::scene::{Scene, Token};
use explainer::{Actions, Drawing, Part, View};
use layout::Cell;
use plan::{Form, Panel};
use sim::Micros;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, THIN};
use sketch::{Area, Look, Place, Point, Sketch, Style, Text, WIRE};

/// From this share of the peak, a pipe is drawn full.
const NEAR_PEAK: f32 = 0.85;

explainer::parts! {
    pub enum Extra {
        Ranges = Part::button("ranges", "90% ranges"),
        Published = Part::button("published", "Published figures that differ"),
        /// Only the last two panels, or an order without its remarks.
        Result = Part::for_steps("result"),
        /// Only the bill: under the servers and their pipe, or on a phone alone.
        Bill = Part::for_steps("bill"),
        HideDisksOnPhone = Part::for_steps("hide-disks-on-phone"),
        /// Only the sampled results of the last line with a range.
 Heap = Part::for_steps("heap"),
        /// Only the day's load, the servers and their pipe.
        Servers = Part::for_steps("servers"),
        /// Only the disks and the bill.
        Disks = Part::for_steps("disks"),
    }
}

impl Drawing for World {
    type ViewCache = ViewCache;
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, view_cache: &mut ViewCache) -> Scene {
        if let Some(order) = self.order() {
            return Painter::new(self, at, view, view_cache).order_scene(&order);
        }
        if view.parts.has(Extra::Heap)
            && let Some(scene) = heap::scene(self, view, view_cache)
        {
            return scene;
        }

        // While the reader drags the day's peak, draw the sheet as it would be after the drop.
        let preview = view.drag.as_ref().and_then(|drag| {
            let mut world = self.clone();
            world.act(at, &day::dragged(self, view, drag.from, drag.to)?).ok()?;
            Some(world)
        });
        Painter::new(preview.as_ref().unwrap_or(self), at, view, view_cache).scene()
    }

    fn still_until(&self, at: Micros) -> Micros {
        if self.plays { at } else { Micros::MAX }
    }
}

/// A bar up to 100%, and what goes beyond that, which for a load is an overload.
fn draw_share(sketch: &mut Sketch, body: Area, share: f32, is_load: bool) {
    let (bar, below) = body.split_top(sketch.em);
    let whole = bar.left_part(bar.w / share.max(1.0));
    if share > 1.0 {
        sketch.meter(bar, 1.0, if is_load { Token::Red } else { Token::Sky });
        let words = Place::right_in(whole.in_row(below.top_part(LINE_HEIGHT * sketch.em)));
        sketch.label(Text::soft("100%").optional(), words);
    }
    sketch.meter(whole, share.min(1.0), Token::Blue);
}

/// The outline of a shape in the baseline.
fn baseline_style() -> Style {
    Style::line(Token::Ink, THIN).dashed()
}

/// What all parts of the picture are drawn from.
struct Painter<'a> {
    world: &'a World,
    eval: &'a Eval,
    panels: &'a [Panel],
    view: &'a View,
    samples: &'a ViewCache,
    at: Micros,
}

impl<'a> Painter<'a> {
    fn new(world: &'a World, at: Micros, view: &'a View, samples: &'a ViewCache) -> Painter<'a> {
        let at = if world.plays { at } else { 0 };
        let panels = world.eval.panels();
        let first = if view.parts.has(Extra::Result) { panels.len().saturating_sub(2) } else { 0 };
        Painter { world, eval: &world.eval, panels: &panels[first..], view, samples, at }
    }

    fn scene(&self) -> Scene {
        let mut sketch = Sketch::new(self.view);
        let layout = self.layout(&sketch);
        self.price_notice(&mut sketch, layout.foot);
        let (note, subject) = self.note(layout.omitted);
        let is_about_bottleneck =
            subject.is_some_and(|line| Bottleneck::of(self.eval, line).is_some());

        // `racks` is the area of the previous panel's racks, and `target` is where the note points.
        let mut racks = None;
        let mut target = None;
        self.arrows(&mut sketch, &layout.cells);
        for cell in layout.cells {
            self.make_touchable(&mut sketch, &cell);
            let panel = cell.panel;
            let source = if panel.is_joined_pipe() { racks } else { None };
            let (shape, tip) = self.shape(&mut sketch, &cell, source);
            racks = matches!(panel.form, Form::Racks { pipe: Some(_) }).then_some(shape);

            let is_next_to_note = (layout.note.y - cell.body.bottom()).abs() <= sketch.space.huge;
            if subject == Some(panel.line) && is_next_to_note {
                target = tip;
            } else if is_next_to_note
                && is_about_bottleneck
                && panel.is_joined_pipe()
                && self.is_limiting_now(panel.line)
            {
                target = target.or(Some(shape.bottom_middle()));
            }
            cell.heading.draw(&mut sketch, cell.head);
        }

        match target {
            // The words keep their place while the line comes and goes with the peak.
            Some(target) if is_about_bottleneck && self.world.plays => {
                sketch.label_then(note, Place::left_in(layout.note), move |sketch, words| {
                    if let Some(words) = words {
                        sketch.note_line(
                            Point::new(target.x.max(words.x).min(words.right()), words.y),
                            target,
                        );
                    }
                })
            }
            Some(target) => sketch.note(layout.note, note, target),
            None => sketch.label(note, Place::left_in(layout.note)),
        }
        sketch.finish()
    }

    /// An arrow between neighbours, if the right one is calculated from the left one.
    fn arrows(&self, sketch: &mut Sketch, cells: &[Cell]) {
        for (left, right) in cells.iter().zip(cells.iter().skip(1)) {
            if left.head.y == right.head.y
                && self.eval.uses(right.panel.line).contains(&left.panel.line)
            {
                let between =
                    left.head.top_right().along(right.head.top_left(), 0.5).down(sketch.em / 2.0);
                let half = sketch.space.huge / 2.0 - sketch.space.small;
                sketch.arrow(between.left(half), between.right(half), Style::line(WIRE, THIN));
            }
        }
    }

    /// Draws a panel's shape. Returns the area that it takes, and a point for a note below it.
    /// `racks` are those at the start of a pipe.
    fn shape(
        &self,
        sketch: &mut Sketch,
        cell: &Cell,
        racks: Option<Area>,
    ) -> (Area, Option<Point>) {
        let eval = self.eval;
        let line = cell.panel.line;
        let body = cell.body;
        if body.shorter_side() < sketch.em {
            return (body, None);
        }
        if !eval.is_known(line) {
            sketch.rect(body, CARD_CORNER * sketch.em, Look::Ghost(eval.colour(line)).style());
            let question_mark = Text::name("?").scaled(2.0).ink(Token::Soft).shrinking().optional();
            sketch.label(question_mark, Place::inside(body));
            return (body, None);
        }

        match &cell.panel.form {
            Form::Day(day) if self.world.is_example => {
                self.day_of_load(sketch, cell.head, body, day)
            }
            Form::Day(day) => self.peak_over_average(sketch, body, day),
            Form::Racks { pipe } => {
                return self.racks(sketch, body, pipe.map_or(body.w, |_| sketch.stage().w), line);
            }
            Form::Pipe { cargo, .. } => {
                return (self.pipe(sketch, body, line, *cargo, racks), None);
            }
            Form::Piles(piles) => self.piles(sketch, body, line, piles),
            Form::Bill => return (body, self.bill(sketch, body, cell.panel)),
            Form::Blocks => blocks::draw(sketch, body, eval, line),
            Form::Icons { icon, whole } => self.icons(sketch, body, line, *icon, *whole),
            Form::Share => draw_share(
                sketch,
                body,
                eval.number(line) as f32,
                eval.is_called(line, &["load", "utilisation"]),
            ),
        }
        (body, None)
    }

    /// Lets the reader point at a panel. A selected line without a panel highlights the panel that
    /// uses it.
    fn make_touchable(&self, sketch: &mut Sketch, cell: &Cell) {
        let eval = self.eval;
        let own = cell.panel.line;
        let is_here = |lit: &usize| {
            *lit != own
                && plan::home_of(eval, self.panels, *lit).is_some_and(|home| home.line == own)
        };
        let lit_here = self.view.lit().and_then(line_index).filter(is_here);
        for line in lit_here.into_iter().chain([own]).filter(|line| eval.named(*line)) {
            let subject = subjects::line_subject(line);
            let is_only_followed = sketch.is_lit(subject) && self.view.focus.is_none();
            // A tooltip over the day would cover the peak that the reader wants to drag.
            let area = if is_only_followed || cell.panel.day().is_some() {
                cell.heading.area_in(cell.head.split_bottom(sketch.space.medium).0)
            } else {
                cell.head.union(cell.head.in_row(cell.body))
            };
            let range = self
                .range(line)
                .map(|range| format!(", {range} in 90 of 100 samples"))
                .unwrap_or_default();
            sketch.hit_area(
                area,
                subject,
                &format!("{}: {}{range}", eval.title(line), eval.value(line)),
            );
        }
    }

    /// The published figure of a line, if it is wrong and is to be shown.
    fn mistake(&self, line: usize) -> Option<&'a estimate::Published> {
        let is_shown = self.view.parts.has(Extra::Published) && self.eval.is_known(line);
        self.eval.published[line].as_ref().filter(|found| is_shown && !found.agrees)
    }

    fn day(&self) -> Option<&'a Day> {
        self.panels.iter().find_map(Panel::day)
    }

    fn bottleneck(&self) -> Option<Bottleneck> {
        let mut racks = self.panels.iter().filter(|panel| matches!(panel.form, Form::Racks { .. }));
        racks.find_map(|panel| Bottleneck::of(self.eval, panel.line))
    }

    /// The load at this moment, as a share of the peak.
    fn load(&self) -> f32 {
        match self.day() {
            Some(day) if self.world.is_example => day.load_at(self.at),
            _ => 1.0,
        }
    }

    /// Whether this line decides the number of servers, and is near its limit at this moment.
    fn is_limiting_now(&self, line: usize) -> bool {
        let decides = |bottleneck: Bottleneck| {
            bottleneck.is_reached(self.eval) && self.eval.uses(bottleneck.binding).contains(&line)
        };
        self.load() >= NEAR_PEAK && self.bottleneck().is_some_and(decides)
    }

    /// Whether a line is calculated from the day's peak.
    fn is_at_peak(&self, line: usize) -> bool {
        self.day().is_some_and(|day| self.eval.sheet.dependencies(line).contains(&day.peak))
    }

    /// The same line in the unchanged preset.
    fn usual_line(&self, line: usize) -> Option<usize> {
        let example = &self.world.example;
        let found = example.sheet.find(self.eval.sheet.lines.get(line)?.name.as_deref()?)?;
        (example.quantity(found) == self.eval.quantity(line)).then_some(found)
    }

    /// A line's value in the unchanged preset.
    fn usual(&self, line: usize) -> Option<f64> {
        self.usual_line(line).map(|line| self.world.example.number(line))
    }

    /// The baseline, and the same line in it.
    fn baseline_line(&self, line: usize) -> Option<(&'a Eval, usize)> {
        let baseline = self.world.before.as_deref()?;
        let found = baseline.sheet.find(self.eval.sheet.lines.get(line)?.name.as_deref()?)?;
        let is_alike =
            baseline.is_known(found) && baseline.quantity(found) == self.eval.quantity(line);
        (is_alike && self.eval.is_known(line)).then_some((baseline, found))
    }

    /// A line's value in the baseline, if it is positive and differs from the current value.
    fn earlier(&self, line: usize) -> Option<f64> {
        let (baseline, found) = self.baseline_line(line)?;
        Some(baseline.number(found))
            .filter(|value| *value > 0.0 && *value != self.eval.number(line))
    }

    /// The larger of a line's values now and in the baseline, which sets the scale for both.
    fn reach(&self, line: usize) -> f64 {
        self.eval.number(line).max(self.earlier(line).unwrap_or(f64::MIN_POSITIVE))
    }

    /// Of `first` and these lines, the one with the largest `reach`.
    fn farthest_reaching(&self, lines: impl Iterator<Item = usize>, first: usize) -> usize {
        lines.fold(
            first,
            |best, line| if self.reach(line) >= self.reach(best) { line } else { best },
        )
    }

    /// The share of its room that a line's shape fills at this value. No room holds a millionfold
    /// range to scale, so shapes grow ever more slowly, and change most near the value that the
    /// preset has.
    fn fullness(&self, line: usize, value: f64) -> f32 {
        let least = if self.eval.quantity(line) == Quantity::Bandwidth { 0.14 } else { 0.3 };
        let value = value.max(f64::MIN_POSITIVE);

        // A logistic curve over the logarithm of the value. `half_full` is the value at its middle,
        // in bytes, seconds and dollars.
        let (half_full, steepness) = match (self.eval.quantity(line), self.usual(line)) {
            // The pipes of different kinds of service can be compared.
            (Quantity::Bandwidth, Some(usual)) if self.world.preset.plays() => {
                (libm::sqrt(usual * 1e9), 0.9)
            }
            (Quantity::Bandwidth, Some(usual)) => (usual, 0.9),
            (_, Some(usual)) => (usual / 4.0, 0.9),
            (Quantity::Bandwidth, None) => (1e7, 0.25),
            (Quantity::Storage, None) => (1e11, 0.25),
            (Quantity::Money, None) => (1e-4, 0.25),
            (_, None) => (10.0, 0.25),
        };
        (least + (1.0 - least) / (1.0 + libm::pow(half_full / value, steepness))) as f32
    }
}
