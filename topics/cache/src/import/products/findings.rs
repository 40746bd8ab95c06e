//! The rules that judge a pasted cache configuration, using the values as they were pasted. Each
//! returns a *finding* for the user if it applies. A `Statement` is one option that the parser
//! found.

use super::signs::{OWN_EXPIRY, SYNC, USE_STALE, WEIGHT};
use super::{POLICY, POOL_TIMEOUT, REFRESH};
use crate::settings::{Product, Setting, Settings};
use crate::wording::rounded_time;
use explainer::own_data::{Finding, judge};
use parsers::configuration::Statement;
use sim::MS;

type Configuration = parsers::configuration::Configuration<Settings>;

/// HikariCP refuses a shorter connectionTimeout, except 0.
const SHORTEST_POOL_TIMEOUT_MS: i64 = 250;

pub fn all(configuration: &Configuration) -> Vec<Finding> {
    judge(
        configuration,
        &[no_expiry, local_copies, pool_timeout, synchronised_loads, stale_responses, no_size],
    )
}

fn last<'a>(configuration: &'a Configuration, name: &str) -> Option<&'a Statement> {
    Statement::last(&configuration.statements, name)
}

/// Warns if only options are set that look like a time to live, but do not limit staleness.
fn no_expiry(configuration: &Configuration) -> Option<Finding> {
    let has = |name| last(configuration, name).is_some();
    if has("expireAfterWrite") || has(OWN_EXPIRY) || configuration.pasted(Setting::Ttl) > Some(0) {
        return None;
    }
    let (statement, reason) =
        match (last(configuration, REFRESH), last(configuration, "expireAfterAccess")) {
            (Some(refresh), _) => (
                refresh,
                "refreshAfterWrite is no limit: a refresh needs a read, that read gets the old \
                 value, and a failed refresh keeps it.",
            ),
            (_, Some(idle)) => (
                idle,
                "expireAfterAccess is no limit: an entry that is read often enough never expires.",
            ),
            _ => return None,
        };
    let finding =
        Finding::risk("Without expireAfterWrite, a value can be stale for any length of time.");
    Some(finding.because(reason).lesson("cache/ttl.1").on([statement.at]))
}

/// Warns that caches inside each server's process can disagree.
fn local_copies(configuration: &Configuration) -> Option<Finding> {
    if !configuration.settings.is_local() {
        return None;
    }

    let at = configuration
        .place_of(Setting::Ttl.key())
        .or(configuration.statements.first().map(|statement| statement.at))?;
    let how_long = match configuration.pasted(Setting::Ttl).filter(|ms| *ms > 0) {
        Some(ms) => format!("for {}", rounded_time(ms as f64 * MS as f64)),
        None => "until it is reloaded or removed".into(),
    };
    let finding = Finding::risk(format!(
        "Each server has its own cache, and can serve an old value {how_long}."
    ))
    .because("A write, and the eviction that goes with it, reach only the writer’s own process.");
    Some(finding.on([at]))
}

fn no_size(configuration: &Configuration) -> Option<Finding> {
    let is_bounded = ["maximumSize", WEIGHT].iter().any(|name| last(configuration, name).is_some());
    let finding = Finding::note("Without maximumSize or maximumWeight, the cache is unbounded.")
        .because("It grows with the number of different keys, and can fill the heap.");
    (configuration.settings.product.is_caffeine() && !is_bounded).then_some(finding)
}

fn synchronised_loads(configuration: &Configuration) -> Option<Finding> {
    let finding = Finding::note(
        "sync = true is single flight in each instance: at an expiry, every instance loads once.",
    )
    .lesson("cache/stampede.1")
    .on([last(configuration, SYNC)?.at]);
    Some(match configuration.settings.product {
        Product::SpringCaffeine => finding,
        _ => finding.because(
            "With Redis, that holds for Spring Data Redis 3.3. Version 3.5 locks only with a \
             locking RedisCacheWriter; with the default writer, every read that misses loads.",
        ),
    })
}

fn stale_responses(configuration: &Configuration) -> Option<Finding> {
    let finding = Finding::note(
        "With proxy_cache_use_stale, nginx can serve a response after its time to live.",
    );
    Some(finding.on([last(configuration, USE_STALE)?.at]))
}

fn pool_timeout(configuration: &Configuration) -> Option<Finding> {
    let statement = last(configuration, POOL_TIMEOUT)?;
    let finding = match statement.millis()? {
        0 => Finding::risk(
            "With connectionTimeout = 0, a request waits for a connection practically for ever.",
        )
        .because("If the pool is exhausted, threads pile up, and no error says why."),
        1..SHORTEST_POOL_TIMEOUT_MS => {
            Finding::risk("HikariCP refuses a connectionTimeout below 250 ms.")
                .because("Its unit is the millisecond.")
        }
        _ => return None,
    };
    Some(finding.on([statement.at]))
}

/// Why Redis has answered OOM, by the pasted eviction policy.
pub fn cause_of_oom(configuration: &Configuration) -> Option<&'static str> {
    Some(match last(configuration, POLICY)?.value.split('-').next()? {
        "noeviction" => "Your policy is noeviction, so it evicts nothing.",
        "volatile" => {
            "Your policy evicts only keys with a time to live, and too few of those were left."
        }
        "allkeys" => {
            "Your policy may evict any key. So eviction could not free enough, as when buffers \
             take the memory, or the write ran inside a script, during which Redis does not evict."
        }
        _ => return None,
    })
}
