//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Finding,
    map_link: Some((Component::Functions, "Search")),
    thumbnail: Thumbnail {
        run: "do=0s:search(dog%20AND%20hot)&t=5.6",
        parts: &[],
        edges: [0, 9, 100, 90],
    },
    terms: "full-text search, fulltext, search engine, inverted index, relevance, Elasticsearch, \
            OpenSearch, Lucene, Solr, FTS5, tantivy",
};
