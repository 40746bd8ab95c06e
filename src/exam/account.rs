//! The account that has submitted a file, according to the file's path in a download from Moodle or
//! Canvas.

use super::name::Name;
use std::collections::{BTreeMap, BTreeSet};

/// Precedes an ID in Moodle's grading worksheet, and replaces the name in an anonymous
/// submission's path.
pub const MOODLE_PARTICIPANT: &str = "Participant";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Platform {
    Moodle,
    Canvas,
}

impl Platform {
    pub const ALL: [Platform; 2] = [Platform::Moodle, Platform::Canvas];

    pub fn name(self) -> &'static str {
        match self {
            Platform::Moodle => "Moodle",
            Platform::Canvas => "Canvas",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AccountId {
    /// Canvas's user ID, or Moodle's participant ID, which is valid for one assignment.
    Number(Platform, u64),
    /// Canvas's gradebook cannot import marks for these.
    CanvasAnonymous(String),
}

impl AccountId {
    pub fn in_words(&self) -> String {
        match self {
            AccountId::Number(platform, number) => format!("{} {number}", platform.name()),
            AccountId::CanvasAnonymous(code) => format!("Canvas anonymous {code}"),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Account {
    pub id: AccountId,
    /// `None` for an anonymous submission.
    pub name: Option<Name>,
}

/// The account of each path that names one.
pub fn by_path<'a>(paths: &[&'a str]) -> BTreeMap<&'a str, Account> {
    // Canvas gives each upload its own ID. So if two different files seem to have the same one, as
    // `week_3_2027_a.txt` and `week_3_2027_b.txt` do, their names are not from Canvas.
    let mut names_by_upload: BTreeMap<u64, BTreeSet<String>> = BTreeMap::new();
    for (_, file) in paths.iter().map(|path| split_path(path)) {
        if let Some((_, Some(upload))) = canvas(file) {
            names_by_upload.entry(upload).or_default().insert(file.replacen("LATE_", "", 1));
        }
    }
    let is_unique = |upload| names_by_upload.get(&upload).is_some_and(|names| names.len() == 1);
    let account = |path: &str| {
        let (folders, file) = split_path(path);
        let in_canvas = canvas(file)
            .filter(|(_, upload)| upload.is_none_or(is_unique))
            .map(|(account, _)| account);
        // The student chooses the end of a path, so the first account in it decides.
        folders.split('/').find_map(moodle).or(in_canvas).or_else(|| moodle(file))
    };
    paths.iter().filter_map(|path| Some((*path, account(path)?))).collect()
}

fn split_path(path: &str) -> (&str, &str) {
    path.rsplit_once('/').unwrap_or(("", path))
}

/// A database's ID has no sign and, unlike a part of a date, no leading zero.
fn database_id(text: &str) -> Option<u64> {
    if text.starts_with(['0', '+']) { None } else { text.parse().ok() }
}

/// Reads `NAME_ID_assignsubmission_…`, a folder's or a file's name (Moodle's
/// `mod/assign/classes/downloader.php`).
fn moodle(component: &str) -> Option<Account> {
    let (prefix, _) = component.split_once("_assignsubmission_")?;
    let (name, id) = prefix.rsplit_once('_')?;
    let name = Name::read(name).ok().filter(|name| name.as_str() != MOODLE_PARTICIPANT);
    Some(Account { id: AccountId::Number(Platform::Moodle, database_id(id)?), name })
}

/// Reads `name[_LATE]_USER_UPLOAD_…` or `[LATE_]anon_CODE_UPLOAD_…` (Canvas's
/// `lib/content_zipper.rb`). Also returns the upload's ID, which a submitted text or link does not
/// have.
fn canvas(file: &str) -> Option<(Account, Option<u64>)> {
    let fields: Vec<_> = file.split('_').collect();
    let (account, rest) = match &fields[..] {
        ["anon", code, rest @ ..] | ["LATE", "anon", code, rest @ ..] => {
            (Account { id: AccountId::CanvasAnonymous(code.to_string()), name: None }, rest)
        }
        _ => {
            // The name may have underscores itself, so it ends at the first ID.
            let (at, id) = fields
                .iter()
                .enumerate()
                .skip(1)
                .find_map(|(at, field)| Some((at, database_id(field)?)))?;
            let prefix = fields[..at].join("_");
            let name = prefix.strip_suffix("_LATE").unwrap_or(&prefix);
            let is_foreign_to_canvas =
                |letter: char| letter.is_ascii_uppercase() || letter == ' ' || letter == '.';
            if name.contains(is_foreign_to_canvas) {
                return None;
            }
            let id = AccountId::Number(Platform::Canvas, id);
            (Account { id, name: Name::read(name).ok() }, &fields[at + 1..])
        }
    };
    match rest {
        ["text.html" | "link.html"] => Some((account, None)),
        [upload, _, ..] => Some((account, Some(database_id(upload)?))),
        _ => None,
    }
}
