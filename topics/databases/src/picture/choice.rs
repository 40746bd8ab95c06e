//! Draws the choice of a store as a flow chart, from the top down. Each question about the site's
//! needs is a card, with a red arrow to the stores that it rules out. Below, each remaining store
//! has a row with a cylinder (*drum*) and a bar for its cost. The verdict is at the bottom.

use super::ranking::{NAME_WIDTH, draw_name};
use crate::choice::{self, Comparison, Question, Round};
use crate::model::Layout;
use crate::subjects;
use draw::scene::Token;
use explainer::settings::Choice;
use explainer::words::number;
use sketch::sizes::{CARD_CORNER, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Size, Sketch, Style, Text, Track, faded};

const CHOSEN: Token = Token::Green;
const ARROW_LENGTH: Em = Em(1.9);
const MAX_DRUM_WIDTH: Em = Em(2.8);
const MIN_HEIGHT_WITH_PAYMENT: Em = Em(22.0);
/// In a cell this high, a store is drawn above its name, and otherwise beside it.
const HIGH_CELL: Em = Em(4.6);
/// A question is as high as this many rows of remaining stores.
const QUESTION_ROWS: f32 = 2.5;

pub fn draw(sketch: &mut Sketch, area: Area, comparison: &Comparison, round: Round) {
    let advice = sketch.lines(1).only_if(sketch.size != Size::Phone);
    let [mut rest, verdict, advice] =
        area.rows(sketch.space.medium, [Track::rest(), sketch.note_row(1), advice]);
    let asked = || {
        Question::all().filter(|question| {
            Round::Asked(*question) <= round && comparison.needs.includes(*question)
        })
    };
    // A store that loses only on cost keeps its row.
    let is_left = |layout: &Layout| {
        comparison.exit(*layout).is_none_or(|(exit, _)| exit > round || exit == Round::Costs)
    };
    let left = Layout::all().filter(is_left).count();

    // If the latest question is about transactions, it grows to illustrate them with a payment.
    let has_payment = asked().last() == Some(Question::Transactions)
        && area.h >= MIN_HEIGHT_WITH_PAYMENT * sketch.em;
    let weight = |question| match (has_payment, question) {
        (false, _) => 1.0,
        (true, Question::Transactions) => 2.4,
        (true, _) => 0.9,
    };
    let height = rest.h / (asked().map(weight).sum::<f32>() + left as f32 / QUESTION_ROWS);

    for question in asked() {
        let (row, below) = rest.split_top(height * weight(question));
        let aside = draw_question(sketch, row, comparison, question, has_payment);
        draw_ruled_out(sketch, aside, comparison, question);
        rest = below;
    }
    for (nth, layout) in Layout::all().filter(is_left).enumerate() {
        draw_candidate(sketch, rest.row(nth, left), comparison, layout, round);
    }
    if round == Round::Costs {
        let short =
            format!("{}: {}", comparison.winner().label(), comparison.winning_reason().short);
        let text = Text::note(&comparison.verdict()).or(&short);
        sketch.label(text.ink(CHOSEN).optional(), Place::inside(verdict));
        draw_advice(sketch, advice, &comparison.advice());
    }
}

/// Writes as many of the sentences as fit, from the first.
fn draw_advice(sketch: &mut Sketch, area: Area, sentences: &[&str]) {
    let mut text = Text::soft(&sentences.join(" "));
    for count in (1..sentences.len()).rev() {
        text = text.or(&sentences.get(..count).unwrap_or_default().join(" "));
    }
    sketch.label(text.optional(), Place::inside(area));
}

/// Draws a question's card, with a “yes” arrow below it. Returns the room beside the card.
fn draw_question(
    sketch: &mut Sketch,
    row: Area,
    comparison: &Comparison,
    question: Question,
    has_payment: bool,
) -> Area {
    let words = match question {
        Question::Size if comparison.needs.size == choice::Size::Many => "Suits many machines?",
        Question::Size => "Suits one machine?",
        Question::Transactions => "Transactions across users?",
        Question::Consistency => "Strong consistency?",
    };
    let longest_arrow = if has_payment { row.h / 3.0 } else { row.h / 4.0 };
    let (body, gap) = row.split_bottom(longest_arrow.min(ARROW_LENGTH * sketch.em));
    let share = if has_payment { 0.38 } else { 0.25 };
    let (card, aside) = body.split_left((NAME_WIDTH * sketch.em + sketch.em).max(share * row.w));

    let is_lit = has_payment && question == Question::Transactions;
    sketch.card(
        card,
        CARD_CORNER * sketch.em,
        if is_lit || !has_payment { Look::Tinted(Token::Blue) } else { Look::Plain },
    );
    let [title, payment] = card
        .padded(sketch.space.medium, 0.0)
        .rows(0.0, [Track::rest(), Track::share(2.6).only_if(is_lit)]);
    sketch.label(
        if is_lit { Text::name(words) } else { Text::new(words) }.wrapping().shrinking(),
        Place::inside(title),
    );
    if is_lit {
        draw_payment(sketch, payment);
    }

    let arrow = card.in_row(gap);
    sketch.arrow(arrow.top_middle(), arrow.bottom_middle(), Style::line(Token::Blue, MEDIUM));
    sketch.label(
        Text::soft("yes").ink(Token::Blue).optional(),
        Place::right_of(arrow.narrowed_to(sketch.em)),
    );
    aside
}

/// A coin goes from one user to another, and a bracket ties the two changes together.
fn draw_payment(sketch: &mut Sketch, area: Area) {
    let [people, changes, tie, words] = area.rows(0.0, [4.0, 2.0, 0.8, 2.2].map(Track::share));
    for (column, change, colour) in [(0, "−5", Token::Pink), (2, "+5", Token::Green)] {
        let seat = people.column(column, 3);
        sketch.person(seat.middle(), 0.9 * seat.shorter_side(), colour);
        sketch.label(
            Text::name(change).scaled(1.3).ink(colour).shrinking(),
            Place::inside(seat.in_row(changes)),
        );
    }
    let arrow = people.column(1, 3);
    let tie = tie.padded(tie.w / 6.0, 0.0);
    let line = Style::line(Token::Ink, MEDIUM);
    sketch.arrow(arrow.left_middle(), arrow.right_middle(), line);
    sketch.circle(arrow.point(0.42, 0.5), arrow.w / 5.0, Style::filled(Token::Orange));
    sketch.path(
        &Path::through([tie.top_left(), tie.bottom_left(), tie.bottom_right(), tie.top_right()]),
        line,
    );
    sketch.label(Text::new("both or neither").shrinking(), Place::inside(words));
}

/// Draws a “no” arrow, and the stores that a question rules out, each with its reason.
fn draw_ruled_out(sketch: &mut Sketch, area: Area, comparison: &Comparison, question: Question) {
    let exit = |layout| {
        let (round, reason) = comparison.exit(layout)?;
        (round == Round::Asked(question)).then_some((layout, reason))
    };
    let count = Layout::all().filter_map(exit).count();
    if count == 0 {
        return;
    }
    let (arrow, tray) = area.split_left((ARROW_LENGTH * sketch.em).max(area.w / 10.0));
    sketch.arrow(arrow.left_middle(), arrow.right_middle(), Style::line(Token::Red, MEDIUM));
    sketch.label(
        Text::soft("no").ink(Token::Red).optional(),
        Place::above(arrow.middle().up(sketch.space.small)),
    );

    let grid = tray.inset(sketch.space.small).grid(count.min(2), count.div_ceil(2), 0.0);
    for ((layout, reason), cell) in Layout::all().filter_map(exit).zip(grid.cells()) {
        let is_high = count > 1 && cell.h >= HIGH_CELL * sketch.em;
        let (drum, words) = if is_high {
            cell.split_top(0.6 * cell.h)
        } else {
            cell.split_left((MAX_DRUM_WIDTH * sketch.em).min(cell.w / 5.0))
        };
        sketch.hit_area(drum, subjects::layout(layout), layout.label());
        sketch.database(drum.fitted(1.0).scaled(0.8), Look::Tinted(Token::Red), "");
        sketch.cross(drum.fitted(1.0).point(0.5, 0.62), drum.shorter_side() / 8.0);

        let name = Text::new(layout.label()).or(layout.word()).shrinking();
        let reason = Text::soft(&reason.long).or(&reason.short).ink(Token::Red).optional();
        let has_reason = count == 1 || sketch.size != Size::Phone;
        sketch.label(
            if has_reason { name.over(reason) } else { name },
            if is_high { Place::aligned_in(words, 0.5, 0.0) } else { Place::left_in(words) },
        );
    }
}

/// Draws a store that is still in the running, and in the last round its cost.
fn draw_candidate(
    sketch: &mut Sketch,
    row: Area,
    comparison: &Comparison,
    layout: Layout,
    round: Round,
) {
    let is_chosen = round == Round::Costs && layout == comparison.winner();
    let ink = if is_chosen { CHOSEN } else { Token::Ink };
    let colour = if is_chosen { CHOSEN } else { Token::Blue };
    let [lane, after] = draw_name(sketch, row, layout, ink);
    let (drum, room) = lane.split_left(lane.h);
    if round == Round::Costs {
        let cost = comparison.cost(layout);
        let most = comparison.costs.into_iter().fold(1, u32::max);
        let (bar, free) =
            room.padded(0.0, room.h / 6.0).split_left(room.w * cost as f32 / most as f32);
        sketch.rect(
            bar,
            THIN,
            Style::filled(if is_chosen { colour.into() } else { faded(colour) }),
        );

        let cost = number(cost as usize);
        let cells = format!("{cost} cells");
        let text = if is_chosen {
            Text::name(&format!("costs {cells}")).or(&cells)
        } else {
            Text::new(&cells)
        }
        .or(&cost);
        sketch.label(
            text.small().ink(ink).optional(),
            Place::left_in(free.union(after).padded(sketch.space.medium, 0.0)),
        );
    }
    sketch.database(drum, Look::Tinted(colour), "");
}
