//! The readouts and checks.

use crate::World;
use crate::gateways::{Gateways, Invariant};
use crate::settings::Settings;
use draw::chart::Chart;
use explainer::{Check, Ranked, Readout, Readouts};

const BYTES_PER_NUMBER: u64 = 8;

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::neutral("good", "served by the end"),
        Ranked::neutral("refused", "refused by the end"),
        Ranked::neutral("peak", "most in one window"),
        Ranked::lower_is_better("unfair", "unfair refusals"),
        Ranked::lower_is_better("mean", "mean latency"),
        Ranked::lower_is_better("memory", "memory per client"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let Gateways { settings, record, trail, .. } = &self.first().topic;
        let others_refused = trail.everyone.refused.total - trail.by_user[0].refused.total;
        let peak_label =
            format!("is the most that one client got through in {} s", settings.window.0);
        let bytes = BYTES_PER_NUMBER * settings.rule().map_or(1, |rule| rule.numbers_stored());
        // 1 if the latest request passed, and 0 if it was refused. A teacher's lesson can use it
        // to highlight a line of pseudocode.
        let latest_passed =
            trail.verdicts_since(0).next().map(|verdict| f64::from(verdict.refusal.is_none()));
        self.with_common_readouts(vec![
            Readout::count("peak", record.peak, &peak_label),
            Readout::count("unfair", record.unfair, "refusals hit users who kept to the limit"),
            Readout::count("others-refused", others_refused as usize, ""),
            Readout::number("latest-passed", latest_passed, 0, "", ""),
            Readout::number(
                "memory",
                Some(bytes as f64),
                0,
                "bytes",
                "are stored for each client, at most",
            ),
        ])
    }

    fn checks(&self) -> Vec<Check> {
        self.first().system.violations.checks(Invariant::CLAIMS)
    }

    fn charts(&self) -> Vec<Chart> {
        self.common_charts()
    }
}
