//! The section of the figure editor with the times at which a figure starts, ends and opens.

use super::inputs::{Row, Switch};
use super::state::{Editor, use_editor};
use crate::export::draft::Draft;
use leptos::prelude::*;
use sim::{Micros, time};
use teaching::figure::Opens;

/// A slider has this many positions for each second of watching.
const POSITIONS_PER_SECOND: u64 = 10;

#[component]
pub fn Times() -> impl IntoView {
    let editor = use_editor();
    let choices = &[(Opens::Moment, "This moment"), (Opens::Start, "The start")];
    let start = move || editor.draft.get().start(&editor.source.get().figure);
    let end = editor.page.with_untracked(|state| state.runs.end());
    // The start stays before the moment, or there would be nothing to play.
    let latest_start = move || match editor.draft.get() {
        Draft { opens: Opens::Moment, moment: moment @ 1.., .. } => {
            moment.saturating_sub(tick(editor))
        }
        _ => end,
    };
    view! {
        <section>
            <Row title="Opens at">
                <Switch label="Opens at" choices field=|draft| &mut draft.opens />
            </Row>
            <TimeSlider
                name="Start"
                value=start
                latest=latest_start
                set=|draft, at| draft.plays_from = Some(at)
            />
            <TimeSlider
                name="Moment"
                value=move || editor.draft.get().moment
                latest=move || end
                set=|draft, at| draft.moment = at
                attr:hidden=move || editor.draft.get().opens == Opens::Start
            />
            <SettledNote />
        </section>
    }
}

/// The simulated time between two positions of a slider.
fn tick(editor: Editor) -> Micros {
    (editor.page.pace() / POSITIONS_PER_SECOND).max(1)
}

#[component]
fn TimeSlider(
    name: &'static str,
    value: impl Fn() -> Micros + Copy + Send + 'static,
    latest: impl Fn() -> Micros + Copy + Send + 'static,
    set: fn(&mut Draft, Micros),
) -> impl IntoView {
    let editor = use_editor();
    let tick = tick(editor);
    let label = move || time::label(value(), editor.page.pace());
    let slide = move |event| {
        let position = event_target_value(&event).parse::<u64>().unwrap_or(0);
        editor.edit(&|draft| set(draft, (position * tick).min(latest())));
    };
    view! {
        <label class="editor-row editor-moment">
            <span class="soft">{name}</span>
            <input
                type="range"
                aria-label=name
                max=move || latest().div_ceil(tick).to_string()
                aria-valuetext=label
                style=("--done", move || format!("{}%", 100 * value() / latest().max(1)))
                prop:value=move || (value() / tick).to_string()
                on:input=slide
            />
            <span aria-hidden="true" prop:textContent=label />
        </label>
    }
}

/// If the user's last action has had no effect yet, the editor proposes a later moment than the one
/// on the page. This note says so, and has a button that goes back.
#[component]
fn SettledNote() -> impl IntoView {
    let editor = use_editor();
    let source = editor.source.get_untracked();
    let settled = source.settled?;
    let on_page = source.run.at?;
    let is_hidden =
        move || editor.draft.get().moment != settled || editor.draft.get().opens == Opens::Start;
    let go_back = move |_| {
        editor.edit(&|draft| draft.moment = on_page);
        editor.focus_soon(editor.first_tab);
    };
    Some(view! {
        <div class="editor-settled" hidden=is_hidden>
            <p class="soft">"Moved on until your last action has had its effect."</p>
            <button type="button" on:click=go_back>
                {format!("Back to {}", time::label(on_page, editor.page.pace()))}
            </button>
        </div>
    })
}
