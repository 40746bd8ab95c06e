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
/// Folders of pictures, which keep their names because the app builds those names at run time.
const PICTURES: &[&str] = &["thumbnails/", "front/"];
/// Extensions of text files, which may refer to other files.
const MAY_REFER: &[&str] = &[".html", ".css", ".js", ".mjs", ".json", ".webmanifest"];

/// Prefixes of the files that index.html refers to, but that a first visit does not load.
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
    "algorithm.css",
    "lessons/",
];

/// Renames every file that index.html refers to, directly or through another file, and updates the
/// references. Files without a reference keep their names, because code may load them by name.
pub fn with_hashed_names(files: BTreeMap<String, Vec<u8>>, modules: &Modules) -> Result<Site> {
    let mut renaming =
        Renaming { files: &files, done: BTreeMap::new(), first_load: BTreeSet::new() };
    renaming.rename("index.html", Load::First, &mut vec![])?;

    // The other files keep their names, but may refer to files that have been renamed.
    let reached: BTreeSet<String> = renaming.done.keys().cloned().collect();
    for name in files.keys().filter(|name| !reached.contains(*name)) {
        let is_reached = |other: &str| reached.contains(other);
        let content = renaming.rewrite(name, is_reached, Load::Later, &mut vec![])?;
        renaming.done.insert(name.clone(), (name.clone(), content));
    }

    let Renaming { done, first_load, .. } = renaming;
    let new_name = |name: &String| done.get(name).map(|(new_name, _)| new_name.clone());
    let modules = modules
        .iter()
        .map(|(module, names)| (module.clone(), names.iter().filter_map(new_name).collect()))
        .collect();
    Ok(Site { files: done.into_values().collect(), first_load, modules })
}

/// When a browser loads a file: with the front page, or on demand.
#[derive(Clone, Copy, PartialEq)]
enum Load {
    First,
    Later,
}

/// A depth-first walk along the references between files.
struct Renaming<'a> {
    files: &'a BTreeMap<String, Vec<u8>>,
    /// For each file's old name: its new name and its content.
    done: BTreeMap<String, (String, Vec<u8>)>,
    /// The new names of the files that a first visit loads.
    first_load: BTreeSet<String>,
}

impl Renaming<'_> {
    /// Renames a file after renaming the files that it refers to, because their new names affect
    /// its hash. `path` lists the files that led here. Returns the new name.
    fn rename(&mut self, name: &str, mut load: Load, path: &mut Vec<String>) -> Result<String> {
        if let Some((new_name, _)) = self.done.get(name) {
            return Ok(new_name.clone());
        }
        ensure!(
            !path.iter().any(|seen| seen == name),
            "{} refer to each other in a circle, so no name can contain a hash of the content; \
             break the circle",
            path.join(" and ")
        );
        if NOT_IN_FIRST_LOAD.iter().any(|prefix| name.starts_with(prefix)) {
            load = Load::Later;
        }

        path.push(name.into());
        let content = self.rewrite(name, |_| true, load, path)?;
        path.pop();
        let new_name = if has_ending(name, KEEPS_ITS_NAME) {
            name.into()
        } else {
            hashed_name(name, &content)
        };
        // Pictures in a page's head do not belong to the first load, because they are only loaded
        // for link previews and installed apps.
        if load == Load::First && !name.ends_with(".png") {
            self.first_load.insert(new_name.clone());
        }
        self.done.insert(name.into(), (new_name.clone(), content));
        Ok(new_name)
    }

    /// Returns a file's content with new names for the files that it refers to. Only references to
    /// files that `follow` accepts are replaced.
    fn rewrite(
        &mut self,
        name: &str,
        follow: impl Fn(&str) -> bool,
        mut load: Load,
        path: &mut Vec<String>,
    ) -> Result<Vec<u8>> {
        let original = self.files.get(name).with_context(|| format!("there is no {name}"))?;
        if !has_ending(name, MAY_REFER) {
            return Ok(original.clone());
        }
        // Some files do not belong to the first load: the icons of a web manifest are loaded when
        // somebody installs the app, and the modules of the app when they are needed.
        if name.ends_with(".webmanifest") || name == modules::LINK {
            load = Load::Later;
        }
        let mut text =
            String::from_utf8(original.clone()).with_context(|| format!("{name} is not UTF-8"))?;
        let others: Vec<&String> = self.files.keys().filter(|other| *other != name).collect();
        for other in others {
            let is_picture = PICTURES.iter().any(|folder| other.starts_with(folder));
            if other.ends_with(".html") || is_picture || !follow(other) {
                continue;
            }
            let reference = relative(name, other);
            let places = references(&text, &reference);
            if places.is_empty() {
                continue;
            }
            let new_reference = relative(name, &self.rename(other, load, path)?);
            // From the end, so that the earlier offsets stay valid.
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

/// The first eight hexadecimal digits of the content's SHA-256.
pub fn digest(content: &[u8]) -> String {
    Sha256::digest(content).iter().take(4).map(|byte| format!("{byte:02x}")).collect()
}

/// Turns `app.js` into a name such as `app-1f0c93ab.js`.
pub fn hashed_name(name: &str, content: &[u8]) -> String {
    let hash = digest(content);
    let file_name_start = name.rfind('/').map_or(0, |slash| slash + 1);
    let extension_start = name.rfind('.').filter(|dot| *dot > file_name_start);
    let (stem, extension) = name.split_at(extension_start.unwrap_or(name.len()));
    format!("{stem}-{hash}{extension}")
}

/// The name from which `hashed_name` has made this one.
pub fn without_hash(name: &str) -> String {
    let is_hash = |text: &str| text.len() == 8 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    if let Some((hashed_stem, extension)) = name.rsplit_once('.')
        && let Some((stem, hash)) = hashed_stem.rsplit_once('-')
        && is_hash(hash)
    {
        return format!("{stem}.{extension}");
    }
    name.into()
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
        // `./` may precede the reference, but `../` makes it another file's.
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
