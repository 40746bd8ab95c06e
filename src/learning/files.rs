//! The files that readers open: lessons, courses, exercises and saved work.

use super::course;
use crate::work::{Item, backup};
use teaching::lesson::own;

/// No file that can be opened is larger.
pub const MOST_BYTES: usize = backup::MOST_BYTES;

/// What a reader has opened.
#[derive(Debug, PartialEq)]
pub enum Opened {
    Lesson(String),
    /// With the lessons that were opened together with it.
    Course(String),
    /// From a backup.
    Work(Vec<Item>),
    /// Each with the name of its file.
    Exercises(Vec<(String, String)>),
}

/// Whether a file is meant as a lesson, a course or saved data. “# ” alone may also be a comment or
/// the prompt of root.
pub fn is_for_learning(name: &str, text: &str) -> bool {
    let is_part =
        |line: &str| ["## ", "- Format:", "- Run:"].iter().any(|start| line.starts_with(start));
    let is_lesson = text.trim_start().starts_with("# ") && text.lines().any(is_part);
    let is_saved_data = backup::is_named(name) || backup::read(text).is_some();
    name.to_lowercase().ends_with(".md") || is_lesson || course::is_course(text) || is_saved_data
}

/// Finds out what these files are. Each is `(name, text)`.
pub fn recognise(mut files: Vec<(String, String)>) -> Result<Opened, String> {
    if let [(_, text)] = &files[..]
        && let Some(items) = backup::read(text)
    {
        return items.map(Opened::Work);
    }
    if let [(name, _)] = &files[..]
        && backup::is_named(name)
    {
        return Err("this file is empty, or has lost its beginning; save it again".into());
    }
    if let Some(index) = files.iter().position(|(_, text)| course::is_course(text)) {
        let (_, text) = files.remove(index);
        let text = course::with_files(&text, &files);
        if text.len() > course::MOST_BYTES {
            let kilobytes = course::MOST_BYTES / 1_000;
            return Err(format!("a course may have {kilobytes} KB with its lessons; split it"));
        }
        return Ok(Opened::Course(text));
    }
    if !files.is_empty() && files.iter().all(|(_, text)| practice::is_exercise(text)) {
        return Ok(Opened::Exercises(files));
    }
    let (name, text) = match files.pop() {
        Some(file) if files.is_empty() => file,
        _ => {
            return Err("open one file at a time, several exercises, or a course together with \
                        its lessons"
                .into());
        }
    };
    if !is_for_learning(&name, &text) {
        return Err("this is no lesson, course, exercise, homework or saved work".into());
    }
    own::check_size(text.len())?;
    Ok(Opened::Lesson(text))
}
