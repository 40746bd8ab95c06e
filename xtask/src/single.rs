//! Builds the single file that contains the whole app and opens from a disk without a network.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};

use crate::packer::Packer;

pub const NAME: &str = "moving-parts.html";
const PROGRAM: &str = include_str!("single.js");

/// Makes the single file from `files`, whose names have no hashes yet.
pub fn file(files: &BTreeMap<String, Vec<u8>>, packer: &Packer) -> Result<String> {
    let text = |name: &str| -> Result<&str> {
        let bytes = files.get(name).with_context(|| format!("there is no {name}"))?;
        Ok(std::str::from_utf8(bytes)?)
    };
    let packed_files = packed_files(files);
    let list: Vec<(&String, usize)> = packed_files.iter().map(|(name, bytes)| (*name, bytes.len())).collect();
    let packed = packer.lzma(&Vec::from_iter(packed_files.iter().map(|(_, bytes)| &bytes[..])).concat())?;

    let mut program = PROGRAM.to_string();
    for (old, new) in [
        ("const LIST = [];", format!("const LIST = {};", serde_json::to_string(&list)?)),
        ("const BYTES = 0;", format!("const BYTES = {};", packed.len())),
        ("/* LOADER */", loader(text("loader.js")?)?),
        ("/* APP */", app(text("app.js")?)?),
    ] {
        ensure!(program.contains(old), "single.js has no `{old}`");
        program = program.replacen(old, &new, 1);
    }
    let (boot, style) = (text("boot.js")?, text(crate::site::STYLE)?);
    for (name, text) in [("a script", program.as_str()), ("boot.js", boot), ("a style sheet", style)] {
        let text = text.to_lowercase();
        let breaks_page = ["</script", "<!--", "</style"].iter().any(|tag| text.contains(tag));
        ensure!(!breaks_page, "{name} contains a tag that would end its element too early");
    }
    let hash = |text: &str| format!("'sha256-{}'", STANDARD.encode(Sha256::digest(text)));
    let icon = format!("data:image/svg+xml;base64,{}", STANDARD.encode(text("icon.svg")?));
    Ok(format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; \
         script-src {} {} 'wasm-unsafe-eval'; style-src {}; img-src data: blob:; worker-src blob:; \
         base-uri 'none'; form-action 'none'\">\n\
         <title>Moving Parts</title>\n<meta name=\"color-scheme\" content=\"light dark\">\n\
         <link rel=\"icon\" href=\"{icon}\">\n<style>{style}</style>\n</head>\n<body>\n\
         <p id=\"loading\" role=\"status\">Loading…</p>\n\
         <noscript><p class=\"loading-problem\">Moving Parts runs its simulations in your browser, so it needs \
         JavaScript. Nothing you enter leaves the page.</p></noscript>\n\
         <script type=\"text/plain\" id=\"files\">\n{}</script>\n\
         <script type=\"module\" id=\"program\">{program}</script>\n<script>{boot}</script>\n</body>\n</html>\n",
        hash(&program),
        hash(boot),
        hash(style),
        printable(&packed),
    ))
}

/// The files that the app fetches. Articles come without their stills. Their other pictures have no address here, so
/// the app fetches those as well.
fn packed_files(files: &BTreeMap<String, Vec<u8>>) -> Vec<(&String, Vec<u8>)> {
    let mut packed = Vec::new();
    for (name, bytes) in files {
        let is_picture = ["thumbnails/", "charts/", "front/"].iter().any(|folder| name.starts_with(folder));
        if is_picture || name.ends_with(".wasm") || name.ends_with(".txt") {
            packed.push((name, bytes.clone()));
        } else if name.ends_with(".html") {
            let page = String::from_utf8_lossy(bytes)
                .replace(" src=\"", " data-src=\"")
                .replace(" srcset=\"", " data-srcset=\"");
            packed.push((name, page.into_bytes()));
        }
    }
    packed
}

/// Rewrites `loader.js`, a module, as a block of code that fills the object `loader` with the module's exports.
fn loader(script: &str) -> Result<String> {
    let mut out = String::new();
    for line in script.lines() {
        let line = match line.strip_prefix("export const ").and_then(|rest| rest.split_once(" = ")) {
            Some((name, value)) => format!("const {name} = loader.{name} = {value}"),
            None => line.to_string(),
        };
        ensure!(
            !line.starts_with("export") && !line.starts_with("import "),
            "loader.js has an unexpected line: {line}"
        );
        out += &line.replace("import.meta.url", "\"file:///\"");
        out.push('\n');
    }
    Ok(out)
}

/// Rewrites `app.js`, a module, as a block of code that fills the object `app` with the module's exports.
fn app(script: &str) -> Result<String> {
    let mut out = String::new();
    for line in script.lines() {
        let line = if let Some((name, _)) = line.strip_prefix("import * as ").and_then(|rest| rest.split_once(" from "))
        {
            format!("const {name} = loader;")
        } else if line.starts_with("export {") {
            ensure!(line == "export { initSync, __wbg_init as default };", "app.js has an unexpected line: {line}");
            "app.initSync = initSync; app.init = __wbg_init;".into()
        } else {
            line.strip_prefix("export ").unwrap_or(line).to_string()
        };
        ensure!(!line.starts_with("import "), "app.js has an unexpected line: {line}");
        out += &line.replace("import.meta.url", "\"file:///\"");
        out.push('\n');
    }
    Ok(out)
}

/// Encodes bytes in base 93 (printable ASCII except space and `<`): two characters per 13 bits, lowest bits first.
fn printable(bytes: &[u8]) -> String {
    let digit = |value: u32| char::from(33 + value as u8 + u8::from(value > 26));
    let mut out = String::with_capacity(bytes.len() * 16 / 13 + 8);
    let (mut held, mut bits, mut column) = (0u32, 0, 0);
    let mut put = |value: u32| {
        out.extend([digit(value / 93), digit(value % 93)]);
        column += 2;
        if column == 1000 {
            out.push('\n');
            column = 0;
        }
    };
    for byte in bytes {
        held |= u32::from(*byte) << bits;
        bits += 8;
        if bits >= 13 {
            put(held & 0x1fff);
            held >>= 13;
            bits -= 13;
        }
    }
    if bits > 0 {
        put(held);
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn printable_text_decodes_to_the_same_bytes() {
        let bytes: Vec<u8> = (0..5000u32).map(|i| (i * i % 251) as u8).collect();
        let text = printable(&bytes);
        assert!(text.chars().all(|c| c == '\n' || (c.is_ascii_graphic() && c != '<')));
        let digits: Vec<u32> =
            text.bytes().filter(|b| *b > 32).map(|b| u32::from(b) - 33 - u32::from(b > 60)).collect();
        let (mut back, mut held, mut bits) = (Vec::new(), 0u32, 0);
        for pair in digits.chunks(2) {
            held |= (pair[0] * 93 + pair[1]) << bits;
            bits += 13;
            while bits > 7 {
                back.push(held as u8);
                held >>= 8;
                bits -= 8;
            }
        }
        assert_eq!(back[..bytes.len()], bytes);
    }

    #[test]
    fn modules_become_blocks() {
        let loader =
            loader("let a;\nexport const connect = (b) => { a = b; };\nnew URL(\"x\", import.meta.url)").unwrap();
        assert!(
            loader.contains("const connect = loader.connect = (b)") && loader.contains("new URL(\"x\", \"file:///\")")
        );
        let app = app("import * as import1 from \"./loader.js\"\nexport function start() {\n}\n\
                       export { initSync, __wbg_init as default };")
        .unwrap();
        assert_eq!(
            app,
            "const import1 = loader;\nfunction start() {\n}\napp.initSync = initSync; app.init = __wbg_init;\n"
        );
    }
}
