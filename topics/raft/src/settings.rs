//! The settings and actions of the Raft explainer, which the user chooses and links spell out.
//!
//! In `choice!`, each variant has its spelling in links and its label on the page. In `settings!`,
//! the doc comments are the help texts that the page shows. The `cluster` macros add the settings
//! of the network, where `delay(10)` is the default delay in ms, and the faults as actions.

use explainer::{Assignment, Kind, Millis, SettingRules};

explainer::choice! {
    /// How a leader makes sure that it still leads before it answers a read.
    pub enum ReadMode {
        Majority = ("majority", "By read index: a majority confirms"),
        Log = ("log", "Through the log"),
        AtOnce = ("at-once", "At once, without a check"),
        Lease = ("lease", "At once, while the leader has a lease"),
    }
}

explainer::choice! {
    /// What the servers do with a value that a client has sent twice.
    pub enum Duplicates {
        Ignored = ("ignored", "Ignored: each value has a number"),
        Applied = ("applied", "Applied again"),
    }
}

explainer::choice! {
    /// Which entries a leader commits once a majority has stored them.
    pub enum CommitRule {
        OwnTerm = ("own-term", "Entries of its own term (Raft)"),
        AnyTerm = ("any-term", "Entries of any term"),
    }
}

cluster::settings! {
    pub struct Settings {
        /// How many servers keep a copy of the log. Electing a leader or committing an entry takes
        /// more than half of them.
        #[setting("servers", "Servers", Kind::linear(1, 9))]
        servers: usize = 3,
        /// How long a server waits to hear from a leader before it starts an election, in ms. Each
        /// wait is random, from this value to twice this value.
        #[setting("timeout", "Election timeout", Kind::log(20, 2_000))]
        election_timeout: Millis = 150,
        /// How often the leader sends a heartbeat to each follower to show that it is alive, in ms.
        #[setting("heartbeat", "Heartbeat interval", Kind::log(10, 1_000))]
        heartbeat_interval: Millis = 50,
        /// Before a server starts an election, it asks whether it could win. This keeps a server
        /// that was cut off from forcing the leader to step down.
        #[setting("pre-vote", "Pre-vote")]
        pre_vote: bool = false,
        /// A leader steps down if it cannot reach a majority. Servers that still hear from their
        /// leader ignore requests for votes.
        #[setting("check-quorum", "Check quorum")]
        check_quorum: bool = false,
        /// How a leader makes sure that it still leads before it answers a read. With a lease, it
        /// relies on a period in which no other leader can be elected. Choosing a lease also turns
        /// on “Check quorum”.
        #[setting("reads", "Reads are answered")]
        read_mode: ReadMode = ReadMode::Majority,
        /// How long a client waits for the answer to a write before it sends the value again, in
        /// ms. 0: it never does.
        #[setting("retry", "Clients retry after", Kind::linear(0, 2_000))]
        retry_after: Millis = 0,
        /// Whether the servers ignore a write that a client has sent twice (deduplication), or
        /// apply it again.
        #[setting("once", "Duplicate writes")]
        duplicates: Duplicates = Duplicates::Ignored,
        /// Which log entries a leader commits once a majority has stored them. “Entries of any
        /// term” is unsafe: committed entries can be lost.
        #[setting("commit", "A leader commits")]
        commit_rule: CommitRule = CommitRule::OwnTerm,
        /// After this many committed entries, a server saves a snapshot of its state and drops the
        /// entries from its log. 0: no snapshots.
        #[setting("snapshot", "Entries between snapshots", Kind::linear(0, 20))]
        snapshot_every: u32 = 0,
        /// How many regions the servers are spread over. A whole region can fail at once, and
        /// messages between regions take longer.
        #[setting("regions", "Regions", Kind::linear(1, 3))]
        regions: usize = 1,
        /// How much longer a message takes between two regions than within one, in ms.
        #[setting("region-delay", "Extra delay between regions", Kind::linear(0, 150))]
        region_delay: Millis = 30,
        /// Fencing: each new lock holder gets a higher token. The storage that the lock protects
        /// rejects a write if it has already seen a higher token.
        #[setting("fencing", "Storage checks lock tokens")]
        fencing: bool = false,
    }
    delay(10)
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::HeartbeatInterval,
        Setting::CheckQuorum,
        Setting::ReadMode,
        Setting::RetryAfter,
        Setting::Duplicates,
        Setting::CommitRule,
        Setting::SnapshotEvery,
        Setting::Regions,
        Setting::RegionDelay,
        Setting::Fencing,
        Setting::DelayDistribution,
        Setting::Loss,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::PreVote.to(true)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Duplicates => !self.retry_after.is_zero(),
            Setting::RegionDelay => self.regions > 1,
            Setting::CheckQuorum => self.read_mode != ReadMode::Lease,
            _ => true,
        }
    }
}

cluster::actions! {
    pub enum Action {
        /// A client sends a write to the leader.
        Write,
        /// A client sends a write to the given server.
        WriteTo(u32),
        /// A client reads from the leader.
        Read,
        ReadFrom(u32),
        /// Like `Write`, but the client may find that no server leads.
        TryWrite,
        /// Like `Read`, but the client may find that no server leads.
        TryRead,
        /// A server's election timer fires at once.
        Elect(u32),
        /// The leader transfers leadership to the given server.
        HandOver(u32),
        /// The leader adds the given server to the cluster.
        Add(u32),
        Remove(u32),
        /// All servers of a region crash.
        Outage(u32),
        /// A client asks for the lock.
        Lock(u32),
        /// `Stall(client, ms)` pauses a client, so that it does not renew its session.
        Stall(u32, u32),
        /// A client that believes that it holds the lock writes to the storage that the lock
        /// protects.
        Store(u32),
    }
}
