//! The text and colour with which a node's state and a message are displayed.

use crate::{NodeId, name};
use derive_where::derive_where;
use draw::motion::MessageKind;
use draw::scene::Token;

/// A node's current state, such as “leader”.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[derive_where(Hash)]
pub struct Status {
    #[derive_where(skip)]
    pub word: &'static str,
    /// The highlight colour for a notable status, such as leader. `None` for an ordinary status.
    pub hue: Option<Token>,
}

impl Status {
    pub const fn plain(word: &'static str) -> Status {
        Status { word, hue: None }
    }

    pub const fn marked(word: &'static str, hue: Token) -> Status {
        Status { word, hue: Some(hue) }
    }
}

/// A message's display style and text. The text is formatted lazily, because most messages are
/// never drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[derive_where(Hash)]
pub struct Label {
    /// The text template: `#` is replaced by `number`, and `@` by the name of the node whose ID is
    /// `number`.
    #[derive_where(skip)]
    words: &'static str,
    number: u32,
    pub look: MessageKind,
    pub hue: Token,
}

impl Label {
    pub const fn request(words: &'static str, hue: Token) -> Label {
        Label { words, number: 0, look: MessageKind::Request, hue }
    }

    pub const fn reply(words: &'static str, hue: Token) -> Label {
        Label { words, number: 0, look: MessageKind::Reply, hue }
    }

    /// Sets the number that replaces `#` or `@`.
    pub fn of(self, number: impl Into<u32>) -> Label {
        Label { number: number.into(), ..self }
    }

    /// The number that `of` has set, such as the number of the entry which the message carries.
    pub fn number(&self) -> u32 {
        self.number
    }

    /// Whether the message is background traffic, such as a heartbeat. Such messages are grey and
    /// do not keep a run from ending.
    pub fn is_routine(&self) -> bool {
        self.hue == Token::Soft
    }

    /// Fills in the label's template. `nodes` is the cluster size, which determines how nodes are
    /// named.
    pub fn text(&self, nodes: usize) -> String {
        let mut text = String::new();
        for letter in self.words.chars() {
            match letter {
                '#' => text += &self.number.to_string(),
                '@' => text += &name(self.number as NodeId, nodes),
                letter => text.push(letter),
            }
        }
        text
    }
}
