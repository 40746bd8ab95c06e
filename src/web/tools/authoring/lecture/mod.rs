//! The lecture's page: its slides as thumbnails, and the fields of the selected one beside them.

mod grid;
mod lesson_form;
mod menus;
mod picker;
mod reorder;
mod slide_form;
mod thumbnail;

use super::checker::Checker;
use super::desk::use_desk;
use super::mistakes::Mistakes;
use super::panel::undo_by_key;
use crate::web::dom::owned::{effect, listen};
use crate::web::dom::remount::Remount;
use crate::web::dom::{browser, caret};
use crate::web::state::work::Durability;
use explainer::words::count;
use grid::Grid;
use leptos::prelude::*;
use leptos::{ev, html};
use lesson_form::LessonForm;
use menus::{DownloadMenu, LectureBar, PresentButton};
use slide_form::SlideForm;
use teaching::lesson::own;

#[component]
pub fn LecturePage() -> impl IntoView {
    let desk = use_desk();
    desk.follow_storage();
    provide_context(Checker::start(desk));
    browser::scroll_to(0.0);
    let title = Memo::new(move |_| desk.with(|writing| writing.title().to_string()));
    effect(move || browser::set_title(&format!("{} · Moving Parts", title.get())));
    listen(&window(), ev::keydown, undo_by_key);
    view! {
        <LectureBar />
        <main class="lecture" data-no-draft="">
            <div class="lecture-head">
                <div>
                    <h1
                        class="heard"
                        tabindex="-1"
                        data-landing=""
                        prop:textContent=move || title.get()
                    />
                    <TitleField />
                    <Summary />
                </div>
                <DownloadMenu />
                <PresentButton />
            </div>
            <div class="lecture-problems">
                <Mistakes />
            </div>
            <Grid />
            <SlideForm />
            <div class="lecture-more">
                <WholeLecture />
                <Markdown />
                <p class="soft" prop:textContent=|| Durability::current().explanation() />
            </div>
        </main>
    }
}

#[component]
fn TitleField() -> impl IntoView {
    let desk = use_desk();
    let field = NodeRef::<html::Input>::new();
    effect(move || {
        let title = desk
            .with(|writing| writing.draft().map(|draft| draft.title.clone()).unwrap_or_default());
        // The stored title is trimmed. Writing it back would drop a space that was just typed.
        if let Some(field) = field.get().filter(|field| field.value().trim() != title) {
            caret::set_text(&field, &title);
        }
    });
    view! {
        <input
            class="lecture-title"
            aria-label="The lecture’s title"
            placeholder="Name your lecture"
            autocomplete="off"
            disabled=move || desk.with(|writing| writing.draft().is_err())
            node_ref=field
            on:input=move |event| {
                desk.restructure(|writing| writing.rename(event_target_value(&event)))
            }
        />
    }
}

#[component]
fn Summary() -> impl IntoView {
    let desk = use_desk();
    let summary = move || {
        let slides = desk.with(|writing| writing.steps().len());
        let has_mistake = desk.with(|writing| writing.draft().is_err());
        if slides > 0 {
            format!("{} · {}", count(slides, "slide"), desk.whereabouts())
        } else if has_mistake {
            "The slides are back when the Markdown has no mistake.".into()
        } else {
            "No slides yet. Add them here, or from the menu ⋯ of any topic.".into()
        }
    };
    view! { <p class="lecture-summary" prop:textContent=summary /> }
}

#[component]
fn WholeLecture() -> impl IntoView {
    let desk = use_desk();
    let version = Memo::new(move |_| desk.form_version());
    let form = move |_| {
        desk.with_untracked(|writing| writing.draft().ok().cloned())
            .map(|draft| view! { <LessonForm draft /> })
    };
    view! {
        <details>
            <summary>"Author, opening, recap and language"</summary>
            <div class="writing">
                <Remount on=version children=form />
            </div>
        </details>
    }
}

/// The same lecture as text. It unfolds when it has a mistake.
#[component]
fn Markdown() -> impl IntoView {
    let desk = use_desk();
    let details = NodeRef::<html::Details>::new();
    let area = NodeRef::<html::Textarea>::new();
    effect(move || {
        let Some((details, area)) = details.get().zip(area.get()) else { return };
        desk.with(|writing| {
            // Writing back what the author has just typed would disturb the field's own Undo.
            if area.value() != writing.text() {
                caret::set_text(&area, writing.text());
            }
            if writing.draft().is_err() {
                details.set_open(true);
            }
        });
    });
    let typed = move |event| {
        desk.restructure(|writing| writing.set_text(event_target_value(&event), Some("markdown")))
    };
    let limits = format!(
        "A lecture may have {} slides and {} KB.",
        own::MOST_STEPS,
        own::MOST_BYTES / 1_000
    );
    view! {
        <details class="writing-markdown" node_ref=details>
            <summary>"As Markdown"</summary>
            <textarea
                class="mono"
                aria-label="The lecture as Markdown"
                rows="16"
                spellcheck="false"
                node_ref=area
                on:input=typed
            />
            <p class="soft">{limits}</p>
        </details>
    }
}
