//! Exports a run as a GIF, an animated SVG or a video, frame by frame to keep the page responsive.
//!
//! A film is made in two stages. `plan` turns a `FilmRequest` into a `Plan`: the list of frames
//! ("shots"), their size, and an estimate of the file's size. `make` then draws each frame as a
//! `Sheet`, which is a layout of pictures and caption, and encodes it.

mod planning;
mod video;

pub use planning::plan;
pub use video::video_kind;

use super::hidden_canvas::HiddenCanvas;
use super::slices::Slices;
use crate::export::animated::{self, Plays, Recording};
use crate::export::film::VideoFrame;
use crate::export::{self, NamedRun, PictureOptions, Subject};
use crate::state::own_figure::Times;
use crate::web::dom::browser;
use crate::web::state::PageContext;
use draw::gif::Gif;
use draw::palette::{Counts, Palette};
use draw::scene::Token;
use draw::sheet::Sheet;
use draw::theme::Theme;
use explainer::{Parts, Player};
use sim::{Micros, time};
use teaching::{Lesson, Step, handout};
use web_sys::Blob;

/// The largest size of a film's file, in bytes.
const MAX_BYTES: usize = 48 << 20;
const VIDEO_RATE: u64 = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    /// With its frames per second.
    Gif(u64),
    Svg,
    Video,
}

impl Kind {
    pub const GIF: Kind = Kind::Gif(10);
    pub const SMOOTH_GIF: Kind = Kind::Gif(20);

    /// The frame rate, in frames per second.
    fn per_second(self) -> u64 {
        match self {
            Kind::Gif(rate) => rate,
            Kind::Svg => animated::FRAMES_PER_SECOND,
            Kind::Video => VIDEO_RATE,
        }
    }
}

/// What a film shows.
#[derive(Clone, Copy)]
pub enum Span {
    /// The current run, from a start time to an end time.
    Run(Micros, Micros),
    /// What an author's figure plays.
    Figure(Times),
    /// A lesson's step.
    Step(&'static Step),
    /// All steps of a lesson.
    Lesson(&'static Lesson),
}

/// The film that the user has asked for.
#[derive(Clone)]
pub struct FilmRequest {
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
    pub request: FilmRequest,
    shots: Vec<VideoFrame>,
    runs: FilmedRuns,
    options: PictureOptions,
    /// How often each colour occurs in the sampled frames, for a GIF's palette.
    counts: Counts,
    pub length: Micros,
    /// The estimated size of the file; 0 for an SVG, whose size is known only when it is made.
    pub bytes: usize,
    /// Width and height in pixels.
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
    pub extension: &'static str,
    pub pictures: usize,
}

/// The simulation runs to record. They are opened one at a time, independently of the runs on the
/// page.
struct FilmedRuns {
    page: PageContext,
    /// The lesson steps to film, each with its own run. Empty for a film of the page's own run.
    steps: Vec<&'static Step>,
    /// The index of the open run, and its players: two if the page compares two runs.
    open: Option<(usize, Vec<Box<dyn Player>>)>,
    /// The title above each player's picture.
    names: Vec<String>,
}

impl FilmedRuns {
    fn new(page: PageContext, span: Span) -> FilmedRuns {
        let steps: Vec<&'static Step> = match span {
            Span::Run(..) | Span::Figure(_) => Vec::new(),
            Span::Step(step) => vec![step],
            Span::Lesson(lesson) => lesson.steps.iter().collect(),
        };
        let names = if steps.is_empty() {
            page.with_untracked(|state| state.run_titles())
        } else {
            vec![String::new()]
        };
        FilmedRuns { page, steps, open: None, names }
    }

    /// The players of the run with this index, which is opened unless it is the open one.
    fn open(&mut self, run: usize) -> &mut Vec<Box<dyn Player>> {
        let is_open = self.open.as_ref().is_some_and(|(index, _)| *index == run);
        if !is_open {
            self.open = Some((run, self.new_players(run)));
        }
        let (_, players) = self.open.get_or_insert_with(|| (run, Vec::new()));
        players
    }

    /// Empty if the topic of the step is not loaded.
    fn new_players(&self, run: usize) -> Vec<Box<dyn Player>> {
        let Some(step) = self.steps.get(run) else {
            return self.page.with_untracked(|state| state.runs.copies());
        };
        match self.page.with_untracked(|state| state.entry_of(step)) {
            Some(entry) => vec![handout::opened(entry, step)],
            None => Vec::new(),
        }
    }

    /// Lays out one frame of the film.
    fn sheet(&mut self, shot: VideoFrame, options: &PictureOptions) -> Sheet {
        let mut options = options.clone();
        let names = self.names.clone();
        let step = self.steps.get(shot.run).copied();
        let runs = self.open(shot.run);
        // The caption's first line names the step, if there is one, and the frame's moment.
        if let (Some(first), Some(player)) = (options.caption.first_mut(), runs.first()) {
            if let Some(step) = step {
                *first = step.title.to_string();
            }
            first.push_str(&format!(" · {}", time::label(shot.at, player.meta().pace)));
        }
        if let (Some(step), Some(player)) = (step, runs.first())
            && let Subject::Pictures { shown, parts, .. } = &mut options.subject
        {
            *shown = step.picture.into();
            *parts = Parts::named(player.parts(), step.parts);
        }
        for player in runs.iter_mut() {
            shot.go_to(&mut **player);
        }
        export::sheet(
            &mut NamedRun::all(&names, runs.iter_mut().map(|run| &mut **run as _)),
            &options,
        )
    }
}

/// Yields to the browser every few milliseconds during an export, and checks for cancellation.
struct Yielder<'a> {
    slices: Slices,
    /// Receives the progress from 0 to 1, and returns `false` to cancel.
    on_progress: &'a dyn Fn(f64) -> bool,
}

impl Yielder<'_> {
    /// Yields to the browser if the time slice is used up. `done` is the export's progress. Fails
    /// if the export was cancelled.
    async fn pause_if_due(&mut self, done: f64) -> Result<(), FilmError> {
        self.slices.pause_if_due().await;
        if (self.on_progress)(done) { Ok(()) } else { Err(FilmError::Cancelled) }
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
const TOO_LARGE: &str = "The film is larger than 48 MB. Choose a shorter range or a smaller width.";

fn impossible(why: &str) -> FilmError {
    FilmError::Impossible(why.to_string())
}

fn palette(counts: &Counts, theme: Theme) -> Palette {
    Palette::of(counts, &Token::ALL.map(|token| theme.rgb(token)))
}

/// Renders and encodes the film. The callback `on_progress` receives the progress and returns
/// `false` to cancel.
pub async fn make(plan: Plan, on_progress: &dyn Fn(f64) -> bool) -> Result<Film, FilmError> {
    match plan.request.kind {
        Kind::Gif(_) => gif(plan, on_progress).await,
        Kind::Svg => svg(plan, on_progress).await,
        Kind::Video => video::record(plan, on_progress).await,
    }
}

async fn svg(mut plan: Plan, on_progress: &dyn Fn(f64) -> bool) -> Result<Film, FilmError> {
    let mut yielder = Yielder { slices: Slices::begin(), on_progress };
    let mut recording = Recording::default();
    let pictures = plan.pictures();
    for (index, shot) in std::mem::take(&mut plan.shots).into_iter().enumerate() {
        recording.add(&plan.runs.sheet(shot, &plan.options), shot.hold);
        yielder.pause_if_due((index + 1) as f64 / pictures as f64).await?;
    }
    let title = plan.runs.page.with_untracked(|state| match &plan.options.subject {
        Subject::Figure(figure) => figure.title(state.run()).to_string(),
        Subject::Pictures { .. } => state.run().meta().title.into(),
    });
    let text = recording.svg(&title, Plays::InALoop, "");
    if text.len() > MAX_BYTES {
        return Err(impossible(TOO_LARGE));
    }
    let blob = browser::blob(&js_sys::Uint8Array::from(text.as_bytes()), "image/svg+xml");
    Ok(Film { blob: blob.ok_or_else(|| impossible(NO_ROOM))?, extension: "svg", pictures })
}

async fn gif(mut plan: Plan, on_progress: &dyn Fn(f64) -> bool) -> Result<Film, FilmError> {
    let (width, height) = plan.size;
    let canvas = HiddenCanvas::new(width, height).ok_or_else(|| impossible(NO_ROOM))?;
    let mut gif = Gif::new(width as u16, height as u16, palette(&plan.counts, plan.request.theme))?;
    let mut yielder = Yielder { slices: Slices::begin(), on_progress };

    let shot_count = plan.shots.len().max(1) as f64;
    for (index, shot) in std::mem::take(&mut plan.shots).into_iter().enumerate() {
        canvas.draw(&plan.runs.sheet(shot, &plan.options), plan.request.theme);
        let pixels = canvas.pixels().ok_or_else(|| impossible(NO_ROOM))?;
        let hold_centiseconds = (shot.hold / 10_000) as u16;
        gif.add(&pixels, hold_centiseconds)?;
        if gif.size() > MAX_BYTES {
            return Err(impossible(TOO_LARGE));
        }
        yielder.pause_if_due((index + 1) as f64 / shot_count).await?;
    }
    let (bytes, pictures) = gif.finish()?;
    let blob = browser::blob(&js_sys::Uint8Array::from(&bytes[..]), "image/gif");
    Ok(Film { blob: blob.ok_or_else(|| impossible(NO_ROOM))?, extension: "gif", pictures })
}
