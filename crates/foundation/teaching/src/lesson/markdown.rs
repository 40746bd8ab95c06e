//! Parses a lesson from Markdown. `docs/lessons.md` has the whole format.
//!
//! ```text
//! # Electing a leader
//!
//! - Format: 2
//!
//! An opening text.
//!
//! ## The leader crashes
//!
//! - Run: `do=400ms:crash(2)`
//!
//! The explanation of this step.
//!
//! ## What to remember
//!
//! The recap.
//! ```
//!
//! The file is split into sections at each `##`. This module reads the head before the first one,
//! and the two closing sections. Every other section is a step, which [`step`] reads.

mod step;

pub(super) use step::option;
pub use step::{is_wrapped, quotation};

use super::draft::{Draft, DraftStep, LineError};
use super::lines::{self, Line, Lines};
use super::{Depth, FileError, Guess, Lesson, names, properties};
use crate::formats;

/// The current version of the format.
pub const FORMAT: u32 = 2;
/// The usual titles of the two closing sections, which are no steps.
pub const RECAP: &str = "What to remember";
pub const IN_PRACTICE: &str = "In real systems";
/// Under any other title, the line `Section` has one of these values to say which section it is.
pub(super) const RECAP_SECTION: &str = "recap";
pub(super) const IN_PRACTICE_SECTION: &str = "real systems";

const HOW_TO_NAME: &str = "name the file like 01-first-lesson.md: a number for the order, then \
                           small letters, digits and dashes";
pub const OUT_OF_PLACE: &str =
    "this line is out of place; a step has its run, then a question or a task, then the text";

/// Reads one of a topic's built-in lessons, from the file with the name `file`. `guess` grades
/// typed answers, if the topic has its own way. The lesson stays in memory until the program ends.
pub fn read(
    file: &'static str,
    text: &str,
    topic: &str,
    guess: Option<&'static Guess>,
) -> Result<Lesson, FileError> {
    let (slug, draft) = read_draft(file, text, topic)?;
    Ok(draft.publish(file, slug, None, &|_| guess))
}

/// Reads and checks the file of a built-in lesson. Also returns the lesson's name in links.
pub(super) fn read_draft(
    file: &'static str,
    text: &str,
    topic: &str,
) -> Result<(&'static str, Draft), FileError> {
    let in_file = |(line, why): LineError| FileError { file: file.into(), line, why };
    let Some(slug) = slug_of(file) else { return Err(in_file((1, HOW_TO_NAME.into()))) };
    let draft = parse(text, topic).map_err(in_file)?;
    check_built_in(&draft, topic).map_err(in_file)?;
    Ok((slug, draft))
}

/// The name in links of a lesson's file: `elect` for `01-elect.md`. `None` if the file is not named
/// like that.
pub fn slug_of(file: &str) -> Option<&str> {
    let (number, slug) = file.strip_suffix(".md")?.split_once('-')?;
    let is_plain =
        slug.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-');
    (number.parse::<u32>().is_ok() && is_plain && !slug.is_empty()).then_some(slug)
}

/// Checks that a draft is finished, and follows the stricter rules for built-in lessons.
fn check_built_in(draft: &Draft, topic: &str) -> Result<(), LineError> {
    if let Some(step) = draft.steps.iter().find(|step| step.topic != topic) {
        let why = format!("this step’s run is of “{}”, and the lesson of “{topic}”", step.topic);
        return Err((step.line, why));
    }

    let explains_no_run = |step: &&DraftStep| !step.has_run() || step.text.trim().is_empty();
    if let Some(step) = draft.steps.iter().find(explains_no_run) {
        let why = "the step has no explanation of a run; end it with a paragraph of text";
        return Err((step.line, why.into()));
    }

    match draft.unfinished().into_iter().next() {
        Some(error) => Err(error),
        None => names::check(draft),
    }
}

/// Reads a lesson that may be unfinished. A run that names no topic is one of `topic`, which may be
/// empty. The draft's texts are of the current format, whatever the file's is.
pub fn parse(text: &str, topic: &str) -> Result<Draft, LineError> {
    let text = formats::lessons::upgraded(text)?;
    let mut lines = lines::lines_of(&text);
    lines::mark_code(&mut lines)?;

    let lines = formats::step_order::upgraded(&lines);
    let mut sections = lines::sections(&lines);
    let head = sections.next().unwrap_or(Lines(&[]));
    let (mut draft, topic) = read_head(head, topic)?;
    for section in sections {
        read_section(&mut draft, section, topic)?;
    }
    Ok(draft)
}

/// Reads everything before the first step. Also returns the topic of runs that name none, which is
/// `topic` unless the line `Explainer:` names another.
fn read_head<'a>(mut lines: Lines<'a>, mut topic: &'a str) -> Result<(Draft, &'a str), LineError> {
    let Some((_, title)) = lines.take(|line| line.heading("#")) else {
        return Err((1, "a lesson begins with its title, such as “# Electing a leader”".into()));
    };
    let mut draft = Draft { title: title.into(), ..Draft::default() };

    // Each round reads one line of metadata, and before it the language and the opening, if they
    // are there.
    loop {
        // Inside a text, or with a value that is no tag, a line `Language:` is just text. Lessons
        // that users have stored may contain one.
        if let Some((_, tag)) =
            lines.take(|line| line.after("Language").filter(|tag| is_language_tag(tag)))
        {
            draft.language = tag.into();
        }
        if draft.opening.is_empty() {
            draft.opening = lines.text();
        }

        let Some(line) = lines.any() else { return Ok((draft, topic)) };
        if let Some(author) = line.after("Author") {
            draft.author = author.into();
        } else if line.goes_deeper() {
            draft.depth = Depth::Deeper;
        } else if let Some(slug) = line.after("Explainer") {
            topic = slug.trim_matches('`');
        } else if let Some(terms) = line.after("Search terms") {
            draft.terms = lines.continued(terms, |line| !line.is_structure());
        } else if line.after("Format").is_none() {
            return line.error(
                "only “Search terms:”, “Author:”, “Language: de”, “Explainer:”, “Format:” and an \
                 opening may follow the lesson’s title; begin a step with “## Its title”",
            );
        }
    }
}

/// Whether a text has the form of `de`, `pt-BR` or `zh-Hans`.
pub fn is_language_tag(text: &str) -> bool {
    let is_language = |part: &str| {
        matches!(part.len(), 2..=3) && part.bytes().all(|byte| byte.is_ascii_lowercase())
    };
    let is_subtag = |part: &str| {
        matches!(part.len(), 2..=8) && part.bytes().all(|byte| byte.is_ascii_alphanumeric())
    };
    let mut parts = text.split('-');
    parts.next().is_some_and(is_language) && parts.all(is_subtag)
}

/// Adds a section that begins with `##` to the draft, as a step or as one of the closing texts.
fn read_section(draft: &mut Draft, mut lines: Lines, topic: &str) -> Result<(), LineError> {
    let Some((heading, title)) = lines.take(|line| line.heading("##")) else {
        let number = lines.any().map_or(1, |line| line.number);
        return Err((number, "write a step’s title as “## Its title”".into()));
    };

    let must_be_step = lines.0.iter().any(|line| !line.is_code && names_run(line));
    if !must_be_step && let Some(text) = closing_text(draft, title, &mut lines)? {
        if !text.is_empty() {
            return heading.error("the lesson already has this section; join the two");
        }
        *text = read_final_text(&mut lines)?;
        return Ok(());
    }

    let empty_step = DraftStep {
        line: heading.number,
        title: title.into(),
        topic: topic.into(),
        ..DraftStep::default()
    };
    draft.steps.push(step::read(empty_step, lines)?);
    Ok(())
}

/// Whether a line is `- Run: …` or `- Built-in step: …`.
fn names_run(line: &Line) -> bool {
    let has_name = line.after("Run").is_some() || line.after(properties::BUILT_IN).is_some();
    line.item().is_some() && has_name
}

/// The draft's field for a closing section, or `None` if this section is not one. Stores the
/// section's title, if it is the author's own.
fn closing_text<'a>(
    draft: &'a mut Draft,
    title: &str,
    lines: &mut Lines,
) -> Result<Option<&'a mut String>, LineError> {
    if title.eq_ignore_ascii_case(RECAP) {
        return Ok(Some(&mut draft.recap));
    }
    if title.eq_ignore_ascii_case(IN_PRACTICE) {
        return Ok(Some(&mut draft.in_practice));
    }

    let Some((line, section)) = lines.take(|line| line.after("Section")) else { return Ok(None) };
    let (custom_title, text) = match &*section.to_ascii_lowercase() {
        RECAP_SECTION => (&mut draft.recap_title, &mut draft.recap),
        IN_PRACTICE_SECTION => (&mut draft.in_practice_title, &mut draft.in_practice),
        _ => return line.error("write “Section: recap” or “Section: real systems”"),
    };
    *custom_title = title.into();
    Ok(Some(text))
}

/// Reads the text with which a section ends. Fails if any other line follows it.
fn read_final_text(lines: &mut Lines) -> Result<String, LineError> {
    let text = lines.text();
    match lines.any() {
        Some(line) => line.error(OUT_OF_PLACE),
        None => Ok(text),
    }
}

/// Reads a list such as "`a`, `b` and `c`". `line` is only for the error.
fn items_in_backticks(line: Line, list: &str) -> Result<Vec<String>, LineError> {
    // The pieces between backticks are separators and items in turn.
    let mut separators = list.split('`').step_by(2);
    let items = list.split('`').skip(1).step_by(2);

    let is_separator =
        |text: &str| matches!(text.trim_matches([' ', ',', '.']), "" | "and" | "then");
    if !separators.all(is_separator) {
        return line
            .error("write each item of this line between ` signs, with commas between them");
    }
    Ok(items.map(|item| item.trim().into()).collect())
}
