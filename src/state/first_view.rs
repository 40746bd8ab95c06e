//! The *first view*: the demonstration that a bare link such as `#/latency` opens. A link is bare
//! if it has no settings, actions, time or seed of its own, and no question.
//!
//! Embedded figures always open the defaults, because existing embeds rely on them.

use super::Environment;
use explainer::Entry;
use explainer::revision::names_run;
use link::Link;

/// For each topic's slug, the settings that a bare link with a comparison or a followed subject has
/// opened in released versions. Such a link has to keep its run, whereas `Meta::first` may change.
const RELEASED: [(&str, &str); 5] = [
    ("capacity", "show=quantities"),
    ("latency", "show=numbers"),
    ("load-balancing", "beside=least-connections"),
    ("rate-limiting", "beside=fixed-window"),
    ("replication", "rate=20"),
];

fn parsed(entry: &Entry, query: &str) -> Link {
    link::parse(&format!("#/{}?{query}", entry.meta.slug)).0
}

/// The link to open in place of this one; `None` if it is opened as it is.
pub fn instead_of(entry: &Entry, link: &Link, environment: &Environment) -> Option<Link> {
    if names_run(link) || link.lesson.is_some() || environment.is_embedded() {
        return None;
    }
    if link.versus.is_some() || link.follow.is_some() {
        let (_, query) = RELEASED.iter().find(|(slug, _)| *slug == entry.meta.slug)?;
        return Some(Link { parts: parsed(entry, query).parts, ..link.clone() });
    }
    let first = entry.meta.first_link();
    Some(Link {
        play: link.play || (first.play && environment.allows_motion()),
        back: link.back.clone(),
        ..first
    })
}
