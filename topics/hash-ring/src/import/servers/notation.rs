//! Small parsers for the ways in which lists of servers write an address, a weight or a status.

use link::shorten;
use quantity::{Notation, Separators, Unit};
use sim::decimal;

/// Whether a status of kubectl, Docker or Consul describes a working server: “2/2”, “Up 2 hours”,
/// “alive”.
pub fn is_working(status: &str) -> bool {
    const WORKING: [&str; 10] =
        ["", "running", "ready", "up", "alive", "active", "healthy", "online", "ok", "true"];
    let status = status.to_lowercase();
    match status.split_once('/') {
        Some((ready, all)) => ready == all,
        None => {
            WORKING.contains(&status.split(' ').next().unwrap_or_default())
                && (!status.contains('(') || status.contains("(healthy)"))
        }
    }
}

/// Parses a weight such as “2”, “0.5”, “0,5” or “150%”.
pub fn weight(text: &str) -> Option<f64> {
    Notation::strict(&[("%", Unit::PERCENT)])
        .with_separators(Separators::Printed)
        .value(text, Unit::ONE)
        .filter(|value| (0.0..=1e12).contains(value))
}

/// Splits an entry of twemproxy, such as “10.0.0.1:11211:2”, into the address and the weight.
pub fn with_weight(word: &str) -> Option<(&str, f64)> {
    let (address, weight) = word.rsplit_once(':')?;
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let is_address = match address.rsplit_once(':') {
        // The host must not have colons, since “::1:11211” is an IPv6 address with a port and no
        // weight.
        Some((host, port)) => !host.contains(':') && is_number(port),
        None => address.starts_with('/'),
    };
    if !is_address || !is_number(weight) {
        return None;
    }
    Some((address, decimal::parse(weight)?))
}

/// Whether a word is an address: an IPv4 address, or anything with a colon.
pub fn is_address(word: &str) -> bool {
    word.contains(':')
        || (word.split('.').count() == 4 && word.split('.').all(|part| part.parse::<u8>().is_ok()))
}

/// Removes the bullet or number from an entry of a list. Also returns whether there was one.
pub fn without_bullet(text: &str) -> (&str, bool) {
    if let Some(rest) = ["- ", "* ", "• ", "+ "].iter().find_map(|bullet| text.strip_prefix(bullet))
    {
        return (rest.trim(), true);
    }
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let rest = text
        .get(digits..)
        .and_then(|rest| rest.strip_prefix(". ").or_else(|| rest.strip_prefix(") ")));
    match rest {
        Some(rest) if digits > 0 => (rest.trim(), true),
        _ => (text, false),
    }
}

/// The word without the quotes and brackets around it.
pub fn unquoted(word: &str) -> &str {
    let word = word.trim().trim_start_matches('[');
    let word = if word.contains('[') { word } else { word.trim_end_matches(']') };
    word.trim_matches(['"', '\'', '`'])
}

pub fn not_a_weight(text: &str) -> String {
    format!("“{}” is not a weight; write a number such as 2 or 50%", shorten(text))
}
