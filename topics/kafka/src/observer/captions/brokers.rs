//! Brokers that fail and come back, and what that costs.

use crate::names::{MAX_NAMED, broker_name};
use crate::observer::Observation;
use crate::observer::invariants::LossCause;
use crate::observer::outages::Outage;
use crate::settings::Acks;
use crate::subjects::{broker, partition};
use crate::system::cluster::Partition;
use crate::types::{BrokerId, PartitionId};
use crate::wording::length;
use explainer::Tone;
use explainer::words::count;

impl Observation<'_> {
    /// An event whose headline is the broker's name and what it does.
    pub(in crate::observer) fn caption_broker(
        &mut self,
        id: BrokerId,
        does: &str,
        text: &str,
        tone: Tone,
    ) {
        self.add_event(format!("{} {does}", broker_name(id)), text.into(), tone, Some(broker(id)));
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
        let leads = match cluster.partitions.iter().filter(|it| it.leader == Some(id)).count() {
            0 => "It leads no partition yet: every five minutes, Kafka makes preferred leaders \
                  lead again."
                .to_string(),
            led => format!("It leads {}.", count(led, "partition")),
        };
        let text = format!("It took {took} to fetch what it had missed. {leads}");
        self.caption_broker(id, "is in sync again", &text, Tone::Plain);
    }

    pub(in crate::observer) fn caption_never_arrived(&mut self, id: BrokerId, records: u32) {
        let head = if records == 1 {
            "1 record is gone".into()
        } else {
            format!("{records} records are gone")
        };
        let text = format!(
            "They were on the way to {} when it failed. With acks=0, producers never learn of \
             that.",
            broker_name(id)
        );
        self.add_event(head, text, Tone::Bad, Some(broker(id)));
    }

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

    pub(in crate::observer) fn caption_failed_broker(&mut self, id: BrokerId, coordinated: bool) {
        let led: Vec<PartitionId> = self
            .system
            .cluster
            .partitions_by_topic()
            .filter(|partition| self.system.cluster.partition(*partition).leader == Some(id))
            .collect();
        let detect = self.system.settings.broker_session_timeout.0;
        let mut text = match led.len() {
            0 => format!(
                "It led no partition, but leaders wait for its replicas until the controller has \
                 had no heartbeat from it for {detect} s."
            ),
            _ => format!(
                "It led {}. Nobody can write or read there until the controller notices the \
                 crash, after {detect} s.",
                self.naming().partitions_named(&led)
            ),
        };
        if coordinated {
            text.push_str(" The group has lost its coordinator.");
        }
        self.add_event(format!("{} fails", broker_name(id)), text, Tone::Bad, Some(broker(id)));
    }

    /// Appends sentences about the new leaders to `text`: clean elections first, then unclean
    /// elections.
    fn list_new_leaders(&self, clean: &str, out: &Outage, text: &mut Vec<String>) {
        for (sync, how) in
            [(true, clean), (false, "Led by a replica that may lack records (unclean election)")]
        {
            let led: Vec<_> = out.led.iter().filter(|it| it.2 == sync).collect();
            let one = |it: &&(PartitionId, BrokerId, bool)| {
                format!("{} by {}", self.naming().partition_name(it.0), broker_name(it.1))
            };
            match led.len() {
                0 => {}
                n if n > MAX_NAMED => text.push(format!("{how}: {}.", count(n, "partition"))),
                _ => text.push(format!(
                    "{how}: {}.",
                    led.iter().map(one).collect::<Vec<_>>().join(", ")
                )),
            }
        }
    }

    pub(in crate::observer) fn caption_fenced_broker(
        &mut self,
        id: BrokerId,
        out: &Outage,
        coordinator: Option<BrokerId>,
    ) {
        let mut text = Vec::new();
        let unclean = out.led.iter().any(|it| !it.2);
        if out.led.is_empty() && out.offline.is_empty() {
            text.push(format!(
                "Its replicas no longer count as in sync, so no leader waits for {}.",
                broker_name(id)
            ));
        }
        self.list_new_leaders("Led by another in-sync replica now", out, &mut text);
        let mut down: Vec<String> = Vec::new();
        for (_, to, _) in out.led.iter().filter(|it| !self.system.cluster.serves(it.1)) {
            if !down.contains(&broker_name(*to)) {
                down.push(broker_name(*to));
            }
        }
        if !down.is_empty() {
            text.push(format!(
                "The controller does not know yet that {} {} down, too.",
                down.join(" and "),
                if down.len() == 1 { "is" } else { "are" }
            ));
        }
        if !out.offline.is_empty() {
            let partitions = self.naming().partitions_named(&out.offline);
            text.push(format!("Offline, since no other replica was in sync: {partitions}."));
        }
        match (coordinator, self.system.cluster.coordinator) {
            (Some(found), _) => {
                text.push(format!("{} coordinates the group now.", broker_name(found)))
            }
            (None, None) => text.push("Nobody coordinates the group.".to_string()),
            _ => {}
        }
        let tone = if out.offline.is_empty() && !unclean { Tone::Warn } else { Tone::Bad };
        self.add_event(
            format!("The controller considers {} dead", broker_name(id)),
            text.join(" "),
            tone,
            Some(broker(id)),
        );
    }

    pub(in crate::observer) fn caption_lost_records(
        &mut self,
        first: PartitionId,
        partitions: &[PartitionId],
        lost: u64,
        cause: LossCause,
    ) {
        let text = format!("In {}, {}.", self.naming().partitions_named(partitions), cause.words());
        let (n, verb) = if lost == 1 {
            ("1 record".to_string(), "is")
        } else {
            (format!("{lost} records"), "are")
        };
        self.add_event(format!("{n} {verb} lost"), text, Tone::Bad, Some(partition(first)));
    }

    pub(in crate::observer) fn caption_registered_broker(
        &mut self,
        id: BrokerId,
        out: &Outage,
        coordinator: Option<BrokerId>,
    ) {
        let mut text = Vec::new();
        self.list_new_leaders("Led again", out, &mut text);
        let mut offline = false;
        for (eligible, why) in [
            (false, "this broker was not in sync when the last leader failed"),
            (true, "replicas that are eligible to lead (KIP-966) are still down"),
        ] {
            let waits = |it: &Partition| {
                it.leader.is_none() && it.replicas.contains(&id) && it.elr.is_empty() != eligible
            };
            let partitions: Vec<PartitionId> = self
                .system
                .cluster
                .partitions_by_topic()
                .filter(|partition| waits(self.system.cluster.partition(*partition)))
                .collect();
            if !partitions.is_empty() {
                text.push(format!(
                    "Still offline, since {why}: {}.",
                    self.naming().partitions_named(&partitions)
                ));
                offline = true;
            }
        }
        if out.records_back > 0 {
            text.push(format!("With it, {} come back.", count(out.records_back, "lost record")));
        }
        if out.cut_off > 0 {
            text.push(format!(
                "It cuts off {} that the leaders do not have.",
                count(out.cut_off, "record")
            ));
        }
        match self.partitions_behind(id).count() {
            0 if offline => {}
            0 => text.push("It has nothing to fetch.".to_string()),
            n => text.push(format!(
                "It fetches what it has missed of {}. Until that is done, it is not in sync.",
                count(n, "partition")
            )),
        }
        if let Some(found) = coordinator {
            text.push(format!("{} coordinates the group now.", broker_name(found)));
        }
        self.add_event(
            format!("{} is back", broker_name(id)),
            text.join(" "),
            Tone::Plain,
            Some(broker(id)),
        );
    }

    /// Reports partitions whose new records are unreadable because fewer than `min.insync.replicas`
    /// are in sync. With acks=all, leaders reject such records instead; see
    /// `caption_too_few_in_sync`.
    pub(in crate::observer) fn caption_held_up(&mut self, partitions: &[PartitionId]) {
        let Some(first) = partitions.first().filter(|_| self.system.settings.acks != Acks::All)
        else {
            return;
        };
        let text = format!(
            "Too few replicas of {} are in sync. Leaders still take records, but consumers cannot \
             read them: the high watermark stands still (KIP-966).",
            self.naming().partitions_named(partitions)
        );
        self.add_event("Nothing new can be read".into(), text, Tone::Bad, Some(partition(*first)));
    }
}
