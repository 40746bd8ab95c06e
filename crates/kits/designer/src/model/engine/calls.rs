//! The life of a call: it arrives at a machine, is worked on, calls other parts step by step, and
//! answers.

use super::State;
use super::attempts::Attempt;
use super::holding::StockId;
use super::plan::{Plan, Step};
use super::tracing::SpanId;
use super::work::Work;
use crate::model::choices::{Guard, Idempotent};
use crate::model::design::Op;
use crate::model::kinds::Kind;
use crate::model::report::Ending;
use crate::model::sense::Parts;
use sim::Micros;
use traffic_control::limiting::Decision;

#[derive(Clone, Copy, Hash)]
pub struct Request {
    pub op: Op,
    /// The part that has sent it.
    pub clients: u8,
    pub key: u32,
    pub record: u32,
    /// For a write.
    pub version: u32,
}

/// What a read has found, and in which part.
#[derive(Clone, Copy, Default, Hash)]
pub struct Value {
    pub source: Option<u8>,
    pub version: u32,
}

#[derive(Clone, Copy, Default, Hash)]
pub struct Answer {
    pub value: Value,
    pub is_stale: bool,
    /// How far the machine was behind, if a database or a store has answered the read.
    pub behind: Option<Micros>,
    /// Whether a write has reached a part that keeps it.
    pub is_kept: bool,
    /// The databases and stores that have the write, or will.
    pub written: Parts,
}

impl Answer {
    /// Adds what another part has answered to the same request.
    pub fn include(&mut self, other: Answer) {
        if self.value.source.is_none() {
            self.value = other.value;
            self.behind = other.behind;
        }
        self.is_stale |= other.is_stale;
        self.is_kept |= other.is_kept;
        self.written |= other.written;
    }
}

/// A call, and the attempt of it that waits for an answer.
#[derive(Clone, Copy, Hash)]
pub struct Caller {
    pub call: u32,
    pub attempt: u32,
}

#[derive(Clone, Copy, Hash)]
pub enum Origin {
    Client,
    Caller {
        caller: Caller,
        wire: usize,
    },
    /// A message that came over this wire.
    Queue {
        wire: usize,
    },
    /// One of the calls that this call makes in parallel.
    Branch(u32),
}

#[derive(Clone, Copy, Hash)]
pub struct Call {
    pub origin: Origin,
    pub request: Request,
    pub part: usize,
    pub machine: usize,
    /// Its machine's `life` when it arrived.
    pub life: u32,
    pub began: Micros,
    /// The way from the client that is still ahead.
    pub distance: Micros,
    pub span: Option<SpanId>,
    pub answer: Answer,
    /// When it last called another part.
    pub sent: Micros,
    pub step: usize,
    pub retries: u8,
    pub work: Work,
    pub thread: Option<StockId>,
    pub is_chosen_by_load: bool,
    pub attempt: Attempt,
    /// How many of its parallel calls are open, and the first failure among them.
    branches: u8,
    failure: Option<Ending>,
}

impl Call {
    pub fn new(origin: Origin, request: Request, part: usize, began: Micros) -> Call {
        Call {
            origin,
            request,
            part,
            machine: 0,
            life: 0,
            began,
            distance: 0,
            span: None,
            answer: Answer::default(),
            sent: began,
            step: 0,
            retries: 0,
            work: Work::default(),
            thread: None,
            is_chosen_by_load: false,
            attempt: Attempt::default(),
            branches: 0,
            failure: None,
        }
    }
}

impl State {
    pub(super) fn open(&mut self, mut call: Call) -> u32 {
        if let Some(machine) = self.nodes[call.part].machines.get_mut(call.machine) {
            machine.open += 1;
            call.life = machine.life;
        }
        self.keep(call)
    }

    fn keep(&mut self, call: Call) -> u32 {
        let Some(id) = self.free_calls.pop() else {
            self.calls.push(call);
            return self.calls.len() as u32 - 1;
        };
        self.calls[id as usize] = call;
        id
    }

    pub(super) fn open_calls(&self) -> u64 {
        (self.calls.len() - self.free_calls.len()) as u64
    }

    /// For how long each simulated request that has no answer yet has been waiting.
    pub(super) fn ages_of_requests(&self) -> impl Iterator<Item = Micros> {
        let mut is_open = vec![true; self.calls.len()];
        self.free_calls.iter().for_each(|id| is_open[*id as usize] = false);
        let open =
            self.calls.iter().zip(is_open).filter_map(|(call, is_open)| is_open.then_some(call));
        open.filter(|call| matches!(call.origin, Origin::Client)).map(|call| self.now - call.began)
    }

    pub(super) fn has_crashed(&self, id: u32) -> bool {
        let call = &self.calls[id as usize];
        self.nodes[call.part]
            .machines
            .get(call.machine)
            .is_some_and(|machine| machine.life != call.life)
    }

    /// Makes the call's next step, or answers if there is none.
    pub(super) fn proceed(&mut self, plan: &Plan, id: u32) {
        let Call { part, step, request, origin, attempt, .. } = self.calls[id as usize];
        let (to, is_chosen_by_load) = match plan.steps(part, &request).get(step) {
            None => return self.succeed(plan, id),
            Some(Step::Call(wire) | Step::Aside(wire)) => (self.member_at(plan, id, *wire), false),
            Some(Step::Forward(wires)) => self.forward(plan, id, wires),
            Some(Step::Together(_)) if matches!(origin, Origin::Branch(_)) => {
                (self.member_at(plan, id, attempt.to.wire), false)
            }
            Some(Step::Together(wires)) => return self.branch(plan, id, wires),
        };
        self.send(plan, id, to, is_chosen_by_load);
    }

    fn branch(&mut self, plan: &Plan, id: u32, wires: &[usize]) {
        let call = &mut self.calls[id as usize];
        call.branches = wires.len() as u8;
        call.sent = self.now;
        let mut branch = Call { origin: Origin::Branch(id), ..*call };
        for wire in wires {
            branch.attempt.to.wire = *wire;
            let branch = self.keep(branch);
            self.proceed(plan, branch);
        }
    }

    /// A call has the answer to its step.
    pub(super) fn finish_step(&mut self, plan: &Plan, id: u32) {
        let call = &mut self.calls[id as usize];
        call.step += 1;
        call.retries = 0;
        if let Origin::Branch(_) = call.origin {
            self.end(plan, id, Ending::Done)
        } else {
            self.proceed(plan, id)
        }
    }

    fn finish_branch(&mut self, plan: &Plan, id: u32, answer: Answer, ending: Ending) {
        let call = &mut self.calls[id as usize];
        call.answer.include(answer);
        call.failure = call.failure.or(ending.is_failure().then_some(ending));
        call.branches -= 1;
        match call.failure {
            _ if call.branches > 0 => {}
            Some(failure) => self.end(plan, id, failure),
            None => self.finish_step(plan, id),
        }
    }

    pub(super) fn refuse(&mut self, plan: &Plan, id: u32, ending: Ending) {
        self.tally.second.parts[self.calls[id as usize].part].refused += plan.scale;
        self.end(plan, id, ending);
    }

    /// Decides whether a part that keeps writes takes this one, and counts the harm that it does.
    fn check_write(&mut self, plan: &Plan, call: &Call) -> Result<(), Ending> {
        let node = &mut self.nodes[call.part];
        let figures = &mut self.tally.second.figures;
        if let Some(data) = &node.data {
            if data
                .awaited(call.machine, &node.machines)
                .any(|replica| node.machines[replica].parted_at.is_some())
            {
                return Err(Ending::Unreachable);
            }
            if call.work.overlaps && data.guard == Guard::Version {
                node.conflicts += plan.scale;
                return Err(Ending::Conflict);
            }
        }
        figures.clashes += plan.scale * u64::from(call.work.overlaps);
        let Origin::Caller { wire, .. } = call.origin else { return Ok(()) };
        let done = &mut self.written[wire];
        let version = call.request.version;
        let word = (version / u64::BITS) as usize;
        let bit = 1 << (version % u64::BITS);
        done.resize(done.len().max(word + 1), 0);
        if done[word] & bit != 0
            && plan.design.parts[call.part].chosen::<Idempotent>() == Idempotent::Off
        {
            figures.duplicates += plan.scale;
        }
        done[word] |= bit;
        Ok(())
    }

    /// A machine has done its own work on a call.
    pub(super) fn worked(&mut self, plan: &Plan, id: u32) {
        let call = self.calls[id as usize];
        if self.has_crashed(id) {
            return self.end(plan, id, Ending::Down);
        }
        let request = call.request;
        let part = call.part;
        let now = self.now;
        if request.op == Op::Write
            && plan.parts[part].kind.keeps_writes()
            && let Err(ending) = self.check_write(plan, &call)
        {
            return self.refuse(plan, id, ending);
        }
        let own = &plan.parts[part];
        let node = &mut self.nodes[part];
        let figures = &mut self.tally.second.parts[part];
        let answer = &mut self.calls[id as usize].answer;
        answer.is_kept = own.kind.keeps_writes() || own.kind == Kind::Queue;
        if let Some((rule, limiter)) = &mut node.limiter {
            if !matches!(limiter.decide(*rule, now * 1_000, 1), Decision::Pass(_)) {
                return self.refuse(plan, id, Ending::Limited);
            }
        } else if let Some(data) = &mut node.data {
            if request.op == Op::Write {
                data.write(plan, now, &request, call.machine);
                answer.written = 1 << part;
            } else {
                let behind = data.behind(now, call.machine, &node.machines[call.machine]);
                let version = data.read(plan, now, request.record, behind);
                answer.behind = Some(behind);
                return self.answer_read(
                    plan,
                    id,
                    Value { source: Some(part as u8), version },
                    Ending::Done,
                );
            }
        } else if let Some(copies) = node.copies.as_mut().filter(|_| request.op == Op::Read) {
            if let Some(value) = copies.read(plan, now, &request, &mut self.random) {
                figures.hits += plan.scale;
                return self.answer_read(plan, id, value, Ending::Hit);
            }
            figures.misses += plan.scale;
        } else if own.kind == Kind::Queue {
            answer.written = own.written_later[usize::from(request.clients)];
            if !self.enqueue(plan, part, request) {
                return self.end(plan, id, Ending::Full);
            }
        }
        self.proceed(plan, id);
    }

    fn answer_read(&mut self, plan: &Plan, id: u32, value: Value, ending: Ending) {
        let call = &mut self.calls[id as usize];
        let data = value.source.and_then(|part| self.nodes[usize::from(part)].data.as_ref());
        let is_stale = !plan.is_immutable(&call.request)
            && data.is_some_and(|data| data.is_stale(call.request.record, value.version));
        call.answer = Answer { value, is_stale, behind: call.answer.behind, ..Answer::default() };
        self.end(plan, id, if is_stale { Ending::Stale } else { ending });
    }

    /// Ends a call that has all it needs, and updates the caches that it has passed.
    pub(super) fn succeed(&mut self, plan: &Plan, id: u32) {
        let Call { part, step, request, .. } = self.calls[id as usize];
        let mut ending = Ending::Done;
        match (request.op, &mut self.nodes[part].copies) {
            (Op::Write, Some(copies)) => copies.write(plan, self.now, &request),
            (Op::Read, Some(_)) => {
                ending = Ending::Miss;
                if !plan.parts[part].is_aside {
                    self.fill(plan, part, id);
                }
            }
            _ => {}
        }
        for passed in
            plan.steps(part, &request).iter().take(step).filter(|_| request.op == Op::Read)
        {
            let Step::Aside(wire) = passed else { break };
            self.fill(plan, plan.design.wires[*wire].to, id);
        }
        self.end(plan, id, ending);
    }

    pub(super) fn end(&mut self, plan: &Plan, id: u32, ending: Ending) {
        let call = self.calls[id as usize];
        self.free_calls.push(id);
        // A branch shares these with the call that has made it.
        if !matches!(call.origin, Origin::Branch(_)) {
            if let Some(machine) = self.nodes[call.part].machines.get_mut(call.machine) {
                machine.open -= 1;
            }
            self.tracing.end(call.span, self.now, ending);
            self.give_back(call.thread);
        }
        match call.origin {
            Origin::Client => self.answer_client(plan, &call, ending),
            Origin::Caller { caller, .. } => self.hear(plan, caller, ending, call.answer),
            Origin::Branch(of) => self.finish_branch(plan, of, call.answer, ending),
            Origin::Queue { wire } => self.finish_message(plan, wire, &call, ending),
        }
    }
}
