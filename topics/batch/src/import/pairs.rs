//! Keys and counts as the shells of Python and Scala print them, for example after `countByKey()`.

/// The syntax of a collection of pairs, such as `{'tea': 36, 'jam': 4}`, `Map(tea -> 36)`,
/// `Array((tea,36), (jam,4))`, or `(tea,36)` on each line.
#[derive(Clone, Copy)]
pub struct Pairs {
    /// The text before the first pair. It is empty once it has been passed.
    opening: &'static str,
    /// The text between a key and its count.
    separator: &'static str,
    /// The texts before and after each pair.
    brackets: [&'static str; 2],
}

const DICTIONARY: Pairs = Pairs { opening: "{", separator: ":", brackets: ["", ""] };
const SCALA_MAP: Pairs = Pairs { opening: "Map(", separator: "->", ..DICTIONARY };
const TUPLES: Pairs = Pairs { opening: "", separator: ",", brackets: ["(", ")"] };
const SCALA_ARRAY: Pairs = Pairs { opening: "Array(", ..TUPLES };

impl Pairs {
    pub fn recognise(lines: &[&str]) -> Option<Pairs> {
        [DICTIONARY, SCALA_MAP, SCALA_ARRAY, TUPLES].into_iter().find(|syntax| syntax.fits(lines))
    }

    /// Whether the text is one collection that begins with pairs. A record with more fields has
    /// more separators.
    fn fits(mut self, lines: &[&str]) -> bool {
        const EXAMINED_LINES: usize = 4;
        const EXAMINED_PAIRS: usize = 2;
        let is_one_collection = match self.opening {
            "" => lines.iter().all(|line| line.trim_start().starts_with('(')),
            opening => lines.iter().flat_map(|line| line.matches(opening)).count() == 1,
        };
        let separator = self.separator;

        // For each pair, whether its key is free of further separators.
        let mut plain = Vec::new();
        for line in lines.iter().take(EXAMINED_LINES) {
            // Faulty lines are reported when the whole input is read.
            let _ = self.line(line, &mut |key, _| {
                plain.push(!key.replace("://", "").contains(separator));
                Ok(())
            });
        }
        is_one_collection && plain.starts_with(&[true; EXAMINED_PAIRS])
    }

    /// Calls `add` with each key and its count. A comma ends a pair only after a count, because
    /// keys may have commas. Returns the end of the line if it is not a pair.
    pub fn line<'a>(
        &mut self,
        line: &'a str,
        add: &mut dyn FnMut(&str, &str) -> Result<(), String>,
    ) -> Result<Option<&'a str>, String> {
        let Some((_, body)) = line.split_once(self.opening) else { return Ok(None) };
        self.opening = "";
        let body = body.trim().trim_end_matches([')', '}', ',']);
        if body.is_empty() {
            return Ok(None);
        }

        let mut start = 0;
        for end in body.match_indices(',').map(|(comma, _)| comma).chain([body.len()]) {
            let closing = if end == body.len() { "" } else { self.brackets[1] };
            if let Some((key, count)) =
                body[start..end].strip_suffix(closing).and_then(|text| self.pair(text))
            {
                add(key, count)?;
                start = end + 1;
            }
        }
        Ok(body.get(start..))
    }

    /// Splits one pair, without its closing bracket, into the key and the count.
    fn pair<'a>(&self, text: &'a str) -> Option<(&'a str, &'a str)> {
        let text = text.strip_prefix(' ').unwrap_or(text).strip_prefix(self.brackets[0])?;
        let (front, count) =
            text.split_at(text.trim_end_matches(|c: char| c.is_ascii_digit()).len());
        let key = front.trim_end().strip_suffix(self.separator)?;
        if count.is_empty() {
            return None;
        }
        Some((strip_quotes(key.trim()), count))
    }
}

/// Strips the quotes from `'tea'`, `u'tea'` or `"tea"`. Python's `None` becomes the empty key.
fn strip_quotes(key: &str) -> &str {
    let within =
        |quote| key.strip_prefix('u').unwrap_or(key).strip_prefix(quote)?.strip_suffix(quote);
    within('\'').or(within('"')).unwrap_or(if key == "None" { "" } else { key })
}
