//! The picture of API keys. The two callers are on the left. Their calls are beads on the arrows in
//! the middle. On the right is a card for each key, with its scopes and its used quota.

use super::Frame;
use super::icons::{self, key_colour, large};
use crate::cases::keys::{CHECKOUT, Caller, Keys, MOST_CALLS, REPORT};
use crate::model::gate::{Account, Scope};
use crate::settings::Action;
use crate::subjects::{CLIENT, SERVER};
use draw::scene::Token;
use explainer::settings::Choice;
use sketch::sizes::{CARD_CORNER, ICON, MEDIUM, THIN};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track, faded};

const MAX_PICTURE_HEIGHT: Em = Em(26.0);
const MAX_CALLER_SIZE: Em = Em(4.0);
const MAX_KEY_SIZE: Em = Em(3.4);
const CALLER_COLOURS: [Token; 2] = [Token::Blue, Token::Green];

pub fn draw(sketch: &mut Sketch, room: Area, case: &Keys, frame: &Frame) {
    let room = room.flattened_to(MAX_PICTURE_HEIGHT * sketch.em);
    let [callers, wires, accounts] = room.columns(0.0, [18.0, 49.0, 33.0].map(Track::share));
    sketch.hit_area(callers.union(wires), CLIENT, "The callers");
    sketch.hit_area(accounts, SERVER, "The server’s keys");
    let rows = callers.grid(1, case.callers.len(), sketch.space.large);
    frame.make_clickable(sketch, rows.cell(CHECKOUT), &Action::Send);
    let has_leaked = frame.settings.leak;

    // For each key, the caller's colour for every call that counted against its quota.
    let mut spent = vec![Vec::new(); case.gate.accounts.len()];
    for (index, caller) in case.callers.iter().enumerate() {
        let cell = rows.cell(index);
        let is_thief = index == REPORT && has_leaked;
        let colour = if is_thief { Token::Red } else { CALLER_COLOURS[index] };
        let size = (0.6 * cell.shorter_side()).min(MAX_CALLER_SIZE * sketch.em);
        if is_thief {
            icons::thief(sketch, cell.middle(), size);
        } else {
            sketch.gear(cell.middle(), size / 2.0, 0.0, Look::Tinted(colour));
        }
        let name = large(sketch, Text::name(caller.name).ink(colour));
        sketch.label(name, Place::at(cell.middle().down(size / 2.0 + sketch.em)));
        let places =
            if has_leaked { caller.calls.len().max(Scope::OPTIONS.len()) } else { MOST_CALLS };
        draw_calls(sketch, wires.in_row(cell), caller, places, colour);
        spent[caller.key].extend(std::iter::repeat_n(colour, caller.passed()));
    }

    let cards = accounts.grid(1, case.gate.accounts.len(), sketch.space.large);
    for (key, account) in case.gate.accounts.iter().enumerate() {
        let card = cards.cell(key).flattened_to(0.72 * room.h);
        let shows_scopes = has_leaked || account.scopes.len() < Scope::OPTIONS.len();
        draw_account(sketch, card, key as u32 + 1, account, &spent[key], shows_scopes);
    }
}

/// Draws a caller's calls on an arrow that has room for `places` of them. A run of equal calls
/// shares its labels: the scope above the arrow, and the answer below it.
fn draw_calls(sketch: &mut Sketch, lane: Area, caller: &Caller, places: usize, colour: Token) {
    sketch.arrow(lane.left_middle(), lane.right_middle(), Style::line(faded(colour), MEDIUM));
    let wire = lane.left_part(lane.w - sketch.em);
    let wire = wire.flattened_to((wire.w / MOST_CALLS as f32).min(lane.h / 3.0));
    let span = |first: usize, calls: usize| {
        wire.column(first, places).union(wire.column(first + calls - 1, places))
    };
    for (index, (_, status)) in caller.calls.iter().enumerate() {
        let cell = span(index, 1);
        sketch.circle(
            cell.middle(),
            0.4 * cell.shorter_side(),
            Style::filled(Token::Card).outlined(colour, THIN),
        );
        icons::call(sketch, cell, status.is_success(), colour);
    }

    let mut first = 0;
    for run in caller.calls.chunk_by(|(scope, _), (next, _)| scope == next) {
        let (scope, _) = run[0];
        let request = Text::new(&match run.len() {
            1 => scope.word().to_string(),
            calls => format!("{calls} × {}", scope.word()),
        });
        sketch.label(request, Place::at(span(first, run.len()).top_middle().up(sketch.em)));
        first += run.len();
    }

    let mut first = 0;
    for run in caller.calls.chunk_by(|(_, status), (_, next)| status == next) {
        let beads = span(first, run.len());
        let (_, status) = run[0];
        let brace = beads.padded(sketch.space.tiny, -sketch.space.small);
        sketch.line(
            brace.bottom_left(),
            brace.bottom_right(),
            Style::line(faded(Token::Soft), THIN),
        );
        let calls = run.len();
        let code = status.code();
        let answer = if status.is_success() {
            Text::name(&format!("{calls} passed")).or("OK").ink(colour)
        } else {
            Text::name(&format!("{calls} refused: {code}"))
                .or(&format!("code {code}"))
                .or(&code.to_string())
        };
        sketch.label(
            answer.small().optional(),
            Place::at(brace.bottom_middle().down(sketch.em)).within(beads.w),
        );
        first += calls;
    }
}

/// `spent` has the caller's colour for each call that the quota has counted.
fn draw_account(
    sketch: &mut Sketch,
    card: Area,
    number: u32,
    account: &Account,
    spent: &[Token],
    shows_scopes: bool,
) {
    sketch.card(card, CARD_CORNER * sketch.em, Look::Plain);
    let inner = card.padded(0.04 * card.w, 0.06 * card.h);
    let tracks = [
        Track::share(2.0).at_least(ICON * sketch.em).at_most(MAX_KEY_SIZE * sketch.em),
        sketch.lines(1).only_if(shows_scopes),
        Track::rest().at_most(ICON * sketch.em),
        sketch.lines(1),
    ];

    let [head, scopes, quota, count] = inner.rows(0.04 * card.h, tracks);
    let (icon, name) = head.split_left(0.42 * head.w);
    sketch.key(icon.middle(), (0.7 * icon.w).min(1.8 * icon.h), key_colour(number));
    sketch.label(
        large(sketch, Text::name(&format!("API key {number}")).or(&format!("key {number}"))),
        Place::left_in(name),
    );
    if shows_scopes {
        let words = account.scopes.iter().map(|scope| scope.word()).collect::<Vec<_>>().join(", ");
        let short =
            if account.scopes.len() == Scope::OPTIONS.len() { "scopes: all" } else { &words };
        sketch
            .label(Text::new(&format!("scopes: {words}")).or(short).small(), Place::inside(scopes));
    }

    // One dot for each call of the quota, filled once it is used.
    let dots = quota.padded(0.06 * quota.w, 0.0).grid(account.quota as usize, 1, 0.0);
    for (index, cell) in dots.cells().enumerate() {
        let free = Style::filled(Token::Card).outlined(Token::Soft, THIN);
        let style = spent.get(index).map_or(free, |colour| Style::filled(*colour));
        sketch.circle(cell.middle(), 0.4 * cell.shorter_side(), style);
    }
    let used = format!("quota: {} of {}", account.used, account.quota);
    sketch.label(Text::soft(&format!("{used} used")).or(&used), Place::inside(count));
}
