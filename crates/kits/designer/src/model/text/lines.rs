//! Parses one line of a design's text. These are the kinds of lines:
//!
//! ```text
//! design 2
//! app: service machines=2 -> cache, db writes -> queue for uploads -> files
//! goal p99 <= 200ms
//! fault at 3s: crash db machine 1 for 5s
//! place app at 40% 50%
//! note at 10% 90%: Ask about peak load
//! ```
//!
//! Fields that end in `at` are byte ranges within the line, so that an edit can replace one piece
//! and an error can underline it.

use super::VERSION;
use super::words::{ARROW, SyntaxError, Word, Words, suggest};
use crate::model::arrangement::{Spot, StickyNote};
use crate::model::choices::{Choice, Region};
use crate::model::design::{Fault, Goal, Metric, Target, Trouble, WireMode};
use crate::model::kinds::Kind;
use crate::model::options::Key;
use crate::model::units::{Unit, WHOLE};
use sim::{MS, SECOND};
use std::ops::Range;

const LONGEST_NAME: usize = 20;
const RESERVED: [&str; 6] = ["design", "goal", "fault", "reads", "writes", "both"];
const WIRE_MODES: [(&str, WireMode); 3] =
    [("reads", WireMode::Reads), ("writes", WireMode::Writes), ("both", WireMode::Both)];

pub enum Line {
    /// An empty line, a comment, or a line with a syntax error.
    Other,
    Version(u64),
    NewerVersion,
    Part(PartLine),
    Goal(Goal),
    /// With the bytes of its target's name.
    Fault(Fault, Range<usize>),
    /// With the bytes of the part's name.
    Place(Spot, Range<usize>),
    Note(StickyNote),
}

pub struct PartLine {
    pub name: String,
    pub name_at: Range<usize>,
    pub kind: Kind,
    pub options: Vec<WrittenOption>,
    pub joins: Vec<Join>,
    /// From the end of the options to the end of the last word.
    pub joins_at: Range<usize>,
}

/// An option on a part's line, such as `machines=2`.
pub struct WrittenOption {
    pub key: Key,
    /// `None` if the value is invalid.
    pub value: Option<u64>,
    pub at: Range<usize>,
}

/// One target after an arrow.
#[derive(Clone)]
pub struct Join {
    pub name: String,
    pub mode: WireMode,
    pub at: Range<usize>,
    /// For `WireMode::Named`: the name of the clients, and its bytes.
    pub clients: String,
    pub clients_at: Range<usize>,
}

impl Join {
    pub fn to(name: &str, mode: WireMode) -> Join {
        Join { name: name.into(), mode, at: 0..0, clients: String::new(), clients_at: 0..0 }
    }
}

pub fn check_name(name: &str) -> Result<(), String> {
    let is_allowed = |letter: char| letter.is_alphanumeric() || matches!(letter, '-' | '_');
    if !name.starts_with(char::is_alphabetic)
        || !name.chars().all(is_allowed)
        || name.ends_with('-')
    {
        Err("A name is one word of letters, digits and hyphens that begins with a letter, such as \
             web-1."
            .into())
    } else if name.chars().count() > LONGEST_NAME {
        Err(format!("Shorten the name to {LONGEST_NAME} letters."))
    } else if RESERVED.iter().any(|word| word.eq_ignore_ascii_case(name)) {
        Err(format!("“{name}” has a meaning in the text. Choose another name."))
    } else {
        Ok(())
    }
}

/// The end of a part's line that names these targets. The plain arrow comes first, since it would
/// look like a chain.
pub fn write_joins(joins: &[Join]) -> String {
    let mut text = String::new();
    let mut last_mode = None;
    let usual = joins.iter().filter(|join| join.mode == WireMode::Usual);
    for join in usual.chain(joins.iter().filter(|join| join.mode != WireMode::Usual)) {
        let shares_arrow = last_mode == Some((join.mode, &join.clients));
        if shares_arrow {
            text += ", ";
        } else if join.mode == WireMode::Named {
            text += &format!(" for {} -> ", join.clients);
        } else if let Some((word, _)) = WIRE_MODES.iter().find(|(_, mode)| *mode == join.mode) {
            text += &format!(" {word} -> ");
        } else {
            text += " -> ";
        }
        text += &join.name;
        last_mode = Some((join.mode, &join.clients));
    }
    text
}

/// Parses a line, and adds its syntax errors to `errors`.
pub fn read_line(line: &str, errors: &mut Vec<SyntaxError>) -> Line {
    let mut words = Words::of(line);
    let Some(first) = words.take() else { return Line::Other };
    let read = if first.is("design") {
        version(&mut words)
    } else if first.is("goal") {
        goal(&mut words)
    } else if first.is("fault") {
        fault(&mut words)
    } else if first.is("place") && words.is_ahead(1, "at") {
        // Without “at”, this line and the next kind are parts with the names “place” and “note”.
        place(&mut words)
    } else if first.is("note") && words.is_ahead(0, "at") {
        note(line, &mut words)
    } else {
        part(first, &mut words, errors)
    };
    read.unwrap_or_else(|error| {
        errors.push(error);
        Line::Other
    })
}

fn spot(words: &mut Words) -> Result<Spot, SyntaxError> {
    let mut percent = || {
        words.skip(&["at", ","]);
        words.number(Unit::Share, 0, WHOLE).map(|share| (share * 100 / WHOLE) as u8)
    };
    Ok(Spot { along: percent()?, across: percent()? })
}

fn place(words: &mut Words) -> Result<Line, SyntaxError> {
    words.take();
    let name_at = words.last();
    let spot = spot(words)?;
    words.end().map(|()| Line::Place(spot, name_at))
}

/// The rest of the line belongs to the note, with any `#`.
fn note(line: &str, words: &mut Words) -> Result<Line, SyntaxError> {
    let spot = spot(words)?;
    words.skip(&[":"]);
    StickyNote::new(spot, &line[words.last().end..])
        .map(Line::Note)
        .map_err(|sentence| (words.all(), sentence))
}

fn version(words: &mut Words) -> Result<Line, SyntaxError> {
    let version = words.number(Unit::Count, 1, u64::MAX);
    let version = version.map_err(|_| {
        (words.all(), format!("Write “design {VERSION}”: the version of the format."))
    })?;
    if version > VERSION {
        return Ok(Line::NewerVersion);
    }
    words.end().map(|()| Line::Version(version))
}

fn goal(words: &mut Words) -> Result<Line, SyntaxError> {
    words.skip(&[":"]);
    let word =
        words.take().ok_or((words.all(), "Write a goal like “goal p99 <= 200ms”.".into()))?;
    let unknown = || {
        format!(
            "“{}” is no goal. {}",
            word.text,
            suggest(word.text, &Metric::ALL.map(Metric::word))
        )
    };
    let metric = Metric::read(word.text).ok_or_else(|| word.error(unknown()))?;
    words.skip(&["<=", "≤", "<", "=", ":"]);
    let highest = if metric.unit() == Unit::Share { WHOLE } else { 1_000_000_000 };
    let most = words.number(metric.unit(), 0, highest)?;
    words.end().map(|()| Line::Goal(Goal { metric, most }))
}

fn fault(words: &mut Words) -> Result<Line, SyntaxError> {
    const VERBS: [&str; 7] = ["crash", "restart", "slow", "empty", "hot", "load", "cut"];
    let all = words.all();
    let incomplete = || {
        (all.clone(), "Write a fault like “fault at 3s: crash db machine 1 for 5s”.".to_string())
    };
    words.skip(&[":"]);
    words.skip(&["at"]);
    let at = words
        .number(Unit::Time, 0, 60 * SECOND)
        .map_err(|(range, advice)| (range, format!("When? {advice}")))?;
    words.skip(&[":", ","]);
    let verb = words.take().ok_or_else(incomplete)?;
    let mut name_at = 0..0;
    let mut target = |words: &mut Words| -> Result<Target, SyntaxError> {
        let name = words.take().ok_or_else(incomplete)?;
        name_at = name.range();
        let machine = if words.skip(&["machine"]) {
            Some(words.number(Unit::Count, 1, 1_000)?)
        } else {
            None
        };
        Ok(Target { name: name.text.into(), machine: machine.map(|number| number as usize - 1) })
    };
    let trouble = match verb.text.to_ascii_lowercase().as_str() {
        "crash" => Trouble::Crash(target(words)?),
        "restart" => Trouble::Restart(target(words)?),
        "empty" => Trouble::Empty(target(words)?),
        "slow" => Trouble::Slow(target(words)?, words.number(Unit::Factor, WHOLE, 100 * WHOLE)?),
        "cut" => {
            let word = words.take().ok_or_else(incomplete)?;
            let unknown = || {
                word.error(format!(
                    "“{}” is no region. {}",
                    word.text,
                    suggest(word.text, Region::WORDS)
                ))
            };
            Trouble::Cut(Region::read(word.text).ok_or_else(unknown)?)
        }
        "hot" => Trouble::Hot(words.number(Unit::Share, 0, WHOLE)?),
        "load" => Trouble::Load(words.number(Unit::Factor, 0, 20 * WHOLE)?),
        _ => {
            return Err(verb.error(format!(
                "“{}” is no fault. {}",
                verb.text,
                suggest(verb.text, &VERBS)
            )));
        }
    };
    let can_last = !matches!(trouble, Trouble::Restart(_) | Trouble::Empty(_));
    let lasts = if can_last && words.skip(&["for"]) {
        Some(words.number(Unit::Time, MS, 60 * SECOND)?)
    } else {
        None
    };
    words.end().map(|()| Line::Fault(Fault { at, trouble, lasts }, name_at))
}

fn part(name: Word, words: &mut Words, errors: &mut Vec<SyntaxError>) -> Result<Line, SyntaxError> {
    let has_colon = words.skip(&[":"]);
    // The colon may be left out if a valid kind follows.
    let word = words.take().filter(|word| has_colon || Kind::read(word.text).is_some());
    let word =
        word.ok_or((words.all(), "Write a part like “app: service machines=2 -> db”.".into()))?;
    check_name(name.text).map_err(|sentence| name.error(sentence))?;
    let unknown = || {
        format!(
            "“{}” is no kind of part. {}",
            word.text,
            suggest(word.text, &Kind::ALL.map(Kind::word))
        )
    };
    let kind = Kind::read(word.text).ok_or_else(|| word.error(unknown()))?;
    let options = options(kind, words, errors);
    let joins_at = words.last().end..words.all().end;
    let joins = joins(words, errors);
    Ok(Line::Part(PartLine {
        name: name.text.into(),
        name_at: name.range(),
        kind,
        options,
        joins,
        joins_at,
    }))
}

/// If the next words are an arrow (`->`, `reads ->` or `for uploads ->`), which requests it
/// carries.
fn arrow_ahead(words: &Words) -> Option<WireMode> {
    // A part may be called “for”.
    if words.is_ahead(0, "for")
        && words.is_ahead(2, ARROW)
        && !WIRE_MODES.iter().any(|(word, _)| words.is_ahead(1, word))
    {
        return Some(WireMode::Named);
    }
    for (word, mode) in WIRE_MODES {
        if words.is_ahead(0, word) && words.is_ahead(1, ARROW) {
            return Some(mode);
        }
    }
    words.is_ahead(0, ARROW).then_some(WireMode::Usual)
}

/// Parses the options of a part, up to its first arrow.
fn options(kind: Kind, words: &mut Words, errors: &mut Vec<SyntaxError>) -> Vec<WrittenOption> {
    let mut options: Vec<WrittenOption> = Vec::new();
    while arrow_ahead(words).is_none() {
        let Some(word) = words.take() else { break };
        if word.is(",") {
            continue;
        }
        let Some(spec) = kind.option(word.text) else {
            let known: Vec<&str> = kind.options().iter().map(|spec| spec.word).collect();
            let advice = suggest(word.text, &known);
            errors.push(word.error(format!(
                "“{}” is no option of the kind {}. {advice}",
                word.text,
                kind.word()
            )));
            // Skip the unknown option's value, so that it causes no second error.
            while arrow_ahead(words).is_none()
                && words.peek(0).is_some_and(|next| kind.option(next.text).is_none())
            {
                words.take();
            }
            continue;
        };
        words.skip(&["=", ":"]);
        let value = words.value(spec.unit);
        let read = spec
            .read(value.text)
            .map_err(|advice| errors.push(value.error(format!("{}: {advice}", spec.word))));
        if options.iter().any(|option| option.key == spec.key) {
            errors.push(word.error(format!("“{}” is set twice. Remove one.", spec.word)));
        }
        options.push(WrittenOption { key: spec.key, value: read.ok(), at: word.start..value.end });
    }
    options
}

/// Parses the arrows and their targets, up to the end of the line.
fn joins(words: &mut Words, errors: &mut Vec<SyntaxError>) -> Vec<Join> {
    let mut joins = Vec::new();
    while let Some(mode) = arrow_ahead(words) {
        let is_chain = mode == WireMode::Usual && !joins.is_empty();
        words.skip(&WIRE_MODES.map(|(word, _)| word));
        let clients = if words.skip(&["for"]) { words.take() } else { None };
        let (clients, clients_at) = clients.map_or(("", 0..0), |word| (word.text, word.range()));
        words.take();
        let arrow = words.last();
        let before = joins.len();
        if is_chain {
            let advice = "Arrows do not chain. List this part’s targets with commas, and give \
                          each its own line.";
            errors.push((arrow.clone(), advice.into()));
        }
        while arrow_ahead(words).is_none() {
            let Some(word) = words.take() else { break };
            if words.skip(&["="]) {
                words.take();
                errors.push(word.error("Put the options before the first arrow.".into()));
            } else if !word.is(",") {
                joins.push(Join {
                    name: word.text.into(),
                    mode,
                    at: word.range(),
                    clients: clients.into(),
                    clients_at: clients_at.clone(),
                });
            }
        }
        if joins.len() == before {
            errors.push((arrow, "Write the name of a part after the arrow.".into()));
        }
    }
    joins
}
