//! The lines of an HTTP exchange as curl and wget print them.

pub const METHODS: [&str; 7] = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"];
pub const EVENT_STREAM: &str = "text/event-stream";
/// How the lines of curl's log begin.
const CURLS_REMARKS: [&str; 7] =
    ["* ", "{ [", "} [", "% Total", "Dload", "Note: Unnecessary use", "CApath: "];
/// How the lines of wget's log begin.
const WGETS_REMARKS: [&str; 9] = [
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
/// A row of curl's progress meter has these amounts, then these times, then a speed.
const METER_AMOUNTS: usize = 8;
const METER_TIMES: usize = 3;

/// A line of a client's output, without the client's marks.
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
    Plain(&'a str),
}

impl<'a> Printed<'a> {
    pub fn of(whole: &'a str) -> Printed<'a> {
        let line =
            std::iter::successors(Some(whole), |rest| after_meter(rest)).last().unwrap_or(whole);
        let text = line.trim();
        let marked = |mark: char| {
            text.strip_prefix(mark).filter(|rest| rest.is_empty() || rest.starts_with(' '))
        };
        let is_remark =
            CURLS_REMARKS.iter().chain(&WGETS_REMARKS).any(|start| text.starts_with(start))
                || text.ends_with(" [following]")
                || (text.is_empty() && line.len() < whole.len())
                || is_command(text);
        if let Some(error) = text.strip_prefix("curl: ") {
            Printed::Failure(error)
        } else if is_remark {
            Printed::Remark
        } else if let Some(rest) = marked('>') {
            Printed::Sent(rest.trim_start())
        } else {
            marked('<').map_or(Printed::Plain(line), |rest| Printed::Received(rest.trim_start()))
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

fn is_command(line: &str) -> bool {
    let command = line.trim_start_matches(['%', '#', '>', '~', '❯', '➜', ' ']);
    ["curl ", "curl.exe ", "wget "].iter().any(|program| command.starts_with(program))
}

/// The text after a row of the progress meter. A row has no line end, so curl's next output is
/// glued to it.
fn after_meter(line: &str) -> Option<&str> {
    let is_digit = |sign: char| sign.is_ascii_digit();
    let mut rest = line;
    for column in 0..METER_AMOUNTS + METER_TIMES {
        let (word, after) = rest.trim_start().split_once(' ')?;
        let fits =
            if column < METER_AMOUNTS { word.starts_with(is_digit) } else { word.contains(':') };
        rest = fits.then_some(after)?;
    }
    let rest = rest.trim_start().trim_start_matches(|sign| is_digit(sign) || sign == '.');
    Some(rest.strip_prefix(['k', 'M']).unwrap_or(rest))
}

/// The status with which a text such as `404 Not Found` begins.
pub fn status_in(text: &str) -> Option<u16> {
    text.split_whitespace().next()?.parse().ok().filter(|status| (100..600).contains(status))
}

/// The status in a line such as `HTTP/2 200`.
pub fn status_line(line: &str) -> Option<u16> {
    let (version, rest) = line.trim_start().split_once(char::is_whitespace)?;
    let (protocol, _) = version.split_once('/')?;
    status_in(rest).filter(|_| protocol.eq_ignore_ascii_case("http"))
}

/// The method in a line such as `GET / HTTP/1.1`.
pub fn request_line(line: &str) -> Option<&'static str> {
    let (first, rest) = line.split_once(' ')?;
    METHODS.into_iter().find(|method| *method == first && rest.contains(" HTTP/"))
}

/// Whether a line clearly belongs to curl's log or to the head of a message.
pub fn is_of_head(line: &str) -> bool {
    let name = line.split_once(':').unwrap_or_default().0;
    ["* ", "> ", "< ", "--> ", "<-- "].iter().any(|mark| line.starts_with(mark))
        || status_line(line).is_some()
        || request_line(line).is_some()
        || ["content-type", "cache-control", "date", "age"]
            .iter()
            .any(|known| name.eq_ignore_ascii_case(known))
}

/// Whether a line stands for lines that somebody has left out.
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

/// Whether an exchange asks for server-sent events, announces them or has some.
pub fn concerns_event_stream(text: &str) -> bool {
    text.lines().filter_map(|line| Printed::of(line).text()?.split_once(':')).any(
        |(name, value)| {
            let names_type = ["accept", "content-type"]
                .iter()
                .any(|known| name.trim().eq_ignore_ascii_case(known));
            name == "data" || (names_type && value.contains(EVENT_STREAM))
        },
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_marks_and_the_meter_of_curl_are_taken_off() {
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
