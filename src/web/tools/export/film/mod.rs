//! Exports a run as a GIF or video, frame by frame to keep the page responsive.

mod planning;
mod video;

pub use planning::plan;
pub use video::video_kind;

use super::hidden_canvas::HiddenCanvas;
use crate::export::film::VideoFrame;
use crate::export::{self, NamedRun, PictureOptions};
use crate::web::dom::browser;
use crate::web::state::PageContext;
use draw::gif::Gif;
use draw::palette::{Counts, Palette};
use draw::scene::Token;
use draw::sheet::Sheet;
use draw::theme::Theme;
use explainer::{Lesson, Parts, Player, Step, handout};
use gloo_timers::future::TimeoutFuture;
use sim::{Micros, time};
use web_sys::Blob;

/// The largest size of a film's file, in bytes.
const MAX_BYTES: usize = 48 << 20;
/// How long the export runs before it yields to the browser, in milliseconds.
const SLICE_MS: f64 = 16.0;
const VIDEO_RATE: u64 = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    Gif(u64),
    Video,
}

impl Kind {
    pub const GIF: Kind = Kind::Gif(10);
    pub const SMOOTH_GIF: Kind = Kind::Gif(20);

    /// The frame rate, in frames per second.
    fn per_second(self) -> u64 {
        match self {
            Kind::Gif(rate) => rate,
            Kind::Video => VIDEO_RATE,
        }
    }
}

/// What a film shows.
#[derive(Clone, Copy)]
pub enum Span {
    /// The current run, from a start time to an end time.
    Run(Micros, Micros),
    /// A lesson's step.
    Step(&'static Step),
    /// All steps of a lesson.
    Lesson(&'static Lesson),
}

#[derive(Clone)]
pub struct Order {
    pub kind: Kind,
    pub span: Span,
    pub width: u32,
    /// The speed of the film, in per cent of the usual speed.
    pub percent: u64,
    pub theme: Theme,
    pub caption: bool,
}

/// Everything that is known about a film before it is made.
pub struct Plan {
    pub order: Order,
    shots: Vec<VideoFrame>,
    runs: FilmedRuns,
    wish: PictureOptions,
    counts: Counts,
    pub length: Micros,
    /// The estimated size of the file.
    pub bytes: usize,
    pub size: (u32, u32),
}

impl Plan {
    pub fn pictures(&self) -> usize {
        self.shots.len()
    }
}

/// A finished GIF or video: its data, file extension and frame count.
pub struct Film {
    pub blob: Blob,
    pub ending: &'static str,
    pub pictures: usize,
}

/// The simulation runs to record. They are opened one at a time, independently of the runs on the
/// page.
struct FilmedRuns {
    page: PageContext,
    steps: Vec<&'static Step>,
    open: Option<(usize, Vec<Box<dyn Player>>)>,
    names: Vec<String>,
}

impl FilmedRuns {
    fn new(page: PageContext, span: Span) -> FilmedRuns {
        let steps: Vec<&'static Step> = match span {
            Span::Run(..) => Vec::new(),
            Span::Step(step) => vec![step],
            Span::Lesson(lesson) => {
                lesson.reading_order().into_iter().map(|(_, step)| step).collect()
            }
        };
        let names = if steps.is_empty() {
            page.with_untracked(|state| state.run_titles())
        } else {
            vec![String::new()]
        };
        FilmedRuns { page, steps, open: None, names }
    }

    fn open(&mut self, run: usize) -> &mut Vec<Box<dyn Player>> {
        if self.open.as_ref().is_none_or(|open| open.0 != run) {
            let runs = match self.steps.get(run) {
                Some(step) => self
                    .page
                    .with_untracked(|state| state.entry_of(step))
                    .map(|entry| handout::opened(entry, step))
                    .into_iter()
                    .collect::<Vec<_>>(),
                None => self.page.with_untracked(|state| state.runs.copies()),
            };
            self.open = Some((run, runs));
        }
        &mut self.open.get_or_insert_with(|| (run, Vec::new())).1
    }

    fn sheet(&mut self, shot: VideoFrame, wish: &PictureOptions) -> Sheet {
        let mut wish = wish.clone();
        let names = self.names.clone();
        let step = self.steps.get(shot.run).copied();
        let runs = self.open(shot.run);
        if let (Some(first), Some(player)) = (wish.caption.first_mut(), runs.first()) {
            if let Some(step) = step {
                *first = step.title.to_string();
            }
            first.push_str(&format!(" · {}", time::label(shot.at, player.meta().pace)));
        }
        if let (Some(step), Some(player)) = (step, runs.first()) {
            wish.parts = Parts::named(player.parts(), step.parts);
        }
        for player in runs.iter_mut() {
            player.seek(shot.at);
        }
        let shows =
            names.iter().zip(runs).map(|(name, player)| NamedRun { name, player: &mut **player });
        export::sheet(&mut shows.collect::<Vec<_>>(), &wish)
    }
}

/// Yields to the browser every few milliseconds during an export, and checks for cancellation.
struct Pauses<'a> {
    since: f64,
    wanted: &'a dyn Fn(f64) -> bool,
}

impl Pauses<'_> {
    /// Yields to the browser if the time slice is used up. `done` is the export's progress. Fails
    /// if the export was cancelled.
    async fn pause_if_due(&mut self, done: f64) -> Result<(), FilmError> {
        if browser::now_ms() - self.since > SLICE_MS {
            TimeoutFuture::new(0).await;
            self.since = browser::now_ms();
        }
        if (self.wanted)(done) { Ok(()) } else { Err(FilmError::Cancelled) }
    }
}

/// The reason why no film was made.
pub enum FilmError {
    /// The export is impossible; holds the error message.
    Impossible(String),
    Cancelled,
}

impl From<String> for FilmError {
    fn from(why: String) -> FilmError {
        FilmError::Impossible(why)
    }
}

const NO_ROOM: &str = "The browser has no room for pictures of this size. Choose a smaller one.";

fn impossible(why: &str) -> FilmError {
    FilmError::Impossible(why.to_string())
}

fn palette(counts: &Counts, theme: Theme) -> Palette {
    Palette::of(counts, &Token::ALL.map(|token| theme.rgb(token)))
}

/// Renders and encodes the film. The callback `wanted` receives the progress and returns `false` to
/// cancel.
pub async fn make(plan: Plan, wanted: &dyn Fn(f64) -> bool) -> Result<Film, FilmError> {
    match plan.order.kind {
        Kind::Gif(_) => gif(plan, wanted).await,
        Kind::Video => video::record(plan, wanted).await,
    }
}

async fn gif(mut plan: Plan, wanted: &dyn Fn(f64) -> bool) -> Result<Film, FilmError> {
    let canvas = HiddenCanvas::new(plan.size.0, plan.size.1).ok_or_else(|| impossible(NO_ROOM))?;
    let mut gif =
        Gif::new(plan.size.0 as u16, plan.size.1 as u16, palette(&plan.counts, plan.order.theme))?;
    let mut pauses = Pauses { since: browser::now_ms(), wanted };
    let all = plan.shots.len().max(1) as f64;
    for (i, shot) in std::mem::take(&mut plan.shots).into_iter().enumerate() {
        canvas.draw(&plan.runs.sheet(shot, &plan.wish), plan.order.theme);
        let pixels = canvas.pixels().ok_or_else(|| impossible(NO_ROOM))?;
        gif.add(&pixels, (shot.hold / 10_000) as u16)?;
        if gif.size() > MAX_BYTES {
            return Err(impossible(
                "The film is larger than 48 MB. Choose a shorter range or a smaller width.",
            ));
        }
        pauses.pause_if_due((i + 1) as f64 / all).await?;
    }
    let (bytes, pictures) = gif.finish()?;
    let blob = browser::blob(&js_sys::Uint8Array::from(&bytes[..]), "image/gif");
    Ok(Film { blob: blob.ok_or_else(|| impossible(NO_ROOM))?, ending: "gif", pictures })
}
