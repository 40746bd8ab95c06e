//! Imports pasted configurations of Redis, Caffeine, Spring's caches, nginx's proxy cache and
//! HikariCP.
//!
//! `parsers::diagnosis` does the reading, and [`CACHES`] describes the products to it. The paste is
//! split into `Statement`s, such as `expireAfterWrite=10s`. `convert` turns each into a
//! `Conversion`: settings of the simulation, or the reason why there are none.

mod findings;
mod signs;

use crate::faults::ORIGIN;
use crate::settings::{
    Eviction, Loads, MAX_CAPACITY, MINUTE_MS, Placement, Product, ReadStrategy, Setting, Settings,
    WriteStrategy,
};
use explainer::Assignment;
use explainer::own_data::{Fit, Import, Reading, Text};
use parsers::clients::Clients;
use parsers::configuration::{
    Configuration, Conversion, Dialect, Statement, Version, seconds_as_millis, switch,
};
use parsers::diagnosis;
use parsers::known_errors::NOT_SIMULATED;
use signs::*;
use sim::{MS, SECOND};
use std::collections::BTreeSet;

pub const IMPORT: Import = Import {
    kind: "cache-config",
    hint: "redis.conf, a Caffeine builder or specification, Spring’s cache settings, nginx’s \
           proxy_cache directives, or a diff of these.",
    example: "spring.cache.caffeine.spec=maximumSize=500,expireAfterWrite=10s",
    fit,
    read,
    ..diagnosis::IMPORT
};

const CACHES: diagnosis::Product<Settings> = diagnosis::Product {
    context: &[
        "caffeine",
        "cachebuilder",
        "cache:",
        ".cache.",
        "_cache_",
        "cacheconfig",
        "@cacheable",
        "hikari",
    ],
    errors: include_str!("../errors.tsv"),
    dialect: Dialect {
        spellings: SPELLINGS,
        repeatable: &["EXPIRE", "proxy_cache_valid"],
        convert,
        find: |lines, _| signs::find(lines),
    },
    clients: Some(Clients {
        detect: |text| product(text.as_str()).map(|found| Setting::Product.to(found)),
        unknown: || Setting::Product.to(Product::Unknown),
    }),
    replication: &[],
    absent_side: |_, _| None,
    findings: |configuration, _| findings::all(configuration),
    script: |configuration, _| script(configuration),
    adapt: |_, _, _| None,
};

const OOM: &str = "OOM command not allowed";
const POLICY: &str = "maxmemory-policy";
const POOL_TIMEOUT: &str = "connectionTimeout";
const REFRESH: &str = "refreshAfterWrite";
const SPRING_TYPE: &str = "spring.cache.type";
const SPELLINGS: &[&str] = &[
    SPRING_TYPE,
    "?EXPIRE",
    "?maximumSize",
    "?maximumPoolSize",
    "?connectionTimeout",
    "?time-to-live entryTtl",
    "expireAfterAccess",
    "proxy_cache_valid fastcgi_cache_valid",
    "proxy_cache_lock fastcgi_cache_lock",
];

/// How sure it is that the text is for this import. The output of Redis's INFO also names the
/// policy, but belongs to another topic, unless it is just that line beside an OOM error.
fn fit(text: &str) -> Fit {
    let is_info =
        text.contains("used_memory") || (text.contains("maxmemory_policy:") && !text.contains(OOM));
    CACHES.fit(text).only_if(!is_info)
}

/// Reads the paste. If it has an OOM error and an eviction policy, the error's general explanation
/// is replaced by one for that policy.
fn read(text: &Text) -> Result<Reading, String> {
    let mut reading = CACHES.read(text)?;
    let lines: BTreeSet<_> =
        text.lines().filter(|line| line.text.contains(OOM)).map(|line| line.number).collect();
    if let Reading::Done(imported) = &mut reading
        && let Some(oom) = imported
            .findings
            .iter_mut()
            .find(|finding| finding.head.starts_with("Redis has reached maxmemory"))
        && let Some(cause) =
            findings::cause_of_oom(&CACHES.configuration(text, Version::After, &lines))
    {
        oom.reason = [cause, NOT_SIMULATED].join(" ");
    }
    Ok(reading)
}

fn convert(statement: &Statement, all: &[Statement], settings: &Settings) -> Option<Conversion> {
    let unused = |why: &str| Conversion::Unused(why.into());
    let value = &*statement.value;
    let lifetime =
        || seconds_as_millis(value.split_whitespace().next_back()?).map(|ms| Setting::Ttl.to(ms));
    let has = |name| Statement::last(all, name).is_some();
    let write = |strategy: WriteStrategy| Conversion::Exact(vec![Setting::Write.to(strategy)]);

    Some(match statement.name {
        PRODUCT => Conversion::Exact(vec![Setting::Product.to(settings.product)]),
        SPRING_TYPE => match value.to_ascii_lowercase().as_str() {
            "caffeine" | "simple" | "cache2k" => {
                Conversion::Exact(vec![Setting::Placement.to(Placement::Local)])
            }
            "redis" => Conversion::Exact(vec![Setting::Placement.to(Placement::Shared)]),
            _ => Conversion::unmodelled(&[Setting::Placement], "this cache is not known here"),
        },
        SYNC => Conversion::Exact(vec![Setting::Loads.to(Loads::SingleFlight)]),
        EVICT | PUT if has(EVICT_FIRST) => unused("the eviction before the write is simulated"),
        EVICT if has(PUT) => unused("the method with @CachePut is simulated"),
        EVICT => write(WriteStrategy::Delete),
        EVICT_FIRST => write(WriteStrategy::DeleteFirst),
        PUT => write(WriteStrategy::Set),
        WRITE_BEHIND => Conversion::unmodelled(
            &[Setting::Write],
            "the paste does not show what your writer does",
        ),
        PERSISTENCE => Conversion::Unmodelled(
            vec![ORIGIN],
            "the topic “Inside Redis” shows what a crash loses".into(),
        ),
        OWN_EXPIRY => {
            Conversion::unmodelled(&[Setting::Ttl], "your code chooses each entry’s time")
        }
        TIME_TO_IDLE | USE_STALE => {
            Conversion::unmodelled(&[Setting::Ttl], "it lets an entry outlive its time")
        }
        WEIGHT => unused("weights do not tell which share of your keys fits"),
        POOL_TIMEOUT if statement.millis()? == 0 => Conversion::Clamped(
            vec![Setting::QueueTimeout.to(MINUTE_MS)],
            "0 means for ever, and it cannot wait longer".into(),
        ),
        "maxmemory" if value.starts_with(char::is_numeric) => {
            unused("bytes do not tell which share of your keys fits")
        }
        POLICY if ["noeviction", "volatile-ttl"].contains(&value) => {
            unused("the topic “Inside Redis” has this policy")
        }
        POLICY => convert_eviction_policy(statement)?,
        "maximumSize" if statement.count()? > MAX_CAPACITY => Conversion::Approximate(
            local(Setting::Capacity.to(MAX_CAPACITY)),
            "it has room for no more".into(),
        ),
        "maximumSize" => Conversion::Exact(local(Setting::Capacity.to(statement.count()?))),
        "expireAfterWrite" if statement.millis()? == 0 => {
            Conversion::unmodelled(&[Setting::Ttl, Setting::Placement], "0 switches your cache off")
        }
        "expireAfterWrite" => Conversion::Exact(local(Setting::Ttl.to(statement.millis()?))),
        "time-to-live" if settings.product.is_caffeine() => unused("it does not apply to Caffeine"),
        "time-to-live" => statement.millis().map_or_else(
            || Conversion::unmodelled(&[Setting::Ttl], "the value is a variable, or unknown here"),
            |ms| Conversion::Exact(vec![Setting::Ttl.to(ms)]),
        ),
        "expireAfterAccess" => unused("an entry that is read often enough never reaches it"),
        REFRESH => convert_refresh(statement.millis()?, all),
        "EXPIRE" => Conversion::of(lifetime()),
        "proxy_cache_valid" if is_for_success(value, all) => {
            Conversion::Exact(vec![lifetime()?, Setting::Read.to(ReadStrategy::Through)])
        }
        "proxy_cache_valid" => unused("the simulator takes the time for status 200"),
        "proxy_cache_lock" => Conversion::of(Some(Setting::Loads.to(if switch(value)? {
            Loads::SingleFlight
        } else {
            Loads::Each
        }))),
        _ => return None,
    })
}

/// Adds that the cache is local. This is for options that only Caffeine and Guava have, since both
/// are always within one process.
fn local(assignment: Assignment) -> Vec<Assignment> {
    vec![assignment, Setting::Placement.to(Placement::Local)]
}

/// Converts Caffeine's `refreshAfterWrite` of `age` ms to the per cent of the time to live that is
/// left at a refresh.
fn convert_refresh(age: i64, all: &[Statement]) -> Conversion {
    let Some(expiry) = Statement::last(all, "expireAfterWrite") else {
        let why = "it refreshes only before an expiry, so it shows a cache whose refreshes fail";
        return Conversion::Approximate(local(Setting::Ttl.to(0)), why.into());
    };
    match expiry.millis() {
        Some(ttl) if ttl > age => {
            let threshold = (100.0 * (ttl - age) as f64 / ttl as f64).round() as i64;
            Conversion::Exact(vec![Setting::RefreshThreshold.to(threshold)])
        }
        _ => Conversion::Unused("the simulator needs a longer expireAfterWrite with it".into()),
    }
}

/// Converts Redis's `maxmemory-policy` to the nearest policy of the simulator.
fn convert_eviction_policy(statement: &Statement) -> Option<Conversion> {
    let policy = statement.choose(&[
        ("lru", Eviction::Lru),
        ("lfu", Eviction::Lfu),
        ("random", Eviction::Random),
    ])?;
    let why = if statement.value.starts_with("volatile") {
        "it can evict any key, and your Redis only those with a time to live"
    } else {
        "it does not sample keys as Redis does"
    };
    Some(Conversion::Approximate(vec![Setting::Eviction.to(policy)], why.into()))
}

/// Whether the arguments of a `proxy_cache_valid` apply to status 200.
fn is_for_success(arguments: &str, all: &[Statement]) -> bool {
    // A time without a list of statuses applies to 200, too.
    let covers_200 = |arguments: &str| {
        !arguments.contains([' ', '\t']) || arguments.split_whitespace().any(|word| word == "200")
    };
    let has_own_directive =
        all.iter().any(|other| other.name == "proxy_cache_valid" && covers_200(&other.value));
    covers_200(arguments) || (arguments.starts_with("any") && !has_own_directive)
}

/// The query of the link to the run that shows a configuration. The run is long enough for entries
/// to expire, and its rate is lowered to keep the number of requests the same.
fn script(configuration: &Configuration<Settings>) -> String {
    const REQUESTS: u64 = 10_000;
    let settings = &configuration.settings;
    let length = settings.duration.micros().max(2 * settings.ttl.micros()).min(REQUESTS * SECOND);
    let mut query = format!("span={}&rate={}", length / MS, REQUESTS * SECOND / length);
    if settings.product.is_caffeine() {
        // Without a maximum size, every key fits.
        query += &format!("&capacity={MAX_CAPACITY}");
    }
    if settings.ttl.is_zero() {
        // The remedy is a time to live within the bound, so this must be one that a real cache can
        // bear.
        let refresh =
            Statement::last(&configuration.statements, REFRESH).and_then(Statement::millis);
        query += &format!("&bound={}", refresh.unwrap_or(0).saturating_mul(2).max(MINUTE_MS));
    }
    query
}
