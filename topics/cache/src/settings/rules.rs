//! Which settings matter, which combinations need a warning, and which values a production system
//! has.

use super::{
    CapacityUnit, Eviction, KeyPattern, LONGEST_WRITE_BACK_WORKLOAD, Loads, MAX_REQUESTS,
    Placement, Product, ReadStrategy, Setting, Settings, Spread, WriteStrategy,
};
use crate::clients::MAX_OPEN_REQUESTS;
use crate::wording;
use explainer::words::number;
use explainer::{Assignment, RealDefaults, RealName, SettingRules};
use sim::{Micros, SECOND};

/// Every entry is fresh when a run begins, so a workload of fewer times to live than this has too
/// few stale reads.
const LIVES_UNTIL_STEADY: Micros = 3;

impl Settings {
    /// Whether the workload ends too early for its shares to be those of a cache that has run for
    /// long.
    pub(crate) fn is_short_for_ttl(&self) -> bool {
        self.is_shorter_than(LIVES_UNTIL_STEADY * self.ttl.micros())
    }

    /// Whether the workload ends before an entry that it loads can expire.
    pub(crate) fn ends_before_expiry(&self) -> bool {
        self.is_shorter_than(self.ttl.micros())
    }

    /// Whether the workload ends early, at the limit for write-back.
    pub(crate) fn is_cut_short_by_write_back(&self) -> bool {
        let length = self.workload_length();
        self.write_strategy() == WriteStrategy::Back
            && length == LONGEST_WRITE_BACK_WORKLOAD
            && length < self.duration.micros()
    }

    fn is_shorter_than(&self, time: Micros) -> bool {
        !self.is_steady && self.cached() && self.rate > 0 && self.workload_length() < time
    }
}

impl SettingRules for Settings {
    const FOLDED: &'static [Setting] = &[
        Setting::Product,
        Setting::Placement,
        Setting::BroadcastDelay,
        Setting::IsSteady,
        Setting::WrittenKeys,
        Setting::LostDeletes,
        Setting::StoreDelay,
        Setting::CapacityUnit,
        Setting::Nodes,
        Setting::TtlJitter,
        Setting::RefreshThreshold,
        Setting::EarlyRefreshBeta,
        Setting::Loads,
        Setting::NegativeCaching,
        Setting::BloomBitsPerKey,
        Setting::WriteBackDelay,
        Setting::WriteBackBatch,
        Setting::ChangeLogLag,
        Setting::ReplicaLag,
        Setting::CacheRoundTrip,
        Setting::DatabaseRoundTrip,
        Setting::OperationSpread,
        Setting::DatabaseSlots,
        Setting::QueueLimit,
        Setting::QueueTimeout,
        Setting::Clients,
        Setting::Duration,
        Setting::Keys,
        Setting::KeyPattern,
        Setting::Skew,
        Setting::AbsentShare,
        Setting::HotKeyShare,
        Setting::BurstInterval,
        Setting::BurstSize,
        Setting::WarmUpRequests,
        Setting::StalenessBound,
        Setting::CrashAt,
        Setting::ComparesWrites,
        Setting::ChecksFreshness,
    ];

    fn real_names() -> Vec<RealName> {
        vec![
            RealName::new(Setting::Eviction, "maxmemory-policy"),
            RealName::new(Setting::Capacity, "maxmemory")
                .needing(Setting::CapacityUnit.to(CapacityUnit::Kilobytes)),
            RealName::new(Setting::Capacity, "maximumSize"),
            RealName::new(Setting::Ttl, "EXPIRE"),
            RealName::new(Setting::Ttl, "expireAfterWrite"),
            RealName::new(Setting::RefreshThreshold, "refreshAfterWrite")
                .needing(Setting::Read.to(ReadStrategy::RefreshAhead))
                .needing(Setting::Loads.to(Loads::SingleFlight)),
            RealName::new(Setting::Loads, "proxy_cache_lock")
                .needing(Setting::Read.to(ReadStrategy::Through)),
            RealName::new(Setting::DatabaseSlots, "maximumPoolSize"),
            RealName::new(Setting::QueueTimeout, "connectionTimeout"),
        ]
    }

    fn versus() -> Vec<Assignment> {
        vec![Setting::Read.to(ReadStrategy::Through), Setting::Write.to(WriteStrategy::Back)]
    }

    fn matters(&self, setting: Setting) -> bool {
        let cached = self.is_steady || self.cached();
        match setting {
            Setting::IsSteady
            | Setting::Rate
            | Setting::OperationTime
            | Setting::DatabaseRoundTrip
            | Setting::Keys
            | Setting::ReplicaLag
            | Setting::WrittenKeys => true,
            Setting::Placement if self.is_steady => self.placement != Placement::Shared,
            Setting::Placement => cached && !self.compares_writes,
            Setting::BroadcastDelay => !self.is_steady && self.broadcasts(),
            Setting::Nodes
            | Setting::CacheRoundTrip
            | Setting::WriteBackDelay
            | Setting::WriteBackBatch
                if self.is_local() =>
            {
                false
            }
            Setting::Write | Setting::Ttl | Setting::CacheRoundTrip => cached,
            Setting::ReadsPerWrite => cached || self.reads_per_write > 0,
            Setting::WriteShare => self.reads_per_write == 0,
            // The steady state compares every strategy with deletes.
            Setting::LostDeletes => self.is_steady || self.sends_deletes(),
            Setting::StoreDelay => self.is_steady || self.read == ReadStrategy::Aside,
            Setting::ChangeLogLag => cached && self.write == WriteStrategy::ChangeLog,
            Setting::Skew => {
                self.is_steady || matches!(self.key_pattern, KeyPattern::Zipf | KeyPattern::Scan)
            }
            Setting::Read if self.is_steady => self.write.stores(),
            Setting::WriteBackDelay if self.is_steady => self.write == WriteStrategy::Back,
            _ if self.is_steady => false,
            Setting::Eviction
            | Setting::Capacity
            | Setting::CapacityUnit
            | Setting::Nodes
            | Setting::Loads
            | Setting::NegativeCaching
            | Setting::WarmUpRequests
            | Setting::StalenessBound
            | Setting::CrashAt => cached,
            Setting::TtlJitter | Setting::EarlyRefreshBeta => cached && !self.ttl.is_zero(),
            Setting::RefreshThreshold => {
                self.read == ReadStrategy::RefreshAhead && !self.ttl.is_zero()
            }
            Setting::WriteBackDelay | Setting::WriteBackBatch => {
                cached && self.write == WriteStrategy::Back
            }
            Setting::BurstSize => !self.burst_interval.is_zero(),
            Setting::AbsentShare => self.write_fraction() < 1.0,
            _ => true,
        }
    }

    fn plays(&self) -> bool {
        !self.is_steady
    }

    fn has_use_for(&self, _name: &str) -> bool {
        !self.is_steady
    }

    fn caveats(&self) -> Vec<(Setting, String)> {
        let mut out = Vec::new();
        if self.is_steady {
            return out;
        }
        let simulated = self.within_limits();
        let length = self.workload_length();
        for (setting, most, wanted, what) in [
            (Setting::Keys, simulated.keys, self.keys, "keys"),
            (Setting::Rate, simulated.rate, self.rate, "requests a second"),
        ] {
            if most < wanted {
                out.push((
                    setting,
                    format!(
                        "A run has only {} {what}. The steady state has no such limit",
                        number(most)
                    ),
                ));
            }
        }
        let lasts = wording::rounded_time(length as f64);
        if self.rate > 0 && length < self.duration.micros() {
            let limit = if self.is_cut_short_by_write_back() {
                "a run with write-back cannot be longer".into()
            } else {
                format!("a run has at most {} requests", number(MAX_REQUESTS))
            };
            out.push((
                Setting::Duration,
                format!("The workload ends after {lasts}, because {limit}"),
            ));
        }
        if self.is_short_for_ttl() {
            let why = format!(
                "The workload lasts {lasts}, too short to show what a time to live of {} does. \
                 Under More settings, make it longer at a low rate, or turn on the steady state",
                wording::rounded_time(self.ttl.micros() as f64)
            );
            out.push((Setting::Ttl, why));
        }
        let open_requests = u64::from(simulated.rate) * self.miss_time().min(length) / SECOND;
        if open_requests > self.clients as u64 * u64::from(MAX_OPEN_REQUESTS) {
            let why = format!(
                "A client can have {} open requests, and further ones fail. Loads this slow can \
                 reach that limit, so add clients or lower the rate",
                number(MAX_OPEN_REQUESTS)
            );
            out.push((Setting::OperationTime, why));
        }
        if self.cached()
            && self.loads == Loads::Lease
            && self.write == WriteStrategy::Around
            && !self.broadcasts()
        {
            let why = "With write-around, the cache does not learn of writes, so no lease is ever \
                       taken back";
            out.push((Setting::Loads, why.to_string()));
        }
        if self.is_local() && self.write == WriteStrategy::Back {
            out.push((
                Setting::Write,
                "Local caches have no write-back here, so this run uses write-through".into(),
            ));
        }
        if self.write_strategy() == WriteStrategy::DeleteFirst
            && self.operation_spread == Spread::Fixed
            && self.rate > 0
        {
            let why = "All database operations take equally long here, so no read overtakes a \
                       write. For more of this strategy’s stale reads, choose exponential \
                       database times";
            out.push((Setting::Write, why.into()));
        }
        if self.cached() && self.ttl.is_zero() && self.read == ReadStrategy::RefreshAhead {
            out.push((
                Setting::Read,
                "Without a time to live, no entry has to be refreshed, so this is the same as \
                 read-through"
                    .into(),
            ));
        }
        out
    }

    /// Most are those of a small service whose cache and database share a data centre; a product
    /// adds its own. The time to live depends on the data, so it has no default.
    fn real_defaults(&self) -> RealDefaults {
        let mut values = vec![
            Setting::Capacity.to(1_000),
            Setting::Rate.to(1_000),
            Setting::WriteShare.to(1),
            Setting::OperationTime.to(5),
            Setting::CacheRoundTrip.to(1),
            Setting::DatabaseRoundTrip.to(1),
            Setting::DatabaseSlots.to(50),
            Setting::Duration.to(10_000),
            Setting::Keys.to(4_000),
            Setting::WarmUpRequests.to(100_000),
        ];
        let of_product = match self.product {
            Product::Caffeine | Product::SpringCaffeine => vec![
                Setting::Placement.to(Placement::Local),
                Setting::Eviction.to(Eviction::TinyLfu),
                // Spring gets and puts in two steps, unless a method has `sync = true`.
                Setting::Loads.to(if self.product == Product::Caffeine {
                    Loads::SingleFlight
                } else {
                    Loads::Each
                }),
            ],
            Product::Nginx => vec![
                Setting::Read.to(ReadStrategy::Through),
                Setting::Write.to(WriteStrategy::Around),
            ],
            _ => Vec::new(),
        };
        let mut without_default = vec![
            Setting::Product,
            Setting::Read,
            Setting::Write,
            Setting::Eviction,
            Setting::Ttl,
            Setting::ReadsPerWrite,
            Setting::IsSteady,
            Setting::WrittenKeys,
            Setting::LostDeletes,
            Setting::StoreDelay,
            Setting::CapacityUnit,
            Setting::Placement,
            Setting::BroadcastDelay,
            Setting::Nodes,
            Setting::Clients,
            Setting::KeyPattern,
            Setting::StalenessBound,
            Setting::ComparesWrites,
            Setting::ChecksFreshness,
        ];
        without_default.retain(|setting| of_product.iter().all(|it| it.key != setting.key()));
        values.extend(of_product);
        RealDefaults::new("", values).without_default_for(&without_default)
    }
}
