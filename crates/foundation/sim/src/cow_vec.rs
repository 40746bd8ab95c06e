//! A list that grows at its end, and whose clones share memory. The state of a simulation is cloned
//! for each checkpoint, and the list of past events is the largest part of that state.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The number of elements in a chunk. Clones of a list share whole chunks.
const CHUNK: usize = 128;

/// A list whose clones share memory. Cloning copies one pointer per 128 elements. The first change
/// of a shared chunk copies that chunk.
#[derive(Clone, Debug)]
pub struct CowVec<T> {
    /// All chunks but the last have `CHUNK` elements, and none is empty.
    chunks: Vec<Rc<Vec<T>>>,
    len: usize,
}

impl<T> Default for CowVec<T> {
    fn default() -> Self {
        CowVec { chunks: Vec::new(), len: 0 }
    }
}

impl<T> CowVec<T> {
    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub fn get(&self, index: usize) -> Option<&T> {
        self.chunks.get(index / CHUNK)?.get(index % CHUNK)
    }

    pub fn last(&self) -> Option<&T> {
        self.chunks.last()?.last()
    }

    /// All elements, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.chunks.iter().flat_map(|chunk| chunk.iter())
    }

    /// Iterates from `index` to the end, without visiting earlier elements.
    pub fn from(&self, index: usize) -> impl DoubleEndedIterator<Item = &T> {
        let chunks = self.chunks.get(index / CHUNK..).unwrap_or_default();
        let skip = move |i: usize| if i == 0 { index % CHUNK } else { 0 };
        chunks
            .iter()
            .enumerate()
            .flat_map(move |(i, chunk)| chunk.get(skip(i)..).unwrap_or_default())
    }

    /// The index of the first element that fails the predicate `before`, by binary search, like
    /// `slice::partition_point`.
    pub fn partition_point(&self, mut before: impl FnMut(&T) -> bool) -> usize {
        let full = self.chunks.partition_point(|chunk| chunk.last().is_some_and(&mut before));
        match self.chunks.get(full) {
            Some(chunk) => full * CHUNK + chunk.partition_point(before),
            None => self.len,
        }
    }
}

impl<T: Clone> CowVec<T> {
    /// Adds an element at the end and returns its index.
    pub fn push(&mut self, element: T) -> usize {
        let index = self.len;
        if index.is_multiple_of(CHUNK) {
            self.chunks.push(Rc::default());
        }
        if let Some(chunk) = self.chunks.last_mut() {
            Rc::make_mut(chunk).push(element);
        }
        self.len += 1;
        index
    }

    /// Drops the first chunk if it is full and its last element satisfies `is_old`. The remaining
    /// indexes shift down by `CHUNK`.
    pub fn drop_front_if(&mut self, is_old: impl FnOnce(&T) -> bool) {
        if self.get(CHUNK - 1).is_some_and(is_old) {
            self.chunks.remove(0);
            self.len -= CHUNK;
        }
    }

    /// Drops all elements from this index on.
    pub fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }
        self.chunks.truncate(len.div_ceil(CHUNK));
        if let Some(chunk) = self.chunks.last_mut().filter(|_| !len.is_multiple_of(CHUNK)) {
            Rc::make_mut(chunk).truncate(len % CHUNK);
        }
        self.len = len;
    }

    /// Returns a mutable reference to an element, first extending the list with defaults if it is
    /// too short.
    pub fn entry(&mut self, index: usize) -> &mut T
    where
        T: Default,
    {
        (self.len..=index).for_each(|_| _ = self.push(T::default()));
        &mut Rc::make_mut(&mut self.chunks[index / CHUNK])[index % CHUNK]
    }

    /// Returns a mutable reference to an element. If a clone shares the element's chunk, the chunk
    /// is copied first.
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        Rc::make_mut(self.chunks.get_mut(index / CHUNK)?).get_mut(index % CHUNK)
    }
}

impl<T: PartialEq> PartialEq for CowVec<T> {
    fn eq(&self, other: &Self) -> bool {
        self.chunks == other.chunks
    }
}

impl<T: Eq> Eq for CowVec<T> {}

/// Hashes the elements, so that equal lists have equal hashes whether or not they share chunks.
impl<T: Hash> Hash for CowVec<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len.hash(state);
        self.iter().for_each(|element| element.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest;
    use proptest::prelude::*;

    proptest! {
        /// A `CowVec` and its clones behave like ordinary lists that share no memory.
        #[test]
        fn is_a_list(steps in proptest::collection::vec((0u8..9, 0usize..700, any::<u16>()), 0..60)) {
            let mut lists: Vec<(CowVec<u16>, Vec<u16>)> = vec![Default::default()];
            for (kind, at, value) in steps {
                let n = lists.len();
                let (cow_vec, list) = &mut lists[at % n];
                match kind {
                    0 => {
                        let copy = (cow_vec.clone(), list.clone());
                        lists.push(copy);
                    }
                    1 => {
                        cow_vec.truncate(at);
                        list.truncate(at);
                    }
                    2..5 => {
                        prop_assert_eq!(cow_vec.get_mut(at).copied(), list.get(at).copied());
                        if let (Some(a), Some(b)) = (cow_vec.get_mut(at), list.get_mut(at)) {
                            (*a, *b) = (value, value);
                        }
                    }
                    _ => (0..at as u16 % 150).for_each(|i| {
                        assert_eq!(cow_vec.push(value ^ i), list.len());
                        list.push(value ^ i);
                    }),
                }
            }
            for (cow_vec, list) in &lists {
                prop_assert_eq!(cow_vec.len(), list.len());
                prop_assert_eq!(cow_vec.is_empty(), list.is_empty());
                prop_assert!(cow_vec.iter().eq(list));
                prop_assert!(cow_vec.iter().rev().eq(list.iter().rev()));
                prop_assert_eq!(cow_vec.last(), list.last());
                for from in [0, 1, 127, 128, 129, 300, list.len()] {
                    prop_assert!(cow_vec.from(from).eq(list.iter().skip(from)));
                    prop_assert_eq!(cow_vec.get(from), list.get(from));
                }
                for (other, other_list) in &lists {
                    prop_assert_eq!(cow_vec == other, list == other_list);
                    prop_assert_eq!(digest(cow_vec) == digest(other), list == other_list);
                }
            }
        }

        #[test]
        fn finds_by_halves(n in 0u16..600, limit in 0u16..700) {
            let mut cow_vec = CowVec::default();
            (0..n).for_each(|i| { cow_vec.push(i); });
            prop_assert_eq!(cow_vec.partition_point(|i| *i < limit), usize::from(limit.min(n)));
        }
    }

    #[test]
    fn clones_share_and_copy_only_what_changes() {
        let mut first = CowVec::default();
        (0..1_000).for_each(|i| {
            first.push(i);
        });
        let mut second = first.clone();
        if let Some(element) = second.get_mut(999) {
            *element = 7;
        }
        let shared =
            first.chunks.iter().zip(&second.chunks).filter(|(a, b)| Rc::ptr_eq(a, b)).count();
        assert_eq!((first.chunks.len(), shared), (8, 7));
    }
}
