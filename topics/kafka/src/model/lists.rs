//! Helpers for the lists in which the assignors keep their state, such as one entry for each
//! member.
//!
//! An index that is out of range never panics, because callers may name topics and partitions that
//! do not exist.

/// `list[index]`, or `otherwise` if the list is too short.
pub fn get_or<T: Copy>(list: &[T], index: impl Into<u32>, otherwise: T) -> T {
    list.get(index.into() as usize).copied().unwrap_or(otherwise)
}

/// `list[index] = value`, unless the list is too short.
pub fn set<T>(list: &mut [T], index: impl Into<u32>, value: T) {
    if let Some(entry) = list.get_mut(index.into() as usize) {
        *entry = value;
    }
}

/// `lists[index]`, or an empty list if there is none.
pub fn list_at<T>(lists: &[Vec<T>], index: impl Into<u32>) -> &[T] {
    lists.get(index.into() as usize).map_or(&[], Vec::as_slice)
}

/// `lists[index].push(value)`, unless there is no such list.
pub fn push_at<T>(lists: &mut [Vec<T>], index: impl Into<u32>, value: T) {
    if let Some(list) = lists.get_mut(index.into() as usize) {
        list.push(value);
    }
}

/// Removes the first occurrence of `value` from `lists[index]`, if there is one.
pub fn remove_at(lists: &mut [Vec<u32>], index: u32, value: u32) {
    if let Some(list) = lists.get_mut(index as usize)
        && let Some(position) = list.iter().position(|&entry| entry == value)
    {
        list.remove(position);
    }
}

/// The items at the given indices, in the order of the indices.
pub fn in_order<T: Copy>(items: &[T], indices: &[u32]) -> Vec<T> {
    indices.iter().filter_map(|&index| items.get(index as usize).copied()).collect()
}

/// A key that sorts by `first`, and then by `second`.
pub fn sort_key(first: u32, second: u32) -> u64 {
    (u64::from(first) << 32) | u64::from(second)
}
