//! Writes a lesson as Markdown of the current format. Parsing the result gives the same lesson, so
//! the editor can save whatever an author has typed.
//!
//! The file is a list of *blocks*, such as a heading, a list or a text, with an empty line between
//! them.

use super::draft::{Draft, DraftStep, Question};
use super::lines::{FIGURE, Start, escaped};
use super::markdown::{IN_PRACTICE_SECTION, RECAP_SECTION, is_language_tag};
use super::properties::BUILT_IN;
use super::{Depth, FORMAT, Fact, IN_PRACTICE, Picture, RECAP, StepKind, StepMetadata, Task};
use sim::{decimal, time};

/// Enough for the smallest values of answers, which are times in seconds, down to tenths of a
/// nanosecond.
const MOST_DECIMALS: u32 = 12;

pub fn write(draft: &Draft) -> String {
    let mut blocks = vec![format!("# {}", one_line(&draft.title)), lesson_properties(draft)];
    if !draft.terms.is_empty() {
        blocks.push(format!("Search terms: {}", one_line(&draft.terms)));
    }
    blocks.push(escaped(&draft.opening, Start::Any));
    for step in &draft.steps {
        blocks.extend(step_blocks(step));
    }
    blocks.extend(closing_blocks(RECAP, RECAP_SECTION, &draft.recap_title, &draft.recap));
    blocks.extend(closing_blocks(
        IN_PRACTICE,
        IN_PRACTICE_SECTION,
        &draft.in_practice_title,
        &draft.in_practice,
    ));

    blocks.retain(|block| !block.is_empty());
    let trimmed: Vec<&str> = blocks.iter().map(|block| block.trim_end()).collect();
    trimmed.join("\n\n") + "\n"
}

/// The list under the lesson's title.
fn lesson_properties(draft: &Draft) -> String {
    let mut list = format!("- Format: {FORMAT}");
    if !draft.author.trim().is_empty() {
        list += &format!("\n- Author: {}", one_line(&draft.author));
    }
    if is_language_tag(&draft.language) {
        list += &format!("\n- Language: {}", draft.language);
    }
    if draft.depth == Depth::Deeper {
        list += "\n- Depth: deeper";
    }
    list
}

/// One of the two sections after the steps. Under the author's own title, the line `Section` says
/// which one it is.
fn closing_blocks(usual_title: &str, section: &str, title: &str, text: &str) -> Vec<String> {
    let title = one_line(title);
    let is_usual = title.is_empty()
        || title.eq_ignore_ascii_case(RECAP)
        || title.eq_ignore_ascii_case(IN_PRACTICE);
    if !is_usual {
        vec![format!("## {title}"), format!("- Section: {section}"), escaped(text, Start::Any)]
    } else if text.trim().is_empty() {
        Vec::new()
    } else {
        vec![format!("## {usual_title}"), escaped(text, Start::Any)]
    }
}

fn step_blocks(step: &DraftStep) -> Vec<String> {
    let mut blocks = vec![
        format!("## {}", one_line(&step.title)),
        step_properties(step),
        escaped(&step.lead, Start::NoList),
    ];

    // Something has to separate the lead from the explanation.
    if let Some(question) = &step.question {
        blocks.extend(question_blocks(question));
    } else if let Some(task) = &step.task {
        blocks.extend(task_blocks(task));
    } else if !step.lead.trim().is_empty() {
        blocks.push(FIGURE.into());
    }

    let start = if step.has_run() { Start::NoList } else { Start::Any };
    blocks.push(escaped(&step.text, start));
    blocks
}

/// The list under a step's title.
fn step_properties(step: &DraftStep) -> String {
    let mut lines = vec![run_line(step)];
    if let Some(name) = step.name {
        lines.insert(0, format!("- Name: {name}"));
    }
    if !step.has_run() && step.kind != StepKind::usual_for(&step.text) {
        let layout = if step.kind == StepKind::Title { "title" } else { "text" };
        lines.push(format!("- Layout: {layout}"));
    }
    if step.until > 0 {
        lines.push(format!("- Until: {}", time::with_unit(step.until)));
    }

    match &step.fact {
        Fact::Auto => {}
        Fact::None => lines.push("- Figure: none".into()),
        Fact::Readout(key) => lines.push(format!("- Figure: `{key}`")),
        Fact::Named(key, label) => lines.push(format!("- Figure: `{key}` {}", one_line(label))),
        Fact::Check(key) => lines.push(format!("- Check: `{key}`")),
    }
    push_keys(&mut lines, "Breaks", &step.breaks);
    push_keys(&mut lines, "Charts", &step.charts);
    push_keys(&mut lines, "Parts", &step.parts);
    if step.picture == Picture::Diagram {
        lines.push("- Picture: diagram".into());
    }

    for control in &step.controls {
        let target = control.target.replace('`', "");
        push_property(&mut lines, "Control", &format!("`{target}` {}", control.label));
    }
    if let Some(play_time) = step.after_action {
        push_property(&mut lines, "After an action", &time::with_unit(play_time));
    }
    push_metadata(&mut lines, &step.metadata);
    lines.join("\n")
}

/// The first property of a step, which says where its run comes from.
fn run_line(step: &DraftStep) -> String {
    let DraftStep { topic, state, .. } = step;
    if let Some((lesson, name)) = &step.reference {
        format!("- {BUILT_IN}: `#/{topic}?lesson={}.{name}`", link::encode(lesson))
    } else if !step.has_run() {
        "- Run: none".into()
    } else if state.is_empty() {
        format!("- Run: `#/{topic}`")
    } else {
        format!("- Run: `#/{topic}?{state}`")
    }
}

fn push_metadata(lines: &mut Vec<String>, metadata: &StepMetadata) {
    // Naming every field makes the compiler point here when one is added.
    let StepMetadata {
        replay,
        notes,
        slide,
        thumbnail,
        article_mode,
        guess,
        guess_from,
        guess_reply,
        not_yet,
        table,
    } = metadata;

    let table_lines =
        [("Row", &table.rows[..]), ("Column", &table.columns), ("Fault", table.fault.as_slice())];
    for (name, of_kind) in table_lines {
        for (key, label) in of_kind {
            push_property(lines, name, &format!("`{key}` {label}"));
        }
    }

    push_property(lines, "Replay", replay);
    for line in slide.lines() {
        push_property(lines, "Slide", line);
    }
    for paragraph in notes.lines() {
        push_property(lines, "Notes", paragraph);
    }

    if let Some([left, top, right, bottom]) = thumbnail {
        push_property(lines, "Thumbnail", &format!("{left} {top} {right} {bottom}"));
    }
    push_property(lines, "Article", article_mode.word());

    push_property(lines, "Guess", guess);
    push_property(lines, "Guess from", guess_from);
    push_property(lines, "Guess reply", guess_reply);
    for (condition, feedback) in not_yet {
        if condition.is_empty() {
            push_property(lines, "Not yet", feedback);
        } else {
            push_property(lines, "Not yet", &format!("`{condition}` {feedback}"));
        }
    }
}

/// Adds the line `- name: value`, unless the value is blank.
fn push_property(lines: &mut Vec<String>, name: &str, value: &str) {
    if !value.trim().is_empty() {
        lines.push(format!("- {name}: {}", one_line(value)));
    }
}

/// Adds a line such as "- Parts: `a`, `b`", unless there are no keys.
fn push_keys(lines: &mut Vec<String>, name: &str, keys: &[String]) {
    if !keys.is_empty() {
        lines.push(format!("- {name}: `{}`", keys.join("`, `")));
    }
}

/// The task's text, and the list with its goal, hint and solution.
fn task_blocks(task: &Task) -> [String; 2] {
    let goal = list_in_backticks(&task.goal);
    let hint = one_line(&task.hint);
    let solution = list_in_backticks(&task.solution);
    [
        format!("> {}", one_line(&task.text)),
        format!("- Goal: {goal}\n- Hint: {hint}\n- Solution: {solution}"),
    ]
}

fn list_in_backticks(items: &[String]) -> String {
    let quoted: Vec<String> =
        items.iter().map(|item| format!("`{}`", one_line(item).replace('`', ""))).collect();
    quoted.join(", ")
}

/// The question's text, its numbered answers, and the line `Answer`.
fn question_blocks(question: &Question) -> [String; 3] {
    let mut answers = String::new();
    for (choice, number) in question.choices.iter().zip(1..) {
        let label = one_line(&choice.label);
        let value = number_text(choice.value);
        answers += &format!("{number}. {label} `{value}`\n");
        if !choice.remark.trim().is_empty() {
            // Escaping may add a line, to close a block of code.
            let remark = escaped(&one_line(&choice.remark), Start::Any);
            answers += &format!("   - {}\n", one_line(&remark));
        }
    }
    [format!("> {}", one_line(&question.text)), answers, format!("Answer: `{}`", question.readout)]
}

/// Joins the lines of a text with spaces.
fn one_line(text: &str) -> String {
    let lines: Vec<&str> =
        text.split(['\n', '\r']).map(str::trim).filter(|line| !line.is_empty()).collect();
    lines.join(" ")
}

/// Formats a number with the fewest decimals that still parse back to it.
pub(super) fn number_text(value: f64) -> String {
    (0..MOST_DECIMALS)
        .map(|decimals| decimal::trimmed(value, decimals))
        .find(|text| decimal::parse(text) == Some(value))
        .unwrap_or_else(|| decimal::trimmed(value, MOST_DECIMALS))
}
