//! The events that belong to no operation: the start of the run, hints, purged tombstones, failure
//! detection and anti-entropy.
//!
//! A *hint* is a write that one node, the `holder`, keeps for an unreachable replica, the `owner`.

use super::verb_ending;
use crate::import::{self, Data};
use crate::model::level::Level;
use crate::model::merkle::Diff;
use crate::protocol::Protocol;
use crate::replica::HintCause;
use crate::settings::MessageDelays;
use crate::subjects;
use crate::types::*;
use explainer::{Tone, grouped};
use sim::Micros;

impl Protocol {
    /// Logs a summary of the settings as the first event of the run.
    pub(crate) fn log_start(&mut self, data: &Data) {
        let head = self.placement_text();
        let text = format!("{}{}", self.promise_text(), self.load_text());
        if self.setup.settings.delays != MessageDelays::Own {
            return self.log_event(0, head, text, Tone::Plain, None);
        }
        if let Some(pasted_delays) = import::words(data) {
            return self.log_event(0, head, format!("{text} {pasted_delays}"), Tone::Plain, None);
        }

        // The settings ask for the user's own delays, but there are none.
        self.log_event(0, head, text, Tone::Plain, None);
        let head = "There are no delays of yours here.";
        let text =
            "This run uses plain delays of 1 to 20 ms instead. Add your own under “Your data”.";
        self.log_event(0, head.into(), text.into(), Tone::Warn, None);
    }

    fn placement_text(&self) -> String {
        let settings = &self.setup.settings;
        if settings.keys == 1 {
            let replicas = self.naming.nodes(set_of(self.replicas(0)));
            return format!("{} is on {replicas}.", self.naming.value_of(0));
        }
        let value = self.naming.value_noun();
        let replicas = settings.replication_factor();
        let nodes = self.nodes.len();
        format!("Each {value} is stored on {replicas} of {nodes} nodes.")
    }

    /// Describes the random load, after a leading space. Empty if there is none.
    fn load_text(&self) -> String {
        let settings = &self.setup.settings;
        if settings.load == 0 {
            return String::new();
        }

        let clients = settings.clients;
        let clients_send = if clients == 1 { "client sends" } else { "clients send" };
        let rate = grouped(settings.total_load() as i64);
        format!(" {clients} {clients_send} {rate} operations/s in all.")
    }

    pub(crate) fn log_hint(
        &mut self,
        at: Micros,
        holder: NodeId,
        owner: NodeId,
        key: KeyId,
        cause: HintCause,
    ) {
        let subject = Some(subjects::node(holder));
        let holder = self.naming.node(holder);
        let owner = self.naming.node(owner);
        let value = self.naming.value_of(key);

        let head = format!("{holder} keeps a hint for {owner}.");
        let why = match cause {
            HintCause::OwnerConsideredDead => format!("{holder} considers {owner} dead"),
            HintCause::NoAcknowledgement => format!("No acknowledgement came for {owner} in time"),
            HintCause::StandIn => format!("{holder} stands in for {owner}"),
        };
        let effect = if cause == HintCause::StandIn {
            "It acknowledges the write in that replica’s place."
        } else if self.setup.write_level == Level::Any {
            "At the level ANY, a hint is enough."
        } else {
            "A hint does not count as an acknowledgement."
        };
        let text = format!("{why}, so {holder} will try to send it {value} later. {effect}");
        self.log_capped(at, head, text, Tone::Plain, subject);
    }

    pub(crate) fn log_withheld_hints(&mut self, at: Micros, holder: NodeId, owners: NodeSet) {
        for owner in members(owners) {
            let owner = self.naming.node(owner);
            let head = format!("{} keeps no hint for {owner}.", self.naming.node(holder));
            let text = format!(
                "{owner} has been out of reach for too long: hints cover only the first three \
                 hours."
            );
            self.log_capped(at, head, text, Tone::Warn, Some(subjects::node(holder)));
        }
    }

    /// `was_new` says whether the hint changed what its owner stores.
    pub(crate) fn log_hint_delivered(
        &mut self,
        at: Micros,
        holder: NodeId,
        owner: NodeId,
        key: KeyId,
        was_new: bool,
    ) {
        let holder_name = self.naming.node(holder);
        let owner_name = self.naming.node(owner);
        let key_name = self.naming.the_key(key);

        let head = format!("{holder_name}’s hint reaches {owner_name}.");
        let text = if was_new {
            let versions = self.naming.versions(&self.readable_versions(owner, key));
            format!("{owner_name} now holds {versions} for {key_name}.")
        } else {
            let value = self.naming.value_noun();
            format!("{owner_name} already had this {value} for {key_name}, or a newer one.")
        };
        self.log_capped(at, head, text, Tone::Plain, Some(subjects::node(owner)));
    }

    pub(crate) fn log_purge(&mut self, at: Micros, key: KeyId) {
        let day = self.calendar.today;
        let head = format!("Day {day}: {}’s tombstone is purged.", self.naming.the_key(key));

        let value = self.naming.value_noun();
        let missed_by = self.replicas_that_missed_delete(key, self.observer.checker.purged(key));
        let text = if missed_by == 0 {
            format!("Its grace period is over. No replica has an older {value}.")
        } else {
            let replicas = self.naming.nodes(missed_by);
            format!("Its grace period is over, but an older {value} is still on {replicas}.")
        };
        let tone = if missed_by == 0 { Tone::Plain } else { Tone::Bad };
        self.log_capped(at, head, text, tone, Some(subjects::key(key)));
    }

    /// The failure detectors of some nodes have declared other nodes dead.
    pub(crate) fn log_suspicion(&mut self, at: Micros, detected_by: NodeSet, dead: NodeSet) {
        let detectors = self.naming.nodes(detected_by);
        let s = verb_ending(detected_by);
        let dead_names = self.naming.nodes(dead);
        let silence_ms = self.setup.settings.dead_after.0;

        let head = format!("{detectors} consider{s} {dead_names} dead.");
        let text = format!("Nothing has been heard from {dead_names} for {silence_ms} ms.");
        let subject = members(dead).next().map(subjects::node);
        self.log_capped(at, head, text, Tone::Warn, subject);
    }

    pub(crate) fn log_heard_again(&mut self, at: Micros, node: NodeId) {
        let name = self.naming.node(node);
        let head = format!("{name} is heard from again.");
        let text = format!("No node considers {name} dead any more.");
        self.log_capped(at, head, text, Tone::Plain, Some(subjects::node(node)));
    }

    /// The node `to` has compared the Merkle tree of `from` with its own.
    pub(crate) fn log_compared(
        &mut self,
        at: Micros,
        from: NodeId,
        to: NodeId,
        differing_keys: &[KeyId],
        diff: &Diff,
    ) {
        // Do not log automatic anti-entropy rounds that find no difference.
        if differing_keys.is_empty() && self.setup.settings.has_regular_anti_entropy() {
            return;
        }

        let sender = self.naming.node(from);
        let receiver = self.naming.node(to);
        let head = format!("{receiver} compares {sender}’s Merkle tree with its own.");
        let text = if differing_keys.is_empty() {
            "The roots are equal, so nothing more is sent.".into()
        } else {
            let hashes = grouped(diff.compared.len() as i64);
            let ranges = diff.leaves.len();
            let value = self.naming.value_noun();
            let keys: Vec<_> = differing_keys.iter().map(|key| self.naming.key(*key)).collect();
            let keys = keys.join(", ");
            format!(
                "{hashes} hashes were enough to find what differs: {ranges} of 16 ranges. Only \
                 these {value}s are sent: {keys}."
            )
        };
        self.log_capped(at, head, text, Tone::Plain, Some(subjects::node(to)));
    }
}
