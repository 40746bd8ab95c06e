//! `cargo xtask bench`: the project's key figures in one table, measured in native code and in
//! Chromium.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::site::{self, Options, Profile};
use crate::testing;

/// A measured value: in native code, in the page, or in both.
struct Row {
    name: String,
    native: Option<f64>,
    browser: Option<f64>,
    unit: String,
}

pub fn run() -> Result<()> {
    eprintln!("Measuring native code");
    let native = ["run", "--quiet", "--profile", "native", "--bin", "native", "--", "bench"];
    let native = output_of(&native)?;
    eprintln!("Building the page, then measuring it");
    let (_, sizes) = site::build(&Options::new(Profile::Release), Path::new("dist"))?;
    let bytes = sizes.first_load.brotli;
    let browser = ["--install-missing", "--dist", "dist", "bench"];
    let browser = output_of(&[&testing::BROWSER_TESTS[..], &browser].concat())?;
    let (about, browser) =
        browser.split_once('\n').context("the browser benchmark printed no results")?;

    let first = Row {
        name: "first load, brotli".into(),
        native: None,
        browser: Some(bytes as f64),
        unit: "B".into(),
    };
    let mut rows = vec![first];
    for (name, value, unit) in
        parse_rows(browser).context("the browser benchmark did not print a JSON list")?
    {
        rows.push(Row { name, native: None, browser: Some(value), unit });
    }
    for (name, value, unit) in
        parse_rows(&native).context("the native benchmark did not print a JSON list")?
    {
        match rows.iter_mut().find(|row| row.name == name && row.unit == unit) {
            Some(row) => row.native = Some(value),
            None => rows.push(Row { name, native: Some(value), browser: None, unit }),
        }
    }
    print(&rows, about);
    Ok(())
}

pub fn output_of(arguments: &[&str]) -> Result<String> {
    let mut command = Command::new("cargo");
    // Benchmarks print JSON rows: [{"name", "value", "unit"}].
    command.args(arguments).env("BENCH_FORMAT", "json").stderr(Stdio::inherit());
    let output = command.output().context("could not run cargo")?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    ensure!(output.status.success(), "`cargo {}` failed\n{text}", arguments.join(" "));
    Ok(text)
}

fn parse_rows(json: &str) -> Option<Vec<(String, f64, String)>> {
    let Value::Array(rows) = serde_json::from_str(json.trim()).ok()? else { return None };
    let row = |row: &Value| {
        let text = |key: &str| row[key].as_str().unwrap_or_default().to_string();
        Some((text("name"), row["value"].as_f64()?, text("unit")))
    };
    rows.iter().map(row).collect()
}

fn format_value(value: f64) -> String {
    match value.abs() {
        large if large >= 1000.0 => with_thousands_separators(value),
        large if large >= 10.0 => format!("{value:.1}"),
        _ => format!("{value:.2}"),
    }
}

/// A rounded number with separated thousands, such as 12,345,678.
fn with_thousands_separators(value: f64) -> String {
    let digits = format!("{:.0}", value.abs());
    let mut text = String::from(if value < 0.0 { "-" } else { "" });
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// How many times slower the page is than native code.
fn slowdown(row: &Row) -> Option<f64> {
    let (native, browser) = row.native.zip(row.browser)?;
    let (less, more) = if row.unit.ends_with("/s") { (browser, native) } else { (native, browser) };
    // If one of the two values is too small for the clock's resolution, the ratio means nothing.
    (less > 0.01).then_some(more / less)
}

fn machine() -> String {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let known = fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let model = known.lines().find_map(|line| line.strip_prefix("model name")?.split(':').nth(1));
    let rustc = Command::new("rustc").arg("--version").output();
    let rustc = rustc
        .map(|output| String::from_utf8_lossy(&output.stdout).trim().to_string())
        .unwrap_or_default();
    let os = std::env::consts::OS;
    let arch = std::env::consts::ARCH;
    format!("{}, {cores} cores, {os} {arch}, {rustc}", model.unwrap_or("unknown processor").trim())
}

fn print(rows: &[Row], about: &str) {
    println!("{}\n{about}\n", machine());
    let width = rows.iter().map(|row| row.name.chars().count()).max().unwrap_or(0);
    println!("{:width$} {:>14} {:>14} {:>7}  unit", "", "native", "in the page", "times");
    let text = |value: Option<f64>| value.map_or(String::new(), format_value);
    for row in rows {
        let slowdown = slowdown(row).map_or(String::new(), |times| format!("{times:.1}"));
        let native = text(row.native);
        let browser = text(row.browser);
        println!("{:width$} {native:>14} {browser:>14} {slowdown:>7}  {}", row.name, row.unit);
    }
}
