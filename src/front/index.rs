//! Writes the file `search.txt`: a record for each page that can be found, followed by one for each
//! of its passages with the stems of its words. A term of the glossary counts for the step that
//! teaches it. `search` reads the file in the browser, and describes its fields.

use super::figures::HEADLINES;
use super::reader_questions::{self, ReaderQuestion};
use super::search::words::{is_word, stems};
use super::search::{FEATURED_RECORD, Kind, PHRASE_SEPARATOR, Place};
use super::{courses, record};
use crate::explainers::TOPICS;
use crate::learning::{LessonRef, course};
use crate::markup::address;
use explainer::listing::Category;
use explainer::words::{capitalised, count};
use explainer::{Meta, Player, Registration, revision};
use link::Link;
use parsers::known_errors::KnownError;
use parsers::{diagnosis, paste};
use practice::url::{EXAM, PRACTICE, REVISE, with_topics};
use questions::Question;
use std::collections::BTreeSet;
use std::io;
use teaching::lesson::{IN_PRACTICE, Outline, glossary, repository};
use teaching::{Lesson, Step, algorithm, prose};

pub fn write() -> io::Result<String> {
    let featured = HEADLINES.iter().map(|headline| headline.figure.topic);
    let mut file = record(&std::iter::once(FEATURED_RECORD).chain(featured).collect::<Vec<_>>());
    for topic in TOPICS {
        let entry = topic.entry;
        let (player, _) = (entry.open)(&Link { slug: entry.meta.slug.into(), ..Link::default() });
        file += &topic_records(topic, &*player);
        let asked = reader_questions::of(entry.meta.slug)?;
        for lesson in Outline::of(teaching::lessons_of(entry)).chapters() {
            file += &lesson_records(entry.meta, lesson, &asked);
        }
        for question in questions::of(entry) {
            file += &question_records(entry.meta, question);
        }
        file += &setting_records(&*player);
        file += &error_records(topic)?;
    }
    if let Some(courses) = courses::read(&courses::write()?) {
        file.extend(courses.ours.iter().map(course_records));
    }
    Ok(file + &practice_records()?)
}

fn page_record(kind: Kind, link: &str, title: &str, about: &str, topic: &str) -> String {
    record(&[kind.key(), link, title, about, topic, ""])
}

/// The words of a passage, as `search::Passage` describes them.
#[derive(Default)]
struct Passage<'a> {
    title: &'a str,
    /// The name of the article page that has the passage, if one does.
    written: &'a str,
    /// The title comes first, if it is one of them.
    names: &'a [&'a str],
    questions: &'a [&'a str],
    heading: &'a str,
    texts: &'a [&'a str],
}

impl Passage<'_> {
    fn record(&self, place: Place) -> String {
        let text = prose::blocks::plain(&self.texts.join("\n\n"), &[]);
        record(&[
            &place.key(),
            self.title,
            self.written,
            &phrases(self.names),
            &phrases(self.questions),
            &unique_stems(self.heading),
            &unique_stems(&text),
        ])
    }
}

/// A title, and each of some search terms with commas between them.
fn names<'a>(title: &'a str, terms: &'a str) -> Vec<&'a str> {
    std::iter::once(title).chain(terms.split_terminator(',')).collect()
}

/// The stems of each text in their order, with a separator between the texts.
fn phrases(texts: &[&str]) -> String {
    let stemmed: Vec<_> = texts.iter().map(|text| stems(text).join(" ")).collect();
    stemmed.join(&format!(" {PHRASE_SEPARATOR} "))
}

/// Each stem of a text once, without numbers and single letters.
fn unique_stems(text: &str) -> String {
    let all: BTreeSet<String> = stems(text).into_iter().filter(|stem| is_word(stem)).collect();
    all.into_iter().collect::<Vec<_>>().join(" ")
}

/// The article, and the calculator if the topic is one.
fn topic_records(topic: &Registration, player: &dyn Player) -> String {
    let meta = topic.entry.meta;
    let link = format!("#/{}", meta.slug);
    let mut texts = vec![meta.claim];
    for spec in player.schema() {
        texts.push(spec.label);
        if let explainer::Kind::Choice(options) = spec.kind {
            texts.extend(options.iter().map(|(_, label, ..)| *label));
        }
    }
    let names = &[&names(meta.title, topic.listing.terms)[..], &[meta.slug]].concat();
    let mut records = page_record(Kind::Topic, &link, meta.title, meta.question, meta.slug);
    records += &Passage {
        written: meta.slug,
        names,
        heading: meta.question,
        texts: &texts,
        ..Passage::default()
    }
    .record(Place::Names);
    let is_calculator =
        topic.listing.category == Category::Planning && !player.text_label().is_empty();
    if is_calculator {
        let title = format!("{} calculator", capitalised(meta.slug));
        records += &page_record(Kind::Other, &link, &title, "Type your own numbers", meta.slug);
        records +=
            &Passage { names: &[&title], texts: &[topic.listing.terms], ..Passage::default() }
                .record(Place::Names);
    }
    records
}

fn lesson_records(meta: &Meta, lesson: &Lesson, asked: &[ReaderQuestion]) -> String {
    let link = format!("#/{}?lesson={}", meta.slug, lesson.slug);
    let written = &address::page_of(meta.slug, lesson);
    // Several topics have a chapter of this name, which a list of results must tell apart.
    let title = &if lesson.slug == algorithm::CHAPTER {
        format!("{}: {}", lesson.title, meta.title)
    } else {
        lesson.title.into()
    };
    let mut records =
        page_record(Kind::Lesson, &link, title, &format!("Lesson in {}", meta.title), meta.slug);
    let names = &names(title, lesson.terms);
    records +=
        &Passage { written, names, heading: meta.title, ..Passage::default() }.record(Place::Names);
    records.extend(lesson.steps.iter().map(|step| step_record(lesson, step, asked)));
    records += &Passage { written, texts: &[lesson.opening, lesson.recap], ..Passage::default() }
        .record(Place::Summary);
    if !lesson.in_practice.is_empty() {
        records += &Passage {
            title: IN_PRACTICE,
            written,
            texts: &[lesson.in_practice],
            ..Passage::default()
        }
        .record(Place::RealSystems);
    }
    records
}

fn step_record(lesson: &Lesson, step: &Step, asked: &[ReaderQuestion]) -> String {
    let link = link::write(&lesson.link(step.name));
    // The terms of the glossary that this step teaches.
    let terms: Vec<_> =
        glossary::terms().unwrap_or_default().iter().filter(|term| term.taught.1 == link).collect();
    let names = &terms.iter().flat_map(|term| term.title.split([':', ','])).collect::<Vec<_>>();
    let mut texts = vec![step.lead, step.prompt(), step.text];
    texts.extend(step.ask.iter().flat_map(|ask| ask.remarks));
    texts.extend(terms.iter().map(|term| term.definition.as_str()));
    let written =
        &if step.is_in_article() { address::page_of(step.topic, lesson) } else { String::new() };
    let answered = asked
        .iter()
        .filter(|question| question.lesson == lesson.slug && question.step == step.name);
    let questions = &answered.map(|question| question.text.as_str()).collect::<Vec<_>>();
    Passage { title: step.title, written, names, questions, heading: step.title, texts: &texts }
        .record(Place::Step(step.name))
}

fn question_records(meta: &Meta, question: &Question) -> String {
    let link = format!("#/{}?{}={}", meta.slug, link::QUESTION_KEY, question.name);
    let mut texts: Vec<_> = question.metrics.iter().map(|metric| metric.label).collect();
    texts.extend(question.settings.iter().flat_map(|setting| [setting.label, &setting.sentence]));
    let about = format!("Explore {}", meta.title);
    let passage = Passage { names: &[question.title], texts: &texts, ..Passage::default() };
    page_record(Kind::Question, &link, question.title, &about, meta.slug)
        + &passage.record(Place::Question)
}

/// A record for each known error. It leads to the same run as a paste of the error does, or else to
/// its lesson.
fn error_records(topic: &Registration) -> io::Result<String> {
    let mut records = String::new();
    let Some(import) = topic.imports.iter().find(|import| import.key == diagnosis::IMPORT.key)
    else {
        return Ok(records);
    };
    let meta = topic.entry.meta;
    let table = repository::read(&format!("topics/{}/src/import/errors.tsv", meta.slug))?;
    for error in KnownError::all_in(table.leak()) {
        let name = error.samples().next().unwrap_or_default();
        let pasted = paste::read(import, name.as_bytes()).result;
        let (link, about) = match pasted.ok().and_then(|imported| imported.run) {
            Some(run) => {
                let run = revision::stamped(
                    Link { slug: meta.slug.into(), ..*run },
                    meta.corrections.len(),
                );
                (link::write(&run), error.head.into())
            }
            None => {
                let place = if error.lesson.is_empty() { meta.slug } else { error.lesson };
                (
                    format!("#/{}", place.replace('/', "?lesson=")),
                    format!("{} Not simulated here.", error.head),
                )
            }
        };
        records += &record(&[Kind::Error.key(), &link, &name, &about, meta.slug, error.phrases]);
        records += &Passage { texts: &[error.head, error.reason], ..Passage::default() }
            .record(Place::Names);
    }
    Ok(records)
}

/// A record for each name that a setting has in a real system, such as `session.timeout.ms`.
fn setting_records(player: &dyn Player) -> String {
    let meta = player.meta();
    let mut records = String::new();
    for spec in player.schema() {
        for real in player.real_names().iter().filter(|real| real.key == spec.key) {
            let link = format!("#/{}?{}={}", meta.slug, link::FIND_KEY, link::encode(real.name));
            let about = format!("Setting in {}: {}", meta.title, spec.label);
            records += &page_record(Kind::Setting, &link, real.name, &about, meta.slug);
        }
    }
    records
}

/// The pages of practice, revision and exams, and the round of each topic that has exercises.
fn practice_records() -> io::Result<String> {
    const QUIZ: &str = "quiz, practice, practise, exercises, test yourself, questions";
    // Each page's slug, title, description and search terms.
    const PAGES: [(&str, &str, &str, &str); 3] = [
        (PRACTICE, "Practice", "Questions with new numbers each time", QUIZ),
        (
            REVISE,
            "Revise",
            "What to remember, as a page or as cards",
            "revision, cheat sheet, flashcards, anki, spaced repetition",
        ),
        (
            EXAM,
            "Exams and homework",
            "For teachers: other numbers for each student",
            "exam, homework, worksheet, quiz, moodle, canvas, qti",
        ),
    ];
    let mut records = String::new();
    // These pages have no thumbnail, so each borrows a topic's thumbnail.
    for ((page, title, about, terms), pictured) in PAGES.into_iter().zip(TOPICS) {
        records +=
            &page_record(Kind::Other, &format!("#/{page}"), title, about, pictured.entry.meta.slug);
        records +=
            &Passage { names: &names(title, terms), ..Passage::default() }.record(Place::Names);
    }
    for meta in TOPICS.iter().map(|topic| topic.entry.meta) {
        let exercises = practice::library::of(meta.slug)?.len();
        if exercises > 0 {
            let link = with_topics(PRACTICE, &[meta.slug]);
            let title = format!("Test yourself: {}", meta.title);
            records +=
                &page_record(Kind::Other, &link, &title, &count(exercises, "question"), meta.slug);
            records += &Passage {
                names: &[&title],
                heading: QUIZ,
                texts: &[meta.slug],
                ..Passage::default()
            }
            .record(Place::Names);
        }
    }
    Ok(records)
}

fn course_records(ours: &courses::OurCourse) -> String {
    let title = &ours.course.title;
    let link = course::fragment_of_ours(ours.name);
    let topic = match ours.course.items().next().map(|item| &item.lesson) {
        Some(LessonRef::Ours { topic, .. }) => topic,
        _ => "",
    };
    let names = &[title, ours.name, "course"];
    page_record(Kind::Other, &link, title, &format!("Course: {}", ours.course.summary(0)), topic)
        + &Passage { names, texts: &[&ours.course.about], ..Passage::default() }
            .record(Place::Names)
}
