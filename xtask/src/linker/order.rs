//! Orders the functions of a file so that each follows a similar one. Brotli needs fewer bits to
//! refer to nearby bytes.
//!
//! A function's *features* are hashes of short sequences of its bytes, and its callees. Two
//! functions are the more similar, the larger the share of their features that they have in common.

use std::cmp::Reverse;

use super::{Function, FunctionId, Program};

/// One in this many sequences of bytes is compared, which saves time.
const SAMPLING: u64 = 2;
/// A feature of more functions than this says little about their similarity.
const MOST_OWNERS: usize = 48;

/// Starts with the first function, and always continues with the most similar one that is left.
pub fn by_similarity(program: &Program, ids: &[FunctionId]) -> Vec<FunctionId> {
    let buckets = 1 + ids.iter().map(|id| program.function(*id).code.len()).sum::<usize>();
    // For each feature, the functions that have it and are not yet placed. Functions are positions
    // in `ids`.
    let mut owners = vec![Vec::new(); buckets + program.functions.len()];
    let mut features = vec![Vec::new(); ids.len()];
    for (function, id) in ids.iter().enumerate() {
        for feature in features_of(program.function(*id), buckets) {
            if owners[feature].last() != Some(&function) {
                owners[feature].push(function);
                features[function].push(feature);
            }
        }
    }

    let mut order = Vec::new();
    let mut is_placed = vec![false; ids.len()];
    // For each candidate, how many features it shares with the function that was placed last.
    let mut shared = vec![0; ids.len()];
    let mut rest = 0..ids.len();
    let mut next = rest.next();
    while let Some(function) = next {
        order.push(ids[function]);
        is_placed[function] = true;
        let mut candidates = Vec::new();
        for feature in &features[function] {
            let others = &mut owners[*feature];
            if let Ok(at) = others.binary_search(&function) {
                others.remove(at);
            }
            if others.len() > MOST_OWNERS {
                continue;
            }
            for &other in &*others {
                if shared[other] == 0 {
                    candidates.push(other);
                }
                shared[other] += 1;
            }
        }
        // Continue with the most similar candidate, or else with the first unplaced function.
        let per_mille = |other: usize| {
            1000 * shared[other] / (features[function].len() + features[other].len())
        };
        let nearest =
            candidates.iter().copied().max_by_key(|other| (per_mille(*other), Reverse(*other)));
        next = nearest.or_else(|| rest.find(|other| !is_placed[*other]));
        for other in candidates {
            shared[other] = 0;
        }
    }
    order
}

/// Hashes of sequences of eight bytes, which are below `buckets`, and a number above those for each
/// callee.
fn features_of(function: &Function, buckets: usize) -> Vec<usize> {
    const FIBONACCI_MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;
    let mut features: Vec<_> = function.callees().map(|id| buckets + id as usize).collect();
    let mut window = 0u64;
    for byte in &function.code {
        window = window << 8 | u64::from(*byte);
        let hash = window.wrapping_mul(FIBONACCI_MULTIPLIER) >> 32;
        if hash.is_multiple_of(SAMPLING) {
            features.push((hash / SAMPLING) as usize % buckets);
        }
    }
    features
}
