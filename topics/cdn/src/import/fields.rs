//! Finds a header or a heading in a line, however it was copied, and tells a request's headers from
//! a response's. `age: 45`, `- **Age**: 45`, `| Age | 45 |` and `"age": "45",` are the same field.

use super::{report, targeted};
use explainer::own_data::{Line, Span};
use parsers::http::{is_header_name, status_in, status_line};

const REQUEST_HEADERS: [&str; 16] = [
    "authorization",
    "cookie",
    "host",
    "user-agent",
    "accept",
    "accept-encoding",
    "accept-language",
    "referer",
    "if-none-match",
    "if-modified-since",
    "upgrade-insecure-requests",
    "sec-fetch-mode",
    ":authority",
    ":method",
    ":path",
    ":scheme",
];
const RESPONSE_HEADERS: [&str; 12] = [
    "expires",
    "etag",
    "last-modified",
    "vary",
    "age",
    "set-cookie",
    "server",
    "date",
    "accept-ranges",
    "location",
    "access-control-allow-origin",
    ":status",
];
const COMMON_HEADERS: [&str; 2] = ["cache-control", "content-type"];
const RESPONSE_DIRECTIVES: [&str; 5] = ["public", "private", "s-maxage", "immutable", "revalidate"];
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
        let is_bullet = |c: char| c.is_ascii_digit() || "-•*/.|{[ \t".contains(c);
        let line = line.trim_start_matches(is_bullet).trim_end_matches('|');
        let line = line.replace("**", "").replace(" => ", ":");

        // The search begins at the first letter, because a name such as `:status` has a colon.
        let end_of_name = |separators: &str| {
            let mut from_name = line.char_indices().skip_while(|(_, c)| !c.is_alphabetic());
            from_name.find(|(_, c)| separators.contains(*c)).map_or(line.len(), |(index, _)| index)
        };
        let field = Field::split_at(&line, end_of_name(":\t|"));
        if is_header_name(&field.name) || field.is_label() {
            return Some(field);
        }

        // A mere space separates only a well-known name from its value.
        let field = Field::split_at(&line, end_of_name(" "));
        (field.is_known() || field.status().is_some()).then_some(field)
    }

    /// Splits a line into a name and a value, without the punctuation around them.
    fn split_at(line: &str, end_of_name: usize) -> Field {
        let (name, value) = line.split_at(end_of_name);
        let name = name.trim_end_matches([' ', ']']).trim_matches(QUOTES).to_ascii_lowercase();
        let value = value
            .trim_start_matches([':', '\t', '|', ' ', '['])
            .trim_end_matches([',', ' ', '}', ']']);
        let unquoted = value.strip_prefix(QUOTES).and_then(|rest| rest.strip_suffix(QUOTES));
        Field { name, value: unquoted.unwrap_or(value).into(), at: Span::default() }
    }

    /// Marks the header and each of its directives in the pasted text, so that the page can explain
    /// them.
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
        self.section().is_some() || COMMON_HEADERS.contains(&&*self.name)
    }

    pub fn status(&self) -> Option<u16> {
        if !["status code", "statuscode", ":status", "status"].contains(&&*self.name) {
            return None;
        }
        status_in(self.value.trim_start_matches(|c: char| !c.is_ascii_alphanumeric()))
    }

    /// The section to which the header belongs, unless it can occur in both.
    pub fn section(&self) -> Option<Section> {
        let name = self.name.as_str();
        let is_policy = name == "cache-control"
            && RESPONSE_DIRECTIVES.iter().any(|directive| self.value.contains(directive));
        if is_policy || is_response_header(name) {
            Some(Section::Response)
        } else {
            REQUEST_HEADERS.contains(&name).then_some(Section::Request)
        }
    }
}

/// Splits a line that has several headers, as a printed dictionary or a text without its line
/// breaks does.
pub fn split_headers(line: &str) -> Vec<&str> {
    // A new header starts at each word that looks like `name:`.
    let mut starts = vec![0];
    let mut offset = 0;
    let mut has_known = false;
    for word in line.split_inclusive([' ', ',']) {
        let (name, _) = word.split_once(':').unwrap_or_default();
        let name = name.trim_matches(QUOTES).to_ascii_lowercase();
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

    // Values have colons too, so the split counts only if the line really looks like a list.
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
    let Some((_, after_cache)) = lower.split_once("cache") else { return false };
    let Some((_, value)) = after_cache.split_once("control") else { return false };
    let directives = ["age=", "no-cache", "no-store", "private"];
    !lower.contains("<meta") && directives.iter().any(|directive| value.contains(directive))
}

fn is_response_header(name: &str) -> bool {
    RESPONSE_HEADERS.contains(&name) || report::is_status_header(name) || targeted::is_header(name)
}

/// Whether a header shows that a text without a status line is a response.
pub fn suggests_response(name: &str) -> bool {
    is_response_header(name) || COMMON_HEADERS.contains(&name)
}

/// Whether a line is a horizontal rule, a bracket or a button.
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
        title.split_whitespace().map(|word| word.trim_matches(|c: char| !c.is_alphabetic()));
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
        _ if is_title => section_named_in(&words),
        _ => None,
    }
}

fn section_named_in(title: &[&str]) -> Option<Section> {
    if title.contains(&"response") {
        Some(Section::Response)
    } else {
        title.contains(&"request").then_some(Section::Request)
    }
}
