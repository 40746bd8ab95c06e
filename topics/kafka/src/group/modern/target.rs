//! Computes the *target assignment* of a KIP-848 group: the partitions that each member should end
//! up with.
//!
//! This happens while a heartbeat is handled, before its sender's changes are stored. So the
//! functions take the updated `sender` apart from the stored members. `sender_index` is the index
//! of its stored version, or `None` if it is new.

use super::Modern;
use super::member::Member;
use crate::group::ids;
use crate::model::java::DEFAULT_CAPACITY;
use crate::model::{self, Assignor};
use sim::Micros;
use std::rc::Rc;

impl Modern {
    /// Whether the assignment interval has passed since the last target assignment. Members that
    /// join within the interval are assigned together.
    pub(super) fn may_assign(&self, now: Micros) -> bool {
        self.assigned_at.is_none_or(|last| now >= last + self.config.assignment_interval)
    }

    /// Runs the assignor, and sets the targets of all members.
    pub(super) fn compute_targets(
        &mut self,
        now: Micros,
        sender: &mut Member,
        sender_index: Option<usize>,
    ) {
        let members = self.members_in_assignor_order(sender, sender_index);
        let inputs: Vec<_> = members.iter().map(|(_, member)| assignor_input(member)).collect();
        let indices: Vec<Option<usize>> = members.iter().map(|&(index, _)| index).collect();
        let assignor = self.preferred_assignor(sender, sender_index);
        let targets = model::assign(assignor, &self.topics, &inputs);

        for (index, mut target) in indices.into_iter().zip(targets) {
            target.sort_unstable();
            if index == sender_index {
                sender.target = target.into();
            } else if let Some(stored) = index.and_then(|index| self.members.get_mut(index))
                && *stored.target != *target
            {
                Rc::make_mut(stored).target = target.into();
            }
        }
        self.assignment_epoch = self.epoch;
        self.assigned_at = Some(now);
    }

    /// The members in the order in which Kafka's assignor gets them, each with its index in
    /// `self.members`.
    fn members_in_assignor_order<'a>(
        &'a self,
        sender: &'a Member,
        sender_index: Option<usize>,
    ) -> Vec<(Option<usize>, &'a Member)> {
        // Kafka copies the members from one hash map to another before it calls the assignor. A new
        // member is the last one to be copied.
        let stored_ids = self.members.iter().map(|member| &member.id);
        let mut copied: Vec<(Option<usize>, &Member)> = Vec::with_capacity(self.members.len() + 1);
        for index in ids::timeline_map_order(stored_ids, self.hash_buckets) {
            let index = index as usize;
            if Some(index) == sender_index {
                copied.push((sender_index, sender));
            } else if let Some(stored) = self.members.get(index) {
                copied.push((Some(index), stored));
            }
        }
        if sender_index.is_none() {
            copied.push((None, sender));
        }

        let copied_ids = copied.iter().map(|(_, member)| &member.id);
        let order = ids::hash_map_order(copied_ids, DEFAULT_CAPACITY);
        order.into_iter().filter_map(|position| copied.get(position as usize).copied()).collect()
    }

    /// The assignor that most members request, or the broker's default if none does. Ties follow
    /// Kafka's hash map order, in which a newly requested assignor comes last.
    fn preferred_assignor(&self, sender: &Member, sender_index: Option<usize>) -> Assignor {
        let mut votes: Vec<(Assignor, usize)> = Vec::new();
        for assignor in [Assignor::Uniform, Assignor::ServerRange] {
            let others = self.members_except(sender_index);
            let count = others.filter(|member| member.assignor == Some(assignor)).count();
            if count > 0 {
                votes.push((assignor, count));
            }
        }
        if let Some(requested) = sender.assignor {
            match votes.iter_mut().find(|(assignor, _)| *assignor == requested) {
                Some((_, count)) => *count += 1,
                None => votes.push((requested, 1)),
            }
        }

        let most_votes = votes.iter().map(|&(_, count)| count).max();
        match votes.iter().find(|&&(_, count)| Some(count) == most_votes) {
            Some(&(winner, _)) => winner,
            None => self.config.consumer_assignors.first().copied().unwrap_or(Assignor::Uniform),
        }
    }
}

/// A server-side assignor starts from the previous target, and ignores generations.
fn assignor_input(member: &Member) -> model::Member {
    model::Member {
        id: member.id.to_string(),
        instance: member.instance.as_ref().map(|instance| instance.to_string()),
        topics: member.subscribed.to_vec(),
        owned: member.target.to_vec(),
        generation: -1,
    }
}
