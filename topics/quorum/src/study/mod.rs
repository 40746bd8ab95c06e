//! Two long computations whose results are charts: the current run repeated with every R and W
//! (`grid`), and how soon reads see a write (`staleness`).
//!
//! A `Study` is computed in small steps, usually by a worker. That sends its results so far to the
//! page as a flat list of numbers (`found`), where a second instance reads them (`resume`).

mod grid;
mod staleness;

use crate::World;
use crate::settings::MessageDelays;
use explainer::{Run, Studies, Study};
use grid::Grid;
use staleness::Staleness;

/// With more replicas, the grid has too many cells to read.
const MAX_REPLICAS_IN_GRID: usize = 9;

pub struct StalenessStudies;

impl Studies<World> for StalenessStudies {
    fn studies(&self, run: &Run<World>) -> Vec<Box<dyn Study>> {
        let mut studies: Vec<Box<dyn Study>> = Vec::new();
        if run.settings.replication_factor() <= MAX_REPLICAS_IN_GRID {
            studies.push(Box::new(Grid::new(run)));
        }
        // The trials simulate random delays in a single data centre, so other runs have no
        // staleness curve.
        if run.settings.data_centres <= 1 && run.settings.delays != MessageDelays::WorstCase {
            studies.push(Box::new(Staleness::new(run)));
        }
        studies
    }
}
