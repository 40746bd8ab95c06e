//! File sync, built on the steps kit.

mod actions;
pub mod import;
mod listing;
pub mod model;
pub mod picture;
mod readouts;
pub mod run;
pub mod settings;
mod subjects;

use explainer::{Diagram, Explainer, Meta, Related, RelatedLink, Source, Strokes};
use run::Run;
use settings::Settings;
use sim::SECOND;

explainer::register!(World, listing::LISTING);

pub type World = steps::World<Run>;

const CRDT_LINK: &str = "#/crdt?lesson=text.1";

impl Explainer<Settings> for World {
    const META: Meta = Meta {
        slug: "file-sync",
        title: "File sync",
        question: "Why does a one-line change to a large file upload in a moment?",
        claim: "A file is a list of chunks, each named by its hash. Only the chunks that the \
                server lacks are uploaded.",
        pace: SECOND,
        first: "do=0s:insert(stone%20,19)&t=3&play=1",
        opening: "do=0s:insert(stone%20,19)&t=5.1",
        sources: &[
            Source {
                what: "Dropbox: blocks and their metadata, 2014",
                url: "https://dropbox.tech/infrastructure/streaming-file-synchronization",
            },
            Source {
                what: "Syncthing: blocks and conflicts",
                url: "https://github.com/syncthing/docs/blob/main/users/syncing.rst",
            },
            Source {
                what: "restic: its design",
                url: "https://github.com/restic/restic/blob/master/doc/design.rst",
            },
            Source {
                what: "librsync and rdiff: the rsync algorithm",
                url: "https://github.com/librsync/librsync",
            },
            Source { what: "FastCDC for Python", url: "https://pypi.org/project/fastcdc/" },
            Source {
                what: "Borg: chunk sizes for database dumps",
                url: "https://github.com/borgbackup/borg/issues/2813",
            },
            Source {
                what: "Armknecht and others: Side Channels in Deduplication, 2017",
                url: "https://cps-vo.org/node/55767",
            },
        ],
        simplified: &[
            "The short text has chunks of a few bytes, which are smaller than their real hashes. \
             Only the large file counts the hashes.",
            "The short text is cut by a plain rule with a window of four bytes, and was chosen \
             for its even chunks. The large file is cut by FastCDC, in the variant of the Python \
             package; other variants cut elsewhere.",
            "Where two versions are compared, equal bytes stand for equal hashes. Pictures show \
             three digits of SHA-256.",
            "The rsync algorithm was compared with rdiff, not with the program rsync. Each old \
             chunk costs 36 bytes of hashes, as in rdiff. Instructions, headers and compression \
             are left out.",
            "A chunk that occurs twice in the new version is uploaded once, and then counts as \
             already on the server. The rsync algorithm sends it both times.",
            "The large file is random bytes. Encryption mixes each version with a new random \
             stream.",
            "The devices and the server follow published descriptions, and were not compared with \
             a running service. There are no folders or deletions, and no chunk is ever dropped.",
            "A device shows a version while it downloads it. Real clients keep the old file until \
             the new one is whole.",
            "The numbers that go into the estimate are assumptions.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Change this design and load-test it", "#/design?example=file-sync&play=1"),
        ("CRDTs: merging two edits without a conflict", CRDT_LINK),
        ("Clocks: which edit came first", "#/clocks"),
    ];
    const DIAGRAM: Option<&'static dyn Diagram<Self>> =
        Some(&blueprint::PlanPicture(|world: &World, _| picture::plan::plan(world.shown())));
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::hashes::DraggedLine);

    fn related(&self) -> Vec<RelatedLink> {
        let mut links = picture::plan::plan(self.shown()).links();
        links.extend(RelatedLink::links(Self::RELATED));
        links
    }
}
