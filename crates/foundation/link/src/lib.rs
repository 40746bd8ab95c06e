//! Shareable links to a run: `#/hash-ring?servers=5&vnodes=16&seed=7&t=12.4&do=2s:add;5s:crash(3)`.
//! The state is in the URL fragment, so links work on any static host, sub-path or `file://`. Links
//! can be edited by hand; an invalid parameter does not affect the valid ones.

pub mod call;
mod escape;
pub mod figure;
pub mod frame;
mod moment;
pub mod packed;
pub mod snippet;

pub use escape::{decode, encode, encode_value};
pub use moment::parse_moment;

use sim::order::by_time;
use sim::{Micros, SECOND, time};

/// The current version of the link format. A link without a version is read as version 1.
pub const VERSION: u32 = 1;
/// Links with more actions than this are refused.
pub const MAX_ACTIONS: usize = 300;
/// The parameter that names the question which Explore asks about a run.
pub const QUESTION_KEY: &str = "explore";

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Link {
    /// The name of the explainer that the link opens; empty for the front page.
    pub slug: String,
    /// Settings and user-supplied data as decoded key-value pairs, in the order in which they
    /// appear in the link.
    pub parts: Vec<(String, String)>,
    /// If the link opens a comparison of two runs, the settings that differ in the run on the
    /// right.
    pub versus: Option<Vec<(String, String)>>,
    pub seed: Option<u64>,
    pub at: Option<Micros>,
    /// The user's actions as (time, serialised action), such as `crash(3)`.
    pub actions: Vec<(Micros, String)>,
    /// The id of the element that the user has selected to follow, such as `key-17`.
    pub follow: Option<String>,
    /// The open lesson, and the number of its step, counted from 1.
    pub lesson: Option<(String, usize)>,
    /// The lesson step to which the button “Back to the lesson” returns.
    pub back: Option<(String, usize)>,
    pub play: bool,
}

/// An input error: the rejected part of a link, pasted text or file, and the reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Complaint {
    pub part: String,
    pub why: String,
}

impl Complaint {
    pub fn new(part: impl Into<String>, why: impl Into<String>) -> Complaint {
        Complaint { part: part.into(), why: why.into() }
    }
}

/// The error message that the front page shows when a link names an unknown explainer.
pub const NO_SUCH_SUBJECT: &str = "there is no explainer with this name; choose one below";

/// Formats an input field's label and rejected text as the `part` of a [`Complaint`].
pub fn typed(label: &str, text: &str) -> String {
    match text.trim() {
        "" => label.into(),
        text => format!("{label}: {text}"),
    }
}

/// Whether a URL fragment is empty, ignoring the `#?secret=…` that WordPress appends to iframe
/// URLs.
pub fn is_empty(fragment: &str) -> bool {
    own_part(fragment).is_empty()
}

/// Strips the leading `#` from a fragment, and any `#?secret=…` that WordPress has appended.
fn own_part(fragment: &str) -> &str {
    let fragment = fragment.strip_prefix('#').unwrap_or(fragment);
    if fragment.starts_with("?secret=") {
        ""
    } else {
        fragment.split("#?secret=").next().unwrap_or_default()
    }
}

/// Parses a URL fragment, with or without its `#`. Never fails: invalid parts are returned as
/// `Complaint`s.
pub fn parse(fragment: &str) -> (Link, Vec<Complaint>) {
    let mut link = Link::default();
    let mut bad = Vec::new();
    let fragment = own_part(fragment);
    let fragment = fragment.strip_prefix('/').unwrap_or(fragment);
    let (slug, query) = fragment.split_once('?').unwrap_or((fragment, ""));
    link.slug = decode(slug.trim_end_matches('/'));
    for part in query.split('&').filter(|part| !part.is_empty()) {
        if let Err(why) = apply_part(&mut link, part, &mut bad) {
            bad.push(Complaint::new(shorten(&decode(part)), why));
        }
    }
    (link, bad)
}

/// Restores the brackets of an action, which Markdown and some sites escape. Those within its
/// values stay escaped.
fn with_brackets(action: &str) -> String {
    let action =
        if action.contains('(') { action.to_string() } else { action.replacen("%28", "(", 1) };
    match action.strip_suffix("%29") {
        Some(open) => format!("{open})"),
        None => action,
    }
}

fn apply_part(link: &mut Link, part: &str, bad: &mut Vec<Complaint>) -> Result<(), String> {
    let (key, value) = part.split_once('=').unwrap_or((part, ""));
    match decode(key).as_str() {
        "v" => match value.parse::<u32>() {
            Ok(version) if version <= VERSION => {}
            Ok(_) => {
                return Err("this link was made with a newer version of this page, so parts of \
                            it may be missing here"
                    .into());
            }
            Err(_) => return Err("write a version number, such as 1".into()),
        },
        "seed" => {
            link.seed = Some(value.parse().map_err(|_| "write a whole number from 0 to 2^64 − 1")?)
        }
        "t" => {
            link.at = Some(
                parse_moment(&decode(value), SECOND)
                    .ok_or("write a time such as 12.4s, 30ms or 2min, and at most one day")?,
            )
        }
        "do" => {
            for step in value.split(';').filter(|step| !step.is_empty()) {
                if link.actions.len() >= MAX_ACTIONS {
                    return Err(format!(
                        "a link has {MAX_ACTIONS} actions at most; the others were left out"
                    ));
                }
                match step
                    .split_once(':')
                    .and_then(|(at, what)| Some((parse_moment(&decode(at), SECOND)?, what)))
                {
                    Some((at, what)) => link.actions.push((at, with_brackets(what))),
                    None => {
                        let why = match decode(step).starts_with('-') {
                            true => {
                                "the time of an action cannot be negative: write one such as 2s:add"
                            }
                            false => "write a time, a colon and an action, such as 2s:add",
                        };
                        bad.push(Complaint::new(format!("do={}", shorten(&decode(step))), why));
                    }
                }
            }
            link.actions = by_time(std::mem::take(&mut link.actions));
        }
        "follow" => link.follow = Some(decode(value)),
        "lesson" => link.lesson = Some(lesson_step(value)?),
        "back" => link.back = Some(lesson_step(value)?),
        "play" => link.play = value != "0",
        "compare" => link.versus = Some(link.versus.take().unwrap_or_default()),
        key => match key.strip_prefix("vs.") {
            Some(key) => link.versus.get_or_insert_default().push((key.to_string(), decode(value))),
            None => link.parts.push((key.to_string(), decode(value))),
        },
    }
    Ok(())
}

fn lesson_step(value: &str) -> Result<(String, usize), &'static str> {
    let value = decode(value);
    let (slug, step) = value.split_once('.').unwrap_or((&value, "1"));
    let step = step.parse().ok().filter(|step| (1..=99).contains(step));
    Ok((
        slug.to_string(),
        step.ok_or("write a lesson and a step, such as join-leave.2; steps start at 1")?,
    ))
}

/// Writes the fragment of a link, with its `#`.
pub fn write(link: &Link) -> String {
    let mut parts: Vec<String> = link
        .parts
        .iter()
        .map(|(key, value)| format!("{}={}", encode(key), encode_value(value)))
        .collect();
    match &link.versus {
        Some(versus) if versus.is_empty() => parts.push("compare=1".into()),
        Some(versus) => {
            parts.extend(
                versus
                    .iter()
                    .map(|(key, value)| format!("vs.{}={}", encode(key), encode_value(value))),
            );
        }
        None => {}
    }
    if let Some(seed) = link.seed {
        parts.push(format!("seed={seed}"));
    }
    for (key, place) in [("lesson", &link.lesson), ("back", &link.back)] {
        parts.extend(place.iter().map(|(slug, step)| format!("{key}={}.{step}", encode(slug))));
    }
    if let Some(follow) = &link.follow {
        parts.push(format!("follow={}", encode(follow)));
    }
    if !link.actions.is_empty() {
        let steps: Vec<String> = link
            .actions
            .iter()
            .map(|(at, what)| format!("{}s:{what}", time::seconds(*at)))
            .collect();
        parts.push(format!("do={}", steps.join(";")));
    }
    if let Some(at) = link.at {
        parts.push(format!("t={}", time::seconds(at)));
    }
    if link.play {
        parts.push("play=1".into());
    }
    if !parts.is_empty() && !link.slug.is_empty() {
        parts.insert(0, format!("v={VERSION}"));
    }
    let query = if parts.is_empty() { String::new() } else { format!("?{}", parts.join("&")) };
    format!("#/{}{query}", encode(&link.slug))
}

/// Shortens a long text, so that a message can quote it.
pub fn shorten(text: &str) -> String {
    match text.char_indices().nth(60) {
        Some((cut, _)) => format!("{}…", &text[..cut]),
        None => text.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_from_markdown_keeps_its_actions() {
        let link = "#/hash-ring?do=1s:add;2s:crash(3);3s:lookup(f%28x%29)";
        let escaped = link.replace('(', "%28").replace(')', "%29");
        assert_eq!(parse(&escaped), parse(link));
        assert_eq!(parse(link).0.actions[2].1, "lookup(f%28x%29)");
    }

    #[test]
    fn a_link_written_by_hand() {
        let (link, bad) =
            parse("#/hash-ring?servers=5&seed=7&t=12.4&do=5s:crash(3);2s:add&vs.placement=mod-n");
        assert!(bad.is_empty(), "{bad:?}");
        assert_eq!(link.slug, "hash-ring");
        assert_eq!(link.parts, [("servers".to_string(), "5".to_string())]);
        assert_eq!(
            link.actions,
            [(2_000_000, "add".to_string()), (5_000_000, "crash(3)".to_string())]
        );
        assert_eq!((link.seed, link.at), (Some(7), Some(12_400_000)));
        assert_eq!(parse(&write(&link)), (link, vec![]));
    }

    #[test]
    fn bad_parts_are_named_and_good_ones_apply() {
        let (link, bad) = parse("#/x?seed=dog&t=3&do=abc;1s:add&v=99&lesson=a.0");
        assert_eq!((link.at, link.actions.len(), link.seed), (Some(3_000_000), 1, None));
        let parts: Vec<&str> = bad.iter().map(|complaint| complaint.part.as_str()).collect();
        assert_eq!(parts, ["seed=dog", "do=abc", "v=99", "lesson=a.0"]);
    }
}
