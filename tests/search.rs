//! The site's search, on the real index: what readers type leads to the page that answers it.

use moving_parts::explainers::TOPICS;
use moving_parts::front::search::Index;
use moving_parts::front::{index, reader_questions, search};
use std::sync::LazyLock;
use teaching::lesson::Outline;

/// Writing the index takes a second, so all tests share one.
pub fn site_index() -> &'static Index<'static> {
    static INDEX: LazyLock<Index> =
        LazyLock::new(|| search::read(index::write().unwrap().leak()).expect("an index"));
    &INDEX
}

#[test]
fn every_title_and_search_term_finds_its_page() {
    let index = site_index();
    let finds = |query: &str, link: &str| {
        assert!(
            search::search(index, query).hits.iter().any(|hit| hit.page.link == link),
            "“{query}” does not find {link}"
        );
    };
    testkit::tier::sample(&index.pages).for_each(|page| finds(page.title, page.link));
    for topic in testkit::tier::sample(TOPICS) {
        let slug = topic.entry.meta.slug;
        let offered = teaching::lessons_of(topic.entry).iter();
        let of_lessons =
            offered.map(|lesson| (lesson.terms, format!("#/{slug}?lesson={}", lesson.slug)));
        for (terms, link) in of_lessons.chain([(topic.listing.terms, format!("#/{slug}"))]) {
            terms.split_terminator(',').for_each(|term| finds(term, &link));
        }
    }
}

#[test]
fn every_lesson_has_readers_questions_and_each_names_a_live_step() {
    const FEWEST: usize = 3;
    let mut wrong = Vec::new();
    for topic in TOPICS {
        let slug = topic.entry.meta.slug;
        let mut unclaimed = reader_questions::of(slug).unwrap();
        let chapters = Outline::of(teaching::lessons_of(topic.entry)).chapters();
        for lesson in chapters {
            let steps: Vec<_> = lesson.steps.iter().map(|step| step.name).collect();
            let own = unclaimed.extract_if(.., |question| {
                question.lesson == lesson.slug && steps.contains(&question.step)
            });
            if own.count() < FEWEST {
                wrong.push(format!("{slug}: “{}” needs {FEWEST} questions", lesson.slug));
            }
        }
        for question in unclaimed {
            wrong.push(format!("{slug}: “{}” names no step that is searched", question.text));
        }
    }
    assert!(wrong.is_empty(), "in topics/NAME/search.txt:\n{}", wrong.join("\n"));
}

#[test]
fn a_reader_s_question_opens_the_step_that_answers_it() {
    let index = site_index();
    let mut missed = Vec::new();
    for topic in testkit::tier::sample(TOPICS) {
        let slug = topic.entry.meta.slug;
        for question in reader_questions::of(slug).unwrap() {
            let link = format!("#/{slug}?lesson={}.{}", question.lesson, question.step);
            let hits = search::search(index, &question.text).hits;
            if !hits.iter().any(|hit| hit.link() == link) {
                missed.push(format!("“{}” does not find {link}", question.text));
            }
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

#[test]
fn questions_find_their_lesson_first() {
    let index = site_index();
    let first =
        |query: &str| search::search(index, query).hits.first().map_or("", |hit| hit.page.link);
    for (query, link) in [
        ("thundering herd", "#/cache?lesson=stampede"),
        ("R + W > N", "#/quorum?lesson=quorum-rule"),
        ("r+w>n", "#/quorum?lesson=quorum-rule"),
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
    let index = site_index();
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
        let hits = search::search(index, query).hits;
        assert_eq!(hits[0].page.topic, topic, "{query}");
        assert!(hits.iter().any(|hit| hit.link() == format!("#/{topic}")), "{query}");
    }
}

#[test]
fn a_word_that_the_best_topic_lacks_is_named() {
    let index = site_index();
    for (query, topic, missing) in [
        ("kafka rebalance takes forever", "kafka", ""),
        ("kafka rebalance on Wednesdays xyzzy", "kafka", "Wednesdays xyzzy"),
        ("etcdserver: no leader", "raft", "etcdserver"),
    ] {
        let found = search::search(index, query);
        assert_eq!(
            (found.hits[0].page.topic, &*found.missing_words.join(" ")),
            (topic, missing),
            "{query}"
        );
    }
    for query in ["java memory leak", "css grid layout", "git merge conflict"] {
        let found = search::search(index, query);
        assert!(
            found.hits.is_empty() || !found.missing_words.is_empty(),
            "“{query}” is not taught here"
        );
    }
}

#[test]
fn a_hit_quotes_the_sentence_that_matched() {
    let index = site_index();
    for (query, link, words) in [
        (
            "is a failed quorum write rolled back",
            "#/quorum?lesson=linearizable.6",
            "not rolled back",
        ),
        ("reduceByKey", "#/batch?lesson=", "reduceByKey"),
        ("Why does deleted data come back?", "#/quorum?explore=tombstones", "delete"),
    ] {
        let found = search::search(index, query);
        let hit = &found.hits[0];
        let sentence = found
            .sentence(hit, &teaching::lesson::library::bundle(hit.page.topic).unwrap())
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
    let index = site_index();
    for query in [
        "max.poll.interval.ms",
        "max.poll.int",
        "KAFKA_MAX_POLL_INTERVAL_MS=9",
        "raise max.poll.interval.ms",
    ] {
        assert_eq!(
            search::search(index, query).hits[0].address(),
            "#/kafka?find=max.poll.interval.ms",
            "{query}"
        );
    }
    assert_eq!(
        search::search(index, "maxPollIntervalMs").hits[0].page.title,
        "max.poll.interval.ms"
    );
}

#[test]
fn errors_symptoms_and_calculators_are_found() {
    let index = site_index();
    // Each query, and a part of the link that its first hit must open.
    for (query, part) in [
        ("CommitFailedException", "slow(1,"),
        ("commitfailed", "commit=after"),
        ("KafkaJSProtocolError: The coordinator is not aware of this member", "hang(1,"),
        ("cannot achieve consistency level QUORUM", "wl=quorum"),
        ("clusterdown", "placement=redis"),
        ("4 nodes RF 3 QUORUM write fails with two nodes down", "#/quorum"),
        ("in-memory cache stale on other pods", "#/cache?lesson=race"),
        ("We went to three pods, and the backend gets three times our limit", "gateways.1"),
    ] {
        let link = search::search(index, query).hits[0].link();
        assert!(link.contains(part), "{query}: {link}");
    }
    assert_eq!(search::search(index, "capacity calculator").hits[0].address(), "#/capacity");
    assert!(
        search::search(index, "RecordTooLargeException").hits[0]
            .about()
            .ends_with("Not simulated here.")
    );
}

#[test]
fn a_course_is_found() {
    let index = site_index();
    let course = moving_parts::learning::course::fragment_of_ours("interview");
    assert!(
        search::search(index, "interview").hits.iter().take(3).any(|hit| hit.address() == course)
    );
}

#[test]
fn a_hit_opens_the_step_that_answers() {
    let index = site_index();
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
        assert_eq!(search::search(index, query).hits[0].link(), link, "{query}");
    }
}

#[test]
fn a_product_that_no_step_names_opens_the_real_systems() {
    let index = site_index();
    let address = |query: &str| search::search(index, query).hits[0].address();
    assert_eq!(address("reduceByKey"), "batch.html#/batch/real-systems");
    assert_eq!(address("Mesos"), "batch--scale.html#/batch/scale.real-systems");
    assert_eq!(address("what does partition tolerance mean"), "cap.html#/cap/choice.6");
    assert_eq!(address("GCRA"), "#/rate-limiting?lesson=bucket.5", "the article skips this step");
}

#[test]
fn terms_of_system_design_find_their_topic_among_the_first_three() {
    let index = site_index();
    let mut missed = Vec::new();
    for line in include_str!("samples/search-terms.txt").lines().skip(1) {
        let (topic, terms) = line.split_once(": ").expect(line);
        for term in terms.split(", ") {
            let hits = search::search(index, term).hits;
            if !hits.iter().take(3).any(|hit| link::parse(&hit.link()).0.slug == topic) {
                missed.push((term, topic));
            }
        }
    }
    assert!(missed.is_empty(), "{missed:?}");
}

/// A measure for changes to the ranking, which no single query should decide.
#[test]
fn four_in_five_symptoms_find_their_topic_among_the_first_three() {
    let index = site_index();
    let lines: Vec<_> = include_str!("samples/search-symptoms.txt").lines().skip(1).collect();
    let mut missed = Vec::new();
    for line in &lines {
        let (topics, symptom) = line.split_once(": ").expect(line);
        let hits = search::search(index, symptom).hits;
        if !hits.iter().take(3).any(|hit| topics.split(' ').any(|topic| topic == hit.page.topic)) {
            missed.push(line);
        }
    }
    assert!(5 * missed.len() <= lines.len(), "{missed:#?}");
}
