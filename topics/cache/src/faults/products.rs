//! Adapts “Try to break it” to a real cache product, such as Redis, Caffeine or nginx.
//!
//! A verdict about a product names its *premises*: the assumptions that it rests on. It suggests
//! only *remedies* that the product has. Each comes with instructions, which are lines to copy or a
//! manual step with a link, and with a sentence each on its cost and its risk.

use crate::observer::Invariant;
use crate::settings::{Product, ReadStrategy, Setting, Settings, WriteStrategy};
use crate::wording::rounded_time;
use explainer::faults::{Guarantee, Instruction, Premise, Remedy};
use explainer::settings::Choice;

/// The key of the premise that the database has all data. It is no setting of the model.
pub const ORIGIN: &str = "origin";
/// The key of the premise that no header overrides nginx's `proxy_cache_valid`. No paste of a
/// configuration states it.
const ORIGIN_HEADERS: &str = "origin-headers";
const SECOND_MS: u64 = 1_000;
const SPRING_ANNOTATIONS: &str =
    "https://docs.spring.io/spring-framework/reference/integration/cache/annotations.html";
const SPRING_PROVIDERS: &str = "https://docs.spring.io/spring-boot/reference/io/caching.html";
const CACHE_ASIDE: &str =
    "https://learn.microsoft.com/en-us/azure/architecture/patterns/cache-aside";

/// Adds the premises to a guarantee, and replaces its remedies. The textbook's remedies include
/// leases and write-through, which none of these products has.
pub fn adapt(guarantee: &mut Guarantee, check: Invariant, settings: &Settings) {
    guarantee.premises = premises(check, settings);
    guarantee.remedies = remedies(check, settings);
    guarantee.not_judged = reason_not_to_judge(check, settings).map(String::from);
}

fn premises(check: Invariant, settings: &Settings) -> Vec<Premise> {
    let strategy = format!("the write strategy “{}”", settings.write.label());
    let mut premises = vec![Premise::new(Setting::Write, strategy)];
    if check == Invariant::Durable {
        premises.push(Premise { key: ORIGIN, words: "no data that is only in the cache".into() });
        return premises;
    }

    let (first_letter, rest) = settings.placement.label().split_at(1);
    premises.push(Premise::new(Setting::Placement, first_letter.to_ascii_lowercase() + rest));

    if check == Invariant::Bounded {
        let ttl = match settings.time_to_live() {
            Some(ttl) => format!("a time to live of {}", rounded_time(ttl as f64)),
            None => "no time to live".into(),
        };
        premises.push(Premise::new(Setting::Ttl, ttl));
        if settings.product == Product::Nginx {
            let words = "an origin whose headers do not extend that time".into();
            premises.push(Premise { key: ORIGIN_HEADERS, words });
        }
    }
    premises
}

fn remedies(check: Invariant, settings: &Settings) -> Vec<Remedy> {
    let mut remedies = Vec::new();
    match check {
        Invariant::Durable => remedies.extend(delete_after_write(settings)),
        Invariant::Bounded => remedies.extend(expiry(settings)),
        // The guarantees about stale reads.
        _ => {
            remedies.extend(delete_after_write(settings));
            remedies.push(bypass(settings));
        }
    }
    remedies
}

/// Why a guarantee that holds in the model may still fail in the real product.
fn reason_not_to_judge(check: Invariant, settings: &Settings) -> Option<&'static str> {
    let may_hide_write_back =
        settings.product == Product::Unknown && settings.write != WriteStrategy::Back;
    match check {
        Invariant::ReadYourWrites if settings.is_local() => {
            Some("a user’s next request may reach another server, which it never does here")
        }
        Invariant::Durable if may_hide_write_back => {
            Some("the cache is not known, and some acknowledge a write before the database has it")
        }
        _ => None,
    }
}

/// `None` if this is the strategy already, or there are no instructions for the product.
fn delete_after_write(settings: &Settings) -> Option<Remedy> {
    if settings.write == WriteStrategy::Delete {
        return None;
    }
    let instructions = match settings.product {
        Product::Redis => vec![
            Instruction::manual(
                "Delete the key after the database has committed.",
                "https://redis.io/docs/latest/commands/del/",
            ),
            Instruction::lines("DEL <key>"),
        ],
        Product::Caffeine => {
            vec![Instruction::lines("// After the database has committed:\ncache.invalidate(key);")]
        }
        Product::SpringRedis | Product::SpringCaffeine => vec![Instruction::manual(
            "Evict the key with @CacheEvict, in place of any @CachePut, on a method that returns \
             after the database has committed.",
            SPRING_ANNOTATIONS,
        )],
        Product::None | Product::Unknown | Product::Nginx => return None,
    };
    let cost = "Each write waits for the database, and the next read misses.";
    let risk = "If the delete is lost, or a slow read stores its value after it, the old value \
                stays until it expires.";
    let changes = vec![Setting::Write.to(WriteStrategy::Delete)];
    Some(Remedy::new("delete-after-write", changes).in_product(instructions, cost, risk))
}

/// Reads that must be fresh go straight to the primary database.
fn bypass(settings: &Settings) -> Remedy {
    let instruction = match settings.product {
        Product::SpringRedis | Product::SpringCaffeine => Instruction::manual(
            "Give @Cacheable a condition that is false for the reads that must be fresh.",
            SPRING_ANNOTATIONS,
        ),
        Product::Caffeine => Instruction::lines(
            "return mustBeFresh ? loadFromDatabase(key) : cache.get(key, this::loadFromDatabase);",
        ),
        // nginx refuses `proxy_cache off` in a location that has a `proxy_cache`.
        Product::Nginx => {
            Instruction::lines("# In the location of those requests:\nproxy_cache_bypass 1;")
        }
        Product::None | Product::Unknown | Product::Redis => Instruction::manual(
            "No setting does this. In your code, send those reads to the primary database.",
            CACHE_ASIDE,
        ),
    };
    let cost = "Each such read is a query to the primary database. Use it only for the few that \
                must be fresh.";
    let risk = "If many reads bypass the cache, the database gets their whole load, and can fail \
                under it.";
    let changes = vec![Setting::Read.to(ReadStrategy::NoCache), Setting::ReplicaLag.to(0)];
    Remedy::new("reads that bypass the cache", changes).in_product(vec![instruction], cost, risk)
}

/// `None` for a bound below a second: such a time to live would switch most real caches off.
fn expiry(settings: &Settings) -> Option<Remedy> {
    let seconds = super::ttl_within_bound_ms(settings) / SECOND_MS;
    if seconds == 0 {
        return None;
    }
    let instructions = vec![set_time_to_live(settings.product, seconds)];
    let cost = "Each entry in use is loaded again after that time. Choose the longest that your \
                users can accept.";
    let risk = "Entries that expire together can overload the database. Data that is only in the \
                cache, such as a session, is lost when it expires.";
    let changes = vec![Setting::Ttl.to(seconds * SECOND_MS)];
    Some(Remedy::new("a TTL within the bound", changes).in_product(instructions, cost, risk))
}

/// Caffeine and nginx get no lines, because an added line does not replace the one that is there.
fn set_time_to_live(product: Product, seconds: u64) -> Instruction {
    match product {
        Product::Redis => Instruction::lines(format!("SET <key> <value> EX {seconds}")),
        Product::Caffeine => Instruction::manual(
            format!(
                "Set the builder’s expireAfterWrite to {seconds} s. If it has one, change that \
                 one: Caffeine refuses a second, and also one beside expireAfter."
            ),
            "https://github.com/ben-manes/caffeine/wiki/Eviction#time-based",
        ),
        Product::SpringCaffeine => Instruction::manual(
            format!(
                "Set expireAfterWrite to {seconds}s in spring.cache.caffeine.spec, or in your own \
                 Caffeine builder. If there is one, change that one: Caffeine refuses a second."
            ),
            SPRING_PROVIDERS,
        ),
        Product::SpringRedis => Instruction::manual(
            format!(
                "Set spring.cache.redis.time-to-live to {seconds}s. If you have your own \
                 RedisCacheConfiguration, set its entryTtl instead."
            ),
            SPRING_PROVIDERS,
        ),
        Product::Nginx => Instruction::manual(
            format!(
                "Limit the lifetime to {seconds} s in the origin’s X-Accel-Expires, Cache-Control \
                 or Expires header. These have priority over proxy_cache_valid, which covers only \
                 responses without them. Lower that, too, by changing the line that is there: the \
                 first match counts."
            ),
            "https://nginx.org/en/docs/http/ngx_http_proxy_module.html#proxy_cache_valid",
        ),
        Product::None | Product::Unknown => Instruction::manual(
            format!("Store each entry with a time to live of {seconds} s."),
            CACHE_ASIDE,
        ),
    }
}
