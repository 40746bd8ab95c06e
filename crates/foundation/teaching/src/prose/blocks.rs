//! Splits a lesson's text into blocks: paragraphs, lists, tables and code. This is a small subset
//! of Markdown. The parent module parses the markup inside each block.

use super::list::List;
use crate::algorithm::Rules;
use explainer::Readout;

/// Begins and ends a block of code.
pub const FENCE: &str = "```";
/// After a fence, this word marks the code as pseudocode, whose lines may end with a condition:
/// `refuse @ refused > 0`, or with the label under which the model reports them: `refuse @ refuse`.
const RULE: &str = "rule";
/// Represents a line break within a paragraph or an item.
pub const LINE_BREAK: char = '\u{2028}';
/// As in Markdown, a line that ends with two spaces is not joined with the next one.
const HARD_BREAK: &str = "  ";

#[derive(Debug, PartialEq)]
pub enum Block<'a> {
    Paragraph(String),
    List(List),
    /// Rows of cells. The first row is the head.
    Table(Vec<Vec<&'a str>>),
    Code(Vec<CodeLine<'a>>),
    /// Pseudocode that follows the model line by line.
    Rules(Rules<'a>),
}

#[derive(Debug, PartialEq)]
pub struct CodeLine<'a> {
    pub text: &'a str,
    /// The line is highlighted while the run meets this condition: see `lesson::Condition`.
    pub lit_when: Option<&'a str>,
}

/// The text of a line such as `- text`.
pub fn item(line: &str) -> Option<&str> {
    line.strip_prefix(['-', '*'])?.strip_prefix(' ').map(str::trim)
}

/// The text of a line such as `2. text`.
pub fn numbered_item(line: &str) -> Option<&str> {
    let (number, text) = line.split_once(". ")?;
    let is_number = !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then(|| text.trim())
}

/// Makes every line break of a text one that `blocks` keeps.
pub fn with_hard_breaks(text: &str) -> String {
    text.replace('\n', &format!("{HARD_BREAK}\n"))
}

pub fn blocks(text: &str) -> Vec<Block<'_>> {
    let mut finished = Vec::new();
    let mut current: Option<Block> = None;
    // What goes between this line and the one before it, if the two are joined.
    let mut separator = ' ';

    let mut lines = text.lines();
    while let Some(line) = lines.next() {
        if line.trim().is_empty() {
            finished.extend(current.take());
        } else if let Some(language) = line.trim().strip_prefix(FENCE) {
            finished.extend(current.take());
            finished.push(read_code(&mut lines, language.trim()));
        } else {
            let was_added = current.as_mut().is_some_and(|block| block.try_add(line, separator));
            if !was_added {
                finished.extend(current.take());
                current = Some(Block::starting_with(line));
            }
        }
        separator = if line.ends_with(HARD_BREAK) { LINE_BREAK } else { ' ' };
    }
    finished.extend(current);
    finished
}

/// Consumes the lines of a block of code, including its closing fence.
fn read_code<'a>(lines: &mut std::str::Lines<'a>, language: &str) -> Block<'a> {
    let mut code = Vec::new();
    for line in lines.map(str::trim_end).take_while(|line| !line.trim().starts_with(FENCE)) {
        if language == RULE
            && let Some((text, condition)) = line.rsplit_once(" @ ")
        {
            code.push(CodeLine { text: text.trim_end(), lit_when: Some(condition.trim()) });
        } else {
            code.push(CodeLine { text: line, lit_when: None });
        }
    }
    Rules::read(&code).map_or(Block::Code(code), Block::Rules)
}

/// Splits a row such as `| a | b |` at each bar that has no backslash before it.
fn cells(row: &str) -> Vec<&str> {
    let mut previous = None;
    let is_border = |letter| {
        let is_escaped = previous == Some('\\');
        previous = Some(letter);
        letter == '|' && !is_escaped
    };
    // Nothing comes before the first bar.
    row.split_terminator(is_border).skip(1).map(str::trim).collect()
}

impl<'a> Block<'a> {
    fn starting_with(line: &'a str) -> Block<'a> {
        let mut list = List::default();
        let trimmed = line.trim();
        if list.push(line) {
            Block::List(list)
        } else if trimmed.starts_with('|') {
            Block::Table(vec![cells(trimmed)])
        } else {
            Block::Paragraph(trimmed.into())
        }
    }

    /// Adds a line to this block. Returns `false` if it begins another block instead. `separator`
    /// goes before a line that continues a text.
    fn try_add(&mut self, indented: &'a str, separator: char) -> bool {
        let line = indented.trim();
        let is_row = line.starts_with('|');
        // As in CommonMark, only the number 1 interrupts a paragraph. A line that begins with
        // another one is the end of a wrapped sentence.
        let begins_list = item(line).is_some() || line.starts_with("1. ");
        let continue_text = |text: &mut String| {
            text.push(separator);
            text.push_str(line);
        };

        match self {
            Block::Paragraph(text) if !is_row && !begins_list => continue_text(text),
            Block::List(list) if !is_row => {
                let begins_item = list.push(indented);
                if !begins_item && let Some(last) = list.items.last_mut() {
                    continue_text(&mut last.text);
                }
            }
            Block::Table(rows) if is_row => {
                let is_rule_under_head =
                    rows.len() == 1 && line.chars().all(|letter| "|-: ".contains(letter));
                if !is_rule_under_head {
                    rows.push(cells(line));
                }
            }
            _ => return false,
        }
        true
    }

    /// The texts that may have inline markup.
    pub fn spans(&self) -> Vec<&str> {
        match self {
            Block::Paragraph(text) => vec![text],
            Block::List(list) => list.items.iter().map(|item| item.text.as_str()).collect(),
            Block::Table(rows) => rows.concat(),
            Block::Code(_) | Block::Rules(_) => Vec::new(),
        }
    }
}

/// The words of a text without markup and code, on one line.
pub fn plain(text: &str, readouts: &[Readout]) -> String {
    let blocks = blocks(text);
    let spans = blocks.iter().flat_map(Block::spans);
    let plain_spans: Vec<String> = spans.map(|span| super::plain(span, readouts)).collect();
    plain_spans.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_of_block_is_read() {
        let text = "It is\n5. So:\n\
                    - a\n  b\n- c\n\n\
                    | x | y |\n|---|:-:|\n| 1 \\| 2 | |\n\
                    ```rule\nif a:\n  b  @ n > 1\n```\n\
                    End";
        let code = [("if a:", None), ("  b", Some("n > 1"))]
            .map(|(text, lit_when)| CodeLine { text, lit_when });
        let mut list = List::default();
        assert!(list.push("- a b") && list.push("- c"));
        assert_eq!(
            blocks(text),
            [
                Block::Paragraph("It is 5. So:".into()),
                Block::List(list),
                Block::Table(vec![vec!["x", "y"], vec!["1 \\| 2", ""]]),
                Block::Code(code.into()),
                Block::Paragraph("End".into()),
            ]
        );
    }

    #[test]
    fn hard_breaks_stay_in_paragraphs_and_items_and_leave_code_alone() {
        let text = with_hard_breaks("a\nb\n\n- c\n  d\n```\ne\n```");
        let blocks = blocks(&text);
        let spans: Vec<&str> = blocks.iter().flat_map(Block::spans).collect();
        assert_eq!(spans, ["a\u{2028}b", "c\u{2028}d"]);
        assert_eq!(blocks[2], Block::Code(vec![CodeLine { text: "e", lit_when: None }]));
    }
}
