//! Classifies the lines of an HTTP exchange as curl and wget print them:
//!
//! ```text
//! * Connected to example.com
//! > GET / HTTP/1.1
//! < HTTP/1.1 200 OK
//! < content-type: text/html
//! ```

pub const METHODS: [&str; 7] = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"];
pub const EVENT_STREAM: &str = "text/event-stream";
/// How the lines of curl's log begin.
const CURL_LOG_PREFIXES: [&str; 7] =
    ["* ", "{ [", "} [", "% Total", "Dload", "Note: Unnecessary use", "CApath: "];
/// How the lines of wget's log begin.
const WGET_LOG_PREFIXES: [&str; 9] = [
    "--20",
    "Spider mode",
    "Resolving ",
    "Connecting to ",
    "Reusing existing",
    "HTTP request sent",
    "Length: ",
    "Saving to:",
    "Remote file ",
];
/// A row of curl's progress meter has this many amounts, then this many times, and then a speed.
const METER_AMOUNTS: usize = 8;
const METER_TIMES: usize = 3;

/// A line of a client's output, without the prefix that the client has added.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Printed<'a> {
    /// The client's log or progress meter, or the command itself.
    Remark,
    /// An error of curl, such as `(18) transfer closed`.
    Failure(&'a str),
    /// A line that `curl -v` marks with `>`.
    Sent(&'a str),
    /// A line that `curl -v` marks with `<`.
    Received(&'a str),
    /// Any other line.
    Plain(&'a str),
}

impl<'a> Printed<'a> {
    pub fn of(whole_line: &'a str) -> Printed<'a> {
        let mut line = whole_line;
        while let Some(rest) = after_meter_row(line) {
            line = rest;
        }
        let text = line.trim();
        if let Some(error) = text.strip_prefix("curl: ") {
            return Printed::Failure(error);
        }

        let has_only_meter = text.is_empty() && line.len() < whole_line.len();
        if has_only_meter || is_client_log(text) || is_command(text) {
            Printed::Remark
        } else if let Some(sent) = after_arrow(text, '>') {
            Printed::Sent(sent)
        } else if let Some(received) = after_arrow(text, '<') {
            Printed::Received(received)
        } else {
            Printed::Plain(line)
        }
    }

    /// The part of the line that belongs to a request or a response.
    pub fn text(self) -> Option<&'a str> {
        match self {
            Printed::Sent(text) | Printed::Received(text) | Printed::Plain(text) => Some(text),
            Printed::Remark | Printed::Failure(_) => None,
        }
    }
}

fn is_client_log(line: &str) -> bool {
    let mut prefixes = CURL_LOG_PREFIXES.iter().chain(&WGET_LOG_PREFIXES);
    prefixes.any(|prefix| line.starts_with(prefix)) || line.ends_with(" [following]")
}

/// Whether a line runs curl or wget, possibly after a prompt.
fn is_command(line: &str) -> bool {
    let command = line.trim_start_matches(['%', '#', '>', '~', '❯', '➜', ' ']);
    ["curl ", "curl.exe ", "wget "].iter().any(|program| command.starts_with(program))
}

/// The text after a leading `>` or `<` that is a word of its own, unlike the `<` in `<html>`.
fn after_arrow(line: &str, arrow: char) -> Option<&str> {
    let rest = line.strip_prefix(arrow)?;
    if rest.is_empty() || rest.starts_with(' ') { Some(rest.trim_start()) } else { None }
}

/// If a line begins with a row of curl's progress meter, returns the text after it. A row has no
/// line end, so curl's next output follows it directly.
fn after_meter_row(line: &str) -> Option<&str> {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let mut rest = line;
    for column in 0..METER_AMOUNTS + METER_TIMES {
        let (word, after_word) = rest.trim_start().split_once(' ')?;
        let is_expected =
            if column < METER_AMOUNTS { word.starts_with(is_digit) } else { word.contains(':') };
        if !is_expected {
            return None;
        }
        rest = after_word;
    }

    // The last column is the speed, such as `12.5k`.
    let rest = rest.trim_start().trim_start_matches(|letter| is_digit(letter) || letter == '.');
    Some(rest.strip_prefix(['k', 'M']).unwrap_or(rest))
}

/// The status with which a text such as `404 Not Found` begins.
pub fn status_in(text: &str) -> Option<u16> {
    let status: u16 = text.split_whitespace().next()?.parse().ok()?;
    (100..600).contains(&status).then_some(status)
}

/// The status in a line such as `HTTP/2 200`.
pub fn status_line(line: &str) -> Option<u16> {
    let (version, rest) = line.trim_start().split_once(char::is_whitespace)?;
    let (protocol, _) = version.split_once('/')?;
    if protocol.eq_ignore_ascii_case("http") { status_in(rest) } else { None }
}

/// The method in a line such as `GET / HTTP/1.1`.
pub fn request_line(line: &str) -> Option<&'static str> {
    let (first, rest) = line.split_once(' ')?;
    METHODS.into_iter().find(|method| *method == first && rest.contains(" HTTP/"))
}

/// Whether a line clearly belongs to curl's log, or to the start line or headers of a message.
pub fn is_of_head(line: &str) -> bool {
    const LOG_PREFIXES: [&str; 5] = ["* ", "> ", "< ", "--> ", "<-- "];
    const COMMON_HEADERS: [&str; 4] = ["content-type", "cache-control", "date", "age"];
    let (name, _) = line.split_once(':').unwrap_or_default();
    LOG_PREFIXES.iter().any(|prefix| line.starts_with(prefix))
        || status_line(line).is_some()
        || request_line(line).is_some()
        || COMMON_HEADERS.iter().any(|header| name.eq_ignore_ascii_case(header))
}

/// Whether a line, such as `[...]`, replaces lines that somebody has left out.
pub fn is_ellipsis(line: &str) -> bool {
    let inner = line.trim().trim_matches(['[', ']', '(', ')', '<', '>']);
    inner.starts_with("..") || inner.starts_with('…') || inner == "snip"
}

/// Also holds for the pseudo-headers of HTTP/2, such as `:status`.
pub fn is_header_name(name: &str) -> bool {
    let name = name.strip_prefix(':').unwrap_or(name);
    name.starts_with(|first: char| first.is_ascii_alphabetic())
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
}

/// Whether an exchange asks for server-sent events, announces them or contains some.
pub fn concerns_event_stream(text: &str) -> bool {
    let mut fields = text.lines().filter_map(|line| Printed::of(line).text()?.split_once(':'));
    fields.any(|(name, value)| {
        let is_event = name == "data";
        let header = name.trim();
        let names_media_type =
            header.eq_ignore_ascii_case("accept") || header.eq_ignore_ascii_case("content-type");
        is_event || (names_media_type && value.contains(EVENT_STREAM))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_arrows_and_the_progress_meter_of_curl_are_removed() {
        let meter =
            "  0   12k    0     0    0     0      0      0 --:--:--  0:00:01 --:--:--     0";
        assert_eq!(Printed::of(meter), Printed::Remark);
        assert_eq!(
            Printed::of(&format!("{meter}\r{meter}< HTTP/2 200")),
            Printed::Received("HTTP/2 200")
        );
        assert_eq!(Printed::of(&format!("{meter}data: 1")), Printed::Plain("data: 1"));
        assert_eq!(Printed::of("<html>"), Printed::Plain("<html>"));
    }
}
