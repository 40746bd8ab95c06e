//! Measures how much the front page and each embedded figure download.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::{fmt, thread};

use anyhow::{Context, Result, ensure};

use crate::hashing::without_hash;
use crate::linker::plan::{EXTRAS, FIGURE, FRONT};
use crate::packer::Packer;
use crate::site::Site;

/// How many compressed bytes a figure of each explainer may download.
const LIMITS: &str = "benches/figures.txt";

/// The file with the sizes of each explainer's figure, which the Share dialog shows to authors.
pub const FIGURES: &str = "figures.txt";

/// The module with a lesson's words and question.
const LESSON: &str = "lesson";
/// The module with the editor that a calculator's figure shows.
const CALCULATOR: &str = "calculator";

/// The six topics of the front page's first screen. A post with all of them has its size reported.
pub const HEADLINES: [&str; 6] = ["hash-ring", "quorum", "kafka", "cache", "latency", "capacity"];

/// Prefixes of the files that the front page loads at once, but an embedded figure does not.
const FRONT_PAGE_ONLY: [&str; 6] =
    ["index.html", "site-", "first-screen-", "front-", "icon-", "app.webmanifest"];

/// Bytes as a host sends them.
#[derive(Clone, Copy, Default)]
pub struct Size {
    pub brotli: usize,
    gzip: usize,
}

impl fmt::Display for Size {
    fn fmt(&self, to: &mut fmt::Formatter) -> fmt::Result {
        to.pad(&format!("{} ({})", self.brotli.div_ceil(1000), self.gzip.div_ceil(1000)))
    }
}

/// The sizes of a release build.
#[derive(Default)]
pub struct Report {
    pub first_load: Size,
    /// What all figures have in common. A post with several figures downloads it once.
    shared: Size,
    /// What the editor adds to the figure of a calculator.
    editor: Size,
    /// A post with a plain figure of each topic in `HEADLINES`.
    post: Size,
    figures: Vec<Figure>,
    /// See `Program::float_printers`.
    pub float_printers: Vec<String>,
}

/// What a post downloads for one figure until it is ready, with any settings and actions.
struct Figure {
    slug: String,
    plain: Size,
    with_lesson: Size,
}

/// The files that a `Figure` measures.
struct FigureFiles<'a> {
    slug: String,
    plain: BTreeSet<&'a str>,
    with_lesson: BTreeSet<&'a str>,
}

/// Collects the set of files for each kind of page (`|` is their union), and adds up their sizes.
pub fn measure(site: &Site, gzip: &BTreeMap<String, usize>, packer: &Packer) -> Result<Report> {
    let files_of = |module: &str| -> BTreeSet<&str> {
        site.modules.get(module).into_iter().flatten().map(String::as_str).collect()
    };
    let first_load = &site.first_load.iter().map(String::as_str).collect() | &files_of(FRONT);
    let mut shared = &first_load | &files_of(FIGURE);
    shared.retain(|name| !FRONT_PAGE_ONLY.iter().any(|start| name.starts_with(start)));
    shared.extend(["embed.js", "app.html"]);

    let mut figures = Vec::new();
    for module in site.modules.keys().filter_map(|module| module.strip_suffix(EXTRAS)) {
        let slug = module.replace('_', "-");
        let is_poster = |name: &&str| **name == format!("posters/{slug}-light.svg");
        let posters = site.files.keys().map(String::as_str).filter(is_poster).collect();
        let plain = &(&shared | &posters) | &files_of(module);
        let mut with_lesson =
            &(&plain | &files_of(LESSON)) | &files_of(&format!("{module}{EXTRAS}"));
        let lessons = format!("lessons/{slug}.txt");
        with_lesson.extend(
            site.files.keys().map(String::as_str).filter(|name| without_hash(name) == lessons),
        );
        figures.push(FigureFiles { slug, plain, with_lesson });
    }

    let editor = &files_of(CALCULATOR) - &shared;
    // Compressing all files would take a minute longer.
    let measured = figures
        .iter()
        .flat_map(|figure| &figure.with_lesson)
        .chain(&first_load)
        .chain(&editor)
        .copied()
        .collect();
    let sizes = brotli_sizes(site, &measured, packer)?;
    let total = |names: &BTreeSet<&str>| Size {
        brotli: names.iter().filter_map(|name| sizes.get(name)).sum(),
        gzip: names.iter().filter_map(|name| gzip.get(*name)).sum(),
    };
    let in_post = figures.iter().filter(|figure| HEADLINES.contains(&figure.slug.as_str()));
    let post = total(&in_post.flat_map(|figure| &figure.plain).copied().collect());
    let figure = |FigureFiles { slug, plain, with_lesson }| Figure {
        slug,
        plain: total(&plain),
        with_lesson: total(&with_lesson),
    };
    Ok(Report {
        first_load: total(&first_load),
        shared: total(&shared),
        editor: total(&editor),
        figures: figures.into_iter().map(figure).collect(),
        post,
        float_printers: Vec::new(),
    })
}

impl Report {
    /// The sizes for people to read.
    pub fn table(&self) -> String {
        let mut table = format!("{:20} {:>10} {:>14}\n", "KB in a post", "figure", "with a lesson");
        for Figure { slug, plain, with_lesson } in &self.figures {
            table += &format!("{slug:20} {plain:>10} {with_lesson:>14}\n");
        }
        table += &format!("\nAll figures of a post share {} KB of that. ", self.shared);
        table += &format!("The editor of a calculator adds {} KB.\n", self.editor);
        table += &format!("A post with the six headline figures loads {} KB.\n", self.post);
        table += &format!(
            "The front page loads {} KB, and then its pictures and explainers.\n",
            self.first_load
        );
        table + "Sizes are after Brotli at quality 11, and in brackets after gzip."
    }

    /// The content of the file `FIGURES`: on each line, a slug, four sizes after Brotli, and the
    /// same after gzip.
    pub fn for_share_dialog(&self) -> String {
        let mut text = String::new();
        for figure in &self.figures {
            let sizes = [figure.plain, figure.with_lesson, self.shared, self.editor];
            let brotli = sizes.map(|size| size.brotli.to_string()).join(" ");
            let gzip = sizes.map(|size| size.gzip.to_string()).join(" ");
            text += &format!("{} {brotli} {gzip}\n", figure.slug);
        }
        text
    }

    /// Fails with a sentence for each figure that is larger than `LIMITS` allows.
    pub fn ensure_within_limits(&self) -> Result<()> {
        let too_large = self.larger_than(&std::fs::read_to_string(LIMITS).context(LIMITS)?);
        ensure!(too_large.is_empty(), "{}", too_large.join("; "));
        ensure!(
            self.float_printers.is_empty(),
            "printing floats adds 8 KB to a figure; replace `clamp` with variable bounds by `max` \
             and `min` in {}",
            self.float_printers.join(", ")
        );
        Ok(())
    }

    fn larger_than(&self, limits: &str) -> Vec<String> {
        let limit_of = |name: &str| {
            limits.lines().find_map(|line| {
                line.strip_prefix(name)?.strip_prefix(' ')?.trim().parse::<usize>().ok()
            })
        };
        let mut complaints = Vec::new();
        for Figure { slug, plain, .. } in &self.figures {
            let bytes = plain.brotli;
            // Without any limit, the figure fails.
            let limit = limit_of(slug).or(limit_of("others")).unwrap_or(0);
            if bytes > limit {
                complaints.push(format!(
                    "a figure of {slug} has {bytes} bytes, and {LIMITS} allows {limit}"
                ));
            }
        }
        complaints
    }
}

/// A line for each function with its bytes before compression, the largest first.
pub fn by_function(mut functions: Vec<(&str, usize)>) -> String {
    functions.sort_by_key(|(_, bytes)| std::cmp::Reverse(*bytes));
    functions.into_iter().map(|(name, bytes)| format!("{bytes:>6} {name}\n")).collect()
}

/// Compresses files in parallel, because each takes about a second.
fn brotli_sizes<'a>(
    site: &Site,
    names: &BTreeSet<&'a str>,
    packer: &Packer,
) -> Result<BTreeMap<&'a str, usize>> {
    let files: Vec<_> =
        names.iter().filter_map(|name| Some((*name, site.files.get(*name)?))).collect();
    let next = AtomicUsize::new(0);
    let done = Mutex::new(Vec::new());
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                while let Some((name, bytes)) = files.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let size = packer.brotli(bytes).map(|packed| (*name, packed.len()));
                    done.lock().unwrap_or_else(PoisonError::into_inner).push(size);
                }
            });
        }
    });
    done.into_inner().unwrap_or_else(PoisonError::into_inner).into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_figure_over_its_limit_is_named() {
        let figure = |slug: &str, brotli| Figure {
            slug: slug.into(),
            plain: Size { brotli, gzip: 999 },
            with_lesson: Size::default(),
        };
        let figures = vec![figure("raft", 300), figure("raft-2", 300), figure("ring", 200)];
        let report = Report { figures, ..Report::default() };
        assert_eq!(
            report.larger_than("Some words.\nraft 300\nothers 200\n"),
            ["a figure of raft-2 has 300 bytes, and benches/figures.txt allows 200"]
        );
    }
}
