//! The picture in which the reader chooses a problem: nine cards, each with a small looping
//! animation (its *motif*), above a bar that divides the 45 minutes into steps.
//!
//! Each motif has a function, which draws into `stage` at the time `seconds`. Its numbers are
//! shares of the stage's width and height, chosen by eye.

use super::sub_area;
use crate::model::problem::Problem;
use crate::model::record::Step;
use crate::model::versions;
use crate::world::{World, problem_subject};
use draw::motion::{ease, lerp};
use draw::scene::Token;
use sim::{Micros, SECOND};
use sketch::sizes::{CARD_CORNER, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{
    Area, Em, Grid, Look, Path, Place, Sketch, Style, Text, Track, WIRE, faded, hue, tint,
};
use std::ops::Range;

const STEP_HEIGHT: Em = Em(1.8);
/// The height that the cards keep, before the steps get their words.
const LEAST_CARDS: Em = Em(19.0);
const CARDS_IN_A_ROW: usize = 3;
/// In a wider card than this, the title grows.
const TITLE_WIDTH: Em = Em(9.5);
const TITLE_SCALE: f32 = 1.15;
/// The shape of a motif, as its width by its height.
const MOTIF_SHAPE: Range<f32> = 1.1..1.5;
/// The motifs start anew after this time, before their seconds get too large to be exact.
const LOOP: Micros = 600 * SECOND;
const CORNER_PX: f32 = 4.0;

/// The cards of the problems, and the rows of the steps: their title, their bar and their purposes.
pub fn layout(sketch: &Sketch) -> (Grid, [Area; 3]) {
    let words = sketch.lines(1).optional();
    let tracks = [
        Track::rest().at_least(LEAST_CARDS * sketch.em),
        words,
        Track::fixed(STEP_HEIGHT * sketch.em),
        words,
    ];
    let [cards, title, bar, purposes] = sketch.stage().rows(sketch.space.small, tracks);

    let (cards, _) = cards.split_bottom(sketch.space.small);
    (
        cards.grid(CARDS_IN_A_ROW, Problem::ALL.len() / CARDS_IN_A_ROW, sketch.space.medium),
        [title, bar, purposes],
    )
}

pub fn draw(sketch: &mut Sketch, world: &World, at: Micros) {
    let (cards, steps) = layout(sketch);
    for (problem, card) in Problem::ALL.into_iter().zip(cards.cells()) {
        draw_card(
            sketch,
            card,
            problem,
            world.spotlight == problem,
            (at % LOOP) as f32 / SECOND as f32,
        );
    }
    draw_steps(sketch, steps);
}

fn draw_card(sketch: &mut Sketch, card: Area, problem: Problem, is_chosen: bool, seconds: f32) {
    let title = problem.profile().title;
    let colour = hue(problem as usize);
    sketch.hit_area(card, problem_subject(problem), title);
    let ground = Style::filled(Token::Card);
    let style =
        if is_chosen { ground.outlined(colour, THICK) } else { ground.outlined(Token::Line, THIN) };
    sketch.rect(card, CARD_CORNER * sketch.em, style);

    let inside = card.inset(sketch.space.small + THICK);
    let [room, name] = inside.rows(sketch.space.small, [Track::rest(), sketch.lines(1)]);
    let scale = (card.w / (TITLE_WIDTH * sketch.em)).min(TITLE_SCALE);
    sketch.label(Text::name(title).scaled(scale).shrinking(), Place::inside(card.in_row(name)));
    let stage = room.flattened_to(room.w / MOTIF_SHAPE.start).narrowed_to(room.h * MOTIF_SHAPE.end);
    let motif = match problem {
        Problem::Shortener => shortener,
        Problem::Feed => feed,
        Problem::Chat => chat,
        Problem::Notifications => notifications,
        Problem::Photos => photos,
        Problem::Tickets => tickets,
        Problem::Payments => payments,
        Problem::Rides => rides,
        Problem::Video => video,
    };
    motif(sketch, stage, seconds, colour);
}

/// The steps along the 45 minutes, each as wide as its share of them.
fn draw_steps(sketch: &mut Sketch, [title, bar, purposes]: [Area; 3]) {
    const STEPS: [(Step, &str); 5] = [
        (Step::Ask, "the scope"),
        (Step::Estimate, "the load"),
        (Step::Decide, "API, keys, deep dive"),
        (Step::Build, "a design that runs"),
        (Step::Break, "predict, then watch"),
    ];
    sketch
        .label(Text::name("45 minutes, five steps, one report").optional(), Place::left_in(title));
    let parts = bar.columns(
        sketch.space.tiny,
        STEPS.map(|(step, _)| Track::share(step.planned_minutes(versions::TODAY) as f32)),
    );
    for ((step, purpose), part) in STEPS.into_iter().zip(parts) {
        let text =
            Text::new(&format!("{}, {} min", step.title(), step.planned_minutes(versions::TODAY)))
                .or(step.title());
        sketch.labelled_bar(
            part,
            Look::Plain,
            if step == Step::Estimate { text.or("Est.") } else { text },
        );
        sketch.label(Text::soft(purpose).optional(), Place::inside(part.in_row(purposes)));
    }
}

/// A rounded strip with a stroke that suggests a line of text.
fn text_strip(sketch: &mut Sketch, area: Area, colour: Token) {
    sketch.rect(area, 0.3 * area.h, Look::Tinted(colour).style());
    let line = area.padded(area.h / 2.0, 0.0);
    if area.h > CORNER_PX && !line.is_empty() {
        sketch.line(
            line.left_middle(),
            line.right_middle(),
            Style::line(faded(colour), (0.16 * area.h).min(THICK)),
        );
    }
}

/// Four users click a short link, which points to a long one.
fn shortener(sketch: &mut Sketch, stage: Area, seconds: f32, colour: Token) {
    let long = sub_area(stage, 0.0..1.0, 0.02..0.22);
    let short = sub_area(stage, 0.36..0.64, 0.42..0.62);
    text_strip(sketch, long, colour);
    sketch.arrow(short.top_middle(), long.bottom_middle(), Style::line(colour, MEDIUM));
    for user in 0..4 {
        let home = stage.point(0.11 + 0.26 * user as f32, 0.9);
        let from = home.up(0.12 * stage.h);
        sketch.line(from, short.middle(), Style::line(WIRE, HAIRLINE));
        sketch.person(home, 0.2 * stage.h, Token::Soft);
        let progress = (0.7 * seconds + 0.37 * user as f32).fract();
        sketch.circle(from.along(short.middle(), progress), 0.035 * stage.h, Style::filled(colour));
    }
    sketch.rect(short, 0.3 * short.h, Style::filled(colour));
    sketch.label(
        Text::name("x7Kq").small().ink(colour.text_on()).optional(),
        Place::inside(short.inset(1.0)),
    );
}

/// An author's posts travel into the feeds of three followers.
fn feed(sketch: &mut Sketch, stage: Area, seconds: f32, colour: Token) {
    let author = stage.point(0.08, 0.5);
    sketch.person(author, 0.26 * stage.h, colour);
    for follower in 0..3 {
        let row = sub_area(stage, 0.46..1.0, 0.0..1.0).row(follower, 3).inset(0.035 * stage.h);
        let route = Path::at(stage.point(0.19, 0.5)).sweep_to(row.left_middle());
        sketch.wire(&route);
        let progress = 0.6 * seconds + 0.12 * (2 - follower) as f32;
        sketch.circle(route.point_at(progress.fract()), 0.04 * stage.h, Style::filled(colour));
        sketch.rect(row, CORNER_PX, Look::Plain.style());
        for post in 0..=(progress as usize + follower) % 4 {
            let look = if post == 0 { Look::Solid(colour) } else { Look::Tinted(colour) };
            sketch.rect(
                row.inset(2.0).column(post, 4).inset(0.02 * stage.h),
                CORNER_PX / 2.0,
                look.style(),
            );
        }
    }
}

/// Messages between two people scroll upwards.
fn chat(sketch: &mut Sketch, stage: Area, seconds: f32, colour: Token) {
    const ROWS: usize = 4;
    const MESSAGES_A_SECOND: f32 = 0.8;
    sketch.person(stage.point(0.07, 0.86), 0.24 * stage.h, Token::Soft);
    sketch.person(stage.point(0.93, 0.86), 0.24 * stage.h, colour);
    let sent = (MESSAGES_A_SECOND * seconds) as usize;
    let slide = ease(3.0 * (MESSAGES_A_SECOND * seconds).fract());
    for row in 0..=ROWS {
        let top = ((row as f32 - slide) / ROWS as f32).max(0.0);
        let bottom = ((row as f32 + 0.8 - slide) / ROWS as f32).min(1.0);
        // Each message has one of four widths, and keeps it while it scrolls.
        let width = 0.3 + 0.07 * ((sent + row) * 7 % 4) as f32;
        let is_own = (sent + row).is_multiple_of(2);
        let (span, ink) =
            if is_own { (0.81 - width..0.81, colour) } else { (0.19..0.19 + width, Token::Soft) };
        if bottom > top {
            text_strip(sketch, sub_area(stage, span, top..bottom), ink);
        }
    }
}

/// A server sends to four phones, on each of which a banner then appears.
fn notifications(sketch: &mut Sketch, stage: Area, seconds: f32, colour: Token) {
    let server = sub_area(stage, 0.38..0.62, 0.0..0.3);
    for phone in 0..4 {
        let body = sub_area(stage, 0.0..1.0, 0.56..1.0).column(phone, 4);
        let body = body.narrowed_to((0.6 * body.h).min(0.8 * body.w));
        let route = Path::at(server.bottom_middle()).sweep_upright_to(body.top_middle());
        sketch.wire(&route);
        sketch.rect(body, 0.2 * body.w, Look::Plain.style());
        // The notification travels in the first half of a cycle, and is shown in the second.
        let progress = 2.0 * (0.45 * seconds + 0.31 * phone as f32).fract();
        if progress < 1.0 {
            sketch.circle(route.point_at(progress), 0.04 * stage.h, Style::filled(colour));
        } else {
            let banner = sub_area(body, 0.14..0.86, 0.14..0.38);
            sketch.rect(banner, CORNER_PX / 2.0, Style::filled(colour));
        }
    }
    sketch.server(server, Look::Tinted(colour));
}

/// A gallery fills with six pictures, one after the other.
fn photos(sketch: &mut Sketch, stage: Area, seconds: f32, colour: Token) {
    let filled = (3.0 + 0.9 * seconds) % 7.0;
    for photo in 0..6 {
        let place = stage.row(photo / 3, 2).column(photo % 3, 3).inset(0.035 * stage.h);
        let size = ease(2.0 * (filled - photo as f32));
        if size < 1.0 {
            sketch.rect(place, CORNER_PX, Look::Ghost(Token::Line).style());
        }
        if size > 0.0 {
            let frame = place.scaled(size);
            sketch.rect(frame, CORNER_PX, Style::filled(tint(colour)).outlined(colour, THIN));
            let peak = lerp(0.3, 0.5, (photo % 3) as f32 / 2.0);
            let hills = [(0.08, 0.9), (peak, 0.42), (0.62, 0.72), (0.74, 0.6), (0.92, 0.9)];
            sketch.path(&Path::in_area(frame, &hills).close(), Style::filled(colour));
            sketch.circle(
                frame.point(0.75, 0.25),
                0.09 * frame.shorter_side(),
                Style::filled(Token::Gold),
            );
        }
    }
}

/// The seats of a hall are sold in a scattered order.
fn tickets(sketch: &mut Sketch, stage: Area, seconds: f32, colour: Token) {
    const COLUMNS: usize = 7;
    const SEATS: usize = 4 * COLUMNS;
    sketch.rect(sub_area(stage, 0.2..0.8, 0.0..0.1), CORNER_PX, Look::Plain.style());
    let sold = (9 + (3.0 * seconds) as usize) % (SEATS + 4);
    for seat in 0..SEATS {
        let place = sub_area(stage, 0.0..1.0, 0.2..1.0)
            .row(seat / COLUMNS, 4)
            .column(seat % COLUMNS, COLUMNS);
        // 11 and the number of seats have no common factor, so every seat has a turn of its own.
        let look = if seat * 11 % SEATS < sold { Look::Solid(colour) } else { Look::Plain };
        sketch.rect(place.inset(0.13 * place.shorter_side()), 0.2 * place.h, look.style());
    }
}

pub fn draw_credit_card(sketch: &mut Sketch, card: Area, colour: Token) {
    sketch.rect(card, CORNER_PX, Look::Tinted(colour).style());
    sketch.rect(sub_area(card, 0.0..1.0, 0.22..0.42), 0.0, Style::filled(colour));
    sketch.rect(sub_area(card, 0.1..0.28, 0.58..0.82), CORNER_PX / 2.0, Style::filled(Token::Gold));
}

pub fn draw_bank(sketch: &mut Sketch, bank: Area, colour: Token) {
    sketch.path(
        &Path::in_area(bank, &[(0.0, 0.3), (0.5, 0.0), (1.0, 0.3)]).close(),
        Style::filled(colour),
    );
    for pillar in [1, 3, 5] {
        sketch.rect(
            sub_area(bank, 0.0..1.0, 0.36..0.84).column(pillar, 7),
            0.0,
            Look::Tinted(colour).style(),
        );
    }
    sketch.rect(sub_area(bank, 0.0..1.0, 0.9..1.0), 0.0, Style::filled(colour));
}

/// A coin travels from a card to a bank.
fn payments(sketch: &mut Sketch, stage: Area, seconds: f32, colour: Token) {
    draw_credit_card(sketch, sub_area(stage, 0.0..0.34, 0.36..0.72), colour);
    draw_bank(sketch, sub_area(stage, 0.62..1.0, 0.15..0.85), colour);
    let coin = stage.point(lerp(0.39, 0.61, (0.7 * seconds).fract()), 0.54);
    sketch.circle(coin, 0.06 * stage.h, Style::filled(Token::Gold));
}

/// A car drives through city blocks to a rider.
fn rides(sketch: &mut Sketch, stage: Area, seconds: f32, colour: Token) {
    for block in 0..12 {
        let place = stage.row(block / 4, 3).column(block % 4, 4).inset(0.05 * stage.h);
        sketch.rect(place, CORNER_PX / 2.0, Style::filled(Token::Wash));
    }
    let upper = 1.0 / 3.0;
    let lower = 2.0 / 3.0;
    let route = Path::in_area(stage, &[(0.05, lower), (0.5, lower), (0.5, upper), (0.78, upper)]);
    sketch.path(&route, Style::line(colour, MEDIUM));
    sketch.person(stage.point(0.9, upper), 0.28 * stage.h, Token::Soft);
    let car = Area::around(route.point_at((0.3 * seconds).fract()), 0.2 * stage.h, 0.13 * stage.h);
    sketch.rect(car, CORNER_PX, Style::filled(colour));
}

/// A player whose segments load one by one.
fn video(sketch: &mut Sketch, stage: Area, seconds: f32, colour: Token) {
    const SEGMENTS: usize = 8;
    let screen = sub_area(stage, 0.0..1.0, 0.0..0.78);
    sketch.rect(screen, CORNER_PX, Look::Tinted(colour).style());
    sketch.path(
        &Path::in_area(screen, &[(0.4, 0.27), (0.64, 0.5), (0.4, 0.73)]).close(),
        Style::filled(colour),
    );
    for segment in 0..SEGMENTS {
        let look = if segment <= (1.5 * seconds) as usize % SEGMENTS {
            Look::Solid(colour)
        } else {
            Look::Plain
        };
        let place = sub_area(stage, 0.0..1.0, 0.85..1.0).column(segment, SEGMENTS);
        sketch.rect(place.inset(0.015 * stage.h), CORNER_PX / 2.0, look.style());
    }
}
