//! Opens the lessons, courses, saved work, exercises and hand-ins that a reader has dropped, picked
//! or pasted.
//!
//! The kind of a file is recognised from its name and content. Hand-ins, which hold a student's
//! answers to a homework, go to `exam_files`. Anything unknown is offered to the topics as data.

use super::folders::{self, Listed, Picked};
use super::{Task, checker, commands, exam_files};
use crate::exam::archive::is_archive;
use crate::exam::hand_in::{ENDING, is_hand_in};
use crate::exam::received::{MOST_FILES, Received};
use crate::learning::course;
use crate::learning::files::{self, Opened};
use crate::web::dom::browser;
use crate::web::dom::notice::{announce, confirm};
use crate::web::loading::topics;
use crate::web::state::arrival::open_anew;
use crate::web::state::work::{add_file, ask_to_persist};
use crate::web::tools::data::{Source, offer_data};
use crate::work::{self, Id, Item};
use teaching::lesson::{self, own};

/// Tells the user why a file cannot be opened. An empty `name` means pasted text.
pub fn refuse(name: &str, why: &str) {
    let name = if name.is_empty() { "The pasted text".into() } else { link::shorten(name) };
    announce(&format!("{name}: {why}."));
}

pub fn open_files(picked: Vec<Picked>) {
    leptos::task::spawn_local(async move {
        let too_many = || announce(&format!("Open at most {MOST_FILES} files or folders at once."));
        let Some(listed) = folders::list(picked).await else { return too_many() };
        if listed.is_empty() {
            return announce("This folder has no files.");
        }
        // Every file is first tried as a hand-in.
        let mut received = Vec::new();
        for file in &listed {
            received.extend(exam_files::receive(file).await);
            if received.len() > MOST_FILES {
                return too_many();
            }
        }
        let has_archive = listed.iter().any(|file| is_archive(&file.path));
        let has_hand_in =
            received.iter().any(|upload| upload.content.is_ok() || upload.file.ends_with(ENDING));
        if has_hand_in || exam_files::is_marking() || (has_archive && exam_files::is_exam_open()) {
            exam_files::open_hand_ins(received)
        } else {
            open_listed(listed, received).await
        }
    });
}

/// Opens files that are no valid hand-ins.
///
/// `received` says what is wrong with these files, in case one turns out to be a damaged hand-in.
async fn open_listed(listed: Vec<Listed>, received: Vec<Received>) {
    let is_alone = listed.len() == 1;
    let mut texts = Vec::new();
    for Listed { path, file } in listed {
        let Some(file) = file else { return refuse(&path, exam_files::UNREADABLE) };
        let text = text_of(&file).await;
        let content = text.as_deref().unwrap_or_default();
        if is_hand_in(&path, content) {
            return exam_files::open_hand_ins(received);
        }
        if is_alone && !files::is_for_learning(&path, content) {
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
    let bytes = gloo_file::futures::read_as_bytes(file).await;
    parsers::encoding::document_text(&bytes.map_err(|_| "the file could not be read")?)
}

pub fn open_text(text: String) {
    if is_hand_in("", &text) {
        let hand_in = Received::new("The pasted text", Ok(text.as_bytes()));
        return exam_files::open_hand_ins(vec![hand_in]);
    }
    if files::is_for_learning("", &text) {
        open(vec![(String::new(), text)])
    } else {
        offer_data(Some(Source::Text(text)))
    }
}

/// Opens `(file name, text)` pairs. The name of a pasted text is empty.
fn open(texts: Vec<(String, String)>) {
    let name = texts.first().map(|(name, _)| name.clone()).unwrap_or_default();
    match files::recognise(texts) {
        Ok(Opened::Lesson(text)) => leptos::task::spawn_local(open_lesson(text)),
        Ok(Opened::Work(items)) => leptos::task::spawn_local(add_work(items)),
        Ok(Opened::Exercises(files)) => {
            leptos::task::spawn_local(exam_files::open_exercises(files))
        }
        Ok(Opened::Course(text)) => open_anew(&course::fragment_of_own(&text), None),
        Err(why) => refuse(&name, &why),
    }
}

/// Merges saved work into the store, and shows the page that lists it.
async fn add_work(items: Vec<Item>) {
    let is_only_progress = matches!(&items[..], [item] if item.id == Id::PROGRESS);
    let page = if is_only_progress { course::SLUG } else { work::SLUG };
    let message = add_file(items).await;
    ask_to_persist();
    open_anew(&format!("#/{page}"), None);
    confirm(&message);
}

/// A lesson without mistakes plays. One with a mistake, or one that is opened while the author
/// writes, opens in the editor.
async fn open_lesson(mut text: String) {
    // The files of built-in lessons name no topic. If a text only parses with the open topic as its
    // default, it is rewritten to name that topic.
    let open_topic = link::parse(&browser::fragment()).0.slug;
    if lesson::parse(&text, "").is_err()
        && topics::find(&open_topic).is_some()
        && let Ok(draft) = lesson::parse(&text, &open_topic)
    {
        text = lesson::write(&draft);
    }

    let is_editor_open = browser::exists(".lecture, .writing");
    let is_playable = match own::read(&text, "", &topics::slugs()) {
        Ok(draft) => !is_editor_open && checker::faults_of(&draft.steps).await.is_empty(),
        Err(_) => false,
    };
    if is_playable {
        open_anew(&link::write(&own::link(&text, 0)), None)
    } else {
        commands::run(Task::Edit(text))
    }
}
