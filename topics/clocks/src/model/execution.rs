//! Turns a `Plan` (the marks that the reader has placed on the machines' lines) into a `Run`. It
//! takes the marks in the order of true time, stamps each event with every kind of clock, delivers
//! messages, and merges the writes to the variable `x`.

use super::logical::{LamportClock, VectorClock};
use super::plan::LEAST_DELAY;
use super::{
    CausalOrder, Correction, Discard, Event, Exchange, GAP, Header, Hybrid, Id, Jump, Kind,
    Lamport, Machine, Mark, Ms, Plan, Relation, Replica, Rules, Run, SERVER_TIME, Sample, Scheme,
    Vector, WallClock,
};

/// The timestamps that a message carries. They come from the event that has sent it.
#[derive(Clone, Copy)]
struct Timestamps {
    lamport: Lamport,
    vector: Vector,
    hybrid: Hybrid,
}

/// What one machine remembers between its events, apart from its wall clock and its replica.
struct MachineState {
    lamport: LamportClock,
    vector: VectorClock,
    hybrid: Hybrid,
    order: CausalOrder,
}

#[derive(Clone)]
struct Message {
    receive: Mark,
    sender: Machine,
    arrived: Ms,
    header: Header,
    sent: Timestamps,
    /// The sender's replica of `x`.
    writes: Vec<Id>,
}

enum Step {
    Begin(Mark),
    Arrive(Message),
    /// A machine checks whether it can deliver a message that it has held back.
    Release(Machine),
    /// A write checks whether its timestamp has certainly passed.
    TryCommit(Id),
}

pub(crate) struct Execution<'a> {
    plan: &'a Plan,
    run: Run,
    now: Ms,
    /// The steps that are still to be taken, with their times.
    agenda: Vec<(Ms, Step)>,
    machines: Vec<MachineState>,
    /// Messages that have arrived before one that causally precedes them.
    held: Vec<Message>,
}

impl Run {
    pub fn of(plan: &Plan, rules: Rules) -> Run {
        let mut execution = Execution::new(plan, rules);
        while let Some(step) = execution.next_step() {
            execution.take(step);
        }
        Run { end: execution.now, ..execution.run }
    }
}

impl Execution<'_> {
    pub fn new(plan: &Plan, mut rules: Rules) -> Execution<'_> {
        rules.clocks.resize(usize::from(plan.machines()), WallClock::default());
        let run = Run {
            rules,
            events: Vec::new(),
            exchanges: Vec::new(),
            jumps: Vec::new(),
            replicas: Vec::new(),
            discards: Vec::new(),
            end: 0,
        };

        // A mark that an event causes, such as a receive, is scheduled when that event happens.
        let waits_for_event = |mark: &&Mark| mark.kind.is_event() && mark.kind.cause().is_some();
        let agenda = plan
            .marks()
            .iter()
            .filter(|mark| !waits_for_event(mark))
            .map(|mark| (mark.at, Step::Begin(*mark)));
        let new_machine = |machine| MachineState {
            lamport: LamportClock::new(machine),
            vector: VectorClock::new(machine, plan.machines()),
            hybrid: Hybrid::START,
            order: CausalOrder::new(machine),
        };
        let machines = (0..plan.machines()).map(new_machine).collect();
        Execution { plan, run, now: 0, agenda: agenda.collect(), machines, held: Vec::new() }
    }

    /// Takes steps until one of them has added an event to the run.
    pub fn run_through_next_event(&mut self) {
        let events_before = self.run.events.len();
        while self.run.events.len() == events_before
            && let Some(step) = self.next_step()
        {
            self.take(step);
        }
    }

    fn next_step(&mut self) -> Option<Step> {
        let earliest = (0..self.agenda.len()).min_by_key(|index| self.agenda[*index].0)?;
        let (at, step) = self.agenda.remove(earliest);
        self.now = at;
        Some(step)
    }

    fn take(&mut self, step: Step) {
        match step {
            Step::Begin(mark) => self.begin(mark),
            Step::Arrive(message) if self.can_deliver(&message) => self.deliver(message),
            Step::Arrive(message) => self.held.push(message),
            Step::Release(machine) => {
                let is_ready =
                    |held: &Message| held.receive.machine == machine && self.can_deliver(held);
                if let Some(index) = self.held.iter().position(is_ready) {
                    let message = self.held.remove(index);
                    self.deliver(message);
                }
            }
            Step::TryCommit(id) => self.try_commit(id),
        }
    }

    fn begin(&mut self, mark: Mark) {
        match mark.kind {
            Kind::Ask | Kind::Serve(_) | Kind::Receive(_) => {}
            Kind::Adjust(serve) => self.adjust(mark, serve),
            Kind::Jump(by) => {
                self.correct(mark.machine, by * 1_000, Correction::Step);
                self.run.jumps.push(Jump { id: mark.id, machine: mark.machine, at: self.now, by });
            }
            Kind::Local | Kind::Write | Kind::WriteAfterCall(_) => {
                self.stamp(mark, self.now, None);
                if mark.kind.is_write() && self.run.rules.scheme == Scheme::CommitWait {
                    self.try_commit(mark.id);
                } else {
                    self.finish(mark);
                }
            }
        }
    }

    /// Records an event with the time of each kind of clock. `sent` is what its message carries, if
    /// the event is an arrival.
    fn stamp(&mut self, mark: Mark, arrived: Ms, sent: Option<Timestamps>) {
        let Mark { id, machine, kind, .. } = mark;
        let run = &self.run;
        let at = self.now;
        let wall = run.read_clock(machine, at);

        let state = &mut self.machines[usize::from(machine)];
        let (lamport, vector) = match sent {
            Some(sent) => {
                (state.lamport.on_receive(sent.lamport), state.vector.on_receive(&sent.vector))
            }
            None => (state.lamport.on_event(), state.vector.on_event()),
        };
        // A refused timestamp leaves the clock as it was. The explainer's clocks are never wrong
        // enough for that.
        let hybrid = state.hybrid.next(wall, sent.map(|sent| sent.hybrid)).unwrap_or(state.hybrid);
        state.hybrid = hybrid;

        // The first write stores 1, the second 2, and so on.
        let value = kind
            .is_write()
            .then(|| run.events.iter().filter(|event| event.value.is_some()).count() as u32 + 1);
        self.run.events.push(Event {
            id,
            machine,
            kind,
            arrived,
            at,
            done: at,
            wall,
            lamport,
            vector,
            hybrid,
            value,
        });
    }

    /// Commit wait: a write takes effect only when its timestamp is in the past on every clock.
    fn try_commit(&mut self, id: Id) {
        let (Some(write), Ok(mark)) = (self.run.event(id), self.plan.mark(id)) else { return };
        let earliest = self.run.read_clock(write.machine, self.now) - self.run.rules.uncertainty;
        if earliest > self.run.commit_timestamp(write) {
            for event in self.run.events.iter_mut().filter(|event| event.id == id) {
                event.done = self.now;
            }
            self.finish(mark);
        } else {
            self.agenda.push((self.now + 1, Step::TryCommit(id)));
        }
    }

    /// Lets an event take effect: stores its write, sends its messages, and schedules the writes
    /// that people make after they have heard of it by phone (outside the system).
    fn finish(&mut self, mark: Mark) {
        if mark.kind.is_write() {
            self.store(mark.machine, mark.id);
        }
        let receives = self.plan.effects(mark.id).filter(|effect| !effect.kind.is_write());
        let order = &mut self.machines[usize::from(mark.machine)].order;
        let header = order.send(receives.map(|receive| receive.machine));
        let Some(&Event { lamport, vector, hybrid, .. }) = self.run.event(mark.id) else { return };
        let sent = Timestamps { lamport, vector, hybrid };

        for &effect in self.plan.effects(mark.id) {
            if effect.kind.is_write() {
                self.agenda.push((self.now + effect.at - mark.at, Step::Begin(effect)));
                continue;
            }
            let arrived = effect.at.max(self.now + LEAST_DELAY);
            let writes = self.run.kept(mark.machine, self.now).to_vec();
            let message =
                Message { receive: effect, sender: mark.machine, arrived, header, sent, writes };
            self.agenda.push((arrived, Step::Arrive(message)));
        }
    }

    fn can_deliver(&self, message: &Message) -> bool {
        let order = &self.machines[usize::from(message.receive.machine)].order;
        !self.run.rules.delivers_causally || order.can_deliver(message.sender, &message.header)
    }

    fn deliver(&mut self, message: Message) {
        let Message { receive, sender, arrived, header, sent, writes } = message;
        self.machines[usize::from(receive.machine)].order.deliver(sender, &header);
        self.stamp(receive, arrived, Some(sent));
        for write in writes {
            self.store(receive.machine, write);
        }
        self.finish(receive);
        if self.held.iter().any(|held| held.receive.machine == receive.machine) {
            self.agenda.push((self.now + GAP + 1, Step::Release(receive.machine)));
        }
    }

    /// Merges a write into a machine's replica. It keeps each write that no other one supersedes.
    fn store(&mut self, machine: Machine, write: Id) {
        let run = &self.run;
        let at = self.now;
        let kept = run.kept(machine, at);
        if kept.contains(&write) {
            return;
        }

        // None of the kept writes supersedes another, so only the new one can change anything.
        let mut writes = Vec::new();
        let mut discards = Vec::new();
        let mut superseded_by = None;
        for &old in kept {
            let pair = run.event(write).zip(run.event(old));
            match pair.map(|(new, old)| run.compare_writes(new, old)) {
                Some(Relation::After) => {
                    discards.push(Discard { machine, at, loser: old, winner: write });
                }
                Some(Relation::Before) => {
                    superseded_by.get_or_insert(old);
                    writes.push(old);
                }
                _ => writes.push(old),
            }
        }
        match superseded_by {
            Some(winner) => discards.push(Discard { machine, at, loser: write, winner }),
            None => writes.push(write),
        }

        self.run.discards.append(&mut discards);
        self.run.replicas.push(Replica { machine, since: at, writes });
    }

    /// Ends an NTP exchange. The time server's clock is right.
    fn adjust(&mut self, Mark { id, machine, .. }: Mark, serve: Id) {
        let Ok(serve) = self.plan.mark(serve) else { return };
        let Some(Ok(ask)) = serve.kind.cause().map(|ask| self.plan.mark(ask)) else { return };
        let asked = ask.at;
        let served = serve.at;
        let answered = self.now;
        let read = |at| self.run.read_clock(machine, at);
        let sample =
            Sample { t1: read(asked), t2: served, t3: served + SERVER_TIME, t4: read(answered) };
        self.correct(machine, sample.offset_micros(), self.run.rules.correction);
        self.run.exchanges.push(Exchange {
            ids: [ask.id, serve.id, id],
            machine,
            asked,
            served,
            answered,
            sample,
        });
    }

    fn correct(&mut self, machine: Machine, by_micros: i64, how: Correction) {
        if let Some(clock) = self.run.rules.clocks.get_mut(usize::from(machine)) {
            clock.correct(self.now, by_micros, how);
        }
    }
}
