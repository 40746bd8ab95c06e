//! Combines nodetool's listing with a `CREATE KEYSPACE` statement in the same paste, which says how
//! many replicas each data centre has.

use super::cluster::{Centre, Cluster};
use explainer::own_data::{Finding, Span, Text};
use parsers::data_centres::{self, ListedCentre, MOST_KEYSPACES};
use parsers::keyspace::{ANY_CENTRE, Replication};

/// What a keyspace says about one data centre.
#[derive(Clone, Copy)]
pub struct Replicas {
    pub factor: usize,
    /// SimpleStrategy ignores racks.
    pub spans_racks: bool,
    pub at: Span,
}

/// Gives each data centre the fewest replicas that a pasted keyspace has there.
pub fn join(cluster: &mut Cluster, text: &Text) {
    for keyspace in Replication::all_in(text.as_str()).iter().take(MOST_KEYSPACES) {
        let Some(factors) = keyspace.factors() else { continue };
        let at = text.mark(keyspace.map.lines().next().unwrap_or_default(), "Keyspace");
        for listing in cluster.listings_mut() {
            // With several data centres, SimpleStrategy's replicas may be in any of them.
            if keyspace.is_simple() && listing.centres.len() > 1 {
                continue;
            }
            for centre in &mut listing.centres {
                let named = |name: &str| factors.iter().find(|(it, _)| *it == name);
                let Some((_, factor)) = named(centre.name).or(named(ANY_CENTRE)) else { continue };
                let replicas = Replicas {
                    factor: usize::from(*factor),
                    spans_racks: !keyspace.is_simple(),
                    at,
                };
                if centre.stated.is_none_or(|earlier| replicas.factor < earlier.factor) {
                    centre.stated = Some(replicas);
                }
            }
        }
    }
}

/// Where the pasted keyspaces and drivers do not fit the listed data centres.
pub fn mismatches(cluster: &Cluster, text: &Text) -> Vec<Finding> {
    let mut centres: Vec<ListedCentre> = Vec::new();
    for listing in cluster.listings() {
        for centre in &listing.centres {
            // In an excerpt, the number of nodes is not known.
            let nodes = if listing.lacks_rows() || cluster.has_rejected_rows {
                None
            } else {
                Some(centre.nodes.len())
            };
            match centres.iter_mut().find(|known| known.name == centre.name) {
                Some(known) => known.nodes = known.nodes.max(nodes),
                None => centres.push(ListedCentre { name: centre.name, nodes }),
            }
        }
    }
    data_centres::mismatches(text, &centres)
}

/// The percentage of the ring on the nodes that are down: by Owns if that counts one replica, or
/// else by tokens.
pub fn down_percent(centre: &Centre) -> usize {
    let has_shares = centre.owns_one_replica();
    let mut all = 0.0;
    let mut down = 0.0;
    for node in centre.members() {
        let share = match node.owns_percent.value {
            Some(percent) if has_shares => percent,
            _ => node.token_count.value.max(1) as f64,
        };
        all += share;
        down += if node.is_down() { share } else { 0.0 };
    }
    (100.0 * down / all + 0.5) as usize
}
