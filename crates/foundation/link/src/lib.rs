//! Shareable links to a run: `#/hash-ring?servers=5&vnodes=16&seed=7&t=12.4&do=2s:add;5s:crash(3)`.
//!
//! There is no server that could store a run. But a simulation is deterministic, so its inputs are
//! enough to repeat it, and a [`Link`] holds them all: the explainer (a topic's page), its
//! settings, the seed, the user's actions, and the moment to show. They are in the URL fragment, so
//! links work on any static host, sub-path or `file://`.
//!
//! - People edit links by hand, so [`parse`] never fails. It applies the valid parameters, and
//!   returns a [`Complaint`] for each invalid one.
//! - A link that one release wrote must work in every later one.
//! - This crate knows no topic. Settings and actions stay text, which the explainer interprets.
//!
//! [`call`] encodes actions, and [`packed`] compresses long texts. [`frame`] reads the display
//! options in the URL's query string, and [`snippet`] writes the code that embeds a run in another
//! page.
//!
//! # Example
//!
//! ```test_harness
#![doc = include_str!("example.rs")]
//! ```

pub mod call;
mod escape;
#[cfg(test)]
mod example;
pub mod figure;
pub mod frame;
mod moment;
pub mod packed;
pub mod snippet;

pub use escape::{decode, encode, encode_value};
pub use moment::parse_moment;

use sim::order;
use sim::{Micros, SECOND, time};

/// The current version of the link format.
pub const VERSION: u32 = 1;
/// Links with more actions than this are refused.
pub const MAX_ACTIONS: usize = 300;
/// The parameter that names the question which the screen “Explore” asks about a run.
pub const QUESTION_KEY: &str = "explore";
/// The parameter that names the estimate from which a run has its sizes. `estimate.data` and the
/// like hold those sizes.
pub const ESTIMATE_KEY: &str = "estimate";
/// The parameter that names a setting, which the page then focuses.
pub const FIND_KEY: &str = "find";

/// The highest number that a lesson's step can have in a link.
pub const MAX_STEP: usize = 99;

/// The contents of a link.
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
    /// The moment of the run at which the link opens.
    pub at: Option<Micros>,
    /// The user's actions as (time, serialised action), such as `crash(3)`.
    pub actions: Vec<(Micros, String)>,
    /// The id of the element that the user has selected to follow, such as `key-17`.
    pub follow: Option<String>,
    /// The open lesson, and the name of its step, which is a number from 1.
    pub lesson: Option<(String, usize)>,
    /// The lesson step to which the button “Back to the lesson” returns.
    pub back: Option<(String, usize)>,
    /// Whether the run starts playing at once.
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
pub const NO_SUCH_SUBJECT: &str = "there is no topic with this name; choose one below";

/// Whether a parameter is [`ESTIMATE_KEY`], or one of the estimate's sizes.
pub fn is_of_estimate(key: &str) -> bool {
    is_in_family(key, ESTIMATE_KEY)
}

/// Whether a parameter is [`QUESTION_KEY`], or another one that only says how Explore shows the run,
/// such as `explore.chart`.
pub fn is_of_explore(key: &str) -> bool {
    is_in_family(key, QUESTION_KEY)
}

/// Whether `key` is `family`, alone or with a dot and more after it.
fn is_in_family(key: &str, family: &str) -> bool {
    key.strip_prefix(family).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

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
    strip_fragment(fragment).is_empty()
}

/// Strips the leading `#` from a fragment, and any `#?secret=…` that WordPress has appended.
fn strip_fragment(fragment: &str) -> &str {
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
    let fragment = strip_fragment(fragment);
    let fragment = fragment.strip_prefix('/').unwrap_or(fragment);
    let (slug, query) = fragment.split_once('?').unwrap_or((fragment, ""));

    let mut link = Link { slug: decode(slug.trim_end_matches('/')), ..Link::default() };
    let mut complaints = Vec::new();
    for part in query.split('&').filter(|part| !part.is_empty()) {
        if let Err(why) = apply_part(&mut link, part, &mut complaints) {
            complaints.push(Complaint::new(shorten(&decode(part)), why));
        }
    }
    (link, complaints)
}

/// Applies one `key=value` to the link. The error is about the part as a whole, and `complaints`
/// gets those about single actions in it.
fn apply_part(link: &mut Link, part: &str, complaints: &mut Vec<Complaint>) -> Result<(), String> {
    let (key, value) = part.split_once('=').unwrap_or((part, ""));
    match decode(key).as_str() {
        "v" => check_version(value)?,
        "seed" => {
            let seed = value.parse().map_err(|_| "write a whole number from 0 to 2^64 − 1")?;
            link.seed = Some(seed);
        }
        "t" => {
            let at = parse_moment(&decode(value), SECOND)
                .ok_or("write a time such as 12.4s, 30ms or 2min, and at most one day")?;
            link.at = Some(at);
        }
        "do" => add_actions(link, value, complaints)?,
        "follow" => link.follow = Some(decode(value)),
        "lesson" => link.lesson = Some(parse_lesson_step(value)?),
        "back" => link.back = Some(parse_lesson_step(value)?),
        "play" => link.play = value != "0",
        "compare" => {
            // Opens a comparison even if no setting differs.
            link.versus.get_or_insert_default();
        }
        key => match key.strip_prefix("vs.") {
            Some(key) => link.versus.get_or_insert_default().push((key.to_string(), decode(value))),
            None => link.parts.push((key.to_string(), decode(value))),
        },
    }
    Ok(())
}

fn check_version(value: &str) -> Result<(), &'static str> {
    let version: u32 = value.parse().map_err(|_| "write a version number, such as 1")?;
    if version > VERSION {
        return Err("this link was made with a newer version of this page, so parts of it may be \
                    missing here");
    }
    Ok(())
}

/// Adds the actions of a list such as `2s:add;5s:crash(3)` to the link, and sorts them by time.
fn add_actions(link: &mut Link, list: &str, complaints: &mut Vec<Complaint>) -> Result<(), String> {
    for entry in list.split(';').filter(|entry| !entry.is_empty()) {
        if link.actions.len() >= MAX_ACTIONS {
            let why = format!("a link has {MAX_ACTIONS} actions at most; the others were left out");
            return Err(why);
        }
        match parse_timed_action(entry) {
            Some(action) => link.actions.push(action),
            None => complaints.push(complaint_about_action(&decode(entry))),
        }
    }
    link.actions = order::sorted_by_key(std::mem::take(&mut link.actions), |(at, _)| *at);
    Ok(())
}

/// Splits `5s:crash(3)` into its time and its action.
fn parse_timed_action(entry: &str) -> Option<(Micros, String)> {
    let (time, action) = entry.split_once(':')?;
    let at = parse_moment(&decode(time), SECOND)?;
    Some((at, restore_brackets(action)))
}

fn complaint_about_action(entry: &str) -> Complaint {
    let why = if entry.starts_with('-') {
        "the time of an action cannot be negative: write one such as 2s:add"
    } else {
        "write a time, a colon and an action, such as 2s:add"
    };
    Complaint::new(format!("do={}", shorten(entry)), why)
}

/// Restores the outer brackets of an action, which Markdown and some sites escape: `crash%283%29`
/// becomes `crash(3)`. Brackets within its values stay escaped.
fn restore_brackets(action: &str) -> String {
    let action =
        if action.contains('(') { action.to_string() } else { action.replacen("%28", "(", 1) };
    match action.strip_suffix("%29") {
        Some(unclosed) => format!("{unclosed})"),
        None => action,
    }
}

/// Reads `join-leave.2` as (lesson, step). Without a step, it is the first.
fn parse_lesson_step(value: &str) -> Result<(String, usize), &'static str> {
    let value = decode(value);
    let (lesson, step) = value.split_once('.').unwrap_or((&value, "1"));
    let step = parse_step_number(step)
        .ok_or("write a lesson and a step, such as join-leave.2; steps start at 1")?;
    Ok((lesson.to_string(), step))
}

/// Reads the `4` of `lesson=logs.4`.
pub fn parse_step_number(text: &str) -> Option<usize> {
    text.parse().ok().filter(|step| (1..=MAX_STEP).contains(step))
}

/// Writes the fragment of a link, with its `#`.
pub fn write(link: &Link) -> String {
    let mut parts = Vec::new();
    for (key, value) in &link.parts {
        parts.push(format!("{}={}", encode(key), encode_value(value)));
    }
    if let Some(versus) = &link.versus {
        if versus.is_empty() {
            parts.push("compare=1".into());
        }
        for (key, value) in versus {
            parts.push(format!("vs.{}={}", encode(key), encode_value(value)));
        }
    }

    if let Some(seed) = link.seed {
        parts.push(format!("seed={seed}"));
    }
    if let Some((lesson, step)) = &link.lesson {
        parts.push(format!("lesson={}.{step}", encode(lesson)));
    }
    if let Some((lesson, step)) = &link.back {
        parts.push(format!("back={}.{step}", encode(lesson)));
    }
    if let Some(follow) = &link.follow {
        parts.push(format!("follow={}", encode(follow)));
    }
    if !link.actions.is_empty() {
        parts.push(format!("do={}", action_list(&link.actions)));
    }
    if let Some(at) = link.at {
        parts.push(format!("t={}", time::seconds(at)));
    }
    if link.play {
        parts.push("play=1".into());
    }

    // Only a link to an explainer that has parameters needs a version.
    if !parts.is_empty() && !link.slug.is_empty() {
        parts.insert(0, format!("v={VERSION}"));
    }
    format!("#/{}{}", encode(&link.slug), query_string(&parts))
}

/// Writes actions as `2s:add;5s:crash(3)`.
fn action_list(actions: &[(Micros, String)]) -> String {
    let entries: Vec<String> =
        actions.iter().map(|(at, action)| format!("{}s:{action}", time::seconds(*at))).collect();
    entries.join(";")
}

/// Joins parameters to `?a&b`. The result is empty if there are none.
fn query_string(parts: &[String]) -> String {
    if parts.is_empty() { String::new() } else { format!("?{}", parts.join("&")) }
}

/// Shortens a long text, so that a message can quote it.
pub fn shorten(text: &str) -> String {
    const MAX_CHARACTERS: usize = 60;
    match text.char_indices().nth(MAX_CHARACTERS) {
        Some((cut, _)) => format!("{}…", &text[..cut]),
        None => text.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_from_markdown_keeps_its_actions() {
        let fragment = "#/hash-ring?do=1s:add;2s:crash(3);3s:lookup(f%28x%29)";
        let from_markdown = fragment.replace('(', "%28").replace(')', "%29");
        assert_eq!(parse(&from_markdown), parse(fragment));

        let (link, _) = parse(fragment);
        let (_, lookup) = &link.actions[2];
        assert_eq!(lookup, "lookup(f%28x%29)", "brackets within a value stay escaped");
    }

    #[test]
    fn a_link_written_by_hand_is_read_and_written_back() {
        let (link, complaints) =
            parse("#/hash-ring?servers=5&seed=7&t=12.4&do=5s:crash(3);2s:add&vs.placement=mod-n");

        assert_eq!(complaints, []);
        assert_eq!(link.slug, "hash-ring");
        assert_eq!(link.parts, [("servers".to_string(), "5".to_string())]);
        assert_eq!(link.actions, [(2 * SECOND, "add".into()), (5 * SECOND, "crash(3)".into())]);
        assert_eq!(link.seed, Some(7));
        assert_eq!(link.at, Some(12_400_000));
        assert_eq!(parse(&write(&link)), (link, vec![]));
    }

    #[test]
    fn invalid_parts_are_reported_and_valid_ones_apply() {
        let (link, complaints) = parse("#/x?seed=dog&t=3&do=abc;1s:add&v=99&lesson=a.0");

        assert_eq!(link.at, Some(3 * SECOND));
        assert_eq!(link.actions.len(), 1);
        assert_eq!(link.seed, None);
        let parts: Vec<&str> = complaints.iter().map(|complaint| complaint.part.as_str()).collect();
        assert_eq!(parts, ["seed=dog", "do=abc", "v=99", "lesson=a.0"]);
    }
}
