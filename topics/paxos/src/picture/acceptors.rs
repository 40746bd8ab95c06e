//! Each acceptor's disk with its vote and its promise, and an outline round each proposer's
//! majority.

use super::layout::{Flow, Layout, RIM};
use super::proposers::Bid;
use crate::model::plain::wish_of;
use crate::model::{Group, Value, Vote};
use crate::world::World;
use crate::{names, subjects};
use draw::scene::Token;
use sketch::sizes::{LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, tint};

/// Captions move this share of the way to the middle, away from the walls.
const CAPTION_PULL: f32 = 0.3;
const WIDTH_FOR_TWO_CAPTIONS: Em = Em(10.0);
const LID_MARGINS: Em = Em(2.0);
const LID: Em = Em(1.6);
const SMALLEST_SIGN: Em = Em(2.0);
const LARGEST_SIGN: Em = Em(4.2);

pub fn draw(sketch: &mut Sketch, world: &World, layout: &Layout) {
    let config = world.config();
    let has_table = layout.flow == Flow::BesideTable;
    for proposer in (0..config.proposers).filter(|_| !has_table) {
        draw_majority(sketch, world, layout, proposer);
    }
    for index in 0..config.acceptors {
        let disk = layout.disk(index);
        sketch.hit_area(
            disk,
            names::acceptor_subject(index),
            &subjects::acceptor_title(world, index),
        );
        if has_table {
            let look = if world.is_silent(index) { Look::Down } else { Look::Plain };
            sketch.database(
                disk.left_part(disk.w - sketch.space.medium).flattened_to(disk.w + sketch.em),
                look,
                &names::acceptor(index),
            );
        } else {
            if (0..config.proposers)
                .filter(|it| majority(world, &Bid::of(world, *it)).has(index))
                .count()
                > 1
            {
                sketch.rect(
                    disk.grown(RIM * sketch.em - sketch.space.tiny),
                    sketch.em,
                    Style::filled(tint(Token::Green)),
                );
            }
            let inside = draw_disk(sketch, world, disk, index);
            draw_contents(sketch, world, inside, index);
        }
    }
}

/// The voters that have made a proposer win, or else its quorum of promises.
fn majority(world: &World, bid: &Bid) -> Group {
    match bid.promised.size() >= world.config().promise_quorum() {
        _ if bid.is_won => bid.voters,
        true if world.rounds.last().is_none_or(|latest| latest.ballot == bid.ballot) => {
            bid.promised
        }
        _ => Group::default(),
    }
}

fn draw_majority(sketch: &mut Sketch, world: &World, layout: &Layout, proposer: u8) {
    let bid = Bid::of(world, proposer);
    let group = majority(world, &bid);
    let Some(last) = group.members().last() else { return };
    let colour = names::proposer_colour(proposer);
    let rim = RIM * sketch.em;
    // Each outline leans towards its proposer, so that two never coincide.
    let lean = if proposer == 1 { sketch.space.small } else { -sketch.space.small };
    for start in group.members().filter(|member| *member == 0 || !group.has(member - 1)) {
        let end = (start..last).find(|member| !group.has(member + 1)).unwrap_or(last);
        let set = layout.disk(start).union(layout.disk(end)).grown(rim);
        let set = if layout.flow == Flow::Down {
            set.moved(0.0, lean)
        } else {
            set.union(set.moved(2.0 * lean, 0.0))
        };
        sketch.rect(set, 2.0 * rim, Style::filled(tint(colour)).outlined(colour, MEDIUM));
    }
    let is_beside_words = group.has(if proposer == 1 { world.config().acceptors - 1 } else { 0 });
    if is_beside_words && layout.flow == Flow::Across && world.config().proposers == 2 {
        let deed = match bid.value.filter(|_| bid.is_won) {
            Some(value) => format!("chose {}", names::value(value)),
            None if world.is_plain() => "was asked".into(),
            None => "has promised".into(),
        };
        let words = Text::name(&format!("this {} {deed}", names::quorum(&world.config())))
            .ink(colour)
            .optional();
        sketch.label(
            words,
            if proposer == 1 {
                Place::left_in(layout.verdicts.inset(rim))
            } else {
                Place::right_in(layout.titles.inset(sketch.em))
            },
        );
    }
}

/// Returns the room inside the disk.
fn draw_disk(sketch: &mut Sketch, world: &World, disk: Area, index: u8) -> Area {
    let (lid, body) = disk.split_top((LID * sketch.em).min(disk.h / 2.0));
    let mut style = Style::filled(Token::Card).outlined(Token::Soft, THIN);
    let mut name = Text::name(&names::acceptor(index));
    if world.is_silent(index) {
        style = Style::filled(Token::Wash).outlined(Token::Red, THIN).dashed();
        name = name.ink(Token::Red);
    }
    sketch.path(
        &Path::default().arc(lid, -0.25, 0.25).arc(disk.bottom_part(lid.h), 0.25, 0.75).close(),
        style,
    );
    sketch.path(
        &Path::default().arc(lid, 0.0, 1.0),
        Style { stroke: style.stroke, ..Style::filled(Token::Wash) },
    );
    sketch.label(name.small(), Place::at(lid.middle()).within(lid.w - LID_MARGINS * sketch.em));
    body.split_bottom(sketch.space.small).0.inset(sketch.space.small)
}

fn draw_contents(sketch: &mut Sketch, world: &World, inside: Area, index: u8) {
    let Some(acceptor) = world.system.acceptors.get(usize::from(index)) else { return };
    let (vote, signs) = match &world.sale {
        Some(sale) => {
            (sale.vote_of(index).map(|buyer| Vote { ballot: 0, value: wish_of(buyer) }), 1)
        }
        None => (acceptor.votes[0], 2),
    };
    if world.is_silent(index) && vote.is_none() {
        return sketch.label(
            Text::name(&subjects::acceptor_state(world, index))
                .or("down")
                .ink(Token::Red)
                .shrinking()
                .optional(),
            Place::inside(inside),
        );
    }
    let cells = inside.packed(signs, 1.0, 0.0);
    let is_wide = inside.w > WIDTH_FOR_TWO_CAPTIONS * sketch.em;
    let rank = (0..index).filter(|it| !world.is_silent(*it)).count();
    let mut place = |number: usize, words: &str| {
        let cell = cells.cell(number);
        let side = (LARGEST_SIGN * sketch.em).min(cell.w - 2.0 * sketch.space.small);
        let sign = Track::rest().at_least((SMALLEST_SIGN * sketch.em).min(cell.h)).at_most(side);
        let [sign, caption] =
            cell.rows(0.0, [sign, Track::fixed(LINE_HEIGHT * sketch.em).optional()]);
        if rank == (if is_wide { 0 } else { signs - 1 - number }) && !caption.is_empty() {
            sketch.label(
                Text::soft(words).optional(),
                Place::at(caption.middle().along(
                    Point { x: inside.middle().x, ..caption.middle() },
                    if is_wide { 0.0 } else { CAPTION_PULL },
                )),
            );
        }
        sign.fitted(1.0).scaled(0.9)
    };
    let tile = place(0, "vote");
    if signs == 2 {
        let seal = place(1, "promise");
        let colour = names::proposer_colour(world.config().owner(acceptor.promised));
        match acceptor.promised {
            0 => sketch.card(seal, seal.w / 2.0, Look::Ghost(Token::Soft)),
            ballot => {
                draw_sign(sketch, seal, seal.w / 2.0, Look::Solid(colour), &ballot.to_string())
            }
        }
    }
    match vote {
        Some(vote) => draw_tile(sketch, tile, Look::Solid, vote.value),
        None => sketch.card(tile, tile.w / 5.0, Look::Ghost(Token::Soft)),
    }
}

pub fn draw_tile(sketch: &mut Sketch, tile: Area, look: fn(Token) -> Look, value: Value) {
    draw_sign(sketch, tile, tile.w / 5.0, look(names::value_colour(value)), &names::value(value));
}

pub fn draw_sign(sketch: &mut Sketch, area: Area, corner: f32, look: Look, words: &str) {
    sketch.card(area, corner, look);
    sketch.label(
        Text::name(words).scaled(area.w / 2.0 / sketch.em).ink(look.text()),
        Place::at(area.middle()),
    );
}
