//! Video streaming: segments in several qualities, a buffer, and a player that chooses.

mod actions;
mod import;
mod listing;
pub mod model;
pub mod picture;
mod readouts;
pub mod settings;
mod subjects;
pub mod world;

use explainer::{Diagram, Explainer, Meta, Related, RelatedLink, Source, Strokes};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "video",
        title: "Video streaming",
        question: "How does a video keep playing when the train enters a tunnel?",
        claim: "The player loads short segments ahead. That buys it the time to change to a \
                smaller rendition.",
        pace: 5 * SECOND,
        first: "t=30&play=1",
        opening: "t=60",
        sources: &[
            Source {
                what: "RFC 8216: HTTP Live Streaming",
                url: "https://www.rfc-editor.org/rfc/rfc8216",
            },
            Source {
                what: "Shaka Player: its estimate of the bandwidth, and its choice",
                url: "https://github.com/shaka-project/shaka-player/tree/main/lib/abr",
            },
            Source {
                what: "Huang and others: A Buffer-Based Approach to Rate Adaptation (2014)",
                url: "https://doi.org/10.1145/2619239.2626296",
            },
            Source {
                what: "dash.js: how it combines both rules",
                url: "https://dashif.org/dash.js/pages/usage/abr/settings.html",
            },
            Source {
                what: "hls.js: its settings",
                url: "https://github.com/video-dev/hls.js/blob/master/docs/API.md",
            },
        ],
        simplified: &[
            "All segments of a rendition have the same size. Real ones vary with the scene, and \
             sound is often separate.",
            "A download gets the whole bandwidth at once. Round trips and playlists take no time, \
             so real starts are slower, and short segments cost more.",
            "The estimate and the choice by throughput are Shaka Player’s. The buffer around them \
             is our own: it plays as soon as one whole segment is there.",
            "The choice by throughput gives up a download whose rest would use up half the \
             buffer, if the newly chosen rendition is smaller than that rest.",
            "The choice by buffer is the paper’s simplest rule, BBA-0. Its thresholds are scaled \
             down from four minutes of buffer. With our small buffer, one slow download can cause \
             a stall.",
            "A live viewer joins just as a segment appears, and encoding takes one second. There \
             are no partial segments.",
            "The times of transcoding and all prices are assumptions. The CDN knows which videos \
             are popular, and pays for its storage.",
        ],
        agreement: include_str!("../agreement.txt"),
        corrections: &[],
    };
    const RELATED: &'static [Related] = &[
        ("Change this design and load-test it", "#/design?example=video&play=1"),
        ("CDN: the long tail in real caches", "#/cdn?lesson=tail.1"),
        ("Connections: why a download starts slowly", "#/connections"),
    ];
    const DIAGRAM: Option<&'static dyn Diagram<Self>> =
        Some(&blueprint::PlanPicture(|world, _| picture::plan::plan(world)));
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::drags::Drags);

    fn related(&self) -> Vec<RelatedLink> {
        let mut links = picture::plan::plan(self).links();
        links.extend(RelatedLink::links(Self::RELATED));
        links
    }
}
