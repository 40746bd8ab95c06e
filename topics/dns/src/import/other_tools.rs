//! Recognises the output of `nslookup` and `host`. It has no TTLs, so a run cannot be made from it.

const OF_NSLOOKUP: [&str; 7] = [
    "Non-authoritative answer",
    "** server can",
    "*** Can't find",
    "nslookup: ",
    "DNS request timed out",
    ": Non-existent domain",
    "Authoritative answers can",
];
const OF_HOST: [&str; 7] = [
    " has address ",
    " has IPv6 address ",
    " is an alias for ",
    " mail is handled by ",
    " domain name pointer ",
    " descriptive text ",
    "Using domain server:",
];

/// The program that prints such a line.
pub fn program(line: &str) -> Option<&'static str> {
    let has = |parts: &[&str]| parts.iter().any(|part| line.contains(part));
    if has(&OF_HOST) || (line.starts_with("Host ") && line.contains(" not found: ")) {
        Some("host")
    } else if has(&OF_NSLOOKUP) || address_in(line).is_some() {
        Some("nslookup")
    } else {
        None
    }
}

/// The address in a line such as `Address: 192.0.2.1#53`.
fn address_in(line: &str) -> Option<std::net::IpAddr> {
    let (_, value) = line.strip_prefix("Address")?.split_once(':')?;
    value.trim().split(['#', ' ']).next()?.parse().ok()
}

pub fn refusal(program: &str) -> String {
    format!(
        "This is the output of {program}, which is not read: it normally shows neither TTLs nor \
         the cause of a failure. Paste what “dig NAME” prints, with +search for a short name."
    )
}
