//! The tab of the export panel that makes a film: a GIF, an animated SVG or a video of a run or a
//! lesson. Whenever an option changes, the film is planned, which gives its length and size before
//! the user makes it.

use super::fields::{Checkbox, ColoursField, ListField};
use super::film::{self, Film, FilmError, FilmRequest, Kind, Plan};
use super::range;
use super::state::{Export, Field, download_status, use_export};
use crate::export::destinations;
use crate::web::dom::browser;
use crate::web::dom::owned::{Timer, effect};
use crate::web::dom::signal::State;
use crate::web::tools::drop_down::options_of;
use explainer::words::bytes;
use leptos::prelude::*;
use leptos::task::spawn_local;
use sim::{SECOND, decimal};
use std::cell::Cell;

const WIDTHS: [u32; 4] = [480, 640, 960, 1280];
/// In per cent.
const SPEEDS: [(u64, &str); 5] = [
    (25, "¼ of the speed"),
    (50, "½ of the speed"),
    (100, "Usual speed"),
    (200, "2 × as fast"),
    (400, "4 × as fast"),
];
/// The delay between a change of options and planning the film.
const DEBOUNCE_MS: u32 = 300;
/// The time between two updates of the progress bar.
const PROGRESS_MS: f64 = 120.0;

#[component]
pub fn FilmTab() -> impl IntoView {
    let export = use_export();
    let maker = FilmMaker::new(export);
    effect(move || {
        export.choices.track();
        maker.plan_soon();
    });
    let make_button = move || {
        view! {
            <button type="button" class="primary" on:click=move |_| maker.make()>
                "Make the film"
            </button>
        }
    };
    // Without a value, the bar is indeterminate.
    let progress =
        move || maker.progress.get().filter(|done| *done > 0.0).map(|done| decimal::fixed(done, 3));
    view! {
        <FilmFields />
        <p class="soft" aria-live="polite" prop:textContent=move || maker.summary.get() />
        <div class="row">
            <Show when=move || maker.progress.get().is_some() fallback=make_button>
                <progress max="1" aria-label="The film" value=progress />
                <button type="button" on:click=move |_| maker.plan_soon()>"Cancel"</button>
            </Show>
        </div>
    }
}

#[component]
fn FilmFields() -> impl IntoView {
    const CAPTION: &str = "Question or step, and moment, below the picture";

    let export = use_export();
    let spans = export
        .page
        .with_untracked(|state| range::spans(state, &export.choices.get_untracked().typed_range));
    let typed_span = spans.len().saturating_sub(1);
    let spans: Vec<_> = spans.into_iter().map(|(name, _)| name).enumerate().collect();
    let widths = Vec::from(WIDTHS.map(|width| (width, format!("{width} pixels"))));
    view! {
        <div class="fields">
            <ListField label="What" options=spans field=|choices| &mut choices.span />
            <Show when=move || export.choices.get().span == typed_span>
                <TimeField label="From" field=|choices| &mut choices.typed_range[0] />
                <TimeField label="To" field=|choices| &mut choices.typed_range[1] />
            </Show>
            <ListField label="Kind" options=kinds() field=|choices| &mut choices.film_kind />
            <ListField label="Width" options=widths field=|choices| &mut choices.film_width />
            <ListField
                label="Speed"
                options=options_of(&SPEEDS)
                field=|choices| &mut choices.speed_percent
            />
            <ColoursField attr:hidden=move || export.choices.get().film_kind == Kind::Svg />
        </div>
        <div class="fields">
            <Checkbox label=CAPTION field=|choices| &mut choices.has_caption />
        </div>
    }
}

#[component]
fn TimeField(label: &'static str, field: Field<String>) -> impl IntoView {
    let export = use_export();
    let change = move |event| export.choose(field, event_target_value(&event));
    view! {
        <label class="short">
            <span>{label}</span>
            <input
                class="text"
                aria-label=label
                autocomplete="off"
                value=export.chosen(field)
                on:change=change
            />
        </label>
    }
}

fn kinds() -> Vec<(Kind, String)> {
    let mut kinds = options_of(&[
        (Kind::GIF, "GIF"),
        (Kind::SMOOTH_GIF, "GIF, smoother"),
        (Kind::Svg, "Animated SVG"),
    ]);
    if let Some((_, extension)) = film::video_kind() {
        let name = if extension == "webm" { "Video (WebM)" } else { "Video (MP4)" };
        kinds.push((Kind::Video, name.to_string()));
    }
    kinds
}

/// Plans or makes one film at a time. A cancelled job is not dropped but ends by itself, so that it
/// stops its recorder.
#[derive(Clone, Copy)]
struct FilmMaker {
    export: Export,
    /// The film's length and size, or why it cannot be made.
    summary: State<String>,
    /// From 0 to 1, while a film is being made.
    progress: State<Option<f64>>,
    /// The number of the job that may go on. It is disposed with the tab.
    current_job: StoredValue<u32>,
    delay: Timer,
}

impl FilmMaker {
    fn new(export: Export) -> FilmMaker {
        FilmMaker {
            export,
            summary: State::new(String::new()),
            progress: State::new(None),
            current_job: StoredValue::new(0),
            delay: Timer::new(),
        }
    }

    /// Cancels the running job, and returns the number of the next.
    fn next_job(self) -> u32 {
        self.delay.cancel();
        self.summary.set(String::new());
        self.progress.set(None);
        self.current_job.update_value(|job| *job += 1);
        self.current_job.get_value()
    }

    fn is_current(self, job: u32) -> bool {
        self.current_job.try_get_value() == Some(job)
    }

    /// Runs `work` in the background, and shows its summary or error unless it was cancelled.
    fn run(self, job: u32, work: impl Future<Output = Result<String, FilmError>> + 'static) {
        spawn_local(async move {
            if let Ok(summary) | Err(FilmError::Impossible(summary)) = work.await
                && self.is_current(job)
            {
                self.summary.set(summary);
                self.progress.set(None);
            }
        });
    }

    /// The chosen film, or what is wrong with the typed range.
    fn request(self) -> Result<FilmRequest, String> {
        let choices = self.export.choices.get_untracked();
        let spans =
            self.export.page.with_untracked(|state| range::spans(state, &choices.typed_range));
        let (_, span) = spans.into_iter().nth(choices.span).ok_or_else(String::new)?;
        Ok(FilmRequest {
            kind: choices.film_kind,
            span: span?,
            width: choices.film_width,
            percent: choices.speed_percent,
            theme: choices.theme,
            caption: choices.has_caption,
        })
    }

    /// Cancels the running job. After a short delay, plans the chosen film and describes it.
    fn plan_soon(self) {
        let job = self.next_job();
        self.delay.start(DEBOUNCE_MS, move || {
            let request = self.request();
            self.run(job, async move {
                let plan =
                    film::plan(self.export.page, request?, &|_| self.is_current(job)).await?;
                Ok(describe(&plan))
            });
        });
    }

    fn make(self) {
        let job = self.next_job();
        let request = match self.request() {
            Ok(request) => request,
            Err(why) => {
                self.summary.set(why);
                return;
            }
        };
        self.export.say("");
        self.progress.set(Some(0.0));
        // Updates the progress bar now and then, and returns whether the job may go on.
        let shown_at = Cell::new(0.0);
        let report = move |done| {
            let now = browser::now_ms();
            if self.is_current(job) && done > 0.0 && now - shown_at.get() > PROGRESS_MS {
                shown_at.set(now);
                self.progress.set(Some(done));
            }
            self.is_current(job)
        };
        self.run(job, async move {
            let plan = film::plan(self.export.page, request, &report).await?;
            Ok(save(self.export, &film::make(plan, &report).await?))
        });
    }
}

/// Saves a film, and returns its summary.
fn save(export: Export, film: &Film) -> String {
    let name = export.file_name(&format!(".{}", film.extension));
    export.say(&download_status(&name, browser::save_file(&name, &film.blob)));
    let size = film.blob.size() as u64;
    let warning = match film.extension {
        "gif" => gif_warning(film.pictures, size),
        "svg" => destinations::svg_warning(size).map(|it| format!(" {it}")).unwrap_or_default(),
        _ => String::new(),
    };
    format!("{} pictures, {}.{warning}", film.pictures, bytes(size))
}

fn describe(plan: &Plan) -> String {
    let seconds = decimal::fixed(plan.length as f64 / SECOND as f64, 1);
    let (width, height) = plan.size;
    let bytes = bytes(plan.bytes as u64);
    match plan.request.kind {
        Kind::Video => {
            format!(
                "{seconds} seconds, {width} × {height}, at most {bytes}. Recording takes as long \
                 as the film."
            )
        }
        Kind::Svg => format!(
            "{seconds} seconds, {width} × {height}. It is light or dark, as each reader prefers."
        ),
        Kind::Gif(_) => {
            let warning = gif_warning(plan.pictures(), plan.bytes as u64);
            format!(
                "{seconds} seconds, {} pictures of {width} × {height}, about {bytes}.{warning}",
                plan.pictures()
            )
        }
    }
}

/// A sentence to append, with its space; or nothing.
fn gif_warning(frames: usize, bytes: u64) -> String {
    destinations::gif_warning(frames, bytes)
        .map(|warning| format!(" {warning}"))
        .unwrap_or_default()
}
