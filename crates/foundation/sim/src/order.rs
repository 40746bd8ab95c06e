//! Sorting by integer keys. The standard sort adds a few kilobytes of WebAssembly per element type,
//! so all lists share one function that sorts (key, index) pairs.

/// Sorts pairs by their first number; equal ones keep their order. It is a radix sort by bytes, so
/// its time is proportional to the number of pairs. Bytes that are the same in all numbers are
/// skipped.
#[inline(never)]
pub fn sort(pairs: &mut Vec<(u64, u32)>) {
    // For a few pairs, counting 256 values of each byte takes much longer than an insertion sort.
    if pairs.len() <= 32 {
        for end in 1..pairs.len() {
            let mut place = end;
            while place > 0 && pairs[place - 1].0 > pairs[place].0 {
                pairs.swap(place - 1, place);
                place -= 1;
            }
        }
        return;
    }
    let differ = pairs.windows(2).fold(0, |bits, pair| bits | (pair[0].0 ^ pair[1].0));
    let mut other = vec![(0, 0); if differ == 0 { 0 } else { pairs.len() }];
    for shift in (0..64).step_by(8).filter(|shift| differ >> shift & 0xff != 0) {
        let byte = |pair: &(u64, u32)| (pair.0 >> shift & 0xff) as usize;
        let mut next = [0; 256];
        for pair in pairs.iter() {
            next[byte(pair)] += 1;
        }
        let mut sum = 0;
        for count in &mut next {
            sum += std::mem::replace(count, sum);
        }
        for pair in pairs.iter() {
            let place = &mut next[byte(pair)];
            other[*place] = *pair;
            *place += 1;
        }
        std::mem::swap(pairs, &mut other);
    }
}

/// The indices that sort `keys` in ascending order (a stable argsort).
pub fn sorted_indices(keys: &[u64]) -> Vec<u32> {
    let mut pairs: Vec<(u64, u32)> = keys.iter().copied().zip(0..).collect();
    sort(&mut pairs);
    pairs.iter().map(|pair| pair.1).collect()
}

/// The floats in ascending order.
pub fn sorted_floats(values: &[f64]) -> Vec<f64> {
    let mut pairs: Vec<(u64, u32)> = values.iter().map(|v| (sort_key(*v), 0)).collect();
    sort(&mut pairs);
    pairs.into_iter().map(|pair| from_sort_key(pair.0)).collect()
}

/// Maps a float to an integer that sorts in the same way: in the order of `f64::total_cmp`.
pub fn sort_key(v: f64) -> u64 {
    let bits = v.to_bits();
    if bits >> 63 == 1 { !bits } else { bits | 1 << 63 }
}

/// Turns an integer from [`sort_key`] back into its float.
pub fn from_sort_key(rank: u64) -> f64 {
    f64::from_bits(if rank >> 63 == 1 { rank & !(1 << 63) } else { !rank })
}

/// Sorts by timestamp. The sort is stable.
pub fn by_time<T>(things: Vec<(super::Micros, T)>) -> Vec<(super::Micros, T)> {
    let times: Vec<u64> = things.iter().map(|thing| thing.0).collect();
    let mut things: Vec<Option<(super::Micros, T)>> = things.into_iter().map(Some).collect();
    sorted_indices(&times)
        .into_iter()
        .filter_map(|place| things.get_mut(place as usize)?.take())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn as_the_standard_library_sorts(wide in proptest::collection::vec(any::<u64>(), 0..60),
                                         narrow in proptest::collection::vec(0u64..4, 0..60)) {
            for keys in [wide, narrow] {
                let mut expected: Vec<u32> = (0..keys.len() as u32).collect();
                expected.sort_by_key(|place| keys[*place as usize]);
                prop_assert_eq!(sorted_indices(&keys), expected);
            }
        }

        #[test]
        fn floats_in_their_total_order(a in any::<f64>(), b in any::<f64>()) {
            prop_assert_eq!(sort_key(a).cmp(&sort_key(b)), a.total_cmp(&b));
            prop_assert_eq!(from_sort_key(sort_key(a)).to_bits(), a.to_bits());
        }
    }
}
