//! The picture of two buyers, Ann and Ben, who race for the same seat. From the top: their tickets
//! beside the enlarged seat, the concert hall, and a timeline of their checks and writes. The
//! result depends on how the database guards the seat's row: not at all, by a lock, or by a version
//! check.
//!
//! `now` and the other times are shares of the animation, from 0 to 1. `side` is 0 for Ann and 1
//! for Ben.

use super::hall::{self, draw_seat};
use super::{Dive, mark_part, progress};
use crate::picture::{note_row, sub_area};
use designer::model::choices::Guard;
use draw::scene::Token;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Shackle, Sketch, Style, Text, Track, tint};

const ANN: Token = Token::Blue;
const BEN: Token = Token::Orange;
const BUYERS: [(&str, Token); 2] = [("Ann", ANN), ("Ben", BEN)];
/// When each buyer checks, and how much later the write comes, as shares of the close-up.
const CHECKS: [f32; 2] = [0.03, 0.27];
const HOLD: f32 = 0.44;
const SOLD_AT: f32 = CHECKS[0] + HOLD;
const RACE_HEIGHT: Em = Em(5.2);
const LEAST_HALL: Em = Em(4.0);
const TICKET_ASPECT: f32 = 1.7;
/// In turns.
const TICKET_TILT: f32 = 0.01;
/// On a wider ticket than this, the words grow.
const TICKET_WIDTH: Em = Em(7.0);

/// What becomes of the second buyer.
struct Outcome {
    /// When Ben's read of the row takes place.
    reads_at: f32,
    ticket: &'static str,
    /// The label of the seat between Ben's check and Ann's write.
    meanwhile: &'static str,
    /// The label of Ben's line in the timeline.
    label: &'static str,
    note: &'static str,
}

fn outcome(guard: Guard) -> Outcome {
    let unguarded = Outcome {
        reads_at: CHECKS[1],
        ticket: "Seat 9",
        meanwhile: "still looks free",
        label: "Ben checks",
        note: "One seat, two tickets: Ben’s check came before Ann’s write.",
    };
    match guard {
        Guard::None => unguarded,
        Guard::Version => Outcome {
            ticket: "retry",
            note: "The row has changed since Ben’s check, so his write fails.",
            ..unguarded
        },
        Guard::Lock => Outcome {
            reads_at: SOLD_AT,
            ticket: "Seat 10",
            meanwhile: "locked by Ann",
            label: "Ben waits",
            note: "Ben waits for Ann’s lock, and then gets the next seat.",
        },
    }
}

pub fn draw(sketch: &mut Sketch, area: Area, Dive { engine, at, shows_locking, .. }: Dive) {
    let note = note_row(sketch);
    let hall = Track::share(if shows_locking { 0.7 } else { 1.3 }).at_least(LEAST_HALL * sketch.em);
    let race =
        Track::share(if shows_locking { 0.9 } else { 0.1 }).at_least(RACE_HEIGHT * sketch.em);
    let [note, top, hall, race] = area.rows(sketch.space.medium, [note, Track::rest(), hall, race]);
    let (_, top) = top.split_top(sketch.space.small + THICK);
    let guard = mark_part(sketch, race, engine, "db").map_or(Guard::None, |db| db.chosen());
    let outcome = outcome(guard);
    let now = progress(at);
    let is_done = now >= outcome.reads_at + HOLD;
    let lens = top.narrowed_to(0.27 * top.w).fitted(1.0);
    // Each buyer gets a ticket once their write is done.
    let tickets = [(now >= SOLD_AT).then_some("Seat 9"), is_done.then_some(outcome.ticket)];
    for (index, ((name, colour), ticket)) in BUYERS.into_iter().zip(tickets).enumerate() {
        let side = index as f32;
        let place = Area::around(top.point(0.16 + 0.68 * side, 0.5), 0.3 * top.w, 0.85 * top.h)
            .fitted(TICKET_ASPECT);
        let is_valid = ticket.is_some() && (index == 0 || guard != Guard::Version);
        let look = if is_valid { Look::Tinted(colour) } else { Look::Ghost(colour) };
        draw_ticket(sketch, place, side, look, ticket.unwrap_or("?"));
        let is_for_contested_seat = is_valid && ticket == tickets[0];
        if is_for_contested_seat {
            let from = place.point(1.0 - side, 0.5);
            let to = lens.point(side, 0.5);
            sketch.arrow(from.along(to, 0.12), from.along(to, 0.88), Style::line(colour, THICK));
        }
        let size = (0.45 * hall.h).min(0.12 * hall.w);
        let buyer = Area::around(hall.point(0.11 + 0.78 * side, 0.22), size, size);
        mark_part(sketch, buyer, engine, "buyers");
        sketch.person(buyer.middle(), size, colour);
        sketch.label(Text::name(name), Place::below(buyer));
    }

    let first = if now >= SOLD_AT { ANN } else { Token::Soft };
    let owners = [first, if is_done && guard == Guard::None { BEN } else { first }];
    let seat = (!shows_locking)
        .then(|| hall::draw(sketch, hall.narrowed_to(0.66 * hall.w), &engine.totals(), now));
    draw_lens(sketch, lens, seat, owners);
    if shows_locking {
        draw_guard(sketch, hall, guard);
    }
    draw_race(sketch, race, guard, now);
    let words = if is_done { outcome.note } else { "Ann and Ben both want the next free seat." };
    sketch.note(note, Text::note(words), lens.top_middle());
}

fn draw_guard(sketch: &mut Sketch, area: Area, guard: Guard) {
    let [sign, name] = area.rows(sketch.space.tiny, [Track::rest(), sketch.lines(1)]);
    let (words, colour, shackle) = match guard {
        Guard::None => ("No locking", Token::Red, Some(Shackle::Open)),
        Guard::Lock => ("Pessimistic locking", Token::Green, Some(Shackle::Closed)),
        Guard::Version => ("Optimistic locking", Token::Ink, None),
    };
    match shackle {
        Some(shackle) => sketch.padlock(sign.fitted(0.8).scaled(0.9), colour, shackle),
        None => sketch.magnifier(sign.middle(), sign.h / 2.0),
    }
    sketch.label(Text::name(words).ink(colour), Place::inside(name));
}

/// The seat in the hall and, enlarged, above it. Each half has the colour of an owner.
fn draw_lens(sketch: &mut Sketch, lens: Area, seat: Option<Area>, owners: [Token; 2]) {
    let colour = if owners[0] == owners[1] { owners[0] } else { Token::Red };
    if let Some(seat) = seat {
        draw_seat(sketch, seat, 0.0, owners.map(Style::filled));
        for side in [-1.0, 1.0] {
            let rim = lens.middle().on_circle(lens.w / 2.0, 0.38 * side);
            sketch.line(rim, seat.point(0.5 + side / 2.0, 0.1), Style::line(colour, HAIRLINE));
        }
    }
    sketch.circle(lens.middle(), lens.w / 2.0, Style::filled(tint(colour)).outlined(colour, THICK));
    draw_seat(sketch, lens.scaled(0.66), 0.0, owners.map(Style::filled));
}

/// `side` is 0 for a ticket with its stub on the left, and 1 for its mirror image.
fn draw_ticket(sketch: &mut Sketch, area: Area, side: f32, look: Look, words: &str) {
    let at = |across: f32, down: f32| area.point((across - side).abs(), down);
    let tilted = |path: Path| path.rotated(area.middle(), (2.0 * side - 1.0) * TICKET_TILT);
    let edge = Path::at(at(0.0, 0.0)).line_to(at(0.21, 0.0)).bend_to(at(0.26, 0.18), at(0.31, 0.0));
    let edge = edge.line_to(at(1.0, 0.0)).line_to(at(1.0, 1.0)).line_to(at(0.31, 1.0));
    sketch.path(
        &tilted(edge.bend_to(at(0.26, 0.82), at(0.21, 1.0)).line_to(at(0.0, 1.0)).close()),
        look.style(),
    );
    let colour = look.colour();
    sketch.path(
        &tilted(Path::at(at(0.26, 0.14)).line_to(at(0.26, 0.86))),
        Style::line(colour, HAIRLINE).dashed(),
    );
    // The bar code on the stub.
    for (bar, width) in
        [THIN, THICK, HAIRLINE, THICK, THICK, HAIRLINE, MEDIUM, THICK].into_iter().enumerate()
    {
        let down = 0.22 + 0.08 * bar as f32;
        sketch.path(
            &tilted(Path::at(at(0.06, down)).line_to(at(0.19, down))),
            Style::line(colour, width),
        );
    }
    let text =
        Text::name(words).ink(colour).scaled(area.w / (TICKET_WIDTH * sketch.em)).shrinking();
    sketch.label(text, Place::inside(Area::between(at(0.29, 0.1), at(0.97, 0.9))));
}

/// The seat's state from left to right, with Ann's check and write above it and Ben's below.
fn draw_race(sketch: &mut Sketch, area: Area, guard: Guard, now: f32) {
    let outcome = outcome(guard);
    let tracks = [sketch.column_for(&[Text::name("Ann checks")]), Track::rest()];
    let [names, area] = area.columns(sketch.space.small, tracks);
    let bar = area.row(1, 3);
    sketch.label(Text::soft("Seat 9"), Place::right_in(names.in_row(bar)));
    let resold_at = if guard == Guard::None { outcome.reads_at + HOLD } else { 1.0 };
    let states = [
        (
            0.0..SOLD_AT,
            Look::Plain,
            Text::new(if now >= CHECKS[1] { outcome.meanwhile } else { "free" }),
        ),
        (SOLD_AT..resold_at, Look::Solid(ANN), Text::name("sold to Ann").or("sold")),
        (resold_at..1.0, Look::Solid(BEN), Text::name("sold to Ben").or("resold")),
    ];
    for (span, look, text) in
        states.into_iter().filter(|(span, ..)| span.start <= now && span.start < 1.0)
    {
        sketch.labelled_bar(sub_area(bar, span, 0.0..1.0), look, text.optional());
    }
    let ann =
        Lane { arrives: CHECKS[0], reads: CHECKS[0], label: "Ann checks", colour: ANN, side: 0.0 };
    let ben = Lane {
        arrives: CHECKS[1],
        reads: outcome.reads_at,
        label: outcome.label,
        colour: BEN,
        side: 1.0,
    };
    let bens_end = match guard {
        Guard::None => LaneEnd::Writes,
        Guard::Version => LaneEnd::Fails,
        Guard::Lock => LaneEnd::TakesAnotherSeat,
    };
    draw_lane(sketch, area, &ann, LaneEnd::Writes, now);
    draw_lane(sketch, area, &ben, bens_end, now);
}

/// One buyer's line in the timeline.
struct Lane {
    arrives: f32,
    /// When the buyer reads the seat's row. That is later if they wait for a lock.
    reads: f32,
    label: &'static str,
    colour: Token,
    side: f32,
}

enum LaneEnd {
    Writes,
    Fails,
    TakesAnotherSeat,
}

fn draw_lane(sketch: &mut Sketch, area: Area, lane: &Lane, end: LaneEnd, now: f32) {
    let Lane { arrives, reads, label, colour, side } = *lane;
    if now < arrives {
        return;
    }
    let bar = area.row(1, 3);
    let writes = reads + HOLD;
    let style = Style::line(colour, THICK);
    let at = |time: f32| area.point(time.min(now), 0.1 + 0.8 * side);

    // The line is dashed while the buyer waits, and solid from the read to the write.
    sketch.line(at(arrives), at(reads), Style::line(colour, MEDIUM).dashed());
    if now >= reads {
        let path = Path::at(bar.point(reads, side)).line_to(at(reads)).line_to(at(writes));
        sketch.path(&path, style);
    }
    let dot = Area::of_disc(at(arrives), DOT_RADIUS * sketch.em + THIN);
    sketch.circle(dot.middle(), dot.w / 2.0, Style::filled(Token::Card).outlined(colour, MEDIUM));
    sketch.label(Text::new(label).ink(colour), Place::left_of(dot));
    if now < writes {
        return;
    }

    let after_end = at(writes).right(dot.w);
    match end {
        LaneEnd::Fails => sketch.cross(after_end, dot.w / 2.0),
        LaneEnd::TakesAnotherSeat => sketch.tick(after_end, dot.w / 2.0),
        LaneEnd::Writes => {
            sketch.arrow(at(writes), bar.point(writes, side), style);
            sketch.label(Text::new("writes").ink(colour), Place::starting_at(after_end));
        }
    }
}
