//! The picture. At the top is the web page that asks for something. Below it, each storage layout
//! is a *strip* of tiles, along which a reading head hops to fetch the data.
//!
//! One or two layouts get a large *lane* each. All seven are shown as small strips, or only as bars
//! of their costs. While a store is being chosen, a flow chart replaces all of this.

mod cells;
mod choice;
mod direction;
mod graph;
mod meaning;
mod note;
mod page;
mod panel;
mod ranking;
mod signs;
mod strip;
mod workload;

use crate::import::Mix;
use crate::model::{Layout, Operation};
use crate::stores::{Activity, Stores};
use crate::{Settings, World, subjects};
use cells::Painter;
use direction::Direction;
use draw::scene::{Scene, Token};
use explainer::words::number;
use explainer::{Drawing, Part, Parts, View};
use sim::Micros;
use sketch::{Area, Em, Place, Size, Sketch, Text, Track};
use steps::Moment;
use strip::Strip;

const MIN_PAGE_HEIGHT: Em = Em(1.5);
const MAX_PAGE_HEIGHT: Em = Em(4.0);
/// The query whose data is lit while nothing runs: post #5, which the buttons name too.
const SAMPLE: Operation = Operation::Post(4);

explainer::parts! {
    pub enum Extra {
        Sample = Part::for_steps("sample"),
        All = Part::button("all", "All cells of each layout"),
        Values = Part::button("values", "Values of untouched cells").shown_first(),
        Costs = Part::button("costs", "Only the costs"),
        Answers = Part::button("answers", "Answers, not costs"),
        Pair = Part::for_steps("pair"),
        Lean = Part::for_steps("lean"),
        Follows = Part::for_steps("follows"),
        AloneOnPhone = Part::for_steps("alone-on-phone"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let mut sketch = Sketch::new(view);
        let stores = moment.after;
        let stage = sketch.stage();
        if let Some((round, comparison)) = stores.round.zip(stores.comparison()) {
            choice::draw(&mut sketch, stage, &comparison, round);
            return sketch.finish();
        }

        let mut shown = stores.settings.shown();
        if sketch.size == Size::Phone && is_chosen(view, Extra::AloneOnPhone) {
            shown.truncate(1);
        }
        let top = Track::rest()
            .at_least(MIN_PAGE_HEIGHT * sketch.em)
            .at_most(MAX_PAGE_HEIGHT * sketch.em);
        let body =
            Track::share(if shown.len() == 1 && sketch.size != Size::Phone { 6.0 } else { 11.0 });
        let [top, body] = stage.rows(sketch.space.medium, [top, body]);
        page::draw(&mut sketch, top, stores);

        let followed =
            Layout::EVERY.into_iter().find(|layout| view.follow == Some(subjects::layout(*layout)));
        let is_mix_ahead =
            matches!(stores.activity, Activity::None) && stores.mix != Mix::default();
        if shown.len() <= 2 {
            draw_lanes(&mut sketch, body, moment, view, &shown);
        } else if let Some(followed) = followed {
            draw_lanes(&mut sketch, body, moment, view, &[followed]);
        } else if is_chosen(view, Extra::Costs) && is_mix_ahead {
            workload::draw(&mut sketch, body, stores);
        } else if is_chosen(view, Extra::Costs) {
            let marks_best = !view.parts.hides_note();
            ranking::draw(&mut sketch, body, moment, marks_best);
        } else if is_chosen(view, Extra::Pair) {
            draw_lanes(&mut sketch, body, moment, view, &[Layout::Documents, Layout::Tables]);
        } else {
            draw_overview(&mut sketch, body, moment, view);
        }
        sketch.finish()
    }
}

/// Whether an option of the view is switched on by itself. These options hide other things, so
/// `Parts::ALL`, which asks to see everything, does not count.
fn is_chosen(view: &View, part: Extra) -> bool {
    view.parts.has(part) && view.parts != Parts::ALL
}

fn painter<'a>(
    moment: &'a Moment<Stores>,
    view: &View,
    layout: Layout,
    direction: Direction,
) -> Option<Painter<'a>> {
    let stores = moment.after;
    let is_running = matches!(stores.activity, Activity::One { .. }) && !stores.is_done;
    let is_toured = stores.toured.is_some_and(|last| layout as u32 <= last as u32);
    let has_sample =
        matches!(stores.activity, Activity::None) && (is_toured || is_chosen(view, Extra::Sample));
    Some(Painter {
        direction,
        stores,
        store: stores.store(layout)?,
        before: if is_running { moment.before } else { stores }.store(layout)?,
        usage: stores.usage(layout, moment.progress),
        has_all_values: view.parts.has(Extra::Values),
        sample: has_sample.then_some(SAMPLE),
    })
}

/// Draws a large lane for each layout. The first comes last, next to the note about it.
fn draw_lanes(
    sketch: &mut Sketch,
    area: Area,
    moment: &Moment<Stores>,
    view: &View,
    layouts: &[Layout],
) {
    let note = sketch.note_row(1);
    let [lanes, note] = area.rows(
        sketch.space.medium + sketch.space.tiny,
        [Track::rest(), note.only_if(layouts.first() != Some(&Layout::Graph))],
    );
    let is_upright = sketch.size == Size::Phone && !layouts.contains(&Layout::Graph);
    let (direction, lanes) = if is_upright {
        (Direction::Down, lanes.grid(layouts.len(), 1, 0.0))
    } else {
        (Direction::Across, lanes.grid(1, layouts.len(), sketch.space.small))
    };

    for (layout, lane) in layouts.iter().rev().zip(lanes.cells()) {
        if let Some(painter) = painter(moment, view, *layout, direction) {
            let has_note = layouts.first() == Some(layout) && !note.is_empty();
            panel::draw(sketch, lane, &painter, view, has_note.then_some(note));
        }
    }
}

/// All seven strips, each with its cost or its verdict.
fn draw_overview(sketch: &mut Sketch, area: Area, moment: &Moment<Stores>, view: &View) {
    let stores = moment.after;
    let cheapest = stores.cheapest();
    let has_answers = is_chosen(view, Extra::Answers);
    for layout in Layout::EVERY {
        let Some(painter) = painter(moment, view, layout, Direction::Across) else { continue };
        let ink =
            if cheapest.contains(&layout) && !has_answers { Token::Green } else { Token::Ink };
        let [tape, after] =
            ranking::draw_name(sketch, area.row(layout as usize, Layout::EVERY.len()), layout, ink);
        Strip::new(sketch, tape, &painter, &panel::collections(&painter, view))
            .draw(sketch, &painter);

        let cost = number(painter.usage.cost.total(stores.settings.jump) as usize);
        let result = match panel::wrong_answer(stores, layout) {
            Some(wrong) => wrong,
            None if has_answers && stores.is_done && stores.is_query() => {
                Text::new("right").ink(Token::Green)
            }
            None if has_answers || painter.usage.cost.cells == 0 => continue,
            None => Text::new(&format!("cost {cost}")).or(&cost).ink(ink),
        };
        sketch.label(result.small(), Place::left_in(after));
    }
}
