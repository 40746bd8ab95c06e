//! What can be done with the whole lecture: present, download and share it.

use super::super::checker::Checker;
use super::super::commands::{self, fragment_of};
use super::super::desk::{Desk, use_desk};
use super::super::dropping::save_markdown;
use crate::learning::speaker_notes::{self, link_for_students};
use crate::learning::writing::Writing;
use crate::markup::top_bar::{CHEVRON, MyWork, Slots, to_my_work, to_practice};
use crate::web::dom::{browser, notice};
use crate::web::state::arrival::open_anew;
use crate::web::tools::slide_export::{SlideDownloads, Source};
use crate::web::widgets::icon::Icon;
use crate::web::widgets::top_bar::{MoreMenu, SearchMenu, TopBar, close_when_done};
use leptos::html::Details;
use leptos::prelude::*;

#[component]
pub fn LectureBar() -> impl IntoView {
    let slots = Slots {
        place: to_my_work().class("to-my-work"),
        links: to_practice().class("hide"),
        my_work: MyWork::InPlace,
        ..Slots::default()
    };
    view! {
        <TopBar slots>
            <OpenButton label="Share" open=commands::share />
            <SearchMenu />
            <MoreMenu><MoreEntries /></MoreMenu>
        </TopBar>
    }
}

#[component]
fn MoreEntries() -> impl IntoView {
    let desk = use_desk();
    let disabled_unless = |can: fn(&Writing) -> bool| move || (!desk.with(can)).then_some("true");
    let undo = move |_| desk.restructure(Writing::undo);
    let redo = move |_| desk.restructure(Writing::redo);
    view! {
        <button type="button" aria-disabled=disabled_unless(Writing::can_undo) on:click=undo>
            "Undo"
        </button>
        <button type="button" aria-disabled=disabled_unless(Writing::can_redo) on:click=redo>
            "Redo"
        </button>
        <OpenButton label="Step by step, as a student" open=|fragment| open_anew(fragment, None) />
    }
}

#[component]
pub fn PresentButton() -> impl IntoView {
    view! { <OpenButton label="Present" class="primary" open=commands::present /> }
}

#[component]
pub fn DownloadMenu() -> impl IntoView {
    let desk = use_desk();
    let source = move || Source::Markdown(desk.with_untracked(|writing| writing.text().into()));
    let save = move |_| {
        if desk.with_untracked(|writing| save_markdown(writing.title(), writing.text())) {
            desk.note_download();
        }
    };
    let without_notes = move || desk.with(|writing| speaker_notes::removed_from(writing.text()));
    let save_without_notes = move |_| {
        let title = desk.with_untracked(|writing| format!("Without notes: {}", writing.title()));
        save_markdown(&title, &untrack(without_notes).unwrap_or_default());
    };
    let print = |fragment: &str| {
        let (link, _complaints) = link::parse(fragment);
        browser::open_in_new_tab("handout", &link::write(&link_for_students(link)))
    };
    let menu = NodeRef::<Details>::new();
    close_when_done(menu);
    view! {
        <details
            class="menu download-menu"
            hidden=move || desk.with(Writing::is_empty)
            node_ref=menu
        >
            <summary>"Download" <Icon path=CHEVRON /></summary>
            <div class="menu-list">
                <div data-keeps-menu="">
                    <SlideDownloads source />
                </div>
                <OpenButton label="Handout, to print" open=print />
                <button type="button" on:click=save>"The lecture’s file (Markdown)"</button>
                <button
                    type="button"
                    hidden=move || without_notes().is_none()
                    on:click=save_without_notes
                >
                    "The Markdown without my notes"
                </button>
            </div>
        </details>
    }
}

/// A button that passes the lecture's URL fragment to `open`. If the lecture cannot be shown yet,
/// it moves the focus to what has to be mended instead.
#[component]
pub fn OpenButton(
    label: &'static str,
    open: fn(&str),
    #[prop(optional)] class: Option<&'static str>,
    /// The slide at which the lecture opens, counted from 0.
    #[prop(optional)]
    slide: usize,
) -> impl IntoView {
    let desk = use_desk();
    let checker = expect_context::<Checker>();
    let click = move |_| {
        if untrack(|| checker.can_be_shown()) {
            notice::dismiss();
            open(&desk.with_untracked(|writing| fragment_of(writing.text(), slide)));
        } else {
            focus_first_problem(desk);
        }
    };
    let disabled = move || (!checker.can_be_shown()).then_some("true");
    view! {
        <button type="button" class=class aria-disabled=disabled on:click=click>{label}</button>
    }
}

fn focus_first_problem(desk: Desk) {
    let has_no_slides =
        desk.with_untracked(|writing| writing.draft().is_ok_and(|draft| draft.steps.is_empty()));
    if has_no_slides {
        browser::focus(".add-slides button");
    } else if browser::exists(".to-do button") {
        browser::focus(".to-do button");
    } else {
        browser::focus(".lecture-title:enabled, .writing-markdown textarea");
    }
}
