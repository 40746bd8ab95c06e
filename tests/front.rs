//! The front page's data: every explainer can be found, and every link opens.

use explainer::map::COMPONENTS;
use explainer::{Parts, SettingsSchema, Simulation, View};
use moving_parts::explainers::{REGISTRY, TOPICS, find};
use moving_parts::front::figures::{GROWTH, HEADLINES};
use moving_parts::front::{component_links, index, search};
use moving_parts::thumbnails;
use testkit::runs::{broken, run};

#[test]
fn every_stage_of_the_growing_system_opens_as_a_sheet() {
    let world = |users| {
        scale_out::World::new(&scale_out::Settings { users, ..SettingsSchema::new() }, 0, &())
    };
    for users in scale_out::stages::STAGES.iter().filter_map(|stage| world(1).users_for(stage)) {
        let link = world(users).sheet_link();
        assert!(!broken(&capacity::REGISTRATION, &link[2..]).contains(&"dimensions"), "{users}");
        assert!(
            run(&capacity::REGISTRATION, &link[2..]).data_missing_from_link().is_none(),
            "the sheet is too long for a link"
        );
    }
}

#[test]
fn every_part_of_the_growing_system_leads_to_a_topic() {
    for component in COMPONENTS {
        assert!(find(component_links::main_topic(component)).is_some(), "{component:?}");
    }
}

#[test]
fn every_thumbnail_has_a_run_that_opens_and_shapes_but_no_words() {
    for topic in TOPICS {
        let (sheet, complaints) = thumbnails::of_topic(topic.entry, topic.listing.thumbnail);
        let slug = topic.entry.meta.slug;
        assert!(complaints.is_empty(), "{slug}: {complaints:?}");
        assert!(sheet.parts[0].scene.shapes().count() >= 5, "{slug} looks empty");
        assert!(!draw::svg::sheet_in_both_themes(&sheet).contains("<text"), "{slug}");
    }
}

#[test]
fn every_figure_fits_the_frame_that_the_style_sheet_gives_it() {
    for figure in HEADLINES.iter().map(|headline| &headline.figure).chain([&GROWTH]) {
        let (mut run, complaints) = (find(figure.topic).expect("a topic").open)(&figure.link());
        assert!(complaints.is_empty(), "{}: {complaints:?}", figure.topic);
        for form in [figure.desk, figure.phone] {
            let scene =
                run.scene(&View { parts: Parts::named(run.parts(), form.parts), ..form.view() });
            assert_eq!((scene.width, scene.height), (form.width, form.height), "{}", figure.topic);
            let rule = format!("aspect-ratio: {} / {};", form.width, form.height);
            assert!(include_str!("../assets/front.css").contains(&rule), "{rule}");
        }
    }
}

#[test]
fn every_link_from_a_lesson_s_run_to_another_explainer_opens() {
    let mut links = std::collections::BTreeSet::new();
    for entry in REGISTRY {
        for step in testkit::tier::sample((entry.lessons)().iter().flat_map(|lesson| lesson.steps))
        {
            // What a run links to follows from its settings, so its start is enough.
            let start = link::Link {
                parts: step.link().parts,
                seed: step.link().seed,
                ..Default::default()
            };
            let (player, _) = (entry.open)(&start);
            links.extend(player.form().iter().flat_map(|form| form.links()).map(String::from));
            for neighbour in player.related() {
                if let explainer::RelatedLink::Link(_, address) = neighbour {
                    links.insert(address);
                }
            }
        }
    }
    for address in links {
        let (link, mut complaints) = link::parse(&address);
        let entry = REGISTRY.iter().find(|entry| entry.meta.slug == link.slug).expect(&address);
        complaints.extend((entry.open)(&link).1);
        assert!(complaints.is_empty(), "{address}: {complaints:?}");
    }
}

#[test]
fn every_title_and_search_term_finds_its_page() {
    let file = index::write().unwrap();
    let index = search::read(&file).expect("an index");
    let finds = |query: &str, link: &str| {
        assert!(
            search::search(&index, query).hits.iter().any(|hit| hit.page.link == link),
            "“{query}” does not find {link}"
        );
    };
    testkit::tier::sample(&index.pages).for_each(|page| finds(page.title, page.link));
    for topic in testkit::tier::sample(TOPICS) {
        let slug = topic.entry.meta.slug;
        let offered = (topic.entry.lessons)().iter().filter(|lesson| !lesson.is_retired());
        let of_lessons = offered.map(|it| (it.terms, format!("#/{slug}?lesson={}", it.slug)));
        for (terms, link) in of_lessons.chain([(topic.listing.terms, format!("#/{slug}"))]) {
            terms.split_terminator(',').for_each(|term| finds(term, &link));
        }
    }
}

#[test]
fn questions_find_their_lesson_first() {
    let file = index::write().unwrap();
    let index = search::read(&file).expect("an index");
    let first =
        |query: &str| search::search(&index, query).hits.first().map_or("", |hit| hit.page.link);
    for (query, link) in [
        ("thundering herd", "#/cache?lesson=stampede"),
        ("R + W > N", "#/quorum?lesson=majority"),
        ("r+w>n", "#/quorum?lesson=majority"),
        ("Why is my consumer idle?", "#/kafka?lesson=group"),
        ("why is my replica lagging", "#/replication?lesson=reads"),
        ("phi accrual", "#/gossip?lesson=dead"),
        ("consistant hashin", "#/hash-ring"),
        ("kaf", "#/kafka"),
        ("kafak", "#/kafka"),
        ("", ""),
        ("what is the", ""),
        ("banana bread recipe", ""),
        ("缓存 <😀>", ""),
    ] {
        assert_eq!(first(query), link, "{query}");
    }
}

#[test]
fn a_question_in_everyday_words_finds_its_topic_first_and_offers_the_article() {
    let file = index::write().unwrap();
    let index = search::read(&file).expect("an index");
    for (query, topic) in [
        ("why do all consumers pause when one is killed and rejoins", "kafka"),
        ("can two consumers of one group read the same partition", "kafka"),
        ("ConsumerGroup never starts", "kafka"),
        ("is a failed quorum write rolled back", "quorum"),
        ("how does a replica that was offline get the missed writes", "quorum"),
        ("what fraction of keys gets remapped when going from 4 to 5 shards", "hash-ring"),
        ("my db gets hammered when a popular key expires", "cache"),
        ("why is p99 so much higher than the median", "latency"),
        ("10 million requests per day is how many per second", "capacity"),
        ("cloudfront still serves the old file after a deploy", "cdn"),
        ("mysql slave is hours behind the master", "replication"),
        ("redis memory doubles during bgsave", "redis"),
        ("can I average p99 from several servers in prometheus", "monitoring"),
    ] {
        let hits = search::search(&index, query).hits;
        assert_eq!(hits[0].page.topic, topic, "{query}");
        assert!(hits.iter().any(|hit| hit.link() == format!("#/{topic}")), "{query}");
    }
}

#[test]
fn a_word_that_the_best_topic_lacks_is_named() {
    let file = index::write().unwrap();
    let index = search::read(&file).expect("an index");
    for (query, topic, missing) in [
        ("kafka rebalance takes forever", "kafka", ""),
        ("kafka rebalance on Wednesdays xyzzy", "kafka", "Wednesdays xyzzy"),
        ("etcdserver: no leader", "raft", "etcdserver"),
    ] {
        let found = search::search(&index, query);
        assert_eq!(
            (found.hits[0].page.topic, &*found.missing_words.join(" ")),
            (topic, missing),
            "{query}"
        );
    }
    for query in ["java memory leak", "css grid layout", "git merge conflict"] {
        let found = search::search(&index, query);
        assert!(
            found.hits.is_empty() || !found.missing_words.is_empty(),
            "“{query}” is not taught here"
        );
    }
}

#[test]
fn a_hit_quotes_the_sentence_that_matched() {
    let file = index::write().unwrap();
    let index = search::read(&file).expect("an index");
    for (query, link, words) in [
        (
            "is a failed quorum write rolled back",
            "#/quorum?lesson=linearizable.6",
            "not rolled back",
        ),
        ("reduceByKey", "#/batch?lesson=", "reduceByKey"),
        ("Why does deleted data come back?", "#/quorum?explore=tombstones", "delete"),
    ] {
        let found = search::search(&index, query);
        let hit = &found.hits[0];
        let sentence = found
            .sentence(hit, &explainer::lesson::library::bundle(hit.page.topic).unwrap())
            .expect(query);
        assert!(
            hit.link().starts_with(link) && sentence.contains(words),
            "{query}: {} {sentence}",
            hit.link()
        );
        assert!(!sentence.contains(['*', '`', '[', '{']), "{sentence}");
    }
}

#[test]
fn a_setting_is_found_as_a_configuration_spells_it() {
    let file = index::write().unwrap();
    let index = search::read(&file).expect("an index");
    for query in [
        "max.poll.interval.ms",
        "max.poll.int",
        "KAFKA_MAX_POLL_INTERVAL_MS=9",
        "raise max.poll.interval.ms",
    ] {
        assert_eq!(
            search::search(&index, query).hits[0].address(),
            "#/kafka?find=max.poll.interval.ms",
            "{query}"
        );
    }
    assert_eq!(
        search::search(&index, "maxPollIntervalMs").hits[0].page.title,
        "max.poll.interval.ms"
    );
}

#[test]
fn errors_symptoms_and_calculators_are_found() {
    let file = index::write().unwrap();
    let index = search::read(&file).expect("an index");
    for (query, part) in [
        ("CommitFailedException", "slow(1,"),
        ("commitfailed", "commit=after"),
        ("KafkaJSProtocolError: The coordinator is not aware of this member", "hang(1,"),
        ("cannot achieve consistency level QUORUM", "wl=quorum"),
        ("clusterdown", "placement=redis"),
        ("4 nodes RF 3 QUORUM write fails with two nodes down", "#/quorum"),
        ("in-memory cache stale on other pods", "#/cache?lesson=race"),
    ] {
        let link = search::search(&index, query).hits[0].link();
        assert!(link.contains(part), "{query}: {link}");
    }
    assert_eq!(search::search(&index, "capacity calculator").hits[0].address(), "#/capacity");
    assert!(
        search::search(&index, "RecordTooLargeException").hits[0]
            .about()
            .ends_with("Not simulated here.")
    );
}

#[test]
fn a_course_is_found() {
    let file = index::write().unwrap();
    let index = search::read(&file).expect("an index");
    let course = moving_parts::learning::course::fragment_of_ours("interview");
    assert!(
        search::search(&index, "interview").hits.iter().take(3).any(|hit| hit.address() == course)
    );
}

#[test]
fn a_hit_opens_the_step_that_answers() {
    let file = index::write().unwrap();
    let index = search::read(&file).expect("an index");
    for (query, link) in [
        ("GCRA", "#/rate-limiting?lesson=bucket.5"),
        ("what does partition tolerance mean", "#/cap?lesson=choice.6"),
        ("autocomplete shows wrong results when typing fast", "#/autocomplete?lesson=debounce.3"),
        ("outbox pattern duplicate messages", "#/sagas?lesson=relay.1"),
        ("socket.io send message to user on another server", "#/push?lesson=relay.2"),
        ("layer 4 vs layer 7", "#/load-balancing?lesson=layers.1"),
        ("redlock", "#/raft?lesson=lock.7"),
        ("sharding vs partitioning", "#/sharding?lesson=partition.3"),
        ("why can't a root domain be a CNAME", "#/dns?lesson=lookup.6"),
        ("max-age=0 vs no-cache", "#/cdn?lesson=purge.6"),
        ("bounded staleness", "#/cap?lesson=weak.6"),
        ("leaky bucket", "#/rate-limiting?lesson=bucket.7"),
        ("X-RateLimit headers", "#/rate-limiting?lesson=clients.5"),
        ("Token bucket and leaky bucket", "#/rate-limiting?lesson=bucket.1"),
    ] {
        assert_eq!(search::search(&index, query).hits[0].link(), link, "{query}");
    }
}

#[test]
fn a_product_that_no_step_names_opens_the_real_systems() {
    let file = index::write().unwrap();
    let index = search::read(&file).expect("an index");
    let address = |query: &str| search::search(&index, query).hits[0].address();
    assert_eq!(address("reduceByKey"), "batch.html#/batch/real-systems");
    assert_eq!(address("Mesos"), "batch--scale.html#/batch/scale.real-systems");
    assert_eq!(address("what does partition tolerance mean"), "cap.html#/cap/choice.6");
    assert_eq!(address("GCRA"), "#/rate-limiting?lesson=bucket.5", "the article skips this step");
}

/// A topic, and terms of system design that should lead to it.
const KNOWN_TERMS: &[(&str, &str)] = &[
    (
        "apis",
        "API key, REST, HTTP status codes, JWT, bearer token, idempotent PUT, authentication, \
         authorization",
    ),
    (
        "apis",
        "encryption at rest, gRPC, least privilege, RPC, contract test, access token, client \
         stub, marshalling",
    ),
    ("apis", "PATCH, CRUD, SOAP, HATEOAS, firewall, private network"),
    ("autocomplete", "trie, typeahead, exponential moving average, autocomplete"),
    (
        "b-tree",
        "SQL tuning, database index, bulk load, write amplification, write ahead log, reindexing",
    ),
    (
        "b-tree",
        "secondary index, read amplification, B-tree, working set, primary key, hash index, slow \
         query log",
    ),
    ("b-tree", "VARCHAR"),
    ("batch", "batch processing, gzip, Spark, HDFS, MapReduce, Hadoop, YARN, Mesos, Pregel"),
    (
        "cache",
        "LRU, LFU, FIFO eviction, LIFO eviction, MRU, random replacement, cache aside, write \
         through",
    ),
    (
        "cache",
        "write behind, write around, read through, refresh ahead, cache invalidation, query cache",
    ),
    (
        "cache",
        "object level caching, TTL, cache miss attack, lazy loading, local cache, LRU doubly \
         linked list",
    ),
    ("cache", "active expiration, locality of reference"),
    (
        "cap",
        "weak consistency, strong consistency, CAP theorem, geo-replication, leaderless, single \
         leader, BASE",
    ),
    (
        "cap",
        "soft state, linearizability, strong eventual consistency, chain replication, CP vs AP",
    ),
    ("cap", "partition tolerance, bounded staleness, session guarantee, PACELC"),
    (
        "capacity",
        "read write ratio, QPS, peak QPS, DAU, monthly active users, storage estimate, bandwidth \
         estimate",
    ),
    ("capacity", "80-20 rule, ingress, egress, Pastebin, CPU-bound, memory-bound, four nines"),
    ("capacity", "availability in parallel, MTBF, MTTR, reliability vs availability"),
    (
        "cdn",
        "CDN, Cloudflare, push CDN, pull CDN, signed URL, CloudFront, point of presence, Akamai, \
         long tail",
    ),
    ("cdn", "edge server, client caching, pre-rendering, Varnish, Squid, HTTP headers"),
    (
        "chat",
        "chat system, live comments, WhatsApp, Messenger, group chat, multiple devices, message \
         ID, presence",
    ),
    ("clocks", "vector clock, CockroachDB, total order, causal order, Lamport clock, NTP"),
    (
        "columns",
        "Thrift, field tags, Presto, Avro, serialization, Parquet, row group, ORC, Hive, Athena, \
         data lake",
    ),
    ("columns", "schema evolution, columnar, Protobuf, Delta table"),
    ("connections", "X.509 certificate, TCP, UDP, HTTP/2, encryption in transit, TLS, TIME_WAIT"),
    (
        "connections",
        "handshake, retransmission, flow control, congestion control, connection pooling, VoIP",
    ),
    ("connections", "end-to-end encryption, keep-alive, multiplayer game"),
    (
        "crdt",
        "CRDT, operational transformation, commutative, G-counter, PN-counter, G-set, distributed \
         counter",
    ),
    ("crdt", "handoff counter"),
    (
        "databases",
        "NoSQL, RDBMS, normalization, normal form, 3NF, write-heavy, graph database, data model",
    ),
    (
        "databases",
        "SQL vs NoSQL, schemaless, clustering column, large partition, Cassandra batch, ETL",
    ),
    ("databases", "data warehouse, OLAP, OLTP, wide column, document store, Neo4j, foreign key"),
    (
        "databases",
        "vertical partitioning, referential integrity, read-heavy, Redshift, Pinot, column family",
    ),
    ("databases", "multi-get, Neptune, HBase"),
    (
        "design",
        "bottleneck, SPOF, redundancy, performance vs scalability, overprovisioning, benchmark",
    ),
    ("design", "single point of failure"),
    (
        "dns",
        "DNS, Route 53, NS record, MX record, A record, CNAME, DNS propagation, latency-based \
         routing, GeoDNS",
    ),
    ("dns", "DHCP"),
    (
        "gossip",
        "gossip protocol, heartbeat, configuration service, epidemic broadcast, bimodal multicast",
    ),
    (
        "hash-ring",
        "Memcached, consistent hashing, hotspot, Redis Cluster, distributed cache, twemproxy",
    ),
    (
        "hash-ring",
        "domino effect, jump hash, replication factor, mod N, MurmurHash, xxHash, Ketama, virtual \
         nodes",
    ),
    ("hash-ring", "hot key, distributed hash table, proportional hashing"),
    ("ids", "unique ID generator, auto_increment, UUID, ticket server, Snowflake"),
    (
        "interview",
        "functional requirements, non-functional requirements, high-level design, low-level design",
    ),
    (
        "interview",
        "deep dive, interview time allocation, Ticketmaster, page token, back of the envelope",
    ),
    ("interview", "interview red flags, NALSD, hotel booking"),
    ("isolation", "ACID, pessimistic locking, optimistic locking, two-phase locking, serializable"),
    (
        "isolation",
        "serializable snapshot isolation, repeatable read, read committed, read uncommitted, MVCC",
    ),
    ("isolation", "snapshot isolation, database constraints, cron, VoltDB"),
    (
        "kafka",
        "fire and forget, Kafka, Kafka broker, consumer group, committed offset, rebalancing",
    ),
    (
        "kafka",
        "group coordinator, acks=all, in-sync replicas, Kafka controller, keyed stream, Kinesis",
    ),
    (
        "latency",
        "latency numbers, L1 cache, branch mispredict, mutex, Zippy, disk seek, RTT, p99, context \
         switch",
    ),
    ("latency", "response time, IOPS"),
    (
        "load-balancing",
        "load balancer, HAProxy, nginx, session persistence, L4 load balancing, L7 load balancing",
    ),
    ("load-balancing", "NAT, reverse proxy, sticky sessions, active-passive, hot standby"),
    (
        "load-balancing",
        "cold standby, health check, failover, weighted round robin, least loaded, ELB",
    ),
    (
        "load-balancing",
        "least connections, least response time, IP hash, session affinity, round robin",
    ),
    ("load-balancing", "least bandwidth"),
    (
        "lsm-tree",
        "SSTable, RocksDB, LSM tree, tombstone, compaction, STCS, LCS, TWCS, red-black tree",
    ),
    ("lsm-tree", "write path, read path"),
    (
        "news-feed",
        "news feed, pagination, fanout on write, fanout on read, Twitter, friend recommendation, \
         Instagram",
    ),
    ("news-feed", "feed ranking, privacy settings"),
    (
        "notifications",
        "HTTP 503, Little's law, push notification, APNs, FCM, SMS, Twilio, device token, opt out",
    ),
    ("notifications", "open rate, SendGrid, notification templates"),
    ("paxos", "Chubby, Paxos, Multi-Paxos"),
    (
        "proximity",
        "quadtree, geohash, GEOADD, GEORADIUS, geospatial index, S2, R-tree, ray casting, \
         proximity server",
    ),
    ("proximity", "Uber, Google Maps, Tinder"),
    (
        "push",
        "I/O multiplexing, C10K, C10M, WebSocket, short polling, long polling, webhook, WebSub, \
         SSE",
    ),
    (
        "push",
        "EventSource, MQTT, full-duplex, Redis pub/sub, Redis Streams, epoll, skinny payloads, \
         Netty, Zuul",
    ),
    (
        "queues",
        "message queue, batching, dead letter queue, point to point vs publish subscribe, at \
         least once",
    ),
    (
        "queues",
        "task queue, back pressure, idempotent consumer, SNS, latency vs throughput, RabbitMQ, \
         SQS, Celery",
    ),
    ("queues", "autoscaling, prefetch, AMQP, serverless"),
    (
        "quorum",
        "eventual consistency, Dynamo, Cassandra, key-value store, hinted handoff, anti-entropy, \
         Merkle tree",
    ),
    (
        "quorum",
        "coordinator node, tunable consistency, sloppy quorum, LOCAL_QUORUM, consistency level, \
         read repair",
    ),
    ("quorum", "last write wins, Riak, Voldemort"),
    (
        "raft",
        "ZooKeeper, quorum consensus, fault tolerance, ephemeral node, distributed lock, leader \
         election, etcd",
    ),
    ("raft", "Raft, Redlock, Consul"),
    (
        "rate-limiting",
        "DoS attack, DDoS, rate limiter, throttling, fixed window, leaky bucket, token bucket",
    ),
    ("rate-limiting", "Lua script, quota, sliding window log, sliding window counter"),
    (
        "replication",
        "master slave, multi-master, read your own writes, semisync, multi-leader, active-active",
    ),
    (
        "replication",
        "Redis Sentinel, master-master, replication lag, consistent prefix, monotonic reads",
    ),
    ("replication", "read my writes, read replica, CouchDB"),
    ("retries", "timeout, exponential backoff, jitter, circuit breaker"),
    (
        "sagas",
        "binlog, event-driven architecture, CDC, Debezium, saga, compensating transaction, \
         choreography",
    ),
    (
        "sagas",
        "orchestration, event sourcing, CQRS, immutable ledger, database per service, domain event",
    ),
    ("sagas", "transactional outbox, transaction log tailing, polling publisher, GDPR, Conductor"),
    (
        "scale-out",
        "stateless, session store, multi data center, horizontal scaling, vertical scaling",
    ),
    ("scale-out", "disaster recovery, photo sharing"),
    (
        "search",
        "search engine, Elasticsearch, inverted index, reverse index, reconciliation, system of \
         record",
    ),
    ("search", "derived data, status search"),
    (
        "services",
        "SSL termination, service discovery, CI/CD, aggregator pattern, strangler, monolith",
    ),
    (
        "services",
        "decompose by business capability, API composition, backend for frontend, client-side \
         discovery",
    ),
    (
        "services",
        "server-side discovery, service registry, self registration, A/B testing, canary, API \
         gateway",
    ),
    (
        "services",
        "microservices, containers, externalised configuration, externalized configuration, \
         semaphore",
    ),
    ("services", "domain-driven design, shared database, service-oriented architecture"),
    ("services", "fallacies of distributed computing, UI composition"),
    (
        "sharding",
        "sharding, functional partitioning, denormalization, materialized view, Bigtable, MongoDB",
    ),
    (
        "sharding",
        "shard key, resharding, cross-shard join, cluster proxy, shard proxy, DynamoDB, table \
         partitioning",
    ),
    (
        "sharding",
        "horizontal partitioning, range partitioning, directory-based sharding, list partitioning",
    ),
    ("sharding", "logical partitions, hot partition, partition key, federation, celebrity problem"),
    ("sharding", "composite partitioning, round-robin partitioning, Couchbase"),
    (
        "sketches",
        "frugal streaming, lossy counting, count-min sketch, approximate query, top N songs, \
         Bloom filter",
    ),
    ("sketches", "cuckoo filter"),
    (
        "streams",
        "Flink, kappa architecture, lambda architecture, watermark, count video views, stream \
         processing",
    ),
    ("streams", "pre-aggregation, Spark Structured Streaming, micro-batch, checkpointing"),
    (
        "two-phase-commit",
        "2PC, distributed transaction, 3PC, NewSQL, Spanner, Percolator, TiKV, Paxos Commit",
    ),
    ("two-phase-commit", "fail-stop"),
    (
        "url-shortener",
        "URL shortener, MD5, TinyURL, 301 vs 302, base 62, hash collision, custom URL",
    ),
];

#[test]
fn terms_of_system_design_find_their_topic_among_the_first_three() {
    let file = index::write().unwrap();
    let index = search::read(&file).expect("an index");
    let mut missed = Vec::new();
    for &(topic, terms) in KNOWN_TERMS {
        for term in terms.split(", ") {
            let hits = search::search(&index, term).hits;
            if !hits.iter().take(3).any(|hit| link::parse(&hit.link()).0.slug == topic) {
                missed.push((term, topic));
            }
        }
    }
    assert!(missed.is_empty(), "{missed:?}");
}

#[test]
fn every_count_of_comparisons_names_its_unit() {
    for line in REGISTRY.iter().flat_map(|entry| entry.meta.agreements()) {
        let unit = line
            .split_once(": ")
            .and_then(|(count, _)| count.split_once(' '))
            .map_or("", |(_, unit)| unit);
        assert!(
            unit.starts_with(char::is_lowercase) && unit.chars().count() <= 60 && unit != "cases",
            "{line}"
        );
    }
}
