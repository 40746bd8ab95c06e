//! The explainer of full-text search, built on the steps kit.

mod actions;
pub mod documents;
pub mod engine;
mod import;
mod listing;
pub mod model;
pub mod picture;
mod readouts;
pub mod settings;
mod shop;
mod subjects;

use engine::Engine;
use explainer::{Explainer, Meta, Related, Source, Strokes};
use settings::Settings;
use sim::SECOND;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Engine>;

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "search",
        title: "Full-text search",
        question: "How are the best ten of a billion documents found without reading them?",
        claim: "An inverted index has a sorted posting list for each term. A query reads only the \
                lists of its own terms, skips much of them, and ranks by BM25.",
        pace: SECOND,
        first: "do=0s:search(cat%20OR%20dog%20OR%20river)&t=3s&play=1",
        opening: "do=0s:search(cat%20OR%20dog%20OR%20river)&t=4.2",
        sources: &[
            Source {
                what: "SQLite: FTS5, with its tokenizers, queries and BM25",
                url: "https://www.sqlite.org/fts5.html",
            },
            Source {
                what: "Elasticsearch: near real-time search",
                url: "https://www.elastic.co/docs/manage-data/data-store/near-real-time-search",
            },
            Source {
                what: "pgvector: filters and iterative index scans",
                url: "https://github.com/pgvector/pgvector",
            },
            Source {
                what: "Weaviate: filtered vector search",
                url: "https://docs.weaviate.io/weaviate/concepts/filtering",
            },
            Source {
                what: "Pinecone: queries",
                url: "https://docs.pinecone.io/guides/data/query-data",
            },
        ],
        simplified: &[
            "Terms, queries and scores follow SQLite’s FTS5, which reports scores with a minus \
             sign. A document has one field. NEAR, ^, column filters and phrases without letters \
             are refused, and curly quotation marks count as straight ones.",
            "Only the branches of a query that match add to a score. SQLite 3.40 differs in two \
             rare cases, whose scores are not compared. For a OR (b NOT c), it can also score c \
             if no document has b. For a OR b AND (\"p q\" OR c), it can leave c out.",
            "A term in half of the documents or more weighs almost nothing, as in FTS5. You can \
             choose Lucene’s formula for the weight instead. The rest of the score stays that of \
             FTS5, and Lucene itself was not compared.",
            "Skip pointers, pruning, segments and shards are textbook versions, and were not \
             compared with a real engine. Lists are not compressed. Following a skip pointer \
             counts as one read; looking at it, counting a phrase’s documents and joining the \
             lists of a prefix are free.",
            "An automatic refresh comes as soon as the picture rests. Segments merge only when \
             you ask, and deleted documents count in the weights until then. FTS5 needs no \
             refresh.",
            "Each shard takes a run of consecutive documents, and new ones go to the last. The \
             shards are searched one after the other.",
            "The shop’s points are placed by hand in two made-up dimensions, and only a few words \
             have one. Distance is a straight line; real systems often use the angle between \
             vectors (cosine). Every product of an open cell counts as a comparison, even if the \
             filter rejects it. HNSW and compressed vectors are not modelled.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Autocomplete: suggestions while you type", "#/autocomplete"),
        ("B-trees: an index of whole values", "#/b-tree"),
        ("LSM trees also write segments and merge them", "#/lsm-tree"),
        ("Sharding: a query that asks every shard", "#/sharding"),
        ("The outbox: two writes that belong together", "#/sagas?lesson=outbox.1"),
    ];
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::Dragging);
}
