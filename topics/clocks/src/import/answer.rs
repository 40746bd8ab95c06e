//! Builds the answer to a pasted report of chrony or ntpd: applies the rules to each clock, and
//! states how wrong the worst clock can be.
//!
//! A server's *stratum* is its distance, in servers, from a reference clock.

use super::ClockReports;
use crate::settings::{Example, MAX_CLOCK_ERROR, Setting, Stamps};
use explainer::own_data::{Finding, Imported, Located, Rank, Reading, Rule, judge};
use explainer::settings::Choice;
use explainer::words::{count, measured_time, quantity};
use std::collections::BTreeMap;

/// Real chains of servers are shorter. Servers that hand out their own clock are usually set to 8
/// or 10.
const HIGH_STRATUM: f64 = 8.0;
/// The stratum of a server that is not synchronised.
pub const NO_STRATUM: f64 = 16.0;
const MOST_EXPLAINED_CLOCKS: usize = 3;
pub const CHECK_UPSTREAM: &str =
    "`chronyc tracking` or `ntpq -p` on a server shows where it gets its time.";
pub const CHECK_RIVALS: &str =
    "`ps -e` shows whether a second time service or a hypervisor’s agent may set the clock.";
pub const STEP_RISK: &str = "The time jumps for every running program. Forwards, leases and TTLs \
                             end early. Backwards, ids can repeat, and new writes can lose to \
                             older ones.";

/// What a synchronised machine knows about its own clock, in microseconds.
pub struct Estimate {
    /// How far the clock is ahead of its source.
    pub ahead: Located<f64>,
    /// The most that the clock can differ from its source.
    pub bound: f64,
}

/// A length of time, which may be days: “3 ms”, “5.2 s”, “70 minutes”.
pub fn span(micros: f64) -> String {
    let seconds = micros.abs() / 1e6;
    let units = [(86_400.0, "days"), (3_600.0, "hours"), (60.0, "minutes"), (1.0, "s")];
    match units.into_iter().find(|(length, _)| seconds >= 3.0 * length) {
        Some((length, unit)) => format!("{} {unit}", quantity(seconds / length)),
        None => measured_time(micros),
    }
}

/// “3 ms ahead of”, “2 s behind”.
pub fn distance(ahead: f64) -> String {
    format!("{} {}", span(ahead), if ahead < 0.0 { "behind" } else { "ahead of" })
}

/// Warns if the stratum of the clock's source is suspiciously high.
pub fn high_stratum(of_source: Located<f64>) -> Option<Finding> {
    let finding = Finding::risk(format!("The source has stratum {}.", quantity(of_source.value)))
        .because("That usually means that a server hands out its own clock.");
    (of_source.value >= HIGH_STRATUM).then(|| finding.check(CHECK_UPSTREAM).on([of_source.at]))
}

/// Judges each report. Of each rule, only the first few findings are kept.
pub fn judge_each<Report>(reports: &[Report], rules: &[Rule<Report>]) -> Vec<Finding> {
    let mut by_rule = BTreeMap::<_, Vec<_>>::new();
    for (report, number) in reports.iter().zip(1..) {
        for mut finding in judge(report, rules) {
            if reports.len() > 1 {
                finding.head = format!("Report {number}: {}", finding.head);
            }
            by_rule.entry((finding.rank, finding.rule)).or_default().push(finding);
        }
    }

    for ((rank, _), findings) in &mut by_rule {
        let most = if *rank == Rank::Limit { 1 } else { MOST_EXPLAINED_CLOCKS };
        if findings.len() > most && *rank != Rank::Limit {
            let more = count(findings.len() - most, "more report");
            let reason = &mut findings[most - 1].reason;
            *reason = format!("{reason} This also concerns {more}.").trim_start().into();
        }
        findings.truncate(most);
    }
    by_rule.into_values().flatten().collect()
}

/// Completes the answer with the error bound of the least certain clock, and with settings for a
/// diagram whose clocks are that wrong. The bound is trusted only if no finding is a warning.
pub fn conclude(reports: usize, mut findings: Vec<Finding>, estimates: &[Estimate]) -> Reading {
    let mut settings = Vec::new();
    if let Some(Estimate { ahead, bound }) =
        estimates.iter().max_by(|a, b| a.bound.total_cmp(&b.bound))
    {
        let clock =
            if reports == 1 { "Your clock" } else { "The least certain synchronised clock" };
        let offset = format!("{clock} is {} its source", distance(ahead.value));
        let most = span(*bound);
        let finding = if findings.iter().any(|finding| finding.rank <= Rank::Risk) {
            Finding::note(offset + ", as last measured.")
                .because(format!("It may be wrong by more than its own bound of {most}."))
        } else {
            Finding::note(format!("{offset}, and can be wrong by up to {most}.")).because(format!(
                "On two such machines, a write can lose to one from {} earlier.",
                span(2.0 * bound)
            ))
        };
        findings.insert(0, finding.on([ahead.at]));
        let error = ((bound / 1e3).round() as i64).clamp(1, MAX_CLOCK_ERROR);
        findings.push(Finding::limit(format!(
            "The diagram shows two writes on clocks that are {error} ms wrong."
        )));
        settings.extend([
            (Setting::Example.key(), Example::Call.word().into()),
            (Setting::Stamps.key(), Stamps::Wall.word().into()),
            (Setting::Drift.key(), "0".into()),
        ]);
        settings.extend(
            [Setting::Skew, Setting::Uncertainty].map(|setting| (setting.key(), error.to_string())),
        );
    }

    let imported = Imported::new("Your clock", count(reports, "report"), findings).checked_for([
        "a clock without a source",
        "a large offset",
        "an unreliable source",
    ]);
    Reading::Done(imported.playing(ClockReports, settings))
}
