//! Splits a line of a table, such as `a,"b,c"` or `│ a │ b │`, into its cells.
//!
//! This is the one place that cuts tables apart. `named_rows`, `records` and the topics decide above
//! it which line is a header, and what its names mean. The cells are slices of the line, so that a
//! caller can find their positions and mark them.

pub(crate) mod aligned;
mod csv;

pub(crate) use csv::CsvRecord;

/// The vertical bar of ASCII, followed by the vertical bars of box drawings.
pub(crate) const BARS: [char; 5] = ['|', '│', '┃', '┆', '║'];
/// Anything wider is not taken for a table.
pub(crate) const MOST_COLUMNS: usize = 500;

/// What separates the cells of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Separator {
    /// A tab, a comma or a semicolon, outside of quotation marks.
    Byte(u8),
    /// A vertical bar, which may also frame the row.
    Bar,
    /// Two or more spaces, or a tab.
    Gap,
    /// Spaces, except within quotation marks and dates.
    Words,
    /// Any whitespace.
    Spaces,
    /// The table has one column.
    None,
}

impl Separator {
    /// The separators other than spaces, in the order in which they are tried. Only these can make
    /// a table without a header. The comma is the last, because numbers may contain it, too.
    pub const SIGNS: [Separator; 4] =
        [Separator::Byte(b'\t'), Separator::Byte(b';'), Separator::Bar, Separator::Byte(b',')];

    /// The first of `SIGNS` that splits a header into at least two known names, or else `Spaces`.
    pub fn of_header(line: &str, is_name: impl Fn(&str) -> bool) -> Separator {
        for separator in Separator::SIGNS {
            let names = separator.split(line).into_iter().filter(|cell| is_name(cell));
            if names.count() > 1 {
                return separator;
            }
        }
        Separator::Spaces
    }

    /// Those of `SIGNS` that occur in a line. Looking for them is much faster than splitting by
    /// each.
    pub fn signs_in(line: &str) -> impl Iterator<Item = Separator> {
        Separator::SIGNS.into_iter().filter(|separator| match separator {
            Separator::Byte(byte) => line.as_bytes().contains(byte),
            _ => line.contains(BARS),
        })
    }

    /// The cells, without the spaces and quotation marks around them.
    pub fn split(self, line: &str) -> Vec<&str> {
        let mut cells = Vec::new();
        self.for_each_cell(line, &mut |cell| cells.push(cell));
        cells
    }

    /// Like `split`, but allocates nothing.
    pub fn for_each_cell<'a>(self, line: &'a str, on_cell: &mut dyn FnMut(&'a str)) {
        let emit = |cell: &'a str| on_cell(cell.trim().trim_matches(['"', '`']));
        match self {
            Separator::Byte(byte) => {
                let mut is_in_quotes = false;
                let ends_cell = |letter: char| {
                    if letter == '"' {
                        is_in_quotes = !is_in_quotes;
                    }
                    letter == char::from(byte) && !is_in_quotes
                };
                line.split(ends_cell).for_each(emit);
            }
            Separator::Bar => {
                let inside_frame =
                    line.trim().strip_prefix(BARS).and_then(|rest| rest.strip_suffix(BARS));
                between_bars(inside_frame.unwrap_or(line), bars_of(line)).for_each(emit);
            }
            Separator::Gap => between_gaps(line).for_each(emit),
            Separator::Words => crate::records::log::words(line).for_each(emit),
            Separator::Spaces => line.split_ascii_whitespace().for_each(emit),
            Separator::None => std::iter::once(line).for_each(emit),
        }
    }
}

/// The bars that separate the cells of a line: either box-drawing bars or `|`. Bars of the other
/// kind belong to a cell.
fn bars_of(line: &str) -> &'static [char] {
    let (ascii, box_drawing) = BARS.split_at(1);
    let has_ascii_frame = line.trim_start().starts_with(ascii);
    if has_ascii_frame || !line.contains(box_drawing) { ascii } else { box_drawing }
}

/// The untrimmed cells between these bars. Markdown's `\|` belongs to a cell.
fn between_bars<'a>(text: &'a str, bars: &'static [char]) -> impl Iterator<Item = &'a str> {
    let mut previous = ' ';
    text.split(move |letter: char| {
        let is_escaped = previous == '\\';
        previous = letter;
        bars.contains(&letter) && !is_escaped
    })
}

/// The untrimmed cells between tabs, or two or more spaces.
pub(crate) fn between_gaps(line: &str) -> impl Iterator<Item = &str> {
    let cells = line.split("  ").flat_map(|piece| piece.split('\t'));
    cells.filter(|cell| !cell.trim().is_empty())
}

/// How many characters precede `cell`, which is a slice of `line`. Tools that align columns count
/// characters, not bytes.
pub fn column_of(line: &str, cell: &str) -> usize {
    explainer::own_data::offset_in(line, cell).map_or(0, |offset| line[..offset].chars().count())
}

/// Splits a text that begins with a quoted string into the string's content, which is still
/// escaped, and the text after it.
pub fn quoted(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_ascii_start().strip_prefix('"')?;
    let mut is_escaped = false;
    for (offset, byte) in text.bytes().enumerate() {
        if byte == b'"' && !is_escaped {
            return Some((&text[..offset], &text[offset + 1..]));
        }
        is_escaped = byte == b'\\' && !is_escaped;
    }
    None
}

/// The key in a line of a list, without the number, bullet and quotation marks around it:
/// `1) "user:7"` gives `user:7`.
pub fn bare_key(line: &str) -> &str {
    let item = without_list_marker(line.trim_ascii()).trim_ascii();

    // A final comma belongs to the key, unless it follows a closing quotation mark.
    let without_comma = item.strip_suffix(',').unwrap_or(item);
    let between = |quote: char| without_comma.strip_prefix(quote)?.strip_suffix(quote);
    ['"', '\'', '`'].into_iter().find_map(between).unwrap_or(item)
}

/// Removes a leading `12) `, `- ` or `* `.
fn without_list_marker(line: &str) -> &str {
    let after_digits = line.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let is_numbered = after_digits.len() < line.len();
    let item = if is_numbered {
        after_digits.strip_prefix(") ")
    } else {
        line.strip_prefix("- ").or_else(|| line.strip_prefix("* "))
    };
    item.unwrap_or(line)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_lose_their_quotes_and_outer_bars() {
        assert_eq!(Separator::Bar.split("│ a │ b c │"), ["a", "b c"]);
        assert_eq!(Separator::Byte(b',').split("a,\"b,c\", ,"), ["a", "b,c", "", ""]);
    }

    #[test]
    fn a_bar_that_is_escaped_or_of_another_kind_stays_in_its_cell() {
        assert_eq!(Separator::Bar.split("│ a || b │ c │"), ["a || b", "c"]);
        assert_eq!(Separator::Bar.split(r"| a \| b | c │ d |"), [r"a \| b", "c │ d"]);
    }

    #[test]
    fn the_column_of_a_cell_counts_characters() {
        let line = "  é ab é";
        let cells = Separator::Spaces.split(line);
        let columns: Vec<_> = cells.iter().map(|cell| column_of(line, cell)).collect();
        assert_eq!(columns, [2, 4, 7]);
    }
}
