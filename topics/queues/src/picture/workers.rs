//! The workers: gears that turn while they process a message.

use super::layout::{Arrangement, HIGH_LABEL, Panel, QueueLayout, Seat};
use super::{Moment, deliveries, letters};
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
    for seat in &queue.seats {
        let latest = moment.broker.records.workers[seat.worker].attempts.back();
        let whole = if seat.has_label_beside() { seat.label.in_row(seat.gear) } else { seat.label }
            .union(seat.gear);
        let subject = flow::Place::Station(seat.worker).subject();
        sketch.hit_area(
            whole.split_right(sketch.space.medium).0,
            subject,
            &moment.system.station_name(seat.worker),
        );
        draw_gear(sketch, moment, queue, seat, latest);
        draw_label(sketch, moment, queue, seat, latest);

        let number = seat.worker as u32 + 1;
        let (verb, action) = match moment.system.stations[seat.worker].health {
            Health::Up => ("Crash", Action::Crash(number)),
            Health::Down | Health::Failing => ("Restart", Action::Restart(number)),
        };
        let label = format!("{verb} consumer {}", flow::Place::letter(seat.worker));
        sketch.handle(seat.gear.scaled(0.8), &label, &action);
    }
}

/// The height of the envelope in a gear.
pub fn envelope_height(seat: &Seat, em: f32) -> f32 {
    // In a small gear it takes a larger share, to have room for its number.
    const SHARE: f32 = 0.4;
    const LARGEST_SHARE: f32 = 0.53;
    (PILL_HEIGHT * em).min(LARGEST_SHARE * seat.gear.h).max(SHARE * seat.gear.h)
}

fn draw_gear(
    sketch: &mut Sketch,
    moment: Moment,
    queue: &QueueLayout,
    seat: &Seat,
    latest: Option<&Attempt>,
) {
    let station = &moment.system.stations[seat.worker];
    let current = latest.filter(|attempt| attempt.ending.is_none());
    let look = match moment.system.fault(seat.worker) {
        Some(_) if station.health == Health::Down => Look::Down,
        Some((_, colour)) => Look::Tinted(colour),
        None => Look::Plain,
    };
    let tooth_time = TOOTH_TIME * Micros::from(station.slow);
    let teeth = current
        .map_or(0.0, |attempt| between((moment.now - attempt.began) % tooth_time, 0, tooth_time));
    let height = envelope_height(seat, sketch.em);
    let centre = seat.gear.middle();
    let radius = seat.gear.h / 2.0;

    // The only copy of a message goes down with its worker.
    let has_lost = |attempt: &&Attempt| {
        moment.settings.ack == Ack::OnDelivery && attempt.ending == Some(Ending::Crashed)
    };
    if let Some(lost) = latest.filter(has_lost).filter(|_| look == Look::Down) {
        sketch.gear(centre, radius, 0.0, Look::Ghost(Token::Soft));
        letters::draw(sketch, centre, height, Look::Solid(Token::Red), lost.request.id);
        return;
    }
    sketch.gear(centre, radius, teeth / 10.0, look);
    match latest {
        Some(attempt)
            if attempt.ending.is_none() && deliveries::flight(moment, queue, attempt).is_none() =>
        {
            let look = letters::look(moment.settings, &attempt.request);
            letters::draw(sketch, centre, height, look, attempt.request.id);
        }
        Some(Attempt { ending: Some(ending), .. })
            if ending.is_success()
                && look != Look::Down
                && (queue.shows_acks || moment.is_close_up()) =>
        {
            sketch.tick(centre, radius / 3.5);
        }
        _ => {}
    }
}

/// What a worker without a job has to say.
fn idle_words(moment: Moment, queue: &QueueLayout, seat: &Seat, latest: Option<&Attempt>) -> Text {
    let is_down = moment.system.stations[seat.worker].health == Health::Down;
    let Some(attempt) = latest.filter(|_| queue.shows_acks) else {
        return if is_down { Text::soft("crashed").ink(Token::Red) } else { Text::soft("idle") };
    };
    let (long, short, ink) = match attempt.ending {
        _ if is_down && deliveries::has_never_acked(moment, seat.worker) => {
            ("done, then crashed", "crashed", Token::Red)
        }
        Some(Ending::Crashed) if is_down => ("crashed at work", "crashed", Token::Red),
        _ if is_down => ("crashed", "crashed", Token::Red),
        Some(Ending::Charged) => ("done", "done", Token::Soft),
        Some(Ending::ChargedAgain) => ("did it again", "again", letters::AGAIN),
        Some(Ending::Skipped) => ("skipped it", "skipped", Token::Green),
        Some(Ending::Failed) => ("failed", "failed", Token::Red),
        Some(Ending::Crashed) | None => ("idle", "idle", Token::Soft),
    };
    Text::soft(long).or(short).ink(ink)
}

/// The rows for a worker's name, its state and a further remark. The last two may be empty. Beside
/// a gear, its centre is at the height between name and state.
fn label_rows(seat: &Seat, em: f32) -> [Area; 3] {
    const LOWEST_WITH_STATE: Em = Em(2.0);
    let area = seat.label;
    if area.h < LOWEST_WITH_STATE * em {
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
    seat: &Seat,
    latest: Option<&Attempt>,
) {
    const METER_WIDTH: Em = Em(6.0);
    const METER_HEIGHT: Em = Em(0.45);
    let [name, state, remark] = label_rows(seat, sketch.em);
    let place = if seat.has_label_beside() { Place::left_in } else { Place::inside };
    let letter = flow::Place::letter(seat.worker).to_string();
    let text = Text::name(&moment.system.station_name(seat.worker)).or(&letter).shrinking();
    sketch.label(
        text,
        place(if seat.has_label_beside() { name } else { name.padded(sketch.space.small, 0.0) }),
    );
    if state.is_empty() {
        return;
    }

    let station = &moment.system.stations[seat.worker];
    let fault = moment.system.fault(seat.worker).filter(|_| station.health != Health::Down);
    if let Some((words, ink)) = fault {
        sketch.label(Text::soft(&words).ink(ink), place(state));
    } else if let Some(attempt) = latest.filter(|attempt| attempt.ending.is_none()) {
        let width = (METER_WIDTH * sketch.em).min(state.w - sketch.space.large);
        let meter =
            if seat.has_label_beside() { state.left_part(width) } else { state.narrowed_to(width) };
        let done = between(moment.now, attempt.began, attempt.ends);
        let colour = letters::colour(moment.settings, &attempt.request);
        sketch.meter(meter.flattened_to(METER_HEIGHT * sketch.em), done, colour);
    } else {
        // The arrows to the ledger turn at the end of the labels.
        let has_arrows =
            queue.arrangement == Arrangement::Rows && moment.shows_panel(Panel::Ledger);
        let room = state.split_right(if has_arrows { LINE_HEIGHT * sketch.em } else { 0.0 }).0;
        sketch.label(idle_words(moment, queue, seat, latest), place(room));
    }
    if let Some(words) = third_line(moment, seat, latest) {
        sketch.label(Text::soft(&words).optional(), place(remark));
    }
}

fn third_line(moment: Moment, seat: &Seat, latest: Option<&Attempt>) -> Option<String> {
    // Without a prefetch limit, the workers' shares can be far apart.
    if moment.settings.prefetch == 0 {
        return Some(format!(
            "got {}",
            grouped(moment.system.stations[seat.worker].received as i64)
        ));
    }
    let request = latest.filter(|attempt| attempt.ending.is_none())?.request;
    let has_ledger = moment.shows_panel(Panel::Ledger) && !moment.is_close_up();
    has_ledger.then(|| format!("{} {}", letters::customer(&request), letters::price(&request)))
}
