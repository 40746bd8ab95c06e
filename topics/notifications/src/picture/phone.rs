//! Draws the receiving end: the large phone of user A on the right, with a banner for each
//! notification, and below the provider a grid of small phones (the *crowd*) for all other users.

use super::layout::Places;
use super::{colour, draw_code, with_price_tag};
use crate::readouts::shown_duplicates;
use crate::settings::Action;
use crate::world::{
    CODE_DEADLINE, Component, Content, Due, Flaw, LAST_MILE, Lane, Notification, World,
};
use draw::motion::between;
use draw::scene::{Ink, Token};
use sim::{Micros, SECOND, decimal};
use sketch::sizes::{
    CARD_CORNER, CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, MEDIUM, PILL_HEIGHT, THICK,
};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

const MIN_BANNER_HEIGHT: Em = Em(2.3);
const MAX_BANNER_HEIGHT: Em = Em(5.6);
/// The outline of the hills on the wallpaper, as shares of its width and height.
const HILLS: [(f32, f32); 7] =
    [(0.0, 0.76), (0.28, 0.62), (0.5, 0.74), (0.74, 0.58), (1.0, 0.72), (1.0, 1.0), (0.0, 1.0)];
const WALLPAPER: Ink = Ink::with_alpha(Token::Blue, 70);

/// A time in whole seconds, rounded like the readout beside the picture.
pub fn whole_seconds(time: Micros) -> String {
    decimal::grouped((time as f64 / SECOND as f64).round_ties_even() as i64) + "\u{a0}s"
}

/// Where the arrow from a provider to the phone begins.
pub fn outlet(sketch: &Sketch, places: &Places, phone: Area) -> Point {
    // Of all points in the provider, take the one nearest to where the arrow should end.
    let on_phone = phone.point(0.0, 0.28);
    let provider = places.provider.padded(0.0, sketch.em);
    Area::from(on_phone).moved_into(provider).middle()
}

/// Draws the arrows from a provider to the phones, with a dot for each message on its way to A.
pub fn draw_last_mile(
    sketch: &mut Sketch,
    world: &World,
    lane: &Lane,
    at: Micros,
    places: &Places,
    phone: Area,
) {
    if phone.is_empty() {
        return;
    }
    let from = outlet(sketch, places, phone);
    let to = Point { x: phone.x, ..from };
    let latest =
        world.notifications.last().filter(|notification| notification.channel == lane.channel);
    let style = match latest {
        Some(notification) => Style::line(colour(notification.content), THICK),
        None => Style::line(WIRE, MEDIUM),
    };
    sketch.arrow(from, to, style);

    for (arrives, due) in world.agenda.iter().take_while(|(due_at, _)| *due_at <= at + LAST_MILE) {
        if let Due::Arrive(channel, id) = *due
            && channel == lane.channel
            && lane.job(id).is_for_a
        {
            let place = from.along(to, between(at, arrives.saturating_sub(LAST_MILE), arrives));
            sketch.circle(place, MARK_ARM * sketch.em, Style::filled(colour(lane.job(id).content)));
        }
    }

    if !places.crowd.is_empty() {
        let end = places.crowd.top_middle().up(sketch.space.small);
        sketch.arrow(places.provider.bottom_middle(), end, Style::line(Token::Blue, MEDIUM));
        draw_crowd(sketch, world, places.crowd);
    }
}

/// A notification as it is drawn.
struct Banner {
    title: Text,
    detail: String,
    look: Look,
    content: Content,
}

fn banner(notification: &Notification) -> Banner {
    let hue = colour(notification.content);
    let rounded_minutes = (notification.took / SECOND + 30) / 60;
    let after = if rounded_minutes >= 3 {
        format!("after {rounded_minutes} min")
    } else {
        format!("after {}", whole_seconds(notification.took))
    };
    let (detail, look) = match notification.flaw {
        None if notification.content == Content::Code => (after, Look::Tinted(hue)),
        None => (format!("by {}", notification.channel.noun()), Look::Tinted(hue)),
        Some(Flaw::Late) => (after, Look::Tinted(Token::Red)),
        Some(Flaw::Duplicate) => ("duplicate".into(), Look::Tinted(Token::Red)),
        Some(Flaw::Unwanted) => ("unwanted".into(), Look::Tinted(Token::Red)),
        Some(Flaw::Hidden) => ("not shown".into(), Look::Ghost(Token::Soft)),
    };

    let title = match notification.content {
        Content::Code => Text::name("481 516"),
        Content::Offer => Text::name("20% off"),
        Content::Likes(_) => Text::name(&notification.content.name()),
    };
    Banner { title, detail, look, content: notification.content }
}

/// The phone's banners, the latest first. A code that A still waits for has a placeholder on top.
fn banners(world: &World, at: Micros, most: usize) -> Vec<Banner> {
    let awaited = world.awaited_code().map(|code| Banner {
        title: Text::name("No code"),
        detail: format!("for {}", whole_seconds(at.saturating_sub(code.asked))),
        look: Look::Ghost(if at > code.asked + CODE_DEADLINE { Token::Red } else { Token::Orange }),
        content: Content::Code,
    });
    awaited.into_iter().chain(world.notifications.iter().rev().map(banner)).take(most).collect()
}

pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, phone: Area) {
    const CLOCK_SHARE: f32 = 0.6;
    if phone.is_empty() {
        return;
    }

    let Sketch { em, space, .. } = *sketch;
    let corner = phone.w / 7.0;
    let screen = phone.inset(phone.w / 32.0);
    sketch.hit_area(phone, Component::Phone.subject(), &Component::Phone.name());
    sketch.rect(phone, corner, Style::filled(Token::Night).outlined(Token::Soft, HAIRLINE));
    sketch.rect(screen, 0.8 * corner, Style::filled(WALLPAPER));
    sketch.path(
        &Path::in_area(screen.split_bottom(corner).0, &HILLS).close(),
        Style::filled(WALLPAPER),
    );

    let tracks =
        [Track::share(0.04), Track::share(0.18), Track::rest(), Track::fixed(PILL_HEIGHT * em)];
    let [notch, clock, list, button] =
        screen.padded(space.small, space.medium).rows(space.small, tracks);
    sketch.rect(notch.column(1, 3), em, Style::filled(Token::Night));
    let time = Text::new(if world.has_opted_out { "opted out" } else { "9:41" }).ink(Token::Sky);
    sketch.label(
        time.scaled(CLOCK_SHARE * clock.h / em).shrinking().optional(),
        Place::inside(clock),
    );

    let button = button.padded(corner, 0.0);
    sketch.action_button(button, "Ask for a login code", &Action::Code);
    sketch.pill(button, Look::Plain, Text::new("Log in"));

    let banners = banners(world, at, (list.h / (MIN_BANNER_HEIGHT * em)) as usize);
    let list = list.top_part(MAX_BANNER_HEIGHT * em * banners.len() as f32);
    for (cell, banner) in list.grid(1, banners.len().max(1), space.small).cells().zip(banners) {
        draw_banner(sketch, cell, banner);
    }
}

/// Draws a banner with its icon beside the text, or above it on a narrow phone.
fn draw_banner(sketch: &mut Sketch, area: Area, banner: Banner) {
    const WORDS_HEIGHT: Em = Em(3.1);
    const MIN_WIDTH_WITH_ICON_BESIDE: Em = Em(11.0);
    const MAX_TITLE_SCALE: f32 = 1.4;

    sketch.card(area, CARD_CORNER * sketch.em, banner.look);
    let inner = area.inset(sketch.space.small);
    let is_wide = area.w > MIN_WIDTH_WITH_ICON_BESIDE * sketch.em;
    let (icon, words) = if is_wide {
        inner.split_left(inner.w / 3.0)
    } else {
        inner.split_bottom(WORDS_HEIGHT * sketch.em)
    };
    let icon = icon.fitted(1.4).scaled(0.8);
    let is_too_small = icon.w < sketch.em;
    if !is_too_small {
        draw_icon(sketch, icon, &banner);
    }

    let title = banner.title.scaled(MAX_TITLE_SCALE).ink(banner.look.text());
    sketch.label(
        title.over(Text::new(&banner.detail).small().optional()).shrinking(),
        Place::inside(words),
    );
}

fn draw_icon(sketch: &mut Sketch, area: Area, banner: &Banner) {
    let look = match banner.look {
        Look::Ghost(_) => banner.look,
        _ => Look::Solid(colour(banner.content)),
    };
    match banner.content {
        Content::Code => draw_code(sketch, area.middle(), area.h, look),
        Content::Offer => {
            let tag = with_price_tag(Path::default(), area.middle(), area.right_middle());
            sketch.path(&tag, look.style());
        }
        Content::Likes(_) => sketch.heart(area.middle(), area.h / 2.0),
    }
}

/// Each small phone represents an equal share of the campaign's users. It lights up in blue when
/// the offer has been sent to them, and in red for duplicates.
fn draw_crowd(sketch: &mut Sketch, world: &World, area: Area) {
    const COLUMNS: usize = 4;
    const ROWS: usize = 4;
    const PHONE_ASPECT: f32 = 0.6;

    let (users, reached) = world.campaign_progress();
    // Rounds to the nearest number of phones. Without users, none is lit.
    let phones_for = |messages: u64| {
        (messages * (COLUMNS * ROWS) as u64 + users / 2).checked_div(users).unwrap_or(0) as usize
    };
    let lit = phones_for(reached);
    let doubled = phones_for(shown_duplicates(world));
    // The last of the lit phones stand for the duplicates.
    let first_doubled = lit.saturating_sub(doubled);

    let (room, caption) = area.split_bottom(LINE_HEIGHT * sketch.em);
    let grid = room.padded(0.0, THICK).grid(COLUMNS, ROWS, sketch.space.small);
    for (index, cell) in grid.cells().enumerate() {
        let hue = if index < first_doubled { Token::Blue } else { Token::Red };
        let phone = cell.fitted(PHONE_ASPECT);
        sketch.rect(phone, CELL_CORNER * sketch.em, Style::line(WIRE, HAIRLINE));
        if index < lit {
            sketch.rect(phone.row(1, 4).scaled(0.75), HAIRLINE, Style::filled(hue));
        }
    }

    let text = if doubled == 0 {
        Text::soft("other phones").or("others")
    } else {
        Text::soft("duplicates").or("twice").ink(Token::Red)
    };
    sketch.label(text, Place::inside(caption));
}
