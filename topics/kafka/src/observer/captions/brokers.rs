//! Captions for brokers that fail and come back, and for the records that this costs.
//!
//! When a broker has sent no heartbeat for a session timeout, the controller fences it (considers
//! it dead) and elects new leaders for its partitions. A restarted broker registers again, and
//! catches up with the leaders until it is in sync.

use crate::names::{MAX_NAMED, broker_name};
use crate::observer::Observation;
use crate::observer::invariants::LossCause;
use crate::observer::outages::{Election, Outage};
use crate::settings::Acks;
use crate::subjects::{broker, partition};
use crate::types::{BrokerId, PartitionId};
use crate::wording::length;
use explainer::Tone;
use explainer::words::count;

impl Observation<'_> {
    /// Adds an event whose headline is the broker's name followed by `verb`, such as “B1 fails”.
    pub(in crate::observer) fn caption_broker(
        &mut self,
        id: BrokerId,
        verb: &str,
        text: &str,
        tone: Tone,
    ) {
        self.add_event(format!("{} {verb}", broker_name(id)), text.into(), tone, Some(broker(id)));
    }

    pub(in crate::observer) fn caption_broker_start(&mut self, id: BrokerId) {
        let text = if self.system.cluster.broker(id).registered {
            "The controller still has the session of the process that died. It registers the new \
             one when that session has ended."
        } else {
            "It registers with the controller."
        };
        self.caption_broker(id, "starts", text, Tone::Plain);
    }

    pub(in crate::observer) fn caption_in_sync(&mut self, id: BrokerId) {
        let cluster = &self.system.cluster;
        let took = length(self.at.saturating_sub(cluster.broker(id).since));
        let led = cluster.partitions.iter().filter(|partition| partition.leader == Some(id));
        let leads = match led.count() {
            0 => "It leads no partition yet: every five minutes, Kafka makes preferred leaders \
                  lead again."
                .to_string(),
            led => format!("It leads {}.", count(led, "partition")),
        };
        let mut own = cluster.partitions.iter().filter(|it| it.replicas.contains(&id));
        let is_any_leaderless = own.any(|partition| !partition.isr.contains(&id));
        let except = if is_any_leaderless { ", except where no leader answers" } else { "" };
        let text = format!("It took {took} to fetch what it had missed{except}. {leads}");
        self.caption_broker(id, "is in sync again", &text, Tone::Plain);
    }

    /// Reports the records that producers with acks=0 have sent to a dead broker.
    pub(in crate::observer) fn caption_never_arrived(&mut self, id: BrokerId, records: u64) {
        let head = if records == 1 {
            "1 record is gone".into()
        } else {
            format!("{} are gone", count(records, "record"))
        };
        let text = format!(
            "They were on the way to {} when it failed. With acks=0, producers never learn of \
             that.",
            broker_name(id)
        );
        self.add_event(head, text, Tone::Bad, Some(broker(id)));
    }

    /// Reports that consumers have moved back, because a new leader's log is shorter.
    pub(in crate::observer) fn caption_rewound(&mut self, partitions: &[PartitionId]) {
        if let Some(first) = partitions.first() {
            let text = format!(
                "They had read more of {} than the new leader has. They go on where its log \
                 begins to differ (KIP-320).",
                self.naming().partitions_named(partitions)
            );
            self.add_event("Consumers go back".into(), text, Tone::Warn, Some(partition(*first)));
        }
    }

    pub(in crate::observer) fn caption_failed_broker(
        &mut self,
        id: BrokerId,
        was_coordinator: bool,
    ) {
        let cluster = &self.system.cluster;
        let led: Vec<PartitionId> = cluster
            .partitions_by_topic()
            .filter(|partition| cluster.partition(*partition).leader == Some(id))
            .collect();
        let timeout = self.system.settings.broker_session_timeout.0;

        let mut text = if led.is_empty() {
            format!(
                "It led no partition, but leaders wait for its replicas until the controller has \
                 had no heartbeat from it for {timeout} s."
            )
        } else {
            let partitions = self.naming().partitions_named(&led);
            format!(
                "It led {partitions}. Nobody can write or read there until the controller notices \
                 the crash, after {timeout} s."
            )
        };
        if was_coordinator {
            text.push_str(" The group has lost its coordinator.");
        }
        self.caption_broker(id, "fails", &text, Tone::Bad);
    }

    /// Appends a sentence on the clean elections, which begins with `clean_intro`, and one on the
    /// unclean elections. Each is left out if there was no such election.
    fn list_new_leaders(&self, clean_intro: &str, outage: &Outage, sentences: &mut Vec<String>) {
        let unclean_intro = "Led by a replica that may lack records (unclean election)";
        for (is_clean, intro) in [(true, clean_intro), (false, unclean_intro)] {
            let elections =
                outage.elections.iter().filter(|election| election.is_clean == is_clean);
            let leaders: Vec<_> =
                elections.map(|election| self.new_leader_text(election)).collect();
            if leaders.is_empty() {
                continue;
            }
            let list = if leaders.len() > MAX_NAMED {
                count(leaders.len(), "partition")
            } else {
                leaders.join(", ")
            };
            sentences.push(format!("{intro}: {list}."));
        }
    }

    fn new_leader_text(&self, election: &Election) -> String {
        let partition = self.naming().partition_name(election.partition);
        format!("{partition} by {}", broker_name(election.leader))
    }

    /// The names of the elected leaders that have crashed too, unnoticed by the controller so far.
    fn dead_new_leaders(&self, outage: &Outage) -> Vec<String> {
        let mut names = Vec::new();
        for election in &outage.elections {
            let name = broker_name(election.leader);
            if !self.system.cluster.serves(election.leader) && !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// Reports that the controller considers a broker dead, and who has taken over its work.
    pub(in crate::observer) fn caption_fenced_broker(
        &mut self,
        id: BrokerId,
        outage: &Outage,
        new_coordinator: Option<BrokerId>,
    ) {
        let name = broker_name(id);
        let mut sentences = Vec::new();
        if outage.elections.is_empty() && outage.offline.is_empty() {
            sentences.push(format!(
                "Its replicas no longer count as in sync, so no leader waits for {name}."
            ));
        }
        self.list_new_leaders("Led by another in-sync replica now", outage, &mut sentences);

        let dead_leaders = self.dead_new_leaders(outage);
        if !dead_leaders.is_empty() {
            let brokers = dead_leaders.join(" and ");
            let are = if dead_leaders.len() == 1 { "is" } else { "are" };
            sentences
                .push(format!("The controller does not know yet that {brokers} {are} down, too."));
        }
        if !outage.offline.is_empty() {
            let partitions = self.naming().partitions_named(&outage.offline);
            sentences.push(format!("Offline, since no other replica was in sync: {partitions}."));
        }
        if let Some(coordinator) = new_coordinator {
            sentences.push(format!("{} coordinates the group now.", broker_name(coordinator)));
        } else if self.system.cluster.coordinator.is_none() {
            sentences.push("Nobody coordinates the group.".to_string());
        }

        let are_all_clean = outage.elections.iter().all(|election| election.is_clean);
        let tone = if outage.offline.is_empty() && are_all_clean { Tone::Warn } else { Tone::Bad };
        let head = format!("The controller considers {name} dead");
        self.add_event(head, sentences.join(" "), tone, Some(broker(id)));
    }

    pub(in crate::observer) fn caption_lost_records(
        &mut self,
        first: PartitionId,
        partitions: &[PartitionId],
        lost: u64,
        cause: LossCause,
    ) {
        let text = format!("In {}, {}.", self.naming().partitions_named(partitions), cause.words());
        let head =
            if lost == 1 { "1 record is lost".into() } else { format!("{lost} records are lost") };
        self.add_event(head, text, Tone::Bad, Some(partition(first)));
    }

    /// Reports that a restarted broker serves again, and what it still has to do.
    pub(in crate::observer) fn caption_registered_broker(
        &mut self,
        id: BrokerId,
        outage: &Outage,
        new_coordinator: Option<BrokerId>,
    ) {
        let mut sentences = Vec::new();
        self.list_new_leaders("Led again", outage, &mut sentences);
        let is_any_offline = self.list_offline_partitions(id, &mut sentences);

        if outage.records_back > 0 {
            let records = count(outage.records_back, "lost record");
            sentences.push(format!("With it, {records} come back."));
        }
        if outage.cut_off > 0 {
            let records = count(outage.cut_off, "record");
            sentences.push(format!("It cuts off {records} that the leaders do not have."));
        }

        let behind = self.partitions_behind(id).count();
        if behind > 0 {
            sentences.push(format!(
                "It fetches what it has missed of {}. Until that is done, it is not in sync.",
                count(behind, "partition")
            ));
        } else if !is_any_offline {
            sentences.push("It has nothing to fetch.".to_string());
        }
        if let Some(coordinator) = new_coordinator {
            sentences.push(format!("{} coordinates the group now.", broker_name(coordinator)));
        }
        self.caption_broker(id, "is back", &sentences.join(" "), Tone::Plain);
    }

    /// Appends sentences on the partitions that have a replica on this broker and still no leader.
    /// Returns whether there are any.
    fn list_offline_partitions(&self, id: BrokerId, sentences: &mut Vec<String>) -> bool {
        let cluster = &self.system.cluster;
        let mut is_any_offline = false;
        for (with_eligible_replicas, reason) in [
            (false, "this broker was not in sync when the last leader failed"),
            (true, "replicas that are eligible to lead (KIP-966) are still down"),
        ] {
            let has_this_reason = |partition: &PartitionId| {
                let partition = cluster.partition(*partition);
                let has_eligible_replicas = !partition.elr.is_empty();
                partition.leader.is_none()
                    && partition.replicas.contains(&id)
                    && has_eligible_replicas == with_eligible_replicas
            };
            let offline: Vec<_> = cluster.partitions_by_topic().filter(has_this_reason).collect();
            if !offline.is_empty() {
                let partitions = self.naming().partitions_named(&offline);
                sentences.push(format!("Still offline, since {reason}: {partitions}."));
                is_any_offline = true;
            }
        }
        is_any_offline
    }

    /// Reports partitions whose new records are unreadable because fewer than `min.insync.replicas`
    /// are in sync. With acks=all, leaders reject such records instead; see
    /// `caption_too_few_in_sync`.
    pub(in crate::observer) fn caption_held_up(&mut self, partitions: &[PartitionId]) {
        let Some(first) = partitions.first() else { return };
        if self.system.settings.acks == Acks::All {
            return;
        }
        let text = format!(
            "Too few replicas of {} are in sync. Leaders still take records, but consumers cannot \
             read them: the high watermark stands still (KIP-966).",
            self.naming().partitions_named(partitions)
        );
        self.add_event("Nothing new can be read".into(), text, Tone::Bad, Some(partition(*first)));
    }
}
