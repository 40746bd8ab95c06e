//! A command-line program without a browser: the build, the tests and developers call it.

// A build of the whole package for the browser leaves this program empty.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

mod animation;
mod bench;
mod explore;
mod failures;
mod lessons;
mod links;
mod marks;
mod pages;
mod pastes;
mod pictures;
mod posters;
mod run_report;
mod slides;
#[cfg(test)]
mod tests;

use moving_parts::explainers::TOPICS;
use moving_parts::export::figure::USUAL_WIDTH;
use moving_parts::{front, prerender};

use std::io::{self, Write};
use std::path::Path;
use std::process::ExitCode;

const USAGE: &str = "\
    usage: native digests | bench | site DIR [URL [REPOSITORY]] | tell LINK\n\
    | break LINK [FAULT]… | read KIND FILE [ROLE=OPTION]… | recognise FILE\n\
    | search QUERY | check [FILE]…\n\
    | questions FILE [NAME]…\n\
    | draw LINK WIDTHxHEIGHT[xTEXT] [stage|diagram|lanes] [PARTS]\n\
    | animate LINK [WIDTH]\n\
    | thumbnail LINK LEFT,TOP,RIGHT,BOTTOM [PARTS]\n\
    | steps SLUG[/LESSON] WIDTHxHEIGHT[xTEXT] FOLDER | slides SLUG FOLDER";

/// Like `println!`, but does not panic if the output is closed, as it is in `native read … | head`.
macro_rules! print_line {
    ($($part:tt)*) => {
        // The test harness captures only `println!`.
        if cfg!(test) { println!($($part)*) } else { drop(writeln!(std::io::stdout(), $($part)*)) }
    };
}
use print_line;

fn main() -> ExitCode {
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let words: Option<Vec<&str>> = arguments.iter().map(|argument| argument.to_str()).collect();
    let result = words
        .ok_or_else(|| io::Error::other("the arguments must be UTF-8"))
        .and_then(|words| run(&words));
    result.inspect_err(|error| eprintln!("{error}")).unwrap_or(ExitCode::FAILURE)
}

fn run(words: &[&str]) -> io::Result<ExitCode> {
    match words {
        ["read", kind, file, choices @ ..] => return Ok(pastes::read(kind, file, choices)),
        ["recognise", file] => return Ok(pastes::recognise(file)),
        ["digests"] => print_digests()?,
        ["check", files @ ..] => lessons::check(files)?,
        ["questions", file, names @ ..] => explore::review(file, names)?,
        ["bench"] => bench::run(),
        ["bench", "sheets"] => bench::run_sheet_benchmarks(),
        ["tell", fragment] => run_report::print(fragment)?,
        ["break", fragment, kinds @ ..] => failures::search(fragment, kinds)?,
        ["draw", link, size] => pictures::draw(link, size, "stage", "")?,
        ["draw", link, size, picture, parts @ ..] => {
            pictures::draw(link, size, picture, &parts.join(","))?
        }
        ["animate", link] => animation::print(link, &USUAL_WIDTH.to_string())?,
        ["animate", link, width] => animation::print(link, width)?,
        ["thumbnail", link, edges, parts @ ..] => {
            pictures::thumbnail(link, edges, &parts.join(","))?
        }
        ["steps", name, size, folder] => pictures::steps(name, size, folder)?,
        ["slides", slug, folder] => slides::review(slug, folder)?,
        ["site", dir, addresses @ ..] => {
            let url = addresses.first().copied().unwrap_or_default();
            let repository = addresses.get(1).copied().unwrap_or_default();
            write_site(Path::new(dir), pages::Addresses { url, repository })?;
        }
        ["search", query] => print_found(query)?,
        _ => return Err(io::Error::other(USAGE)),
    }
    Ok(ExitCode::SUCCESS)
}

/// Adds the path, which the operating system's errors leave out.
fn in_file(path: &str) -> impl Fn(io::Error) -> io::Error {
    move |error| io::Error::other(format!("{path}: {error}"))
}

fn fail_with(mistakes: Vec<String>) -> io::Result<()> {
    if mistakes.is_empty() { Ok(()) } else { Err(io::Error::other(mistakes.join("\n"))) }
}

fn print_found(query: &str) -> io::Result<()> {
    let file = front::index::write()?;
    let index = front::search::read(&file)
        .ok_or_else(|| io::Error::other("the search index cannot be read"))?;
    let found = front::search::search(&index, query);
    if found.hits.is_empty() {
        return Err(io::Error::other(format!("nothing matches “{query}”")));
    }
    if !found.missing_words.is_empty() {
        eprintln!("Not in the best topic: {}", found.missing_words.join(", "));
    }
    for hit in &found.hits {
        print_line!("{} {}", hit.link(), hit.page.title);
        // On the standard error output, so that scripts still read one line for each result.
        if let Some(sentence) =
            found.sentence(hit, &teaching::lesson::library::bundle(hit.page.topic)?)
        {
            eprintln!("    {sentence}");
        }
    }
    Ok(())
}

/// Writes all generated files of the site. No page is written if a text has a mistake.
fn write_site(dir: &Path, addresses: pages::Addresses) -> io::Result<()> {
    let mut mistakes = Vec::new();
    for (name, make) in prerender::files() {
        match make() {
            Ok(text) if text.is_empty() => {}
            Ok(text) => write_file(&dir.join(name), &text)?,
            Err(mistake) => mistakes.push(mistake.to_string()),
        }
    }
    fail_with(mistakes)?;
    posters::write(dir)?;
    pages::write(dir, addresses)
}

/// Also makes the file's folder.
fn write_file(path: &Path, text: &str) -> io::Result<()> {
    let folder = path.parent().unwrap_or(path);
    let written = std::fs::create_dir_all(folder).and_then(|()| std::fs::write(path, text));
    written.map_err(in_file(&path.to_string_lossy()))
}

/// Computes the digest of each link in the topics' files `tests/digests.txt`.
fn print_digests() -> io::Result<()> {
    for topic in TOPICS {
        let recorded = std::fs::read_to_string(
            explainer::topic_folder(topic.entry.meta.slug).join("tests/digests.txt"),
        )?;
        for (fragment, _) in recorded.lines().filter_map(|line| line.rsplit_once(' ')) {
            let (link, _) = link::parse(fragment);
            let (player, _) = (topic.entry.open)(&link);
            print_line!("{fragment} {:016x}", player.digest());
        }
    }
    Ok(())
}

fn usage() -> ExitCode {
    eprintln!("{USAGE}");
    ExitCode::FAILURE
}
