//! A course: a Markdown list of lessons. `docs/classroom.md` has the format.
//!
//! ```text
//! # A first hour
//! ## Where data lives
//! - [The ring](#/hash-ring?lesson=clockwise), 10 min
//! ```

use super::revision::SECTIONS_KEY;
use super::{LessonRef, speaker_notes};
use explainer::words::count;
use link::Link;
use sim::decimal::grouped;
use teaching::lesson::draft::LineError;
use teaching::prose::{Piece, bracketed};

/// The version of the format. A file without the line `Format:` has version 1.
const FORMAT: u32 = 1;
pub const MOST_BYTES: usize = 200_000;
const MOST_LESSONS: usize = 200;

/// What a link has in place of an explainer's name, as in `#/courses?course=first-hour`.
pub const SLUG: &str = "courses";
/// The part of a link that names one of our courses.
pub const NAME_KEY: &str = "course";
/// The part of a link that holds the Markdown of somebody's own course, plain or `link::packed`.
pub const TEXT_KEY: &str = "course-text";

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Course {
    pub title: String,
    pub author: String,
    /// The text before the first lesson.
    pub about: String,
    pub sections: Vec<Section>,
}

/// The lessons under one heading. The first section may have no heading.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Section {
    pub title: String,
    pub about: String,
    pub items: Vec<Item>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    pub title: String,
    pub lesson: LessonRef,
    pub minutes: u32,
    /// How long it takes to do each of its exercises once.
    pub practice_seconds: u32,
    /// See [`Listed::counterparts`].
    pub counterparts: Vec<LessonRef>,
}

/// One of our lessons, as the build has measured it.
#[derive(Debug, PartialEq)]
pub struct Listed<'a> {
    pub topic: &'a str,
    pub slug: &'a str,
    pub minutes: u32,
    pub practice_seconds: u32,
    /// The topic's lessons that this one has replaced, or that have replaced it. A course accepts
    /// them in its place, so that a rewrite costs no reader their position.
    pub counterparts: Vec<&'a str>,
}

impl Listed<'_> {
    fn counterpart_refs(&self) -> Vec<LessonRef> {
        let in_topic = |slug: &str| LessonRef::Ours { topic: self.topic.into(), slug: slug.into() };
        self.counterparts.iter().copied().map(in_topic).collect()
    }
}

impl Item {
    /// Its lesson, and those that count in its place.
    pub fn accepted_lessons(&self) -> impl Iterator<Item = &LessonRef> {
        std::iter::once(&self.lesson).chain(&self.counterparts)
    }
}

impl Section {
    pub fn practice_minutes(&self) -> u32 {
        self.items.iter().map(|item| item.practice_seconds).sum::<u32>().div_ceil(60)
    }

    /// With its practice.
    pub fn minutes(&self) -> u32 {
        self.items.iter().map(|item| item.minutes).sum::<u32>() + self.practice_minutes()
    }
}

impl Course {
    pub fn items(&self) -> impl Iterator<Item = &Item> {
        self.sections.iter().flat_map(|section| &section.items)
    }

    pub fn minutes(&self) -> u32 {
        self.sections.iter().map(Section::minutes).sum()
    }

    /// The line under the title of a teacher's own course.
    pub fn byline(&self) -> String {
        let author = if self.author.is_empty() { "this course’s author" } else { &self.author };
        format!("Put together by {author}, not by Moving Parts.")
    }

    /// “10 lessons · 55 min”, with how many of them are finished.
    pub fn summary(&self, finished: usize) -> String {
        let lessons = count(self.items().count(), "lesson");
        let length = duration(self.minutes());
        let has_practice = self.items().any(|item| item.practice_seconds > 0);
        match finished {
            0 if has_practice => format!("{lessons} · {length} with practice"),
            0 => format!("{lessons} · {length}"),
            _ => format!("{finished} of {lessons} finished · {length} in all"),
        }
    }
}

/// The fragment of the page of one of our courses.
pub fn fragment_of_ours(name: &str) -> String {
    fragment(NAME_KEY, name)
}

/// The fragment that holds somebody's own course.
pub fn fragment_of_own(text: &str) -> String {
    fragment(TEXT_KEY, &link::packed::pack(text))
}

/// The fragment that revises the course which `fragment` opens.
pub fn revision(fragment: &str) -> String {
    fragment.replacen(SLUG, practice::url::REVISE, 1)
}

/// Like `revision`, for the course's first sections.
pub fn revision_up_to(fragment: &str, sections: usize) -> String {
    format!("{}&{SECTIONS_KEY}={sections}", revision(fragment))
}

fn fragment(key: &str, value: &str) -> String {
    link::write(&Link {
        slug: SLUG.into(),
        parts: vec![(key.into(), value.into())],
        ..Link::default()
    })
}

/// “45 min”, “3 h 10 min”.
pub fn duration(minutes: u32) -> String {
    match (minutes / 60, minutes % 60) {
        (0, minutes) => format!("{minutes} min"),
        (hours, 0) => format!("{hours} h"),
        (hours, minutes) => format!("{hours} h {minutes} min"),
    }
}

/// The text of a line such as `- text` or `2. text`.
fn list_item(line: &str) -> Option<&str> {
    let after_number = line.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let signs: &[char] =
        if after_number.len() < line.len() { &['.', ')'] } else { &['-', '*', '+'] };
    after_number.strip_prefix(signs)?.strip_prefix(' ').map(str::trim)
}

/// The words and the target of an item that is a link, and the text after it.
fn linked(item: &str) -> Option<(&str, &str, &str)> {
    match bracketed(item)? {
        (Piece::Link(words, target) | Piece::About(words, target), after) => {
            Some((words, target, after))
        }
        _ => None,
    }
}

fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.trim_start_matches('\u{feff}')
        .split(if text.contains('\n') { '\n' } else { '\r' })
        .map(str::trim)
}

/// Word processors and web pages turn spaces into no-break spaces.
fn with_plain_spaces(text: &str) -> String {
    text.replace(['\u{a0}', '\u{202f}'], " ")
}

/// Whether a text is meant as a course: it lists links, and has no runs as a lesson has.
pub fn is_course(text: &str) -> bool {
    let text = with_plain_spaces(text);
    let items = || lines(&text).filter_map(list_item);
    items().any(|item| item.starts_with('['))
        && !items().any(|item| item.to_ascii_lowercase().starts_with("run:"))
}

/// Puts lessons into the course that names their files, so that the course is one text. Each is
/// `(name, Markdown)`. A course goes to students, so its lessons lose their speaker's notes.
pub fn with_files(text: &str, lessons: &[(String, String)]) -> String {
    // `None` for a line that stays as it is.
    let filled = |line: &str| {
        let (_, target, _) = linked(list_item(line)?)?;
        let name = link::decode(target.rsplit('/').next()?);
        let address = match lessons.iter().find(|(file, _)| *file == name) {
            Some((_, text)) => {
                LessonRef::Own(speaker_notes::removed_from(text).unwrap_or(text.clone())).start()
            }
            None => address_without_notes(target)?,
        };
        Some(line.replacen(&format!("]({target})"), &format!("]({address})"), 1))
    };
    let all: Vec<_> = lines(text).map(|line| filled(line).unwrap_or_else(|| line.into())).collect();
    all.join("\n")
}

/// `None` unless the address holds a lesson with speaker's notes.
fn address_without_notes(address: &str) -> Option<String> {
    let (site, fragment) = address.split_at(address.find("#/")?);
    let with_notes = link::parse(fragment).0;
    let for_students = speaker_notes::link_for_students(with_notes.clone());
    (for_students.parts != with_notes.parts).then(|| [site, &link::write(&for_students)].concat())
}

/// `ours` are the lessons that a course may name without their minutes.
pub fn read(text: &str, ours: &[Listed]) -> Result<Course, LineError> {
    if text.len() > MOST_BYTES {
        return Err((
            1,
            format!(
                "a course may have {} bytes with its lessons; split it",
                grouped(MOST_BYTES as i64)
            ),
        ));
    }
    let text = with_plain_spaces(text);
    let mut lines = lines(&text).zip(1..).filter(|(line, _)| !line.is_empty());
    let Some(title) = lines.next().and_then(|(line, _)| line.strip_prefix("# ")) else {
        return Err((1, "a course begins with its title, such as “# A first hour”".into()));
    };
    let mut course = Course { title: title.trim().into(), ..Course::default() };
    for (line, number) in lines {
        add_line(&mut course, line, ours).map_err(|why| (number, why))?;
    }
    if course.items().next().is_none() {
        let why = "the course has no lesson; add a line such as “- [The ring](#/hash-ring?lesson=clockwise)”";
        return Err((1, why.into()));
    }
    Ok(course)
}

fn add_line(course: &mut Course, line: &str, ours: &[Listed]) -> Result<(), String> {
    // The value of a line such as `Author: …`, which counts only before the first section.
    let in_head = |name: &str| {
        let (first, value) = list_item(line).unwrap_or(line).split_once(':')?;
        (course.sections.is_empty() && first.eq_ignore_ascii_case(name)).then(|| value.trim())
    };
    if let Some(version) = in_head("Format") {
        return match version.parse::<u32>() {
            Ok(1..=FORMAT) => Ok(()),
            Ok(0) | Err(_) => {
                Err("write the version of the format as a number: “Format: 1”".into())
            }
            Ok(_) => Err("this course was written for a newer version of Moving Parts; open it \
                          there"
                .into()),
        };
    }
    if let Some(author) = in_head("Author") {
        course.author = author.into();
    } else if line.starts_with('#') {
        course.sections.push(Section {
            title: line.trim_start_matches('#').trim().into(),
            ..Section::default()
        });
    } else if let Some(text) = list_item(line) {
        if course.items().count() == MOST_LESSONS {
            return Err(format!(
                "a course may have {MOST_LESSONS} lessons; begin another one here"
            ));
        }
        let item = item(text, ours)?;
        match course.sections.last_mut() {
            Some(section) => section.items.push(item),
            None => course.sections.push(Section { items: vec![item], ..Section::default() }),
        }
    } else if line.contains("](") {
        return Err("a lesson stands in a list; begin its line with “- ”".into());
    } else {
        let about =
            course.sections.last_mut().map_or(&mut course.about, |section| &mut section.about);
        if !about.is_empty() {
            about.push(' ');
        }
        about.push_str(line);
    }
    Ok(())
}

/// Reads a list item such as `[The ring](#/hash-ring?lesson=clockwise), 10 min`.
fn item(text: &str, ours: &[Listed]) -> Result<Item, String> {
    let (title, target, after) = linked(text)
        .ok_or("write a lesson as a link: “- [The ring](#/hash-ring?lesson=clockwise)”")?;
    let Some((lesson, _)) = LessonRef::in_address(target) else {
        if target.ends_with(".md") {
            let file = link::shorten(target);
            return Err(format!("the file {file} is missing; open it together with the course"));
        }
        return Err("this link opens no lesson; take the link from Share in the lesson".into());
    };
    let lesson = match lesson {
        LessonRef::Own(in_link) => LessonRef::Own(link::packed::unpack(&in_link)?),
        ours => ours,
    };
    // The build has measured how long our own lessons take.
    let measured = match &lesson {
        LessonRef::Own(_) => None,
        LessonRef::Ours { topic, slug } => {
            let listed = ours.iter().find(|listed| listed.topic == topic && listed.slug == slug);
            let missing =
                || format!("“{}” has no lesson “{}”", link::shorten(topic), link::shorten(slug));
            Some(listed.ok_or_else(missing)?)
        }
    };
    let given = after.trim_matches([' ', ',', ':', '(', ')', '-', '–', '—', '·', '.']);
    let minutes = match given.strip_suffix("minutes").or(given.strip_suffix("min")) {
        Some(number) => number.trim().parse().ok().filter(|minutes| (1..=600).contains(minutes)),
        None if given.is_empty() => measured.map(|listed| listed.minutes),
        None => None,
    };
    let minutes =
        minutes.ok_or("end the line with the minutes that the lesson takes, such as “10 min”")?;
    Ok(Item {
        title: title.into(),
        lesson,
        minutes,
        practice_seconds: measured.map_or(0, |listed| listed.practice_seconds),
        counterparts: measured.map(Listed::counterpart_refs).unwrap_or_default(),
    })
}
