//! Reads an exercise from Markdown. The file has, in this order: a title, a list of `- Key: value`
//! lines, the question as a quotation, numbered answers if it is a choice, a second such list, and
//! the explanation. An error is a line number and a message.

use crate::exercise::{Exercise, Key, Origin, Template};
use sim::SECOND;
use teaching::StepName;
use teaching::lesson::draft::LineError;
use teaching::lesson::lines::{Line, Lines, lines_of, mark_code};
use teaching::lesson::{is_wrapped, quotation};

const FORMAT: u32 = 1;
const MOST_BYTES: usize = 8_000;
const MOST_OPTIONS: usize = 9;
const USUAL_SECONDS: u32 = 60;

/// Whether a file is meant as an exercise. A lesson, which has sections, may have such a line in
/// its text.
pub fn is_exercise(text: &str) -> bool {
    let lines = lines_of(text);
    let has_version = lines.iter().any(|line| version_in(line).is_some());
    let has_sections = lines.iter().any(|line| line.heading("##").is_some());
    has_version && !has_sections
}

/// The number in a line such as `- Exercise: 1`.
fn version_in(line: &Line) -> Option<u32> {
    line.after(Key::Exercise.name())?.parse().ok()
}

/// Reads a teacher's own exercise. Mistakes in its formulas and runs show when a variant is drawn.
pub fn read(text: &str) -> Result<Exercise, LineError> {
    parse(text, Origin::Own(text.into()), "")
}

pub(crate) fn parse(text: &str, origin: Origin, topic: &str) -> Result<Exercise, LineError> {
    if text.len() > MOST_BYTES {
        return Err((
            1,
            format!("an exercise may have {MOST_BYTES} bytes, and this one has {}", text.len()),
        ));
    }
    let mut all = lines_of(text);
    check_version(&all)?;
    mark_code(&mut all)?;
    let mut rest = Lines(&all);
    let Some((_, title)) = rest.take(|line| line.heading("#").filter(|title| !title.is_empty()))
    else {
        return Err((
            1,
            "an exercise begins with its title, such as “# The smallest read quorum”".into(),
        ));
    };
    let mut lines = Vec::new();
    read_list(&mut rest, &mut lines)?;
    let Some((first, question)) = quotation(&mut rest) else {
        let line = rest.any().map_or(all.len(), |line| line.number);
        return Err((
            line,
            "the question must follow the first list; begin its lines with “>”".into(),
        ));
    };
    let options = read_options(&mut rest)?;
    read_list(&mut rest, &mut lines)?;
    let explanation = read_explanation(rest, all.len())?;
    with_fixed_properties(Exercise {
        origin,
        title: title.into(),
        topic: topic.into(),
        seconds: USUAL_SECONDS,
        taught_in: None,
        remembers: String::new(),
        lines,
        question: Template { line: first.number, text: question },
        options,
        explanation,
    })
}

fn check_version(lines: &[Line]) -> Result<(), LineError> {
    match lines.iter().find_map(|line| Some((line, version_in(line)?))) {
        Some((_, FORMAT)) => Ok(()),
        None | Some((_, 0)) => {
            Err((1, format!("write “- Exercise: {FORMAT}” under the title: the format’s version")))
        }
        Some((line, _)) => line
            .error("this exercise was written for a newer version of Moving Parts; open it there"),
    }
}

/// The text that begins with `first`, and may continue on the following lines.
fn read_wrapped_text(line: Line, first: &str, rest: &mut Lines) -> Template {
    Template { line: line.number, text: rest.continued(first, is_wrapped) }
}

/// Splits a line of the form `- Key: value`.
fn split_key_and_value(line: Line<'_>) -> Option<(Key, &str)> {
    Key::ALL.iter().find_map(|(key, name)| Some((*key, line.after(name)?)))
}

fn read_list(rest: &mut Lines, lines: &mut Vec<(Key, Template)>) -> Result<(), LineError> {
    // As in a lesson, “Answer:” needs no dash.
    while let Some((line, item)) = rest.take(|line| line.item().or(line.after(Key::Answer.name())))
    {
        let Some((key, value)) = split_key_and_value(line) else {
            let name = item.split(':').next().unwrap_or(item);
            let known = Key::ALL.map(|(_, name)| name).join(", ");
            return line.error(format!(
                "an exercise has no line “{}”: the lines are {known}",
                link::shorten(name)
            ));
        };
        if !key.may_repeat() && lines.iter().any(|(known, _)| *known == key) {
            return line.error(format!(
                "this exercise already has a line “{}”; remove one of them",
                key.name()
            ));
        }
        lines.push((key, read_wrapped_text(line, value, rest)));
    }
    Ok(())
}

fn read_options(rest: &mut Lines) -> Result<Vec<(Template, Option<Template>)>, LineError> {
    let mut options = Vec::new();
    while let Some((line, first)) = rest.take(Line::numbered_item) {
        if options.len() == MOST_OPTIONS {
            return line
                .error(format!("a question may have {MOST_OPTIONS} answers; remove this one"));
        }
        let option = read_wrapped_text(line, first, rest);
        // A list item under an answer is its remark, unless it begins the second list.
        let remark =
            rest.take(|line| if split_key_and_value(line).is_some() { None } else { line.item() });
        options.push((option, remark.map(|(line, first)| read_wrapped_text(line, first, rest))));
    }
    Ok(options)
}

fn read_explanation(mut rest: Lines, last_line: usize) -> Result<Template, LineError> {
    let line = Lines(rest.0).any().map_or(last_line, |line| line.number);
    let is_property = |line: &Line| {
        !line.is_code && line.item().is_some() && split_key_and_value(*line).is_some()
    };
    let stray = rest.0.iter().copied().find(is_property);
    let text = rest.text();
    match stray.or(rest.any()) {
        Some(line) => line.error("this line is out of place; the explanation comes last"),
        None if text.is_empty() => {
            Err((line, "the exercise has no explanation; end it with a paragraph".into()))
        }
        None => Ok(Template { line, text }),
    }
}

/// Applies the lines that are the same in every variant.
fn with_fixed_properties(mut exercise: Exercise) -> Result<Exercise, LineError> {
    let run = exercise.require(Key::Run)?;
    let in_run = run.code().split_once("#/").and_then(|(_, link)| link.split('?').next());
    let topic =
        in_run.or(exercise.get(Key::Explainer).map(Template::code)).unwrap_or(&exercise.topic);
    if topic.is_empty() {
        return Err(
            run.error("this run names no topic; paste the whole link, such as `#/quorum?n={n}`")
        );
    }
    exercise.topic = topic.into();
    if let Some(line) = exercise.get(Key::Takes) {
        let takes = link::parse_moment(&line.code().replace(' ', ""), SECOND)
            .ok_or(line.error("write the seconds, such as 45s"))?;
        exercise.seconds = (takes / SECOND) as u32;
    }
    if let Some(line) = exercise.get(Key::TaughtIn) {
        let (link, _complaints) = link::parse(&format!("#/?lesson={}", line.code()));
        let (lesson, number) =
            link.lesson.ok_or(line.error("write a lesson and a step, such as `majority.2`"))?;
        exercise.taught_in = Some((lesson, StepName(number)));
    }
    exercise.remembers = exercise.get(Key::Remember).map_or("", Template::code).into();
    Ok(exercise)
}
