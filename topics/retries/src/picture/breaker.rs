//! Draws the circuit breaker as an electrical switch in the wire, whose lever lifts when the
//! breaker opens. Below it is the *window*: the recent outcomes by which it decides. With enough
//! room, a diagram of its three states follows.
//!
//! Angles are in turns, clockwise from the top.

use super::{Extra, Lane};
use crate::actions::TRIP_LABEL;
use crate::calls::BREAKER;
use crate::model::breaker::{Breaker, State, Trip};
use crate::records::LATEST_KEPT;
use crate::settings::Action;
use draw::motion::{between, ease, lerp};
use draw::scene::{Ink, Token};
use explainer::words::{count, duration, number};
use sim::{MS, Micros};
use sketch::sizes::{
    BADGE_RADIUS, CARD_CORNER, DOT_RADIUS, LINE_HEIGHT, MARK_ARM, MEDIUM, PILL_HEIGHT, THIN,
};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// How long the lever takes to follow a change of state.
const SWING: Micros = 200 * MS;
/// The room under its wire in which a breaker shows its three states.
const LARGE_WIDTH: Em = Em(11.0);
const LARGE_HEIGHT: Em = Em(12.5);
/// How far any other breaker reaches below its wire.
const SMALL_HEIGHT: Em = Em(6.4);
const MIN_WINDOW_HEIGHT: Em = Em(1.1);
const LEFTWARDS: f32 = 0.75;
const RIGHTWARDS: f32 = 0.25;

pub fn describe(state: State) -> (&'static str, Token) {
    match state {
        State::Closed => ("closed", Token::Green),
        State::Open => ("open", Token::Red),
        State::HalfOpen => ("half-open", Token::Orange),
    }
}

/// How far the lever is lifted, in turns.
fn lift(state: State) -> f32 {
    match state {
        State::Closed => 0.0,
        State::HalfOpen => 0.025,
        State::Open => 0.075,
    }
}

/// Draws as much of the breaker as the area has room for, on a wire at the height `y`. Returns
/// where a note may point.
pub fn draw(sketch: &mut Sketch, area: Area, y: f32, lane: Lane) -> Option<Point> {
    const MIN_LEVER_HEIGHT: Em = Em(1.6);
    let breaker = lane.calls.breaker.as_ref()?;
    let Sketch { em, space, .. } = *sketch;
    let (above, below) = area.split_top(y - area.y);
    let is_large = below.w >= LARGE_WIDTH * em && below.h >= LARGE_HEIGHT * em;
    let below = if is_large { below } else { below.top_part(SMALL_HEIGHT * em) };
    let panel = above.union(below);
    sketch.rect(panel, CARD_CORNER * em, Style::filled(Token::Paper).outlined(Token::Line, THIN));
    sketch.hit_area(panel, BREAKER.subject(), "Breaker");

    let title = Track::fixed(PILL_HEIGHT * em + space.tiny).optional();
    let [title, lever] = above.rows(0.0, [title, Track::rest().at_least(MIN_LEVER_HEIGHT * em)]);
    // One of several lanes has the name in its heading.
    let name = Text::name("Circuit breaker").or("Breaker").optional_if(!lane.is_alone());
    sketch.label(name, Place::inside(title.padded(space.small, 0.0)));
    let pull = draw_switch(sketch, lever, lane, breaker.state(lane.now() / MS));

    let below = below.inset(space.small);
    if is_large {
        return Some(draw_large(sketch, below, pull, lane, breaker));
    }
    draw_small(sketch, below, lane, breaker);

    // The note is above several lanes, and under a single one.
    Some(panel.point(0.85, if lane.is_alone() { 1.0 } else { 0.0 }))
}

/// The state in a word, over the window and the attempts that were turned away.
fn draw_small(sketch: &mut Sketch, area: Area, lane: Lane, breaker: &Breaker) {
    let line = sketch.lines(1);
    let window = Track::content(MIN_WINDOW_HEIGHT * sketch.em, LINE_HEIGHT * sketch.em).optional();
    let [status, window, sum, refusals, _] =
        area.rows(0.0, [line, window, line.optional(), line.optional(), Track::rest()]);
    sketch.label(name_of(breaker.state(lane.now() / MS), true), Place::at(status.middle()));
    draw_window(sketch, window, sum, lane, breaker);
    if let Some((words, hue)) = turned_away(lane) {
        sketch.label(Text::name(&words).small().ink(hue).optional(), Place::inside(refusals));
    }
}

/// Draws the window and the three states. A dashed line connects the window to the lever at `pull`.
/// Returns where a note may point.
fn draw_large(
    sketch: &mut Sketch,
    area: Area,
    pull: Point,
    lane: Lane,
    breaker: &Breaker,
) -> Point {
    const MAX_WINDOW_HEIGHT: Em = Em(3.4);
    const MIN_TRIANGLE_HEIGHT: Em = Em(9.5);
    let Sketch { em, space, .. } = *sketch;
    let state = breaker.state(lane.now() / MS);
    let window = Track::share(1.0).at_most(MAX_WINDOW_HEIGHT * em);
    let tracks =
        [Track::fixed(PILL_HEIGHT * em + space.medium), window, sketch.lines(1), Track::share(2.6)];
    let [refusals, window, sum, states] = area.rows(space.tiny, tracks);
    let ink = if state == State::Open { Token::Red.into() } else { WIRE };
    sketch.line(pull, Point { y: window.y, ..pull }, Style::line(ink, THIN).dashed());
    if let Some((words, hue)) = turned_away(lane) {
        let (sign, rest) = refusals.split_left(em);
        if lane.calls.held.is_empty() {
            sketch.chevron(sign.middle(), MARK_ARM * em, LEFTWARDS, hue);
        }
        sketch.label(Text::tag(&words, Look::Tinted(hue)), Place::left_in(rest));
    }
    draw_window(sketch, window.padded(space.small, 0.0), sum, lane, breaker);

    // With the chart of the load, which shows when the breaker was open, the simple form is enough.
    if states.h >= MIN_TRIANGLE_HEIGHT * em && !lane.shows(Extra::Load) {
        draw_states(sketch, states, lane, breaker);
    } else {
        draw_states_in_row(sketch, states, state);
    }
    states.right_middle().right(space.small)
}

/// Draws the lever on the lower edge of an area. Returns the point at which the window is attached
/// to it.
fn draw_switch(sketch: &mut Sketch, area: Area, lane: Lane, state: State) -> Point {
    /// The lever's length at most, as a share of the width and as a multiple of the height.
    const SHARE_OF_WIDTH: f32 = 0.56;
    const MULTIPLE_OF_HEIGHT: f32 = 1.8;

    // The lever swings from the previous state to the present one.
    let mut changes = lane.calls.records.breaker_states.iter().rev();
    let since = changes.next().map_or(0, |(at, _)| *at);
    let before = changes.next().map_or(State::Closed, |(_, state)| *state);
    let turns = lerp(lift(before), lift(state), ease(between(lane.now(), since, since + SWING)));

    let swing = area.narrowed_to((SHARE_OF_WIDTH * area.w).min(MULTIPLE_OF_HEIGHT * area.h));
    let hinge = swing.bottom_left();
    let contact = swing.bottom_right();
    let tip = hinge.on_circle(swing.w, RIGHTWARDS - turns);
    let knob = (swing.w / 15.0).min(BADGE_RADIUS * sketch.em).max(DOT_RADIUS * sketch.em);
    sketch.wire(
        &Path::through([area.bottom_left(), hinge]).jump_to(contact).line_to(area.bottom_right()),
    );
    let ink = if state == State::HalfOpen { Token::Orange.into() } else { WIRE };
    sketch.line(hinge, contact, Style::line(ink, THIN).dashed());
    sketch.line(hinge, tip, Style::line(Token::Ink, 0.85 * knob));
    sketch.circle(tip, 0.8 * knob, Style::filled(Token::Ink));
    for end in [hinge, contact] {
        sketch.circle(end, knob, Style::filled(Token::Card).outlined(Token::Ink, knob / 3.0));
    }
    sketch.action_button(
        swing.bottom_part(swing.w / 2.0).moved(0.0, knob),
        TRIP_LABEL,
        &Action::Trip,
    );
    hinge.along(tip, 0.85)
}

/// A label and its colour for the attempts that the breaker holds, or else for those that it has
/// refused.
fn turned_away(lane: Lane) -> Option<(String, Token)> {
    let blocked = &lane.calls.records.blocked;
    let is_recent = blocked.is_recent(lane.now());
    let held = lane.calls.held.len();
    if held > 0 {
        return Some((format!("holds {}", number(held)), Token::Orange));
    }
    if blocked.count == 0 {
        return None;
    }

    // A fresh refusal names its attempt, if the attempt has a label. Otherwise the refusals are
    // counted.
    let label = if is_recent {
        blocked.latest.back().and_then(|request| lane.label(request))
    } else {
        None
    };
    let colour = if is_recent { Token::Red } else { Token::Soft };
    Some((label.unwrap_or(number(blocked.count)) + " refused", colour))
}

/// Whether anything has failed yet. Until then, the breaker's count and its rule are not written
/// out.
fn has_seen_failure(lane: Lane) -> bool {
    lane.system.stats.total.failed + lane.system.stats.total.refused > 0
}

/// Draws the outcomes that the breaker counts in `frame`, and a summary in words in `sum`.
fn draw_window(sketch: &mut Sketch, frame: Area, sum: Area, lane: Lane, breaker: &Breaker) {
    if frame.is_empty() {
        return;
    }
    sketch.rect(
        frame,
        CARD_CORNER * sketch.em,
        Style::filled(Token::Card).outlined(Token::Line, THIN),
    );
    let inside = frame.inset(sketch.space.small.min(frame.h / 5.0));
    let text = match breaker.trip() {
        Trip::InARow(_) => {
            draw_latest(sketch, inside, lane);
            let newest_first = lane.calls.records.breaker_failures.iter().rev();
            let shown = newest_first.take_while(|has_failed| **has_failed).count();
            let is_open = breaker.state(lane.now() / MS) == State::Open;
            let failures = if is_open { shown } else { breaker.failures_in_a_row() as usize };
            if failures == 0 {
                return;
            }
            Text::soft(&(count(failures, "failure") + " in a row"))
                .or(&(number(failures) + " in a row"))
        }
        Trip::Rate { percent, buckets, bucket_ms, .. } => {
            let (calls, failures) = breaker.window();
            draw_share(sketch, inside, calls.max(failures) as usize, failures as usize, percent);
            let share = format!("{} of {} failed", number(failures), number(calls.max(failures)));
            Text::soft(&format!("{share} in {}", duration(buckets as u64 * bucket_ms * MS)))
                .or(&share)
        }
    };
    if has_seen_failure(lane) {
        sketch.label(text.optional(), Place::inside(sum));
    }
}

/// The latest outcomes, the newest at the right.
fn draw_latest(sketch: &mut Sketch, area: Area, lane: Lane) {
    for (index, has_failed) in lane.calls.records.breaker_failures.iter().enumerate() {
        let cell = area.column(index, LATEST_KEPT);
        let arm = (cell.w / 3.5).min(cell.h / 2.0);
        if *has_failed { sketch.cross(cell.middle(), arm) } else { sketch.tick(cell.middle(), arm) }
    }
}

/// A mark for each call in the window, the failures first; or a bar, if the calls are too many for
/// that.
fn draw_share(sketch: &mut Sketch, area: Area, calls: usize, failures: usize, percent: u32) {
    const MIN_MARK_WIDTH: Em = Em(0.6);
    let rows = ((area.h / sketch.em) as usize).clamp(1, 2);
    let grid = area.grid(calls.div_ceil(rows).max(LATEST_KEPT), rows, 0.0);
    if grid.cell(0).w < MIN_MARK_WIDTH * sketch.em {
        sketch.meter(
            area.flattened_to(sketch.em),
            failures as f32 / calls.max(1) as f32,
            Token::Red,
        );
        let threshold = percent as f32 / 100.0;
        return sketch.line(
            area.point(threshold, 0.0),
            area.point(threshold, 1.0),
            Style::line(Token::Ink, THIN),
        );
    }

    let place = |index: usize| grid.cell(index).middle();
    let arm = (grid.cell(0).w / 4.0).min(MARK_ARM * sketch.em);
    let crosses =
        (0..failures).fold(Path::default(), |path, index| path.with_cross(place(index), arm));
    sketch.path(&crosses, Style::line(Token::Red, MEDIUM));
    sketch.dots((failures..calls).map(place), arm, WIRE);
}

fn name_of(state: State, is_current: bool) -> Text {
    let (word, hue) = describe(state);
    if is_current { Text::name(word).small().ink(hue) } else { Text::soft(word) }
}

/// The three states as a triangle, with the transitions between them.
fn draw_states(sketch: &mut Sketch, area: Area, lane: Lane, breaker: &Breaker) {
    const MAX_DISC_SIZE: Em = Em(3.2);
    const MAX_WAY_LENGTH: Em = Em(4.0);
    let Sketch { em, space, .. } = *sketch;
    let current = breaker.state(lane.now() / MS);
    let disc = Track::share(1.0).at_most(MAX_DISC_SIZE * em);
    let tracks = [
        sketch.lines(1),
        disc,
        Track::share(1.0).at_most(MAX_WAY_LENGTH * em),
        disc,
        sketch.lines(1),
    ];
    let [_, upper, ways, lower, _] = area.rows(space.small, tracks);

    let radius = upper.h / 2.0;
    let closed = upper.point(0.16, 0.5);
    let open = upper.point(0.84, 0.5);
    let half_open = lower.middle();
    let ring = radius + space.small;
    for (state, at) in [(State::Closed, closed), (State::Open, open), (State::HalfOpen, half_open)]
    {
        draw_state(sketch, at, radius, state, state == current);
        let disc = Area::of_disc(at, ring);
        let place = if state == State::HalfOpen { Place::below(disc) } else { Place::above(disc) };
        sketch.label(name_of(state, state == current), place);
    }
    let (opened, reopens) = breaker.open_time();
    if current == State::Open {
        sketch.timer_ring(
            open,
            ring,
            1.0 - between(lane.now(), opened * MS, reopens * MS),
            Token::Red,
        );
    }

    // The transitions. The two between open and half-open are moved apart.
    let apart = space.small;
    for (from, to, shift) in [
        (closed, open, 0.0),
        (open, half_open, apart),
        (half_open, open, -apart),
        (half_open, closed, 0.0),
    ] {
        let [start, end] =
            [from.towards(to, ring), to.towards(from, ring)].map(|point| point.right(shift));
        sketch.arrow(start, end, Style::line(WIRE, THIN));
    }

    if has_seen_failure(lane) {
        let rule = match breaker.trip() {
            Trip::InARow(most) => format!("{most} in a row"),
            Trip::Rate { percent, .. } => format!("over {percent}%"),
        };
        sketch.label(
            Text::soft(&rule),
            Place::above(upper.middle()).within(open.x - closed.x - 2.0 * radius),
        );
    }

    // The transitions back to closed are labelled once the breaker has opened.
    if lane.calls.counts.trips > 0 {
        let wait = format!("after {}", duration((reopens - opened) * MS));
        sketch.label(Text::soft(&wait), Place::ending_at(lower.top_right().down(space.small)));
        sketch.label(
            Text::soft("trial").over(Text::soft("works")),
            Place::starting_at(lower.top_left()),
        );
        sketch.label(Text::soft("fails").optional(), Place::at(ways.top_middle()));
    }
}

/// The three states as a cycle in a low area.
fn draw_states_in_row(sketch: &mut Sketch, area: Area, current: State) {
    const STATES: [State; 3] = [State::Closed, State::Open, State::HalfOpen];
    const MAX_DISC_SIZE: Em = Em(2.4);
    let Sketch { em, space, .. } = *sketch;
    let tracks =
        [sketch.lines(1), Track::rest().at_most(MAX_DISC_SIZE * em), Track::fixed(space.large)];
    let [names, row, way_back] = area.rows(0.0, tracks);
    let columns = row.columns(
        0.0,
        STATES.map(|state| Track::rest().at_least(sketch.width_of(&name_of(state, true)))),
    );
    for (state, column) in STATES.into_iter().zip(columns) {
        draw_state(sketch, column.middle(), row.h / 2.0, state, state == current);
        sketch.label(name_of(state, state == current), Place::inside(column.in_row(names)));
    }

    let [closed, open, half_open] =
        columns.map(|column| Area::of_disc(column.middle(), row.h / 2.0 + space.tiny));
    let style = Style::line(WIRE, THIN);
    sketch.arrow(closed.right_middle(), open.left_middle(), style);
    sketch.arrow(open.right_middle(), half_open.left_middle(), style);
    let [start, end] = [half_open, closed].map(Area::bottom_middle);
    let [first_bend, second_bend] =
        [start, end].map(|point| Point { y: way_back.bottom(), ..point });
    sketch.arrow_along(&Path::rounded(&[start, first_bend, second_bend, end], space.small), style);
}

/// A disc with a small switch in this state.
fn draw_state(sketch: &mut Sketch, at: Point, radius: f32, state: State, is_current: bool) {
    /// So small a lever has to rise further to be seen.
    const EXAGGERATION: f32 = 1.7;
    let (disc, ink) = match describe(state) {
        (_, hue) if is_current => (Style::filled(hue), Ink::from(hue.text_on())),
        _ => (Style::filled(Token::Card).outlined(WIRE, THIN), Token::Soft.into()),
    };
    sketch.circle(at, radius, disc);
    let [hinge, contact] = [0.25, 0.75].map(|across| Area::of_disc(at, radius).point(across, 0.58));
    sketch.line(
        hinge,
        hinge.on_circle(radius, RIGHTWARDS - EXAGGERATION * lift(state)),
        Style::line(ink, MEDIUM),
    );
    sketch.dots([hinge, contact], radius / 7.0, ink);
}
