//! Recognises the lines that database clients and data frames print around their rows: *rules* such
//! as `----+----`, *footers* such as `(3 rows)`, and *remarks* such as prompts or `Time: 0.4 ms`.

use crate::cells::BARS;

/// The word for rows in footers, in several languages, and without a closing bracket.
const ROW_NOUNS: [&str; 14] = [
    "row",
    "rows",
    "row(s",
    "record(s",
    "Zeile",
    "Zeilen",
    "ligne",
    "lignes",
    "fila",
    "filas",
    "linhas",
    "righe",
    "строк",
    "строки",
];
/// How the remarks of clients begin.
const REMARKS: [&str; 18] = [
    "Time: ",
    "Time taken: ",
    "Zeit: ",
    "Run Time",
    "Elapsed: ",
    "Completion time: ",
    "Peak memory usage: ",
    "Query id: ",
    "Query took ",
    "Query OK, ",
    "Splits: ",
    "Empty set",
    "---MORE---",
    "--More--",
    "(END)",
    "# ℹ Use ",
    "Warnings :",
    "Aggregation query used ",
];

/// Whether a character is in Unicode's block for box drawings, such as `─` or `┼`.
pub fn is_box_drawing(letter: char) -> bool {
    ('\u{2500}'..='\u{257f}').contains(&letter)
}

/// Whether a line is a horizontal line of a table. A single `-` is a missing value.
pub fn is_rule(line: &str) -> bool {
    let has_only_lines =
        line.chars().all(|letter| "+-|=: \t".contains(letter) || is_box_drawing(letter));
    has_only_lines && (line.len() > 2 || line == "--")
}

/// The number in `(3 rows)`, `3 rows in set` or `[3 rows x 2 columns]`, but not in
/// `3 rows of seats`.
pub fn row_count(line: &str) -> Option<usize> {
    const WORDS_AFTER_NOUN: [&str; 8] =
        ["in", "x", "×", "selected", "affected", "returned", "retrieved", "fetched"];
    let mut words = line.trim_matches(['(', '[', '│', ' ']).split_ascii_whitespace();
    let count = words.next()?.parse().ok()?;
    let noun = words.next()?.trim_end_matches([')', '.']);

    let is_prose = words.next().is_some_and(|next| {
        next.starts_with(char::is_alphabetic)
            && !WORDS_AFTER_NOUN.contains(&next.trim_end_matches([')', '.']))
    });
    (ROW_NOUNS.contains(&noun) && !is_prose).then_some(count)
}

/// Whether a line ends a result: a count of rows, or the type of a series of pandas.
pub fn is_footer(line: &str) -> bool {
    let is_series =
        ["Name: ", "Length: ", "Freq: ", "dtype: "].iter().any(|start| line.starts_with(start));
    row_count(line).is_some() || (is_series && line.contains("dtype: "))
}

/// Whether a line is a rule or a footer, which is no data even in a plain list.
pub fn is_margin(line: &str) -> bool {
    is_rule(line) || is_footer(line)
}

/// Whether a line is a client's remark or its prompt, such as `shop=#` or `MariaDB [shop]>`.
pub fn is_remark(line: &str) -> bool {
    let first_word = line.trim_start_matches("MariaDB ").split(' ').next().unwrap_or_default();
    let is_psql_prompt = first_word.ends_with("=#") || first_word.ends_with("-#");
    // A word such as `<chr>` is no prompt.
    let is_other_prompt = first_word.ends_with('>') && !first_word.contains('<');
    is_psql_prompt
        || is_other_prompt
        || is_partial(line)
        || line.ends_with(" rows were selected.")
        || REMARKS.iter().any(|start| line.starts_with(start))
}

/// Whether a line says that only the first rows are shown, as Spark, ClickHouse and R do.
pub fn is_partial(line: &str) -> bool {
    let text = line.trim_ascii_start();
    let is_of_spark = text.starts_with("only showing top ");
    let is_of_clickhouse = text.starts_with("Showed first ");
    let is_of_r = line.starts_with("# ") && line.contains(" more row");
    is_of_spark || is_of_clickhouse || is_of_r
}

/// Whether a line of dots replaces rows that are not shown.
pub fn is_ellipsis(line: &str) -> bool {
    let has_dots = line.contains("..") || line.contains(['·', '…', '⋮']);
    has_dots && line.chars().all(|letter| " .·…⋮".contains(letter) || BARS.contains(&letter))
}
