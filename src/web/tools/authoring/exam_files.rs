//! Where dropped exercises and hand-ins lead.

use super::files::refuse;
use super::folders::Listed;
use crate::exam::class::homeworks;
use crate::exam::hand_in::HandIn;
use crate::exam::received::{self, MOST_FILES, Received};
use crate::exam::{Page, archive, code_of, no_explainer};
use crate::web::dom::notice::{announce, dismiss};
use crate::web::dom::{browser, hosting};
use crate::web::loading::topics;
use crate::web::state::arrival::go_and;
use crate::web::state::homework;
use link::Link;
use practice::Exercise;
use practice::url::{self, EXAM, HOMEWORK, PRACTICE};

pub const UNREADABLE: &str = "the browser could not read this. If it is a folder, use the button \
                              for folders under “Mark a class’s files”";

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

/// Each file is `(name, text)`. The exercises join the open exam, or else are asked.
pub async fn open_exercises(files: Vec<(String, String)>) {
    let mut exercises = Vec::new();
    for (name, text) in files {
        match tried(&text).await {
            Ok(exercise) => exercises.push(exercise),
            Err(why) => return refuse(&name, &why),
        }
    }
    dismiss();
    let mut here = here();
    let practice = url::with_exercises(PRACTICE, &exercises);
    if here.slug != EXAM {
        return go_and(&link::write(&practice), None);
    }
    here.parts.extend(practice.parts);
    go_and(&Page::Choice.fragment(here), None);
}

/// Reads an exercise and draws a variant, which shows the mistakes in its formulas and runs.
async fn tried(text: &str) -> Result<Exercise, String> {
    let with_line = |(line, why)| format!("line {line}: {why}");
    let exercise = practice::read(text).map_err(with_line)?;
    let Ok(entry) =
        topics::find(&exercise.topic).ok_or_else(|| no_explainer(&exercise))?.load_whole().await
    else {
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

pub fn open_hand_ins(files: Vec<Received>) {
    dismiss();
    let here = here();
    let code = code_of(&here);
    let has_exercises = here.parts.iter().any(|(key, _)| key == url::OURS || key == url::OWN);
    match &files[..] {
        [Received { file, content: Ok(work) }] if here.slug == HOMEWORK => resume(file, work),
        _ if is_marking() && has_exercises => mark(here, files),
        _ if here.slug == EXAM && files.iter().any(|file| file.is_for(&code)) => mark(here, files),
        [Received { file, content: Err(why) }] => refuse(file, why),
        _ => mark(
            homeworks(&files).pop().or(Some(here).filter(|it| it.slug == EXAM)).unwrap_or_default(),
            files,
        ),
    }
}

fn mark(homework: Link, files: Vec<Received>) {
    let mut all = homework::received();
    let code = code_of(&homework);
    let is_adding = is_marking();
    all.retain(|earlier| (is_adding || earlier.is_for(&code)) && !files.contains(earlier));
    all.extend(files);
    if all.len() > MOST_FILES {
        return announce(&format!(
            "A table holds at most {MOST_FILES} files. Save it, then erase its marks."
        ));
    }
    homework::set_received(all);
    go_and(&Page::Marks.fragment(homework), None);
}

/// A student goes on with the answers in their file, unless this browser has later ones.
fn resume(file: &str, work: &HandIn) {
    let is_later = |kept: &HandIn| {
        kept.saved_s > work.saved_s && kept.answered() > 0 && kept.replies != work.replies
    };
    if homework::stored(&work.code(), &work.name).is_some_and(|kept| is_later(&kept)) {
        return refuse(
            file,
            "this browser has later answers for that name. Erase them to go on with the file",
        );
    }
    if homework::store(work) {
        go_and(&link::write(&Link { slug: HOMEWORK.into(), ..work.homework.clone() }), None)
    } else {
        refuse(file, "this browser lets the page store nothing, so it cannot take these answers")
    }
}
