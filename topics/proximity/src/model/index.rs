//! Seven ways to store places, and what each reads to find those in a circle.
//!
//! Every index is one list of ids, `order`, in which the places of a cell or a leaf are next to
//! each other. A search therefore reads ranges of that list, which are called slots.

use super::{Cell, Circle, Grid, Position, Rect};
use std::ops::Range;

explainer::choice! {
    pub enum Method {
        Scan = ("scan", "None: full table scan"),
        Latitude = ("latitude", "Sorted by latitude"),
        Grid = ("grid", "Grid, row by row"),
        Geohash = ("geohash", "Geohash (Z-order)"),
        Hilbert = ("hilbert", "Hilbert curve, as in S2"),
        Quadtree = ("quadtree", "Quadtree"),
        RTree = ("r-tree", "R-tree"),
    }
}

explainer::choice! {
    pub enum Cover {
        Own = ("own", "Only your own cell"),
        Nine = ("nine", "Your cell and its 8 neighbours"),
        Circle = ("circle", "All cells in the circle’s box"),
    }
}

impl Method {
    pub fn has_cells(self) -> bool {
        matches!(self, Method::Grid | Method::Geohash | Method::Hilbert)
    }

    pub fn is_tree(self) -> bool {
        matches!(self, Method::Quadtree | Method::RTree)
    }
}

/// A cell, or a node of a tree.
#[derive(Clone, Debug, Hash)]
pub struct Node {
    pub area: Rect,
    /// Where its places are in `Index::order`.
    pub slots: Range<u32>,
    /// A cell's key.
    pub key: u64,
    /// How many nodes of a tree lie below it. They follow it directly.
    pub below: u32,
}

/// One range scan, or one leaf of a tree with the inner nodes on the way to it.
#[derive(Clone, Debug, Default, Hash)]
pub struct Read {
    /// Numbers in `Index::nodes`.
    pub nodes: Vec<u32>,
    pub slots: Range<u32>,
}

#[derive(Clone, Debug, Hash)]
pub struct Index {
    pub method: Method,
    pub grid: Grid,
    /// A place's id is its number in this list.
    pub places: Vec<Position>,
    /// The ids, as they are stored.
    pub order: Vec<u32>,
    /// Cells in the order of their keys, or a tree with each parent before its children.
    pub nodes: Vec<Node>,
}

/// The ids with their keys, sorted by key.
pub(super) fn sorted(ids: impl Iterator<Item = u32>, key: impl Fn(u32) -> u64) -> Vec<(u64, u32)> {
    let mut keyed: Vec<(u64, u32)> = ids.map(|id| (key(id), id)).collect();
    keyed.sort_unstable();
    keyed
}

impl Index {
    /// The grid must hold all places. `capacity` is the most places in a leaf of a tree.
    pub fn new(method: Method, grid: Grid, places: &[Position], capacity: usize) -> Index {
        let ids = 0..places.len() as u32;
        let places = places.iter().map(|position| grid.place(*position)).collect();
        let mut index = Index { method, grid, places, order: Vec::new(), nodes: Vec::new() };
        match method {
            Method::Scan => index.order = ids.collect(),
            Method::Quadtree => index.grow(ids.collect(), grid.area, 0, capacity),
            Method::RTree => {
                index.grow(ids.collect(), Rect::around(index.places.iter().copied()), 0, capacity)
            }
            Method::Latitude | Method::Grid | Method::Geohash | Method::Hilbert => index.sort(),
        }
        index
    }

    fn sort(&mut self) {
        let keyed = sorted(0..self.places.len() as u32, |id| self.key(self.position(id)));
        self.order = keyed.iter().map(|(_, id)| *id).collect();
        if self.method.has_cells() {
            let areas: Vec<Rect> = self.grid.cells().collect();
            let slot = |key: u64| keyed.partition_point(|(other, _)| *other < key) as u32;
            let cells =
                sorted(0..areas.len() as u32, |cell| self.key(areas[cell as usize].middle()));
            let node = |(key, cell)| Node {
                area: areas[cell as usize],
                slots: slot(key)..slot(key + 1),
                key,
                below: 0,
            };
            self.nodes = cells.into_iter().map(node).collect();
        }
    }

    /// What a sorted index sorts by.
    fn key(&self, position: Position) -> u64 {
        if self.method.has_cells() {
            self.cell_key(self.grid.cell(position))
        } else {
            position.y as u64
        }
    }

    fn cell_key(&self, cell: Cell) -> u64 {
        match self.method {
            Method::Geohash => cell.z_key(),
            Method::Hilbert => cell.hilbert_key(),
            _ => cell.row_key(),
        }
    }

    fn number_of(&self, cell: Cell) -> Option<u32> {
        self.nodes
            .binary_search_by_key(&self.cell_key(cell), |node| node.key)
            .ok()
            .map(|number| number as u32)
    }

    /// The rank of a position's cell among the cells of the map.
    pub fn rank(&self, position: Position) -> Option<u32> {
        if self.method.has_cells() { self.number_of(self.grid.cell(position)) } else { None }
    }

    pub fn position(&self, id: u32) -> Position {
        self.places.get(id as usize).copied().unwrap_or_default()
    }

    pub fn ids(&self, slots: &Range<u32>) -> &[u32] {
        self.order.get(slots.start as usize..slots.end as usize).unwrap_or_default()
    }

    /// The cells, or the leaves of a tree.
    pub fn leaves(&self) -> impl Iterator<Item = &Node> {
        self.nodes.iter().filter(|node| node.below == 0)
    }

    /// What a search reads. `cover` matters only for an index of cells.
    pub fn reads(&self, circle: Circle, cover: Cover) -> Vec<Read> {
        let bounds = circle.bounds();
        let slot = |y: i64| self.order.partition_point(|id| self.position(*id).y < y) as u32;
        match self.method {
            Method::Scan => vec![Read { nodes: Vec::new(), slots: 0..self.order.len() as u32 }],
            Method::Latitude => {
                vec![Read { nodes: Vec::new(), slots: slot(bounds.south)..slot(bounds.north) }]
            }
            Method::Quadtree | Method::RTree => self.descend(bounds),
            Method::Grid | Method::Geohash | Method::Hilbert => {
                self.range_scans(&self.covering(circle, cover))
            }
        }
    }

    /// The places among those read that lie in the circle.
    pub fn matches(&self, reads: &[Read], circle: Circle) -> Vec<u32> {
        let read = reads.iter().flat_map(|read| self.ids(&read.slots)).copied();
        read.filter(|id| circle.contains(self.position(*id))).collect()
    }

    /// The numbers of the cells to read, in order.
    fn covering(&self, circle: Circle, cover: Cover) -> Vec<u32> {
        let own = self.grid.cell(circle.centre);
        let bounds = circle.bounds();
        match cover {
            Cover::Own => self.number_of(own).into_iter().collect(),
            Cover::Nine => {
                let numbers = own.neighbours().chain([own]).filter_map(|cell| self.number_of(cell));
                sorted(numbers, u64::from).into_iter().map(|(_, number)| number).collect()
            }
            Cover::Circle => (0..)
                .zip(&self.nodes)
                .filter(|(_, cell)| cell.area.overlaps(bounds))
                .map(|(number, _)| number)
                .collect(),
        }
    }

    /// Joins cells with consecutive keys.
    fn range_scans(&self, cells: &[u32]) -> Vec<Read> {
        let node = |number: &u32| &self.nodes[*number as usize];
        let scan = |run: &[u32]| {
            Some(Read {
                nodes: run.to_vec(),
                slots: node(run.first()?).slots.start..node(run.last()?).slots.end,
            })
        };
        cells.chunk_by(|cell, next| node(cell).key + 1 == node(next).key).filter_map(scan).collect()
    }

    /// Walks a tree depth first, and skips each node that is outside the bounds, with all below it.
    fn descend(&self, bounds: Rect) -> Vec<Read> {
        let mut reads = Vec::new();
        let mut path = Vec::new();
        let mut number = 0;
        while let Some(node) = self.nodes.get(number as usize) {
            if !node.area.overlaps(bounds) {
                number += node.below + 1;
                continue;
            }
            path.push(number);
            if node.below == 0 {
                reads.push(Read { nodes: std::mem::take(&mut path), slots: node.slots.clone() });
            }
            number += 1;
        }

        if !path.is_empty() {
            reads.push(Read { nodes: path, slots: 0..0 });
        }
        reads
    }

    /// The places whose entries must change if all places move to these positions.
    pub fn rewritten_by(&self, moved: &[Position]) -> Vec<u32> {
        let now = |id: u32| moved.get(id as usize).copied().unwrap_or_default();
        match self.method {
            Method::Scan => Vec::new(),
            Method::Latitude => {
                self.order.iter().copied().filter(|id| now(*id).y != self.position(*id).y).collect()
            }
            _ => {
                let entries = self
                    .leaves()
                    .flat_map(|leaf| self.ids(&leaf.slots).iter().map(|id| (*id, leaf.area)));
                entries.filter(|(id, area)| !area.contains(now(*id))).map(|(id, _)| id).collect()
            }
        }
    }
}
