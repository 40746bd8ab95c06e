//! Decides which student each submitted file belongs to, and which of a student's files is marked.
//! A student is known by their account on a learning platform, or else by the name that they typed.

use super::account::{self, Account, AccountId};
use super::hand_in::HandIn;
use super::name::Name;
use super::received::Received;
use super::{Exam, code_of};
use explainer::words::{count, listed};
use link::Link;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A warning names this many other students, and counts the rest.
const MOST_NAMED: usize = 3;

/// Each homework that these files answer. The one with the most files is last.
pub fn homeworks(files: &[Received]) -> Vec<Link> {
    let mut counts = BTreeMap::new();
    for link in files.iter().filter_map(|file| Some(&file.content.as_ref().ok()?.homework)) {
        let (count, _) = counts.entry(code_of(link)).or_insert((0, link));
        *count += 1;
    }
    let mut counted: Vec<_> = counts.into_values().collect();
    counted.sort_by_key(|(count, _)| *count);
    counted.into_iter().map(|(_, link)| link.clone()).collect()
}

/// Why a file, or one of its answers, does not count.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    pub file: String,
    pub why: String,
    pub account: Option<Account>,
    pub other_homework: Option<Link>,
}

impl Problem {
    pub fn new(file: &str, why: impl Into<String>) -> Problem {
        Problem { file: file.into(), why: why.into(), account: None, other_homework: None }
    }
}

/// A readable file for the homework that is being marked.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Submission {
    pub file: String,
    pub hand_in: HandIn,
    pub account: Option<Account>,
    /// Sentences that say why this may be somebody else's work.
    pub warnings: Vec<String>,
}

/// What tells one student from another.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum StudentKey {
    Account(AccountId),
    TypedName(String),
}

impl Submission {
    fn key(&self) -> StudentKey {
        match &self.account {
            Some(account) => StudentKey::Account(account.id.clone()),
            None => StudentKey::TypedName(self.hand_in.name.key()),
        }
    }

    /// The account's name, or else the typed one.
    pub fn name(&self) -> &Name {
        self.account
            .as_ref()
            .and_then(|account| account.name.as_ref())
            .unwrap_or(&self.hand_in.name)
    }

    /// “Student 7 (Moodle 4711)”.
    pub fn student(&self) -> String {
        match &self.account {
            Some(account) => format!("{} ({})", self.name().as_str(), account.id.in_words()),
            None => self.name().as_str().into(),
        }
    }

    /// Whether the typed name differs from the account's. An added student number is no difference,
    /// because the homework page asks namesakes to add it.
    fn has_other_name(&self) -> bool {
        let typed = &self.hand_in.name;
        !typed.has_words_of(self.name()) && !typed.without_numbers().has_words_of(self.name())
    }
}

pub struct Class {
    /// One file for each student, in the order of their names.
    pub counted: Vec<Submission>,
    /// The files that cannot be marked.
    pub refused: Vec<Problem>,
    /// The files whose student has another one that counts.
    pub replaced: Vec<Problem>,
}

impl Class {
    pub fn of(exam: &Exam, files: &[Received]) -> Class {
        let files: Vec<_> = files.iter().filter(|file| !file.is_system_file()).collect();
        let paths: Vec<_> = files.iter().map(|received| received.file.as_str()).collect();
        let accounts = account::by_path(&paths);
        let code = exam.code();
        let mut readable = Vec::new();
        let mut refused = Vec::new();
        for Received { file, content } in files {
            let account = accounts.get(file.as_str());
            let problem =
                |why: &str| Problem { account: account.cloned(), ..Problem::new(file, why) };
            match content {
                Err(why) => refused.push(problem(why)),
                Ok(hand_in) if hand_in.code() != code => refused.push(Problem {
                    other_homework: Some(hand_in.homework.clone()),
                    ..problem(&format!("“{}” has answered another homework", hand_in.name.as_str()))
                }),
                Ok(hand_in) if hand_in.replies.len() != exam.exercises.len() => {
                    refused.push(problem("the file does not have one line for each question"));
                }
                Ok(hand_in) => readable.push(Submission {
                    file: file.clone(),
                    hand_in: hand_in.clone(),
                    account: account.cloned(),
                    warnings: Vec::new(),
                }),
            }
        }
        match_accounts_by_name(&mut readable, accounts.values());
        let (mut counted, replaced) = one_for_each_student(&readable);
        warn_of_copies(&mut counted, &readable);
        Class { counted, refused, replaced }
    }

    pub fn uncounted(&self) -> Vec<Problem> {
        [&self.refused[..], &self.replaced].concat()
    }
}

/// A file without an account, such as one sent by email, joins the only account that has its name.
fn match_accounts_by_name<'a>(
    submissions: &mut [Submission],
    accounts: impl Iterator<Item = &'a Account>,
) {
    let named: Vec<_> =
        accounts.filter_map(|account| Some((account.name.as_ref()?.letters(), account))).collect();
    for submission in submissions.iter_mut().filter(|submission| submission.account.is_none()) {
        let rotations = submission.hand_in.name.rotations();
        let mut matching =
            named.iter().filter(|(name, _)| rotations.contains(name)).map(|(_, account)| *account);
        let Some(first) = matching.next() else { continue };
        if matching.all(|account| account.id == first.id) {
            submission.account = Some(first.clone());
            submission
                .warnings
                .push(format!("Only the typed name links {} to this account.", submission.file));
        } else {
            submission
                .warnings
                .push(format!("Several accounts have the name in {}.", submission.file));
        }
    }
}

/// Picks the file that counts for each student, and says why each other one does not. Prefers a
/// file with the account's own name, and then the latest.
fn one_for_each_student(readable: &[Submission]) -> (Vec<Submission>, Vec<Problem>) {
    // Put each student's files next to each other, the preferred one first.
    let mut counted = readable.to_vec();
    counted.sort_by_cached_key(|submission| {
        let Submission { hand_in, warnings, file, .. } = submission;
        let latest_first = Reverse((hand_in.saved_s, hand_in.answered()));
        let tie_breakers = (warnings.len(), file.len(), file.clone());
        (submission.key(), submission.has_other_name(), latest_first, tie_breakers)
    });

    let mut replaced = Vec::new();
    counted.dedup_by(|other, kept| {
        if other.key() != kept.key() {
            return false;
        }
        let typed = other.hand_in.name.as_str();
        let why = if other.hand_in.name.key() != kept.hand_in.name.key() {
            kept.warnings.push(format!("This account also has a file with the name “{typed}”."));
            format!(
                "this file has the name “{typed}”; for {}, {} counts",
                kept.student(),
                kept.file
            )
        } else if other.hand_in.replies == kept.hand_in.replies {
            format!("the same name and answers are in {}, which counts", kept.file)
        } else {
            format!("“{typed}” has other answers in {}, which was saved last and counts", kept.file)
        };
        replaced.push(Problem { account: other.account.clone(), ..Problem::new(&other.file, why) });
        true
    });
    counted.sort_by_cached_key(|submission| submission.name().order());
    (counted, replaced)
}

/// Warns of students who have typed the same name as another, or handed in the same file. Nothing
/// in two equal files proves which is the original, so both get the warning.
fn warn_of_copies(counted: &mut [Submission], readable: &[Submission]) {
    let mut by_typed_name: BTreeMap<String, Vec<(StudentKey, &Submission)>> = BTreeMap::new();
    for submission in readable {
        by_typed_name
            .entry(submission.hand_in.name.key())
            .or_default()
            .push((submission.key(), submission));
    }
    for submission in counted {
        let own_key = submission.key();
        let same_name = by_typed_name.get(&submission.hand_in.name.key()).into_iter().flatten();
        let (copies, namesakes): (BTreeMap<_, _>, BTreeMap<_, _>) = same_name
            .filter(|(key, _)| *key != own_key)
            .map(|(key, other)| (key, *other))
            .partition(|(_, other)| other.hand_in == submission.hand_in);
        if submission.has_other_name() {
            submission
                .warnings
                .push(format!("The name in the file is “{}”.", submission.hand_in.name.as_str()));
        }
        if !copies.is_empty() {
            submission.warnings.push(format!("The same file came from {}.", students(&copies)));
        } else if !namesakes.is_empty() {
            submission.warnings.push(format!(
                "{} typed the same name, and got the same numbers.",
                students(&namesakes)
            ));
        }
    }
}

fn students(submissions: &BTreeMap<&StudentKey, &Submission>) -> String {
    let mut names: Vec<_> =
        submissions.values().take(MOST_NAMED).map(|other| other.student()).collect();
    if submissions.len() > MOST_NAMED {
        names.push(count(submissions.len() - MOST_NAMED, "other"));
    }
    listed(&names)
}

/// One problem for all system files together, because macOS adds one to an archive for each
/// student's file.
pub fn system_files(files: &[Received]) -> Option<Problem> {
    let all: Vec<_> = files.iter().filter(|file| file.is_system_file()).collect();
    let why = format!("added by macOS or Windows, such as {}", all.first()?.file);
    Some(Problem::new(&count(all.len(), "system file"), why))
}
