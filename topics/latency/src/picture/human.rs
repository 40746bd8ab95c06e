//! The human scale: a panel below the journey that shows how long each trip would take if a
//! nanosecond were a second. Under each place is an icon (a stopwatch, a week or years of days) and
//! that time in words.

use super::Frame;
use super::journey::Journey;
use super::scale::Squares;
use super::stations::Role;
use crate::model::show::humanised;
use crate::world::GROWTH_TIME;
use draw::motion::between;
use draw::scene::{Ink, Token};
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, THIN};
use sketch::{Area, Em, Place, Size, Sketch, Style, Text, Track, WIRE, tint};

/// In seconds.
const MINUTE: f32 = 60.0;
const HOUR: f32 = 60.0 * MINUTE;
const DAY: f32 = 24.0 * HOUR;
const DAYS_OF_WEEK: usize = 7;
const DAYS_OF_YEAR: f32 = 365.0;
/// A year is a block of five rows of days.
const YEAR_ROWS: u32 = 5;
const YEAR_COLUMNS: u32 = 73;
const YEARS: usize = 5;
const MAX_ICON_HEIGHT: Em = Em(3.6);

pub fn draw(sketch: &mut Sketch, area: Area, journey: &Journey, frame: Frame) {
    let panel = Style::filled(Ink::with_alpha(Token::Wash, 110)).outlined(Token::Line, HAIRLINE);
    sketch.rect(area.padded(-sketch.space.small, 0.0), CARD_CORNER * sketch.em, panel);
    let [head, icons, words] = area.inset(sketch.space.small).rows(
        sketch.space.tiny,
        [
            sketch.lines(1),
            Track::rest(),
            sketch.lines(if sketch.size == Size::Phone { 2 } else { 1 }),
        ],
    );
    let title = Text::name("If a nanosecond were a second");
    let title_ends = head.x + sketch.width_of(&title);
    sketch.label(title, Place::left_in(head));

    for stop in &journey.stops {
        let room = stop.caption.in_row(icons).inset(sketch.space.tiny);
        let colour = stop.lens.site.colour();
        let Some(ns) = stop.station.ns else {
            sketch.label(Text::name("?").ink(colour), Place::inside(room));
            continue;
        };

        // The icon of a newly selected trip fills up gradually.
        let since = frame.world.selected_at;
        let fills = stop.station.role == Role::Current && frame.at > since && since > 0;
        let passed =
            ns as f32 * if fills { between(frame.at, since, since + GROWTH_TIME) } else { 1.0 };
        let icon = room.flattened_to(MAX_ICON_HEIGHT * sketch.em);

        let duration = humanised(ns).replace("half a", "½");
        let (amount, unit) = duration.split_once(' ').unwrap_or_default();
        let short = match unit {
            "second" | "seconds" => "s",
            "minutes" => "min",
            "hours" => "h",
            "months" => "mo",
            _ => unit,
        };
        let mut text = match sketch.size {
            Size::Phone => Text::name(amount).over(Text::new(unit).small().or(short)),
            _ => Text::name(&duration).shrinking().or(&format!("{amount} {short}")),
        };
        // On this scale, the number of nanoseconds is the number of seconds.
        let seconds = ns as f32;
        if seconds < 2.0 * MINUTE {
            draw_stopwatch(sketch, icon, passed / MINUTE, colour);
        } else if seconds < 2.0 * HOUR {
            draw_stopwatch(sketch, icon, passed / HOUR, colour);
        } else if seconds < DAYS_OF_WEEK as f32 * DAY {
            draw_week(sketch, icon.fitted(2.8), passed / DAY, colour);
        } else if seconds < DAYS_OF_YEAR * DAY {
            let days = Squares::filling(icon.scaled(0.7), seconds / DAY);
            days.draw(sketch, passed / DAY, colour.into());
        } else {
            // Years need height, so they also use the title's row if that row is free.
            let area = if room.x > title_ends { room.union(room.in_row(head)) } else { room };
            draw_years(sketch, area, passed / DAY, colour);
            if sketch.size != Size::Phone {
                text = text.then(Text::soft("(a dot a day)").optional());
            }
        }
        sketch
            .label(text, Place::inside(stop.caption.in_row(words).padded(-sketch.space.tiny, 0.0)));
    }
}

/// A stopwatch whose hand has made this many turns. The face is tinted after the first.
fn draw_stopwatch(sketch: &mut Sketch, area: Area, turns: f32, colour: Token) {
    let radius = 0.42 * area.shorter_side();
    let centre = area.middle().down(0.15 * radius);
    sketch.rect(
        Area::around(centre.up(1.2 * radius), 0.45 * radius, 0.22 * radius),
        1.5,
        Style::filled(colour),
    );
    sketch.circle(centre, radius, Style::filled(Token::Card).outlined(colour, THIN));
    if turns >= 1.0 {
        sketch.circle(centre, 0.85 * radius, Style::filled(tint(colour)));
    }
    sketch.sector(centre, 0.0..0.85 * radius, 0.0..turns.fract(), colour.into());
}

/// A calendar page of seven days, of which `days` are filled.
fn draw_week(sketch: &mut Sketch, area: Area, days: f32, colour: Token) {
    let corner = CELL_CORNER * sketch.em;
    sketch.rect(area, corner, Style::filled(Token::Card).outlined(WIRE, HAIRLINE));
    let (binding, page) = area.split_top(0.22 * area.h);
    sketch.rect(binding, corner, Style::filled(colour));
    for day in 0..DAYS_OF_WEEK {
        let cell = page.inset(0.1 * page.h).column(day, DAYS_OF_WEEK).scaled(0.84);
        sketch.rect(cell, corner / 2.0, Style::filled(Token::Wash));
        sketch.rect(
            cell.left_part(cell.w * (days - day as f32).clamp(0.0, 1.0)),
            corner / 2.0,
            Style::filled(colour),
        );
    }
}

/// One block of small squares for each year, with a square for each of the `days`.
fn draw_years(sketch: &mut Sketch, area: Area, days: f32, colour: Token) {
    let area = area.fitted(YEAR_COLUMNS as f32 / ((YEAR_ROWS + 1) * YEARS as u32) as f32);
    for year in 0..YEARS {
        let block = Squares {
            corner: area.row(year, YEARS).top_left(),
            columns: YEAR_COLUMNS,
            side: area.w / YEAR_COLUMNS as f32,
        };
        block.draw(
            sketch,
            (days - DAYS_OF_YEAR * year as f32).clamp(0.0, DAYS_OF_YEAR),
            colour.into(),
        );
    }
}
