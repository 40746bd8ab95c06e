//! Pages that have the program inside, and open from a disk: the single file with the whole app,
//! and a saved figure or lecture.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};

use crate::hashing::{hashed_name, without_hash};
use crate::packer::Packer;
use crate::site::{
    ALGORITHM_STYLE, Addresses, BARE_PAGE, Files, PRACTICE_STYLE, SITE_STYLE, STYLE,
};
use crate::{file_list, glue, licences, toolchain};

pub const NAME: &str = "moving-parts.html";
/// The pages of a saved figure and a saved lecture, before `assets/save-figure.js` has put files
/// into them.
const FIGURE: EmptyPage = EmptyPage { name: "saved-figure.txt", sheets: &[STYLE, ALGORITHM_STYLE] };
const LECTURE: EmptyPage = EmptyPage { name: "saved-lecture.txt", sheets: &[STYLE, SITE_STYLE] };

struct EmptyPage {
    name: &'static str,
    sheets: &'static [&'static str],
}

impl EmptyPage {
    fn code(&self, site: &Files) -> Result<Code> {
        Code::new(site, script("xtask/src/single/figure.js")?, self.sheets)
    }
}

/// Makes the single file, which has the files of the finished `site` inside.
pub fn file(site: &Files, addresses: &Addresses, packer: &Packer) -> Result<String> {
    let packed_files = packed_files(site);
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
    let code = Code::new(site, program, &[STYLE, SITE_STYLE, PRACTICE_STYLE])?;
    // The editor's preview is a figure's page in a frame, which inherits this page's policy.
    let page = page(site, &code, &[&FIGURE.code(site)?], &printable(&packed), addresses)?;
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
    let empty_page = |empty: EmptyPage| {
        let page = page(files, &empty.code(files)?, &[], "", addresses)?.into_bytes();
        Ok((hashed_name(empty.name, &page), page))
    };
    [FIGURE, LECTURE].into_iter().map(empty_page).collect()
}

/// Reads a script without its comments, and puts the scripts that it imports in place of their
/// first imports.
pub fn script(path: impl AsRef<Path>) -> Result<String> {
    with_imports(path.as_ref(), &mut BTreeSet::new())
}

/// Gives nothing for a script that is among those `seen`.
fn with_imports(path: &Path, seen: &mut BTreeSet<PathBuf>) -> Result<String> {
    let unreadable = || format!("could not read {}", path.display());
    if !seen.insert(path.canonicalize().with_context(unreadable)?) {
        return Ok(String::new());
    }
    let text = fs::read_to_string(path).with_context(unreadable)?;
    let mut out = String::new();
    for line in glue::without_comments(&text)?.lines() {
        let imported_file = line.strip_prefix("import ").and_then(|rest| rest.split('"').nth(1));
        match imported_file {
            Some(name) => out += &with_imports(&path.with_file_name(name), seen)?,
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

/// The text of one of the site's files. `name` has no hash.
fn text<'a>(site: &'a Files, name: &str) -> Result<&'a str> {
    let file = site.iter().find(|(known, _)| without_hash(known) == name);
    Ok(std::str::from_utf8(file.with_context(|| format!("there is no {name}"))?.1)?)
}

/// A page's inline script and style sheet.
struct Code {
    program: String,
    style: String,
}

impl Code {
    /// Puts the site's scripts into `program`, and joins the style sheets.
    fn new(site: &Files, program: String, sheets: &[&str]) -> Result<Code> {
        let marks = [
            ("void \"LOADER\";", loader(text(site, "loader.js")?)?),
            ("void \"APP\";", app(text(site, "app.js")?)?),
        ];
        Ok(Code {
            program: format!("\"use strict\";\n{}", filled(program, marks)?),
            style: sheets.iter().map(|name| text(site, name)).collect::<Result<_>>()?,
        })
    }
}

/// `framed` is the code of the pages that this one shows in frames. `packed` is the text from which
/// the program takes the app's files.
fn page(
    site: &Files,
    code: &Code,
    framed: &[&Code],
    packed: &str,
    addresses: &Addresses,
) -> Result<String> {
    let (program, style) = (&*code.program, &*code.style);
    let allowed = |part: fn(&Code) -> &str| {
        let hashes = framed.iter().chain([&code]).map(|code| policy_hash(part(code)));
        hashes.collect::<Vec<_>>().join(" ")
    };
    let boot = text(site, "boot.js")?;
    let licences = text(site, licences::NAME)?;
    for (name, element, text) in [
        ("the program", "script", program),
        ("boot.js", "script", boot),
        (STYLE, "style", style),
        (licences::NAME, "script", licences),
    ] {
        // After `<!--`, even an opening tag changes where a script ends.
        let (text, tags) = (text.to_lowercase(), [format!("<{element}"), format!("</{element}")]);
        let breaks_page = tags.iter().any(|tag| text.contains(tag));
        ensure!(!breaks_page, "{name} contains a tag that would move the end of its element");
    }
    let icon = format!("data:image/svg+xml;base64,{}", STANDARD.encode(text(site, "icon.svg")?));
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
        allowed(|code| &code.program),
        policy_hash(boot),
        allowed(|code| &code.style),
        addresses.repository.trim_end_matches('/'),
    ))
}

/// The files that the app fetches, and those that an author downloads for a figure. The pictures of
/// articles have no URL in a single file, so `src` becomes `data-src`, and the app fetches them.
fn packed_files(site: &Files) -> Vec<(&String, Vec<u8>)> {
    let mut packed = Vec::new();
    for (name, bytes) in site.iter().filter(|(name, _)| file_list::is_in_single_file(name)) {
        if name.ends_with(".html") && name != BARE_PAGE {
            let page = String::from_utf8_lossy(bytes)
                .replace(" src=\"", " data-src=\"")
                .replace(" srcset=\"", " data-srcset=\"");
            packed.push((name, page.into_bytes()));
        } else {
            packed.push((name, bytes.clone()));
        }
    }
    let slugs = toolchain::topics();
    packed.sort_by_cached_key(|(name, _)| file_list::urgency(&without_hash(name), &slugs));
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
