//! Warnings about settings that work against each other, or that a real client or broker would
//! refuse. Each comes with the setting beside which the page shows it.

use super::{Setting, Settings, SideBySide};
use crate::group::types::Config;
use crate::system::MAX_PARTITIONS;
use explainer::Seconds;
use explainer::words::{count, number};
use sim::SECOND;

/// Kafka's defaults for `group.min.session.timeout.ms` and `group.max.session.timeout.ms`, in
/// seconds.
const MIN_SESSION: u64 = 6;
const MAX_SESSION: u64 = 1_800;

impl Settings {
    /// Says if the topics get fewer partitions than the user has asked for.
    pub(super) fn exceeded_limits(&self) -> Vec<(Setting, String)> {
        let mut caveats = Vec::new();
        let per_topic = self.partitions_per_topic();
        if per_topic < self.partitions {
            let limit = number(MAX_PARTITIONS);
            let warning = format!(
                "The simulator has room for only {limit} partitions, which is no limit of Kafka. \
                 All results are for {per_topic} partitions in each topic."
            );
            caveats.push((Setting::Partitions, warning));
        }
        caveats
    }

    /// Warns if the partitions get fewer replicas than the user has asked for.
    pub(super) fn size_caveats(&self) -> Vec<(Setting, String)> {
        let mut caveats = Vec::new();
        if self.replication_factor > self.brokers {
            let replicas = count(self.brokers, "replica");
            let warning = format!(
                "Kafka refuses more replicas than brokers. Here, each partition gets {replicas}."
            );
            caveats.push((Setting::ReplicationFactor, warning));
        }
        caveats
    }

    /// Warns if static membership cannot spare the group its rebalances in a deploy.
    pub(super) fn deploy_caveats(&self) -> Vec<(Setting, String)> {
        let mut caveats = Vec::new();
        if self.surge && self.static_membership {
            let warning = "In a surge deploy, each new consumer has another group.instance.id. \
                           The old static member keeps its partitions until its session ends.";
            caveats.push((Setting::Surge, warning.into()));
        }

        let restarts_static_members = (self.static_membership && !self.surge)
            || matches!(self.side_by_side, SideBySide::Deploys | SideBySide::Lags);
        let Seconds(restart) = self.restart_time;
        let Seconds(session) = self.session_timeout;
        if restarts_static_members && restart >= session {
            let warning = format!(
                "A restart of {restart} s outlasts session.timeout ({session} s), so a static \
                 member loses its membership, and the group rebalances twice. A longer timeout \
                 avoids that, but each pause then lasts a whole restart."
            );
            caveats.push((Setting::RestartTime, warning));
        }
        caveats
    }

    /// Warns of timeouts that a real client or broker would refuse.
    pub fn timeout_caveats(&self) -> Vec<(Setting, String)> {
        let mut caveats = Vec::new();
        let Seconds(session) = self.session_timeout;

        // With KIP-848, the broker sets the session timeout and the heartbeat interval.
        if self.uses_kip_848() {
            let heartbeat = Config::default().consumer_heartbeat_interval / SECOND;
            if session <= heartbeat {
                let warning = format!(
                    "A broker refuses a session timeout of {session} s: with KIP-848, it must \
                     exceed the heartbeat interval of {heartbeat} s. By default, it allows only \
                     45 to 60 s."
                );
                caveats.push((Setting::SessionTimeout, warning));
            }
            return caveats;
        }

        let Seconds(heartbeat) = self.heartbeat_interval;
        if heartbeat >= session {
            let warning = format!(
                "Kafka’s client refuses a heartbeat.interval ({heartbeat} s) that is not below \
                 session.timeout ({session} s)."
            );
            caveats.push((Setting::HeartbeatInterval, warning));
        }
        if !(MIN_SESSION..=MAX_SESSION).contains(&session) {
            let max_minutes = MAX_SESSION / 60;
            let warning = format!(
                "A broker refuses a session.timeout of {session} s, unless its limits are \
                 changed: group.min.session.timeout.ms is {MIN_SESSION} s by default, and \
                 group.max.session.timeout.ms is {max_minutes} min."
            );
            caveats.push((Setting::SessionTimeout, warning));
        }
        caveats
    }
}
