//! The explainer of unique ids.

mod actions;
mod import;
mod listing;
mod pasted;
mod picture;
mod readouts;
pub mod settings;
mod subjects;
mod words;
mod world;

pub use unique_ids as model;

use explainer::{Explainer, Meta, Related, Source, Strokes};
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "ids",
        title: "Unique ids",
        question: "How do many machines make ids that never collide, and sort by time?",
        claim: "Machines stay apart by asking one counter, by a machine id, or by enough random \
                bits. With a timestamp in front, ids sort as well as the clocks agree.",
        pace: 400,
        first: "t=3ms&play=1",
        opening: "t=6ms",
        sources: &[
            Source {
                what: "RFC 9562: Universally Unique IDentifiers",
                url: "https://www.rfc-editor.org/rfc/rfc9562.html",
            },
            Source { what: "The ULID specification", url: "https://github.com/ulid/spec" },
            Source {
                what: "Twitter’s Snowflake (2010)",
                url: "https://github.com/twitter-archive/snowflake",
            },
            Source {
                what: "X: ids as numbers and as strings",
                url: "https://docs.x.com/resources/fundamentals/x-ids",
            },
            Source {
                what: "Discord: Snowflakes",
                url: "https://discord.com/developers/docs/reference#snowflakes",
            },
            Source {
                what: "Instagram: Sharding and IDs (2011)",
                url: "http://instagram-engineering.tumblr.com/post/10853187575/sharding-ids-at-instagram",
            },
            Source {
                what: "Flickr: Ticket servers (2010)",
                url: "https://code.flickr.net/2010/02/08/ticket-servers-distributed-unique-primary-keys-on-the-cheap/",
            },
            Source {
                what: "MySQL: auto_increment_increment and auto_increment_offset",
                url: "https://dev.mysql.com/doc/refman/5.6/en/replication-options-master.html",
            },
        ],
        simplified: &[
            "Every run begins at noon on 1 June 2026, and its requests end after 100 ms. Making an \
             id takes no time, and neither does a restart.",
            "Twitter divides the machine field into data centre and worker, and Discord into \
             worker and process. Here it is one number. A number that is too large for the field \
             loses its upper bits; Twitter’s generator refuses to start with it.",
            "Twitter’s own generator was read, not run. No library was compared for a Snowflake \
             generator that keeps the last id’s time.",
            "UUIDv7 has the counter of the npm package uuid. RFC 9562 also allows other counters, \
             and fractions of a millisecond.",
            "A trip to a ticket server takes 0.3 ms, and each machine has one under way at most. A \
             crashed server is noticed at once.",
            "The databases do not replicate to each other. An offset above the step is reduced by \
             whole steps; MySQL’s result is then hard to predict.",
            "Ids are made, but no rows are stored. In a real database, failed inserts leave gaps, \
             and rows can become visible in another order than that of their ids.",
            "Random bits come from the run’s seed, so that a link repeats. Real ids need a secure \
             source.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Clocks: why machines disagree about the time", "#/clocks"),
        ("Sharding: ids that grow send every write to one shard", "#/sharding"),
        ("B-trees: why random keys are slow to insert", "#/b-tree?lesson=random-keys.1"),
        ("A URL shortener: ids in seven characters", "#/url-shortener"),
    ];
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::Borders);
}
