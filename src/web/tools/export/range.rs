//! The time ranges of a run or lesson that the user can export as a film.

use super::film::Span;
use crate::export::film::parse_time_range;
use crate::state::own_figure::Times;
use crate::web::state::{PageState, Place};
use sim::time;
use teaching::Step;
use teaching::figure::Figure;

/// The times of the figure that the page's link describes.
fn figure_times(state: &PageState) -> Option<Times> {
    let figure = Figure::of(&state.link())?;
    Some(Times::of(&figure, &figure.step(state.run()), state.run()))
}

/// The default start and end time of a film: the range of the figure or of the current lesson step,
/// or else the whole run.
pub fn default_range(state: &PageState) -> [String; 2] {
    let end = state.runs.end();
    let range_of = |step: &Step| [step.link().at.unwrap_or(0).min(end), step.end().min(end)];
    let of_figure = figure_times(state).map(|times| [times.from, times.to]);
    let range = of_figure.or(state.lesson.step().map(range_of));
    let range = range.filter(|[from, to]| from < to).unwrap_or([0, end]);
    range.map(|at| time::label(at, state.pace()))
}

/// The ranges that the user can export, each with its label. The last is the custom range typed
/// into `typed_range`.
pub fn spans(state: &PageState, typed_range: &[String; 2]) -> Vec<(String, Result<Span, String>)> {
    let now = state.runs.now();
    let end = state.runs.end();
    let pace = state.pace();
    let at = |moment| time::label(moment, pace);
    let mut spans = Vec::new();
    if let Some(times) = figure_times(state) {
        let label = format!("The figure, {} to {}", at(times.from), at(times.to));
        spans.push((label, Span::Figure(times)));
    }
    if let Some((Place { lesson, .. }, step)) = state.lesson.place.zip(state.lesson.step()) {
        spans.push(("This step".to_string(), Span::Step(step)));
        spans.push((
            format!("The whole lesson, {} steps", lesson.steps.len()),
            Span::Lesson(lesson),
        ));
    }
    if now > 0 {
        spans.push((format!("From the start to now, {}", at(now)), Span::Run(0, now)));
    }
    // `pace` is the simulated time of one second of playback, so this is ten seconds later.
    let later = now.saturating_add(10 * pace).min(end);
    if later > now {
        spans.push((format!("From now to {}", at(later)), Span::Run(now, later)));
    }
    if now > 0 || later < end {
        spans.push((format!("The whole run, {}", at(end)), Span::Run(0, end)));
    }
    // Only the typed range can be invalid.
    let mut spans: Vec<_> = spans.into_iter().map(|(label, span)| (label, Ok(span))).collect();
    let range = parse_time_range(&typed_range[0], &typed_range[1], end, pace);
    spans.push(("From … to …".to_string(), range.map(|(from, to)| Span::Run(from, to))));
    spans
}
