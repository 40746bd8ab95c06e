//! Selects a film's frames, and estimates its size from a few of them.

use super::video::video_bits;
use super::{FilmError, FilmedRuns, Kind, NO_ROOM, Order, Pauses, Plan, Span, impossible, palette};
use crate::export::PictureOptions;
use crate::export::film::{VideoFrame, VideoSegment, count, length, rate, shots};
use crate::web::dom::browser;
use crate::web::state::PageContext;
use crate::web::tools::export::hidden_canvas::HiddenCanvas;
use draw::gif::Gif;
use draw::palette::Counts;
use draw::theme::Theme;
use sim::{Micros, SECOND};

/// The maximum number of frames in a GIF.
const MAX_PICTURES: u64 = 1_500;
/// The longest video that can be made: three minutes.
const MAX_LENGTH: Micros = 180 * SECOND;
/// How many pairs of consecutive frames are sampled to determine the film's palette, height and
/// estimated file size.
const SAMPLED_PAIRS: usize = 5;

/// Plans a film from a few sample frames. The callback `wanted` receives the progress and returns
/// `false` to cancel.
pub async fn plan(
    page: PageContext,
    order: Order,
    wanted: &dyn Fn(f64) -> bool,
) -> Result<Plan, FilmError> {
    let mut pauses = Pauses { since: browser::now_ms(), wanted };
    let mut runs = FilmedRuns::new(page, order.span);
    let takes = segments(&mut runs, &order, &mut pauses).await?;
    let length = checked_length(&takes, order.kind)?;
    let shots = shots(&takes, order.kind.per_second());
    let last = shots.len().saturating_sub(1);
    let mut sampler =
        Sampler { runs: &mut runs, shots: &shots, indices: sample_indices(last), pauses };
    let mut wish = picture_options(page, &order);
    let (height, has_diagram) = sampler.common_layout(&wish).await?;
    wish.height = Some(height);
    wish.diagram = Some(has_diagram);
    let canvas = HiddenCanvas::new(order.width, height).ok_or_else(|| impossible(NO_ROOM))?;
    let (counts, bytes) = match order.kind {
        Kind::Video => {
            (Counts::default(), (video_bits(order.width, height) * length / SECOND / 8) as usize)
        }
        Kind::Gif(_) => {
            let (counts, pictures) = sampler.paint(&canvas, &wish, order.theme).await?;
            let trial = Gif::new(order.width as u16, height as u16, palette(&counts, order.theme))?;
            let frame_bytes = sampler.encode(trial, &pictures).await?;
            (counts, frame_bytes.first * takes.len() + frame_bytes.following * last)
        }
    };
    Ok(Plan { size: (order.width, height), order, shots, runs, wish, counts, length, bytes })
}

/// One segment for a range of the current run, or one for each step.
async fn segments(
    runs: &mut FilmedRuns,
    order: &Order,
    pauses: &mut Pauses<'_>,
) -> Result<Vec<VideoSegment>, FilmError> {
    if let Span::Run(from, to) = order.span {
        let rate = rate(runs.page.pace(), order.percent);
        return Ok(vec![VideoSegment { run: 0, from, to: to.max(from), rate, rest: SECOND }]);
    }
    let mut takes = Vec::new();
    for (run, step) in runs.steps.clone().into_iter().enumerate() {
        let player =
            runs.open(run).first().ok_or_else(|| impossible("This step could not be opened."))?;
        takes.push(VideoSegment::of_step(
            run,
            step,
            player.now(),
            player.end(),
            player.meta().pace,
            order.percent,
        ));
        pauses.pause_if_due(0.0).await?;
    }
    Ok(takes)
}

/// The film's length, unless it is too long.
fn checked_length(takes: &[VideoSegment], kind: Kind) -> Result<Micros, FilmError> {
    let per_second = kind.per_second();
    let pictures = count(takes, per_second);
    let length = length(takes, per_second);
    let gif = matches!(kind, Kind::Gif(_));
    let too_long = if gif { pictures > MAX_PICTURES } else { length > MAX_LENGTH };
    if too_long {
        let seconds = length / SECOND;
        let most = if gif {
            format!("{MAX_PICTURES} pictures")
        } else {
            format!("{} seconds", MAX_LENGTH / SECOND)
        };
        let fewer = if gif { ", fewer pictures a second" } else { "" };
        return Err(FilmError::Impossible(format!(
            "The film would have {seconds} seconds and {pictures} pictures; the most is {most}. \
             Choose a shorter range{fewer} or a higher speed."
        )));
    }
    Ok(length)
}

fn picture_options(page: PageContext, order: &Order) -> PictureOptions {
    let title = page.run().with_untracked(|player| player.meta().question).unwrap_or_default();
    let caption = if order.caption { vec![title.to_string()] } else { Vec::new() };
    let room = (order.width as f32 * 0.62).clamp(300.0, 600.0);
    PictureOptions {
        width: order.width,
        height: None,
        room,
        parts: page.parts(),
        diagram: None,
        caption,
        plain: false,
    }
}

/// Evenly spread pairs of consecutive frames, and the last frame.
fn sample_indices(last: usize) -> Vec<usize> {
    let mut samples: Vec<usize> = Vec::new();
    for i in (0..SAMPLED_PAIRS)
        .flat_map(|i| [i * last / SAMPLED_PAIRS, i * last / SAMPLED_PAIRS + 1])
        .chain([last])
    {
        if i <= last && samples.last().is_none_or(|before| *before < i) {
            samples.push(i);
        }
    }
    samples
}

/// Learns about a film from a few of its frames.
struct Sampler<'a> {
    runs: &'a mut FilmedRuns,
    shots: &'a [VideoFrame],
    indices: Vec<usize>,
    pauses: Pauses<'a>,
}

/// The bytes of a GIF's frames. After the first, it stores only the changes from the previous
/// frame.
struct FrameBytes {
    first: usize,
    following: usize,
}

impl Sampler<'_> {
    /// The height of the tallest sample, and whether any has a diagram. All frames reserve that
    /// space.
    async fn common_layout(&mut self, wish: &PictureOptions) -> Result<(u32, bool), FilmError> {
        let mut height = 1;
        let mut has_picture = false;
        let mut has_diagram = false;
        for &i in &self.indices {
            let without = self
                .runs
                .sheet(self.shots[i], &PictureOptions { diagram: Some(false), ..wish.clone() });
            let sheet = self.runs.sheet(self.shots[i], wish);
            has_diagram |= sheet.parts.len() > without.parts.len();
            has_picture |= !sheet.parts.is_empty();
            height = height.max(sheet.height);
            self.pauses.pause_if_due(0.0).await?;
        }
        if !has_picture {
            return Err(impossible("There is no picture here to film."));
        }
        // Videos need an even width and height.
        Ok((height + height % 2, has_diagram))
    }

    /// The colours of all samples, and the pixels of each.
    async fn paint(
        &mut self,
        canvas: &HiddenCanvas,
        wish: &PictureOptions,
        theme: Theme,
    ) -> Result<(Counts, Vec<Vec<u8>>), FilmError> {
        let mut counts = Counts::default();
        let mut pictures = Vec::new();
        for &i in &self.indices {
            canvas.draw(&self.runs.sheet(self.shots[i], wish), theme);
            let pixels = canvas.pixels().ok_or_else(|| impossible(NO_ROOM))?;
            counts.add(&pixels);
            pictures.push(pixels);
            self.pauses.pause_if_due(0.0).await?;
        }
        Ok((counts, pictures))
    }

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
            self.pauses.pause_if_due(0.0).await?;
        }
        Ok(FrameBytes { first, following: following.checked_div(pairs).unwrap_or(0) })
    }
}
