//! The invariant that every partition is read again after the faults have ended.

use crate::group::types::Config;
use crate::reports::secs;
use crate::types::{Consumer, PartId, Partition};
use crate::world::World;
use sim::{Micros, SECOND};

pub const CHECK: &str = "recovers";
/// More than the messages and retries of two rounds take on the slowest network.
const MESSAGE_TIME: Micros = 15 * SECOND;

impl World {
    /// The partitions that nobody reads, although a running consumer subscribes to their topic.
    fn orphans(&self) -> impl Iterator<Item = (PartId, &Partition)> {
        let is_wanted = |topic| self.consumers.iter().any(|it| it.up() && it.topics.contains(&topic));
        let all = self.read_rows().filter_map(|id| Some((id, self.part(id)?)));
        all.filter(move |(_, part)| part.holder().reader().is_none() && is_wanted(part.tp.topic))
    }

    /// Whether the group still has to wait: for a coordinator, a timer, a busy consumer or a silent member's session.
    fn is_fault_pending(&self, at: Micros) -> bool {
        let holds_up = |it: &Consumer| it.inner.revoking || it.inner.late_since.is_some() || it.inner.lost_membership;
        self.coordinator.is_none()
            || at <= self.last_timer
            || self.rollout.is_under_way()
            || self.consumers.iter().any(|it| holds_up(it))
            || self.has_absent_member()
    }

    pub(super) fn watch_recovery(&mut self, at: Micros) {
        let oldest = self.orphans().filter_map(|(id, part)| Some((part.holds.last()?.from, id))).min();
        let Some((unread_since, id)) = oldest else { return };
        if self.is_fault_pending(at) {
            self.watch.last_fault = at;
        }
        let settings = self.settings();
        let heartbeat = settings.heartbeat_interval.micros().max(Config::default().consumer_heartbeat_interval);
        let allowed = 2 * (heartbeat + settings.initial_rebalance_delay.micros()) + MESSAGE_TIME;
        let since = unread_since.max(self.watch.last_fault).max(self.last_action);
        if at > since + allowed {
            let name = self.part_name(id);
            let why = || format!("nobody has read {name} for {}, although no fault is left", secs(at - since));
            self.watch.broken.add_with(CHECK, at, why);
        }
    }
}
