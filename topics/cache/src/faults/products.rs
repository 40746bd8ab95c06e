//! What a verdict on a real cache rests on, and the remedies that it has, in its own spelling.

use crate::observer::Invariant;
use crate::settings::{Product, ReadStrategy, Setting, Settings, WriteStrategy};
use crate::wording::rounded_time;
use explainer::faults::{Guarantee, Premise, Remedy};
use explainer::settings::Choice;

/// The key of the premise that the database has all data. It is no setting of the model.
pub const ORIGIN: &str = "origin";
const SECOND_MS: u64 = 1_000;

/// Replaces a guarantee's remedies, of which leases and write-through exist in none of these products.
pub fn adapt(guarantee: &mut Guarantee, check: Invariant, settings: &Settings) {
    let lower = |label: &str| [&label[..1].to_ascii_lowercase(), &label[1..]].concat();
    let write = Premise::new(Setting::Write, format!("the write strategy “{}”", settings.write.label()));
    let origin = Premise { key: ORIGIN, words: "no data that is only in the cache".into() };
    let placement = Premise::new(Setting::Placement, lower(settings.placement.label()));
    let ttl = match settings.time_to_live() {
        Some(ttl) => format!("a time to live of {}", rounded_time(ttl as f64)),
        None => "no time to live".into(),
    };
    let delete = delete_after_write(settings);
    (guarantee.premises, guarantee.remedies) = match check {
        Invariant::Durable => (vec![write, origin], Vec::from_iter(delete)),
        Invariant::Bounded => {
            (vec![write, placement, Premise::new(Setting::Ttl, ttl)], Vec::from_iter(expiry(settings)))
        }
        _ => (vec![write, placement], delete.into_iter().chain([bypass(settings)]).collect()),
    };
    guarantee.not_judged = match check {
        Invariant::ReadYourWrites if settings.is_local() => {
            Some("a user’s next request may reach another server, which it never does here")
        }
        Invariant::Durable if settings.product == Product::Unknown && settings.write != WriteStrategy::Back => {
            Some("the cache is not known, and some acknowledge a write before the database has it")
        }
        _ => None,
    }
    .map(String::from);
}

fn delete_after_write(settings: &Settings) -> Option<Remedy> {
    let lines = match settings.product {
        _ if settings.write == WriteStrategy::Delete => return None,
        Product::Redis => "# After the database has committed:\nDEL <key>",
        Product::Caffeine => "// After the database has committed:\ncache.invalidate(key);",
        Product::SpringRedis | Product::SpringCaffeine => {
            "// On the method that writes, around its transaction:\n@CacheEvict(cacheNames = \"<cache>\", key = \"<key>\")"
        }
        Product::None | Product::Unknown | Product::Nginx => return None,
    };
    Some(Remedy::new("delete-after-write", vec![Setting::Write.to(WriteStrategy::Delete)]).in_product(
        lines,
        "Each write waits for the database, and the next read misses.",
        "If the delete is lost, or a slow read stores its value after it, the old value stays until it expires.",
    ))
}

fn bypass(settings: &Settings) -> Remedy {
    let lines = match settings.product {
        Product::SpringRedis | Product::SpringCaffeine => {
            "// Give the method a parameter `boolean mustBeFresh`, and keep it out of the key:\n\
             @Cacheable(cacheNames = \"<cache>\", key = \"<key>\", condition = \"!#mustBeFresh\")"
        }
        Product::Caffeine => "return mustBeFresh ? loadFromDatabase(key) : cache.get(key, this::loadFromDatabase);",
        Product::Nginx => "# In the location of those requests:\nproxy_cache off;",
        _ => "# No setting does this. In your code, send those reads to the primary database.",
    };
    let changes = vec![Setting::Read.to(ReadStrategy::NoCache), Setting::ReplicaLag.to(0)];
    Remedy::new("reads that bypass the cache", changes).in_product(
        lines,
        "Each such read is a query to the primary database. Use it only for the few that must be fresh.",
        "If many reads bypass the cache, the database gets their whole load, and can fail under it.",
    )
}

/// `None` for a bound below a second: such a time to live would switch most real caches off.
fn expiry(settings: &Settings) -> Option<Remedy> {
    let seconds = Some(super::ttl_within_bound(settings) / SECOND_MS).filter(|seconds| *seconds > 0)?;
    let lines = match settings.product {
        Product::Redis => format!("SET <key> <value> EX {seconds}"),
        Product::Caffeine => format!(".expireAfterWrite(Duration.ofSeconds({seconds}))"),
        Product::SpringCaffeine => {
            format!("# Add to spring.cache.caffeine.spec, after a comma:\nexpireAfterWrite={seconds}s")
        }
        Product::SpringRedis => format!(
            "spring.cache.redis.time-to-live={seconds}s\n# With your own RedisCacheConfiguration: .entryTtl(Duration.ofSeconds({seconds}))"
        ),
        Product::Nginx => format!("proxy_cache_valid 200 {seconds}s;"),
        Product::None | Product::Unknown => format!("# Store each entry with a time to live of {seconds} s."),
    };
    Some(Remedy::new("a TTL within the bound", vec![Setting::Ttl.to(seconds * SECOND_MS)]).in_product(
        lines,
        "Each entry in use is loaded again after that time. Choose the longest that your users can accept.",
        "Entries that expire together can overload the database. Data that is only in the cache, such as a session, is \
         lost when it expires.",
    ))
}
