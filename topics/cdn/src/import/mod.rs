//! The reader's own response headers, answered with who stores the response, for how long, and why.

mod exchange;
mod fields;
mod lifetime;
mod notations;
mod observed;
mod read;
mod report;
mod rules;
mod targeted;

use explainer::own_data::{Fit, Import, Imported, InputMode, OwnData, Reading, Text, judge};
use explainer::words::count;
use fields::Field;
use parsers::http::{self, Printed};

/// The paste only gives an answer and settings, so a run keeps nothing of it.
#[derive(Clone, Default)]
pub struct PastedHeaders;

const EXAMPLE: &str = "HTTP/2 200
date: Tue, 03 Mar 2026 10:00:00 GMT
content-type: text/html
cache-control: public, max-age=60, s-maxage=600
etag: \"5f2a\"
vary: Accept-Language
age: 45
";

/// How sure it is that a text consists of response headers.
fn fit(text: &str) -> Fit {
    let lines = || text.lines().filter_map(|line| Printed::of(line).text());
    let has_field =
        |holds: fn(&Field) -> bool| lines().filter_map(Field::of).any(|field| holds(&field));
    let has_status = lines().any(|line| http::status_line(line).is_some());
    let is_about_caching = has_field(|field| {
        ["cache-control", "cache-status", "cf-cache-status", "x-cache"].contains(&&*field.name)
    });
    // After `curl -i`, the body may be the data, as with the reply of a database.
    let has_json_body = lines().any(|line| line.starts_with(['{', '[']));
    if http::concerns_event_stream(text) {
        return Fit::Possible.only_if(has_status);
    }

    let is_bare_response = has_status && !has_json_body;
    let is_response = has_status || has_field(Field::is_label);
    if is_bare_response || (is_response && is_about_caching) {
        return Fit::Certain;
    }
    let has_max_age = text.to_ascii_lowercase().contains("max-age=");
    Fit::Likely.only_if(has_status || is_about_caching || has_max_age)
}

impl OwnData for PastedHeaders {
    const IMPORTS: &'static [Import] = &[Import {
        key: "headers",
        kind: "headers",
        title: "Response headers",
        hint: "The output of curl -I, curl -IL or curl -v, or headers copied from a browser’s \
               network panel. Include the status line, Age and your CDN’s own headers. Up to 20 \
               responses and 1 MB.",
        example: EXAMPLE,
        fit,
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Whole,
        most_bytes: 1 << 20,
        read,
    }];
}

fn read(text: &Text) -> Result<Reading, String> {
    let paste = read::responses(text)?;
    let summary = match paste.earlier.len() {
        0 => format!("One response with {}", count(paste.last.response.iter().count(), "header")),
        earlier => format!("The last of {}", count(earlier + 1, "response")),
    };

    // The faults that this paste has enough headers to show.
    let mut checked = Vec::new();
    if paste.last.status.is_some() {
        checked.push("an error or a redirect");
    }
    if paste.reports.first().is_some_and(|report| report.outcome.is_copy()) {
        checked.push("a copy reported as stale");
    }
    if paste.last.shows_lifetime() {
        checked.push("a missing lifetime");
        checked.push("cookies in a shared response");
        checked.push("conflicting or misspelt directives");
    }

    let findings = judge(&paste, rules::RULES);
    let imported = Imported::new("Your response headers", summary, findings).checked_for(checked);
    Ok(Reading::Done(imported.playing((), lifetime::settings(&paste.last))))
}
