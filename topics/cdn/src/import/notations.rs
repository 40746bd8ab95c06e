//! Rewrites the lines that programs other than curl print as plain lines of HTTP.

use parsers::http::{METHODS, status_in, status_line};

/// The status line after a label, such as PowerShell's `RawContent :` or Python's `reply:`.
fn after_label(line: &str) -> Option<String> {
    let (label, rest) = line.split_at(line.find("HTTP/")?);
    let is_label = label.trim_end_matches(['"', '\'', ' ']).ends_with([':', '>', '|', '-']);
    (is_label && status_line(rest).is_some()).then(|| rest.into())
}

/// OkHttp marks the start and the end of each message with an arrow.
fn of_okhttp(line: &str) -> Option<String> {
    let (first, _) = line.strip_prefix("--> ").or(line.strip_prefix("<-- "))?.split_once(' ')?;
    match first {
        "END" => Some(String::new()),
        method if METHODS.contains(&method) => Some(format!("{method} / HTTP/1.1")),
        _ => status_in(first).map(|status| format!("HTTP/1.1 {status}")),
    }
}

/// A status without the protocol, such as `404 Not Found`.
fn bare_status(line: &str) -> Option<String> {
    let (status, reason) = line.split_once(' ')?;
    let is_reason = reason.starts_with(char::is_uppercase)
        && reason.chars().all(|c| c.is_alphabetic() || c == ' ');
    let status = status_in(status)?;
    is_reason.then(|| format!("Status: {status}"))
}

/// Go prints all headers in one line: `map[Age:[5] Vary:[Origin]]`.
fn of_go(line: &str) -> Option<String> {
    let (before, map) = line.split_once("map[")?;
    let status = status_in(before.trim_start_matches(['&', '{']))
        .map(|status| format!("Status: {status}\n"));
    let headers = map.split("]]").next()?.replace("] ", "\n");
    Some(status.unwrap_or_default() + &headers)
}

/// One or more lines, if the line has one of these notations.
pub fn rewritten(line: &str) -> Option<String> {
    let of_python = |line: &str| line.strip_prefix("header: ").map(String::from);
    [after_label, of_okhttp, bare_status, of_go, of_python]
        .iter()
        .find_map(|notation| notation(line))
}
