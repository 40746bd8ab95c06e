//! Checks that the changes which the lessons suggest have the results that the lessons promise.

use super::runs::value_of;
use retries::ENTRY;

/// A readout at the end of a step, with one setting changed.
fn tried(slug: &str, number: usize, setting: &str, readout: &str) -> f64 {
    let step = teaching::lesson::archive::step_named(&ENTRY, slug, number).expect(slug);

    // The step's link, without the changed setting and without its time.
    let replaced = [setting.split('=').next(), Some("t")];
    let kept: Vec<_> =
        step.state.split('&').filter(|part| !replaced.contains(&part.split('=').next())).collect();
    value_of(&format!("retries?{setting}&{}&t={}ms", kept.join("&"), step.end() / sim::MS), readout)
}

#[test]
fn controls_do_what_the_lessons_promise() {
    // The lesson, its step, the changed setting, a readout, and the range in which that must end.
    let promises = [
        ("again", 1, "retries=1", "good", 0.0..=0.0),
        ("again", 1, "retries=2", "good", 1.0..=1.0),
        ("storm", 2, "retries=1", "recovered", 0.0..=0.0),
        ("storm", 4, "budget=60", "recovered", 0.0..=0.0),
        ("storm", 5, "shed=40", "recovered", 0.0..=0.0),
        ("jitter", 1, "retries=7", "good", 5.0..=5.0),
        ("jitter", 2, "base=200", "good", 20.0..=25.0),
        ("jitter", 3, "base=50", "good", 5.0..=30.0),
        ("jitter", 4, "backoff=equal", "good", 55.0..=60.0),
        ("breaker", 3, "retries=0", "trips", 0.0..=0.0),
        ("breaker", 4, "rate=10", "running", 2.0..=2.0),
        ("breaker", 5, "shed=10", "wasted", 1.0..=f64::MAX),
        ("layers", 4, "keys=off", "duplicates", 1.0..=f64::MAX),
        ("layers", 5, "hedge=100", "factor", 1.9..=2.0),
    ];
    for (slug, number, setting, readout, promised) in promises {
        let value = tried(slug, number, setting, readout);
        assert!(promised.contains(&value), "{slug}.{number} with {setting}: {readout} is {value}");
    }
}
