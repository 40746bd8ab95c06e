//! Shortens the names that the app's script and its WebAssembly module share. wasm-bindgen adds
//! sixteen digits of a hash to the name of each import. These names make up a twentieth of the
//! first load and do not compress.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use wasm_encoder::reencode::{Reencode, RoundtripReencoder};
use wasm_encoder::{ExportSection, ImportSection, Module, RawSection};
use wasmparser::{Parser, Payload};

/// The name under which the WebAssembly module imports the app's script.
const SCRIPT: &str = "./app_bg.js";
/// Only exports with this prefix are renamed. All other exports are looked up by name elsewhere.
const CLOSURE: &str = "wasm_bindgen__convert__closures";

/// Renames shared imports and exports in script and module, and removes comments and indentation
/// from the script.
pub fn shorten(script: &str, wasm: &[u8]) -> Result<(String, Vec<u8>)> {
    let mut names = Names::default();
    let wasm = renamed(wasm, &mut names).context("could not read the module")?;
    ensure!(
        !names.0.is_empty(),
        "the module imports nothing from {SCRIPT}: wasm-bindgen's output has changed"
    );
    for name in names.0.keys() {
        ensure!(
            script.contains(name.as_str()),
            "the script has no {name}: wasm-bindgen's output has changed"
        );
    }
    Ok((without_comments(&with_names(script, &names))?, wasm))
}

/// The new name for each old name. New names are `$0`, `$1` and so on, which wasm-bindgen never
/// uses.
#[derive(Default)]
struct Names(BTreeMap<String, String>);

impl Names {
    /// The short name for `name`, which gets the next free one if it has none yet.
    fn of(&mut self, name: &str) -> String {
        let next = self.0.len();
        self.0.entry(name.into()).or_insert_with(|| format!("${next:x}")).clone()
    }
}

/// Replaces old names in a script by the new ones.
fn with_names(script: &str, names: &Names) -> String {
    let is_name_char = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == '$';
    let mut out = String::with_capacity(script.len());
    let mut rest = script;
    while let Some(start) = rest.find(is_name_char) {
        out.push_str(&rest[..start]);
        rest = &rest[start..];
        let end = rest.find(|c| !is_name_char(c)).unwrap_or(rest.len());
        let word = &rest[..end];
        out.push_str(names.0.get(word).map_or(word, |name| name));
        rest = &rest[end..];
    }
    out + rest
}

/// Removes indentation, empty lines and whole-line comments from a script or a style sheet.
pub fn without_comments(script: &str) -> Result<String> {
    let mut out = String::with_capacity(script.len());
    let mut is_in_block_comment = false;
    for line in script.lines().map(str::trim) {
        ensure!(
            line.matches('`').count().is_multiple_of(2),
            "the script has a template string over several lines: {line}"
        );
        if line.starts_with("/*") {
            is_in_block_comment = true;
        }
        if is_in_block_comment {
            ensure!(
                !line.contains("*/") || line.ends_with("*/"),
                "the script has code after a comment in one line: {line}"
            );
            is_in_block_comment = !line.ends_with("*/");
        } else if !line.is_empty() && !line.starts_with("//") {
            out.push_str(line);
            out.push('\n');
        }
    }
    Ok(out)
}

/// Copies a module, and renames its imports from the script and the closures that it exports.
fn renamed(wasm: &[u8], names: &mut Names) -> Result<Vec<u8>> {
    let mut out = Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(section) => {
                let mut imports = ImportSection::new();
                for import in section.into_imports() {
                    let import = import?;
                    let name = if import.module == SCRIPT {
                        names.of(import.name)
                    } else {
                        import.name.into()
                    };
                    imports.import(
                        import.module,
                        &name,
                        RoundtripReencoder.entity_type(import.ty)?,
                    );
                }
                out.section(&imports);
            }
            Payload::ExportSection(section) => {
                let mut exports = ExportSection::new();
                for export in section {
                    let export = export?;
                    let is_closure = export.name.starts_with(CLOSURE);
                    // Reject an export that shares its name with an import: it would be renamed in
                    // the script but not in the module.
                    let ambiguous = !is_closure && names.0.contains_key(export.name);
                    ensure!(!ambiguous, "the module imports and exports the name {}", export.name);
                    let name = if is_closure { names.of(export.name) } else { export.name.into() };
                    exports.export(
                        &name,
                        RoundtripReencoder.export_kind(export.kind)?,
                        export.index,
                    );
                }
                out.section(&exports);
            }
            payload => copy(&mut out, &payload, wasm),
        }
    }
    Ok(out.finish())
}

/// Adds a section of the module `wasm` to `out` as it is.
fn copy(out: &mut Module, payload: &Payload, wasm: &[u8]) {
    if let Some((id, range)) = payload.as_section() {
        out.section(&RawSection { id, data: &wasm[range.start as usize..range.end as usize] });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{EntityType, ExportKind, TypeSection};

    fn module(import: &str, export: &str) -> Vec<u8> {
        let mut types = TypeSection::new();
        let mut imports = ImportSection::new();
        let mut exports = ExportSection::new();
        types.ty().function([], []);
        imports.import(SCRIPT, import, EntityType::Function(0));
        imports.import("./loader.js", "load", EntityType::Function(0));
        exports.export(export, ExportKind::Func, 0);
        exports.export("load", ExportKind::Func, 1);
        let mut module = Module::new();
        module.section(&types).section(&imports).section(&exports);
        module.finish()
    }

    #[test]
    fn both_sides_get_the_same_short_names() {
        let import = "__wbg_push_c9f4893fc209f768";
        let export = "wasm_bindgen__convert__closures_____invoke__h1";
        let script = format!(
            "const a = {{\n    {import}: function(arg0) {{\n        // why\n        \
             return `${{arg0}}`;\n    }},\n}};\n\
             /**\n * @returns {{number}}\n */\nfunction {export}() {{ wasm.{export}(); }}\n"
        );
        let (short, wasm) =
            shorten(&script, &module(import, export)).expect("output of wasm-bindgen");
        assert_eq!(
            short,
            "const a = {\n\
             $0: function(arg0) {\n\
             return `${arg0}`;\n\
             },\n\
             };\n\
             function $1() { wasm.$1(); }\n"
        );
        assert_eq!(wasm, module("$0", "$1"));
        assert!(shorten("nothing", &module(import, export)).is_err(), "a script without the names");
        assert!(
            shorten(&script, &module(import, export)[..40]).is_err(),
            "a module without its end"
        );
        assert!(
            shorten("const a = `\n`; __wbg_push_c9f4893fc209f768", &module(import, "x")).is_err()
        );
        assert!(
            shorten(&format!("{script} {import}"), &module(import, import)).is_err(),
            "one name for two things"
        );
    }
}
