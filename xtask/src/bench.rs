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

/// One line of a benchmark's output.
struct Measurement {
    name: String,
    value: f64,
    unit: String,
}

pub fn run() -> Result<()> {
    eprintln!("Measuring native code");
    let native_output =
        output_of(&["run", "--quiet", "--profile", "native", "--bin", "native", "--", "bench"])?;

    eprintln!("Building the page, then measuring it");
    let (_, sizes) = site::build(&Options::new(Profile::Release), Path::new("dist"))?;
    let mut arguments = testing::BROWSER_TESTS.to_vec();
    arguments.extend(["--install-missing", "--dist", "dist", "bench"]);
    let browser_output = output_of(&arguments)?;
    let (browser_description, browser_json) =
        browser_output.split_once('\n').context("the browser benchmark printed no results")?;

    let in_browser = parse_measurements(browser_json)
        .context("the browser benchmark did not print a JSON list")?;
    let in_native = parse_measurements(&native_output)
        .context("the native benchmark did not print a JSON list")?;

    let mut rows = vec![Row {
        name: "first load, brotli".into(),
        native: None,
        browser: Some(sizes.first_load.brotli as f64),
        unit: "B".into(),
    }];
    for Measurement { name, value, unit } in in_browser {
        rows.push(Row { name, native: None, browser: Some(value), unit });
    }
    for Measurement { name, value, unit } in in_native {
        match rows.iter_mut().find(|row| row.name == name && row.unit == unit) {
            Some(row) => row.native = Some(value),
            None => rows.push(Row { name, native: Some(value), browser: None, unit }),
        }
    }
    print(&rows, browser_description);
    Ok(())
}

/// Runs `cargo` with these arguments, and returns its standard output.
pub fn output_of(arguments: &[&str]) -> Result<String> {
    let mut command = Command::new("cargo");
    // Benchmarks print JSON rows: [{"name", "value", "unit"}].
    command.args(arguments).env("BENCH_FORMAT", "json").stderr(Stdio::inherit());
    let output = command.output().context("could not run cargo")?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    ensure!(output.status.success(), "`cargo {}` failed\n{text}", arguments.join(" "));
    Ok(text)
}

fn parse_measurements(json: &str) -> Option<Vec<Measurement>> {
    let Value::Array(rows) = serde_json::from_str(json.trim()).ok()? else { return None };
    let parse_row = |row: &Value| {
        let text = |key: &str| row[key].as_str().unwrap_or_default().to_string();
        Some(Measurement { name: text("name"), value: row["value"].as_f64()?, unit: text("unit") })
    };
    rows.iter().map(parse_row).collect()
}

fn format_value(value: f64) -> String {
    if value.abs() >= 1000.0 {
        with_thousands_separators(value)
    } else if value.abs() >= 10.0 {
        format!("{value:.1}")
    } else {
        format!("{value:.2}")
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
    // Slower code has a lower rate, but a higher duration.
    let is_rate = row.unit.ends_with("/s");
    let (numerator, denominator) = if is_rate { (native, browser) } else { (browser, native) };
    // If one of the two values is too small for the clock's resolution, the ratio means nothing.
    (denominator > 0.01).then_some(numerator / denominator)
}

/// Describes this machine and its compiler in one line.
fn machine() -> String {
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let cpu_info = fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let processor =
        cpu_info.lines().find_map(|line| line.strip_prefix("model name")?.split(':').nth(1));
    let processor = processor.unwrap_or("unknown processor").trim();

    let rustc = match Command::new("rustc").arg("--version").output() {
        Ok(output) => String::from_utf8_lossy(&output.stdout).trim().to_string(),
        Err(_) => String::new(),
    };
    let os = std::env::consts::OS;
    let arch = std::env::consts::ARCH;
    format!("{processor}, {cores} cores, {os} {arch}, {rustc}")
}

fn print(rows: &[Row], browser_description: &str) {
    println!("{}\n{browser_description}\n", machine());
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
