//! The picture: a page asks for something, and in each layout a head hops along a strip to fetch
//! it.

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
use crate::subjects;
use cells::Painter;
use direction::Direction;
use draw::scene::{Scene, Token};
use explainer::words::number;
use explainer::{Part, Parts, View};
use sketch::{Area, Em, Place, Size, Sketch, Text, Track};
use steps::{Drawing, Moment};
use strip::Strip;

const LOWEST_PAGE: Em = Em(1.5);
const HIGHEST_PAGE: Em = Em(4.0);
/// The post that the buttons name.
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

impl Drawing for Stores {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(moment: &Moment<Stores>, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let stores = moment.after;
        let stage = sketch.stage();
        if let Some((round, contest)) = stores.round.zip(stores.contest()) {
            choice::draw(&mut sketch, stage, &contest, round);
            return sketch.finish();
        }
        let mut shown = stores.settings.shown();
        if sketch.size == Size::Phone && is_chosen(view, Extra::AloneOnPhone) {
            shown.truncate(1);
        }
        let top = Track::rest().at_least(LOWEST_PAGE * sketch.em).at_most(HIGHEST_PAGE * sketch.em);
        let body =
            Track::share(if shown.len() == 1 && sketch.size != Size::Phone { 6.0 } else { 11.0 });
        let [top, body] = stage.rows(sketch.space.medium, [top, body]);
        page::draw(&mut sketch, top, stores);
        let is_mix_ahead =
            matches!(stores.activity, Activity::None) && stores.mix != Mix::default();
        match Layout::EVERY
            .into_iter()
            .find(|layout| view.follow == Some(subjects::layout(*layout)))
        {
            _ if shown.len() <= 2 => draw_lanes(&mut sketch, body, moment, view, &shown),
            Some(enlarged) => draw_lanes(&mut sketch, body, moment, view, &[enlarged]),
            None if is_chosen(view, Extra::Costs) && is_mix_ahead => {
                workload::draw(&mut sketch, body, stores)
            }
            None if is_chosen(view, Extra::Costs) => {
                ranking::draw(&mut sketch, body, moment, !view.parts.hides_note())
            }
            None if is_chosen(view, Extra::Pair) => {
                draw_lanes(&mut sketch, body, moment, view, &[Layout::Documents, Layout::Tables])
            }
            None => draw_overview(&mut sketch, body, moment, view),
        }
        sketch.finish()
    }
}

/// Whether a part that hides others is on. A request for everything does not mean it.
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

/// The first layout comes last, next to the note about it.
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
    let (direction, lanes) = match sketch.size == Size::Phone && !layouts.contains(&Layout::Graph) {
        true => (Direction::Down, lanes.grid(layouts.len(), 1, 0.0)),
        false => (Direction::Across, lanes.grid(1, layouts.len(), sketch.space.small)),
    };
    for (layout, lane) in layouts.iter().rev().zip(lanes.cells()) {
        if let Some(painter) = painter(moment, view, *layout, direction) {
            panel::draw(
                sketch,
                lane,
                &painter,
                view,
                (layouts.first() == Some(layout) && !note.is_empty()).then_some(note),
            );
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
        Strip::new(sketch, tape, &painter, &panel::shelves(&painter, view)).draw(sketch, &painter);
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
