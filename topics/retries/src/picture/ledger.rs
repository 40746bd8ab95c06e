//! Shows the items of requests as payments, to make duplicates visible. The *ledger* lists every
//! charge that took effect, with repeated ones in red. The *batch* table shows what each attempt
//! did to each payment of one request.

use super::{Extra, Lane};
use crate::records::{Followed, ItemResult, LATEST_KEPT};
use draw::scene::Token;
use explainer::words::{count, number};
use flow::Request;
use sketch::sizes::{ICON, THIN};
use sketch::{Area, Charge, Em, Key, Look, Place, Point, Sketch, Style, Text, Track, WIRE, tint};

const MAX_ROW_HEIGHT: Em = Em(2.7);
/// The room for a key's sign and its three letters.
const KEY_WIDTH: Em = Em(3.7);
const AMOUNT_WIDTH: Em = Em(2.45);

/// A made-up amount, which differs from one payment to the next.
fn amount(request: &Request, item: usize) -> String {
    const DOLLARS: [u32; 11] = [5, 20, 8, 15, 4, 12, 30, 9, 25, 7, 18];
    format!("${}", DOLLARS[(request.id as usize + item) % DOLLARS.len()])
}

/// A short idempotency key that looks as random as real ones are.
fn key(request: &Request, item: usize) -> String {
    const GOLDEN_RATIO: u32 = 0x9e37_79b9;
    // Fibonacci hashing: the top 12 bits are three hexadecimal digits.
    let serial = request.id.wrapping_mul(10).wrapping_add(item as u32);
    format!("{:03x}", serial.wrapping_mul(GOLDEN_RATIO) >> 20)
}

/// Returns the place of the latest charge, for a note.
pub fn draw(sketch: &mut Sketch, area: Area, lane: Lane) -> Option<Point> {
    const FEWEST_LINES: usize = 3;
    let settings = &lane.calls.settings;
    let charges = &lane.calls.records.charges;
    let most_lines =
        settings.batch_size.max(if lane.is_manual() { FEWEST_LINES } else { LATEST_KEPT });
    let paper = area.top_part(MAX_ROW_HEIGHT * sketch.em * (most_lines + 2) as f32);
    let lines = sketch.ledger(paper, "Ledger", "", settings.batch_size.max(FEWEST_LINES));
    let shown = charges.iter().skip(charges.len().saturating_sub(lines.len()));

    let mut spot = None;
    for (line, charge) in lines.into_iter().zip(shown) {
        let request = &charge.request;
        let payer = lane
            .client_name(request)
            .map_or_else(|| format!("no. {}", number(request.id)), String::from);
        let payer = if charge.is_duplicate { payer + " again" } else { payer };
        let look = if charge.is_duplicate { Charge::TWICE } else { Look::Plain };
        let text = Text::new(&format!("charge {payer}")).or(&payer);

        let indent = if settings.idempotency_keys { KEY_WIDTH * sketch.em } else { 0.0 };
        let indent = sketch
            .charge(line, Charge { text, amount: &amount(request, charge.item), look, indent });
        if settings.idempotency_keys {
            let ink = if charge.is_duplicate { look.text() } else { Token::Blue };
            let (sign, letters) = indent.split_left(sketch.em + sketch.space.small);
            sketch.key(sign.left_part(sketch.em).middle(), sketch.em, ink);
            sketch.label(
                Text::name(&key(request, charge.item)).small().ink(ink),
                Place::left_in(letters),
            );
        }
        let beside = paper.in_row(line).left_middle().left(sketch.space.small);
        spot = Some(if lane.shows(Extra::OnePanel) { line.bottom_middle() } else { beside });
    }
    spot
}

/// A table with a row for each payment of one request, and a column for each attempt. Returns the
/// place of the latest payment that a key has stopped, for a note.
pub fn draw_batch(sketch: &mut Sketch, area: Area, lane: Lane) -> Option<Point> {
    const MOST_EMPTY_COLUMNS: usize = 5;
    let em = sketch.em;
    let settings = &lane.calls.settings;
    let followed = lane.calls.records.followed.as_ref()?;
    let rows = settings.batch_size + 1;
    let [table, legend, _] = area.rows(
        0.0,
        [Track::content(0.0, MAX_ROW_HEIGHT * em * rows as f32), sketch.lines(1), Track::rest()],
    );
    let names = Track::share(1.0).at_least(2.0 * (AMOUNT_WIDTH * em));
    let [names, cells] = table.columns(0.0, [names, Track::share(2.5)]);
    draw_payments(sketch, names, followed, lane);

    let grid = cells.grid(
        followed.passes.len().max((settings.retries + 1).min(MOST_EMPTY_COLUMNS)),
        rows,
        0.0,
    );
    let mut spot = None;
    for (column, pass) in followed.passes.iter().enumerate() {
        let number = (u32::from(pass.retries) + 1).to_string();
        let heading = grid.at(column, 0).padded(sketch.space.small, 0.0);
        sketch.label(Text::soft(&format!("attempt {number}")).or(&number), Place::inside(heading));
        for (item, result) in pass.items.iter().enumerate() {
            let cell = grid.at(column, item + 1);
            draw_result(
                sketch,
                cell.middle(),
                cell.scaled(0.75).shorter_side().min(ICON * em),
                *result,
            );
        }
        let first_known = pass.items.iter().position(|result| *result == ItemResult::KeyKnown);
        spot = first_known.map(|item| grid.at(column, item + 1).right_middle()).or(spot);
    }

    let key = |word: &str, result: ItemResult| {
        Key::drawn(Text::soft(word), Em(1.0), move |sketch, sign| {
            draw_result(sketch, sign.middle(), sign.w, result)
        })
    };
    let mut keys = vec![key("paid", ItemResult::Applied), key("failed", ItemResult::Failed)];
    if settings.idempotency_keys {
        keys.push(key("skipped", ItemResult::KeyKnown));
    }
    sketch.legend(legend, keys);
    spot
}

/// The table's first column: each payment's amount and idempotency key.
fn draw_payments(sketch: &mut Sketch, area: Area, followed: &Followed, lane: Lane) {
    let settings = &lane.calls.settings;
    let rows = settings.batch_size + 1;
    sketch.label(
        Text::name(&count(settings.batch_size, "payment")).or("Batch"),
        Place::left_in(area.row(0, rows)),
    );
    for item in 0..settings.batch_size {
        let (dollars, rest) = area.row(item + 1, rows).split_left(AMOUNT_WIDTH * sketch.em);
        sketch.label(Text::name(&amount(&followed.request, item)).small(), Place::left_in(dollars));
        if settings.idempotency_keys {
            let key = key(&followed.request, item);
            sketch.label(
                Text::new(&format!("key {key}")).or(&key).small().ink(Token::Blue),
                Place::left_in(rest),
            );
        }
    }
}

fn draw_result(sketch: &mut Sketch, at: Point, size: f32, result: ItemResult) {
    match result {
        ItemResult::Applied | ItemResult::AppliedAgain => {
            let colour = if result == ItemResult::Applied { Token::Green } else { Token::Red };
            sketch.circle(at, size / 2.0, Style::filled(tint(colour)).outlined(colour, THIN));
            sketch.tick(at, size / 4.0);
        }
        ItemResult::Failed => sketch.cross(at, size / 4.0),
        ItemResult::KeyKnown => sketch.key(at, size, Token::Blue),
        ItemResult::LeftOut => sketch.circle(at, size / 8.0, Style::filled(WIRE)),
    }
}
