//! `cargo xtask package`: the built site as an npm package and as a zip file.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::packer::Packer;
use crate::site::{self, Files, Options, Profile};
use crate::{single, toolchain};

const SITE: &str = "dist";

#[derive(clap::Parser)]
pub struct Package {
    /// Pack the build in this folder, and do not build again
    #[clap(long)]
    from: Option<PathBuf>,
    /// The folder for the two archives
    #[clap(long, default_value = ".")]
    out: PathBuf,
}

impl Package {
    pub fn run(self) -> Result<()> {
        let mut manifest: Value = serde_json::from_slice(&fs::read("package.json")?)?;
        let version = toolchain::app_version()?;
        ensure!(
            manifest["version"] == version,
            "package.json must have the version of Cargo.toml, {version}"
        );
        if self.from.is_none() {
            site::build(&Options::new(Profile::Release), Path::new(SITE))?;
        }
        let built = self.from.unwrap_or(SITE.into());
        ensure!(built.join("embed.js").is_file(), "{} has no build of this app", built.display());
        let mut files = listed_files(&manifest, &built)?;
        // The archives contain the built site, so remove the scripts that npm would otherwise run
        // or warn about.
        manifest.as_object_mut().context("package.json is not an object")?.remove("scripts");
        files.insert("package.json".into(), serde_json::to_vec_pretty(&manifest)?);

        fs::create_dir_all(&self.out)?;
        let name = format!("moving-parts-{version}");
        let tgz = self.out.join(format!("{name}.tgz"));
        let zip = self.out.join(format!("{name}.zip"));
        let packer = Packer::compile()?;
        for (file, archive) in
            [(&tgz, packer.tgz("package", &files)?), (&zip, packer.zip(&name, &files)?)]
        {
            fs::write(file, archive)
                .with_context(|| format!("could not write {}", file.display()))?;
        }
        println!("{}\n{}", tgz.display(), zip.display());
        Ok(())
    }
}

/// Reads the files and folders that `package.json` lists.
fn listed_files(manifest: &Value, built: &Path) -> Result<Files> {
    let mut files = Files::new();
    for name in manifest["files"].as_array().into_iter().flatten().filter_map(Value::as_str) {
        let path = if name == SITE { built } else { Path::new(name) };
        if path.is_dir() {
            let within =
                site::read_tree(path)?.into_iter().filter(|(file, _)| file != single::NAME);
            files.extend(within.map(|(file, bytes)| (format!("{name}/{file}"), bytes)));
        } else {
            files.insert(
                name.into(),
                fs::read(path).with_context(|| format!("could not read {name}"))?,
            );
        }
    }
    Ok(files)
}
