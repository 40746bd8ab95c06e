//! Selects a film's frames, and estimates its size from a few of them.
//!
//! A film consists of segments, each a range of simulated time in one run. These are cut into
//! frames ("shots"). A few frames are then drawn as samples, which give the film's height and, for
//! a GIF, its palette and the bytes that a frame takes.

use super::video::video_bits;
use super::{
    FilmError, FilmRequest, FilmedRuns, Kind, NO_ROOM, Plan, Span, Yielder, impossible, palette,
};
use crate::export::PictureOptions;
use crate::export::film::{VideoFrame, VideoSegment, count, length, rate, shots};
use crate::web::state::PageContext;
use crate::web::tools::export::hidden_canvas::HiddenCanvas;
use crate::web::tools::export::slices::Slices;
use crate::web::tools::export::subject;
use draw::gif::Gif;
use draw::palette::Counts;
use draw::theme::Theme;
use sim::{Micros, SECOND};

/// The maximum number of frames in a GIF or an SVG.
const MAX_PICTURES: u64 = 1_500;
/// The longest video that can be made: three minutes.
const MAX_LENGTH: Micros = 180 * SECOND;
/// How many pairs of consecutive frames are sampled to determine the film's palette, height and
/// estimated file size.
const SAMPLED_PAIRS: usize = 5;

/// Plans a film from a few sample frames. The callback `on_progress` receives the progress and
/// returns `false` to cancel.
pub async fn plan(
    page: PageContext,
    request: FilmRequest,
    on_progress: &dyn Fn(f64) -> bool,
) -> Result<Plan, FilmError> {
    let mut yielder = Yielder { slices: Slices::begin(), on_progress };
    let mut runs = FilmedRuns::new(page, request.span);
    let segments = film_segments(&mut runs, &request, &mut yielder).await?;
    let length = checked_length(&segments, request.kind)?;
    let shots = shots(&segments, request.kind.per_second());
    let last = shots.len().saturating_sub(1);
    let mut sampler =
        Sampler { runs: &mut runs, shots: &shots, indices: sample_indices(last), yielder };
    let mut options = picture_options(page, &request).await?;
    let height = sampler.common_height(&options).await?;
    options.height = Some(height);
    let canvas = HiddenCanvas::new(request.width, height).ok_or_else(|| impossible(NO_ROOM))?;
    let (counts, bytes) = match request.kind {
        Kind::Svg => (Counts::default(), 0),
        Kind::Video => {
            let bits = video_bits(request.width, height) * length / SECOND;
            (Counts::default(), (bits / 8) as usize)
        }
        Kind::Gif(_) => {
            let (counts, pictures) = sampler.paint(&canvas, &options, request.theme).await?;
            let trial =
                Gif::new(request.width as u16, height as u16, palette(&counts, request.theme))?;
            let frame_bytes = sampler.encode(trial, &pictures).await?;
            // Each segment begins with a wholly new picture.
            (counts, frame_bytes.first * segments.len() + frame_bytes.following * last)
        }
    };
    Ok(Plan { size: (request.width, height), request, shots, runs, options, counts, length, bytes })
}

/// One segment for a range of the current run, or one for each step.
async fn film_segments(
    runs: &mut FilmedRuns,
    request: &FilmRequest,
    yielder: &mut Yielder<'_>,
) -> Result<Vec<VideoSegment>, FilmError> {
    if let Span::Run(from, to) = request.span {
        let rate = rate(runs.page.pace(), request.percent);
        return Ok(vec![VideoSegment { run: 0, from, to: to.max(from), rate, rest: SECOND }]);
    }
    if let Span::Figure(times) = request.span {
        return Ok(vec![VideoSegment::of_figure(times, request.percent)]);
    }
    let mut segments = Vec::new();
    for (run, step) in runs.steps.clone().into_iter().enumerate() {
        let player =
            runs.open(run).first().ok_or_else(|| impossible("This step could not be opened."))?;
        segments.push(VideoSegment::of_step(
            run,
            step,
            player.now(),
            player.end(),
            player.meta().pace,
            request.percent,
        ));
        yielder.pause_if_due(0.0).await?;
    }
    Ok(segments)
}

/// The film's length, unless it is too long.
fn checked_length(segments: &[VideoSegment], kind: Kind) -> Result<Micros, FilmError> {
    let per_second = kind.per_second();
    let pictures = count(segments, per_second);
    let length = length(segments, per_second);
    let (limit, further_remedy) = match kind {
        Kind::Gif(_) if pictures > MAX_PICTURES => {
            (format!("{MAX_PICTURES} pictures"), ", fewer pictures a second")
        }
        Kind::Svg if pictures > MAX_PICTURES => (format!("{MAX_PICTURES} pictures"), ""),
        Kind::Video if length > MAX_LENGTH => (format!("{} seconds", MAX_LENGTH / SECOND), ""),
        Kind::Gif(_) | Kind::Svg | Kind::Video => return Ok(length),
    };
    let seconds = length / SECOND;
    Err(FilmError::Impossible(format!(
        "The film would have {seconds} seconds and {pictures} pictures; the most is {limit}. \
         Choose a shorter range{further_remedy} or a higher speed."
    )))
}

async fn picture_options(
    page: PageContext,
    request: &FilmRequest,
) -> Result<PictureOptions, FilmError> {
    let title = page.with_untracked(subject::question);
    let caption = if request.caption { vec![title.to_string()] } else { Vec::new() };
    // The height to which the picture is limited.
    let room = (request.width as f32 * 0.62).clamp(300.0, 600.0);
    let subject = subject::of(page, room).await?;
    Ok(PictureOptions { subject, width: request.width, height: None, caption, plain: false })
}

/// Evenly spread pairs of consecutive frames, and the last frame.
fn sample_indices(last: usize) -> Vec<usize> {
    let pair_starts = (0..SAMPLED_PAIRS).map(|pair| pair * last / SAMPLED_PAIRS);
    let candidates = pair_starts.flat_map(|start| [start, start + 1]).chain([last]);

    // In a short film, candidates repeat or lie beyond the end.
    let mut samples: Vec<usize> = Vec::new();
    for index in candidates {
        let is_new = samples.last().is_none_or(|previous| *previous < index);
        if index <= last && is_new {
            samples.push(index);
        }
    }
    samples
}

/// Learns about a film from a few of its frames.
struct Sampler<'a> {
    runs: &'a mut FilmedRuns,
    shots: &'a [VideoFrame],
    /// The indices of the sampled shots, in rising order.
    indices: Vec<usize>,
    yielder: Yielder<'a>,
}

/// The bytes of a GIF's frames. After the first, it stores only the changes from the previous
/// frame.
struct FrameBytes {
    first: usize,
    following: usize,
}

impl Sampler<'_> {
    /// The height of the tallest sample, which all frames get.
    async fn common_height(&mut self, options: &PictureOptions) -> Result<u32, FilmError> {
        let mut height = 1;
        let mut has_picture = false;
        for &index in &self.indices {
            let sheet = self.runs.sheet(self.shots[index], options);
            has_picture |= !sheet.parts.is_empty();
            height = height.max(sheet.height);
            self.yielder.pause_if_due(0.0).await?;
        }
        if !has_picture {
            return Err(impossible("There is no picture here to film."));
        }
        // Videos need an even width and height.
        Ok(height + height % 2)
    }

    /// The colours of all samples, and the pixels of each.
    async fn paint(
        &mut self,
        canvas: &HiddenCanvas,
        options: &PictureOptions,
        theme: Theme,
    ) -> Result<(Counts, Vec<Vec<u8>>), FilmError> {
        let mut counts = Counts::default();
        let mut pictures = Vec::new();
        for &i in &self.indices {
            canvas.draw(&self.runs.sheet(self.shots[i], options), theme);
            let pixels = canvas.pixels().ok_or_else(|| impossible(NO_ROOM))?;
            counts.add(&pixels);
            pictures.push(pixels);
            self.yielder.pause_if_due(0.0).await?;
        }
        Ok((counts, pictures))
    }

    /// Encodes the samples into a trial GIF, and measures the first frame and the average frame
    /// that directly follows another.
    async fn encode(
        &mut self,
        mut trial: Gif,
        pictures: &[Vec<u8>],
    ) -> Result<FrameBytes, FilmError> {
        let mut first = 0;
        let mut following = 0;
        let mut pairs = 0;
        let mut previous = None;
        for (&i, pixels) in self.indices.iter().zip(pictures) {
            let before = trial.size();
            trial.add(pixels, 1)?;
            trial.flush()?;
            let written = trial.size() - before;
            match previous.replace(i) {
                None => first = written,
                Some(previous) if previous + 1 == i => {
                    following += written;
                    pairs += 1;
                }
                Some(_) => {}
            }
            self.yielder.pause_if_due(0.0).await?;
        }
        Ok(FrameBytes { first, following: following.checked_div(pairs).unwrap_or(0) })
    }
}
