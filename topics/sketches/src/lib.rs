//! The explainer of probabilistic sketches, built on the steps kit.

mod actions;
mod experiment;
mod import;
mod listing;
pub mod model;
mod picture;
mod readouts;
pub mod settings;
pub mod stream;
mod subjects;
pub mod truth;
mod words;

use experiment::Experiment;
use explainer::{Explainer, Meta, Related, Source};
use settings::Settings;
use sim::SECOND;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Experiment>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "sketches",
        title: "Bloom filters and sketches",
        question: "How do you count a billion things in a few kilobytes, and how wrong may the \
                   answer be?",
        claim: "A sketch forgets the items and keeps the answer to one question. Its size sets \
                its error, and for most sketches you can work it out beforehand.",
        pace: SECOND,
        first: "start=20&play=1",
        opening: "bits=24&mix=turn&items=12&start=6&do=0s:ask(guava)&t=2",
        sources: &[
            Source {
                what: "Bloom: Space/time trade-offs in hash coding with allowable errors (1970)",
                url: "https://doi.org/10.1145/362686.362692",
            },
            Source {
                what: "Cormode and Muthukrishnan: the count-min sketch (2005)",
                url: "https://doi.org/10.1016/j.jalgor.2003.12.001",
            },
            Source {
                what: "Ertl: New cardinality estimation algorithms for HyperLogLog sketches (2017)",
                url: "https://arxiv.org/abs/1702.01284",
            },
            Source {
                what: "Manku and Motwani: Approximate frequency counts over data streams (2002)",
                url: "https://www.vldb.org/conf/2002/S10P03.pdf",
            },
            Source {
                what: "Ma, Muthukrishnan and Sandler: Frugal streaming for estimating quantiles \
                       (2013)",
                url: "https://arxiv.org/abs/1407.1121",
            },
            Source {
                what: "Masson, Rim and Lee: DDSketch (2019)",
                url: "https://arxiv.org/abs/1908.10693",
            },
            Source { what: "Redis: PFCOUNT", url: "https://redis.io/commands/pfcount/" },
            Source {
                what: "Redis: BF.RESERVE, and filters that grow",
                url: "https://redis.io/commands/bf.reserve/",
            },
        ],
        simplified: &[
            "A stream has at most a million items here. HyperLogLog needs no more memory for a \
             billion.",
            "Bloom filters and count-min hash with MurmurHash3, with one seed for each function. \
             Other libraries choose other cells, with the same error on average.",
            "A Bloom filter never grows. Those of Redis add a further filter when they are full, \
             unless they are NONSCALING.",
            "HyperLogLog always takes six bits for each register. Redis packs a sketch with few \
             items into less, with the same counts.",
            "DDSketch, lossy counting and frugal streaming were not compared with a real system, \
             and are not merged here.",
            "DDSketch keeps all its buckets, at eight bytes each, and its estimates are rounded \
             to whole milliseconds. Libraries can limit the number of buckets.",
            "Frugal-2U has two variants, with different estimates. This one resets its step after \
             a change of direction.",
            "For the median, frugal streaming moves at every value. It tosses a coin only for \
             other percentiles. Its step also needs one bit for the last direction.",
            "Memory is counted without overhead: the letters of the items, and four bytes for a \
             count or a time. A real hash table takes several times as much.",
            "False positives are measured with 10,000 items that never came. The chart of the \
             error of counts follows the first 200 distinct items, and a search for the worst \
             answer tries 100,000.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("LSM trees: a Bloom filter for each file", "#/lsm-tree"),
        ("Caching: a Bloom filter against keys that do not exist", "#/cache?lesson=absent.1"),
        ("Autocomplete: the most common queries", "#/autocomplete?lesson=trend.1"),
        ("Latency: what percentiles say", "#/latency"),
        ("A crawler’s seen set", "#/crawler?lesson=billion.2"),
    ];
}
