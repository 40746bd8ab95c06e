//! A question's actions, and the buttons that they make at a moment of a run.

use explainer::{ActionButton, Player};

#[derive(Debug, PartialEq)]
pub enum Action {
    /// The first of these that the topic offers at the moment: a whole action or its name, each
    /// with a label or none.
    Offered(Vec<(&'static str, &'static str)>),
    /// An action for which the topic has no button.
    Fixed {
        act: &'static str,
        label: &'static str,
    },
    /// The field of the `TextAction` with this name.
    Typed(&'static str),
    AnotherSample {
        label: &'static str,
    },
}

#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    Act(String),
    AnotherSample,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Button {
    pub label: String,
    /// `None` while it is impossible.
    pub command: Option<Command>,
}

impl Action {
    pub(crate) fn read(target: &'static str, label: &'static str) -> Action {
        if target == "another-sample" {
            return Action::AnotherSample { label };
        }
        if let Some(name) = target.strip_suffix("(_)") {
            return Action::Typed(name);
        }
        let labels = label.split('|').map(str::trim).chain(std::iter::repeat(""));
        Action::Offered(target.split('|').zip(labels).collect())
    }

    /// `None` for a field.
    pub fn button(&self, run: &dyn Player) -> Option<Button> {
        let (label, command) = match self {
            Action::Offered(choices) => return Some(first_offered(choices, &run.action_buttons())),
            Action::Typed(_) => return None,
            Action::Fixed { act, label } => (label, Command::Act(act.to_string())),
            Action::AnotherSample { label } => (label, Command::AnotherSample),
        };
        Some(Button { label: label.to_string(), command: Some(command) })
    }
}

fn first_offered(choices: &[(&str, &str)], offered: &[ActionButton]) -> Button {
    for &(wanted, label) in choices {
        let fitting = offered
            .iter()
            .filter(|it| it.act == wanted || it.act.split('(').next() == Some(wanted));
        if let Some(found) = fitting.min_by_key(|it| it.subject.is_some()) {
            let label = if label.is_empty() { &found.label } else { label };
            return Button { label: label.into(), command: Some(Command::Act(found.act.clone())) };
        }
    }
    Button { label: choices.first().map_or("", |(_, label)| label).into(), command: None }
}
