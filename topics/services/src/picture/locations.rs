//! Draws nginx's `location` blocks as a column of signposts, in the order of their file. A client
//! on the left sends a request to one of them, and each has its `proxy_pass` target on the right.
//! The chosen block is solid blue, and other blocks that match are tinted.

use super::{Frame, Note, handle, share_left, traffic};
use crate::actions::get;
use crate::model::routing::Outcome;
use crate::subjects::{SubjectKind, nth};
use crate::world::locations::{Locations, sample_path};
use draw::scene::Token;
use sketch::sizes::{ICON, THICK};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, Track};

const LEAST_ROW: Em = Em(1.8);
const MAX_ROW_HEIGHT: Em = Em(5.0);
const SIGNPOST: [(f32, f32); 5] = [(0.0, 0.0), (0.88, 0.0), (1.0, 0.5), (0.88, 1.0), (0.0, 1.0)];
const MATCHING: Look = Look::Tinted(Token::Blue);
const CHOSEN: Look = Look::Solid(Token::Blue);

pub fn draw(sketch: &mut Sketch, frame: Frame, locations: &Locations) -> Note {
    let [head, body] = frame.area.rows(sketch.space.small, [sketch.lines(1), Track::rest()]);
    let [entry, _, blocks, racks, targets] =
        body.columns(sketch.space.small, [0.9, 1.7, 3.2, 0.9, 3.0].map(Track::share));
    sketch.label(Text::soft("proxy_pass"), Place::left_in(targets.in_row(head)));
    sketch.person(entry.middle(), entry.w, Token::Blue);

    // If not all blocks fit, those around the chosen one are shown.
    let all = locations.blocks.len();
    let shown = ((body.h / (LEAST_ROW * sketch.em)) as usize).max(1).min(all);
    let first = locations.chosen().unwrap_or(0).saturating_sub(shown / 2).min(all - shown);
    let body = body.top_part(body.h.min(MAX_ROW_HEIGHT * sketch.em * shown as f32));
    for (index, row) in (first..).zip(body.grid(1, shown, sketch.space.medium).cells()) {
        let block = &locations.blocks[index];
        let card = blocks.in_row(row).flattened_to(1.4 * (ICON * sketch.em));
        let chosen =
            if locations.chosen() == Some(index) { locations.lookup.as_ref() } else { None };
        let is_passed =
            chosen.is_some_and(|lookup| matches!(lookup.routed, Some((_, Outcome::Passed(_)))));
        let look = match &locations.lookup {
            Some(_) if chosen.is_some() => CHOSEN,
            Some(lookup) if lookup.matches[index] => MATCHING,
            _ => Look::Plain,
        };
        let route = traffic::sweep(entry.right_middle(), card.left_middle());
        traffic::draw_lane(sketch, &route, chosen.map(|_| Token::Blue));
        if let Some(lookup) = chosen {
            if matches!(lookup.routed, Some((_, Outcome::Redirected))) {
                draw_redirect(sketch, card, entry);
            }
            let progress = 1.0 - share_left(lookup.at + traffic::FLIGHT, frame.at, traffic::FLIGHT);
            traffic::draw_dot(sketch, route.point_at(0.9 * progress), Token::Blue);
        }
        sketch.hit_area(
            card,
            nth(SubjectKind::Location, index),
            &format!("Location {}", block.heading()),
        );
        sketch.path(&Path::in_area(card, &SIGNPOST).close(), look.style());
        write_clipped(sketch, card.padded(sketch.space.medium, 0.0), look.text(), &block.heading());
        if let Some(address) = &block.proxy_pass {
            sketch.server(
                racks.in_row(row).fitted(1.0),
                if is_passed { CHOSEN } else { Look::Plain },
            );
            write_clipped(
                sketch,
                targets.in_row(row),
                if is_passed { Token::Blue } else { Token::Soft },
                address,
            );
        }
        if let Some(path) = sample_path(block) {
            handle(sketch, card, &get(index, &path));
        }
    }

    let heading = if shown < all {
        format!("{}–{} of {all}", first + 1, first + shown)
    } else {
        "location".into()
    };
    sketch.label(Text::soft(&heading), Place::inside(blocks.in_row(head)));
    let sentence = locations.lookup.as_ref().map(|lookup| lookup.sentence(&locations.blocks));
    (sentence.unwrap_or("For each request, nginx chooses a single block.".into()), None)
}

/// An arrow from a block back to the client.
fn draw_redirect(sketch: &mut Sketch, card: Area, client: Area) {
    let from = card.point(0.0, 0.1);
    let to = client.middle().up(0.6 * client.w);
    let bend = client.in_row(card).top_middle();
    sketch.arrow_along(&Path::at(from).curve_to(bend, bend, to), Style::line(Token::Orange, THICK));
    sketch.label(Text::name("ask again").ink(Token::Orange).optional(), Place::above(bend));
}

fn write_clipped(sketch: &mut Sketch, room: Area, ink: Token, words: &str) {
    let text = Text::new(&explainer::words::shortened(words, 80)).small().ink(ink);
    sketch.label(sketch.clipped(text, room.w), Place::left_in(room));
}
