//! The explainer of spatial indexes, built on the steps kit.

mod actions;
mod import;
mod listing;
pub mod model;
pub mod picture;
mod readouts;
mod search;
pub mod settings;
mod subjects;
pub mod terrain;
pub mod town;

use explainer::{Explainer, Meta, Related, Source, Strokes};
use settings::Settings;
use sim::SECOND;
use town::Town;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Town>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "proximity",
        title: "Places nearby",
        question: "How do you find what is near, when an index sorts in one dimension only?",
        claim: "Divide the map into cells, and sort by cell. A search reads the few cells around \
                its circle, and measures only the places in them.",
        pace: SECOND,
        first: "do=0s:near(485,375);4s:near(300,200)&t=3.5s&play=1",
        opening: "do=0s:near(485,375)&t=3.2",
        sources: &[
            Source {
                what: "Redis: GEOADD, and how a search works",
                url: "https://redis.io/commands/GEOADD",
            },
            Source { what: "Redis: GEOHASH", url: "https://redis.io/commands/GEOHASH" },
            Source {
                what: "S2: cells and their curve",
                url: "https://s2geometry.io/devguide/s2cell_hierarchy",
            },
            Source {
                what: "PostGIS: spatial queries",
                url: "https://postgis.net/docs/using_postgis_query.html",
            },
        ],
        simplified: &[
            "The Earth is a sphere, as in Redis. The town is invented. Cells beyond the edge of \
             the map hold no places, and are not counted.",
            "A place’s key is its cell, and all cells have one size. Redis stores a key of 52 \
             bits, and chooses the size of the cells for each search. Its results were compared, \
             but not what it reads.",
            "The Hilbert curve runs through the cells of geohash. S2 runs six such curves over \
             the faces of a cube, and can cover a region with cells of several sizes.",
            "Both trees are built in one go, and anew after each round of reports; a real tree is \
             updated entry by entry. An entry counts as rewritten only if its driver has left the \
             leaf’s box. Rebuilding, splits and changes to the boxes above are not counted.",
            "The R-tree has four children per node. A real one has many more, and boxes that \
             overlap.",
            "Shards only divide the places: reads are counted as on one server. The zone is flat \
             and has no holes.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("B-trees: how a range scan works", "#/b-tree?lesson=lookup.3"),
        ("Sharding: hot shards, and queries that ask all", "#/sharding"),
        ("Full-text search: an index of words", "#/search"),
    ];
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::Dragging);
}
