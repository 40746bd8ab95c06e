//! All topics at once, for native programs, tests and users of this library. The page loads them
//! one by one.

pub use explainer::*;
pub use parsers::paste;
pub use teaching::*;

macro_rules! registry {
    ($($topic:ident + $extras:ident,)*) => {
        $(pub use ::$topic;)*

        /// Every explainer, in the order of the front page.
        pub static REGISTRY: &[Entry] = &[$($topic::ENTRY),*];

        /// Every topic, in the same order.
        pub static TOPICS: &[&Registration] = &[$(&$topic::REGISTRATION),*];

        /// What each explainer reads. Unlike `TOPICS`, this links in no simulation.
        pub static READING: &[Reading] = &[$({
            type Topic = $topic::Registered;
            type Data = <Topic as Simulation>::Data;
            let Meta { slug, title, .. } = <Topic as Explainer>::META;
            Reading {
                slug,
                title,
                imports: <Data as OwnData>::IMPORTS,
                typed: <Data as OwnData>::TYPED,
                has_faults: $topic::REGISTRATION.faults.is_some(),
            }
        }),*];
    };
}

every_topic!(registry);

/// The kinds of data that an explainer reads.
pub struct Reading {
    pub slug: &'static str,
    pub title: &'static str,
    pub imports: &'static [Import],
    pub typed: Option<Typed>,
    /// Whether “Try to break it” can follow.
    pub has_faults: bool,
}

pub fn imports(slug: &str) -> &'static [Import] {
    READING.iter().find(|topic| topic.slug == slug).map_or(&[], |topic| topic.imports)
}

/// How many corrections a topic's model has had. 0 for any other slug.
pub fn corrections(slug: &str) -> usize {
    find(slug).map_or(0, |entry| entry.meta.corrections.len())
}

pub fn find(slug: &str) -> Option<&'static Entry> {
    REGISTRY.iter().find(|entry| entry.meta.slug == slug)
}
