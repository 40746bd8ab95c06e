//! Builds the app as a folder of static files, such as `dist/`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use anyhow::{Context, Result, anyhow, bail, ensure};

use crate::packer::Packer;
use crate::progress::Progress;
use crate::{
    commands, development, file_list, glue, hashing, licences, modules, notices, single, sizes,
    toolchain,
};

#[derive(Clone, Copy, PartialEq)]
pub enum Profile {
    /// The development build, which compiles soon and makes large files.
    Quick,
    Release,
}

impl Profile {
    /// Its name in `Cargo.toml`, and that of its folder in `target/`.
    pub fn name(self) -> &'static str {
        match self {
            Profile::Quick => "quick",
            Profile::Release => "release",
        }
    }
}

/// The options of a build.
#[derive(Clone)]
pub struct Options {
    pub profile: Profile,
    pub addresses: Addresses,
    /// Whether to build the single file as well.
    pub single_file: bool,
    /// Whether the service worker caches the app. During development, its cache would hide changes.
    pub works_offline: bool,
    /// The program `src/native`, if it has been compiled already.
    pub native: Option<PathBuf>,
    pub progress: Progress,
}

impl Options {
    pub fn new(profile: Profile) -> Options {
        Options {
            profile,
            addresses: Addresses::default(),
            single_file: false,
            works_offline: profile == Profile::Release,
            native: None,
            progress: Progress::PrintedByCargo,
        }
    }
}

/// Where the site and its source will be. Each address ends with a slash, or is empty if it is
/// unknown.
#[derive(Clone, Default, clap::Args)]
pub struct Addresses {
    /// The site's future address, such as https://example.org/figures/: link previews need full
    /// addresses
    #[clap(long, value_parser = address, default_value = "")]
    pub url: String,
    /// The address of the source code, which the front page and the report of a crash link to
    #[clap(long, value_parser = address, default_value = "")]
    pub repository: String,
}

/// Checks an address and adds a slash at its end.
fn address(text: &str) -> std::result::Result<String, String> {
    if text.is_empty() {
        return Ok(String::new());
    }
    if text.ends_with(".html") {
        return Err("give the address of the site's folder, not of a page".into());
    }
    let is_http = text.starts_with("https://") || text.starts_with("http://");
    if !is_http || text.contains(['?', '#', '"', '<', ' ']) {
        return Err("an address such as https://example.org/figures/ was expected".into());
    }
    Ok(format!("{}/", text.trim_end_matches('/')))
}

/// The page without content, which `embed.js` opens.
pub const BARE_PAGE: &str = "app.html";

/// The style sheet of every page.
pub const STYLE: &str = "style.css";
/// The style sheet of the site's own pages, which an embedded figure does not load.
pub const SITE_STYLE: &str = "site.css";
/// The style sheet of practice, revision and exams.
pub const PRACTICE_STYLE: &str = "practice.css";
/// The style sheet of an algorithm's rules, for embedded figures. `SITE_STYLE` includes it.
pub const ALGORITHM_STYLE: &str = "algorithm.css";
/// The files in `assets/` that each style sheet consists of.
const STYLE_SOURCES: [(&str, &[&str]); 4] = [
    (ALGORITHM_STYLE, &["algorithm.css"]),
    (PRACTICE_STYLE, &["exercise.css", "revise.css", "exam.css"]),
    (STYLE, &["loading.css", "app.css", "page.css", "words.css", "question-chart.css"]),
    (
        SITE_STYLE,
        &[
            "top-bar.css",
            "explore.css",
            "question.css",
            "plan.css",
            "breaking.css",
            "worksheet.css",
            "article.css",
            "article-ends.css",
            "front.css",
            "learning.css",
            "lecture.css",
            "workbench.css",
            "board.css",
            "paste.css",
            "figure-editor.css",
            "slides.css",
            "printed-slides.css",
            "algorithm.css",
        ],
    ),
];

/// macOS leaves this file in folders that Finder has shown.
const FINDER_FILE: &str = ".DS_Store";

pub const WORKER: &str = "service-worker.js";
/// Readers wait for these files, so they lose their comments. Their spaces cost too little after
/// compression.
const MINIFIED: [&str; 7] =
    [STYLE, SITE_STYLE, PRACTICE_STYLE, ALGORITHM_STYLE, "boot.js", "start.js", "embed.js"];

/// The contents of files by their paths.
pub type Files = BTreeMap<String, Vec<u8>>;

/// A finished build.
#[derive(Default)]
pub struct Site {
    /// Each file's content by its path in the folder.
    pub files: BTreeMap<String, Vec<u8>>,
    /// The files that a browser loads to open the page.
    pub first_load: BTreeSet<String>,
    /// For each module of the app that is loaded later: the files that it needs.
    pub modules: BTreeMap<String, BTreeSet<String>>,
}

/// Builds the app into `out`. An earlier build is replaced at the very end, in a single move. The
/// report is empty unless it is a release build.
pub fn build(options: &Options, out: &Path) -> Result<(Site, sizes::Report)> {
    ensure_replaceable(out)?;
    let (site, report) = match options.profile {
        Profile::Quick => {
            let files = completed(development::files(&options.progress)?, options)?;
            (Site { files, ..Site::default() }, sizes::Report::default())
        }
        Profile::Release => release(options)?,
    };
    write(&site, out)?;
    Ok((site, report))
}

fn release(options: &Options) -> Result<(Site, sizes::Report)> {
    // Most of the app is compiled on a single core, so the pages are written on another one in the
    // meantime.
    let (app, pages) = thread::scope(|scope| {
        let pages = scope.spawn(|| pages(options));
        (modules::split(&options.progress), pages.join())
    });
    let app = app?;
    let pages = pages.map_err(|_| anyhow!("writing the pages panicked"))??;
    let (mut site, report) = assemble(&app, pages, options)?;
    if options.single_file {
        let file = single::file(&site.files, &options.addresses, &Packer::compile()?)?;
        site.files.insert(single::NAME.into(), file.into_bytes());
    }
    Ok((site, report))
}

/// All files of a release besides the compiled app: pages, posters and assets.
fn pages(options: &Options) -> Result<Files> {
    let mut files = completed(assets_and_generated_files(options)?, options)?;
    files.insert(licences::NAME.into(), licences::text()?.into_bytes());
    for name in MINIFIED {
        let file = files.get_mut(name).with_context(|| format!("there is no {name}"))?;
        *file = glue::without_comments(std::str::from_utf8(file)?)?.into_bytes();
    }
    Ok(files)
}

/// The steps that both kinds of build take with their pages and assets.
fn completed(mut files: Files, options: &Options) -> Result<Files> {
    for (name, page) in files.iter().filter(|(name, _)| name.ends_with(".html")) {
        ensure_nothing_inline(name, &String::from_utf8_lossy(page))?;
    }
    join_style_sheets(&mut files)?;
    disable_site_style(files.get_mut(BARE_PAGE).context("there is no bare page")?);

    // `embed.js` gets the code of `page-theme.js`, which it imports. A block keeps that file's
    // names out of the host's page.
    let embed = single::script("assets/embed.js")?;
    files.remove("page-theme.js");
    files.insert("embed.js".into(), format!("{{\n{embed}}}\n").into_bytes());

    files.extend(notices::pages(&options.addresses.url));
    if !options.works_offline {
        files.insert(WORKER.into(), include_str!("no_service_worker.js").into());
    }
    Ok(files)
}

/// The files of `assets/`, and the lessons, posters and HTML pages that `native` writes.
fn assets_and_generated_files(options: &Options) -> Result<Files> {
    let target: PathBuf = toolchain::metadata().target_directory.clone().into();
    // The files are prepared in target/, where a half-written folder can be neither served nor
    // committed.
    let staging = target.join("site-release");
    if staging.exists() {
        fs::remove_dir_all(&staging)
            .with_context(|| format!("could not empty {}", staging.display()))?;
    }
    copy_tree(Path::new("assets"), &staging)?;

    let mut native = match &options.native {
        Some(program) => Command::new(program),
        None => {
            // With the profile of the build tool, it compiles in a tenth of the time.
            let program = ["--profile", "xtask", "--package", modules::PACKAGE, "--bin", "native"];
            options.progress.cargo(&[&["build"], &program[..]].concat())?;
            let mut cargo = Command::new("cargo");
            cargo.args(["run", "--quiet"]).args(program).arg("--");
            cargo
        }
    };
    let Addresses { url, repository } = &options.addresses;
    commands::run(native.arg("site").arg(&staging).args([url, repository.trim_end_matches('/')]))?;

    read_tree(&staging)
}

/// An embedded figure does not need the site's style sheet. If the page is no figure after all,
/// `start.js` makes it a link again.
fn disable_site_style(page: &mut Vec<u8>) {
    let enabled = format!("<link rel=\"stylesheet\" href=\"{SITE_STYLE}\"");
    let disabled = format!("<meta name=\"site-style\" content=\"{SITE_STYLE}\"");
    *page = String::from_utf8_lossy(page).replacen(&enabled, &disabled, 1).into_bytes();
}

fn join_style_sheets(files: &mut Files) -> Result<()> {
    // A source may be part of two sheets, so none is removed before all are joined.
    let mut sheets = Files::new();
    for (sheet, sources) in STYLE_SOURCES {
        let mut style = Vec::new();
        for name in sources {
            style.extend(files.get(*name).with_context(|| format!("there is no {name}"))?);
        }
        sheets.insert(sheet.into(), style);
    }
    for name in STYLE_SOURCES.iter().flat_map(|(_, sources)| *sources) {
        files.remove(*name);
    }
    files.extend(sheets);
    Ok(())
}

/// Adds the compiled app to the files from `pages`.
fn assemble(
    app: &modules::App,
    mut files: Files,
    options: &Options,
) -> Result<(Site, sizes::Report)> {
    let (program, modules) = app.in_modules()?;
    files.extend(program);
    let page_digests = file_list::page_digests(&files);
    let mut site = hashing::with_hashed_names(files, &modules)?;
    site.files.extend(single::empty_pages(&site.files, &options.addresses)?);
    let packer = Packer::compile()?;
    let mut gzip =
        packer.gzip_sizes(site.files.iter().filter(|(name, _)| file_list::is_listed(name)))?;
    let mut report = sizes::measure(&site, &gzip, &packer)?;
    report.float_printers = app.float_printers();
    // The sizes become a file of the site too, so the list of files comes last.
    let figures = Files::from([(sizes::FIGURES.into(), report.for_share_dialog().into_bytes())]);
    gzip.extend(packer.gzip_sizes(&figures)?);
    site.files.extend(figures);
    file_list::add(&mut site, &toolchain::topics(), &page_digests, &gzip)?;
    Ok((site, report))
}

/// Refuses a folder with files that are not an earlier build, because the new build deletes the
/// folder's content.
fn ensure_replaceable(out: &Path) -> Result<()> {
    if !out.exists() {
        return Ok(());
    }
    ensure!(out.is_dir(), "{} is not a folder; choose another one with --out", out.display());
    let mut entries =
        fs::read_dir(out).with_context(|| format!("could not read {}", out.display()))?;
    let is_release =
        fs::read_to_string(out.join("index.html")).is_ok_and(|page| page.contains("app_bg-"));
    let has_build = is_release || development::is_in(out);
    ensure!(
        has_build || entries.all(|entry| entry.is_ok_and(|it| it.file_name() == FINDER_FILE)),
        "{} holds files that are not a build of this app; choose an empty or new folder with --out",
        out.display()
    );
    Ok(())
}

/// Refuses a page with inline scripts or styles. Its own security policy forbids them, so the
/// browser would ignore them.
fn ensure_nothing_inline(name: &str, page: &str) -> Result<()> {
    ensure!(
        page.contains("http-equiv=\"Content-Security-Policy\""),
        "{name} has no Content-Security-Policy"
    );
    for (mark, instead) in [
        ("<script>", "a file in assets/, loaded with src="),
        ("<style", "a stylesheet in assets/"),
        (" style=\"", "a class and a stylesheet in assets/"),
    ] {
        ensure!(
            !page.contains(mark),
            "{name} has `{mark}`, which its own security policy forbids: use {instead}"
        );
    }
    Ok(())
}

fn copy_tree(from: &Path, to: &Path) -> Result<()> {
    for (path, bytes) in read_tree(from)? {
        let file = to.join(path);
        if let Some(folder) = file.parent() {
            fs::create_dir_all(folder)?;
        }
        fs::write(&file, bytes).with_context(|| format!("could not write {}", file.display()))?;
    }
    Ok(())
}

/// Reads all files below a folder. Their paths are relative to it, with `/` on every system.
pub fn read_tree(root: &Path) -> Result<BTreeMap<String, Vec<u8>>> {
    let mut files = BTreeMap::new();
    let mut folders = vec![(root.to_path_buf(), String::new())];
    while let Some((folder, prefix)) = folders.pop() {
        for entry in
            fs::read_dir(&folder).with_context(|| format!("could not read {}", folder.display()))?
        {
            let entry = entry?;
            let Ok(name) = entry.file_name().into_string() else {
                bail!(
                    "the file name {} is not UTF-8, so it cannot be part of an address; rename \
                     the file",
                    entry.path().display()
                );
            };
            if name == FINDER_FILE {
                continue;
            }
            let path = format!("{prefix}{name}");
            if entry.path().is_dir() {
                folders.push((entry.path(), format!("{path}/")));
            } else {
                let bytes =
                    fs::read(entry.path()).with_context(|| format!("could not read {path}"))?;
                files.insert(path, bytes);
            }
        }
    }
    Ok(files)
}

/// Writes a hidden folder beside `out` and then renames it, so that `out` is never half written.
fn write(site: &Site, out: &Path) -> Result<()> {
    let name = out
        .file_name()
        .with_context(|| format!("{} is not the name of a folder", out.display()))?;
    let parent =
        out.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let new_folder = parent.join(format!(".{}.new", name.to_string_lossy()));
    let attempt = || -> std::io::Result<()> {
        if new_folder.exists() {
            fs::remove_dir_all(&new_folder)?;
        }
        for (path, bytes) in &site.files {
            let file = new_folder.join(path);
            if let Some(folder) = file.parent() {
                fs::create_dir_all(folder)?;
            }
            fs::write(file, bytes)?;
        }
        if out.exists() {
            fs::remove_dir_all(out)?;
        }
        fs::rename(&new_folder, out)
    };
    attempt().with_context(|| format!("could not write {}", out.display()))
}
