//! Draws the table of ballots: a column for each of the latest ballots, and a row for each
//! acceptor.
//!
//! In a cell, a disc is a promise, with the value that it reported, and a tile is a vote. Both are
//! only outlines if the acceptor has since lost its disk. A broken promise is marked in red.

use super::shapes::{draw_cell_background, draw_disc, draw_value_tile};
use super::{Layout, TableNote, notes};
use crate::model::{AcceptorId, Ballot, Rule};
use crate::names;
use crate::subjects::ballot_subject;
use crate::world::{BallotHistory, World};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, THICK};
use sketch::{Area, Look, Place, Sketch, Style, Text};

const MIN_COLUMNS: usize = 2;
const MAX_COLUMNS: usize = 4;

/// An acceptor has voted in a ballot below one that it had promised.
pub struct BrokenPromise {
    pub acceptor: AcceptorId,
    pub promised: Ballot,
    pub voted: Ballot,
}

impl BrokenPromise {
    /// The one with the vote in the lowest ballot, if there is any.
    pub fn first(world: &World) -> Option<BrokenPromise> {
        if world.config().obeys(Rule::KeepPromises) {
            return None;
        }
        world.ballots.iter().find_map(|voted| {
            let acceptor = voted.late_voters.first()?;
            let promised = world.ballots.iter().find(|higher| {
                higher.ballot > voted.ballot && higher.promised.contains(acceptor)
            })?;
            Some(BrokenPromise { acceptor, promised: promised.ballot, voted: voted.ballot })
        })
    }
}

pub fn draw(sketch: &mut Sketch, world: &World, layout: &Layout) -> Option<TableNote> {
    let first_shown = world.ballots.len().saturating_sub(MAX_COLUMNS);
    let shown = world.ballots.get(first_shown..)?;
    let columns = layout.table.grid(shown.len().max(MIN_COLUMNS), 1, 0.0);
    let mut last_title = Area::default();
    for (history, column) in shown.iter().zip(columns.cells()) {
        last_title = draw_column(sketch, world, layout, column, history);
    }

    let column_of = |ballot| {
        let index = shown.iter().position(|history| history.ballot == ballot)?;
        Some(columns.cell(index))
    };
    if let Some(broken) = BrokenPromise::first(world)
        && let Some(promise_column) = column_of(broken.promised)
        && let Some(vote_column) = column_of(broken.voted)
    {
        let (promise, _) = disc_and_tile(sketch, layout.cell(promise_column, broken.acceptor));
        let (_, vote) = disc_and_tile(sketch, layout.cell(vote_column, broken.acceptor));
        mark_broken_promise(sketch, promise, vote);
    }

    Some(TableNote { text: notes::remark(world)?.text, target: last_title.top_middle() })
}

/// Returns the area of the column's title.
fn draw_column(
    sketch: &mut Sketch,
    world: &World,
    layout: &Layout,
    column: Area,
    history: &BallotHistory,
) -> Area {
    let ballot = history.ballot;
    let name = format!("ballot {ballot}");
    let colour = names::ballot_colour(&world.config(), ballot);
    let title = column.in_row(layout.header).inset(sketch.space.tiny);
    sketch.hit_area(column.inset(sketch.space.small), ballot_subject(ballot), &name);
    sketch.pill(title, Look::Tinted(colour), Text::new(&name).or(&ballot.to_string()));

    for acceptor in 0..world.config().acceptors {
        draw_cell(sketch, world, layout.cell(column, acceptor), history, acceptor);
    }

    if world.has_ballot_chosen(ballot) {
        let colour = if world.system.conflict().is_some() { Token::Red } else { Token::Ink };
        sketch.pill(title.in_row(layout.footer), Look::Solid(colour), Text::new("chosen").or("✓"));
    }
    title
}

fn draw_cell(
    sketch: &mut Sketch,
    world: &World,
    cell: Area,
    history: &BallotHistory,
    acceptor: AcceptorId,
) {
    draw_cell_background(sketch, cell);
    let (disc, tile) = disc_and_tile(sketch, cell);

    if history.promised.contains(acceptor) {
        let colour = names::ballot_colour(&world.config(), history.ballot);
        let is_forgotten = history.forgotten_by.contains(acceptor);
        let look = if is_forgotten { Look::Ghost(colour) } else { Look::Tinted(colour) };
        let reported_vote = history.reported_votes.get(usize::from(acceptor)).copied().flatten();
        let reported_value = reported_vote.map(|vote| names::value(vote.value));
        draw_disc(sketch, disc, look, reported_value.as_deref());
    }

    let has_refused =
        history.refused_accept.contains(acceptor) || history.refused_prepare.contains(acceptor);
    if let Some(tally) = world.system.tally(0, history.ballot)
        && tally.voters.contains(acceptor)
    {
        let look = if history.lost_votes.contains(acceptor) { Look::Ghost } else { Look::Solid };
        draw_value_tile(sketch, tile, look, tally.vote.value);
    } else if has_refused {
        sketch.label(Text::soft("no"), Place::at(tile.middle()));
    }
}

/// The squares in a cell for the promise's disc and the vote's tile.
fn disc_and_tile(sketch: &Sketch, cell: Area) -> (Area, Area) {
    let halves = cell.inset(sketch.space.small).packed(2, 1.0, 0.0);
    let disc = halves.cell(0).fitted(1.0).scaled(0.7);
    let tile = halves.cell(1).fitted(1.0).scaled(0.85);
    (disc, tile)
}

/// Outlines a promise and the later vote that broke it, with an arrow from one to the other.
fn mark_broken_promise(sketch: &mut Sketch, promise: Area, vote: Area) {
    let style = Style::line(Token::Red, THICK);
    let promise = promise.grown(THICK);
    let vote = vote.grown(THICK);
    sketch.circle(promise.middle(), promise.w / 2.0, style);
    sketch.rect(vote, CARD_CORNER * sketch.em, style);
    sketch.arrow(promise.left_middle(), vote.right_middle(), style);
}
