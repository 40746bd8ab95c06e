//! Reads a `robots.txt` and URLs that the reader pastes. Nothing is ever fetched.
//!
//! ```text
//! User-agent: *
//! Disallow: /admin
//! https://example.com/admin/logo.png
//! ```
//!
//! The text may also be the output of `curl`, with HTTP headers. `rules` makes the findings.

mod mistakes;
mod rules;

use crate::model::address::Address;
use crate::model::robots::{Field, Line, Robots, directive, numbered_lines};
use crate::settings::Setting;
use crate::world::trials::full_and_normal_form;
use explainer::own_data::{Fit, Import, Imported, InputMode, OwnData, Reading, Text, judge};
use explainer::words::count;
use parsers::http::{Printed, status_line};
use std::any::Any;
use std::rc::Rc;

const KEY: &str = "robots";
const MOST_BYTES: usize = 512_000;
const MOST_BYTES_IN_LINK: usize = 2_000;
const MOST_ADDRESSES: usize = 100;
const BYTE_ORDER_MARK: char = '\u{feff}';

#[derive(Clone, Default, Hash)]
pub struct Pasted {
    /// The paste without headers and comment lines, as it is stored in a link.
    text: Rc<str>,
    pub robots: Option<Rc<Robots>>,
    pub addresses: Rc<Vec<String>>,
}

/// Line numbers, each with what is wrong there.
type LineErrors = Vec<(u32, &'static str)>;

impl OwnData for Pasted {
    const PLAYS_AT_ONCE: bool = true;
    const IMPORTS: &'static [Import] = &[Import {
        key: KEY,
        kind: KEY,
        title: "robots.txt and URLs",
        hint: "The text of a robots.txt, then URLs or paths, one on each line. URLs alone are \
               normalised. Nothing is fetched. Up to 512 kB and 100 URLs.",
        example: "User-agent: *\n\
                  Disallow: /admin\n\
                  Allow: /admin/logo.png\n\
                  Disallow: /*?sort=\n\
                  \nhttps://example.com/admin/logo.png\n\
                  https://example.com/shoes?sort=price\n",
        fit,
        fields: include_str!("fields.tsv"),
        input_mode: InputMode::Whole,
        most_bytes: MOST_BYTES,
        read,
    }];

    fn adopt(&mut self, made: Box<dyn Any>) {
        if let Ok(pasted) = made.downcast::<Pasted>() {
            *self = *pasted;
        }
    }

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        match self.text.len() {
            0 => (Vec::new(), None),
            1..=MOST_BYTES_IN_LINK => (vec![(KEY, self.text.to_string())], None),
            _ => (Vec::new(), Some("your robots.txt and URLs".into())),
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != KEY {
            return None;
        }
        Some(parse(value).map(|(pasted, _)| *self = pasted))
    }
}

/// How likely it is that a pasted text is meant for this importer.
fn fit(text: &str) -> Fit {
    // HTTP headers also have `User-Agent` and `Allow`, so a rule must look like a path.
    let is_rule = |line: &Line| {
        line.field.is_rule() && (line.value.is_empty() || line.value.starts_with(['/', '*']))
    };
    let has_rule_in_group =
        |line: &Line| line.group > 0 && (is_rule(line) || line.value.contains("Disallow: /"));
    if Robots::parse(text).lines.iter().any(has_rule_in_group) {
        return Fit::Certain;
    }

    let has_only_urls = text.split_whitespace().all(|word| Address::parse(word).is_some());
    Fit::Possible.only_if(!text.trim().is_empty() && has_only_urls)
}

/// Splits a paste into its `robots.txt` and its URLs. Also returns the lines that are wrong.
fn parse(text: &str) -> Result<(Pasted, LineErrors), String> {
    if text.len() > MOST_BYTES {
        return Err("the text has more than 512 kB; paste only the groups that matter".into());
    }

    // `rules` collects the robots.txt, and `kept` the text for the link. A dropped line stays as
    // an empty one in both, so that line numbers do not change.
    let mut rules = String::new();
    let mut kept = String::new();
    let mut addresses = Vec::new();
    let mut faults = LineErrors::new();
    let mut status = None;
    let mut is_in_head = false;
    let mut lacks_value = false;
    for (number, line) in numbered_lines(text) {
        let line = match Printed::of(line) {
            Printed::Plain(line) | Printed::Received(line) => line.trim(),
            _ => "",
        };

        // HTTP headers, from a status line to the next empty line, are dropped: they may hold
        // cookies.
        status = status_line(line).or(status);
        is_in_head = status_line(line).is_some() || (is_in_head && !line.is_empty());
        let line = if is_in_head || line.starts_with('#') { "" } else { line };

        match read_line(line) {
            Ok(Content::Address) => {
                if lacks_value {
                    let why = "this is read as a URL to try; if it belongs to the line above, \
                               join the two";
                    faults.push((number, why));
                }
                addresses.push(line.to_string());
                kept += line;
            }
            Ok(Content::Directive(field)) => {
                // An unknown field ends a list of agents, but its text does not belong in a link.
                let line = if field == Field::Unknown { "unknown:" } else { line };
                rules += line;
                kept += line;
            }
            Ok(Content::Nothing) => {}
            Err(why) => faults.push((number, why)),
        }

        lacks_value = line.ends_with(':');
        rules.push('\n');
        kept.push('\n');
    }

    if let Some(status @ 300..) = status {
        let meaning = meaning_of(status);
        return Err(format!(
            "the host answered with status {status}, and not with its robots.txt; {meaning}"
        ));
    }
    let robots = Robots::parse(&rules);
    check_usable(text, &robots, &addresses, &faults)?;

    let has_groups = robots.agents().next().is_some();
    let robots = has_groups.then(|| Rc::new(robots));
    Ok((Pasted { text: kept.trim_end().into(), robots, addresses: Rc::new(addresses) }, faults))
}

/// Refuses a paste that cannot be used at all, and says why.
fn check_usable(
    text: &str,
    robots: &Robots,
    addresses: &[String],
    faults: &LineErrors,
) -> Result<(), String> {
    let has_groups = robots.agents().next().is_some();
    if addresses.len() > MOST_ADDRESSES {
        Err(format!("there are more than {MOST_ADDRESSES} URLs; paste fewer"))
    } else if text.trim_start().starts_with('<') && !has_groups {
        Err("this is HTML or XML; paste the plain text of robots.txt".into())
    } else if robots.agents().any(|line| line.value.to_ascii_lowercase().contains("allow:")) {
        Err("a rule stands in the same line as User-agent; give each its own line".into())
    } else if !has_groups && robots.lines.iter().any(|line| line.field.is_rule()) {
        Err("the rules apply to no crawler; put a line such as “User-agent: *” above them".into())
    } else if !has_groups && addresses.is_empty() {
        let first_fault = match faults.first() {
            Some((number, why)) => format!(" (line {number}: {why})"),
            None => String::new(),
        };
        Err(format!("there is no User-agent line and no URL{first_fault}"))
    } else {
        Ok(())
    }
}

/// What RFC 9309 tells a crawler that gets this status in place of the file.
fn meaning_of(status: u16) -> &'static str {
    match status {
        ..400 => "crawlers follow a redirect, so paste what “curl -L” prints",
        429 => "the host asks for fewer requests, so try again later",
        400..500 => "a crawler that gets this answer may fetch every page",
        _ => "a crawler that gets this answer must treat every page as disallowed",
    }
}

/// What one line of the paste holds.
enum Content {
    Nothing,
    Address,
    Directive(Field),
}

fn read_line(line: &str) -> Result<Content, &'static str> {
    if line.is_empty() {
        Ok(Content::Nothing)
    } else if line.starts_with(BYTE_ORDER_MARK) {
        Err("an invisible byte order mark hides this line from crawlers")
    } else if !line.starts_with('/') && Address::parse(line).is_none() {
        directive(line)
            .map(|(field, _)| Content::Directive(field))
            .ok_or("expected a rule, or a URL that begins with https:// or /")
    } else if line.contains(char::is_whitespace) {
        Err("a URL must stand alone in its line; write a space as %20")
    } else {
        full_and_normal_form(line).map(|_| Content::Address)
    }
}

/// Parses a paste, marks how each line was understood, and reports the findings.
fn read(text: &Text) -> Result<Reading, String> {
    let (pasted, faults) =
        parse(text.as_str()).map_err(|why| format!("This cannot be read: {why}."))?;

    for (line, why) in faults {
        text.reject(line, why);
    }
    for (line, kept) in text.lines().zip(pasted.text.lines().chain(std::iter::repeat(""))) {
        match read_line(kept) {
            Ok(Content::Address) => _ = line.mark(kept, "address"),
            Ok(Content::Directive(field)) => _ = line.mark(kept, name_of(field, kept)),
            _ if line.text.trim_start().starts_with('#') => line.skip("a comment"),
            _ => {}
        }
    }

    let links = count(pasted.addresses.len(), "link");
    let (imported, settings) = match &pasted.robots {
        Some(robots) => {
            let rules =
                count(robots.lines.iter().filter(|line| line.field.is_rule()).count(), "rule");
            let findings = judge(&rules::Site::new(robots, &pasted.addresses), rules::RULES);
            let imported =
                Imported::new("Your robots.txt", format!("{rules} and {links}"), findings)
                    .checked_for([
                        "a rule that closes the site to unnamed crawlers",
                        "malformed rules",
                        "groups that run together",
                    ]);
            (imported, [(Setting::Show, "robots"), (Setting::Agent, "ourbot")])
        }
        None => (
            Imported::new("Your URLs", links, rules::about_spellings(&pasted.addresses)),
            [(Setting::Show, "addresses"), (Setting::Normalises, "on")],
        ),
    };
    let settings = settings.map(|(setting, value)| (setting.key(), value.into()));
    Ok(Reading::Done(imported.playing(pasted, settings.into())))
}

/// The name of a line's field in `fields.tsv`, even if it is misspelt.
fn name_of(field: Field, line: &str) -> &str {
    match field {
        Field::Agent => "User-agent",
        Field::Allow => "Allow",
        Field::Disallow => "Disallow",
        _ => line.split(':').next().unwrap_or_default().trim(),
    }
}
