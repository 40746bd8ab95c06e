//! Tells handwritten links from those that a release has written.
//!
//! The app writes `v=1` into every link to a run, and leaves out each setting that is at its
//! default. Such a link has to keep its run, so defaults never change. A link with neither `v` nor
//! `rev` is *handwritten*, and means today's model and numbers.

use crate::lesson::own;
use explainer::revision::{self, names_run};
use link::{Complaint, Link};

/// The defaults that are out of date, as a topic, a key, and the value for a handwritten link.
const TODAY: [(&str, &str, &str); 3] =
    [("capacity", "prices", "aws"), ("interview", "record", "2"), ("latency", "numbers", "today")];

/// The setting that a topic's page has always added to a link without a run, if that link opens a
/// comparison or follows an object.
const IMPLIED: [(&str, &str, &str); 5] = [
    ("capacity", "show", "quantities"),
    ("latency", "show", "numbers"),
    ("load-balancing", "beside", "least-connections"),
    ("rate-limiting", "beside", "fixed-window"),
    ("replication", "rate", "20"),
];

/// Parses a URL fragment that comes from a user. A handwritten one becomes the link that the app
/// would write for it today. `corrections` gives their number for a topic's slug.
pub fn read(fragment: &str, corrections: fn(&str) -> usize) -> (Link, Vec<Complaint>) {
    let (link, complaints) = link::parse(fragment);
    let query = fragment.split_once('?').map_or("", |(_, query)| query);
    // The first release wrote `#/latency` for the default run, without a version.
    if !is_handwritten(query) || !has_own_run(&link) {
        return (link, complaints);
    }

    let corrections = corrections(&link.slug);
    (revision::stamped(with_numbers_of_today(link), corrections), complaints)
}

/// Adds today's value for a setting whose default is out of date, unless the link states one.
pub fn with_numbers_of_today(mut link: Link) -> Link {
    if let Some((key, value)) = setting_of(&link.slug, &TODAY)
        && link.parts.iter().all(|(stated, _)| *stated != key)
    {
        link.parts.insert(0, (key, value));
    }
    link
}

/// Whether the parameters of a link have neither a version nor a revision.
pub fn is_handwritten(query: &str) -> bool {
    let mut keys = query.split('&').map(|part| part.split_once('=').map_or(part, |(key, _)| key));
    keys.all(|key| key != "v" && key != revision::KEY)
}

/// The link to open for one that compares or follows something, but has no run of its own. `None`
/// if such a link opens the topic's defaults.
pub fn with_implied_setting(link: &Link) -> Option<Link> {
    let setting = setting_of(&link.slug, &IMPLIED)?;
    Some(Link { parts: vec![setting], ..link.clone() })
}

/// Whether a link describes a run, instead of only pointing to a question, a step, a setting or
/// an estimate.
fn has_own_run(link: &Link) -> bool {
    let mut run = link.clone();
    let is_pointer = |key: &str| {
        [link::FIND_KEY, own::KEY].contains(&key)
            || link::is_of_explore(key)
            || link::is_of_estimate(key)
    };
    run.parts.retain(|(key, _)| !is_pointer(key));

    let compares_or_follows = link.versus.is_some() || link.follow.is_some();
    names_run(&run) || (compares_or_follows && link.lesson.is_none())
}

fn setting_of(slug: &str, table: &[(&str, &str, &str)]) -> Option<(String, String)> {
    let &(_, key, value) = table.iter().find(|(topic, ..)| *topic == slug)?;
    Some((key.into(), value.into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Reads a link to a model at revision 4.
    fn read_link(fragment: &str) -> Link {
        read(fragment, |_| 3).0
    }

    #[test]
    fn a_handwritten_link_gets_the_model_and_the_numbers_of_today() {
        for (typed, meant) in [
            ("#/kafka?consumers=5", "#/kafka?v=1&consumers=5&rev=4"),
            ("#/kafka?explore=lag&t=2", "#/kafka?v=1&explore=lag&rev=4&t=2"),
            ("#/latency?show=path", "#/latency?v=1&numbers=today&show=path&rev=4"),
            ("#/latency?numbers=classic", "#/latency?v=1&numbers=classic&rev=4"),
            ("#/latency?vs.calls=5", "#/latency?v=1&numbers=today&rev=4&vs.calls=5"),
            ("#/capacity?sheet=v%3D1", "#/capacity?v=1&prices=aws&sheet=v%3D1&rev=4"),
            ("#/interview?problem=chat", "#/interview?v=1&record=2&problem=chat&rev=4"),
        ] {
            assert_eq!(link::write(&read_link(typed)), meant);
        }
    }

    #[test]
    fn a_link_with_a_version_or_a_revision_stays_as_it_is() {
        for fragment in ["#/latency?v=1&show=path", "#/latency?show=path&rev=2", "#/kafka?t=2&v=1"]
        {
            assert_eq!(read_link(fragment), link::parse(fragment).0, "{fragment}");
        }
    }

    #[test]
    fn a_link_without_a_run_gets_none() {
        for query in
            ["", "play=1", "explore=a", "find=p99", "lesson=a.2&follow=b", "lesson-text=%23%20A"]
        {
            let fragment = format!("#/latency?{query}");
            assert_eq!(read_link(&fragment), link::parse(&fragment).0, "{query}");
        }
    }
}
