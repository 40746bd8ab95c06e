//! The lines that tools print around their rows.

pub const BARS: [char; 5] = ['|', '│', '┃', '┆', '║'];
const ROWS: [&str; 14] = [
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

pub fn is_box(c: char) -> bool {
    ('\u{2500}'..='\u{257f}').contains(&c)
}

pub fn is_rule(line: &str) -> bool {
    line.chars().all(|c| "+-|=: \t".contains(c) || is_box(c)) && (line.len() > 2 || line == "--")
}

/// The number in `(3 rows)`, `3 rows in set` or `[3 rows x 2 columns]`, but not in
/// `3 rows of seats`.
pub fn row_count(line: &str) -> Option<usize> {
    const SEQUELS: [&str; 8] =
        ["in", "x", "×", "selected", "affected", "returned", "retrieved", "fetched"];
    let mut words = line.trim_matches(['(', '[', '│', ' ']).split_ascii_whitespace();
    let count = words.next()?.parse().ok()?;
    let noun = words.next()?.trim_end_matches([')', '.']);
    let is_sequel = |word: &str| {
        !word.starts_with(char::is_alphabetic)
            || SEQUELS.contains(&word.trim_end_matches([')', '.']))
    };
    (ROWS.contains(&noun) && words.next().is_none_or(is_sequel)).then_some(count)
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
    let first = line.trim_start_matches("MariaDB ").split(' ').next().unwrap_or_default();
    let is_prompt = first.ends_with("=#")
        || first.ends_with("-#")
        || (first.ends_with('>') && !first.contains('<'));
    is_prompt
        || is_partial(line)
        || line.ends_with(" rows were selected.")
        || REMARKS.iter().any(|start| line.starts_with(start))
}

/// Whether a line says that only the first rows are shown, as Spark, ClickHouse and R do.
pub fn is_partial(line: &str) -> bool {
    ["only showing top ", "Showed first "]
        .iter()
        .any(|start| line.trim_ascii_start().starts_with(start))
        || (line.starts_with("# ") && line.contains(" more row"))
}

/// Whether a line stands for rows that are not shown.
pub fn is_ellipsis(line: &str) -> bool {
    line.chars().all(|c| " .·…⋮".contains(c) || BARS.contains(&c))
        && (line.contains("..") || line.contains(['·', '…', '⋮']))
}
