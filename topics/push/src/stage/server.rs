//! The scene that sends the same messages to a server with threads and to one with an event loop:
//! its actions, captions, check and readouts. `model::server` computes both schedules.

use super::{
    Acted, Followable, Stage, caption, duration, in_other_scene, micros, random_times, size_readout,
};
use crate::model::Ms;
use crate::model::server::{self, Handled, Message, Readiness, Schedule};
use crate::readouts::Invariant;
use crate::settings::{Action, Design, Settings, Syscall};
use crate::subjects::SubjectKind;
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::words::{bytes, count, no_such};
use explainer::{ActionButton, Check, Event, Readout, Tone, View};
use sketch::Sketch;
use std::rc::Rc;

/// How many of the connections send messages.
pub const BUSY: u8 = 8;
pub const SLOW_CALL: Ms = 4_000;
const WORK: Ms = 200;
const MEAN_GAP: Ms = 700;

#[derive(Clone, Copy, PartialEq)]
pub enum Kind {
    Threads,
    Loop,
}

impl Kind {
    pub fn name(self) -> &'static str {
        if self == Kind::Threads { "A thread for each connection" } else { "One event loop" }
    }

    pub fn subject(self) -> Subject {
        SubjectKind::Server.subject(self as u32 + 1)
    }
}

pub struct Server {
    pub settings: Settings,
    pub messages: Vec<Message>,
    pub readiness: Readiness,
    pub designs: Vec<(Kind, Schedule)>,
}

pub fn letter(connection: u8) -> String {
    char::from(b'A' + connection).into()
}

impl Server {
    pub fn new(settings: &Settings, seed: u64) -> Server {
        let mut random = sim::random::stream(seed, "messages");
        let times = random_times(&mut random, MEAN_GAP);
        let message =
            |at| Message { at, connection: random.below(BUSY.into()) as u8, work: WORK, call: 0 };
        Server::of(settings, times.into_iter().map(message).collect())
    }

    fn of(settings: &Settings, messages: Vec<Message>) -> Server {
        let readiness =
            if settings.syscall == Syscall::Epoll { Readiness::ReadyList } else { Readiness::Scan };
        let mut designs = Vec::new();
        if settings.design != Design::Loop {
            designs.push((Kind::Threads, server::threads(&messages)));
        }
        if settings.design != Design::Threads {
            designs.push((Kind::Loop, server::event_loop(&messages, readiness, settings.awaits)));
        }
        Server { settings: settings.clone(), messages, readiness, designs }
    }

    /// The bytes for all threads, and for all connections.
    pub fn memory(&self, kind: Kind) -> (u64, u64) {
        let connections = u64::from(self.settings.connections);
        let threads = if kind == Kind::Threads { connections } else { 1 };
        (
            threads * u64::from(self.settings.stack) * 1_000,
            connections * u64::from(self.settings.socket) * 1_000,
        )
    }

    /// The messages that have come so far.
    pub fn arrived<'a>(
        &'a self,
        schedule: &'a Schedule,
        now: Ms,
    ) -> impl Iterator<Item = (&'a Message, &'a Handled)> {
        self.messages
            .iter()
            .zip(&schedule.handled)
            .take_while(move |(message, _)| message.at <= now)
    }

    pub fn waiting(&self, schedule: &Schedule, now: Ms) -> usize {
        self.arrived(schedule, now).filter(|(_, handled)| handled.began > now).count()
    }

    pub fn longest_wait(&self, schedule: &Schedule, now: Ms) -> Ms {
        self.arrived(schedule, now)
            .map(|(message, handled)| handled.began.min(now) - message.at)
            .max()
            .unwrap_or(0)
    }

    /// The first moment at which a message waits for the blocking call of another connection. After
    /// the moment come the connection that waits and the one that blocks.
    fn first_stall(&self, now: Ms) -> Option<(Ms, u8, u8)> {
        let (_, schedule) =
            self.designs.iter().find(|(kind, _)| *kind == Kind::Loop && !self.settings.awaits)?;
        let stall = |(slow, blocked): (&Message, &Handled)| {
            let is_held_up = |(other, handled): &(&Message, &Handled)| {
                other.connection != slow.connection
                    && other.at < blocked.answered
                    && handled.began > blocked.began
            };
            let (other, _) = self.arrived(schedule, now).find(is_held_up)?;
            Some((other.at.max(blocked.began + slow.work), other.connection, slow.connection))
        };
        self.arrived(schedule, now)
            .filter(|(message, _)| message.call > 0)
            .filter_map(stall)
            .min()
            .filter(|(at, ..)| *at <= now)
    }
}

impl Stage for Server {
    fn after(&self, at: Ms, action: Action) -> Acted {
        let message = |connection, call| Message { at, connection, work: WORK, call };
        let (added, announcement) = match action {
            Action::Slow(number) if (1..=BUSY.into()).contains(&number) => {
                let head = format!("{} sends a slow message", letter(number as u8 - 1));
                let text = format!("Its handler makes a call that takes {}.", duration(SLOW_CALL));
                (vec![message(number as u8 - 1, SLOW_CALL)], caption(at, Tone::Warn, head, text))
            }
            Action::Slow(number) => return Err(no_such("busy connection", number, BUSY.into())),
            Action::Burst => {
                let announcement = caption(
                    at,
                    Tone::Plain,
                    "All busy connections send at once",
                    "One core handles them in turn.",
                );
                ((0..BUSY).rev().map(|connection| message(connection, 0)).collect(), announcement)
            }
            _ => return in_other_scene(action),
        };
        let (past, future) =
            self.messages.split_at(self.messages.partition_point(|message| message.at <= at));
        Ok((Rc::new(Server::of(&self.settings, [past, &added, future].concat())), announcement))
    }

    fn captions(&self) -> Vec<Event> {
        let head = format!("{} are open", count(self.settings.connections as usize, "connection"));
        let mut captions = vec![caption(
            0,
            Tone::Plain,
            head,
            "A to H send a message now and then. The rest are idle.",
        )];
        for (kind, schedule) in &self.designs {
            for (message, handled) in
                self.messages.iter().zip(&schedule.handled).filter(|(message, _)| message.call > 0)
            {
                let text = if *kind == Kind::Threads {
                    "Its thread goes on."
                } else {
                    "The event loop sends the response."
                };
                let head = format!("{}’s slow call returns", letter(message.connection));
                captions.push(caption(handled.answered, Tone::Plain, head, text));
            }
        }
        captions
    }

    fn followables(&self, now: Ms) -> Vec<Followable> {
        let followable = |(kind, schedule): &(Kind, Schedule)| {
            let (threads, sockets) = self.memory(*kind);
            let state = format!(
                "uses {}, with {} waiting",
                bytes(threads + sockets),
                count(self.waiting(schedule, now), "message")
            );
            Followable { subject: kind.subject(), name: kind.name().into(), state }
        };
        self.designs.iter().map(followable).collect()
    }

    fn checks(&self, now: Ms) -> Vec<Check> {
        let mut violations = Violations::default();
        if let Some((at, waiting, slow)) = self.first_stall(now) {
            let why = format!(
                "{}’s message waits, because {}’s handler blocks the event loop.",
                letter(waiting),
                letter(slow)
            );
            violations.add_with(Invariant::Unstalled, micros(at), || why);
        }
        violations.check_each(&[Invariant::Unstalled])
    }

    fn readouts(&self, now: Ms) -> Vec<Readout> {
        let mut readouts = Vec::new();
        for (kind, schedule) in &self.designs {
            let (memory, wait, design) = match kind {
                Kind::Threads => ("threads-memory", "threads-wait", "threads"),
                Kind::Loop => ("loop-memory", "loop-wait", "the event loop"),
            };
            let (threads, sockets) = self.memory(*kind);
            let longest = micros(self.longest_wait(schedule, now));
            readouts.push(size_readout(
                memory,
                threads + sockets,
                &format!("of memory with {design}"),
            ));
            readouts.push(Readout::seconds(
                wait,
                Some(longest),
                &format!("longest wait with {design}"),
            ));
            if *kind == Kind::Loop {
                let checks = schedule.checks(self.readiness, self.settings.connections, now);
                readouts.push(Readout::count(
                    "checked",
                    checks as usize,
                    "checks of a connection so far",
                ));
                readouts.push(Readout::count(
                    "waiting",
                    self.waiting(schedule, now),
                    "messages wait for the event loop",
                ));
            }
        }
        readouts
    }

    fn action_buttons(&self, _now: Ms) -> Vec<ActionButton<Action>> {
        vec![
            ActionButton::new("Send a slow message", Action::Slow(3), 's'),
            ActionButton::new("Send a burst", Action::Burst, 'b'),
        ]
    }

    fn draw(&self, sketch: &mut Sketch, view: &View, now: Ms) {
        crate::picture::server::draw(sketch, view, self, now);
    }
}
