//! A Markdown list in a lesson's text, with bullets or numbers. Its items may be nested, but are
//! stored flat, each with its depth.

use super::blocks::{item, numbered_item};

/// Items that are indented further stay at this depth.
const MOST_DEPTH: usize = 4;
const COLUMNS_OF_TAB: usize = 4;

#[derive(Debug, Default, PartialEq)]
pub struct List {
    /// In reading order. The first has depth 0, and each is at most one level deeper than the one
    /// before it.
    pub items: Vec<Item>,
}

#[derive(Debug, PartialEq)]
pub struct Item {
    /// How many items this one is nested in.
    pub depth: usize,
    /// `None` for a bullet.
    pub number: Option<usize>,
    pub text: String,
    /// The column of its bullet or number.
    indentation: usize,
}

impl List {
    /// Adds the item that begins in `line`, which has its indentation. Returns `false` if none
    /// begins there.
    pub(super) fn push(&mut self, line: &str) -> bool {
        let trimmed = line.trim();
        let Some(text) = item(trimmed).or(numbered_item(trimmed)) else { return false };
        let indentation = indentation_of(line);

        // As in Markdown, an item belongs to the latest one that is indented at least two columns
        // less.
        let parent = self.items.iter().rfind(|earlier| earlier.indentation + 2 <= indentation);
        let depth = parent.map_or(0, |parent| parent.depth + 1).min(MOST_DEPTH);

        let typed_number = trimmed.split_once('.').and_then(|(digits, _)| digits.parse().ok());
        let number = typed_number.map(|typed| self.next_number(depth).unwrap_or(typed));
        self.items.push(Item { depth, number, text: text.into(), indentation });
        true
    }

    /// The number of a new item at this depth. As in Markdown, only the first number of a list
    /// counts, and later items count on from it. `None` if the new item begins a numbered list.
    fn next_number(&self, depth: usize) -> Option<usize> {
        let previous = self.items.iter().rfind(|earlier| earlier.depth <= depth)?;
        let is_sibling = previous.depth == depth;
        if is_sibling { previous.number?.checked_add(1) } else { None }
    }
}

fn indentation_of(line: &str) -> usize {
    let blanks = line.chars().take_while(|letter| letter.is_whitespace());
    blanks.map(|blank| if blank == '\t' { COLUMNS_OF_TAB } else { 1 }).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn depths_and_numbers(text: &str) -> Vec<(usize, Option<usize>)> {
        let mut list = List::default();
        assert!(text.lines().all(|line| list.push(line)));
        list.items.iter().map(|item| (item.depth, item.number)).collect()
    }

    #[test]
    fn indentation_nests_items_and_each_level_counts_by_itself() {
        assert_eq!(
            depths_and_numbers("3. a\n   - b\n\t\t1. c\n\t\t1. d\n   - e\n3. f\n - g"),
            [
                (0, Some(3)),
                (1, None),
                (2, Some(1)),
                (2, Some(2)),
                (1, None),
                (0, Some(4)),
                (0, None)
            ]
        );
    }

    #[test]
    fn nesting_has_a_limit() {
        let text: String = (0..50).map(|level| format!("{}- a\n", "  ".repeat(level))).collect();
        assert_eq!(depths_and_numbers(&text).last(), Some(&(MOST_DEPTH, None)));
    }
}
