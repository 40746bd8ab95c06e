//! Reads what `dig`, `drill` and `kdig` print around the records: command, header, question, errors
//! and statistics. For example:
//!
//! ```text
//! ; <<>> DiG 9.18 <<>> www.example.org
//! ;; ->>HEADER<<- opcode: QUERY, status: NOERROR, id: 4711
//! ;; flags: qr rd ra; QUERY: 1, ANSWER: 1
//! ;www.example.org.   IN  A
//! ;; Query time: 24 msec
//! ```

use super::dig::{Output, name, shorten_for_quote};
use crate::model::Name;
use explainer::own_data::Line;
use std::net::IpAddr;

const MOST_EXTENDED_ERRORS: usize = 3;
const TYPES: [&str; 14] = [
    "A", "AAAA", "CNAME", "NS", "SOA", "MX", "TXT", "SRV", "CAA", "PTR", "HTTPS", "DS", "DNSKEY",
    "ANY",
];
const NETWORK_ERRORS: [&str; 6] = [
    "communications error",
    "connection timed out",
    "UDP setup with",
    "Connection to",
    "response timeout",
    "unexpected source",
];
const MALFORMED: [&str; 5] = [
    "Got bad packet",
    "malformed message",
    "ID mismatch",
    "Question section mismatch",
    "query response not set",
];
const NO_SERVER: [&str; 3] =
    ["no servers could be reached", "failed to query server", "error sending query"];

/// An extended DNS error (RFC 8914).
pub struct ExtendedError {
    pub code: u16,
    pub line: String,
}

#[derive(Default)]
pub struct Command {
    pub name: Option<Name>,
    pub kind: Option<String>,
    pub is_trace: bool,
}

/// One reply in a trace.
pub struct Reply {
    pub server: String,
    /// The number of records up to the end of this reply.
    pub records: usize,
}

/// The arguments, if the line is a command or the banner that repeats it.
pub fn arguments(line: &str) -> Option<&str> {
    if line.contains("<<>> DiG") {
        return line.rsplit("<<>>").next();
    }
    let (prompt, arguments) = line.split_once("dig ").or_else(|| line.split_once("drill "))?;
    // The `k` is that of `kdig`.
    let prompt = prompt.trim_end_matches('k').trim();
    (prompt.is_empty() || prompt.ends_with(['$', '#', '%', '>', '~', '❯'])).then_some(arguments)
}

/// The name and the type, if the line is a question.
pub fn question(line: &str) -> Option<(Name, String)> {
    let comment = line.strip_prefix(';')?;
    let words: Vec<_> = comment.trim_start_matches(';').split_whitespace().collect();
    let (asked, kind) = match words[..] {
        [asked, "IN" | "CH", kind] => (asked, kind),
        [asked, kind] if asked.ends_with('.') && !comment.starts_with([';', ' ']) => (asked, kind),
        _ => return None,
    };
    // A URL is kept, so that the answer can name that mistake.
    let is_url = asked.contains([':', '/']) && !asked.starts_with(['[', '<']);
    let asked = match name(asked) {
        Ok(name) => name,
        Err(_) if is_url => shorten_for_quote(asked.trim_end_matches('.')).into(),
        Err(_) => return None,
    };
    Some((asked, shorten_for_quote(kind)))
}

impl Output {
    pub fn read_command(&mut self, arguments: &str) {
        let words = || arguments.split_whitespace();
        let mut names =
            words().filter(|word| word.contains('.') && word.parse::<IpAddr>().is_err());
        self.server = words().find_map(|word| word.strip_prefix('@')).map(shorten_for_quote);
        self.command = Command {
            name: names.find_map(|word| name(word).ok()),
            kind: words().map(str::to_ascii_uppercase).find(|word| TYPES.contains(&word.as_str())),
            is_trace: words().any(|word| word == "+trace"),
        };
    }

    /// Reads the line if it is an error of the program, and returns whether it was. Not all such
    /// lines are comments.
    pub fn read_error(&mut self, line: &str) -> bool {
        let text = line.trim_start_matches([';', ' ']);
        let has = |parts: &[&str]| parts.iter().any(|part| text.contains(part));
        // The full phrase is "couldn't get address for", whose apostrophe varies.
        if let Some((_, rest)) = text.split_once("t get address for ") {
            let server = rest.split(':').next().unwrap_or(rest);
            self.unresolved_server = Some(shorten_for_quote(server.trim_matches(['\'', '‘', '’'])));
        } else if has(&MALFORMED) {
            self.is_malformed = true;
        } else if (text.starts_with("BAD") && text.ends_with("REFERRAL"))
            || text == "dig: too many lookups"
        {
            self.has_bad_referral = true;
        } else if (has(&NETWORK_ERRORS) || has(&NO_SERVER)) && !text.starts_with("EDE") {
            self.has_no_server |= has(&NO_SERVER);
            // The closing "no servers could be reached" must not replace a more exact error.
            let has_better_error = has(&NO_SERVER) && self.network_error.is_some();
            if has(&NETWORK_ERRORS) && !has_better_error {
                self.network_error = Some(shorten_for_quote(text));
            }
        } else {
            return false;
        }
        true
    }

    /// Marks a part of a line as this field in the pasted text, and remembers where it is.
    pub fn mark(&mut self, line: Line, part: &str, field: &'static str) {
        self.places.push((field, line.mark(part, field)));
    }

    pub fn read_comment(&mut self, line: Line) {
        let text = line.text.trim_start_matches([';', ' ']);
        let words: Vec<_> =
            text.split([' ', '\t', ',', ';']).filter(|word| !word.is_empty()).collect();
        let after = |label: &str| words.iter().skip_while(|word| **word != label).nth(1).copied();
        let label = text.split([':', '=']).next().unwrap_or_default();
        if let Some(field) = line.paste.field(label) {
            self.mark(line, text, field.name());
        }
        if text.contains("HEADER") {
            let status = after("status:").or(after("rcode:"));
            line.mark(text, "Header");
            self.mark(line, status.unwrap_or_default(), "Status");
            self.status = status.map(shorten_for_quote);
            self.has_no_server = false;
            return;
        }

        match words[..] {
            ["flags:" | "Flags:", ref rest @ ..] => {
                self.flags = rest
                    .iter()
                    .take_while(|word| !word.ends_with(':'))
                    .map(|flag| shorten_for_quote(flag))
                    .collect();
                for flag in rest.iter().take(self.flags.len()) {
                    line.mark(flag, flag);
                }
                self.answer_count = after("ANSWER:").and_then(|count| count.parse().ok());
            }
            ["EDE:", code, ..] => {
                self.add_extended_error(code.trim_end_matches(':').parse().ok(), text)
            }
            // Older versions print the option's bytes.
            ["OPT=15:", high, low, ..] => {
                let code = u16::from_str_radix(&format!("{high}{low}"), 16).ok();
                self.add_extended_error(code, &format!("OPT=15: {high} {low}"));
            }
            ["Received", _, "bytes", "from", .., server, "in", _, "ms"] => {
                self.mark(line, text, "Received");
                self.add_reply(server);
            }
            ["Query", "time:", time, "msec"] => self.query_ms = time.parse().ok(),
            ["SERVER:" | "From", server, ..] => {
                self.server = server.split(['#', '@']).next().map(shorten_for_quote);
                self.is_complete = !self.is_trace();
            }
            ["Truncated", "retrying", ..] => {
                self.mark(line, text, "tc");
                self.has_retried_over_tcp = true;
            }
            ["WARNING:", "recursion", ..] => self.mark(line, text, "ra"),
            ["AUTHORITY", "SECTION:"] => self.begins_with_authority = self.records.is_empty(),
            _ => {
                if let Some(question) = question(line.text) {
                    self.mark(line, text, "Question");
                    self.question = Some(question);
                }
            }
        }
    }

    fn add_extended_error(&mut self, code: Option<u16>, line: &str) {
        if self.extended_errors.len() < MOST_EXTENDED_ERRORS {
            // An unreadable code counts as 0, which RFC 8914 calls "other error".
            self.extended_errors
                .push(ExtendedError { code: code.unwrap_or(0), line: shorten_for_quote(line) });
        }
    }

    fn add_reply(&mut self, server: &str) {
        let server = server.rsplit('(').next().unwrap_or(server).trim_end_matches(')');
        self.replies.push(Reply { server: shorten_for_quote(server), records: self.records.len() });
        // A referral begins with NS records. An answer or a denial ends the trace.
        let start = self.replies.iter().nth_back(1).map_or(0, |reply| reply.records);
        let records = self.records.get(start..).unwrap_or_default();
        self.is_complete =
            records.first().is_some_and(|first| first.is_answer() || first.kind == "SOA");
        self.has_no_server = false;
    }
}
