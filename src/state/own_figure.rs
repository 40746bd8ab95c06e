//! What an author's figure plays, and how large its picture is. The live figure and every export
//! take these from here.

use super::PageState;
use explainer::{Entry, PlainPlayer};
use questions::{Question, Setting};
use sim::{Micros, SECOND};
use teaching::Step;
use teaching::figure::{Figure, Opens};

/// An author has chosen a figure's length, so it may play for longer than a lesson's step.
pub(super) const LONGEST_SECONDS: u64 = 30;

/// The height of the picture in a figure of this width. It is about the same at every width, so
/// that the figure fits a plain iframe.
pub fn picture_height(width: f32) -> f32 {
    (width * 0.6).clamp(380.0, 440.0)
}

/// The times of a figure's run that its readers see.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Times {
    pub from: Micros,
    pub to: Micros,
    /// The time at which the figure is first shown.
    pub opening: Micros,
    /// The simulated time of one second of playback.
    pub pace: Micros,
}

impl Times {
    /// `step` is the figure's, and `run` is at the time of its link.
    pub fn of(figure: &Figure, step: &Step, run: &dyn PlainPlayer) -> Times {
        let (from, to) = match step.link().at.unwrap_or(0) {
            from if run.is_playable() => (from, step.until.max(from)),
            _ => (run.now(), run.now()),
        };
        let opening = if figure.opens == Opens::Start { from } else { run.now() };
        let usual_pace = run.meta().pace.max(1);
        let speed = ((to - from) / usual_pace).div_ceil(LONGEST_SECONDS).max(1);
        Times { from, to, opening, pace: usual_pace * speed }
    }
}

/// The question and the setting of the chart with this name, if the topic has or had one.
pub fn chart_named(entry: &Entry, name: &str) -> Option<(&'static Question, &'static Setting)> {
    let live = questions::charts(questions::of(entry));
    let mut charts = live.chain(questions::charts(questions::archived(entry)));
    charts.find(|(chart, ..)| chart == name).map(|(_, question, setting)| (question, setting))
}

/// Goes on from a poster that has played for this many seconds.
pub fn take_over_from_poster(state: &mut PageState, times: Times, seconds: f64) {
    // The cast turns a negative number into 0, and a huge one into the greatest.
    let played = (seconds * SECOND as f64) as Micros;
    let at = times.from.saturating_add(played.saturating_mul(times.pace) / SECOND);
    let is_looping = state.playback.is_playing() && state.environment.frame.again;
    state.pause_at(at.min(times.to));
    if at < times.to || is_looping {
        state.play();
    }
}
