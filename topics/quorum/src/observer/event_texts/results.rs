//! The events for results: what a client gets from an operation, the guarantees that a run breaks,
//! and the totals of the random load.

use super::{READ_TIMEOUT, UNAVAILABLE, WRITE_TIMEOUT, kind_text};
use crate::naming::visible_versions;
use crate::protocol::Protocol;
use crate::settings::ConflictResolution;
use crate::subjects;
use crate::types::*;
use explainer::words::{count, milliseconds_number};
use explainer::{Tone, grouped};
use sim::Micros;

/// The maximum length of a caption, in characters.
const MAX_CAPTION_LENGTH: usize = 130;

impl Protocol {
    /// A client has its result. A random operation is logged only if it has failed or is stale.
    pub(in crate::observer) fn log_completed(&mut self, at: Micros, id: OpId) {
        let Some(op) = self.op(id) else { return };
        let is_stale = op.freshness().stale;
        let went_well = op.outcome == Some(Outcome::Ok) && !is_stale;
        if went_well && !op.is_manual {
            return;
        }

        let head = self.result_head(op);
        let took_ms = milliseconds_number(at.saturating_sub(op.invoked));
        let text = if is_stale {
            let missed = self.written_text(op.freshness().missed);
            format!(
                "Stale: {missed} had been acknowledged before this read began. The read took \
                 {took_ms} ms."
            )
        } else if went_well {
            self.explain_success(op, &took_ms)
        } else {
            self.explain_failure(op, &took_ms)
        };
        let tone = if went_well {
            Tone::Plain
        } else if is_stale || op.outcome == Some(Outcome::Timeout) {
            Tone::Warn
        } else {
            Tone::Bad
        };

        let subject = Some(subjects::op(id));
        if op.is_manual {
            self.log_event(at, head, text, tone, subject);
        } else {
            self.log_capped(at, head, text, tone, subject);
        }
    }

    fn result_head(&self, op: &Op) -> String {
        let client = self.naming.client(op.client);
        let failure = match (op.outcome, op.kind) {
            (Some(Outcome::Ok), OpKind::Write) => {
                return format!("{} is acknowledged to {client}.", self.written_text(op.value));
            }
            (Some(Outcome::Ok), OpKind::Read) => {
                let versions = self.naming.versions(visible_versions(&op.versions));
                return format!("{client} gets {versions}.");
            }
            (Some(Outcome::Timeout), OpKind::Write) => "timed out, but may still happen",
            (Some(Outcome::Timeout), OpKind::Read) => "timed out",
            (Some(Outcome::Unavailable), _) => "is refused",
            (Some(Outcome::Failed), _) => "fails: no coordinator can be reached",
            (None, _) => "is under way",
        };
        let kind = kind_text(op.kind);
        let keys_value = self.naming.value_of(op.key);
        format!("{client}’s {kind} of {keys_value} {failure}.")
    }

    fn explain_success(&self, op: &Op, took_ms: &str) -> String {
        let replicas = self.naming.nodes(op.counted);
        if op.kind == OpKind::Read {
            return format!("{replicas} answered. The read took {took_ms} ms.");
        }
        if op.counted != 0 {
            return format!("{replicas} acknowledged it. The write took {took_ms} ms.");
        }

        // Only the level ANY succeeds without an acknowledgement.
        let coordinator = self.naming.node(op.coordinator);
        if op.has_left_hint {
            format!(
                "{coordinator} had no acknowledgement, but kept a hint, which is enough for ANY. \
                 The write took {took_ms} ms."
            )
        } else {
            format!(
                "{coordinator} had no acknowledgement, and kept no hint. ANY reports success all \
                 the same."
            )
        }
    }

    fn explain_failure(&self, op: &Op, took_ms: &str) -> String {
        if op.has_client_given_up {
            let coordinator = self.naming.node(op.coordinator);
            return format!(
                "No answer has come from {coordinator}. The client waited {took_ms} ms."
            );
        }

        let text = if op.outcome == Some(Outcome::Timeout) && op.kind == OpKind::Write {
            let answers = self.answers_text(op);
            let value = self.written_text(op.value);
            format!("The coordinator had only {answers}. A later read may still find {value}.")
        } else {
            format!("The client waited {took_ms} ms.")
        };

        if self.setup.settings.has_named_level()
            && let Some(exception) = cassandra_exception(op)
        {
            return format!("{exception}. {text}");
        }
        text
    }

    /// Logs the first read that breaks linearizability.
    pub(in crate::observer) fn log_not_linearizable(&mut self, at: Micros, id: OpId) {
        let Some(read) = self.op(id) else { return };

        // Operations have no numbers here, because a caption has no list in which users could look
        // them up.
        let mut clauses = self.why_not_linearizable(read, &|id| self.op_name(id));
        while clauses.len() > 1 && clauses.concat().chars().count() > MAX_CAPTION_LENGTH {
            clauses.pop();
        }

        let head = "This history is not linearizable.".into();
        let text = format!("{}.", clauses.concat());
        self.log_event(at, head, text, Tone::Bad, Some(subjects::op(id)));
    }

    /// An acknowledged write is lost. `winner` is the earlier write that has wrongly replaced it,
    /// if that is the cause.
    pub(in crate::observer) fn log_lost(
        &mut self,
        at: Micros,
        value: Value,
        key: KeyId,
        winner: Option<Value>,
    ) {
        let lost = self.written_text(value);
        let head = format!("{lost} for {} is lost.", self.naming.the_key(key));

        let has_vector_clocks =
            self.setup.settings.conflict_resolution == ConflictResolution::VectorClocks;
        let text = match winner.map(|winner| self.written_text(winner)) {
            Some(winner) if has_vector_clocks => format!(
                "It was acknowledged, but {winner} counts as newer: their coordinator lost its \
                 write counter with its disk, and used a number twice."
            ),
            Some(winner) => format!(
                "It was acknowledged, but {winner}, which was written earlier, has the later \
                 timestamp."
            ),
            None => "It was acknowledged, but no disk has it any more.".into(),
        };
        self.log_event(at, head, text, Tone::Bad, Some(subjects::key(key)));
    }

    /// The totals of the random load so far.
    pub(crate) fn log_summary(&mut self, at: Micros) {
        let stats = &self.observer.stats;
        let finished = count(stats.finished(), "operation");
        let succeeded = grouped(stats.succeeded() as i64);
        let stale = grouped(stats.stale as i64);
        let reads = count(stats.ok_reads, "successful read");

        let head = format!("{finished} done so far.");
        let text = format!("Of these, {succeeded} succeeded. Stale: {stale} of {reads}.");
        self.log_event(at, head, text, Tone::Plain, None);
    }
}

/// What Cassandra's driver throws when the coordinator reports this operation's outcome.
fn cassandra_exception(op: &Op) -> Option<&'static str> {
    match (op.outcome?, op.kind) {
        (Outcome::Unavailable, _) => Some(UNAVAILABLE),
        (Outcome::Timeout, OpKind::Write) => Some(WRITE_TIMEOUT),
        (Outcome::Timeout, OpKind::Read) => Some(READ_TIMEOUT),
        (Outcome::Ok | Outcome::Failed, _) => None,
    }
}
