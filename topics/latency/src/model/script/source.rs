//! Prepares the lines of a request: their nesting, and their text without bullets, remarks and
//! table cells.

use super::{Role, labels};
use crate::model::numbers::NumberSet;
use crate::model::path::MOST_LINES;
use crate::model::percentiles;
use crate::model::read::{self, Limits, Problem, Step};
use estimate::notepad::{Layout, layout, says, without_bullet, words};

/// A line may have at most this many bytes.
const MOST_WIDE: usize = 2_000;

#[derive(Clone, Default)]
pub struct Source {
    pub numbers: NumberSet,
    pub typed: String,
    pub text: String,
    /// Where `text` begins in `typed`. `None` if it was put together from the cells of a table.
    pub start: Option<usize>,
    /// Two for each space. A bullet under a group's head adds one.
    pub indent: usize,
    /// The headers of the columns whose numbers are not used.
    pub unused_columns: String,
    pub(super) layout: Layout,
    pub(super) has_children: bool,
    pub(super) overlaps_above: bool,
    /// Whether a later line repeats its label.
    is_variable: bool,
    pub(super) is_above_line: bool,
    /// Whether the next line has a typed time.
    pub(super) is_above_time: bool,
    /// Whether it is the first of several lines in its paragraph.
    pub(super) is_title: bool,
    /// What other lines say about its step.
    pub(super) limits: Limits,
    /// Its role and that in words, if other lines determine them.
    pub(super) settled: Option<(Role, String)>,
}

impl Source {
    fn new(typed: &str, layout: Layout, lines: &[&str]) -> Source {
        let trimmed = typed.trim().trim_start_matches('\u{feff}');
        let body = if layout == Layout::Continuation { trimmed } else { without_bullet(trimmed) };
        let body =
            body.strip_prefix("->").unwrap_or(body).trim_start_matches(['→', '├', '└', '─', ' ']);
        let spaces = typed.chars().take_while(|it| it.is_whitespace());
        let mut source = Source {
            typed: typed.into(),
            text: read::without_remark(body).trim_end().into(),
            start: Some(typed.trim_end().len() - body.len()),
            indent: spaces.map(|space| if space == '\t' { 8 } else { 2 }).sum(),
            layout,
            ..Source::default()
        };
        if let Layout::Row(header) = layout
            && typed.len() <= MOST_WIDE
        {
            let (text, unused) = read::table_row::as_line(lines[header], typed);
            source = Source { text, start: None, unused_columns: unused.join(", "), ..source };
        }
        if let Some(unit) = source.named_unit()
            && source.text[read::after_label(&source.text)..]
                .chars()
                .all(|it| it.is_numeric() || " ~.,".contains(it))
            && source.text.ends_with(char::is_numeric)
        {
            source.text = format!("{} {unit}", source.text);
        }
        source
    }

    /// The unit in a label such as `delay_ms` or `db (ms)`.
    pub(super) fn named_unit(&self) -> Option<&'static str> {
        let label = Some(self).filter(|it| it.text.len() <= MOST_WIDE)?.label();
        let last =
            words(label).skip(1).last().filter(|_| !says(label, "per") && !label.contains('/'))?;
        ["ns", "us", "µs", "ms", "sec", "seconds"].into_iter().find(|unit| *unit == last)
    }

    /// The words before the value.
    pub(super) fn label(&self) -> &str {
        let text = self.text.as_str();
        let begins_value = |(at, letter): &(usize, char)| {
            let begins_word =
                !text[..*at].ends_with(|it: char| it.is_alphanumeric() || "-_./".contains(it));
            let is_url = text[*at..]
                .strip_prefix('/')
                .is_some_and(|rest| rest.starts_with(char::is_alphabetic));
            begins_word && !is_url && (letter.is_numeric() || "+*×/-−<~".contains(*letter))
        };
        let bold = text.len() - text.strip_prefix("**").unwrap_or(text).len();
        let end = read::after_label(text).checked_sub(1).or(text
            .char_indices()
            .skip(bold)
            .find(begins_value)
            .map(|it| it.0));
        let label = text[..end.unwrap_or(text.len())]
            .trim_matches([' ', '\t', '*', '|', '(', ':', '.', '`', '≈']);
        if label.split_once('(').is_some_and(|(name, _)| !name.ends_with(' '))
            || text.starts_with('(')
        {
            ""
        } else {
            label
        }
    }

    /// As in `+ 20%` and `headroom 20%`.
    pub(super) fn is_surcharge(&self) -> bool {
        let is_added = self.layout == Layout::Continuation && self.text.starts_with(['+', 'p']);
        read::share(&self.text).is_some()
            && (is_added || (!self.is_variable && labels::is_surcharge(&self.text)))
    }

    pub fn is_assignment(&self) -> bool {
        self.text[..read::after_label(&self.text)].ends_with('=')
    }
}

pub fn all(text: &str, numbers: NumberSet) -> Vec<Source> {
    let lines: Vec<_> = text.lines().collect();
    let printed = percentiles::roles(text, MOST_LINES);
    let mut sources: Vec<Source> = Vec::new();
    let mut head_indent = None;
    for (index, layout) in layout(&lines).into_iter().enumerate() {
        // Below a budget or a stated total, dashes list its parts.
        let begins_list = |above: &Source| {
            labels::is_budget(above)
                || (above.is_title && labels::sum(above.label()).is_some())
                || (above.layout == Layout::Plain && above.typed.trim().starts_with("- "))
        };
        let is_item = layout == Layout::Continuation
            && lines[index].trim().starts_with("- ")
            && index < MOST_LINES
            && sources.last().is_some_and(begins_list);
        // Nobody multiplies two times, so the sign in `* 5 ms` is then a bullet.
        let has_time = |line: &&str| line.len() <= MOST_WIDE && !read::times(line).is_empty();
        let squares = layout == Layout::Continuation
            && lines[index].trim().starts_with(['*', 'x'])
            && lines[index - 1..=index].iter().all(has_time);
        let layout = if is_item || squares { Layout::Plain } else { layout };
        let mut source = Source { numbers, ..Source::new(lines[index], layout, &lines) };
        let fault = |why: &str| Some(Role::Faulty(Problem::new(&(0..source.text.len()), why)));
        let role = match printed.get(index).and_then(Option::as_ref) {
            _ if matches!(layout, Layout::Blank | Layout::Heading | Layout::Decoration)
                || source.text.is_empty()
                || source.text.starts_with('#') =>
            {
                Some(Role::Text)
            }
            Some(percentiles::Role::LaterRow | percentiles::Role::Skipped) => Some(Role::Text),
            _ if index >= MOST_LINES => fault("a path has 60 lines at most: this one is not read"),
            _ if source.typed.len() > MOST_WIDE => fault("a line has 2,000 characters at most"),
            Some(percentiles::Role::Summary) => {
                fault("this summary has no percentiles: “wrk --latency” prints them")
            }
            Some(percentiles::Role::Table(known)) => {
                Some(Role::Step(Box::new(Step::measured(known.clone()))))
            }
            None => None,
        };
        let is_skipped = matches!(printed.get(index), Some(Some(percentiles::Role::Skipped)));
        let skips_number =
            is_skipped && source.text.contains(char::is_numeric) && !source.text.starts_with('#');
        let words = if skips_number {
            "not used: beside a load test, only its percentiles count"
        } else {
            ""
        };
        source.settled = role.map(|role| (role, words.into()));
        let has_bullet = without_bullet(lines[index].trim()) != lines[index].trim();
        if layout == Layout::Continuation {
            source.indent = source.indent.min(sources.last().map_or(0, |above| above.indent));
        } else if has_bullet && head_indent == Some(source.indent) {
            source.indent += 1;
        } else if !has_bullet {
            head_indent = Some(source.indent).filter(|_| source.text.ends_with(':'));
        }
        source.is_above_time = lines.get(index + 1).is_some_and(has_time);
        source.is_title =
            !has_bullet && sources.last().is_none_or(|above| above.layout == Layout::Blank);
        source.is_variable = source.settled.is_none()
            && !source.label().is_empty()
            && lines[index + 1..].iter().any(|it| it.contains(source.label()));
        sources.push(source);
    }
    let mut below = None;
    for source in sources.iter_mut().rev().filter(|it| !matches!(it.settled, Some((Role::Text, _))))
    {
        source.is_above_line = below.is_some();
        source.is_title &= below.is_some();
        source.has_children = below > Some(source.indent);
        below = Some(source.indent);
        // A head may leave out its colon.
        if source.has_children
            && source.settled.is_none()
            && !source.text.contains(|it: char| it.is_numeric() || ":=".contains(it))
            && (read::step(&source.text, numbers).is_none() || read::is_new_name(&source.text))
        {
            source.text.push(':');
        }
    }
    sources
}
