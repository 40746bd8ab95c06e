//! The code that a page has loaded of its topic.

use explainer::{Entry, Meta, PlainEntry, PlainOpening};
use link::Link;

/// Only an embedded figure and those of the front page may be plain.
#[derive(Clone, Copy)]
pub enum Topic {
    Plain(&'static PlainEntry),
    WithExtras(&'static Entry),
}

impl Topic {
    pub fn meta(self) -> &'static Meta {
        match self {
            Topic::Plain(entry) => entry.meta,
            Topic::WithExtras(entry) => entry.meta,
        }
    }

    /// What lessons, questions and charts need.
    pub fn entry(self) -> Option<&'static Entry> {
        match self {
            Topic::Plain(_) => None,
            Topic::WithExtras(entry) => Some(entry),
        }
    }

    /// Begins to compute the run that a link describes.
    pub fn begin(self, link: &Link) -> Box<dyn PlainOpening> {
        match self {
            Topic::Plain(entry) => (entry.begin)(link),
            Topic::WithExtras(entry) => (entry.begin)(link),
        }
    }
}
