//! Chooses the picture, and has the pieces that several pictures share.

mod bytes;
mod cells;
mod column;
mod file;
mod formats;
mod layouts;
mod record;
mod versions;

use crate::model::sales;
use crate::settings::{Action, Order, SalesColumn, Setting, Settings, Show};
use crate::subjects::{SubjectKind, subject};
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::settings::Choice;
use explainer::words::number;
use explainer::{Assignment, Drawing, Drawn, Gesture, Part, Strokes, Subjects, View};
use sim::Micros;
use sketch::sizes::PILL_HEIGHT;
use sketch::{Area, Em, Place, Point, Size, Sketch, Style, Text, Track};

const QUERY_HEIGHT: Em = Em(2.1);
/// A lower picture has no note, and the caption says the same.
const MIN_HEIGHT_WITH_NOTE: Em = Em(24.0);
const NOTE_GAP: Em = Em(1.2);
const ONE_LINE_NOTE: Em = Em(40.0);

#[derive(Clone, Copy, PartialEq)]
enum Detail {
    Full,
    /// Without the second file, the other columns’ names, or their sizes.
    Focused,
}

explainer::parts! {
    pub enum Extra {
        Focus = Part::for_steps("focus"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let progress = self.progress(at);
        let detail = if view.parts.has(Extra::Focus) { Detail::Focused } else { Detail::Full };
        match self.settings.show {
            Show::Rows | Show::Layouts => layouts::draw(&mut sketch, self, at, detail),
            Show::Column => column::draw(&mut sketch, self, progress, detail),
            Show::File | Show::Files => file::draw(&mut sketch, self, progress, detail),
            Show::Record => record::draw(&mut sketch, self, progress),
            Show::Formats => formats::draw(&mut sketch, self, progress),
            Show::Versions => versions::draw(&mut sketch, self, progress),
        }
        sketch.finish()
    }

    fn still_until(&self, at: Micros) -> Micros {
        if self.has_ended { sim::time::MAX.max(at) } else { at }
    }
}

/// How many of `count` items an animation has reached at this progress, from 0 to 1.
fn items_reached(count: usize, progress: f32) -> usize {
    (count as f32 * progress).ceil() as usize
}

/// The progress within one of several equally long phases, from 0 to 1.
fn phase(progress: f32, index: usize, phases: usize) -> f32 {
    (progress * phases as f32 - index as f32).clamp(0.0, 1.0)
}

fn mark_subject(sketch: &mut Sketch, world: &World, area: Area, kind: SubjectKind, index: usize) {
    let subject = subject(kind, index);
    sketch.hit_area(area, subject, &world.name(subject).unwrap_or_default());
}

/// Splits off the band for the note.
fn above_note(sketch: &Sketch, area: Area) -> [Area; 2] {
    let has_room = sketch.frame().h >= MIN_HEIGHT_WITH_NOTE * sketch.em;
    let lines = if area.w >= ONE_LINE_NOTE * sketch.em { 1 } else { 2 };
    area.rows(NOTE_GAP * sketch.em, [Track::rest(), sketch.note_row(lines).only_if(has_room)])
}

fn draw_note(sketch: &mut Sketch, world: &World, band: Area, target: Option<Point>) {
    write_note(sketch, world, band, &world.outcome().1, target);
}

fn write_note(sketch: &mut Sketch, world: &World, band: Area, words: &str, target: Option<Point>) {
    if !world.has_ended || band.is_empty() {
        return;
    }
    let text = Text::note(words);
    match target {
        Some(target) => sketch.note(band, text, target),
        None => sketch.label(text, Place::left_in(band)),
    }
}

fn query_row(sketch: &Sketch) -> Track {
    Track::fixed(if sketch.size == Size::Desk { QUERY_HEIGHT } else { PILL_HEIGHT } * sketch.em)
}

/// The query as a button that asks the next one, and its answer.
fn draw_query(sketch: &mut Sketch, world: &World, row: Area) {
    let text = sketch.clipped(Text::name(&world.question()).ink(Token::Card), row.w - row.h);
    let (pill, rest) = row.split_left(sketch.width_of(&text) + row.h);
    let button = world.next_button();
    sketch.action_button(pill, &button.label, &button.act);
    sketch.rect(pill, pill.h / 2.0, Style::filled(Token::Ink));
    sketch.label(text, Place::inside(pill));
    if let Some(answer) = world.answer.map(number) {
        let text = Text::soft(&format!("answer: {answer}")).or(&format!("= {answer}")).optional();
        sketch.label(text, Place::left_in(rest.padded(sketch.space.medium, 0.0)));
    }
}

/// A click on a column’s name sorts the rows by it, or chooses it for encoding.
pub struct Headings;

fn setting_at(world: &World, at: Micros, view: &View, (x, y): (f32, f32)) -> Option<Assignment> {
    let subject = world.scene(at, view, &mut ()).hit(x, y, 0.0)?.subject?;
    if !SubjectKind::Column.includes(subject) {
        return None;
    }
    let column = world.index_of(subject)?;
    if world.settings.show == Show::Column {
        Some(Setting::Column.to(SalesColumn::all().nth(column)?))
    } else if world.has_own_table {
        (column == world.filter).then_some(Setting::IsSorted.to(!world.settings.is_sorted))
    } else if column <= sales::PRICE {
        Some(Setting::Order.to(Order::all().nth(column)?))
    } else {
        None
    }
}

impl Strokes<World> for Headings {
    fn gesture(
        &self,
        world: &World,
        at: Micros,
        view: &View,
        point: (f32, f32),
    ) -> Option<Gesture> {
        setting_at(world, at, view, point).map(|_| Gesture::Click)
    }

    fn stroke(
        &self,
        world: &World,
        at: Micros,
        view: &View,
        from: (f32, f32),
        _to: (f32, f32),
    ) -> Result<Drawn<Action>, &'static str> {
        setting_at(world, at, view, from).map(|setting| Drawn::Set(vec![setting])).ok_or("")
    }

    fn hint(&self, settings: &Settings) -> &'static str {
        match settings.show {
            Show::Column => "Click a column’s name to encode it.",
            show if show.has_query() => "Click day, city or price to sort the rows.",
            _ => "",
        }
    }

    fn shows_hint(&self, world: &World) -> bool {
        !world.has_own_table
    }
}
