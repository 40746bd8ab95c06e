//! The figure editor's preview: the embedded page itself, at the width of a blog's column, a wide
//! page or a phone.

use super::edited_run::EditedRun;
use super::frames::{Frames, Reports};
use super::poster::PosterPreview;
use super::state::{debounced_signal, use_editor};
use crate::export::figure::USUAL_WIDTH;
use crate::web::dom::browser;
use crate::web::dom::observers::on_resize;
use crate::web::dom::owned::effect;
use crate::web::dom::remount::Remount;
use crate::web::dom::signal::State;
use crate::web::paint::canvas::Fit;
use crate::web::state::Side;
use crate::web::widgets::stage::{Diagram, Stage};
use leptos::html;
use leptos::prelude::*;
use link::frame::{self, Frame};
use sim::decimal;
use teaching::Picture;

const WIDE_WIDTH: u32 = 824;
const PHONE_WIDTH: u32 = 366;
/// The height until the figure has reported its own.
const FIRST_HEIGHT: u32 = 560;
/// A figure that is too high shrinks to no less than this, and then scrolls.
const LEAST_SCALE: f64 = 0.6;
const ONLY_A_TRIAL: &str = "What you try in the preview is not kept. To change the run, close \
                            this editor: your words stay.";

#[component]
pub fn Preview() -> impl IntoView {
    let editor = use_editor();
    let column = State::new(if browser::is_narrow() { PHONE_WIDTH } else { USUAL_WIDTH });
    let width_button = |(width, name): (u32, &'static str)| {
        let is_pressed = move || (column.get() == width).to_string();
        let choose = move |_| _ = column.set(width);
        view! { <button type="button" aria-pressed=is_pressed on:click=choose>{name}</button> }
    };
    let buttons =
        [(WIDE_WIDTH, "Wide"), (USUAL_WIDTH, "Blog"), (PHONE_WIDTH, "Phone")].map(width_button);
    let is_cut_off = State::new(false);
    let about = Memo::new(move |_| {
        if !editor.form().is_live() {
            "Readers there get a picture of this"
        } else if is_cut_off.get() {
            "⚠ This size cuts off its end"
        } else {
            "As your readers will see it"
        }
    });
    view! {
        <div class="editor-widths">
            <span aria-live="polite" prop:textContent=move || about.get() />
            <div class="editor-switch" role="group" aria-label="Width of the preview">
                {buttons.collect_view()}
            </div>
        </div>
        <ScaledFigure column is_cut_off />
    }
}

/// The figure in a column of this width, scaled down to fit the dialog.
#[component]
fn ScaledFigure(column: State<u32>, is_cut_off: State<bool>) -> impl IntoView {
    let editor = use_editor();
    let reports = Reports {
        height: State::new(None),
        is_refused: State::new(false),
        is_cut_off,
        is_tried: State::new(false),
    };
    effect(move || {
        if reports.is_tried.get() {
            editor.status.set(ONLY_A_TRIAL.into());
        }
    });
    let address = debounced_signal(move || {
        editor.page.track_theme();
        editor.address_with(&Frame { theme: Some(editor.theme()), ..editor.frame() })
    });
    let room = NodeRef::<html::Div>::new();
    let room_size = State::new((0, 0));
    on_resize(room, move |width, height| _ = room_size.set((width, height)));
    let size = move || editor.draft.get().options.size;
    // A fixed width is capped at the column's, except in the wide preview.
    let width = move || match size().width {
        Some(fixed) if column.get() == WIDE_WIDTH || fixed < column.get() => fixed,
        _ => column.get(),
    };
    let height = move || size().height.or(reports.height.get()).unwrap_or(FIRST_HEIGHT);
    // The frames follow the address by themselves. A still picture is built anew for each.
    let still_address = Memo::new(move |_| reports.is_refused.get().then(|| address.get()));
    let figure = move |still_address| match still_address {
        Some(_) => view! { <Still /> }.into_any(),
        None => view! { <Frames address reports /> }.into_any(),
    };
    view! {
        <div
            node_ref=room
            class="editor-preview"
            tabindex="0"
            role="group"
            aria-label="Preview"
            style=("--width", move || format!("{}px", width()))
            style=("--height", move || format!("{}px", height()))
            style=("--scale", move || decimal::fixed(scale(room_size.get(), width(), height()), 4))
        >
            <PosterPreview />
            <div class="contents">
                <Remount on=still_address children=figure />
            </div>
        </div>
    }
}

/// The factor, at most 1, by which a figure shrinks to fit the room. Its width always fits, and its
/// height as far as `LEAST_SCALE` allows.
fn scale((room_width, room_height): (i32, i32), width: u32, height: u32) -> f64 {
    let share = |room: i32, length: u32| (f64::from(room) / f64::from(length.max(1))).min(1.0);
    let to_fit_height = share(room_height - 1, height).max(LEAST_SCALE);
    let to_fit_width = share(room_width, width);
    to_fit_height.min(to_fit_width)
}

/// The picture and its caption, for a page that cannot frame itself.
#[component]
fn Still() -> impl IntoView {
    let editor = use_editor();
    let picture = move || match editor.valid.get().figure(&editor.source.get().figure).picture {
        Picture::Stage => view! { <Stage side=Side::First fit=Fit::Width /> }.into_any(),
        Picture::Diagram => {
            view! { <Diagram side=Side::First class="stage-side" fit=Fit::Width /> }.into_any()
        }
    };
    let query = frame::write(&editor.frame());
    let address = format!("{}{query}{}", browser::page_address(), editor.fragment());
    view! {
        <div class="card editor-still">
            <EditedRun>{picture()}</EditedRun>
            <p prop:textContent=editor.valid.get().caption() />
            <p class="soft">
                <span>
                    "Readers also get your controls and readouts, which this preview cannot show. "
                </span>
                <a href=address target="_blank" rel="noopener">"Try the figure in a new tab"</a>
            </p>
        </div>
    }
}
