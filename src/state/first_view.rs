//! The *first view*: the demonstration that a bare link such as `#/latency` opens. A link is bare
//! if it has no settings, actions, time or seed of its own, and no question.
//!
//! Embedded figures always open the defaults, because existing embeds rely on them.

use super::Environment;
use explainer::Meta;
use explainer::revision::names_run;
use link::Link;
use teaching::formats;

/// The link to open in place of this one; `None` if it is opened as it is.
pub fn instead_of(meta: &Meta, link: &Link, environment: &Environment) -> Option<Link> {
    if names_run(link) || link.lesson.is_some() || environment.is_embedded() {
        return None;
    }
    if link.versus.is_some() || link.follow.is_some() {
        return formats::links::with_implied_setting(link);
    }
    let first = meta.first_link();
    Some(Link {
        play: link.play || (first.play && environment.allows_motion()),
        back: link.back.clone(),
        ..first
    })
}
