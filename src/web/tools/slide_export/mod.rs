//! The buttons that save a lesson's slides as a live page, a PDF or a PowerPoint file. The code
//! behind them loads on first use.

mod job;
mod painting;
mod students;

use crate::web::dom::owned::{Tasks, Timer, listen};
use crate::web::dom::signal::State;
use crate::web::dom::{bind, browser, hosting};
use leptos::prelude::*;
use leptos::{ev, html};
use sim::decimal;
use std::pin::Pin;
use teaching::Lesson;
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// The class of the element that holds the pages for printing as PDF.
const PRINTED_SLIDES: &str = "printed-slides";
const FOR_STUDENTS: &str = "One HTML file that plays the slides offline, without your notes";

pub enum Source {
    Lesson(&'static Lesson),
    Markdown(String),
}

#[derive(Clone, Copy)]
enum Format {
    ForStudents,
    Pdf,
    PowerPoint,
}

/// What the buttons show of an export.
#[derive(Clone, Copy)]
struct Progress {
    /// From 0 to 1, while an export runs.
    done: State<Option<f64>>,
    /// The number of the export that may go on. Incrementing it cancels a running export.
    current: State<u32>,
    message: State<String>,
}

impl Progress {
    fn end(self, message: &str) {
        browser::move_focus(".slide-downloads [data-cancel]", ".slide-downloads button");
        self.current.set(self.current.get_untracked() + 1);
        self.done.set(None);
        self.message.set(message.into());
    }
}

type Export = fn(Source, Format, Progress) -> Pin<Box<dyn Future<Output = ()>>>;

#[wasm_split(slide_export, fallible)]
fn slide_export_module() -> Result<Export, SplitLoaderError> {
    Ok(|source, format, progress| Box::pin(job::run(source, format, progress)))
}

/// A button for each format, and a progress bar. Removing this component cancels a running export.
#[component]
pub fn SlideDownloads(source: impl Fn() -> Source + 'static) -> impl IntoView {
    let progress = Progress {
        done: State::new(None),
        current: State::new(0),
        message: State::new(String::new()),
    };
    let tasks = Tasks::new();
    let timer = Timer::new();
    let root = NodeRef::<html::Div>::new();
    let source = StoredValue::new_local(source);
    let start = move |format| {
        if progress.done.get_untracked().is_some() {
            return;
        }
        let Some(source) = source.try_with_value(|source| source()) else { return };
        let number = progress.current.get_untracked();
        progress.done.set(Some(0.0));
        progress.message.set("Preparing the slides…".into());
        // The progress appears below the buttons, which may be at the lower edge of a dialog.
        timer.start(0, move || {
            if let Some(root) = root.get_untracked() {
                browser::scroll_to_show(&root);
            }
        });
        tasks.spawn(async move {
            match slide_export_module().await {
                Ok(export) if progress.current.get_untracked() == number => {
                    export(source, format, progress).await
                }
                // The user has cancelled while the code was loading.
                Ok(_) => {}
                Err(_) => progress.end(hosting::recover().await),
            }
        });
    };
    // The printed pages are removed at the user's next input. `afterprint` would be too early: on a
    // phone, it can come before the browser has read the pages.
    listen(&window(), ev::pointerdown, |_| remove_printed_slides());
    listen(&window(), ev::keydown, |_| remove_printed_slides());
    on_cleanup(remove_printed_slides);
    let is_running = move || progress.done.get().is_some();
    let busy = move || is_running().then_some("true");
    view! {
        <div class="slide-downloads" lang="en" node_ref=root>
            <div class="row">
                <button
                    type="button"
                    title=FOR_STUDENTS
                    aria-disabled=busy
                    on:click=move |_| start(Format::ForStudents)
                >
                    "Download for students"
                </button>
                <button type="button" aria-disabled=busy on:click=move |_| start(Format::Pdf)>
                    "Slides as PDF"
                </button>
                <button
                    type="button"
                    aria-disabled=busy
                    on:click=move |_| start(Format::PowerPoint)
                >
                    "Slides for PowerPoint"
                </button>
            </div>
            <div class="row" hidden=move || !is_running()>
                <progress
                    max="1"
                    aria-label="The slides"
                    value=move || decimal::fixed(progress.done.get().unwrap_or(0.0), 3)
                />
                <button
                    type="button"
                    data-cancel=""
                    on:click=move |_| progress.end("Cancelled. Nothing was saved.")
                >
                    "Cancel"
                </button>
            </div>
            <p role="status" aria-busy=busy prop:textContent=move || progress.message.get() />
        </div>
    }
}

fn remove_printed_slides() {
    if let Some(pages) = bind::body().select(&format!(".{PRINTED_SLIDES}")) {
        pages.remove();
    }
}
