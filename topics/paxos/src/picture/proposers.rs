//! Draws each proposer as a person with a ballot paper, which shows the ballot's number and its
//! value. What the proposer has given up lies beside it. In a plain vote, each buyer has a ticket
//! instead of a paper.

use super::attempt::Attempt;
use super::layout::{Arrangement, Layout};
use super::shapes::{draw_labelled_card, draw_value_tile};
use crate::model::plain::BuyerId;
use crate::model::{Ballot, NO_BALLOT, ProposerId, Value};
use crate::names;
use crate::subjects::{ballot_subject, proposer_subject, votes_subject};
use crate::world::World;
use draw::motion::between;
use draw::scene::Token;
use explainer::words::count;
use sim::Micros;
use sketch::sizes::{BADGE_RADIUS, CELL_CORNER, MEDIUM, THIN};
use sketch::{Area, Look, Path, Place, Sketch, Style, Text, Track};

const MAX_OLD_BALLOTS: usize = 3;
/// How many times larger a timer's ring is than the person inside it.
const RING_TO_PERSON: f32 = 1.7;

pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, layout: &Layout) {
    for id in 0..world.config().proposers {
        let areas = layout.proposer(id);
        let attempt = Attempt::of(world, id);
        draw_person(sketch, world, at, areas.person, id);
        if world.is_plain_vote() {
            draw_ticket(sketch, areas.paper, &attempt, id);
            continue;
        }

        let ballot = attempt.ballot;
        if ballot != NO_BALLOT && layout.arrangement != Arrangement::BesideTable {
            sketch.hit_area(areas.paper, ballot_subject(ballot), &format!("ballot {ballot}"));
        }
        draw_paper(sketch, world, areas.paper, &attempt, id);
        if !areas.discarded.is_empty() {
            draw_discarded(sketch, world, areas.discarded, &attempt, id);
        }
    }
}

/// A figure and its name. While a retry timer runs, a ring round the figure shows the time left.
fn draw_person(sketch: &mut Sketch, world: &World, at: Micros, area: Area, id: ProposerId) {
    let Some(host) = world.hosts.get(usize::from(id)) else { return };
    let name = if world.is_plain_vote() { names::buyer(id).into() } else { names::proposer(id) };
    let colour = if host.is_down { Token::Soft } else { names::proposer_colour(id) };
    let text = Text::name(&name).ink(colour);
    let name_track = Track::fixed(sketch.width_of(&text) + sketch.space.medium);
    let [figure, name_area] = area.columns(0.0, [Track::rest().at_most(area.h), name_track]);
    sketch.hit_area(figure, proposer_subject(id), &name);

    let middle = figure.middle();
    let mut size = figure.shorter_side() - sketch.space.small;
    if let Some(timer) = host.timer {
        let share_left = 1.0 - between(at, timer.set_at, timer.fires_at);
        sketch.timer_ring(middle, size / 2.0, share_left, colour);
        size /= RING_TO_PERSON;
    }
    sketch.person(middle, size, colour);
    sketch.label(text, Place::at(name_area.middle()));
    if host.is_down {
        sketch.failure_badge(middle, BADGE_RADIUS * sketch.em);
    }
}

/// A ticket with the buyer's number of votes. It is only an outline until the buyer has won.
fn draw_ticket(sketch: &mut Sketch, room: Area, attempt: &Attempt, buyer: BuyerId) {
    let colour = names::proposer_colour(buyer);
    let look = if attempt.has_won { Look::Solid(colour) } else { Look::Ghost(colour) };
    let max_height = room.w.min(room.h).midpoint(room.w / 2.0);
    let ticket = room.flattened_to(max_height);
    sketch.hit_area(ticket, votes_subject(buyer), &format!("votes for {}", names::buyer(buyer)));

    // Two notches and a perforation separate the stub from the face.
    let (stub, face) = ticket.split_left(ticket.w / 5.0);
    let notch_radius = ticket.h / 10.0;
    let upper_notch = Area::of_disc(stub.top_right(), notch_radius);
    let lower_notch = Area::of_disc(stub.bottom_right(), notch_radius);
    let outline = Path::at(ticket.top_left())
        .arc(upper_notch, 0.75, 0.25)
        .line_to(ticket.top_right())
        .line_to(ticket.bottom_right())
        .arc(lower_notch, 0.25, -0.25)
        .line_to(ticket.bottom_left())
        .close();
    sketch.path(&outline, look.style());
    let perforation = Style::line(look.text(), THIN).dashed();
    sketch.line(upper_notch.bottom_middle(), lower_notch.top_middle(), perforation);

    let votes = Text::soft(&count(attempt.voters.len(), "vote"));
    let text = if attempt.has_won { Text::name("TICKET").over(votes.optional()) } else { votes };
    sketch.label(text.ink(look.text()), Place::inside(face));
}

/// The ballot paper, with the ballot's number and a symbol. For one value, the symbol is that
/// value. For a log, it says whether the proposer leads or was refused.
fn draw_paper(sketch: &mut Sketch, world: &World, paper: Area, attempt: &Attempt, id: ProposerId) {
    let colour = names::proposer_colour(id);
    let is_log = world.config().is_log;
    draw_sheet(sketch, paper, colour, attempt.ballot);

    let is_wide = paper.w > 2.0 * paper.h;
    let (title_area, symbol_area) =
        if is_wide { paper.split_right(paper.h) } else { paper.split_top(paper.h / 2.5) };
    let title = match attempt.ballot {
        NO_BALLOT => Text::soft(if is_log { "waits" } else { "wants" }),
        ballot => Text::name(&format!("ballot {ballot}"))
            .or(&format!("no. {ballot}"))
            .ink(colour)
            .shrinking(),
    };
    let title_middle = title_area.middle().down(sketch.space.tiny);
    sketch.label(title, Place::at(title_middle).within(title_area.w - sketch.space.small));

    let tile = symbol_area.fitted(1.0).scaled(0.7);
    if !is_log {
        match attempt.value {
            Some(proposal) => draw_value_tile(sketch, tile, Look::Solid, proposal),
            None => draw_value_tile(sketch, tile, Look::Ghost, Value::input_of(id)),
        }
    } else if world.leader() == Some(id) {
        sketch.crown(tile.middle(), tile.w, colour);
    } else if world.proposer(id).preempted_by > attempt.ballot {
        sketch.label(Text::soft("refused").optional(), Place::inside(symbol_area));
    }
}

/// A sheet with a folded corner. Its edge is dashed until it has a ballot.
fn draw_sheet(sketch: &mut Sketch, paper: Area, colour: Token, ballot: Ballot) {
    let fold_size = paper.shorter_side() / 7.0;
    let fold = paper.top_part(fold_size).right_part(fold_size);
    let corners = [
        paper.top_left(),
        fold.top_left(),
        fold.bottom_right(),
        paper.bottom_right(),
        paper.bottom_left(),
    ];
    let solid = Style::filled(Token::Card).outlined(colour, MEDIUM);
    let style = if ballot == NO_BALLOT { solid.dashed() } else { solid };
    sketch.path(&Path::through(corners).close(), style);

    let folded_triangle = Path::in_area(fold, &[(0.0, 0.0), (0.0, 1.0), (1.0, 1.0)]);
    sketch.path(&folded_triangle, Style::filled(colour));
}

/// A proposer's earlier ballots. If it has none, its own input, if it had to give that up for a
/// reported value.
fn draw_discarded(
    sketch: &mut Sketch,
    world: &World,
    area: Area,
    attempt: &Attempt,
    id: ProposerId,
) {
    let newest_first = world.ballots.iter().rev().map(|history| history.ballot);
    let old_ballots = newest_first
        .filter(|ballot| *ballot < attempt.ballot && world.config().owner(*ballot) == id)
        .take(MAX_OLD_BALLOTS);
    let mut has_old_ballot = false;
    for (column, ballot) in old_ballots.enumerate() {
        let card = area.column(column, MAX_OLD_BALLOTS).inset(sketch.space.small).fitted(0.75);
        draw_old_ballot(sketch, world, card, ballot);
        has_old_ballot = true;
    }

    let input = Value::input_of(id);
    if !has_old_ballot && attempt.value.is_some_and(|proposal| proposal != input) {
        let (tile, caption) = area.split_left(area.w / 3.0);
        draw_value_tile(sketch, tile.inset(sketch.space.tiny).fitted(1.0), Look::Ghost, input);
        sketch.label(Text::soft("given up").optional(), Place::inside(caption));
    }
}

/// A small card with the ballot's number, and a cross if the ballot has chosen nothing.
fn draw_old_ballot(sketch: &mut Sketch, world: &World, card: Area, ballot: Ballot) {
    sketch.hit_area(card, ballot_subject(ballot), &format!("ballot {ballot}"));
    let look = Look::Tinted(names::ballot_colour(&world.config(), ballot));
    draw_labelled_card(sketch, card, CELL_CORNER * sketch.em, look, &ballot.to_string());
    if !world.has_ballot_chosen(ballot) {
        sketch.cross(card.bottom_right(), card.w / 7.0);
    }
}
