//! Gives the page what a session's run reports, at the current time or at the run's end.

use crate::extras::query;
use crate::player::{Results, Timeline};
use crate::session::Session;
use crate::{Check, Event, Explainer, KeyResult, Readout, Run, Study, Verdict};
use draw::chart::Chart;
use sim::Micros;
use sim::trace::Recording;

impl<E: Explainer> Results for Session<E> {
    fn events(&self) -> &[Event] {
        self.world.events()
    }

    fn all_events(&self) -> &[Event] {
        E::events(self.final_world())
    }

    fn checks(&self) -> Vec<Check> {
        self.world.checks()
    }

    fn pending_reason(&self, check: &Check) -> Option<String> {
        if check.verdict != Verdict::Holds {
            return None;
        }
        query::<E, _>(|extras| (extras.pending_reason)(&self.world, check))
    }

    fn all_checks(&self) -> Vec<Check> {
        E::checks(self.final_world())
    }

    fn readouts(&self) -> Vec<Readout> {
        query::<E, _>(|extras| (extras.readouts)(&self.world))
    }

    fn key_results(&self) -> Vec<KeyResult> {
        query::<E, _>(|extras| (extras.key_results)(&self.world))
    }

    fn final_results(&self) -> Vec<KeyResult> {
        query::<E, _>(|extras| (extras.key_results)(self.final_world()))
    }

    fn charts(&self) -> Vec<Chart> {
        query::<E, _>(|extras| (extras.charts)(&self.world))
    }

    fn trace(&self, until: Micros) -> Recording {
        query::<E, _>(|extras| (extras.trace)(self, until))
    }

    fn studies(&self) -> Vec<Box<dyn Study>> {
        let run = Run {
            settings: &self.settings,
            seed: self.seed,
            data: &self.data,
            actions: &self.actions,
            end: self.end(),
            follow: self.follow,
        };
        query::<E, _>(|extras| extras.studies)
            .map(|studies| studies.studies(&run))
            .unwrap_or_default()
    }
}
