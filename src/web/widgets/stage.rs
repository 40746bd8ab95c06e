//! The interactive pictures, and their text for screen readers and translation.
//!
//! A run has a main picture, the "stage", and may have a second one, the "diagram". Each is a
//! canvas, painted by a pane of the page's state. `Side` tells two compared runs apart.

use super::overlays::Overlays;
use super::pointer::PointerOverlay;
use crate::state::own_figure;
use crate::web::dom::observers::on_screen;
use crate::web::dom::remount::Remount;
use crate::web::dom::{browser, frame};
use crate::web::paint::canvas::{Canvas, CanvasRef, Fit};
use crate::web::state::use_page;
use crate::web::state::{Host, PageContext, PaneKind, Side, Tab};
use leptos::prelude::*;
use std::rc::Rc;
use teaching::description::{after_note, split_at_names};

/// The first picture of a run. While two runs are compared, a line above each picture names the
/// run's settings.
#[component]
pub fn Stage(side: Side, fit: Fit) -> impl IntoView {
    let page = use_page();
    let title = Memo::new(move |_| {
        if page.is_comparing() { page.with(|state| state.run_title(side)) } else { String::new() }
    });
    view! {
        <PictureFrame class="stage-side">
            <div class="which-row" hidden=move || !page.is_comparing()>
                <p class="which" prop:textContent=move || title.get() />
                {(!frame::embedded()).then(|| view! { <ChangeButton side /> })}
            </div>
            <Picture side which=PaneKind::Stage fit />
        </PictureFrame>
    }
}

/// Opens the settings of one of two compared runs.
#[component]
fn ChangeButton(side: Side) -> impl IntoView {
    let page = use_page();
    let is_open = move || page.layout.column.get() && page.edited_side() == side;
    view! {
        <button
            type="button"
            aria-pressed=move || is_open().to_string()
            on:click=move |_| change_side(page, side)
        >
            {if side == Side::First { "Change both" } else { "Change run 2" }}
        </button>
    }
}

/// Opens the settings of a compared run, or closes them again.
fn change_side(page: PageContext, side: Side) {
    let layout = page.layout;
    let is_open = layout.column.get() && page.tab() == Tab::Settings && page.edited_side() == side;
    page.update(|state| state.set_side(side));
    page.update(|state| state.show_tab(Tab::Settings));
    layout.column.set(!is_open);
}

/// The second picture of a run (`Explainer::diagram`).
#[component]
pub fn Diagram(side: Side, class: &'static str, fit: Fit) -> impl IntoView {
    view! {
        <PictureFrame class>
            <Picture side which=PaneKind::Diagram fit />
        </PictureFrame>
    }
}

/// The picture that a step asks for, or the stages of two compared runs.
#[component]
pub fn StepPicture(picture: teaching::Picture, fit: Fit) -> impl IntoView {
    let page = use_page();
    if picture == teaching::Picture::Diagram && !page.is_comparing() {
        view! { <Diagram side=Side::First class="stage-side" fit /> }.into_any()
    } else {
        page.sides().map(|side| view! { <Stage side fit /> }).collect_view().into_any()
    }
}

/// The element around a picture, named after its step or its topic. An article and an author's own
/// figure have a named element already.
#[component]
fn PictureFrame(class: &'static str, children: Children) -> impl IntoView {
    let page = use_page();
    if page.host == Host::Article || page.with_untracked(|state| state.lesson.own_figure).is_some()
    {
        return view! { <div class=class>{children()}</div> }.into_any();
    }
    let name = move || {
        let title = page.place().and_then(|place| place.get()).map(|step| step.title);
        let topic_title = page.meta()?.title;
        Some(title.filter(|title| !title.is_empty()).unwrap_or(topic_title).to_string())
    };
    view! { <div class=class role="figure" aria-label=name>{children()}</div> }.into_any()
}

/// The height-to-width ratio of a picture in an embedded figure without a fixed height. The
/// resulting height is clamped to `HEIGHTS`, in pixels.
const HEIGHT_SHARE: f32 = 0.6;
const HEIGHTS: (f32, f32) = (300.0, 560.0);

/// The height of a picture that does not fill a given place.
fn natural_height(page: PageContext, fit: Fit, width: f32) -> f32 {
    if page.with_untracked(|state| state.lesson.own_figure).is_some() {
        return own_figure::picture_height(width);
    }
    let (least, most) = if fit == Fit::Pair && browser::is_narrow() {
        // On a phone, the two pictures of a pair are stacked, so each stays low.
        let (least, _) = HEIGHTS;
        (least, least)
    } else {
        HEIGHTS
    };
    (width * HEIGHT_SHARE).max(least).min(most)
}

/// The canvas of one pane, with the layer that handles the pointer.
#[component]
fn Picture(side: Side, which: PaneKind, fit: Fit) -> impl IntoView {
    let page = use_page();
    let on_resize = Rc::new(move |width: f32, height| {
        let height = if fit == Fit::Place { height } else { natural_height(page, fit, width) };
        page.pane(side, which).resize(width, height);
    });
    let canvas_ref = CanvasRef::new();
    canvas_ref.on_load(move |painter| page.pane(side, which).attach(painter));
    on_cleanup(move || page.pane(side, which).attach(None));
    on_screen(canvas_ref.frame, move |seen| page.pane(side, which).set_on_screen(seen));
    let note = Memo::new(move |_| page.pane(side, which).note().unwrap_or_default());
    let label = Memo::new(move |_| {
        after_note(&note.get(), &description(page, side, which).unwrap_or_default())
    });
    let is_main_picture = side == Side::First && which == PaneKind::Stage;
    let overlays = if is_main_picture { use_context::<Overlays>() } else { None };
    view! {
        <Canvas canvas_ref fit on_resize label=move || label.get()>
            <PointerOverlay side which canvas=canvas_ref.top />
            {overlays.map(|overlays| overlays.picture.run())}
        </Canvas>
        <div class="picture-note">
            <Remount on=note let:note>
                <NoteText note names=page.pane(side, which).names() />
            </Remount>
        </div>
    }
}

/// A picture's note for a `.picture-note`, which is shown only while the browser translates the
/// page.
#[component]
pub fn NoteText(note: String, names: Vec<String>) -> impl IntoView {
    let piece = |(words, name): (&str, &str)| {
        view! {
            {words.to_string()}
            {(!name.is_empty()).then(|| view! { <span translate="no">{name.to_string()}</span> })}
        }
    };
    view! { <p>{split_at_names(&note, &names).into_iter().map(piece).collect_view()}</p> }
}

/// What a screen reader says of a picture after its note.
fn description(page: PageContext, side: Side, which: PaneKind) -> Option<String> {
    let lit = page.highlighted_subject();
    match which {
        PaneKind::Stage => {
            let about = lit.and_then(|lit| {
                page.run_on(side).with(|player| player.describe_subject(lit)).flatten()
            });
            let whole = page.run_on(side).with(|player| player.describe());
            whole.map(|whole| format!("{whole} {}", about.unwrap_or_default()))
        }
        PaneKind::Diagram => {
            let what = page.run().with(|player| player.diagram_description()).unwrap_or_default();
            let things = page.pane(side, which).describe_elements();
            let content = if things.is_empty() { "It is still empty" } else { &things };
            Some(format!("{what} {content}."))
        }
    }
}
