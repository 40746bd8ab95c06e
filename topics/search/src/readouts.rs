//! The numbers that are shown beside the picture, and which checks apply.

use crate::engine::Invariant;
use crate::engine::{Engine, Focus};
use crate::model::best;
use crate::shop::Lookup;
use crate::shop::catalogue::PRODUCTS;
use explainer::report::Claim;
use explainer::{Ranked, Readout};
use steps::{Moment, Readouts};

impl Readouts for Engine {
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

    const CHECKS: &'static [Claim] = Invariant::CLAIMS;

    fn readouts(moment: &Moment<Engine>) -> Vec<Readout> {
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
        let first = best(hits.unwrap_or_default(), 1).first().copied();
        let of_search = |key, label, figure: Option<usize>| {
            Readout::number(key, figure.map(|figure| figure as f64), 0, "", "").labelled(label)
        };
        let words: u32 = engine.segments.iter().flat_map(|segment| segment.lengths.values()).sum();

        let mut readouts = vec![
            of_search("read", "postings read", shown.map(|(_, reads)| reads)),
            of_search("scored", "documents scored", hits.map(<[_]>::len)),
            Readout::number(
                "first",
                first.map(|hit| f64::from(hit.document)),
                0,
                "",
                "is the best document",
            ),
            Readout::count("words", words as usize, "words that a scan would read"),
            Readout::count("written", cost.written as usize, "postings written"),
            Readout::count("segments", engine.segments.len(), "segments"),
            Readout::number("score", first.map(|hit| hit.score), 2, "", "is the best score"),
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

    fn checks(&self) -> &'static [Claim] {
        if self.is_shop() {
            return &[];
        }
        if self.settings.shards > 1 {
            Self::CHECKS
        } else {
            const { &[Invariant::Complete.claim(), Invariant::NoGhosts.claim()] }
        }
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

/// How many postings a search had read before the present step.
pub fn reads_before(moment: &Moment<Engine>, reads: usize) -> usize {
    match &moment.before.focus {
        Focus::Search { reads: before, .. } => reads.min(*before),
        _ => 0,
    }
}

/// A posting counts as read once its cursor has arrived.
pub fn reads_shown(moment: &Moment<Engine>, reads: usize) -> usize {
    if moment.motion() < 0.95 { reads_before(moment, reads) } else { reads }
}
