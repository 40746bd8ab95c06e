//! The sentence that says what is happening. The most remarkable of the recent events wins.
//!
//! Each `about_…` function looks for one kind of event among the recent *verdicts*, which are the
//! limiter's decisions on requests. A *counter* is the limiter's state for one client.

use super::Lane;
use super::counter::CounterView;
use super::marks::user_name;
use super::road::REFUSAL_SHOWN;
use crate::settings::{Counters, LimiterKind, Reaction};
use crate::trail::{Refusal, Verdict};
use explainer::words::{count, duration, number};
use flow::{ACTION_NOTE_DURATION, Pattern};
use sim::{Micros, SECOND};
use sketch::{Area, Em, Sketch, Text, Track};

/// What a note's line points at.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Target {
    Counter,
    Barrier,
    Gateway(usize),
    /// The moment at which a user was refused.
    Refusal(usize, Micros),
}

pub struct Note {
    pub words: String,
    pub target: Target,
}

fn at_counter(words: impl Into<String>) -> Note {
    Note { words: words.into(), target: Target::Counter }
}

/// What has become of the latest requests that the reader has sent amid the regular traffic.
fn about_burst(lane: &Lane) -> Option<Note> {
    if lane.topic.settings.pattern == Pattern::Manual {
        return None;
    }
    let trail = &lane.topic.trail;
    let since = lane
        .system
        .now
        .saturating_sub(ACTION_NOTE_DURATION)
        .max(trail.counters_lost_at.unwrap_or(0));
    let sent_since = |since| {
        trail.verdicts_since(since).filter(|verdict| verdict.is_sudden && verdict.retries == 0)
    };
    let latest = sent_since(since).next()?.at;
    let burst = || sent_since(since).filter(|verdict| verdict.at == latest);
    let refused = burst().filter(|verdict| verdict.refusal.is_some()).count();
    let words = match (burst().count(), refused) {
        (1, 0) => "The extra request was within the allowance, so it got in.".into(),
        (1, _) => "The extra request was refused: the allowance was used up.".into(),
        (sent, refused) => {
            format!(
                "A burst of {sent} requests came: {}\u{a0}got in, {refused}\u{a0}refused.",
                sent - refused
            )
        }
    };
    Some(at_counter(words))
}

fn about_action(lane: &Lane) -> Option<Note> {
    about_burst(lane).or_else(|| about_lost_counters(lane))
}

fn about_lost_counters(lane: &Lane) -> Option<Note> {
    let lost_at = lane.topic.trail.counters_lost_at?;
    if lane.system.now >= lost_at + ACTION_NOTE_DURATION {
        return None;
    }
    Some(at_counter("The counters were wiped, so the whole allowance was free again."))
}

/// For one counter at one gateway.
pub fn about_counter(counter: &CounterView) -> Note {
    about_action(counter.lane)
        .or_else(|| about_window_edge(counter))
        .or_else(|| about_retries(counter))
        .or_else(|| about_refusals(counter))
        .unwrap_or_else(|| at_counter(how_it_works(counter)))
}

/// Points out that a fixed window has let at least 1.5 times its limit pass around a boundary.
fn about_window_edge(counter: &CounterView) -> Option<Note> {
    let settings = counter.settings;
    let (passed, stretch) =
        counter.lane.topic.passed_in_window(settings.client_of(counter.user as u16), counter.now);
    let has_edge =
        matches!(settings.limiter, LimiterKind::FixedWindow | LimiterKind::WindowFromFirst);
    let was_wiped = counter
        .lane
        .topic
        .trail
        .counters_lost_at
        .is_some_and(|at| at + counter.window() > counter.now);
    let is_remarkable =
        has_edge && !was_wiped && 2 * passed >= 3 * settings.limit && passed > 1 && stretch > 0;
    let words = format!(
        "The count restarted at the boundary, so {} requests passed within {}.",
        number(passed),
        duration(stretch)
    );
    is_remarkable.then(|| at_counter(words))
}

fn about_retries(counter: &CounterView) -> Option<Note> {
    if counter.settings.reaction != Reaction::Wait {
        return None;
    }
    let latest = counter.verdicts(REFUSAL_SHOWN).next()?;
    let words = "The refused requests waited as they were told. Now there is room, and they pass.";
    (latest.retries > 0 && latest.refusal.is_none()).then(|| at_counter(words))
}

fn about_refusals(counter: &CounterView) -> Option<Note> {
    let mut refusals = counter.verdicts(REFUSAL_SHOWN).filter(|verdict| verdict.refusal.is_some());
    let latest = refusals.next()?;
    let has_lasted = refusals.any(|earlier| earlier.at + SECOND < latest.at);
    let settings = counter.settings;
    let limit = count(counter.capacity, "request");
    let words = match settings.limiter {
        LimiterKind::TokenBucket if has_lasted => {
            "The saved tokens are gone. Requests pass only at the refill rate.".into()
        }
        LimiterKind::TokenBucket => {
            let words = "The bucket ran empty. Without a token, a request is refused.".into();
            return Some(Note { words, target: Target::Barrier });
        }
        LimiterKind::LeakyQueue => {
            "Requests pour in faster than they leak out. What does not fit spills over.".into()
        }
        LimiterKind::Gcra => {
            "Each block is a spent token. A request is refused if its block does not fit.".into()
        }
        LimiterKind::Concurrency => "A request that finds every slot taken is refused.".into(),
        // The window of that refusal is over.
        LimiterKind::FixedWindow | LimiterKind::WindowFromFirst if counter.left > 0 => return None,
        LimiterKind::FixedWindow | LimiterKind::WindowFromFirst => {
            format!("This window has had its {limit}. The rest are refused until it ends.")
        }
        LimiterKind::SlidingLog if counter.has_log_reopened() => {
            "The log was full. Each timestamp that slides out makes room for one request.".into()
        }
        LimiterKind::SlidingLog if settings.counts_refused => {
            "Refused requests are logged, too. They keep the log full, so nothing passes.".into()
        }
        LimiterKind::SlidingLog => {
            "A full log refuses requests until its oldest timestamp slides out.".into()
        }
        LimiterKind::SlidingCounter => return None,
    };
    Some(at_counter(words))
}

fn how_it_works(counter: &CounterView) -> String {
    let interval = duration(counter.interval());
    let window = counter.settings.window.0;
    match counter.settings.limiter {
        LimiterKind::TokenBucket
            if counter.used() == 0 && counter.verdicts(SECOND).next().is_none() =>
        {
            "The bucket is full, so new tokens spill over.".into()
        }
        LimiterKind::TokenBucket => {
            "Each request takes one token and passes. The bucket refills.".into()
        }
        LimiterKind::LeakyQueue if counter.settings.undelayed > 0 => {
            let level = number(counter.settings.undelayed);
            format!("Requests have to wait only above a level of {level}.")
        }
        LimiterKind::LeakyQueue => {
            format!("Requests wait in the leaky bucket. One leaks out every {interval}.")
        }
        LimiterKind::Gcra => {
            format!("Each block is a spent token. One comes back every {interval}.")
        }
        LimiterKind::FixedWindow => {
            format!("Every {window} s a new window begins, and counts from 0.")
        }
        LimiterKind::WindowFromFirst => {
            format!("The first request starts a timer. After {window} s, the count is dropped.")
        }
        LimiterKind::SlidingLog => {
            format!("The window slides along with the clock. A timestamp counts for {window} s.")
        }
        LimiterKind::SlidingCounter => {
            "The counter assumes that the previous window’s requests came evenly spread.".into()
        }
        LimiterKind::Concurrency => "Each request holds a slot until it is finished.".into(),
    }
}

/// The latest recent refusal for which `matches` holds.
fn latest_refusal(lane: &Lane, matches: fn(Refusal) -> bool) -> Option<&Verdict> {
    let mut recent = lane.topic.trail.verdicts_since(lane.system.now.saturating_sub(REFUSAL_SHOWN));
    recent.find(|verdict| verdict.refusal.is_some_and(matches))
}

/// What an algorithm keeps for each client.
pub fn counter_name(limiter: LimiterKind) -> &'static str {
    match limiter {
        LimiterKind::TokenBucket | LimiterKind::LeakyQueue => "bucket",
        LimiterKind::SlidingLog => "log",
        _ => "counter",
    }
}

/// For several users. `group` names those who share a counter, such as “IP address”.
pub fn about_users(lane: &Lane, group: Option<&str>) -> Note {
    if let Some(note) = about_action(lane) {
        return note;
    }
    if let Some(group) = group {
        let Some(verdict) = latest_refusal(lane, |refusal| refusal.is_unfair) else {
            return at_counter(format!("The limiter cannot tell the users of one {group} apart."));
        };
        let name = user_name(verdict.user.into());
        let words = format!(
            "{name} keeps to the limit, but is refused: others used up the {group}’s allowance."
        );
        return Note { words, target: Target::Refusal(verdict.user.into(), verdict.at) };
    }

    let deserved = latest_refusal(lane, |refusal| !refusal.is_unfair);
    if deserved.is_some_and(|verdict| verdict.user == 0) {
        let name = user_name(0);
        return at_counter(format!(
            "{name} sends too much, and is refused. That costs the others nothing."
        ));
    }
    let counter = counter_name(lane.topic.settings.limiter);
    at_counter(format!("Each user has a {counter} of their own."))
}

/// For several gateways.
pub fn about_gateways(counter: &CounterView) -> Note {
    let CounterView { lane, settings, .. } = *counter;
    if let Some(note) = about_action(lane) {
        return note;
    }
    let (passed, _) = lane.topic.passed_in_window(0, counter.now);
    let is_exceeded = settings.rule().is_some() && passed > settings.allowed_per_window();
    let passed = number(passed);
    let capacity = number(counter.capacity);
    match settings.counters {
        Counters::Local if is_exceeded => at_counter(format!(
            "No gateway knows of the others. Together they have let {passed} pass."
        )),
        Counters::Local => {
            at_counter("Each gateway counts for itself, and allows the whole limit.")
        }
        Counters::Split => match latest_refusal(lane, |refusal| refusal.is_unfair) {
            Some(&Verdict { gateway, .. }) => {
                let words = format!(
                    "Gateway {} had used up its share, and refused a user who keeps to the limit.",
                    gateway + 1
                );
                Note { words, target: Target::Gateway(gateway) }
            }
            None => at_counter(format!(
                "Each gateway counts for itself, and allows its share of {capacity}."
            )),
        },
        Counters::Racy if settings.rule().is_some() => about_race(counter),
        Counters::Atomic | Counters::Racy if counter.left == 0 => {
            at_counter("Each request got a number of its own, so the counter stopped at the limit.")
        }
        Counters::Atomic | Counters::Racy => {
            at_counter("The store checks and counts in one step, one request at a time.")
        }
    }
}

fn about_race(counter: &CounterView) -> Note {
    let passed = || counter.verdicts(counter.window()).filter(|verdict| verdict.refusal.is_none());
    let delay = counter.settings.write_delay.micros();
    let general = || {
        at_counter(format!(
            "A gateway reads the count, decides, and writes it back {} later.",
            duration(delay)
        ))
    };
    let Some(latest) = passed().next() else { return general() };
    // The requests that have read the same count, because none had written it back yet.
    let racing =
        passed().filter(|other| other.left == latest.left && other.at + delay > latest.at).count();
    if racing < 2 {
        return general();
    }

    let read = number(counter.reading_at(latest.left + 1));
    let written = number(counter.reading_at(latest.left));
    let requests = if racing == 2 {
        "Two requests".into()
    } else {
        format!("All {} requests", number(racing))
    };
    if counter.now < latest.at + delay {
        at_counter(format!("{requests} have read {read}, and no write has arrived yet."))
    } else {
        at_counter(format!(
            "{requests} read {read} and wrote back {written}, so they count as one."
        ))
    }
}

/// For several algorithms. Also returns the index of the lane that the note is about.
pub fn about_lanes(lanes: &[Lane]) -> (Text, usize) {
    if let [_, second] = lanes {
        return (Text::note(&about_counter(&CounterView::first(second)).words), 1);
    }
    let passed = |index: &usize| lanes[*index].topic.trail.everyone.passed.total as usize;
    let most = (0..lanes.len()).rev().max_by_key(passed).unwrap_or(0);
    let fewest = (0..lanes.len()).min_by_key(passed).unwrap_or(0);
    if passed(&most) == passed(&fewest) {
        let text = Text::note("All these limiters have the same limit, and get the same requests.");
        return (text.or("All have the same limit and the same requests."), 0);
    }
    let low = number(passed(&fewest));
    let high = number(passed(&most));
    let text = Text::note(&format!(
        "The same requests and the same limit, yet between {low} and {high} have passed."
    ));
    (text.or(&format!("Same requests and limit, yet {low} to {high} passed.")), most)
}

/// The row for a note that is as wide as an area.
pub fn row(sketch: &Sketch, area: Area) -> Track {
    const ONE_LINE_NOTE_WIDTH: Em = Em(54.0);
    sketch.note_row(if area.w >= ONE_LINE_NOTE_WIDTH * sketch.em { 1 } else { 2 })
}
