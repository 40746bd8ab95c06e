//! The schedule that the user has typed or pasted, and how it is stored in a link.

use crate::settings::Setting;
use explainer::{OwnData, SettingSpec, Typed};

pub const SQL_KEY: &str = "sql";
/// A longer text does not travel in a link.
pub const MOST_BYTES_IN_LINK: usize = 3_000;

/// The SQL that the user has typed. `None` while a preset is shown.
#[derive(Clone, Default)]
pub struct TypedSchedule(pub Option<String>);

impl OwnData for TypedSchedule {
    const TYPED: Option<Typed> = Some(Typed { title: "SQL of several sessions", fit: crate::fit });

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        match &self.0 {
            None => (Vec::new(), None),
            Some(text) if text.len() <= MOST_BYTES_IN_LINK => (vec![(SQL_KEY, text.clone())], None),
            Some(_) => (Vec::new(), Some("your schedule, which is too long for a link".into())),
        }
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != SQL_KEY {
            return None;
        }
        self.0 = Some(value.into());
        Some(Ok(()))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        setting.is(Setting::Preset) && self.0.is_some()
    }

    fn setting_chosen(&mut self, setting: &SettingSpec) {
        if setting.is(Setting::Preset) {
            self.0 = None;
        }
    }
}
