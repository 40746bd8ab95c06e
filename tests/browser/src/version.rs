//! A second version of the built site, without a second build.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::page::Page;
use crate::setup;

/// A JavaScript expression for the build of the open page.
pub const BUILD: &str = "document.querySelector('meta[name=files]').content";

/// Removes its files when it is dropped.
pub struct Version {
    pub folder: PathBuf,
    /// The value of `BUILD` in its pages.
    pub build: String,
}

impl Drop for Version {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// Replaces the site at the same address. Files whose names begin like one of `changed` get other
/// names, as do the scripts that lead to modules. The open page computes the digests.
pub fn deploy(page: &mut Page, changed: &[&str]) -> Result<Version> {
    let dist = page.dist().to_path_buf();
    let port = page.port();
    let names = files_in(&dist, "")?;
    let list = names
        .iter()
        .find(|name| name.starts_with("files-"))
        .context("there is no list of files")?;
    let has_module = names
        .iter()
        .any(|it| it.ends_with(".wasm") && changed.iter().any(|start| it.starts_with(start)));
    let scripts: &[&str] = if has_module { &["loader-", "app-", "start-"] } else { &[] };
    let starts = [changed, scripts, &["files-"]].concat();
    let renamed = names.iter().filter(|name| starts.iter().any(|start| name.starts_with(start)));
    let renamed: BTreeMap<&String, String> =
        renamed.filter_map(|name| Some((name, with_other_hash(name)?))).collect();

    let version = Version {
        folder: setup::shared_with_browser(&format!("site-{port}"))?,
        build: renamed[list].clone(),
    };
    // Writing into an earlier copy would change the files of the build, to which it links.
    fs::create_dir(&version.folder)?;
    let with_new_names = |name: &str| -> Result<String> {
        Ok(renamed
            .iter()
            .fold(fs::read_to_string(dist.join(name))?, |text, (old, new)| text.replace(*old, new)))
    };
    let mut listed: Vec<Value> = serde_json::from_str(&with_new_names(list)?)?;
    for name in names.iter().filter(|name| *name != list && *name != "moving-parts.html") {
        let new_name = renamed.get(name).unwrap_or(name);
        let file = version.folder.join(new_name);
        fs::create_dir_all(file.parent().context("a file without a folder")?)?;
        if !name.ends_with(".js") && !name.ends_with(".html") {
            fs::hard_link(dist.join(name), &file)
                .or_else(|_| fs::copy(dist.join(name), &file).map(drop))?;
            continue;
        }
        let text = with_new_names(name)?;
        if let Some(entry) =
            listed.iter_mut().find(|entry| entry["name"] == *new_name && name.ends_with(".js"))
        {
            entry["digest"] = digest(page, &text)?;
        }
        fs::write(file, text)?;
    }
    fs::write(version.folder.join(&version.build), serde_json::to_vec(&listed)?)?;
    page.serve(&dist, "/", 0)?;
    page.serve(&version.folder, "/", port)?;
    Ok(version)
}

fn with_other_hash(name: &str) -> Option<String> {
    let (stem, ending) = name.rsplit_once('.')?;
    Some(format!(
        "{}-22222222.{ending}",
        stem.rsplit_once('-').filter(|(_, hash)| hash.len() == 8)?.0
    ))
}

fn digest(page: &Page, text: &str) -> Result<Value> {
    let script = "return crypto.subtle.digest('SHA-256', new TextEncoder().encode(arguments[0]))
        .then((it) => new DataView(it).getUint32(0).toString(16).padStart(8, '0'))";
    page.run(script, &[json!(text)])
}

/// The paths of all files below `folder`, which is empty or ends with a slash.
pub fn files_in(root: &Path, folder: &str) -> Result<Vec<String>> {
    let mut all = Vec::new();
    for entry in fs::read_dir(root.join(folder))? {
        let name = format!("{folder}{}", entry?.file_name().to_string_lossy());
        match root.join(&name).is_dir() {
            true => all.extend(files_in(root, &format!("{name}/"))?),
            false => all.push(name),
        }
    }
    Ok(all)
}
