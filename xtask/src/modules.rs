//! Compiles the app, and splits it into a main module and others that are loaded when needed.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow, ensure};
use wasm_bindgen_cli_support::Bindgen;
use wasm_split_cli_support::Options;

use crate::linker::plan::{File, ModuleChunks, base_of};
use crate::linker::{APP, Program, write};
use crate::progress::Progress;
use crate::site::{Files, Profile};
use crate::{glue, toolchain};

pub const PACKAGE: &str = "moving-parts";
/// The line of wasm-bindgen's script after which the app is instantiated, but has not started.
pub const LOADED: &str = "await __wbg_load(await module_or_path, imports);\n";

/// The script that loads the modules. `app.js` imports it.
pub const LINK: &str = "loader.js";
const LOADER: &str = include_str!("loader.js");
const EMPTY_LIST: &str = "const FILES = {};";

/// The files that a module needs, by the module's name.
pub type Modules = BTreeMap<String, Vec<String>>;

/// The compiled app, before its functions are put into files.
pub struct App {
    program: Program,
    modules: ModuleChunks,
    /// The script of wasm-bindgen.
    script: String,
}

/// The arguments of `cargo` that select the app's library for the page.
pub fn library(profile: Profile) -> [&'static str; 7] {
    ["--profile", profile.name(), "--package", PACKAGE, "--lib", "--target", toolchain::TARGET]
}

/// The arguments of `cargo` that compile the app.
pub fn compile_command(profile: Profile) -> Vec<&'static str> {
    let mut arguments = match profile {
        // As only a `cdylib`, the app is not also written as an archive for other crates.
        Profile::Quick => vec!["rustc", "--features=development", "--crate-type=cdylib"],
        Profile::Release => vec!["build"],
    };
    arguments.extend(library(profile));
    arguments
}

/// Compiles the app, and returns the path of its module.
pub fn compile(profile: Profile, progress: &Progress) -> Result<PathBuf> {
    toolchain::ensure_wasm_target()?;
    progress.cargo(&compile_command(profile))?;
    let folder = toolchain::metadata().target_directory.join(toolchain::TARGET);
    Ok(folder.join(profile.name()).join("moving_parts.wasm").into())
}

/// Runs wasm-bindgen, which writes `app.js` and `app_bg.wasm` into `out`.
pub fn bind(module: &Path, out: &Path) -> Result<()> {
    // `loader.js` and the other modules use what the compiler's linker has exported.
    let mut bindgen = Bindgen::new();
    bindgen.input_path(module).out_name("app").keep_lld_exports(true).typescript(false);
    bindgen.omit_default_module_path(false).web(true)?.generate(out).context("wasm-bindgen failed")
}

/// Compiles a release, cuts it into chunks with `wasm_split`, runs wasm-bindgen on the main chunk,
/// and reads all chunks for our linker.
pub fn split(progress: &Progress) -> Result<App> {
    let whole = compile(Profile::Release, progress)?;
    let out = &whole.with_file_name("chunks");
    let whole = fs::read(&whole).with_context(|| format!("could not read {}", whole.display()))?;

    if out.exists() {
        fs::remove_dir_all(out).with_context(|| format!("could not empty {}", out.display()))?;
    }
    fs::create_dir_all(out)?;
    let link = format!("./{LINK}");
    let main = out.join("main.wasm");
    let mut options = Options::new(&whole);
    options.output_dir = out;
    options.main_out_path = &main;
    options.link_name = &link;
    options.main_module = "./app.js";
    let split = wasm_split_cli_support::transform(options)
        .map_err(|why| anyhow!("could not split the module: {why:?}"))?;
    bind(&main, out)?;

    let read = |name: &str| {
        fs::read(out.join(format!("{name}.wasm"))).with_context(|| format!("could not read {name}"))
    };
    let mut modules = ModuleChunks::new();
    let mut chunks = BTreeMap::new();
    for (module, mut names) in split.prefetch_map {
        names.push(format!("split_{module}"));
        for name in &names {
            chunks.insert(name.clone(), read(name)?);
        }
        modules.insert(module, names.into_iter().collect());
    }
    ensure_not_merged(&chunks)?;
    let script = connect(&fs::read_to_string(out.join("app.js"))?)?;
    Ok(App { program: Program::read(&whole, read(APP)?, &chunks)?, modules, script })
}

/// The linker's plan takes a module's chunks for exactly the code that it needs. Merged chunks
/// would still link, but every figure would download code of other modules. Without merging, most
/// shared chunks are tiny.
fn ensure_not_merged(chunks: &BTreeMap<String, Vec<u8>>) -> Result<()> {
    /// From version 0.2.5 on, `wasm_split` by default avoids a request for less than this.
    const SMALL_BYTES: usize = 16 * 1024;
    let shared: Vec<_> = chunks.iter().filter(|(name, _)| name.starts_with("chunk_")).collect();
    let small = shared.iter().filter(|(_, chunk)| chunk.len() < SMALL_BYTES).count();
    ensure!(
        2 * small > shared.len(),
        "only {small} of {} shared chunks are small, so wasm_split has probably merged them; set \
         its option `cost_model` to `CostModel::DisableMerging` in xtask/src/modules.rs",
        shared.len()
    );
    Ok(())
}

impl App {
    /// The scripts, and a file for each module.
    pub fn in_modules(&self) -> Result<(Files, Modules)> {
        let files_of = |module: &str| {
            base_of(module).into_iter().chain([module]).map(|name| format!("{name}.wasm")).collect()
        };
        let modules =
            self.modules.keys().map(|module| (module.clone(), files_of(module))).collect();
        Ok((self.files(&self.program.in_modules(&self.modules), &modules)?, modules))
    }

    pub fn shared_functions(&self) -> Vec<(&str, usize)> {
        self.program.shared_functions(&self.modules)
    }

    pub fn float_printers(&self) -> Vec<String> {
        self.program.float_printers(&self.modules)
    }

    fn loader(&self, modules: &Modules) -> Result<String> {
        ensure!(LOADER.contains(EMPTY_LIST), "loader.js has no `{EMPTY_LIST}`");
        let mut loader = LOADER
            .replace(EMPTY_LIST, &format!("const FILES = {};", serde_json::to_string(modules)?));
        for module in self.modules.keys() {
            loader += &format!("export const __wasm_split_load_{module} = loaderOf({module:?});\n");
        }
        glue::without_comments(&loader)
    }

    fn files(&self, plan: &[File], modules: &Modules) -> Result<Files> {
        let mut files = write::modules(&self.program, plan)?;
        let mut script = self.script.clone();
        if let Some(main) = files.get_mut(&format!("{APP}.wasm")) {
            (script, *main) = glue::shorten(&script, main)?;
        }
        files.insert("app.js".into(), script.into());
        files.insert(LINK.into(), self.loader(modules)?.into());
        Ok(files)
    }
}

/// Makes `app.js` give `loader.js` what the app exports, before the app starts. `loader.js` cannot
/// import it: the two scripts would need each other, and in such a circle no file name can contain
/// a hash of the content.
fn connect(script: &str) -> Result<String> {
    // wasm-bindgen imports the loader once for each module, and once is enough.
    let is_repeated = |line: &str| {
        line.contains(LINK) && !line.contains("import1 ") && !line.ends_with("import1,")
    };
    let mut script: String =
        script.lines().filter(|line| !is_repeated(line)).flat_map(|line| [line, "\n"]).collect();
    for (old, new) in [
        (LOADED, format!("{LOADED}    import1.begin(instance.exports);\n")),
        // Here `./loader.js` is the name of an import, not an address. It is written in two pieces,
        // so that it stays the same when the file gets a new name.
        (&format!("\"./{LINK}\":"), "[\"./loader\" + \".js\"]:".into()),
    ] {
        ensure!(
            script.contains(old),
            "app.js has no `{old}`: the output of wasm-bindgen has changed"
        );
        script = script.replace(old, &new);
    }
    Ok(script)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn merged_chunks_are_refused() {
        let chunks = |sizes: [usize; 3]| {
            let names = ["chunk_1", "chunk_2", "chunk_3"].map(String::from);
            names.into_iter().zip(sizes.map(|size| vec![0; size])).collect()
        };
        assert!(ensure_not_merged(&chunks([900, 2_000, 80_000])).is_ok());
        assert!(ensure_not_merged(&chunks([900, 30_000, 80_000])).is_err());
    }
}
