//! The picture: a search box with its suggestions, and beside it the part of the service that finds
//! them.

mod days;
mod requests;
mod search_box;
mod shards;
mod table;
mod trie;
mod trie_layout;
mod whole_trie;

use crate::service::{Service, Stage};
use crate::{Settings, World};
use draw::scene::{Scene, Token};
use explainer::words::shortened;
use explainer::{Drawing, Part, View};
use sim::Micros;

use sketch::{Area, Em, Place, Point, Size, Sketch, Text, Track};

const WALKED: Token = Token::Blue;
const SEARCHED: Token = Token::Orange;
const SUGGESTED: Token = Token::Green;
const TREND: Token = Token::Pink;
const LIST: Token = Token::Gold;

const MAX_ASIDE_WIDTH: Em = Em(16.0);
/// The width of the column beside the mechanism, as a share of the picture.
const ASIDE_SHARE: f32 = 0.26;

/// The sentence that explains the picture.
struct Note {
    text: Text,
    /// Where a line from the sentence ends. Without a target there is no line.
    target: Option<Point>,
}

impl Note {
    fn plain(text: Text) -> Note {
        Note { text, target: None }
    }

    fn pointing_at(target: Point, text: Text) -> Note {
        Note { text, target: Some(target) }
    }
}

/// How much of the trie a step shows.
#[derive(Clone, Copy, PartialEq)]
enum Zoom {
    Usual,
    CloseUp,
    Whole,
}

impl Zoom {
    fn of(view: &View) -> Zoom {
        match (view.parts.has(Extra::Whole), view.parts.has(Extra::CloseUp)) {
            (true, _) => Zoom::Whole,
            (_, true) => Zoom::CloseUp,
            _ => Zoom::Usual,
        }
    }
}

explainer::parts! {
    pub enum Extra {
        CloseUp = Part::for_steps("close-up"),
        Whole = Part::for_steps("whole"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let mut sketch = Sketch::new(view);
        let service = moment.after;
        let zoom = Zoom::of(view);
        let is_box_idle = match &service.stage {
            Stage::Shards(sharding) => shards::shows_loads(service, sharding),
            _ => zoom == Zoom::CloseUp && service.text.is_empty(),
        };
        let room = if is_box_idle { sketch.stage() } else { draw_box(&mut sketch, service) };

        let is_shards = matches!(service.stage, Stage::Shards(_));
        let has_long_note = is_shards && (is_box_idle || sketch.size != Size::Phone);
        let note_row = sketch.note_row(if has_long_note { 2 } else { 1 });
        let is_note_on_top =
            matches!(service.stage, Stage::Trie | Stage::Network(_)) && zoom != Zoom::Whole;
        let [band, area] = if is_note_on_top {
            room.rows(sketch.space.medium, [note_row, Track::rest()])
        } else {
            let [area, band] = room.rows(sketch.space.large, [Track::rest(), note_row]);
            [band, area]
        };

        let note = match &service.stage {
            Stage::Trie if zoom == Zoom::Whole => whole_trie::draw(&mut sketch, area, moment),
            Stage::Trie => trie::draw(&mut sketch, area, moment, zoom),
            Stage::Table => table::draw(&mut sketch, area, moment),
            Stage::Log(log) => {
                let days = Track::share(4.0).at_least(days::LEAST_HEIGHT * sketch.em);
                let [trie, days] = area.rows(sketch.space.tiny, [Track::share(7.0), days]);
                trie::draw(&mut sketch, trie, moment, Zoom::Usual);
                Note::plain(days::draw(&mut sketch, days, log))
            }
            Stage::Shards(sharding) => {
                Note::plain(shards::draw(&mut sketch, area, moment, sharding))
            }
            Stage::Network(network) => requests::draw(&mut sketch, area, service, network),
        };
        match note.target {
            Some(target) => sketch.note(band, note.text, target),
            None => sketch.label(note.text, Place::left_in(band)),
        }
        sketch.finish()
    }
}

/// Returns the room that the search box leaves.
fn draw_box(sketch: &mut Sketch, service: &Service) -> Area {
    let stage = sketch.stage();
    if sketch.size == Size::Phone {
        let [search, rest] =
            stage.rows(sketch.space.large, [search_box::flat_track(sketch), Track::rest()]);
        search_box::draw_flat(sketch, search, service);
        return rest;
    }
    let aside = Track::fixed((ASIDE_SHARE * stage.w).min(MAX_ASIDE_WIDTH * sketch.em));
    let [aside, rest] = stage.columns(sketch.space.large, [aside, Track::rest()]);
    search_box::draw_upright(sketch, aside, service);
    rest
}

/// The reader's text, short enough for a sentence.
fn short_quote(text: &str) -> String {
    const MOST_LETTERS: usize = 12;
    format!("“{}”", shortened(text, MOST_LETTERS))
}
