//! The dialog that shares a moment, a lesson or an article.

use crate::export::destinations;
use crate::learning::speaker_notes::{self, link_for_students};
use crate::markup::address;
use crate::web::dom::owned::Tasks;
use crate::web::dom::{browser, frame, site, written};
use crate::web::state::{Dialog, Host, PageState, use_page};
use crate::web::tools::export::ExportPanel;
use crate::web::tools::slide_export::{SlideDownloads, Source};
use leptos::prelude::*;
use teaching::Lesson;

#[component]
pub fn ShareDialog() -> impl IntoView {
    let page = use_page();
    page.update(PageState::pause);
    let own_lesson = page.place().map(|place| place.lesson).filter(|lesson| lesson.own.is_some());
    // If this site is a local file, students do not have it, so a link would lead nowhere.
    let has_link = own_lesson.is_none() || site::has_web_address();
    view! {
        {own_lesson.map(|lesson| view! { <LessonFiles lesson /> })}
        {has_link.then(|| view! { <SharedLink is_own_lesson=own_lesson.is_some() /> })}
        {(!frame::embedded()).then(EditorButton)}
        <ExportPanel theme=browser::theme() />
    }
}

/// The link to copy, with a sentence on what it contains and any warnings.
#[component]
fn SharedLink(is_own_lesson: bool) -> impl IntoView {
    let page = use_page();
    let address = match page.host {
        Host::Window => {
            let link = link_for_students(page.with_untracked(PageState::shared_link));
            browser::address(&link::write(&link))
        }
        Host::Article => site::public_address(&address::article(&written::shown())),
    };
    let alternative = if is_own_lesson {
        "Send the lesson’s file there"
    } else {
        "Send it there in a text file"
    };
    let too_long = destinations::too_long_for(&address)
        .map(|warning| format!("{warning} {alternative} instead."));
    let left_out = page.with_untracked(|state| state.run().data_missing_from_link()).map(|what| {
        format!(
            "Too large for a link: {what}. Whoever opens the link sees that this data is missing."
        )
    });
    let about = if page.host == Host::Article {
        "The link opens the article. The rest is about the figure that you read last."
    } else if is_own_lesson {
        "The link contains the whole lesson, and opens it at its first step."
    } else if left_out.is_some() {
        "The link contains the settings, your actions and this moment."
    } else if !page.with_untracked(|state| state.run().is_playable()) {
        "The link contains the settings and every line of the text. Whoever opens it sees the same."
    } else {
        "The link contains the settings, your actions and this moment. Whoever opens it sees the \
         same run."
    };
    view! {
        <p>{about}</p>
        <LinkToCopy address />
        {too_long.map(|text| view! { <p class="warning">{text}</p> })}
        {why_links_are_private().map(|text| view! { <p class="soft">{text}</p> })}
        {left_out.map(|text| view! { <p class="warning">{text}</p> })}
    }
}

fn why_links_are_private() -> Option<&'static str> {
    if !site::has_web_address() {
        Some("This page is a file, so the link works only for people who have the same file.")
    } else if !site::is_public() {
        Some("This site runs on your computer, so its links and figures work only for you.")
    } else {
        None
    }
}

#[component]
fn LinkToCopy(address: String) -> impl IntoView {
    const REFUSED: &str =
        "The browser did not allow copying. Select the link above and copy it by hand.";

    let tasks = Tasks::new();
    let status = RwSignal::new("");
    let value = address.clone();
    let copy = move |_| {
        let copying = browser::copy(address.clone());
        tasks.spawn(async move { status.set(if copying.await { "Copied." } else { REFUSED }) });
    };
    view! {
        <div class="copy">
            <input
                class="text mono"
                aria-label="Link"
                readonly
                value=value
                on:focus:target=|event| event.target().select()
            />
            <button type="button" class="primary" on:click=copy>"Copy link"</button>
        </div>
        <p role="status" prop:textContent=move || status.get() />
    }
}

#[component]
fn EditorButton() -> impl IntoView {
    let page = use_page();
    let is_figure = link::figure::is_in(&page.link());
    let label = if is_figure { "Edit this figure" } else { "Embed as your own figure" };
    view! {
        <button
            type="button"
            class="to-editor"
            on:click=move |_| page.open_dialog(Dialog::FigureEditor)
        >
            <b>{label}</b>
            <span>"For a blog, a wiki or slides, with your own caption and controls."</span>
        </button>
    }
}

/// The downloads of a teacher's own lesson.
#[component]
fn LessonFiles(lesson: &'static Lesson) -> impl IntoView {
    const FOR_STUDENTS: &str =
        "Students get one HTML file, which plays the slides in any browser, without a network.";
    const WHO_GETS_NOTES: &str = "Your speaker’s notes are left out of that file, the PDF, and \
                                  all links and figures. The PowerPoint file and the address in \
                                  your browser’s bar have them, so keep those for yourself.";

    if frame::embedded() {
        return None;
    }
    let has_notes = speaker_notes::removed_from(lesson.own?.text).is_some();
    Some(view! {
        <p>{FOR_STUDENTS}</p>
        <SlideDownloads source=move || Source::Lesson(lesson) />
        {has_notes.then(|| view! { <p class="soft">{WHO_GETS_NOTES}</p> })}
    })
}
