//! Makes rows of a JSON object that has an array for each column:
//! `{"id": [1, 2], "user": ["a", "b"]}`.

use super::json::Members;

/// Calls `take` for each row. The longest arrays are the columns; shorter ones say something about
/// the reply.
pub fn transpose(cells: &Members, take: &mut dyn FnMut(&Members)) {
    let mut columns: Vec<(&str, std::ops::Range<usize>)> = Vec::new();
    for (at, path) in cells.paths.iter().enumerate() {
        match columns.last_mut() {
            Some((name, range)) if *name == path => range.end += 1,
            _ => columns.push((path, at..at + 1)),
        }
    }
    let height = columns.iter().map(|(_, range)| range.len()).max().unwrap_or(0);
    columns.retain(|(_, range)| range.len() == height);
    for row in 0..height {
        take(&Members {
            paths: columns.iter().map(|(name, _)| *name).collect(),
            values: columns
                .iter()
                .filter_map(|(_, range)| cells.values.get(range.start + row))
                .collect(),
        });
    }
}
