//! Lessons on the command line: their mistakes, and their words.

use super::{fail_with, in_file, marks};
use explainer::Readout;
use moving_parts::exam::archive::is_archive;
use moving_parts::exam::hand_in::is_hand_in;
use moving_parts::exam::received::Received;
use moving_parts::explainers::{TOPICS, find};
use moving_parts::front::courses;
use moving_parts::learning::course;
use moving_parts::learning::files::{self, Opened};
use moving_parts::prerender::mistakes;
use parsers::encoding::document_text;
use std::path::Path;
use std::{fs, io};
use teaching::lesson::draft::LineError;
use teaching::lesson::{FileError, StepRun, library, own};
use teaching::{Step, prose};

/// Runs these files, or all our lessons and exercises, and fails with their mistakes. Marks
/// homework as one class.
pub fn check(files: &[&str]) -> io::Result<()> {
    let mut mistakes = Vec::new();
    if files.is_empty() {
        for topic in TOPICS {
            mistakes.extend(library::mistakes(topic, None)?);
            mistakes.extend(mistakes::in_exercises(topic.entry.meta.slug, None)?);
        }
    }
    // A course may name the files of its lessons.
    let named = |file: &&str| {
        let name = Path::new(file).file_name()?.to_str()?.to_string();
        Some((name, document_text(&fs::read(file).ok()?).ok()?))
    };
    let all_files: Vec<_> = files.iter().filter_map(named).collect();
    let mut received = Vec::new();
    for file in files {
        let path = Path::new(file).canonicalize().map_err(in_file(file))?;
        let (_, text) = named(file).unwrap_or_default();
        let is_homework = path.is_dir() || is_archive(file) || is_hand_in(file, &text);
        if is_homework {
            let before = received.len();
            marks::receive(Path::new(file), &mut received)?;
            if received[before..].iter().all(Received::is_system_file) {
                received.push(Received::new(file, Err("this has no homework")));
            }
        } else {
            mistakes.extend(mistakes_in_file(file, &path, &all_files)?);
        }
    }

    let report = marks::Report::of(&received)?;
    report.print();
    fail_with(mistakes.iter().map(ToString::to_string).chain(report.errors).collect())
}

/// The mistakes of one of our lessons or exercises, or else of a teacher's own file. `file` is the
/// argument as it was given, and `path` its canonical form.
fn mistakes_in_file(
    file: &str,
    path: &Path,
    all_files: &[(String, String)],
) -> io::Result<Vec<FileError>> {
    if let Some(mistakes) = in_repository(path).and_then(|path| mistakes::in_file(&path)) {
        return mistakes;
    }

    let bytes = fs::read(path).map_err(in_file(file))?;
    let faults = faults_of_own(&bytes, all_files)?.into_iter();
    Ok(faults.map(|(line, why)| FileError { file: file.to_string(), line, why }).collect())
}

/// A canonical path as `repository` spells it, if the file is in this program's clone.
fn in_repository(path: &Path) -> Option<String> {
    let root = explainer::repository_root().canonicalize().ok()?;
    Some(path.strip_prefix(root).ok()?.to_str()?.replace(std::path::MAIN_SEPARATOR, "/"))
}

/// The mistakes of a teacher's own lesson, course, progress or exercise, as the page would name
/// them.
fn faults_of_own(bytes: &[u8], all_files: &[(String, String)]) -> io::Result<Vec<LineError>> {
    let text = document_text(bytes).map_err(String::from);
    Ok(match text.and_then(|text| files::recognise(vec![(".md".into(), text)])) {
        Ok(Opened::Lesson(text)) => faults_of_own_lesson(&text),
        Ok(Opened::Course(text)) => {
            let file = courses::write()?;
            let ours = courses::read(&file).map(|all| all.lessons).unwrap_or_default();
            let course = course::read(&course::with_files(&text, all_files), &ours);
            course.err().into_iter().collect()
        }
        Ok(Opened::Exercises(all)) => {
            all.iter().flat_map(|(_, text)| faults_of_own_exercise(text)).collect()
        }
        // A saved lecture may be unfinished.
        Ok(Opened::Work(_)) => Vec::new(),
        Err(why) => vec![(1, why)],
    })
}

fn faults_of_own_exercise(text: &str) -> Vec<LineError> {
    practice::read(text).map_or_else(|fault| vec![fault], |it| mistakes::in_exercise(&it))
}

fn faults_of_own_lesson(text: &str) -> Vec<LineError> {
    let explainers: Vec<_> = TOPICS.iter().map(|topic| topic.entry.meta.slug).collect();
    let entries: Vec<_> = TOPICS.iter().map(|topic| topic.entry).collect();
    let draft = match own::read(text, "", &explainers) {
        Ok(draft) => draft,
        Err(fault) => return vec![fault],
    };

    let mut faults = Vec::new();
    for written in draft.steps.iter().filter(|step| step.has_run()) {
        let reasons = match (written.resolved(&entries), find(&written.topic)) {
            (Ok(step), Some(entry)) => StepRun::new(entry, &step).faults(&step),
            (Ok(_), None) => Vec::new(),
            (Err(why), _) => vec![why],
        };
        faults.extend(reasons.into_iter().map(|why| (written.line, why)));
    }
    faults
}

/// A step's title, question, answer and explanation. `readouts` are those at its end.
pub fn words(step: &Step, readouts: &[Readout]) -> String {
    let mut text = format!("## {}\n", step.title);
    if !step.lead.is_empty() {
        text += &(prose::blocks::plain(step.lead, readouts) + "\n");
    }
    if let Some(task) = &step.task {
        text += &format!(
            "> {}\nSolution: {}\n",
            prose::plain(&task.text, readouts),
            task.solution.join(", ")
        );
    }
    if let Some(ask) = &step.ask {
        let answer =
            ask.correct_answer(readouts).map(|truth| ask.words(&truth)).unwrap_or_default();
        text += &format!("> {}\nAnswer: {answer}\n", prose::plain(ask.question, readouts));
    }
    text + &prose::blocks::plain(step.text, readouts) + "\n"
}
