//! The lecture editor's warnings: the list of mistakes in a lecture, and the notice that the
//! browser cannot store it.

use super::checker::Checker;
use super::desk::use_desk;
use crate::learning::writing::backup;
use crate::web::dom::remount::Remount;
use crate::web::dom::{browser, notice};
use explainer::lesson::draft::LineError;
use explainer::words::count;
use leptos::prelude::*;

/// Shown while any lecture has changes that the browser has not stored.
#[component]
pub fn StorageWarning() -> impl IntoView {
    let desk = use_desk();
    let unsaved = Memo::new(move |_| desk.with_library(|library| library.count_not_lasting()));
    let warning = move || {
        format!(
            "The browser’s storage is full or switched off, so your changes to {} end with this \
             tab. Download your lectures, then delete some to make room.",
            count(unsaved.get(), "lecture")
        )
    };
    view! {
        <div class="warning storage-warning" role="status" hidden=move || unsaved.get() == 0>
            <p prop:textContent=warning />
            <SaveAllButton />
        </div>
    }
}

#[component]
pub fn SaveAllButton() -> impl IntoView {
    let desk = use_desk();
    let save = move |_| {
        let lectures = untrack(|| desk.with_library(|library| library.all()));
        let lectures: Vec<_> = lectures.into_iter().map(|(_, lecture)| lecture).collect();
        let outcome = if lectures.is_empty() {
            "There is no lecture to download yet.".into()
        } else if browser::save(backup::FILE_NAME, "text/plain", &backup::write(&lectures)) {
            format!(
                "Saved {} as {}. Drop it on this site in any browser.",
                count(lectures.len(), "lecture"),
                backup::FILE_NAME
            )
        } else {
            "The browser did not allow the download.".into()
        };
        if untrack(|| desk.listing_status()).is_some() {
            desk.set_listing(Some(outcome))
        } else {
            notice::announce(&outcome)
        }
    };
    view! { <button type="button" on:click=save>"Download all lectures"</button> }
}

/// The mistakes of the whole lecture. Each line leads to its slide.
#[component]
pub fn Mistakes() -> impl IntoView {
    let desk = use_desk();
    let checker = expect_context::<Checker>();
    // An empty lecture lists no mistakes, since its page already says how to add slides.
    let is_begun =
        move || desk.with(|writing| writing.draft().is_err() || !writing.steps().is_empty());
    let faults = Memo::new(move |_| if is_begun() { checker.faults() } else { Vec::new() });
    let item = move |(line, why): LineError| {
        let Some(index) = desk.with_untracked(|writing| writing.step_at_line(line)) else {
            return view! { <li><b>{format!("Line {line}")}</b> {format!(": {why}.")}</li> }
                .into_any();
        };
        let select = move |_| {
            desk.select(index);
            browser::after_ms(0, || browser::focus(".slide-form input"));
        };
        view! {
            <li>
                <button type="button" class="linkish" on:click=select>
                    {format!("Slide {}, line {line}", index + 1)}
                </button>
                {format!(": {why}.")}
            </li>
        }
        .into_any()
    };
    view! {
        <ul class="bare to-do" aria-label="Still to do">
            <Remount on=faults let:faults>{faults.into_iter().map(item).collect_view()}</Remount>
        </ul>
    }
}

/// The mistakes of the selected slide only.
#[component]
pub fn MistakesOfSlide() -> impl IntoView {
    let desk = use_desk();
    let checker = expect_context::<Checker>();
    let is_selected =
        move |line| desk.with(|writing| writing.step_at_line(line) == Some(writing.selected));
    let faults = Memo::new(move |_| {
        checker.faults().into_iter().filter(|(line, _)| is_selected(*line)).collect::<Vec<_>>()
    });
    let item = |(_, why): LineError| view! { <li>{explainer::words::capitalised(&why)} "."</li> };
    view! {
        <ul class="bare to-do" aria-label="Still to do">
            <Remount on=faults let:faults>{faults.into_iter().map(item).collect_view()}</Remount>
        </ul>
    }
}
