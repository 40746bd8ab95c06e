//! One search, with a plain scan beside it that says what was missed.

use crate::model::{Circle, Cover, Index, Read};

#[derive(Clone, Hash)]
pub struct Search {
    pub circle: Circle,
    pub reads: Vec<Read>,
    pub found: Vec<u32>,
    pub missed: Vec<u32>,
    /// The nearest of the places found.
    pub nearest: Option<u32>,
    /// The nearest place in the circle, found or not.
    pub truly_nearest: Option<u32>,
}

impl Search {
    pub fn new(index: &Index, circle: Circle, cover: Cover) -> Search {
        let reads = index.reads(circle, cover);
        let found = index.matches(&reads, circle);
        let mut is_found = vec![false; index.places.len()];
        for id in &found {
            is_found[*id as usize] = true;
        }
        let missed: Vec<u32> = (0..index.places.len() as u32)
            .filter(|id| !is_found[*id as usize] && circle.contains(index.position(*id)))
            .collect();
        let millimetres =
            |id: &u32| (circle.centre.metres_to(index.position(*id)) * 1_000.0) as u64;
        let nearest = found.iter().copied().min_by_key(millimetres);
        let truly_nearest =
            nearest.into_iter().chain(missed.iter().copied()).min_by_key(millimetres);
        Search { circle, reads, found, missed, nearest, truly_nearest }
    }

    pub fn metres_to(&self, index: &Index, id: u32) -> f64 {
        self.circle.centre.metres_to(index.position(id))
    }

    /// How far the nearest place's cell is from the searcher's, in the order of the index.
    pub fn cells_apart(&self, index: &Index) -> Option<u32> {
        let own = index.rank(self.circle.centre)?;
        let nearest = index.rank(index.position(self.truly_nearest?))?;
        Some(own.abs_diff(nearest))
    }
}
