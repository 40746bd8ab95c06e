//! Isolation, locks and versions: what PostgreSQL and MariaDB answer to the statements of
//! concurrent sessions.
//!
//! `model` has the two database engines. `schedule` parses the SQL of several sessions, runs it on
//! an engine, and looks for anomalies. `world` plays the finished run back in simulated time, and
//! `picture` draws it.

mod actions;
mod editor;
mod import;
mod listing;
pub mod model;
mod moves;
mod picture;
pub mod presets;
mod readouts;
pub mod schedule;
mod settings;
mod subjects;
pub mod table;
mod words;
mod world;

pub use schedule::fit;

use explainer::{Calculator, Correction, Explainer, Meta, Related, Source, Strokes};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "isolation",
        title: "Isolation, locks and versions",
        question: "What may a transaction see of the others, and which anomalies does each level \
                   allow?",
        claim: "Below serializable, transactions that are each correct can together give a result \
                that no order of them explains.",
        pace: SECOND,
        first: "t=5&play=1",
        opening: "t=7.9",
        sources: &[
            Source {
                what: "PostgreSQL 15: Transaction Isolation",
                url: "https://www.postgresql.org/docs/15/transaction-iso.html",
            },
            Source {
                what: "PostgreSQL 15: Explicit Locking",
                url: "https://www.postgresql.org/docs/15/explicit-locking.html",
            },
            Source {
                what: "MariaDB: SET TRANSACTION",
                url: "https://mariadb.com/kb/en/set-transaction/",
            },
            Source {
                what: "Berenson et al., A Critique of ANSI SQL Isolation Levels, SIGMOD 1995",
                url: "https://arxiv.org/abs/cs/0701157",
            },
            Source {
                what: "Ports & Grittner, Serializable Snapshot Isolation in PostgreSQL, VLDB 2012",
                url: "https://arxiv.org/abs/1208.4179",
            },
        ],
        simplified: &[
            "There is one small table with no index except its primary key. Secondary indexes and \
             foreign keys take further locks.",
            "In a table of two integers, a SELECT of either column counts as reading both, and \
             locks in the order of the key.",
            "The first rows are stored in the order of the key, and a SELECT without ORDER BY \
             answers in that order. Texts are ordered without regard to case.",
            "Statements are planned as for a tiny table, and min and max read all rows. With more \
             or wider rows, a real planner may choose otherwise, and then locks other rows.",
            "PostgreSQL finds a deadlock at once, as it seems to when you type the steps by hand. \
             With quicker steps it may abort another session.",
            "PostgreSQL reads by id through the index. After ANALYZE it scans a tiny table, and \
             serializable then finds other conflicts.",
            "MariaDB runs with innodb_snapshot_isolation off, the default of version 10.11.",
            "MariaDB never purges deleted records here, and a deadlock’s victim among equals is \
             chosen as on fresh connections.",
            "Sessions that are freed together go on in a fixed order. On a real server, they race.",
            "A statement outside a transaction runs at the product’s default level, unless its \
             session has set one. No application retries after an error.",
            "There is one server, without replicas. Old versions are never removed, so VACUUM is \
             not modelled.",
            "In large recordings, a few schedules in ten thousand differ from the real servers: \
             they depend on a race, on InnoDB’s purge, or on a connection’s past. With wider \
             tables and combined conditions, about one in a thousand differs.",
            "The table of anomalies runs one schedule for each anomaly. A cell does not prove \
             that a level prevents every schedule of that kind.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[Correction {
            what: "more SQL is understood, and there is no verdict while a statement is not",
            touches: &["sql"],
        }],
    };
    const RELATED: &'static [Related] = &[
        ("One transaction over several databases", "#/two-phase-commit?lesson=vote.1"),
        ("Several services without a common transaction", "#/sagas?lesson=undo.1"),
        ("The index in which rows and gaps are locked", "#/b-tree?lesson=lookup.1"),
        ("A queue outside the database", "#/queues?lesson=delivery.1"),
    ];
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::Pointer);
    const CALCULATOR: Option<&'static dyn Calculator<Self>> = Some(&editor::Editor);
}
