//! The data that the reader can paste into a topic on the flow kit.

use crate::arrivals::ImportedArrivals;
use crate::traffic::OWN_TIMES;
use crate::{Topic, import};
use explainer::words::count;
use explainer::{Import, OwnData, SettingSpec};

/// The reader's own request times, and what the topic keeps of a pasted configuration.
#[derive(Clone)]
pub struct Own<T: Topic> {
    pub(crate) times: ImportedArrivals,
    pub(crate) setup: T::Setup,
}

impl<T: Topic> Default for Own<T> {
    fn default() -> Own<T> {
        Own { times: ImportedArrivals::default(), setup: T::Setup::default() }
    }
}

impl<T: Topic> OwnData for Own<T> {
    const IMPORTS: &'static [Import] = T::IMPORTS;
    fn adopt(&mut self, made: Box<dyn std::any::Any>) {
        match made.downcast() {
            Ok(times) => self.times = *times,
            Err(other) => self.setup.adopt(other),
        }
    }
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let (mut parts, mut left_out) = self.setup.to_link();
        match self.times.len() {
            0 => {}
            1..=import::MOST_IN_LINK => parts.push((OWN_TIMES, import::to_link(&self.times))),
            many => left_out = Some(count(many, "request time")),
        }
        (parts, left_out)
    }
    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        match key {
            OWN_TIMES => Some(import::from_link(value).map(|read| self.times = read)),
            _ => self.setup.read_link(key, value),
        }
    }
    fn replaces(&self, setting: &SettingSpec) -> bool {
        (!self.times.is_empty() && matches!(setting.key, "rate" | "users" | "heavy"))
            || self.setup.replaces(setting)
    }
    fn setting_chosen(&mut self, setting: &SettingSpec) {
        if setting.key == "arrivals" {
            self.times = ImportedArrivals::default();
        }
        self.setup.setting_chosen(setting);
    }
}
