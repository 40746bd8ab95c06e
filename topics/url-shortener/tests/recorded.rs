//! Replays the answers of two base 62 libraries and of Chromium. `recorder/record.py` records them.

use super::runs;
use testkit::{Json, Value};
use url_shortener::model::base62::Alphabet;
use url_shortener::model::{Browser, Caching, Design, Key, Redirect, Scheme, Shortener};
use url_shortener::settings::Settings;

fn assert_spelling(alphabet: Alphabet, case: &Value, field: &str) {
    let number: u128 = case.text("n").parse().expect("a number");
    assert_eq!(alphabet.encode(number, 1), case.text(field));
    assert_eq!(alphabet.decode(case.text(field)), Some(number));
}

#[test]
fn base_62_agrees_with_the_recorded_libraries() {
    let npm = runs::truth("base62_npm");
    let python = runs::truth("base62_py");
    for case in npm.list("vectors") {
        assert_spelling(Alphabet::LowerFirst, case, "base62");
    }
    for case in python.list("vectors") {
        assert_spelling(Alphabet::LowerFirst, case, "base62_lower_first");
        assert_spelling(Alphabet::UpperFirst, case, "base62_upper_first");
    }
    let what = "numbers: the packages base62 (npm) and pybase62, on how each is written in base \
                62, and read back";
    runs::agrees(what, npm.list("vectors").len() + python.list("vectors").len());
}

#[test]
fn hashed_keys_agree_with_the_recorded_ones() {
    let file = runs::truth("hashed");
    for case in file.list("vectors") {
        let design = Design {
            scheme: Scheme::Hash,
            length: case.u32("length"),
            ..<Settings as explainer::SettingsSchema>::new().design()
        };
        let attempts = Shortener::new(design, 1).shorten(case.text("address"), 0).expect("a key");
        assert_eq!(attempts[0].candidate.key.text(), case.text("key"));
    }

    runs::agrees(
        "addresses: Python’s MD5 with pybase62, on the key that is cut from the hash; further \
         tries after a collision are left out",
        file.list("vectors").len(),
    );
}

#[test]
fn the_browser_asks_the_server_when_the_recorded_one_does() {
    let file = runs::truth("redirects");
    let key = Key::read("key").unwrap();
    let mut clicks = 0;
    for case in file.list("vectors") {
        let caching = match case["control"].as_str() {
            None => Caching::Unstated,
            Some("no-store") => Caching::NoStore,
            Some(control) => {
                Caching::MaxAge(control.trim_start_matches("max-age=").parse().expect("seconds"))
            }
        };
        let redirect = Redirect { status: case.u16("status"), caching };
        let mut browser = Browser::default();
        for click in case.list("clicks") {
            let now = click.u64("ms") / 1_000;
            let target = click["target"].to_string();
            let remembered = browser.recall(key, now);
            assert_eq!(click["asked"], remembered.is_none(), "{case}");
            assert_eq!(
                click["landed"].to_string(),
                remembered.as_deref().unwrap_or(&target),
                "{case}"
            );
            // Page 0 stands for a 404.
            if remembered.is_none() && target != "0" {
                browser.receive(key, redirect, target.into(), now);
            }
            clicks += 1;
        }
    }

    runs::agrees(
        "clicks on a short link: Chromium, on whether it asks the server, and where it lands; \
         other browsers, reloads and a full browser cache are left out",
        clicks,
    );
}
