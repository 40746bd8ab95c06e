//! Splits a line of a table into cells. They are slices of the line, so each knows where it stood.

const BARS: [char; 4] = ['|', '│', '┃', '┆'];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Separator {
    /// A tab, a comma or a semicolon, outside of quotation marks.
    Byte(u8),
    /// A vertical bar, which may also frame the row.
    Bar,
    /// Two or more spaces.
    Gap,
    /// Spaces, except within quotation marks and dates.
    Words,
    Spaces,
    /// The table has one column.
    None,
}

impl Separator {
    /// Those that can make a table without a header. The comma is the last, because numbers may
    /// contain it, too.
    pub const SIGNS: [Separator; 4] =
        [Separator::Byte(b'\t'), Separator::Byte(b';'), Separator::Bar, Separator::Byte(b',')];

    /// The first sign that parts a header into several known names, or else spaces.
    pub fn of_header(line: &str, is_name: impl Fn(&str) -> bool) -> Separator {
        let has_names = |sign: &Separator| {
            sign.split(line).into_iter().filter(|cell| is_name(cell)).count() > 1
        };
        Separator::SIGNS.into_iter().find(has_names).unwrap_or(Separator::Spaces)
    }

    /// Those of `SIGNS` that a line has. Looking for them is much faster than splitting by each.
    pub fn signs_in(line: &str) -> impl Iterator<Item = Separator> {
        Separator::SIGNS.into_iter().filter(|separator| match separator {
            Separator::Byte(sign) => line.as_bytes().contains(sign),
            _ => line.contains(BARS),
        })
    }

    /// The cells, without the spaces and quotation marks around them.
    pub fn split(self, line: &str) -> Vec<&str> {
        let mut cells = Vec::new();
        self.for_each_cell(line, &mut |cell| cells.push(cell));
        cells
    }

    pub fn for_each_cell<'a>(self, line: &'a str, take: &mut dyn FnMut(&'a str)) {
        let add = |cell: &'a str| take(cell.trim().trim_matches(['"', '`']));
        match self {
            Separator::Byte(sign) => {
                let mut is_quoted = false;
                let is_border = |letter: char| {
                    is_quoted ^= letter == '"';
                    letter == char::from(sign) && !is_quoted
                };
                line.split(is_border).for_each(add);
            }
            Separator::Bar => {
                let framed =
                    line.trim().strip_prefix(BARS).and_then(|line| line.strip_suffix(BARS));
                framed.unwrap_or(line).split(BARS).for_each(add);
            }
            Separator::Gap => line.split("  ").filter(|cell| !cell.trim().is_empty()).for_each(add),
            Separator::Words => crate::records::log::words(line).for_each(add),
            Separator::Spaces => line.split_ascii_whitespace().for_each(add),
            Separator::None => std::iter::once(line).for_each(add),
        }
    }
}

/// How many letters stand before a cell of a line. Tools that align columns count letters, not
/// bytes.
pub fn column_of(line: &str, cell: &str) -> usize {
    explainer::own_data::offset_in(line, cell).map_or(0, |offset| line[..offset].chars().count())
}

/// What stands between the quotation marks that a text begins with, still escaped, and the text
/// after them.
pub fn quoted(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_ascii_start().strip_prefix('"')?;
    let mut is_escaped = false;
    let end = text.bytes().position(|byte| {
        let is_end = byte == b'"' && !is_escaped;
        is_escaped = byte == b'\\' && !is_escaped;
        is_end
    })?;
    Some((&text[..end], &text[end + 1..]))
}

/// The key in a line of a list, without the quotation marks, numbers and bullets around it.
pub fn bare_key(line: &str) -> &str {
    let line = line.trim_ascii();
    let digits = line.bytes().take_while(|byte| byte.is_ascii_digit()).count();
    let numbered =
        line.get(digits..).filter(|_| digits > 0).and_then(|rest| rest.strip_prefix(") "));
    let listed = numbered.or_else(|| line.strip_prefix("- ")).or_else(|| line.strip_prefix("* "));
    let key = listed.unwrap_or(line).trim_ascii();
    let end = key.strip_suffix(",").unwrap_or(key);
    let quoted = |sign: &str| end.strip_prefix(sign).and_then(|rest| rest.strip_suffix(sign));
    quoted("\"").or_else(|| quoted("'")).or_else(|| quoted("`")).unwrap_or(key)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_lose_quotes_and_outer_bars_and_know_their_columns() {
        assert_eq!(Separator::Bar.split("│ a │ b c │"), ["a", "b c"]);
        assert_eq!(Separator::Byte(b',').split("a,\"b,c\", ,"), ["a", "b,c", "", ""]);
        let line = "  é ab é";
        assert_eq!(
            Separator::Spaces
                .split(line)
                .iter()
                .map(|cell| column_of(line, cell))
                .collect::<Vec<_>>(),
            [2, 4, 7]
        );
    }
}
