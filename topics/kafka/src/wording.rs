//! Formats moments and durations for the user, so that all texts of this topic write them alike.

use sim::{MS, Micros, SECOND, decimal};

/// A time in seconds with one decimal, such as “1.9 s”.
pub fn secs(at: Micros) -> String {
    format!("{} s", decimal::fixed(at as f64 / SECOND as f64, 1))
}

/// Whether a length of time is too short for seconds with one decimal.
pub fn is_brief(time: Micros) -> bool {
    (1..100 * MS).contains(&time)
}

/// A length of time: “1.9 s”, or “8 ms”.
pub fn length(time: Micros) -> String {
    if is_brief(time) {
        format!("{} ms", decimal::fixed(time as f64 / MS as f64, 0))
    } else {
        secs(time)
    }
}

/// A time in seconds, without the unit: “1.9”, or “0.008”.
pub fn bare_seconds(time: Micros) -> String {
    let decimals = if is_brief(time) { 3 } else { 1 };
    decimal::fixed(time as f64 / SECOND as f64, decimals)
}

/// A time that is added up over partitions: “12.0 partition-seconds”.
pub fn partition_seconds(time: Micros) -> String {
    format!("{} partition-seconds", bare_seconds(time))
}

/// The time for one record: “50 µs”, “1.5 ms” or “2.0 s”.
pub fn per_record(time: Micros) -> String {
    match time {
        ..MS => format!("{time} µs"),
        MS..SECOND => format!("{} ms", decimal::trimmed(time as f64 / MS as f64, 3)),
        SECOND.. => secs(time),
    }
}
