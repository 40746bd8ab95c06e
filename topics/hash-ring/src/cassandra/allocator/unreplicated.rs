//! Tokens on a ring where each key has one replica: the newcomer cuts the longest ranges of the
//! fullest nodes, the *givers*. A *range* is the arc that ends at a token. All lengths and shares
//! are fractions of the whole ring.

use super::{Newcomer, Token, cut_range, largest_first, next_node, previous, share, splits};

/// The newcomer takes at least this part of a range that it cuts, and leaves at least as much.
const SMALLEST_PART: f64 = 0.1;

pub fn allocate(ring: Vec<Token>, newcomer: &Newcomer) -> Vec<i64> {
    let wanted = newcomer.token_count;
    let range_length = |index: usize| share(previous(&ring, index).value, ring[index].value);
    let lengths: Vec<f64> = (0..ring.len()).map(range_length).collect();
    let mut node_shares = vec![0.0; next_node(&ring)];
    for (token, length) in ring.iter().zip(&lengths) {
        node_shares[token.node] += length;
    }
    let (givers, mean_share) = choose_givers(&node_shares, wanted);

    // The givers' remaining shares are meant to differ a little, by up to `spread`, so that the
    // next newcomer finds clearly fullest nodes.
    let nodes = node_shares.iter().filter(|share| **share > 0.0).count();
    let narrowing = ((wanted + 1) as f64 / (nodes + 1) as f64).min(1.0);
    let spread = mean_share * narrowing * 2.0 / (2 * wanted + 1) as f64;

    let longest_first = largest_first(&lengths);
    let mut chosen = Vec::new();
    for (nth, giver) in givers.iter().copied().enumerate() {
        // The cuts are dealt out evenly. The fullest givers get those that are left over.
        let mut cuts = wanted / givers.len();
        if nth < wanted % givers.len() {
            cuts += 1;
        }
        let givers_ranges =
            longest_first.iter().copied().filter(|index| ring[*index].node == giver);
        let ranges_to_cut: Vec<usize> = givers_ranges.take(cuts).collect();

        // The newcomer takes the same fraction of each of these ranges.
        let remaining_share = mean_share + spread / 2.0 - spread * nth as f64 / givers.len() as f64;
        let total_length: f64 = ranges_to_cut.iter().map(|index| lengths[*index]).sum();
        let fraction = (node_shares[giver] - remaining_share) / total_length;
        let fraction = fraction.clamp(SMALLEST_PART, 1.0 - SMALLEST_PART);
        chosen.extend(ranges_to_cut.iter().map(|index| cut_range(&ring, *index, fraction)));
    }

    // The givers may have too few ranges, as on an empty ring.
    if chosen.len() < wanted { splits::allocate(ring, newcomer) } else { chosen }
}

/// Up to `limit` of the fullest nodes, as long as each has more than the mean share of them and the
/// newcomer. Returns that mean, too.
fn choose_givers(node_shares: &[f64], limit: usize) -> (Vec<usize>, f64) {
    let mut givers = Vec::new();
    let mut total_share = 0.0;
    let mut mean_share = 0.0;
    for node in largest_first(node_shares).into_iter().take(limit) {
        total_share += node_shares[node];
        // The total would be divided among the earlier givers, this node and the newcomer.
        let mean_with_node = total_share / (givers.len() + 2) as f64;
        if node_shares[node] <= mean_with_node {
            break;
        }
        givers.push(node);
        mean_share = mean_with_node;
    }
    (givers, mean_share)
}
