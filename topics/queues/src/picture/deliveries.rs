//! Draws what lies between the queue and each worker (consumer).
//!
//! - The *ghost* is a dashed envelope in the pipe: the copy that the queue keeps of a delivered
//!   message until its ack. With SQS, a ring around it shows the visibility timeout.
//! - The *link* is the line from the pipe to the worker's gear. The ack travels back along it.
//! - The *inbox* holds messages that were pushed to the worker ahead of their turn.
//!
//! The simulated network takes no time, so each move is animated after it has happened.

use super::envelopes::{self, Front, Shelf};
use super::layout::{Arrangement, QueueLayout, WorkerPlaces};
use super::{Moment, pipe, workers};
use crate::records::{Attempt, Ending, WorkerLog};
use crate::settings::Ack;
use draw::motion::ease;
use draw::scene::Token;
use explainer::grouped;
use explainer::words::seconds;
use flow::Request;
use sim::{MS, Micros};
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT, MARK_ARM, MEDIUM, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, WIRE, faded};

const FLIGHT: Micros = 400 * MS;
/// A row of this height has room for an ack on its link, with words above it.
const ROW_WITH_ACK: Em = Em(3.0);
/// A row of this height also has room for words under its link.
const ROW_WITH_REMARK: Em = Em(4.0);
/// The height of a ghost, as a share of its ring's radius.
const GHOST: f32 = 0.9;
/// In a small ring it takes a larger share, to have room for its number.
const MAX_GHOST_SHARE: f32 = 1.1;
const LEFTWARDS: f32 = 0.75;

/// How far the envelope of a new job has come on its way to the gear, while it is on its way.
pub fn flight(moment: Moment, queue: &QueueLayout, attempt: &Attempt) -> Option<f32> {
    let is_animated = queue.shows_acks && moment.is_easy_to_follow();
    let lasts = FLIGHT.min((attempt.ends - attempt.began) / 3);
    let is_flying = attempt.ending.is_none() && moment.now < attempt.delivered_at + lasts;
    (is_animated && is_flying).then(|| ease(moment.progress(attempt.delivered_at, lasts)))
}

/// What has become of the ack for a worker's latest finished job.
#[derive(Clone, Copy, PartialEq, Eq)]
enum AckState {
    NotSentYet,
    NeverSent,
    SentAt(Micros),
}

/// A worker's latest successful job and the state of its ack, if they are still worth showing.
fn latest_ack<'a>(moment: Moment, log: &'a WorkerLog) -> Option<(&'a Attempt, AckState)> {
    let attempt =
        log.attempts.iter().rev().find(|attempt| attempt.ending.is_some_and(Ending::is_success))?;
    let is_latest = log.attempts.back().is_some_and(|last| last.began == attempt.began);
    let is_down = log.outage.is_some_and(|outage| outage.until.is_none());
    let is_overdue = moment.now > attempt.ends + moment.settings.ack_delay.micros();
    let is_travelling = |sent| moment.is_easy_to_follow() && moment.now < sent + FLIGHT;

    let state = match attempt.acked_at {
        Some(at) if (is_latest && !is_down) || is_travelling(at) => AckState::SentAt(at),
        None if is_down || (is_overdue && is_latest) => AckState::NeverSent,
        None if !is_overdue => AckState::NotSentYet,
        _ => return None,
    };
    (moment.settings.ack == Ack::AfterWork).then_some((attempt, state))
}

/// Whether a worker has finished a message, but crashed before it could send the ack.
pub fn has_never_acked(moment: Moment, worker: usize) -> bool {
    matches!(
        latest_ack(moment, &moment.broker.records.workers[worker]),
        Some((_, AckState::NeverSent))
    )
}

/// The two ends of a worker's link: at the pipe, and at the gear.
pub fn link_ends(queue: &QueueLayout, places: &WorkerPlaces) -> [Point; 2] {
    match queue.arrangement {
        Arrangement::Rows => {
            [places.link.left_middle().right(MEDIUM), places.gear.left_middle().left(THICK)]
        }
        Arrangement::Columns => {
            [Point { y: places.link.y, ..places.outlet }, places.gear.top_middle()]
        }
    }
}

pub fn draw(sketch: &mut Sketch, moment: Moment, queue: &QueueLayout) {
    for places in &queue.worker_places {
        if queue.shows_acks {
            draw_link_with_ack(sketch, moment, queue, places);
        } else {
            let [from, to] = link_ends(queue, places);
            sketch.arrow(from, to, Style::line(WIRE, THIN));
            draw_inbox(sketch, moment, queue, places);
        }
    }
    if !queue.shows_acks {
        return;
    }

    // Moving messages are drawn last, on top of all links.
    for places in &queue.worker_places {
        if let Some(attempt) = moment.broker.records.workers[places.worker].attempts.back() {
            draw_redelivery(sketch, queue, places, attempt);
            draw_flight(sketch, moment, queue, places, attempt);
        }
    }
}

/// Draws one worker's link with its inbox, its ghost, its ack, and the words about them.
fn draw_link_with_ack(
    sketch: &mut Sketch,
    moment: Moment,
    queue: &QueueLayout,
    places: &WorkerPlaces,
) {
    let log = &moment.broker.records.workers[places.worker];
    let kept = moment.broker.kept_for(places.worker).next();
    let ack = latest_ack(moment, log);

    let [at_pipe, at_gear] = link_ends(queue, places);
    let wire = Style::line(WIRE, THIN);
    match (kept, ack) {
        (Some((_, request)), _) => {
            let colour = envelopes::colour(moment.settings, request);
            sketch.line(at_pipe, at_gear, Style::line(colour, MEDIUM).dashed());
        }
        (None, Some((_, AckState::NeverSent))) => sketch.line(at_gear, at_pipe, wire.dashed()),
        (None, Some(_)) => sketch.arrow(at_gear, at_pipe, wire),
        (None, None) => sketch.arrow(at_pipe, at_gear, wire),
    }

    let has_inbox = draw_inbox(sketch, moment, queue, places);
    let fate = match kept {
        Some((delivered_at, request)) => {
            Some(draw_ghost(sketch, moment, places, delivered_at, request))
        }
        None => log.attempts.back().map(|attempt| draw_vacancy(sketch, moment, places, attempt)),
    };
    // An inbox takes the room of the ack and of the words.
    if has_inbox {
        return;
    }

    let pill = ack
        .map(|(attempt, state)| draw_ack(sketch, moment, queue, places, attempt.request.id, state));
    let shown =
        kept.map(|(_, request)| request).or(log.attempts.back().map(|attempt| &attempt.request));
    let remark = match ack {
        Some((attempt, state)) => ack_remark(attempt, state),
        None => shown.and_then(delivery_remark),
    };
    draw_link_words(sketch, queue, places, fate, remark, pill);
}

/// Draws the queue's copy of a delivered message, in the ring of its visibility timeout if it has
/// one. Returns the words that describe it.
fn draw_ghost(
    sketch: &mut Sketch,
    moment: Moment,
    places: &WorkerPlaces,
    delivered_at: Micros,
    request: &Request,
) -> Text {
    let colour = envelopes::colour(moment.settings, request);
    let kept = moment.broker.count_kept_for(places.worker);
    let radius = places.ghost_radius;
    let height = (PILL_HEIGHT * sketch.em).min(MAX_GHOST_SHARE * radius).max(GHOST * radius);
    let words = if moment.settings.is_sqs() {
        let timeout = moment.settings.visibility_timeout.micros();
        let left = seconds((delivered_at + timeout).saturating_sub(moment.now));
        sketch.circle(places.outlet, radius, Style::filled(Token::Card));
        sketch.timer_ring(
            places.outlet,
            radius,
            1.0 - moment.progress(delivered_at, timeout),
            colour,
        );
        Text::soft(&format!("visible again in {left}"))
            .or(&format!("back in {left}"))
            .or(&format!("{left} left"))
            .or(&left)
            .ink(Token::Ink)
    } else {
        Text::soft("kept until its ack").or("unacked")
    };

    // Further kept messages peek out behind the first.
    for behind in (1..kept.min(3)).rev() {
        let shift = height / 7.0 * behind as f32;
        let area =
            Area::around(places.outlet.moved(shift, -shift), envelopes::ASPECT * height, height);
        sketch.rect(
            area,
            CELL_CORNER * sketch.em,
            Style::filled(Token::Card).outlined(faded(colour), THIN),
        );
    }
    envelopes::draw(sketch, places.outlet, height, Look::Ghost(colour), request.id);
    words
}

/// Marks the place of a ghost that is gone. Returns the words that say why.
fn draw_vacancy(
    sketch: &mut Sketch,
    moment: Moment,
    places: &WorkerPlaces,
    attempt: &Attempt,
) -> Text {
    let radius = places.ghost_radius;
    if attempt.timed_out_at.is_some() {
        sketch.circle(
            places.outlet,
            radius - MEDIUM / 2.0,
            Style::filled(Token::Card).outlined(Token::Red, MEDIUM),
        );
        let zero = Text::name("0 s").ink(Token::Red).shrinking().optional();
        sketch.label(zero, Place::inside(Area::of_disc(places.outlet, radius)));
        return Text::soft("the timeout ran out").or("timed out").ink(Token::Red);
    }
    let outline = Area::around(places.outlet, envelopes::ASPECT * GHOST * radius, GHOST * radius);
    sketch.envelope(outline.scaled(1.2), Look::Ghost(Token::Soft), "");
    if moment.settings.ack == Ack::OnDelivery {
        let slash = outline.scaled(1.2);
        sketch.line(slash.bottom_left(), slash.top_right(), Style::line(WIRE, THIN));
        Text::soft("deleted on delivery").or("no copy")
    } else if attempt.acked_at.is_some() {
        sketch.tick(outline.point(0.5, 0.7), radius / 4.0);
        Text::soft("message deleted").or("done")
    } else if moment.settings.is_sqs() {
        Text::soft("deleted by a late ack").or("deleted")
    } else {
        Text::soft("taken back")
    }
}

/// What is special about an ack.
fn ack_remark(attempt: &Attempt, state: AckState) -> Option<Text> {
    match state {
        AckState::NeverSent => Some(Text::soft("never sent").ink(Token::Red)),
        AckState::NotSentYet => Some(Text::soft("not sent yet").or("not sent")),
        AckState::SentAt(_) => attempt
            .timed_out_at
            .map(|_| Text::soft("the ack came too late").or("too late").ink(Token::Red)),
    }
}

/// What is special about a delivery.
fn delivery_remark(request: &Request) -> Option<Text> {
    let number = u32::from(request.retries) + 1;
    let short = format!("delivery {number}");
    match number {
        1 => None,
        2 => Some(Text::soft("second delivery").or(&short).ink(envelopes::AGAIN)),
        3 => Some(Text::soft("third delivery").or(&short).ink(envelopes::AGAIN)),
        _ => Some(Text::soft(&short).ink(envelopes::AGAIN)),
    }
}

/// Writes the words beside a link. `fate` is about the ghost, and `remark` about the ack or the
/// delivery. `ack` is the area of the ack, if there is one.
fn draw_link_words(
    sketch: &mut Sketch,
    queue: &QueueLayout,
    places: &WorkerPlaces,
    fate: Option<Text>,
    remark: Option<Text>,
    ack: Option<Area>,
) {
    /// With more workers than this, the words mostly repeat, so they may be left out.
    const FEW_WORKERS: usize = 2;
    let Sketch { em, space, .. } = *sketch;
    let mut write = |text: Option<Text>, place: Place| {
        if let Some(text) = text {
            sketch.label(text.optional_if(queue.worker_places.len() > FEW_WORKERS), place);
        }
    };
    if queue.arrangement == Arrangement::Columns {
        let left = ack.map_or(places.outlet.x, Area::right) + MARK_ARM * em;
        let room = places.link.split_left(left - places.link.x).1;
        // The next place's link begins further right than its column.
        let place = Place::left_in(Area { w: room.w + space.huge + em, ..room });
        return write(if ack.is_some() { remark.or(fate) } else { fate }, place);
    }

    let clearance = if places.link.h >= ROW_WITH_ACK * em { PILL_HEIGHT * em / 2.0 } else { 0.0 };
    let line = places.link.padded(space.medium, 0.0).flattened_to(em);
    let distance = clearance + LINE_HEIGHT * em / 2.0;
    let above = line.moved(0.0, -distance);
    if places.link.h < ROW_WITH_REMARK * em {
        write(remark, Place::right_in(above.right_part(above.w / 2.0)));
    } else {
        // The words about an ack are at the same end of the link as the ack.
        let is_at_gear = ack.is_some_and(|ack| ack.middle().x > line.middle().x);
        write(
            remark,
            Place::aligned_in(line.moved(0.0, distance), if is_at_gear { 1.0 } else { 0.0 }, 0.5),
        );
    }
    write(fate, Place::left_in(above));
}

/// Draws the ack as a pill on the link, or as a dot if there is no room. Returns its area.
fn draw_ack(
    sketch: &mut Sketch,
    moment: Moment,
    queue: &QueueLayout,
    places: &WorkerPlaces,
    id: u32,
    state: AckState,
) -> Area {
    let Sketch { em, space, .. } = *sketch;
    let (look, progress) = match state {
        AckState::NotSentYet => (Look::Ghost(Token::Green), 0.0),
        AckState::NeverSent => (Look::Ghost(Token::Red), 0.0),
        AckState::SentAt(at) => (Look::Solid(Token::Green), ease(moment.progress(at, FLIGHT))),
    };
    let is_row = queue.arrangement == Arrangement::Rows;
    let tag = Text::tag(&format!("ack {id}"), look).important();
    let lowest = if is_row { ROW_WITH_ACK } else { LINE_HEIGHT } * em;
    let is_pill = places.link.w >= sketch.width_of(&tag) && places.link.h >= lowest;
    let width = if is_pill { sketch.width_of(&tag) } else { em };
    let [at_pipe, at_gear] = link_ends(queue, places);
    let margin = width / 2.0 + space.large;
    let place = if is_row {
        at_gear.left(margin).along(at_pipe.right(margin), progress)
    } else {
        at_gear.along(at_pipe, 0.5)
    };
    if is_pill {
        sketch.label(tag, Place::at(place));
    } else {
        sketch.message(place, "", look);
    }

    let area = Area::around(place, width, PILL_HEIGHT * em);
    let arm = MARK_ARM * em;
    let ahead = area.left_middle().left(arm + space.small);
    match state {
        AckState::NeverSent if is_row => sketch.cross(ahead, arm),
        AckState::SentAt(_) if is_pill && is_row => {
            sketch.chevron(ahead, arm, LEFTWARDS, Token::Green)
        }
        _ => {}
    }
    area
}

/// Draws the messages that were pushed to a worker ahead of their turn. Returns whether there are
/// any.
fn draw_inbox(
    sketch: &mut Sketch,
    moment: Moment,
    queue: &QueueLayout,
    places: &WorkerPlaces,
) -> bool {
    const LEAST_CAPACITY: usize = 6;
    const USUAL_CAPACITY: usize = 20;
    const MIN_HEIGHT_UNDER_WORDS: Em = Em(2.0);
    const MAX_SHELF_HEIGHT: Em = Em(5.0);
    let Sketch { em, space, .. } = *sketch;
    let inbox = &moment.system.stations[places.worker].queue;
    if inbox.is_empty() {
        return false;
    }
    let is_row = queue.arrangement == Arrangement::Rows;
    let room = places.link.padded(space.small, space.tiny);
    let margin = LINE_HEIGHT * em;
    let has_words = is_row && room.h >= MIN_HEIGHT_UNDER_WORDS * em + 2.0 * margin;
    let shelf =
        room.padded(0.0, if has_words { margin } else { 0.0 }).flattened_to(MAX_SHELF_HEIGHT * em);

    // All inboxes have the same scale.
    let longest =
        moment.system.stations.iter().map(|station| station.queue.len()).max().unwrap_or(0);
    let usual = if moment.settings.batch_size > 1 {
        moment.settings.batch_size
    } else {
        moment.settings.prefetch
    };
    let capacity = longest.max(if usual > 1 {
        usual.clamp(LEAST_CAPACITY, USUAL_CAPACITY)
    } else {
        USUAL_CAPACITY
    });
    let front = if is_row { Front::Right } else { Front::Left };
    Shelf::holding(capacity, shelf, front).fill(sketch, moment, inbox.len(), &mut inbox.iter());
    if has_words {
        let waiting = grouped(inbox.len() as i64) + " waiting";
        let above = shelf.top_part(margin).moved(0.0, -margin);
        sketch.label(
            Text::soft(&format!("{waiting} at the consumer")).or(&waiting),
            Place::right_in(above),
        );
    }
    true
}

/// The trail of a redelivery: an arrow inside the pipe, from the outlet of the message's previous
/// worker.
fn draw_redelivery(
    sketch: &mut Sketch,
    queue: &QueueLayout,
    places: &WorkerPlaces,
    attempt: &Attempt,
) {
    let Some(previous) = attempt.previous_worker.and_then(|worker| queue.place_of(worker)) else {
        return;
    };
    let gap = places.ghost_radius + sketch.space.tiny;
    let way = previous.outlet.distance_to(places.outlet);
    let pitch = if queue.arrangement == Arrangement::Rows { places.link.h } else { places.link.w };
    let is_neighbour = way < 1.5 * pitch;
    if is_neighbour && way > 2.0 * gap + sketch.em {
        let from = previous.outlet.towards(places.outlet, gap);
        sketch.arrow(
            from,
            places.outlet.towards(previous.outlet, gap),
            Style::line(envelopes::AGAIN, THICK),
        );
        if way > 5.0 * gap && attempt.ending.is_some() {
            let halfway = previous.outlet.along(places.outlet, 0.5);
            envelopes::draw(
                sketch,
                halfway,
                MAX_GHOST_SHARE * gap,
                Look::Solid(envelopes::AGAIN),
                attempt.request.id,
            );
        }
    }
}

/// Draws a message on its way through the pipe to a worker. It starts at its previous worker, at
/// the mouth if it did not wait, or else at the head of the line.
fn draw_flight(
    sketch: &mut Sketch,
    moment: Moment,
    queue: &QueueLayout,
    places: &WorkerPlaces,
    attempt: &Attempt,
) {
    let Some(progress) = flight(moment, queue, attempt) else { return };
    let previous = attempt.previous_worker.and_then(|worker| queue.place_of(worker));
    let mut corners = match previous {
        Some(previous) => vec![previous.outlet],
        None if attempt.request.born == attempt.delivered_at => vec![queue.mouth()],
        None => vec![queue.run.left_part(queue.run.h).middle()],
    };
    if previous.is_none() {
        corners.extend(&queue.route[1..queue.route.len() - 1]);
    }
    corners.extend([places.outlet, places.gear.middle()]);
    let place = pipe::middle_line(queue, &corners).point_at(progress);
    let height = workers::envelope_height(places, sketch.em).min(queue.run.h / 1.6);
    envelopes::draw(
        sketch,
        place,
        height,
        envelopes::look(moment.settings, &attempt.request),
        attempt.request.id,
    );
}
