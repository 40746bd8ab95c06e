//! Gives the page the events and checks of a session's run, at the current time or at its end.

use crate::player::Log;
use crate::session::Session;
use crate::{Check, Event, Explainer};

impl<E: Explainer> Log for Session<E> {
    fn events(&self) -> &[Event] {
        self.world.events()
    }

    fn all_events(&self) -> &[Event] {
        E::events(self.final_world())
    }

    fn checks(&self) -> Vec<Check> {
        self.world.checks()
    }

    fn all_checks(&self) -> Vec<Check> {
        E::checks(self.final_world())
    }
}
