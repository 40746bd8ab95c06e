//! The reader's phone. It shows a card for each post of the loaded pages, and a wire to each card
//! from the list in which the post was found.

use super::Picture;
use super::posts::{SYMBOL_RADIUS, SYMBOL_WIDTH};
use crate::model::{Post, Source};
use crate::people::{colour, time_of};
use crate::settings::Show;
use crate::world::{Loaded, PAGE, PHONE};
use draw::motion::ease;
use draw::scene::{Ink, Token};

use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Style, Text, Track, tint};

/// The share of a read after which its posts are on the phone.
const ARRIVAL: f32 = 0.9;
/// Without timelines, the share of a read after which all lists have reached the merge.
pub const MERGED: f32 = 0.5;

/// A card's height, as a share of its row's.
const CARD_SHARE: f32 = 0.86;
/// A lower card has one line.
const MIN_HEIGHT_WITH_TWO_LINES: Em = Em(2.4);
const STROKE_INK: Ink = Ink::with_alpha(Token::Soft, 90);

/// Says where in the picture a post has come from.
type Origin<'a> = &'a dyn Fn(Post, Source) -> Option<Point>;

impl Picture<'_> {
    /// Draws the last two pages, and the wires of the latest.
    pub(super) fn draw_phone(&mut self, area: Area, origin: Origin) {
        let world = self.world;
        let space = self.sketch.space;
        self.sketch.hit_area(area, PHONE, "The reader’s phone");
        let inside = self.sketch.phone(area, Token::Ink).padded(space.small, 0.0);
        let [head, screen] = inside.rows(space.tiny, [self.sketch.lines(1), Track::rest()]);
        self.sketch.label(Text::name("reader’s feed").or("feed").shrinking(), Place::inside(head));

        let has_two = world.pages.len() > 1 || world.settings.show == Show::Pages;
        let slots = screen.grid(1, if has_two { 2 } else { 1 }, space.small);
        let first = world.pages.len().saturating_sub(slots.rows);
        for slot in 0..slots.rows {
            let is_latest = first + slot + 1 == world.pages.len();
            self.draw_page(
                slots.cell(slot),
                world.pages.get(first + slot),
                is_latest.then_some(origin),
            );
        }

        if has_two {
            let across = area.in_row(screen);
            self.sketch.line(
                across.left_middle(),
                across.right_middle(),
                Style::line(Token::Soft, HAIRLINE),
            );
        }
    }

    /// Draws a page, or empty places if it is not loaded. Only the latest page has an `origin`, and
    /// so wires.
    fn draw_page(&mut self, room: Area, loaded: Option<&Loaded>, origin: Option<Origin>) {
        let departure = if self.world.settings.has_timelines() { 0.0 } else { MERGED };
        let progress = loaded.map_or(0.0, |loaded| {
            (self.shown_since(loaded.at) - departure) / (ARRIVAL - departure)
        });
        for place in 0..PAGE {
            let row = room.row(place, PAGE);
            let card = row.flattened_to(CARD_SHARE * row.h);
            let shown = loaded.and_then(|loaded| Some((loaded, *loaded.page.posts.get(place)?)));

            // Until the new post arrives, its place has the post that it replaces, or is empty.
            let replaced = loaded.and_then(|loaded| loaded.replaced.get(place));
            if progress < 1.0
                && let Some(post) = replaced
            {
                self.draw_card(card, *post, None);
            } else if progress < 1.0 || shown.is_none() {
                let empty = Style::line(Token::Line, THIN).dashed();
                self.sketch.rect(card, self.card_corner(card), empty);
            }

            let Some((loaded, (post, source))) = shown else { continue };
            if let Some(from) = origin.and_then(|origin| origin(post, source)) {
                self.draw_wire(from, card.left_middle(), post, progress);
            }

            let fault = if loaded.stale.contains(&post) {
                Some(if self.world.service.exists(post) { "unfollowed" } else { "deleted" })
            } else if origin.is_some() && self.world.repeated.contains(&post) {
                Some("again")
            } else {
                None
            };
            if progress >= 1.0 {
                self.draw_card(card, post, fault);
            }
        }
    }

    fn card_corner(&self, card: Area) -> f32 {
        (CARD_CORNER * self.em).min(card.h / 4.0)
    }

    /// The wire of a post, and the post on it while `progress` is between 0 and 1.
    fn draw_wire(&mut self, from: Point, to: Point, post: Post, progress: f32) {
        let hue = colour(post.author);
        let wire = Path::at(from).sweep_to(to);
        self.sketch.path(&wire, Style::line(hue, MEDIUM));
        if (0.0..1.0).contains(&progress) {
            let radius = BADGE_RADIUS * self.em;
            let mut at = wire.point_at(ease(progress));
            // The post stays clear of the time on the card that it leaves.
            at.x = at.x.max(from.x + radius);
            self.sketch.circle(at, radius, Style::filled(hue));
            self.draw_author_symbol(at, SYMBOL_RADIUS * self.em, post.author, hue.text_on());
        }
    }

    /// A post on the phone. `fault` says why it should not be there.
    fn draw_card(&mut self, card: Area, post: Post, fault: Option<&str>) {
        let em = self.em;
        let space = self.sketch.space;
        let hue = colour(post.author);
        let is_deleted = !self.world.service.exists(post);
        let style = match fault {
            Some(_) => Style::filled(tint(hue)).outlined(Token::Red, THICK),
            None if is_deleted => Style::line(hue, THIN).dashed(),
            None => Style::filled(tint(hue)).outlined(hue, THIN),
        };
        self.sketch.rect(card, self.card_corner(card), style);

        let lines = if card.h >= MIN_HEIGHT_WITH_TWO_LINES * em { 2 } else { 1 };
        let inside = card.padded(space.small, 0.0).flattened_to(LINE_HEIGHT * em * lines as f32);
        let time = Text::name(&time_of(post)).small();
        let (symbol, rest) = inside.row(0, lines).split_left(SYMBOL_WIDTH * em + space.tiny);
        let (left, rest) = rest.split_left(self.sketch.width_of(&time));
        self.draw_author_symbol(symbol.middle(), SYMBOL_RADIUS * em, post.author, hue);
        self.sketch.label(time, Place::left_in(left));

        // The rest of the card names its fault, or has two strokes in place of a text.
        let rest = if lines == 1 { rest } else { inside.row(1, lines) };
        if let Some(fault) = fault.or(is_deleted.then_some("deleted")) {
            self.sketch.label(Text::soft(fault).or("stale").ink(Token::Red), Place::inside(rest));
        } else if lines > 1 {
            let strokes = rest.padded(space.small, rest.h / 3.0);
            let style = Style::line(STROKE_INK, THICK);
            self.sketch.line(strokes.top_left(), strokes.top_right(), style);
            self.sketch.line(strokes.bottom_left(), strokes.bottom_middle(), style);
        }
    }
}
