//! The explainer of autocomplete, built on the steps kit.

mod actions;
mod import;
mod listing;
pub mod model;
mod picture;
mod readouts;
mod sample;
mod service;
mod settings;
mod subjects;

use explainer::{Explainer, Meta, Related, Source};
use service::Service;
use settings::Settings;
use sim::SECOND;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Service>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "autocomplete",
        title: "Autocomplete",
        question: "How do five suggestions appear within a keystroke?",
        claim: "A trie caches the top k completions of each prefix. The trade-off is memory, and \
                suggestions that are only as fresh as the last rebuild.",
        pace: SECOND,
        first: "do=0s:type(car)&t=2s&play=1",
        opening: "do=0s:type(car)&t=4.4",
        sources: &[
            Source {
                what: "Elasticsearch: the completion suggester",
                url: "https://www.elastic.co/guide/en/elasticsearch/reference/7.17/search-suggesters.html#completion-suggester",
            },
            Source {
                what: "React: fetching data, and responses that arrive out of order",
                url: "https://react.dev/learn/you-might-not-need-an-effect#fetching-data",
            },
        ],
        simplified: &[
            "The sample queries and their counts are made up. The model is compared with a plain \
             scan of all queries, and with no product.",
            "A letter is a Unicode code point, in lower case, and a text has at most 60. Accents \
             are not folded: “é”, “e” and “e” with a combining accent all differ.",
            "Suggestions rank by fewest typos, then by count, then by code points. Nothing is \
             personalised or filtered, and only the start of a query matches.",
            "Memory is that of a compact encoding: 16 bytes for a node, its letters in UTF-8, and \
             4 bytes for an entry of a list. Choosing a child is free; entering it is a visit.",
            "In the log, every day has the same searches but for one trend, and 28 such days came \
             before. It follows the 1,000 most popular queries. With your own data, the trend is \
             the rarest of them, or “comet” if you have it.",
            "The load of shards assumes that every search is typed to its end, without a cache or \
             a debounce. Shards by prefix are drawn with their shortest prefixes, and their memory \
             is not counted.",
            "Requests play four times slower than real time, also while you type. A round trip \
             takes 80 to 120 ms.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Full-text search: what happens after Enter", "#/search"),
        ("Sketches: counting queries in little memory", "#/sketches?lesson=count-min.1"),
        ("Sharding: hot keys", "#/sharding?lesson=hot.1"),
        ("Caching: answers that grow old", "#/cache?lesson=ttl.8"),
    ];
}

#[cfg(test)]
#[path = "../tests/main.rs"]
mod suite;
