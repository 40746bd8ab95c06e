//! Draws a history as a timeline: a lane per client, and a bar per operation from invocation to
//! completion. Events are in chronological order, but not to scale.
//!
//! Colour is never the only cue: a letter, fill, outline or symbol carries the same information.

mod plan;

use crate::subjects::SubjectKind;
use draw::scene::{Scene, Token};
use explainer::View;
use explainer::words::{number, shortened};
use histories::history::{History, Kind, Op, Outcome};
use histories::linear::{Verdict, Violation};
use plan::{Bar, PAD, Plan, Role, SIGN, fitted};
use sim::order;
use sketch::sizes::{DOT_RADIUS, HAIRLINE, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Key, Look, Place, Point, Sketch, Style, Text};

/// The size of all text, and the height of a line of it.
const SIZE: f32 = 13.0;
const LINE: f32 = 20.0;
const EDGE: f32 = 12.0;
const BAR: f32 = 24.0;
/// The height of an operation's bar in narrow pictures, where the operation's number is drawn below
/// its label.
const STACKED: f32 = 40.0;
/// The space between two rows of bars.
const ROW_GAP: f32 = 7.0;
/// If the history is linearizable for every key, at most this many keys are drawn.
const KEYS: usize = 3;
/// More than any timeline needs. The picture ends where its last line does.
const SHEET_HEIGHT: f32 = 4_000.0;

/// A picture that is filled from the top down.
struct Sheet {
    sketch: Sketch,
    free: Area,
}

impl Sheet {
    fn next_row(&mut self, height: f32) -> Area {
        let (row, rest) = self.free.split_top(height);
        self.free = rest;
        row
    }

    fn paragraph(&mut self, text: Text) {
        let text = text.small().wrapping();
        let row = self.next_row(self.sketch.height_of(&text, self.free.w) + EDGE);
        self.sketch.label(text, Place::left_in(row));
    }
}

/// Draws an imported history: the key with the violation if there is one, or else the first keys.
pub fn scene(history: &History, verdict: Option<&Verdict>, width: f32) -> Scene {
    let sketch = Sketch::new(&View::sized(width.clamp(280.0, 1_400.0), SHEET_HEIGHT));
    let mut sheet = Sheet { free: sketch.frame().inset(EDGE), sketch };
    let (violation, keys) = match verdict {
        Some(Verdict::Broken(violation)) => (Some(violation), violation.key..violation.key + 1),
        _ => (None, 0..history.keys.len().min(KEYS) as u32),
    };
    let plans: Vec<_> = keys.map(|key| draw_key(&mut sheet, history, key, violation)).collect();
    if violation.is_none() && history.keys.len() > KEYS {
        sheet.paragraph(Text::soft(&format!(
            "{} more keys are not drawn.",
            number(history.keys.len() - KEYS)
        )));
    }
    draw_legend(&mut sheet, &plans);
    Scene { height: libm::ceilf(sheet.free.y + EDGE), ..sheet.sketch.finish() }
}

fn title(history: &History, key: u32, shown: usize, all: usize, is_broken: bool) -> String {
    let named = if history.keys.len() > 1 {
        format!(" on {}", shortened(&history.key(key), 24))
    } else {
        String::new()
    };
    let total = number(all);
    if shown == all {
        match all {
            1 => format!("The one operation{named}"),
            2 => format!("Both operations{named}"),
            _ => format!("All {total} operations{named}"),
        }
    } else if is_broken {
        format!("{shown} of {total} operations{named}, around the first violation")
    } else {
        format!("The first {shown} of {total} operations{named}")
    }
}

/// Draws the timeline of one key, and returns its plan.
fn draw_key<'a>(
    sheet: &mut Sheet,
    history: &'a History,
    key: u32,
    violation: Option<&Violation>,
) -> Plan<'a> {
    let of_key = history.ops.iter().filter(|op| op.key == key);
    let ops: Vec<&Op> = order::sorted_by_key(of_key, |op| op.invoked);

    // The gutter at the left has the clients' names.
    let name = |client: u32| Text::new(&shortened(&history.client(client), 12)).small();
    let names = (0..history.clients.len() as u32).map(name).chain([Text::soft("Client")]);
    let gutter = names.map(|name| sheet.sketch.width_of(&name)).fold(0.0, f32::max) + PAD;
    let room = sheet.free.w - gutter;

    // If a violation does not fit, try again with narrower bars of two lines.
    let (plan, is_whole) = fitted(history, &ops, violation, room, false);
    let plan = if is_whole { plan } else { fitted(history, &ops, violation, room, true).0 };

    sheet.paragraph(Text::name(&title(
        history,
        key,
        plan.bars.len(),
        ops.len(),
        violation.is_some(),
    )));

    let head = sheet.next_row(LINE);
    let body = sheet
        .next_row(plan.rows.len() as f32 * (ROW_GAP + if plan.stacked { STACKED } else { BAR }));
    sheet.next_row(EDGE + if violation.is_some() { LINE } else { 0.0 });
    let sketch = &mut sheet.sketch;
    let lanes = body.right_part(room);
    let rule = Style::line(Token::Line, HAIRLINE);
    sketch.label(Text::soft("Client"), Place::left_in(head));
    sketch.line(body.bottom_left(), body.bottom_right(), rule);
    for (nth, client) in plan.rows.iter().enumerate() {
        let Some(client) = client else { continue };
        let row = body.row(nth, plan.rows.len());
        sketch.line(row.top_left(), row.top_right(), rule);
        sketch.label(name(*client), Place::left_in(row));
    }

    // A dashed line with “+n” wherever operations are left out.
    for (x, count) in plan.gaps.iter().filter(|(_, omitted)| *omitted > 0) {
        let text = Text::soft(&format!("+{}", number(*count)));
        let top = lanes.top_left().right(*x);
        let area = sketch.area_of(&text, top).moved_into(lanes.in_row(head));
        sketch.line(top, top.down(lanes.h), Style::line(Token::Soft, HAIRLINE).dashed());
        sketch.label(text, Place::at(area.middle()));
    }

    let x_of = |event: usize| lanes.x + plan.event_x.get(event).copied().unwrap_or(0.0);
    if let Some(end) = plan.bars.iter().find(|bar| bar.role == Role::Stuck).and_then(|bar| bar.to) {
        let foot = Point::new(x_of(end), lanes.bottom() + ROW_GAP);
        sketch.line(Point::new(foot.x, lanes.y), foot, Style::line(Token::Red, THIN).dashed());
        sketch.label(
            Text::name("not linearizable from here on").small().ink(Token::Red),
            Place::below(foot),
        );
    }
    for bar in &plan.bars {
        let x = x_of(bar.from);
        let end = bar.to.map_or(lanes.x + plan.right.max(plan.width - 2.0), x_of);
        let area = Area {
            x,
            w: end - x,
            ..lanes.row(bar.row, plan.rows.len()).padded(0.0, ROW_GAP / 2.0)
        };
        // The area is inset because a hit area reacts a little beyond its edges.
        sketch.hit_area(
            area.inset(ROW_GAP / 2.0 + 1.0),
            SubjectKind::Op.subject(bar.op.id),
            &history.describe_op(bar.op),
        );
        draw_bar(sketch, bar, area, plan.stacked);
    }
    plan
}

fn look(op: &Op) -> Look {
    if op.outcome == Outcome::Fail {
        return Look::Ghost(Token::Soft);
    }
    match op.kind {
        Kind::Write(_) => Look::Tinted(Token::Orange),
        Kind::Read(_) => Look::Tinted(Token::Blue),
        Kind::Cas(..) => Look::Tinted(Token::Pink),
    }
}

fn draw_bar(sketch: &mut Sketch, bar: &Bar, area: Area, is_stacked: bool) {
    const CORNER: f32 = 4.0;
    sketch.card(area, CORNER, look(bar.op));
    let (_, inner) = area.split_left(PAD);
    let (sign, words) = inner.split_left(if bar.role == Role::Plain { 0.0 } else { SIGN });
    match bar.role {
        Role::Plain => {}
        Role::Against => {
            sketch.rect(area, CORNER, Style::line(Token::Ink, THICK));
            sketch.circle(sign.point(0.3, 0.5), DOT_RADIUS * sketch.em, Style::filled(Token::Ink));
        }
        Role::Stuck => {
            sketch.rect(area, CORNER, Style::line(Token::Red, THICK));
            sketch.cross(sign.point(0.3, 0.5), MARK_ARM * sketch.em);
        }
    }
    // If the outcome of an operation is unknown, its bar frays out at the right.
    if bar.to.is_none() {
        for gap in [0.0, PAD, 2.0 * PAD] {
            let stripe = area.right_part(0.0).moved(-gap, 0.0).grown(MEDIUM);
            sketch.rect(stripe, 0.0, Style::filled(Token::Card));
        }
    }

    let text = Text::new(&bar.text);
    let number = Text::new(&bar.number);
    let text = if is_stacked { text.over(number) } else { text.then(number) };
    sketch.label(text.small(), Place::left_in(words));
}

/// Explains the looks and signs that occur, in as many lines as they need.
fn draw_legend(sheet: &mut Sheet, plans: &[Plan]) {
    let has = |is: &dyn Fn(&Bar) -> bool| plans.iter().flat_map(|plan| &plan.bars).any(is);
    let square = |wanted: Look, words| {
        (has(&|bar| look(bar.op) == wanted), Key::square(Text::soft(words), wanted.style()))
    };
    let against = Key::dot(
        Text::soft("contradicts the crossed operation").or("contradicts it"),
        Style::filled(Token::Ink),
    );
    let has_gaps = plans.iter().flat_map(|plan| &plan.gaps).any(|(_, omitted)| *omitted > 0);

    // Each entry, after whether it is needed.
    let keys = [
        square(Look::Tinted(Token::Orange), "w write"),
        square(Look::Tinted(Token::Blue), "r read"),
        square(Look::Tinted(Token::Pink), "c compare-and-set"),
        (has(&|bar| bar.role == Role::Stuck), Key::cross(Text::soft("fits into no order"))),
        (has(&|bar| bar.role == Role::Against), against),
        (
            has(&|bar| bar.to.is_none()),
            Key::words(
                Text::soft("open at the right: outcome unknown").or("open: outcome unknown"),
            ),
        ),
        square(Look::Ghost(Token::Soft), "failed, did not happen"),
        (has_gaps, Key::words(Text::soft("+n: n operations are not drawn"))),
    ];

    // Start a new line whenever an entry does not fit.
    let mut line = Area::default();
    for (_, key) in keys.into_iter().filter(|(is_needed, _)| *is_needed) {
        let key = vec![key];
        let width = sheet.sketch.width_of_legend(&key).min(sheet.free.w);
        let (cell, rest) =
            if width > line.w { sheet.next_row(LINE) } else { line }.split_left(width);
        sheet.sketch.legend(cell, key);
        line = rest;
    }
}
