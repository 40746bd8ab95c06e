//! Opens the lessons, courses, progress, exercises and hand-ins that a reader has dropped, picked or pasted.

use super::{Task, checker, exam_files};
use crate::exam::hand_in::is_hand_in;
use crate::exam::marking::{MOST_FILES, Received};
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
use leptos::task::spawn_local;

pub fn refuse(name: &str, why: &str) {
    let name = if name.is_empty() { "The pasted text".into() } else { link::shorten(name) };
    announce(&format!("{name}: {why}."));
}

/// A file with its text, or the reason why it has none.
type Read = (gloo_file::File, Result<String, &'static str>);

pub fn open_files(list: Vec<web_sys::File>) {
    if list.len() > MOST_FILES {
        return announce(&format!("These are {} files. Open at most {MOST_FILES} at once.", list.len()));
    }
    spawn_local(async move {
        let mut all = Vec::new();
        for file in list.into_iter().map(gloo_file::File::from) {
            let text = text_of(&file).await;
            all.push((file, text));
        }
        let is_handed_in = |(file, text): &Read| is_hand_in(&file.name(), text.as_deref().unwrap_or_default());
        let received = |(file, text): &Read| Received::new(&file.name(), text.as_deref().ok());
        match exam_files::is_marking() || all.iter().any(is_handed_in) {
            true => exam_files::open_hand_ins(all.iter().map(received).collect()),
            false => open_read(all),
        }
    });
}

fn open_read(all: Vec<Read>) {
    let (mut texts, is_alone) = (Vec::new(), all.len() == 1);
    for (file, text) in all {
        if is_alone && !files::is_for_learning(&file.name(), text.as_deref().unwrap_or_default()) {
            return match exam_files::is_exam_open() {
                true => refuse(&file.name(), "this is no exercise or homework. If it is an archive, unpack it first"),
                false => offer_data(Some(Source::File(file))),
            };
        }
        match text {
            Ok(text) => texts.push((file.name(), text)),
            Err(why) => return refuse(&file.name(), why),
        }
    }
    open(texts);
}

async fn text_of(file: &gloo_file::File) -> Result<String, &'static str> {
    if file.size() > files::MOST_BYTES as u64 {
        return Err("this is too large for a lesson. Drop logs and tables one at a time");
    }
    files::text_of(&gloo_file::futures::read_as_bytes(file).await.map_err(|_| "the file could not be read")?)
}

pub fn open_text(text: String) {
    if is_hand_in("", &text) {
        return exam_files::open_hand_ins(vec![Received::new("The pasted text", Some(&text))]);
    }
    match files::is_for_learning("", &text) {
        true => open(vec![(String::new(), text)]),
        false => offer_data(Some(Source::Text(text))),
    }
}

/// Each text has the name of its file, or none.
fn open(texts: Vec<(String, String)>) {
    let name = texts.first().map(|(name, _)| name.clone()).unwrap_or_default();
    match files::recognise(texts) {
        Ok(Opened::Lesson(text)) => spawn_local(open_lesson(text)),
        Ok(Opened::Exercises(files)) => spawn_local(exam_files::open_exercises(files)),
        Ok(Opened::Course(text)) => go_and(&course::fragment_of_own(&text), None),
        Ok(Opened::Progress(text)) => match Progress::read(&text) {
            (_, Some((line, why))) => refuse(&name, &format!("line {line}: {why}. Nothing was changed")),
            (opened, None) => {
                change_progress(|progress| progress.merge(opened));
                go_and(&["#/", course::SLUG].concat(), None);
            }
        },
        Err(why) => refuse(&name, &why),
    }
}

/// A lesson without mistakes plays. One with a mistake, or one that is opened while the author writes, becomes the draft.
async fn open_lesson(mut text: String) {
    // The files of our own lessons name no explainer. They fit the one that is open, if their runs do.
    let here = link::parse(&browser::fragment()).0.slug;
    if let (Err(_), Some(_), Ok(draft)) = (lesson::parse(&text, ""), topics::find(&here), lesson::parse(&text, &here)) {
        text = lesson::write(&draft);
    }
    let is_playable = match own::read(&text, "", &topics::slugs()) {
        Ok(draft) if !browser::exists(".writing") => checker::faults_of(&draft.steps).await.is_empty(),
        _ => false,
    };
    match is_playable {
        true => go_and(&link::write(&own::link(&text, 0)), None),
        false => super::run(Task::Edit(text)),
    }
}
