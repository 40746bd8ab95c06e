//! Diagnoses one report of `chronyc tracking`, which has lines such as
//! `System time : 0.00184 seconds fast of NTP time`. Each rule returns at most one finding.

use crate::import::answer::{CHECK_RIVALS, Estimate, NO_STRATUM, STEP_RISK, high_stratum, span};
use crate::import::number;
use explainer::own_data::{Finding, Located, Rule};
use explainer::words::quantity;
use parsers::named_rows::Row;

pub const RULES: &[Rule<Row>] = &[
    unsynchronised_clock,
    far_off,
    stratum,
    dispersion,
    rare_updates,
    jumps,
    drift,
    unsettled_rate,
    leap_second,
    reference,
];

const CHECK_SOURCES: &str = "`chronyc sources -v` shows whether its servers answer and agree.";
/// The reference ids of the directives `local` and `manual`. Before chrony 3, they are printed as
/// addresses.
const OWN_CLOCK: [&str; 5] = ["7f7f0101", "127.127.1.1", "4c4f434c", "4d414e55", "77.65.78.85"];
/// NTP's tolerance for the rate of a clock.
const LARGE_DRIFT_PPM: f64 = 500.0;
const LARGE_RATE_ERROR_PPM: f64 = 100.0;
const LARGE_OFFSET_SECONDS: f64 = 0.01;
const STEP_SECONDS: f64 = 1.0;
/// The default of `maxslewrate`.
const FASTEST_SLEW: f64 = 1.0 / 12.0;
const LARGE_DISPERSION_SECONDS: f64 = 0.5;
/// Eight polls at the longest default interval.
pub const LONG_INTERVAL_SECONDS: f64 = 8_192.0;

fn value(report: &Row, field: &'static str) -> Option<Located<f64>> {
    report.read(field, |text| number(text.split_whitespace().next()?))
}

/// The absolute value of a field, if it reaches a limit. A machine without a source has no such
/// values, since chrony then prints placeholders.
fn reaching(report: &Row, field: &'static str, limit: f64) -> Option<Located<f64>> {
    let Located { value, at } = value(report, field)?;
    if !is_synchronised(report) {
        return None;
    }
    (value.abs() >= limit).then_some(Located { value: value.abs(), at })
}

fn begins_with(report: &Row, field: &'static str, starts: &[&str]) -> bool {
    let text = report.cell(field).text.to_ascii_lowercase();
    starts.iter().any(|start| text.starts_with(start))
}

pub fn is_synchronised(report: &Row) -> bool {
    value(report, "Stratum").is_none_or(|stratum| (1.0..NO_STRATUM).contains(&stratum.value))
        && !begins_with(report, "Leap status", &["not"])
        && !begins_with(report, "Reference ID", &["00000000", "0.0.0.0"])
        && !begins_with(report, "Reference ID", &OWN_CLOCK)
}

pub fn estimate(report: &Row) -> Result<Estimate, String> {
    let is_csv = report.has("Reference name");
    let required = |field| {
        let seconds = value(report, field);
        let is_in_seconds =
            is_csv || report.cell(field).text.to_ascii_lowercase().contains("seconds");
        let seconds = if is_in_seconds { seconds } else { None };
        seconds.ok_or_else(|| {
            format!(
                "A report has no readable line “{field}”. Paste the whole output of “chronyc \
                 tracking”."
            )
        })
    };

    let offset = required("System time")?;
    let delay = required("Root delay")?;
    let dispersion = required("Root dispersion")?;
    // The CSV has the correction that is still to be made, which is positive for a slow clock.
    let is_fast = report.cell("System time").text.to_ascii_lowercase().contains("fast");
    let ahead = if is_fast { offset.value } else { -offset.value };
    // The manual of chronyc gives this bound.
    let bound = ahead.abs() + dispersion.value.abs() + 0.5 * delay.value.abs();
    Ok(Estimate { ahead: Located { value: 1e6 * ahead, at: offset.at }, bound: 1e6 * bound })
}

fn unsynchronised_clock(report: &Row) -> Option<Finding> {
    let is_own = begins_with(report, "Reference ID", &OWN_CLOCK);
    let finding = Finding::fault("The clock is not synchronised, so its error has no bound.")
        .because(if is_own {
            "The machine follows its own clock."
        } else {
            "The machine has no usable source."
        })
        .on(["Reference ID", "Stratum", "Leap status"].map(|field| report.cell(field).at));
    (!is_synchronised(report)).then(|| finding.check(CHECK_SOURCES))
}

fn far_off(report: &Row) -> Option<Finding> {
    let offset = reaching(report, "System time", STEP_SECONDS)?;
    let [error, wait] =
        [offset.value, offset.value / FASTEST_SLEW].map(|seconds| span(1e6 * seconds));
    let finding =
        Finding::fault(format!("The clock is {error} off, which chrony corrects only slowly."))
            .because(format!("By default, that takes at least {wait}."));
    let choice = "Whether to step the clock (makestep) instead of waiting.";
    let finding = finding.check(CHECK_SOURCES).decision(
        choice,
        STEP_RISK,
        "https://chrony-project.org/faq.html",
    );
    Some(finding.quoting(offset.at))
}

fn stratum(report: &Row) -> Option<Finding> {
    reaching(report, "Stratum", 1.0)
        .and_then(|own| high_stratum(Located { value: own.value - 1.0, ..own }))
}

fn dispersion(report: &Row) -> Option<Finding> {
    let dispersion = reaching(report, "Root dispersion", LARGE_DISPERSION_SECONDS)?;
    let finding = Finding::risk("The source is poor, new or long silent.").check(CHECK_SOURCES);
    Some(
        finding
            .because(format!("The root dispersion is {}.", span(1e6 * dispersion.value)))
            .quoting(dispersion.at),
    )
}

fn rare_updates(report: &Row) -> Option<Finding> {
    let interval = reaching(report, "Update interval", LONG_INTERVAL_SECONDS)?;
    let finding =
        Finding::risk(format!("The last two updates were {} apart.", span(1e6 * interval.value)));
    Some(finding.check(CHECK_SOURCES).quoting(interval.at))
}

fn jumps(report: &Row) -> Option<Finding> {
    let limit = (estimate(report).ok()?.bound / 1e6).max(LARGE_OFFSET_SECONDS);
    let offset =
        reaching(report, "Last offset", limit).or(reaching(report, "RMS offset", limit))?;
    let finding = Finding::risk("Unless chrony has just started, the clock or its source jumps.");
    Some(
        finding
            .because(format!("A recent offset was {}.", span(1e6 * offset.value)))
            .quoting(offset.at),
    )
}

fn drift(report: &Row) -> Option<Finding> {
    let ppm = reaching(report, "Frequency", f64::MIN_POSITIVE)?;
    let growth = format!(
        "Without chrony, the error would grow by up to {} a day.",
        span(ppm.value * 86_400.0)
    );
    if ppm.value < LARGE_DRIFT_PPM {
        return Some(Finding::note(growth).on([ppm.at]));
    }
    let finding = Finding::risk(format!(
        "The clock drifts by {} ppm, far more than a quartz does.",
        quantity(ppm.value)
    ));
    Some(finding.because(growth).check(CHECK_RIVALS).quoting(ppm.at))
}

fn unsettled_rate(report: &Row) -> Option<Finding> {
    let ppm = ["Skew", "Residual freq"]
        .into_iter()
        .find_map(|field| reaching(report, field, LARGE_RATE_ERROR_PPM))?;
    let finding = Finding::risk("chrony has not settled.")
        .check("`chronyc tracking` should show less in some minutes.");
    Some(
        finding
            .because(format!("The clock’s rate is uncertain by {} ppm.", quantity(ppm.value)))
            .quoting(ppm.at),
    )
}

fn leap_second(report: &Row) -> Option<Finding> {
    let finding = Finding::risk(
        "A leap second is announced, so clocks can differ by 1 s around midnight UTC.",
    );
    begins_with(report, "Leap status", &["insert", "delete"])
        .then(|| finding.on([report.cell("Leap status").at]))
}

fn reference(report: &Row) -> Option<Finding> {
    if !report.has("Reference ID") {
        let finding = Finding::risk(
            "The line “Reference ID” is missing, so the machine may follow its own clock.",
        );
        return Some(finding.on([report.get("System time")?.at]));
    }
    let finding = Finding::limit(
        "The error of the reference clock, such as a receiver or a hypervisor, comes on top.",
    );
    report.is("Stratum", "1").then_some(finding)
}
