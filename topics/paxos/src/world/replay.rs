//! Searches for a run that chooses two values (a counterexample), and replays it step by step.

use super::World;
use crate::model::search::{MAX_BALLOT, SearchResult, Step, shortest_conflict};
use explainer::Tone;
use explainer::words::count;
use sim::{MS, Micros};

/// The time for a request and its answer.
const EXCHANGE_TIME: Micros = 2_000 * MS;
/// The time for any other step.
const STEP_TIME: Micros = 1_000 * MS;

impl World {
    pub fn search(&mut self, at: Micros) -> Result<(), String> {
        if self.config().is_log {
            return Err("the search is for one value; set “What is chosen” to “One value”".into());
        }

        // The result depends only on the settings, so an earlier one is still valid.
        let result = self.search_result.take().unwrap_or_else(|| shortest_conflict(self.config()));
        let states = count(result.states as usize, "state");
        if let Some(steps) = &result.counterexample {
            self.start_replay(at, steps);
            let head = "The search finds a way to choose two values";
            let text = format!(
                "It has looked at {states}. The shortest such run now plays from the start."
            );
            self.log_event(at, Tone::Plain, head.into(), text, None);
        } else {
            let text = format!(
                "The search has looked at all {states} that ballots 1 to {MAX_BALLOT} can reach \
                 from the start."
            );
            self.log_event(at, Tone::Plain, "No run chooses two values".into(), text, None);
        }

        self.search_result = Some(result);
        self.has_just_searched = true;
        Ok(())
    }

    /// The search's result, if it has found no counterexample and the user has done nothing since.
    pub fn fresh_safe_search_result(&self) -> Option<&SearchResult> {
        let result = self.search_result.as_ref()?;
        if self.has_just_searched && result.counterexample.is_none() { Some(result) } else { None }
    }

    /// Resets the servers and the network, and schedules the steps.
    fn start_replay(&mut self, at: Micros, steps: &[Step]) {
        *self = World {
            events: std::mem::take(&mut self.events),
            violations: std::mem::take(&mut self.violations),
            last_message_id: self.last_message_id,
            ..World::empty(&self.settings, self.random.clone())
        };

        let mut due = at + STEP_TIME;
        for step in steps {
            self.replay.push_back((due, *step));
            due += if matches!(step, Step::Exchange(_)) { EXCHANGE_TIME } else { STEP_TIME };
        }
    }

    pub(super) fn replay_next_step(&mut self, at: Micros) {
        let Some(&(_, step)) = self.replay.front() else { return };
        match step {
            Step::BeginBallot(proposer) => self.begin_attempt(at, proposer),
            Step::LoseDisk(acceptor) => self.lose_disk(at, acceptor),
            Step::Exchange(request) => {
                let flight = self.flights.iter_mut().find(|flight| flight.message == request);
                if let Some(flight) = flight {
                    flight.release_with_answer(at);
                }
            }
        }
        // The step is removed last, because the network holds messages only while steps remain.
        self.replay.pop_front();
    }
}
