//! The messages of the cases that are drawn as sequence diagrams: retries, ETags and OAuth.

use crate::model::Status;
use derive_where::derive_where;

/// After this many messages, the reader can send no more.
pub const MOST_MESSAGES: usize = 24;

/// What kind of message this is, which decides the colour of its arrow.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Fate {
    /// A request, or any other message that carries no verdict.
    Plain,
    Granted,
    Refused,
    Lost,
}

#[derive(Clone)]
#[derive_where(Hash)]
pub struct Message {
    /// The sender and the receiver are indices of the diagram's columns, from the left.
    pub from: usize,
    pub to: usize,
    /// The label of the arrow.
    pub words: String,
    pub fate: Fate,
    /// The text under the arrow.
    #[derive_where(skip)]
    pub remark: String,
}

impl Message {
    pub fn new(from: usize, to: usize, words: &str) -> Message {
        Message { from, to, words: words.into(), fate: Fate::Plain, remark: String::new() }
    }

    pub fn answer(from: usize, to: usize, status: Status) -> Message {
        let fate = if status.is_success() { Fate::Granted } else { Fate::Refused };
        Message { fate, ..Message::new(from, to, &status.in_words()) }
    }
}
