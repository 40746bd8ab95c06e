//! Draws the clients at the left of the picture.
//!
//! With little traffic, a few clients have names. Each is a disc in a ring that drains until its
//! timeout, with its attempts marked along its wire. With more traffic they are a *crowd* of small
//! icons, coloured by what they are doing.

use super::attempts::{FIRST_ATTEMPT, RETRY, client_hue, initial};
use super::{Extra, Lane};
use crate::records::{Client, MOST_CLIENTS, NAMES, RequestHistory};
use draw::motion::between;
use draw::scene::{Ink, Token};
use explainer::words::{duration, number, seconds};
use flow::{Outcome, System};
use sim::Micros;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, faded};

const BACKING_OFF: Ink = Ink::with_alpha(RETRY, 110);

/// How many requests have neither succeeded nor been given up.
pub fn waiting(system: &System) -> usize {
    let stats = &system.stats;
    stats.total.arrived.saturating_sub(stats.total.good + stats.given_up) as usize
}

#[derive(Clone, Copy)]
enum Activity {
    Idle,
    /// It waits for an answer, with this share of its timeout left.
    Waiting(f32),
    /// It will retry at this moment.
    BackingOff(Micros),
    Succeeded,
    GaveUp,
}

fn activity(client: &Client, lane: Lane) -> Activity {
    let Some(history) = client.histories.back() else { return Activity::Idle };
    // Without a timeout, the ring shows the time until a hedge.
    let timeout = if lane.system.client_timeout > 0 {
        lane.system.client_timeout
    } else {
        lane.calls.settings.hedge_after.micros()
    };
    // A result stays in view if no automatic traffic follows it.
    if client.is_idle(lane.now()) && !lane.is_manual() {
        return Activity::Idle;
    }
    match (history.end(), history.retry_at, history.attempts.last()) {
        (Some((_, Outcome::Good)), ..) => Activity::Succeeded,
        (Some(_), ..) => Activity::GaveUp,
        // A retry without backoff follows in the next microsecond.
        (None, Some(at), _) if at == lane.now() => Activity::Waiting(0.0),
        (None, Some(at), _) => Activity::BackingOff(at),
        (None, None, Some(last)) if timeout > 0 => {
            Activity::Waiting(1.0 - between(lane.now(), last.sent, last.sent + timeout))
        }
        (None, None, _) => Activity::Waiting(0.0),
    }
}

/// Draws the clients, and their wires to `outlet` at the right edge of the area.
pub fn draw(sketch: &mut Sketch, area: Area, outlet: Point, lane: Lane) {
    /// The heading is left out if the clients would be lower than this.
    const MIN_BODY_HEIGHT: Em = Em(8.0);
    const MIN_CROWD_HEIGHT: Em = Em(10.5);
    const MIN_SINGLE_CLIENT_HEIGHT: Em = Em(4.0);
    let is_one = lane.is_manual() && lane.calls.records.clients.all().len() == 1;
    let timeout = lane.calls.settings.timeout;
    let lowest = if is_one {
        MIN_SINGLE_CLIENT_HEIGHT
    } else if lane.has_names() {
        MIN_BODY_HEIGHT
    } else {
        MIN_CROWD_HEIGHT
    };
    // Under the heading of a lane, a crowd is named by its count alone.
    let line = sketch.lines(1).optional().only_if(lane.is_alone() || lane.has_names());
    let tracks =
        [line, line.only_if(!timeout.is_zero()), Track::rest().at_least(lowest * sketch.em)];
    let [title, rule, body] = area.rows(sketch.space.tiny, tracks);

    sketch.hit_area(area, flow::Place::Clients.subject(), "Clients");
    let [name, verb] = if is_one { ["Client", "times out"] } else { ["Clients", "time out"] };
    if !title.is_empty() {
        sketch.label(
            if lane.is_alone() { Text::name(name) } else { Text::soft(name) },
            Place::left_in(title),
        );
    }
    if !rule.is_empty() {
        let timeout = duration(timeout.micros());
        let text = Text::soft(&format!("{verb} after {timeout}")).or(&format!("{timeout} timeout"));
        sketch.label(text.optional(), Place::left_in(rule));
    }
    if lane.has_names() {
        draw_named(sketch, body, outlet, lane);
    } else {
        draw_crowd(sketch, body, outlet, lane);
    }
}

fn draw_named(sketch: &mut Sketch, area: Area, outlet: Point, lane: Lane) {
    const MAX_RING_SIZE: Em = Em(4.0);
    /// The count of further clients is left out if a client's row would be lower than this.
    const LOW_ROW: Em = Em(2.6);
    let Sketch { em, space, .. } = *sketch;
    let clients = lane.calls.records.clients.all();
    let count = if lane.is_manual() { clients.len().clamp(1, NAMES.len()) } else { NAMES.len() };
    let foot = sketch.lines(1).optional().only_if(count == NAMES.len());
    let [area, foot] = area.rows(0.0, [Track::rest().at_least(LOW_ROW * em * count as f32), foot]);

    let is_busy =
        |client: &&Client| client.histories.back().is_some_and(|history| history.end().is_none());
    let others =
        waiting(lane.system).saturating_sub(clients.iter().take(count).filter(is_busy).count());
    if others > 0 {
        sketch.label(
            Text::soft(&format!("and {} more", number(others))).optional(),
            Place::left_in(foot),
        );
    }

    let ring =
        (area.h / count as f32 - space.tiny).min(MAX_RING_SIZE * em).min(area.w / 2.0).max(0.0);
    let bus = outlet.left(space.medium);
    for index in 0..count {
        let row = if count == 1 {
            Area::around(outlet, 0.0, ring).moved_into(area)
        } else {
            area.row(index, count)
        };
        let (place, rest) = area.in_row(row).split_left(ring);
        let start = place.right_middle();
        let wire =
            Path::rounded(&[start, Point { x: bus.x, ..start }, bus, outlet], CARD_CORNER * em);

        // Wires are translucent, and would be darker where they join. So each first erases what is
        // below it.
        sketch.path(&wire, Style::line(Token::Card, MEDIUM));
        sketch.wire(&wire);

        let client = clients.get(index);
        let activity = client.map_or(Activity::Idle, |client| activity(client, lane));
        draw_client(sketch, place.middle(), ring / 2.0, index, activity);
        if let Some(history) = client.and_then(|client| client.histories.back()) {
            draw_attempts(
                sketch,
                rest.split_right(space.medium).0.padded(space.small, 0.0),
                history,
                activity,
                lane,
            );
        }
    }
}

fn draw_client(sketch: &mut Sketch, centre: Point, radius: f32, index: usize, activity: Activity) {
    /// The share of a ring's radius that the disc in it has.
    const DISC: f32 = 0.7;
    const MIN_RADIUS_WITH_NAME: Em = Em(1.75);
    let hue = client_hue(index);
    let (look, left) = match activity {
        Activity::Waiting(left) => (Look::Solid(hue), left),
        _ => (Look::Tinted(hue), 0.0),
    };
    sketch.timer_ring(centre, radius, left, hue);
    if let Activity::Idle = activity {
        return sketch.person(centre, radius, faded(hue));
    }
    sketch.circle(centre, DISC * radius, look.style());
    let has_room_for_name = radius >= MIN_RADIUS_WITH_NAME * sketch.em;
    let whole = if has_room_for_name { NAMES.get(index).copied() } else { None };
    let name = Text::name(whole.unwrap_or(initial(index))).or(initial(index));
    let disc = Area::of_disc(centre, DISC * radius).inset(MEDIUM);
    sketch.label(name.small().ink(look.text()).optional(), Place::inside(disc));
}

/// Writes what a client is doing above its wire, and marks each attempt that has ended below it.
fn draw_attempts(
    sketch: &mut Sketch,
    area: Area,
    history: &RequestHistory,
    activity: Activity,
    lane: Lane,
) {
    let last = history.attempts.last();
    let text = match activity {
        Activity::Idle => return,
        Activity::Waiting(_) if last.is_some_and(|last| last.has_copy) => {
            Text::soft("sent a copy").or("hedged")
        }
        Activity::Waiting(_) => Text::soft(&format!("attempt {}", history.attempts.len()))
            .or(&format!("#{}", history.attempts.len())),
        Activity::BackingOff(at) => {
            let left = seconds(at.saturating_sub(lane.now()));
            Text::soft(&format!("retry in {left}")).or(&format!("in {left}"))
        }
        Activity::Succeeded | Activity::GaveUp if lane.shows(Extra::Timeline) => Text::soft(""),
        Activity::Succeeded => Text::soft("done"),
        Activity::GaveUp if last.is_some_and(|last| last.admitted.is_none()) => {
            Text::soft("refused")
        }
        Activity::GaveUp => Text::soft("gave up"),
    };

    let line = LINE_HEIGHT * sketch.em;
    let (above, below) = area.split_top(area.h / 2.0);
    sketch.label(text.optional(), Place::left_in(above.split_bottom(MEDIUM).0.bottom_part(line)));
    let most = lane.calls.settings.retries + 1;
    let marks = below.top_part(line).left_part(sketch.em * most as f32);
    for (index, (_, outcome)) in
        history.attempts.iter().filter_map(|attempt| attempt.ended).enumerate()
    {
        let cell = marks.column(index, most);
        let arm = cell.shorter_side() / 3.0;
        if outcome == Outcome::Good {
            sketch.tick(cell.middle(), arm)
        } else {
            sketch.cross(cell.middle(), arm)
        }
    }
}

fn draw_crowd(sketch: &mut Sketch, area: Area, outlet: Point, lane: Lane) {
    const PERSON_SHARE: f32 = 0.78;
    let Sketch { em, space, .. } = *sketch;
    let (above_count, _) = area.split_bottom(LINE_HEIGHT * em);
    let (room, _) = above_count.split_right(space.large / 2.0);
    let packed = room.packed(MOST_CLIENTS, 1.0, 0.0);
    let cell = packed.cell(0).shorter_side();
    let block =
        Area::around(Point { y: outlet.y, ..room.top_left() }, 0.0, cell * packed.rows as f32)
            .moved_into(room);
    let block = Area { w: cell * packed.columns as f32, ..block };

    // A bracket gathers the crowd into one wire.
    let side = Area { x: block.right(), w: space.small, ..block };
    let bracket = Path::rounded(
        &[side.top_left(), side.top_right(), side.bottom_right(), side.bottom_left()],
        side.w,
    );
    let joint = Area::from(outlet).moved_into(side).middle();
    sketch.wire(&bracket.jump_to(joint).line_to(outlet));

    let waiting = waiting(lane.system);
    let words = if waiting == 1 {
        "1 client waits".into()
    } else {
        format!("{} clients wait", number(waiting))
    };
    let under = area.split_top(block.bottom() - area.y).1.top_part(LINE_HEIGHT * em);
    sketch.label(Text::soft(&words).or(&(number(waiting) + " waiting")), Place::left_in(under));

    let clients = lane.calls.records.clients.all();
    let height = PERSON_SHARE * cell;
    for (index, place) in
        block.grid(packed.columns, packed.rows, 0.0).cells().take(MOST_CLIENTS).enumerate()
    {
        let at = place.middle();
        let client = clients.get(index);
        let attempts = client
            .and_then(|client| client.histories.back())
            .map_or(0, |history| history.attempts.len());
        match client.map_or(Activity::Idle, |client| activity(client, lane)) {
            Activity::Idle => sketch.person(at, height, Token::Line),
            Activity::Waiting(_) => {
                sketch.person(at, height, if attempts > 1 { RETRY } else { FIRST_ATTEMPT })
            }
            Activity::BackingOff(_) => sketch.person(at, height, BACKING_OFF),
            Activity::Succeeded => sketch.tick(at, cell / 4.0),
            Activity::GaveUp => sketch.cross(at, cell / 4.0),
        }
    }
}
