//! Finds the parts of a line of a log by their content: times, addresses, an HTTP request,
//! `name=value` pairs, words.

use super::balancer::{Balancer, EnvoyLine};
use super::{moment, names};
use crate::duration;
use moment::Precision;
use sim::decimal;
use std::net::{Ipv4Addr, Ipv6Addr};

const METHODS: [&str; 11] = [
    "GET", "HEAD", "POST", "PUT", "DELETE", "PATCH", "OPTIONS", "PURGE", "PROPFIND", "MKCOL",
    "REPORT",
];
/// At most this many words, and as many pairs, of a line can be fields.
const MOST_WORDS: usize = 40;
/// At most this many times, addresses and durations of a line can be fields.
const MOST_OF_A_KIND: usize = 4;

/// A part of a line. Numbers count from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    Time(usize),
    Address(usize),
    /// A number with a unit of time.
    Duration(usize),
    ResponseTime(Balancer),
    Method,
    Path,
    /// The size of the response to the request.
    Size,
    Pair(String),
    Word(usize),
}

impl Part {
    /// The parts that a line has.
    pub fn all_in(line: &str) -> Vec<Part> {
        let mut all = Vec::new();
        all.extend((0..times(line).take(MOST_OF_A_KIND).count()).map(Part::Time));
        all.extend((0..addresses(line).take(MOST_OF_A_KIND).count()).map(Part::Address));
        all.extend(
            [Part::Method, Part::Path, Part::Size]
                .into_iter()
                .filter(|part| part.find(line).is_some()),
        );
        all.extend((0..durations(line).take(MOST_OF_A_KIND).count()).map(Part::Duration));
        all.extend(
            Balancer::ALL
                .map(Part::ResponseTime)
                .into_iter()
                .filter(|part| part.find(line).is_some()),
        );
        all.extend(pairs(line).take(MOST_WORDS).map(|pair| Part::Pair(pair.0.into())));
        all.extend((0..words(line).take(MOST_WORDS).count()).map(Part::Word));
        all
    }

    pub fn find<'a>(&self, line: &'a str) -> Option<&'a str> {
        match self {
            Part::Time(n) => times(line).nth(*n),
            Part::Address(n) => addresses(line).nth(*n),
            Part::Duration(n) => durations(line).nth(*n),
            Part::ResponseTime(balancer) => balancer.response_time(line),
            Part::Method => Some(request(line)?.method),
            Part::Path => Some(request(line)?.target),
            Part::Size => request(line)?.size,
            Part::Pair(name) => pairs(line).find(|pair| pair.0 == name).map(|pair| pair.1),
            Part::Word(n) => words(line).nth(*n),
        }
    }

    pub fn label(&self) -> String {
        let nth = |n: usize, what: &str| {
            format!("{} {what}", ["first", "second", "third", "fourth"][n % 4])
        };
        match self {
            Part::Time(n) => nth(*n, "timestamp"),
            Part::Address(n) => nth(*n, "address"),
            Part::Duration(n) => nth(*n, "duration"),
            Part::ResponseTime(balancer) => balancer.label().into(),
            Part::Method => "HTTP method".into(),
            Part::Path => "requested path".into(),
            Part::Size => "response size".into(),
            Part::Pair(name) => link::shorten(name),
            Part::Word(n) => format!("word {}", n + 1),
        }
    }
}

/// Splits `"a \" b" c` into the text between the quotation marks and the rest.
fn quoted(text: &str) -> Option<(&str, &str)> {
    let inner = text.strip_prefix('"')?;
    let end =
        inner.match_indices('"').map(|found| found.0).find(|at| !inner[..*at].ends_with('\\'))?;
    Some((&inner[..end], &inner[end + 1..]))
}

fn first_word(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().position(|byte| byte.is_ascii_whitespace()).unwrap_or(text.len()))
}

/// The words of a line. A quoted text, a date with its time, and a number with its unit are one
/// word each.
pub fn words(line: &str) -> impl Iterator<Item = &str> {
    let mut rest = line;
    std::iter::from_fn(move || {
        let text = Some(rest.trim_ascii_start()).filter(|text| !text.is_empty())?;
        let dated = || {
            let bracket = usize::from(text.starts_with('['));
            let length = bracket + moment::at_start(&text[bracket..])?.1;
            Some(text.split_at(length + first_word(&text[length..]).0.len()))
        };
        let (word, after) =
            quoted(text).or_else(dated).unwrap_or_else(|| text.split_at(with_unit(text).len()));
        rest = after;
        Some(word)
    })
}

/// The first word of a text, and the second one too if they are a number and its unit.
fn with_unit(text: &str) -> &str {
    let (word, after) = first_word(text);
    let unit = first_word(after.strip_prefix(' ').unwrap_or_default())
        .0
        .trim_end_matches([',', '.', ')', ']', ';']);
    let has_unit = unit.starts_with(['n', 'u', 'µ', 'μ', 'm', 's'])
        && decimal::parse(word).is_some()
        && duration::unit(unit).is_some();
    if has_unit { &text[..word.len() + 1 + unit.len()] } else { word }
}

/// The rests of a line from each place at which a value can begin.
fn starts(line: &str) -> impl Iterator<Item = &str> {
    let bytes = line.as_bytes();
    let begins = move |at: &usize| {
        (bytes[*at].is_ascii_alphanumeric() || bytes[*at] == b':')
            && (*at == 0
                || matches!(
                    bytes[at - 1],
                    b' ' | b'\t' | b'"' | b'\'' | b'[' | b'(' | b'=' | b',' | b';' | b'|' | b'>'
                ))
    };
    (0..bytes.len()).filter(begins).map(|at| &line[at..])
}

/// The text up to the next space, bracket or other sign that ends a value.
fn value(text: &str) -> &str {
    let ends = |byte| {
        matches!(
            byte,
            b' ' | b'\t'
                | b'"'
                | b'\''
                | b'['
                | b']'
                | b'('
                | b')'
                | b'='
                | b','
                | b';'
                | b'|'
                | b'>'
        )
    };
    &text[..text.bytes().position(ends).unwrap_or(text.len())]
}

/// Dates with times, times of day, and Unix times.
fn times(line: &str) -> impl Iterator<Item = &str> {
    let mut unread = line.len();
    starts(line).filter_map(move |text| {
        if text.len() > unread {
            return None;
        }
        let word = value(text);
        let Some((found, length)) = moment::at_start(text) else {
            // The time of day after a date that does not exist is no time of its own.
            if word.len() >= 8
                && word.matches(['-', '/']).count() == 2
                && !word.contains(char::is_alphabetic)
            {
                unread = text.len().saturating_sub(word.len() + 2);
            }
            let is_unix = word.len() >= 10 && word.starts_with('1');
            return is_unix.then(|| moment::unix_us(decimal::parse(word)?)).flatten().map(|_| word);
        };
        unread = text.len() - length;
        let least =
            if found.day == moment::Day::Missing { Precision::Second } else { Precision::Minute };
        (found.precision >= least).then(|| &text[..length])
    })
}

/// The IP address in a value such as `192.0.2.1:80`, `[2001:db8::1]:80` or `192.0.2.1, 192.0.2.2`.
pub fn address(text: &str) -> Option<&str> {
    let text = value(text.trim_start_matches(['[', '/'])).trim_end_matches('.');
    let text = text.strip_prefix("::ffff:").unwrap_or(text);
    let host = text.split([':', '#', '/']).next()?;
    // tcpdump writes the port after a fourth dot.
    let host = host
        .match_indices('.')
        .nth(3)
        .filter(|it| host[it.0 + 1..].parse::<u16>().is_ok())
        .map_or(host, |it| &host[..it.0]);
    if host.parse::<Ipv4Addr>().is_ok() {
        return Some(host);
    }
    // A port can follow an IPv6 address without brackets. Clients' ports have five digits, and so
    // are no part of it.
    let without_port = text.rsplit_once(':').map(|parts| parts.0);
    [Some(text), without_port]
        .into_iter()
        .flatten()
        .find(|text| text.len() > 2 && text.parse::<Ipv6Addr>().is_ok())
}

/// The addresses in a line that can be a client's.
fn addresses(line: &str) -> impl Iterator<Item = &str> {
    let (client, unknown) = EnvoyLine::of(line).map_or((None, line), |envoy| (envoy.client, ""));
    client.into_iter().chain(addresses_by_form(unknown))
}

fn addresses_by_form(line: &str) -> impl Iterator<Item = &str> {
    starts(line).filter_map(move |text| {
        let word = value(text);
        let before = &line[..line.len() - text.len()];
        let after = &text[word.len()..];
        // The Common Log Format may have a host's name in place of its address.
        let found = address(word).or(after.starts_with(" - - [").then_some(word))?;
        let is_upstream = before.ends_with('"')
            && after.starts_with('"')
            && word.len() > found.len()
            && word.starts_with(found);
        let is_syslog_host =
            after.strip_prefix(' ').is_some_and(|next| first_word(next).0.ends_with("]:"));
        (!is_upstream && !is_syslog_host).then_some(found)
    })
}

fn durations(line: &str) -> impl Iterator<Item = &str> {
    starts(line).filter(|text| text.starts_with(|c: char| c.is_ascii_digit())).filter_map(|text| {
        let word = value(text);
        let word = if text[word.len()..].starts_with(' ') { with_unit(text) } else { word }
            .trim_end_matches('.');
        duration::read(word, 0.0)
            .filter(|found| found.1 && !word.ends_with(['M', 'H']))
            .map(|_| word)
    })
}

/// The named values of a line: `name=value`, `name="a value"`, `name: value`, `[Name value]`, and
/// `name:value` between tabs (LTSV).
pub fn pairs(line: &str) -> impl Iterator<Item = (&str, &str)> {
    let is_ltsv = line
        .split('\t')
        .take(3)
        .filter(|cell| name_at(cell).is_some_and(|it| it.1.starts_with(':')))
        .count()
        == 3;
    let mut rest = line;
    std::iter::from_fn(move || {
        loop {
            let text = Some(rest.trim_start_matches([' ', '\t', ',', ';', '|']))
                .filter(|text| !text.is_empty())?;
            let (found, after) = pair_at(text, is_ltsv);
            rest = after;
            if found.is_some() {
                return found;
            }
        }
    })
}

fn name_at(text: &str) -> Option<(&str, &str)> {
    let length = text
        .bytes()
        .take_while(|byte| byte.is_ascii_alphanumeric() || b"_-.@".contains(byte))
        .count();
    (length > 0 && !text.starts_with(|c: char| c.is_ascii_digit())).then(|| text.split_at(length))
}

/// The pair at the start of a text if there is one, and the text after this pair or word.
fn pair_at(text: &str, is_ltsv: bool) -> (Option<(&str, &str)>, &str) {
    let no_pair = (
        None,
        quoted(text).map_or_else(|| &text[first_word(text).0.len().max(1)..], |found| found.1),
    );
    let inner = text.trim_start_matches(['[', '(', '{']);
    let Some((name, after)) = name_at(inner) else { return no_pair };
    let is_bracketed = inner.len() < text.len();
    let start = match after.as_bytes() {
        [b':', ..] if is_ltsv => {
            let (found, rest) = after[1..].split_once('\t').unwrap_or((&after[1..], ""));
            return (Some((name, found)), rest);
        }
        [b'=', ..] => &after[1..],
        [b':', b' ', ..] if !name.contains(char::is_uppercase) && names::is_known(name) => {
            &after[2..]
        }
        [b' ', ..] if is_bracketed && names::is_known(name) => &after[1..],
        _ => return no_pair,
    };
    let (found, rest) = quoted(start).unwrap_or_else(|| {
        let length = moment::at_start(start).map_or(0, |found| found.1).max(with_unit(start).len());
        (start[..length].trim_end_matches([',', ';', ']', ')']), &start[length..])
    });
    (Some((name, found)), rest)
}

/// An HTTP request in a line of a log.
#[derive(Debug, PartialEq)]
pub struct Request<'a> {
    pub method: &'a str,
    /// The path and query string, or the full URL if it was logged.
    pub target: &'a str,
    size: Option<&'a str>,
}

pub fn is_path(text: &str) -> bool {
    text.starts_with('/') || text.starts_with("http://") || text.starts_with("https://")
}

/// Finds the first HTTP request in a line: a method, and a path or URL among the next three words.
pub fn request(line: &str) -> Option<Request<'_>> {
    fn bare(word: &str) -> &str {
        word.trim_start_matches(['"', '\'', '(', '[']).trim_end_matches(['"', '\'', ')', ']', ','])
    }
    let mut words = line.split_ascii_whitespace();
    loop {
        let word = words.next()?;
        let Some(method) = METHODS.iter().find(|method| word.ends_with(**method)) else { continue };
        let mut ahead = words.clone().map(bare);
        let is_whole = !word[..word.len() - method.len()].ends_with(char::is_alphanumeric);
        let Some(target) = ahead.by_ref().take(3).find(|word| is_whole && is_path(word)) else {
            continue;
        };
        let has_protocol = ahead.next().is_some_and(|word| word.starts_with("HTTP/"));
        let has_status = ahead.next().is_some_and(|word| matches!(word.parse(), Ok(100..600u32)));
        let size =
            ahead.next().filter(|word| has_protocol && has_status && word.parse::<u32>().is_ok());
        return Some(Request { method, target, size });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_in_logs_of_many_servers() {
        for (line, method, target, size) in [
            (
                r#"192.0.2.1 - - [10/Oct/2026:13:55:36 -0700] "GET /a?b=1 HTTP/1.1" 200 12"#,
                "GET",
                "/a?b=1",
                Some("12"),
            ),
            (
                r#"a.example:443 192.0.2.1 - - [10/Oct/2026:13:55:36 -0700] "POST /a HTTP/2.0" 204 -"#,
                "POST",
                "/a",
                None,
            ),
            (
                "1066036250.603 310 192.0.2.1 TCP_MISS/200 1234 GET http://a.example/ -",
                "GET",
                "http://a.example/",
                None,
            ),
            (r#"Started GET "/a" for 127.0.0.1 at 2026-10-10 13:55:36 +0000"#, "GET", "/a", None),
            ("GET /a 200 5.123 ms - 12", "GET", "/a", None),
            (r#"INFO:     127.0.0.1:52534 - "HEAD /a HTTP/1.1" 200 OK"#, "HEAD", "/a", None),
            (r#"200 - GET https a.example "/a" [Length 5]"#, "GET", "/a", None),
        ] {
            assert_eq!(request(line), Some(Request { method, target, size }), "{line}");
        }
        for line in
            [r#"192.0.2.1 - - [10/Oct/2026:13:55:36 -0700] "-" 408 0"#, "GET user:1", "TARGET /a"]
        {
            assert_eq!(request(line), None, "{line}");
        }
    }

    #[test]
    fn pairs_are_not_taken_from_urls_or_quoted_texts() {
        let line =
            r#"GET /a?key=1 "b=2 c=3" msg="x \"y\"" took=3 ms, client: 192.0.2.1, [Length 5]"#;
        let expected =
            [("msg", r#"x \"y\""#), ("took", "3 ms"), ("client", "192.0.2.1"), ("Length", "5")];
        assert_eq!(pairs(line).collect::<Vec<_>>(), expected);
    }

    #[test]
    fn addresses_lose_their_ports() {
        let line = r#"192.0.2.1:40100 [2001:db8::1]:443 ::ffff:192.0.2.2 "Kit/120.0.0.0" 10:00:00 "192.0.2.80:8080""#;
        assert_eq!(addresses(line).collect::<Vec<_>>(), ["192.0.2.1", "2001:db8::1", "192.0.2.2"]);
    }
}
