//! `--pictures`: draws the PNG files that are icons and pictures for link previews.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use moving_parts::previews;
use moving_parts::sim::digest;
use serde_json::json;

use crate::browser::Surroundings;
use crate::driver::Driver;

/// Draws all pictures. Also writes each `tests/pictures.txt`, with a digest of each picture's SVG,
/// so that a test can find outdated pictures. The current folder must be the root of the clone.
pub fn make(driver: &Driver) -> Result<()> {
    let icon = fs::read_to_string("assets/icon.svg")
        .context("assets/icon.svg is missing; run this in the root of the clone")?;
    let session = driver.session(Surroundings::default())?;
    // The lines of each file with digests.
    let mut made: BTreeMap<String, String> = BTreeMap::new();
    for picture in previews::pictures(&icon) {
        let (width, height) = picture.size;
        let metrics =
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
        session.cdp("Emulation.setDeviceMetricsOverride", metrics)?;
        let clear = json!({ "color": { "r": 0, "g": 0, "b": 0, "a": 0 } });
        session.cdp("Emulation.setDefaultBackgroundColorOverride", clear)?;
        let page = format!(
            "<!doctype html><style>body{{margin:0}}body>svg{{display:block}}</style>{}",
            picture.svg
        );
        session.goto(&format!("data:text/html;charset=utf-8;base64,{}", STANDARD.encode(page)))?;
        let answer = session.cdp("Page.captureScreenshot", json!({ "format": "png" }))?;
        let bytes =
            STANDARD.decode(answer["data"].as_str().context("the browser sent no picture")?)?;
        ensure!(bytes.starts_with(b"\x89PNG"), "{} is not a PNG", picture.file);
        let file = Path::new(&picture.file);
        fs::create_dir_all(file.parent().context("a folder")?)?;
        println!("{} {} bytes", file.display(), bytes.len());
        fs::write(file, bytes).with_context(|| format!("could not write {}", file.display()))?;
        writeln!(
            made.entry(picture.digests).or_default(),
            "{} {:016x}",
            picture.file,
            digest(&picture.svg)
        )?;
    }
    made.iter().try_for_each(|(file, lines)| {
        fs::write(file, lines).with_context(|| format!("could not write {file}"))
    })
}
