//! Adds a hash of the content to file names, so that browsers may cache the files for ever.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, ensure};
use sha2::{Digest, Sha256};

use crate::modules::{self, Modules};
use crate::site::Site;

/// Suffixes of files whose URLs are stored elsewhere: in other sites' pages, in installed apps, in
/// the browser's registration of the service worker, in pages that a browser has cached. These
/// files keep their names.
const KEEPS_ITS_NAME: &[&str] =
    &[".html", ".webmanifest", "boot.js", "embed.js", "service-worker.js", "licences.txt"];
/// Folders of pictures, which keep their names because code puts those together.
const PICTURES: &[&str] = &["thumbnails/", "front/"];
/// Extensions of text files, which may refer to other files.
const MAY_REFER: &[&str] = &[".html", ".css", ".js", ".mjs", ".json", ".webmanifest"];

/// How the names begin of files that index.html refers to but that the first visit does not load.
const NOT_IN_FIRST_LOAD: &[&str] = &[
    "licences.txt",
    "offline.js",
    "save-figure.js",
    "poster.js",
    "plain.css",
    "icons/192.png",
    "search.txt",
    "courses.txt",
    "revise.txt",
    "practice.css",
    "lessons/",
];

/// Renames every file that index.html refers to, directly or through another file, and updates the
/// references. Files without a reference keep their names, because code may load them by name.
pub fn with_hashed_names(files: BTreeMap<String, Vec<u8>>, modules: &Modules) -> Result<Site> {
    let mut renaming =
        Renaming { files: &files, done: BTreeMap::new(), first_load: BTreeSet::new() };
    renaming.finish("index.html", true, &mut vec![])?;
    let reached: BTreeSet<String> = renaming.done.keys().cloned().collect();
    for name in files.keys().filter(|name| !reached.contains(*name)) {
        let content =
            renaming.rewrite(name, |other| reached.contains(other), false, &mut vec![])?;
        renaming.done.insert(name.clone(), (name.clone(), content));
    }
    let done = renaming.done;
    let first_load = renaming.first_load;
    let new_names = |names: &Vec<String>| {
        names.iter().filter_map(|name| Some(done.get(name)?.0.clone())).collect()
    };
    let modules =
        modules.iter().map(|(module, names)| (module.clone(), new_names(names))).collect();
    Ok(Site { files: done.into_values().collect(), first_load, modules })
}

struct Renaming<'a> {
    files: &'a BTreeMap<String, Vec<u8>>,
    /// For each file's old name: its new name and its content.
    done: BTreeMap<String, (String, Vec<u8>)>,
    first_load: BTreeSet<String>,
}

impl Renaming<'_> {
    /// Renames a file after renaming the files that it refers to, because their new names affect
    /// its hash.
    fn finish(&mut self, name: &str, first_load: bool, path: &mut Vec<String>) -> Result<String> {
        if let Some((new_name, _)) = self.done.get(name) {
            return Ok(new_name.clone());
        }
        ensure!(
            !path.iter().any(|seen| seen == name),
            "{} refer to each other in a circle, so no name can contain a hash of the content; \
             break the circle",
            path.join(" and ")
        );
        let first_load =
            first_load && !NOT_IN_FIRST_LOAD.iter().any(|start| name.starts_with(start));
        path.push(name.into());
        let content = self.rewrite(name, |_| true, first_load, path)?;
        path.pop();
        let new_name = if has_ending(name, KEEPS_ITS_NAME) {
            name.into()
        } else {
            hashed_name(name, &content)
        };
        // Pictures in a page's head do not belong to the first load, because they are only loaded
        // for link previews and installed apps.
        if first_load && !name.ends_with(".png") {
            self.first_load.insert(new_name.clone());
        }
        self.done.insert(name.into(), (new_name.clone(), content));
        Ok(new_name)
    }

    fn rewrite(
        &mut self,
        name: &str,
        follow: impl Fn(&str) -> bool,
        first_load: bool,
        path: &mut Vec<String>,
    ) -> Result<Vec<u8>> {
        let original = self.files.get(name).with_context(|| format!("there is no {name}"))?;
        if !has_ending(name, MAY_REFER) {
            return Ok(original.clone());
        }
        // Some files do not belong to the first load: the icons of a web manifest are loaded when
        // somebody installs the app, and the modules of the app when they are needed.
        let first_load = first_load && !name.ends_with(".webmanifest") && name != modules::LINK;
        let mut text =
            String::from_utf8(original.clone()).with_context(|| format!("{name} is not UTF-8"))?;
        let others: Vec<&String> = self.files.keys().filter(|other| *other != name).collect();
        for other in others {
            if other.ends_with(".html")
                || PICTURES.iter().any(|folder| other.starts_with(folder))
                || !follow(other)
            {
                continue;
            }
            let reference = relative(name, other);
            let places = references(&text, &reference);
            if places.is_empty() {
                continue;
            }
            let new_reference = relative(name, &self.finish(other, first_load, path)?);
            for place in places.iter().rev() {
                text.replace_range(*place..place + reference.len(), &new_reference);
            }
        }
        Ok(text.into_bytes())
    }
}

fn has_ending(name: &str, endings: &[&str]) -> bool {
    endings.iter().any(|ending| name.ends_with(ending))
}

pub fn digest(content: &[u8]) -> String {
    Sha256::digest(content).iter().take(4).map(|byte| format!("{byte:02x}")).collect()
}

pub fn hashed_name(name: &str, content: &[u8]) -> String {
    let hash = digest(content);
    let stem_end =
        name.rfind('.').filter(|dot| *dot > name.rfind('/').map_or(0, |slash| slash + 1));
    let (stem, extension) = name.split_at(stem_end.unwrap_or(name.len()));
    format!("{stem}-{hash}{extension}")
}

/// The name from which `hashed_name` has made this one.
pub fn without_hash(name: &str) -> String {
    let original = || {
        let (stem, extension) = name.rsplit_once('.')?;
        let (stem, hash) = stem.rsplit_once('-')?;
        (hash.len() == 8 && hash.bytes().all(|byte| byte.is_ascii_hexdigit()))
            .then(|| format!("{stem}.{extension}"))
    };
    original().unwrap_or_else(|| name.into())
}

/// The relative address of `to` in the file `from`.
fn relative(from: &str, to: &str) -> String {
    let folders: Vec<&str> =
        from.rsplit_once('/').map_or(vec![], |(folder, _)| folder.split('/').collect());
    let steps: Vec<&str> = to.split('/').collect();
    let shared = folders.iter().zip(&steps[..steps.len() - 1]).take_while(|(a, b)| a == b).count();
    let up = "../".repeat(folders.len() - shared);
    format!("{up}{}", steps[shared..].join("/"))
}

/// Finds the offsets where `reference` is a complete URL: between quotes or in `url()`, possibly
/// with `./` before it and a query or fragment after it.
fn references(text: &str, reference: &str) -> Vec<usize> {
    let stands_alone = |start: usize| {
        let before = &text[..start];
        let before =
            before.strip_suffix("./").filter(|before| !before.ends_with('.')).unwrap_or(before);
        let after = &text[start + reference.len()..];
        before.ends_with(['"', '\'', '`', '('])
            && after.starts_with(['"', '\'', '`', ')', '?', '#'])
    };
    text.match_indices(reference)
        .map(|(start, _)| start)
        .filter(|start| stands_alone(*start))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site(files: &[(&str, &str)]) -> Result<Site> {
        with_hashed_names(
            files.iter().map(|(name, text)| (name.to_string(), text.as_bytes().to_vec())).collect(),
            &Modules::new(),
        )
    }

    #[test]
    fn names_follow_content_through_every_reference() {
        let build = |wasm: &str| {
            site(&[
                ("index.html", r#"<link href="css/a.css"><script src="app.js"></script> app.js"#),
                ("app.js", "new URL('app_bg.wasm', import.meta.url)"),
                ("app_bg.wasm", wasm),
                ("css/a.css", "url(../font.woff2) url(\"./b.svg#x\")"),
                ("css/b.svg", "<svg/>"),
                ("font.woff2", "font"),
                ("embed.js", "'app.js'"),
                ("unused.js", "'font.woff2' 'embed.js'"),
            ])
            .unwrap()
        };
        let one = build("1");
        let two = build("2");
        let name = |site: &Site, start: &str| {
            site.files.keys().find(|name| name.starts_with(start)).unwrap().clone()
        };
        let text = |site: &Site, name: &str| String::from_utf8(site.files[name].clone()).unwrap();
        assert_ne!(name(&one, "app-"), name(&two, "app-"), "the wasm's name is part of app.js");
        assert_eq!(name(&one, "css/a-"), name(&two, "css/a-"));
        let page = text(&one, "index.html");
        assert!(page.contains(&format!("src=\"{}\"", name(&one, "app-"))), "{page}");
        assert!(
            page.ends_with(" app.js"),
            "a file name in the page's text is not a reference: {page}"
        );
        assert!(
            text(&one, &name(&one, "css/a-")).contains(&format!("url(../{})", name(&one, "font-")))
        );
        assert!(text(&one, "embed.js").contains(&name(&one, "app-")));
        assert!(text(&one, "unused.js").contains("'embed.js'"));
        assert!(one.first_load.contains(&name(&one, "app_bg-")));
        assert!(!one.first_load.contains("embed.js"));
    }

    #[test]
    fn a_circle_is_an_error_and_not_a_hang() {
        let circle = site(&[("index.html", "'a.js'"), ("a.js", "'b.js'"), ("b.js", "'a.js'")]);
        assert!(circle.err().unwrap().to_string().contains("a.js and b.js"));
    }
}
