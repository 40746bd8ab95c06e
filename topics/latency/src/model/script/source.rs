//! Prepares the lines of a request for parsing: their nesting, their neighbours, and their text
//! without bullets, remarks and table cells. For `  - db 5 ms # warm`, that text is `db 5 ms`.

use super::{Role, labels};
use crate::model::numbers::NumberSet;
use crate::model::path::MOST_LINES;
use crate::model::percentiles;
use crate::model::read::{self, Limits, Problem, Step};
use estimate::notepad::{Layout, layout, says, without_bullet, words};

/// A line may have at most this many bytes.
const LONGEST_LINE: usize = 2_000;

/// One line of the request, and what its position says about it.
#[derive(Clone, Default)]
pub struct Source {
    pub numbers: NumberSet,
    /// The whole line, as the user has typed it.
    pub typed: String,
    /// The part of it that is parsed.
    pub text: String,
    /// Where `text` begins in `typed`. `None` if it was put together from the cells of a table.
    pub start: Option<usize>,
    /// Two for each space. A bullet under a group's head adds one.
    pub indent: usize,
    /// The headers of the columns whose numbers are not used.
    pub unused_columns: String,
    /// `Layout::Continuation` means that it begins with an operator, and so continues the line
    /// above.
    pub(super) layout: Layout,
    /// Whether the next line is indented more.
    pub(super) has_children: bool,
    /// Whether it runs in parallel with the line above.
    pub(super) overlaps_above: bool,
    /// Whether a later line repeats its label.
    is_variable: bool,
    /// Whether any line that is not mere text follows.
    pub(super) has_line_below: bool,
    /// Whether the next line has a typed time.
    pub(super) has_time_below: bool,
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
        let spaces = typed.chars().take_while(|letter| letter.is_whitespace());
        let mut source = Source {
            typed: typed.into(),
            text: read::without_remark(body).trim_end().into(),
            start: Some(typed.trim_end().len() - body.len()),
            indent: spaces.map(|space| if space == '\t' { 8 } else { 2 }).sum(),
            layout,
            ..Source::default()
        };
        if let Layout::Row(header) = layout
            && typed.len() <= LONGEST_LINE
        {
            let (text, unused) = read::table_row::as_line(lines[header], typed);
            source = Source { text, start: None, unused_columns: unused.join(", "), ..source };
        }

        // `delay_ms = 20` gets the unit in its name.
        if let Some(unit) = source.named_unit()
            && source.text[read::after_label(&source.text)..]
                .chars()
                .all(|letter| letter.is_numeric() || " ~.,".contains(letter))
            && source.text.ends_with(char::is_numeric)
        {
            source.text = format!("{} {unit}", source.text);
        }
        source
    }

    /// The unit in a label such as `delay_ms` or `db (ms)`.
    pub(super) fn named_unit(&self) -> Option<&'static str> {
        if self.text.len() > LONGEST_LINE {
            return None;
        }
        let label = self.label();
        let is_rate = says(label, "per") || label.contains('/');
        if is_rate {
            return None;
        }
        let last = words(label).skip(1).last()?;
        ["ns", "us", "µs", "ms", "sec", "seconds"].into_iter().find(|unit| *unit == last)
    }

    /// The words before the value.
    pub(super) fn label(&self) -> &str {
        let text = self.text.as_str();
        let begins_value = |(at, letter): &(usize, char)| {
            let begins_word = !text[..*at]
                .ends_with(|letter: char| letter.is_alphanumeric() || "-_./".contains(letter));
            let is_url = text[*at..]
                .strip_prefix('/')
                .is_some_and(|rest| rest.starts_with(char::is_alphabetic));
            begins_word && !is_url && (letter.is_numeric() || "+*×/-−<~".contains(*letter))
        };
        let bold = text.len() - text.strip_prefix("**").unwrap_or(text).len();
        let separator = read::after_label(text).checked_sub(1);
        let value_start = text.char_indices().skip(bold).find(begins_value).map(|(at, _)| at);
        let end = separator.or(value_start).unwrap_or(text.len());
        let label = text[..end].trim_matches([' ', '\t', '*', '|', '(', ':', '.', '`', '≈']);

        // A function such as `max(a, b)`, or a bracket, is no label.
        let is_call = label.split_once('(').is_some_and(|(name, _)| !name.ends_with(' '));
        if is_call || text.starts_with('(') { "" } else { label }
    }

    /// Whether it adds a percentage to the steps above, as in `+ 20%` and `headroom 20%`.
    pub(super) fn is_surcharge(&self) -> bool {
        let is_added = self.layout == Layout::Continuation && self.text.starts_with(['+', 'p']);
        read::share(&self.text).is_some()
            && (is_added || (!self.is_variable && labels::is_surcharge(&self.text)))
    }

    /// Whether it has the form `name = value`.
    pub fn is_assignment(&self) -> bool {
        self.text[..read::after_label(&self.text)].ends_with('=')
    }
}

fn has_time(line: &&str) -> bool {
    line.len() <= LONGEST_LINE && !read::times(line).is_empty()
}

/// Whether the sign at the start of this line is a bullet, although it looks like an operator.
fn begins_with_bullet(lines: &[&str], index: usize, above: Option<&Source>) -> bool {
    // Below a budget or a stated total, dashes list its parts.
    let begins_list = |above: &Source| {
        labels::is_budget(above)
            || (above.is_title && labels::sum(above.label()).is_some())
            || (above.layout == Layout::Plain && above.typed.trim().starts_with("- "))
    };
    let line = lines[index].trim();
    let is_list_item =
        line.starts_with("- ") && index < MOST_LINES && above.is_some_and(begins_list);
    // Nobody multiplies two times, so the sign in `* 5 ms` is then a bullet.
    let multiplies_times =
        line.starts_with(['*', 'x']) && lines[index - 1..=index].iter().all(has_time);
    is_list_item || multiplies_times
}

/// The role of a line that needs no parsing. `table_role` is its role in a table of percentiles.
fn settled_role(
    source: &Source,
    index: usize,
    table_role: Option<&percentiles::Role>,
) -> Option<Role> {
    use percentiles::Role::{LaterRow, Skipped, Summary, Table};
    let is_text = matches!(source.layout, Layout::Blank | Layout::Heading | Layout::Decoration)
        || source.text.is_empty()
        || source.text.starts_with('#')
        || matches!(table_role, Some(LaterRow | Skipped));
    if is_text {
        return Some(Role::Text);
    }

    let fault = |why: &str| Some(Role::Faulty(Problem::new(&(0..source.text.len()), why)));
    if index >= MOST_LINES {
        return fault("a path has 60 lines at most: this one is not read");
    }
    if source.typed.len() > LONGEST_LINE {
        return fault("a line has 2,000 characters at most");
    }
    match table_role {
        Some(Summary) => fault("this summary has no percentiles: “wrk --latency” prints them"),
        Some(Table(known)) => Some(Role::Step(Box::new(Step::measured(known.clone())))),
        _ => None,
    }
}

/// One `Source` for each line of the text.
pub fn all(text: &str, numbers: NumberSet) -> Vec<Source> {
    let lines: Vec<_> = text.lines().collect();
    let table_roles = percentiles::roles(text, MOST_LINES);
    let mut sources: Vec<Source> = Vec::new();
    // The indent of the latest line without a bullet, if that line opens a group.
    let mut head_indent = None;
    for (index, mut layout) in layout(&lines).into_iter().enumerate() {
        if layout == Layout::Continuation && begins_with_bullet(&lines, index, sources.last()) {
            layout = Layout::Plain;
        }
        let mut source = Source { numbers, ..Source::new(lines[index], layout, &lines) };

        let table_role = table_roles.get(index).and_then(Option::as_ref);
        let skips_number = matches!(table_role, Some(percentiles::Role::Skipped))
            && source.text.contains(char::is_numeric)
            && !source.text.starts_with('#');
        let words = if skips_number {
            "not used: beside a load test, only its percentiles count"
        } else {
            ""
        };
        source.settled = settled_role(&source, index, table_role).map(|role| (role, words.into()));

        // A continuation is never nested in the line above. Bullets under a group's first line are
        // nested in it, even without an indent.
        let has_bullet = without_bullet(lines[index].trim()) != lines[index].trim();
        if layout == Layout::Continuation {
            source.indent = source.indent.min(sources.last().map_or(0, |above| above.indent));
        } else if has_bullet && head_indent == Some(source.indent) {
            source.indent += 1;
        } else if !has_bullet {
            head_indent = source.text.ends_with(':').then_some(source.indent);
        }

        source.has_time_below = lines.get(index + 1).is_some_and(has_time);
        source.is_title =
            !has_bullet && sources.last().is_none_or(|above| above.layout == Layout::Blank);
        source.is_variable = source.settled.is_none()
            && !source.label().is_empty()
            && lines[index + 1..].iter().any(|later| later.contains(source.label()));
        sources.push(source);
    }
    look_below(&mut sources, numbers);
    sources
}

/// Sets the fields that depend on the next line that is not mere text.
fn look_below(sources: &mut [Source], numbers: NumberSet) {
    let mut indent_below = None;
    for source in
        sources.iter_mut().rev().filter(|source| !matches!(source.settled, Some((Role::Text, _))))
    {
        source.has_line_below = indent_below.is_some();
        source.is_title &= indent_below.is_some();
        source.has_children = indent_below > Some(source.indent);
        indent_below = Some(source.indent);

        // A line without a time that has indented lines under it opens a group, even without a
        // colon.
        if source.has_children
            && source.settled.is_none()
            && !source.text.contains(|letter: char| letter.is_numeric() || ":=".contains(letter))
            && (read::step(&source.text, numbers).is_none() || read::is_new_name(&source.text))
        {
            source.text.push(':');
        }
    }
}
