//! A queue of future events, ordered by time. Events at the same time keep the order in which they
//! were scheduled.

use super::Micros;
use std::collections::VecDeque;

/// The maximum number of events in a chunk. A larger chunk is split in two.
const CHUNK: usize = 256;

#[derive(Clone, Debug, Hash)]
pub struct Queue<E> {
    /// Future events, sorted by time, in non-empty chunks. Deques compile to less code than a map,
    /// and chunking keeps insertion cheap with tens of thousands of events.
    chunks: VecDeque<VecDeque<(Micros, E)>>,
}

impl<E> Default for Queue<E> {
    fn default() -> Self {
        Queue { chunks: VecDeque::new() }
    }
}

impl<E> Queue<E> {
    pub fn schedule(&mut self, at: Micros, event: E) {
        let index = self.chunks.partition_point(|chunk| chunk[0].0 <= at).saturating_sub(1);
        let Some(chunk) = self.chunks.get_mut(index) else {
            return self.chunks.push_back([(at, event)].into());
        };
        chunk.insert(chunk.partition_point(|(then, _)| *then <= at), (at, event));
        if chunk.len() > CHUNK {
            let later = chunk.split_off(CHUNK / 2);
            self.chunks.insert(index + 1, later);
        }
    }

    /// Removes the earliest event and returns it, if it is at or before `to`.
    pub fn pop(&mut self, to: Micros) -> Option<(Micros, E)> {
        let first = self.chunks.front_mut()?.pop_front_if(|(at, _)| *at <= to);
        self.chunks.pop_front_if(|chunk| chunk.is_empty());
        first
    }

    pub fn next_at(&self) -> Option<Micros> {
        Some(self.chunks.front()?.front()?.0)
    }

    pub fn last_at(&self) -> Option<Micros> {
        Some(self.chunks.back()?.back()?.0)
    }

    pub fn count(&self) -> usize {
        self.chunks.iter().map(VecDeque::len).sum()
    }

    pub fn retain(&mut self, mut keep: impl FnMut(Micros, &E) -> bool) {
        self.chunks.iter_mut().for_each(|chunk| chunk.retain(|(at, event)| keep(*at, event)));
        self.chunks.retain(|chunk| !chunk.is_empty());
    }

    /// Moves all events earlier by `by`. Events that would then be before 0 are moved to 0.
    pub fn rebase(&mut self, by: Micros) {
        self.chunks.iter_mut().flatten().for_each(|(at, _)| *at = at.saturating_sub(by));
    }

    pub fn iter(&self) -> impl Iterator<Item = (Micros, &E)> {
        self.chunks.iter().flatten().map(|(at, event)| (*at, event))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn order_holds_across_chunks() {
        let mut queue = Queue::default();
        let mut all: Vec<_> = (0..3_000).map(|nth| (nth * 7 % 5, nth)).collect();
        all.iter().for_each(|(at, nth)| queue.schedule(*at, *nth));
        all.sort();
        assert!(std::iter::from_fn(|| queue.pop(9)).eq(all));
    }

    #[test]
    fn same_time_first_come_first_served() {
        let mut queue = Queue::default();
        queue.schedule(5, 'b');
        queue.schedule(3, 'a');
        queue.schedule(5, 'c');
        assert_eq!(queue.pop(4), Some((3, 'a')));
        assert_eq!(queue.pop(4), None);
        assert_eq!(
            (queue.pop(5), queue.pop(9), queue.pop(9)),
            (Some((5, 'b')), Some((5, 'c')), None)
        );
    }
}
