//! Today's numbers: their data file, their names, and published measurements.

use super::runs;
use NumberSet::{Classic, Today};
use explainer::page::KnownName;
use explainer::{Explainer, OwnData, SettingsSchema, Simulation, revision};
use latency::export::source_url;
use latency::model::numbers::{MEASUREMENTS, Measurement, NumberSet, TODAY_TSV};
use latency::model::path::{Path, time_ns};
use latency::model::table::NUMBERS;
use latency::settings::{KnownNumbers, Settings};
use latency::suggestions::{known_names, known_numbers};
use latency::{World, import::Data};

/// The median of a request. `None` if a line is not understood.
fn ns(text: &str, numbers: NumberSet) -> Option<f64> {
    let path = Path::with_numbers(text, numbers).0;
    if path.faults().next().is_some() { None } else { path.at(0.5) }
}

#[test]
fn every_row_is_complete_and_has_a_source() {
    for line in TODAY_TSV.lines().skip(1) {
        let measurement = Measurement::parse(line, 0)
            .unwrap_or_else(|| panic!("needs 11 cells and a time: {line}"));
        assert!(
            source_url(measurement.source, measurement.year).is_some(),
            "not in sources.tsv: {line}"
        );
        assert!(
            ["measured", "calculated", "second-hand"].contains(&measurement.basis),
            "unknown basis: {line}"
        );
        assert!(["", "ssd", "datacenter"].contains(&measurement.place), "unknown place: {line}");
        let is_in_range = time_ns(measurement.low)
            .zip(time_ns(measurement.high))
            .is_some_and(|(low, high)| (low..=high).contains(&measurement.ns));
        assert!(
            is_in_range || [measurement.low, measurement.high] == ["", ""],
            "bad range: {line}"
        );
        let is_amount =
            |cell: &str| cell.is_empty() || cell.parse::<f64>().is_ok_and(|amount| amount > 0.0);
        assert!(line.split('\t').skip(4).take(2).all(is_amount), "bad size or rate: {line}");
    }
}

#[test]
fn every_spelling_means_its_row() {
    let mut wrong = Vec::new();
    for measurement in MEASUREMENTS.iter() {
        wrong.extend(
            measurement
                .names
                .split(';')
                .filter(|name| ns(&format!("3 × {name}"), Today) != Some(3.0 * measurement.ns)),
        );
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn other_spellings_mean_the_same_in_both_sets() {
    let mut pairs = vec![
        ("inter-AZ RTT", "cross-AZ round trip"),
        ("round trip between availability zones", "cross-AZ round trip"),
        ("cross-zone hop", "cross-AZ round trip"),
        ("intra-AZ round trip", "same-AZ round trip"),
        ("LTE ping", "4G round trip"),
        ("fsync (EBS gp3)", "EBS fsync"),
        ("us-east-1 to eu-west-1 round trip", "Virginia to Ireland"),
        ("Tokyo–Virginia RTT", "Virginia to Tokyo"),
        ("object storage GET", "S3 GET"),
        ("PostgreSQL commit", "Postgres commit"),
        ("TLS 1.3 handshake", "TLS handshake"),
        ("Lambda cold start (Java)", "Java cold start"),
        ("time to first token", "LLM first token"),
    ];
    pairs.retain(|(typed, name)| {
        [Classic, Today].iter().any(|set| ns(typed, *set) != Some(ns(name, Today).unwrap()))
    });
    assert!(pairs.is_empty(), "{pairs:?}");
}

/// The published times are from the sources of the rows, so this checks their use, and not the
/// sources.
#[test]
fn published_cases_are_within_a_factor_of_two() {
    for (text, published_ms) in [
        ("One GET of 128 KiB from S3", 26.0),
        ("A durable write of 8 KiB on EBS gp3", 1.0),
        ("A round trip within one zone", 0.14),
        ("A 5G round trip", 31.0),
        ("read 82 MiB from S3", 1_000.0),
        ("send 620 MB over the network", 1_000.0),
    ] {
        let ms =
            runs::value_of(&format!("latency?numbers=today&path={}", link::encode(text)), "median");
        assert!((0.5..=2.0).contains(&(ms / published_ms)), "{text}: {ms} ms");
    }
}

#[test]
fn a_line_cites_each_of_its_numbers() {
    let words = &Path::with_numbers("4G round trip + disk seek", Classic).1[0].words;
    let parts =
        ["Ofcom 2024", "37 ms to 47 ms", "unconfirmed", "from today’s numbers", "Dean 2007"];
    assert!(parts.iter().all(|part| words.contains(part)), "{words}");
}

/// Ofcom's own 18 to 24 ms would fail:
/// <https://www.choose.net/media/guide/features/mobile-phone-data-coverage-cost-gb.html> gives the
/// UK's four networks 37 to 55 ms in 2022.
#[test]
fn a_4g_round_trip_agrees_with_another_source() {
    assert!((37e6..=55e6).contains(&ns("4G round trip", Today).unwrap()));
}

#[test]
fn only_links_with_a_corrected_number_get_a_notice() {
    let notice = |query: &str| {
        revision::opened(&World::META, &link::parse(&format!("#/latency?rev=4&{query}")).0).1
    };
    let mobile =
        MEASUREMENTS.iter().filter(|measurement| measurement.name.ends_with("G round trip"));
    for name in mobile.flat_map(|notice| notice.names.split(';')).chain(["LTE ping"]) {
        let text = link::encode(&format!("3 × {name}"));
        for query in [format!("path={text}"), format!("do=1s:path({text})")] {
            assert!(
                notice(&query)
                    .is_some_and(|notice| notice.contains("over 4G") && !notice.contains("blob")),
                "{query}"
            );
        }
    }
    assert!(
        notice("numbers=today")
            .is_some_and(|suggestion| suggestion.contains("blob") && !suggestion.contains("4G"))
    );
    for query in ["request=cache", "path=slow%20blob%20get", "path=filter%204GB%205%20ms"] {
        let notice = notice(query).unwrap_or_default();
        assert!(!notice.contains("4G") && !notice.contains("blob"), "{query}: {notice}");
    }
}

#[test]
fn switching_keeps_the_text_and_samples_it_anew() {
    let mut data = Data { path: Some("10 × ssd read".into()), ..Data::default() };
    let classic = World::new(&Settings::new(), 1, &data).setup;
    data.setting_chosen(Settings::SCHEMA.iter().find(|spec| spec.key == "numbers").unwrap());
    let today =
        World::new(&Settings { known_numbers: KnownNumbers::Today, ..Settings::new() }, 1, &data);
    assert_eq!(today.setup.text, classic.text);
    assert!(today.setup.outcome().median < classic.outcome().median);
    assert_eq!(today.baseline().unwrap().0.outcome().median, classic.outcome().median);
}

#[test]
fn actions_use_the_chosen_set() {
    for row in 0..NUMBERS.len() {
        let link = format!("latency?numbers=today&do=1s:clear;2s:add({});3s:more(2)&t=3", row + 1);
        assert_eq!(
            runs::value_of(&link, "median"),
            2.0 * Today.number(row).unwrap().ns / 1e6,
            "{link}"
        );
    }
}

#[test]
fn every_offered_name_is_understood_with_its_value() {
    const ABOVE: &str = "rtt = 50 ms\nuser lookup: 3 ms\nredis 2 ms\ndisk = 7 ms\n";
    let mut wrong = Vec::new();
    for numbers in [Classic, Today] {
        let names = known_names(
            &latency::model::script::read(&format!("{ABOVE}\nlater = 1 s"), numbers),
            4,
            numbers,
        );
        assert_eq!([&names[0].name, &names[3].name], ["disk", "rtt"]);
        assert!(
            names.iter().any(|suggestion| suggestion.name == "cross-AZ round trip")
                && names.iter().all(|button| button.name != "later")
        );
        assert!(
            known_numbers(numbers)
                .iter()
                .all(|button| ns(button.line, numbers) == time_ns(&button.value))
        );
        for KnownName { name, value } in names {
            let path = Path::with_numbers(&format!("{ABOVE}step: 2 × {name}"), numbers).0;
            if path.own_quantiles()[4].map(|(median, _)| median / 2.0) != time_ns(&value) {
                wrong.push(name);
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}
