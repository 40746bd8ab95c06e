//! Draws the workers (consumers). Each is a gear that turns while it processes a message, with that
//! message's envelope inside, and a label with its name and state.

use super::layout::{Arrangement, HIGH_LABEL, Panel, QueueLayout, WorkerPlaces};
use super::{Moment, deliveries, envelopes};
use crate::records::{Attempt, Ending};
use crate::settings::{Ack, Action};
use draw::motion::between;
use draw::scene::Token;
use explainer::grouped;
use flow::Health;
use sim::{Micros, SECOND};
use sketch::sizes::{LINE_HEIGHT, PILL_HEIGHT};
use sketch::{Area, Em, Look, Place, Sketch, Text};

/// How long a healthy gear takes to move on by one of its ten teeth.
const TOOTH_TIME: Micros = SECOND / 2;

pub fn draw(sketch: &mut Sketch, moment: Moment, queue: &QueueLayout) {
    for places in &queue.worker_places {
        let latest = moment.broker.records.workers[places.worker].attempts.back();
        let label_area =
            if places.has_label_beside() { places.label.in_row(places.gear) } else { places.label };
        let whole = label_area.union(places.gear);
        let subject = flow::Place::Station(places.worker).subject();
        sketch.hit_area(
            whole.split_right(sketch.space.medium).0,
            subject,
            &moment.system.station_name(places.worker),
        );
        draw_gear(sketch, moment, queue, places, latest);
        draw_label(sketch, moment, queue, places, latest);

        let number = places.worker as u32 + 1;
        let (verb, action) = match moment.system.stations[places.worker].health {
            Health::Up => ("Crash", Action::Crash(number)),
            Health::Down | Health::Failing => ("Restart", Action::Restart(number)),
        };
        let label = format!("{verb} consumer {}", flow::Place::letter(places.worker));
        sketch.action_button(places.gear.scaled(0.8), &label, &action);
    }
}

/// The height of the envelope in a gear.
pub fn envelope_height(places: &WorkerPlaces, em: f32) -> f32 {
    // In a small gear it takes a larger share, to have room for its number.
    const SHARE: f32 = 0.4;
    const MAX_SHARE: f32 = 0.53;
    (PILL_HEIGHT * em).min(MAX_SHARE * places.gear.h).max(SHARE * places.gear.h)
}

fn draw_gear(
    sketch: &mut Sketch,
    moment: Moment,
    queue: &QueueLayout,
    places: &WorkerPlaces,
    latest: Option<&Attempt>,
) {
    let station = &moment.system.stations[places.worker];
    let current = latest.filter(|attempt| attempt.ending.is_none());
    let look = match moment.system.fault(places.worker) {
        Some(_) if station.health == Health::Down => Look::Down,
        Some((_, colour)) => Look::Tinted(colour),
        None => Look::Plain,
    };
    let tooth_time = TOOTH_TIME * Micros::from(station.slow);
    let teeth = current
        .map_or(0.0, |attempt| between((moment.now - attempt.began) % tooth_time, 0, tooth_time));
    let height = envelope_height(places, sketch.em);
    let centre = places.gear.middle();
    let radius = places.gear.h / 2.0;

    // The only copy of a message goes down with its worker.
    let has_lost = |attempt: &&Attempt| {
        moment.settings.ack == Ack::OnDelivery && attempt.ending == Some(Ending::Crashed)
    };
    if look == Look::Down
        && let Some(lost) = latest.filter(has_lost)
    {
        sketch.gear(centre, radius, 0.0, Look::Ghost(Token::Soft));
        envelopes::draw(sketch, centre, height, Look::Solid(Token::Red), lost.request.id);
        return;
    }
    sketch.gear(centre, radius, teeth / 10.0, look);
    let Some(attempt) = latest else { return };
    match attempt.ending {
        None => {
            let has_arrived = deliveries::flight(moment, queue, attempt).is_none();
            if has_arrived {
                let look = envelopes::look(moment.settings, &attempt.request);
                envelopes::draw(sketch, centre, height, look, attempt.request.id);
            }
        }
        Some(ending) => {
            let shows_results = queue.shows_acks || moment.is_close_up();
            if shows_results && ending.is_success() && look != Look::Down {
                sketch.tick(centre, radius / 3.5);
            }
        }
    }
}

/// The state of a worker that has no job.
fn idle_words(
    moment: Moment,
    queue: &QueueLayout,
    places: &WorkerPlaces,
    latest: Option<&Attempt>,
) -> Text {
    let is_down = moment.system.stations[places.worker].health == Health::Down;
    // How the last job ended is only mentioned together with the acks.
    let shown = if queue.shows_acks { latest } else { None };
    let Some(attempt) = shown else {
        return if is_down { Text::soft("crashed").ink(Token::Red) } else { Text::soft("idle") };
    };
    if is_down {
        let words = if deliveries::has_never_acked(moment, places.worker) {
            "done, then crashed"
        } else if attempt.ending == Some(Ending::Crashed) {
            "crashed at work"
        } else {
            "crashed"
        };
        return Text::soft(words).or("crashed").ink(Token::Red);
    }

    let (long, short, ink) = match attempt.ending {
        Some(Ending::Charged) => ("done", "done", Token::Soft),
        Some(Ending::ChargedAgain) => ("did it again", "again", envelopes::AGAIN),
        Some(Ending::Skipped) => ("skipped it", "skipped", Token::Green),
        Some(Ending::Failed) => ("failed", "failed", Token::Red),
        Some(Ending::Crashed) | None => ("idle", "idle", Token::Soft),
    };
    Text::soft(long).or(short).ink(ink)
}

/// The rows for a worker's name, its state and a further remark. The last two may be empty. Beside
/// a gear, its centre is at the height between name and state.
fn label_rows(places: &WorkerPlaces, em: f32) -> [Area; 3] {
    const MIN_HEIGHT_WITH_STATE: Em = Em(2.0);
    let area = places.label;
    if area.h < MIN_HEIGHT_WITH_STATE * em {
        return [area, Area::default(), Area::default()];
    }
    let (upper, lower) = area.split_top(area.h / 2.0);
    let (state, rest) = lower.split_top(HIGH_LABEL * em / 2.0);
    [upper.bottom_part(state.h), state, rest.top_part(LINE_HEIGHT * em)]
}

fn draw_label(
    sketch: &mut Sketch,
    moment: Moment,
    queue: &QueueLayout,
    places: &WorkerPlaces,
    latest: Option<&Attempt>,
) {
    const METER_WIDTH: Em = Em(6.0);
    const METER_HEIGHT: Em = Em(0.45);
    let [name, state, remark] = label_rows(places, sketch.em);
    let place = if places.has_label_beside() { Place::left_in } else { Place::inside };
    let letter = flow::Place::letter(places.worker).to_string();
    let text = Text::name(&moment.system.station_name(places.worker)).or(&letter).shrinking();
    sketch.label(
        text,
        place(if places.has_label_beside() { name } else { name.padded(sketch.space.small, 0.0) }),
    );
    if state.is_empty() {
        return;
    }

    let station = &moment.system.stations[places.worker];
    // `idle_words` describes a crash.
    let fault =
        if station.health == Health::Down { None } else { moment.system.fault(places.worker) };
    if let Some((words, ink)) = fault {
        sketch.label(Text::soft(&words).ink(ink), place(state));
    } else if let Some(attempt) = latest.filter(|attempt| attempt.ending.is_none()) {
        let width = (METER_WIDTH * sketch.em).min(state.w - sketch.space.large);
        let meter = if places.has_label_beside() {
            state.left_part(width)
        } else {
            state.narrowed_to(width)
        };
        let done = between(moment.now, attempt.began, attempt.ends);
        let colour = envelopes::colour(moment.settings, &attempt.request);
        sketch.meter(meter.flattened_to(METER_HEIGHT * sketch.em), done, colour);
    } else {
        // The arrows to the ledger turn at the end of the labels.
        let has_arrows =
            queue.arrangement == Arrangement::Rows && moment.shows_panel(Panel::Ledger);
        let room = state.split_right(if has_arrows { LINE_HEIGHT * sketch.em } else { 0.0 }).0;
        sketch.label(idle_words(moment, queue, places, latest), place(room));
    }
    if let Some(words) = third_line(moment, places, latest) {
        sketch.label(Text::soft(&words).optional(), place(remark));
    }
}

/// The last line of a worker's label: how many messages it has received, or whom it is charging.
fn third_line(moment: Moment, places: &WorkerPlaces, latest: Option<&Attempt>) -> Option<String> {
    // Without a prefetch limit, the workers' shares can be far apart.
    if moment.settings.prefetch == 0 {
        return Some(format!(
            "got {}",
            grouped(moment.system.stations[places.worker].received as i64)
        ));
    }
    let request = latest.filter(|attempt| attempt.ending.is_none())?.request;
    let has_ledger = moment.shows_panel(Panel::Ledger) && !moment.is_close_up();
    has_ledger.then(|| format!("{} {}", envelopes::customer(&request), envelopes::price(&request)))
}
