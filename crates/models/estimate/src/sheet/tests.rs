//! Tests of the estimate sheet with realistic user input, both valid and invalid.

use super::*;
use crate::number::words;

fn value(text: &str, name: &str) -> f64 {
    let sheet = Sheet::read(text);
    let line = sheet.find(name).unwrap();
    match &sheet.lines[line].outcome {
        Some(Ok(outcome)) => outcome.value,
        other => panic!("{name}: {other:?}"),
    }
}

/// The first error in a sheet.
fn fault(text: &str) -> Fault {
    let sheet = Sheet::read(text);
    sheet.lines.iter().find_map(|line| line.outcome.clone()?.err()).expect("a fault")
}

#[test]
fn rates_and_sizes_follow_from_a_number_of_users() {
    let sheet = "users = 300 M users\nactive = users × 50%\nposts = active × 2 posts/user/day\n\
                 peak = posts × 2 in posts/s\nmedia = posts × 10% × 1 MB/post in TB/day\n\
                 five = media × 5 years in PB";
    assert_eq!(value(sheet, "posts"), 300e6 / 86_400.0);
    assert_eq!(words(value(sheet, "peak")), "6,944");
    assert_eq!(value(sheet, "media"), 30e12 / 86_400.0);
    assert!((value(sheet, "five") - 5.475e16).abs() < 1e6);
    let sheet = Sheet::read(sheet);
    assert!(sheet.outcome(5).unwrap().dim.is_comparable_to(&Dim::of(Base::Data)));
}

#[test]
fn a_line_may_use_a_later_one_and_nouns_drop_out_of_sizes() {
    let sheet = "memory = 1 M users × timeline\ntimeline = 800 posts × 8 B\nfree = 64 GB − memory";
    assert_eq!(value(sheet, "memory"), 6.4e9);
    assert_eq!(value(sheet, "free"), 57.6e9);
}

/// The result of “2 students × 40 GB/s” is shown as a data rate, without the students. So the
/// students must not come back when a later line divides this rate by another one.
#[test]
fn a_dropped_noun_does_not_return_in_later_lines() {
    let sheet = "egress = 2 students × 40 GB/s\nlinks = egress / (10 Gbit/s)";
    let sheet = Sheet::read(sheet);
    let Some(Ok(links)) = &sheet.lines[1].outcome else { panic!("{:?}", sheet.lines[1].outcome) };
    assert_eq!((links.value, links.dim.is_plain()), (64.0, true), "{:?}", links.dim);
}

#[test]
fn faults_say_what_and_where() {
    for (text, from, why) in [
        ("a = 5 MB + 3 requests", 4, "bytes and requests cannot be added"),
        (
            "a = 3 requests/s − 2 users/s",
            4,
            "requests per second and users per second cannot be subtracted",
        ),
        ("a = y\ny = a", 3, "need each other’s results: a ← y ← a"),
        ("a = a + 1", 3, "“a” uses itself"),
        ("users = 5\nx = user × 2", 4, "no line is called “user”: did you mean “users”?"),
        ("a = 1 / 0", 4, "divides by zero"),
        ("a = 10^400", 4, "too large"),
        ("a = (1 + 2", 4, "never closed"),
        ("a = 1 + ", 7, "missing at the end"),
        ("a = 80..50", 8, "smaller number first"),
        ("a = 5 MB in days", 4, "bytes cannot be shown in seconds"),
        ("a = 5 m", 6, "minutes, months or a million"),
        ("day = 5", 0, "“day” is a unit already"),
        ("a = 1\na = 2", 0, "line 1 is called “a” already"),
        ("a = 2 MB ^ 1.5", 4, "whole number"),
        ("a = sqrt(4 MB)", 4, "takes a plain number"),
        ("a = 2 (3)", 6, "not expected here"),
        ("a = 3 x", 6, "“x” means ×"),
        ("subs = 5 M users\na = 10% subs", 8, "10% of subs"),
        ("hr = 5\na = hr × 2", 0, "“hr” is a unit already"),
        ("a = 1,5,2", 4, "misplaced comma"),
        ("We expect 10 million users", 0, "a line is a name"),
        (
            "users = 5\na = users/user",
            10,
            "did you mean “users”? To count one of them, write 1 user",
        ),
        ("x = 4\na = 3x", 5, "“x” is a line here"),
        ("a = 3 of 5 servers", 6, "such as 20% of users"),
        ("n = 5\na = 7 users of n", 12, "such as 20% of users"),
        ("= 5", 0, "needs a name"),
    ] {
        let fault = fault(text);
        assert!(fault.why.contains(why), "{text}: {}", fault.why);
        assert_eq!(fault.from, from, "{text}: {}", fault.why);
    }
    let sheet = Sheet::read("a = y + 1\ny = 2 × c");
    let fault = sheet.lines[0].outcome.clone().unwrap().unwrap_err();
    assert!(fault.why.contains("“y” has no value yet: see line 2"));
}

#[test]
fn common_spellings_of_numbers_and_operators_are_accepted() {
    for (text, wanted) in [
        ("a = 1,000,000", 1e6),
        ("a = 1_000", 1e3),
        ("a = 2e9", 2e9),
        ("a = 2 × 10^9", 2e9),
        ("a = 50..80 M users", 65e6),
        ("a = 1..100", 10.0),
        ("a = $5 / 100 GB", 5.0 / 1e11),
        ("a = 0.02 $/GB/month", 0.02 / 1e9 / (31_536_000.0 / 12.0)),
        ("a = 10 Gbps", 1.25e9),
        ("a = 200/s", 200.0),
        ("a = 2 posts per user per day", 2.0 / 86_400.0),
        ("a = 7 days / day", 7.0),
        ("a = max(3, 200)", 200.0),
        ("a = max(3; 1_200)", 1_200.0),
        ("a = ceil(100 TB / 64 GB)", 1_563.0),
        ("a = digits(365 billion, 62)", 7.0),
        ("a = -2^2", -4.0),
        ("a = 2^-2", 0.25),
        ("a = 10% × 50", 5.0),
        ("a = 1.5 billion", 1.5e9),
        ("a = 3 # 4", 3.0),
        ("a = 10 * 50 percent", 5.0),
        ("a = 3 mln", 3e6),
        ("a = 1B users", 1e9),
        ("a = 2 B posts/day", 2e9 / 86_400.0),
        ("a = 2 B", 2.0),
        ("a = 2 B/user", 2.0),
        ("a = 30/min in 1/s", 0.5),
        ("a = 30/min in /s", 0.5),
        ("a = 5 / 50 in %", 0.1),
        ("page = 500 KB/page\na = 2 pages × page", 1e6),
        ("entry = 16 B\na = 800 entries × 8 B/entry", 6_400.0),
        ("chunk = 64 MB\na = 640 MB / chunk", 10.0),
        ("entry = 16 B\na = 32 B per user / entry", 2.0),
        ("d1 = 2 drivers\na = 12 MB / 4 s / d1", 1.5e6),
        ("users = 50 M users\na = 20% of users", 10e6),
        ("users = 50 M users\na = 5..15 % of (users + 10 M users) / 2", 3e6),
        ("users = 50 M users\na = 0.1 of users", 5e6),
        ("users = 50 M users\na = 1/5 of users", 10e6),
        ("users = 50 M users\nshare = 2%\na = share of users", 1e6),
        ("y = 50 users/s\na = 3x y", 150.0),
        ("y = 50 users/s\na = y x 2 X 3", 300.0),
        ("a = 300 M x 2x3", 1.8e9),
        ("x2 = 7\na = 3 * x2", 21.0),
        ("a = 1:4", 0.25),
        ("a: 10 M", 1e7),
        ("a: 10M", 1e7),
        ("- a = 10 M", 1e7),
        ("1. a = 10 M,", 1e7),
        ("**a**: 10 M", 1e7),
        ("a = ~10M", 1e7),
        ("a ≈ about 10M", 1e7),
        ("a = 10 000 000", 1e7),
        ("a = 10\u{2009}000\u{a0}000", 1e7),
        ("a = 10'000'000", 1e7),
        ("a = 10.000.000", 1e7),
        ("a = 1,00,00,000", 1e7),
        ("a = 10 Million", 1e7),
        ("a = 10m users", 1e7),
        ("a = 10 million daily active users", 1e7),
        ("a = 64 GB RAM", 64e9),
        ("a = 2 gb + 5 mb", 2.005e9),
        ("a = 10 M users (assumed)", 1e7),
        ("a = 50-80 M users", 65e6),
        ("a = 50 to 80 M users", 65e6),
        ("a = 100-20", 80.0),
        ("a = 1-20%", 0.8),
        ("Daily active users = 10 M\na = 20 × daily active users / 86400", 2e8 / 86_400.0),
        ("DAU = 10 M\na = dau × 2", 2e7),
        ("Users (daily) = 10 M\na = users (daily) × 2", 2e7),
        ("qps = 3B / 86400\na = qps", 3e9 / 86_400.0),
        ("a = 3B / 86400", 3e9 / 86_400.0),
        ("dau = 3B\na = dau", 3e9),
        ("dau = 10m\na = dau", 1e7),
        ("size = 3B\na = size × 2", 6.0),
        ("a = 3 × 5 = 15", 15.0),
        ("a = 100M (20%)", 1e8),
        ("a = 20% * 10B * 310 bytes", 620e9),
        ("| a | 10 M | assumed |", 1e7),
        ("qps = 50 queries/s\na = qps / 5 qps", 10.0),
        ("rps = 2 M requests/day\na = rps / 1 rps", 2e6 / 86_400.0),
    ] {
        assert!(
            (value(text, "a") - wanted).abs() <= wanted.abs() * 1e-12,
            "{text}: {}",
            value(text, "a")
        );
    }
    assert_eq!(Sheet::read("# a heading\n\n3 × 4").outcome(2).unwrap().value, 12.0);
}

fn shown_last(text: &str) -> String {
    let sheet = Sheet::read(text);
    let last = sheet.lines.len() - 1;
    let shown = crate::shown(&sheet, last);
    shown
        .unwrap_or_else(|| panic!("{text}: {:?}", sheet.lines[last].outcome))
        .text()
        .replace('\u{a0}', " ")
}

/// Rounding applies in the units that the user wrote, such as months or terabytes, not in seconds
/// or bytes.
#[test]
fn rounding_uses_the_displayed_unit() {
    for (text, wanted) in [
        ("bill = ceil(3 instances × $70.20/instance/month)", "$211/month"),
        ("jobs = ceil(2.5 jobs/day) in jobs/day", "3 jobs/day"),
        ("jobs = ceil(2.5 jobs/day)", "3 jobs/day"),
        ("a = ceil(1.5 ms)", "2 ms"),
        ("a = floor(1.5 ms)", "1 ms"),
        ("a = ceil(2.4 TB)", "3 TB"),
        ("a = round(2.4 TB)", "2 TB"),
        ("a = ceil(36 h) in days", "2 days"),
        ("size = 2.4 TB\na = ceil(size) × 2", "6 TB"),
        ("size = 2400 GB in TB\na = ceil(size)", "3 TB"),
        ("a = ceil(3 users × 800.5 GB/user)", "3 TB"),
        ("a = ceil(5 servers / 2)", "3 servers"),
        ("a = ceil(100 TB / 64 GB)", "1,563"),
        ("a = round(0.123) in %", "12%"),
        ("a = ceil(0 TB × 3)", "0 B"),
    ] {
        assert_eq!(shown_last(text), wanted, "{text}");
    }
}

#[test]
fn a_unit_after_a_power_belongs_to_the_whole_power() {
    for (text, wanted) in [
        ("a = 10^6 users", "1 million users"),
        ("a = 5×10^6 users", "5 million users"),
        ("a = 10^9 bytes × 2", "2 GB"),
        ("a = 2 × 10 ** 3 requests/s", "2,000 requests/s"),
        ("a = 10^3..10^4 users", "3,162 users"),
        ("a = 10^3..10^4", "3,162"),
        ("a = 2^-2 GB in MB", "250 MB"),
        ("a = 2^3^2", "512"),
    ] {
        assert_eq!(shown_last(text), wanted, "{text}");
    }
}

#[test]
fn both_ends_of_a_range_may_have_their_unit() {
    for (text, low, high) in [
        ("a = 10 GB..1 TB", 1e10, 1e12),
        ("a = 100ms..1s", 0.1, 1.0),
        ("a = $5..$10/month", 5.0 / 2_628_000.0, 10.0 / 2_628_000.0),
        ("a = $5/month..$10/month", 5.0 / 2_628_000.0, 10.0 / 2_628_000.0),
        ("a = 10 GB..1 TB/day", 1e10 / 86_400.0, 1e12 / 86_400.0),
        ("a = 10 GB..20", 1e10, 2e10),
        ("a = 500..2k users", 500.0, 2e3),
        ("a = 500 users..2k users", 500.0, 2e3),
        ("a = 50..80 M users", 50e6, 80e6),
        ("a = 5..10%", 0.05, 0.1),
    ] {
        let sheet = Sheet::read(text);
        let Some((_, range)) = sheet.literals.first() else {
            panic!("{text}: {:?}", sheet.lines[0].outcome)
        };
        let near = |a: f64, b: f64| (a * range.unit.factor - b).abs() <= b * 1e-12;
        assert!(
            near(range.low, low) && near(range.high, high) && sheet.outcome(0).is_some(),
            "{text}: {range:?}"
        );
    }
    assert!(fault("a = 10 GB..1 s").why.contains("bytes and seconds"));
    assert!(fault("a = 1 TB..10 GB").why.contains("smaller number first"));
}

#[test]
fn abbreviated_rates_are_units() {
    for (text, wanted) in [
        ("a = 2 GBps", "2 GB/s"),
        ("a = 16 Gbps in MBps", "2,000 MB/s"),
        ("a = 5 req/s × 1 day", "432,000 requests"),
        ("a = 5 reqs", "5 requests"),
        ("a = 8.64 M requests/day in qps", "100 requests/s"),
        ("a = 8.64 M queries/day in QPS", "100 queries/s"),
        ("a = 8.64 M queries/day in rps", "100 queries/s"),
        ("a = 50 QPS × 2", "100 queries/s"),
        ("req = 5 users\na = req × 2", "10 users"),
    ] {
        assert_eq!(shown_last(text), wanted, "{text}");
    }
    assert!(fault("a = 5 MB/s in qps").why.contains("cannot be shown"));
}

#[test]
fn long_chains_and_deep_nesting_do_not_overflow_the_stack() {
    let chain: String =
        (0..400).map(|i| format!("l{i} = l{} + 1\n", i + 1)).collect::<String>() + "l400 = 1";
    assert_eq!(value(&chain, "l0"), 401.0);
    assert!(fault(&format!("a = {}1", "(".repeat(300))).why.contains("deep"));
    assert!(fault(&format!("a = {}1", "-".repeat(300))).why.contains("deep"));
    assert!(fault(&format!("a = 1{}", "^2".repeat(150))).why.len() > 3);
}

/// Functions such as `series` and `max` accept hundreds of values. If there are too many, the
/// message names the limit.
#[test]
fn functions_take_hundreds_of_values() {
    let many =
        |function: &str, n: usize| format!("a = {function}{}99.9%)", "99.9%; ".repeat(n - 1));
    let series = value(&many("series(", 300), "a");
    assert!((series - libm::pow(0.999, 300.0)).abs() < 1e-9, "{series}");
    assert!((value(&many("max(", 900), "a") - 0.999).abs() < 1e-12);
    assert!(value(&many("of(150; ", 300), "a") > 0.999_999);
    assert!(
        fault(&many("parallel(", 1_001)).why.contains("1,000 values at most, and these are 1,001")
    );
    assert!(fault(&format!("a = 1{}", " + 1".repeat(300))).why.contains("200 operators at most"));
}

/// A unit such as `day` is rejected as a line name (`day = 86400`). Lines that refer to the name
/// get an error rather than silently using the unit. In a compound unit such as `7 MB/day`, the
/// word still means the unit.
#[test]
fn a_line_that_uses_a_rejected_name_has_no_value() {
    let sheet = Sheet::read("hr = 5\na = hr × 2\nday = 86400\nrps = 10 M / day\nrate = 7 MB/day");
    for (line, name) in [(1, "“hr”"), (3, "“day”")] {
        let why = sheet.lines[line].outcome.clone().unwrap().unwrap_err().why;
        assert!(why.contains(name) && why.contains("see line"), "{why}");
    }
    assert!(sheet.outcome(4).is_some(), "in MB/day, the word is still a unit");
}

#[test]
fn ratios_of_things_are_shown_in_per_cent() {
    assert_eq!(shown_last("a = 10,000 clicks/s / 500,000 queries/s in %"), "2%");
    assert_eq!(
        shown_last("clicks = 10 clicks/s\nqueries = 40 queries/s\na = clicks / queries in %"),
        "25%"
    );
    assert!(fault("a = 5 MB in %").why.contains("cannot be shown"));
}

#[test]
fn headings_and_sentences_are_no_calculations() {
    let sheet = Sheet::read(
        "Traffic estimates\n\
         Assumptions:\n\
         ---\n\
         | Metric | Value |\n\
         |---|---|\n\
         | DAU | 10 M |\n\
         Storage\n",
    );
    let values: Vec<usize> =
        (0..sheet.lines.len()).filter(|line| sheet.lines[*line].outcome.is_some()).collect();
    assert_eq!(values, [5], "{:?}", sheet.lines);
}

#[test]
fn large_numbers_may_be_words() {
    let words = [
        ("hundred", 2),
        ("Thousand", 3),
        ("lakhs", 5),
        ("Mio", 6),
        ("crore", 7),
        ("Billion", 9),
        ("Mrd", 9),
    ];
    for (word, zeros) in words.into_iter().chain([("billions", 9), ("Trillion", 12)]) {
        assert_eq!(
            value(&format!("users = 3 {word} users"), "users"),
            (3 * 10u64.pow(zeros)) as f64,
            "{word}"
        );
    }
}
