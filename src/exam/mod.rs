//! Exams for a class: printed sheets, homework with its marks, and quizzes for Moodle and Canvas.
//! Each student gets a *variant* of each exercise, with numbers drawn from a seed. An exam is
//! stored only in its link. See `docs/exams.md`.

pub mod account;
pub mod archive;
pub mod class;
pub mod gradebook;
pub mod hand_in;
pub mod marking;
pub mod name;
pub mod paper;
pub mod question_id;
pub mod quiz;
pub mod received;
pub mod seal;
pub mod secret;
pub mod seeds;
pub mod still;
pub mod table;
#[cfg(test)]
mod tests;

use explainer::Entry;
use explainer::words::count;
use link::Link;
use practice::url::{self, EXAM, HOMEWORK, OURS, OWN};
use practice::{Exercise, Variant};
use secret::Secret;
use teaching::formats;
use teaching::lesson::draft::LineError;

pub const MOST_EXERCISES: usize = 80;
pub const MOST_STUDENTS: usize = 300;
const MOST_TITLE_LETTERS: usize = 80;
const USUAL_STUDENTS: usize = 30;
/// A rule of thumb: a student needs this many times as long as somebody who knows the matter.
const STUDENT_TIME_FACTOR: u64 = 3;
/// For a question and a picture that the student has never seen.
const READING_SECONDS: u64 = 30;

// The keys of an exam's link.
const TITLE: &str = "title";
const STUDENTS: &str = "students";
pub const SECRET: &str = "secret";
const SEAL: &str = "seal";
const SHOW: &str = "show";

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Exam {
    /// May be empty. It has no effect on the numbers.
    pub title: String,
    /// Students have it in the homework's link.
    pub seed: u64,
    /// Decides the variants on paper and in a quiz. Without it, they follow from the seed.
    pub secret: Option<Secret>,
    /// Students have it in the homework's link, and their stored answers are sealed with it. Without
    /// it, the seal follows from the seed.
    pub seal: Option<Secret>,
    pub students: usize,
    pub exercises: Vec<Exercise>,
}

/// The teacher's pages of an exam.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Page {
    Choice,
    Sheets,
    Key,
    Marks,
}

impl Page {
    const NAMED: [(Page, &str); 3] =
        [(Page::Sheets, "sheets"), (Page::Key, "key"), (Page::Marks, "marks")];

    fn named(name: &str) -> Option<Page> {
        Page::NAMED.iter().find(|(_, known)| *known == name).map(|(page, _)| *page)
    }

    pub fn of(link: &Link) -> Page {
        let part = link.parts.iter().rfind(|(key, _)| key == SHOW);
        part.and_then(|(_, name)| Page::named(name)).unwrap_or(Page::Choice)
    }

    /// The fragment of this page for the link of an exam or of its homework.
    pub fn fragment(self, mut link: Link) -> String {
        link.parts.retain(|(key, _)| key != SHOW);
        if let Some((_, name)) = Page::NAMED.iter().find(|(page, _)| *page == self) {
            link.parts.push((SHOW.into(), name.to_string()));
        }
        link::write(&Link { slug: EXAM.into(), ..link })
    }
}

impl Exam {
    /// Reads a stored exam from its link. `ours` is the library of exercises that the link may name.
    pub fn read(link: &Link, ours: &[Exercise]) -> Result<Exam, String> {
        let seed = link
            .seed
            .ok_or("this link has no seed, so it may be cut off; ask for the whole link")?;
        Exam::new(&formats::exams::upgraded(link), seed, ours)
    }

    /// Begins an exam from a link. A topic's name in it stands for all of the topic's exercises.
    pub fn new(link: &Link, seed: u64, ours: &[Exercise]) -> Result<Exam, String> {
        let exercises = url::named(link, ours)?;
        let mut exam = Exam { seed, students: USUAL_STUDENTS, exercises, ..Exam::default() };
        for (key, value) in &link.parts {
            match key.as_str() {
                TITLE => exam.title = read_title(value)?,
                STUDENTS => exam.students = read_students(value)?,
                SECRET if link.slug == HOMEWORK => {
                    return Err("this is the teacher’s address; the link for students is under \
                                “As homework”"
                        .into());
                }
                SECRET => exam.secret = Some(Secret::read(SECRET, value)?),
                SEAL => exam.seal = Some(Secret::read(SEAL, value)?),
                // These are read elsewhere.
                SHOW if Page::named(value).is_some() => {}
                OURS | OWN | url::TOPICS => {}
                _ => {
                    return Err(format!(
                        "an exam has no part “{}”",
                        link::shorten(&format!("{key}={value}"))
                    ));
                }
            }
        }
        Ok(exam)
    }

    /// Says why this exam cannot be set.
    pub fn check(&self) -> Result<(), String> {
        match self.exercises.len() {
            0 => Err("no exercise is chosen".into()),
            1..=MOST_EXERCISES => Ok(()),
            count => Err(format!(
                "an exam has at most {MOST_EXERCISES} exercises, and this one has {count}"
            )),
        }
    }

    pub fn heading(&self) -> &str {
        heading_of(&self.title)
    }

    /// “8 questions, allow 20 min”.
    pub fn size(&self) -> String {
        let minutes: u64 = self.exercises.iter().map(minutes_for).sum();
        format!("{}, allow {minutes} min", count(self.exercises.len(), "question"))
    }

    /// The link for students. It names each exercise, and never has the secret.
    pub fn homework(&self) -> Link {
        let mut link =
            Link { seed: Some(self.seed), ..url::with_exercises(HOMEWORK, &self.exercises) };
        if !self.title.is_empty() {
            link.parts.push((TITLE.into(), self.title.clone()));
        }
        link.parts.extend(self.seal.map(|seal| (SEAL.into(), seal.to_string())));
        link
    }

    pub fn fragment(&self, page: Page) -> String {
        let mut link = self.homework();
        link.parts.push((STUDENTS.into(), self.students.to_string()));
        if let Some(secret) = self.secret {
            link.parts.push((SECRET.into(), secret.to_string()));
        }
        page.fragment(link)
    }

    /// The code of the homework.
    pub fn code(&self) -> String {
        code_of(&self.homework())
    }

    /// The code on the sheets and on their key, which also changes with the secret.
    pub fn code_of_variants(&self) -> String {
        match self.secret {
            Some(secret) => {
                format!("{:08x}", secret.derive(&format!("code {}", self.code())) as u32)
            }
            None => self.code(),
        }
    }
}

/// How long a student should be given for an exercise.
pub fn minutes_for(exercise: &Exercise) -> u64 {
    (u64::from(exercise.seconds) * STUDENT_TIME_FACTOR + READING_SECONDS).div_ceil(60)
}

/// Eight characters that tell one exam from another.
pub fn code_of(link: &Link) -> String {
    short_digest(&identity_of(link))
}

/// An exam's seed, its exercises and its seal.
fn identity_of(link: &Link) -> String {
    let exercises = link.parts.iter().filter(|(key, _)| key == OURS || key == OWN);
    let texts: Vec<_> =
        exercises.map(|(_, value)| link::packed::unpack(value).unwrap_or_default()).collect();
    let seal = link.parts.iter().rfind(|(key, _)| key == SEAL);
    let seal =
        seal.map_or(String::new(), |(_, digits)| format!(" {}", digits.to_ascii_lowercase()));
    format!("{} {}{seal}", link.seed.unwrap_or_default(), texts.join(","))
}

fn heading_of(title: &str) -> &str {
    if title.trim().is_empty() { "Exercises" } else { title.trim() }
}

fn short_digest(text: &str) -> String {
    format!("{:08x}", sim::digest(text) as u32)
}

pub fn read_title(text: &str) -> Result<String, String> {
    match text.chars().count() {
        0..=MOST_TITLE_LETTERS => Ok(text.into()),
        count => Err(format!(
            "a title has at most {MOST_TITLE_LETTERS} characters, and this one has {count}"
        )),
    }
}

pub fn read_students(text: &str) -> Result<usize, String> {
    let count = text.trim().parse().ok().filter(|count| (1..=MOST_STUDENTS).contains(count));
    count.ok_or_else(|| format!("the number of students must be from 1 to {MOST_STUDENTS}"))
}

/// An exercise with the explainer that runs it.
#[derive(Clone)]
pub struct Runnable {
    pub exercise: Exercise,
    pub entry: &'static Entry,
}

impl Runnable {
    pub fn variant(&self, seed: u64) -> Result<Variant, String> {
        self.exercise.variant(self.entry, seed).map_err(|fault| self.describe(fault))
    }

    fn describe(&self, (line, why): LineError) -> String {
        format!("line {line} of “{}”: {why}", link::shorten(&self.exercise.title))
    }
}

/// The message for an exercise whose topic is unknown.
pub fn no_explainer(exercise: &Exercise) -> String {
    format!(
        "there is no topic “{}”; correct the exercise’s line “Run”",
        link::shorten(&exercise.topic)
    )
}
