//! Cuts the Rust that implements a block of rules out of the project's source.
//!
//! As in mdBook, `{{#include PATH:NAME}}` stands for the lines between the comments
//! `// ANCHOR: NAME` and `// ANCHOR_END: NAME` in that file. The site is built from these lines, so
//! a listing cannot differ from the code that runs. Only calls of `trace!` are left out: each gives
//! its label to the statement before it, which is then highlighted whenever that very call has run.
//! Nothing can follow a return, so a call just before one labels that instead.

pub use files::{RELEASED_INCLUDES, offered, read};

/// One line of a listing. Consecutive lines of a comment are joined, so that they can wrap anew.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SourceLine {
    pub text: String,
    /// `LABEL:LINE` for a call of `trace!` in that line of the file, and `LABEL` for a variable.
    pub labels: Vec<String>,
}

mod files {
    use super::{SourceLine, excerpt};
    use crate::lesson::{archive, repository};
    use explainer::Entry;
    use std::collections::BTreeMap;

    /// The file in a topic's folder that lists the includes of released steps, because teachers'
    /// copies of them may outlast the lessons. A line is `PATH:ANCHOR`, followed by its successors
    /// if that code has moved. Spaces separate them.
    pub const RELEASED_INCLUDES: &str = "released-includes.txt";

    /// Reads the source that `PATH:NAME` refers to. The path starts at the repository's root.
    pub fn read(include: &str) -> Result<Vec<SourceLine>, String> {
        let (path, anchor) =
            include.rsplit_once(':').ok_or(format!("write “{include}” as PATH:ANCHOR"))?;
        let source = repository::read(path).map_err(|error| error.to_string())?;
        excerpt(&source, anchor).map_err(|why| format!("{path}: {why}"))
    }

    /// Each include that a step of this topic may have, with the pieces of source that it shows.
    pub fn offered(entry: &Entry) -> BTreeMap<String, Vec<String>> {
        let mut offered = BTreeMap::new();
        let lessons = archive::with_live_lessons(entry);
        let steps = lessons.into_iter().flat_map(|lesson| lesson.steps_by_name());
        for include in steps.filter_map(|step| step.rules()).flat_map(|rules| rules.includes) {
            offered.insert(include.to_string(), vec![include.to_string()]);
        }

        // Most topics have no rules, and no such file.
        let path = format!("topics/{}/{RELEASED_INCLUDES}", entry.meta.slug);
        for line in repository::read(&path).unwrap_or_default().lines() {
            let (include, successors) = line.split_once(' ').unwrap_or((line, line));
            offered.insert(include.into(), successors.split(' ').map(String::from).collect());
        }
        offered
    }
}

/// The lines of `source` that the anchor marks, without their common indentation.
pub fn excerpt(source: &str, anchor: &str) -> Result<Vec<SourceLine>, String> {
    let lines: Vec<&str> = source.lines().collect();
    let find = |marker: &str| {
        let comment = format!("// {marker}: {anchor}");
        let position = lines.iter().position(|line| line.trim() == comment);
        position.ok_or(format!("there is no line “{comment}”"))
    };
    let first_index = find("ANCHOR")? + 1;
    let marked = lines
        .get(first_index..find("ANCHOR_END")?)
        .ok_or(format!("the anchor “{anchor}” ends before it begins"))?;

    let written = marked.iter().filter(|line| !line.trim().is_empty());
    let margin = written.map(|line| indentation(line)).min().unwrap_or(0);
    let unindented = marked.iter().map(|line| line.get(margin..).unwrap_or_default());
    let mut numbered = (first_index + 1..).zip(unindented);

    let mut listing: Vec<SourceLine> = Vec::new();
    // Each label, with the index of the line that follows its call.
    let mut traces = Vec::new();
    while let Some((number, line)) = numbered.next() {
        let code = line.trim();
        let rest = numbered.by_ref().map(|(_, line)| line);
        if code.starts_with("trace!(") {
            traces.push((format!("{}:{number}", read_label(code, rest)?), listing.len()));
        } else if code.starts_with("trace_state!(") {
            traces.push((read_label(code, rest)?, listing.len()));
        } else if !code.starts_with("// ANCHOR") {
            push_line(&mut listing, line);
        }
    }
    for (label, next) in traces {
        let index =
            labelled_line(&listing, next).ok_or("a call of trace! must follow a statement")?;
        listing[index].labels.push(label);
    }
    while listing.pop_if(|line| line.text.is_empty()).is_some() {}
    Ok(listing)
}

/// The index of the line that a call of `trace!` stands for, if the line `next` follows that call.
fn labelled_line(listing: &[SourceLine], next: usize) -> Option<usize> {
    let previous = listing[..next].iter().rposition(|line| is_code(&line.text))?;
    let above = listing[previous].text.trim();
    let below = listing.get(next).map_or("", |line| line.text.trim());
    let follows_brace = above.ends_with('{') || above == "}";
    let is_value = is_code(below) && !below.ends_with([';', '{', '}', ',']);
    let returns = below.starts_with("return") || is_value;
    Some(if follows_brace && returns { next } else { previous })
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

fn is_code(line: &str) -> bool {
    !line.trim().is_empty() && !line.trim().starts_with("//")
}

/// Consumes the rest of a call of `trace!`, which rustfmt may have spread over several lines.
fn read_label<'a>(
    first_line: &str,
    mut rest: impl Iterator<Item = &'a str>,
) -> Result<String, String> {
    let mut call = first_line.to_string();
    while !call.ends_with(");") {
        call += rest.next().ok_or(format!("“{first_line}” must end with a semicolon"))?.trim();
    }
    call.split('"').nth(1).map(String::from).ok_or(format!("“{first_line}” has no label"))
}

/// The indentation and the slashes of a line that is a comment, and its text.
fn split_comment(line: &str) -> Option<(&str, &str)> {
    let text = line.trim_start().strip_prefix("//")?.trim_start_matches(['/', '!']);
    Some((&line[..line.len() - text.len()], text))
}

fn push_line(listing: &mut Vec<SourceLine>, line: &str) {
    let previous = listing.last().map_or("", |line| line.text.as_str());
    if line.is_empty() && previous.is_empty() {
        return;
    }
    // An empty line of a comment separates paragraphs, and a dash begins an item of a list.
    if let (Some((opening, earlier)), Some((slashes, text))) =
        (split_comment(previous), split_comment(line))
        && opening == slashes
        && !earlier.is_empty()
        && !text.is_empty()
        && !text.starts_with(" - ")
        && let Some(comment) = listing.last_mut()
    {
        comment.text += &format!(" {}", text.trim_start());
        return;
    }
    listing.push(SourceLine { text: line.into(), labels: Vec::new() });
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = "impl Counter {
    // ANCHOR: tick
    /// Counts up
    /// to a limit.
    fn tick(&mut self) {
        // ANCHOR: inner
        self.count += 1;
        trace!(
            \"add\",
            \"{}\", self.count
        );
        // ANCHOR_END: inner
    }
    // ANCHOR_END: tick
}";

    #[test]
    fn a_trace_is_hidden_and_labels_the_line_before_it() {
        let listing = excerpt(SOURCE, "tick").unwrap();
        let texts: Vec<&str> = listing.iter().map(|line| line.text.as_str()).collect();
        assert_eq!(
            texts,
            ["/// Counts up to a limit.", "fn tick(&mut self) {", "    self.count += 1;", "}"]
        );
        assert_eq!(listing[2].labels, ["add:8"]);
    }

    #[test]
    fn a_trace_that_stands_for_a_return_labels_it() {
        let source = "// ANCHOR: a\nif full {\ntrace!(\"no\");\nreturn false;\n}\n\
                      trace!(\"yes\");\ntrue\n// ANCHOR_END: a";
        let listing = excerpt(source, "a").unwrap();
        let labels: Vec<String> = listing.iter().map(|line| line.labels.concat()).collect();
        assert_eq!(labels, ["", "no:3", "", "yes:6"]);
    }

    #[test]
    fn a_missing_anchor_is_named() {
        assert_eq!(excerpt(SOURCE, "tock").unwrap_err(), "there is no line “// ANCHOR: tock”");
    }
}
