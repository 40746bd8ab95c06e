//! Downloads programs of Chrome for Testing into `target`. It calls `curl`, which comes with macOS
//! and Windows, because TLS in Rust would add a minute to every first build.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::io::Cursor;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail, ensure};
use serde_json::Value;

const LISTS: &str = "https://googlechromelabs.github.io/chrome-for-testing";

#[derive(Clone, Copy)]
pub enum Product {
    Driver,
    HeadlessShell,
}

impl Product {
    fn name(self) -> &'static str {
        match self {
            Product::Driver => "chromedriver",
            Product::HeadlessShell => "chrome-headless-shell",
        }
    }
}

pub struct Downloads {
    /// The address of the folder with the lists of versions.
    lists: String,
    folder: PathBuf,
    platform: &'static str,
    /// If this is false, only earlier downloads are found.
    may_download: bool,
}

impl Downloads {
    pub fn new(may_download: bool) -> Result<Downloads> {
        let platform = match (OS, ARCH) {
            ("linux", "x86_64") => "linux64",
            ("linux", "aarch64") => "linux-arm64",
            ("macos", "aarch64") => "mac-arm64",
            ("macos", _) => "mac-x64",
            ("windows", "x86") => "win32",
            ("windows", _) => "win64",
            _ => bail!("they are not installed, and cannot be downloaded for {OS} on {ARCH}"),
        };
        Ok(Downloads {
            lists: LISTS.into(),
            folder: super::in_target("chrome"),
            platform,
            may_download,
        })
    }

    /// The path of a program of this milestone, or else of the stable version. It is downloaded
    /// only once.
    pub fn get(&self, product: Product, milestone: Option<u32>) -> Result<PathBuf> {
        let name = product.name();
        let platform = self.platform;
        let home =
            self.folder.join(milestone.map_or("stable".into(), |milestone| milestone.to_string()));
        let package = format!("{name}-{platform}");
        let program = home.join(&package).join(format!("{name}{EXE_SUFFIX}"));
        if program.is_file() {
            return Ok(program);
        }
        ensure!(self.may_download, "{name} is missing");
        // Look up the archive's address in Google's list of versions.
        let (list, version) = match milestone {
            Some(milestone) => {
                ("latest-versions-per-milestone", format!("/milestones/{milestone}"))
            }
            None => ("last-known-good-versions", "/channels/Stable".into()),
        };
        let list: Value =
            serde_json::from_slice(&fetch(&format!("{}/{list}-with-downloads.json", self.lists))?)?;
        let files = list.pointer(&format!("{version}/downloads/{name}")).and_then(Value::as_array);
        let file = files.into_iter().flatten().find(|file| file["platform"] == platform);
        let url = file.and_then(|file| file["url"].as_str());
        let url = url.with_context(|| {
            format!("Chrome for Testing has no {name} for {platform} in {version}")
        })?;
        eprintln!("Downloading {url} into {}", home.display());
        // An interrupted run must not leave half a program where the next run would find it.
        let unfinished = home.join("unfinished");
        zip::ZipArchive::new(Cursor::new(fetch(url)?))?.extract(&unfinished)?;
        fs::rename(unfinished.join(&package), home.join(&package))?;
        ensure!(program.is_file(), "{url} has no {name}");
        Ok(program)
    }
}

fn fetch(url: &str) -> Result<Vec<u8>> {
    let mut curl = Command::new("curl");
    curl.args(["--fail", "--silent", "--show-error", "--location", "--connect-timeout", "20"]);
    let output = curl.args(["--noproxy", "127.0.0.1", "--url", url]).stdin(Stdio::null()).output();
    let output = output.context("could not run curl")?;
    ensure!(
        output.status.success(),
        "could not download {url}: {}",
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(output.stdout)
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;
    use static_server::{Server, Site};
    use std::io::Write;

    #[test]
    fn a_driver_is_downloaded_once_for_its_milestone() {
        if super::super::on_path("curl").is_none() {
            return eprintln!("skipped, because curl is not installed");
        }
        let root =
            std::env::temp_dir().join(format!("moving-parts-downloads-{}", std::process::id()));
        fs::create_dir_all(&root).unwrap();
        let server = Server::start(Site::new(&root), 0).unwrap();
        let mut archive = zip::ZipWriter::new(fs::File::create(root.join("driver.zip")).unwrap());
        let executable = zip::write::SimpleFileOptions::default().unix_permissions(0o755);
        archive
            .start_file(format!("chromedriver-mac-arm64/chromedriver{EXE_SUFFIX}"), executable)
            .unwrap();
        archive.write_all(b"a driver").unwrap();
        archive.finish().unwrap();
        let files = json!([
            { "platform": "linux64", "url": format!("{}other.zip", server.url()) },
            { "platform": "mac-arm64", "url": format!("{}driver.zip", server.url()) },
        ]);
        let list = json!({ "milestones": { "141": { "downloads": { "chromedriver": files } } } });
        fs::write(root.join("latest-versions-per-milestone-with-downloads.json"), list.to_string())
            .unwrap();

        let mut downloads = Downloads {
            lists: server.origin(),
            folder: root.join("got"),
            platform: "mac-arm64",
            may_download: true,
        };
        let driver = downloads.get(Product::Driver, Some(141)).unwrap();
        assert_eq!(fs::read(&driver).unwrap(), b"a driver");
        #[cfg(unix)]
        assert_eq!(
            std::os::unix::fs::PermissionsExt::mode(&driver.metadata().unwrap().permissions())
                & 0o100,
            0o100
        );
        let too_new = downloads.get(Product::Driver, Some(142)).unwrap_err().to_string();
        assert!(too_new.contains("no chromedriver for mac-arm64 in /milestones/142"), "{too_new}");
        downloads.may_download = false;
        assert_eq!(downloads.get(Product::Driver, Some(141)).unwrap(), driver);
        assert!(downloads.get(Product::HeadlessShell, None).is_err());
        fs::remove_dir_all(root).unwrap();
    }
}
