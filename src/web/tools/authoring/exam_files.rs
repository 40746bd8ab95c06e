//! Opens dropped exercises and hand-ins on the page that fits them.
//!
//! A hand-in is the file with a student's answers to a homework. A teacher drops hand-ins to mark
//! them; a student drops their own to go on working. A homework's code identifies it, and tells
//! which homework a hand-in belongs to.

use super::files::refuse;
use super::folders::Listed;
use crate::exam::class::homeworks;
use crate::exam::hand_in::HandIn;
use crate::exam::received::{self, MOST_FILES, Received};
use crate::exam::{Page, archive, code_of, no_explainer};
use crate::web::dom::notice::{announce, confirm, dismiss};
use crate::web::dom::{browser, hosting};
use crate::web::loading::topics;
use crate::web::state::arrival::open_anew;
use crate::web::state::received::{received as opened_before, set_received};
use crate::web::state::work::add_file;
use crate::web::widgets::work::open_homework;
use crate::work;
use link::Link;
use practice::Exercise;
use practice::url::{self, EXAM, HOMEWORK, PRACTICE};

pub const UNREADABLE: &str = "the browser could not read this. If it is a folder, use the button \
                              for folders under “Mark a class’s files”";

/// The link of the open page.
fn here() -> Link {
    link::parse(&browser::fragment()).0
}

pub fn is_exam_open() -> bool {
    [EXAM, HOMEWORK].contains(&here().slug.as_str())
}

/// Whether the open page takes every file as a hand-in.
pub fn is_marking() -> bool {
    let here = here();
    here.slug == EXAM && Page::of(&here) == Page::Marks
}

/// Adds exercises to the open exam, or else opens them for practice. Each file is `(name, text)`.
pub async fn open_exercises(files: Vec<(String, String)>) {
    let mut exercises = Vec::new();
    for (name, text) in files {
        match read_and_try(&text).await {
            Ok(exercise) => exercises.push(exercise),
            Err(why) => return refuse(&name, &why),
        }
    }
    dismiss();
    let mut here = here();
    let practice = url::with_exercises(PRACTICE, &exercises);
    if here.slug != EXAM {
        return open_anew(&link::write(&practice), None);
    }
    here.parts.extend(practice.parts);
    open_anew(&Page::Choice.fragment(here), None);
}

/// Reads an exercise and draws a variant, which shows the mistakes in its formulas and runs.
async fn read_and_try(text: &str) -> Result<Exercise, String> {
    let with_line = |(line, why)| format!("line {line}: {why}");
    let exercise = practice::read(text).map_err(with_line)?;
    let topic = topics::find(&exercise.topic).ok_or_else(|| no_explainer(&exercise))?;
    let Ok(entry) = topic.load_whole().await else {
        return Err(hosting::recover().await.trim_end_matches('.').into());
    };
    exercise.variant(entry, 1).map_err(with_line)?;
    Ok(exercise)
}

/// Reads a file as a hand-in, or as an archive of hand-ins.
pub async fn receive(Listed { path, file }: &Listed) -> Vec<Received> {
    let refused = |why: &str| vec![Received::new(path, Err(why))];
    let Some(file) = file else { return refused(UNREADABLE) };
    let is_archive = archive::is_archive(path);
    if is_archive && file.size() > archive::MOST_BYTES {
        return refused(&archive::too_large());
    }
    if !is_archive && file.size() > received::MOST_BYTES {
        return refused(received::TOO_LARGE);
    }
    match gloo_file::futures::read_as_bytes(file).await {
        Ok(bytes) if is_archive => archive::read(path, &bytes),
        Ok(bytes) => vec![Received::new(path, Ok(&bytes))],
        Err(_) => refused(UNREADABLE),
    }
}

/// Marks hand-ins, or lets a student resume their own. The files of a single student are marked
/// only on a teacher's page.
pub fn open_hand_ins(files: Vec<Received>) {
    dismiss();
    let here = here();
    let is_on_exam = here.slug == EXAM;
    if !is_on_exam && let Some(hand_ins) = received::of_one_student(&files) {
        return leptos::task::spawn_local(resume(hand_ins));
    }

    let code = code_of(&here);
    let has_exercises = here.parts.iter().any(|(key, _)| key == url::OURS || key == url::OWN);
    let is_for_open_exam = is_on_exam && files.iter().any(|file| file.is_for(&code));
    if (is_marking() && has_exercises) || is_for_open_exam {
        return mark(here, files);
    }

    if let [Received { file, content: Err(why) }] = &files[..] {
        return refuse(file, why);
    }

    // Hand-ins name the homework that they answer.
    let fallback = if is_on_exam { here } else { Link::default() };
    let homework = homeworks(&files).pop().unwrap_or(fallback);
    mark(homework, files);
}

/// Adds hand-ins to the table of marks, and opens it. Unless the table is open already, earlier
/// hand-ins for other homeworks are dropped.
fn mark(homework: Link, files: Vec<Received>) {
    let code = code_of(&homework);
    let is_table_open = is_marking();
    let mut hand_ins = opened_before(&if is_table_open { here() } else { homework.clone() });
    hand_ins.retain(|earlier| (is_table_open || earlier.is_for(&code)) && !files.contains(earlier));
    hand_ins.extend(files);

    if hand_ins.len() > MOST_FILES {
        return announce(&format!(
            "A table holds at most {MOST_FILES} files. Save it, then erase its marks."
        ));
    }
    set_received(&homework, hand_ins);
    open_anew(&Page::Marks.fragment(homework), None);
}

/// Merges a student's files with their answers in this browser, and opens the homework.
async fn resume(hand_ins: Vec<HandIn>) {
    let message = add_file(hand_ins.iter().map(work::homework::item_of).collect()).await;
    if let Some(hand_in) = hand_ins.last() {
        open_homework(hand_in);
    }
    confirm(&message);
}
