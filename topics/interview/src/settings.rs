//! What the reader can do in a run. An interview has no settings: the form changes its record
//! instead.

use explainer::SettingRules;
use serde::{Deserialize, Serialize};

explainer::settings! {
    pub struct Settings {}
}

impl SettingRules for Settings {
    /// The variant takes the place of the seed.
    fn has_use_for(&self, name: &str) -> bool {
        name != "seed"
    }
}

/// Actions play a moment of an interview, for the picture and for lessons. They leave its record as
/// it is.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Turns to the next of the problems.
    Next,
    /// Puts the answer to the question with this key on the whiteboard.
    Ask(String),
    /// Shows the true values beside the estimates.
    HandIn,
    /// Multiplies the estimate of a quantity.
    Times(String, u32),
    /// Runs this approach to the present decision.
    Try(String),
    /// Runs the present decision with the interviewer's `first` or `second` answer.
    Suppose(String),
    /// Runs the design with a part's option at another value.
    Set(String, String, String),
}

impl explainer::LinkAction for Action {}
