//! Reports a consumer's variables to the lesson “The algorithm”.

use super::Consumer;
use crate::system::cluster::Cluster;
use crate::types::Phase;
use sim::trace_state;

impl Consumer {
    /// `name` stands for the member id, which is too long to show.
    pub(crate) fn trace_state(&self, name: &str, cluster: &Cluster) {
        let id = if self.member.is_some() { name } else { "none" };
        trace_state!("id", "{id}, {}", self.epoch.to_string().replace('-', "−"));

        let owned: Vec<String> =
            self.owned(cluster).iter().map(|partition| partition.index.to_string()).collect();
        trace_state!(
            "owned",
            "{}",
            if owned.is_empty() { "none".into() } else { owned.join(", ") }
        );

        let yes_or_no = |is_set| if is_set { "yes" } else { "no" };
        let must_join = yes_or_no(self.process.must_join);
        trace_state!("flags", "{must_join}, {}", yes_or_no(self.process.lost_membership));

        let awaited = match (self.process.awaits_join, self.phase) {
            (false, _) => "none",
            (true, Phase::Syncing) => "Sync",
            (true, _) => "Join",
        };
        trace_state!("awaits", "{awaited}");

        let unread = match (&self.process.unread_join, &self.process.new_assignment) {
            (Some(_), _) => "welcome",
            (None, Some(_)) => "share",
            (None, None) => "none",
        };
        trace_state!("unread", "{unread}");
    }
}
