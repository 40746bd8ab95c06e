//! How readers find this explainer on the front page.

use explainer::listing::{Category, Component, Listing, Thumbnail};

pub const LISTING: Listing = Listing {
    category: Category::Finding,
    map_link: Some((Component::Replicas, "Nearby")),
    thumbnail: Thumbnail { run: "do=0s:near(485,375)&t=3.2", parts: &[], edges: [16, 14, 76, 78] },
    terms: "proximity service, nearby, near me, geohash, quadtree, quad tree, r-tree, rtree, \
            spatial index, geospatial, location, S2, PostGIS, GEOSEARCH, latitude, longitude, \
            Yelp, Uber, maps",
};
