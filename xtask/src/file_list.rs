//! `files.json`: which file of a build is needed for what. The service worker, Share and
//! `moving-parts copy --only` choose their files from it. Its name has a hash of all that it lists,
//! and every page names it, so it also identifies the build.

use std::collections::BTreeMap;

use anyhow::Result;
use serde_json::json;

use crate::hashing::{digest, hashed_name, without_hash};
use crate::licences;
use crate::linker::APP;
use crate::linker::plan::{EXTRAS, FIGURE};
use crate::notices::NOT_FOUND;
use crate::site::{Files, Site, WORKER};
use crate::sizes::HEADLINES;

pub const NAME: &str = "files.json";

/// The modules that a figure may load, besides those of its explainer.
const FIGURE_MODULES: [&str; 14] = [
    APP,
    FIGURE,
    "lesson",
    "algorithm",
    "prediction",
    "panels",
    "charts",
    "question_chart",
    "calculator",
    "own_lesson",
    "own_figure",
    "dialogs",
    "link_parsers",
    "worker",
];
/// The page of a figure, and what it loads besides the program.
const FRAME: [&str; 10] = [
    "app.html",
    "boot.js",
    "start.js",
    "loader.js",
    "app.js",
    "worker.js",
    "style.css",
    "algorithm.css",
    "icon.svg",
    licences::NAME,
];
/// Prefixes of the names of the front page's files, which every first visit stores.
const FRONT_PAGE: [&str; 5] = ["app", "front.wasm", "index.html", "link_parsers.wasm", "worker."];
/// The files that are stored with the first topic, so that the reader can go from its article to
/// Explore and to Share without a network. With those of the front page, they are the core.
const SIMULATOR: [&str; 12] = [
    "algorithm.wasm",
    "article.wasm",
    "breaking.wasm",
    "calculator.wasm",
    "charts.wasm",
    "dialogs.wasm",
    "export.wasm",
    "figures.txt",
    "lessons/glossary.txt",
    "prediction.wasm",
    "question_chart.wasm",
    "screens.wasm",
];
/// Prefixes of the files that are not listed. Live figures replace the static pictures in
/// `stills/`, and the other files are for web servers.
const UNLISTED: [&str; 5] = ["stills/", "sitemap.xml", "_headers", NOT_FOUND, WORKER];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Role {
    /// The program and the texts of a figure.
    Figure,
    /// The page that holds a figure: see `FRAME`.
    Frame,
    /// What only another site's page loads.
    Post,
    /// What no figure needs.
    Site,
}

/// A file's role, and its topic if it has one. `name` has no hash.
fn purpose<'a>(name: &str, slugs: &[&'a str]) -> (Role, Option<&'a str>) {
    let (folder, rest) = name.split_once('/').unwrap_or(("", name));
    let stem = rest.split(['/', '.']).next().unwrap_or_default();
    // The page of a deeper chapter is `TOPIC--LESSON.html`.
    let stem = stem.split("--").next().unwrap_or(stem);
    let mut slug = stem;
    for suffix in [EXTRAS, "-light", "-dark", "-phone"] {
        slug = slug.trim_end_matches(suffix);
    }
    let slug = slug.replace('_', "-");

    // Other files at the top level only happen to have a topic's name, such as `search.txt`.
    let is_module = name.ends_with(".wasm");
    let may_have_topic = is_module || !folder.is_empty() || name.ends_with(".html");
    let topic =
        if may_have_topic { slugs.iter().copied().find(|known| *known == slug) } else { None };

    let role = match folder {
        "lessons" if stem == "exercises" => Role::Site,
        "lessons" => Role::Figure,
        "posters" | "cards" => Role::Post,
        "" if is_module && (topic.is_some() || FIGURE_MODULES.contains(&stem)) => Role::Figure,
        "" if name == "embed.js" => Role::Post,
        "" if FRAME.contains(&name) => Role::Frame,
        _ => Role::Site,
    };
    (role, topic)
}

/// Whether the front page's first screen needs this file. It needs the pictures of its figures, and
/// the thumbnails of the headline topics.
fn is_for_front_page(name: &str, topic: Option<&str>) -> bool {
    match topic {
        None => FRONT_PAGE.iter().any(|start| name.starts_with(start)),
        Some(slug) if name == format!("thumbnails/{slug}.svg") => HEADLINES.contains(&slug),
        Some(_) => name.starts_with("front/"),
    }
}

pub fn is_listed(name: &str) -> bool {
    !UNLISTED.iter().any(|start| name.starts_with(start))
}

/// The single file needs no pictures for link previews, for an installed app, or for a topic's
/// default figure: a figure from there has its author's poster.
pub fn is_in_single_file(name: &str) -> bool {
    let is_left_out = ["cards/", "icons/", "posters/"].iter().any(|it| name.starts_with(it));
    is_listed(name) && (!is_left_out || name == "posters/blank.svg")
}

/// The order of the files in the single file, which unpacks from its start as far as it has to.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Urgency {
    /// What the front page, an article or a simulator needs, whatever its topic.
    AnyTopic,
    HeadlineTopic,
    /// The modules of editors, exams and the like.
    Tool,
    OtherTopic,
}

/// `name` has no hash.
pub fn urgency(name: &str, slugs: &[&str]) -> Urgency {
    let (role, topic) = purpose(name, slugs);
    if is_for_front_page(name, topic) || name.starts_with("thumbnails/") {
        return Urgency::AnyTopic;
    }
    let is_tool = role == Role::Site && name.ends_with(".wasm") && !SIMULATOR.contains(&name);
    match topic {
        None if is_tool => Urgency::Tool,
        None => Urgency::AnyTopic,
        Some(slug) if HEADLINES.contains(&slug) => Urgency::HeadlineTopic,
        Some(_) => Urgency::OtherTopic,
    }
}

/// The digests of the HTML pages, taken before hashed file names are written into them. A page thus
/// counts as unchanged if only the files that it refers to have changed.
pub fn page_digests(files: &Files) -> BTreeMap<String, String> {
    files
        .iter()
        .filter(|(name, _)| name.ends_with(".html"))
        .map(|(name, page)| (name.clone(), digest(page)))
        .collect()
}

/// Adds the list to the site, and its name to the pages and the service worker. `gzip` has the size
/// of each listed file.
pub fn add(
    site: &mut Site,
    slugs: &[&str],
    pages: &BTreeMap<String, String>,
    gzip: &BTreeMap<String, usize>,
) -> Result<()> {
    let entry = |(name, gzip): (&String, &usize)| {
        let bytes = &site.files[name];
        let (role, topic) = purpose(&without_hash(name), slugs);
        let role = format!("{role:?}").to_lowercase();
        let digest = pages.get(name).cloned().unwrap_or(digest(bytes));
        let is_front = is_for_front_page(&without_hash(name), topic);
        let is_core = is_front || SIMULATOR.contains(&without_hash(name).as_str());
        json!({
            "name": name,
            "digest": digest,
            "bytes": bytes.len(),
            "gzip": gzip,
            "role": role,
            "topic": topic,
            "front": is_front,
            "core": is_core,
        })
    };
    let entries: Vec<_> = gzip.iter().map(entry).collect();
    let list = serde_json::to_vec(&entries)?;
    let list_name = hashed_name(NAME, &list);

    let old_reference = format!("\"{NAME}\"");
    let new_reference = format!("\"{list_name}\"");
    for (name, content) in &mut site.files {
        if name.ends_with(".html") || name == WORKER {
            let text = str::from_utf8(content)?;
            *content = text.replacen(&old_reference, &new_reference, 1).into_bytes();
        }
    }
    site.files.insert(list_name, list);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_belongs_to_the_topic_that_it_is_named_after() {
        let of = |name| purpose(name, &["hash-ring", "search", "cap", "capacity"]);
        assert_eq!(of("hash_ring_extras.wasm"), (Role::Figure, Some("hash-ring")));
        assert_eq!(of("lessons/capacity.txt"), (Role::Figure, Some("capacity")));
        assert_eq!(of("lessons/hash-ring--rust.txt"), (Role::Figure, Some("hash-ring")));
        assert_eq!(of("lessons/glossary.txt"), (Role::Figure, None));
        assert_eq!(of("posters/cap-dark.svg"), (Role::Post, Some("cap")));
        assert_eq!(of("charts/cap/strong.2-x.svg"), (Role::Site, Some("cap")));
        assert_eq!(of("search.html"), (Role::Site, Some("search")));
        assert_eq!(of("hash-ring--copies.html"), (Role::Site, Some("hash-ring")));
        assert_eq!(of("search.txt"), (Role::Site, None), "the index of the site's search");
        assert_eq!(of("checked.html"), (Role::Site, None));
    }

    #[test]
    fn a_first_visit_stores_the_pictures_of_the_first_screen() {
        let of = |name| is_for_front_page(name, purpose(name, &["kafka", "raft"]).1);
        assert!(
            ["front/kafka.svg", "front/kafka-phone.svg", "thumbnails/kafka.svg"]
                .into_iter()
                .all(of)
        );
        assert!(!["thumbnails/raft.svg", "kafka.wasm", "screens.wasm"].into_iter().any(of));
    }

    #[test]
    fn the_single_file_begins_with_what_the_front_page_needs() {
        let mut names = ["raft.wasm", "editor.wasm", "kafka.wasm", "thumbnails/raft.svg"];
        names.sort_by_key(|name| urgency(name, &["kafka", "raft"]));
        assert_eq!(names, ["thumbnails/raft.svg", "kafka.wasm", "editor.wasm", "raft.wasm"]);
    }

    #[test]
    fn every_change_gives_the_pages_and_the_worker_another_name() {
        let built = |picture: &str| {
            let files =
                [("a.html", "\"files.json\""), (WORKER, "\"files.json\""), ("b.svg", picture)];
            let files = Files::from(files.map(|(name, text)| (name.into(), text.into())));
            let pages = page_digests(&files);
            let gzip = BTreeMap::from([("b.svg".into(), 1)]);
            let mut site = Site { files, ..Site::default() };
            add(&mut site, &[], &pages, &gzip).unwrap();
            let name = String::from_utf8(site.files["a.html"].clone()).unwrap();
            assert!(
                site.files.contains_key(name.trim_matches('"'))
                    && site.files[WORKER] == name.as_bytes()
            );
            name
        };
        assert_ne!(built("1"), built("2"));
    }
}
