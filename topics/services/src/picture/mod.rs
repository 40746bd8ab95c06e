//! Lays out the picture, and has the shapes that its modules share. From top to bottom there are a
//! sentence of explanation, the chosen mechanism, and a chart of the requests so far.

mod bulkhead;
mod discovery;
mod gateway;
mod locations;
mod pages;
mod race;
mod release;
mod shop;
mod traffic;

use crate::settings::Action;
use crate::world::{Mechanism, World};
use draw::scene::{Scene, Token};
use explainer::{ActionButton, Drawing, Part, View};
pub use gateway::RouteSliders;
use sim::Micros;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT};
use sketch::{Area, Em, Look, Place, Point, Size, Sketch, Text, Track};

const HISTORY_HEIGHT: Em = Em(4.4);
const LEAST_HEIGHT_WITH_HISTORY: Em = Em(25.0);

/// What a frame is drawn from.
#[derive(Clone, Copy)]
struct Frame<'a> {
    world: &'a World,
    at: Micros,
    /// The room of the mechanism.
    area: Area,
}

/// The sentence about what happens now, and where it points.
type Note = (String, Option<Point>);

explainer::parts! {
    pub enum Extra {
        History = Part::button("history", "Requests over time").shown_first(),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let [band, area, history] = bands(&sketch, self, view);
        let frame = Frame { world: self, at, area };
        let (words, target) = match &self.mechanism {
            Mechanism::Shop(state) => shop::draw(&mut sketch, frame, state),
            Mechanism::Race(state) => race::draw(&mut sketch, frame, state),
            Mechanism::Pages(state) => pages::draw(&mut sketch, frame, state),
            Mechanism::Gateway(state) => gateway::draw(&mut sketch, frame, state, view.drag),
            Mechanism::Discovery(state) => discovery::draw(&mut sketch, frame, state),
            Mechanism::Release(state) => release::draw(&mut sketch, frame, state),
            Mechanism::Bulkhead(state) => bulkhead::draw(&mut sketch, frame, state),
            Mechanism::Locations(state) => locations::draw(&mut sketch, frame, state),
        };
        match target {
            Some(target) => sketch.note(band, Text::note(&words), target),
            None => sketch.label(Text::note(&words), Place::inside(band)),
        }
        if !history.is_empty() {
            traffic::history(&mut sketch, Frame { area: history, ..frame });
        }
        sketch.finish()
    }
}

/// The rooms of the note, the mechanism and the history.
fn bands(sketch: &Sketch, world: &World, view: &View) -> [Area; 3] {
    let has_room =
        sketch.size != Size::Phone && sketch.stage().h >= LEAST_HEIGHT_WITH_HISTORY * sketch.em;
    let has_history =
        has_room && world.settings.can_lose_requests() && view.parts.has(Extra::History);
    let history = Track::fixed(HISTORY_HEIGHT * sketch.em).only_if(has_history);
    let [note, area, history] =
        sketch.stage().rows(sketch.em, [sketch.note_row(2), Track::rest(), history]);
    if matches!(world.mechanism, Mechanism::Race(_)) {
        // From above, the note's line would cross the mechanism.
        let both = note.union(area);
        return [both.bottom_part(note.h), both.top_part(area.h), history];
    }
    [note, area, history]
}

/// The rooms of a panel's title and content.
fn panel_rooms(sketch: &Sketch, area: Area) -> (Area, Area) {
    area.inset(sketch.space.medium).split_top(LINE_HEIGHT * sketch.em + sketch.space.small)
}

fn panel_title(sketch: &Sketch, area: Area) -> Area {
    let (title, _) = panel_rooms(sketch, area);
    title
}

fn panel_content(sketch: &Sketch, area: Area) -> Area {
    let (_, content) = panel_rooms(sketch, area);
    content
}

/// A grey box with a title. Returns the room below the title.
fn draw_panel(sketch: &mut Sketch, area: Area, title: Text) -> Area {
    let (head, content) = panel_rooms(sketch, area);
    sketch.card(area, CARD_CORNER * sketch.em, Look::Plain);
    sketch.label(title, Place::inside(head));
    content
}

/// Makes a click on an area perform a button's action.
fn handle(sketch: &mut Sketch, area: Area, button: &ActionButton<Action>) {
    sketch.action_button(area, &button.label, &button.act);
}

fn alarming(words: &str) -> Text {
    Text::name(words).small().ink(Token::Red)
}

/// The share of `length` that is left until `ends`.
fn share_left(ends: Micros, at: Micros, length: Micros) -> f32 {
    (ends.saturating_sub(at) as f32 / length.max(1) as f32).min(1.0)
}
