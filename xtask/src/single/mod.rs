//! Pages that have the program inside, and open from a disk: the single file with the whole app,
//! and a saved figure or lecture.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};

use crate::hashing::{hashed_name, without_hash};
use crate::packer::Packer;
use crate::site::{ALGORITHM_STYLE, Addresses, Files, PRACTICE_STYLE, SITE_STYLE, STYLE};
use crate::{glue, licences};

pub const NAME: &str = "moving-parts.html";
/// The pages of a saved figure and a saved lecture, before `assets/save-figure.js` has put files
/// into them. Each has its name and its style sheets.
const EMPTY_PAGES: [(&str, &[&str]); 2] =
    [("saved-figure.txt", &[STYLE, ALGORITHM_STYLE]), ("saved-lecture.txt", &[STYLE, SITE_STYLE])];

/// Makes the single file from `files`, whose names have no hashes yet.
pub fn file(files: &Files, addresses: &Addresses, packer: &Packer) -> Result<String> {
    let packed_files = packed_files(files);
    let list: Vec<(&String, usize)> =
        packed_files.iter().map(|(name, bytes)| (*name, bytes.len())).collect();
    let contents: Vec<&[u8]> = packed_files.iter().map(|(_, bytes)| &bytes[..]).collect();
    let packed = packer.lzma(&contents.concat())?;

    let program = filled(
        script("xtask/src/single/whole.js")?,
        [
            ("const LIST = [];", format!("const LIST = {};", serde_json::to_string(&list)?)),
            ("const BYTES = 0;", format!("const BYTES = {};", packed.len())),
        ],
    )?;
    let page =
        page(files, program, &printable(&packed), &[STYLE, SITE_STYLE, PRACTICE_STYLE], addresses)?;
    Ok(with_site(page, &addresses.url))
}

/// Names the hosted site, to which Share leads when the file is opened from a disk.
fn with_site(page: String, url: &str) -> String {
    if url.is_empty() {
        return page;
    }
    page.replacen("<title>", &format!("<link rel=\"canonical\" href=\"{url}\">\n<title>"), 1)
}

/// The pages that the browser fills when it saves a figure or a lecture, with hashes in their
/// names.
pub fn empty_pages(files: &Files, addresses: &Addresses) -> Result<Files> {
    let empty_page = |(name, sheets): (&str, &[&str])| {
        let page =
            page(files, script("xtask/src/single/figure.js")?, "", sheets, addresses)?.into_bytes();
        Ok((hashed_name(name, &page), page))
    };
    EMPTY_PAGES.into_iter().map(empty_page).collect()
}

/// Reads a script without its comments, and puts the scripts that it imports in place of their
/// imports.
pub fn script(path: impl AsRef<Path>) -> Result<String> {
    let path = path.as_ref();
    let text =
        fs::read_to_string(path).with_context(|| format!("could not read {}", path.display()))?;
    let mut out = String::new();
    for line in glue::without_comments(&text)?.lines() {
        let imported_file = line.strip_prefix("import ").and_then(|rest| rest.split('"').nth(1));
        match imported_file {
            Some(name) => out += &script(path.with_file_name(name))?,
            None => out += &format!("{}\n", line.trim_start_matches("export ")),
        }
    }
    Ok(out)
}

/// Replaces each placeholder in a script by the text that is paired with it.
fn filled(mut program: String, marks: [(&str, String); 2]) -> Result<String> {
    for (old, new) in marks {
        ensure!(program.contains(old), "the script of a single file has no `{old}`");
        program = program.replacen(old, &new, 1);
    }
    Ok(program)
}

/// How a content security policy names an inline script or style sheet.
pub fn policy_hash(text: &str) -> String {
    format!("'sha256-{}'", STANDARD.encode(Sha256::digest(text)))
}

/// `packed` is the text from which `program` takes the app's files.
fn page(
    files: &Files,
    program: String,
    packed: &str,
    sheets: &[&str],
    addresses: &Addresses,
) -> Result<String> {
    let text = |name: &str| -> Result<&str> {
        let file = files.iter().find(|(known, _)| without_hash(known) == name);
        Ok(std::str::from_utf8(file.with_context(|| format!("there is no {name}"))?.1)?)
    };
    let marks = [
        ("void \"LOADER\";", loader(text("loader.js")?)?),
        ("void \"APP\";", app(text("app.js")?)?),
    ];
    let program = format!("\"use strict\";\n{}", filled(program, marks)?);
    let style = sheets.iter().map(|name| text(name)).collect::<Result<String>>()?;
    let boot = text("boot.js")?;
    let style = &*style;
    let licences = text(licences::NAME)?;
    for (name, text) in
        [("a script", &*program), ("boot.js", boot), (STYLE, style), (licences::NAME, licences)]
    {
        let text = text.to_lowercase();
        let breaks_page = ["</script", "<!--", "</style"].iter().any(|tag| text.contains(tag));
        ensure!(!breaks_page, "{name} contains a tag that would end its element too early");
    }
    let icon = format!("data:image/svg+xml;base64,{}", STANDARD.encode(text("icon.svg")?));
    Ok(format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; \
         script-src {} {} 'wasm-unsafe-eval'; style-src {}; img-src data: blob:; worker-src blob:; \
         base-uri 'none'; form-action 'none'\">\n\
         <title>Moving Parts</title>\n<meta name=\"color-scheme\" content=\"light dark\">\n\
         <meta name=\"repository\" content=\"{}\">\n\
         <link rel=\"icon\" href=\"{icon}\">\n<style>{style}</style>\n</head>\n<body>\n\
         <p id=\"loading\" role=\"status\">Loading…</p>\n\
         <noscript><p class=\"loading-problem\">Moving Parts runs its simulations in your \
         browser, so it needs \
         JavaScript. Nothing you enter leaves the page.</p></noscript>\n\
         <script type=\"text/plain\" id=\"files\">\n{packed}</script>\n\
         <script type=\"module\" id=\"program\">{program}</script>\n<script>{boot}</script>\n\
         <script type=\"text/plain\" id=\"licences\">{licences}</script>\n</body>\n</html>\n",
        policy_hash(&program),
        policy_hash(boot),
        policy_hash(style),
        addresses.repository.trim_end_matches('/'),
    ))
}

/// The files that the app fetches. Articles come without their placeholder pictures (`stills/`).
/// Their other pictures have no URL in a single file, so `src` becomes `data-src`, and the app
/// fetches those as well.
fn packed_files(files: &Files) -> Vec<(&String, Vec<u8>)> {
    let mut packed = Vec::new();
    for (name, bytes) in files {
        let is_picture =
            ["thumbnails/", "charts/", "front/"].iter().any(|folder| name.starts_with(folder));
        let is_text = name.ends_with(".txt") && name != licences::NAME;
        if is_picture || is_text || name.ends_with(".wasm") {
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

/// Rewrites `loader.js`, a module, as a block of code that fills the object `loader` with the
/// module's exports.
fn loader(script: &str) -> Result<String> {
    let mut out = String::new();
    for line in script.lines() {
        let line = match line.strip_prefix("export const ").and_then(|rest| rest.split_once(" = "))
        {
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

/// Rewrites `app.js`, a module, as a block of code that fills the object `app` with the module's
/// exports.
fn app(script: &str) -> Result<String> {
    let mut out = String::new();
    for line in script.lines() {
        let line = if let Some((name, _)) =
            line.strip_prefix("import * as ").and_then(|rest| rest.split_once(" from "))
        {
            format!("const {name} = loader;")
        } else if line.starts_with("export {") {
            ensure!(
                line == "export { initSync, __wbg_init as default };",
                "app.js has an unexpected line: {line}"
            );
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

/// Encodes bytes in base 93 (printable ASCII except space and `<`): two characters per 13 bits,
/// lowest bits first.
fn printable(bytes: &[u8]) -> String {
    const BASE: u32 = 93;
    const BITS_PER_PAIR: u32 = 13;
    const LINE_LENGTH: usize = 1000;

    let digit = |value: u32| {
        let code = b'!' + value as u8;
        char::from(if code < b'<' { code } else { code + 1 })
    };
    let mut out = String::with_capacity(bytes.len() * 16 / 13 + 8);
    let mut column = 0;
    let mut write_pair = |value: u32| {
        out.extend([digit(value / BASE), digit(value % BASE)]);
        column += 2;
        if column == LINE_LENGTH {
            out.push('\n');
            column = 0;
        }
    };

    let mut buffer = 0u32;
    let mut buffered_bits = 0;
    for byte in bytes {
        buffer |= u32::from(*byte) << buffered_bits;
        buffered_bits += 8;
        if buffered_bits >= BITS_PER_PAIR {
            write_pair(buffer % (1 << BITS_PER_PAIR));
            buffer >>= BITS_PER_PAIR;
            buffered_bits -= BITS_PER_PAIR;
        }
    }
    if buffered_bits > 0 {
        write_pair(buffer);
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
        let digits: Vec<u32> = text
            .bytes()
            .filter(|b| *b > 32)
            .map(|b| u32::from(b) - 33 - u32::from(b > 60))
            .collect();
        let mut back = Vec::new();
        let mut held = 0u32;
        let mut bits = 0;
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
        let loader = loader(
            "let a;\nexport const connect = (b) => { a = b; };\nnew URL(\"x\", import.meta.url)",
        )
        .unwrap();
        assert!(
            loader.contains("const connect = loader.connect = (b)")
                && loader.contains("new URL(\"x\", \"file:///\")")
        );
        let app = app("import * as import1 from \"./loader.js\"\nexport function start() {\n}\n\
                       export { initSync, __wbg_init as default };")
        .unwrap();
        assert_eq!(
            app,
            "const import1 = loader;\n\
             function start() {\n\
             }\n\
             app.initSync = initSync; app.init = __wbg_init;\n"
        );
    }
}
