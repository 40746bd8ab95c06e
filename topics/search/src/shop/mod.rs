//! A shop that shows search by meaning. Each product is a point with a softness and a size, and a
//! search looks for the points nearest to the query's: among all products, or only in the nearest
//! cells of a vector index. For contrast, it can also look up the exact name.

mod acting;
pub mod catalogue;

pub use acting::action_buttons;

use crate::model::{Neighbours, Probes};
use crate::settings::{Settings, Show};
use catalogue::{
    CELLS, INDEX, PRODUCTS, Position, is_on_sale, name, product_named, products, vector,
};
use explainer::words::count;

/// What a query's point comes from.
#[derive(Clone, Hash)]
pub enum Origin {
    Word(String),
    /// A product for which similar ones are wanted. It is no result itself.
    Product(u32),
    Map,
}

#[derive(Clone, Copy, PartialEq, PartialOrd, Hash)]
pub enum Progress {
    /// The query has its point.
    Placed,
    /// It has been compared with the centres of the cells.
    Centres,
    /// This many cells are open. Without cells, all products are compared at once.
    Products(usize),
    Done,
}

/// One search, and how far it has been shown.
#[derive(Clone, Hash)]
pub struct Lookup {
    show: Show,
    pub origin: Origin,
    pub position: Position,
    pub found: Neighbours,
    /// The results of comparing with all products.
    pub exact: Vec<u32>,
    pub progress: Progress,
}

impl Lookup {
    /// A finished search.
    pub fn new(settings: &Settings, origin: Origin, position: Position) -> Lookup {
        let passes = |product: &u32| {
            let is_the_query = matches!(origin, Origin::Product(origin) if origin == *product);
            !is_the_query && (!settings.filters() || is_on_sale(*product))
        };
        let query = vector(position);
        let most = settings.top as usize;
        let exact = INDEX.exact(&query, most, &passes);
        let without_cells = |results| Neighbours { cells: Vec::new(), results };
        let found = match (settings.show, &origin) {
            (Show::Names, Origin::Word(word)) => {
                without_cells(product_named(word).into_iter().collect::<Vec<_>>())
            }
            (Show::Cells, _) => {
                let probes = if settings.widens { Probes::AtLeast } else { Probes::Exactly };
                INDEX.probe(&query, most, probes(settings.probes as usize), &passes)
            }
            _ => without_cells(exact.clone()),
        };
        Lookup { show: settings.show, origin, position, found, exact, progress: Progress::Done }
    }

    pub fn title(&self) -> String {
        match &self.origin {
            Origin::Word(word) => format!("“{word}”"),
            Origin::Product(product) => format!("like: {}", name(*product)),
            Origin::Map => "query".into(),
        }
    }

    pub fn open_cells(&self) -> &[u32] {
        match self.progress {
            Progress::Placed | Progress::Centres => &[],
            Progress::Products(open) => self.found.cells.get(..open).unwrap_or_default(),
            Progress::Done => &self.found.cells,
        }
    }

    pub fn centres_compared(&self) -> usize {
        if self.show == Show::Cells && self.progress >= Progress::Centres { CELLS } else { 0 }
    }

    pub fn products_compared(&self) -> Vec<u32> {
        match self.show {
            Show::Points if self.progress > Progress::Centres => products().collect(),
            _ => INDEX.members(self.open_cells()).collect(),
        }
    }

    pub fn comparisons(&self) -> usize {
        self.centres_compared() + self.products_compared().len()
    }

    pub fn results(&self) -> &[u32] {
        if self.progress == Progress::Done { &self.found.results } else { &[] }
    }

    /// How many results are among the truly nearest.
    pub fn recalled(&self) -> usize {
        self.results().iter().filter(|product| self.exact.contains(product)).count()
    }

    /// The truly nearest products that the finished search has not returned.
    pub fn missed(&self) -> impl Iterator<Item = u32> {
        let is_done = self.progress == Progress::Done;
        self.exact
            .iter()
            .copied()
            .filter(move |product| is_done && !self.results().contains(product))
    }

    /// The sentence that explains the current step.
    pub fn note(&self) -> String {
        let results = self.results().len();
        let wanted = self.exact.len();
        match (self.progress, self.show) {
            (Progress::Done, Show::Names) if results == 0 => {
                format!("No product is called {}.", self.title())
            }
            (Progress::Done, Show::Names) => format!("One product is called {}.", self.title()),
            (_, Show::Names) => format!("Looking up {}.", self.title()),
            (Progress::Placed, _) => "The query is a point, too.".into(),
            (Progress::Centres, _) => "The centroids are compared first.".into(),
            (Progress::Products(open), Show::Cells) => format!("Probe {open} opens a cell."),
            (Progress::Products(_), _) => "Every distance is measured.".into(),
            (Progress::Done, _) if results < wanted => {
                format!("{} instead of {wanted}.", count(results, "result"))
            }
            (Progress::Done, Show::Cells) => {
                let probes = count(self.found.cells.len(), "probe");
                format!("{probes} found {} of the {wanted} nearest.", self.recalled())
            }
            (Progress::Done, _) => {
                format!(
                    "The {} is nearest.",
                    self.exact.first().map_or("", |product| name(*product))
                )
            }
        }
    }

    fn outcome(&self) -> String {
        let names: Vec<_> = self.results().iter().map(|product| name(*product)).collect();
        if names.is_empty() {
            self.note()
        } else {
            format!("{} Results: {}.", self.note(), names.join(", "))
        }
    }
}

/// What the picture shows before a search.
pub fn introduction(show: Show) -> &'static str {
    match show {
        Show::Cells => "Each product joins its nearest centroid.",
        Show::Points => "Similar products lie close together.",
        Show::Names | Show::Documents => "The index is sorted by spelling.",
    }
}

pub fn describe(show: Show, lookup: Option<&Lookup>) -> String {
    let doing = lookup.map_or(introduction(show).into(), |lookup| {
        format!("Search: {}. {}", lookup.title(), lookup.outcome())
    });
    format!("A shop has {}. {doing}", count(PRODUCTS.len(), "product"))
}
