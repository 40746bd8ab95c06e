//! The scene that delivers the same events in several ways (polling, SSE and so on), one lane for
//! each: its actions, captions, checks and readouts. `model::lane` computes the lanes.

use super::{
    Acted, END, Followable, Stage, caption, duration, in_other_scene, micros, millis, random_times,
    seconds,
};
use crate::model::Ms;
use crate::model::lane::{Cargo, Fate, Lane, Outcome, Rules, Script, Way};
use crate::readouts::Invariant;
use crate::settings::{Action, Settings};
use crate::subjects::SubjectKind;
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::words::{bytes, count, listed, within};
use explainer::{ActionButton, Check, Event, Readout, Tone, View};
use sketch::Sketch;
use std::rc::Rc;

pub struct Lanes {
    pub settings: Settings,
    pub rules: Rules,
    pub script: Script,
    pub lanes: Vec<Lane>,
}

pub fn name(way: Way) -> &'static str {
    match way {
        Way::Poll => "Short polling",
        Way::LongPoll => "Long polling",
        Way::Sse => "Server-sent events",
        Way::WebSocket => "WebSocket",
        Way::Webhook => "Webhook",
    }
}

pub fn subject(way: Way) -> Subject {
    SubjectKind::Lane.subject(way as u32 + 1)
}

/// The keys of a lane's readouts: its delay, its requests and its bytes.
fn readout_keys(way: Way) -> [&'static str; 3] {
    match way {
        Way::Poll => ["poll-delay", "poll-requests", "poll-bytes"],
        Way::LongPoll => ["long-delay", "long-requests", "long-bytes"],
        Way::Sse => ["sse-delay", "sse-requests", "sse-bytes"],
        Way::WebSocket => ["ws-delay", "ws-requests", "ws-bytes"],
        Way::Webhook => ["hook-delay", "hook-requests", "hook-bytes"],
    }
}

fn name_in_sentence(way: Way) -> &'static str {
    match way {
        Way::Poll => "short polling",
        Way::LongPoll => "long polling",
        Way::Sse => "SSE",
        Way::WebSocket => "WebSocket",
        Way::Webhook => "webhook",
    }
}

impl Lanes {
    pub fn new(settings: &Settings, seed: u64) -> Lanes {
        let events =
            random_times(&mut sim::random::stream(seed, "events"), millis(settings.gap.micros()));
        Lanes::of(settings, Script { events, outages: Vec::new(), end: END })
    }

    fn of(settings: &Settings, script: Script) -> Lanes {
        let unless_zero = |length| Some(millis(length)).filter(|length| *length > 0);
        let rules = Rules {
            latency: millis(settings.latency.micros()),
            poll_interval: millis(settings.interval.micros()),
            hold: millis(settings.hold.micros()),
            retry: millis(settings.retry.micros()),
            resumes: settings.resume,
            idle_timeout: unless_zero(settings.timeout.micros()),
            heartbeat: unless_zero(settings.heartbeat.micros()),
            payload_bytes: settings.payload,
            header_bytes: settings.headers,
        };
        let lanes =
            settings.ways.list().iter().map(|way| Lane::run(*way, rules, &script)).collect();
        Lanes { settings: settings.clone(), rules, script, lanes }
    }

    pub fn delay(&self, outcome: &Outcome) -> Ms {
        outcome.at - self.script.time_of(outcome.event).unwrap_or(outcome.at)
    }

    pub fn describe_outcome(&self, way: Way, outcome: &Outcome) -> String {
        let event = outcome.event + 1;
        let way = name_in_sentence(way);
        match outcome.fate {
            Fate::Delivered => {
                format!("Event {event} arrived by {way} after {}.", seconds(self.delay(outcome)))
            }
            Fate::DeliveredAgain => format!("Event {event} arrived twice: a response was lost."),
            Fate::Missed => format!("Event {event} will never arrive by {way}."),
        }
    }

    pub fn describe_timeout(&self) -> String {
        format!(
            "The proxy hung up after {} of silence.",
            duration(self.rules.idle_timeout.unwrap_or(0))
        )
    }

    /// With several lanes, a caption for each prompt delivery would bury all other captions.
    fn shares_a_caption(&self, outcome: &Outcome) -> bool {
        self.lanes.len() > 1
            && outcome.fate == Fate::Delivered
            && self.delay(outcome) == self.rules.latency
    }

    /// One caption for each event, with the ways that deliver it without a wait.
    fn prompt_captions(&self, captions: &mut Vec<Event>) {
        let mut ways = vec![Vec::new(); self.script.events.len()];
        for lane in &self.lanes {
            for outcome in lane.outcomes.iter().filter(|outcome| self.shares_a_caption(outcome)) {
                ways[outcome.event as usize].push(name_in_sentence(lane.way));
            }
        }

        for ((ways, at), number) in ways.iter().zip(&self.script.events).zip(1u32..) {
            if ways.is_empty() {
                continue;
            }
            let ways = listed(ways);
            let text = format!("It took {} by {ways}.", seconds(self.rules.latency));
            captions.push(caption(
                at + self.rules.latency,
                Tone::Plain,
                format!("Event {number} arrives"),
                text,
            ));
        }
    }

    fn lane_captions(&self, lane: &Lane, captions: &mut Vec<Event>) {
        let about = |event| Event { subject: Some(subject(lane.way)), ..event };
        for outcome in &lane.outcomes {
            let (tone, head) = match outcome.fate {
                Fate::Delivered if self.shares_a_caption(outcome) => continue,
                Fate::Delivered => (Tone::Plain, "The client has an event"),
                Fate::DeliveredAgain => (Tone::Warn, "A duplicate"),
                Fate::Missed => (Tone::Bad, "An event is missed"),
            };
            captions.push(about(caption(
                outcome.at,
                tone,
                head,
                self.describe_outcome(lane.way, outcome),
            )));
        }

        if let Some(flight) = lane.flights.iter().find(|flight| flight.cargo == Cargo::Heartbeat) {
            let text = format!(
                "It sends one after every {} of silence.",
                duration(self.rules.heartbeat.unwrap_or(0))
            );
            captions.push(about(caption(
                flight.sent,
                Tone::Plain,
                "The server sends heartbeats",
                text,
            )));
        }

        let is_empty = |cargo: &Cargo| matches!(cargo, Cargo::Events(events) if events.is_empty());
        if lane.way == Way::LongPoll
            && let Some(flight) = lane.flights.iter().find(|flight| is_empty(&flight.cargo))
        {
            let text =
                format!("The server holds a long poll for at most {}.", duration(self.rules.hold));
            captions.push(about(caption(flight.sent, Tone::Plain, "An empty response", text)));
        }

        for at in lane.idle_timeouts(END) {
            captions.push(about(caption(
                at,
                Tone::Warn,
                format!("{} is cut off", name(lane.way)),
                self.describe_timeout(),
            )));
        }
    }

    fn total(&self, now: Ms, fate: Fate) -> usize {
        self.lanes.iter().map(|lane| lane.outcomes_until(now, fate).count()).sum()
    }
}

fn event_caption(at: Ms, number: u32) -> Event {
    caption(
        at,
        Tone::Plain,
        format!("Event {number} happens"),
        "Only the server knows of it at first.",
    )
}

impl Stage for Lanes {
    fn after(&self, at: Ms, action: Action) -> Acted {
        let mut script = self.script.clone();
        let announcement = match action {
            Action::Event => {
                let earlier = script.happened(at);
                script.events.insert(earlier as usize, at);
                event_caption(at, earlier + 1)
            }
            Action::Offline(length) => {
                let until = at + within(length, 1..=60_000, "the time offline in ms")?;
                match script.outages.last_mut().filter(|outage| outage.end >= at) {
                    Some(outage) => outage.end = outage.end.max(until),
                    None => script.outages.push(at..until),
                }
                caption(
                    at,
                    Tone::Warn,
                    "The client goes offline",
                    "Its connections break, and messages on the way are lost.",
                )
            }
            _ => return in_other_scene(action),
        };
        Ok((Rc::new(Lanes::of(&self.settings, script)), announcement))
    }

    fn captions(&self) -> Vec<Event> {
        let text =
            "Time runs from left to right. Each lane has the server above and the client below.";
        let mut captions = vec![caption(0, Tone::Plain, "A client wants to hear of events", text)];
        captions.extend(
            self.script.events.iter().zip(1..).map(|(at, number)| event_caption(*at, number)),
        );
        let back = |at| {
            caption(
                at,
                Tone::Plain,
                "The client is online again",
                "The next attempt will get through.",
            )
        };
        captions.extend(self.script.outages.iter().map(|outage| back(outage.end)));
        self.prompt_captions(&mut captions);
        for lane in &self.lanes {
            self.lane_captions(lane, &mut captions);
        }
        captions
    }

    fn followables(&self, now: Ms) -> Vec<Followable> {
        let followable = |lane: &Lane| {
            let delivered = count(lane.outcomes_until(now, Fate::Delivered).count(), "event");
            let state = format!(
                "{delivered} delivered with {} and {}",
                count(lane.requests(now), "request"),
                bytes(lane.bytes(now))
            );
            Followable { subject: subject(lane.way), name: name(lane.way).into(), state }
        };
        self.lanes.iter().map(followable).collect()
    }

    fn checks(&self, now: Ms) -> Vec<Check> {
        let mut violations = Violations::default();
        for (claim, fate) in
            [(Invariant::Complete, Fate::Missed), (Invariant::Once, Fate::DeliveredAgain)]
        {
            let found = self
                .lanes
                .iter()
                .flat_map(|lane| lane.outcomes_until(now, fate).map(|outcome| (lane.way, outcome)));
            if let Some((way, outcome)) = found.min_by_key(|(_, outcome)| outcome.at) {
                violations
                    .add_with(claim, micros(outcome.at), || self.describe_outcome(way, outcome));
            }
        }

        if let Some(at) = self.lanes.iter().flat_map(|lane| lane.idle_timeouts(now)).min() {
            violations.add_with(Invariant::Open, micros(at), || self.describe_timeout());
        }

        let mut applicable = vec![Invariant::Complete];
        if self.lanes.iter().any(|lane| lane.way == Way::Webhook) {
            applicable.push(Invariant::Once);
        }
        if self.rules.idle_timeout.is_some() {
            applicable.push(Invariant::Open);
        }
        violations.check_each(&applicable)
    }

    fn readouts(&self, now: Ms) -> Vec<Readout> {
        let mut readouts = Vec::new();
        // The picture has these figures for every lane, so the list beside it keeps to the delays
        // if there are many. A readout without a label is not listed.
        let label = |words: String| if self.lanes.len() > 3 { String::new() } else { words };
        for lane in &self.lanes {
            let [delay, requests, bytes] = readout_keys(lane.way);
            let way = name_in_sentence(lane.way);
            let mean = lane.mean_delay(&self.script, now).map(micros);
            readouts.push(Readout::seconds(delay, mean, &format!("mean latency by {way}")));
            readouts.push(Readout::count(
                requests,
                lane.requests(now),
                &label(format!("requests by {way}")),
            ));
            readouts.push(super::size_readout(
                bytes,
                lane.bytes(now),
                &label(format!("sent by {way}")),
            ));
        }

        readouts.push(Readout::count(
            "missed",
            self.total(now, Fate::Missed),
            "events were missed",
        ));
        let arrivals = self.total(now, Fate::Delivered) + self.total(now, Fate::DeliveredAgain);
        readouts.push(Readout::count(
            "arrivals",
            arrivals,
            &label("times an event has arrived".into()),
        ));
        let closed = self.lanes.iter().flat_map(|lane| lane.idle_timeouts(now)).count();
        readouts.push(Readout::count(
            "closed",
            closed,
            self.rules.idle_timeout.map_or("", |_| "connections were closed by the proxy"),
        ));
        readouts
    }

    fn action_buttons(&self, _now: Ms) -> Vec<ActionButton<Action>> {
        vec![
            ActionButton::new("Send an event", Action::Event, 'e'),
            ActionButton::new("Drop the connection", Action::Offline(1), 'd'),
            ActionButton::new("Go offline for 5 s", Action::Offline(5_000), 'o'),
        ]
    }

    fn draw(&self, sketch: &mut Sketch, view: &View, now: Ms) {
        crate::picture::lanes::draw(sketch, self, view, now);
    }
}
