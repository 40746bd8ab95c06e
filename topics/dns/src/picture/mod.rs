//! The picture. It shows one lookup on its way through the tree, with the other resolvers under it;
//! or, zoomed out, all resolvers under the site's name servers.

mod cache;
mod exchanges;
mod geo;
mod lookup;
mod note;
mod overview;
mod tiles;
mod tree;

pub use tiles::groups_by_answer;

use crate::model::Data;
use crate::world::{Server, World, clock};
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::sizes::HAIRLINE;
use sketch::{Area, Em, Size, Sketch, Style, Text, Track, tint};

/// The colour of referrals and of the way through the tree.
const REFERRAL: Token = Token::Green;
/// The strip of the other resolvers, under a lookup.
const MIN_STRIP_HEIGHT: Em = Em(3.4);
/// A rack's width, as a share of its height.
const RACK_ASPECT: f32 = 0.88;

explainer::parts! {
    pub enum Extra {
        Resolvers = Part::button("resolvers", "Other resolvers").shown_first(),
        Overview = Part::button("overview", "Zoom out"),
        Focus = Part::for_steps("focus"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let sketch = Sketch::new(view);
        let stage = sketch.stage();
        let detail = if sketch.size == Size::Phone { Detail::Bare } else { Detail::Full };
        let is_focused = view.parts.has(Extra::Focus);
        let mut picture = Picture { sketch, world: self, at, now: clock(at), detail, is_focused };
        if view.parts.has(Extra::Overview) {
            picture.draw_overview(stage);
        } else {
            picture.draw_close_up(stage, view.parts.has(Extra::Resolvers));
        }
        picture.sketch.finish()
    }
}

pub fn colour(server: Server) -> Token {
    server.pick(Token::Orange, Token::Blue)
}

#[derive(Clone, Copy, PartialEq)]
enum Detail {
    /// With the words of each question, and charts.
    Full,
    /// For a phone.
    Bare,
}

struct Picture<'a> {
    sketch: Sketch,
    world: &'a World,
    at: Micros,
    /// The resolvers' clock.
    now: u32,
    detail: Detail,
    /// Whether a lookup shows only its last zone, and the overview has no chart.
    is_focused: bool,
}

impl Picture<'_> {
    fn draw_close_up(&mut self, stage: Area, has_resolvers: bool) {
        let space = self.sketch.space;
        let lookup = Track::share(if self.detail == Detail::Full { 3.1 } else { 4.2 });
        let strip =
            Track::rest().at_least(MIN_STRIP_HEIGHT * self.sketch.em).only_if(has_resolvers);
        let [lookup, strip] = stage.rows(space.small, [lookup, strip]);
        self.draw_lookup(lookup, note::of_action(self.world, self.at, has_resolvers));
        if has_resolvers {
            let [counts, grid] = strip.rows(space.tiny, [self.sketch.lines(1), Track::rest()]);
            self.draw_resolvers(grid, counts);
        }
    }

    fn colour_of(&self, data: &Data) -> Token {
        match data {
            Data::Address(address) => {
                self.world.authority.server_at(address).map_or(Token::Soft, colour)
            }
            Data::Alias(_) => Token::Gold,
            Data::NameServers => REFERRAL,
            Data::Missing => Token::Pink,
        }
    }

    /// A pie chart of the share of a TTL that is left.
    fn draw_clock(&mut self, area: Area, left: f32, ink: Token) {
        let radius = area.shorter_side() / 2.0;
        self.sketch.circle(area.middle(), radius, Style::filled(tint(ink)).outlined(ink, HAIRLINE));
        self.sketch.sector(area.middle(), 0.0..radius, 0.0..left.min(1.0), ink.into());
    }
}

fn plain(words: &str) -> Text {
    Text::new(words).small()
}

fn strong(words: &str) -> Text {
    plain(words).bold()
}

/// Adds ever shorter forms of a name, for where the text does not fit.
/// The reader's own names and addresses can have any length.
fn or_truncated(text: Text, name: &str) -> Text {
    const LETTERS: [usize; 5] = [26, 20, 15, 11, 7];
    let starts = LETTERS
        .iter()
        .filter_map(|letters| name.get(..*letters).filter(|start| start.len() + 1 < name.len()));
    starts.fold(text, |text, start| text.or(&format!("{start}…")))
}
