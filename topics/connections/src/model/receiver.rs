//! Puts segments back in order. TCP has one stream for the whole connection, and QUIC one for each
//! file.

use std::collections::VecDeque;

#[derive(Default)]
pub struct Receiver {
    /// For each stream, the segments that are not yet handed over, and whether each has arrived.
    streams: Vec<VecDeque<(u32, bool)>>,
}

impl Receiver {
    /// Gives a new segment the next place in a stream. Real segments carry their place in their
    /// header.
    pub fn assign(&mut self, stream: usize, segment: u32) {
        self.streams.resize(self.streams.len().max(stream + 1), VecDeque::new());
        self.streams[stream].push_back((segment, false));
    }

    /// Returns the segments that the application can have now.
    pub fn receive(&mut self, stream: usize, segment: u32) -> Vec<u32> {
        let Some(places) = self.streams.get_mut(stream) else { return Vec::new() };
        if let Ok(place) = places.binary_search_by_key(&segment, |place| place.0) {
            places[place].1 = true;
        }
        std::iter::from_fn(|| places.pop_front_if(|place| place.1)).map(|place| place.0).collect()
    }
}
