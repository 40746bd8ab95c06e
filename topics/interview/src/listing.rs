//! How readers find this explainer on the front page.

use explainer::listing::{Category, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Workshop,
    map_link: None,
    thumbnail: Thumbnail { run: "t=4", parts: &[], edges: [0, 0, 100, 82] },
    terms: "system design interview, mock interview, practice, interview prep, rehearse, 45 \
            minutes, whiteboard, design instagram, design ticketmaster, design uber, design \
            youtube, design a payment system",
};
