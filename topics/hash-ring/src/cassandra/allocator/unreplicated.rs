//! Tokens on a ring where each key has one replica: the newcomer cuts the longest ranges of the
//! fullest nodes.

use super::{Newcomer, Token, largest_first, part_way, previous, share, splits};

/// The newcomer takes at least this part of a range that it cuts, and leaves at least as much.
const SMALLEST_PART: f64 = 0.1;

pub fn allocate(ring: Vec<Token>, newcomer: &Newcomer) -> Vec<i64> {
    let wanted = newcomer.token_count;
    let lengths: Vec<_> = (0..ring.len())
        .map(|index| share(previous(&ring, index).value, ring[index].value))
        .collect();
    let mut owned = vec![0.0; ring.iter().map(|token| token.node + 1).max().unwrap_or(0)];
    for (token, length) in ring.iter().zip(&lengths) {
        owned[token.node] += length;
    }
    let (givers, mean) = choose_givers(&owned, wanted);

    // The shares are meant to differ a little, so that the next newcomer finds clearly fullest
    // nodes.
    let nodes = owned.iter().filter(|share| **share > 0.0).count();
    let narrowing = ((wanted + 1) as f64 / (nodes + 1) as f64).min(1.0);
    let spread = mean * narrowing * 2.0 / (2 * wanted + 1) as f64;

    let longest_first = largest_first(&lengths);
    let mut chosen = Vec::new();
    for (nth, giver) in givers.iter().copied().enumerate() {
        let cuts = wanted / givers.len() + usize::from(nth < wanted % givers.len());
        let ranges: Vec<_> =
            longest_first.iter().copied().filter(|it| ring[*it].node == giver).take(cuts).collect();
        let keeps = mean + spread / 2.0 - spread * nth as f64 / givers.len() as f64;
        let part = (owned[giver] - keeps) / ranges.iter().map(|range| lengths[*range]).sum::<f64>();
        let part = part.clamp(SMALLEST_PART, 1.0 - SMALLEST_PART);
        chosen.extend(
            ranges
                .iter()
                .map(|range| part_way(previous(&ring, *range).value, ring[*range].value, part)),
        );
    }
    // The givers may have too few ranges, as on an empty ring.
    if chosen.len() < wanted { splits::allocate(ring, newcomer) } else { chosen }
}

/// The fullest nodes, as long as each has more than the mean share of them and the newcomer.
/// Returns that mean, too.
fn choose_givers(owned: &[f64], most: usize) -> (Vec<usize>, f64) {
    let mut givers = Vec::new();
    let mut sum = 0.0;
    let mut mean = 0.0;
    for node in largest_first(owned).into_iter().take(most) {
        sum += owned[node];
        let mean_with_it = sum / (givers.len() + 2) as f64;
        if owned[node] <= mean_with_it {
            break;
        }
        givers.push(node);
        mean = mean_with_it;
    }
    (givers, mean)
}
