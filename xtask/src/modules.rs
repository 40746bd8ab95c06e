//! Compiles the app, and splits it into a main module and others that are loaded when needed.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result, anyhow, ensure};
use wasm_bindgen_cli_support::Bindgen;
use wasm_split_cli_support::Options;

use crate::linker::plan::{File, ModuleChunks, base_of};
use crate::linker::{APP, Program, write};
use crate::progress::Progress;
use crate::site::{Files, Profile};
use crate::{glue, toolchain};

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
    profile: Profile,
    /// The script of wasm-bindgen.
    script: String,
}

/// The file that the compiler makes of a package.
pub fn compiled_file(package: &str, profile: Profile) -> PathBuf {
    let folder =
        toolchain::metadata().target_directory.join(toolchain::TARGET).join(profile.name());
    folder.join(package.replace('-', "_")).with_extension("wasm").into()
}

/// The arguments of `cargo build` that make this file.
pub fn library(package: &str, profile: Profile) -> [&str; 7] {
    ["--profile", profile.name(), "--package", package, "--lib", "--target", toolchain::TARGET]
}

/// Compiles the package, cuts it into chunks with `wasm_split`, runs wasm-bindgen on the main
/// chunk, and reads all chunks for our linker.
pub fn compile(package: &str, profile: Profile, progress: &Progress) -> Result<App> {
    toolchain::ensure_wasm_target()?;
    progress.cargo_build(Command::new("cargo"), &library(package, profile))?;
    let whole = compiled_file(package, profile);
    let out = &whole.with_file_name("chunks").join(package);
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

    // The other modules use functions that the linker has exported from the main module, so these
    // exports are kept.
    let mut bindgen = Bindgen::new();
    bindgen.input_path(&main).out_name("app").keep_lld_exports(true).typescript(false);
    bindgen
        .omit_default_module_path(false)
        .web(true)?
        .generate(out)
        .context("wasm-bindgen failed")?;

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
    let script = connect(&fs::read_to_string(out.join("app.js"))?)?;
    Ok(App {
        program: Program::read(&whole, read(APP)?, &chunks, profile)?,
        modules,
        profile,
        script,
    })
}

impl App {
    /// The scripts, and the whole app in one file.
    pub fn whole(&self) -> Result<Files> {
        self.files(&self.program.plan_single_file(), &Modules::new())
    }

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
        let mut files = write::modules(&self.program, plan, self.profile)?;
        let mut script = self.script.clone();
        if self.profile != Profile::Quick
            && let Some(main) = files.get_mut(&format!("{APP}.wasm"))
        {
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
    let loaded = "await __wbg_load(await module_or_path, imports);\n";
    for (old, new) in [
        (loaded, format!("{loaded}    import1.begin(instance.exports);\n")),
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

    /// `serve` and `build --dev` get other output from the compiler, `wasm_split` and wasm-bindgen
    /// than a release build does. The whole app would take minutes to compile, so this links a
    /// small sample.
    #[test]
    fn a_quick_build_links() {
        let files = compile("split-sample", Profile::Quick, &Progress::PrintedByCargo)
            .unwrap()
            .whole()
            .unwrap();
        wasmparser::validate(&files["app_bg.wasm"]).unwrap();
        assert!(
            String::from_utf8_lossy(&files[LINK])
                .contains("export const __wasm_split_load_later =")
        );
    }
}
