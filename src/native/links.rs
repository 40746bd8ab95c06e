//! The links and topics that commands get as arguments.

use explainer::Entry;
use link::{Complaint, Link};
use moving_parts::explainers::{REGISTRY, corrections, find};
use std::io::{Error, Result};
use teaching::formats;

/// Takes a fragment or a whole URL.
pub fn parse(url: &str) -> (Link, Vec<Complaint>) {
    let fragment = url.find('#').map_or(url, |start| &url[start..]);
    let (mut link, complaints) = formats::links::read(fragment, corrections);
    // This parameter only moves the page's focus.
    link.parts.retain(|(key, _)| key != link::FIND_KEY);
    (link, complaints)
}

pub fn topic(slug: &str) -> Result<&'static Entry> {
    find(slug).ok_or_else(|| {
        let known = REGISTRY.iter().map(|entry| entry.meta.slug).collect::<Vec<_>>().join(", ");
        Error::other(format!("“{}” is not a topic; use one of {known}", link::shorten(slug)))
    })
}

/// A link opens without its invalid parts, but then it does not show the run that was asked for.
pub fn ensure_valid(complaints: &[Complaint]) -> Result<()> {
    super::fail_with(
        complaints
            .iter()
            .map(|complaint| format!("{}: {}", complaint.part, complaint.why))
            .collect(),
    )
}
