//! What several stages draw: the server, the cache, tickets, pages, and addresses that may be too
//! long.

use super::Context;
use super::plan::CACHE_EXPLAINER_URL;
use crate::model::{Link, State};
use crate::site::{Site, Stage, abbreviate};
use crate::subjects::{CACHE, SERVER};
use draw::pen::truncate;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, THIN};
use sketch::{
    Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, faded, hue, tint,
};

/// The colour of A and of A's link.
pub const COLOUR_OF_A: Token = hue(0);
/// The height of a row with a button that links to another explainer (`Sketch::link_button`).
pub const LINK_BUTTON_HEIGHT: Em = Em(1.8);
/// A server's width, as a share of its height.
const SERVER_ASPECT: f32 = 0.66;
const MIN_CACHE_WIDTH: Em = Em(7.2);
/// In a narrower row, a long address shows only its site.
const WIDTH_WITH_PATH: Em = Em(20.0);
const MAX_SLOT_HEIGHT: Em = Em(2.4);

/// A's link has A's colour, and a name that B has chosen has B's.
pub fn look_of(site: &Site, link: &Link) -> Look {
    let is_alias = link.number.is_none();
    if link.address == site.link.address {
        Look::Tinted(COLOUR_OF_A)
    } else if is_alias && site.belongs_to_b(link) {
        Look::Tinted(hue(1))
    } else {
        Look::Plain
    }
}

/// Writes an address, or as much of it as fits into a row.
pub fn write_address(sketch: &mut Sketch, row: Area, address: &str, ink: Token) {
    let whole = abbreviate(address);
    let text = Text::soft(&whole).ink(ink);
    let size = sketch.height_of(&text, row.w);
    let host = whole.split('/').next().unwrap_or_default();
    let shorter = if row.w < WIDTH_WITH_PATH * sketch.em { host } else { &whole };
    let fallback = truncate(shorter.into(), row.w, size);
    sketch.label(text.or(&fallback), Place::left_in(row));
}

/// A key is a ticket, with a notch at each end.
pub fn draw_ticket(sketch: &mut Sketch, area: Area, look: Look, key: &str) {
    let notch = |middle| Area::of_disc(middle, area.shorter_side() / 7.0);
    let outline = Path::through([area.top_left(), area.top_right()]).arc(
        notch(area.right_middle()),
        1.0,
        0.5,
    );
    let outline = outline.line_to(area.bottom_right()).line_to(area.bottom_left());
    sketch.path(&outline.arc(notch(area.left_middle()), 0.5, 0.0).close(), look.style());
    sketch.label(
        sketch.clipped(Text::name(key).small().ink(look.text()), area.w),
        Place::at(area.middle()),
    );
}

/// A picture of hills and a sun, which represents a web page.
pub fn draw_photo(sketch: &mut Sketch, area: Area, colour: Token) {
    const HILLS: [(f32, f32); 5] =
        [(0.06, 0.92), (0.34, 0.34), (0.54, 0.72), (0.7, 0.52), (0.94, 0.92)];
    sketch.rect(area, CELL_CORNER * sketch.em, Style::filled(tint(colour)));
    sketch.path(&Path::in_area(area, &HILLS).close(), Style::filled(faded(colour)));
    sketch.circle(area.point(0.8, 0.26), 0.1 * area.shorter_side(), Style::filled(faded(colour)));
}

/// A straight wire, in the direction of its requests.
#[derive(Clone, Copy)]
pub struct Wire {
    pub from: Point,
    pub to: Point,
}

impl Wire {
    pub fn at(self, share: f32) -> Point {
        self.from.along(self.to, share)
    }

    pub fn is_upright(self) -> bool {
        (self.from.x - self.to.x).abs() < 1.0
    }

    pub fn draw(self, sketch: &mut Sketch) {
        sketch.line(self.from, self.to, Style::line(WIRE, THIN));
    }
}

/// Where the server, the cache and their wires are, right of the browsers.
pub struct Backend {
    pub server: Area,
    pub cache: Area,
    pub to_cache: Wire,
    pub to_table: Wire,
}

impl Backend {
    pub fn new(sketch: &Sketch, context: &Context, area: Area) -> Backend {
        // The column on the right holds the cache, or else a crowd's heap of failed clicks.
        let has_side = context.shows_cache || matches!(context.site.stage, Stage::Crowd(_));
        let cache = Track::share(1.1).at_least(MIN_CACHE_WIDTH * sketch.em).only_if(has_side);
        let tracks = [
            Track::share(1.2),
            Track::share(0.65),
            Track::share(if has_side { 1.0 } else { 0.15 }),
            cache,
        ];

        let [_, room, _, cache] = area.columns(0.0, tracks);
        let server =
            room.flattened_to(0.44 * room.h).fitted(SERVER_ASPECT).moved(0.0, -0.1 * room.h);
        let to_cache =
            Wire { from: server.right_middle(), to: Point { x: cache.x, ..server.middle() } };
        let to_table = Wire {
            from: server.bottom_middle(),
            to: Point { y: context.table.y, ..server.middle() },
        };
        Backend { server, cache, to_cache, to_table }
    }

    pub fn draw(&self, sketch: &mut Sketch, context: &Context) {
        sketch.hit_area(self.server, SERVER, "The server");
        sketch.server(self.server, Look::Plain);
        sketch.label(Text::name("server").small(), Place::above(self.server));
        if context.shows_cache {
            draw_cache(sketch, context.site, self.cache);
        }
    }
}

fn draw_cache(sketch: &mut Sketch, site: &Site, area: Area) {
    sketch.hit_area(area, CACHE, "The cache");
    sketch.rect(area, CARD_CORNER * sketch.em, Look::Tinted(Token::Green).style());
    let (head, slots) = area.inset(sketch.space.small).split_top(LINK_BUTTON_HEIGHT * sketch.em);
    sketch.link_button(head.left_middle(), "cache", CACHE_EXPLAINER_URL);
    let count = site.settings.cache as usize;
    for index in 0..count {
        let slot = slots
            .row(index, count)
            .inset(sketch.space.small)
            .flattened_to(MAX_SLOT_HEIGHT * sketch.em);

        let Some(copy) = site.service.cached().get(index) else {
            draw_ticket(sketch, slot, Look::Ghost(Token::Green), "");
            continue;
        };
        let row = site.service.table().history().get(copy.id as usize);
        let is_stale = row.is_some_and(|row| row.state != State::Stored);
        let (look, words) = if !copy.is_live(site.now) {
            (Look::Ghost(Token::Soft), "expired")
        } else if is_stale {
            (Look::Solid(Token::Red), "stale")
        } else if copy.id == site.link.id {
            (Look::Solid(COLOUR_OF_A), copy.key.text())
        } else {
            (look_of(site, copy), copy.key.text())
        };
        draw_ticket(sketch, slot, look, words);
    }
}
