//! The pane “More” of the editor for embeddable figures: what to embed (one figure, the simulator
//! or a whole lesson), which parts of the interface to show with it, and its size, theme and
//! playback.

use super::inputs::{Row, Switch};
use super::state::{Editor, Pane, use_editor};
use crate::export::draft::{Content, Draft, Size};
use crate::web::dom::signal::State;
use crate::web::tools::drop_down::{DropDown, options_of};
use draw::theme::Theme;
use leptos::prelude::*;
use link::frame::{CONTROLS, Show};

// Both leave room for a heading. By default, a slide is 960 × 700 in reveal.js, and 980 × 552 in
// Slidev.
const REVEAL: Size = Size { width: None, height: Some(560) };
const SLIDEV: Size = Size { width: None, height: Some(420) };
const SIZES: [(Size, &str); 6] = [
    (Size { width: None, height: None }, "full width"),
    (Size { width: Some(720), height: Some(480) }, "720 × 480"),
    (Size { width: Some(960), height: Some(600) }, "960 × 600"),
    (REVEAL, "on a slide of reveal.js"),
    (SLIDEV, "on a slide of Slidev"),
    (Size { width: Some(360), height: Some(640) }, "360 × 640 (a phone)"),
];

#[component]
pub fn MorePane() -> impl IntoView {
    let editor = use_editor();
    let about = Memo::new(move |_| match editor.content() {
        Content::Figure => "One picture, with your caption and controls.",
        Content::Simulator => "This run, with the rows and panels that you choose.",
        Content::Lesson => "The lesson step by step, with its words and questions.",
    });
    let themes = &[(None, "Reader’s"), (Some(Theme::Light), "Light"), (Some(Theme::Dark), "Dark")];
    let reopen = move |_| {
        editor.pane.set(Pane::Code);
        editor.focus_soon(editor.earlier_figure);
    };
    view! {
        <section>
            <h3>"What to embed"</h3>
            <ContentSwitch />
            <p class="soft" prop:textContent=move || about.get() />
            {editor.open_lesson().map(|lesson| view! { <StepRange count=lesson.highest_name().0 /> })}
        </section>
        <PartButtons />
        <section>
            <Row title="Size">
                <SizeList />
            </Row>
            <Row title="Theme">
                <Switch label="Theme" choices=themes field=|draft| &mut draft.options.frame.theme />
            </Row>
            {editor.is_playable.then(PlaybackSwitches)}
        </section>
        <div class="row">
            <button type="button" on:click=reopen>"Edit an earlier figure"</button>
            <ResetButton />
        </div>
    }
}

#[component]
pub fn ContentSwitch() -> impl IntoView {
    const FIGURE: (Content, &str) = (Content::Figure, "Figure");
    const SIMULATOR: (Content, &str) = (Content::Simulator, "Simulator");
    const LESSON: (Content, &str) = (Content::Lesson, "Whole lesson");

    let has_lesson = use_editor().open_lesson().is_some();
    let choices: &[_] =
        if has_lesson { &[FIGURE, SIMULATOR, LESSON] } else { &[FIGURE, SIMULATOR] };
    view! { <Switch label="What to embed" choices field=|draft| &mut draft.options.content /> }
}

#[component]
fn PlaybackSwitches() -> impl IntoView {
    let choices = &[(false, "Off"), (true, "On")];
    view! {
        <Row title="Autoplay">
            <Switch label="Autoplay" choices field=|draft| &mut draft.options.frame.autoplay />
        </Row>
        <Row title="Loop">
            <Switch label="Loop" choices field=|draft| &mut draft.options.frame.again />
        </Row>
    }
}

/// Starts over. Until the next edit, the same button brings the discarded draft back.
#[component]
fn ResetButton() -> impl IntoView {
    let editor = use_editor();
    let discarded = State::new(None::<Draft>);
    let fresh = move || editor.source.get().fresh_draft();
    let restorable = move || {
        let discarded = discarded.get()?;
        let is_unedited = editor.draft.get() == fresh();
        is_unedited.then_some(discarded)
    };
    let press = move |_| {
        if let Some(restored) = restorable() {
            discarded.set(None);
            editor.edit(&|draft| *draft = restored.clone());
        } else {
            discarded.set(Some(editor.draft.get()));
            editor.edit(&|draft| *draft = fresh());
        }
    };
    let label = Memo::new(move |_| if restorable().is_some() { "Undo" } else { "Start over" });
    view! { <button type="button" prop:textContent=move || label.get() on:click=press /> }
}

/// The parts of the interface that the default, `Show::USUAL`, shows for the chosen content.
fn usual_parts(editor: Editor) -> Show {
    Show::USUAL
        .with(Show::LESSON, editor.content() == Content::Lesson)
        .with(Show::TEXT, editor.has_sliders && editor.content() != Content::Figure)
        .with(Show::CAPTION, !editor.has_note)
}

pub fn shown_parts(editor: Editor) -> Show {
    let show = editor.frame().show;
    if show == Show::USUAL { usual_parts(editor) } else { show }
}

#[component]
fn SizeList() -> impl IntoView {
    let editor = use_editor();
    let chosen = move || editor.draft.get().options.size;
    let mut options = options_of(&SIZES);
    if !SIZES.iter().any(|(listed, _)| *listed == chosen()) {
        options.push((chosen(), "as in the pasted code".into()));
    }
    let on_choose = move |size: Size| {
        let is_slide = |size| size == REVEAL || size == SLIDEV;
        // Nobody scrolls a slide, so a figure on one has no long texts.
        let on_slide = Show::PLAY.with(Show::SCRUB, true).with(Show::CAPTION, !editor.has_note);
        editor.edit(&|draft| {
            if is_slide(size) != is_slide(draft.options.size) {
                draft.options.frame.show = if is_slide(size) { on_slide } else { Show::USUAL };
            }
            draft.options.size = size;
        });
    };
    view! { <DropDown label="Size of the figure" options chosen on_choose /> }
}

/// The first and the last step of an embedded lesson that has `count` steps.
#[component]
fn StepRange(count: usize) -> impl IntoView {
    let editor = use_editor();
    let whole_lesson = (1, count);
    let steps = move || editor.draft.get().options.frame.steps.unwrap_or(whole_lesson);
    let first = move || steps().0;
    let last = move || steps().1;

    let set = move |steps| {
        let range = if steps == whole_lesson { None } else { Some(steps) };
        editor.edit(&|draft| draft.options.frame.steps = range)
    };
    // Moving one end past the other takes that along.
    let set_first = move |new_first| set((new_first, last().max(new_first)));
    let set_last = move |new_last| set((first().min(new_last), new_last));
    let numbers = move || (1..=count).map(|step| (step, step.to_string())).collect::<Vec<_>>();
    view! {
        <Row title="Steps" attr:hidden=move || editor.content() != Content::Lesson>
            <div class="row">
                <DropDown label="First step" options=numbers() chosen=first on_choose=set_first />
                <span>"to"</span>
                <DropDown label="Last step" options=numbers() chosen=last on_choose=set_last />
            </div>
        </Row>
    }
}

#[component]
fn PartButtons() -> impl IntoView {
    let editor = use_editor();
    view! {
        <section hidden=move || editor.content() == Content::Figure>
            <h3>"Parts besides the picture"</h3>
            <div class="editor-parts">
                {CONTROLS.iter().map(|&(_, part, name)| view! {
                    <PartButton part name />
                }).collect_view()}
            </div>
        </section>
    }
}

/// Shows or hides one part of the interface. There is no button for a part that the run lacks.
#[component]
fn PartButton(part: Show, name: &'static str) -> impl IntoView {
    let editor = use_editor();
    let exists = move || match part {
        Show::TEXT => editor.page.with_untracked(|state| !state.run().text_label().is_empty()),
        Show::LESSON => editor.content() == Content::Lesson,
        part if Show::TRANSPORT.any(part) => editor.is_playable,
        _ => true,
    };
    let is_shown = move || shown_parts(editor).any(part);
    let toggle = move |_| {
        let parts = shown_parts(editor).with(part, !is_shown());
        let show = if parts == usual_parts(editor) { Show::USUAL } else { parts };
        editor.edit(&|draft| draft.options.frame.show = show);
    };
    view! {
        <button
            type="button"
            aria-pressed=move || is_shown().to_string()
            hidden=move || !exists()
            on:click=toggle
        >
            {name}
        </button>
    }
}
