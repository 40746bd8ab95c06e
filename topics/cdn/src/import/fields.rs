//! Finds a header or a heading in a line, however it was copied, and tells a request's headers from
//! a response's.

use super::{report, targeted};
use explainer::own_data::{Line, Span};
use parsers::http::{is_header_name, status_in, status_line};

#[rustfmt::skip]
const OF_REQUESTS: [&str; 16] = [
    "authorization", "cookie", "host", "user-agent", "accept", "accept-encoding", "accept-language", "referer",
    "if-none-match", "if-modified-since", "upgrade-insecure-requests", "sec-fetch-mode", ":authority", ":method",
    ":path", ":scheme",
];
#[rustfmt::skip]
const OF_RESPONSES: [&str; 12] = [
    "expires", "etag", "last-modified", "vary", "age", "set-cookie", "server", "date", "accept-ranges", "location",
    "access-control-allow-origin", ":status",
];
const OF_BOTH: [&str; 2] = ["cache-control", "content-type"];
const DIRECTIVES_OF_RESPONSES: [&str; 5] =
    ["public", "private", "s-maxage", "immutable", "revalidate"];
/// The labels of the part “General” in a browser's network panel.
const LABELS: [&str; 6] = [
    "request url",
    "request method",
    "status code",
    "remote address",
    "referrer policy",
    "request priority",
];
/// The buttons of a network panel, which are copied with its text.
const BUTTONS: [&str; 4] = ["view source", "view parsed", "raw", "view decoded"];
const QUOTES: [char; 3] = ['"', '\'', '`'];

#[derive(Clone, Copy, Default, PartialEq)]
pub enum Section {
    #[default]
    Response,
    Request,
    /// A body, or the answer of a proxy to `CONNECT`.
    Ignored,
}

pub struct Field {
    /// In lower case.
    pub name: String,
    pub value: String,
    pub at: Span,
}

impl Field {
    /// Reads `Name: value`, also as an item of a list, a row of a table or a member of an object.
    pub fn of(line: &str) -> Option<Field> {
        let is_mark = |sign: char| sign.is_ascii_digit() || "-•*/.|{[ \t".contains(sign);
        let line = line
            .trim_start_matches(is_mark)
            .trim_end_matches('|')
            .replace("**", "")
            .replace(" => ", ":");
        let after_first = line.char_indices().skip_while(|(_, sign)| !sign.is_alphabetic());
        let separator = after_first.clone().find(|(_, sign)| ":\t|".contains(*sign));
        let space = after_first.clone().find(|(_, sign)| *sign == ' ');
        let field_at = |place: Option<(usize, char)>| {
            let (name, value) = line.split_at(place.map_or(line.len(), |(index, _)| index));
            let name = name.trim_end_matches([' ', ']']).trim_matches(QUOTES).to_ascii_lowercase();
            let value = value
                .trim_start_matches([':', '\t', '|', ' ', '['])
                .trim_end_matches([',', ' ', '}', ']']);
            let unquoted = value.strip_prefix(QUOTES).and_then(|rest| rest.strip_suffix(QUOTES));
            Field { name, value: unquoted.unwrap_or(value).into(), at: Span::default() }
        };
        let separated = Some(field_at(separator))
            .filter(|field| is_header_name(&field.name) || field.is_label());
        separated.or_else(|| {
            Some(field_at(space)).filter(|field| field.is_known() || field.status().is_some())
        })
    }

    /// Explains the header, and each directive in it.
    pub fn mark(&self, line: Line) {
        let name = match line.paste.field(&self.name) {
            None if report::is_status_header(&self.name) => "X-Cache",
            None if targeted::is_header(&self.name) => "CDN-Cache-Control",
            _ => &self.name,
        };
        line.paste.mark_at(self.at, name);
        if self.name.ends_with("-control") {
            for directive in line.text.split([',', ' ', ':', '"']) {
                line.paste.mark(directive, directive.split('=').next().unwrap_or_default());
            }
        }
    }

    pub fn is_label(&self) -> bool {
        LABELS.contains(&&*self.name)
    }

    pub fn is_known(&self) -> bool {
        self.section().is_some() || OF_BOTH.contains(&&*self.name)
    }

    pub fn status(&self) -> Option<u16> {
        status_in(self.value.trim_start_matches(|sign: char| !sign.is_ascii_alphanumeric()))
            .filter(|_| ["status code", "statuscode", ":status", "status"].contains(&&*self.name))
    }

    /// The section to which the header belongs, unless it can stand in both.
    pub fn section(&self) -> Option<Section> {
        let name = self.name.as_str();
        let is_policy = name == "cache-control"
            && DIRECTIVES_OF_RESPONSES.iter().any(|it| self.value.contains(it));
        if is_policy || is_of_responses(name) {
            Some(Section::Response)
        } else {
            OF_REQUESTS.contains(&name).then_some(Section::Request)
        }
    }
}

/// Splits a line that has several headers, as a printed dictionary or a text without its line
/// breaks does.
pub fn split_headers(line: &str) -> Vec<&str> {
    let mut starts = vec![0];
    let mut offset = 0;
    let mut has_known = false;
    for word in line.split_inclusive([' ', ',']) {
        let name =
            word.split_once(':').unwrap_or_default().0.trim_matches(QUOTES).to_ascii_lowercase();
        if offset > 0 && is_header_name(&name) && !word.contains("://") {
            has_known |= suggests_response(&name);
            starts.push(offset);
        }
        offset += word.len();
    }
    let ends = starts.iter().copied().skip(1).chain([line.len()]);
    let parts: Vec<_> = starts
        .iter()
        .zip(ends)
        .filter_map(|(start, end)| Some(line.get(*start..end)?.trim()))
        .collect();
    let is_start = |part: &&str| {
        status_line(part).is_some()
            || *part == "{"
            || (part.contains(':') && Field::of(part).is_some())
    };
    if parts.first().is_some_and(is_start) && (has_known || line.starts_with('{')) {
        parts
    } else {
        vec![line]
    }
}

/// Whether a line seems to have `Cache-Control` with a value, in any notation.
pub fn mentions_policy(line: &str) -> bool {
    let lower = line.to_ascii_lowercase();
    let after_name = lower
        .split_once("cache")
        .and_then(|(_, rest)| rest.split_once("control"))
        .unwrap_or_default()
        .1;
    !lower.contains("<meta")
        && ["age=", "no-cache", "no-store", "private"].iter().any(|it| after_name.contains(it))
}

fn is_of_responses(name: &str) -> bool {
    OF_RESPONSES.contains(&name) || report::is_status_header(name) || targeted::is_header(name)
}

/// Whether a header shows that a text without a status line is a response.
pub fn suggests_response(name: &str) -> bool {
    is_of_responses(name) || OF_BOTH.contains(&name)
}

/// Whether a line is a rule, a bracket or a button.
pub fn is_decoration(line: &str) -> bool {
    !line.contains(char::is_alphanumeric)
        || BUTTONS.iter().any(|button| button.eq_ignore_ascii_case(line))
}

/// The section that a line such as “### Request headers” or “And the response:” begins.
pub fn heading(line: &str) -> Option<Section> {
    let lower = line.to_ascii_lowercase();
    let (title, value) = lower.split_once(':').unwrap_or((&lower, ""));
    // PowerShell prints the body after this line, and the headers after the body.
    if title.trim() == "statusdescription" {
        return Some(Section::Ignored);
    }
    if value.contains(char::is_alphanumeric) || LABELS.iter().any(|label| title.contains(label)) {
        return None;
    }
    let words =
        title.split_whitespace().map(|word| word.trim_matches(|sign: char| !sign.is_alphabetic()));
    let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
    let is_title = lower.contains(':')
        || title.contains("header")
        || title.starts_with('#')
        || words.len() == 1;
    match words[..] {
        ["general" | "summary"] | ["response", "begin"] => Some(Section::Response),
        ["request", "begin"] => Some(Section::Request),
        ["request" | "response", "body" | "payload" | "cookies" | "end"]
        | ["query", "string", ..]
        | ["form", "data" | "dataview", ..] => Some(Section::Ignored),
        _ if is_title && words.contains(&"response") => Some(Section::Response),
        _ if is_title && words.contains(&"request") => Some(Section::Request),
        _ => None,
    }
}
