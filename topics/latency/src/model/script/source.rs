//! Prepares the lines of a request for parsing: their nesting, their neighbours, and their text
//! without bullets, remarks and table cells. For `  - db 5 ms # warm`, that text is `db 5 ms`.

use super::{Role, labels, markup, tables, timeline};
use crate::model::numbers::NumberSet;
use crate::model::path::MOST_LINES;
use crate::model::percentiles;
use crate::model::read::{self, Limits, Problem, Step};
use estimate::notepad::{
    self, CUT_OFF, Layout, LineRole, layout, margin, says, split_tag, without_bullet, words,
};
use std::ops::Range;

/// A line may have at most this many bytes.
const MAX_LINE_LENGTH: usize = 2_000;

/// One line of the request, and what its position says about it.
#[derive(Clone, Default)]
pub struct Source {
    pub numbers: NumberSet,
    /// The whole line, as the user has typed it.
    pub typed: String,
    /// The part of it that is parsed.
    pub text: String,
    /// Where `text` begins in `typed`. `None` if it was put together, as from the cells of a table.
    pub start: Option<usize>,
    /// Two for each space. A bullet under a line without one adds one.
    pub indent: usize,
    /// Whether it runs in parallel with the step above.
    pub overlaps_above: bool,
    /// The role that its tag or the sheet's structure gives it. Otherwise its words decide.
    pub(super) role: Option<LineRole>,
    /// For such a total the lines that it adds, and for a part the line that includes it.
    pub(super) related: Option<Range<usize>>,
    /// A warning about its place in the sheet.
    pub(super) doubt: Option<String>,
    /// Whether `text` leaves out a number that could change the result.
    pub(super) has_unread_number: bool,
    /// The name of a table's row, if `text` has only a part of it.
    pub(super) row_name: Option<String>,
    /// `Layout::Continuation` means that it begins with an operator, and so continues the line
    /// above.
    pub(super) layout: Layout,
    /// The times that are typed in it, in ns.
    pub(super) times: Vec<f64>,
    pub(super) has_bullet: bool,
    /// Whether the next line is indented more.
    pub(super) has_children: bool,
    /// Whether a later line repeats its label.
    is_variable: bool,
    /// Whether any line that is not mere text follows.
    pub(super) has_line_below: bool,
    /// Whether the next line has a typed time.
    pub(super) has_time_below: bool,
    /// Whether it is the first of several lines in its paragraph.
    pub(super) is_title: bool,
    /// Whether it is bold, or has a rule or an arrow on the line above or below.
    pub(super) is_set_apart: bool,
    /// Whether it has no bullet, but the next line has.
    pub(super) heads_list: bool,
    /// What other lines say about its step.
    pub(super) limits: Limits,
    /// Its role and that in words, if it needs no parsing.
    pub(super) settled: Option<(Role, String)>,
}

impl Source {
    fn new(typed: &str, layout: Layout, numbers: NumberSet) -> Source {
        let line = split_tag(typed).0.trim_end();
        let trimmed = line[margin(line).len()..].trim_start_matches(['\u{feff}', '─', ' ']);
        let is_branch = margin(line).contains(|letter: char| !letter.is_whitespace());
        let trimmed = if is_branch { trimmed.trim_start_matches(['-', '>', ' ']) } else { trimmed };
        let body = if layout == Layout::Continuation { trimmed } else { without_bullet(trimmed) };
        let has_bullet = body != trimmed;
        let body = body.strip_prefix("->").unwrap_or(body).trim_start_matches(['→', ' ']);
        let body = markup::without_timestamp(body);

        let mut source = Source {
            numbers,
            typed: typed.into(),
            indent: 2 * notepad::indent(line),
            role: LineRole::of_tag(typed),
            layout,
            has_bullet,
            is_set_apart: body.starts_with("**") || body.starts_with("| **"),
            ..Source::default()
        };
        if typed.len() > MAX_LINE_LENGTH {
            source.text = body.into();
            return source;
        }
        let plain = markup::plain(read::without_remark(body));
        source.set_text(plain.trim());
        source.start = Some(line.len() - body.len() + plain.len() - plain.trim_start().len());
        if source.text.is_empty() && source.layout == Layout::Plain {
            source.layout = Layout::Decoration;
        }

        // `delay_ms = 20` gets the unit in its name.
        if source.text.ends_with(char::is_numeric)
            && let Some(unit) = source.named_unit()
            && source.text[read::after_label(&source.text)..]
                .chars()
                .all(|letter| letter.is_numeric() || " ~.,".contains(letter))
        {
            source.text = format!("{} {unit}", source.text);
            source.times = read::times(&source.text);
        }
        source
    }

    /// A heading such as `## Total: 600 ms` states a total. A single `#` begins a remark.
    fn total_in_heading(typed: &str, numbers: NumberSet) -> Option<Source> {
        let title = typed.strip_prefix("##")?.trim_start_matches(['#', ' ']);
        let mut source = Source::new(title, Layout::Plain, numbers);
        let is_total = split_tag(typed).1.is_none()
            && source.times.len() == 1
            && labels::sum(source.label()).is_some();
        source.start = source.start.map(|start| start + typed.len() - title.len());
        is_total.then(|| Source { typed: typed.into(), role: Some(LineRole::Total), ..source })
    }

    /// Replaces the text with one that is not in the typed line.
    pub(super) fn set_text(&mut self, text: &str) {
        self.text = text.into();
        self.start = None;
        self.times = read::times(text);
    }

    /// Makes it a note, which is not parsed.
    pub(super) fn leave_out(&mut self, words: &str) {
        self.settled = Some((Role::Text, words.into()));
    }

    /// Makes it a question, with the rewritten line for each answer.
    pub(super) fn ask(
        &mut self,
        question: &'static str,
        why: &str,
        choices: Vec<(String, String)>,
    ) {
        let problem = Problem::new(&(0..self.text.len()), why).choosing(question, choices);
        self.settled = Some((Role::Faulty(problem), String::new()));
    }

    /// Asks which of these roles it has.
    pub(super) fn ask_role(&mut self, question: &'static str, why: &str, roles: [LineRole; 2]) {
        let problem = self.role_question(question, why, roles);
        self.settled = Some((Role::Faulty(problem), String::new()));
    }

    /// The question which of these roles it has.
    pub(super) fn role_question(
        &self,
        question: &'static str,
        why: &str,
        roles: [LineRole; 2],
    ) -> Problem {
        let choice = |role: LineRole| (role.name().into(), role.given_to(&self.typed));
        Problem::new(&(0..self.text.len()), why).choosing(question, roles.map(choice).into())
    }

    pub(super) fn is_text(&self) -> bool {
        matches!(self.settled, Some((Role::Text, _)))
    }

    /// Whether an arrow leads to it.
    pub(super) fn follows_arrow(&self) -> bool {
        let text = self.typed.trim_start();
        text.starts_with('→') || text.starts_with("->")
    }

    /// The unit in a label such as `delay_ms` or `db (ms)`.
    pub(super) fn named_unit(&self) -> Option<&'static str> {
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
        if text.len() > MAX_LINE_LENGTH {
            return "";
        }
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
        self.text.contains('=') && self.text[..read::after_label(&self.text)].ends_with('=')
    }
}

fn has_time(line: &&str) -> bool {
    line.len() <= MAX_LINE_LENGTH && !read::times(line).is_empty()
}

/// Whether the sign at the start of this line is a bullet, although it looks like an operator.
fn begins_with_bullet(lines: &[&str], index: usize, above: Option<&Source>) -> bool {
    // Below a budget or a stated total, dashes list its parts.
    let begins_list = |above: &Source| {
        labels::is_budget(above)
            || labels::may_be_budget(above)
            || (above.is_title && labels::sum(above.label()).is_some())
            || (above.layout == Layout::Plain && above.typed.trim().starts_with("- "))
    };
    let line = lines[index].trim();
    // So do several dashes before named times.
    let is_named =
        line.split(' ').skip(2).any(|word| word.len() > 2 && !word.contains(char::is_numeric));
    let has_next_item = lines.get(index + 1).is_some_and(|next| next.trim().starts_with("- "));
    let is_list_item =
        line.starts_with("- ") && (above.is_some_and(begins_list) || (is_named && has_next_item));
    // Nobody multiplies two times, so the sign in `* 5 ms` is then a bullet.
    let multiplies_times =
        line.starts_with(['*', 'x']) && lines[index - 1..=index].iter().all(has_time);
    is_list_item || multiplies_times
}

/// The role of a line that needs no parsing, and that in words. `table_role` is its role in a table
/// of percentiles.
fn settled_role(
    source: &Source,
    table_role: Option<&percentiles::Role>,
) -> Option<(Role, &'static str)> {
    use percentiles::Role::{LaterRow, Skipped, Summary, Table};
    let fault = |why: &str| Some((Role::Faulty(Problem::new(&(0..source.text.len()), why)), ""));
    if source.typed == CUT_OFF {
        return fault("the lines from here on are missing: split the text into several");
    }
    if markup::is_left_out(&source.typed) {
        return Some((Role::Text, "struck out"));
    }
    let is_text = matches!(source.layout, Layout::Blank | Layout::Heading | Layout::Decoration)
        || source.role == Some(LineRole::Note)
        || source.text.is_empty()
        || source.text.starts_with('#');
    if is_text {
        return Some((Role::Text, ""));
    }
    match table_role {
        Some(Skipped) if source.text.contains(char::is_numeric) => {
            Some((Role::Text, "not used: beside a load test, only its percentiles count"))
        }
        Some(LaterRow | Skipped) => Some((Role::Text, "")),
        _ if source.typed.len() > MAX_LINE_LENGTH => fault("a line has 2,000 characters at most"),
        Some(Summary) => fault("this summary has no percentiles: “wrk --latency” prints them"),
        Some(Table(known)) => Some((Role::Step(Box::new(Step::measured(known.clone()))), "")),
        None => None,
    }
}

/// One `Source` for each line of the text.
pub fn all(text: &str, numbers: NumberSet) -> Vec<Source> {
    let lines: Vec<_> = text.lines().take(MOST_LINES).map(|line| split_tag(line).0).collect();
    let table_roles = percentiles::roles(&lines);
    let mut sources: Vec<Source> = Vec::new();
    for ((index, mut layout), typed) in layout(&lines).into_iter().enumerate().zip(text.lines()) {
        if layout == Layout::Continuation && begins_with_bullet(&lines, index, sources.last()) {
            layout = Layout::Plain;
        }
        let mut source = Source::total_in_heading(typed, numbers)
            .unwrap_or_else(|| Source::new(typed, layout, numbers));
        let table_role = table_roles.get(index).and_then(Option::as_ref);
        source.settled =
            settled_role(&source, table_role).map(|(role, words)| (role, words.into()));
        source.is_title =
            !source.has_bullet && sources.last().is_none_or(|above| above.layout == Layout::Blank);
        source.is_variable = source.is_surcharge()
            && !source.label().is_empty()
            && lines[index + 1..].iter().any(|later| later.contains(source.label()));
        sources.push(source);
    }

    tables::rewrite_rows(&mut sources, &lines);
    label_percentiles(&mut sources);
    timeline::subtract_moments(&mut sources);
    nest(&mut sources);
    look_below(&mut sources);
    for typed in text.lines().skip(MOST_LINES) {
        let problem =
            Problem::new(&(0..0), "a request has 2,000 lines at most: this one is not read");
        let settled = Some((Role::Faulty(problem), String::new()));
        sources.push(Source { typed: typed.into(), settled, ..Source::default() });
    }
    sources
}

/// Gives each time in `5 ms / 50 ms` its percentile, which the line or its heading names.
fn label_percentiles(sources: &mut [Source]) {
    let mut heading = String::new();
    for source in sources {
        if !source.text.contains('/') || source.text.len() > MAX_LINE_LENGTH {
            continue;
        }
        if source.settled.is_none()
            && let Some(labelled) = percentiles::in_pairs(&source.text, &heading)
        {
            source.set_text(&labelled);
        } else if source.times.is_empty() {
            heading.clone_from(&source.text);
        }
    }
}

/// Corrects the indents that do not say what is nested in what.
fn nest(sources: &mut [Source]) {
    let end_of_number = |source: &Source| {
        let number = source.typed.trim_start().split(' ').next()?;
        let end = source.typed.len() - source.typed.trim_start().len() + number.len();
        let is_step = !source.times.is_empty() && !source.text.ends_with(':');
        (is_step && notepad::is_figure(number)).then_some(end)
    };
    // The indent of the latest line without a bullet, if that line opens a group or has a time.
    let mut head_indent = None;
    for line in 0..sources.len() {
        let (above, rest) = sources.split_at_mut(line);
        let source = &mut rest[0];
        let indent_above = above.last().map_or(0, |above| above.indent);
        let is_right_aligned = end_of_number(source).is_some()
            && above.last().is_some_and(|above| end_of_number(above) == end_of_number(source));

        if source.layout == Layout::Continuation {
            source.indent = source.indent.min(indent_above);
        } else if is_right_aligned {
            source.indent = indent_above;
        } else if source.has_bullet && head_indent == Some(source.indent) {
            source.indent += 1;
        } else if !source.has_bullet {
            let is_head =
                source.text.ends_with(':') || (!source.times.is_empty() && !source.is_text());
            head_indent = is_head.then_some(source.indent);
        }
    }
}

/// Sets the fields that depend on the lines around a line.
fn look_below(sources: &mut [Source]) {
    // The next line that is not mere text.
    let mut next: Option<usize> = None;
    for line in (0..sources.len()).rev() {
        if sources[line].is_text() {
            continue;
        }
        let is_decoration = |line: usize| {
            sources.get(line).is_some_and(|source| {
                source.layout == Layout::Decoration && !source.typed.contains(['`', '/', '~'])
            })
        };
        let has_decoration = is_decoration(line.wrapping_sub(1)) || is_decoration(line + 1);
        let has_time_below = sources.get(line + 1).is_some_and(|below| !below.times.is_empty());
        let below = next.replace(line).map(|below| &sources[below]);
        let indent_below = below.map(|below| below.indent);
        let has_bullet_below = below.is_some_and(|below| below.has_bullet);
        let first_time_below = below.and_then(|below| below.times.first().copied());

        let source = &mut sources[line];
        source.is_set_apart |= has_decoration;
        source.has_time_below = has_time_below;
        source.has_line_below = indent_below.is_some();
        source.is_title &= indent_below.is_some();
        source.has_children = indent_below > Some(source.indent);
        source.heads_list = has_bullet_below && !source.has_bullet;
        if !source.has_children || source.settled.is_some() {
            continue;
        }

        // “Backend (120 ms):” has parts, and is no group.
        let includes_child =
            matches!(source.times[..], [own] if first_time_below.is_none_or(|ns| ns <= own));
        if includes_child && source.text.ends_with(':') && !source.text.contains('%') {
            source.text.pop();
        } else if opens_group_without_colon(source) {
            source.text.push(':');
        }
    }
}

/// Whether a line with indented lines under it has no value of its own.
fn opens_group_without_colon(source: &Source) -> bool {
    let text = &source.text;
    let value_start = read::after_label(text);
    let has_value = value_start > 0 && notepad::is_figure(&text[value_start..]);
    source.times.is_empty()
        && !has_value
        && !text.contains(['=', '%'])
        && !text.ends_with(':')
        && (read::step(text, source.numbers).is_none() || read::is_new_name(text))
}
