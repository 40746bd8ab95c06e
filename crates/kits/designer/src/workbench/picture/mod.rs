//! Draws a running design. From the top: a sentence about what matters most now (`annotation`), the
//! *map* of parts with streams of requests between them, a legend, and either the results or one
//! request as a waterfall.
//!
//! Parts are drawn as cards (`cards`), or without cards if the design is small (`open`). On the
//! drawing board, the view has a camera, which pans and zooms the map.

mod annotation;
mod by_hand;
mod cards;
mod close_up;
mod databases;
mod dragging;
mod figures;
mod key;
mod open;
mod people;
mod plan;
mod results;
mod stickies;
mod streams;
mod waterfall;
mod words;

use super::run::Run;
use crate::model::{Part, Second, Trace};
use dragging::{Intent, Surface};
use draw::scene::{Scene, Token};
use explainer::{Camera, View};
use plan::Plan;
use sim::Micros;
use sketch::sizes::HAIRLINE;
use sketch::{Area, Em, Size, Sketch, Style, Track};

pub use dragging::{HINT, dropped, gesture, stroke};

const PAPER_SQUARE: Em = Em(2.0);
/// A design of more parts needs the room of the charts.
const MANY_PARTS: usize = 16;
/// The height that the parts keep, before the charts or the key get any.
const LEAST_MAP: Em = Em(14.0);
const LEAST_MAP_OF_MANY: Em = Em(29.0);
/// The most that a waterfall takes of the height below the note.
const WATERFALL_SHARE: f32 = 0.55;

/// What the picture shows besides the parts, as far as it has room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shown {
    /// Latency, errors, stale reads, lost writes and machines.
    pub figures: bool,
    /// Latency and errors over time.
    pub chart: bool,
    /// The slowest request as a waterfall, unless another is followed.
    pub slowest: bool,
}

impl Shown {
    pub const USUAL: Shown = Shown { figures: true, chart: true, slowest: false };
}

/// The areas of the picture, from the top.
struct Bands {
    note: Area,
    map: Area,
    key: Area,
    below: Area,
}

/// The request that is shown as a waterfall, if any.
fn followed<'a>(run: &'a Run, view: &View, shown: Shown) -> Option<&'a Trace> {
    match run.trace(view.follow) {
        None if shown.slowest => run.engine().traces().get(run.slowest_trace()?),
        followed => followed,
    }
}

impl Bands {
    fn new(sketch: &Sketch, area: Area, run: &Run, view: &View, shown: Shown) -> Bands {
        let gap = sketch.space.small;
        let [note, rest] = area.rows(gap, [sketch.note_row(2), Track::rest()]);
        let least_map =
            if run.design().parts.len() > MANY_PARTS { LEAST_MAP_OF_MANY } else { LEAST_MAP };
        let height = match followed(run, view, shown) {
            Some(trace) => waterfall::height(sketch, trace).min(WATERFALL_SHARE * rest.h),
            None => results::height(sketch, rest.split_top(least_map * sketch.em).1, shown),
        };
        let [parts, below] =
            rest.rows(gap, [Track::rest(), Track::fixed(height).only_if(height > 0.0)]);
        let has_key =
            run.engine().scale() > 1 || (sketch.size != Size::Phone && view.camera.is_some());
        let [map, key] = parts.rows(
            0.0,
            [
                Track::rest().at_least(LEAST_MAP * sketch.em),
                sketch.lines(1).optional().only_if(has_key),
            ],
        );
        Bands { note, map, key, below }
    }
}

/// All that is needed to draw one frame. The other modules add its methods.
struct Picture<'a> {
    run: &'a Run,
    at: Micros,
    recent: Second,
    plan: Plan,
    trace: Option<&'a Trace>,
}

pub fn scene(run: &Run, at: Micros, view: &View, shown: Shown) -> Scene {
    let mut sketch = Sketch::new(view);
    let stage = sketch.stage();
    draw(&mut sketch, stage, run, at, view, shown);
    sketch.finish()
}

/// Draws into a part of a picture. `gesture` and `stroke` only know the whole picture of `scene`.
pub fn draw(sketch: &mut Sketch, area: Area, run: &Run, at: Micros, view: &View, shown: Shown) {
    let trace = followed(run, view, shown);
    let bands = Bands::new(sketch, area, run, view, shown);
    // During a drag, the layout already shows what letting go would do.
    let intent = view
        .drag
        .and_then(|drag| Surface::new(run, view, shown).intent(drag.from.into(), drag.to.into()));
    let mut arrangement = run.arrangement().clone();
    if let Some(intent) = &intent {
        intent.apply_to(&mut arrangement);
    }
    let plan = Plan::new(run.design(), &arrangement, bands.map, sketch.em, view.camera);
    let picture = Picture { run, at, recent: run.engine().recent(), plan, trace };
    let mut news = picture.news();
    let mut draw_map = |sketch: &mut Sketch| {
        if let Some(camera) = view.camera {
            draw_paper(sketch, picture.plan.sheet, PAPER_SQUARE * sketch.em * camera.zoom);
        }
        picture.draw_streams(sketch, view);
        for part in 0..run.design().parts.len() {
            let draw_part =
                if picture.plan.is_open { Picture::draw_open } else { Picture::draw_card };
            draw_part(&picture, sketch, part, news.is_trouble && news.part == Some(part));
        }
        if view.camera.is_some() {
            picture.draw_plugs(sketch);
        }
        stickies::draw(sketch, &picture.plan, &arrangement.notes);
    };
    if view.camera.is_none_or(|camera| camera == Camera::WHOLE) {
        draw_map(sketch);
    } else {
        sketch.through_window(bands.map, picture.plan.sheet, &mut draw_map);
        // The part may be out of sight, so the annotation does not point at it.
        news.part = None;
    }
    picture.draw_key(sketch, bands.key);
    match trace {
        Some(trace) => waterfall::draw(sketch, bands.below, run, trace),
        None => results::draw(sketch, bands.below, run, shown),
    }
    picture.draw_note(sketch, bands.note, &news);
    if let (Some(Intent::Join { from, .. }), Some(drag)) = (intent, view.drag) {
        picture.draw_new_wire(sketch, from, drag.to.into());
    }
}

impl Picture<'_> {
    /// The index of the only part that satisfies a condition, or `None` if none or several do.
    fn only(&self, fits: &dyn Fn(usize, &Part) -> bool) -> Option<usize> {
        let parts = self.run.design().parts.iter().enumerate();
        let mut fitting = parts.filter(|(index, part)| fits(*index, part));
        let (index, _) = fitting.next()?;
        fitting.next().is_none().then_some(index)
    }
}

/// The squared paper of a drawing board, which shows how it is panned and zoomed.
fn draw_paper(sketch: &mut Sketch, sheet: Area, square: f32) {
    let steps = |side: f32| {
        (0..=(side / square) as u32)
            .map(move |step| (step as f32 * square + side % square / 2.0) / side)
    };
    let columns = steps(sheet.w).map(|x| [sheet.point(x, 0.0), sheet.point(x, 1.0)]);
    let rows = steps(sheet.h).map(|y| [sheet.point(0.0, y), sheet.point(1.0, y)]);
    if !sheet.is_empty() {
        for [from, to] in columns.chain(rows) {
            sketch.line(from, to, Style::line(Token::Wash, HAIRLINE));
        }
    }
    sketch.rect(sheet, 0.0, Style::line(Token::Line, HAIRLINE));
}
