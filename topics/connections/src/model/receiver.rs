//! Puts segments back in order. TCP has one stream for the whole connection, and QUIC one for each
//! file.

use std::collections::VecDeque;

/// A segment's place in its stream.
#[derive(Clone)]
struct Slot {
    segment: u32,
    has_arrived: bool,
}

#[derive(Default)]
pub struct Receiver {
    /// For each stream, the segments that the application does not have yet, in order.
    streams: Vec<VecDeque<Slot>>,
}

impl Receiver {
    /// Gives a new segment the next place in a stream. Real segments carry their place in their
    /// header.
    pub fn assign(&mut self, stream: usize, segment: u32) {
        self.streams.resize(self.streams.len().max(stream + 1), VecDeque::new());
        self.streams[stream].push_back(Slot { segment, has_arrived: false });
    }

    /// Returns the segments that the application can have now.
    pub fn receive(&mut self, stream: usize, segment: u32) -> Vec<u32> {
        let Some(slots) = self.streams.get_mut(stream) else { return Vec::new() };
        if let Ok(index) = slots.binary_search_by_key(&segment, |slot| slot.segment) {
            slots[index].has_arrived = true;
        }

        let mut in_order = Vec::new();
        while let Some(slot) = slots.pop_front_if(|slot| slot.has_arrived) {
            in_order.push(slot.segment);
        }
        in_order
    }
}
