//! Reads a row of a table by its column headers.

use super::token::{Token, tokens};
use crate::model::percentiles::percentile;
use estimate::notepad::{cells, column_unit, is_count_column, says};

/// The row in the words of a line, and the headers of the columns whose numbers that leaves out.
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
        let is_bare = cell.ends_with(char::is_numeric) && !cell.contains(char::is_alphabetic);
        let amount = format!("{cell} {}", column_unit(title).filter(|_| is_bare).unwrap_or(""));
        let is_time = tokens(&amount).is_ok_and(|all| all.iter().any(Token::is_time));
        let share = title.split([' ', '(', ')']).find(|word| percentile(word).is_some());
        let is_aside = says(title, "note notes comment comments cumulative running share")
            || (has_measurement && says(title, "budget target slo"));
        if label.is_empty() && !is_time {
            label = if is_bare { "" } else { cell };
        } else if !cell.contains(char::is_numeric) {
            continue;
        } else if says(title, "timeout retries attempts backoff") {
            limits.extend([", ", title.split('(').next().unwrap_or(title), " ", &amount]);
        } else if let Some(share) = share.filter(|_| !is_aside) {
            percentiles.push((share, amount));
        } else if !is_time && is_count_column(title) {
            count = format!("{} × ", cell.trim_matches(['x', '×']));
        } else if time.is_empty()
            && !is_aside
            && (is_time || titles.iter().filter(|it| !it.is_empty()).count() == 2)
        {
            if says(title, "total") {
                count.clear();
            }
            time = amount;
        } else {
            unused.push(title);
        }
    }
    match percentiles.as_slice() {
        [(_, only)] if time.is_empty() => time.clone_from(only),
        all => all.iter().for_each(|(share, amount)| time.extend([" ", share, " ", amount])),
    }
    (format!("{label}: {count}{}{limits}", time.trim()).trim_matches([' ', ':']).into(), unused)
}
