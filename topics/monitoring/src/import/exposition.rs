//! Parses a line in the text format of Prometheus and OpenMetrics, or in the result of a query:
//!
//! ```text
//! checkout_seconds_bucket{page="pay",le="0.25"} 1530
//! ```
//!
//! It is lenient, because such lines are often copied from forums, tables and chats.

/// Stands for the name that the result of a query lacks.
pub const NAMELESS: &str = "your query";
/// Forums replace straight quotation marks.
const QUOTES: [char; 3] = ['"', '“', '”'];

pub struct Sample<'a> {
    pub name: &'a str,
    /// The value of the label `le`.
    pub bound: Option<&'a str>,
    pub other_labels: Vec<(&'a str, &'a str)>,
    /// The value, and perhaps a timestamp and an exemplar. `None` if the labels are damaged.
    pub rest: Option<&'a str>,
}

impl Sample<'_> {
    pub fn read(line: &str) -> Option<Sample<'_>> {
        let line = line.trim();
        if line.starts_with('#') {
            return None;
        }
        let Some((head, labels)) = line.split_once('{') else {
            let (name, rest) = line.split_once(char::is_whitespace)?;
            return Some(Sample { name, bound: None, other_labels: Vec::new(), rest: Some(rest) });
        };

        // The name is the last word before the brace, or else a quoted one after it, as in
        // `{"http.requests",le="1"}`.
        let is_in_name = |sign: char| sign.is_alphanumeric() || "_:.".contains(sign);
        let outer_name = head.trim_end().rsplit(|sign| !is_in_name(sign)).next()?;
        let outer_name = if outer_name.is_empty() { NAMELESS } else { outer_name };
        let inner_name = take_quoted_value(labels)
            .and_then(|(name, after)| Some((name, after.strip_prefix(',')?)));
        let (mut name, mut text) = inner_name.unwrap_or((outer_name, labels));

        let mut bound = None;
        let mut other_labels = Vec::new();
        while let Some((key, value, rest)) = label(text) {
            match key {
                "le" => bound = Some(value),
                "__name__" => name = value,
                _ => other_labels.push((key, value)),
            }
            text = rest;
        }

        other_labels.sort_unstable();
        Some(Sample {
            name,
            bound,
            other_labels,
            rest: text.trim_start_matches(['.', '…']).strip_prefix('}'),
        })
    }

    /// The words after the labels, without the signs that tables and promtool put between them.
    pub fn words(&self) -> impl Iterator<Item = &str> {
        self.rest
            .unwrap_or_default()
            .split([' ', '\t', '\u{a0}', '|', '=', '>', ':', '`'])
            .filter(|word| !word.is_empty())
    }
}

/// Splits a line that a forum has made of many, at each space after a digit.
pub fn split_joined_lines(line: &str) -> impl Iterator<Item = &str> {
    let mut previous = ' ';
    let is_joined = line.matches("_bucket{").count() > 2;
    line.split(move |sign| {
        let follows_digit = previous.is_ascii_digit();
        previous = sign;
        is_joined && follows_digit && sign == ' '
    })
}

/// Takes one `"value"` off the text.
fn take_quoted_value(text: &str) -> Option<(&str, &str)> {
    let mut is_escaped = false;
    let (value, rest) = text.trim_start().strip_prefix(QUOTES)?.split_once(|sign| {
        let is_end = QUOTES.contains(&sign) && !is_escaped;
        is_escaped = sign == '\\' && !is_escaped;
        is_end
    })?;
    Some((value, rest.trim_start()))
}

/// Takes one `name="value"` off the text, and returns the name, the value and the rest. People
/// write dots for labels that they leave out.
fn label(text: &str) -> Option<(&str, &str, &str)> {
    let (name, rest) = text.split_once('=').filter(|(name, _)| !name.contains('}'))?;
    let (value, rest) = match take_quoted_value(rest) {
        Some(value_and_rest) => value_and_rest,
        None => rest.split_at(rest.find([',', '}'])?),
    };
    Some((
        name.trim_matches([' ', ',', '.', '…']),
        value.trim_matches(['\'', '"', '\\']),
        rest.trim_start_matches([',', ' ']),
    ))
}
