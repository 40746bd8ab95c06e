//! The note: one sentence that says what matters now, and the place at which its line points. It is
//! about a *mishap* (something that has gone wrong with a message) if there has just been one, or
//! else about the state of the queue.
//!
//! Each `about_…` function recognises one situation, and `choose` takes the first that applies.

use super::backlog::{self, Rates};
use super::layout::{Arrangement, Layout, Panel, QueueLayout, WorkerPlaces};
use super::{Extra, Moment, deliveries, envelopes, pipe};
use crate::records::{Incident, Mishap};
use crate::settings::{Ack, Action};
use explainer::grouped;
use explainer::words::{count, quantity};
use flow::{Health, Place, RecentAction};
use sim::decimal::fixed;
use sim::{Micros, SECOND};
use sketch::{Point, Sketch, Text};

/// A shorter line of waiting messages may be chance, and gets no note.
const LONG_LINE: usize = 10;
const DRAINED_NOTE_STAYS: Micros = 5 * SECOND;

pub struct Note {
    pub words: String,
    pub target: Point,
}

/// The places that a note can point at. Each can be reached without crossing a label.
struct Targets<'a> {
    sketch: &'a Sketch,
    moment: Moment<'a>,
    queue: &'a QueueLayout,
}

impl Targets<'_> {
    fn worker(&self, places: &WorkerPlaces) -> Point {
        match self.queue.arrangement {
            Arrangement::Rows => deliveries::link_ends(self.queue, places)[1],
            Arrangement::Columns if places.has_label_beside() => places.gear.bottom_middle(),
            Arrangement::Columns => places.label.bottom_middle(),
        }
    }

    /// The queue's copy of the message that a worker has.
    fn ghost(&self, places: &WorkerPlaces) -> Point {
        match self.queue.arrangement {
            Arrangement::Rows => places.link.left_middle().right(self.sketch.space.small),
            Arrangement::Columns => places
                .outlet
                .left((places.gear.w / 2.0 + self.sketch.space.small).max(places.ghost_radius)),
        }
    }

    /// The end of the pipe at which the oldest message waits.
    fn head(&self) -> Point {
        match self.queue.arrangement {
            Arrangement::Rows => self.queue.run.left_part(self.queue.run.h).bottom_middle(),
            Arrangement::Columns if self.moment.is_close_up() => self.queue.run.top_left(),
            Arrangement::Columns => self.queue.run.bottom_left(),
        }
    }

    fn tail(&self) -> Point {
        match self.queue.arrangement {
            Arrangement::Rows => pipe::tail(self.sketch, self.moment, self.queue),
            Arrangement::Columns if self.moment.is_close_up() => {
                pipe::top_of_tail(self.sketch, self.moment, self.queue)
            }
            Arrangement::Columns => self.head(),
        }
    }

    /// The end of the pipe at which messages enter.
    fn mouth(&self) -> Point {
        match self.queue.arrangement {
            Arrangement::Rows => self.queue.run.bottom_right(),
            Arrangement::Columns if self.moment.is_close_up() => {
                Point { y: self.queue.run.y, ..pipe::tail(self.sketch, self.moment, self.queue) }
            }
            Arrangement::Columns => self.head(),
        }
    }

    fn tray(&self) -> Option<Point> {
        let area = self.queue.tray?;
        let [tray, _] = pipe::tray_and_name(self.sketch, area);
        Some(match self.queue.arrangement {
            Arrangement::Rows => tray.top_right(),
            Arrangement::Columns => tray.point(0.3, 1.0),
        })
    }
}

/// `ledger_line` is the charge that the latest mishap is about, and `about_panel` the note that a
/// panel suggests.
pub fn choose(
    sketch: &Sketch,
    moment: Moment,
    layout: &Layout,
    ledger_line: Option<Point>,
    about_panel: Option<Note>,
) -> Option<Note> {
    let targets = |index: usize| Targets { sketch, moment, queue: &layout.queues[index] };
    let incident = moment.broker.records.incident.filter(|incident| incident.is_fresh(moment.now));
    let first = targets(0);
    let about =
        |incident: Incident| about_incident(&targets(incident.queue), incident, ledger_line);
    incident
        .filter(|incident| incident.mishap.is_grave())
        .and_then(about)
        .or_else(|| about_crash(&first, ledger_line))
        .or_else(|| incident.and_then(about))
        .or_else(|| about_back_pressure(&first))
        .or_else(|| about_hoarding(&first))
        .or(about_panel)
        .or_else(|| about_backlog(&first, moment.shows_panel(Panel::Rates)))
        .or_else(|| about_waiting(&first))
        .or_else(|| about_ghosts(&first))
}

/// The note for the user's latest action. `None` if the action caused a mishap at once, whose note
/// says more.
pub fn about_action(
    sketch: &Sketch,
    moment: Moment,
    layout: &Layout,
    recent: &RecentAction<Action>,
) -> Option<(Text, Point)> {
    let broker = moment.broker;
    if broker.records.incident.is_some_and(|incident| incident.at == recent.event.at) {
        return None;
    }
    let worker =
        if *recent.action == Action::Add { broker.workers_of(0).last() } else { recent.station() };
    let queue = layout.queues.get(worker.map_or(0, |worker| broker.queue_of(worker)))?;
    let targets = Targets { sketch, moment, queue };
    let places = worker.and_then(|worker| queue.place_of(worker));
    Some((recent.note(), places.map_or_else(|| targets.tail(), |places| targets.worker(places))))
}

fn about_incident(
    targets: &Targets,
    incident: Incident,
    ledger_line: Option<Point>,
) -> Option<Note> {
    let Incident { mishap, request, .. } = incident;
    let settings = targets.moment.settings;
    let id = request.id;
    let customer = envelopes::customer(&request);
    let letter = Place::letter(request.tag as usize);
    let has_it_now = |places: &&WorkerPlaces| {
        targets.moment.broker.unacked[places.worker].front().is_some_and(|held| held.id == id)
    };
    let places = targets.queue.place_of(request.tag as usize);
    let holder = targets.queue.worker_places.iter().find(has_it_now).or(places);
    let worker = places.map(|places| targets.worker(places));
    let ghost = holder.map(|places| targets.ghost(places));
    // The ledger has only the first subscriber's charges.
    let charge = if incident.queue == 0 { ledger_line.or(worker) } else { worker };
    let (words, target) = match mishap {
        Mishap::Refused => {
            ("The queue is full, so it refuses new messages.".into(), Some(targets.mouth()))
        }
        Mishap::Dropped => (
            "The full queue drops its oldest message, and nobody is told.".into(),
            Some(targets.head()),
        ),
        Mishap::PushedOut => (
            "The full queue drops its oldest message, which becomes a dead letter.".into(),
            targets.tray(),
        ),
        Mishap::OutOfDeliveries => {
            let times = count(settings.delivery_limit()?, "time");
            (
                format!("Message {id} was delivered {times} without an ack, so it is dropped."),
                Some(targets.head()),
            )
        }
        Mishap::LostInRestart => (
            "The waiting messages were not on disk, so the restart lost them.".into(),
            Some(targets.head()),
        ),
        Mishap::LostAtWorker => {
            let outage = targets.moment.broker.records.workers.get(request.tag as usize)?.outage;
            let fate = if outage.is_some_and(|outage| outage.from == incident.at) {
                "crashed"
            } else {
                "failed"
            };
            let loss = if targets.moment.system.stats.total.sent == 1 {
                format!("{customer} is never charged")
            } else {
                format!("Message {id} is lost")
            };
            (format!("{loss}: consumer {letter} {fate} with the only copy."), charge)
        }
        Mishap::Rejected => (
            format!("Consumer {letter} failed at message {id}, so the queue redelivers it."),
            worker,
        ),
        Mishap::Disconnected => (
            format!("Consumer {letter} never acked message {id}, so the queue redelivers it."),
            ghost,
        ),
        Mishap::TimedOut => {
            (format!("The timeout of message {id} ran out, so the queue redelivers it."), ghost)
        }
        Mishap::Recovered => (
            format!(
                "The queue kept message {id}, so consumer {letter} could do it. {customer} has \
                 paid once."
            ),
            charge,
        ),
        Mishap::Skipped => (
            format!(
                "Consumer {letter} finds id {id} stored, and skips it. {customer} has paid once."
            ),
            charge,
        ),
        Mishap::ChargedTwice => {
            let when = if settings.is_sqs() { " in time" } else { "" };
            let how_often = if request.retries > 1 { "once more" } else { "twice" };
            (
                format!(
                    "No ack came{when}, so message {id} went out again. {customer} has paid \
                     {how_often}."
                ),
                charge,
            )
        }
        Mishap::DeadLetter => {
            let times = count(settings.max_deliveries, "time");
            (
                format!(
                    "Message {id} was delivered {times} without an ack, so it is a dead letter."
                ),
                targets.tray(),
            )
        }
    };
    Some(Note { words, target: target? })
}

fn about_back_pressure(targets: &Targets) -> Option<Note> {
    let words = "Back-pressure: the queue is full, so the producer has to wait.";
    (!targets.moment.broker.blocked.is_empty())
        .then(|| Note { words: words.into(), target: targets.mouth() })
}

/// One worker is idle while messages wait at another.
fn about_hoarding(targets: &Targets) -> Option<Note> {
    const HOARD: usize = 4;
    let station = |places: &WorkerPlaces| &targets.moment.system.stations[places.worker];
    let worker_places = &targets.queue.worker_places;
    let hoarder = worker_places.iter().find(|places| station(places).queue.len() >= HOARD)?;
    let idle = worker_places
        .iter()
        .find(|places| station(places).load() == 0 && station(places).health == Health::Up)?;
    let waiting = grouped(station(hoarder).queue.len() as i64);
    let busy = Place::letter(hoarder.worker);
    let words = format!(
        "Consumer {} is idle, while {waiting} messages wait at consumer {busy}.",
        Place::letter(idle.worker)
    );
    Some(Note { words, target: targets.worker(idle) })
}

/// SQS keeps a crashed worker's message hidden.
fn about_crash(targets: &Targets, charge: Option<Point>) -> Option<Note> {
    let Moment { broker, system, .. } = targets.moment;
    let mut down = targets
        .queue
        .worker_places
        .iter()
        .filter(|places| system.stations[places.worker].health == Health::Down);
    let (places, (_, request)) =
        down.find_map(|places| Some((places, broker.kept_for(places.worker).next()?)))?;
    let message =
        broker.queues[broker.queue_of(places.worker)].messages.get(request.id as usize)?;
    let state = if message.is_processed { "Charged, but no ack" } else { "No charge yet" };
    let words =
        format!("{state}: the queue hides message\u{a0}{} until the timeout ends.", request.id);
    let target = match charge {
        Some(charge) if targets.moment.is_close_up() => charge,
        _ => targets.ghost(places),
    };
    targets.queue.shows_acks.then_some(Note { words, target })
}

fn about_backlog(targets: &Targets, is_asked_for: bool) -> Option<Note> {
    let moment = targets.moment;
    let waiting = moment.broker.queues[0].ready.len();
    if !is_asked_for && waiting < LONG_LINE {
        return None;
    }
    let words = match just_drained(moment) {
        Some(words) => words,
        None if waiting == 0 => return None,
        None => backlog_trend(moment),
    };
    Some(Note { words, target: targets.tail() })
}

/// Says how long a backlog took to drain, if it has just done so.
fn just_drained(moment: Moment) -> Option<String> {
    let (drain, seconds_by_theory) = backlog::draining(moment)?;
    let took = fixed(moment.broker.measured_drain()?, 0);
    if moment.now >= drain.ended? + DRAINED_NOTE_STAYS {
        return None;
    }

    let peak = grouped(drain.peak as i64);
    if !moment.shows(Extra::Drain) {
        return Some(format!(
            "The consumers have caught up: a backlog of {peak} is gone after {took} s."
        ));
    }
    let spare = quantity(Rates::of(moment).spare().abs());
    let takes = fixed(seconds_by_theory, 0);
    Some(format!(
        "The backlog took {took} s to drain. By theory: \
         {peak}\u{a0}÷\u{a0}{spare}\u{a0}=\u{a0}{takes}\u{a0}s."
    ))
}

/// Says why the backlog grows, stays or shrinks.
fn backlog_trend(moment: Moment) -> String {
    let rates = Rates::of(moment);
    let arriving = quantity(rates.arriving);
    let capacity = quantity(rates.capacity);
    let spare = quantity(rates.spare().abs());
    let has_too_few_users =
        moment.settings.is_fifo() && moment.settings.users < moment.broker.workers_per_queue();

    if has_too_few_users {
        "Each customer has only one message out at a time, so consumers stay idle.".into()
    } else if rates.spare() < 0.0 {
        format!(
            "The backlog grows by {spare} a second: {arriving}\u{a0}arrive, and {capacity} can \
             leave."
        )
    } else if rates.spare() == 0.0 {
        "The consumers have no spare capacity, so nothing shortens the backlog.".into()
    } else if !backlog::is_draining(moment) {
        "The queue holds the messages that the consumers cannot take yet.".into()
    } else if rates.arriving == 0.0 {
        format!("Nothing more arrives, so the backlog shrinks by {spare} a second.")
    } else {
        format!(
            "The backlog shrinks by {spare} a second: {arriving} arrive, and {capacity} can leave."
        )
    }
}

fn about_waiting(targets: &Targets) -> Option<Note> {
    let Targets { moment, queue, .. } = targets;
    let is_plain_close_up = moment.is_close_up() && !queue.shows_acks && queue.tray.is_none();
    if !is_plain_close_up {
        return None;
    }

    let words = if moment.broker.queues.first()?.ready.is_empty() {
        "The consumers have taken every order that came."
    } else if moment.shows(Extra::Ledger) {
        "These orders still wait for a free consumer."
    } else {
        "The orders wait here, so the customers do not have to."
    };
    Some(Note { words: words.into(), target: targets.tail() })
}

/// Explains what the queue does with a delivered message, when nothing else is going on.
fn about_ghosts(targets: &Targets) -> Option<Note> {
    let settings = targets.moment.settings;
    let words = match settings.ack {
        Ack::OnDelivery => "The queue deletes each message as soon as it has delivered it.",
        Ack::AfterWork if settings.is_sqs() => {
            "A delivered message is hidden until an ack deletes it, or its timeout ends."
        }
        Ack::AfterWork => "The queue keeps a copy of each delivered message until its ack comes.",
    };
    let has_begun = targets.moment.system.stats.total.sent > 0;
    if !targets.queue.shows_acks || !has_begun {
        return None;
    }
    let places = targets.queue.worker_places.first()?;
    Some(Note { words: words.into(), target: targets.ghost(places) })
}
