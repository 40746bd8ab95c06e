//! The event log's lines about the database: commits, overload and outages.

use super::LogLine;
use crate::protocol::Protocol;
use crate::subjects::DB;
use crate::types::*;
use explainer::Tone;
use explainer::words::count;
use sim::Micros;

impl Protocol {
    pub(crate) fn report_committed(&mut self, at: Micros, write: &Message, version: Version) {
        if !self.is_logged(write.request) {
            return;
        }
        let key = write.key;
        let database = self.naming.database_capitalised();
        let head = format!("{database} commits {}", self.value_for_key(key, version));

        let stale_entry = self.entry(key).filter(|entry| entry.version < version);
        let text = match stale_entry.map(|entry| self.naming.value(key, entry.version)) {
            Some(old) if self.settings().is_local() => {
                format!("A local cache still has {old}, which is stale.")
            }
            Some(old) => format!("The cache still has {old}, which is stale from now on."),
            None if self.nodes.is_empty() => {
                format!("Reads return {} from now on.", self.naming.value(key, version))
            }
            None => format!("The cache has no entry of {}.", self.naming.key(key)),
        };
        self.log_for_request(at, write.request, LogLine::new(head, text));
    }

    /// The database has stored the values of a write-back flush.
    pub(crate) fn report_flushed(&mut self, at: Micros, flush: &Message) {
        if !self.is_workload_logged() {
            return;
        }
        let values = flush.flushed_values().len();
        let database = self.naming.database_capitalised();
        let head = format!("{database} has {}", count(values, "flushed value"));
        let they_survive = if values == 1 { "It survives" } else { "They survive" };
        let text = format!("{they_survive} a crash of the cache from now on.");
        self.log_workload(at, LogLine::new(head, text).about(DB));
    }

    /// Reports an overload. An outage and a refused flush have lines of their own.
    pub(crate) fn report_operation_refused(
        &mut self,
        at: Micros,
        operation: &Message,
        error: MessageKind,
    ) {
        let is_flush = operation.batch.is_some();
        if error != MessageKind::Overloaded || is_flush || !self.is_logged(operation.request) {
            return;
        }
        let database = self.naming.database_capitalised();
        let head = format!("{database} refuses a request for {}", self.naming.key(operation.key));

        let waiting = match self.db.waiting.len() {
            1 => "1 operation waits".to_string(),
            operations => format!("{operations} operations wait"),
        };
        let text = format!(
            "The queue is full, or this request has waited for too long. {waiting} for a slot now."
        );
        let line = LogLine::new(head, text).with_tone(Tone::Bad).about(DB);
        self.log_for_request(at, operation.request, line);
    }

    /// Call this before the outage, while the database still has its operations.
    pub(crate) fn report_database_down(&mut self, at: Micros) {
        let mut text = match self.db.serving.len() + self.db.waiting.len() {
            0 => "It had no work.".to_string(),
            1 => "The operation that was under way fails.".to_string(),
            operations => format!("The {operations} operations that were under way fail."),
        };
        text += " New requests are refused.";
        if self.nodes.iter().any(|node| node.up) {
            text += " The cache still answers reads of the keys that it has.";
        }

        let head = format!("{} goes down", self.naming.database_capitalised());
        self.log(at, LogLine::new(head, text).with_tone(Tone::Bad).about(DB));
    }

    pub(crate) fn report_database_up(&mut self, at: Micros) {
        let head = format!("{} is back", self.naming.database_capitalised());
        let text = "The database still has every committed write.".into();
        self.log(at, LogLine::new(head, text).about(DB));
    }
}
