//! What the reader can set and do.

use crate::model::persistence::Saving;
use explainer::{Assignment, Kind, Millis, Percent, RealDefaults, SettingRules};
use serde::{Deserialize, Serialize};

pub const MAX_JOB_MS: i64 = 2_000;

explainer::choice! {
    pub enum Show {
        Board = ("board", "A leaderboard"),
        Keys = ("keys", "Keys and values"),
        Sets = ("sets", "Who is online"),
        Thread = ("thread", "The thread"),
        Pipeline = ("pipeline", "Pipelining"),
        Crash = ("crash", "A crash"),
        Snapshot = ("snapshot", "Copy-on-write"),
        Memory = ("memory", "Listpacks"),
        Table = ("table", "The hash table"),
        Expiry = ("expiry", "Expiry"),
        Eviction = ("eviction", "Eviction"),
        Lock = ("lock", "A lock"),
    }
}

explainer::choice! {
    pub enum SlowJob {
        Absent = ("none", "None"),
        Keys = ("keys", "KEYS"),
        Scan = ("scan", "SCAN"),
        Other = ("other", "Any slow command"),
    }
}

explainer::settings! {
    pub struct Settings {
        /// Which part of Redis is drawn.
        #[setting("show", "Picture")]
        show: Show = Show::Board,
        /// How many members the sorted set “board” has at the start.
        #[setting("players", "Players", Kind::log(4, 1_000))]
        players: u32 = 14,
        /// Whether a small leaderboard is a skip list, as it is in Redis if it once had more than
        /// 128 members.
        #[setting("levels", "Skip list even when small")]
        has_levels: bool = true,
        /// Up to how many members a sorted set stays packed: zset-max-listpack-entries.
        #[setting("packed", "Most members in a listpack", Kind::linear(0, 256))]
        most_packed: usize = 128,
        /// A long job among the quick requests. KEYS does it in one call, and SCAN in many.
        #[setting("job", "Slow command")]
        job: SlowJob = SlowJob::Absent,
        /// How much of the thread’s time the slow command needs in all, in ms.
        #[setting("slow", "Time for the slow command", Kind::log(1, MAX_JOB_MS))]
        job_time: Millis = 100,
        /// How long the thread needs for a quick request, in millionths of a second.
        #[setting("cost", "Time per request", Kind::log(1, 100).with_unit("µs"))]
        request_time: u32 = 5,
        /// How many commands the client sends before it waits for their replies.
        #[setting("batch", "Commands per round trip", Kind::linear(1, 12))]
        batch: u32 = 1,
        /// What Redis writes to the disk.
        #[setting("save", "Persistence")]
        saving: Saving = Saving::Snapshots,
        /// How many writes change random pages while a snapshot is saved.
        #[setting("writes", "Writes during the snapshot", Kind::linear(0, 60))]
        writes: u32 = 3,
        /// Whether each command moves one bucket to the larger table, as in Redis, or one command
        /// moves all.
        #[setting("gradual", "Move a bucket at a time")]
        is_gradual: bool = true,
        /// The share of the keys whose time is up.
        #[setting("due", "Expired keys", Kind::linear(0, 100))]
        due: Percent = 50,
        /// Whether a full memory drops a key (allkeys-lru), or refuses the write (noeviction).
        #[setting("evict", "Evict when full")]
        evicts: bool = true,
        /// How many keys an eviction looks at: maxmemory-samples.
        #[setting("samples", "Keys in a sample", Kind::linear(1, 30))]
        samples: usize = 5,
        /// How many independent servers hold the lock. A client needs more than half of them.
        #[setting("servers", "Lock servers", Kind::linear(1, 5))]
        servers: usize = 1,
        /// Whether a client deletes the lock’s key only if it holds the client’s own value.
        #[setting("owner", "Check the owner on release")]
        checks_owner: bool = true,
    }
}

impl SettingRules for Settings {
    fn versus() -> Vec<Assignment> {
        vec![
            Setting::HasLevels.to(false),
            Setting::MostPacked.to(256),
            Setting::Job.to(SlowJob::Scan),
            Setting::Batch.to(12),
            Setting::Saving.to(Saving::Always),
            Setting::Writes.to(30),
            Setting::IsGradual.to(false),
            Setting::Due.to(5),
            Setting::Samples.to(10),
            Setting::ChecksOwner.to(false),
        ]
    }

    fn matters(&self, setting: Setting) -> bool {
        match setting {
            Setting::Players => matches!(self.show, Show::Board | Show::Memory),
            Setting::HasLevels => self.show == Show::Board,
            Setting::MostPacked => self.show == Show::Memory,
            Setting::Job => self.show == Show::Thread,
            Setting::JobTime => self.show == Show::Thread && self.job != SlowJob::Absent,
            Setting::RequestTime => matches!(self.show, Show::Thread | Show::Pipeline),
            Setting::Batch => self.show == Show::Pipeline,
            Setting::Saving => self.show == Show::Crash,
            Setting::Writes => self.show == Show::Snapshot,
            Setting::IsGradual => self.show == Show::Table,
            Setting::Due => self.show == Show::Expiry,
            Setting::Evicts => self.show == Show::Eviction,
            Setting::Samples => self.show == Show::Eviction && self.evicts,
            Setting::Servers | Setting::ChecksOwner => self.show == Show::Lock,
            _ => true,
        }
    }

    fn has_use_for(&self, name: &str) -> bool {
        use Show::*;
        match name {
            "run" => matches!(self.show, Board | Keys | Sets | Memory | Table | Expiry),
            "names" => self.show == Board,
            "seed" => matches!(self.show, Board | Memory | Snapshot | Expiry | Eviction),
            _ => true,
        }
    }

    fn real_defaults(&self) -> RealDefaults {
        // A full Redis refuses writes, and a small sorted set is packed.
        RealDefaults::new("", vec![Setting::Evicts.to(false), Setting::HasLevels.to(false)])
    }
}

/// Clients, servers and pages are counted from 1.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Sends a command, as typed in redis-cli.
    Run(String),
    /// Adds a player or a key.
    Add,
    /// Lets this many seconds pass on the server.
    Wait(u32),
    /// Samples keys for expiry, until a sample has few expired ones.
    Sweep,
    /// Changes a page during a snapshot.
    Write(u32),
    PowerCut,
    /// Crashes Redis, but not its machine.
    Kill,
    Lock(u32),
    Release(u32),
    /// Restarts a lock server without its data.
    Restart(u32),
    /// Begins the picture anew.
    Reset,
}

impl explainer::LinkAction for Action {}
