//! The note: one sentence that says what matters now, and the place at which its line points.
//!
//! Each rule below recognises one situation. They are tried in order, and the first that applies is
//! shown. A rule also gives `None` if the picture does not show the place (*spot*) that it is
//! about.

use super::queue::is_copy;
use super::{Extra, Lane, Spots};
use crate::model::breaker::State;
use crate::records::ItemResult;
use crate::settings::{Action, BackoffKind, Routing};
use explainer::words::{count, duration, number, seconds};
use flow::{Health, RecentAction, Request};
use sim::{MS, SECOND};
use sketch::{Point, Text};

/// The sentence, and the point at which its line ends.
type Note = (Text, Point);

/// The shorter wording fits into one line on a phone.
fn note(words: &str, shorter: &str) -> Text {
    Text::note(words).or(shorter)
}

/// The first note that is true and whose place is in the picture.
pub fn choose(lane: Lane, spots: &Spots) -> Option<Note> {
    let kinds: [fn(Lane, &Spots) -> Option<Note>; 16] = [
        calls_multiply,
        payments,
        trial_calls,
        backoff,
        out_of_memory,
        breaker,
        broken_server,
        stall,
        hedge,
        budget,
        shedding,
        deadlines,
        wasted_work,
        calm,
        timeouts,
        slow_server,
    ];
    kinds.into_iter().find_map(|kind| kind(lane, spots))
}

/// The note for the user's latest action. `None` leaves it to the ordinary rules.
pub fn action(lane: Lane, spots: &Spots, recent: &RecentAction<Action>) -> Option<Note> {
    match recent.action {
        Action::Trip => None,
        Action::Fail(1) | Action::Slow(1, 2..) if lane.now() < lane.system.stalled_until => {
            stall(lane, spots)
        }
        Action::Stall(_) => stall(lane, spots),
        _ => Some((recent.note(), spots.servers.get(recent.station().unwrap_or(0))?.gear)),
    }
}

fn broken_server(lane: Lane, spots: &Spots) -> Option<Note> {
    let [server] = &lane.system.stations[..] else { return None };
    let words = match server.health {
        Health::Down => "The server is down, so every attempt fails.",
        Health::Failing if lane.now() >= lane.system.stalled_until => {
            "The server answers every attempt with an error."
        }
        Health::Failing | Health::Up => return None,
    };
    Some((Text::note(words), spots.servers.first()?.gear))
}

fn slow_server(lane: Lane, spots: &Spots) -> Option<Note> {
    let mut servers = lane.system.stations.iter().zip(&spots.servers);
    let (server, spots) =
        servers.find(|(server, _)| server.health == Health::Up && server.slow > 1)?;
    Some((
        Text::note(&format!("Each attempt takes {} times as long here.", server.slow)),
        spots.gear,
    ))
}

/// Retries in several layers have multiplied one request.
fn calls_multiply(lane: Lane, spots: &Spots) -> Option<Note> {
    let calls = lane.calls.records.followed.as_ref()?.calls.len();
    let settings = &lane.calls.settings;
    let factors = vec![(settings.retries + 1).to_string(); settings.layers];
    let is_complete = calls == (settings.retries + 1).pow(settings.layers as u32);
    let product = if is_complete && settings.layers > 1 {
        factors.join(" × ") + " = "
    } else {
        String::new()
    };
    let text = note(
        &format!("One request has become {product}{calls} calls."),
        &format!("One request is now {calls} calls."),
    );
    (calls > 1).then_some((text, spots.tree?))
}

/// A payment was repeated, was made after its client gave up, or was skipped thanks to its key.
fn payments(lane: Lane, spots: &Spots) -> Option<Note> {
    let records = &lane.calls.records;
    let ledger = spots.ledger?;
    let charge = records.charges.back()?;
    let payer = lane.client_name(&charge.request).unwrap_or("The client");
    if charge.is_duplicate {
        return Some((
            Text::note(&format!("The retry repeats the payment. {payer} has paid again.")),
            ledger,
        ));
    }

    let results =
        records.followed.iter().flat_map(|followed| &followed.passes).flat_map(|pass| &pass.items);
    match results.filter(|result| **result == ItemResult::KeyKnown).count() {
        0 if charge.request.is_abandoned(lane.now()) && lane.system.stats.total.good == 0 => {
            Some((
                Text::note(&format!(
                    "{payer} no longer waits for this attempt, but it makes the payment."
                )),
                ledger,
            ))
        }
        0 => None,
        known => {
            let words = format!(
                "Thanks to the keys, the server has skipped {}.",
                count(known, "repeated payment")
            );
            Some((Text::note(&words), spots.batch.unwrap_or(ledger)))
        }
    }
}

fn trial_calls(lane: Lane, spots: &Spots) -> Option<Note> {
    let has_had_trial =
        lane.calls.records.breaker_states.iter().any(|(_, state)| *state == State::HalfOpen);
    let text = note(
        "One call is the trial. The libraries differ in what the others do.",
        "One call is the trial; the others fare differently.",
    );
    (has_had_trial && lane.compares_breakers()).then_some((text, spots.timeline?))
}

fn backoff(lane: Lane, spots: &Spots) -> Option<Note> {
    let total = lane.system.stats.total;
    let given_up = lane.system.stats.given_up as usize;
    let attempts = lane.calls.settings.retries + 1;
    let has_retried = total.sent != total.arrived;
    if lane.has_names() || !has_retried {
        return None;
    }

    let text = match lane.calls.settings.backoff {
        BackoffKind::None if given_up > 1 && given_up * attempts == total.refused as usize => {
            let sum = format!(
                "{} clients × {attempts} attempts = {} refusals",
                number(given_up),
                number(given_up * attempts)
            );
            note(&format!("The retries follow at once: {sum}."), &(sum + "."))
        }
        BackoffKind::None => note(
            "The retries follow at once, before anything has changed at the server.",
            "The retries follow at once.",
        ),
        BackoffKind::Fixed | BackoffKind::Exponential => note(
            "Clients that fail together wait equally long, and retry together.",
            "Clients that fail together retry together.",
        ),
        BackoffKind::FullJitter | BackoffKind::EqualJitter | BackoffKind::Decorrelated => note(
            "Each client draws its own wait, so the retries are spread over time.",
            "Random waits spread the retries over time.",
        ),
    };
    Some((text, spots.timeline?))
}

fn out_of_memory(lane: Lane, spots: &Spots) -> Option<Note> {
    let crashes = lane.calls.records.out_of_memory.iter().enumerate();
    let (_, server) = crashes.filter_map(|(server, at)| Some(((*at)?, server))).max()?;
    let name = lane.system.station_name(server);
    let length = lane.calls.settings.fatal_queue_length;
    let words = format!("{name} ran out of memory when its queue reached {length} attempts.");
    Some((note(&words, &(name + " ran out of memory.")), spots.servers.get(server)?.gear))
}

fn breaker(lane: Lane, spots: &Spots) -> Option<Note> {
    const CLOSING_IS_NEWS_FOR: u64 = 3 * SECOND;
    let calls = lane.calls;
    let stations = &lane.system.stations;
    let healthy = stations.iter().filter(|station| station.health == Health::Up).count();
    let is_shared =
        calls.settings.routing == Routing::Shard && (1..stations.len()).contains(&healthy);
    let text = match calls.breaker.as_ref()?.state(lane.now() / MS) {
        State::Open if is_shared => {
            Text::note(&format!("The breaker also cuts off {}.", count(healthy, "healthy shard")))
        }
        State::Open if lane.system.queued() > 0 => note(
            "The open breaker refuses new attempts, so the queue can drain.",
            "The open breaker lets the queue drain.",
        ),
        State::Open => note(
            "The open breaker refuses every attempt, so none reaches a server.",
            "The open breaker refuses every attempt.",
        ),
        State::HalfOpen => note(
            "Half-open: one trial call decides whether the breaker closes.",
            "Half-open: one trial call decides.",
        ),
        State::Closed
            if lane.now() < calls.records.breaker_states.back()?.0 + CLOSING_IS_NEWS_FOR =>
        {
            note(
                "The trial call has succeeded, so the breaker is closed again.",
                "After the trial, the breaker is closed again.",
            )
        }
        State::Closed => return None,
    };
    Some((text, spots.breaker?))
}

fn stall(lane: Lane, spots: &Spots) -> Option<Note> {
    let left = lane.system.stalled_until.checked_sub(lane.now()).filter(|left| *left > 0)?;
    let left = seconds(left.max(100 * MS));
    let server = lane.system.stations.first()?;
    let effect = match (server.health, server.slow) {
        (Health::Down, _) => "and is also down".into(),
        (Health::Failing, _) => "then returns errors".into(),
        (Health::Up, 1) => "so attempts wait".into(),
        (Health::Up, slow) => format!("then {slow}× slower"),
    };
    let fact = format!("for {left} more, {effect}.");
    Some((
        note(&format!("The server is stalled {fact}"), &format!("Stalled {fact}")),
        spots.servers.first()?.gear,
    ))
}

/// A server works on a hedged copy, or on an attempt that has lost the race.
fn hedge(lane: Lane, spots: &Spots) -> Option<Note> {
    let after = lane.calls.settings.hedge_after.micros();
    if after == 0 || !lane.has_names() {
        return None;
    }
    let servers = || lane.system.stations.iter().zip(&spots.servers);
    let jobs = || {
        servers().flat_map(|(station, spots)| {
            station.jobs().iter().flatten().map(|job| (job.request, spots.gear))
        })
    };
    let client = |request: &Request| lane.client_name(request).unwrap_or("the client");
    if let Some((copy, gear)) =
        jobs().find(|(request, _)| is_copy(request) && lane.system.is_awaited(request))
    {
        let after = duration(after);
        let deed = format!("{} has sent this copy.", client(&copy));
        return Some((
            note(
                &format!("No response came in {after}, so {deed}"),
                &format!("After {after}, {deed}"),
            ),
            gear,
        ));
    }

    let has_lost =
        |request: &Request| !lane.system.is_awaited(request) && !request.is_abandoned(lane.now());
    let (slow, gear) = jobs().find(|(request, _)| has_lost(request))?;
    Some((
        note(
            &format!("This attempt has lost the race: {} has a response.", client(&slow)),
            "This attempt has lost the race.",
        ),
        gear,
    ))
}

fn budget(lane: Lane, spots: &Spots) -> Option<Note> {
    let denial = match lane.calls.records.denied {
        0 => return None,
        1 => "one retry was denied.".into(),
        denied => format!("{} retries were denied.", number(denied)),
    };
    Some((
        note(&format!("While the budget was empty, {denial}"), &format!("Empty budget: {denial}")),
        spots.budget?,
    ))
}

/// The queue limit has refused attempts.
fn shedding(lane: Lane, spots: &Spots) -> Option<Note> {
    let settings = &lane.calls.settings;
    if lane.calls.records.shed.count == 0 {
        return None;
    }
    let server = spots.servers.first()?;
    if lane.is_manual() {
        let room = number(settings.slots + settings.queue_limit);
        let words = format!("The server has room for {room} attempts, and refuses the others.");
        return Some((
            note(&words, &format!("The server refuses all but {room} attempts.")),
            server.gear,
        ));
    }
    let fact = format!("The queue never grows past {}", number(settings.queue_limit));
    let text = note(&format!("{fact}, so attempts get here in time."), &(fact + "."));
    if settings.queue_limit as f64 > settings.server_capacity() {
        let is_late = lane.system.stations.first()?.queue.front()?.is_abandoned(lane.now());
        return is_late.then(|| {
            (Text::note("The limit is too high: attempts get here too late."), server.gear)
        });
    }
    Some((text, if lane.is_alone() { spots.servers.last()?.gear } else { server.limit? }))
}

fn deadlines(lane: Lane, spots: &Spots) -> Option<Note> {
    let text = note(
        "The server skips attempts that have too little time left.",
        "The server skips attempts that would be late.",
    );
    lane.calls.records.skipped.is_recent(lane.now()).then_some((text, spots.servers.first()?.head))
}

/// A server works on an attempt whose client has already timed out.
fn wasted_work(lane: Lane, spots: &Spots) -> Option<Note> {
    let mut servers = lane.system.stations.iter().zip(&spots.servers);
    let (request, spots) = servers.find_map(|(station, spots)| {
        let oldest = station
            .jobs()
            .iter()
            .flatten()
            .map(|job| job.request)
            .min_by_key(|request| request.deadline)?;
        // In a crowd, one late job is normal. The note would flicker if it did not wait for lasting
        // trouble.
        let is_failing =
            lane.calls.records.seconds.back().is_some_and(|last| 2 * last.good < last.attempts);
        let is_lasting = lane.has_names()
            || is_failing
            || station.queue.front().is_some_and(|next| next.is_abandoned(lane.now()));
        (oldest.is_abandoned(lane.now()) && is_lasting).then_some((oldest, spots))
    })?;

    let late = lane.now() - request.deadline;
    if lane.system.fault_bands("").is_empty() && !lane.has_names() {
        let words = "There was no fault, but attempts now wait longer than the timeout.";
        return Some((note(words, "There was no fault, but attempts time out."), spots.gear));
    }

    let (whose, fate) = match lane.client_name(&request) {
        Some(name) => {
            (format!("{name}’s attempt"), format!("timed out {} ago", seconds(late.max(100 * MS))))
        }
        None if late < 2 * SECOND => ("this attempt".into(), "has timed out".into()),
        None => ("this attempt".into(), format!("timed out over {} s ago", late / SECOND)),
    };
    let text = Text::note(&format!("Wasted work: {whose} {fate}."));
    Some((text.or("Wasted work: this attempt has timed out."), spots.gear))
}

fn timeouts(lane: Lane, spots: &Spots) -> Option<Note> {
    let total = lane.system.stats.total;
    let shows_only_timeline = lane.shows(Extra::OnePanel) && spots.ledger.is_none();
    if !shows_only_timeline || !lane.has_names() || total.good == 0 {
        return None;
    }

    let has_retried = total.sent > total.arrived;
    let words = if has_retried {
        "Each cross is a timeout: the client gave up before its response was ready."
    } else {
        "The response came before this timeout, so one attempt was enough."
    };
    Some((Text::note(words), spots.timeline?))
}

fn calm(lane: Lane, spots: &Spots) -> Option<Note> {
    // At least 80% of the last second's attempts have succeeded.
    let last_second = lane.calls.records.seconds.back();
    let is_calm = last_second.is_some_and(|last| 10 * last.good >= 8 * last.attempts.max(1));
    let has_backlog = lane.system.queued() as f64 > lane.calls.settings.capacity();
    let has_recovered = lane.calls.recovery.took.is_some()
        && is_calm
        && !has_backlog
        && !lane.shows(Extra::Timeline);
    let text =
        note("The server has caught up, and answers in time again.", "The server has caught up.");
    has_recovered.then_some((text, spots.servers.first()?.gear))
}
