//! A stranger tries the keys before A's. Each is a ticket, which turns into a page if it is taken.

use super::Context;
use super::parts::{COLOUR_OF_A, draw_photo, draw_ticket};
use crate::site::Space;
use crate::subjects::SQUARE;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CELL_CORNER, THIN};
use sketch::{Look, Place, Sketch, Style, Text, Track};

const SIDE: usize = 10;

pub fn draw(sketch: &mut Sketch, context: &Context, space: &Space) {
    let [wall, foot] = context.stage.rows(sketch.space.large, [Track::share(4.6), Track::rest()]);
    sketch.hit_area(wall, SQUARE, "A square of keys");
    let cells = wall.grid(SIDE, SIDE, sketch.space.small + THIN);
    for (cell, (_, is_found)) in cells.cells().zip(&space.guesses) {
        if *is_found {
            draw_photo(sketch, cell, Token::Red);
            sketch.rect(cell, CELL_CORNER * sketch.em, Style::line(Token::Red, THIN));
        } else {
            draw_ticket(sketch, cell.scaled(0.8), Look::Down, "");
        }
    }

    let [stranger, tickets] =
        foot.columns(sketch.space.medium, [Track::fixed(foot.h), Track::rest()]);
    sketch.person(stranger.middle(), stranger.h, Token::Ink);
    let [words, tickets] = tickets.rows(sketch.space.small, [sketch.lines(1), Track::rest()]);
    sketch.label(Text::new("A stranger counts down from A’s key:"), Place::left_in(words));
    let tickets = tickets.grid(3, 1, sketch.space.medium);
    let key = space.centre.key.text();
    draw_ticket(sketch, tickets.cell(0), Look::Solid(COLOUR_OF_A), key);
    for (ticket, (number, is_found)) in tickets.cells().skip(1).zip(&space.guesses) {
        let guess = context.site.service.design.alphabet.encode((*number).into(), key.len());
        draw_ticket(
            sketch,
            ticket,
            if *is_found { Look::Tinted(Token::Red) } else { Look::Down },
            &guess,
        );
    }

    let words = format!(
        "{} guessed keys open {} of other people.",
        space.guesses.len(),
        count(space.found(), "page")
    );
    // The note points at the first hit in the top row.
    let first_hit = space.guesses.iter().take(SIDE).position(|(_, is_found)| *is_found);
    context.note(sketch, &words, first_hit.map(|index| cells.cell(index).top_middle()));
}
