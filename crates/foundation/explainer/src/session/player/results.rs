//! Gives the page what a session's run reports, at the current time or at the run's end.
//!
//! The traits in [`crate::player`] document the methods. Those that go through [`extras`] call code
//! that the browser loads on demand, and return an empty result until that has arrived.

use crate::extras::extras;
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
        (extras::<E>()?.pending_reason)(&self.world, check)
    }

    fn all_checks(&self) -> Vec<Check> {
        E::checks(self.final_world())
    }

    fn readouts(&self) -> Vec<Readout> {
        extras::<E>().map(|extras| (extras.readouts)(&self.world)).unwrap_or_default()
    }

    fn key_results(&self) -> Vec<KeyResult> {
        extras::<E>().map(|extras| (extras.key_results)(&self.world)).unwrap_or_default()
    }

    fn final_results(&self) -> Vec<KeyResult> {
        extras::<E>().map(|extras| (extras.key_results)(self.final_world())).unwrap_or_default()
    }

    fn charts(&self) -> Vec<Chart> {
        extras::<E>().map(|extras| (extras.charts)(&self.world)).unwrap_or_default()
    }

    fn trace(&self, until: Micros) -> Recording {
        extras::<E>().map(|extras| (extras.trace)(self, until)).unwrap_or_default()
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
        extras::<E>()
            .and_then(|extras| extras.studies)
            .map(|studies| studies.studies(&run))
            .unwrap_or_default()
    }
}
