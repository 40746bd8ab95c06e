//! Searches pasted code and configurations for the cache product, and for features that change what
//! the cache guarantees without being a setting, such as `@CacheEvict`.
//!
//! Each hit is a `Found` whose name is one of the constants below. The user sees these names.

use crate::settings::Product;
use parsers::configuration::{CodeLine, Found};

pub const PRODUCT: &str = "cache product";
pub const SYNC: &str = "sync = true";
pub const EVICT: &str = "@CacheEvict";
pub const EVICT_FIRST: &str = "beforeInvocation = true";
pub const PUT: &str = "@CachePut";
pub const OWN_EXPIRY: &str = "expireAfter";
pub const TIME_TO_IDLE: &str = "time to idle";
pub const USE_STALE: &str = "proxy_cache_use_stale";
pub const WRITE_BEHIND: &str = "write-behind";
pub const PERSISTENCE: &str = "Redis persistence";
pub const WEIGHT: &str = "maximumWeight";

/// The name of each feature, with the phrases that reveal it, in lower case and without spaces.
const SIGNS: &[(&str, &[&str])] = &[
    (
        PRODUCT,
        &[
            "caffeine.newbuilder(",
            "caffeine.spec",
            "@cacheable",
            "rediscacheconfiguration.defaultcacheconfig(",
        ],
    ),
    (EVICT, &["@cacheevict"]),
    (EVICT_FIRST, &["beforeinvocation=true"]),
    (PUT, &["@cacheput"]),
    (OWN_EXPIRY, &[".expireafter("]),
    (TIME_TO_IDLE, &["timetoidle", "time-to-idle"]),
    (USE_STALE, &["_cache_use_stale"]),
    (WRITE_BEHIND, &["write-behind", "writebehind", "write_behind", "write-delay-seconds"]),
    (PERSISTENCE, &["appendonly", "appendfsync", "min-replicas-to-write"]),
    (WEIGHT, &["maximumweight"]),
];

pub fn find(lines: &[CodeLine]) -> Vec<Found> {
    let has_annotation = lines.iter().any(|(_, line)| line.contains("@Cacheable"));
    let mut all = Vec::new();
    for (number, line) in lines {
        let joined = line.split_whitespace().collect::<String>().to_ascii_lowercase();
        let signs = SIGNS
            .iter()
            .filter(|(_, phrases)| phrases.iter().any(|phrase| joined.contains(phrase)));
        all.extend(signs.map(|(name, _)| Found::new(name, "", *number)));
        if line.starts_with("save ") {
            all.push(Found::new(PERSISTENCE, "", *number));
        }
        if has_annotation && joined.contains("sync=true") && !joined.contains("async=true") {
            all.push(Found::new(SYNC, "", *number));
        }
    }
    all
}

/// `None` if the paste shows no product, or two.
pub fn product(text: &str) -> Option<Product> {
    let is_code = |line: &&str| !line.trim_start().starts_with(['#', '/', '*']);
    let code = text
        .lines()
        .filter(is_code)
        .flat_map(str::split_whitespace)
        .collect::<String>()
        .to_ascii_lowercase();
    let has = |signs: &[&str]| signs.iter().any(|sign| code.contains(sign));
    let is_spring =
        has(&["spring.cache", "spring_cache", "@cache", "cachemanager", "rediscacheconfiguration"])
            || (has(&["spring:"]) && has(&["cache:"]));
    let is_chosen = |name: &str| has(&[&format!("type={name}"), &format!("type:{name}")]);

    // An explicit `spring.cache.type` outweighs other mentions of a product.
    let has_type = is_chosen("caffeine") || is_chosen("redis");
    let caffeine = if has_type { is_chosen("caffeine") } else { has(&["caffeine"]) };
    let redis = if has_type { is_chosen("redis") } else { has(&["redis", "valkey", "maxmemory"]) };
    match (caffeine, redis, has(&["proxy_cache", "fastcgi_cache"])) {
        (true, false, false) => {
            Some(if is_spring { Product::SpringCaffeine } else { Product::Caffeine })
        }
        (false, true, false) => Some(if is_spring { Product::SpringRedis } else { Product::Redis }),
        (false, false, true) => Some(Product::Nginx),
        _ => None,
    }
}
