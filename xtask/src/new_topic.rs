//! `cargo xtask new NAME`: a copy of `topics/template` under another name, and its line in
//! `Cargo.toml`.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::site::read_tree;

const TEMPLATE: &str = "template";

/// A topic's name is also that of a crate, a Rust module, a module of the page and a file of the
/// site.
const TAKEN: [&str; 38] = [
    "app-bg",
    "authoring",
    "courses",
    "own-figure",
    "own-lesson",
    "style",
    "calculator",
    "charts",
    "classroom",
    "data",
    "dialogs",
    "editor",
    "export",
    "figure",
    "finder",
    "front",
    "index",
    "lecture",
    "lesson",
    "link-parsers",
    "panels",
    "prediction",
    "question-chart",
    "screens",
    "workbench",
    "worker",
    "alloc",
    "core",
    "std",
    "test",
    "async",
    "await",
    "crate",
    "loop",
    "match",
    "move",
    "type",
    "use",
];

pub fn create(name: &str) -> Result<()> {
    let is_word = |word: &str| {
        !word.is_empty() && word.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit())
    };
    ensure!(
        name.split('-').all(is_word) && name.starts_with(|first: char| first.is_ascii_lowercase()),
        "“{name}” cannot be a topic's name; use small letters, digits and dashes, such as \
         bloom-filter"
    );
    let folder = Path::new("topics").join(name);
    ensure!(!folder.exists(), "{} exists already; choose another name", folder.display());
    let is_crate =
        fs::read_to_string("Cargo.lock")?.replace('_', "-").contains(&format!("name = \"{name}\""));
    ensure!(
        !is_crate && !TAKEN.contains(&name) && !name.ends_with("-extras"),
        "“{name}” already names a crate, a module of the page or something in Rust; choose \
         another name"
    );
    let manifest = with_topic(&fs::read_to_string("Cargo.toml")?, name)?;
    let title = name[..1].to_uppercase() + &name[1..].replace('-', " ");
    let crate_path = name.replace('-', "_") + "::";
    for (path, bytes) in read_tree(&Path::new("topics").join(TEMPLATE))? {
        let file = folder.join(path);
        fs::create_dir_all(file.parent().unwrap_or(&folder))?;
        let text = String::from_utf8(bytes)?.replace(&format!("{TEMPLATE}::"), &crate_path);
        fs::write(&file, text.replace(TEMPLATE, name).replace("Template", &title))?;
    }
    fs::write("Cargo.toml", manifest)?;
    println!("Made {}, and listed it in Cargo.toml. Next:", folder.display());
    println!("  cargo test -p {name}");
    println!("  cargo xtask serve --watch    # then open #/{name}?lesson=spare.1");
    println!(
        "Until the topic is released, delete its tests/released_*.txt whenever you rename a \
         setting or a lesson."
    );
    println!("docs/adding-a-topic.md explains the files.");
    Ok(())
}

/// Adds a topic after the last one in the text of `Cargo.toml`.
fn with_topic(manifest: &str, name: &str) -> Result<String> {
    let last = manifest.rfind("path = \"topics/").context("Cargo.toml lists no topic")?;
    let line_end = manifest[last..].find('\n').map_or(manifest.len(), |offset| last + offset);
    let (before, after) = manifest.split_at(line_end);
    Ok(format!("{before}\n{name} = {{ path = \"topics/{name}\" }}{after}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_topic_is_listed_after_the_others() {
        assert_eq!(
            with_topic("a = { path = \"topics/a\" }\n\nlibm = \"1\"\n", "b-tree").unwrap(),
            "a = { path = \"topics/a\" }\nb-tree = { path = \"topics/b-tree\" }\n\nlibm = \"1\"\n"
        );
    }

    #[test]
    fn an_unusable_name_is_refused() {
        for name in ["", "Raft", "../raft", "a--b", "2pc", "é"] {
            assert!(create(name).unwrap_err().to_string().contains("small letters"), "{name}");
        }
    }
}
