//! How the comments of a channel reach its readers.

use std::ops::Range;

explainer::choice! {
    pub enum Fanout {
        Inbox = ("inbox", "A copy in each reader’s inbox"),
        Log = ("log", "One log, one push for each comment"),
        Batch = ("batch", "One log, pushes in batches"),
    }
}

impl Fanout {
    /// How many times one comment is stored.
    pub fn writes(self, readers: u32) -> u32 {
        if self == Fanout::Inbox { readers } else { 1 }
    }
}

/// The comments that one server has yet to push. It works in rounds: in each, it makes one push to
/// every reader, with one comment or a batch of them.
#[derive(Clone, Debug, Default, Hash)]
pub struct Backlog {
    /// How many comments have reached the server.
    arrived: u32,
    /// The comments of the current round, counted from 0. All before them have reached every
    /// reader.
    round: Range<u32>,
}

impl Backlog {
    pub fn add(&mut self) {
        self.arrived += 1;
    }

    pub fn round(&self) -> Range<u32> {
        self.round.clone()
    }

    pub fn delivered(&self) -> u32 {
        self.round.start
    }

    pub fn waiting(&self) -> u32 {
        self.arrived - self.round.end
    }

    /// Begins a round, unless one is under way or nothing waits. Returns whether it has.
    pub fn begin_round(&mut self, fanout: Fanout) -> bool {
        let can_begin = self.round.is_empty() && self.waiting() > 0;
        if can_begin {
            self.round.end += if fanout == Fanout::Batch { self.waiting() } else { 1 };
        }
        can_begin
    }

    pub fn end_round(&mut self) {
        self.round.start = self.round.end;
    }
}
