//! Tests of the line parser, with the examples in `tests/typed.txt` and with random lines.

use latency::model::numbers::NumberSet;
use latency::model::path::{Line, Path};
use latency::model::read::{around_amount, time_ns};
use latency::model::reading::{Reading, Repetition, Transfer};
use latency::model::sample::run;
use latency::model::show::{MS, time};
use latency::model::table::NUMBERS;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use std::rc::Rc;

/// The rows of `tests/typed.txt`: a request, and either its median or `?` with a part of the
/// expected error.
fn examples() -> impl Iterator<Item = (String, &'static str)> {
    let rows = include_str!("../typed.txt").lines().filter_map(|row| row.split_once(" ⇒ "));
    rows.map(|(text, expected)| (text.replace("\\n", "\n"), expected))
}

/// The median of a request in ns, or its first error.
fn median(text: &str) -> Result<f64, String> {
    let path = Rc::new(Path::read(text));
    let fault = path.faults().next().map(|(_, fault)| fault.why.clone());
    fault.map_or_else(|| Ok(path.at(0.5).unwrap_or_else(|| run(&path, 1, 1).median)), Err)
}

fn first_reading(text: &str) -> Reading {
    Path::with_readings(text).1.remove(0)
}

fn first_line(text: &str) -> Line {
    Path::read(text).lines.remove(0)
}

#[test]
fn what_people_type_is_read_or_refused() {
    let wrong: Vec<_> = examples()
        .filter_map(|(text, expected)| match (median(&text), expected.strip_prefix('?')) {
            (Err(why), Some(cause)) if why.contains(cause.trim()) => None,
            (Ok(ns), None) if (ns / time_ns(expected).unwrap() - 1.0).abs() < 1e-9 => None,
            (found, _) => Some(format!("{text} ⇒ {:?}, not {expected}", found.map(time))),
        })
        .collect();
    assert!(wrong.is_empty(), "{} of {}:\n{}", wrong.len(), examples().count(), wrong.join("\n"));
}

#[test]
fn every_row_of_the_table_has_a_year_and_can_be_typed() {
    for number in NUMBERS {
        assert!(number.year().is_some(), "{}", number.name);
        for name in number.names.iter().chain([&number.name]) {
            assert_eq!(median(name), Ok(number.ns), "{name}");
            assert_eq!(median(&format!("step: 3 × {name}")), Ok(3.0 * number.ns), "{name}");
        }
    }
}

#[test]
fn a_line_says_how_it_was_read() {
    // (line, the step's name, the operands that are marked, the explanation)
    for (text, name, operands, words) in [
        ("- 3 round trips x 70 ms", "round trips", "3|70 ms", "3 × 70 ms, one after another"),
        ("db 20ms x 3", "db", "20ms|3", "3 × 20 ms, one after another"),
        ("30 disk seeks", "disk seeks", "30", "30 × 10 ms · Dean 2007"),
        (
            "send 5 MB over 100 Mbps",
            "send",
            "5 MB|100 Mbps",
            "5 MB is 40 megabits, at 100 megabits a second",
        ),
        ("TLS 1.3 30ms", "TLS 1.3", "30ms", "30 ms, named “TLS 1.3”"),
        ("db 1,5 ms", "db", "1,5 ms", "1.5 ms"),
        ("log in 5ms", "log in", "5ms", ""),
    ] {
        let label = first_line(text).label;
        let reading = first_reading(text);
        let marked =
            reading.operands.into_iter().map(|span| &text[span]).collect::<Vec<_>>().join("|");
        assert_eq!([label, marked, reading.words], [name, operands, words]);
    }
    assert_eq!(
        first_reading("1M x 2 ms").repetition,
        Some(Repetition { count: 1e6, each_ns: 2.0 * MS })
    );
    assert_eq!(
        first_reading("1 MB / 8 Mbps").transfer,
        Some(Transfer { bytes: 1e6, bytes_per_second: 1e6 })
    );
}

#[test]
fn every_answer_to_a_question_is_understood() {
    let cache = "- cache 20 # warm";
    assert_eq!(
        [&first_line(cache).label, &first_reading(cache).question.unwrap().choices[1].line],
        ["cache", "- cache 20 µs # warm"]
    );
    for (text, _) in examples() {
        let below = text.find('\n').map_or("", |end| &text[end..]);
        for choice in first_reading(&text).question.into_iter().flat_map(|asked| asked.choices) {
            let answered = choice.line + below;
            assert_eq!(median(&answered).err(), None, "{answered}");
        }
    }
}

#[test]
fn a_count_can_be_replaced() {
    for (text, expected) in [
        ("db 20ms x 3 # slow", "5 × db 20ms # slow"),
        ("30 disk seeks", "5 × disk seeks"),
        ("3 round trips x 70 ms", "round trips: 5 × 70 ms"),
        ("edge: 2 ms + proxy", "edge: 5 × (2 ms + proxy)"),
        ("shards: all of 3 × 1..2 ms", "shards: 5 × 1..2 ms"),
    ] {
        let (before, after) = around_amount(text, NumberSet::Classic);
        assert_eq!(format!("{before}5 × {after}"), expected);
    }
}

const UNITS: [&str; 10] =
    [" ms", " ms", "us", " s", "", " calls", "%", " MB", " Mbps", " disk seeks"];
/// What may come between two numbers.
const JOINTS: [&str; 16] = [
    " + ", " + ", " x ", " x ", " * ", " / ", " - ", ", ", " ", " at ", " over ", " each, ",
    " db ", " then ", " p99 ", " to ",
];
const PIECES: &str = "( ) ( ) max( 3 0 1e308 5ms 1..2ms 2MB 1Gbps 9% x + - / ^ , : = of all p99 \
                      each per fibre ssd read a twice parallel ± µ # budget hit else \n \n \n \
                      total prev line timeout retries backoff | \n|-|-|\n **";

proptest! {
    #![proptest_config(ProptestConfig {
        cases: ::testkit::tier::count(2_000),
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_number_or_operator_is_dropped(
        parts in prop::collection::vec((select(&JOINTS[..]), select(&UNITS[..])), 1..5),
    ) {
        let numbers = ["71", "53", "37", "13"];
        let mut text = String::new();
        for ((joint, unit), number) in parts.iter().zip(numbers) {
            let joint = if text.is_empty() { "" } else { joint };
            text += &format!("{joint}{number}{unit}");
        }

        // If the line is understood, changing any number or operator must change the result.
        let (path, readings) = Path::with_readings(&text);
        if path.faults().next().is_none() {
            for (number, (_, unit)) in numbers.iter().zip(&parts) {
                // A size may describe a time that is given, and the user is then told so.
                let named = readings[0].words.split_once("named").map_or("", |(_, name)| name);
                let describes = unit.starts_with(" M") && named.contains(number);
                let changed = Path::read(&text.replace(number, "29"));
                prop_assert!(describes || changed.body != path.body, "{number} in {text}");
            }
            for (index, sign) in text.match_indices(['+', 'x', '*', '/']) {
                let other_sign = if sign == "/" { "*" } else { "/" };
                let changed = format!("{}{other_sign}{}", &text[..index], &text[index + 1..]);
                prop_assert!(Path::read(&changed).body != path.body, "{sign} in {text}");
            }
        }
    }

    #[test]
    fn any_order_of_tokens_gives_a_time_or_a_message(
        pieces in prop::collection::vec(select(Vec::from_iter(PIECES.split(' '))), 1..8),
    ) {
        for text in [pieces.join(" "), pieces.concat()] {
            let path = Path::read(&text);
            prop_assert!(path.at(0.5).is_none_or(|ns| ns.is_finite() && ns >= 0.0), "{text}");
            for (index, fault) in path.faults() {
                let line = text.lines().nth(index);
                let marked = line.and_then(|line| line.get(fault.from..fault.to.min(line.len())));
                prop_assert!(marked.is_some(), "{text}");
            }
            around_amount(&text, NumberSet::Today);
        }
    }
}

#[test]
fn half_typed_sheets_keep_all_their_lines() {
    for (text, _) in examples().filter(|(text, _)| text.contains(['\n', ','])) {
        for (at, _) in text.char_indices().step_by(7) {
            for typed in [&text[..at], &text[at..], &format!("{}é{}", &text[..at], &text[at..])] {
                assert_eq!(Path::read(typed).lines.len(), typed.lines().count());
            }
        }
    }
}

#[test]
fn a_step_that_may_not_be_meant_to_add_gets_a_warning() {
    for (text, cause) in [
        ("page 900ms\nCDN saves 200ms", "subtract"),
        ("db 5ms, cross-AZ round trip", "only a label"),
        ("Cold start\ninit 200 ms", "heading"),
        ("TLS handshake", "round trip"),
        ("hit 2ms\nmiss 60ms", "only one"),
        ("heartbeat every 3s", "waited out"),
        ("a 4ms\nb 7ms # in parallel", "in series"),
        ("db p99 60 ms", "do not add up"),
        ("a 1 ms\n    b 2 ms", "too long to be its parts"),
        ("Miss (10%):\n  db 30ms", "Every request"),
        ("t = 20ms\nt = 90ms", "of this name"),
        ("disk = 8ms\nssd = 1ms\n100 * ssd", "does not use"),
    ] {
        assert!(
            Path::read(text)
                .lines
                .iter()
                .filter_map(|line| line.doubt.as_ref())
                .any(|doubt| doubt.contains(cause)),
            "{text}"
        );
    }
}
