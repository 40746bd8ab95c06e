//! Timeline layout: chooses which operations of a history to show, and positions their bars.
//!
//! An *event* is the start or the end of an operation. Events are placed from left to right in
//! their order, but not to scale. Operations are added by importance until no more fit.

use super::{SIZE, shortened};
use draw::scene::{Face, text_width};
use explainer::grouped;
use histories::history::{History, Kind, Op, Outcome};
use histories::linear::Violation;
use sim::order;

/// The minimum distance between two events (the start or end of an operation), in pixels.
const STEP: f32 = 9.0;
/// The most that is added to the distance between two events to fill the width, in pixels.
const MAX_EXTRA_GAP_PX: f32 = 84.0;
/// The smallest distance between two events if operations are omitted between them, in pixels.
const GAP: f32 = 14.0;
/// The width reserved for a violation marker (cross or dot) to the left of a bar's label.
pub const SIGN: f32 = 17.0;
pub const PAD: f32 = 7.0;
/// The maximum number of operations considered for a timeline.
const MOST_OPS: usize = 60;
/// The maximum number of rows.
const MOST_ROWS: usize = 16;

/// An operation's part in a violation of linearizability.
#[derive(Clone, Copy, PartialEq)]
pub enum Role {
    Plain,
    /// It contradicts the stuck operation.
    Against,
    /// It fits into no order.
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
    /// The least width for the bar's label. If `stacked`, the number goes below the text.
    fn least_width(&self, stacked: bool) -> f32 {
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
    pub event_x: Vec<f32>,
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
    let Some(violation) = broken else { return ops.iter().copied().take(MOST_OPS).collect() };
    let place = ops.iter().position(|op| op.id == violation.stuck).unwrap_or(0);
    let rank = |&(index, op): &(usize, &&Op)| {
        if op.id == violation.stuck {
            return 0;
        }
        // Rank `against` in reverse, because its last operation completes the proof of the
        // violation.
        if let Some(from_end) = violation.against.iter().rev().position(|id| *id == op.id) {
            return 1 + from_end as u64;
        }
        // Operations before the contradiction matter more than those after it, because later ones
        // cannot explain it.
        let distance = if index < place { 2 * (place - index) } else { 4 * (index - place) };
        100 + distance as u64
    };
    let by_rank = order::sorted_by_key(ops.iter().enumerate(), rank);
    by_rank.into_iter().map(|(_, op)| *op).take(MOST_OPS).collect()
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
        event_x: Vec::new(),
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

/// An event's sort key, and its code: twice the index of its bar, plus one if it is the end. This
/// is the pair that `order::sort` takes.
type Event = (u64, u32);

/// The events of the chosen operations, in the order of time.
fn events_of(chosen: &[&Op]) -> Vec<Event> {
    let mut events = Vec::new();
    for (index, op) in chosen.iter().enumerate() {
        let start_code = 2 * index as u32;
        events.push((begin(op), start_code));
        let has_end = op.ends() != u64::MAX;
        if has_end {
            events.push((op.ends().min(u64::MAX >> 2) * 2 + 1, start_code + 1));
        }
    }
    order::sort(&mut events);
    events
}

/// For each event, how many omitted operations begin between it and the event before. A last entry
/// counts those after all events.
fn omitted_before(events: &[Event], ops: &[&Op], chosen: &[&Op]) -> Vec<usize> {
    let mut omitted = Vec::with_capacity(events.len() + 1);
    let mut counted = 0;
    for until in events.iter().map(|(time, _)| *time).chain([u64::MAX]) {
        let begun = ops.partition_point(|op| begin(op) < until);
        omitted.push(begun - counted);
        counted = begun;
    }

    // So far, the chosen operations are counted, too.
    for op in chosen {
        let next_event = events.partition_point(|(time, _)| *time <= begin(op));
        if let Some(count) = omitted.get_mut(next_event) {
            *count -= 1;
        }
    }
    omitted
}

/// The width of the label “+n”, which counts omitted operations above the lanes.
fn count_width(count: usize) -> f32 {
    text_width(&format!("+{}", grouped(count as i64)), SIZE, 400, Face::Sans)
}

/// The events, placed as close together as their labels allow.
struct Packed {
    /// The distance of each event from the one before.
    steps: Vec<f32>,
    /// The x at which the rightmost bar ends.
    right: f32,
    /// The space that is needed after that.
    margin: f32,
}

fn pack(event_count: usize, bars: &[Bar], omitted: &[usize], stacked: bool) -> Packed {
    let mut steps = Vec::with_capacity(event_count);
    let mut event_x: Vec<f32> = Vec::with_capacity(event_count);
    let end_of_label = |bar: &Bar, event_x: &[f32]| {
        event_x.get(bar.from).copied().unwrap_or(0.0) + bar.least_width(stacked)
    };
    // The right edge of the last label “+n”.
    let mut counts_end = 0.0f32;

    for (event, &count) in omitted.iter().take(event_count).enumerate() {
        let before = event_x.last().copied().unwrap_or(0.0);
        let step = match (event, count) {
            (0, 0) => 2.0,
            (0, _) => GAP,
            (_, 0) => STEP,
            // The label “+n” is centred in the gap, and has to clear the one before it.
            _ => (2.0 * (counts_end + 6.0 + count_width(count) / 2.0 - before)).max(GAP),
        };
        let mut x = before + step;
        if let Some(bar) = bars.iter().find(|bar| bar.to == Some(event) && bar.from < event) {
            x = x.max(end_of_label(bar, &event_x));
        }
        if count > 0 {
            counts_end = ((before + x) / 2.0 + count_width(count) / 2.0).max(count_width(count));
        }
        steps.push(x - before);
        event_x.push(x);
    }

    let mut right = event_x.last().copied().unwrap_or(0.0);
    for open_bar in bars.iter().filter(|bar| bar.to.is_none()) {
        right = right.max(end_of_label(open_bar, &event_x));
    }
    let margin = match omitted.last() {
        None | Some(0) => 2.0,
        Some(count) => (counts_end + 6.0 + count_width(*count) - right).max(GAP),
    };
    Packed { steps, right, margin }
}

/// Places the bars of the chosen operations in a width of `room`; `None` if they do not all fit.
fn plan<'a>(
    history: &History,
    ops: &[&'a Op],
    chosen: &[&'a Op],
    broken: Option<&Violation>,
    room: f32,
    stacked: bool,
) -> Option<Plan<'a>> {
    let events = events_of(chosen);
    let new_bar = |op: &&'a Op| {
        let role = role(op, broken);
        let number = if role == Role::Plain { String::new() } else { format!("#{}", op.id) };
        Bar { op, role, text: label(history, op), number, from: 0, to: None, row: 0 }
    };
    let mut bars: Vec<Bar> = chosen.iter().map(new_bar).collect();
    for (event, (_, code)) in events.iter().enumerate() {
        if let Some(bar) = bars.get_mut((code / 2) as usize) {
            if code % 2 == 0 { bar.from = event } else { bar.to = Some(event) }
        }
    }

    let omitted = omitted_before(&events, ops, chosen);
    let Packed { steps, right, margin } = pack(events.len(), &bars, &omitted, stacked);
    let total = right + margin;
    if total > room {
        return None;
    }

    // Share the remaining width among the events.
    let extra = ((room - total) / events.len().max(1) as f32).min(MAX_EXTRA_GAP_PX);
    let mut event_x = Vec::with_capacity(events.len());
    let mut x = 0.0;
    for (event, step) in steps.iter().enumerate() {
        x += step + if event == 0 { 0.0 } else { extra };
        event_x.push(x);
    }
    let right = right + extra * events.len().saturating_sub(1) as f32;

    let mut gaps = Vec::new();
    for (event, count) in omitted.iter().enumerate() {
        let previous_x = event.checked_sub(1).and_then(|previous| event_x.get(previous));
        let (from, to) = match (previous_x, event_x.get(event)) {
            (None, Some(to)) => (0.0, *to),
            (Some(from), Some(to)) => (*from, *to),
            (Some(_), None) => (right + margin, right + margin),
            (None, None) => (0.0, 0.0),
        };
        gaps.push(((from + to) / 2.0, *count));
    }

    let rows = rows(history, &mut bars)?;
    Some(Plan { stacked, bars, event_x, gaps, rows, width: room, right })
}

/// Gives each client a row, in the order of their names, and more rows if its operations overlap.
fn rows(history: &History, bars: &mut [Bar]) -> Option<Vec<Option<u32>>> {
    let by_begin = order::sorted_by_key(0..bars.len(), |index| bars[*index].from as u64);
    let mut clients: Vec<u32> = Vec::new();
    for bar in bars.iter() {
        if !clients.contains(&bar.op.client) {
            clients.push(bar.op.client);
        }
    }
    // Clients whose names are numbers come first, in numeric order. All others follow in the order
    // in which they appear.
    let number = |client: &u32| history.client(*client).parse::<u64>().unwrap_or(u64::MAX);

    let mut rows = Vec::new();
    for client in order::sorted_by_key(clients, number) {
        // For each of this client's rows, the event index at which the row becomes free for another
        // bar.
        let mut free: Vec<usize> = Vec::new();
        let first = rows.len();
        for i in &by_begin {
            let Some(bar) = bars.get_mut(*i).filter(|bar| bar.op.client == client) else {
                continue;
            };
            let row = free.iter().position(|until| *until <= bar.from).unwrap_or(free.len());
            let until = bar.to.unwrap_or(usize::MAX);
            match free.get_mut(row) {
                Some(place) => *place = until,
                None => {
                    free.push(until);
                    rows.push((free.len() == 1).then_some(client));
                }
            }
            bar.row = first + row;
        }
    }
    (rows.len() <= MOST_ROWS).then_some(rows)
}
