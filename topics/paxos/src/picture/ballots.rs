//! The history: ballots against acceptors. In each cell, a dot is a promise and a tile is a vote.

use super::acceptors::{draw_sign, draw_tile};
use super::{Layout, Note, draw_ground, notes};
use crate::model::{Ballot, Rule};
use crate::names;
use crate::world::{Round, World};
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, THICK};
use sketch::{Area, Look, Place, Sketch, Style, Text};

const MOST_COLUMNS: usize = 4;

/// A broken promise: an acceptor has voted in a ballot below one that it had promised.
pub struct Breach {
    pub acceptor: u8,
    pub promised: Ballot,
    pub voted: Ballot,
}

impl Breach {
    pub fn first(world: &World) -> Option<Breach> {
        if world.config().obeys(Rule::Promise) {
            return None;
        }
        world.rounds.iter().find_map(|round| {
            let acceptor = round.late.members().next()?;
            let higher = world
                .rounds
                .iter()
                .find(|it| it.ballot > round.ballot && it.promised.has(acceptor))?;
            Some(Breach { acceptor, promised: higher.ballot, voted: round.ballot })
        })
    }
}

pub fn draw(sketch: &mut Sketch, world: &World, layout: &Layout) -> Option<Note> {
    let rounds = world.rounds.get(world.rounds.len().saturating_sub(MOST_COLUMNS)..)?;
    let mut title = Area::default();
    let columns = layout.table.grid(rounds.len().max(2), 1, 0.0);
    for (round, column) in rounds.iter().zip(columns.cells()) {
        let name = format!("ballot {}", round.ballot);
        let colour = names::proposer_colour(world.config().owner(round.ballot));
        title = column.in_row(layout.titles).inset(sketch.space.tiny);
        sketch.hit_area(
            column.inset(sketch.space.small),
            names::ballot_subject(round.ballot),
            &name,
        );
        sketch.pill(title, Look::Tinted(colour), Text::new(&name).or(&round.ballot.to_string()));
        for acceptor in 0..world.config().acceptors {
            draw_cell(sketch, world, layout.cell(column, acceptor), round, acceptor);
        }
        if world.system.chosen(0).any(|poll| poll.vote.ballot == round.ballot) {
            let colour = if world.system.conflict().is_some() { Token::Red } else { Token::Ink };
            sketch.pill(
                title.in_row(layout.verdicts),
                Look::Solid(colour),
                Text::new("chosen").or("✓"),
            );
        }
    }
    let column_of =
        |ballot| Some(columns.cell(rounds.iter().position(|round| round.ballot == ballot)?));
    if let Some(breach) = Breach::first(world)
        && let Some(promised) = column_of(breach.promised)
        && let Some(voted) = column_of(breach.voted)
    {
        let (promise, _) = dot_and_tile(sketch, layout.cell(promised, breach.acceptor));
        let (_, vote) = dot_and_tile(sketch, layout.cell(voted, breach.acceptor));
        draw_breach(sketch, promise, vote);
    }
    Some((notes::about(world)?.0, title.top_middle()))
}

/// Rings a promise and the vote that broke it, with an arrow in the order in which they were made.
fn draw_breach(sketch: &mut Sketch, promise: Area, vote: Area) {
    let style = Style::line(Token::Red, THICK);
    let promise = promise.grown(THICK);
    let vote = vote.grown(THICK);
    sketch.circle(promise.middle(), promise.w / 2.0, style);
    sketch.rect(vote, CARD_CORNER * sketch.em, style);
    sketch.arrow(promise.left_middle(), vote.right_middle(), style);
}

fn dot_and_tile(sketch: &Sketch, cell: Area) -> (Area, Area) {
    let halves = cell.inset(sketch.space.small).packed(2, 1.0, 0.0);
    (halves.cell(0).fitted(1.0).scaled(0.7), halves.cell(1).fitted(1.0).scaled(0.85))
}

fn draw_cell(sketch: &mut Sketch, world: &World, cell: Area, round: &Round, acceptor: u8) {
    draw_ground(sketch, cell);
    let (dot, tile) = dot_and_tile(sketch, cell);
    if round.promised.has(acceptor) {
        let colour = names::proposer_colour(world.config().owner(round.ballot));
        let look =
            if round.forgotten.has(acceptor) { Look::Ghost(colour) } else { Look::Tinted(colour) };
        match round.reports.get(usize::from(acceptor)) {
            Some(Some(vote)) => {
                draw_sign(sketch, dot, dot.w / 2.0, look, &names::value(vote.value))
            }
            _ => sketch.card(dot, dot.w / 2.0, look),
        }
    }
    if let Some(poll) = world.system.poll(0, round.ballot).filter(|poll| poll.voters.has(acceptor))
    {
        draw_tile(
            sketch,
            tile,
            if round.lost_votes.has(acceptor) { Look::Ghost } else { Look::Solid },
            poll.vote.value,
        );
    } else if round.refused_accept.has(acceptor) || round.refused_prepare.has(acceptor) {
        sketch.label(Text::soft("no"), Place::at(tile.middle()));
    }
}
