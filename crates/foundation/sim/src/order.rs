//! Stable sorting by integer keys, with little code.
//!
//! The standard sort adds a few kilobytes of WebAssembly for each type of element, so code that a
//! figure downloads calls [`sorted_by_key`] instead. All its types share the one function [`sort`].

/// Up to this many pairs, an insertion sort is faster than a radix sort, which has to count all 256
/// values of each byte.
const INSERTION_SORT_LIMIT: usize = 32;

/// The sign bit of an `f64`.
const SIGN_BIT: u64 = 1 << 63;

/// The items in ascending order of their keys. Items with equal keys keep their order.
///
/// [`sort_key`] makes a key of a float, and `!key` reverses the order.
pub fn sorted_by_key<T: Clone>(
    items: impl IntoIterator<Item = T>,
    key: impl Fn(&T) -> u64,
) -> Vec<T> {
    let items: Vec<T> = items.into_iter().collect();
    let mut pairs = Vec::with_capacity(items.len());
    for (index, item) in items.iter().enumerate() {
        pairs.push((key(item), index as u32));
    }
    sort(&mut pairs);
    pairs.iter().map(|&(_, index)| items[index as usize].clone()).collect()
}

/// Sorts (key, index) pairs by their key. Pairs with equal keys keep their order. The time is
/// proportional to the number of pairs.
#[inline(never)]
pub fn sort(pairs: &mut Vec<(u64, u32)>) {
    if pairs.len() <= INSERTION_SORT_LIMIT {
        insertion_sort(pairs);
    } else {
        radix_sort(pairs);
    }
}

fn insertion_sort(pairs: &mut [(u64, u32)]) {
    for first_unsorted in 1..pairs.len() {
        let mut index = first_unsorted;
        while index > 0 && pairs[index - 1].0 > pairs[index].0 {
            pairs.swap(index - 1, index);
            index -= 1;
        }
    }
}

/// Makes one pass of a counting sort for each byte of the keys, least significant byte first.
fn radix_sort(pairs: &mut Vec<(u64, u32)>) {
    // The bits that are not the same in all keys. A byte without such bits needs no pass.
    let differing_bits = pairs.windows(2).fold(0, |bits, next| bits | (next[0].0 ^ next[1].0));
    if differing_bits == 0 {
        return;
    }

    let mut sorted = vec![(0, 0); pairs.len()];
    for shift in (0..u64::BITS).step_by(8) {
        let byte_of = |key: u64| ((key >> shift) & 0xff) as usize;
        if byte_of(differing_bits) == 0 {
            continue;
        }

        // First count how many keys have each value of the byte. Then replace each count by the
        // position at which the keys with that value begin.
        let mut next_position = [0; 256];
        for (key, _) in pairs.iter() {
            next_position[byte_of(*key)] += 1;
        }
        let mut smaller_keys = 0;
        for entry in &mut next_position {
            let count = *entry;
            *entry = smaller_keys;
            smaller_keys += count;
        }

        for &(key, index) in pairs.iter() {
            let position = &mut next_position[byte_of(key)];
            sorted[*position] = (key, index);
            *position += 1;
        }
        std::mem::swap(pairs, &mut sorted);
    }
}

/// The floats in ascending order.
pub fn sorted_floats(values: &[f64]) -> Vec<f64> {
    // The key is enough to restore the float, so the index is not used.
    let mut pairs: Vec<(u64, u32)> = values.iter().map(|value| (sort_key(*value), 0)).collect();
    sort(&mut pairs);
    pairs.into_iter().map(|(key, _)| from_sort_key(key)).collect()
}

/// Maps a float to an integer that sorts in the same way: in the order of `f64::total_cmp`.
pub fn sort_key(value: f64) -> u64 {
    // The bits of positive floats already sort correctly, and setting the top bit puts them above
    // the negative ones. The bits of negative floats sort in reverse, so they are inverted.
    let bits = value.to_bits();
    if value.is_sign_negative() { !bits } else { bits | SIGN_BIT }
}

/// Turns an integer from [`sort_key`] back into its float.
pub fn from_sort_key(key: u64) -> f64 {
    let was_negative = (key & SIGN_BIT) == 0;
    f64::from_bits(if was_negative { !key } else { key & !SIGN_BIT })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::collection::vec;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn sorts_like_the_standard_stable_sort(
            any_keys in vec(any::<u64>(), 0..60),
            keys_with_many_ties in vec(0u64..4, 0..60),
        ) {
            for keys in [any_keys, keys_with_many_ties] {
                let numbered = || keys.iter().copied().enumerate();
                let mut expected: Vec<_> = numbered().collect();
                expected.sort_by_key(|(_, key)| *key);
                prop_assert_eq!(sorted_by_key(numbered(), |(_, key)| *key), expected);
            }
        }

        #[test]
        fn sort_keys_keep_the_order_and_the_bits_of_floats(a in any::<f64>(), b in any::<f64>()) {
            prop_assert_eq!(sort_key(a).cmp(&sort_key(b)), a.total_cmp(&b));
            prop_assert_eq!(from_sort_key(sort_key(a)).to_bits(), a.to_bits());
        }
    }
}
