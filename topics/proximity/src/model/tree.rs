//! Builds quadtrees and R-trees. Both split a node in four: a quadtree by its area, an R-tree by
//! its places.

use super::earth::{Position, Rect};
use super::index::{Index, Method, Node, sorted};

/// Places at one position cannot be told apart, so splitting stops here.
const DEEPEST: u32 = 14;

impl Index {
    /// Adds a node, and after it all nodes below it.
    pub(super) fn grow(&mut self, ids: Vec<u32>, area: Rect, depth: u32, capacity: usize) {
        let number = self.nodes.len();
        let first = self.order.len() as u32;
        let is_leaf = ids.len() <= capacity.max(4) || depth == DEEPEST;
        self.nodes.push(Node { area, slots: first..first + ids.len() as u32, key: 0, below: 0 });
        if is_leaf {
            return self.order.extend(ids);
        }

        let children = if self.method == Method::Quadtree {
            self.quarters(&ids, area)
        } else {
            self.packs(&ids)
        };
        for (ids, area) in children {
            self.grow(ids, area, depth + 1, capacity);
        }
        self.nodes[number].below = (self.nodes.len() - number - 1) as u32;
    }

    fn quarters(&self, ids: &[u32], area: Rect) -> Vec<(Vec<u32>, Rect)> {
        let Position { x, y } = area.middle();
        let halves = [Rect { east: x, ..area }, Rect { west: x, ..area }];
        let quarters = halves
            .into_iter()
            .flat_map(|half| [Rect { north: y, ..half }, Rect { south: y, ..half }]);
        let inside = |quarter: Rect| {
            ids.iter().copied().filter(|id| quarter.contains(self.position(*id))).collect()
        };
        quarters.map(|quarter| (inside(quarter), quarter)).collect()
    }

    /// Four groups of equal size, each with the smallest box around it.
    fn packs(&self, ids: &[u32]) -> Vec<(Vec<u32>, Rect)> {
        let halves = |ids: &[u32], coordinate: fn(Position) -> i64| {
            let in_order = sorted(ids.iter().copied(), |id| coordinate(self.position(id)) as u64);
            let mut low: Vec<u32> = in_order.into_iter().map(|(_, id)| id).collect();
            let high = low.split_off(low.len() / 2);
            [low, high]
        };
        let groups = halves(ids, |at| at.x).into_iter().flat_map(|half| halves(&half, |at| at.y));
        let boxed = |ids: Vec<u32>| {
            let area = Rect::around(ids.iter().map(|id| self.position(*id)));
            (ids, area)
        };
        groups.map(boxed).collect()
    }
}
