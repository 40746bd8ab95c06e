//! The lists of mistakes in a lecture.

use super::checker::Checker;
use super::desk::use_desk;
use crate::web::dom::browser;
use crate::web::dom::remount::Remount;
use leptos::prelude::*;
use teaching::lesson::draft::LineError;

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
