//! Nearest neighbours by Euclidean distance: exactly, or through an inverted file (IVF).
//!
//! An inverted file groups the vectors into *cells*, each around a centre. A search opens
//! (*probes*) only the cells whose centres are nearest to the query. That saves comparisons, but
//! misses a neighbour in a cell that stays closed.

pub type Vector = Vec<f64>;

fn squared_distance(one: &[f64], other: &[f64]) -> f64 {
    one.iter().zip(other).map(|(a, b)| (a - b) * (a - b)).sum()
}

/// The `most` candidates that are nearest to the query, the nearest first. A candidate is a
/// position in `vectors`, and the lower one wins a tie.
fn nearest(
    vectors: &[Vector],
    candidates: impl Iterator<Item = u32>,
    query: &[f64],
    most: usize,
) -> Vec<u32> {
    let mut best = Vec::new();
    for id in candidates {
        let Some(vector) = vectors.get(id as usize) else { continue };
        let entry = (squared_distance(vector, query), id);
        best.insert(best.partition_point(|nearer| *nearer < entry), entry);
        best.truncate(most);
    }
    best.into_iter().map(|(_, id)| id).collect()
}

/// How many cells a search opens.
#[derive(Clone, Copy)]
pub enum Probes {
    Exactly(usize),
    /// Opens one more cell for as long as there are too few results.
    AtLeast(usize),
}

#[derive(Clone, Default, Hash)]
pub struct Neighbours {
    /// The cells that were opened, in that order.
    pub cells: Vec<u32>,
    pub results: Vec<u32>,
}

pub struct VectorIndex {
    pub vectors: Vec<Vector>,
    pub centres: Vec<Vector>,
    /// For each centre, the vectors that are nearer to it than to any other.
    pub lists: Vec<Vec<u32>>,
}

impl VectorIndex {
    pub fn new(vectors: Vec<Vector>, centres: Vec<Vector>) -> VectorIndex {
        let mut lists = vec![Vec::new(); centres.len()];
        for (id, vector) in (0..).zip(&vectors) {
            if let Some(cell) = nearest(&centres, 0..centres.len() as u32, vector, 1).first() {
                lists[*cell as usize].push(id);
            }
        }
        VectorIndex { vectors, centres, lists }
    }

    /// One round of k-means: each centre moves to the mean of its list. The centre of an empty list
    /// stays.
    pub fn recentred(mut self) -> VectorIndex {
        for (centre, list) in self.centres.iter_mut().zip(&self.lists) {
            if list.is_empty() {
                continue;
            }
            for (dimension, value) in centre.iter_mut().enumerate() {
                let values =
                    list.iter().filter_map(|id| self.vectors.get(*id as usize)?.get(dimension));
                *value = values.sum::<f64>() / list.len() as f64;
            }
        }
        VectorIndex::new(self.vectors, self.centres)
    }

    /// The ids of the vectors in these cells.
    pub fn members(&self, cells: &[u32]) -> impl Iterator<Item = u32> {
        cells.iter().filter_map(|cell| self.lists.get(*cell as usize)).flatten().copied()
    }

    /// Compares the query with every vector that passes the filter.
    pub fn exact(&self, query: &[f64], most: usize, passes: &dyn Fn(&u32) -> bool) -> Vec<u32> {
        nearest(&self.vectors, (0..self.vectors.len() as u32).filter(passes), query, most)
    }

    /// Looks only in the cells whose centres are nearest.
    pub fn probe(
        &self,
        query: &[f64],
        most: usize,
        probes: Probes,
        passes: &dyn Fn(&u32) -> bool,
    ) -> Neighbours {
        let mut found = Neighbours::default();
        for cell in nearest(&self.centres, 0..self.centres.len() as u32, query, usize::MAX) {
            let is_done = match probes {
                Probes::Exactly(count) => found.cells.len() >= count,
                Probes::AtLeast(count) => found.cells.len() >= count && found.results.len() >= most,
            };
            if is_done {
                break;
            }
            found.cells.push(cell);
            let candidates = found.results.iter().chain(&self.lists[cell as usize]).copied();
            found.results = nearest(&self.vectors, candidates.filter(passes), query, most);
        }
        found
    }
}
