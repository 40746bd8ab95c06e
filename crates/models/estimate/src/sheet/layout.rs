//! Applies what only a line's neighbours reveal: headings, continued lines, labels without `=` or
//! `:`, and the columns of tables. The rules themselves are in `notepad`.
//!
//! A line's `parts` are the byte ranges of its name, its calculation and its result. A `Reference`
//! is a word that stands for other lines: `total`, for example, calculates the sum of lines above.

use super::references::definition;
use super::{Line, MOST_BYTES, MOST_LINES, Price, Sheet};
use crate::line::{Names, Parts, equals, is_figure, joined_name, without_remark};
use crate::notepad::{self, Layout, LineRole, Reference, says, words};
use crate::operator::Operator;
use crate::parse::{self, Expr, Kind};
use crate::reading::Reading;

/// A text with any of these words is a calculation or a sentence, and not a label.
const CALCULATION_WORDS: &str = "in to as x times plus minus of is";

impl Line {
    /// Corrects the line's parts according to its layout. `names` has the names of the lines so
    /// far, and `dashed` the names that a dash separates from their value, as in `Storage - 90 TB`.
    fn apply_layout(&mut self, names: &Names, dashed: &Names, begins_paragraph: bool) {
        // For `- Total size: # in all`, `text` is `- Total size:`, `body` is `Total size:`, and
        // `bare` is `Total size`.
        let text = without_remark(&self.text).trim_end();
        let body = notepad::without_bullet(text.trim_start());
        let bare = body.trim_matches(['|', '*', ' ', ':', '=', '?']);
        let is_continuation = self.layout == Layout::Continuation;
        let is_definition = self.name.is_some() && body.starts_with(char::is_alphabetic);
        // `Total size` at the top of a paragraph heads the lines below it, and sums nothing, even
        // if it lacks the marks of a `Layout::Heading`.
        let may_be_title = begins_paragraph && (bare.contains(' ') || body.ends_with(':'));

        // The first case that applies decides.
        if self.tag == Some(LineRole::Note) || self.layout == Layout::Decoration {
            self.parts = Parts::default();
        } else if is_continuation && !is_definition {
            // The leading operator belongs to the calculation, and is not a bullet.
            let signs = equals(text);
            let start = text.len() - text.trim_start().len();
            let end = signs.first().map_or(text.len(), |&(sign_start, _)| sign_start);
            let result = signs.last().map(|&(_, sign_end)| sign_end..text.len());
            self.parts = Parts { name: None, calculation: start..end, result };
        } else if self.layout == Layout::Heading {
            self.parts = Parts::default();
        } else if !may_be_title && self.is_label_of_sum(bare, names) {
            // `Total size` means `Total size = total`: both words are the name, and the reference
            // `Total` alone is the calculation.
            let word = words(bare).find(|word| Reference::at_start(word).is_some()).unwrap_or(bare);
            let range_of = |part: &str| text.find(part).map(|at| at..at + part.len());
            let name = if bare == word { None } else { range_of(bare) };
            self.parts =
                Parts { name, calculation: range_of(word).unwrap_or_default(), result: None };
        } else if is_continuation {
            // The line defines a name of its own, so it does not continue the line above after all.
            self.layout = Layout::Plain;
        } else if self.parts.name.is_none()
            && self.parts.result.is_none()
            && let Some((label, value)) = label_and_value(body, names, dashed)
        {
            // `body` and `value` both end where `text` ends, so their lengths give their offsets.
            let start = text.len() - body.len();
            self.parts.name = Some(start..start + label.len());
            self.parts.calculation = text.len() - value.len()..text.len();
        }
        self.name = self.parts.name.clone().and_then(|name| self.text.get(name)).map(joined_name);
    }

    /// Whether `text` is a label such as `Total size`, without a value.
    fn is_label_of_sum(&self, text: &str, names: &Names) -> bool {
        let is_only_label = text.chars().all(|letter| letter.is_alphabetic() || letter == ' ')
            && !says(text, CALCULATION_WORDS)
            && words(text).count() <= 4;
        let names_other_line = self.name.is_none()
            && names.at_start(text).is_some_and(|(_, length)| length >= text.len());
        is_only_label && !names_other_line && Reference::in_label(text).is_some()
    }
}

/// Splits a line such as `row size 2 KB`, unless it is better read as one calculation.
fn label_and_value<'a>(body: &'a str, names: &Names, dashed: &Names) -> Option<(&'a str, &'a str)> {
    let (label, value) = notepad::split_label(body, names)?;
    // Below `Storage - 90 TB`, the dash in `Storage - 40 TB` is no minus either.
    let repeats_label = dashed.find_in_any_case(&joined_name(label)).is_some()
        && has_dash_after(body, label)
        && is_figure(value);
    if repeats_label {
        return Some((label, value));
    }

    let is_taken = names.find_in_any_case(&joined_name(label)).is_some();
    let is_sentence = value.ends_with('.');
    // As in `total - 5 GB`.
    let subtracts_from_reference = body.contains(" - ")
        && Reference::at_start(label).is_some_and(|(_, length)| length >= label.len());
    if is_taken || is_sentence || subtracts_from_reference {
        return None;
    }

    // `storage - 5 GB` parses as a subtraction, but if `storage` is unknown, the dash ends a label.
    if let Ok(whole) = parse::parse(body, 0..body.len(), names, Reading::default()) {
        let is_unknown_word = names.at_start(label).is_none()
            && Reference::at_start(label).is_none()
            && !label.contains(['(', '+', '/', '-']);
        let dash_ends_label =
            matches!(whole.expr.kind, Kind::Sub(..)) && is_unknown_word && is_figure(value);
        if !dash_ends_label {
            return None;
        }
    }
    let is_valid = parse::parse(value, 0..value.len(), names, Reading::of(label)).is_ok();
    is_valid.then_some((label, value))
}

fn has_dash_after(text: &str, label: &str) -> bool {
    text.split_once(label).is_some_and(|(_, rest)| rest.trim_start().starts_with(['-', '–', '—']))
}

/// Gives a bare number the unit in its column's title, such as `Size (GB)`.
fn with_column_unit(mut cell: Expr, title: &str) -> Expr {
    if let Some(unit) = notepad::column_unit(title)
        && let Some((_, Kind::Literal(one_unit))) = definition(&format!("= 1 {unit}"))
        && let Kind::Literal(number) = &mut cell.kind
        && number.unit.words.is_empty()
        && !number.percent
    {
        number.unit = one_unit.unit;
    }
    cell
}

impl Sheet {
    /// Splits a text into lines with `parts`, applies their layout, and parses them.
    pub(super) fn laid_out(text: &str, parts: fn(&str) -> Parts, prices: &[Price]) -> Sheet {
        let mut sheet = Sheet::split(text, parts);
        // An oversized text gets no layout.
        let line_limit = if text.len() <= MOST_BYTES { MOST_LINES } else { 0 };
        let texts: Vec<_> = text.lines().take(line_limit).collect();
        let mut dashed = Names::default();
        for (i, layout) in notepad::layout(&texts).into_iter().enumerate() {
            let follows_gap = i == 0 || texts[i - 1].trim().is_empty();
            let line = &mut sheet.lines[i];
            let was_unnamed = line.name.is_none();
            line.layout = layout;
            line.apply_layout(&sheet.names, &dashed, follows_gap && i + 1 < texts.len());
            if was_unnamed && let Some(label) = line.parts.name.clone() {
                let label = &line.text[label];
                sheet.names.add(label, i);
                if has_dash_after(&line.text, label) {
                    dashed.add(label, i);
                }
            }
        }

        sheet.prices = prices.to_vec();
        sheet.add_price_names();
        sheet = sheet.parse();
        for i in 0..texts.len() {
            sheet.apply_columns(i);
        }
        sheet
    }

    /// Gives a table's row the unit in its column's header, and multiplies it by a column of
    /// counts. A column of totals includes the count already. Returns `None` if nothing applies.
    ///
    /// Under `Item | Count | Size (GB)`, the row `disks | 4 | 500` becomes 4 × 500 GB, and its
    /// calculation covers both cells. Under `Item | Count | Total (GB)`, it becomes 500 GB, and its
    /// calculation covers only the last cell.
    fn apply_columns(&mut self, i: usize) -> Option<()> {
        let line = &self.lines[i];
        let Layout::Row(header) = line.layout else { return None };
        let titles = notepad::cells(&self.lines[header].text);
        let mut range = line.parts.calculation.clone();
        let separator = notepad::cell_separator(&line.text);
        // The value's column is found by counting the cells up to the value's first letter.
        let first_letter_bytes = line.calculation().chars().next()?.len_utf8();
        let up_to_value = line.text.get(..range.start + first_letter_bytes)?;
        let column = notepad::cells_between(up_to_value, separator).len().checked_sub(1)?;
        let mut expr = with_column_unit(line.parsed.clone()?.expr, titles.get(column)?);

        // The titles of this column and the next decide whether the next cell matters.
        let pair = titles.get(column..column + 2).unwrap_or_default();
        let is_sum = |title: &&str| Reference::in_label(title).is_some();
        let is_product =
            pair.iter().any(|title| notepad::is_count_column(title)) && !pair.iter().any(is_sum);
        let next_is_total =
            matches!(pair, [count, next] if notepad::is_count_column(count) && is_sum(next));
        if is_product || next_is_total {
            // Extend `range` to the end of the next cell, which begins at the byte `start`.
            let (_, later_cells) = line.text[range.end..].split_once(separator)?;
            let start = line.text.len() - later_cells.trim_start_matches(' ').len();
            range.end = start + line.text[start..].split(separator).next()?.trim_end().len();
            let cell =
                parse::parse(&line.text, start..range.end, &self.names, Reading::default()).ok()?;
            let next = with_column_unit(cell.expr, titles[column + 1]);
            if next_is_total {
                // The total replaces the count, so `range` shrinks to the total's cell.
                range.start = range.end - line.text[start..range.end].trim_start().len();
                expr = next;
            } else {
                expr = Operator::Multiply.join(expr, next);
            }
        }

        self.lines[i].parts.calculation = range;
        self.lines[i].parsed.as_mut()?.expr = expr;
        Some(())
    }
}
