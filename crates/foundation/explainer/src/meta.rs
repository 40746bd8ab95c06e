//! A topic's metadata: its title, sources and simplifications, and its links to other topics.

use crate::Correction;
use crate::map::Component;
use sim::Micros;

/// A paper or a manual on which a topic's model is based.
pub struct Source {
    pub what: &'static str,
    pub url: &'static str,
}

/// A link to another explainer, as `(link text, URL fragment)`.
pub type Related = (&'static str, &'static str);

/// A link to related explainers.
pub enum RelatedLink {
    /// The text of a link, and its URL fragment.
    Link(String, String),
    /// Links to all explainers whose `Listing::map_link` names this component.
    Component(Component),
}

impl RelatedLink {
    pub fn links(related: &[Related]) -> Vec<RelatedLink> {
        related.iter().map(|&(text, to)| RelatedLink::Link(text.into(), to.into())).collect()
    }
}

/// Input, such as a pattern of traffic, that several topics understand. The page links to the other
/// topics with the same `name`, and carries the input over: “The same traffic in …”.
#[derive(Clone, Copy)]
pub struct SharedInput {
    pub name: &'static str,
    /// The keys of its settings and data, which mean the same in all these explainers.
    pub keys: &'static [&'static str],
}

pub struct Meta {
    /// The topic's name in links: `raft` in `#/raft`.
    pub slug: &'static str,
    pub title: &'static str,
    /// The question that the explainer answers: the heading of its page.
    pub question: &'static str,
    /// One sentence that says what the reader will have understood at the end.
    pub claim: &'static str,
    /// How many microseconds of simulated time pass while the reader watches for one second.
    /// Messages that take milliseconds are shown slowed down.
    pub pace: Micros,
    /// The topic's demonstration run, as the query of a link with settings, actions, `t=` and
    /// `play=1`. A new figure begins with it, and so does the Explore screen of a topic without
    /// questions. Empty means the defaults.
    pub first: &'static str,
    /// The run and timestamp shown in the explainer's thumbnail and poster, in URL syntax. Choose
    /// an informative frame before the run ends. Empty means the start of the default run.
    pub opening: &'static str,
    pub sources: &'static [Source],
    /// The simplifications of the model, compared with real systems.
    pub simplified: &'static [&'static str],
    /// The topic's `agreement.txt`, which its tests write. Each line says in how many cases the
    /// model agrees with a real system or a theory: `1200 replies: Redis 7.0`.
    pub agreement: &'static str,
    /// The corrections that have changed released runs, the oldest first. The list only grows.
    pub corrections: &'static [Correction],
}

/// The heading above `Meta::agreements`.
pub const AGREES_WITH: &str =
    "What this model agrees with, in stored cases that every test run replays";

impl Meta {
    /// `first` as a link.
    pub fn first_link(&self) -> link::Link {
        let (link, _complaints) = link::parse(&format!("#/{}?{}", self.slug, self.first));
        link
    }

    /// The lines of `agreement`, as readers see them: “1,200 replies: Redis 7.0”.
    pub fn agreements(&self) -> Vec<String> {
        let with_grouped_count = |line: &str| {
            let (cases, what) = line.split_once(' ')?;
            let cases: i64 = cases.parse().ok()?;
            Some(format!("{} {what}", sim::decimal::grouped(cases)))
        };
        self.agreement.lines().filter_map(with_grouped_count).collect()
    }
}
