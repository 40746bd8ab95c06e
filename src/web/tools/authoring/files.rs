//! Opens the lessons, courses, progress, exercises and hand-ins that a reader has dropped, picked
//! or pasted.

use super::desk::use_desk;
use super::folders::{self, Listed, Picked};
use super::{Task, checker, commands, exam_files};
use crate::exam::archive::is_archive;
use crate::exam::hand_in::{ENDING, is_hand_in};
use crate::exam::received::{MOST_FILES, Received};
use crate::learning::course;
use crate::learning::files::{self, Opened};
use crate::learning::progress::Progress;
use crate::web::dom::browser;
use crate::web::dom::notice::announce;
use crate::web::loading::topics;
use crate::web::state::arrival::go_and;
use crate::web::state::progress::change_progress;
use crate::web::tools::data::{Source, offer_data};
use explainer::lesson::{self, own};

pub fn refuse(name: &str, why: &str) {
    let name = if name.is_empty() { "The pasted text".into() } else { link::shorten(name) };
    let message = format!("{name}: {why}.");
    // A dialog covers the page's messages.
    if browser::exists("dialog[open] .library") {
        use_desk().set_listing(Some(message))
    } else {
        announce(&message)
    }
}

pub fn open_files(picked: Vec<Picked>) {
    leptos::task::spawn_local(async move {
        let too_many = || announce(&format!("Open at most {MOST_FILES} files or folders at once."));
        let Some(listed) = folders::list(picked).await else { return too_many() };
        if listed.is_empty() {
            return announce("This folder has no files.");
        }
        let mut received = Vec::new();
        for file in &listed {
            received.extend(exam_files::receive(file).await);
            if received.len() > MOST_FILES {
                return too_many();
            }
        }
        let has_archive = listed.iter().any(|file| is_archive(&file.path));
        let has_hand_in = received.iter().any(|it| it.content.is_ok() || it.file.ends_with(ENDING));
        if has_hand_in || exam_files::is_marking() || (has_archive && exam_files::is_exam_open()) {
            exam_files::open_hand_ins(received)
        } else {
            open_listed(listed, received).await
        }
    });
}

/// `received` says what is wrong with these files, in case one turns out to be a damaged hand-in.
async fn open_listed(listed: Vec<Listed>, received: Vec<Received>) {
    let is_alone = listed.len() == 1;
    let mut texts = Vec::new();
    for Listed { path, file } in listed {
        let Some(file) = file else { return refuse(&path, exam_files::UNREADABLE) };
        let text = text_of(&file).await;
        if is_hand_in(&path, text.as_deref().unwrap_or_default()) {
            return exam_files::open_hand_ins(received);
        }
        if is_alone && !files::is_for_learning(&path, text.as_deref().unwrap_or_default()) {
            return if exam_files::is_exam_open() {
                refuse(&path, "this is no exercise, homework or zip file")
            } else {
                offer_data(Some(Source::File(file)))
            };
        }
        match text {
            Ok(text) => texts.push((file.name(), text)),
            Err(why) => return refuse(&path, why),
        }
    }
    open(texts);
}

async fn text_of(file: &gloo_file::File) -> Result<String, &'static str> {
    if file.size() > files::MOST_BYTES as u64 {
        return Err("this is too large for a lesson. Drop logs and tables one at a time");
    }
    files::text_of(
        &gloo_file::futures::read_as_bytes(file).await.map_err(|_| "the file could not be read")?,
    )
}

pub fn open_text(text: String) {
    if is_hand_in("", &text) {
        return exam_files::open_hand_ins(vec![Received::new(
            "The pasted text",
            Ok(text.as_bytes()),
        )]);
    }
    if files::is_for_learning("", &text) {
        open(vec![(String::new(), text)])
    } else {
        offer_data(Some(Source::Text(text)))
    }
}

/// Each text has the name of its file, or none.
fn open(texts: Vec<(String, String)>) {
    let name = texts.first().map(|(name, _)| name.clone()).unwrap_or_default();
    match files::recognise(texts) {
        Ok(Opened::Lesson(text)) => leptos::task::spawn_local(open_lesson(text)),
        Ok(Opened::Lectures(lectures)) => commands::add_lectures(use_desk(), lectures),
        Ok(Opened::Exercises(files)) => {
            leptos::task::spawn_local(exam_files::open_exercises(files))
        }
        Ok(Opened::Course(text)) => go_and(&course::fragment_of_own(&text), None),
        Ok(Opened::Progress(text)) => match Progress::read(&text) {
            (_, Some((line, why))) => {
                refuse(&name, &format!("line {line}: {why}. Nothing was changed"))
            }
            (opened, None) => {
                change_progress(|progress| progress.merge(opened));
                go_and(&format!("#/{}", course::SLUG), None);
            }
        },
        Err(why) => refuse(&name, &why),
    }
}

/// A lesson without mistakes plays. One with a mistake, or one that is opened while the author
/// writes, opens in the editor.
async fn open_lesson(mut text: String) {
    // The files of our own lessons name no explainer. They fit the one that is open, if their runs
    // do.
    let here = link::parse(&browser::fragment()).0.slug;
    if let (Err(_), Some(_), Ok(draft)) =
        (lesson::parse(&text, ""), topics::find(&here), lesson::parse(&text, &here))
    {
        text = lesson::write(&draft);
    }
    let is_playable = match own::read(&text, "", &topics::slugs()) {
        Ok(draft) if !browser::exists(".lecture, .writing") => {
            checker::faults_of(&draft.steps).await.is_empty()
        }
        _ => false,
    };
    if is_playable {
        go_and(&link::write(&own::link(&text, 0)), None)
    } else {
        commands::run(Task::Edit(text))
    }
}
