//! Revisions of a model. A correction may change the run of a link that somebody has stored. So
//! links carry the revision with which they were made (`rev=2`; without it, 1), and an older link
//! says what has changed since.

use crate::Meta;
use link::Link;

pub const KEY: &str = "rev";

/// A correction of a model that has changed released runs. Each one begins a new revision.
pub struct Correction {
    /// Completes the sentence “Made with an earlier model. Since then: …”, without a full stop.
    pub what: &'static str,
    /// A link is affected if it has one of these: the key of a setting, a `key=value`, or the name
    /// of an action. With `key~word`, the text of that setting or action must have the word, which
    /// is written in lower case. If the list is empty, every link that names a run is affected.
    pub touches: &'static [&'static str],
}

impl Correction {
    /// Whether the correction may have changed the run of this link.
    pub fn affects(&self, link: &Link) -> bool {
        self.touches.is_empty() || self.touches.iter().any(|touched| is_in_link(touched, link))
    }
}

/// `touched` is an entry of [`Correction::touches`].
fn is_in_link(touched: &str, link: &Link) -> bool {
    let mut settings = link
        .parts
        .iter()
        .chain(link.versus.iter().flatten())
        .map(|(key, value)| (&**key, &**value));
    if let Some(wanted) = touched.split_once('=') {
        return settings.any(|setting| setting == wanted);
    }
    let actions =
        link.actions.iter().map(|(_, action)| action.split_once('(').unwrap_or((action, "")));
    let mut texts = settings.chain(actions);
    match touched.split_once('~') {
        Some((wanted, word)) => texts.any(|(key, text)| key == wanted && has_word(text, word)),
        None => texts.any(|(key, _)| key == touched),
    }
}

/// Anything may come before the word, because a count (`3x4G`) or an encoded space (`%204G`) can be
/// joined to it.
fn has_word(text: &str, word: &str) -> bool {
    text.to_ascii_lowercase()
        .split(word)
        .skip(1)
        .any(|after| !after.starts_with(char::is_alphanumeric))
}

/// Whether a link has settings, actions, a moment or a seed of its own.
pub fn names_run(link: &Link) -> bool {
    !link.parts.is_empty() || !link.actions.is_empty() || link.at.is_some() || link.seed.is_some()
}

/// Adds the revision to a link that is made now, by a model with this many corrections.
pub fn stamped(mut link: Link, corrections: usize) -> Link {
    if corrections > 0 && names_run(&link) {
        link.parts.push((KEY.into(), (corrections + 1).to_string()));
    }
    link
}

/// Takes the revision out of a link. Also returns the line for the reader, if the model is not the
/// one that made the link and the difference may show in this run.
pub fn opened(meta: &Meta, link: &Link) -> (Link, Option<String>) {
    let made_with =
        link.parts.iter().rfind(|(key, _)| key == KEY).and_then(|(_, value)| read(value).ok());
    let mut link = link.clone();
    // A revision that is no number stays in the link, so that the session complains about it.
    link.parts.retain(|(key, value)| key != KEY || read(value).is_err());
    let line = match meta.corrections.get(made_with.unwrap_or(1) - 1..) {
        _ if !names_run(&link) => None,
        None => Some("Made with a newer model than this page has, so the run may differ.".into()),
        Some(since) => {
            let changes: Vec<_> =
                since.iter().filter(|it| it.affects(&link)).map(|it| it.what).collect();
            (!changes.is_empty())
                .then(|| format!("Made with an earlier model. Since then: {}.", changes.join("; ")))
        }
    };
    (link, line)
}

/// Reads the value of `rev=`.
pub fn read(value: &str) -> Result<usize, &'static str> {
    value
        .parse()
        .ok()
        .filter(|revision| *revision > 0)
        .ok_or("write the model's revision as a number, such as 2")
}

#[cfg(test)]
mod tests {
    use super::*;

    const META: Meta = Meta {
        slug: "x",
        title: "",
        question: "",
        claim: "",
        pace: 1,
        first: "",
        opening: "",
        sources: &[],
        simplified: &[],
        agreement: "",
        corrections: &[
            Correction { what: "A", touches: &[] },
            Correction { what: "B", touches: &["regions", "policy=first", "cut"] },
        ],
    };

    fn line(query: &str) -> Option<String> {
        opened(&META, &link::parse(&format!("#/x?{query}")).0).1
    }

    #[test]
    fn an_older_link_names_the_corrections_that_touch_it() {
        let since = |what: &str| Some(format!("Made with an earlier model. Since then: {what}."));
        assert_eq!(line("t=2"), since("A"));
        assert_eq!(line("regions=3"), since("A; B"));
        for query in ["regions=3", "policy=first", "do=1s:cut(AB)", "t=1&vs.policy=first"] {
            assert_eq!(line(&format!("rev=2&{query}")), since("B"), "{query}");
        }
        for query in ["", "lesson=a.1", "rev=2&policy=random&do=1s:cut-link(1)", "rev=3&regions=3"]
        {
            assert_eq!(line(query), None, "{query}");
        }
        assert!(line("rev=4&t=1").is_some_and(|line| line.contains("newer model")));
    }

    #[test]
    fn a_correction_can_touch_only_texts_with_a_word() {
        let correction = Correction { what: "", touches: &["path~4g"] };
        let affects = |query: &str| correction.affects(&link::parse(&format!("#/x?{query}")).0);
        for query in ["path=4G", "path=3x4g%20trip", "t=1&vs.path=4G", "do=1s:path(over%204G)"] {
            assert!(affects(query), "{query}");
        }
        for query in ["path=db", "path=read%204GB", "title=4G", "do=1s:add(4G)"] {
            assert!(!affects(query), "{query}");
        }
    }

    #[test]
    fn a_link_made_now_opens_without_a_line() {
        let link = link::parse("#/x?regions=3").0;
        let made = link::write(&stamped(link.clone(), META.corrections.len()));
        assert_eq!(made, "#/x?v=1&regions=3&rev=3");
        assert_eq!(opened(&META, &link::parse(&made).0), (link, None));
    }
}
