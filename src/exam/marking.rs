//! Decides which of a class's files count, and marks their answers again from the seeds.

use super::hand_in::{HandIn, Reply};
use super::name::Name;
use super::received::{Received, moodle_account};
use super::{Exam, Runnable, code_of, question_id, seeds};
use explainer::words::count;
use link::Link;
use practice::{Answer, QuestionKind, Variant, formatting};
use quantity::{Number, Separators};
use sim::decimal;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The homework that most of these files answer.
pub fn commonest_homework(files: &[Received]) -> Option<Link> {
    let mut counts = BTreeMap::new();
    for link in files.iter().filter_map(|file| Some(&file.content.as_ref().ok()?.homework)) {
        counts.entry(code_of(link)).or_insert((0, link)).0 += 1;
    }
    counts.into_values().max_by_key(|(count, _)| *count).map(|(_, link)| link.clone())
}

/// Why a file, or one of its answers, does not count.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    pub file: String,
    pub why: String,
    pub other_homework: Option<Link>,
}

impl Problem {
    fn new(file: &str, why: impl Into<String>) -> Problem {
        Problem { file: file.into(), why: why.into(), other_homework: None }
    }
}

/// The files that count, in the order of the students' names, and what is wrong with the other submissions.
pub fn sort_out<'a>(exam: &Exam, files: &'a [Received]) -> (Vec<(&'a str, &'a HandIn)>, Vec<Problem>) {
    let (code, mut counting, mut problems) = (exam.code(), Vec::new(), Vec::new());
    for Received { file, content } in files.iter().filter(|file| !file.is_system_file()) {
        match content {
            Err(why) => problems.push(Problem::new(file, why)),
            Ok(hand_in) if hand_in.code() != code => problems.push(Problem {
                other_homework: Some(hand_in.homework.clone()),
                ..Problem::new(file, format!("“{}” has answered another homework", hand_in.name.as_str()))
            }),
            Ok(hand_in) if hand_in.replies.len() != exam.exercises.len() => {
                problems.push(Problem::new(file, "the file does not have one line for each question"));
            }
            Ok(hand_in) => counting.push((file.as_str(), hand_in)),
        }
    }
    let with_own_folder: BTreeSet<String> = counting
        .iter()
        .filter_map(|(file, hand_in)| {
            account_of(file).map(|account| account.key()).filter(|key| *key == hand_in.name.key())
        })
        .collect();
    // A file from another Moodle account never replaces the one from the student's own, even if it is newer.
    let is_misplaced =
        |file: &str, name: &Name| with_own_folder.contains(&name.key()) && other_account(file, name).is_some();
    counting.sort_by_cached_key(|(file, hand_in)| {
        let name = &hand_in.name;
        (name.order(), is_misplaced(file, name), Reverse((hand_in.saved_s, hand_in.answered())), file.len(), *file)
    });
    counting.dedup_by(|(file, hand_in), (kept_file, kept)| {
        let is_duplicate = hand_in.name.key() == kept.name.key();
        if is_duplicate {
            let why = if is_misplaced(file, &hand_in.name) {
                format!("this file has another student’s name; for “{}”, {kept_file} counts", kept.name.as_str())
            } else {
                duplicate(hand_in, kept_file, kept)
            };
            problems.push(Problem::new(file, why));
        }
        is_duplicate
    });
    (counting, problems)
}

/// The Moodle account that has handed a file in.
pub(super) fn account_of(file: &str) -> Option<Name> {
    Name::read(moodle_account(file)?).ok()
}

fn other_account(file: &str, typed: &Name) -> Option<Name> {
    account_of(file).filter(|account| account.key() != typed.key())
}

/// They share one line, because macOS adds one to an archive for each student's file.
pub fn system_files(files: &[Received]) -> Option<Problem> {
    let all = Vec::from_iter(files.iter().filter(|file| file.is_system_file()));
    let why = format!("added by macOS or Windows, such as {}", all.first()?.file);
    Some(Problem::new(&count(all.len(), "system file"), why))
}

fn duplicate(hand_in: &HandIn, kept_file: &str, kept: &HandIn) -> String {
    match hand_in.replies == kept.replies {
        true => format!("the same name and answers are in {kept_file}, which counts"),
        false => format!("“{}” has other answers in {kept_file}, which was saved last and counts", kept.name.as_str()),
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Verdict {
    Right,
    Wrong,
    Blank,
    /// With the reason.
    NotMarked(String),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    pub seed: u64,
    pub verdict: Verdict,
    /// The student's answer and the right one, in words.
    pub given: String,
    pub right: String,
    /// Why the teacher should check this mark.
    pub doubt: Option<String>,
}

impl Mark {
    pub fn of(exam_seed: u64, runnable: &Runnable, name: &Name, reply: &Reply) -> Mark {
        let seed = seeds::of_homework(exam_seed, &runnable.exercise, name);
        let not_marked =
            |why| Mark { seed, verdict: Verdict::NotMarked(why), given: "".into(), right: "".into(), doubt: None };
        let variant = match runnable.variant(seed) {
            Ok(variant) if question_id::matches(&reply.question, &runnable.exercise, &variant) => variant,
            Ok(_) => return not_marked("the exercise has changed since the student saw it".into()),
            Err(why) => return not_marked(why),
        };
        let verdict = match reply.answer {
            Some(answer) if variant.accepts(answer) => Verdict::Right,
            Some(_) => Verdict::Wrong,
            None => Verdict::Blank,
        };
        let given = match reply.answer {
            // Rounded, a wrong answer could look like the right one.
            Some(Answer::Number(value)) => formatting::exact(value),
            Some(option) => variant.in_words(option),
            None => String::new(),
        };
        let doubt = match (reply.answer, &verdict, variant.question_kind) {
            (Some(Answer::Number(value)), Verdict::Wrong, QuestionKind::Number) => doubt_about(value, &variant),
            _ => None,
        };
        let correction =
            question_id::correction_since(&reply.question, &runnable.exercise, runnable.entry.meta, &variant);
        let doubt = doubt.or_else(|| {
            let what = reply.answer.and(correction)?;
            Some(format!("This may have been answered before a correction of the model: {what}"))
        });
        Mark { seed, verdict, given, right: variant.in_words(variant.right.answer), doubt }
    }

    pub fn in_words(&self) -> String {
        let doubt = self.doubt.as_ref().map(|doubt| format!(". {doubt}")).unwrap_or_default();
        match &self.verdict {
            Verdict::Right => format!("Right: {}{doubt}", self.given),
            Verdict::Wrong => format!("Wrong: {}. The answer is: {}{doubt}", self.given, self.right),
            Verdict::Blank => format!("Not answered. The answer is: {}", self.right),
            Verdict::NotMarked(why) => format!("Not marked: {why}"),
        }
    }
}

/// A file has only the value of an answer, and may come from a page that read `1.700` as 1.7 without asking.
fn doubt_about(value: f64, variant: &Variant) -> Option<String> {
    let spellings = [decimal::fixed(value, 3), decimal::grouped(value as i64)];
    spellings.iter().find_map(|typed| {
        let number = Number::parse(typed, Separators::Typed).ok().filter(|number| number.value == value)?;
        let meant = number.alternative.filter(|meant| variant.accepts(Answer::Number(*meant)))?;
        Some(format!("The student may have typed “{typed}” for {}, which would be right", formatting::exact(meant)))
    })
}

/// One student's marks.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub file: String,
    pub name: Name,
    pub marks: Vec<Mark>,
}

impl Row {
    /// The Moodle account that has handed the file in, if the student has typed another name.
    pub fn other_account(&self) -> Option<Name> {
        other_account(&self.file, &self.name)
    }

    pub fn problems(&self) -> impl Iterator<Item = Problem> {
        self.marks.iter().zip(1..).filter_map(|(mark, number)| match &mark.verdict {
            Verdict::NotMarked(why) => {
                Some(Problem::new(&self.file, format!("question {number} is not marked: {why}. The others count")))
            }
            _ => None,
        })
    }
}

/// How many marks are right, and how many could be marked.
pub fn score<'a>(marks: impl IntoIterator<Item = &'a Mark>) -> (usize, usize) {
    let marked = Vec::from_iter(marks.into_iter().filter(|mark| !matches!(mark.verdict, Verdict::NotMarked(_))));
    (marked.iter().filter(|mark| mark.verdict == Verdict::Right).count(), marked.len())
}
