//! The numbers that are shown beside the picture, and which checks apply.
//!
//! A `Moment` is a point in the animation of one step, between the engine `before` and `after` it.
//! A *posting* is one document in the list of a word.

use crate::engine::{Engine, Focus, Invariant};
use crate::model::best;
use crate::shop::Lookup;
use crate::shop::catalogue::PRODUCTS;
use crate::{Settings, World};
use explainer::{Check, Ranked, Readout, Readouts};
use steps::Moment;

const NO_DECIMALS: u32 = 0;
const NO_UNIT: &str = "";
/// The share of a step's motion after which a cursor counts as having reached its next posting.
const CURSOR_ARRIVAL: f32 = 0.95;

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("total-read", "postings read in all"),
        Ranked::lower_is_better("total-missed", "matches missed"),
        Ranked::neutral("segments", "segments"),
        Ranked::neutral("words", "words indexed"),
        Ranked::neutral("scanned", "words scanned"),
        Ranked::lower_is_better("comparisons", "comparisons"),
        Ranked::neutral("recalled", "true nearest found"),
        Ranked::neutral("results", "results returned"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let moment = &self.moment();
        let engine = moment.after;
        let cost = moment.cost();
        if let Focus::Shop(lookup) = &engine.focus {
            return of_shop(lookup.as_ref());
        }

        // The search on the screen, if any, with the postings that it has visibly read.
        let shown = match &engine.focus {
            Focus::Search { search, reads, .. } => Some((search, reads_shown(moment, *reads))),
            _ => None,
        };
        let hits = shown.map(|(search, reads)| search.hits(reads));
        let best_hit = best(hits.unwrap_or_default(), 1).first().copied();
        let of_search = |key, label, figure: Option<usize>| {
            let value = figure.map(|figure| figure as f64);
            // Unlike the last argument of `number`, `labelled` makes the label singular after a 1.
            Readout::number(key, value, NO_DECIMALS, NO_UNIT, "").labelled(label)
        };
        let words: u32 = engine.segments.iter().flat_map(|segment| segment.lengths.values()).sum();

        let mut readouts = vec![
            of_search("read", "postings read", shown.map(|(_, reads)| reads)),
            of_search("scored", "documents scored", hits.map(<[_]>::len)),
            Readout::number(
                "first",
                best_hit.map(|hit| f64::from(hit.document)),
                NO_DECIMALS,
                NO_UNIT,
                "is the best document",
            ),
            Readout::count("words", words as usize, "words that a scan would read"),
            Readout::count("written", cost.written as usize, "postings written"),
            Readout::count("segments", engine.segments.len(), "segments"),
            Readout::number(
                "score",
                best_hit.map(|hit| hit.score),
                2,
                NO_UNIT,
                "is the best score",
            ),
            // The labels of these two totals are in `RANKING`.
            Readout::count("total-read", engine.postings_read, ""),
            Readout::count("total-missed", engine.matches_missed, ""),
        ];
        if let Some((search, _)) = shown {
            readouts.push(Readout::count("missed", search.missed.len(), "documents missed"));
        }
        if let Focus::Scan(scan) = &engine.focus {
            readouts.push(Readout::count("scanned", scan.words_read, "words read"));
        }
        readouts
    }

    fn checks(&self) -> Vec<Check> {
        let engine = self.shown();
        if engine.is_shop() {
            return Vec::new();
        }
        self.violations.checks(if engine.settings.shards > 1 {
            Invariant::CLAIMS
        } else {
            const { &[Invariant::Complete.claim(), Invariant::NoGhosts.claim()] }
        })
    }
}

fn of_shop(lookup: Option<&Lookup>) -> Vec<Readout> {
    vec![
        Readout::count("comparisons", lookup.map_or(0, Lookup::comparisons), "comparisons"),
        Readout::count("results", lookup.map_or(0, |lookup| lookup.results().len()), "returned"),
        Readout::count("recalled", lookup.map_or(0, Lookup::recalled), "of the nearest found"),
        Readout::count("products", PRODUCTS.len(), "products"),
    ]
}

/// How many postings a search had read before the present step. `reads` is how many it has
/// read at the end of the step.
pub fn reads_before(moment: &Moment<Engine>, reads: usize) -> usize {
    match &moment.before.focus {
        Focus::Search { reads: before, .. } => reads.min(*before),
        _ => 0,
    }
}

/// How many postings are shown as read: a posting counts once its cursor has arrived. `reads` is
/// the number at the end of the step.
pub fn reads_shown(moment: &Moment<Engine>, reads: usize) -> usize {
    if moment.motion() < CURSOR_ARRIVAL { reads_before(moment, reads) } else { reads }
}
