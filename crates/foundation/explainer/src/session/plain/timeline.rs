//! Lets the page move in the time of a session, and perform actions, which it passes as text.

use crate::player::{ActionAccess, Change, Log, Stop, Timeline};
use crate::session::Session;
use crate::{ActionButton, Explainer, SettingRules, TextAction, TextField};
use link::call;
use sim::Micros;

/// How long it takes to watch an action, in seconds of playback.
const WATCHING_SECONDS: u64 = 3;

impl<E: Explainer> Timeline for Session<E> {
    fn is_playable(&self) -> bool {
        self.settings.plays()
    }

    fn now(&self) -> Micros {
        self.now
    }

    fn end(&self) -> Micros {
        self.checkpoints.last().at
    }

    fn settled_at(&self) -> Micros {
        if let Some(until) = self.world.played_until() {
            return until.max(self.now);
        }
        // Events may cause other events, so only the world at the end of the run knows them all.
        let last_event_at = self.all_events().last().map_or(0, |event| event.at);
        E::settled(self.final_world()).max(last_event_at).max(self.now)
    }

    fn still_until(&self) -> Micros {
        self.world.still_until(self.now)
    }

    fn seek(&mut self, to: Micros) {
        self.change(Change::Seek(to));
    }

    fn stop(&self) -> Option<Stop> {
        self.stop
    }

    fn begin(&mut self, change: Change) -> Result<(), String> {
        self.begin_change(change)
    }

    fn work(&mut self) -> bool {
        self.step(&mut Vec::new())
    }

    fn progress(&self) -> f64 {
        self.stage_progress()
    }
}

impl<E: Explainer> ActionAccess for Session<E> {
    fn ready_at(&self, action: &str) -> Micros {
        let ready = match call::read(action) {
            Ok(action) => self.world.ready_at(self.now, &action),
            Err(_) => self.now,
        };
        let ready = ready.min(self.end()).max(self.now);
        let latest = E::latest(&self.settings);
        // A run may end after the last moment for actions. Going back a little leaves time to see
        // the effect.
        if ready > latest { latest.saturating_sub(WATCHING_SECONDS * E::META.pace) } else { ready }
    }

    fn action_syntax_error(&self, action: &str) -> Option<String> {
        call::read::<E::Action>(action).err()
    }

    fn action_buttons(&self) -> Vec<ActionButton> {
        self.world.action_buttons().into_iter().map(ActionButton::into_untyped).collect()
    }

    fn text_actions(&self) -> &'static [TextAction] {
        E::TEXT_ACTIONS
    }

    fn text_fields(&self) -> Vec<TextField> {
        self.world.text_fields()
    }
}
