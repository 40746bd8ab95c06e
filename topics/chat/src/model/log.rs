//! The stored messages of one conversation.

/// The id that a sender gives a message. It stays the same when the message is sent again.
pub type MessageId = u32;

/// A message that a server has accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub message: MessageId,
    /// The Snowflake id from the server that accepted it.
    pub stamp: u64,
    /// Its place in the log, counted from 1. `None` if it was never stored.
    pub number: Option<u32>,
}

/// How much of the log a device has received.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Cursor {
    /// It has this number, and all before it.
    Number(u32),
    /// This is the largest Snowflake id that it has.
    Stamp(u64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Appended {
    pub entry: Entry,
    /// Whether the log had the message before, and has stored nothing.
    pub is_duplicate: bool,
}

#[derive(Clone, Debug, Hash)]
pub struct Log {
    entries: Vec<Entry>,
    deduplicates: bool,
}

impl Log {
    /// A log that `deduplicates` recognises a retry by its message id, and stores it only once.
    pub fn new(deduplicates: bool) -> Log {
        Log { entries: Vec::new(), deduplicates }
    }

    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Stores a message under the next number. A duplicate gets the answer that its first try got.
    pub fn append(&mut self, message: MessageId, stamp: u64) -> Appended {
        if self.deduplicates
            && let Some(stored) = self.entries.iter().find(|entry| entry.message == message)
        {
            return Appended { entry: *stored, is_duplicate: true };
        }
        let entry = Entry { message, stamp, number: Some(self.entries.len() as u32 + 1) };
        self.entries.push(entry);
        Appended { entry, is_duplicate: false }
    }

    /// The entries after a cursor, which a device fetches to catch up.
    pub fn after(&self, cursor: Cursor) -> Vec<Entry> {
        let is_later = |entry: &Entry| match cursor {
            Cursor::Number(number) => entry.number > Some(number),
            Cursor::Stamp(stamp) => entry.stamp > stamp,
        };
        self.entries.iter().copied().filter(is_later).collect()
    }
}
