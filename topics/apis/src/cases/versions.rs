//! API versioning. A new API and a new app are released, while the old app is still in use.

use super::{Case, Script};
use crate::model::versions::{App, Change, PRICE_CENTS};
use crate::settings::Settings;

#[derive(Clone, Hash)]
pub struct Release {
    pub change: Change,
    pub has_new_app: bool,
}

impl Release {
    pub const FIRST: Release = Release { change: Change::None, has_new_app: false };

    pub fn run(&mut self, settings: &Settings, script: &mut Script) {
        *self = Release { change: settings.change, has_new_app: true };
        let old_price = self.change.understood_by(App::Old);
        let new_price = self.change.understood_by(App::New);
        let note = match (old_price, new_price) {
            (None, _) => "The old app looks for a field that is gone.",
            (_, None) => "The new app looks for a field that is not there yet.",
            (Some(PRICE_CENTS), _) => "Each app finds the field that it knows.",
            _ => "The old app takes cents for dollars, and reports no error.",
        };
        script.push((Case::Versions(self.clone()), note.into()));
    }

    pub fn apps(&self) -> &'static [App] {
        if self.has_new_app { &[App::Old, App::New] } else { &[App::Old] }
    }

    /// How many apps show a wrong price, or none.
    pub fn broken(&self) -> usize {
        self.apps()
            .iter()
            .filter(|app| self.change.understood_by(**app) != Some(PRICE_CENTS))
            .count()
    }
}
