//! Draws the users. On the map, a named user is a figure beside the last response, and a traffic
//! spike is a fan of figures below each city. In the close-up, a named user is a browser window.

use super::{FILE_ASPECT, Framing, Node, Stage, crowd_size, draw_file, region_colour, time_left};
use crate::model::Entry;
use crate::settings::Action;
use crate::site::{self, Content, NAMED_USERS, REGIONS};
use crate::world::Outcome;
use draw::scene::Token;
use explainer::words::milliseconds;
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, HAIRLINE, LINE_HEIGHT, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Place, Sketch, Style, Text, WIRE, tint};

/// How many people are in each row of a crowd.
const CROWD_ROWS: [u8; 6] = [4, 6, 7, 8, 12, 13];
/// The angle that a crowd takes up, in turns.
const FAN: f32 = 0.27;

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    let visitors = crowd_size(stage.world) as usize / REGIONS.len();
    for user in (0..NAMED_USERS).filter(|user| stage.layout.shows(Node::User(*user))) {
        let node = Node::User(user);
        let region = site::home_of(user);
        let area = stage.layout.user(user, region);
        sketch.hit_area(area, node.subject(), &node.name());
        if stage.layout.framing == Framing::CloseUp {
            draw_browser(sketch, stage, area, user);
        } else if visitors == 0 {
            draw_person(sketch, stage, area, user);
        } else if user.is_multiple_of(2) {
            // A region has two named users, and the crowd takes the place of both.
            draw_crowd(sketch, stage, region, visitors);
        }
        let handle = area.row(0, 3);
        sketch.action_button(
            handle,
            &format!("Ask as {}", site::user_name(user)),
            &Action::Get(user + 1),
        );
    }
}

fn draw_crowd(sketch: &mut Sketch, stage: &Stage, region: u32, mut visitors: usize) {
    let place = stage.layout.region(region);
    let city = place.edge.bottom_middle();
    let steps = if visitors > 25 { 8.0 } else { 6.0 };
    let step = (place.ground.bottom() - city.y).min(0.7 * place.ground.w) / steps;
    let colour = region_colour(region);
    for (row, seats) in (2u8..).zip(CROWD_ROWS) {
        for seat in (0..seats).take(visitors) {
            let turn = 0.5 + FAN * ((f32::from(seat) + 0.5) / f32::from(seats) - 0.5);
            let at = city.on_circle((f32::from(row) + 0.5) * step, turn);
            sketch.line(city, at, Style::line(tint(colour), HAIRLINE));
            sketch.person(at, step, colour);
        }
        visitors = visitors.saturating_sub(seats.into());
    }
}

fn draw_person(sketch: &mut Sketch, stage: &Stage, area: Area, user: u32) {
    let colour = region_colour(site::home_of(user));
    let outcome = stage
        .world
        .trips
        .iter()
        .rfind(|trip| trip.visit.user == user)
        .and_then(|trip| trip.outcome);
    let (letter, figure, answer) = if stage.layout.framing == Framing::Shelves {
        let (letter, rest) =
            area.narrowed_to(area.w.min(sketch.em + 2.0 * area.h)).split_left(sketch.em);
        (letter, rest.column(0, 2), rest.column(1, 2))
    } else {
        let column = if outcome.is_some() { area.column(0, 2) } else { area };
        let (figure, letter) = column.split_bottom(sketch.em);
        (letter, figure, area.column(1, 2))
    };
    sketch.label(Text::name(site::user_name(user)).small().ink(colour), Place::at(letter.middle()));
    sketch.person(figure.middle(), 0.9 * figure.h.min(answer.w), colour);
    if let Some(outcome) = outcome {
        let is_fresh = true;
        draw_answer(sketch, stage, answer, outcome, is_fresh);
    }
}

/// The file that a user has got, or the status of the error. A wrong file has a badge.
fn draw_answer(sketch: &mut Sketch, stage: &Stage, area: Area, outcome: Outcome, is_fresh: bool) {
    match outcome.content {
        Some(content) => draw_file(sketch, area, &stage.world.settings, content, is_fresh),
        None => sketch.label(
            Text::name(&outcome.status.to_string()).ink(Token::Red),
            Place::at(area.middle()),
        ),
    }
    if outcome.is_wrong {
        sketch.failure_badge(
            area.fitted(FILE_ASPECT).top_right().up(THICK),
            BADGE_RADIUS * sketch.em,
        );
    }
}

/// A window with the last answer, its wait, and the time left to the browser's copy.
fn draw_browser(sketch: &mut Sketch, stage: &Stage, area: Area, user: u32) {
    let world = stage.world;
    let trip = world.trips.iter().rfind(|trip| trip.visit.user == user && trip.outcome.is_some());
    let Some((trip, outcome)) = trip.and_then(|trip| Some((trip, trip.outcome?))) else {
        let figure = area.row(0, 2).moved(0.0, sketch.space.medium);
        sketch.person(figure.middle(), figure.h, Token::Green);
        return sketch.label(Text::name(&Node::User(user).name()).small(), Place::below(figure));
    };

    let (ink, width) = if outcome.is_wrong { (Token::Red, THICK) } else { (Token::Soft, THIN) };
    let (bar, page) = area.split_top(PILL_HEIGHT * sketch.em + sketch.space.small);
    let (face, title) = bar.split_left(bar.h + sketch.space.small);
    sketch.rect(area, CARD_CORNER * sketch.em, Style::filled(Token::Card).outlined(ink, width));
    sketch.line(bar.bottom_left(), bar.bottom_right(), Style::line(WIRE, HAIRLINE));
    sketch.person(face.middle(), sketch.em, Token::Green);
    sketch.label(
        Text::name(&format!("{}’s browser", site::user_name(user))).small(),
        Place::left_in(title),
    );

    let is_shown = |entry: &&Entry| Some(Content::of(&entry.response)) == outcome.content;
    let copy = world.cache(Node::User(user)).and_then(|cache| cache.entries().find(is_shown));
    let (share, left) = copy.map_or((1.0, "not kept".into()), |entry| time_left(entry, stage.at));
    let (file, words) = page.split_left(0.42 * page.w);
    draw_answer(sketch, stage, file.inset(LINE_HEIGHT * sketch.em / 2.0), outcome, share > 0.0);
    let wait = milliseconds(outcome.at.saturating_sub(trip.visit.began));
    sketch.label(
        Text::new(&format!("took {wait}")).or(&wait).small().over(Text::soft(&left)),
        Place::left_in(words),
    );
}
