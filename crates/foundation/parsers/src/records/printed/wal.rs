//! RocksDB's `ldb dump_wal`, which prints a batch on each line: `7,2,30,210,DELETE(0) : 0x6B31
//! PUT(0) : 0x6B34 : 0x76`.

use crate::records::row::Texts;

pub const NAMES: [&str; 2] = ["operation", "key"];

/// The operations of a batch, each with its key.
fn batch(line: &str) -> Vec<[&str; 2]> {
    let words: Vec<_> =
        line.splitn(5, ',').nth(4).unwrap_or_default().split_ascii_whitespace().collect();
    let operations = words
        .windows(3)
        .filter(|it| !it[0].starts_with("0x") && it[1] == ":" && it[2].starts_with("0x"));
    operations.map(|it| [it[0].split('(').next().unwrap_or_default(), it[2]]).collect()
}

pub fn is_dump(lines: &[&str]) -> bool {
    lines.iter().any(|line| batch(line).iter().any(|[name, _]| *name == "PUT"))
}

pub fn line(line: &str, take: &mut dyn FnMut(&Texts)) -> Result<(), String> {
    let batch = batch(line);
    let mut is_whole = !batch.is_empty() || !line.starts_with(|c: char| c.is_ascii_digit());
    for [name, key] in batch {
        match name {
            "PUT" | "PUT_ENTITY" | "MERGE" => take(&Texts::from_iter(["put", key])),
            "DELETE" | "SINGLE_DELETE" => take(&Texts::from_iter(["delete", key])),
            _ => is_whole = false,
        }
    }
    if is_whole {
        Ok(())
    } else {
        Err("only writes and deletes of single keys are read from this batch".into())
    }
}
