//! Timeline layout: chooses which operations of a history to show, and positions their bars.

use super::{SIZE, shortened};
use draw::scene::{Face, text_width};
use explainer::grouped;
use histories::history::{History, Kind, Op, Outcome};
use histories::linear::Violation;
use sim::order;

/// The minimum distance between two events (the start or end of an operation), in pixels.
const STEP: f32 = 9.0;
const WIDEST: f32 = 84.0;
/// The smallest distance between two events if operations are omitted between them, in pixels.
const GAP: f32 = 14.0;
/// The width reserved for a violation marker (cross or dot) to the left of a bar's label.
pub const SIGN: f32 = 17.0;
pub const PAD: f32 = 7.0;
/// The maximum number of operations considered for a timeline.
const MOST: usize = 60;
const ROWS: usize = 16;

#[derive(Clone, Copy, PartialEq)]
pub enum Role {
    Plain,
    Against,
    Stuck,
}

pub struct Bar<'a> {
    pub op: &'a Op,
    pub role: Role,
    pub text: String,
    /// The operation's number as a label. Empty unless the linearizability checker's explanation
    /// mentions the operation.
    pub number: String,
    /// `from` and `to` are the event indexes of the operation's start and end. `to` is `None` if
    /// the end is unknown.
    pub from: usize,
    pub to: Option<usize>,
    pub row: usize,
}

impl Bar<'_> {
    fn needs(&self, stacked: bool) -> f32 {
        let sign = if self.role == Role::Plain { 0.0 } else { SIGN };
        let text = text_width(&self.text, SIZE, 400, Face::Sans);
        let text = match (self.number.is_empty(), stacked) {
            (true, _) => text,
            (false, true) => text.max(text_width(&self.number, SIZE, 400, Face::Sans)),
            (false, false) => text + 6.0 + text_width(&self.number, SIZE, 400, Face::Sans),
        };
        text + sign + 2.0 * PAD + if self.to.is_none() { 12.0 } else { 0.0 }
    }
}

/// The operations that fit into the picture, and where their bars are.
pub struct Plan<'a> {
    pub stacked: bool,
    pub bars: Vec<Bar<'a>>,
    /// The horizontal position of each event, measured from the left end of the lanes.
    pub at: Vec<f32>,
    /// For each gap between events: its centre x, and how many omitted operations start in it.
    /// Includes the gaps before the first event and after the last.
    pub gaps: Vec<(f32, usize)>,
    /// For each row of the picture, its client; `None` if the row continues the client above it.
    pub rows: Vec<Option<u32>>,
    pub width: f32,
    /// The x at which the rightmost bar ends.
    pub right: f32,
}

fn label(history: &History, op: &Op) -> String {
    let value = |value: u32| shortened(&history.value(value), 10);
    let what = match op.kind {
        Kind::Write(to) => format!("w {}", value(to)),
        Kind::Read(Some(seen)) => format!("r {}", value(seen)),
        Kind::Read(None) => "r ?".to_string(),
        Kind::Cas(from, to) => format!("c {}→{}", value(from), value(to)),
    };
    let failed = if op.outcome == Outcome::Fail { " failed" } else { "" };
    format!("{what}{failed}")
}

/// Ranks a key's operations for display: first the operations in the linearizability violation,
/// then their neighbours in time.
fn ranked<'a>(ops: &[&'a Op], broken: Option<&Violation>) -> Vec<&'a Op> {
    let Some(violation) = broken else { return ops.iter().copied().take(MOST).collect() };
    let place = ops.iter().position(|op| op.id == violation.stuck).unwrap_or(0);
    let ranks: Vec<u64> = (0..ops.len())
        .map(|i| match ops.get(i).map(|op| op.id) {
            Some(id) if id == violation.stuck => 0,
            // Rank `against` in reverse, because its last operation completes the proof of the
            // violation.
            Some(id) => match violation.against.iter().rev().position(|other| *other == id) {
                Some(named) => 1 + named as u64,
                // Operations before the contradiction matter more than those after it, because
                // later ones cannot explain it.
                None => {
                    100 + if i < place { 2 * (place - i) as u64 } else { 4 * (i - place) as u64 }
                }
            },
            None => u64::MAX,
        })
        .collect();
    order::sorted_indices(&ranks)
        .into_iter()
        .filter_map(|i| ops.get(i as usize).copied())
        .take(MOST)
        .collect()
}

/// Chooses as many operations as fit into the picture, the most important first. Also returns
/// whether all operations that prove a violation of linearizability fit.
pub fn fitted<'a>(
    history: &History,
    ops: &[&'a Op],
    broken: Option<&Violation>,
    room: f32,
    stacked: bool,
) -> (Plan<'a>, bool) {
    let mut chosen: Vec<&Op> = Vec::new();
    let mut best = None;
    let mut whole = true;
    for op in ranked(ops, broken) {
        chosen.push(op);
        match plan(history, ops, &chosen, broken, room, stacked) {
            Some(plan) => best = Some(plan),
            // If an operation in the violation does not fit, keep trying later operations. If an
            // ordinary operation does not fit, stop.
            None if role(op, broken) != Role::Plain => {
                chosen.pop();
                whole = false;
            }
            None => break,
        }
    }
    let none = || Plan {
        stacked,
        bars: Vec::new(),
        at: Vec::new(),
        gaps: Vec::new(),
        rows: Vec::new(),
        width: 0.0,
        right: room,
    };
    (best.unwrap_or_else(none), whole)
}

fn role(op: &Op, broken: Option<&Violation>) -> Role {
    match broken {
        Some(violation) if violation.stuck == op.id => Role::Stuck,
        Some(violation) if violation.against.contains(&op.id) => Role::Against,
        _ => Role::Plain,
    }
}

/// The sort key of an operation's start event. At equal times, starts sort before ends.
fn begin(op: &Op) -> u64 {
    op.invoked.min(u64::MAX >> 2) * 2
}

/// Places the bars of the chosen operations; `None` if they do not all fit.
fn plan<'a>(
    history: &History,
    ops: &[&'a Op],
    chosen: &[&'a Op],
    broken: Option<&Violation>,
    room: f32,
    stacked: bool,
) -> Option<Plan<'a>> {
    let mut events: Vec<(u64, u32)> = Vec::new();
    for (i, op) in chosen.iter().enumerate() {
        events.push((begin(op), 2 * i as u32));
        if op.ends() != u64::MAX {
            events.push((op.ends().min(u64::MAX >> 2) * 2 + 1, 2 * i as u32 + 1));
        }
    }
    order::sort(&mut events);
    let mut bars: Vec<Bar> = chosen
        .iter()
        .map(|op| {
            let role = role(op, broken);
            let number = if role == Role::Plain { String::new() } else { format!("#{}", op.id) };
            Bar { op, role, text: label(history, op), number, from: 0, to: None, row: 0 }
        })
        .collect();
    for (place, (_, event)) in events.iter().enumerate() {
        if let Some(bar) = bars.get_mut((event / 2) as usize) {
            if event % 2 == 0 { bar.from = place } else { bar.to = Some(place) }
        }
    }
    // For each event, how many omitted operations begin between it and the event before.
    let mut hidden = Vec::with_capacity(events.len() + 1);
    let mut counted = 0;
    for until in events.iter().map(|event| event.0).chain([u64::MAX]) {
        let begun = ops.partition_point(|op| begin(op) < until);
        hidden.push(begun - counted);
        counted = begun;
    }
    for op in chosen {
        if let Some(count) = hidden.get_mut(events.partition_point(|event| event.0 <= begin(op))) {
            *count -= 1;
        }
    }
    let number_width =
        |count: usize| text_width(&format!("+{}", grouped(count as i64)), SIZE, 400, Face::Sans);
    // The right edge of the last “+n” label (a count of omitted operations) placed above the lanes.
    let mut numbers_end = 0.0f32;
    // Events are placed as close together as possible first; then the remaining room is shared
    // among them.
    let mut steps = Vec::with_capacity(events.len());
    let mut at: Vec<f32> = Vec::with_capacity(events.len());
    for (place, (_, event)) in events.iter().enumerate() {
        let before = at.last().copied().unwrap_or(0.0);
        let least = if place == 0 { 2.0 } else { STEP };
        let mut x = before + least;
        let count = hidden.get(place).copied().unwrap_or(0);
        if count > 0 {
            let wide = number_width(count);
            let apart =
                if place == 0 { GAP } else { 2.0 * (numbers_end + 6.0 + wide / 2.0 - before) };
            x = before + apart.max(GAP);
        }
        if let Some(bar) =
            bars.get((event / 2) as usize).filter(|bar| event % 2 == 1 && bar.from < place)
        {
            x = x.max(at.get(bar.from).copied().unwrap_or(0.0) + bar.needs(stacked));
        }
        if count > 0 {
            numbers_end = ((before + x) / 2.0 + number_width(count) / 2.0).max(number_width(count));
        }
        steps.push(x - before);
        at.push(x);
    }
    let mut right = at.last().copied().unwrap_or(0.0);
    let open = bars.iter().filter(|bar| bar.to.is_none());
    for bar in open {
        right = right.max(at.get(bar.from).copied().unwrap_or(0.0) + bar.needs(stacked));
    }
    let after = match hidden.last() {
        None | Some(0) => 2.0,
        Some(count) => (numbers_end + 6.0 + number_width(*count) - right).max(GAP),
    };
    let total = right + after;
    if total > room {
        return None;
    }
    let more = ((room - total) / events.len().max(1) as f32).min(WIDEST);
    let mut x = 0.0;
    for (place, (at, step)) in at.iter_mut().zip(&steps).enumerate() {
        x += step + if place == 0 { 0.0 } else { more };
        *at = x;
    }
    let right = right + more * events.len().saturating_sub(1) as f32;
    let mut gaps = Vec::new();
    for (place, count) in hidden.iter().enumerate() {
        let (from, to) = match (place.checked_sub(1).and_then(|i| at.get(i)), at.get(place)) {
            (None, Some(to)) => (0.0, *to),
            (Some(from), Some(to)) => (*from, *to),
            (Some(_), None) => (right + after, right + after),
            (None, None) => (0.0, 0.0),
        };
        gaps.push(((from + to) / 2.0, *count));
    }
    let rows = rows(history, &mut bars)?;
    Some(Plan { stacked, bars, at, gaps, rows, width: room, right })
}

/// Gives each client a row, in the order of their names, and more rows if its operations overlap.
fn rows(history: &History, bars: &mut [Bar]) -> Option<Vec<Option<u32>>> {
    let begins: Vec<u64> = bars.iter().map(|bar| bar.from as u64).collect();
    let by_begin = order::sorted_indices(&begins);
    let mut clients: Vec<u32> = Vec::new();
    for bar in bars.iter() {
        if !clients.contains(&bar.op.client) {
            clients.push(bar.op.client);
        }
    }
    // Clients whose names are numbers come first, in numeric order. All others follow in the order
    // in which they appear.
    let number = |client: &u32| history.client(*client).parse::<u64>().unwrap_or(u64::MAX);
    let numbers: Vec<u64> = clients.iter().map(number).collect();
    let mut out = Vec::new();
    for client in
        order::sorted_indices(&numbers).into_iter().filter_map(|i| clients.get(i as usize).copied())
    {
        // For each of this client's rows, the event index at which the row becomes free for another
        // bar.
        let mut free: Vec<usize> = Vec::new();
        let first = out.len();
        for i in &by_begin {
            let Some(bar) = bars.get_mut(*i as usize).filter(|bar| bar.op.client == client) else {
                continue;
            };
            let row = free.iter().position(|until| *until <= bar.from).unwrap_or(free.len());
            let until = bar.to.unwrap_or(usize::MAX);
            match free.get_mut(row) {
                Some(place) => *place = until,
                None => {
                    free.push(until);
                    out.push((free.len() == 1).then_some(client));
                }
            }
            bar.row = first + row;
        }
    }
    (out.len() <= ROWS).then_some(out)
}
