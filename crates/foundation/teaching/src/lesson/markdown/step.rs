//! Parses one step of a lesson: everything under its `##` title.
//!
//! ```text
//! - Run: `do=400ms:crash(2)`
//! - Until: 700ms
//!
//! The lead, a text before the question.
//!
//! > How long does it take until there is a new leader?
//!
//! 1. 20 ms `20`
//!    - A remark for readers who choose this answer.
//! 2. 300 ms `290`
//!
//! Answer: `gap`
//!
//! The explanation.
//! ```
//!
//! Only the list of properties at the top is required. If the quotation is followed by `Goal:`,
//! `Hint:` and `Solution:`, it is a task instead of a question.

use super::{items_in_backticks, names_run, read_final_text};
use crate::lesson::draft::{Choice, DraftStep, LineError, Question};
use crate::lesson::lines::{self, Line, Lines};
use crate::lesson::{StepKind, Task, properties};

const NO_RUN: &str = "the step has no run; add a line such as “- Run: `seed=1`” under its title, \
                      “- Run: none” for a text slide, or “- Section: recap” if it is no step";
const ONLY_NOTES: &str = "a slide without a run has only “Notes:” and “Layout:” in its list; put \
                          an empty line before its text";
const NOT_A_COPY: &str = "a built-in step takes only “Slide:” and “Notes:”; change the rest in \
                          the editor, which copies it";
const NO_QUESTION: &str = "answers need a question before them; begin its line with “>”";

/// Fills in a step that has only its title and its default topic, from the lines under that title.
pub(super) fn read(mut step: DraftStep, mut lines: Lines) -> Result<DraftStep, LineError> {
    let property_names = read_properties(&mut step, &mut lines)?;

    if step.reference.is_some() {
        // A reference to a built-in step has no text of its own.
        if let Some(line) = lines.any() {
            return line.error(NOT_A_COPY);
        }
    } else if !step.has_run() {
        step.topic.clear();
        step.text = lines::unescaped(&read_final_text(&mut lines)?);
        if !property_names.iter().any(|name| name == "layout") {
            step.kind = StepKind::usual_for(&step.text);
        }
    } else {
        read_body(&mut step, lines)?;
    }
    Ok(step)
}

/// Applies the list under a step's title, and returns the names of its lines in lower case.
fn read_properties(step: &mut DraftStep, lines: &mut Lines) -> Result<Vec<String>, LineError> {
    // The section may be a recap under a custom heading, which lacks its line `Section` and begins
    // with a list. An error about an unknown property would mislead its author.
    let resembles_run =
        |line: &Line| line.item().is_some_and(|item| item.to_ascii_lowercase().starts_with("run"));
    if !lines.0.iter().any(|line| resembles_run(line) || names_run(line)) {
        return Err((step.line, NO_RUN.into()));
    }

    let mut names = Vec::new();
    // A text slide may begin with a list of its own, so there an empty line ends the properties.
    while (step.has_run() || !lines.is_at_empty_line())
        && let Some((line, item)) = lines.take(Line::item)
    {
        let (name, value) = item.split_once(':').unwrap_or((item, ""));
        let name = name.trim().to_ascii_lowercase();
        let may_repeat =
            matches!(&*name, "control" | "row" | "column" | "not yet" | "notes" | "slide");
        if names.contains(&name) && !may_repeat {
            return line
                .error(format!("this step already has a line “{name}”; remove one of them"));
        }

        let value =
            lines.continued(value.trim(), |next| properties::may_wrap(&name) && is_wrapped(next));
        properties::set(step, &name, &value).or_else(|why| line.error(why))?;
        names.push(name);

        let has_only = |allowed: &[&str]| names.iter().all(|name| allowed.contains(&name.as_str()));
        if !step.has_run() && !has_only(&["run", "layout", "notes"]) {
            return line.error(ONLY_NOTES);
        }
        if step.reference.is_some() && !has_only(&["built-in step", "slide", "notes"]) {
            return line.error(NOT_A_COPY);
        }
    }

    let has_source = step.reference.is_some() || names.iter().any(|name| name == "run");
    if has_source { Ok(names) } else { Err((step.line, NO_RUN.into())) }
}

/// Whether a line continues the one before it, instead of beginning something new.
pub fn is_wrapped(line: Line) -> bool {
    !line.is_structure() && !line.is_code && !line.is_list_item()
}

/// Reads the lead, the question or task, and the explanation. Each is optional.
fn read_body(step: &mut DraftStep, mut lines: Lines) -> Result<(), LineError> {
    if let Some((line, _)) = lines.take(Line::numbered_item) {
        return line.error(NO_QUESTION);
    }

    step.lead = lines.text();
    if let Some((first_line, prompt)) = quotation(&mut lines) {
        if let Some((line, goal)) = lines.take(|line| line.after("Goal")) {
            let goal = items_in_backticks(line, goal)?;
            step.task = Some(read_task(prompt, goal, &mut lines)?);
        } else {
            step.question = Some(read_question(first_line, prompt, &mut lines)?);
        }
    } else if !lines.take_figure_line() {
        // Nothing divides the step's text, so all of it is the explanation.
        step.text = std::mem::take(&mut step.lead);
    }
    step.text += &read_final_text(&mut lines)?;
    Ok(())
}

/// Consumes the lines that begin with `>`. Returns the first of them, and the text of all.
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

/// Reads the numbered answers and the line `Answer:` after a question's text, which began in
/// `first_line`.
fn read_question<'a>(
    first_line: Line<'a>,
    text: String,
    lines: &mut Lines<'a>,
) -> Result<Question, LineError> {
    let mut choices = Vec::new();
    while let Some((line, item)) = lines.take(Line::numbered_item) {
        let Some((label, value)) = option(item) else {
            return line.error(
                "end this answer with the number that it stands for, such as “about half `50`”",
            );
        };
        let remark = read_remark(lines);
        choices.push(Choice { line: line.number, label: label.into(), value, remark });
    }

    let Some((_, readout)) = lines.take(|line| line.after("Answer")) else {
        return lines.any().unwrap_or(first_line).error(
            "a line such as “Answer: `moved`” must follow the question and its numbered answers; \
             “Goal:” follows a task",
        );
    };
    Ok(Question { text, choices, readout: readout.trim_matches('`').into() })
}

/// Reads an answer such as "about half `50`" as its label and its value. A plain number is both.
pub(in crate::lesson) fn option(text: &str) -> Option<(&str, f64)> {
    let (label, value) =
        text.strip_suffix('`').and_then(|text| text.rsplit_once('`')).unwrap_or((text, text));
    let value = sim::decimal::parse(value).filter(|value| value.is_finite())?;
    Some((label.trim(), value))
}

/// Reads the bullet under an answer. Empty if there is none.
fn read_remark(lines: &mut Lines) -> String {
    // The line `Answer:` may have a bullet, too.
    let bullet = lines.take(|line| if line.after("Answer").is_some() { None } else { line.item() });
    match bullet {
        Some((_, start)) => lines.continued(start, is_wrapped),
        None => String::new(),
    }
}

/// Reads the lines `Hint:` and `Solution:` after a task's goal. A draft may lack them.
fn read_task(text: String, goal: Vec<String>, lines: &mut Lines) -> Result<Task, LineError> {
    let mut task = Task { text, goal, ..Task::default() };
    if let Some((_, hint)) = lines.take(|line| line.after("Hint")) {
        task.hint = lines.continued(hint, is_wrapped);
    }
    if let Some((line, moves)) = lines.take(|line| line.after("Solution")) {
        task.solution = items_in_backticks(line, moves)?;
    }
    Ok(task)
}
