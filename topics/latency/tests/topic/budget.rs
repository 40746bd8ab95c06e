//! The p99, the budget, the time between them and the verdict must agree as they are shown.

use super::open;
use explainer::player::*;
use explainer::{Readout, Verdict};

/// The time that a readout displays, in ms.
fn shown_ms(readout: &Readout) -> f64 {
    let units = [("ns", 1e-6), ("µs", 1e-3), ("ms", 1.0), ("s", 1e3)];
    let (_, ms_per_unit) = units.iter().find(|(unit, _)| *unit == readout.unit).unwrap();
    readout.text.replace(',', "").parse::<f64>().unwrap() * ms_per_unit
}

#[test]
fn the_shown_numbers_add_up_and_every_budget_gets_a_verdict() {
    let mut verdicts = std::collections::BTreeSet::new();

    // Each request has budgets below, near and above its p99. `%0A` is a line break.
    for (steps, budgets) in [
        ("a: 3 x 10 ms p99 60 ms", &[60.0, 105.0, 108.0, 110.0, 112.0, 114.0, 118.0, 900.0][..]),
        ("a 10 ms p99 60 ms%0Ab 300 ms p99 1200 ms", &[300.0, 1_180.0, 1_204.0, 1_234.0, 1_290.0]),
        ("a 10 ms p99 60 ms", &[59.9, 60.0, 60.1]),
        ("a 150.3 ms", &[150.0, 150.3, 151.0]),
    ] {
        for budget in budgets {
            let query = format!("show=path&path=budget {budget} ms%0A{steps}").replace(' ', "%20");
            let session = open(&query);
            let readouts = session.readouts();
            let readout_of =
                |key: &str| readouts.iter().find(|readout| readout.key == key).unwrap();
            let gap = shown_ms(readout_of("p99")) - budget;
            let within = readout_of("within").text.parse::<f64>().unwrap_or(100.0);
            assert!(
                (gap.abs() - shown_ms(readout_of("over"))).abs() < 0.005 * gap.abs() + 1e-6,
                "{query}: {gap}, {:?}",
                readout_of("over")
            );

            let check =
                session.checks().into_iter().find(|check| check.key == "budget").expect(&query);
            let (verdict, agrees) = match check.verdict {
                Verdict::Holds => ("below", gap <= 1e-6 && within >= 99.0),
                Verdict::Broken(_, why) if why.contains("too close") => {
                    ("too close", (within - 99.0).abs() < 0.15)
                }
                Verdict::Broken(..) => ("over", gap > 0.0 && within < 99.0),
            };
            assert!(agrees, "{query}: {verdict}, with a gap of {gap} and {within}% in time");
            assert!(
                readout_of("over").label.contains(verdict) && session.describe().contains(verdict),
                "{query}"
            );
            verdicts.insert(verdict);
        }
    }
    assert_eq!(verdicts.len(), 3);
}
