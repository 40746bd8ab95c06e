//! The model against the answers of Protego, w3lib and simhash.

use super::runs;
use crawler::model::address::normalise;
use crawler::model::robots::Robots;
use crawler::model::simhash::{fingerprint, hash};
use testkit::Json;

#[test]
fn rulings_are_those_of_protego() {
    let mut compared = 0;
    let mut refused = 0;
    for case in runs::truth("protego").list("vectors") {
        let robots = Robots::parse(case.text("file"));
        for asked in case.list("asked") {
            // Each entry is a URL, the crawler's name, and Protego's answer.
            let url = asked.text(0);
            let agent = asked.text(1);
            let allows = robots.judge(&robots.groups_for(agent), url).allows();
            assert_eq!(allows, asked.bool(2), "{asked} in {:?}", case.text("file"));
            compared += 1;
            refused += usize::from(!allows);
        }
    }

    assert!(refused > compared / 10, "too few rules fit to show a fault");
    runs::agrees(
        "rulings: Protego 0.7, on whether a robots.txt allows a URL; Crawl-delay is left out",
        compared,
    );
}

#[test]
fn normal_forms_are_those_of_w3lib() {
    let truth = runs::truth("w3lib");
    let cases = truth.list("vectors");
    for case in cases {
        assert_eq!(normalise(case.text(0)).as_deref(), Ok(case.text(1)), "{case}");
    }
    runs::agrees(
        "web URLs: w3lib 2.6, on the normal form; user names, unusual IP addresses and hosts \
         outside ASCII are left out",
        cases.len(),
    );
}

#[test]
fn fingerprints_are_those_of_simhash() {
    let truth = runs::truth("simhash");
    let cases = truth.list("vectors");
    for case in cases {
        let hashes: Vec<_> =
            case.list("words").iter().map(|word| hash(word.as_str().unwrap())).collect();
        assert_eq!(format!("{:016x}", fingerprint(&hashes)), case.text("value"), "{case}");
    }
    runs::agrees(
        "fingerprints: the Python package simhash 2.1, on all 64 bits of a list of words",
        cases.len(),
    );
}
