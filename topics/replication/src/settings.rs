//! The settings and actions of the replication explainer.

use crate::model::conflicts::Resolution;
use crate::model::{Commit, MOST_SERVERS};
use cluster::NodeId;
use explainer::{Assignment, Kind, Measure, Millis, SettingRules};
use sim::Micros;
use std::ops::Range;

pub const MOST_APPLY_DELAY_MS: i64 = 10_000;

explainer::choice! {
    /// How many servers accept writes.
    pub enum Leaders {
        One = ("one", "One, with followers"),
        Two = ("two", "Two"),
    }
}

explainer::choice! {
    /// The choices for the model's `Resolution`.
    pub enum ConflictResolution {
        LastWriterWins = ("lww", "Last write wins"),
        Merge = ("merge", "Merge"),
        Ask = ("ask", "Keep both, and ask"),
    }
}

explainer::choice! {
    /// The choices for the model's `Commit`.
    pub enum CommitMode {
        Off = ("off", "Nothing (off)"),
        Local = ("local", "The leader’s disk (local)"),
        RemoteWrite = ("remote-write", "Followers’ memory (remote_write)"),
        On = ("on", "Followers’ disks (on)"),
        RemoteApply = ("remote-apply", "Followers’ replay (remote_apply)"),
        AfterSync = ("after-sync", "Followers’ memory (AFTER_SYNC)"),
        AfterCommit = ("after-commit", "Followers’ memory (AFTER_COMMIT)"),
    }
}

explainer::choice! {
    /// The party that declares the leader dead and promotes a follower.
    pub enum FailoverDecider {
        Manual = ("manual", "You"),
        Watcher = ("watcher", "One failover manager"),
        Sentinels = ("sentinels", "Two of three managers"),
        Replicas = ("replicas", "A majority of the servers"),
    }
}

explainer::choice! {
    /// The server that a client sends its reads to.
    pub enum ReadSource {
        Leader = ("leader", "The leader"),
        EachFollower = ("followers", "Each follower in turn"),
        SameFollower = ("sticky", "Always the same follower"),
        CaughtUpFollower = ("caught-up", "A follower, if it has caught up"),
    }
}

explainer::choice! {
    /// The follower that becomes the leader in a failover.
    pub enum Promotion {
        MostAdvanced = ("advanced", "The most advanced"),
        Any = ("any", "Any"),
    }
}

cluster::settings! {
    pub struct Settings {
        /// How many servers accept writes. With two leaders, each accepts writes and copies them to
        /// the other afterwards.
        #[setting("leaders", "Leaders")]
        leaders: Leaders = Leaders::One,
        /// What two leaders do when their writes conflict. Writes conflict if each leader accepts
        /// one before it has received the other.
        #[setting("conflicts", "Conflict resolution")]
        conflict_resolution: ConflictResolution = ConflictResolution::LastWriterWins,
        /// How far a write must get before it is acknowledged. Lower-case names are PostgreSQL’s
        /// synchronous_commit levels; upper-case names are MySQL’s semi-synchronous modes. “local”
        /// is asynchronous replication. MySQL waits for followers’ disks only with sync_relay_log =
        /// 1; the default is 10,000.
        #[setting("commit", "A write waits for")]
        commit_mode: CommitMode = CommitMode::Local,
        /// How many followers must confirm a write before the leader acknowledges it. It does not
        /// matter which followers confirm. In PostgreSQL, this is the number after ANY in
        /// synchronous_standby_names. That setting is empty by default, which is 0 here: then even
        /// “on” waits for no follower.
        #[setting(
            "confirm",
            "Followers that must confirm",
            Kind::linear(0, MOST_SERVERS as i64 - 1)
        )]
        confirmations: usize = 1,
        /// How long a MySQL leader waits for followers to confirm a write before it switches to
        /// asynchronous replication, in ms (rpl_semi_sync_source_timeout).
        #[setting("fallback", "Semi-synchronous timeout", Kind::log(10, 10_000))]
        semi_sync_timeout: Millis = 10_000,
        /// Who declares the leader dead and promotes a follower. A failover manager is a node that
        /// monitors the leader. Redis Sentinel uses a majority of managers. PostgreSQL has none:
        /// that takes other software.
        #[setting("failover", "Failover is decided by")]
        failover_decider: FailoverDecider = FailoverDecider::Watcher,
        /// Which server answers reads. A follower has caught up if it has everything that the
        /// client has written or read. With the last option, a follower that has not caught up
        /// forwards the read to the leader.
        #[setting("reads", "Clients read from")]
        read_source: ReadSource = ReadSource::Leader,
        /// How many writes client 1 sends automatically each second, until an action changes the
        /// load.
        #[setting("rate", "Writes per second", Kind::linear(0, 100).measuring(Measure::PerSecond))]
        writes_per_second: u64 = 0,
        /// How many servers have the data: the leader and its followers.
        #[setting("servers", "Servers", Kind::linear(2, MOST_SERVERS as i64))]
        servers: usize = 3,
        /// How long the leader may be silent before it is considered dead, in ms. It sends a
        /// heartbeat every 50 ms.
        #[setting("timeout", "Failure timeout", Kind::log(80, 1_000))]
        failure_timeout: Millis = 200,
        /// Which reachable follower becomes the leader in a failover. The most advanced follower
        /// has the most up-to-date log.
        #[setting("promote", "Follower to promote")]
        promotion: Promotion = Promotion::MostAdvanced,
        /// Each failover starts a new epoch, a numbered term of leadership. With fencing, an old
        /// leader steps down when it learns of a newer epoch. PostgreSQL does not do this: other
        /// software has to stop the old leader.
        #[setting("fencing", "Fencing by epoch")]
        fencing: bool = true,
        /// How long a server takes to flush its log to disk, in ms. Only flushed writes survive a
        /// power failure.
        #[setting("disk", "Time to flush a disk", Kind::log(1, 100))]
        flush_time: Millis = 5,
        /// How long a follower takes to apply one write to its tables, in ms. Only then can clients
        /// read the write there.
        #[setting("replay", "Time to replay a write", Kind::log(1, 200))]
        replay_time: Millis = 10,
        /// How old a write must be before the last follower applies it, in ms. In PostgreSQL, this
        /// is recovery_min_apply_delay.
        #[setting(
            "apply-delay",
            "Last follower’s apply delay",
            Kind::linear(0, MOST_APPLY_DELAY_MS)
        )]
        apply_delay: Millis = 0,
    }
    delay(10)
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Servers,
        Setting::FailureTimeout,
        Setting::Promotion,
        Setting::Fencing,
        Setting::FlushTime,
        Setting::ReplayTime,
        Setting::ApplyDelay,
        Setting::MeanDelay,
        Setting::DelayDistribution,
        Setting::Loss,
    ];

    fn versus() -> Vec<Assignment> {
        vec![Setting::CommitMode.to(CommitMode::On)]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::ConflictResolution => self.leaders == Leaders::Two,
            Setting::Confirmations => self.chosen_commit().waits_for_followers(),
            Setting::SemiSyncTimeout => self.commit().can_fall_back(),
            Setting::FailureTimeout | Setting::Promotion => !self.failover_voters().is_empty(),
            Setting::CommitMode
            | Setting::FailoverDecider
            | Setting::ReadSource
            | Setting::Servers
            | Setting::Fencing
            | Setting::ReplayTime
            | Setting::ApplyDelay => self.leaders == Leaders::One,
            _ => true,
        }
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let mut caveats = Vec::new();
        if self.commit().waits_for_followers() && self.confirmations >= self.servers {
            caveats.push((
                Setting::Confirmations,
                "Writes wait for more followers than there are. Add servers.".into(),
            ));
        }
        if self.chosen_commit().waits_for_followers() && self.confirmations == 0 {
            caveats.push((
                Setting::Confirmations,
                "No follower has to confirm, so writes wait only for the leader’s disk.".into(),
            ));
        }
        caveats
    }
}

impl Settings {
    /// How two leaders settle their conflicts; `None` if there is one leader.
    pub fn resolution(&self) -> Option<Resolution> {
        match self.leaders {
            Leaders::One => None,
            Leaders::Two => Some(match self.conflict_resolution {
                ConflictResolution::LastWriterWins => Resolution::LastWriterWins,
                ConflictResolution::Merge => Resolution::Merge,
                ConflictResolution::Ask => Resolution::Ask,
            }),
        }
    }

    /// What a leader really waits for: only its own disk, if no follower has to confirm.
    pub fn commit(&self) -> Commit {
        match self.chosen_commit() {
            commit if commit.waits_for_followers() && self.confirmations == 0 => Commit::Local,
            commit => commit,
        }
    }

    /// What a leader waits for if some follower must confirm. Two leaders always replicate
    /// asynchronously.
    pub fn chosen_commit(&self) -> Commit {
        if self.leaders == Leaders::Two {
            return Commit::Local;
        }
        match self.commit_mode {
            CommitMode::Off => Commit::Off,
            CommitMode::Local => Commit::Local,
            CommitMode::RemoteWrite => Commit::RemoteWrite,
            CommitMode::On => Commit::On,
            CommitMode::RemoteApply => Commit::RemoteApply,
            CommitMode::AfterSync => Commit::AfterSync,
            CommitMode::AfterCommit => Commit::AfterCommit,
        }
    }

    /// The number of database servers. They have the lowest node ids, followed by the failover
    /// watchers.
    pub fn servers(&self) -> NodeId {
        match self.leaders {
            Leaders::One => self.servers as NodeId,
            Leaders::Two => 2,
        }
    }

    /// How old a write must be before this follower applies it.
    pub fn apply_delay_of(&self, id: NodeId) -> Micros {
        if self.leaders == Leaders::One && id + 1 == self.servers() {
            self.apply_delay.micros()
        } else {
            0
        }
    }

    /// The nodes that watch the leader and vote on a failover.
    pub fn failover_voters(&self) -> Range<NodeId> {
        let servers = self.servers();
        match (self.leaders, self.failover_decider) {
            (Leaders::Two, _) | (_, FailoverDecider::Manual) => 0..0,
            (_, FailoverDecider::Watcher) => servers..servers + 1,
            (_, FailoverDecider::Sentinels) => servers..servers + 3,
            (_, FailoverDecider::Replicas) => 0..servers,
        }
    }

    /// The number of servers and failover watchers together.
    pub fn nodes(&self) -> NodeId {
        self.servers().max(self.failover_voters().end)
    }
}

cluster::actions! {
    pub enum Action {
        /// The given client writes a new value.
        Write(u32),
        Read(u32),
        /// An operator promotes the given server to leader.
        Promote(u32),
        Demote(u32),
        /// `Lag(server, ms)` adds `ms` to the time that a follower takes to replay each write.
        Lag(u32, u32),
        /// From now on, client 1 sends this many writes each second.
        Load(u32),
        /// From now on, a write waits for this level of PostgreSQL's `synchronous_commit`.
        WaitFor(String),
        /// From now on, this many followers must confirm a write, as after a change of
        /// `synchronous_standby_names`.
        Confirm(u32),
        /// A follower still receives the log but applies nothing, as after `pg_wal_replay_pause()`.
        PauseReplay(u32),
        ResumeReplay(u32),
    }
}
