//! How the reader has left a figure of an article, whose run exists only while it is near the
//! window.

use super::attempt;
use crate::state::PageState;
use draw::scene::Subject;
use explainer::player::Stop;
use link::Link;
use sim::Micros;
use teaching::Step;
use teaching::lesson::Attempt;

/// The default is the figure as its still shows it.
#[derive(Clone, Default)]
pub struct Left {
    attempt: Option<Attempt>,
    pub is_solved: bool,
    /// `None` for a figure that was playing: it comes back at its end.
    rest: Option<Rest>,
}

#[derive(Clone, Copy)]
struct Rest {
    moment: Micros,
    stop: Option<Stop>,
    followed: Option<Subject>,
}

impl Left {
    pub fn of(state: &PageState) -> Left {
        let run = state.run();
        let rest = Rest { moment: run.now(), stop: run.stop(), followed: run.followed() };
        let is_at_rest = !state.playback.is_playing() && !state.runs.is_busy();
        Left {
            attempt: state.lesson.attempt.clone(),
            is_solved: state.lesson.is_solved,
            rest: is_at_rest.then_some(rest),
        }
    }

    /// The run to open before `resume`. An algorithm waits at its start, and all else shows its end.
    pub fn link(&self, step: &Step) -> Link {
        if self.attempt.is_none() && step.is_stepped() {
            return step.link();
        }
        let attempt = self.attempt.clone().unwrap_or_else(|| step.attempt());
        attempt.link_at(attempt.until)
    }

    pub fn resume(&self, state: &mut PageState) {
        state.lesson.attempt.clone_from(&self.attempt);
        state.lesson.is_solved = self.is_solved;
        attempt::go_to_ending(state);

        let Some(Rest { moment, stop, followed }) = self.rest else { return };
        state.seek(moment);
        state.finish_work();
        if let Some((run, stop)) = state.runs.first_mut().extras_mut().zip(stop) {
            run.seek_stop(stop);
        }
        state.follow(followed);
    }
}
