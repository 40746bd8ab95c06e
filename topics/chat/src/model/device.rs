//! A conversation as one device has it.

use super::{Cursor, Entry, MessageId};

explainer::choice! {
    /// What decides the place of a message on a screen.
    pub enum Order {
        Number = ("number", "Its sequence number"),
        Clock = ("clock", "Its timestamp (Snowflake id)"),
        Arrival = ("arrival", "Its arrival on the device"),
    }
}

/// How far a message has come.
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
    knows_ids: bool,
    screen: Vec<Bubble>,
    outbox: Vec<MessageId>,
}

impl Device {
    pub fn new(order: Order, knows_ids: bool) -> Device {
        Device { order, knows_ids, screen: Vec::new(), outbox: Vec::new() }
    }

    /// The bubbles from top to bottom.
    pub fn screen(&self) -> &[Bubble] {
        &self.screen
    }

    /// The messages that are sent again and again, until their ack comes.
    pub fn outbox(&self) -> &[MessageId] {
        &self.outbox
    }

    pub fn entries(&self) -> impl Iterator<Item = Entry> {
        self.screen.iter().filter_map(|bubble| bubble.entry)
    }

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
            self.screen.retain(|bubble| bubble.message != entry.message || bubble.entry.is_some());
        } else {
            self.show(entry, self.draft_of(entry.message));
        }
    }

    /// Takes a message that was pushed or fetched. Returns whether it makes the screen change.
    pub fn receive(&mut self, entry: Entry) -> bool {
        let is_new = !self.has(entry);
        if is_new {
            self.show(entry, self.draft_of(entry.message).filter(|_| self.knows_ids));
        }
        is_new
    }

    pub fn cursor(&self) -> Cursor {
        match self.order {
            Order::Clock => {
                Cursor::Stamp(self.entries().map(|entry| entry.stamp).max().unwrap_or(0))
            }
            Order::Number | Order::Arrival => {
                let has = |number: &u32| self.entries().any(|entry| entry.number == Some(*number));
                Cursor::Number((1..).take_while(has).last().unwrap_or(0))
            }
        }
    }

    /// Whether the numbers show that a message is missing. Ids by clock never do.
    pub fn has_gap(&self) -> bool {
        matches!(self.cursor(), Cursor::Number(cursor) if self.entries().any(|entry| entry.number > Some(cursor)))
    }

    fn has(&self, entry: Entry) -> bool {
        self.entries().any(|known| {
            known.stamp == entry.stamp || (self.knows_ids && known.message == entry.message)
        })
    }

    fn draft_of(&self, message: MessageId) -> Option<usize> {
        self.screen.iter().position(|bubble| bubble.message == message && bubble.entry.is_none())
    }

    /// Puts an entry on the screen, in place of the bubble at the index `draft`.
    fn show(&mut self, entry: Entry, draft: Option<usize>) {
        if let Some(draft) = draft {
            self.screen.remove(draft);
        }
        let first_later = |is_later: &dyn Fn(Entry) -> bool| {
            self.screen.iter().position(|bubble| bubble.entry.is_none_or(is_later))
        };
        let place = match self.order {
            Order::Number => first_later(&|other| other.number > entry.number),
            Order::Clock => first_later(&|other| other.stamp > entry.stamp),
            Order::Arrival => draft,
        };
        self.screen.insert(
            place.unwrap_or(self.screen.len()),
            Bubble { message: entry.message, entry: Some(entry) },
        );
    }
}
