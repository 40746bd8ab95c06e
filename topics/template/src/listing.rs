//! The topic's entry on the front page: its category, thumbnail and search terms.

use explainer::listing::{Category, Listing, Thumbnail, WHOLE};

pub const LISTING: Listing = Listing {
    category: Category::Planning,
    map_link: None,
    thumbnail: Thumbnail { run: "t=1s", parts: &[], edges: WHOLE },
    terms: "template",
};
