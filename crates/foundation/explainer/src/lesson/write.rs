//! Writes a lesson as Markdown, in the form that `markdown` reads.

use super::draft::{Draft, DraftStep, Question};
use super::lines::{FIGURE, Start, escaped};
use super::markdown::{IN_PRACTICE_SECTION, RECAP_SECTION, is_language_tag};
use super::properties::BUILT_IN;
use super::{Depth, FORMAT, Fact, IN_PRACTICE, Picture, RECAP, StepKind, StepMetadata, Task};
use sim::{decimal, time};

/// The smallest values that answers stand for are times in seconds, down to tenths of a nanosecond.
const DECIMALS: u32 = 12;

pub fn write(draft: &Draft) -> String {
    let mut head = format!("- Format: {FORMAT}");
    if !draft.author.trim().is_empty() {
        head += &format!("\n- Author: {}", one_line(&draft.author));
    }
    if is_language_tag(&draft.language) {
        head += &format!("\n- Language: {}", draft.language);
    }
    if draft.depth == Depth::Deeper {
        head += "\n- Depth: deeper";
    }
    if !draft.successors.is_empty() {
        head += &format!("\n- Retired: `{}`", draft.successors.join("`, `"));
    }
    let mut blocks = vec![format!("# {}", one_line(&draft.title)), head];
    if !draft.terms.is_empty() {
        blocks.push(format!("Search terms: {}", one_line(&draft.terms)));
    }
    blocks.push(escaped(&draft.opening, Start::Any));
    for step in &draft.steps {
        blocks.extend([
            format!("## {}", one_line(&step.title)),
            run(step),
            escaped(&step.lead, Start::NoList),
        ]);
        match (&step.question, &step.task) {
            (Some(asked), _) => blocks.extend(question(asked)),
            (None, Some(given)) => blocks.extend(task(given)),
            (None, None) if step.lead.trim().is_empty() => {}
            (None, None) => blocks.push(FIGURE.into()),
        }
        blocks.push(escaped(&step.text, if step.has_run() { Start::NoList } else { Start::Any }));
    }
    for (usual, section, title, text) in [
        (RECAP, RECAP_SECTION, one_line(&draft.recap_title), &draft.recap),
        (IN_PRACTICE, IN_PRACTICE_SECTION, one_line(&draft.in_practice_title), &draft.in_practice),
    ] {
        let has_own_title =
            ["", RECAP, IN_PRACTICE].iter().all(|known| !known.eq_ignore_ascii_case(&title));
        if has_own_title {
            blocks.extend([
                format!("## {title}"),
                format!("- Section: {section}"),
                escaped(text, Start::Any),
            ]);
        } else if !text.trim().is_empty() {
            blocks.extend([format!("## {usual}"), escaped(text, Start::Any)]);
        }
    }
    blocks.retain(|block| !block.is_empty());
    blocks.iter().map(|block| block.trim_end()).collect::<Vec<_>>().join("\n\n") + "\n"
}

fn one_line(text: &str) -> String {
    text.split(['\n', '\r'])
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .collect::<Vec<_>>()
        .join(" ")
}

fn source(step: &DraftStep) -> String {
    let DraftStep { topic, state, .. } = step;
    match &step.reference {
        Some((lesson, number)) => {
            format!("- {BUILT_IN}: `#/{topic}?lesson={}.{number}`", link::encode(lesson))
        }
        None if !step.has_run() => "- Run: none".into(),
        None if state.is_empty() => format!("- Run: `#/{topic}`"),
        None => format!("- Run: `#/{topic}?{state}`"),
    }
}

/// The list under a step's title.
fn run(step: &DraftStep) -> String {
    let mut lines = vec![source(step)];
    if !step.has_run() && step.kind != StepKind::usual_for(&step.text) {
        lines.push(format!(
            "- Layout: {}",
            if step.kind == StepKind::Title { "title" } else { "text" }
        ));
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
    for (name, keys) in [("Breaks", &step.breaks), ("Charts", &step.charts), ("Parts", &step.parts)]
    {
        if !keys.is_empty() {
            lines.push(format!("- {name}: `{}`", keys.join("`, `")));
        }
    }
    if step.picture == Picture::Diagram {
        lines.push("- Picture: diagram".into());
    }
    let controls = step
        .controls
        .iter()
        .map(|it| ("Control", format!("`{}` {}", it.target.replace('`', ""), it.label)));
    let StepMetadata {
        replay,
        notes,
        slide,
        follows,
        scenario,
        thumbnail,
        article_mode,
        is_retired,
        guess,
        guess_from,
        guess_reply,
        not_yet,
    } = step.metadata.clone();
    let not_yet = not_yet.iter().map(|(condition, words)| {
        (
            "Not yet",
            if condition.is_empty() { words.clone() } else { format!("`{condition}` {words}") },
        )
    });
    let playing = [
        ("After an action", step.after_action.map(time::with_unit).unwrap_or_default()),
        ("Replay", replay),
    ];
    let slide = slide.lines().map(|line| ("Slide", line.to_string()));
    let notes = notes.lines().map(|paragraph| ("Notes", paragraph.to_string()));
    let others = [
        ("Follows", follows.map(|number| number.to_string()).unwrap_or_default()),
        ("Scenario", scenario),
        (
            "Thumbnail",
            thumbnail.map(|edges| edges.map(|edge| edge.to_string()).join(" ")).unwrap_or_default(),
        ),
        ("Article", article_mode.word().into()),
        ("Retired", if is_retired { "yes".into() } else { String::new() }),
        ("Guess", guess),
        ("Guess from", guess_from),
        ("Guess reply", guess_reply),
    ];
    let all = controls.chain(playing).chain(slide).chain(notes).chain(others).chain(not_yet);
    for (name, value) in all.filter(|(_, value)| !value.trim().is_empty()) {
        lines.push(format!("- {name}: {}", one_line(&value)));
    }
    lines.join("\n")
}

fn task(Task { text, goal, hint, solution }: &Task) -> [String; 2] {
    let item = |text: &String| format!("`{}`", one_line(text).replace('`', ""));
    let [goal, solution] =
        [goal, solution].map(|list| list.iter().map(item).collect::<Vec<_>>().join(", "));
    [
        format!("> {}", one_line(text)),
        format!("- Goal: {goal}\n- Hint: {}\n- Solution: {solution}", one_line(hint)),
    ]
}

fn question(question: &Question) -> [String; 3] {
    let mut choices = String::new();
    for (choice, number) in question.choices.iter().zip(1..) {
        choices +=
            &format!("{number}. {} `{}`\n", one_line(&choice.label), number_text(choice.value));
        if !choice.remark.trim().is_empty() {
            choices +=
                &format!("   - {}\n", one_line(&escaped(&one_line(&choice.remark), Start::Any)));
        }
    }
    [format!("> {}", one_line(&question.text)), choices, format!("Answer: `{}`", question.readout)]
}

/// A number with as few decimals as read back to it.
pub(super) fn number_text(value: f64) -> String {
    let mut texts = (0..DECIMALS).map(|decimals| decimal::trimmed(value, decimals));
    texts
        .find(|text| decimal::parse(text) == Some(value))
        .unwrap_or_else(|| decimal::trimmed(value, DECIMALS))
}
