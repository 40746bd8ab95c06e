//! What an explainer says about itself.

use crate::Correction;
use crate::map::Component;
use sim::Micros;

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

/// What a link can carry from one explainer to another with the same `name`: “The same traffic in
/// …”.
#[derive(Clone, Copy)]
pub struct SharedInput {
    pub name: &'static str,
    /// The keys of its settings and data, which mean the same in all these explainers.
    pub keys: &'static [&'static str],
}

pub struct Meta {
    pub slug: &'static str,
    pub title: &'static str,
    /// The question that the explainer answers: the heading of its page.
    pub question: &'static str,
    /// One sentence that says what the reader will have understood at the end.
    pub claim: &'static str,
    /// How many microseconds of simulated time pass while the reader watches for one second.
    /// Messages that take milliseconds are shown slowed down.
    pub pace: Micros,
    /// The topic's demonstration, with which a new figure begins, and Explore in a topic without
    /// questions: a query with settings, actions, `t=` and `play=1`. Empty means the defaults.
    pub first: &'static str,
    /// The run and timestamp shown in the explainer's thumbnail and poster, in URL syntax. Choose
    /// an informative frame before the run ends. Empty means the start of the default run.
    pub opening: &'static str,
    pub sources: &'static [Source],
    /// The simplifications of the model, compared with real systems.
    pub simplified: &'static [&'static str],
    /// The topic's `agreement.txt`, which its tests write. Each line has a number, what was
    /// counted, and the real system or theory with which the model agrees on those.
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
        link::parse(&format!("#/{}?{}", self.slug, self.first)).0
    }

    /// The lines of `agreement`, as readers see them: “1,200 replies: Redis 7.0”.
    pub fn agreements(&self) -> Vec<String> {
        let line = |line: &str| {
            let (cases, what) = line.split_once(' ')?;
            let cases: i64 = cases.parse().ok()?;
            Some(format!("{} {what}", sim::decimal::grouped(cases)))
        };
        self.agreement.lines().filter_map(line).collect()
    }
}
