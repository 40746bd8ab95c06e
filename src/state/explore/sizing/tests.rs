use super::choice::{Estimate, pick};
use super::*;
use crate::state::explore::asking::{self, tests::name, tests::set};
use crate::state::tests::open;
use explainer::page::Meaning::*;

const SHEET: &str = "\
users = 50 M users
traffic = users × 86.4 requests/user/day in requests/s
kept = 22.8 TB
boxes = 8
spread = 3
hot = 2.5 TB
row = 50 kB
front = 25
each = 2,500 requests/s
lanes = 24";

fn own_sheet() -> PageState {
    open(&format!("#/capacity?preset=empty&sheet={}", link::encode(SHEET)))
}

fn link_from(sheet: &PageState, slug: &str, lines: &[(Meaning, &str)]) -> Option<String> {
    let simulator = simulator(slug).unwrap();
    let entry = sheet.history_entry();
    let mut sheet = open(&entry.complete.unwrap_or(entry.fragment));
    for (meaning, line) in lines {
        pick(&mut sheet, simulator, *meaning, line);
    }
    Estimate::of(&sheet).link(simulator)
}

/// Opens a simulator from the sheet above.
fn see(slug: &str, lines: &[(Meaning, &str)]) -> PageState {
    let state = open(&link_from(&own_sheet(), slug, lines).unwrap());
    assert_eq!(state.messages.all(), []);
    state
}

fn setting(state: &PageState, key: &str) -> i64 {
    state.run().setting_value(state.setting_index(key).unwrap())
}

/// The settings for some numbers, without their run.
fn fit_of(slug: &str, numbers: &[(Meaning, f64)]) -> Fit {
    let sizes = numbers.iter().map(|(meaning, value)| (*meaning, (*value, String::new())));
    let schema = crate::explainers::find(slug).unwrap().schema;
    fitted(simulator(slug).unwrap(), &Sizes(sizes.collect()), schema).unwrap()
}

fn parameter(fit: &Fit, key: &str) -> f64 {
    let (_, text) = fit.parameters.iter().find(|(present, _)| *present == key).unwrap();
    match text.strip_suffix("us") {
        Some(micros) => micros.parse::<f64>().unwrap() / 1e3,
        None => text.parse().unwrap(),
    }
}

#[test]
fn a_sheet_from_nothing_opens_no_simulator_until_a_line_is_picked() {
    let sheet = own_sheet();
    for simulator in &SIMULATORS {
        assert_eq!(link_from(&sheet, simulator.slug, &[]), None);
    }
    let estimate = Estimate::of(&sheet);
    let sizes: Vec<_> = estimate.candidates(Data).map(|line| &*line.name).collect();
    assert_eq!(sizes, ["kept", "hot", "row"]);
}

#[test]
fn the_ring_says_what_came_from_the_sheet_and_leads_back() {
    let ring = see("hash-ring", &[(Data, "kept"), (Nodes, "boxes")]);
    assert_eq!(name(&ring), Some("resize"));
    let settings = ["data", "servers", "target", "copies"].map(|key| setting(&ring, key));
    assert_eq!(settings, [22_800, 8, 12, 3]);

    let origin = origin(&ring).unwrap();
    assert_eq!(origin.given, "22.8\u{a0}TB of data (kept) and 8 nodes (boxes).");
    assert_eq!(origin.assumed, "3 replicas and growth by half.");
    assert_eq!((&*origin.scaled, origin.is_changed), ("", false));
    assert_eq!(open(&origin.back.unwrap()).run().annotated_text().text, SHEET);
}

#[test]
fn data_with_its_replicas_is_divided_by_them() {
    let ring = see("hash-ring", &[(Data, "hot"), (ReplicatedData, "kept"), (Replicas, "spread")]);
    assert_eq!(setting(&ring, "data"), 7_600);
}

#[test]
fn a_reload_keeps_the_origin_and_a_shared_link_lacks_the_sheet() {
    let mut ring = see("hash-ring", &[(Data, "kept")]);
    set(&mut ring, "data", "500");
    let reloaded = open(&ring.history_entry().fragment);
    assert_eq!(setting(&reloaded, "data"), 500);
    assert_eq!(origin(&reloaded), origin(&ring));
    assert!(origin(&reloaded).unwrap().is_changed);
    assert!(!link::write(&reloaded.shared_link()).contains("estimate"));

    let entry = ring.topic.entry().unwrap();
    asking::ask(&mut ring, &questions::of(entry)[0]);
    assert_eq!(origin(&ring), None);
}

#[test]
fn the_cache_gets_the_keys_of_the_working_set() {
    let cache = see("cache", &[(WorkingSet, "hot"), (EntrySize, "row"), (Reads, "traffic")]);
    assert_eq!(name(&cache), Some("memory"));
    assert_eq!(
        ["keys", "entry", "rate"].map(|key| setting(&cache, key)),
        [50_000_000, 50_000, 50_000]
    );
}

#[test]
fn quorum_gets_majorities() {
    let quorum = see("quorum", &[(Replicas, "spread")]);
    assert_eq!(name(&quorum), Some("quorums"));
    assert_eq!(["n", "w", "r"].map(|key| setting(&quorum, key)), [3, 2, 2]);
}

#[test]
fn latency_gets_one_servers_share() {
    let latency =
        see("latency", &[(Requests, "traffic"), (Servers, "front"), (ServerSpeed, "each")]);
    assert_eq!(name(&latency), Some("load"));
    assert_eq!(latency.run().annotated_text().text, "server 3.2 ms, 8 workers, 2000/s");
    assert!(!origin(&latency).unwrap().is_changed);
}

#[test]
fn kafka_opens_after_its_deploy() {
    let kafka = see("kafka", &[(Records, "traffic"), (Partitions, "lanes"), (Consumers, "boxes")]);
    assert_eq!(name(&kafka), Some("deploy-cost"));
    let settings = ["rate", "partitions", "consumers", "process"].map(|key| setting(&kafka, key));
    // 70% of 8 consumers' time, divided by 50,000 records.
    assert_eq!(settings, [50_000, 24, 8, 112]);
    assert_eq!(kafka.link().actions.len(), 1);
}

#[test]
fn a_large_system_is_scaled_and_says_how() {
    let ring = fit_of("hash-ring", &[(Data, 6e14), (Nodes, 600.0)]);
    assert_eq!([parameter(&ring, "servers"), parameter(&ring, "data")], [24.0, 24_000.0]);
    assert!(ring.scaled[0].ends_with("Multiply the data that moves by 25."));

    let cache = fit_of("cache", &[(WorkingSet, 2.5e12), (Reads, 3e6)]);
    assert_eq!(parameter(&cache, "keys") * parameter(&cache, "entry"), 2.5e12);
    assert!(cache.scaled[1].ends_with("Multiply its misses by 3."));

    let quorum = fit_of("quorum", &[(Replicas, 9.0)]);
    assert_eq!((parameter(&quorum, "n"), quorum.scaled.len()), (7.0, 1));
}

#[test]
fn kafkas_consumers_stay_as_busy_at_any_size() {
    for (records, consumers, speed, is_scaled) in [
        (500.0, 2.0, 1e3, false),
        (3e4, 40.0, 1e3, false),
        (5e6, 5_010.0, 1e3, true),
        (9e6, 12.0, 1e6, true),
    ] {
        let fit =
            fit_of("kafka", &[(Records, records), (Consumers, consumers), (ConsumerSpeed, speed)]);
        let busy = parameter(&fit, "rate") * parameter(&fit, "process")
            / 1e3
            / parameter(&fit, "consumers");
        assert!(!fit::differs(busy, records / speed / consumers), "{records}: {busy}");
        assert_eq!(!fit.scaled.is_empty(), is_scaled, "{:?}", fit.scaled);
    }
}

#[test]
fn every_example_of_a_system_opens_its_simulators() {
    let schema = crate::explainers::find(SOURCE).unwrap().schema;
    let (_, last) = schema[0].range();
    for preset in testkit::tier::sample((1..=last).map(|value| schema[0].write(value))) {
        let sheet = open(&format!("#/capacity?preset={preset}"));
        let links: Vec<_> =
            SIMULATORS.iter().filter_map(|it| link_from(&sheet, it.slug, &[])).collect();
        assert_eq!(links.is_empty(), ["nines", "machine"].contains(&&*preset), "{preset}");
        for link in links {
            let state = open(&link);
            assert_eq!(state.messages.all(), [], "{preset}: {link}");
            assert!(!origin(&state).unwrap().is_changed, "{preset}: {link}");
        }
    }
}

#[test]
fn no_topic_has_a_setting_with_the_key_of_estimates() {
    let mut settings = crate::explainers::REGISTRY.iter().flat_map(|entry| entry.schema);
    assert!(settings.all(|spec| !link::is_of_estimate(spec.key)));
}

#[test]
fn a_damaged_link_names_its_fault() {
    for (query, why) in [
        ("explore=resize&estimate.data=-4", "write a positive number"),
        ("explore=resize&estimate.data=1e400", "write a positive number"),
        (
            "explore=resize&estimate.nodes=4",
            "the link lacks estimate.data or estimate.replicated-data",
        ),
        ("explore=resize&estimate.data=1e12&estimate.reads=5", "this topic takes no such number"),
        ("explore=balance&estimate.data=1e12", "this question takes no sizes from an estimate"),
    ] {
        let state = open(&format!("#/hash-ring?{query}"));
        assert_eq!(state.messages.all().first().map(|it| &*it.why), Some(why), "{query}");
    }
}

#[test]
fn extreme_numbers_give_valid_settings() {
    for simulator in &SIMULATORS {
        let inputs: Vec<_> = simulator.inputs().collect();
        let schema = crate::explainers::find(simulator.slug).unwrap().schema;
        for corner in 0..1 << inputs.len() {
            let end = |bit| {
                if corner >> bit & 1 == 0 { *inputs::RANGE.start() } else { *inputs::RANGE.end() }
            };
            let numbers: Vec<_> =
                inputs.iter().enumerate().map(|(bit, it)| (*it, end(bit))).collect();
            for (key, value) in fit_of(simulator.slug, &numbers).parameters {
                let spec = schema.iter().find(|spec| spec.key == key);
                assert!(spec.is_none_or(|spec| spec.read(&value).is_ok()), "{key}={value}");
            }
        }
    }
}

#[test]
fn a_pick_stays_with_its_sheet() {
    let ring = simulator("hash-ring").unwrap();
    let line = |state: &PageState| Some(Estimate::of(state).line(Meaning::Data)?.name.clone());
    let mut state = open(&format!("#/capacity?sheet={}", link::encode("stored = 3 TB")));
    pick(&mut state, ring, Meaning::Data, "stored");
    assert_eq!(line(&open(&state.history_entry().fragment)).as_deref(), Some("stored"));

    crate::state::explore::asking::tests::set(&mut state, "preset", "messenger");
    assert_eq!(line(&state), line(&open("#/capacity?preset=messenger")));
}
