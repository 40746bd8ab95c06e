//! Your own design: the reader joins parts, and the engine sends requests through them.

mod actions;
mod editor;
pub mod examples;
mod form;
mod import;
mod listing;
mod picture;
mod readouts;
mod settings;
mod subjects;
mod world;

pub use designer::{model, workbench};
pub use form::passes;

use explainer::{
    Calculator, Correction, Explainer, Meta, Related, RelatedLink, Source, Strokes, Workbench,
};
use sim::SECOND;
use world::World;

explainer::register!(World, listing::LISTING);

impl Explainer for World {
    const META: Meta = Meta {
        slug: "design",
        title: "Your own design",
        question: "Will this design carry the load, and what breaks first?",
        claim: "The bottleneck limits a design’s throughput, and each single point of failure its \
                availability.",
        pace: SECOND,
        first: "t=1&play=1",
        opening: "do=2s:crash(cache);2s:load(350)&t=4.2",
        sources: &[
            Source {
                what: "Google’s SRE book: Addressing Cascading Failures",
                url: "https://sre.google/sre-book/addressing-cascading-failures/",
            },
            Source {
                what: "Queueing networks",
                url: "https://en.wikipedia.org/wiki/Jackson_network",
            },
        ],
        simplified: model::SIMPLIFIED,
        agreement: include_str!("../agreement.txt"),
        corrections: &[
            Correction {
                what: "slowness ends with its fault, the checks follow the goals, and the first \
                       example has limited threads",
                touches: &[],
            },
            Correction {
                what: "caches with policy=tinylfu follow Caffeine 3.3",
                touches: &["design"],
            },
            Correction {
                what: "a write that is stored on one of its paths is not lost",
                touches: &["design"],
            },
            Correction {
                what: "a goal for latency is missed if too many requests fail",
                touches: &["design"],
            },
        ],
    };
    const RELATED: &'static [Related] = &[
        ("Scaling out: when each part is needed", "#/scale-out"),
        ("Estimate the load first", "#/capacity"),
        ("Rehearse an interview", "#/interview"),
        ("Outages that really happened", "#/outages"),
    ];
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&picture::Dragging);
    const CALCULATOR: Option<&'static dyn Calculator<Self>> = Some(&editor::TextEditor);
    const WORKBENCH: Option<&'static dyn Workbench<Self>> = Some(&form::DesignForm);

    fn related(&self) -> Vec<RelatedLink> {
        let mut links = self.run.related();
        links.extend(RelatedLink::links(Self::RELATED));
        links
    }
}
