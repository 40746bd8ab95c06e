//! A slide's picture as a still and as the frames of a GIF.

use crate::slides::Film;
use draw::scene::Scene;

const FRAMES_PER_SECOND: u16 = 10;
/// Durations are in hundredths of a second, as in a GIF. Programs slow down a frame that is shorter
/// than this.
const MIN_FRAME_DURATION: u16 = 2;
/// The audience looks at the first picture before it moves, and the teacher explains the last one
/// before it repeats.
const START_HOLD: u16 = 100;
const END_HOLD: u16 = 1_000;
/// How many moments of a film, besides its end, decide its height and its colours.
const SAMPLES: u8 = 4;

/// A slide's picture: a still for printing, and the animation for a GIF.
pub struct Visual<'a> {
    /// It is as high as the film's pictures.
    pub still: Scene,
    /// `None` if nothing moves.
    pub film: Option<Film<'a>>,
}

impl<'a> Visual<'a> {
    /// The still is the film's last picture.
    pub fn of(mut film: Film<'a>) -> Visual<'a> {
        let heights = sample_seconds(film.seconds()).map(|second| film.scene_at(second).height);
        let height = heights.fold(0.0, f32::max);
        let mut still = film.scene_at(film.seconds());
        still.height = still.height.max(height);
        Visual { still, film: Some(film).filter(|film| film.seconds() > 0.0) }
    }
}

/// Evenly spaced moments in a film of this many seconds.
pub fn sample_seconds(length: f64) -> impl Iterator<Item = f64> {
    let samples = if length > 0.0 { SAMPLES } else { 0 };
    (0..samples).map(move |index| length * f64::from(index) / f64::from(SAMPLES))
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    pub second: f64,
    /// How long it is shown, in hundredths of a second.
    pub hold: u16,
}

/// Thumbnails, printing and editors show a GIF's first frame, and a run often begins with an empty
/// picture. So the film's end comes first, too briefly to be read.
pub fn frames(length: f64) -> Vec<Frame> {
    let count = (length * f64::from(FRAMES_PER_SECOND)).ceil() as u16;
    let moving = (0..count).map(|index| Frame {
        second: f64::from(index) / f64::from(FRAMES_PER_SECOND),
        hold: if index == 0 { START_HOLD } else { 100 / FRAMES_PER_SECOND },
    });
    let end = |hold| [Frame { second: length, hold }];
    end(MIN_FRAME_DURATION).into_iter().chain(moving).chain(end(END_HOLD)).collect()
}
