//! Reads what chrony and ntpd report about a machine's clock, and sets up two writes on clocks that
//! are that wrong.

mod answer;
mod chrony;
mod ntpq;

use explainer::own_data::{Import, InputMode, OwnData};
use quantity::{Notation, Unit};

const MOST_BYTES: usize = 1 << 20;

/// A report only changes settings, so the run holds no data.
#[derive(Clone, Default)]
pub struct ClockReports;

impl OwnData for ClockReports {
    const PLAYS_AT_ONCE: bool = true;
    const IMPORTS: &'static [Import] = &[
        Import {
            key: "chrony",
            kind: "chrony",
            title: "chronyc tracking",
            hint: "The output of “chronyc tracking” or “chronyc -c tracking”, from one machine or \
                   from several one after another, up to 1 MB. “chronyc sources” works, too.",
            example: "Reference ID    : C0000205 (192.0.2.5)\n\
                      Stratum         : 3\n\
                      System time     : 0.001840000 seconds fast of NTP time\n\
                      Frequency       : 11.402 ppm slow\n\
                      Root delay      : 0.024310000 seconds\n\
                      Root dispersion : 0.002150000 seconds\n\
                      Leap status     : Normal",
            fit: chrony::fit,
            fields: include_str!("chrony/fields.tsv"),
            input_mode: InputMode::Whole,
            most_bytes: MOST_BYTES,
            read: chrony::read,
        },
        Import {
            key: "ntpq",
            kind: "ntpq",
            title: "ntpq -p",
            hint: "The output of “ntpq -p”, from one machine or from several one after another, up \
                   to 1 MB.",
            example: "     remote           refid      st t when poll reach   delay   offset  jitter\n\
                      ==============================================================================\n\
                      *192.0.2.5       .GPS.            1 u   41   64  377   21.480   -3.112   0.644\n\
                      +192.0.2.9       198.51.100.7     2 u   12   64  377   34.907    1.530   1.209",
            fit: ntpq::fit,
            fields: include_str!("ntpq/fields.tsv"),
            input_mode: InputMode::Whole,
            most_bytes: MOST_BYTES,
            read: ntpq::read,
        },
    ];
}

/// Numbers past a century in milliseconds are no measurements.
const MAX_NUMBER: f64 = 4e12;

fn number(text: &str) -> Option<f64> {
    sim::decimal::parse(text).filter(|value| value.abs() < MAX_NUMBER)
}

fn time_in(unit: Unit, text: &str, units: &[(&str, Unit)]) -> Option<f64> {
    Notation::strict(units)
        .parse(text)
        .ok()
        .filter(|time| time.number.value.abs() < MAX_NUMBER)?
        .in_unit(unit)
}

/// A value of `when` or `poll`: “41”, “17m”.
fn seconds(text: &str) -> Option<f64> {
    time_in(
        Unit::SECOND,
        text,
        &[("m", Unit::MINUTE), ("h", Unit::HOUR), ("d", Unit::DAY), ("y", Unit::YEAR)],
    )
}

/// A time in milliseconds, or with the unit that chronyc and `ntpq -u` add.
fn micros(text: &str) -> Option<f64> {
    let units = [
        ("ns", Unit::NANOSECOND),
        ("us µs", Unit::MICROSECOND),
        ("ms", Unit::MILLISECOND),
        ("s", Unit::SECOND),
        ("", Unit::MILLISECOND),
    ];
    time_in(Unit::MICROSECOND, text, &units)
}
