//! Pasted timings become settings, and nothing else of them is kept.

use connections::import::Timings;
use explainer::{Fit, OwnData};
use parsers::paste::{self, Answer};

const HAR: &str = include_str!("pastes/timings/har-with-secrets.txt");

fn import(text: &str) -> Answer {
    paste::read(&Timings::IMPORTS[0], text.as_bytes())
}

#[test]
fn no_secret_of_a_har_file_reaches_a_link_or_a_message() {
    let misplaced = HAR.replace("\"wait\": 130", "\"wait\": \"SECRET\"");
    for (text, is_valid) in [(HAR, true), (&misplaced, false), (&HAR[..HAR.len() / 2], false)] {
        let answer = import(text);
        assert_eq!(answer.result.is_ok(), is_valid);
        let words = answer.words();
        let imported = answer.result.unwrap_or_default();
        let mut data = Timings;
        imported.data.into_iter().for_each(|made| data.adopt(made));
        let shown = format!("{:?}", (words, imported.set, data.to_link()));
        assert!(text.contains("SECRET") && !shown.to_uppercase().contains("SECRET"), "{shown}");
    }
}

#[test]
fn phases_become_settings() {
    let curl = Timings::IMPORTS[0].example;
    for (text, expected) in [(HAR, ["80", "51", "64"]), (curl, ["82", "40", "84"])] {
        let set = import(text).result.unwrap().set;
        let value_of = |wanted| &set.iter().find(|(key, _)| *key == wanted).unwrap().1;
        assert_eq!(["rtt", "work", "size"].map(value_of), expected);
    }
}

#[test]
fn similar_names_in_a_body_or_in_curls_json_are_no_times() {
    assert!(import(include_str!("pastes/timings/body-before.txt")).words().contains("1,871 ms"));

    let from_json = import(include_str!("pastes/timings/json.txt")).result.unwrap();
    assert!(from_json.set.contains(&("size", "30".into())));
    assert!(import("{\n \"total\": 17\n}\nConnect: 0.1\nTTFB: 0.2\nTotal: 0.3").result.is_err());
}

#[test]
fn the_time_before_the_request_is_sent_is_not_the_servers() {
    let answer = import(include_str!("pastes/timings/phases-above-moments.txt"));
    let words = answer.words();
    assert!(
        words.contains("TLS") && words.contains("121 ms") && !words.contains("149 ms"),
        "{words}"
    );
    assert!(answer.result.unwrap().set.contains(&("work", "7".into())));
}

#[test]
fn a_har_file_is_likely_but_a_log_with_its_words_is_not() {
    let fit = Timings::IMPORTS[0].fit;
    let har = include_str!("pastes/timings/har-playwright-tls.txt");
    assert_eq!(
        [har, &har[..500]].map(fit),
        [Fit::Likely; 2],
        "other explainers read HAR files too"
    );
    assert_eq!(fit(r#"{"log": "saved", "creator": 7}"#), Fit::No);
}

#[test]
fn a_slow_answer_to_a_post_is_not_blamed_on_the_transfer() {
    for text in [
        include_str!("pastes/timings/curl-post-http2.txt"),
        include_str!("pastes/timings/curl-upload.txt"),
    ] {
        assert!(import(text).words().contains("is the request with its answer"));
    }
}

#[test]
fn a_file_beyond_the_limit_is_refused() {
    assert!(import(&"x".repeat(65 << 20)).words().contains("64 MB"));
}
