//! The development build: one WebAssembly module, and nothing prerendered.
//!
//! Prerendering would compile all topics once more, as native code. So this build has only empty
//! pages, and the repository's text files in one bundle. When the app fetches an article or another
//! generated file, `loader.js` has the worker `prerender.js` make it from that bundle.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::progress::Progress;
use crate::site::{self, Files, Profile};
use crate::sources::address_of;
use crate::{hashing, licences, modules, sizes, sources, toolchain};

/// The module from which the functions marked with `wasm_split` import their bodies.
const SPLIT_POINTS: &str = "\"__wasm_split_placeholder__\"";
/// The folders with the texts that the app's pages are made from.
const TEXT_FOLDERS: [&str; 4] = ["topics", "crates", "glossary", "courses"];
/// The file with those texts.
const BUNDLE: &str = "repository.txt";
/// The line of `loader.js` that names the build.
const NO_BUILD: &str = "const BUILD = \"\";";
/// Comes before each file's path in a bundle, as in `teaching::lesson::library`.
const SEPARATOR: char = '\u{c}';

pub fn files(progress: &Progress) -> Result<Files> {
    let mut files = site::read_tree(Path::new("assets"))?;
    files.extend(app(progress)?);
    files.insert("prerender.js".into(), include_str!("prerender.js").into());

    let texts = sources::below(&TEXT_FOLDERS).into_keys().collect::<Vec<_>>();
    files.insert(BUNDLE.into(), bundle(&texts)?.into());
    files.extend(empty_pages(&texts)?);

    let build = hashing::digest(&files["app_bg.wasm"]) + &hashing::digest(&files[BUNDLE]);
    let loader = include_str!("loader.js").replace(NO_BUILD, &format!("const BUILD = {build:?};"));
    files.insert(modules::LINK.into(), loader.into());

    // A poster shows while the module loads, so the module cannot draw it.
    let blank = files.get("posters/blank.svg").context("there is no blank poster")?.clone();
    for slug in toolchain::topics() {
        for theme in ["light", "dark"] {
            files.insert(format!("posters/{slug}-{theme}.svg"), blank.clone());
        }
    }
    // Finding the licences may download every library of the workspace.
    files.insert(licences::NAME.into(), "A release has the notices.".into());
    // Share asks for this file, and shows no size for a figure that it does not list.
    files.insert(sizes::FIGURES.into(), Vec::new());
    Ok(files)
}

/// Whether a folder holds a development build.
pub fn is_in(folder: &Path) -> bool {
    [BUNDLE, "app_bg.wasm"].iter().all(|name| folder.join(name).is_file())
}

/// Compiles the app, and runs wasm-bindgen unless that has seen this module before.
fn app(progress: &Progress) -> Result<Files> {
    let compiled = modules::compile(Profile::Quick, progress)?;
    let out = compiled.with_file_name("bound");
    let stamp_file = out.join("compiled-at");
    let stamp = format!("{:?}", fs::metadata(&compiled)?.modified()?);
    if !fs::read_to_string(&stamp_file).is_ok_and(|known| known == stamp) {
        modules::bind(&compiled, &out)?;
        fs::write(stamp_file, stamp)?;
    }
    let script = connect(&fs::read_to_string(out.join("app.js"))?)?;
    let module = fs::read(out.join("app_bg.wasm"))?;
    Ok(Files::from([("app.js".into(), script.into()), ("app_bg.wasm".into(), module)]))
}

/// Makes wasm-bindgen's script use `loader.js`, for the split points and in place of `fetch`.
fn connect(script: &str) -> Result<String> {
    let mut out = String::from("import { begin, fetch, splitPoints } from \"./loader.js\";\n");
    for line in script.lines() {
        let import = line.strip_prefix("import * as ").and_then(|rest| rest.split_once(" from "));
        match import {
            Some((name, SPLIT_POINTS)) => out += &format!("const {name} = splitPoints;\n"),
            _ => out += &format!("{line}\n"),
        }
    }
    let loaded = modules::LOADED;
    ensure!(
        out.contains(loaded) && out.contains(" = splitPoints;"),
        "the output of wasm-bindgen or wasm_split has changed: see development/mod.rs"
    );
    Ok(out.replace(loaded, &format!("{loaded}    begin(instance.exports, module);\n")))
}

/// Joins the text files among `paths`, and the Rust files that lessons can quote.
fn bundle(paths: &[PathBuf]) -> Result<String> {
    let mut bundle = String::new();
    for path in paths {
        let extension = path.extension().and_then(|it| it.to_str()).unwrap_or_default();
        if !["md", "txt", "tsv", "rs"].contains(&extension) {
            continue;
        }
        let address = address_of(path);
        let text = fs::read_to_string(path).with_context(|| format!("could not read {address}"))?;
        if extension != "rs" || has_anchor(&text) {
            bundle += &format!("{SEPARATOR}{address}\n{}", text.replace(SEPARATOR, " "));
        }
    }
    Ok(bundle)
}

/// `contains` would take seconds for all sources in this unoptimised program, while the search for
/// one letter is part of the optimised standard library.
fn has_anchor(source: &str) -> bool {
    source.split('H').any(|rest| rest.starts_with("OR_END: "))
}

/// A copy of `index.html` for each page of the site, which only names that page.
fn empty_pages(texts: &[PathBuf]) -> Result<Files> {
    let template = fs::read_to_string("index.html").context("could not read index.html")?;
    let mut names = vec!["index".to_string(), "checked".to_string()];
    names.extend(toolchain::topics().into_iter().map(String::from));
    names.extend(texts.iter().filter_map(|path| chapter_page(&address_of(path))));

    let mut pages = Files::new();
    for name in names {
        let page = template.replacen("<html ", &format!("<html data-page=\"{name}\" "), 1);
        pages.insert(format!("{name}.html"), page.into());
    }
    pages.insert(site::BARE_PAGE.into(), template.into());
    Ok(pages)
}

/// The page that a lesson's file has if it is a deeper chapter.
fn chapter_page(path: &str) -> Option<String> {
    let ["topics", topic, "lessons" | "archive", file] = path.split('/').collect::<Vec<_>>()[..]
    else {
        return None;
    };
    let (_number, lesson) = file.strip_suffix(".md")?.split_once('-')?;
    Some(format!("{topic}--{lesson}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_lesson_can_have_a_page() {
        let page = chapter_page("topics/hash-ring/archive/02-virtual-nodes.md");
        assert_eq!(page.as_deref(), Some("hash-ring--virtual-nodes"));
        assert_eq!(chapter_page("topics/hash-ring/archive/successors.md"), None);
        assert_eq!(chapter_page("topics/hash-ring/exercises/01-join.md"), None);
    }

    #[test]
    fn only_a_source_with_an_anchor_is_quoted() {
        assert!(has_anchor("// ANCHOR: tick\nfn tick() {}\n// ANCHOR_END: tick"));
        assert!(!has_anchor("const ANCHOR: Hash = 1;"));
    }
}
