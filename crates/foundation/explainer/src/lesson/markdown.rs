//! Reads a lesson from Markdown.

use super::draft::{Choice, Draft, DraftStep, LineError, Question};
use super::lines::{self, FIGURE, Line, Lines, Start};
use super::{Depth, FileError, Guess, Lesson, StepKind, Task, properties};
use crate::prose;

/// The version of the format. A file without the line `Format:` has version 1.
pub const FORMAT: u32 = 2;
/// The titles of the sections that are no steps.
pub const RECAP: &str = "What to remember";
pub const IN_PRACTICE: &str = "In real systems";
/// Under any other title, the line `Section` says which of the two a section is.
pub(super) const RECAP_SECTION: &str = "recap";
pub(super) const IN_PRACTICE_SECTION: &str = "real systems";

const NO_RUN: &str = "the step has no run; add a line such as “- Run: `seed=1`” under its title, \
                      “- Run: none” for a text slide, or “- Section: recap” if it is no step";
const ONLY_NOTES: &str = "a slide without a run has only “Notes:” and “Layout:” in its list; put \
                          an empty line before its text";
const NOT_A_COPY: &str = "a built-in step takes only “Slide:” and “Notes:”; change the rest in \
                          the editor, which copies it";
const USE_FORMAT_2: &str = "write “- Format: 2” under the lesson’s title";
const OUT_OF_PLACE: &str =
    "this line is out of place; a step has its run, then a question or a task, then the text";
const HOW_TO_RETIRE: &str =
    "a retired lesson has “Depth: deeper” and a line such as “Retired: `#/raft?lesson=elect.1`”";
const NO_QUESTION: &str = "answers need a question before them; begin its line with “>”";

#[derive(Clone, Copy, PartialEq)]
enum Format {
    /// An explanation is one paragraph, whose only markup is links and readouts.
    One,
    Two,
}

/// Reads one of a topic's lessons, from the file with the name `file`. `guess` reads typed answers,
/// if the explainer has its own way. The lesson stays in memory until the program ends.
pub fn read(
    file: &'static str,
    text: &str,
    topic: &str,
    guess: Option<&'static Guess>,
) -> Result<Lesson, FileError> {
    let lesson = || {
        let naming = "name the file like 01-first-lesson.md: a number for the order, then small \
                      letters, digits and dashes";
        let slug = slug_of(file).ok_or((1, naming.to_string()))?;
        let draft = parse(text, topic)?;
        if let Some(step) = draft.steps.iter().find(|step| step.topic != topic) {
            return Err((
                step.line,
                format!("this step’s run is of “{}”, and the lesson of “{topic}”", step.topic),
            ));
        }
        if let Some(step) =
            draft.steps.iter().find(|step| !step.has_run() || step.text.trim().is_empty())
        {
            return Err((
                step.line,
                "the step has no explanation of a run; end it with a paragraph of text".into(),
            ));
        }
        let is_misspelt =
            lines::lines_of(&draft.opening).iter().any(|line| line.after("Retired").is_some());
        if is_misspelt || (!draft.successors.is_empty() && draft.depth == Depth::Main) {
            return Err((1, HOW_TO_RETIRE.into()));
        }
        match draft.unfinished().into_iter().next() {
            Some(error) => Err(error),
            None => Ok(draft.publish(file, slug, None, &|_| guess)),
        }
    };
    lesson().map_err(|(line, why)| FileError { file: file.into(), line, why })
}

/// Reads a lesson that may be unfinished. A run that names no explainer is one of `topic`, which
/// may be empty. The draft's texts are of the current format, whatever the file's is.
pub fn parse(text: &str, topic: &str) -> Result<Draft, LineError> {
    let mut lines = lines::lines_of(text);
    let format = format_of(&lines)?;
    if format == Format::Two {
        lines::mark_code(&mut lines)?;
    }
    let mut sections =
        lines.chunk_by(|_, next| next.is_code || !next.text.starts_with("##")).map(Lines);
    let (mut draft, topic) = head(sections.next().unwrap_or(Lines(&[])), topic, format)?;
    for mut lines in sections {
        let Some((heading, title)) = lines.take(|line| line.heading("##")) else {
            return Err((
                lines.any().map_or(1, |line| line.number),
                "write a step’s title as “## Its title”".into(),
            ));
        };
        let is_step =
            format == Format::One || lines.0.iter().any(|line| !line.is_code && names_run(line));
        let ending = if is_step { None } else { ending(&mut draft, title, &mut lines)? };
        match ending {
            Some(text) if text.is_empty() => *text = last_text(&mut lines)?,
            Some(_) => return heading.error("the lesson already has this section; join the two"),
            None => {
                let step = DraftStep {
                    line: heading.number,
                    title: title.into(),
                    topic: topic.into(),
                    ..DraftStep::default()
                };
                draft.steps.push(filled(step, lines, format)?);
            }
        }
    }
    Ok(draft)
}

fn names_run(line: &Line) -> bool {
    line.item().and(line.after("Run").or(line.after(properties::BUILT_IN))).is_some()
}

/// The text of the draft that a section without a run fills. Notes the section's title, if it is
/// the author's own.
fn ending<'a>(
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
    let (own_title, text) = match &*section.to_ascii_lowercase() {
        RECAP_SECTION => (&mut draft.recap_title, &mut draft.recap),
        IN_PRACTICE_SECTION => (&mut draft.in_practice_title, &mut draft.in_practice),
        _ => return line.error("write “Section: recap” or “Section: real systems”"),
    };
    *own_title = title.into();
    Ok(Some(text))
}

/// Whether a text has the form of `de`, `pt-BR` or `zh-Hans`.
pub fn is_language_tag(text: &str) -> bool {
    let is_language =
        |part: &str| matches!(part.len(), 2..=3) && part.bytes().all(|it| it.is_ascii_lowercase());
    let is_subtag = |part: &str| {
        matches!(part.len(), 2..=8) && part.bytes().all(|it| it.is_ascii_alphanumeric())
    };
    let mut parts = text.split('-');
    parts.next().is_some_and(is_language) && parts.all(is_subtag)
}

fn format_of(lines: &[Line]) -> Result<Format, LineError> {
    let mut head = lines.iter().take_while(|line| !line.text.starts_with("##"));
    let Some((line, version)) = head.find_map(|line| Some((line, line.after("Format")?))) else {
        return Ok(Format::One);
    };
    match version.parse::<u32>() {
        Ok(1) => Ok(Format::One),
        Ok(FORMAT) => Ok(Format::Two),
        Ok(0) | Err(_) => line.error("write the version of the format as a number: “Format: 2”"),
        Ok(_) => {
            line.error("this lesson was written for a newer version of Moving Parts; open it there")
        }
    }
}

/// Reads all before the first step. Also returns the explainer of runs that name none.
fn head<'a>(
    mut lines: Lines<'a>,
    mut topic: &'a str,
    format: Format,
) -> Result<(Draft, &'a str), LineError> {
    let Some((_, title)) = lines.take(|line| line.heading("#")) else {
        return Err((1, "a lesson begins with its title, such as “# Electing a leader”".into()));
    };
    let mut draft = Draft { title: title.into(), ..Draft::default() };
    loop {
        // Anywhere else, or with another value, such a line is text, which a stored lesson may
        // have.
        if let Some((_, tag)) =
            lines.take(|line| line.after("Language").filter(|tag| is_language_tag(tag)))
        {
            draft.language = tag.into();
        }
        if format == Format::Two && draft.opening.is_empty() {
            draft.opening = lines.text();
        }
        let Some(line) = lines.any() else { return Ok((draft, topic)) };
        if let Some(author) = line.after("Author") {
            draft.author = author.into();
        } else if line.goes_deeper() {
            draft.depth = Depth::Deeper;
        } else if let Some(links) = line.successors() {
            draft.successors = in_backticks(line, links)?;
        } else if let Some(slug) = line.after("Explainer") {
            topic = slug.trim_matches('`');
        } else if let Some(terms) = line.after("Search terms") {
            draft.terms =
                lines.continued(terms, |line| format == Format::One || !line.is_structure());
        } else if line.after("Format").is_none() {
            return line.error(
                "only “Search terms:”, “Author:”, “Language: de”, “Explainer:”, “Format:” and, in \
                 format 2, an opening may follow the lesson’s title; begin a step with “## Its \
                 title”",
            );
        }
    }
}

/// The name in links of a file such as `01-elect.md`.
pub fn slug_of(file: &str) -> Option<&str> {
    let (number, slug) = file.strip_suffix(".md")?.split_once('-')?;
    let is_plain =
        slug.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-');
    (number.parse::<u32>().is_ok() && is_plain && !slug.is_empty()).then_some(slug)
}

/// Reads all of a step that stands under its title.
fn filled(mut step: DraftStep, mut lines: Lines, format: Format) -> Result<DraftStep, LineError> {
    let properties = read_properties(&mut step, &mut lines, format)?;
    if step.reference.is_some() {
        return lines.any().map_or(Ok(step), |line| line.error(NOT_A_COPY));
    }
    if !step.has_run() {
        if format == Format::One {
            return Err((step.line, format!("format 1 has no step without a run; {USE_FORMAT_2}")));
        }
        let text = lines::unescaped(&last_text(&mut lines)?);
        let has_layout = properties.iter().any(|name| name == "layout");
        let kind = if has_layout { step.kind } else { StepKind::usual_for(&text) };
        return Ok(DraftStep { kind, topic: String::new(), text, ..step });
    }
    if format == Format::One {
        if let Some((first, text)) = quotation(&mut lines) {
            step.question =
                Some(question(first, prose::with_links_only(&text), &mut lines, format)?);
        }
        step.text = only_paragraph(lines)?;
        return Ok(step);
    }
    if let Some((line, _)) = lines.take(Line::numbered_item) {
        return line.error(NO_QUESTION);
    }
    step.lead = lines.text();
    match quotation(&mut lines) {
        Some((first, text)) => match lines.take(|line| line.after("Goal")) {
            Some((line, goal)) => {
                step.task = Some(task(text, in_backticks(line, goal)?, &mut lines)?)
            }
            None => step.question = Some(question(first, text, &mut lines, format)?),
        },
        None if lines.take(|line| (line.text == FIGURE).then_some(())).is_some() => {}
        None => step.text = std::mem::take(&mut step.lead),
    }
    step.text += &last_text(&mut lines)?;
    Ok(step)
}

/// Reads the list under a step's title, and returns the names of its lines in small letters.
fn read_properties(
    step: &mut DraftStep,
    lines: &mut Lines,
    format: Format,
) -> Result<Vec<String>, LineError> {
    // A recap under a heading of its own may begin with a list, too.
    let begins_with_run =
        |line: &Line| line.item().is_some_and(|item| item.to_ascii_lowercase().starts_with("run"));
    if !lines.0.iter().any(|line| begins_with_run(line) || names_run(line)) {
        return Err((step.line, NO_RUN.into()));
    }
    let mut given = Vec::new();
    // A text slide may begin with a list of its own, so an empty line ends this one.
    while (step.has_run() || !lines.is_at_empty_line())
        && let Some((line, item)) = lines.take(Line::item)
    {
        let (name, value) = item.split_once(':').unwrap_or((item, ""));
        let name = name.trim().to_ascii_lowercase();
        if format == Format::One && properties::needs_format_2(&name) {
            return line.error(format!("format 1 has no line “{name}”; {USE_FORMAT_2}"));
        }
        if given.contains(&name) && !matches!(&*name, "control" | "not yet" | "notes" | "slide") {
            return line
                .error(format!("this step already has a line “{name}”; remove one of them"));
        }
        let value =
            lines.continued(value.trim(), |next| properties::may_wrap(&name) && is_wrapped(next));
        properties::set(step, &name, &value).or_else(|why| line.error(why))?;
        given.push(name);
        let has_only = |names: &[&str]| given.iter().all(|name| names.contains(&name.as_str()));
        if !step.has_run() && !has_only(&["run", "layout", "notes"]) {
            return line.error(ONLY_NOTES);
        }
        if step.reference.is_some() && !has_only(&["built-in step", "slide", "notes"]) {
            return line.error(NOT_A_COPY);
        }
    }
    let has_source = step.reference.is_some() || given.iter().any(|name| name == "run");
    if has_source { Ok(given) } else { Err((step.line, NO_RUN.into())) }
}

/// Whether a line goes on with the one before it.
pub fn is_wrapped(line: Line) -> bool {
    !line.is_structure() && !line.is_code && line.item().or(line.numbered_item()).is_none()
}

/// The text with which a section ends.
fn last_text(lines: &mut Lines) -> Result<String, LineError> {
    let text = lines.text();
    lines.any().map_or(Ok(text), |line| line.error(OUT_OF_PLACE))
}

/// Reads an explanation of format 1, and escapes what later formats would take for markup.
fn only_paragraph(mut lines: Lines) -> Result<String, LineError> {
    let Some(first) = lines.any() else { return Ok(String::new()) };
    let is_markup = |line: &&Line| {
        line.text.starts_with(['>', '#']) || line.item().or(line.after("Answer")).is_some()
    };
    if let Some(line) = [first].iter().chain(lines.0).find(is_markup) {
        return line.error(OUT_OF_PLACE);
    }
    if first.numbered_item().is_some() {
        return first.error(NO_QUESTION);
    }
    let (before, sign) = lines::at_first_sign(first.text);
    let escaped = sign
        .strip_prefix('\\')
        .filter(|rest| rest.starts_with(|letter: char| letter.is_ascii_punctuation()));
    let text = lines.continued(&[before, escaped.unwrap_or(sign)].concat(), |_| true);
    match lines.any() {
        Some(line) => {
            line.error(format!("in format 1, an explanation is one paragraph; {USE_FORMAT_2}"))
        }
        None => Ok(lines::escaped(&prose::with_links_only(&text), Start::NoList)),
    }
}

/// The lines that begin with `>`: the first of them, and their text.
pub fn quotation<'a>(lines: &mut Lines<'a>) -> Option<(Line<'a>, String)> {
    let quoted = |line: Line<'a>| line.text.strip_prefix('>').map(str::trim);
    let (first, text) = lines.take(quoted)?;
    let mut text = String::from(text);
    while let Some((_, more)) = lines.take(quoted) {
        if !more.is_empty() {
            text.extend([" ", more]);
        }
    }
    Some((first, text))
}

fn question<'a>(
    first: Line<'a>,
    text: String,
    lines: &mut Lines<'a>,
    format: Format,
) -> Result<Question, LineError> {
    let mut choices = Vec::new();
    while let Some((line, text)) = lines.take(Line::numbered_item) {
        let Some((label, value)) = option(text) else {
            return line.error(
                "end this answer with the number that it stands for, such as “about half `50`”",
            );
        };
        let remark = lines.take(|line| {
            let may_be_remark = format == Format::Two && line.after("Answer").is_none();
            if may_be_remark { line.item() } else { None }
        });
        let remark =
            remark.map(|(_, first)| lines.continued(first, is_wrapped)).unwrap_or_default();
        choices.push(Choice { line: line.number, label: label.into(), value, remark });
    }
    let Some((_, readout)) = lines.take(|line| line.after("Answer")) else {
        return lines.any().unwrap_or(first).error(
            "a line such as “Answer: `moved`” must follow the question and its numbered answers; \
             in format 2, “Goal:” follows a task",
        );
    };
    Ok(Question { text, choices, readout: readout.trim_matches('`').into() })
}

fn task(text: String, goal: Vec<String>, lines: &mut Lines) -> Result<Task, LineError> {
    let mut task = Task { text, goal, ..Task::default() };
    if let Some((_, hint)) = lines.take(|line| line.after("Hint")) {
        task.hint = lines.continued(hint, is_wrapped);
    }
    if let Some((line, moves)) = lines.take(|line| line.after("Solution")) {
        task.solution = in_backticks(line, moves)?;
    }
    Ok(task)
}

/// Reads a list such as "`a`, `b`".
fn in_backticks(line: Line, list: &str) -> Result<Vec<String>, LineError> {
    let is_separator =
        |between: &str| matches!(between.trim_matches([' ', ',', '.']), "" | "and" | "then");
    if list.split('`').step_by(2).all(is_separator) {
        Ok(list.split('`').skip(1).step_by(2).map(|item| item.trim().into()).collect())
    } else {
        line.error("write each item of this line between ` signs, with commas between them")
    }
}

/// Reads "about half `50`", or a plain number.
pub(super) fn option(text: &str) -> Option<(&str, f64)> {
    let (label, value) =
        text.strip_suffix('`').and_then(|text| text.rsplit_once('`')).unwrap_or((text, text));
    Some((label.trim(), sim::decimal::parse(value).filter(|value| value.is_finite())?))
}
