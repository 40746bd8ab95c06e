//! `cargo xtask sheet`: a page with each picture that has changed since a commit, before beside
//! after. Or a page with a strip of pictures for each question of Explore.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Result, ensure};

use crate::commands::git;
use crate::toolchain;

#[derive(clap::Parser)]
pub struct Sheet {
    /// The topics to draw, such as raft (default: all)
    topics: Vec<String>,
    /// The commit to compare the working tree with
    #[clap(long, default_value = "HEAD")]
    since: String,
    /// Draw each question of Explore instead: at rest, after each button, and at the ends of its
    /// settings
    #[clap(long, conflicts_with = "since")]
    questions: bool,
}

const STYLE: &str = "body { font: 14px system-ui, sans-serif; margin: 12px } section { display: \
                     inline-block; vertical-align: top; margin: 0 20px 12px 0 } h2 { font-size: \
                     15px; margin: 4px 0 } img { border: 1px solid #999; margin-right: 6px; \
                     vertical-align: top } p { width: 0; min-width: 100%; margin: 2px 0 } .gone { \
                     color: #b3261e } .new { color: #0a6b3d }";

// Filters for the tests that draw the pictures when `DRAW_PICTURES_INTO` is set.
const GOLDEN_TESTS: &str = "golden::";
const QUESTION_TESTS: &str = "no_control_of_a_question";

impl Sheet {
    pub fn run(self) -> Result<()> {
        let known = crate::toolchain::topics();
        if let Some(unknown) = self.topics.iter().find(|topic| !known.contains(&topic.as_str())) {
            anyhow::bail!("there is no topic “{unknown}”: there are {}", known.join(", "));
        }
        let topics = if self.topics.is_empty() {
            known
        } else {
            self.topics.iter().map(String::as_str).collect()
        };
        let folder: PathBuf = toolchain::metadata().target_directory.join("sheets").into();
        if self.questions {
            return draw_questions(&topics, &folder);
        }
        let commit =
            git(&["rev-parse", "--verify", "--short", &format!("{}^{{commit}}", self.since)])?;
        draw_commit(&commit, &topics, &folder)?;
        draw(GOLDEN_TESTS, Path::new("."), &topics, &folder.join("now"))?;
        for topic in topics {
            let list = |version: &str| {
                fs::read_to_string(folder.join(version).join(topic).join("pictures.txt"))
            };
            let before = list(&commit).unwrap_or_default();
            let after = list("now")?;
            let old_folder = format!("{commit}/{topic}");
            let new_folder = format!("now/{topic}");
            let sections = changes(&before, &after, &old_folder, &new_folder);
            let page = folder.join(format!("{topic}.html"));
            let head = format!(
                "<!doctype html><meta charset=utf-8><title>{topic}</title><style>{STYLE}</style>"
            );
            let title =
                format!("<h1>{topic}: {} changed since {commit} (left)</h1>", sections.len());
            fs::write(&page, [head, title, sections.join("\n")].join("\n"))?;
            match sections.len() {
                0 => println!("{topic}: no picture has changed"),
                count => println!("{topic}: {count} changed, see {}", page.display()),
            }
        }
        Ok(())
    }
}

fn draw_questions(topics: &[&str], sheets: &Path) -> Result<()> {
    draw(QUESTION_TESTS, Path::new("."), topics, sheets)?;
    for topic in topics {
        let folder = sheets.join(format!("{topic}-questions"));
        let strips = crate::site::read_tree(&folder)?
            .into_iter()
            .filter(|(name, _)| name.ends_with(".html"));
        let strips: String =
            strips.map(|(_, html)| String::from_utf8_lossy(&html).into_owned()).collect();
        let page = folder.join("index.html");
        fs::write(
            &page,
            format!(
                "<!doctype html><meta \
                 charset=utf-8><title>{topic}</title><style>{STYLE}</style>{strips}"
            ),
        )?;
        println!("{topic}: see {}", page.display());
    }
    Ok(())
}

/// Draws the pictures of a commit into `sheets/COMMIT`, unless they are there already.
fn draw_commit(commit: &str, topics: &[&str], sheets: &Path) -> Result<()> {
    let mut missing = Vec::new();
    for topic in
        topics.iter().filter(|topic| !sheets.join(commit).join(topic).join("pictures.txt").exists())
    {
        // A new topic has no earlier pictures.
        let goldens =
            git(&["ls-tree", "--name-only", commit, &format!("topics/{topic}/tests/golden/")])?;
        if !goldens.is_empty() {
            ensure!(
                goldens.contains("pictures.txt"),
                "{commit} is older than this command; choose a later commit"
            );
            missing.push(*topic);
        }
    }
    if missing.is_empty() {
        return Ok(());
    }
    // The same folder serves every commit, so that only what differs is compiled again.
    let source = sheets.join("source");
    if !source.exists() {
        git(&["clone", "--quiet", "--shared", "--no-checkout", ".", &source.to_string_lossy()])?;
    }
    git(&["-C", &source.to_string_lossy(), "checkout", "--quiet", "--force", "--detach", commit])?;
    draw(GOLDEN_TESTS, &source, &missing, &sheets.join(commit))
}

/// Lets some tests of a clone draw their pictures into `out`, which gets a folder for each topic.
fn draw(tests: &str, clone: &Path, topics: &[&str], out: &Path) -> Result<()> {
    let mut cargo = Command::new("cargo");
    cargo
        .current_dir(clone)
        .args(["test", "--tests"])
        .args(topics.iter().flat_map(|topic| ["--package", topic]));
    let status = cargo.arg(tests).env("DRAW_PICTURES_INTO", out).stdout(Stdio::null()).status()?;
    ensure!(
        status.success(),
        "the pictures of {} could not be drawn; run their tests",
        clone.display()
    );
    Ok(())
}

/// A picture in the list that the golden tests write.
#[derive(PartialEq)]
struct Listed<'a> {
    name: &'a str,
    digest: &'a str,
    texts: BTreeSet<&'a str>,
}

/// Each picture has a line with its name and digest, and an indented line for each of its texts.
fn read_list(list: &str) -> Vec<Listed<'_>> {
    let mut pictures: Vec<Listed> = Vec::new();
    for line in list.lines() {
        if let Some(text) = line.strip_prefix("  ")
            && let Some(picture) = pictures.last_mut()
        {
            picture.texts.insert(text);
        } else if let Some((name, digest)) = line.split_once(' ') {
            pictures.push(Listed { name, digest, texts: BTreeSet::new() });
        }
    }
    pictures
}

/// HTML for each picture that is new, changed or gone. The two folders have the images of the lists
/// `before` and `after`.
fn changes(before: &str, after: &str, old_folder: &str, new_folder: &str) -> Vec<String> {
    let old_list = read_list(before);
    let new_list = read_list(after);

    let mut seen = BTreeSet::new();
    let mut sections = Vec::new();
    for name in new_list.iter().chain(&old_list).map(|picture| picture.name) {
        let old = old_list.iter().find(|picture| picture.name == name);
        let new = new_list.iter().find(|picture| picture.name == name);
        if !seen.insert(name) || old == new {
            continue;
        }

        let mut content = String::new();
        for (picture, folder) in [(old, old_folder), (new, new_folder)] {
            if picture.is_some() {
                content += &format!("<img src=\"{folder}/{name}.svg\">");
            }
        }
        if let (Some(old), Some(new)) = (old, new) {
            content += &only_in(old, new, "gone");
            content += &only_in(new, old, "new");
        }
        sections.push(format!("<section><h2>{name}</h2>{content}</section>"));
    }
    sections
}

/// A paragraph with the texts that one picture has and the other lacks.
fn only_in(one: &Listed, other: &Listed, label: &str) -> String {
    let texts = one.texts.difference(&other.texts).copied().collect::<Vec<_>>().join(" | ");
    let escaped = texts.replace('&', "&amp;").replace('<', "&lt;");
    if texts.is_empty() {
        String::new()
    } else {
        format!("<p class={label}>{label}: {escaped}</p>")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sheet_has_what_changed_and_names_the_texts_that_went() {
        let before = "same 1\n  A\nedited 2\n  A\n  x < 3\nremoved 3\n";
        let after = "same 1\n  A\nedited 4\n  A\n  B\nadded 5\n";
        assert_eq!(
            changes(before, after, "old", "now"),
            [
                "<section><h2>edited</h2><img src=\"old/edited.svg\"><img \
                 src=\"now/edited.svg\"><p class=gone>gone: x &lt; 3</p><p class=new>new: \
                 B</p></section>",
                "<section><h2>added</h2><img src=\"now/added.svg\"></section>",
                "<section><h2>removed</h2><img src=\"old/removed.svg\"></section>",
            ]
        );
    }
}
