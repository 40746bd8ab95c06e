//! The pane “Edit” of the editor for embeddable figures. Its sections set the names in the picture,
//! the note in it, the caption, the reader's controls, the readouts, the chart, the picture and the
//! times. Each writes to the editor's draft.

use super::chart::ChartChoice;
use super::controls::Controls;
use super::inputs::{Heading, Row, Switch};
use super::named_run::NamedRun;
use super::options::ContentSwitch;
use super::picture::PictureChoice;
use super::poster::PosterKind;
use super::readouts::Readouts;
use super::state::use_editor;
use super::texts::{NamesField, TextArea};
use super::times::Times;
use crate::export::draft::{CAPTION, Content, Note};
use crate::web::state::arrival::{self, Arrival};
use crate::web::state::use_page;
use explainer::overlay::{self, MOST_NOTE_LETTERS, NOTE_KEY};
use leptos::html;
use leptos::prelude::*;
use teaching::figure::MOST_CAPTION_LETTERS;

#[component]
pub fn EditPane() -> impl IntoView {
    let page = use_page();
    let editor = use_editor();
    let left_out = page.with_untracked(|state| state.run().data_missing_from_link());
    let warning =
        left_out.map(|what| format!("Too large for a link, and so not in the figure: {what}."));
    let has_shop = page.extras().with_untracked(|run| run.has_shop()) == Some(true);
    let run = NamedRun::new(editor);
    view! {
        {warning.map(|text| view! { <p class="warning">{text}</p> })}
        <section hidden=move || editor.content() != Content::Lesson>
            <ContentSwitch />
            <p class="soft">
                "A lesson brings its own words and controls. Choose its steps and size under \
                 “More”."
            </p>
        </section>
        <div class="contents" hidden=move || editor.content() == Content::Lesson>
            {editor.is_continued.then(NewFigure)}
            <OwnNumbers />
            <Names />
            {has_shop.then(ShopOrPlain)}
            <NoteSection />
        </div>
        <div class="contents" hidden=move || editor.content() != Content::Figure>
            <CaptionSection />
            <Controls run />
            <Readouts run />
            <ChartChoice />
            <PictureChoice />
            {editor.is_playable.then(Times)}
            {editor.is_playable.then(PosterKind)}
        </div>
    }
}

/// Leaves the draft that the editor has continued, and opens the editor again.
#[component]
fn NewFigure() -> impl IntoView {
    let editor = use_editor();
    let start = move |_| {
        editor.source.get().leave_draft();
        arrival::open_anew(&link::write(&editor.page.link()), Some(Arrival::FigureEditor));
    };
    view! {
        <p class="soft">
            <button type="button" class="linkish" on:click=start>"Start a new figure"</button>
            <span>". This earlier one stays in My work."</span>
        </p>
    }
}

/// A link to the simulator, where the run's settings are changed. The editor has no fields for
/// them.
#[component]
fn OwnNumbers() -> impl IntoView {
    let page = use_page();
    let editor = use_editor();
    let leave = move |_| {
        if editor.open_lesson().is_none() {
            page.layout.dialog.set(None);
        } else if editor.validate() {
            // The figure's link carries the step's layout and controls to the simulator.
            let fragment = editor.fragment();
            page.layout.dialog.set(None);
            arrival::open_anew(&fragment, None);
        }
    };
    view! {
        <p class="soft">
            <button type="button" class="linkish" on:click=leave>"Set your own numbers"</button>
            <span>" in the simulator, then press Share again. Your draft is kept."</span>
        </p>
    }
}

#[component]
fn Names() -> impl IntoView {
    let groups = use_page().extras().with_untracked(|run| run.name_groups())?;
    if groups.is_empty() {
        return None;
    }
    Some(view! {
        <section>
            <Heading title="Names" remark="with commas, or as web-1..3" />
            {groups.into_iter().map(|group| view! { <NamesField group /> }).collect_view()}
        </section>
    })
}

/// Chooses between the example of a shop and plain, abstract items in the picture.
#[component]
fn ShopOrPlain() -> impl IntoView {
    let choices = &[(false, "Shop"), (true, "Plain")];
    view! {
        <Row title="Things">
            <Switch
                label="Things"
                choices
                field=|draft| &mut draft.is_plain
                class:editor-things=true
            />
        </Row>
    }
}

fn counter(length: usize, most: usize) -> String {
    format!("{length} of {most}")
}

#[component]
fn NoteSection() -> impl IntoView {
    const TITLE: &str = "The note in the picture";

    let editor = use_editor();
    let node_ref = NodeRef::<html::Textarea>::new();
    let is_own = move || editor.draft.get().note == Note::Own;
    let length = move || overlay::note_length(editor.draft.get().text(NOTE_KEY).trim());
    let remark =
        move || if is_own() { counter(length(), MOST_NOTE_LETTERS) } else { String::new() };
    let choices = &[(Note::Ours, "Ours"), (Note::Own, "Own words"), (Note::Hidden, "None")];
    let placeholder = "What should readers notice?\nOf two lines, the first is bold.";
    view! {
        <section>
            <Heading title=TITLE remark />
            <Switch
                label=TITLE
                choices
                field=|draft| &mut draft.note
                on:click=move |_| editor.focus_soon(node_ref)
            />
            <div class="contents" hidden=move || !is_own()>
                <TextArea key=NOTE_KEY id="own-note" label="Your note" placeholder node_ref />
            </div>
        </section>
    }
}

#[component]
fn CaptionSection() -> impl IntoView {
    let editor = use_editor();
    let remark =
        move || counter(editor.draft.get().caption().chars().count(), MOST_CAPTION_LETTERS);
    view! {
        <section>
            <Heading title="Caption" remark />
            <TextArea key=CAPTION label="Caption" placeholder="A sentence below the figure" />
        </section>
    }
}
