//! Revisions of a topic's model. A correction of a model may change the run of a link that somebody
//! has stored. So a link has the revision with which it was made (`rev=2`; without it, 1), and the
//! page tells the user of an older link what has changed since. `formats::links` adds today's
//! revision to a handwritten link.

use crate::Meta;
use link::Link;

pub const KEY: &str = "rev";

/// A correction of a model that has changed released runs. Each one begins a new revision.
pub struct Correction {
    /// Completes the sentence “Made with an earlier model. Since then: …”, without a full stop.
    pub what: &'static str,
    /// A link is affected if it has one of these: the key of a setting, a `key=value`, or the name
    /// of an action. With `key~word`, the text of that setting or action must have the word, which
    /// is written in lower case. With `key>60`, it must be anything but a plain number up to 60.
    /// `a&b` needs both. If the list is empty, every link that names a run is affected.
    pub touches: &'static [&'static str],
}

impl Correction {
    /// Whether the correction may have changed the run of this link.
    pub fn affects(&self, link: &Link) -> bool {
        let has_all = |entry: &&str| entry.split('&').all(|pattern| is_in_link(pattern, link));
        self.touches.is_empty() || self.touches.iter().any(has_all)
    }
}

/// Whether a link has what `pattern`, from [`Correction::touches`], describes.
fn is_in_link(pattern: &str, link: &Link) -> bool {
    let of_compared_run = link.versus.iter().flatten();
    let mut settings =
        link.parts.iter().chain(of_compared_run).map(|(key, value)| (key.as_str(), value.as_str()));
    if let Some(wanted) = pattern.split_once('=') {
        return settings.any(|setting| setting == wanted);
    }

    // An action's name and arguments are treated like a setting's key and value.
    let actions =
        link.actions.iter().map(|(_, action)| action.split_once('(').unwrap_or((action, "")));
    let mut entries = settings.chain(actions);
    if let Some((wanted, limit)) = pattern.split_once('>') {
        let number = |text: &str| text.trim_end_matches(')').parse().unwrap_or(u64::MAX);
        return entries.any(|(key, text)| key == wanted && number(text) > number(limit));
    }
    match pattern.split_once('~') {
        Some((wanted, word)) => entries.any(|(key, text)| key == wanted && has_word(text, word)),
        None => entries.any(|(key, _)| key == pattern),
    }
}

/// Whether a text has `word`, with no letter or digit after it. Anything may come before it,
/// because a count (`3x4G`) or an encoded space (`%204G`) can be joined to it.
fn has_word(text: &str, word: &str) -> bool {
    let text = text.to_ascii_lowercase();
    let mut after_each_match = text.split(word).skip(1);
    after_each_match.any(|after| !after.starts_with(char::is_alphanumeric))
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

/// Takes the revision out of a link. Also returns a notice for the user, if another revision made
/// the link and the difference may show in this run.
pub fn opened(meta: &Meta, link: &Link) -> (Link, Option<String>) {
    let stated = link.parts.iter().rfind(|(key, _)| key == KEY);
    let revision = stated.and_then(|(_, value)| read(value).ok()).unwrap_or(1);

    let mut link = link.clone();
    // A revision that is no number stays in the link, so that the session complains about it.
    link.parts.retain(|(key, value)| key != KEY || read(value).is_err());
    let notice = notice_for(meta, &link, revision);
    (link, notice)
}

fn notice_for(meta: &Meta, link: &Link, revision: usize) -> Option<String> {
    if !names_run(link) {
        return None;
    }
    // Revision 1 has no corrections, revision 2 has the first, and so on.
    let Some(later_corrections) = meta.corrections.get(revision - 1..) else {
        return Some("Made with a newer model than this page has, so the run may differ.".into());
    };

    let relevant = later_corrections.iter().filter(|correction| correction.affects(link));
    let changes: Vec<&str> = relevant.map(|correction| correction.what).collect();
    if changes.is_empty() {
        return None;
    }
    Some(format!("Made with an earlier model. Since then: {}.", changes.join("; ")))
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

    /// A model at revision 3. Its first correction affects every run, and its second only some.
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

    fn link_with(query: &str) -> Link {
        let (link, _) = link::parse(&format!("#/x?{query}"));
        link
    }

    fn notice(query: &str) -> Option<String> {
        let (_, notice) = opened(&META, &link_with(query));
        notice
    }

    #[test]
    fn an_older_link_names_the_corrections_that_touch_it() {
        let since = |what: &str| Some(format!("Made with an earlier model. Since then: {what}."));
        assert_eq!(notice("t=2"), since("A"));
        assert_eq!(notice("regions=3"), since("A; B"));
        for query in ["regions=3", "policy=first", "do=1s:cut(AB)", "t=1&vs.policy=first"] {
            assert_eq!(notice(&format!("rev=2&{query}")), since("B"), "{query}");
        }
        for query in ["", "lesson=a.1", "rev=2&policy=random&do=1s:cut-link(1)", "rev=3&regions=3"]
        {
            assert_eq!(notice(query), None, "{query}");
        }
        assert!(notice("rev=4&t=1").is_some_and(|notice| notice.contains("newer model")));
    }

    #[test]
    fn a_correction_can_touch_only_texts_with_a_word() {
        let correction = Correction { what: "", touches: &["path~4g"] };
        let affects = |query: &str| correction.affects(&link_with(query));
        for query in ["path=4G", "path=3x4g%20trip", "t=1&vs.path=4G", "do=1s:path(over%204G)"] {
            assert!(affects(query), "{query}");
        }
        for query in ["path=db", "path=read%204GB", "title=4G", "do=1s:add(4G)"] {
            assert!(!affects(query), "{query}");
        }
    }

    #[test]
    fn a_correction_can_touch_only_links_with_two_things() {
        let correction = Correction { what: "", touches: &["policy=first&cut"] };
        let affects = |query: &str| correction.affects(&link_with(query));
        assert!(affects("policy=first&do=1s:cut(AB)"));
        assert!(!affects("policy=first") && !affects("do=1s:cut(AB)"));
    }

    #[test]
    fn a_link_made_now_opens_without_a_notice() {
        let link = link_with("regions=3");
        let made = link::write(&stamped(link.clone(), META.corrections.len()));
        assert_eq!(made, "#/x?v=1&regions=3&rev=3");

        let (parsed, _) = link::parse(&made);
        assert_eq!(opened(&META, &parsed), (link, None));
    }
}
