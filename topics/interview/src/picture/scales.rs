//! The picture of the step “Estimate”: the interviewer's answers on sticky notes, and below them a
//! logarithmic scale for each quantity, with the reader's estimate as a dot.
//!
//! The true values appear once the estimates are handed in. `shown` is `None` until then, and runs
//! from 0 to 1 while they appear.

use super::amounts;
use super::whiteboard::draw_sticky;
use crate::model::estimates::{Estimate, GOOD_FACTOR, Grade, Guess, Quantity};
use crate::model::facts::{Facts, is_factor};
use crate::model::question::Question;
use crate::world::{ANSWER_TIME, World, quantity_subject};
use draw::motion::{between, ease};
use draw::scene::{Subject, Token};
use sim::Micros;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE, tint};

const STICKY_HEIGHT: Em = Em(3.4);
/// In a narrower picture, the answers take two rows.
const MIN_WIDTH_FOR_ONE_ROW: Em = Em(50.0);
/// The height that the scales keep, before the answers get any.
const LEAST_UNDER_ANSWERS: Em = Em(19.5);
const HIGHEST_SCALE: Em = Em(6.4);
/// In a larger area than this, a scale's text grows.
const ROOMY_WIDTH: Em = Em(36.0);
const ROOMY_HEIGHT: Em = Em(9.0);
const LARGEST_TEXT: f32 = 1.4;
/// The room for the labels at the ends of a scale.
const END_MARGIN: Em = Em(2.5);
const LARGEST_MARK: Em = Em(1.4);

pub fn colour(grade: Grade) -> Token {
    match grade {
        Grade::Good => Token::Green,
        Grade::Rough => Token::Orange,
        Grade::Wrong => Token::Red,
        Grade::Missing => Token::Soft,
    }
}

/// The powers of ten at the ends of a quantity's scale, and the labels of every third power. They
/// are the same for every problem, so that they give nothing away.
fn scale(quantity: Quantity) -> (i32, i32, &'static [&'static str]) {
    match quantity {
        Quantity::Writes | Quantity::Reads => {
            (-3, 6, &["0.001/s", "1/s", "1,000/s", "1 million/s"])
        }
        Quantity::Storage => (6, 18, &["1 MB", "1 GB", "1 TB", "1 PB", "1 EB"]),
        Quantity::Bandwidth => (3, 12, &["1 kB/s", "1 MB/s", "1 GB/s", "1 TB/s"]),
    }
}

/// The scale that the reader follows takes the whole room.
pub fn draw(
    sketch: &mut Sketch,
    world: &World,
    facts: &Facts,
    at: Micros,
    follow: Option<Subject>,
) {
    let em = sketch.em;
    let stage = sketch.stage();
    let shown =
        world.handed_in_at.map_or(1.0, |since| ease(between(at, since, since + ANSWER_TIME)));
    let shown = world.record.has_handed_in().then_some(shown);
    if let Some(estimate) =
        world.estimates.iter().find(|estimate| Some(quantity_subject(estimate.quantity)) == follow)
    {
        return draw_followed(
            sketch,
            stage,
            estimate,
            facts,
            world.record.has_asked(Question::Retention),
            shown,
        );
    }
    let rows = if stage.w < MIN_WIDTH_FOR_ONE_ROW * em { 2 } else { 1 };
    let answers = Track::fixed(STICKY_HEIGHT * em * rows as f32).optional();
    let [answers, scales] = stage
        .rows(sketch.space.medium, [answers, Track::rest().at_least(LEAST_UNDER_ANSWERS * em)]);
    if !answers.is_empty() {
        draw_answers(sketch, answers, rows, world, facts);
    }
    for (row, estimate) in world.estimates.iter().enumerate() {
        let stripe = scales.row(row, world.estimates.len());
        if row.is_multiple_of(2) {
            sketch.rect(stripe, CARD_CORNER * em, Style::filled(Token::Wash));
        }
        let area = stripe.padded(sketch.space.medium, 0.0).flattened_to(HIGHEST_SCALE * em);
        sketch.hit_area(area, quantity_subject(estimate.quantity), estimate.quantity.label());
        draw_scale(sketch, area, estimate, shown);
    }
}

/// The answers from which the estimates follow.
fn draw_answers(sketch: &mut Sketch, area: Area, rows: usize, world: &World, facts: &Facts) {
    let factors = || Question::useful(facts.rules).filter(|question| is_factor(*question));
    for (question, place) in
        factors().zip(area.grid(factors().count() / rows, rows, sketch.space.small).cells())
    {
        if world.record.has_asked(question) {
            draw_sticky(sketch, facts, question, place);
        } else {
            sketch.card(place, CELL_CORNER * sketch.em, Look::Ghost(Token::Line));
            sketch.label(Text::soft("not asked"), Place::inside(place));
        }
    }
}

/// Draws the selected estimate large. The disks of storage would give away how long data is kept,
/// so they need `knows_years`.
fn draw_followed(
    sketch: &mut Sketch,
    area: Area,
    estimate: &Estimate,
    facts: &Facts,
    knows_years: bool,
    shown: Option<f32>,
) {
    let quantity = estimate.quantity;
    match (quantity, estimate.value()) {
        (Quantity::Reads, Some(_)) => {
            amounts::draw_spike(sketch, area, estimate, facts, shown.unwrap_or(0.0))
        }
        (Quantity::Storage, Some(_)) if knows_years => {
            amounts::draw_years(sketch, area, estimate, facts, shown.unwrap_or(0.0))
        }
        _ => {
            let [head, scale] = area.inset(sketch.space.large).rows(
                sketch.space.huge,
                [sketch.lines(2), Track::rest().at_most(2.0 * (HIGHEST_SCALE * sketch.em))],
            );
            sketch.hit_area(head, quantity_subject(quantity), quantity.label());
            sketch.label(
                Text::name(&estimate.typed).ink(Token::Blue).scaled(LARGEST_TEXT).shrinking(),
                Place::inside(head),
            );
            draw_scale(sketch, scale, estimate, shown);
        }
    }
}

/// A title with the verdict, the two values, their marks on the scale, and its ticks. `shown` is
/// how far the true value has appeared, from 0 to 1.
fn draw_scale(sketch: &mut Sketch, area: Area, estimate: &Estimate, shown: Option<f32>) {
    let em = sketch.em;
    let quantity = estimate.quantity;
    let size =
        (area.h / (ROOMY_HEIGHT * em)).min(area.w / (ROOMY_WIDTH * em)).clamp(1.0, LARGEST_TEXT);
    let [head, values, marks, ticks] = area.rows(0.0, [Track::rest(); 4]);
    let track = marks
        .padded(END_MARGIN * em, sketch.space.tiny)
        .flattened_to(LARGEST_MARK * (size * size * em));
    let (low, high, tick_labels) = scale(quantity);
    let place = |power: f64| {
        track.point(((power as f32 - low as f32) / (high - low) as f32).clamp(0.0, 1.0), 0.5)
    };
    let in_row = |point: Point, row: Area| Point { y: row.middle().y, ..point };

    let ink = shown.map_or(Token::Soft, |_| colour(estimate.grade()));
    let title = Text::name(quantity.label()).scaled(size);
    let (_, rest) = head.split_left(sketch.width_of(&title) + sketch.space.medium);
    sketch.label(title, Place::left_in(head));
    sketch.label(
        remark(estimate, shown.is_some()).scaled(size).ink(ink).shrinking(),
        Place::right_in(rest),
    );

    let truth = libm::log10(estimate.truth);
    if let Some(shown) = shown {
        let reach = libm::log10(GOOD_FACTOR) * f64::from(shown);
        let good = Area::between(place(truth - reach), place(truth + reach)).in_row(track);
        sketch.rect(good, CELL_CORNER * em, Style::filled(tint(Token::Green)));
    }
    sketch.line(track.left_middle(), track.right_middle(), Style::line(WIRE, THIN));
    for power in low..=high {
        let arm = track.h / if power % 3 == 0 { 2.0 } else { 4.0 };
        sketch.line(
            place(power.into()).up(arm),
            place(power.into()).down(arm),
            Style::line(WIRE, HAIRLINE),
        );
    }
    for (power, words) in (low..).step_by(3).zip(tick_labels) {
        sketch.label(Text::soft(words).optional(), Place::at(in_row(place(power.into()), ticks)));
    }

    // The estimate is a disc, and the true value a diamond.
    let mut labels = Vec::new();
    let radius = track.h / 2.0;
    if let Some(guess) = estimate.value().map(|value| place(libm::log10(value))) {
        if let Some(shown) = shown {
            sketch.line(guess, guess.along(place(truth), shown), Style::line(ink, THICK + THIN));
        }
        sketch.circle(guess, radius, Look::Solid(Token::Blue).style());
        labels.push((
            in_row(guess, values),
            Text::name(&format!("you: {}", estimate.result())).ink(Token::Blue),
        ));
    }
    if let Some(shown) = shown {
        let mark = Area::of_disc(place(truth), (radius - HAIRLINE) * shown);
        let diamond = Path::through([
            mark.left_middle(),
            mark.top_middle(),
            mark.right_middle(),
            mark.bottom_middle(),
        ]);
        sketch.path(&diamond.close(), Style::filled(Token::Ink).outlined(Token::Card, HAIRLINE));
        labels.push((
            in_row(place(truth), values),
            Text::name(&format!("true: {}", quantity.shown(estimate.truth))),
        ));
    }
    write_apart(sketch, values, labels, 0.9 * size);
}

/// The verdict on an estimate, or before the sheet is handed in, why the scale does not have it.
fn remark(estimate: &Estimate, is_judged: bool) -> Text {
    match (&estimate.guess, is_judged) {
        (Guess::WrongUnit(result), true) => {
            Text::name(&format!("wrong unit: {result}")).or("wrong unit")
        }
        (_, true) => Text::name(&estimate.verdict()),
        (Guess::Missing, false) => Text::name("no estimate yet"),
        (Guess::Unreadable(_), false) => Text::name("no result"),
        (Guess::WrongUnit(result), false) => {
            Text::name(&format!("not on this scale: {result}")).or("not on this scale")
        }
        (Guess::Value(_), false) => Text::name(""),
    }
}

/// Writes one or two labels in a row, as near to their points as they can be without touching.
fn write_apart(sketch: &mut Sketch, row: Area, labels: Vec<(Point, Text)>, scale: f32) {
    let mut areas: Vec<_> = labels
        .iter()
        .map(|(at, text)| {
            Area::around(
                *at,
                sketch.width_of(&text.clone().scaled(scale)) + sketch.space.large,
                row.h,
            )
            .moved_into(row)
        })
        .collect();
    if let [first, second] = &mut areas[..]
        && first.overlaps(*second)
    {
        // Put them side by side, centred on where they were.
        let both =
            Area::around(first.union(*second).middle(), first.w + second.w, row.h).moved_into(row);
        let [(first_point, _), (second_point, _)] = [&labels[0], &labels[1]];
        let [left, right] =
            if first_point.x <= second_point.x { [first, second] } else { [second, first] };
        (*left, *right) = both.split_left(left.w);
    }
    for ((_, text), area) in labels.into_iter().zip(areas) {
        sketch.label(text.scaled(scale), Place::at(area.middle()));
    }
}
