//! What a verdict on a real cache rests on, and the remedies that it has, in its own spelling.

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

/// Replaces a guarantee's remedies, of which leases and write-through exist in none of these
/// products.
pub fn adapt(guarantee: &mut Guarantee, check: Invariant, settings: &Settings) {
    let lower = |label: &str| [&label[..1].to_ascii_lowercase(), &label[1..]].concat();
    let write =
        Premise::new(Setting::Write, format!("the write strategy “{}”", settings.write.label()));
    let origin = Premise { key: ORIGIN, words: "no data that is only in the cache".into() };
    let placement = Premise::new(Setting::Placement, lower(settings.placement.label()));
    let ttl = match settings.time_to_live() {
        Some(ttl) => format!("a time to live of {}", rounded_time(ttl as f64)),
        None => "no time to live".into(),
    };
    let delete = delete_after_write(settings);
    (guarantee.premises, guarantee.remedies) = match check {
        Invariant::Durable => (vec![write, origin], delete.into_iter().collect::<Vec<_>>()),
        Invariant::Bounded => {
            let mut premises = vec![write, placement, Premise::new(Setting::Ttl, ttl)];
            if settings.product == Product::Nginx {
                let words = "an origin whose headers do not extend that time".into();
                premises.push(Premise { key: ORIGIN_HEADERS, words });
            }
            (premises, expiry(settings).into_iter().collect::<Vec<_>>())
        }
        _ => (vec![write, placement], delete.into_iter().chain([bypass(settings)]).collect()),
    };
    guarantee.not_judged = match check {
        Invariant::ReadYourWrites if settings.is_local() => {
            Some("a user’s next request may reach another server, which it never does here")
        }
        Invariant::Durable
            if settings.product == Product::Unknown && settings.write != WriteStrategy::Back =>
        {
            Some("the cache is not known, and some acknowledge a write before the database has it")
        }
        _ => None,
    }
    .map(String::from);
}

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
    Some(
        Remedy::new("delete-after-write", vec![Setting::Write.to(WriteStrategy::Delete)])
            .in_product(
                instructions,
                "Each write waits for the database, and the next read misses.",
                "If the delete is lost, or a slow read stores its value after it, the old value \
                 stays until it expires.",
            ),
    )
}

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
    let changes = vec![Setting::Read.to(ReadStrategy::NoCache), Setting::ReplicaLag.to(0)];
    Remedy::new("reads that bypass the cache", changes).in_product(
        vec![instruction],
        "Each such read is a query to the primary database. Use it only for the few that must be \
         fresh.",
        "If many reads bypass the cache, the database gets their whole load, and can fail under \
         it.",
    )
}

/// `None` for a bound below a second: such a time to live would switch most real caches off.
fn expiry(settings: &Settings) -> Option<Remedy> {
    let seconds =
        Some(super::ttl_within_bound(settings) / SECOND_MS).filter(|seconds| *seconds > 0)?;
    Some(
        Remedy::new("a TTL within the bound", vec![Setting::Ttl.to(seconds * SECOND_MS)])
            .in_product(
                vec![set_time_to_live(settings.product, seconds)],
                "Each entry in use is loaded again after that time. Choose the longest that your \
                 users can accept.",
                "Entries that expire together can overload the database. Data that is only in the \
                 cache, such as a session, is lost when it expires.",
            ),
    )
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
