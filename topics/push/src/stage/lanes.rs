//! The same events on one lane for each way.

use super::{
    Acted, END, Stage, Thing, caption, duration, in_other_scene, micros, millis, random_times,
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

/// The keys of a lane's figures, and its name in their labels.
fn readout_names(way: Way) -> ([&'static str; 3], &'static str) {
    match way {
        Way::Poll => (["poll-delay", "poll-requests", "poll-bytes"], "short polling"),
        Way::LongPoll => (["long-delay", "long-requests", "long-bytes"], "long polling"),
        Way::Sse => (["sse-delay", "sse-requests", "sse-bytes"], "SSE"),
        Way::WebSocket => (["ws-delay", "ws-requests", "ws-bytes"], "WebSocket"),
        Way::Webhook => (["hook-delay", "hook-requests", "hook-bytes"], "webhook"),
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

    pub fn tell(&self, way: Way, outcome: &Outcome) -> String {
        let event = outcome.event + 1;
        let way = readout_names(way).1;
        match outcome.fate {
            Fate::Delivered => {
                format!("Event {event} arrived by {way} after {}.", seconds(self.delay(outcome)))
            }
            Fate::DeliveredAgain => format!("Event {event} arrived twice: a response was lost."),
            Fate::Missed => format!("Event {event} will never arrive by {way}."),
        }
    }

    pub fn tell_timeout(&self) -> String {
        format!(
            "The proxy hung up after {} of silence.",
            duration(self.rules.idle_timeout.unwrap_or(0))
        )
    }

    /// With several lanes, a caption for each prompt delivery would bury all other captions.
    fn is_told_together(&self, outcome: &Outcome) -> bool {
        self.lanes.len() > 1
            && outcome.fate == Fate::Delivered
            && self.delay(outcome) == self.rules.latency
    }

    /// One caption for each event, with the ways that deliver it without a wait.
    fn prompt_captions(&self, captions: &mut Vec<Event>) {
        let mut ways = vec![Vec::new(); self.script.events.len()];
        for lane in &self.lanes {
            for outcome in lane.outcomes.iter().filter(|outcome| self.is_told_together(outcome)) {
                ways[outcome.event as usize].push(readout_names(lane.way).1);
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
                Fate::Delivered if self.is_told_together(outcome) => continue,
                Fate::Delivered => (Tone::Plain, "The client has an event"),
                Fate::DeliveredAgain => (Tone::Warn, "A duplicate"),
                Fate::Missed => (Tone::Bad, "An event is missed"),
            };
            captions.push(about(caption(outcome.at, tone, head, self.tell(lane.way, outcome))));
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
        if let Some(flight) =
            lane.flights.iter().find(|it| lane.way == Way::LongPoll && is_empty(&it.cargo))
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
                self.tell_timeout(),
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
        let told = match action {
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
        Ok((Rc::new(Lanes::of(&self.settings, script)), told))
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
        self.lanes.iter().for_each(|lane| self.lane_captions(lane, &mut captions));
        captions
    }

    fn things(&self, now: Ms) -> Vec<Thing> {
        let thing = |lane: &Lane| {
            let delivered = count(lane.outcomes_until(now, Fate::Delivered).count(), "event");
            let state = format!(
                "{delivered} delivered with {} and {}",
                count(lane.requests(now), "request"),
                bytes(lane.bytes(now))
            );
            Thing { subject: subject(lane.way), name: name(lane.way).into(), state }
        };
        self.lanes.iter().map(thing).collect()
    }

    fn checks(&self, now: Ms) -> Vec<Check> {
        let mut violations = Violations::default();
        for (claim, fate) in
            [(Invariant::Complete, Fate::Missed), (Invariant::Once, Fate::DeliveredAgain)]
        {
            let found = self
                .lanes
                .iter()
                .flat_map(|lane| lane.outcomes_until(now, fate).map(|it| (lane.way, it)));
            if let Some((way, outcome)) = found.min_by_key(|(_, outcome)| outcome.at) {
                violations.add_with(claim, micros(outcome.at), || self.tell(way, outcome));
            }
        }

        if let Some(at) = self.lanes.iter().flat_map(|lane| lane.idle_timeouts(now)).min() {
            violations.add_with(Invariant::Open, micros(at), || self.tell_timeout());
        }
        let has_webhook = self.lanes.iter().any(|lane| lane.way == Way::Webhook);
        let applicable = [
            Some(Invariant::Complete),
            has_webhook.then_some(Invariant::Once),
            self.rules.idle_timeout.map(|_| Invariant::Open),
        ];
        violations.check_each(&applicable.into_iter().flatten().collect::<Vec<_>>())
    }

    fn readouts(&self, now: Ms) -> Vec<Readout> {
        let mut all = Vec::new();
        // The picture has these figures for every lane, so the list beside it keeps to the delays
        // if there are many.
        let label = |words: String| if self.lanes.len() > 3 { String::new() } else { words };
        for lane in &self.lanes {
            let ([delay, requests, bytes], way) = readout_names(lane.way);
            let mean = lane.mean_delay(&self.script, now).map(micros);
            all.push(Readout::seconds(delay, mean, &format!("mean latency by {way}")));
            all.push(Readout::count(
                requests,
                lane.requests(now),
                &label(format!("requests by {way}")),
            ));
            all.push(super::size_readout(bytes, lane.bytes(now), &label(format!("sent by {way}"))));
        }

        all.push(Readout::count("missed", self.total(now, Fate::Missed), "events were missed"));
        let arrivals = self.total(now, Fate::Delivered) + self.total(now, Fate::DeliveredAgain);
        all.push(Readout::count("arrivals", arrivals, &label("times an event has arrived".into())));
        let closed = self.lanes.iter().flat_map(|lane| lane.idle_timeouts(now)).count();
        all.push(Readout::count(
            "closed",
            closed,
            self.rules.idle_timeout.map_or("", |_| "connections were closed by the proxy"),
        ));
        all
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
