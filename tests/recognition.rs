//! Whatever is pasted is offered to the explainer that reads it.

use explainer::own_data::{Advice, Meaning};
use moving_parts::explainers::{READING, TOPICS, find, paste, topic_folder};
use moving_parts::learning::files::is_for_learning;
use moving_parts::recognition::{self, is_misplaced};
use std::fs;
use testkit::tier;

/// The topics that are offered for an input, the best first.
fn offered(bytes: &[u8]) -> Vec<&'static str> {
    recognition::of(bytes).iter().map(|offer| offer.topic.slug).collect()
}

#[test]
fn every_example_is_offered_to_its_explainer_however_it_was_copied() {
    let mut copies = Vec::new();
    for topic in READING {
        for import in topic.imports {
            let text = import.example;
            let utf16 =
                format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
            let forms: [Vec<u8>; 4] = [
                text.into(),
                format!("```\n{text}\n```").into(),
                text.replace('\n', "\r\n").into(),
                utf16,
            ];
            copies.extend(forms.map(|form| (topic.slug, import.kind, form)));
        }
    }

    let mut missed = Vec::new();
    for (slug, kind, bytes) in tier::sample(copies) {
        let offered = offered(&bytes);
        if !offered.contains(&slug) {
            missed.push(format!("{kind} goes to {offered:?}"));
        }
    }
    assert_eq!(missed, [""; 0]);
}

#[test]
fn no_explainer_sends_away_a_paste_that_it_understands() {
    let mut pastes = Vec::new();
    for topic in TOPICS {
        let folder = topic_folder(topic.entry.meta.slug).join("tests/pastes");
        for import in topic.imports {
            let files = testkit::files::list(folder.join(import.kind));
            pastes.extend(files.into_iter().map(|file| (topic, import.kind, file)));
        }
    }
    assert!(pastes.len() > 100, "only {} pastes were found", pastes.len());

    let mut sent_away = Vec::new();
    for (topic, kind, file) in tier::sparse_sample(pastes) {
        let bytes = fs::read(&file).unwrap();
        if !is_misplaced(&recognition::of(&bytes), topic.entry.meta.slug) {
            continue;
        }
        let (_, is_understood) = paste::import_report(topic, kind, &bytes);
        if is_understood {
            sent_away.push(format!("{} goes to {:?}", file.display(), offered(&bytes)));
        }
    }
    assert_eq!(sent_away, [""; 0]);
}

#[test]
fn the_output_of_a_tool_goes_only_to_its_explainer() {
    for (slug, text) in [
        ("cdn", "$ curl -I https://example.org\nHTTP/2 200\ncache-control: max-age=60\n"),
        (
            "push",
            "HTTP/1.1 200 OK\n\
             Content-Type: text/event-stream\n\n\
             id: 1\n\
             data: a\n\n\
             id: 2\n\
             data: b\n\n",
        ),
        ("dns", "# dig example.org\n;; ANSWER SECTION:\nexample.org. 300 IN A 192.0.2.1\n"),
        ("replication", "application_name,replay_lag,sync_state\ndb2,00:00:01,async\n"),
        ("design", "# A shop\nusers: clients rate=10/s -> app\napp: service\n"),
        (
            "isolation",
            "A: BEGIN;\nB: BEGIN;\nA: UPDATE t SET qty = 1 WHERE id = 1;\nA: COMMIT;\nB: COMMIT;\n",
        ),
    ] {
        assert_eq!(offered(text.as_bytes()), [slug], "{text}");
        assert!(
            is_misplaced(&recognition::of(text.as_bytes()), "sketches")
                && !is_for_learning("", text),
            "{text}"
        );
        // This topic takes any file.
        assert!(!is_misplaced(&recognition::of(text.as_bytes()), "file-sync"), "{text}");
    }
}

#[test]
fn two_facts_in_one_paste_go_to_the_explainer_that_joins_them() {
    for (slug, file) in [
        ("hash-ring", "cassandra/one-down-with-keyspace.txt"),
        ("cache", "cache-config/redis-oom-in-spring-script.txt"),
    ] {
        assert_eq!(
            offered(&fs::read(topic_folder(slug).join("tests/pastes").join(file)).unwrap()),
            [slug]
        );
    }
}

#[test]
fn a_table_goes_first_to_the_explainer_that_its_names_suggest() {
    let places = b"name,lat,lon\nmill,48.2,16.3\nbridge,48.3,16.4\n";
    assert_eq!(offered(places)[0], "proximity");
    assert!(!is_misplaced(&recognition::of(places), "search"));
}

#[test]
fn a_list_of_names_is_offered_as_keys_and_as_servers() {
    let offers = recognition::of(b"sessions-fra-01\nsessions-fra-02\nsessions-ams-01\n");
    let of_ring = offers.iter().filter(|offer| offer.topic.slug == "hash-ring");
    assert_eq!(of_ring.map(|offer| offer.kind).collect::<Vec<_>>(), ["keys", "servers"]);
}

#[test]
fn nothing_is_offered_for_unknown_errors_configurations_and_remarks() {
    let texts = include_str!("samples/unknown-pastes.txt").split("~~~~\n");
    let guesses =
        texts.map(|text| (text, offered(text.as_bytes()))).filter(|(_, topics)| !topics.is_empty());
    assert_eq!(guesses.into_iter().collect::<Vec<_>>(), []);
}

#[test]
fn a_unit_or_a_name_decides_which_explainer_comes_first() {
    for (slug, text) in [
        ("cache", "HikariPool-1 - Connection is not available, request timed out after 30000ms\n"),
        ("capacity", "2KB x 200,000 records = 400GB"),
        ("latency", "dns: 20 ms\ndb_query: 35 ms\n"),
        ("latency", "budget 200 ms\nDNS 20 ms\nTLS 40 ms\ndb 3 x 10 ms\n"),
        ("latency", "| Step | Time |\n|---|---|\n| encode | 3 ms |\n| send | 40 ms |\n"),
        ("quorum", "Request timeout for icmp_seq 0\nRequest timeout for icmp_seq 1\n"),
        (
            "quorum",
            "INFO the query took 12 ms\nWARN the query took 340 ms\nINFO the query took 9 ms\n",
        ),
        ("hash-ring", "60412 - 10.3.1.9:11211\n17950 - 10.3.2.18:11211\n"),
    ] {
        assert_eq!(offered(text.as_bytes()).first(), Some(&slug), "{text}");
    }
}

#[test]
fn nothing_is_offered_for_what_is_no_text() {
    assert_eq!(offered(b" \n"), [""; 0]);
    assert_eq!(offered(&b"\x1f\x8b\x08\0\0\0\xfe\n".repeat(50)), [""; 0]);
}

#[test]
fn every_field_leads_to_a_step_that_exists() {
    // An address looks like `quorum/majority.2`.
    let step_at = |address: &str| {
        let (topic, step) = address.split_once('/')?;
        let (slug, number) = step.split_once('.')?;
        teaching::lesson::archive::step_named(find(topic)?, slug, number.parse().ok()?)
    };
    let fields = READING
        .iter()
        .flat_map(|topic| topic.imports)
        .flat_map(|import| Meaning::all_in(import.fields));
    let steps = fields.map(|field| field.step).filter(|step| !step.is_empty());
    assert_eq!(steps.filter(|step| step_at(step).is_none()).collect::<Vec<_>>(), [""; 0]);
}

/// `Finding::advice_in` leaves out a cell that it cannot read, and no sample paste reaches some of
/// the rows.
#[test]
fn all_advice_in_tables_of_rules_can_be_read() {
    let mut tables = Vec::new();
    for folder in ["topics", "crates"] {
        super::tidy::files(&super::tidy::root().join(folder), ".tsv", &mut tables);
    }
    let rows = tables.iter().flat_map(|path| fs::read_to_string(path).unwrap().leak().lines());
    let is_advice =
        |cell: &str| ["Check:", "Remedy:", "Decision:"].iter().any(|kind| cell.starts_with(kind));
    let cells: Vec<_> =
        rows.flat_map(|row| row.split('\t').skip_while(|cell| !is_advice(cell))).collect();
    assert!(cells.len() > 20);
    assert_eq!(cells.iter().find(|cell| Advice::parse(cell).is_none()), None);
}
