//! Which client a configuration is for. Its defaults decide all that the paste does not state.

use explainer::own_data::{Interpretation, Pick, Text};
use explainer::{Assignment, Kind, SettingRules};

/// The name of the choice, on the page and in `native read KIND FILE client=sarama`.
const ROLE: &str = "client";
const QUESTION: &str =
    "Which client is this for? The paste does not show it, and clients have different defaults.";

/// A topic's setting that names the client. `SettingRules::real_defaults` gives that client's
/// defaults.
pub struct Clients {
    /// The setting's option for a client that the paste shows beyond doubt.
    pub detect: fn(&Text) -> Option<Assignment>,
    /// Its option for a client that is not known.
    pub unknown: fn() -> Assignment,
}

impl Clients {
    /// Returns the client that the user has chosen, or else the detected one, and the list that
    /// shows it.
    pub fn settle<S: SettingRules>(&self, text: &Text) -> (Assignment, Interpretation) {
        let unknown = (self.unknown)();
        let options =
            match S::SCHEMA.iter().find(|spec| spec.key == unknown.key).map(|spec| spec.kind) {
                Some(Kind::Choice(options)) => options,
                _ => &[],
            };
        let mut client = (self.detect)(text).unwrap_or(unknown);
        if let Some(choice) = text.choices.iter().rfind(|choice| choice.role == ROLE) {
            let index = options
                .iter()
                .position(|(word, label)| choice.option == *word || choice.option == *label);
            client.value = index.map_or(unknown.value, |index| index as i64);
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
