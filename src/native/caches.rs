//! Benchmarks of trace parsing and of eviction policies, with C implementations as a baseline.

use super::{Row, median, ms};
use cache::import::IMPORTS;
use cache::model::sample::{KEYS, REQUESTS, zipf};
use cache::model::{Key, Policy};
use moving_parts::benchmarks::models::{CAPACITY, misses};
use std::path::Path;
use std::process::Command;

pub fn run(rows: &mut Vec<Row>) {
    let (trace, keys) = zipf(REQUESTS, KEYS, 1.0, 7);
    run_in_c(rows, &trace, keys, [Policy::Lru, Policy::Sieve].map(|policy| misses(policy, &trace)));

    let text: String = trace
        .iter()
        .enumerate()
        .map(|(i, key)| format!("{i},user:{key},{},get\n", key % 999))
        .collect();
    let read = |_| ms(|| parsers::paste::read(&IMPORTS[0], text.as_bytes()).words());
    let value = median((0..3).map(read).collect());
    rows.push(Row { name: format!("a trace of {} MB read", text.len() >> 20), value, unit: "ms" });
}

/// Measures LRU and SIEVE in C, if a C compiler is installed. Each must have as many misses as in
/// Rust.
fn run_in_c(rows: &mut Vec<Row>, trace: &[Key], keys: u64, misses: [usize; 2]) {
    let folder = std::env::temp_dir().join(format!("moving-parts-bench-{}", std::process::id()));
    let output = compile_and_run(&folder, trace, keys);
    let _ = std::fs::remove_dir_all(&folder);
    let Some(text) = output else {
        return eprintln!("skipping LRU and SIEVE in C, which need a C compiler (cc)");
    };
    // The C program prints a line for each policy: its name, its misses and its nanoseconds.
    for (line, misses) in text.lines().zip(misses) {
        let words: Vec<&str> = line.split(' ').collect();
        let [name, missed, took] = *words else { continue };
        assert_eq!(
            missed.parse(),
            Ok(misses),
            "{name} in C has another number of misses than in Rust"
        );
        let value = f64::from(REQUESTS) / took.parse().unwrap_or(f64::NAN) * 1e9;
        rows.push(Row {
            name: format!("cache of {CAPACITY}, {name} in C"),
            value,
            unit: "requests/s",
        });
    }
}

fn compile_and_run(folder: &Path, trace: &[Key], keys: u64) -> Option<String> {
    std::fs::create_dir_all(folder).ok()?;
    let source = folder.join("reference.c");
    let program = folder.join("reference");
    let data = folder.join("trace");
    std::fs::write(&source, include_str!("../../benches/cache_reference.c")).ok()?;
    std::fs::write(&data, trace.iter().flat_map(|key| key.to_ne_bytes()).collect::<Vec<u8>>())
        .ok()?;
    let built = Command::new("cc").args(["-O3", "-o"]).arg(&program).arg(&source).status().ok()?;
    if !built.success() {
        return None;
    }
    let output = Command::new(&program)
        .arg(&data)
        .args([keys.to_string(), CAPACITY.to_string()])
        .output()
        .ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}
