//! The picture of how an address gets its key. From top to bottom: the address that user A typed,
//! the key's source (counter, hash or pool), the short link, and an arrow into the database table.
//!
//! Each character of the key is on a wheel, as in an odometer. The wheels stop from right to left.

use super::parts::{COLOUR_OF_A, LINK_BUTTON_HEIGHT, draw_ticket, write_address};
use super::plan::FILTER_EXPLAINER_URL;
use super::{Context, sources};
use crate::model::base62::BASE;
use crate::model::{DOMAIN, Guard, Scheme, Verdict};
use crate::settings::Action;
use crate::site::{Making, Phase, Stage};
use crate::subjects::{FILTER, WHEELS};
use draw::scene::Token;
use sketch::sizes::{MEDIUM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// The greatest height of the address field, and of the Bloom filter.
const MAX_STRIP_HEIGHT: Em = Em(2.6);
const MIN_WHEEL_HEIGHT: Em = Em(2.6);
const MAX_WHEEL_HEIGHT: Em = Em(11.0);
/// A wheel of this height also shows the characters before and after its own.
const WHEEL_WITH_NEIGHBOURS: Em = Em(4.2);
const WHEEL_PITCH: Em = Em(4.4);
const DOMAIN_WIDTH: Em = Em(18.0);
/// A counter's key of this length needs no divisions to explain it.
const SHORT_KEY: usize = 2;
/// The room for the arrow to a table below, with the verdict on its left.
const VERDICT_WIDTH: Em = Em(7.2);

/// The wheels that spell the key.
pub struct Wheels {
    pub area: Area,
    pub count: usize,
}

impl Wheels {
    /// Wheels are counted from the right.
    pub fn wheel(&self, place: usize) -> Area {
        const WIDTH_USED: f32 = 0.88;
        let column = self.area.column(self.count.saturating_sub(place + 1), self.count);
        column.narrowed_to(WIDTH_USED * column.w)
    }
}

/// `own` is the place of A's link in the table.
pub fn draw(sketch: &mut Sketch, context: &Context, making: &Making, own: Option<Area>) {
    let em = sketch.em;
    let settings = &context.site.settings;
    let has_filter = settings.guard == Guard::Filter;
    let strip = Track::rest().at_least(LINK_BUTTON_HEIGHT * em).at_most(MAX_STRIP_HEIGHT * em);
    let is_short = settings.scheme == Scheme::Counter
        && making.attempt.candidate.key.text().len() <= SHORT_KEY;
    let source = if is_short {
        Track::share(1.8).at_least(LINK_BUTTON_HEIGHT * em)
    } else {
        Track::share(6.0)
    };
    let key = Track::share(3.8).at_least(MIN_WHEEL_HEIGHT * em).at_most(MAX_WHEEL_HEIGHT * em);
    let foot = if has_filter { strip } else { sketch.lines(1) };
    let [request, source, key, foot] =
        context.stage.rows(sketch.space.medium, [strip, source, key, foot]);

    draw_request(sketch, request, making);
    let wheels = draw_link(sketch, context, key, making);
    let whole = source;
    let source = Area::between(source.top_left(), wheels.area.in_row(key).top_right());
    match settings.scheme {
        Scheme::Counter if is_short => sources::draw_funnel(sketch, whole, making),
        Scheme::Counter => sources::draw_divisions(sketch, source, making, &wheels),
        Scheme::Hash => sources::draw_hashes(sketch, context, source, making, &wheels),
        Scheme::Stock => sources::draw_stock(sketch, source, making),
    }

    draw_verdict(sketch, context, making, &wheels, own);
    if !has_filter {
        let target =
            if making.phase == Phase::Judged { own.map(Area::bottom_middle) } else { None };
        return context.note(sketch, about_key(settings.scheme, making), target);
    }

    draw_filter(sketch, foot.left_part(source.w - VERDICT_WIDTH * em), making);
    if making.phase >= Phase::Filtered {
        let words = if making.attempt.was_looked_up {
            "All bits are set: ask the database."
        } else {
            "A bit is not set, so the key is free."
        };
        context.note(sketch, words, None);
    }
}

/// The note that explains the current step.
fn about_key(scheme: Scheme, making: &Making) -> &'static str {
    let is_judged = making.phase == Phase::Judged;
    let is_retry = !making.earlier.is_empty();
    match (scheme, making.attempt.verdict) {
        (_, Verdict::Taken | Verdict::Overwrote) if is_judged => {
            "Another link already has this key."
        }
        (Scheme::Counter, _) if is_judged => "The URL stays here, under its key.",
        (Scheme::Counter, _) => "The counter’s next number becomes the key.",
        (Scheme::Hash, _) if is_retry && is_judged => "The first key was taken. This one was free.",
        (Scheme::Hash, _) if is_retry => "With a number appended, the key changes.",
        (Scheme::Hash, _) => "The key is only the end of the hash.",
        (Scheme::Stock, _) => "This key was checked in advance.",
    }
}

fn draw_request(sketch: &mut Sketch, area: Area, making: &Making) {
    let tracks = [Track::fixed(area.h), Track::fixed(sketch.em), Track::rest()];
    let [user, name, field] = area.columns(sketch.space.tiny, tracks);
    sketch.person(user.middle(), user.inset(1.0).h, COLOUR_OF_A);
    sketch.label(Text::name("A"), Place::left_in(name));
    sketch.rect(field, field.h, Style::filled(Token::Card).outlined(COLOUR_OF_A, MEDIUM));
    write_address(sketch, field.padded(field.h / 2.0, 0.0), &making.address, Token::Ink);
}

/// The domain, and the wheels after it.
fn draw_link(sketch: &mut Sketch, context: &Context, row: Area, making: &Making) -> Wheels {
    const MAX_DOMAIN_SCALE: f32 = 2.4;
    const DOMAIN_SHARE: f32 = 0.25;
    let em = sketch.em;
    let count = making.attempt.candidate.key.text().len().max(1);
    let widest = WHEEL_PITCH * em * count as f32;
    let ticket = row.narrowed_to(DOMAIN_WIDTH * em + widest);
    draw_ticket(sketch, ticket, Look::Tinted(COLOUR_OF_A), "");
    let row = ticket.padded(ticket.h / 4.0, sketch.space.small + THIN);
    let domain = Text::new(&format!("{DOMAIN}/"));
    let least = Track::rest().at_least(sketch.width_of(&domain).max(DOMAIN_SHARE * row.w));
    let [prefix, area] = row.columns(0.0, [least, Track::content(0.0, widest)]);
    sketch.action_button(
        prefix.right_part(DOMAIN_WIDTH * em),
        "Follow the link",
        &Action::Click(2),
    );
    sketch.label(
        domain.scaled(MAX_DOMAIN_SCALE).shrinking(),
        Place::right_in(prefix.padded(1.0, 0.0)),
    );
    let wheels = Wheels { area, count };
    draw_wheels(sketch, context, making, &wheels);
    wheels
}

fn draw_wheels(sketch: &mut Sketch, context: &Context, making: &Making, wheels: &Wheels) {
    /// A wheel turns through so many characters before it stops at its own.
    const RUN_UP: f32 = 5.0;
    /// The window's share of a wheel's height, and the character's share of the window.
    const WINDOW: f32 = 0.42;
    const CHARACTER: f32 = 0.72;
    const MAX_CHARACTER_SCALE: f32 = 2.4;
    let known = making.known_characters();
    let was_known = match &context.moment.before.stage {
        Stage::Making(before) => before.known_characters(),
        _ => known,
    };
    let character = |digit: u64| context.site.service.design.alphabet.character(digit).to_string();
    let has_neighbours = wheels.area.h >= WHEEL_WITH_NEIGHBOURS * sketch.em;
    sketch.hit_area(wheels.area, WHEELS, "The key");
    let mut number = making.attempt.candidate.number;
    for place in 0..wheels.count {
        let wheel = wheels.wheel(place);
        let corner = wheel.shorter_side() / 4.0;
        let look = if place < known { Look::Solid(COLOUR_OF_A) } else { Look::Plain };
        let window = if has_neighbours { wheel.flattened_to(WINDOW * wheel.h) } else { wheel };
        if has_neighbours {
            sketch.rect(wheel, corner, Look::Plain.style());
        }

        sketch.card(window, if has_neighbours { 0.0 } else { corner }, look);
        if place < known {
            let to_turn = if place >= was_known {
                (RUN_UP * (1.0 - context.moment.motion())) as u64
            } else {
                0
            };
            // Adding whole turns changes no character, and keeps the subtractions above zero.
            let digit = number % BASE + 2 * BASE - to_turn;
            let scale = (CHARACTER * window.shorter_side() / sketch.em).min(MAX_CHARACTER_SCALE);
            sketch.label(
                Text::name(&character(digit)).ink(look.text()).scaled(scale),
                Place::inside(window),
            );

            if has_neighbours {
                let rim = (wheel.h - window.h) / 2.0;
                let neighbours =
                    [(digit - 1, wheel.top_part(rim)), (digit + 1, wheel.bottom_part(rim))];
                for (neighbour, room) in neighbours {
                    let text = Text::soft(&character(neighbour)).scaled(scale / 2.0).optional();
                    sketch.label(text, Place::inside(room));
                }
            }
        }
        number /= BASE;
    }
}

/// The arrow from the key to the table, and what the database says.
fn draw_verdict(
    sketch: &mut Sketch,
    context: &Context,
    making: &Making,
    wheels: &Wheels,
    own: Option<Area>,
) {
    let from = wheels.wheel(0).bottom_middle();
    let to = Point { y: context.table.y, ..from };
    let place = Place::left_of(
        Area::between(from, to).bottom_part(PILL_HEIGHT * sketch.em).grown(sketch.space.small),
    );
    if making.phase != Phase::Judged {
        return sketch.arrow(from, to, Style::line(WIRE, THIN).dashed());
    }

    let (words, colour) = match making.attempt.verdict {
        Verdict::Stored => ("stored", COLOUR_OF_A),
        Verdict::Known => ("known", COLOUR_OF_A),
        Verdict::Taken => ("taken", Token::Red),
        Verdict::Overwrote => ("overwrites", Token::Red),
    };

    // After a success the arrow bends to A's row, if the row lies further right.
    let route = match own.filter(|card| colour == COLOUR_OF_A && card.x > from.x) {
        Some(card) => {
            let bends = Area::between(from, Point { y: to.y, ..card.middle() });
            Path::rounded(
                &[from, bends.left_middle(), bends.right_middle(), bends.bottom_right()],
                sketch.space.small,
            )
        }
        None => Path::through([from, to]),
    };
    sketch.arrow_along(&route, Style::line(colour, MEDIUM));
    sketch.label(Text::name(words).small().ink(colour), place);
}

/// Draws a short stretch of the Bloom filter around each bit that the key hashes to.
fn draw_filter(sketch: &mut Sketch, row: Area, making: &Making) {
    /// A stretch of this width shows the bit with two neighbours on each side.
    const WIDE_STRETCH: Em = Em(6.0);
    const BITS_IN_WIDE_STRETCH: usize = 5;
    let door = sketch.link_button(row.left_middle(), "Bloom filter", FILTER_EXPLAINER_URL);
    let strip = row.split_left(door.w + sketch.space.medium).1;
    sketch.hit_area(strip, FILTER, "The Bloom filter");
    let filter = &making.filter;
    let stretches = strip.grid(filter.shape().hashes() as usize, 1, sketch.space.small);
    let is_asked = making.phase >= Phase::Filtered;

    let key = making.attempt.candidate.key.text();
    for (index, bit) in filter.shape().positions(key.as_bytes()).enumerate() {
        let stretch = stretches.cell(index);
        let reach = if stretch.w >= WIDE_STRETCH * sketch.em { BITS_IN_WIDE_STRETCH } else { 1 };
        for place in 0..reach {
            let cell = stretch.column(place, reach).inset(1.0);
            let is_bit_of_key = is_asked && place == reach / 2;
            let is_set = filter.is_set((bit + place as u32).wrapping_sub(reach as u32 / 2));
            let (digit, colour) = if is_set { ("1", Token::Orange) } else { ("0", Token::Green) };
            let look = if is_bit_of_key { Look::Solid(colour) } else { Look::Plain };
            sketch.labelled_bar(cell, look, Text::new(if is_asked { digit } else { "" }));
        }
    }
}
