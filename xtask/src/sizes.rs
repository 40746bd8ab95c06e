//! Measures how much the front page and each embedded figure download.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;

use crate::linker::plan::{EXTRAS, FIGURE, REST};
use crate::site::Site;

/// Two sizes in bytes: raw, and compressed by Brotli.
#[derive(Clone, Copy, Default)]
struct Size(usize, usize);

impl std::iter::Sum for Size {
    fn sum<I: Iterator<Item = Size>>(sizes: I) -> Size {
        sizes.fold(Size::default(), |sum, size| Size(sum.0 + size.0, sum.1 + size.1))
    }
}

/// How many compressed bytes an embedded figure of each explainer may download.
const LIMITS: &str = include_str!("../../benches/figures.txt");

/// The file with the size of each explainer's figure, which the Share dialog shows to authors.
pub const FIGURES: &str = "figures.txt";

/// How the names begin of the files in the first load that a figure does without.
const PAGE_ONLY: [&str; 2] = ["front-", "page-"];

/// The sizes of a release build.
#[derive(Default)]
pub struct Report {
    /// A table of files and figures, to be printed.
    pub table: String,
    /// The content of the file `FIGURES`.
    pub figures: String,
    /// A sentence for each figure that is larger than `LIMITS` allows.
    pub too_large: Vec<String>,
    /// The compressed size of the first load, in bytes.
    pub first_load: usize,
}

pub fn measure(site: &Site) -> Report {
    let is_explainer = |part: &String| site.parts.contains_key(&format!("{part}{EXTRAS}"));
    // Compressing all files would take a minute longer.
    let for_figures = site.parts.iter().filter(|(part, _)| is_explainer(part) || *part == FIGURE);
    let measured: BTreeSet<&String> = for_figures.flat_map(|(_, names)| names).chain(&site.first_load).collect();
    let sizes = sizes(&site.files.iter().filter(|(name, _)| measured.contains(name)).collect::<Vec<_>>());
    let total =
        |names: &BTreeSet<String>| names.iter().filter_map(|name| sizes.get(name.as_str()).copied()).sum::<Size>();
    let width = sizes.keys().map(|name| name.len()).max().unwrap_or(0).max("first load".len());
    let mut table = format!("{:width$}  {:>10}  {:>10}\n", "file (* first load)", "raw", "brotli", width = width + 2);
    let mut line = |mark: char, name: &str, Size(raw, brotli): Size| {
        table += &format!("{mark} {name:width$}  {raw:>10}  {brotli:>10}\n");
    };
    for (name, size) in &sizes {
        line(if site.first_load.contains(*name) { '*' } else { ' ' }, name, *size);
    }
    line(' ', "first load", total(&site.first_load));
    let (mut too_large, mut figures) = (Vec::new(), String::new());
    let early = |names: &BTreeSet<String>| -> BTreeSet<String> {
        names
            .iter()
            .filter(|name| !name.contains(REST) && !PAGE_ONLY.iter().any(|start| name.starts_with(start)))
            .cloned()
            .collect()
    };
    let shared = early(&site.first_load);
    for (part, names) in site.parts.iter().filter(|(part, _)| is_explainer(part)) {
        let size = total(&shared.union(&early(names)).cloned().collect());
        // A figure with settings and actions of its own may need more functions.
        let whole = shared.iter().chain(site.parts.get(FIGURE).into_iter().flatten()).chain(names);
        let whole =
            total(&whole.chain(site.first_load.iter().filter(|name| !name.starts_with("front-"))).cloned().collect());
        figures += &format!("{} {} {} {}\n", part.replace('_', "-"), size.1, whole.1, total(&shared).1);
        line(' ', &format!("figure: {part}"), size);
        let limit = LIMITS.lines().find_map(|line| line.strip_prefix(part.as_str())?.trim().parse().ok()).unwrap_or(0);
        if size.1 > limit {
            too_large.push(format!("a figure of {part} has {} bytes, and benches/figures.txt allows {limit}", size.1));
        }
    }
    Report { table, figures, too_large, first_load: total(&site.first_load).1 }
}

/// Compresses all files in parallel, because one core would need minutes for the whole app.
fn sizes<'a>(files: &[(&'a String, &Vec<u8>)]) -> BTreeMap<&'a str, Size> {
    let (next, done) = (AtomicUsize::new(0), Mutex::new(BTreeMap::new()));
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                while let Some((name, bytes)) = files.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let size = Size(bytes.len(), brotli_size(bytes));
                    done.lock().unwrap_or_else(PoisonError::into_inner).insert(name.as_str(), size);
                }
            });
        }
    });
    done.into_inner().unwrap_or_else(PoisonError::into_inner)
}

fn brotli_size(bytes: &[u8]) -> usize {
    let mut counter = Counter(0);
    let mut compressor = brotli::CompressorWriter::new(&mut counter, 4096, 11, 22);
    // The result is ignored, because writing to a counter cannot fail.
    let _ = compressor.write_all(bytes).and_then(|()| compressor.flush());
    drop(compressor);
    counter.0
}

/// Counts the bytes that are written to it, and drops them.
struct Counter(usize);

impl Write for Counter {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0 += bytes.len();
        Ok(bytes.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}
