//! The picture of one click: two browser windows on the left, the server in the middle, the cache
//! on the right and the database below. Each request or answer (a hop) is an arrow along a wire.

use super::Context;
use super::parts::{Backend, COLOUR_OF_A, Wire, draw_photo, write_address};
use crate::model::DOMAIN;
use crate::settings::Action;
use crate::site::{Following, Hop, Leg, Page, Site, USERS};
use crate::subjects::user;

use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, MEDIUM, PILL_HEIGHT, THICK};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track, hue, tint};

/// The browsers' share of the stage's width.
const BROWSERS: f32 = 0.38;

pub fn draw(sketch: &mut Sketch, context: &Context, trip: &Following) {
    let (browsers, rest) = context.stage.split_left(BROWSERS * context.stage.w);
    let is_blank = |user: usize| {
        context.site.tabs.get(user).is_some_and(|tab| matches!(tab.page, Page::Blank))
    };
    // The first user whose browser is drawn.
    let first: usize = if context.hides_idle && is_blank(0) { 1 } else { 0 };
    let windows = browsers.grid(1, USERS.len() - first, sketch.space.medium);
    let window = |user: usize| windows.cell(user.saturating_sub(first));
    let backend = Backend::new(sketch, context, rest);
    let wire_of = |leg: Leg| match leg {
        Leg::Browser(user) => {
            let to =
                backend.server.row(user.saturating_sub(first), USERS.len() - first).left_middle();
            // The wire starts at the nearest point in the middle half of the window's height.
            let middle_half = window(user).padded(0.0, window(user).h / 4.0);
            let from = Area::from(to).moved_into(middle_half).middle();
            Wire { from, to }
        }
        Leg::Cache => backend.to_cache,
        Leg::Database => backend.to_table,
    };
    for user in first..USERS.len() {
        draw_browser(sketch, context.site, window(user), user);
    }

    backend.draw(sketch, context);

    // Wires without a hop are plain lines. A click that ends with no hop never left the browser.
    let was_remembered = trip.hops.is_empty() && !trip.note.is_empty();
    let cache = context.shows_cache.then_some(Leg::Cache);
    for leg in (first..USERS.len()).map(Leg::Browser).chain(cache).chain([Leg::Database]) {
        if was_remembered && trip.user.map(Leg::Browser) == Some(leg) {
            draw_u_turn(sketch, wire_of(leg));
        } else if trip.hops.iter().all(|hop| hop.leg != leg) {
            wire_of(leg).draw(sketch);
        }
    }

    let colour = hue(trip.user.unwrap_or(0));
    for (age, hop) in trip.hops.iter().rev().enumerate() {
        if hop.leg == Leg::Cache && !context.shows_cache {
            continue;
        }
        let progress = if age == 0 && trip.is_moving { context.moment.motion() } else { 1.0 };
        draw_hop(sketch, hop, wire_of(hop.leg), progress, colour);
    }

    // A line to the lower browser would cross the upper one.
    let target = if trip.user == Some(first) { Some(browsers.top_middle()) } else { None };
    context.note(sketch, trip.note, target);
}

/// A click that the browser answers from its memory.
fn draw_u_turn(sketch: &mut Sketch, wire: Wire) {
    let turn = Area {
        x: wire.from.x,
        ..Area::around(wire.from, (wire.to.x - wire.from.x) / 3.0, 2.0 * (LINE_HEIGHT * sketch.em))
    };
    let route = Path::rounded(
        &[turn.top_left(), turn.top_right(), turn.bottom_right(), turn.bottom_left()],
        turn.h / 2.0,
    );
    sketch.arrow_along(&route, Style::line(Token::Pink, THICK));
    sketch.label(
        Text::name("no request").small().ink(Token::Pink).optional(),
        Place::right_of(turn).within(2.0 * turn.w),
    );
}

/// Draws a hop as a labelled arrow. Requests and answers run on opposite sides of the wire.
fn draw_hop(sketch: &mut Sketch, hop: &Hop, wire: Wire, progress: f32, colour: Token) {
    const ASIDE: Em = Em(0.45);
    const MAX_LABEL_WIDTH: Em = Em(4.4);
    let aside = ASIDE * sketch.em;
    let (ends, aside) =
        if hop.is_answer { ([wire.to, wire.from], -aside) } else { ([wire.from, wire.to], aside) };
    let [from, to] =
        ends.map(|end| if wire.is_upright() { end.right(aside) } else { end.up(aside) });
    sketch.arrow(from, from.along(to, progress.max(0.2)), Style::line(colour, THICK));
    let route = Area::between(from, to).grown(THICK);
    let place = match (wire.is_upright(), hop.is_answer) {
        (true, false) => Place::right_of(route).within(MAX_LABEL_WIDTH * sketch.em),
        (true, true) => Place::left_of(route).or(Place::left_of(route.row(3, 4))),
        (false, false) => Place::above(route).within(route.w),
        (false, true) => Place::below(route).within(route.w),
    };

    // The label for when the whole one does not fit.
    let shorter = match hop.leg {
        Leg::Browser(_) => hop.words.split(' ').next().unwrap_or_default(),
        Leg::Cache | Leg::Database => {
            if hop.words.ends_with('?') {
                "key?"
            } else {
                ""
            }
        }
    };
    sketch.label(Text::soft(&hop.words).ink(Token::Ink).or(shorter), place);
}

/// A window with a title, an address bar, the page, and a badge if it has cached the redirect.
fn draw_browser(sketch: &mut Sketch, site: &Site, window: Area, number: usize) {
    const MAX_BAR_HEIGHT: Em = Em(1.8);
    /// The margin in a window, as a share of its height.
    const MARGIN: f32 = 0.025;
    let em = sketch.em;
    let (Some(tab), Some(name)) = (site.tabs.get(number), USERS.get(number)) else { return };
    let colour = hue(number);
    let margin = MARGIN * window.h;
    let is_remembered = tab.browser.recall(tab.key, site.now).is_some();
    let bar_height = (window.h / 5.0).min(MAX_BAR_HEIGHT * em).max(LINE_HEIGHT * em);
    let (title, body) = window.split_top(bar_height);
    let memory = Track::fixed(bar_height.min(PILL_HEIGHT * em)).only_if(is_remembered);
    let tracks =
        [Track::fixed(bar_height).only_if(body.h > 4.0 * bar_height), Track::rest(), memory];
    let [bar, page, memory] = body.inset(margin).rows(margin, tracks);

    sketch.hit_area(window, user(number), &format!("Browser {name}"));
    sketch.rect(window, CARD_CORNER * em, Style::filled(Token::Card).outlined(colour, MEDIUM));
    sketch.rect(title, CARD_CORNER * em, Style::filled(tint(colour)));
    let (icon, words) = title.split_left(MAX_BAR_HEIGHT * em);
    sketch.person(icon.middle(), em, colour);
    sketch.label(Text::name(&format!("browser {name}")).small(), Place::left_in(words));
    sketch.action_button(page.union(memory), "Follow the link", &Action::Click(number as u32 + 1));
    if is_remembered {
        sketch.pill(
            memory,
            Look::Solid(Token::Pink),
            Text::new("has cached the 301").or("301 cached"),
        );
    }

    let short = format!("{DOMAIN}/{}", tab.key.text());
    let (address, ink) = match &tab.page {
        Page::Blank => ("", Token::Ink),
        Page::Loading | Page::NotFound => (short.as_str(), Token::Ink),
        Page::Shown(address) => (&**address, Token::Ink),
        Page::Wrong(address) => (&**address, Token::Red),
    };
    if !bar.is_empty() {
        sketch.rect(bar, bar.h, Style::filled(Token::Wash));
        write_address(sketch, bar.padded(sketch.space.medium, 0.0), address, ink);
    }
    draw_page(sketch, page.padded(sketch.space.small, 0.0), &tab.page);
}

fn draw_page(sketch: &mut Sketch, area: Area, page: &Page) {
    const MAX_STATUS_SCALE: f32 = 3.0;
    let text = match page {
        Page::Blank => Text::soft("no page yet"),
        Page::Loading => Text::soft("loading"),
        Page::NotFound => {
            Text::name("404").scaled((area.h / 2.0 / sketch.em).min(MAX_STATUS_SCALE))
        }
        Page::Shown(_) => return draw_photo(sketch, area, COLOUR_OF_A),
        Page::Wrong(_) => return draw_photo(sketch, area, Token::Red),
    };
    sketch.label(text, Place::inside(area));
}
