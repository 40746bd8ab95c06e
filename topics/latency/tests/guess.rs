//! Tests of how a reader's guesses are judged.

use latency::guess::*;
use latency::model::table::NUMBERS;

#[test]
fn guesses_are_judged_by_factors() {
    assert_eq!(judge(100.0, 100.0), "You said 100 ns. Spot on.");
    assert!(judge(250.0, 100.0).contains("factor of three"));
    assert!(judge(10.0, 100.0).contains("10 times too short"));
    assert!(judge(1e6, 100.0).contains("10,000 times too long"));
}

/// A guess is correct if it matches the value from any source.
#[test]
fn a_guess_near_any_published_value_is_accepted() {
    for key in ASKED {
        let number = NUMBERS.iter().find(|number| number.key == key).expect(key);
        assert_eq!(
            NUMBERS
                .iter()
                .filter(|other| other.ns == number.ns && ASKED.contains(&other.key))
                .count(),
            1
        );
        for (ns, ..) in number.values() {
            for guess in [ns / 3.0, ns, ns * 3.0] {
                let verdict = judge(guess, number.ns);
                assert!(
                    verdict.contains("Spot on") || verdict.contains("Close enough"),
                    "{key}, {guess}: {verdict}"
                );
            }
        }
        assert!(
            judge(number.ns * 1e4, number.ns).contains("too long")
                && judge(number.ns / 1e4, number.ns).contains("too short")
        );
    }
    assert_eq!(
        judge(50e3, 250e3),
        "You said 50 µs. Close enough to another source: 50 µs (napkin-math March 2026)."
    );
}

#[test]
fn many_guesses_are_summed_up() {
    assert_eq!(calibration(&[(1.0, 1.0), (2.0, 2.0)]), None);
    let verdict = calibration(&[(1.0, 10.0), (1.0, 100.0), (10.0, 10.0)]).unwrap();
    assert!(verdict.contains("3 guesses, 1 had"), "{verdict}");
    assert!(
        verdict.contains("factor of 10, the worst by 100.") && verdict.contains("10 times too low"),
        "{verdict}"
    );
    // The geometric mean of 2 and 8 is 4.
    let verdict = calibration(&[(1.0, 1.0), (2.0, 1.0), (8.0, 1.0), (1.0, 64.0)]).unwrap();
    assert!(
        verdict.contains("factor of 4, the worst by 64. On average, they are neither"),
        "{verdict}"
    );
    assert!(
        calibration(&[(1.0, 10.0), (10.0, 1.0), (5.0, 5.0)]).unwrap().contains("neither too high")
    );
}
