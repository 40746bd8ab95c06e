//! Reads a write-ahead log of RocksDB as `ldb dump_wal` prints it, as rows with the columns
//! `NAMES`. Each line is a batch: four numbers, and then its operations with their keys and values.
//!
//! ```text
//! 7,2,30,210,DELETE(0) : 0x6B31 PUT(0) : 0x6B34 : 0x76
//! ```

use crate::records::row::Texts;

pub const NAMES: [&str; 2] = ["operation", "key"];

/// The operations of a batch, each as its name and its key.
fn operations_in(line: &str) -> Vec<(&str, &str)> {
    let after_numbers = line.splitn(5, ',').nth(4).unwrap_or_default();
    let words: Vec<&str> = after_numbers.split_ascii_whitespace().collect();

    let mut operations = Vec::new();
    for window in words.windows(3) {
        // If the word before the colon is hexadecimal, it is a key, and a value follows.
        if let [operation, ":", key] = *window
            && !operation.starts_with("0x")
            && key.starts_with("0x")
        {
            let name = operation.split('(').next().unwrap_or_default();
            operations.push((name, key));
        }
    }
    operations
}

pub fn is_dump(lines: &[&str]) -> bool {
    lines.iter().any(|line| operations_in(line).iter().any(|(name, _)| *name == "PUT"))
}

/// Calls `on_row` for each write and delete in a line.
pub fn line(line: &str, on_row: &mut dyn FnMut(&Texts)) -> Result<(), String> {
    let operations = operations_in(line);
    let is_batch = line.starts_with(|first: char| first.is_ascii_digit());
    let mut has_unread_operation = is_batch && operations.is_empty();
    for (name, key) in operations {
        match name {
            "PUT" | "PUT_ENTITY" | "MERGE" => on_row(&Texts::of(&["put", key])),
            "DELETE" | "SINGLE_DELETE" => on_row(&Texts::of(&["delete", key])),
            _ => has_unread_operation = true,
        }
    }

    if has_unread_operation {
        return Err("only writes and deletes of single keys are read from this batch".into());
    }
    Ok(())
}
