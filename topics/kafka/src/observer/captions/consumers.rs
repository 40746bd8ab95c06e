//! What consumers do.

use crate::group::types::Error;
use crate::model::Assignor;
use crate::names::{MAX_NAMED, SECOND_GROUP};
use crate::observer::Observation;
use crate::settings::Commit;
use crate::subjects::consumer;
use crate::system::consumer::Exception;
use crate::system::coordinator::{GroupState, GroupStatus};
use crate::types::{ConsumerId, PartitionId};
use crate::wording::{length, secs};
use explainer::Tone;
use explainer::words::count;
use sim::Micros;

const NEW_GROUP: GroupStatus = GroupStatus { state: GroupState::PreparingRebalance, epoch: 0 };

impl Observation<'_> {
    fn holding_of(&self, who: ConsumerId) -> Vec<PartitionId> {
        self.system
            .cluster
            .partitions_by_topic()
            .filter(|partition| self.system.owners.holder(*partition).owner() == Some(who))
            .collect()
    }

    pub(in crate::observer) fn has_no_commit(&self, partition: PartitionId) -> bool {
        self.system.coordinator.offsets.of(partition).committed.is_none()
    }

    pub(in crate::observer) fn caption_start(&mut self, who: ConsumerId) {
        if self.at == 0 && !self.is_group_small() {
            return;
        }
        let known = self.system.consumer(who).and_then(|it| it.instance.clone());
        let text = match known {
            Some(instance) => {
                format!("The group knows this static member by its group.instance.id, {instance}.")
            }
            None if self.system.coordinator.group.status() == NEW_GROUP => {
                "It joins the new group, which waits for more members before it begins.".to_string()
            }
            None => {
                "It looks for the group’s coordinator, and will ask to join the group.".to_string()
            }
        };
        self.add_event(format!("C{} starts", who.number()), text, Tone::Plain, Some(consumer(who)));
    }

    pub fn caption_crash(&mut self, who: ConsumerId) {
        let partitions = self.holding_of(who);
        let session = self.system.settings.session_timeout.0;
        let eager = self.system.settings.is_eager();
        let text = if partitions.is_empty() && eager {
            format!(
                "It read no partition, so nothing stops until its session ends, {session} s after \
                 its last heartbeat. Then the whole group stops for a rebalance."
            )
        } else if partitions.is_empty() {
            "It read no partition, so nothing stops.".to_string()
        } else {
            format!(
                "Nobody reads {} now. The coordinator does not know that yet: it waits {session} \
                 s for a heartbeat from C{}.",
                self.naming().partitions_named(&partitions),
                who.number()
            )
        };
        self.add_event(format!("C{} crashes", who.number()), text, Tone::Bad, Some(consumer(who)));
    }

    pub fn caption_hang(&mut self, who: ConsumerId, until: Micros) {
        let partitions = self.holding_of(who);
        let stops = match partitions.is_empty() {
            true => "It read no partition".into(),
            false => {
                format!("Meanwhile, nobody reads {}", self.naming().partitions_named(&partitions))
            }
        };
        let text = format!(
            "None of its threads runs until {}, so it sends no heartbeats. {stops}.",
            secs(until)
        );
        self.add_event(format!("C{} hangs", who.number()), text, Tone::Warn, Some(consumer(who)));
    }

    pub(in crate::observer) fn caption_wake(&mut self, who: ConsumerId) {
        let fine = self.system.consumer(who).is_some_and(|it| {
            self.system.owners.is_still_member(it, &self.system.coordinator.group)
        });
        let text = if fine {
            "It is still a member of the group, and goes on reading where it stopped."
        } else {
            "It does not know yet that the group has removed it and given its partitions to others."
        };
        let tone = if fine { Tone::Plain } else { Tone::Warn };
        self.add_event(
            format!("C{} wakes up", who.number()),
            text.into(),
            tone,
            Some(consumer(who)),
        );
    }

    /// Reports that a closing consumer is running `onPartitionsRevoked`, which can delay its exit.
    pub(in crate::observer) fn caption_closing(
        &mut self,
        who: ConsumerId,
        partitions: &[PartitionId],
    ) {
        let text = format!(
            "It calls onPartitionsRevoked first, which takes {}. Until it has left the group, \
             nobody else gets {}.",
            length(self.system.settings.revoke_time.micros()),
            self.naming().partitions_named(partitions)
        );
        self.add_event(
            format!("C{} begins to close", who.number()),
            text,
            Tone::Warn,
            Some(consumer(who)),
        );
    }

    pub(in crate::observer) fn caption_closed(&mut self, who: ConsumerId) {
        let it = &self.system.consumers[who.index()];
        let text = match (it.instance.is_some(), it.epoch < 0) {
            (true, _) if self.system.settings.uses_kip_848() => {
                "Its last heartbeat, with epoch −2, says that it will be back: its partitions wait \
                 for it until its session ends."
            }
            (true, _) => {
                "As a static member, it does not leave the group: its partitions wait for it until \
                 its session ends."
            }
            (_, true) => {
                "It is not in the group any more, so it cannot commit the records that it has \
                 processed."
            }
            _ => {
                "It commits its offsets and leaves the group, so nobody has to wait for its \
                 session to end."
            }
        };
        self.add_event(
            format!("C{} closes", who.number()),
            text.into(),
            Tone::Plain,
            Some(consumer(who)),
        );
    }

    pub(in crate::observer) fn caption_poll_timeout(&mut self, who: ConsumerId) {
        let poll = self.system.settings.max_poll_interval.0;
        let fixed = self.system.consumer(who).is_some_and(|it| it.instance.is_some());
        let (head, what) = match (fixed, self.system.settings.uses_kip_848()) {
            (false, _) => ("has to leave", "so its heartbeat thread leaves the group"),
            (true, false) => (
                "sends no more heartbeats",
                "so its heartbeats end. A static member sends no LeaveGroup: its partitions wait \
                 until its session ends",
            ),
            (true, true) => (
                "leaves for a while",
                "so its last heartbeat, with epoch −2, says that it will be back. Its partitions \
                 wait until its session ends",
            ),
        };
        let cause =
            if self.system.consumer(who).is_some_and(|it| it.process.batch_polled > it.last_poll) {
                "Only every second poll has restarted its timer, and two batches took over"
            } else {
                "It has not polled for"
            };
        let text =
            format!("{cause} {poll} s (max.poll.interval): the poll timeout has expired, {what}.");
        self.add_event(format!("C{} {head}", who.number()), text, Tone::Bad, Some(consumer(who)));
    }

    pub(in crate::observer) fn caption_rebalance_notice(&mut self, who: ConsumerId) {
        if !self.is_group_small() {
            return;
        }
        let busy = self.system.settings.processes_in_poll_loop()
            && self.system.consumer(who).is_some_and(|it| it.busy.is_some());
        let eager = !self.system.settings.is_cooperative();
        let text = match (busy, eager) {
            (true, _) => {
                "Its heartbeat is answered with REBALANCE_IN_PROGRESS. It finishes its batch, then \
                 it joins again."
            }
            (false, true) => {
                "Its heartbeat is answered with REBALANCE_IN_PROGRESS. It gives up its partitions \
                 and joins again."
            }
            (false, false) => {
                "Its heartbeat is answered with REBALANCE_IN_PROGRESS. It joins again, and reads \
                 on meanwhile."
            }
        };
        self.add_event(
            format!("C{} learns of the rebalance", who.number()),
            text.into(),
            Tone::Plain,
            Some(consumer(who)),
        );
    }

    pub(in crate::observer) fn caption_revoked(
        &mut self,
        who: ConsumerId,
        partitions: &[PartitionId],
    ) {
        if !self.is_group_small() {
            return;
        }
        let others = |id: &PartitionId| {
            self.system.owners.holder(*id).reader().is_some_and(|reader| reader != who)
        };
        let (taken, free): (Vec<PartitionId>, Vec<PartitionId>) =
            partitions.iter().partition(|id| others(id));
        let mut text = Vec::new();
        if !free.is_empty() {
            let them = if free.len() == 1 { "it" } else { "them" };
            text.push(format!(
                "Nobody reads {} until the group has assigned {them} again.",
                self.naming().partitions_named(&free)
            ));
        }
        if !taken.is_empty() {
            let partitions = self.naming().partitions_named(&taken);
            let number = who.number();
            text.push(format!(
                "Other members read {partitions} already, since the group had removed C{number}."
            ));
        }
        let text = text.join(" ");
        let head = format!("C{} gives up {}", who.number(), count(partitions.len(), "partition"));
        self.add_event(head, text, Tone::Warn, Some(consumer(who)));
    }

    pub(in crate::observer) fn caption_reading(
        &mut self,
        who: ConsumerId,
        begun: &[(PartitionId, u64)],
    ) {
        if begun.is_empty() || !self.is_group_small() {
            return;
        }
        let list: Vec<String> = begun
            .iter()
            .take(MAX_NAMED)
            .map(|(partition, from)| {
                format!("{} from {from}", self.naming().partition_name(*partition))
            })
            .collect();
        let more = if begun.len() > MAX_NAMED {
            format!(" and {} more", begun.len() - MAX_NAMED)
        } else {
            String::new()
        };
        let list = list.join(", ");
        let text =
            match begun.iter().filter(|(partition, _)| self.has_no_commit(*partition)).count() {
                0 => format!("It begins at the committed offsets: {list}{more}."),
                new => format!(
                    "It has no committed offset for {}. {} It reads {list}{more}.",
                    count(new, "partition"),
                    self.system.settings.reset.effect()
                ),
            };
        let head = format!("C{} starts reading {}", who.number(), count(begun.len(), "partition"));
        self.add_event(head, text, Tone::Plain, Some(consumer(who)));
    }

    pub(in crate::observer) fn caption_assignment(
        &mut self,
        who: ConsumerId,
        generation: i32,
        members: usize,
        least: usize,
        most: usize,
    ) {
        let word = Assignor::from(self.system.settings.assignor).word();
        let each = if least == most { format!("{most}") } else { format!("{least} to {most}") };
        let text = format!(
            "All members have joined. C{}, the group’s leader, runs the {word} assignor for {}: \
             {each} partitions each.",
            who.number(),
            count(members, "member")
        );
        self.add_event(format!("Generation {generation}"), text, Tone::Plain, Some(consumer(who)));
    }

    pub(in crate::observer) fn caption_membership_error(&mut self, who: ConsumerId, error: Error) {
        let text = match error {
            Error::UnknownMemberId => {
                "The group has removed this member. It gives up its partitions and joins again."
            }
            Error::IllegalGeneration => {
                "The group has rebalanced without this member, so it joins again."
            }
            Error::FencedMemberEpoch => {
                "Its epoch is out of date. It gives up all its partitions and joins again."
            }
            _ => "The group has a newer epoch than this member.",
        };
        self.add_event(
            format!("C{}: {}", who.number(), error.name()),
            text.into(),
            Tone::Warn,
            Some(consumer(who)),
        );
    }

    pub(in crate::observer) fn caption_fenced(&mut self, who: ConsumerId, error: Error) {
        let (head, text) = match error {
            Error::UnreleasedInstanceId => (
                "may not join: UNRELEASED_INSTANCE_ID",
                "The group still has a member with its group.instance.id, until that member’s \
                 session ends. The consumer stops with an error.",
            ),
            _ => (
                "is fenced",
                "Another process has joined with the same group.instance.id. The consumer stops \
                 with an error.",
            ),
        };
        self.add_event(
            format!("C{} {head}", who.number()),
            text.into(),
            Tone::Bad,
            Some(consumer(who)),
        );
    }

    pub(in crate::observer) fn caption_commit_refused(&mut self, who: ConsumerId, error: Error) {
        let text = "The committed offsets stay where they were, and a partition’s next consumer \
                    begins there.";
        let head = format!("C{}’s commit is refused: {}", who.number(), error.name());
        self.add_event(head, text.into(), Tone::Warn, Some(consumer(who)));
    }

    pub(in crate::observer) fn caption_exception(&mut self, who: ConsumerId, exception: Exception) {
        let cause = match exception {
            Exception::RebalanceInProgress => "It cannot commit until it has joined again.",
            Exception::InvalidProducerEpoch => {
                "Its transaction has outlasted transaction.timeout.ms."
            }
            _ => "Its membership is out of date, so it cannot commit.",
        };
        let effect = match self.system.settings.commit {
            Commit::BeforeBatch if self.system.settings.processes_in_poll_loop() => {
                "It leaves the batch unprocessed for now."
            }
            Commit::Transaction => {
                "The batch’s results are aborted, so the work must be done again."
            }
            _ => "The batch stays uncommitted, and may be processed again.",
        };
        let head = format!("C{}: {}", who.number(), exception.name());
        self.add_event(head, format!("{cause} {effect}"), Tone::Warn, Some(consumer(who)));
    }

    pub(in crate::observer) fn caption_second_group(&mut self, added: &[PartitionId]) {
        let name = self.naming().group_title(SECOND_GROUP);
        let head = if self.system.second_group.bookmarks.len() == added.len() {
            format!("{name} starts, as a second group")
        } else {
            format!("{name} finds {}", count(added.len(), "new partition"))
        };
        let reset = self.system.settings.second_reset;
        let partitions = || added.iter().map(|partition| self.system.cluster.partition(*partition));
        let older: u64 = partitions()
            .map(|partition| partition.high_watermark.saturating_sub(partition.base))
            .sum();
        let skips = partitions().any(|partition| partition.reset_offset(reset) > partition.base);
        let (does, tone) = if skips { ("skips", Tone::Warn) } else { ("reads", Tone::Plain) };
        let text = format!(
            "It has no committed offsets there. {} It {does} {}.",
            reset.effect(),
            count(older, "older record")
        );
        self.add_event(head, text, tone, None);
    }
}
