//! Draws the acceptors. Each is a disk that holds a tile for its vote and a disc for its promise.
//!
//! An outline in a proposer's colour surrounds the acceptors of its quorum, and an acceptor in two
//! quorums has a green background. Beside a table, the acceptors are only small icons.

use super::attempt::Attempt;
use super::layout::{Arrangement, DISK_MARGIN, Layout, OPPOSITE_PROPOSER};
use super::shapes::{draw_disc, draw_value_tile, tile_corner_radius};
use crate::model::plain::vote_for;
use crate::model::{AcceptorId, AcceptorSet, NO_BALLOT, ProposerId};
use crate::names;
use crate::subjects::{acceptor_state, acceptor_subject, acceptor_title};
use crate::world::World;
use draw::scene::Token;
use sketch::sizes::{LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, tint};

/// In a narrow disk, a caption moves this share of the way to the middle, away from the wall.
const CAPTION_PULL: f32 = 0.3;
const WIDTH_FOR_TWO_CAPTIONS: Em = Em(10.0);
/// The height of the ellipse on top of a disk.
const LID_HEIGHT: Em = Em(1.6);
const LID_MARGINS: Em = Em(2.0);
const MIN_SYMBOL_SIZE: Em = Em(2.0);
const MAX_SYMBOL_SIZE: Em = Em(4.2);

pub fn draw(sketch: &mut Sketch, world: &World, layout: &Layout) {
    let config = world.config();
    let has_table = layout.arrangement == Arrangement::BesideTable;
    if !has_table {
        for proposer in 0..config.proposers {
            draw_quorum(sketch, world, layout, proposer);
        }
    }

    for id in 0..config.acceptors {
        let disk = layout.disk(id);
        sketch.hit_area(disk, acceptor_subject(id), &acceptor_title(world, id));
        if has_table {
            draw_icon(sketch, world, disk, id);
            continue;
        }
        if is_in_two_quorums(world, id) {
            let background = disk.grown(DISK_MARGIN * sketch.em - sketch.space.tiny);
            sketch.rect(background, sketch.em, Style::filled(tint(Token::Green)));
        }
        let inside = draw_disk(sketch, world, disk, id);
        draw_contents(sketch, world, inside, id);
    }
}

/// The acceptors to outline for an attempt: its voters if it has won, or else its quorum of
/// promises until a higher ballot begins.
fn outlined_quorum(world: &World, attempt: &Attempt) -> AcceptorSet {
    if attempt.has_won {
        return attempt.voters;
    }
    let has_promises = attempt.promised.len() >= world.config().promise_quorum();
    let is_highest = world.ballots.last().is_none_or(|highest| highest.ballot == attempt.ballot);
    if has_promises && is_highest { attempt.promised } else { AcceptorSet::default() }
}

fn is_in_two_quorums(world: &World, acceptor: AcceptorId) -> bool {
    let quorums = (0..world.config().proposers)
        .map(|proposer| outlined_quorum(world, &Attempt::of(world, proposer)));
    quorums.filter(|quorum| quorum.contains(acceptor)).count() > 1
}

fn draw_quorum(sketch: &mut Sketch, world: &World, layout: &Layout, proposer: ProposerId) {
    let config = world.config();
    let attempt = Attempt::of(world, proposer);
    let quorum = outlined_quorum(world, &attempt);
    let Some(last) = quorum.iter().last() else { return };
    let colour = names::proposer_colour(proposer);
    let margin = DISK_MARGIN * sketch.em;
    let is_opposite = proposer == OPPOSITE_PROPOSER;

    // Each run of neighbouring members gets one outline. It is shifted towards its proposer, so
    // that the outlines of two proposers do not coincide.
    let shift = if is_opposite { sketch.space.small } else { -sketch.space.small };
    let run_starts = quorum.iter().filter(|member| *member == 0 || !quorum.contains(member - 1));
    for start in run_starts {
        let end = (start..last).find(|member| !quorum.contains(member + 1)).unwrap_or(last);
        let run = layout.disk(start).union(layout.disk(end)).grown(margin);
        let outline = if layout.arrangement == Arrangement::Vertical {
            run.moved(0.0, shift)
        } else {
            run.union(run.moved(2.0 * shift, 0.0))
        };
        sketch.rect(outline, 2.0 * margin, Style::filled(tint(colour)).outlined(colour, MEDIUM));
    }

    // The caption has a fixed place, beside the first or the last acceptor. It makes sense only if
    // that acceptor is inside the outline.
    let beside_caption = if is_opposite { config.acceptors - 1 } else { 0 };
    let has_room = layout.arrangement == Arrangement::Horizontal && config.proposers == 2;
    if has_room && quorum.contains(beside_caption) {
        let place = if is_opposite {
            Place::left_in(layout.footer.inset(margin))
        } else {
            Place::right_in(layout.header.inset(sketch.em))
        };
        sketch.label(Text::name(&quorum_caption(world, &attempt)).ink(colour).optional(), place);
    }
}

fn quorum_caption(world: &World, attempt: &Attempt) -> String {
    let quorum = names::quorum(&world.config());
    if attempt.has_won
        && let Some(value) = attempt.value
    {
        format!("this {quorum} chose {}", names::value(value))
    } else if world.is_plain_vote() {
        format!("this {quorum} was asked")
    } else {
        format!("this {quorum} has promised")
    }
}

/// The small form of an acceptor, at the start of its row in a table.
fn draw_icon(sketch: &mut Sketch, world: &World, disk: Area, id: AcceptorId) {
    let icon = disk.left_part(disk.w - sketch.space.medium).flattened_to(disk.w + sketch.em);
    let look = if world.is_acceptor_down(id) { Look::Down } else { Look::Plain };
    sketch.database(icon, look, &names::acceptor(id));
}

/// Draws a cylinder with the acceptor's name on its lid, and returns the room inside it.
fn draw_disk(sketch: &mut Sketch, world: &World, disk: Area, id: AcceptorId) -> Area {
    let mut style = Style::filled(Token::Card).outlined(Token::Soft, THIN);
    let mut name = Text::name(&names::acceptor(id));
    if world.is_acceptor_down(id) {
        style = Style::filled(Token::Wash).outlined(Token::Red, THIN).dashed();
        name = name.ink(Token::Red);
    }

    // Angles are in turns, clockwise from the top.
    let (lid, body) = disk.split_top((LID_HEIGHT * sketch.em).min(disk.h / 2.0));
    let base = disk.bottom_part(lid.h);
    let silhouette = Path::default().arc(lid, -0.25, 0.25).arc(base, 0.25, 0.75).close();
    sketch.path(&silhouette, style);
    let lid_style = Style { stroke: style.stroke, ..Style::filled(Token::Wash) };
    sketch.path(&Path::default().arc(lid, 0.0, 1.0), lid_style);
    sketch.label(name.small(), Place::at(lid.middle()).within(lid.w - LID_MARGINS * sketch.em));

    let (above_base, _) = body.split_bottom(sketch.space.small);
    above_base.inset(sketch.space.small)
}

/// Draws an acceptor's vote and promise inside its disk. In a plain vote, there is no promise.
fn draw_contents(sketch: &mut Sketch, world: &World, inside: Area, id: AcceptorId) {
    let Some(acceptor) = world.system.acceptors.get(usize::from(id)) else { return };
    let vote = match &world.sale {
        Some(sale) => sale.vote_of(id).map(vote_for),
        None => acceptor.votes[0],
    };
    if world.is_acceptor_down(id) && vote.is_none() {
        let state = Text::name(&acceptor_state(world, id)).or("down");
        sketch.label(state.ink(Token::Red).shrinking().optional(), Place::inside(inside));
        return;
    }

    // Each caption appears only once in the picture, normally on the first running acceptor. If
    // both do not fit there, "vote" moves to the second.
    let has_promise = !world.is_plain_vote();
    let running_before = (0..id).filter(|earlier| !world.is_acceptor_down(*earlier)).count();
    let vote_caption_at = if has_promise && !fits_two_captions(sketch, inside) { 1 } else { 0 };

    let cells = inside.packed(if has_promise { 2 } else { 1 }, 1.0, 0.0);
    let (vote_tile, caption) = symbol_and_caption(sketch, cells.cell(0));
    if running_before == vote_caption_at {
        draw_caption(sketch, "vote", caption, inside);
    }

    if has_promise {
        let (disc, caption) = symbol_and_caption(sketch, cells.cell(1));
        if running_before == 0 {
            draw_caption(sketch, "promise", caption, inside);
        }
        if acceptor.promised == NO_BALLOT {
            draw_disc(sketch, disc, Look::Ghost(Token::Soft), None);
        } else {
            let colour = names::ballot_colour(&world.config(), acceptor.promised);
            draw_disc(sketch, disc, Look::Solid(colour), Some(&acceptor.promised.to_string()));
        }
    }

    match vote {
        Some(vote) => draw_value_tile(sketch, vote_tile, Look::Solid, vote.value),
        None => sketch.card(vote_tile, tile_corner_radius(vote_tile), Look::Ghost(Token::Soft)),
    }
}

fn fits_two_captions(sketch: &Sketch, inside: Area) -> bool {
    inside.w > WIDTH_FOR_TWO_CAPTIONS * sketch.em
}

/// Divides a cell into a square for a tile or a disc, and a line below. The line is empty if the
/// cell is too low for both.
fn symbol_and_caption(sketch: &Sketch, cell: Area) -> (Area, Area) {
    let min_size = (MIN_SYMBOL_SIZE * sketch.em).min(cell.h);
    let max_size = (MAX_SYMBOL_SIZE * sketch.em).min(cell.w - 2.0 * sketch.space.small);
    let symbol_track = Track::rest().at_least(min_size).at_most(max_size);
    let caption_track = Track::fixed(LINE_HEIGHT * sketch.em).optional();
    let [symbol, caption] = cell.rows(0.0, [symbol_track, caption_track]);
    (symbol.fitted(1.0).scaled(0.9), caption)
}

fn draw_caption(sketch: &mut Sketch, caption: &str, line: Area, inside: Area) {
    if line.is_empty() {
        return;
    }
    let middle_of_disk = Point { x: inside.middle().x, ..line.middle() };
    let pull = if fits_two_captions(sketch, inside) { 0.0 } else { CAPTION_PULL };
    let position = line.middle().along(middle_of_disk, pull);
    sketch.label(Text::soft(caption).optional(), Place::at(position));
}
