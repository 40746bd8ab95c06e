//! The simulation: a few machines answer requests for ids. Requests arrive at a steady rate, or
//! from the reader. A machine that has run out of ids makes them wait until it *wakes*, at the next
//! millisecond or when a ticket server has sent a new block. Every answer goes into the [`Ledger`].

mod captions;
pub mod ledger;
pub mod machine;

use crate::import::Data;
use crate::model::{Id, Refusal, TicketServer, javascript};
use crate::pasted::Pasted;
use crate::picture;
use crate::settings::{Action, Scheme, Settings, Traffic};
use crate::subjects::SubjectKind;
use crate::world::ledger::Invariant;
use draw::scene::Subject;
use explainer::report::Violations;
use explainer::{Event, Simulation, Tone};
use ledger::{Answer, Failure, Ledger};
use machine::{Generator, Machine};
use sim::random::{Stream, stream};
use sim::{MS, Micros};
use std::rc::Rc;

/// The requests end at this moment, and so do the reader's actions.
pub const END: Micros = 100 * MS;
/// Requests that still wait at this moment get no answer.
const LAST_ANSWER: Micros = END + 20 * MS;
/// The time from a request to the ticket server until its answer.
pub const ROUND_TRIP: Micros = 300;
/// How many ids the reader can ask for in one run.
pub const MOST_ASKED: u32 = 10_000;

#[derive(Clone, Hash)]
pub struct Server {
    pub tickets: TicketServer,
    pub is_running: bool,
}

#[derive(Clone, Hash)]
pub struct World {
    pub settings: Settings,
    /// The reader's own ids. With them, the machines do nothing.
    pub pasted: Option<Rc<Pasted>>,
    pub machines: Vec<Machine>,
    pub servers: Vec<Server>,
    /// Checkpoints share the ledger and the events while nothing happens.
    pub ledger: Rc<Ledger>,
    /// How often a ticket server has handed out a block.
    pub trips: usize,
    /// How many requests had to wait for their answer.
    pub delayed: usize,
    pub longest_wait: Micros,
    /// How many ids the reader has asked for.
    pub asked: u32,
    pub events: Rc<Vec<Event>>,
    pub violations: Violations<Invariant>,
    arrivals: Stream,
    /// How many of the steady requests have arrived.
    arrived: usize,
    next_arrival: Option<Micros>,
}

pub fn letter(machine_index: usize) -> &'static str {
    ["A", "B", "C", "D"].get(machine_index).unwrap_or(&"?")
}

/// The object in the picture with this kind and index, such as `machine-1` for the first machine.
pub fn subject(kind: SubjectKind, index: usize) -> Subject {
    kind.subject(index as u32 + 1)
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = Data;

    fn new(settings: &Settings, seed: u64, data: &Data) -> World {
        let pasted = data.0.clone();
        let machine =
            |index: usize| Machine::new(settings, index as u16 + 1, stream(seed, letter(index)));
        let servers =
            if settings.scheme == Scheme::Ticket { settings.ticket_servers as u16 } else { 0 };
        let server = |number| Server {
            tickets: TicketServer::new(number, servers, settings.block),
            is_running: true,
        };
        let mut world = World {
            settings: settings.clone(),
            machines: (0..settings.machines).map(machine).collect(),
            servers: (1..=servers).map(server).collect(),
            ledger: Rc::default(),
            trips: 0,
            delayed: 0,
            longest_wait: 0,
            asked: 0,
            events: Rc::default(),
            violations: Violations::default(),
            arrivals: stream(seed, "arrivals"),
            arrived: 0,
            next_arrival: None,
            pasted,
        };
        if world.pasted.is_none() {
            world.plan_arrival();
        }

        let (head, text) = world.introduction();
        world.report(0, Tone::Plain, head, text, None);
        world
    }

    fn advance(&mut self, to: Micros) {
        while let Some(at) = self.next_moment().filter(|at| *at <= to) {
            match self.machines.iter().position(|machine| machine.wakes == Some(at)) {
                Some(machine) => self.wake(at, machine),
                None => self.arrive(at),
            }
        }
    }

    fn settled(&self) -> Micros {
        match self.last_answer() {
            0 if self.ledger.answers.is_empty() => 0,
            last => last + picture::GLIDE,
        }
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    fn played_until(&self) -> Option<Micros> {
        /// Long enough for the next requests to show what an action has changed.
        const AFTERMATH: Micros = 4 * sim::MS;
        if !self.has_more_requests() {
            return None;
        }
        let latest = self.events.last()?;
        Some(latest.at + AFTERMATH)
    }

    /// Estimates the memory that this world does not share with an earlier one.
    fn bytes(&self, earlier: &World) -> usize {
        const ANSWER_BYTES: usize = size_of::<Answer>() + 48;
        const EVENT_BYTES: usize = 260;
        let answers = if Rc::ptr_eq(&self.ledger, &earlier.ledger) {
            0
        } else {
            self.ledger.answers.len() + self.ledger.incidents.len()
        };
        let events = if Rc::ptr_eq(&self.events, &earlier.events) { 0 } else { self.events.len() };
        2_000 + answers * ANSWER_BYTES + events * EVENT_BYTES + self.waiting() * size_of::<Micros>()
    }
}

impl World {
    pub fn waiting(&self) -> usize {
        self.machines.iter().map(|machine| machine.waiting.len()).sum()
    }

    pub fn has_more_requests(&self) -> bool {
        self.next_arrival.is_some()
    }

    /// When the next request arrives or the next machine wakes.
    pub fn next_moment(&self) -> Option<Micros> {
        self.machines
            .iter()
            .filter_map(|machine| machine.wakes)
            .chain(self.next_arrival)
            .min()
            .filter(|at| *at <= LAST_ANSWER)
    }

    /// When the last request will have its answer, if no clock changes.
    pub fn last_answer(&self) -> Micros {
        let (batch, interval) = match self.settings.scheme {
            Scheme::Ticket => (u64::from(self.settings.block), ROUND_TRIP),
            _ => (self.settings.layout().ids_per_ms(), MS),
        };
        // A machine answers one batch when it wakes, and one more after each interval.
        let drained_at = |machine: &Machine| {
            let wakes = machine.wakes?;
            let later_batches = (machine.waiting.len() as u64).saturating_sub(1) / batch;
            Some(wakes + later_batches * interval)
        };

        let mut last = self.events.last().map_or(0, |event| event.at);
        if self.has_more_requests() {
            last = last.max(END);
        }
        self.machines.iter().filter_map(drained_at).fold(last, Micros::max).min(LAST_ANSWER)
    }

    /// Plans the next request. A millisecond is divided into `rate` equal shares, and each request
    /// comes between 20% and 80% of its own, so that the picture is never still for long. A rate of
    /// 0 plans none.
    fn plan_arrival(&mut self) {
        let rate = u64::from(self.settings.rate);
        let within_share = 200 + u64::from(self.arrivals.below(600));
        self.next_arrival =
            (self.arrived as u64 * MS + within_share).checked_div(rate).filter(|at| *at < END);
    }

    fn arrive(&mut self, at: Micros) {
        let machines = self.machines.len();
        let random_machine = self.arrivals.below(machines as u32) as usize;
        let machine = match self.settings.traffic {
            Traffic::Random => random_machine,
            Traffic::Turn => self.arrived % machines,
            Traffic::Uneven if self.arrived % 4 == 3 && machines > 1 => {
                // Every fourth request goes to one of the other machines, in turn.
                1 + self.arrived / 4 % (machines - 1)
            }
            Traffic::Uneven => 0,
        };
        self.arrived += 1;
        self.plan_arrival();
        self.request(at, machine, 1, Tone::Minor);
    }

    /// Asks a machine for this many ids. `tone` is the event's tone if nothing goes wrong.
    pub fn request(&mut self, at: Micros, machine_index: usize, ids: u32, tone: Tone) {
        let first_answer = self.ledger.answers.len();
        self.machines[machine_index].waiting.extend((0..ids).map(|_| at));
        if self.machines[machine_index].wakes.is_none() {
            self.serve(at, machine_index);
        }
        self.report_answers(at, machine_index, first_answer, tone);
    }

    fn wake(&mut self, at: Micros, machine_index: usize) {
        let first_answer = self.ledger.answers.len();
        let is_backlog = self.machines[machine_index].waiting.len() > 1;
        self.machines[machine_index].wakes = None;
        if self.settings.scheme == Scheme::Ticket {
            self.fetch_block(at, machine_index);
        }
        self.serve(at, machine_index);
        let tone = if is_backlog || self.settings.rate == 0 { Tone::Plain } else { Tone::Minor };
        self.report_answers(at, machine_index, first_answer, tone);
    }

    /// The ticket servers are asked in turn, and a crashed one is passed over.
    fn fetch_block(&mut self, at: Micros, machine_index: usize) {
        let servers = self.servers.len();
        let mut turns = (0..servers).map(|turn| (self.trips + turn) % servers);
        let running = turns.find(|server| self.servers[*server].is_running);
        match running.and_then(|server| self.servers[server].tickets.take()) {
            Some(block) => {
                self.trips += 1;
                self.machines[machine_index].generator = Generator::Block(block);
            }
            None => {
                while !self.machines[machine_index].waiting.is_empty() {
                    self.answer(at, machine_index, Err(Failure::NoTicketServer));
                }
            }
        }
    }

    /// Answers a machine's requests until it has to wait.
    fn serve(&mut self, at: Micros, machine_index: usize) {
        while !self.machines[machine_index].waiting.is_empty() {
            let result = self.machines[machine_index].generate(at);
            if result == Err(Refusal::UsedUp) {
                let is_ticket = self.settings.scheme == Scheme::Ticket;
                self.machines[machine_index].wakes =
                    Some(if is_ticket { at + ROUND_TRIP } else { (at / MS + 1) * MS });
                return;
            }
            self.answer(at, machine_index, result.map_err(Failure::Refused));
        }
    }

    /// Answers a machine's oldest request.
    fn answer(&mut self, at: Micros, machine_index: usize, result: Result<Id, Failure>) {
        let wait = at - self.machines[machine_index].waiting.pop_front().unwrap_or(at);
        if wait > 0 {
            self.delayed += 1;
        }
        self.longest_wait = self.longest_wait.max(wait);
        let value = match result {
            Ok(Id::Number(number)) if self.settings.is_rounded() => javascript::rounded(number),
            Ok(id) => id.bits(),
            Err(_) => 0,
        };
        let clock_ms = self.machines[machine_index].clock_ms(at);
        let answer = Answer {
            at,
            machine: machine_index as u8,
            clock_ms,
            result,
            value,
            repeats: None,
            is_repeated: false,
            sorts_before: None,
        };
        for claim in Rc::make_mut(&mut self.ledger).add(answer) {
            if !self.violations.contains(claim) {
                let why = self.counterexample(claim);
                self.violations.add_with(claim, at, || why);
            }
        }
    }

    pub fn report(
        &mut self,
        at: Micros,
        tone: Tone,
        head: String,
        text: String,
        subject: Option<Subject>,
    ) {
        Rc::make_mut(&mut self.events).push(Event { at, head, text, tone, subject });
    }
}
