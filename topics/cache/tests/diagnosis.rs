//! Tests the import of pasted errors and configurations of caches. For each known error,
//! `errors.tsv` names a simulation run that reproduces it.

use cache::REGISTRATION;
use testkit::pastes::errors;

#[test]
fn every_error_is_produced_by_its_run() {
    let table = include_str!("../src/import/errors.tsv");
    errors::every_error_is_produced_by_its_run(&REGISTRATION, table, "");
}

#[test]
fn settings_are_taken_however_they_are_written() {
    // A pasted configuration, and the settings that it becomes.
    let cases = [
        (
            "Caffeine.newBuilder().maximumSize(1_000).expireAfterWrite(10, TimeUnit.MINUTES)\n\
             .refreshAfterWrite(Duration.ofMinutes(8))",
            "capacity=1000&ttl=600000&place=local&ahead=20&product=caffeine",
        ),
        (
            "proxy_cache_valid 200 302 10m;\nproxy_cache_valid any 1m;\nproxy_cache_lock on;",
            "read=through&ttl=600000&flight=single&product=nginx",
        ),
        ("maxmemory 2gb\nmaxmemory-policy allkeys-lfu", "rule=lfu&product=redis"),
        ("spring.cache.redis.time-to-live=PT1M", "ttl=60000&product=spring-redis"),
        (
            "@Cacheable(value = \"a\", sync = true)\n@CachePut(\"a\")",
            "write=set&flight=single&product=unknown",
        ),
        (
            "CacheBuilder.newBuilder().expireAfterWrite(5, TimeUnit.SECONDS)",
            "ttl=5000&place=local&product=unknown",
        ),
        ("maxmemory-policy noeviction", "product=redis"),
    ];
    for (text, expected) in cases {
        assert_eq!(errors::taken(&REGISTRATION, text), expected, "{text}");
    }
    for (text, _) in cases.iter().filter(|(_, expected)| !expected.is_empty()).take(3) {
        assert!(errors::produces(&REGISTRATION, text, ""), "the run of “{text}” does not open");
    }
}

/// A remedy is a suggested change of settings, and its recipe says how to make it in the product.
#[test]
fn a_real_cache_is_offered_only_remedies_with_a_recipe() {
    for product in ["unknown", "redis", "caffeine", "spring-redis", "spring-caffeine", "nginx"] {
        let link = link::parse(&format!("#/cache?product={product}&write=set&ttl=600000")).0;
        let plan = cache::faults::plan(&*(REGISTRATION.entry.open)(&link).0).unwrap();
        let remedies: Vec<_> =
            plan.guarantees.iter().flat_map(|guarantee| &guarantee.remedies).collect();
        assert!(!remedies.is_empty());
        // The bound is 100 ms, and such a time to live would switch the cache off.
        let is_sound = |name: &str| !name.contains("leases") && !name.contains("TTL");
        assert!(
            remedies.iter().all(|remedy| remedy.recipe.is_some() && is_sound(&remedy.name)),
            "{product}"
        );
    }
}

#[test]
fn two_values_and_unexplained_warnings_come_first() {
    let contradicted = "The running program reports other values";
    errors::assert_first_findings(
        &REGISTRATION,
        &[
            (
                "maxmemory-policy allkeys-lru\n1) \"maxmemory-policy\"\n2) \"noeviction\"",
                contradicted,
            ),
            (
                "hikari.maximum-pool-size=50\nDEBUG HikariConfig - maximumPoolSize........10",
                contradicted,
            ),
            (
                "maxmemory 2gb\nmaxmemory-policy allkeys-lru\nmaxmemory 1gb",
                "The paste has two values for maxmemory.",
            ),
            (
                "maxmemory 2gb\n1) \"maxmemory\"\n2) \"2147483648\"\nOOM command not allowed",
                "Redis has reached",
            ),
            (
                "proxy_cache_valid 200 1m;\nproxy_cache_valid 404 5s;\n10:00 [warn] it is full",
                "Line 3 reports a warning",
            ),
        ],
    );
}
