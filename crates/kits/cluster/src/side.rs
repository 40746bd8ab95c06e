//! Parses and formats the set of nodes on one side of a network partition.

use crate::{MOST_LETTERED, NodeId, NodeSet, id_of, names};
use std::rc::Rc;

/// One side of a network partition, as a membership flag per node. Nodes that join later are on the
/// opposite side.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Side(Rc<Vec<bool>>);

impl Side {
    /// Parses a list of nodes. `12`, `AB` and `ab` all mean nodes 1 and 2. Multi-digit numbers need
    /// a dot separator or a range: `1.12`, `1-50.70`.
    pub fn read(text: &str, nodes: usize) -> Result<Side, String> {
        let example = if nodes > MOST_LETTERED {
            "1-5 for nodes 1 to 5, or 1.10 for nodes 1 and 10"
        } else {
            "AB for nodes A and B"
        };
        let advice = format!("list the nodes to disconnect from the rest, such as {example}");
        let ranges: Option<Vec<(u32, u32)>> = if text.contains(['.', '-', 'N', 'n']) {
            text.split('.').map(parse_range).collect()
        } else {
            text.chars().map(|c| parse_node(c).map(|number| (number, number))).collect()
        };

        let mut side = vec![false; nodes];
        for (first, last) in ranges.ok_or(&advice)? {
            for id in id_of(first, nodes)?..=id_of(last, nodes)? {
                side[usize::from(id)] = true;
            }
        }
        if !side.contains(&true) {
            return Err(advice);
        }
        if !side.contains(&false) {
            return Err(format!("you cannot disconnect all nodes: {advice}"));
        }
        Ok(Side(Rc::new(side)))
    }

    pub fn has(&self, id: NodeId) -> bool {
        self.0.get(usize::from(id)) == Some(&true)
    }

    /// This side's nodes as a bit mask. Valid only for clusters of up to 16 nodes.
    pub fn as_set(&self) -> NodeSet {
        (0..16).filter(|id| self.has(*id)).fold(0, |set, id| set | (1 << id))
    }

    /// The names of the nodes on this side of the partition if `inside`, otherwise on the opposite
    /// side.
    pub fn names(&self, inside: bool, nodes: usize) -> String {
        let ids: Vec<_> = (0..nodes as NodeId).filter(|id| self.has(*id) == inside).collect();
        names(&ids, nodes)
    }
}

/// The number of a node that is written as one digit or letter.
fn parse_node(c: char) -> Option<u32> {
    match c {
        '1'..='9' => Some(c as u32 - '0' as u32),
        'a'..='i' => Some(c as u32 - 'a' as u32 + 1),
        'A'..='I' => Some(c as u32 - 'A' as u32 + 1),
        _ => None,
    }
}

/// The first and last number of `3-12`, `12` or `N12`.
fn parse_range(text: &str) -> Option<(u32, u32)> {
    let number = |text: &str| text.trim_start_matches(['N', 'n']).parse().ok();
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    number(first).zip(number(last))
}

/// The argument of `Cut` that partitions `ids` from all other nodes. `ids` must be in ascending
/// order.
pub fn side_of(ids: &[NodeId], nodes: usize) -> String {
    if nodes <= MOST_LETTERED {
        return ids.iter().map(|id| (id + 1).to_string()).collect();
    }
    let range = |run: &[NodeId]| format!("{}-{}", run[0] + 1, run[run.len() - 1] + 1);
    let ranges: Vec<String> = ids.chunk_by(|a, b| a + 1 == *b).map(range).collect();
    ranges.join(".")
}

/// The argument of `Cut` for a line that the reader has drawn; `None` if all nodes are on one side
/// of the line. The line is extended to the picture's edges. Nodes that are not drawn stay on the
/// larger side.
pub fn cut_along(
    places: &[Option<(f32, f32)>],
    from: (f32, f32),
    to: (f32, f32),
) -> Option<String> {
    let (from_x, from_y) = from;
    let (to_x, to_y) = to;
    let dx = to_x - from_x;
    let dy = to_y - from_y;
    let length_squared = dx * dx + dy * dy;
    if length_squared.is_nan() || length_squared < 1.0 {
        return None;
    }

    // The sign of the cross product gives the side of the line.
    let mut left = Vec::new();
    let mut right = Vec::new();
    for (place, id) in places.iter().zip(0..) {
        let Some((x, y)) = place else { continue };
        if dx * (y - from_y) - dy * (x - from_x) < 0.0 { left.push(id) } else { right.push(id) }
    }

    // The action names the nodes on the smaller side. If both sides are equal, it names the side
    // without node A.
    let names_right =
        right.len() < left.len() || (right.len() == left.len() && left.first() == Some(&0));
    let named = if names_right { right } else { left };
    (!named.is_empty()).then(|| side_of(&named, places.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_side_is_written_with_digits_letters_dots_or_ranges() {
        let set = |text, nodes| Side::read(text, nodes).map(|side| side.as_set());
        for text in ["12", "AB", "ab", "1.2", "1-2"] {
            assert_eq!(set(text, 5), Ok(0b11), "{text}");
        }
        assert_eq!(set("1.12", 12), Ok(1 << 11 | 1));
        assert_eq!((set("9", 12), set("N12", 12)), (Ok(1 << 8), Ok(1 << 11)));
        for text in ["", "12345", "6", "0", "1.", "x", "1.99999999999", "3-1", "1-", "1-4000000000"]
        {
            assert!(set(text, 5).is_err(), "{text}");
        }
    }

    #[test]
    fn a_large_side_is_written_as_ranges() {
        assert_eq!(side_of(&[0, 1, 2, 11], 20), "1-3.12-12");
        assert_eq!(side_of(&[0, 2], 5), "13");
    }
}
