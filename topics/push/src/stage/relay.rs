//! A chat room on two servers. Ann and Bob are connected to the first, and Cem to the second.

use super::{Acted, Followable, Stage, caption, duration, in_other_scene, micros};
use crate::model::Ms;
use crate::model::relay::{Broker, HOP, Journey};
use crate::readouts::Invariant;
use crate::settings::{Action, Relay, Settings};
use crate::subjects::SubjectKind;
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::words::within;
use explainer::{ActionButton, Check, Event, Readout, Tone, View};
use sketch::Sketch;
use std::ops::Range;
use std::rc::Rc;

const FIRST_MESSAGE: Ms = 500;
const BUTTON_OUTAGE: Ms = 5_000;
const MAX_OUTAGE: Ms = 60_000;

#[derive(Clone)]
pub struct Room {
    pub broker: Option<Broker>,
    sent: Vec<Ms>,
    outages: Vec<Range<Ms>>,
}

pub fn subject(server: u32) -> Subject {
    SubjectKind::Server.subject(server)
}

fn sending(at: Ms, number: usize) -> Event {
    caption(
        at,
        Tone::Plain,
        format!("Ann sends message {number}"),
        "It is for everybody in the room.",
    )
}

impl Room {
    pub fn new(settings: &Settings) -> Room {
        let broker = match settings.relay {
            Relay::Absent => None,
            Relay::PubSub => Some(Broker::PubSub),
            Relay::Stream => Some(Broker::Stream),
        };
        Room { broker, sent: vec![FIRST_MESSAGE], outages: Vec::new() }
    }

    /// The messages that Ann has sent so far, oldest first.
    pub fn journeys(&self, now: Ms) -> Vec<Journey> {
        let sent = self.sent.iter().take_while(|at| **at <= now);
        sent.map(|at| Journey::new(*at, self.broker, &self.outages)).collect()
    }

    pub fn is_cut(&self, now: Ms) -> bool {
        self.outages.iter().any(|outage| outage.contains(&now))
    }

    pub fn reason_for_miss(&self) -> &'static str {
        match self.broker {
            None => "Server 1 has no connection to Cem.",
            Some(_) => "The broker kept nothing for server 2.",
        }
    }
}

impl Stage for Room {
    fn after(&self, at: Ms, action: Action) -> Acted {
        let mut room = self.clone();
        let event = match action {
            Action::Say => {
                let index = room.sent.partition_point(|earlier| *earlier <= at);
                room.sent.insert(index, at);
                sending(at, index + 1)
            }
            Action::Cut(_) if self.broker.is_none() => {
                return Err("there is no broker; set relay=pubsub".into());
            }
            Action::Cut(_) if self.is_cut(at) => {
                return Err("server 2 is cut off already; wait until it is back".into());
            }
            Action::Cut(length) => {
                room.outages.push(at..at + within(length, 1..=MAX_OUTAGE, "the outage in ms")?);
                let head = format!("Server 2 loses the broker for {}", duration(length));
                caption(at, Tone::Bad, head, "Cem’s WebSocket stays open.")
            }
            _ => return in_other_scene(action),
        };
        Ok((Rc::new(room), event))
    }

    fn captions(&self) -> Vec<Event> {
        let mut captions = vec![
            caption(
                0,
                Tone::Plain,
                "One chat room, two servers",
                "Ann and Bob are on server 1, and Cem is on server 2.",
            ),
            sending(FIRST_MESSAGE, self.sent.partition_point(|at| *at < FIRST_MESSAGE) + 1),
        ];
        captions.extend((1..).zip(self.journeys(Ms::MAX)).map(|(number, journey)| {
            match journey.relayed() {
                Some(at) => caption(
                    at,
                    Tone::Plain,
                    format!("Cem gets message {number}"),
                    "It came through the broker.",
                ),
                None => caption(
                    journey.published(),
                    Tone::Bad,
                    format!("Cem misses message {number}"),
                    self.reason_for_miss(),
                ),
            }
        }));

        let back = |outage: &Range<Ms>| {
            caption(outage.end, Tone::Plain, "Server 2 is back", "It reads from the broker again.")
        };
        captions.extend(self.outages.iter().map(back));
        captions
    }

    fn settled(&self) -> Ms {
        let ends = self
            .journeys(Ms::MAX)
            .into_iter()
            .map(|journey| journey.relayed().unwrap_or(journey.published()));
        ends.chain(self.outages.iter().map(|outage| outage.end)).max().unwrap_or(0) + HOP
    }

    fn followables(&self, now: Ms) -> Vec<Followable> {
        let second =
            if self.is_cut(now) { "is cut off from the broker" } else { "holds Cem’s WebSocket" };
        let followable = |id, state: &str| Followable {
            subject: subject(id),
            name: format!("Server {id}"),
            state: state.into(),
        };
        vec![followable(1, "holds the WebSockets of Ann and Bob"), followable(2, second)]
    }

    fn checks(&self, now: Ms) -> Vec<Check> {
        let mut violations = Violations::default();
        if let Some(journey) = self.journeys(now).into_iter().find(|journey| journey.is_missed(now))
        {
            violations.add_with(Invariant::Relayed, micros(journey.published()), || {
                self.reason_for_miss().to_string()
            });
        }
        violations.check_each(&[Invariant::Relayed])
    }

    fn readouts(&self, now: Ms) -> Vec<Readout> {
        let journeys = self.journeys(now);
        let count = |test: fn(Journey, Ms) -> bool| {
            journeys.iter().filter(|journey| test(**journey, now)).count()
        };
        vec![
            Readout::count("reached", count(Journey::is_relayed), "messages have reached Cem"),
            Readout::count("stranded", count(Journey::is_missed), "messages will never reach Cem"),
        ]
    }

    fn action_buttons(&self, now: Ms) -> Vec<ActionButton<Action>> {
        let mut buttons = vec![ActionButton::new("Send as Ann", Action::Say, 'e')];
        if self.broker.is_some() && !self.is_cut(now) {
            buttons.push(ActionButton::new("Cut server 2 off", Action::Cut(BUTTON_OUTAGE), 'c'));
        }
        buttons
    }

    fn draw(&self, sketch: &mut Sketch, _view: &View, now: Ms) {
        crate::picture::relay::draw(sketch, self, now);
    }
}
