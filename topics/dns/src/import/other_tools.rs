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
    let address = line
        .strip_prefix("Address")
        .and_then(|rest| rest.split_once(':')?.1.trim().split(['#', ' ']).next());
    if has(&OF_HOST) || (line.starts_with("Host ") && line.contains(" not found: ")) {
        Some("host")
    } else {
        (has(&OF_NSLOOKUP) || address.is_some_and(|it| it.parse::<std::net::IpAddr>().is_ok()))
            .then_some("nslookup")
    }
}

pub fn refusal(program: &str) -> String {
    format!(
        "This is the output of {program}, which is not read: it normally shows neither TTLs nor \
         the cause of a failure. Paste what “dig NAME” prints, with +search for a short name."
    )
}
