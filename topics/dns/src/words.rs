//! Words that the picture, the captions and the import share.

use crate::model::{Answer, Data, Source};

/// A TTL, or what is left of one: “300 s”, “59 min”, “24 h”.
pub fn span(seconds: u32) -> String {
    match seconds {
        0..1_000 => format!("{seconds} s"),
        1_000..7_200 => format!("{} min", (seconds + 30) / 60),
        _ => format!("{} h", seconds.saturating_add(1_800) / 3_600),
    }
}

pub fn zone_name(zone: &str) -> &str {
    if zone.is_empty() { "root" } else { zone }
}

pub fn first_label(name: &str) -> &str {
    name.split('.').next().unwrap_or(name)
}

/// What a record says, without its name.
pub fn value(data: &Data) -> &str {
    match data {
        Data::Address(text) | Data::Alias(text) => text,
        Data::NameServers => "name servers",
        Data::Missing => "no such name",
    }
}

pub fn record_type(data: &Data) -> &'static str {
    match data {
        Data::Address(address) if address.contains(':') => "AAAA",
        Data::Address(_) => "A",
        Data::Alias(_) => "CNAME",
        Data::NameServers => "NS",
        Data::Missing => "NXDOMAIN",
    }
}

pub fn outcome(answer: &Answer) -> String {
    let stale = if answer.source == Source::Stale { " (stale)" } else { "" };
    let what = match answer.outcome() {
        None => "SERVFAIL",
        Some(Data::Missing) => "NXDOMAIN",
        Some(data) => value(data),
    };
    format!("{what}{stale}")
}
