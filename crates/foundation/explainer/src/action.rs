//! Actions: what the user does during a simulation, such as crashing a server.
//!
//! Each topic has its own enum of actions. The web page knows no topic's types, so it handles an
//! action as the text that a link has for it, such as `crash(2)`.

use draw::scene::Subject;
use serde::{Serialize, de::DeserializeOwned};

/// A topic's enum of actions.
pub trait LinkAction: Serialize + DeserializeOwned + Clone + PartialEq + std::fmt::Debug {
    /// How a link spells the action: `Crash(2)` is `crash(2)`.
    fn to_link(&self) -> String {
        link::call::write(self)
    }
}

/// A button for an action that is currently possible. `A` is the topic's enum of actions, or the
/// action's text once the button has been handed to the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionButton<A = String> {
    pub label: String,
    pub act: A,
    /// The object that the action affects. The button appears only while the user has selected that
    /// object, or always if this is `None`.
    pub subject: Option<Subject>,
    /// The key on the keyboard that triggers the action.
    pub key: Option<char>,
}

impl<A: LinkAction> ActionButton<A> {
    /// A button that is always shown.
    pub fn new(label: &str, act: A, key: char) -> Self {
        ActionButton { label: label.into(), act, subject: None, key: Some(key) }
    }

    /// Shows the button only while the user has selected `subject`.
    pub fn about(self, subject: Subject) -> Self {
        ActionButton { subject: Some(subject), ..self }
    }

    /// Replaces the typed action by its text in links.
    pub(crate) fn into_untyped(self) -> ActionButton {
        ActionButton {
            label: self.label,
            act: self.act.to_link(),
            subject: self.subject,
            key: self.key,
        }
    }
}

/// An action whose argument the user types into a field, such as the key to look up. The typed text
/// is parsed like an action in a link.
pub struct TextAction {
    pub label: &'static str,
    pub hint: &'static str,
    /// The action's name in links, such as `lookup`.
    pub act: &'static str,
    /// Whether the field comes before the buttons, where even a small window has room for it.
    pub is_main: bool,
}
