//! The licences of the app and of the libraries that are compiled into it.

use std::collections::BTreeMap;
use std::fs;

use anyhow::Result;
use cargo_metadata::MetadataCommand;

use crate::bench::output_of;
use crate::toolchain::TARGET;

pub const NAME: &str = "licences.txt";

/// Lists the libraries with their copyrights, then each distinct licence text under the names of
/// the libraries that use it. Where a library offers a choice, we take the MIT licence, which is
/// short enough to stand in every saved figure.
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
    let mut all = String::from(
        "Moving Parts and the libraries in it\n\nThe Rust standard library: MIT OR Apache-2.0\n",
    );
    let mut texts: BTreeMap<String, (String, Vec<&str>)> = BTreeMap::new();
    for package in &metadata.packages {
        let name = format!("{} v{}", package.name, package.version);
        let is_part_of_ours = package.source.is_none() && package.name != "moving-parts";
        if is_part_of_ours || !tree.lines().any(|line| line.split(" (").next() == Some(&name)) {
            continue;
        }
        let facts = package.license.iter().chain(&package.authors).chain(&package.repository);
        all += &format!("{name}: {}\n", facts.cloned().collect::<Vec<_>>().join(", "));
        let mut notices = BTreeMap::new();
        for file in fs::read_dir(package.manifest_path.with_file_name(""))? {
            let file = file?;
            let file_name = file.file_name().to_string_lossy().to_uppercase();
            if file.path().is_file()
                && ["LICEN", "COPY", "NOTICE"].iter().any(|start| file_name.starts_with(start))
            {
                notices.insert(
                    file_name,
                    String::from_utf8_lossy(&fs::read(file.path())?).trim().to_string(),
                );
            }
        }
        let offers_choice =
            package.license.as_ref().is_some_and(|licence| !licence.contains(" AND "));
        if offers_choice && notices.keys().any(|name| name.contains("MIT")) {
            notices.retain(|name, _| !name.contains("APACHE"));
        }
        for text in notices.into_values() {
            // Most texts differ only in their line of copyright and in where their lines end.
            let (owners, terms): (Vec<_>, Vec<_>) =
                text.lines().partition(|line| line.starts_with("Copyright"));
            all.extend(owners.iter().map(|owner| format!("    {owner}\n")));
            let words =
                terms.iter().flat_map(|line| line.split_whitespace()).collect::<Vec<_>>().join(" ");
            texts.entry(words).or_insert((terms.join("\n"), Vec::new())).1.push(&package.name);
        }
    }
    all.extend(
        texts.values().map(|(text, names)| format!("\n\n===== {}\n\n{text}\n", names.join(", "))),
    );
    Ok(all)
}
