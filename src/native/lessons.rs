//! Lessons on the command line: their files for the page, their mistakes, and their words.

use super::{exercises, fail_with, in_file, marks};
use explainer::{Readout, Registration};
use moving_parts::article::listing;
use moving_parts::exam::archive::is_archive;
use moving_parts::exam::hand_in::is_hand_in;
use moving_parts::exam::received::Received;
use moving_parts::explainers::{TOPICS, find};
use moving_parts::front::courses;
use moving_parts::learning::course;
use moving_parts::learning::files::{self, Opened};
use moving_parts::markup::algorithm::listings_file;
use parsers::encoding::document_text;
use std::path::{Path, PathBuf};
use std::{fs, io};
use teaching::lesson::draft::LineError;
use teaching::lesson::{FileError, StepRun, archive, glossary, library, own};
use teaching::{Step, prose};

/// Writes `DIR/SLUG.txt` with the lessons of each topic, its archive, the source code that they
/// include, the glossary and the exercises.
/// Fails if one cannot be read, but does not run them.
pub fn write(dir: &Path) -> io::Result<()> {
    fs::create_dir_all(dir).map_err(in_file(&dir.to_string_lossy()))?;
    fs::write(dir.join("glossary.txt"), glossary::file()?)?;
    let exercises: String = TOPICS
        .iter()
        .map(|topic| practice::library::bundle(topic.entry.meta.slug))
        .collect::<io::Result<_>>()?;
    fs::write(dir.join("exercises.txt"), &exercises)?;
    let mut mistakes = Vec::new();
    if let Err(mistake) = practice::library::read(&exercises) {
        mistakes.push(mistake.to_string());
    }
    for topic in TOPICS {
        let slug = topic.entry.meta.slug;
        let live: &str = library::bundle(slug)?.leak();
        fs::write(dir.join(format!("{slug}.txt")), live)?;
        mistakes.extend(unreadable_files(topic, live, ["lessons/", ""]));
        let archived: &str = library::archive_bundle(slug)?.leak();
        if !archived.is_empty() {
            fs::write(dir.join(archive::site_file(slug)), archived)?;
            mistakes.extend(unreadable_files(topic, archived, ["archive/", "archive/"]));
        }
        match listing::bundle(topic.entry) {
            Ok(listings) if listings.is_empty() => {}
            Ok(listings) => fs::write(dir.join(listings_file(slug)), listings)?,
            Err(why) => mistakes.push(format!("topics/{slug}/lessons: {why}")),
        }
    }
    fail_with(mistakes)
}

/// Says which files of a bundle cannot be parsed. The folders of its lessons and of its questions
/// are relative to the topic's.
fn unreadable_files(
    topic: &Registration,
    bundle: &'static str,
    [lessons_folder, questions_folder]: [&str; 2],
) -> Vec<String> {
    let slug = topic.entry.meta.slug;
    let mut mistakes = Vec::new();
    for mistake in library::read_bundle(slug, bundle, (topic.entry.guess)()).filter_map(Result::err)
    {
        mistakes.push(format!("topics/{slug}/{lessons_folder}{mistake}"));
    }
    let file = library::QUESTIONS_FILE;
    if let Some(text) = library::file_in(bundle, file)
        && let Err((line, why)) = questions::parse(text, slug)
    {
        mistakes.push(format!("topics/{slug}/{questions_folder}{file}:{line}: {why}"));
    }
    mistakes
}

/// Runs these files, or all our lessons and exercises, and fails with their mistakes. Marks
/// homework as one class.
pub fn check(files: &[&str]) -> io::Result<()> {
    let mut mistakes = Vec::new();
    if files.is_empty() {
        for topic in TOPICS {
            mistakes.extend(library::mistakes(topic, None)?);
            mistakes.extend(exercises::mistakes(topic.entry.meta.slug, None)?);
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
    let name = path.file_name().and_then(|name| name.to_str());
    let is_lesson_of = |slug| {
        let is_parent = |folder: &PathBuf| folder.canonicalize().ok().as_deref() == path.parent();
        let folders = [library::folder(slug), library::archive_folder(slug)];
        folders.iter().any(is_parent) && file.ends_with(".md")
    };
    if let Some(topic) = TOPICS.iter().find(|topic| is_lesson_of(topic.entry.meta.slug)) {
        return library::mistakes(topic, name);
    }
    if let Some(topic) = exercises::topic_of(path) {
        return exercises::mistakes(topic, name);
    }

    let bytes = fs::read(path).map_err(in_file(file))?;
    let faults = faults_of_own(&bytes, all_files)?.into_iter();
    Ok(faults.map(|(line, why)| FileError { file: file.to_string(), line, why }).collect())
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
            all.iter().flat_map(|(_, text)| exercises::faults_of_own(text)).collect()
        }
        // A saved lecture may be unfinished.
        Ok(Opened::Work(_)) => Vec::new(),
        Err(why) => vec![(1, why)],
    })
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
