//! Texts for the event log. User-started operations are logged in detail; random operations only if
//! they fail or return stale data.

use crate::model::level::Level;
use crate::model::merkle::Diff;
use crate::naming::{found, sentence};
use crate::protocol::Protocol;
use crate::settings::ConflictResolution;
use crate::subjects::{self, node, op as op_subject};
use crate::types::*;
use draw::scene::Subject;
use explainer::words::milliseconds_number;
use explainer::{Event, Tone, grouped};
use sim::Micros;
use std::rc::Rc;

/// The maximum number of logged events that were not caused by a user action.
const MOST_REMARKS: u32 = 300;

/// The maximum length of a caption, in characters.
const LONGEST: usize = 130;

fn outcome_text(op: &Op) -> &'static str {
    match (op.outcome, op.kind) {
        (Some(Outcome::Ok), _) => "answered",
        (Some(Outcome::Timeout), OpKind::Write) => "timed out, but may still happen",
        (Some(Outcome::Timeout), OpKind::Read) => "timed out",
        (Some(Outcome::Unavailable), _) => "is refused",
        (Some(Outcome::Failed), _) => "fails: no coordinator can be reached",
        (None, _) => "is under way",
    }
}

pub const UNAVAILABLE: &str = "UnavailableException";
pub const WRITE_TIMEOUT: &str = "WriteTimeoutException";
pub const READ_TIMEOUT: &str = "ReadTimeoutException";

/// What Cassandra's driver throws when the coordinator reports a failure.
fn exception(op: &Op) -> Option<&'static str> {
    match (op.received.and(op.decided).and(op.outcome)?, op.kind) {
        (Outcome::Unavailable, _) => Some(UNAVAILABLE),
        (Outcome::Timeout, OpKind::Write) => Some(WRITE_TIMEOUT),
        (Outcome::Timeout, OpKind::Read) => Some(READ_TIMEOUT),
        (Outcome::Ok | Outcome::Failed, _) => None,
    }
}

impl Protocol {
    /// Describes an operation, such as “write $9 for the mug”.
    pub(crate) fn op_text(&self, op: &Op) -> String {
        match op.kind {
            OpKind::Write if self.is_delete(op.value) => {
                format!("delete {}", self.naming.value_of(op.key))
            }
            OpKind::Write => {
                format!("write {} for {}", self.written_text(op.value), self.naming.the_key(op.key))
            }
            OpKind::Read => format!("read {}", self.naming.value_of(op.key)),
        }
    }

    pub(crate) fn log_event(
        &mut self,
        at: Micros,
        head: String,
        text: String,
        tone: Tone,
        subject: Option<Subject>,
    ) {
        Rc::make_mut(&mut self.observer.events).push(Event {
            at,
            head: sentence(head),
            text,
            tone,
            subject,
        });
    }

    /// Logs an event that no user action caused, up to a limit of `MOST_REMARKS` such events.
    pub(crate) fn log_remark(
        &mut self,
        at: Micros,
        head: String,
        text: String,
        tone: Tone,
        subject: Option<Subject>,
    ) {
        self.observer.remarks = self.observer.remarks.saturating_add(1);
        match self.observer.remarks.cmp(&MOST_REMARKS) {
            std::cmp::Ordering::Less => self.log_event(at, head, text, tone, subject),
            std::cmp::Ordering::Equal => {
                let text = format!(
                    "The list has the first {MOST_REMARKS} events of the random operations; the \
                     figures count them all."
                );
                self.log_event(at, "The random load goes on.".into(), text, Tone::Plain, None);
            }
            std::cmp::Ordering::Greater => {}
        }
    }

    fn own_op(&self, id: OpId) -> Option<&Op> {
        self.live_op(id).filter(|op| op.own)
    }

    pub(crate) fn log_invoked(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.own_op(id) else { return };
        let head = match op.kind {
            OpKind::Write if self.is_delete(op.value) => {
                format!(
                    "{} deletes {}.",
                    self.naming.client(op.client),
                    self.naming.value_of(op.key)
                )
            }
            OpKind::Write => {
                format!(
                    "{} writes {} for {}.",
                    self.naming.client(op.client),
                    self.written_text(op.value),
                    self.naming.the_key(op.key)
                )
            }
            OpKind::Read => {
                format!("{} reads {}.", self.naming.client(op.client), self.naming.value_of(op.key))
            }
        };
        let text = format!(
            "The request goes to {}, its coordinator. {} is on {}.",
            self.naming.node(op.coordinator),
            sentence(self.naming.value_of(op.key)),
            self.replicas(op.key)
                .iter()
                .map(|node| self.naming.node(*node))
                .collect::<Vec<_>>()
                .join(", ")
        );
        let subject = op_subject(id);
        self.log_event(at, head, text, Tone::Plain, Some(subject));
    }

    pub(crate) fn log_refused(&mut self, at: Micros, id: OpId, down: NodeId, next: Option<NodeId>) {
        let Some(op) = self.own_op(id) else { return };
        let text = match next {
            Some(next) if self.dc(next) != self.dc(down) => format!(
                "{} tries {} in centre {}. By default, Cassandra’s Java driver stays in its own \
                 centre, and fails.",
                self.naming.client(op.client),
                self.naming.node(next),
                self.dc(next) + 1
            ),
            Some(next) => format!(
                "{} tries {} instead.",
                self.naming.client(op.client),
                self.naming.node(next)
            ),
            None => format!("{} can reach no other node.", self.naming.client(op.client)),
        };
        self.log_event(
            at,
            format!("{} does not answer.", self.naming.node(down)),
            text,
            Tone::Warn,
            Some(op_subject(id)),
        );
    }

    pub(crate) fn log_coordinated(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.own_op(id) else { return };
        let by = self.naming.node(op.coordinator);
        let needed = op.needed;
        let missing = op.missing;
        let n = self.replicas(op.key).len();
        let asked = op.asked.count_ones() as usize;
        let level = match self.level(op.kind) {
            Level::Count(_) => String::new(),
            named => format!(" ({})", named.name()),
        };
        let head = match op.kind {
            OpKind::Write => format!("{by} sends {} to the replicas.", self.written_text(op.value)),
            OpKind::Read if asked < n => format!("{by} asks only {}.", self.naming.nodes(op.asked)),
            OpKind::Read => format!("{by} asks the replicas."),
        };
        let gone = if missing == 0 {
            String::new()
        } else {
            format!(" {by} considers {} dead.", self.naming.nodes(missing))
        };
        let stand_ins = op.asked & !set_of(self.replicas(op.key));
        let gone = match stand_ins {
            0 => gone,
            _ => format!(
                "{gone} {} stand{} in for replicas that {by} considers dead.",
                self.naming.nodes(stand_ins),
                verb_ending(stand_ins)
            ),
        };
        let waits = self.needed_text(op.kind, op.key, self.dc(op.coordinator));
        let text = match asked == usize::from(needed) {
            true => format!("{by} waits for every answer{level}.{gone}"),
            false => format!("Of {asked} answers, {by} waits for {waits}{level}.{gone}"),
        };
        self.log_event(at, head, text, Tone::Plain, Some(op_subject(id)));
    }

    pub(crate) fn log_reply(&mut self, at: Micros, id: OpId, from: NodeId) {
        let Some(op) = self.own_op(id) else { return };
        let Some(reply) = op.replies.iter().rfind(|reply| reply.from == from && reply.at == at)
        else {
            return;
        };
        let by = self.naming.node(op.coordinator);
        let level = self.level(op.kind);
        let head = match (op.kind, reply.digest) {
            (OpKind::Write, _) => {
                format!("{} acknowledges {}.", self.naming.node(from), self.written_text(op.value))
            }
            (OpKind::Read, true) => format!("{} answers with a digest.", self.naming.node(from)),
            (OpKind::Read, false) => {
                format!(
                    "{} answers: {}.",
                    self.naming.node(from),
                    self.naming.versions(&reply.versions)
                )
            }
        };
        let text = match (reply.counted, op.decided.is_some()) {
            (true, _) => format!("{by} has {}.", self.answers_text(op)),
            (false, true) => format!(
                "Too late to count: {by} has already answered {}.",
                self.naming.client(op.client)
            ),
            (false, false)
                if matches!(op.phase, Phase::Gathering | Phase::Comparing)
                    && level == Level::EachQuorum =>
            {
                format!("{by} has its quorum in that data centre already.")
            }
            (false, false) if matches!(op.phase, Phase::Gathering | Phase::Comparing) => {
                format!("{} counts only answers from {by}’s data centre.", level.name())
            }
            (false, false) => format!("{by} already has enough answers."),
        };
        self.log_event(at, head, text, Tone::Plain, Some(op_subject(id)));
    }

    pub(crate) fn log_speculation(&mut self, at: Micros, id: OpId, verb: &str, nodes: NodeSet) {
        let Some(op) = self.own_op(id) else { return };
        let head = format!(
            "{} {verb} {} as well.",
            self.naming.node(op.coordinator),
            self.naming.nodes(nodes)
        );
        let text = format!(
            "Speculative retry: after {} ms there are still too few answers.",
            self.setup.settings.speculative_retry_after.0
        );
        self.log_event(at, head, text, Tone::Plain, Some(op_subject(id)));
    }

    pub(crate) fn log_discarded(&mut self, at: Micros, id: OpId, write: &Message) {
        let Some(replica) = self.own_op(id).and(write.replica()) else { return };
        let head = format!(
            "{} discards {}.",
            self.naming.node(replica),
            self.naming.versions(&write.versions)
        );
        let text = "Cassandra drops a write that arrives after its timeout.".into();
        self.log_event(at, head, text, Tone::Warn, Some(op_subject(id)));
    }

    pub(crate) fn log_mismatch(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.own_op(id) else { return };
        let head = "The digests differ.".into();
        let text =
            format!("{} now asks for the versions themselves.", self.naming.node(op.coordinator));
        self.log_event(at, head, text, Tone::Warn, Some(op_subject(id)));
    }

    pub(crate) fn log_repairing(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.own_op(id) else { return };
        let by = self.naming.node(op.coordinator);
        let versions = self.naming.versions(&op.versions);
        let head = format!("{} must store {versions} first.", self.naming.nodes(op.repairing));
        let text = format!(
            "Blocking read repair: only then {by} answers {}.",
            self.naming.client(op.client)
        );
        self.log_event(at, head, text, Tone::Plain, Some(op_subject(id)));
    }

    pub(crate) fn log_background_repair(&mut self, at: Micros, id: OpId, stale: &[NodeId]) {
        let Some(op) = self.own_op(id) else { return };
        let set = set_of(stale);
        let head =
            format!("{} repairs {}.", self.naming.node(op.coordinator), self.naming.nodes(set));
        let text = format!(
            "Read repair in the background: {} has already answered {}.",
            self.naming.node(op.coordinator),
            self.naming.client(op.client)
        );
        self.log_event(at, head, text, Tone::Plain, Some(op_subject(id)));
    }

    pub(crate) fn log_decided(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.own_op(id) else { return };
        let by = self.naming.node(op.coordinator);
        let (head, tone) = match (op.outcome, op.kind) {
            (Some(Outcome::Ok), OpKind::Write) => return,
            (Some(Outcome::Ok), OpKind::Read) => (
                format!("{by} returns {}.", self.naming.versions(found(&op.versions))),
                Tone::Plain,
            ),
            (Some(Outcome::Timeout), _) => (format!("{by} gives up."), Tone::Warn),
            _ => (format!("{by} refuses."), Tone::Bad),
        };
        let text = match op.outcome {
            Some(Outcome::Ok) if op.versions.len() > 1 => {
                "Neither write knew of the other, so the client gets both versions.".into()
            }
            Some(Outcome::Ok) => {
                let counted = op.replies.iter().filter(|reply| reply.counted);
                let has: Vec<String> = counted
                    .map(|reply| {
                        format!(
                            "{} had {}",
                            self.naming.node(reply.from),
                            self.naming.versions(&reply.versions)
                        )
                    })
                    .collect();
                format!("{}.", has.join(", "))
            }
            Some(Outcome::Timeout) if op.repairing != 0 => {
                "The read repair was not confirmed in time.".into()
            }
            Some(Outcome::Timeout) => {
                format!(
                    "{by} has {} after {} ms.",
                    self.answers_text(op),
                    self.setup.settings.timeout.0
                )
            }
            _ => {
                let needed = self.needed_text(op.kind, op.key, self.dc(op.coordinator));
                match op.missing {
                    0 => format!(
                        "{by} would wait for {needed}, and there are not that many replicas."
                    ),
                    dead => format!(
                        "{by} would wait for {needed}, but considers {} dead.",
                        self.naming.nodes(dead)
                    ),
                }
            }
        };
        self.log_event(at, head, text, tone, Some(op_subject(id)));
    }

    pub(super) fn log_completed(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.op(id).cloned() else { return };
        let subject = Some(op_subject(id));
        let took = milliseconds_number(at.saturating_sub(op.invoked));
        let who = self.naming.client(op.client);
        let result = match (op.outcome, op.kind) {
            (Some(Outcome::Ok), OpKind::Write) => {
                format!("{} is acknowledged to {who}.", self.written_text(op.value))
            }
            (Some(Outcome::Ok), OpKind::Read) => {
                format!("{who} gets {}.", self.naming.versions(found(&op.versions)))
            }
            _ => format!(
                "{who}’s {} of {} {}.",
                kind_text(op.kind),
                self.naming.value_of(op.key),
                outcome_text(&op)
            ),
        };
        if op.freshness.0.stale {
            let text = format!(
                "Stale: {} had been acknowledged before this read began. The read took {took} ms.",
                self.written_text(op.freshness.0.missed)
            );
            return match op.own {
                true => self.log_event(at, result, text, Tone::Warn, subject),
                false => self.log_remark(at, result, text, Tone::Warn, subject),
            };
        }
        let tone = match op.outcome {
            Some(Outcome::Ok) => Tone::Plain,
            Some(Outcome::Timeout) => Tone::Warn,
            _ => Tone::Bad,
        };
        let has_hint = self
            .node(op.coordinator)
            .is_some_and(|node| node.hints.iter().any(|hint| hint.key == op.key));
        let text = match op.outcome {
            Some(Outcome::Ok) if op.counted == 0 && !has_hint => "No replica has acknowledged it, \
                                                                  and there is no hint. ANY \
                                                                  reports success all the same."
                .into(),
            Some(Outcome::Ok) if op.kind == OpKind::Write && op.counted == 0 => {
                format!(
                    "Only a hint is stored, and no replica has {} yet. The write took {took} ms.",
                    self.written_text(op.value)
                )
            }
            Some(Outcome::Ok) if op.kind == OpKind::Write => {
                format!(
                    "{} acknowledged it. The write took {took} ms.",
                    self.naming.nodes(op.counted)
                )
            }
            Some(Outcome::Ok) => {
                format!("{} answered. The read took {took} ms.", self.naming.nodes(op.counted))
            }
            Some(Outcome::Timeout) if op.received.is_none() || op.decided.is_none() => {
                format!("{} has not answered for {took} ms.", self.naming.node(op.coordinator))
            }
            Some(Outcome::Timeout) if op.kind == OpKind::Write => {
                let got = self.answers_text(&op);
                let value = self.written_text(op.value);
                format!("The coordinator had only {got}. A later read may still find {value}.")
            }
            _ => format!("The client waited {took} ms."),
        };
        let text = match exception(&op).filter(|_| self.setup.settings.has_named_level()) {
            Some(name) => format!("{name}. {text}"),
            None => text,
        };
        match (op.own, op.outcome) {
            (true, _) => self.log_event(at, result, text, tone, subject),
            (false, Some(Outcome::Ok)) => {}
            (false, _) => self.log_remark(at, result, text, tone, subject),
        }
    }

    pub(crate) fn log_hint(
        &mut self,
        at: Micros,
        holder: NodeId,
        owner: NodeId,
        key: KeyId,
        stand_in: bool,
    ) {
        let a = self.naming.node(holder);
        let b = self.naming.node(owner);
        let name = self.naming.value_of(key);
        let text = if stand_in {
            format!(
                "{a} stands in for {b}, so its answer counts. When {b} is back, {a} will send it \
                 {name}."
            )
        } else if self.setup.write_level == Level::Any {
            format!(
                "When {b} is back, {a} will send it {name}. At the level ANY, a hint is enough."
            )
        } else {
            format!(
                "When {b} is back, {a} will send it {name}. A hint does not count as an \
                 acknowledgement."
            )
        };
        self.log_remark(
            at,
            format!("{a} keeps a hint for {b}."),
            text,
            Tone::Plain,
            Some(node(holder)),
        );
    }

    pub(crate) fn log_withheld_hints(&mut self, at: Micros, holder: NodeId, owners: NodeSet) {
        for owner in members(owners) {
            let owner = self.naming.node(owner);
            let head = format!("{} keeps no hint for {owner}.", self.naming.node(holder));
            let text = format!(
                "{owner} has been out of reach for too long: hints cover only the first three \
                 hours."
            );
            self.log_remark(at, head, text, Tone::Warn, Some(node(holder)));
        }
    }

    pub(crate) fn log_replay(
        &mut self,
        at: Micros,
        holder: NodeId,
        owner: NodeId,
        key: KeyId,
        fresh: bool,
    ) {
        let head = format!(
            "{} hands its hint over to {}.",
            self.naming.node(holder),
            self.naming.node(owner)
        );
        let b = self.naming.node(owner);
        let name = self.naming.the_key(key);
        let text = match fresh {
            true => format!(
                "{b} now holds {} for {name}.",
                self.naming.versions(&self.readable_versions(owner, key))
            ),
            false => format!(
                "{b} already had this {} for {name}, or a newer one.",
                self.naming.value_noun()
            ),
        };
        self.log_remark(at, head, text, Tone::Plain, Some(node(owner)));
    }

    pub(crate) fn log_purge(&mut self, at: Micros, key: KeyId) {
        let value = self.naming.value_noun();
        let head = format!(
            "Day {}: {}’s tombstone is purged.",
            self.calendar.today,
            self.naming.the_key(key)
        );
        let (text, tone) = match self.replicas_behind(key, self.observer.watch.purged(key)) {
            0 => {
                (format!("Its grace period is over. No replica has an older {value}."), Tone::Plain)
            }
            left => (
                format!(
                    "Its grace period is over, but an older {value} is still on {}.",
                    self.naming.nodes(left)
                ),
                Tone::Bad,
            ),
        };
        self.log_remark(at, head, text, tone, Some(subjects::key(key)));
    }

    pub(crate) fn log_summary(&mut self, at: Micros) {
        let s = &self.observer.stats;
        let head = format!("{} operations done so far.", grouped(s.finished() as i64));
        let [stale, reads, succeeded] =
            [s.stale, s.ok_reads, s.succeeded()].map(|count| grouped(count as i64));
        let text = format!(
            "Of these, {succeeded} have succeeded. Stale: {stale} of {reads} successful reads."
        );
        self.log_event(at, head, text, Tone::Plain, None);
    }

    pub(crate) fn log_suspicion(&mut self, at: Micros, who: NodeSet, dead: NodeSet) {
        let head = format!(
            "{} consider{} {} dead.",
            self.naming.nodes(who),
            verb_ending(who),
            self.naming.nodes(dead)
        );
        let text = format!(
            "Nothing has been heard from {} for {} ms.",
            self.naming.nodes(dead),
            self.setup.settings.dead_after.0
        );
        let subject = members(dead).next().map(node);
        self.log_remark(at, head, text, Tone::Warn, subject);
    }

    pub(crate) fn log_heard(&mut self, at: Micros, b: NodeId) {
        let head = format!("{} is heard from again.", self.naming.node(b));
        let text =
            format!("All nodes consider {} alive again and send it requests.", self.naming.node(b));
        self.log_remark(at, head, text, Tone::Plain, Some(node(b)));
    }

    pub(crate) fn log_compared(
        &mut self,
        at: Micros,
        a: NodeId,
        b: NodeId,
        differ: &[KeyId],
        found: &Diff,
    ) {
        self.observer.stats.hashes = Some(found.compared.len() as u64);
        self.observer.stats.compared = Rc::new(found.compared.clone());
        self.observer.stats.compared_at = at;
        let head = format!(
            "{} and {} compare their Merkle trees.",
            self.naming.node(a),
            self.naming.node(b)
        );
        // Do not log automatic anti-entropy rounds that find no difference.
        if differ.is_empty() && !self.setup.settings.anti_entropy_interval.is_zero() {
            return;
        }
        let keys: Vec<String> = differ.iter().map(|key| self.naming.key(*key)).collect();
        let text = match differ.is_empty() {
            true => "The roots are equal, so nothing more is sent.".to_string(),
            false => format!(
                "{} hashes were enough to find what differs: {} of 16 ranges. Only these {}s are \
                 sent: {}.",
                grouped(found.compared.len() as i64),
                found.leaves.len(),
                self.naming.value_noun(),
                keys.join(", ")
            ),
        };
        self.log_remark(at, head, text, Tone::Plain, Some(node(b)));
    }

    /// Logs the first read that breaks linearizability.
    pub(super) fn log_clash(&mut self, at: Micros, id: OpId) {
        let Some(read) = self.op(id) else { return };
        let head = "This history is not linearizable.".into();
        // Operations have no numbers here, because a caption has no list in which readers could
        // look them up.
        let mut clauses = self.clash_clauses(read, &|id| self.call_words(id));
        while clauses.len() > 1 && clauses.concat().chars().count() > LONGEST {
            clauses.pop();
        }
        let text = clauses.concat();
        self.log_event(at, head, format!("{text}."), Tone::Bad, Some(op_subject(id)));
    }

    pub(super) fn log_lost(&mut self, at: Micros, value: Value, key: KeyId, winner: Option<Value>) {
        let head =
            format!("{} for {} is lost.", self.written_text(value), self.naming.the_key(key));
        let text = match winner.map(|winner| self.written_text(winner)) {
            Some(winner)
                if self.setup.settings.conflict_resolution == ConflictResolution::VectorClocks =>
            {
                format!(
                    "It was acknowledged, but {winner} counts as newer: their coordinator lost \
                     its write counter with its disk, and used a number twice."
                )
            }
            Some(winner) => {
                format!(
                    "It was acknowledged, but {winner}, which was written earlier, has the later \
                     timestamp."
                )
            }
            None => "It was acknowledged, but no disk has it any more.".into(),
        };
        self.log_event(at, head, text, Tone::Bad, Some(subjects::key(key)));
    }
}

/// The ending of a verb: “s” if its subject is a single node.
pub fn verb_ending(who: NodeSet) -> &'static str {
    if who.count_ones() == 1 { "s" } else { "" }
}

pub fn kind_text(kind: OpKind) -> &'static str {
    match kind {
        OpKind::Read => "read",
        OpKind::Write => "write",
    }
}
