//! Draws how a server decides whether user B is online.
//!
//! From left to right: B's phone, the server inside a ring that counts down the heartbeat timeout,
//! and a dot for each of B's friends. Below them is a timeline of the phone's signal, its
//! heartbeats, B's status, and the updates that were sent to the friends.

use super::phone;
use crate::model::Status;
use crate::world::presence::{PHONE, Presence, SERVER};
use crate::world::{OUTER_DELAY, device_subject, server_name, server_subject};
use draw::motion::between;
use draw::scene::{Ink, Token};
use explainer::words::{count, duration, number, seconds};
use sim::{Micros, SECOND};
use sketch::sizes::{
    BADGE_RADIUS, CELL_CORNER, DOT_RADIUS, HAIRLINE, ICON, MARK_ARM, PILL_HEIGHT, THICK, THIN,
};
use sketch::{
    Area, Em, Look, Path, Place, Point, Sketch, Style, Text, TimeScale, Track, WIRE, hue,
};

/// The time that the history shows.
const SPAN: Micros = 15 * SECOND;
const MIN_HISTORY_HEIGHT: Em = Em(6.6);
// The widths of the columns, as multiples of the phone's.
const SERVER_WEIGHT: f32 = 1.95;
const FRIENDS_WEIGHT: f32 = 2.05;
/// The least width of the phone, as a share of its height.
const PHONE_ASPECT: f32 = 0.53;
/// The timer's greatest width, as a share of its column's.
const TIMER_SHARE: f32 = 0.6;
/// A smaller timer holds only the server, and B's status is left to the timeline.
const TIMER_WITH_STATUS: Em = Em(7.5);
const RACK_ASPECT: f32 = 1.3;
const FAN_INK: Ink = Ink::with_alpha(Token::Soft, 110);

pub fn draw(sketch: &mut Sketch, presence: &Presence, at: Micros, note: Area, stage: Area) {
    let history = Track::rest().at_least(MIN_HISTORY_HEIGHT * sketch.em);
    let [top, history] = stage.rows(sketch.space.medium, [Track::share(2.0), history]);
    let [phone, server, friends] = top
        .columns(0.0, [Track::rest(), Track::share(SERVER_WEIGHT), Track::share(FRIENDS_WEIGHT)]);
    let phone = phone.flattened_to(phone.w / PHONE_ASPECT);
    let timer =
        server.narrowed_to(TIMER_SHARE * server.w).padded(0.0, PILL_HEIGHT * sketch.em).fitted(1.0);

    draw_phone(sketch, presence, phone);
    draw_friends(sketch, presence, at, friends, timer.right_middle());
    draw_server(sketch, presence, at, timer);
    draw_connection(sketch, presence, at, phone.right_middle(), timer.left_middle());
    draw_history(sketch, presence, at, history);
    sketch.note(note, Text::note(&remark(presence)), timer.top_middle());
}

/// The sentence above the picture.
fn remark(presence: &Presence) -> String {
    let has_signal = presence.has_signal();
    let gaps = presence.signal_changes.len() / 2;
    match (presence.tracker.status(), has_signal) {
        (Status::Online, false) => "B has no signal, but still counts as online.".into(),
        (Status::Offline, _) => match presence.noticed_after {
            Some(after) if !has_signal => {
                format!("B counts as offline, {} after the signal was lost.", seconds(after))
            }
            _ => "B counts as offline.".into(),
        },
        (Status::Online, true) if gaps > 0 => {
            let changes = count(presence.status_changes.len(), "change");
            format!("{} in the signal, {changes} of B’s status.", count(gaps, "gap"))
        }
        (Status::Online, true) if presence.has_heartbeats() => {
            "Each heartbeat starts the timer again.".into()
        }
        (Status::Online, true) => "B counts as online while the connection is open.".into(),
    }
}

fn draw_phone(sketch: &mut Sketch, presence: &Presence, area: Area) {
    /// The heart's radius, as a share of the screen's shorter side.
    const HEART_SHARE: f32 = 0.17;
    sketch.hit_area(area, device_subject(PHONE), "B");
    let screen =
        phone::draw(sketch, area, Text::name("B"), hue(PHONE), presence.has_signal()).screen;
    if !presence.has_signal() {
        sketch.label(Text::name("no signal").small().wrapping(), Place::inside(screen));
    } else if presence.has_heartbeats() {
        let radius = HEART_SHARE * screen.shorter_side();
        let [heart, words] =
            screen.rows(sketch.space.small, [Track::fixed(2.0 * radius), sketch.lines(2)]);
        sketch.heart(heart.middle(), radius);
        let interval = format!("every {}", duration(presence.settings.beat.micros()));
        sketch.label(Text::soft(&interval).wrapping(), Place::inside(words));
    } else {
        sketch.label(Text::soft("connected").or("signal"), Place::inside(screen));
    }
}

fn draw_connection(
    sketch: &mut Sketch,
    presence: &Presence,
    at: Micros,
    phone: Point,
    server: Point,
) {
    let radius = BADGE_RADIUS * sketch.em;
    if presence.has_signal() {
        sketch.line(phone, server, Style::line(hue(PHONE), THICK));
    } else {
        sketch.line(phone, server, Style::line(WIRE, THIN).dashed());
        sketch.failure_badge(phone.along(server, 0.5), radius);
    }

    // The latest heartbeat, while it travels to the server.
    if presence.has_heartbeats()
        && let Some(&sent) = presence.beats.last()
        && at < sent + OUTER_DELAY
    {
        let progress = between(at, sent, sent + OUTER_DELAY);
        sketch.heart(phone.right(radius).along(server, progress), radius);
    }
}

/// The server in the ring of its timer.
fn draw_server(sketch: &mut Sketch, presence: &Presence, at: Micros, ring: Area) {
    /// The rack's width, as a share of the ring's.
    const RACK_SHARE: f32 = 0.45;
    let radius = ring.w / 2.0;
    sketch.hit_area(ring, server_subject(SERVER), &server_name(SERVER));
    let caption = if presence.has_heartbeats() {
        let timeout = presence.settings.timeout.micros();
        let left = presence.tracker.deadline().map_or(0, |deadline| deadline.saturating_sub(at));
        sketch.timer_ring(ring.middle(), radius, left as f32 / timeout as f32, Token::Green);
        format!("timeout {}", duration(timeout))
    } else {
        sketch.circle(ring.middle(), radius, Style::line(Token::Line, THIN));
        "B’s server".into()
    };
    sketch.label(Text::soft(&caption), Place::below(ring));
    let status =
        Track::fixed(PILL_HEIGHT * sketch.em).only_if(ring.w >= TIMER_WITH_STATUS * sketch.em);
    let [rack, status] =
        ring.rows(sketch.space.small, [Track::fixed(RACK_SHARE * ring.w / RACK_ASPECT), status]);
    sketch.server(rack.fitted(RACK_ASPECT), Look::Plain);
    if !status.is_empty() {
        let words = match presence.tracker.status() {
            Status::Online => Text::tag("B: online", Look::Solid(Token::Green)),
            Status::Offline => Text::tag("B: offline", Look::Plain),
        };
        sketch.label(words, Place::at(status.middle()));
    }
}

/// A dot for each friend. Those who get updates come first, and have the colour of the status that
/// they last received. Updates travel to them from `source`.
fn draw_friends(sketch: &mut Sketch, presence: &Presence, at: Micros, area: Area, source: Point) {
    /// A dot's radius, as a share of its cell's shorter side.
    const DOT_SHARE: f32 = 0.34;
    /// The hole in the dot of a friend who sees B offline, as a share of the dot.
    const HOLE_SHARE: f32 = 0.65;
    let friends = presence.settings.friends as usize;
    let audience = presence.audience();
    let [title, crowd, foot] =
        area.rows(sketch.space.medium, [sketch.lines(1), Track::rest(), sketch.lines(1)]);
    let rows = ((friends as f32 * crowd.h / crowd.w.max(1.0)).sqrt().ceil() as usize).max(1);

    // Columns of ten or twenty can be counted, and a round number of friends fills them.
    let rows = if rows >= 8 { (rows + 5) / 10 * 10 } else { rows };
    let grid = crowd.grid(friends.div_ceil(rows), rows, 0.0);
    let place = |friend: usize| grid.at(friend / rows, friend % rows).middle();
    let radius = DOT_SHARE * grid.cell(0).shorter_side();

    let mut fan = Path::default();
    for friend in 0..audience.min(rows) {
        fan = fan.jump_to(source).sweep_to(place(friend));
    }
    sketch.path(&fan, Style::line(FAN_INK, HAIRLINE));

    // B starts online, so an even number of status changes means online.
    let ink_after =
        |changes: usize| if changes.is_multiple_of(2) { Token::Green } else { Token::Ink };
    let changes_received =
        presence.status_changes.partition_point(|change| change + OUTER_DELAY <= at);
    let is_seen_online = changes_received.is_multiple_of(2);
    sketch.dots((audience..friends).map(place), radius, Token::Line);
    sketch.dots((0..audience).map(place), radius, ink_after(changes_received));
    if !is_seen_online {
        sketch.dots((0..audience).map(place), HOLE_SHARE * radius, Token::Card);
    }

    // The next change, if there is one, is still on its way to the friends.
    if let Some(change) = presence.status_changes.get(changes_received) {
        let share = between(at, *change, change + OUTER_DELAY);
        sketch.dots(
            (0..audience).map(|friend| source.along(place(friend), share)),
            radius / 2.0,
            ink_after(changes_received + 1),
        );
    }

    sketch.label(Text::name(&count(friends, "friend")).small(), Place::inside(title));
    let who = if audience == friends { "all".into() } else { number(audience) };
    let seen = who + if is_seen_online { " see B online" } else { " see B offline" };
    sketch.label(Text::soft(&seen), Place::inside(foot));
}

/// The start and end of the time for which B was still shown as online after losing the signal.
/// `None` once the signal is back.
fn misleading_stretch(presence: &Presence, at: Micros) -> Option<(Micros, Micros)> {
    if !presence.has_heartbeats() || presence.has_signal() {
        return None;
    }
    let lost = *presence.signal_changes.last()?;
    let end = match presence.tracker.status() {
        Status::Online => at,
        Status::Offline => *presence.status_changes.last()?,
    };
    (end > lost).then_some((lost, end))
}

fn draw_history(sketch: &mut Sketch, presence: &Presence, at: Micros, area: Area) {
    let em = sketch.em;
    let from = at.saturating_sub(SPAN);

    // A lane without a name is left out.
    let lane = |name: &str| (Text::soft(name), Track::rest().only_if(!name.is_empty()));
    let names =
        ["signal", if presence.has_heartbeats() { "heartbeats" } else { "" }, "status", "updates"];
    let lanes = sketch.lanes(area.split_right(em).0, from, from + SPAN, names.map(lane).into());
    let scale = lanes.scale;
    let [signal, beats, status, updates] =
        [0, 1, 2, 3].map(|index| lanes.row(index).flattened_to(ICON * em));
    for row in [signal, beats, status].into_iter().filter(|row| !row.is_empty()) {
        sketch.line(row.left_middle(), row.right_middle(), Style::line(Token::Line, HAIRLINE));
    }

    let looks = [(Look::Solid(hue(PHONE)), ""), (Look::Ghost(Token::Red), "none")];
    draw_states(sketch, scale, signal, &presence.signal_changes, at, looks);
    if presence.has_heartbeats() {
        for beat in presence.beats.iter().filter(|beat| **beat >= from) {
            sketch.heart(scale.point(*beat, beats), MARK_ARM * em);
        }
    }

    let looks = [(Look::Solid(Token::Green), "online"), (Look::Plain, "offline")];
    draw_states(sketch, scale, status, &presence.status_changes, at, looks);
    if let Some((start, end)) = misleading_stretch(presence, at)
        && end > from
    {
        sketch.rect(
            scale.during(start, end, status),
            CELL_CORNER * em,
            Style::line(Token::Red, THICK),
        );
    }
    draw_updates(sketch, presence, scale, updates);
}

/// Bars for two states that alternate at each of `changes`. `looks` has the style and the label of
/// each state, beginning with the initial one.
fn draw_states(
    sketch: &mut Sketch,
    scale: TimeScale,
    row: Area,
    changes: &[Micros],
    now: Micros,
    looks: [(Look, &str); 2],
) {
    let mut start = 0;
    for (index, end) in changes.iter().copied().chain([now]).enumerate() {
        let (look, words) = looks[index % 2];
        if end > scale.from.max(start) {
            let bar = scale.during(start, end, row);
            sketch.card(bar, CELL_CORNER * sketch.em, look);
            let ink = if let Look::Solid(colour) = look { colour.text_on() } else { Token::Ink };
            // The word moves left where the outline of a misleading stretch would cut it.
            let room = bar.padded(sketch.space.tiny, 0.0);
            sketch.label(
                Text::soft(words).ink(ink).optional(),
                Place::inside(room).or(Place::left_in(room)),
            );
        }
        start = end;
    }
}

/// A bar for each change of the status, as high as the share of the friends who get the update.
fn draw_updates(sketch: &mut Sketch, presence: &Presence, scale: TimeScale, row: Area) {
    const LEAST_SHARE: f32 = 0.2;
    let changes = &presence.status_changes;
    let share = (presence.audience() as f32 / presence.settings.friends as f32).max(LEAST_SHARE);
    let audience = number(presence.audience());
    for change in changes.iter().filter(|change| **change >= scale.from) {
        let column = Area::around(scale.point(*change, row), DOT_RADIUS * sketch.em, row.h);
        sketch.rect(column.bottom_part(share * row.h), HAIRLINE, Style::filled(Token::Blue));
        sketch.keep_clear(column);
        let is_last_of_many = changes.len() > 2 && changes.last() == Some(change);
        let suffix = if is_last_of_many { " each" } else { "" };
        let words = Text::soft(&format!("{audience}{suffix}")).or(&audience);
        sketch.label(words.optional(), Place::right_of(column));
    }
}
