//! Draws two ways to build the same page, above each other, as sequence diagrams. Time runs to the
//! right. Each party has a horizontal line, calls zigzag between them, and a lookup is a pink bar.

use super::{Frame, Note};
use crate::subjects::{SubjectKind, nth};
use crate::world::race::Race;
use draw::scene::Token;
use explainer::words::milliseconds;
use sim::Micros;
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Place, Point, Sketch, Style, Text, Track, tint};

const NAMES_WIDTH: Em = Em(4.6);
const WORK_HEIGHT: Em = Em(1.1);

pub fn draw(sketch: &mut Sketch, frame: Frame, race: &Race) -> Note {
    let height =
        |design: usize| Track::share(if race.designs[design].round_trip == 0 { 0.55 } else { 1.0 });
    let [first, second] = frame.area.rows(sketch.em, [height(0), height(1)]);
    draw_design(sketch, first, race, 0, frame.at);
    let lookup = draw_design(sketch, second, race, 1, frame.at);
    let round_trip = milliseconds(race.designs[1].round_trip);
    (format!("A lookup takes 1 ms. A round trip takes {round_trip}."), lookup)
}

/// Draws one of the two diagrams. Returns the bottom of its first lookup's bar.
fn draw_design(
    sketch: &mut Sketch,
    area: Area,
    race: &Race,
    index: usize,
    at: Micros,
) -> Option<Point> {
    let design = &race.designs[index];
    let elapsed = race.elapsed(index, at);
    sketch.hit_area(area, nth(SubjectKind::Design, index), design.name);
    let [title, body] = area.rows(sketch.em / 2.0, [sketch.lines(1), Track::rest()]);
    let time = Text::name(&milliseconds(elapsed)).ink(Token::Blue);
    sketch.label(Text::name(&format!("{}:", design.name)).then(time), Place::left_in(title));

    // The first party is at the top, and the others are close together at the bottom.
    let line = LINE_HEIGHT * sketch.em;
    let (names, plot) = body.padded(0.0, line / 2.0).split_left(NAMES_WIDTH * sketch.em);
    let plot = plot.padded(sketch.space.small, 0.0);
    let last_gap = (plot.h / 4.0).max(line);
    let y = |party: u8| match party {
        0 => plot.y,
        _ => plot.bottom() - last_gap * (race.parties.len() - 1 - usize::from(party)) as f32,
    };
    let point = |party: u8, time: Micros| {
        Point::new(plot.x + plot.w * time as f32 / race.longest() as f32, y(party))
    };

    let between = Area::between(point(0, 0), point(1, elapsed));
    sketch.rect(
        between,
        0.0,
        Style::filled(if design.round_trip > 0 { tint(Token::Sky) } else { Token::Wash.into() }),
    );
    for (party, name) in (0..).zip(race.parties) {
        sketch.line(point(party, 0), point(party, elapsed), Style::line(Token::Soft, HAIRLINE));
        sketch.label(Text::new(name), Place::starting_at(Point::new(names.x, y(party))));
    }
    if design.round_trip > 0 {
        sketch.label(
            Text::soft("network").ink(Token::Sky).optional(),
            Place::left_in(names.in_row(between)),
        );
    } else {
        let beside = plot.split_left(between.w + sketch.em).1;
        sketch.label(Text::soft("inside one program").optional(), Place::left_in(beside));
    }

    // `head` is how far the page has come, and gets a dot.
    let mut head = point(0, 0);
    let mut lookup = None;
    for leg in design.trace.legs.iter().filter(|leg| elapsed > 0 && leg.begins <= elapsed) {
        let share = if leg.ends <= elapsed {
            1.0
        } else {
            (elapsed - leg.begins) as f32 / (leg.ends - leg.begins) as f32
        };
        let from = point(leg.from, leg.begins);
        head = from.along(point(leg.to, leg.ends), share);
        if leg.from == leg.to {
            let width = (head.x - from.x - MEDIUM).max(MEDIUM);
            let bar = Area::around(from.along(head, 0.5), width, WORK_HEIGHT * sketch.em);
            lookup = lookup.or(Some(bar.bottom_middle()));
            sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(Token::Pink));
        } else if design.round_trip > 0 {
            let clearance = if leg.to == 0 { 0.0 } else { share * (WORK_HEIGHT * sketch.em) / 2.0 };
            sketch.arrow(from, head.towards(from, clearance), Style::line(Token::Blue, MEDIUM));
        } else {
            sketch.line(from, head, Style::line(Token::Blue, MEDIUM));
        }
    }
    super::traffic::draw_dot(sketch, head, Token::Blue);
    lookup
}
