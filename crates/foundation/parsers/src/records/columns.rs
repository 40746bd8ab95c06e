//! Makes rows of a JSON object that has an array for each column:
//! `{"id": [1, 2], "user": ["a", "b"]}` becomes `{"id": 1, "user": "a"}` and
//! `{"id": 2, "user": "b"}`.

use super::json::Members;

struct Column<'a> {
    name: &'a str,
    /// The index of its first value among the members of the object.
    start: usize,
    len: usize,
}

/// Calls `on_row` for each row. In `object`, the elements of an array are consecutive members with
/// the same path.
pub fn transpose(object: &Members, on_row: &mut dyn FnMut(&Members)) {
    let mut columns: Vec<Column> = Vec::new();
    for (index, path) in object.paths.iter().enumerate() {
        match columns.last_mut() {
            Some(column) if column.name == path => column.len += 1,
            _ => columns.push(Column { name: path, start: index, len: 1 }),
        }
    }

    // Only the longest arrays are columns. Shorter ones are metadata of the reply.
    let row_count = columns.iter().map(|column| column.len).max().unwrap_or(0);
    columns.retain(|column| column.len == row_count);

    for row in 0..row_count {
        let paths = columns.iter().map(|column| column.name).collect();
        let values =
            columns.iter().filter_map(|column| object.values.get(column.start + row)).collect();
        on_row(&Members { paths, values });
    }
}
