//! A list that grows at its end, and whose clones share memory. The state of a simulation is cloned
//! for each checkpoint, and the list of past events is the largest part of that state.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The number of elements in a chunk. Clones of a list share whole chunks.
const CHUNK: usize = 128;

/// A list whose clones share memory. Cloning copies one pointer per 128 elements. The first change
/// of a shared chunk copies that chunk.
pub type CowVec<T> = ChunkedVec<T, CHUNK>;

/// A [`CowVec`] with `N` elements in a chunk. Small chunks suit a state with hundreds of lists, all
/// of which grow between two checkpoints.
#[derive(Clone, Debug)]
pub struct ChunkedVec<T, const N: usize> {
    /// All chunks but the last have `N` elements, and none is empty.
    chunks: Vec<Rc<Vec<T>>>,
    len: usize,
}

impl<T, const N: usize> Default for ChunkedVec<T, N> {
    fn default() -> Self {
        ChunkedVec { chunks: Vec::new(), len: 0 }
    }
}

impl<T, const N: usize> ChunkedVec<T, N> {
    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub fn get(&self, index: usize) -> Option<&T> {
        self.chunks.get(index / N)?.get(index % N)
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
        let chunks = self.chunks.get(index / N..).unwrap_or_default();
        chunks.iter().enumerate().flat_map(move |(nth, chunk)| {
            let start = if nth == 0 { index % N } else { 0 };
            chunk.get(start..).unwrap_or_default()
        })
    }

    /// The index of the first element that fails the predicate `is_before`, by binary search, like
    /// `slice::partition_point`.
    pub fn partition_point(&self, mut is_before: impl FnMut(&T) -> bool) -> usize {
        let chunks_before =
            self.chunks.partition_point(|chunk| chunk.last().is_some_and(&mut is_before));
        match self.chunks.get(chunks_before) {
            Some(chunk) => chunks_before * N + chunk.partition_point(is_before),
            None => self.len,
        }
    }
}

impl<T: Clone, const N: usize> ChunkedVec<T, N> {
    /// Adds an element at the end and returns its index.
    pub fn push(&mut self, element: T) -> usize {
        let index = self.len;
        if index.is_multiple_of(N) {
            self.chunks.push(Rc::default());
        }
        if let Some(chunk) = self.chunks.last_mut() {
            Rc::make_mut(chunk).push(element);
        }
        self.len += 1;
        index
    }

    /// Drops the first chunk if it is full and its last element satisfies `is_old`. The remaining
    /// indexes shift down by `N`.
    pub fn drop_front_if(&mut self, is_old: impl FnOnce(&T) -> bool) {
        if self.get(N - 1).is_some_and(is_old) {
            self.chunks.remove(0);
            self.len -= N;
        }
    }

    /// Drops all elements from this index on.
    pub fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }
        self.chunks.truncate(len.div_ceil(N));
        let ends_inside_a_chunk = !len.is_multiple_of(N);
        if ends_inside_a_chunk && let Some(chunk) = self.chunks.last_mut() {
            Rc::make_mut(chunk).truncate(len % N);
        }
        self.len = len;
    }

    /// Returns a mutable reference to an element, first extending the list with defaults if it is
    /// too short.
    pub fn entry(&mut self, index: usize) -> &mut T
    where
        T: Default,
    {
        while self.len <= index {
            self.push(T::default());
        }
        let chunk = Rc::make_mut(&mut self.chunks[index / N]);
        &mut chunk[index % N]
    }

    /// Returns a mutable reference to an element. If a clone shares the element's chunk, the chunk
    /// is copied first.
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        let chunk = self.chunks.get_mut(index / N)?;
        Rc::make_mut(chunk).get_mut(index % N)
    }
}

impl<T: PartialEq, const N: usize> PartialEq for ChunkedVec<T, N> {
    fn eq(&self, other: &Self) -> bool {
        self.chunks == other.chunks
    }
}

impl<T: Eq, const N: usize> Eq for ChunkedVec<T, N> {}

/// Hashes the elements, so that equal lists have equal hashes whether or not they share chunks.
impl<T: Hash, const N: usize> Hash for ChunkedVec<T, N> {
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

    /// A `CowVec`, and the `Vec` to which the same changes are made.
    type Twins = (CowVec<u16>, Vec<u16>);

    #[derive(Clone, Debug)]
    enum Change {
        Clone,
        Truncate,
        Overwrite,
        PushSeveral,
    }

    fn any_change() -> impl Strategy<Value = Change> {
        prop_oneof![
            1 => Just(Change::Clone),
            1 => Just(Change::Truncate),
            3 => Just(Change::Overwrite),
            4 => Just(Change::PushSeveral),
        ]
    }

    /// Changes one of the lists. The random `number` selects the list, and is also the index, the
    /// length or the count that the change needs.
    fn apply(lists: &mut Vec<Twins>, change: Change, number: usize, value: u16) {
        let chosen = number % lists.len();
        let (cow_vec, vec) = &mut lists[chosen];
        match change {
            Change::Clone => {
                let copy = (cow_vec.clone(), vec.clone());
                lists.push(copy);
            }
            Change::Truncate => {
                cow_vec.truncate(number);
                vec.truncate(number);
            }
            Change::Overwrite => {
                assert_eq!(cow_vec.get_mut(number).copied(), vec.get(number).copied());
                if let Some(element) = cow_vec.get_mut(number) {
                    *element = value;
                    vec[number] = value;
                }
            }
            Change::PushSeveral => {
                for nth in 0..number as u16 % 150 {
                    assert_eq!(cow_vec.push(value ^ nth), vec.len());
                    vec.push(value ^ nth);
                }
            }
        }
    }

    fn counting_up_to(end: u16) -> CowVec<u16> {
        let mut list = CowVec::default();
        for number in 0..end {
            list.push(number);
        }
        list
    }

    proptest! {
        #[test]
        fn a_list_and_its_clones_behave_like_independent_vecs(
            steps in proptest::collection::vec((any_change(), 0usize..700, any::<u16>()), 0..60),
        ) {
            let mut lists = vec![Twins::default()];
            for (change, number, value) in steps {
                apply(&mut lists, change, number, value);
            }

            for (cow_vec, vec) in &lists {
                prop_assert_eq!(cow_vec.len(), vec.len());
                prop_assert_eq!(cow_vec.is_empty(), vec.is_empty());
                prop_assert!(cow_vec.iter().eq(vec));
                prop_assert!(cow_vec.iter().rev().eq(vec.iter().rev()));
                prop_assert_eq!(cow_vec.last(), vec.last());
                for index in [0, 1, CHUNK - 1, CHUNK, CHUNK + 1, 300, vec.len()] {
                    prop_assert!(cow_vec.from(index).eq(vec.iter().skip(index)));
                    prop_assert_eq!(cow_vec.get(index), vec.get(index));
                }
                for (other_cow_vec, other_vec) in &lists {
                    let are_equal = vec == other_vec;
                    prop_assert_eq!(cow_vec == other_cow_vec, are_equal);
                    prop_assert_eq!(digest(cow_vec) == digest(other_cow_vec), are_equal);
                }
            }
        }

        #[test]
        fn binary_search_finds_the_partition_point(len in 0u16..600, limit in 0u16..700) {
            let found = counting_up_to(len).partition_point(|number| *number < limit);
            prop_assert_eq!(found, usize::from(limit.min(len)));
        }
    }

    #[test]
    fn changing_a_clone_copies_only_one_chunk() {
        let original = counting_up_to(1_000);
        let mut clone = original.clone();

        *clone.get_mut(999).unwrap() = 7;

        let chunk_pairs = original.chunks.iter().zip(&clone.chunks);
        let shared_chunks = chunk_pairs.filter(|(a, b)| Rc::ptr_eq(a, b)).count();
        assert_eq!(original.chunks.len(), 8);
        assert_eq!(shared_chunks, 7);
    }
}
