//! Request times in logs and tables. Most files of `pastes/times/` hold the same seven requests, at
//! 0.12, 2.1, 2.3, 2.55, 2.8, 5.4 and 9.9 s, from three clients.

use explainer::Choice;
use parsers::paste::{Paste, import_report_with};
use rate_limiting::REGISTRATION;

const ONE_USER: &str = "7 requests from 1 user. The busiest second has 4 requests";
const THREE_USERS: &str = "7 requests from 3 users. The busiest second has 4 requests";

/// How the answer begins for the files that have other requests, or none.
const OTHER_ANSWERS: &[(&str, &str)] = &[
    ("access-log", "5 requests from 2 users. The busiest second has 3 "),
    ("counts-by-status", "310 requests from 1 user. The busiest second has 120 "),
    ("counts-per-minute", "1,860 requests from 1 user. The busiest second has 20 "),
    ("counts-per-second", "793 requests from 1 user. The busiest second has 410 "),
    ("date-and-time-columns", "4 requests from 2 users. The busiest second has 1 "),
    ("dates", "3 requests from 2 users. The busiest second has 2 "),
    ("dates-only", "These are dates without a time of day"),
    ("durations-only", "This text says how long something took"),
    ("excel-no-seconds", "7 requests from 3 users. The busiest second has 1 request."),
    ("excel-rounded", "A spreadsheet has rounded these times"),
    ("grafana-rate", "108 requests from 1 user"),
    ("latencies", "5 requests from 1 user"),
    ("locust-history", "45 requests from 1 user"),
    ("locust-stats", "No field of this text is a time"),
    ("no-times", "This log has requests, but not the times"),
    ("ping", "This text says how long something took"),
    ("pm-clock", "5 requests from 2 users"),
    ("prometheus-range", "22 requests from 1 user"),
    ("prose", "No field of this text is a time"),
    ("second-and-count", "20 requests from 1 user. The busiest second has 12 "),
    ("table", "5 requests from 2 users. The busiest second has 4 "),
    ("uniq-counts", "55 requests from 1 user. The busiest second has 40 "),
    ("unix-ms", "3 requests from 1 user. The busiest second has 2 "),
    ("uvicorn", "This log has requests, but not the times"),
    ("wrk", "This text says how long something took"),
    ("yaml", "No field of this text is a time"),
    ("behind-sidecar", "3 requests from 1 user"),
    ("counts-with-points", "14,600 requests"),
    ("empty-client", "4 requests from 3 users"),
    ("istio-engarde", "4 requests from 3 users"),
    ("istio-inbound", "4 requests from 3 users"),
    ("istio-tcp", "4 requests from 3 users"),
    ("logs-insights", "4 requests from 3 users"),
    ("loki-streams", "12 requests"),
    ("metric-data", "186 requests"),
    ("prometheus-matrix", "150 requests"),
    ("rounded-by-excel", "A spreadsheet has rounded these times"),
];

/// The busiest client of a file with the seven requests. `None`: the file has no clients.
fn busiest_client(name: &str, text: &str) -> Option<&'static str> {
    match name {
        "csv-user-id-first" => Some("1007"),
        "jmeter-csv" => Some("Shoppers 1-1"),
        _ => ["203.0.113.7", "crawler"].into_iter().find(|client| text.contains(client)),
    }
}

/// The report without its title, and with the first finding after the summary.
fn said(text: &str, choices: &[(&str, &str)]) -> String {
    let choice = |(role, option): &(&str, &str)| Choice {
        role: role.to_string(),
        option: option.to_string(),
    };
    let (report, _) = import_report_with(
        &REGISTRATION,
        "times",
        text.as_bytes(),
        &choices.iter().map(choice).collect::<Vec<_>>(),
    );
    report.trim_start_matches("Your requests. ").replace("\n1. ", " ")
}

fn times_paste() -> Paste {
    Paste::of(REGISTRATION.imports.iter().find(|import| import.kind == "times").unwrap())
}

fn files() -> Vec<(String, String)> {
    let samples = testkit::pastes::samples(&rate_limiting::REGISTRATION, "times");
    assert!(!samples.is_empty());
    samples.into_iter().map(|(name, bytes)| (name, String::from_utf8(bytes).unwrap())).collect()
}

#[test]
fn every_log_and_table_has_its_right_answer() {
    let configurations = ["haproxy-backend", "nginx-limit-req", "nginx-upstream"];
    for (name, text) in files() {
        if configurations.contains(&name.as_str()) {
            continue;
        }
        let answer = said(&text, &[]);
        let other_answer = OTHER_ANSWERS.iter().find(|(file, _)| *file == name);
        let is_right = match (other_answer, busiest_client(&name, &text)) {
            (Some((_, start)), _) => answer.starts_with(start),
            (None, Some(client)) => {
                answer.starts_with(THREE_USERS) && answer.contains(&format!("one: {client}."))
            }
            (None, None) => answer.starts_with(ONE_USER),
        };
        assert!(name != "excel-no-seconds" || answer.contains("The times have no seconds"));
        // A finding that begins with “Line” reports a row that could not be read.
        assert!(is_right && !answer.contains("\nLine "), "{name}: {answer}");
    }
}

#[test]
fn a_truncated_file_gets_an_answer_without_a_panic() {
    for (name, text) in files() {
        // Prefixes and suffixes of up to 300 bytes.
        let end = text.len().min(300);
        let start = text.len().saturating_sub(300);
        let cuts =
            (1..8).flat_map(|eighth| [0..end * eighth / 8, start + end * eighth / 8..text.len()]);
        for cut in testkit::tier::sample(cuts) {
            let mut paste = times_paste();
            paste.push(&text.as_bytes()[cut]);
            let found = paste.finish().result;
            assert!(
                !found.map_or_else(|why| why, |imported| imported.summary).is_empty(),
                "{name}"
            );
        }
    }
}

#[test]
fn a_choice_overrules_a_guess_and_ends_its_question() {
    let text =
        "when,ip,tenant\n03/04/2026 23:59:59.9,192.0.2.1,a\n04/04/2026 00:00:00.1,192.0.2.2,a\n";
    // A line of the report that begins with “?” is a question about a guess.
    let guessed = said(text, &[]);
    assert!(
        guessed.starts_with("2 requests from 2 users. The busiest second has 2 ")
            && guessed.contains("\n? ")
    );
    let chosen = said(text, &[("dates", "month first"), ("client", "tenant")]);
    assert!(
        chosen.starts_with("2 requests from 1 user. The busiest second has 1 ")
            && !chosen.contains("\n? ")
    );
    assert!(said(text, &[("client", "nobody")]).contains("There is no “nobody” here"));
}

#[test]
fn a_pasted_configuration_is_refused_with_the_name_of_its_product() {
    for (text, name) in [
        ("upstream app {\n    server 192.0.2.11:8080 weight=3;\n}\n", "nginx"),
        (
            "backend app\n    server a 192.0.2.11:8080\n    timeout connect 5s\n    retries 3\n",
            "HAProxy",
        ),
    ] {
        let mut paste = times_paste();
        paste.push(text.as_bytes());
        assert!(paste.finish().result.is_err_and(|why| why.contains(name)), "{text}");
    }
}
