//! Spreads a text that is too long for one slide over several pages.
//!
//! Text is measured as for the exported files, whose estimate of a font errs on the wide side. So
//! the editor, the projector and the files agree on where a page ends, on every computer.

use super::Kind;
use crate::export::deck::is_readable;
use teaching::prose::blocks::{self, FENCE};

type Splitter = fn(&str) -> Vec<&str>;

/// Where a page may end, from the best place to the worst.
const SPLITTERS: [Splitter; 4] = [
    points,
    |text| text.split_inclusive('\n').collect(),
    |text| text.split_inclusive(' ').collect(),
    |text| text.split_inclusive(|_| true).collect(),
];

/// The Markdown of each page of a slide's text. There is at least one.
pub fn pages(kind: Kind, text: &str) -> Vec<String> {
    let mut pages = Pages { kind, full: Vec::new(), last: String::new() };
    pages.add(text, &SPLITTERS);
    pages.full.push(pages.last);
    pages.full
}

struct Pages {
    kind: Kind,
    full: Vec<String>,
    last: String,
}

impl Pages {
    /// Adds a piece to the last page, or else to a new one, or else part by part.
    fn add(&mut self, piece: &str, splitters: &[Splitter]) {
        let longer = format!("{}{piece}", self.last);
        if is_readable(self.kind, &longer) {
            self.last = longer;
            return;
        }

        let next = format!("{}{piece}", repeated_lines(&self.last, piece));
        match splitters.split_first() {
            Some((split, finer)) if !is_readable(self.kind, &next) => {
                for part in split(piece) {
                    self.add(part, finer);
                }
            }
            _ => self.full.push(std::mem::replace(&mut self.last, next)),
        }
    }
}

/// What a new page repeats if `piece` continues a block of `page`: the fence that opens the code,
/// or the head of the table.
fn repeated_lines(page: &str, piece: &str) -> String {
    if page.lines().filter(|line| is_fence(line)).count() % 2 == 1 {
        return format!("{FENCE}\n");
    }
    let is_row = |line: &str| line.trim_start().starts_with('|');
    match page.lines().rev().take_while(|line| is_row(line)).last() {
        Some(head) if is_row(piece) && page.ends_with('\n') => format!("{head}\n"),
        _ => String::new(),
    }
}

fn is_fence(line: &str) -> bool {
    line.trim_start().starts_with(FENCE)
}

/// Splits a text before each paragraph and each bullet. A bullet keeps those that are nested in it.
/// A table, a numbered list and a block of code stay whole.
pub fn points(text: &str) -> Vec<&str> {
    let mut points = Vec::new();
    let mut point_start = 0;
    let mut line_start = 0;
    let mut is_in_code = false;
    let mut follows_gap = false;
    for line in text.split_inclusive('\n') {
        let is_gap = line.trim().is_empty();
        let begins_point = !is_in_code && !is_gap && (follows_gap || blocks::item(line).is_some());
        if begins_point && line_start > 0 {
            points.push(&text[point_start..line_start]);
            point_start = line_start;
        }
        if is_fence(line) {
            is_in_code = !is_in_code;
        }
        follows_gap = is_gap;
        line_start += line.len();
    }
    if !text.is_empty() {
        points.push(&text[point_start..]);
    }
    points
}
