//! One device's copy of a conversation: the messages on its screen, and its outbox.
//!
//! A message that is written on the device appears at once as a draft. It moves to its final
//! position when the server's acknowledgement (ack) brings its log entry.

use super::{Cursor, Entry, MessageId};

explainer::choice! {
    /// What decides the place of a message on a screen.
    pub enum Order {
        Number = ("number", "Its sequence number"),
        Clock = ("clock", "Its timestamp (Snowflake id)"),
        Arrival = ("arrival", "Its arrival on the device"),
    }
}

/// The delivery status that a sender sees beside a message, in the order of progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mark {
    Waiting,
    Sent,
    Delivered,
    Read,
}

/// A message on a screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Bubble {
    pub message: MessageId,
    /// `None` for a message that was written here, until a server has accepted it.
    pub entry: Option<Entry>,
}

#[derive(Clone, Debug, Hash)]
pub struct Device {
    order: Order,
    /// Whether two entries with the same message id are recognised as one message.
    deduplicates: bool,
    screen: Vec<Bubble>,
    outbox: Vec<MessageId>,
}

impl Device {
    pub fn new(order: Order, deduplicates: bool) -> Device {
        Device { order, deduplicates, screen: Vec::new(), outbox: Vec::new() }
    }

    /// The bubbles from top to bottom.
    pub fn screen(&self) -> &[Bubble] {
        &self.screen
    }

    /// The messages that are sent again and again, until their ack comes.
    pub fn outbox(&self) -> &[MessageId] {
        &self.outbox
    }

    /// The accepted messages on the screen, from top to bottom. Drafts are left out.
    pub fn entries(&self) -> impl Iterator<Item = Entry> {
        self.screen.iter().filter_map(|bubble| bubble.entry)
    }

    /// How many times the message is on the screen.
    pub fn copies(&self, message: MessageId) -> usize {
        self.screen.iter().filter(|bubble| bubble.message == message).count()
    }

    pub fn write(&mut self, message: MessageId) {
        self.screen.push(Bubble { message, entry: None });
        self.outbox.push(message);
    }

    /// Takes the ack of a message that was written here.
    pub fn acknowledge(&mut self, entry: Entry) {
        self.outbox.retain(|message| *message != entry.message);
        if self.has(entry) {
            // The entry was fetched before its ack came, so only the draft needs to go.
            self.screen.retain(|bubble| bubble.message != entry.message || bubble.entry.is_some());
        } else {
            self.show(entry, self.draft_of(entry.message));
        }
    }

    /// Takes a message that was pushed or fetched. Returns whether it makes the screen change.
    pub fn receive(&mut self, entry: Entry) -> bool {
        if self.has(entry) {
            return false;
        }
        // Without ids, the device cannot recognise that the entry is one of its own drafts.
        let draft = if self.deduplicates { self.draft_of(entry.message) } else { None };
        self.show(entry, draft);
        true
    }

    /// The point in the log after which the device asks for entries when it catches up.
    pub fn cursor(&self) -> Cursor {
        match self.order {
            Order::Clock => {
                let latest = self.entries().map(|entry| entry.stamp).max();
                Cursor::Stamp(latest.unwrap_or(0))
            }
            Order::Number | Order::Arrival => {
                let has = |number: &u32| self.entries().any(|entry| entry.number == Some(*number));
                let last_before_gap = (1..).take_while(has).last();
                Cursor::Number(last_before_gap.unwrap_or(0))
            }
        }
    }

    /// Whether the sequence numbers show that a message is missing. Timestamps cannot show that.
    pub fn has_gap(&self) -> bool {
        let Cursor::Number(cursor) = self.cursor() else { return false };
        self.entries().any(|entry| entry.number > Some(cursor))
    }

    fn has(&self, entry: Entry) -> bool {
        self.entries().any(|known| {
            known.stamp == entry.stamp || (self.deduplicates && known.message == entry.message)
        })
    }

    /// The index on the screen of the message's draft.
    fn draft_of(&self, message: MessageId) -> Option<usize> {
        self.screen.iter().position(|bubble| bubble.message == message && bubble.entry.is_none())
    }

    /// Puts an entry on the screen, in place of the bubble at the index `draft`.
    fn show(&mut self, entry: Entry, draft: Option<usize>) {
        if let Some(draft) = draft {
            self.screen.remove(draft);
        }

        // Drafts count as later than every entry, so they stay at the bottom.
        let first_later = |is_later: &dyn Fn(Entry) -> bool| {
            self.screen.iter().position(|bubble| bubble.entry.is_none_or(is_later))
        };
        let place = match self.order {
            Order::Number => first_later(&|other| other.number > entry.number),
            Order::Clock => first_later(&|other| other.stamp > entry.stamp),
            Order::Arrival => draft,
        };
        let bubble = Bubble { message: entry.message, entry: Some(entry) };
        self.screen.insert(place.unwrap_or(self.screen.len()), bubble);
    }
}
