//! The settings and actions of the gossip explainer.

use explainer::{Assignment, Kind, Seconds, SettingRules, grouped};

explainer::choice! {
    /// A method of failure detection.
    pub enum Method {
        Swim = ("swim", "SWIM: probes and gossip"),
        Counters = ("counters", "Heartbeat counters by gossip"),
        Monitor = ("monitor", "A central monitor"),
        AllToAll = ("all-to-all", "All-to-all heartbeats"),
    }
}

cluster::settings! {
    pub struct Settings {
        /// How many nodes the cluster has at the start. Each sends one round of messages per
        /// second.
        #[setting("nodes", "Nodes", Kind::log(5, 1_000))]
        nodes: usize = 20,
        /// How each node finds out which other nodes are alive and which have failed.
        #[setting("method", "Failure detection")]
        method: Method = Method::Swim,
        /// If a node does not answer a ping within 0.3 s, the sender asks this many other nodes to
        /// ping that node. A node that refutes a suspicion tells the same number of nodes at once,
        /// or 3 if this is 0.
        #[setting("indirect", "Indirect probes", Kind::linear(0, 5))]
        indirect_probes: usize = 3,
        /// How many seconds a node that missed a ping has to show that it is alive. At 0, it is
        /// declared dead at once.
        #[setting("suspicion", "Suspicion timeout", Kind::linear(0, 20))]
        suspicion_time: Seconds = 3,
        /// Every second, each node sends its table of heartbeat counters to this many random nodes.
        #[setting("partners", "Fan-out", Kind::linear(1, 3))]
        partners: usize = 3,
        /// A node is considered dead after this many seconds without a new heartbeat from it.
        #[setting("timeout", "Heartbeat timeout", Kind::linear(2, 30))]
        heartbeat_timeout: Seconds = 8,
        /// How many seconds a node waits between attempts to contact nodes it considers dead. This
        /// reunites the cluster after a partition. 0 turns it off.
        #[setting("rejoin", "Reconnect interval for dead nodes", Kind::linear(0, 30))]
        reconnect_interval: Seconds = 0,
        /// Each node attaches a rumour or membership update to this many outgoing messages, then
        /// stops spreading it.
        #[setting("sends", "Retransmissions of each update", Kind::linear(1, 30))]
        retransmissions: u64 = 12,
        /// How many seconds nodes keep a dead node’s last heartbeat counter, so that outdated
        /// gossip cannot add it back as a member.
        #[setting("remember", "Dead nodes are remembered for", Kind::linear(0, 200))]
        remember_dead_for: Seconds = 200,
        /// How many seconds the nodes have to update their membership lists after a node crashes or
        /// joins, or the network heals. A list that is still wrong then fails a check.
        #[setting("deadline", "Time allowed to converge", Kind::linear(1, 40))]
        deadline: Seconds = 15,
    }
    delay(80)
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Retransmissions,
        Setting::RememberDeadFor,
        Setting::Deadline,
        Setting::MeanDelay,
        Setting::DelayDistribution,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::Method.to(Method::Counters)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::IndirectProbes | Setting::SuspicionTime | Setting::Retransmissions => {
                self.method == Method::Swim
            }
            Setting::Partners | Setting::RememberDeadFor => self.method == Method::Counters,
            Setting::ReconnectInterval => matches!(self.method, Method::Swim | Method::Counters),
            Setting::HeartbeatTimeout => self.method != Method::Swim,
            _ => true,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let most = self.most_nodes();
        if self.nodes <= most {
            return Vec::new();
        }
        let all = grouped((self.nodes * (self.nodes - 1)) as i64);
        vec![(
            Setting::Nodes,
            format!(
                "Only {most} nodes are simulated: all of them would send {all} heartbeats a \
                 second."
            ),
        )]
    }
}

impl Settings {
    /// The maximum cluster size. It is lower for all-to-all heartbeats, where 1,000 nodes would
    /// send a million messages per simulated second.
    pub fn most_nodes(&self) -> usize {
        if self.method == Method::AllToAll { 40 } else { 1_000 }
    }

    /// The number of nodes at the start of a run.
    pub fn founders(&self) -> usize {
        self.nodes.min(self.most_nodes())
    }
}

cluster::actions! {
    pub enum Action {
        /// Starts a rumour at the given node.
        Rumour(u32),
        /// Adds a node, which joins by contacting the first running node.
        Join,
        /// `(entry node, owner)`: sends the entry node a request for a key that the owner stores.
        Request(u32, u32),
    }
}
