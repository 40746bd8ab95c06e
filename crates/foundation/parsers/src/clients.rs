//! Decides which client library a pasted configuration is for, such as Kafka's Java client or
//! Sarama. That matters because the client's defaults apply to all that the paste does not state.

use explainer::own_data::{Interpretation, Pick, Text};
use explainer::{Assignment, Kind, SettingRules};

/// The name of this decision, on the page and in `native read KIND FILE client=sarama`.
const ROLE: &str = "client";
const QUESTION: &str =
    "Which client is this for? The paste does not show it, and clients have different defaults.";

/// Describes the setting with which a topic selects the client. `SettingRules::real_defaults` gives
/// that client's defaults.
pub struct Clients {
    /// Selects the client, if the paste shows it beyond doubt.
    pub detect: fn(&Text) -> Option<Assignment>,
    /// Selects the option for an unknown client.
    pub unknown: fn() -> Assignment,
}

impl Clients {
    /// Returns the client that the user has chosen, or else the detected one. The `Interpretation`
    /// shows this decision to the user, who can change it.
    pub fn settle<S: SettingRules>(&self, text: &Text) -> (Assignment, Interpretation) {
        let unknown = (self.unknown)();
        let options = options_of::<S>(unknown.key);

        let mut client = (self.detect)(text).unwrap_or(unknown);
        if let Some(choice) = text.choices.iter().rfind(|choice| choice.role == ROLE) {
            let chosen_index = options
                .iter()
                .position(|(word, label)| choice.option == *word || choice.option == *label);
            client.value = chosen_index.map_or(unknown.value, |index| index as i64);
        }

        let pick = Pick {
            role: ROLE,
            options: options.iter().map(|(_, label)| label.to_string()).collect(),
            chosen: client.value as usize,
            question: if client == unknown { Some(QUESTION.into()) } else { None },
        };
        (client, Interpretation { picks: vec![pick], ..Interpretation::default() })
    }
}

/// The options of a setting, each as its word in links and its label on the page.
fn options_of<S: SettingRules>(key: &str) -> &'static [(&'static str, &'static str)] {
    let spec = S::SCHEMA.iter().find(|spec| spec.key == key);
    match spec.map(|spec| spec.kind) {
        Some(Kind::Choice(options)) => options,
        _ => &[],
    }
}
