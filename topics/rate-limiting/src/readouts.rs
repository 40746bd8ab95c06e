//! The readouts and checks.

use crate::gateways::{Gateways, Invariant};
use crate::settings::LimiterKind;
use explainer::report::Claim;
use explainer::{Ranked, Readout};
use flow::{Readouts, System};

const BYTES_PER_NUMBER: u64 = 8;

impl Readouts for Gateways {
    const RANKING: &'static [Ranked] = &[
        Ranked::neutral("good", "served by the end"),
        Ranked::neutral("refused", "refused by the end"),
        Ranked::neutral("peak", "most in one window"),
        Ranked::lower_is_better("unfair", "unfair refusals"),
        Ranked::lower_is_better("mean", "mean latency"),
        Ranked::lower_is_better("memory", "memory per client"),
    ];

    const CHECKS: &'static [Claim] = Invariant::CLAIMS;
    const HAS_STATIONS: bool = false;

    fn readouts(&self, _system: &System) -> Vec<Readout> {
        let Gateways { settings, record, trail, .. } = self;
        let others_refused = trail.everyone.refused.total - trail.by_user[0].refused.total;
        let peak_label =
            format!("is the most that one client got through in {} s", settings.window.0);
        let bytes = BYTES_PER_NUMBER * settings.rule().map_or(1, |rule| rule.numbers_stored());
        // 1 if the latest request passed, and 0 if it was refused. A teacher's lesson can use it
        // to highlight a line of pseudocode.
        let latest_passed =
            trail.verdicts_since(0).next().map(|verdict| f64::from(verdict.refusal.is_none()));
        vec![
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
        ]
    }

    /// How many more requests the first counter would let pass, and what the algorithm calls that
    /// number.
    fn level(&self, system: &System) -> (&'static str, f64) {
        let name = match self.settings.limiter {
            LimiterKind::TokenBucket => "tokens",
            LimiterKind::LeakyQueue => "free places",
            _ => "allowance",
        };
        (name, self.remaining(0, system.now))
    }
}
