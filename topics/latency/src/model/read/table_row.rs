//! Rewrites a row of a Markdown table as an ordinary line, by its column headers. Under `| Step |
//! Calls | Latency (ms) |`, the row `| db | 3 | 20 |` becomes `db: 3 × 20 ms`.

use super::token::{Token, tokens};
use crate::model::percentiles::percentile;
use estimate::notepad::{cells, column_unit, is_count_column, says};

/// The row as a line, and the headers of the columns whose numbers that line leaves out.
pub fn as_line<'a>(header: &'a str, row: &str) -> (String, Vec<&'a str>) {
    let titles = cells(header);

    let has_measurement = titles.iter().any(|title| {
        says(title, "actual measured observed p50 median typical")
            || (says(title, "latency time") && !says(title, "budget target"))
    });
    let mut label = "";
    let mut count = String::new();
    let mut time = String::new();
    let mut limits = String::new();
    let mut percentiles = Vec::new();
    let mut unused = Vec::new();
    for (title, cell) in titles.iter().copied().zip(cells(row)) {
        // A bare number gets the unit in its column's header.
        let is_bare = cell.ends_with(char::is_numeric) && !cell.contains(char::is_alphabetic);
        let unit = if is_bare { column_unit(title).unwrap_or("") } else { "" };
        let amount = format!("{cell} {unit}");
        let is_time = tokens(&amount).is_ok_and(|all| all.iter().any(Token::is_time));
        let percentile_name = title.split([' ', '(', ')']).find(|word| percentile(word).is_some());

        // Beside a measured time, a budget is only a remark.
        let is_aside = says(title, "note notes comment comments cumulative running share")
            || (has_measurement && says(title, "budget target slo"));

        // The first cell without a time is the label. Later cells matter only if they have a
        // number.
        if label.is_empty() && !is_time {
            label = if is_bare { "" } else { cell };
        } else if !cell.contains(char::is_numeric) {
            continue;
        } else if says(title, "timeout retries attempts backoff") {
            limits.extend([", ", title.split('(').next().unwrap_or(title), " ", &amount]);
        } else if let Some(percentile_name) = percentile_name
            && !is_aside
        {
            percentiles.push((percentile_name, amount));
        } else if !is_time && is_count_column(title) {
            count = format!("{} × ", cell.trim_matches(['x', '×']));
        } else if time.is_empty()
            && !is_aside
            && (is_time || titles.iter().filter(|title| !title.is_empty()).count() == 2)
        {
            // A total already includes the count.
            if says(title, "total") {
                count.clear();
            }
            time = amount;
        } else {
            unused.push(title);
        }
    }

    // A single percentile, such as a “p50” column, is simply the time.
    match percentiles.as_slice() {
        [(_, only)] if time.is_empty() => time.clone_from(only),
        all => all
            .iter()
            .for_each(|(percentile_name, amount)| time.extend([" ", percentile_name, " ", amount])),
    }
    (format!("{label}: {count}{}{limits}", time.trim()).trim_matches([' ', ':']).into(), unused)
}
