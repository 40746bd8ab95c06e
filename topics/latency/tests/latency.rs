//! Compares the latency numbers with the lists and measurements that they come from.

use super::runs;
use latency::model::show::humanised;
use latency::model::table::{NUMBERS, PUBLICATIONS, by_length, named};
use serde_json::Value;
use testkit::Json;

/// The published lists and measurements, as they were transcribed from their sources.
fn truth() -> Value {
    serde_json::from_str(include_str!("truth/latency.json")).expect("a file of truth")
}

#[test]
fn every_number_is_what_its_source_says() {
    let truth = truth();
    let lists = [
        "jeff_dean_2007",
        "jeff_dean_2010",
        "norvig",
        "jboner_gist_2012",
        "system_design_primer",
        "bytebytego",
    ];
    let measured = ["napkin_math", "napkin_math_november"];
    assert_eq!(lists.len() + measured.len(), PUBLICATIONS.len());
    let mut used = 0;
    for number in NUMBERS {
        for figure in number.said {
            let context = format!("{}: {}", number.name, figure.name);
            let source_index = usize::from(figure.by);

            // `PUBLICATIONS` has the lists first, and then the measurements.
            let list = lists.get(source_index).map_or_else(
                || &truth[measured[source_index - lists.len()]]["rows"],
                |list| &truth[*list],
            );
            let row = list.items().iter().find(|row| row["name"] == figure.name);
            let row = row.unwrap_or_else(|| panic!("{context}: not in the published list"));

            if figure.derived {
                let bytes_per_ns = row.f64("throughput_GiB_s") * f64::from(1 << 30) / 1e9;
                let bytes = if number.name.contains("1 MB") { 1e6 } else { 1e3 };
                assert!((figure.ns * bytes_per_ns / bytes - 1.0).abs() < 1e-9, "{context}");
            } else if number.name.contains("1 MB") && lists.get(usize::from(figure.by)).is_none() {
                assert_eq!(row.f64("per_1MiB_ns"), figure.ns, "{context}");
            } else {
                let key =
                    if lists.get(usize::from(figure.by)).is_some() { "ns" } else { "latency_ns" };
                assert_eq!(row.f64(key), figure.ns, "{context}");
            }
            used += 1;
        }
    }
    assert!(used > 70, "{used}");

    // The explainer's table uses all rows of the published lists, except for two that are not
    // latencies of their own: sending 1 kB, and executing an instruction.
    for (source_index, list) in lists.iter().enumerate() {
        for row in truth.list(*list) {
            let name = row.text("name");
            let is_quoted = NUMBERS
                .iter()
                .flat_map(|n| n.said)
                .any(|figure| usize::from(figure.by) == source_index && figure.name == name);
            let is_left_out = name.contains("1K bytes over")
                || name.contains("1 KB bytes over")
                || name.contains("instruction");
            assert!(is_quoted != is_left_out, "{list}: {name}");
        }
    }
    runs::agrees(
        "quoted latencies: six published lists and two published sets of measurements, on whether \
         each is copied or converted correctly; nothing was measured anew",
        used,
    );
}

#[test]
fn deans_latest_number_is_quoted_and_large_differences_have_a_reason() {
    for number in NUMBERS {
        let by = |publication: u8| number.said.iter().find(|figure| figure.by == publication);

        // Publication 1 is Dean's talk of 2010, and 0 is that of 2007.
        let first = by(1).or(by(0)).or(number.said.first()).expect("a source");
        assert_eq!(first.ns, number.ns, "{}", number.name);
        let (low, high) = number.range();
        assert_eq!(high > 2.0 * low, !number.why.is_empty(), "{}: {low} to {high}", number.name);
        assert!(
            number.names.iter().all(|name| *name == name.to_lowercase() && named(name).is_some())
        );
    }

    let order = by_length();
    assert!(order.windows(2).all(|pair| NUMBERS[pair[0]].ns <= NUMBERS[pair[1]].ns));
    assert_eq!((NUMBERS[order[0]].key, NUMBERS[order[order.len() - 1]].key), ("l1", "ocean"));
}

/// Compares latencies on a human scale, where a nanosecond is a second, with published ones. The
/// tolerance allows for the two digits of our numbers and the rounding of the published ones.
#[test]
fn humanised_as_published() {
    let size = [
        ("second", 1.0),
        ("minute", 60.0),
        ("hour", 3_600.0),
        ("day", 86_400.0),
        ("month", 2_629_800.0),
        ("year", 31_557_600.0),
    ];
    let truth = truth();
    let rows = truth.list("humanised_x1e9");
    for row in rows {
        let text = humanised(row.f64("ns"));
        let (number, unit) = text.split_once(' ').expect("a number and a unit");
        let size = size.iter().find(|(name, _)| unit.contains(name)).expect("a unit").1;
        let ours = number.parse::<f64>().unwrap_or(0.5) * size;
        for (theirs, within) in
            [(row.f64("exact_seconds_x1e9"), 0.05), (row.f64("published_seconds"), 0.09)]
        {
            assert!((ours / theirs - 1.0).abs() < within, "{}: {text}, {theirs} s", row["name"]);
        }
    }
    runs::agrees(
        "latencies on a human scale: a published list in which a nanosecond lasts a second, \
         within 9%, because both sides round",
        rows.len(),
    );
}
