//! The licences of the app and of the libraries that are compiled into it.

use std::collections::BTreeMap;
use std::fs;

use anyhow::Result;
use cargo_metadata::{MetadataCommand, Package};

use crate::bench::output_of;
use crate::toolchain::TARGET;

pub const NAME: &str = "licences.txt";

/// The terms of a licence, and the libraries that have exactly these terms.
struct Licence<'a> {
    terms: String,
    libraries: Vec<&'a str>,
}

/// Lists the libraries with their copyrights, then each distinct licence text under the names of
/// the libraries that use it. Where a library offers a choice, we take the MIT licence, which is
/// short enough to be included in every saved figure.
pub fn text() -> Result<String> {
    let tree = output_of(&[
        "tree",
        "--quiet",
        "--edges=normal,no-proc-macro",
        "--prefix=none",
        "--package=moving-parts",
        "--target",
        TARGET,
    ])?;
    let metadata =
        MetadataCommand::new().other_options([format!("--filter-platform={TARGET}")]).exec()?;
    let mut output = String::from(
        "Moving Parts and the libraries in it\n\nThe Rust standard library: MIT OR Apache-2.0\n",
    );
    let mut licences: BTreeMap<String, Licence> = BTreeMap::new();
    for package in &metadata.packages {
        let name = format!("{} v{}", package.name, package.version);
        let is_internal_crate = package.source.is_none() && package.name != "moving-parts";
        let is_in_app = tree.lines().any(|line| line.split(" (").next() == Some(&name));
        if is_internal_crate || !is_in_app {
            continue;
        }

        let facts = package.license.iter().chain(&package.authors).chain(&package.repository);
        let facts: Vec<_> = facts.cloned().collect();
        output += &format!("{name}: {}\n", facts.join(", "));

        for text in licence_files(package)?.into_values() {
            // Most texts differ only in their line of copyright and in where their lines end.
            let (owners, terms): (Vec<_>, Vec<_>) =
                text.lines().partition(|line| line.starts_with("Copyright"));
            output.extend(owners.iter().map(|owner| format!("    {owner}\n")));

            let words: Vec<_> = terms.iter().flat_map(|line| line.split_whitespace()).collect();
            let new_licence = Licence { terms: terms.join("\n"), libraries: Vec::new() };
            licences.entry(words.join(" ")).or_insert(new_licence).libraries.push(&package.name);
        }
    }

    for Licence { terms, libraries } in licences.values() {
        output += &format!("\n\n===== {}\n\n{terms}\n", libraries.join(", "));
    }
    Ok(output)
}

/// The texts of the licence files that apply to a package, by their names in upper case.
fn licence_files(package: &Package) -> Result<BTreeMap<String, String>> {
    let mut files = BTreeMap::new();
    for file in fs::read_dir(package.manifest_path.with_file_name(""))? {
        let file = file?;
        let name = file.file_name().to_string_lossy().to_uppercase();
        let is_licence = ["LICEN", "COPY", "NOTICE"].iter().any(|prefix| name.starts_with(prefix));
        if is_licence && file.path().is_file() {
            let bytes = fs::read(file.path())?;
            files.insert(name, String::from_utf8_lossy(&bytes).trim().to_string());
        }
    }

    let allows_choice = package.license.as_ref().is_some_and(|licence| !licence.contains(" AND "));
    if allows_choice && files.keys().any(|name| name.contains("MIT")) {
        files.retain(|name, _| !name.contains("APACHE"));
    }
    Ok(files)
}
