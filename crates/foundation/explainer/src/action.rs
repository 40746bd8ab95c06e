//! What the reader can do. Topics work with their own enum of actions, and the page with the text
//! of links.

use draw::scene::Subject;
use serde::{Serialize, de::DeserializeOwned};

/// A topic's enum of actions.
pub trait LinkAction: Serialize + DeserializeOwned + Clone + PartialEq + std::fmt::Debug {
    /// How a link spells the action: `Crash(2)` is `crash(2)`.
    fn to_link(&self) -> String {
        link::call::write(self)
    }
}

/// A button for an action that is currently possible. A `Player` has the action as the text of a
/// link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionButton<A = String> {
    pub label: String,
    pub act: A,
    /// The thing that the action affects. The button appears only while the reader follows it, or
    /// always if this is `None`.
    pub subject: Option<Subject>,
    /// The key on the keyboard that triggers the action.
    pub key: Option<char>,
}

impl<A: LinkAction> ActionButton<A> {
    /// A button that is always shown.
    pub fn new(label: &str, act: A, key: char) -> Self {
        ActionButton { label: label.into(), act, subject: None, key: Some(key) }
    }

    /// Shows the button only while the reader follows `subject`.
    pub fn about(self, subject: Subject) -> Self {
        ActionButton { subject: Some(subject), ..self }
    }

    pub(crate) fn spelt(self) -> ActionButton {
        ActionButton {
            label: self.label,
            act: self.act.to_link(),
            subject: self.subject,
            key: self.key,
        }
    }
}

/// An action whose argument the reader types, and which is therefore read like that of a link.
pub struct TextAction {
    pub label: &'static str,
    pub hint: &'static str,
    /// The action's name in links, such as `lookup`.
    pub act: &'static str,
    /// Whether the field stands before the buttons, where every window has room for it.
    pub is_main: bool,
}
