//! One replica, in any of the designs.

use super::{
    Design, Effect, FIRST, Key, MOST_REPLICAS, Message, Operation, ReplicaId, Request, Stamp,
    UNWRITTEN, Update, Version,
};
use sim::Micros;

/// A request that waits for a majority. Of two or three replicas, any two are a majority, so one
/// answer is enough.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    request: Request,
    /// The version that a second replica must store. `None` while the newest version is still being
    /// looked for.
    storing: Option<Version>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    design: Design,
    id: ReplicaId,
    last: ReplicaId,
    registers: [Version; 2],
    /// The latest time in any stamp that this replica has seen or given.
    latest: u64,
    /// For each replica, the time of its last write that was applied here.
    applied: [u64; MOST_REPLICAS],
    /// The updates that have arrived before one that must be applied first.
    held: Vec<Update>,
    /// The updates that were sent, but not confirmed, each with its receiver.
    unconfirmed: Vec<(ReplicaId, Update)>,
    waiting: Vec<Waiting>,
    /// At the tail of a chain: refused claims that have overtaken the write which won.
    refused: Vec<Request>,
}

impl Replica {
    /// One of `replicas`, which must be two or three.
    pub fn new(design: Design, id: ReplicaId, replicas: ReplicaId) -> Replica {
        Replica {
            design,
            id,
            last: replicas.clamp(2, MOST_REPLICAS as ReplicaId) - 1,
            registers: Default::default(),
            latest: 0,
            applied: [0; MOST_REPLICAS],
            held: Vec::new(),
            unconfirmed: Vec::new(),
            waiting: Vec::new(),
            refused: Vec::new(),
        }
    }

    /// The replica after a crash. It has stored everything but the requests that were waiting.
    pub fn restarted(&self) -> Replica {
        Replica { waiting: Vec::new(), refused: Vec::new(), ..self.clone() }
    }

    pub fn version(&self, key: Key) -> Version {
        self.registers[key as usize]
    }

    /// The updates that have arrived, but wait for earlier ones.
    pub fn held(&self) -> &[Update] {
        &self.held
    }

    /// The age of the leader's last write that was applied here. Writes are applied in order, so
    /// none before it is missing. `None` before the first write.
    pub fn copy_age(&self, clock: u64) -> Option<Micros> {
        let complete_until = self.applied[usize::from(FIRST)];
        (complete_until > 0).then(|| clock.saturating_sub(complete_until))
    }

    pub fn has_unconfirmed(&self) -> bool {
        !self.unconfirmed.is_empty()
    }

    /// Takes a request from a client, or from the replica that forwards it. `clock` is the time of
    /// day here.
    pub fn request(&mut self, request: Request, clock: u64) -> Vec<Effect> {
        let mut out = Vec::new();
        let in_charge = match (self.design, request.operation) {
            (_, Operation::LocalRead) => self.id,
            (Design::Leader, Operation::ReadWithin(bound))
                if self.copy_age(clock).is_some_and(|age| age <= bound) =>
            {
                self.id
            }
            (Design::Chain, Operation::Read | Operation::ReadWithin(_)) => self.last,
            (Design::Leader | Design::Chain, _) => FIRST,
            _ => self.id,
        };
        if in_charge != self.id {
            return vec![Effect::Send(in_charge, Message::Forward(request))];
        }
        if self.design == Design::Majority && request.operation != Operation::LocalRead {
            // The first phase asks the others for their versions. It goes on in `compare`.
            self.waiting.push(Waiting { request, storing: None });
            out.extend(self.others().map(|other| Effect::Send(other, Message::Query(request))));
            return out;
        }

        match request.operation.value_over(self.version(request.key)) {
            Some(value) => {
                let version = self.write(request, value, clock, &mut out);
                if self.design != Design::Chain {
                    out.push(self.answer(request, version));
                }
            }
            None if self.design == Design::Chain && request.operation.is_claim() => {
                out.push(Effect::Send(self.last, Message::Refuse(request)));
            }
            None => out.push(self.answer(request, self.version(request.key))),
        }
        out
    }

    pub fn receive(&mut self, from: ReplicaId, message: Message, clock: u64) -> Vec<Effect> {
        let mut out = Vec::new();
        match message {
            Message::Forward(request) => return self.request(request, clock),
            Message::Answer(request, version) => out.push(Effect::Answer(request, version)),
            Message::Query(request) => {
                out.push(Effect::Send(from, Message::Has(request, self.version(request.key))))
            }
            Message::Has(request, theirs) => self.compare(request, theirs, clock, &mut out),
            Message::Copy(updates) => {
                let stamps = updates.iter().map(|update| update.version.stamp).collect();
                out.push(Effect::Send(from, Message::Got(stamps)));
                for update in updates {
                    self.take(update, &mut out);
                }
            }
            Message::Got(stamps) => {
                self.unconfirmed
                    .retain(|(to, update)| *to != from || !stamps.contains(&update.version.stamp));
                // A request whose version is now on a majority gets its answer.
                self.waiting.retain(|waiting| {
                    let stored = waiting.storing.filter(|version| stamps.contains(&version.stamp));
                    out.extend(stored.map(|version| Effect::Answer(waiting.request, version)));
                    stored.is_none()
                });
            }
            Message::Refuse(request) => self.refused.push(request),
        }
        self.answer_refused(&mut out);
        out
    }

    /// A refusal reveals that the key is written, so it waits until a read at the tail would say
    /// the same.
    fn answer_refused(&mut self, out: &mut Vec<Effect>) {
        for request in std::mem::take(&mut self.refused) {
            match self.version(request.key) {
                Version { value: UNWRITTEN, .. } => self.refused.push(request),
                version => out.push(self.answer(request, version)),
            }
        }
    }

    /// Sends all unconfirmed updates again, in one message for each receiver.
    pub fn resend(&self) -> Vec<Effect> {
        let batch = |other| {
            let for_other = self.unconfirmed.iter().filter(|(receiver, _)| *receiver == other);
            let updates: Vec<Update> = for_other.map(|(_, update)| *update).collect();
            (!updates.is_empty()).then_some(Effect::Send(other, Message::Copy(updates)))
        };
        self.others().filter_map(batch).collect()
    }

    /// Stops working on a request whose client has given up. What the request has already written
    /// stays.
    pub fn abandon(&mut self, request_id: u32) {
        self.waiting.retain(|waiting| waiting.request.id != request_id);
    }

    fn others(&self) -> impl Iterator<Item = ReplicaId> + use<> {
        let id = self.id;
        (0..=self.last).filter(move |other| *other != id)
    }

    fn answer(&self, request: Request, version: Version) -> Effect {
        if request.via == self.id {
            Effect::Answer(request, version)
        } else {
            Effect::Send(request.via, Message::Answer(request, version))
        }
    }

    fn store(&mut self, key: Key, version: Version) {
        self.latest = self.latest.max(version.stamp.time);
        if version.stamp > self.version(key).stamp {
            self.registers[key as usize] = version;
        }
    }

    fn apply(&mut self, update: Update) {
        let Stamp { time, origin } = update.version.stamp;
        self.store(update.request.key, update.version);
        if let Some(applied) = self.applied.get_mut(usize::from(origin)) {
            *applied = time.max(*applied);
        }
    }

    /// Gives a write a stamp that is later than all that this replica knows, applies it, and passes
    /// it on.
    fn write(
        &mut self,
        request: Request,
        value: u32,
        clock: u64,
        out: &mut Vec<Effect>,
    ) -> Version {
        let stamp = Stamp { time: clock.max(self.latest.saturating_add(1)), origin: self.id };
        let update = Update { request, version: Version { value, stamp }, after: self.applied };
        self.apply(update);
        self.pass_on(update, out);
        update.version
    }

    fn pass_on(&mut self, update: Update, out: &mut Vec<Effect>) {
        for other in self.others() {
            if self.design != Design::Chain || other == self.id + 1 {
                self.unconfirmed.push((other, update));
                out.push(Effect::Send(other, Message::Copy(vec![update])));
            }
        }
    }

    /// Applies another replica's update: at once, or in the designs that keep an order, when its
    /// turn has come.
    fn take(&mut self, update: Update, out: &mut Vec<Effect>) {
        if matches!(self.design, Design::Majority | Design::Anywhere) {
            return self.apply(update);
        }
        let Stamp { time, origin } = update.version.stamp;
        let is_new = self.applied.get(usize::from(origin)).is_some_and(|applied| *applied < time);
        if is_new && !self.held.contains(&update) {
            self.held.push(update);
        }

        while let Some(place) = self.held.iter().position(|held| self.is_ready(held)) {
            let next = self.held.remove(place);
            self.apply(next);
            match self.design {
                Design::Chain if self.id == self.last => {
                    out.push(self.answer(next.request, next.version))
                }
                Design::Chain => self.pass_on(next, out),
                _ => {}
            }
        }
    }

    fn is_ready(&self, update: &Update) -> bool {
        update.after.iter().zip(self.applied).all(|(needed, applied)| *needed <= applied)
    }

    /// Goes on with a request once a majority has said what it holds: this replica and one more.
    fn compare(&mut self, request: Request, theirs: Version, clock: u64, out: &mut Vec<Effect>) {
        let Some(place) =
            self.waiting.iter().position(|waiting| *waiting == Waiting { request, storing: None })
        else {
            return;
        };
        self.waiting.remove(place);
        self.store(request.key, theirs);
        let mut version = self.version(request.key);

        // Nothing stops another replica from finding the same version meanwhile, so two claims can
        // both succeed.
        match request.operation.value_over(version) {
            Some(value) => version = self.write(request, value, clock, out),
            None if version == theirs => return out.push(Effect::Answer(request, version)),
            // A read may only return what a majority has, or a later read could miss it.
            None => self.pass_on(Update { request, version, after: [0; MOST_REPLICAS] }, out),
        }
        self.waiting.push(Waiting { request, storing: Some(version) });
    }
}
