//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Finding,
    map_link: Some((Component::Cache, "Autocomplete")),
    thumbnail: Thumbnail { run: "do=0s:type(c)&t=4.4", parts: &[], edges: [28, 8, 100, 100] },
    terms: "autocomplete, auto-complete, typeahead, type-ahead, autosuggest, search suggestions, \
            search as you type, trie, prefix tree, radix tree, prefix search, completion suggester",
};
