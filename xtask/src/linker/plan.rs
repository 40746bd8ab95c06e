//! Decides which functions and constants go into which file.

use std::collections::{BTreeMap, BTreeSet};

use super::{APP, FunctionId, Program};

/// The module with the picture, its caption and its play bar.
pub const FIGURE: &str = "figure";
/// The module with the front page.
pub const FRONT: &str = "front";
/// The search, which every screen can open.
const FINDER: &str = "finder";
/// The end of the name of the module with an explainer's extras.
pub const EXTRAS: &str = "_extras";

/// The chunks that each module needs besides the main one, by the module's name.
pub type ModuleChunks = BTreeMap<String, BTreeSet<String>>;

pub struct File {
    /// The name without `.wasm`.
    pub name: String,
    pub(super) functions: BTreeSet<FunctionId>,
    /// The chunks whose constants the file has.
    pub(super) constants: BTreeSet<String>,
}

pub fn is_explainer(modules: &ModuleChunks, module: &str) -> bool {
    modules.contains_key(&format!("{module}{EXTRAS}"))
}

/// The module that is always loaded together with `module`, which need not repeat its code. Extras build on their
/// explainer, and everything around a picture builds on the figure.
pub fn base_of<'a>(modules: &ModuleChunks, module: &'a str) -> Option<&'a str> {
    let stands_alone = [FIGURE, FINDER].contains(&module) || is_explainer(modules, module);
    (!stands_alone).then(|| module.strip_suffix(EXTRAS).unwrap_or(FIGURE))
}

impl Program {
    fn functions_of<'a>(&self, chunks: impl IntoIterator<Item = &'a String>) -> BTreeSet<FunctionId> {
        chunks.into_iter().flat_map(|chunk| &self.chunks[chunk].functions).copied().collect()
    }

    /// The name and the bytes of each function that every figure loads.
    pub fn shared_functions(&self, modules: &ModuleChunks) -> Vec<(&str, usize)> {
        let files = self.in_modules(modules).into_iter().filter(|file| [APP, FIGURE].contains(&&*file.name));
        // A call takes about three bytes.
        let size = |id| self.function(id).code.len() + 3 * self.function(id).calls.len();
        files.flat_map(|file| file.functions).map(|id| (self.name(id), size(id))).collect()
    }

    /// Plans one WebAssembly file that has all functions and constants of the app.
    pub fn plan_single_file(&self) -> Vec<File> {
        let constants: BTreeSet<String> = self.chunks.keys().cloned().collect();
        vec![File { name: APP.into(), functions: self.functions_of(&constants), constants }]
    }

    /// A file for each module, the main module first.
    pub fn in_modules(&self, modules: &ModuleChunks) -> Vec<File> {
        let app = BTreeSet::from([APP.to_string()]);
        let file = |name: &str, chunks: &BTreeSet<String>, loaded: &BTreeSet<String>| File {
            name: name.into(),
            functions: &self.functions_of(chunks) - &self.functions_of(loaded),
            constants: chunks - loaded,
        };
        let mut files = vec![file(APP, &app, &BTreeSet::new())];
        for (module, chunks) in modules {
            let loaded = base_of(modules, module).map_or(app.clone(), |base| &app | &modules[base]);
            files.push(file(module, chunks, &loaded));
        }
        files
    }
}
