//! The steps, lessons, questions and charts that have left the product, and that stored links may
//! still name.
//!
//! They are the files in a topic's folder `archive/`, which have the formats of the live ones:
//!
//! - A file with the name of a live lesson holds steps of that lesson.
//! - Any other lesson's file is a whole lesson.
//! - `questions.md` holds questions of Explore, for their charts.
//! - [`SUCCESSORS_FILE`] says where a reader goes on.
//!
//! A native program reads the folder when it first looks there. The page fetches it as a bundle of
//! its own, and only if a reference misses. For that, the live bundle has an *index* of the archive.

use super::library::{self, QUESTIONS_FILE, files_in};
use super::{ArticleMode, Depth, FileError, Lesson, Step, StepName, default_of, markdown};
use explainer::Entry;
use link::{Link, QUESTION_KEY};
use std::sync::{Mutex, MutexGuard, PoisonError};

/// The folder in a topic's folder, and the name of the index in the live bundle.
pub const FOLDER: &str = "archive";
/// A list with lines such as ``- `lesson=idle`: `#/kafka?lesson=group.6`, `#/kafka` ``.
pub const SUCCESSORS_FILE: &str = "successors.md";

struct Archive {
    topic: &'static str,
    lessons: Vec<Lesson>,
    steps: Vec<ArchivedStep>,
    bundle: &'static str,
}

/// A step whose lesson is still live.
pub(super) struct ArchivedStep {
    lesson: &'static str,
    pub step: Step,
    /// The live step to which Next leads.
    pub successor: Option<StepName>,
}

/// The archives that have been read.
static LOADED: Mutex<Vec<&'static Archive>> = Mutex::new(Vec::new());

fn loaded_archives() -> MutexGuard<'static, Vec<&'static Archive>> {
    LOADED.lock().unwrap_or_else(PoisonError::into_inner)
}

fn loaded(topic: &str) -> Option<&'static Archive> {
    loaded_archives().iter().find(|archive| archive.topic == topic).copied()
}

/// A topic's archive. There is none until the page has added it.
#[cfg(target_arch = "wasm32")]
fn of(topic: &str) -> Option<&'static Archive> {
    loaded(topic)
}

/// A topic's archive. A file with a mistake is left out, with a message on the standard error
/// output.
#[cfg(not(target_arch = "wasm32"))]
fn of(topic: &str) -> Option<&'static Archive> {
    if loaded(topic).is_none() {
        let bundle = library::archive_bundle(topic).inspect_err(|error| eprintln!("{error}"));
        for mistake in add(topic, bundle.unwrap_or_default().leak()) {
            eprintln!("topics/{topic}/{FOLDER}/{mistake}");
        }
    }
    loaded(topic)
}

fn of_entry(entry: &Entry) -> Option<&'static Archive> {
    // Asking for the lessons makes a native program load them, which `add` requires.
    crate::lessons_of(entry);
    of(entry.meta.slug)
}

/// Installs a bundle as the archive of a topic whose live lessons are loaded. A file with a mistake
/// is left out, and the mistake is returned.
pub fn add(topic: &str, bundle: &'static str) -> Vec<FileError> {
    let Some(live) = library::loaded_topic(topic) else { return Vec::new() };
    let mut archive = Archive { topic: live.slug, lessons: Vec::new(), steps: Vec::new(), bundle };
    let mut mistakes = Vec::new();
    for (file, text) in library::lesson_files_in(bundle) {
        let (slug, mut draft) = match markdown::read_draft(file, text, topic) {
            Ok(read) => read,
            Err(mistake) => {
                mistakes.push(mistake);
                continue;
            }
        };

        // No article shows what is archived: a lesson gets a page of its own, and a step its screen.
        if live.lessons.iter().all(|lesson| lesson.slug != slug) {
            draft.depth = Depth::Deeper;
            archive.lessons.push(draft.publish(file, slug, None, &|_| live.guess));
            continue;
        }
        for mut step in draft.steps {
            step.metadata.article_mode = ArticleMode::Skipped;
            let step = step.publish(&|_| live.guess);
            let successor = archive.successor(&format!("lesson={slug}.{}", step.name));
            let successor = successor.and_then(|link| link.lesson).map(|(_, name)| StepName(name));
            archive.steps.push(ArchivedStep { lesson: slug, step, successor });
        }
    }
    loaded_archives().push(Box::leak(Box::new(archive)));
    mistakes
}

impl Archive {
    fn successors(&self, reference: &str) -> Vec<&'static str> {
        let line = successor_lines(self.bundle).find(|(archived, _)| *archived == reference);
        line.map(|(_, links)| links).unwrap_or_default()
    }

    fn successor(&self, reference: &str) -> Option<Link> {
        Some(link::parse(self.successors(reference).first()?).0)
    }
}

/// Each reference in an archive's `SUCCESSORS_FILE`, with the links to its successors.
pub fn successor_lines(bundle: &str) -> impl Iterator<Item = (&str, Vec<&str>)> {
    let text = library::file_in(bundle, SUCCESSORS_FILE).unwrap_or_default();
    text.lines().filter_map(|line| {
        // Every second piece is between backticks.
        let mut pieces = line.strip_prefix("- ")?.split('`').skip(1).step_by(2);
        Some((pieces.next()?, pieces.collect()))
    })
}

/// The archived step of a live lesson.
pub(super) fn step_of(lesson: &Lesson, name: StepName) -> Option<&'static ArchivedStep> {
    if lesson.own.is_some() {
        return None;
    }
    let mut steps = of(lesson.topic())?.steps.iter();
    steps.find(|archived| archived.lesson == lesson.slug && archived.step.name == name)
}

/// A topic's lessons that are archived as a whole.
pub fn lessons(entry: &Entry) -> &'static [Lesson] {
    of_entry(entry).map_or(&[], |archive| &archive.lessons)
}

/// The live and the archived lessons, in the order of their files' numbers.
pub fn with_live_lessons(entry: &Entry) -> Vec<&'static Lesson> {
    let mut all: Vec<&Lesson> = crate::lessons_of(entry).iter().collect();
    for lesson in lessons(entry) {
        insert_in_order(&mut all, lesson);
    }
    all
}

/// Adds an archived lesson to a list of lessons, where its file's number puts it.
pub fn insert_in_order(lessons: &mut Vec<&'static Lesson>, archived: &'static Lesson) {
    let before = lessons.iter().take_while(|lesson| lesson.file < archived.file).count();
    lessons.insert(before, archived);
}

/// The built-in lesson that a reference names, from the live ones or else from the archive. An
/// empty name means the topic's default lesson.
pub fn lesson_named(entry: &Entry, slug: &str) -> Option<&'static Lesson> {
    let named = |slug: &str| {
        let is_it = |lesson: &&Lesson| lesson.slug == slug;
        crate::lessons_of(entry).iter().find(is_it).or_else(|| lessons(entry).iter().find(is_it))
    };
    if !slug.is_empty() {
        return named(slug);
    }
    match of_entry(entry).and_then(|archive| archive.successor("lesson=")?.lesson) {
        Some((former_default, _)) => named(&former_default),
        None => default_of(crate::lessons_of(entry)),
    }
}

/// The built-in step that the reference `lesson=SLUG.NUMBER` opens.
pub fn step_named(entry: &Entry, slug: &str, number: usize) -> Option<&'static Step> {
    lesson_named(entry, slug)?.step(StepName(number))
}

/// The links to where the subject of an archived lesson is now taught.
pub fn successors_of_lesson(entry: &Entry, slug: &str) -> Vec<&'static str> {
    of_entry(entry).map(|archive| archive.successors(&format!("lesson={slug}"))).unwrap_or_default()
}

/// The name of the question that has replaced an archived one.
pub fn successor_of_question(entry: &Entry, name: &str) -> Option<String> {
    let link = of_entry(entry)?.successor(&format!("{QUESTION_KEY}={name}"))?;
    link.parts.into_iter().find(|(key, _)| key == QUESTION_KEY).map(|(_, name)| name)
}

/// The text of the archive's `QUESTIONS_FILE`.
pub fn questions(entry: &Entry) -> Option<&'static str> {
    library::file_in(of_entry(entry)?.bundle, QUESTIONS_FILE)
}

/// The index of an archive's bundle. Each line names something that the archive knows about:
/// `lesson=crash`, `explore=ttl` or `questions.md`.
pub fn index_of(bundle: &str) -> String {
    let mut index = String::new();
    for (file, _) in files_in(bundle) {
        match markdown::slug_of(file) {
            Some(slug) => index += &format!("lesson={slug}\n"),
            None => index += &format!("{file}\n"),
        }
    }
    // The lines for lessons and steps add nothing to their files.
    for (reference, _) in successor_lines(bundle) {
        if reference == "lesson=" || reference.starts_with(QUESTION_KEY) {
            index += &format!("{reference}\n");
        }
    }
    index
}

/// The index of a topic's archive, as long as the archive itself is not loaded. Otherwise empty.
fn pending_index(topic: &str) -> &'static str {
    if loaded(topic).is_some() {
        return "";
    }
    let index = library::loaded_topic(topic).and_then(|live| library::file_in(live.bundle, FOLDER));
    index.unwrap_or_default()
}

/// Whether a topic has an archive that is yet to be loaded.
pub fn is_pending(topic: &str) -> bool {
    !pending_index(topic).is_empty()
}

fn is_pending_with(entry: &Entry, line: &str) -> bool {
    pending_index(entry.meta.slug).lines().any(|listed| listed == line)
}

/// Whether the page must load the archive to know all steps of a lesson.
pub fn is_needed_for_lesson(entry: &Entry, slug: &str) -> bool {
    let is_listed = |slug: &str| is_pending_with(entry, &format!("lesson={slug}"));
    is_listed(slug) || lesson_named(entry, slug).is_some_and(|lesson| is_listed(lesson.slug))
}

/// Whether the page must load the archive to open this step.
pub fn is_needed_for_step(entry: &Entry, slug: &str, name: StepName) -> bool {
    let live_step = lesson_named(entry, slug).and_then(|lesson| lesson.live_step(name));
    (live_step.is_none() || slug.is_empty()) && is_needed_for_lesson(entry, slug)
}

/// Whether the page must load the archive to open the step or the question that a link names.
pub fn is_needed_for_link(entry: &Entry, link: &Link) -> bool {
    let misses_step =
        |(slug, name): &(String, usize)| is_needed_for_step(entry, slug, StepName(*name));
    let misses_question = |(key, value): &(String, String)| {
        // The question's name may be followed by a chart's name.
        let name = value.split('.').next().unwrap_or_default();
        key == QUESTION_KEY && is_pending_with(entry, &format!("{QUESTION_KEY}={name}"))
    };
    link.lesson.iter().chain(&link.back).any(misses_step) || link.parts.iter().any(misses_question)
}

/// The name of a topic's archive in the site's folder `lessons/`.
pub fn site_file(topic: &str) -> String {
    format!("{topic}--{FOLDER}.txt")
}
