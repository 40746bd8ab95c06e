//! Each proposer with its ballot paper, or each buyer with a ticket.

use super::acceptors::{draw_sign, draw_tile};
use super::layout::{Flow, Layout};
use crate::model::plain::wish_of;
use crate::model::{Ballot, Group, Value};
use crate::names;
use crate::world::World;
use draw::motion::between;
use draw::scene::Token;
use explainer::words::count;
use sim::Micros;
use sketch::sizes::{BADGE_RADIUS, CELL_CORNER, MEDIUM, THIN};
use sketch::{Area, Look, Path, Place, Sketch, Style, Text, Track};

const MOST_OLD_BALLOTS: usize = 3;

/// The latest attempt of a proposer or a buyer.
#[derive(Default)]
pub struct Bid {
    pub ballot: Ballot,
    pub value: Option<Value>,
    pub promised: Group,
    pub voters: Group,
    pub refused: Group,
    /// An acceptor that has told it of a vote, and the vote's value.
    pub report: Option<(u8, Value)>,
    pub is_won: bool,
}

impl Bid {
    pub fn of(world: &World, index: u8) -> Bid {
        if let Some(sale) = &world.sale {
            let buyer = sale.buyer(index);
            let report = buyer.report.map(|(server, named)| (server, wish_of(named)));
            let value = Some(wish_of(index));
            let is_won = sale.winners.contains(&index);
            let promised = buyer.checked;
            let voters = buyer.voters;
            let refused = buyer.no;
            return Bid { ballot: 0, value, promised, voters, refused, report, is_won };
        }
        let proposer = world.proposer(index);
        let Some(round) = world.round(proposer.ballot) else { return Bid::default() };
        let voters = world.system.poll(0, round.ballot).map(|poll| poll.voters).unwrap_or_default();
        let source = round
            .counted
            .members()
            .find(|it| round.reports.get(usize::from(*it)) == proposer.reports.first());
        let report = source.zip(proposer.reports[0].map(|vote| vote.value));
        let promised = round.promised;
        let refused = round.refused_accept;
        let is_won = voters.size() >= world.config().quorum();
        Bid {
            ballot: round.ballot,
            value: round.proposal,
            promised,
            voters,
            refused,
            report,
            is_won,
        }
    }
}

pub fn draw(sketch: &mut Sketch, world: &World, at: Micros, layout: &Layout) {
    for index in 0..world.config().proposers {
        let seat = layout.seat(index);
        let bid = Bid::of(world, index);
        draw_person(sketch, world, at, seat.person, index);
        if world.is_plain() {
            draw_ticket(sketch, seat.paper, &bid, index);
            continue;
        }
        if bid.ballot > 0 && layout.flow != Flow::BesideTable {
            sketch.hit_area(
                seat.paper,
                names::ballot_subject(bid.ballot),
                &format!("ballot {}", bid.ballot),
            );
        }
        draw_paper(sketch, world, seat.paper, &bid, index);
        if !seat.aside.is_empty() {
            draw_given_up(sketch, world, seat.aside, &bid, index);
        }
    }
}

fn draw_person(sketch: &mut Sketch, world: &World, at: Micros, area: Area, index: u8) {
    let Some(host) = world.hosts.get(usize::from(index)) else { return };
    let name = if world.is_plain() { names::buyer(index).into() } else { names::proposer(index) };
    let colour = if host.is_down { Token::Soft } else { names::proposer_colour(index) };
    let text = Text::name(&name).ink(colour);
    let words = Track::fixed(sketch.width_of(&text) + sketch.space.medium);
    let [figure, words] = area.columns(0.0, [Track::rest().at_most(area.h), words]);
    let middle = figure.middle();
    let mut size = figure.shorter_side() - sketch.space.small;
    sketch.hit_area(figure, names::proposer_subject(index), &name);
    if let Some(timer) = host.timer {
        sketch.timer_ring(middle, size / 2.0, 1.0 - between(at, timer.set, timer.fires), colour);
        size /= 1.7;
    }
    sketch.person(middle, size, colour);
    sketch.label(text, Place::at(words.middle()));
    if host.is_down {
        sketch.failure_badge(middle, BADGE_RADIUS * sketch.em);
    }
}

fn draw_ticket(sketch: &mut Sketch, area: Area, bid: &Bid, index: u8) {
    let colour = names::proposer_colour(index);
    let look = if bid.is_won { Look::Solid(colour) } else { Look::Ghost(colour) };
    let area = area.flattened_to(area.w.min(area.h).midpoint(area.w / 2.0));
    let (stub, face) = area.split_left(area.w / 5.0);
    let [upper, lower] =
        [stub.top_right(), stub.bottom_right()].map(|it| Area::of_disc(it, area.h / 10.0));
    let top = Path::at(area.top_left()).arc(upper, 0.75, 0.25).line_to(area.top_right());
    let outline =
        top.line_to(area.bottom_right()).arc(lower, 0.25, -0.25).line_to(area.bottom_left());
    sketch.hit_area(
        area,
        names::votes_subject(index),
        &format!("votes for {}", names::buyer(index)),
    );
    sketch.path(&outline.close(), look.style());
    sketch.line(upper.bottom_middle(), lower.top_middle(), Style::line(look.text(), THIN).dashed());
    let votes = Text::soft(&count(bid.voters.size(), "vote"));
    let words = if bid.is_won { Text::name("TICKET").over(votes.optional()) } else { votes };
    sketch.label(words.ink(look.text()), Place::inside(face));
}

fn draw_paper(sketch: &mut Sketch, world: &World, area: Area, bid: &Bid, index: u8) {
    let colour = names::proposer_colour(index);
    let fold = area.top_part(area.shorter_side() / 7.0).right_part(area.shorter_side() / 7.0);
    let corners = [
        area.top_left(),
        fold.top_left(),
        fold.bottom_right(),
        area.bottom_right(),
        area.bottom_left(),
    ];
    let style = Style::filled(Token::Card).outlined(colour, MEDIUM);
    sketch.path(
        &Path::through(corners).close(),
        if bid.ballot == 0 { style.dashed() } else { style },
    );
    sketch.path(&Path::in_area(fold, &[(0.0, 0.0), (0.0, 1.0), (1.0, 1.0)]), Style::filled(colour));
    let is_log = world.config().is_log;
    let title = match bid.ballot {
        0 => Text::soft(if is_log { "waits" } else { "wants" }),
        ballot => Text::name(&format!("ballot {ballot}"))
            .or(&format!("no. {ballot}"))
            .ink(colour)
            .shrinking(),
    };
    let (words, sign) =
        if area.w > 2.0 * area.h { area.split_right(area.h) } else { area.split_top(area.h / 2.5) };
    sketch.label(
        title,
        Place::at(words.middle().down(sketch.space.tiny)).within(words.w - sketch.space.small),
    );
    let tile = sign.fitted(1.0).scaled(0.7);
    match bid.value {
        _ if is_log && world.leader() == Some(index) => sketch.crown(tile.middle(), tile.w, colour),
        _ if is_log && world.proposer(index).rival > bid.ballot => {
            sketch.label(Text::soft("refused").optional(), Place::inside(sign))
        }
        _ if is_log => {}
        Some(value) => draw_tile(sketch, tile, Look::Solid, value),
        None => draw_tile(sketch, tile, Look::Ghost, wish_of(index)),
    }
}

/// A proposer's earlier ballots, crossed if they have chosen nothing, or else the value that it has
/// dropped.
fn draw_given_up(sketch: &mut Sketch, world: &World, area: Area, bid: &Bid, index: u8) {
    let mut slips = 0;
    let ballots = world.rounds.iter().rev().map(|round| round.ballot);
    for ballot in ballots
        .filter(|it| *it < bid.ballot && world.config().owner(*it) == index)
        .take(MOST_OLD_BALLOTS)
    {
        let slip = area.column(slips, MOST_OLD_BALLOTS).inset(sketch.space.small).fitted(0.75);
        sketch.hit_area(slip, names::ballot_subject(ballot), &format!("ballot {ballot}"));
        draw_sign(
            sketch,
            slip,
            CELL_CORNER * sketch.em,
            Look::Tinted(names::proposer_colour(index)),
            &ballot.to_string(),
        );
        if !world.system.chosen(0).any(|poll| poll.vote.ballot == ballot) {
            sketch.cross(slip.bottom_right(), slip.w / 7.0);
        }
        slips += 1;
    }
    if slips == 0 && bid.value.is_some_and(|value| value != wish_of(index)) {
        let (tile, words) = area.split_left(area.w / 3.0);
        draw_tile(sketch, tile.inset(sketch.space.tiny).fitted(1.0), Look::Ghost, wish_of(index));
        sketch.label(Text::soft("given up").optional(), Place::inside(words));
    }
}
