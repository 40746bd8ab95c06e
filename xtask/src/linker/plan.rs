//! Decides which functions and constants go into which file.
//!
//! Each topic ("explainer") has two modules: `NAME` with what its figure needs, and `NAME_extras`
//! with its charts, metrics and help. Code that most pages need goes into the main module. Other
//! shared code is copied into each module that needs it, so that a page loads few files.

use std::collections::{BTreeMap, BTreeSet};

use super::{APP, FunctionId, Program};

/// The module with the picture, its caption and its play bar.
pub const FIGURE: &str = "figure";
/// The module with the front page.
pub const FRONT: &str = "front";
/// The end of the name of the module with an explainer's extras.
pub const EXTRAS: &str = "_extras";
/// What at least this percentage of the explainers needs is in the main module. A lower one would
/// favour pages with several topics over pages with one.
const NEARLY_ALL_PERCENT: usize = 95;

/// The chunks that each module needs besides the main one, by the module's name.
pub type ModuleChunks = BTreeMap<String, BTreeSet<String>>;

pub struct File {
    /// The name without `.wasm`.
    pub name: String,
    pub(super) functions: BTreeSet<FunctionId>,
    /// The chunks whose constants the file has.
    pub(super) constants: BTreeSet<String>,
}

impl File {
    fn is_loaded_by_every_figure(&self) -> bool {
        self.name == APP || self.name == FIGURE
    }
}

/// `raft` for `raft_extras`, and `None` for a module of another kind. The two are always loaded
/// together, so the extras need not repeat the code of their base.
pub fn base_of(module: &str) -> Option<&str> {
    module.strip_suffix(EXTRAS)
}

/// The functions or chunks that join the main module: those that the figure shares with any other
/// module, and those that nearly all explainers need. `contents` finds them in a module's chunks.
fn common<T: Ord>(
    modules: &ModuleChunks,
    contents: impl Fn(&BTreeSet<String>) -> BTreeSet<T>,
) -> BTreeSet<T> {
    let mut users: BTreeMap<T, Vec<&str>> = BTreeMap::new();
    for (module, chunks) in modules {
        for item in contents(chunks) {
            users.entry(item).or_default().push(module);
        }
    }
    let explainers: BTreeSet<_> = modules.keys().filter_map(|module| base_of(module)).collect();
    let nearly_all = (explainers.len() * NEARLY_ALL_PERCENT).div_ceil(100);
    users.retain(|_, users| {
        let explainer_count = users.iter().filter(|user| explainers.contains(*user)).count();
        users.len() > 1 && (users.contains(&FIGURE) || explainer_count >= nearly_all)
    });
    users.into_keys().collect()
}

impl Program {
    fn functions_of<'a>(
        &self,
        chunks: impl IntoIterator<Item = &'a String>,
    ) -> BTreeSet<FunctionId> {
        chunks.into_iter().flat_map(|chunk| &self.chunks[chunk].functions).copied().collect()
    }

    /// The name and the bytes of each function that every figure loads.
    pub fn shared_functions(&self, modules: &ModuleChunks) -> Vec<(&str, usize)> {
        let files = self.in_modules(modules).into_iter().filter(File::is_loaded_by_every_figure);
        // A call takes about three bytes.
        let size = |id| self.function(id).code.len() + 3 * self.function(id).calls.len();
        files.flat_map(|file| file.functions).map(|id| (self.name(id), size(id))).collect()
    }

    /// The modules of plain figures that have the `Debug` of floats, which the panic message of
    /// `clamp` brings along.
    pub fn float_printers(&self, modules: &ModuleChunks) -> Vec<String> {
        let prints_floats = |name: &str| {
            (name.starts_with("<f32 as ") || name.starts_with("<f64 as "))
                && name.contains("fmt::Debug>::fmt")
        };
        let mut files = self.in_modules(modules);
        files.retain(|file| {
            let is_topic = modules.contains_key(&format!("{}{EXTRAS}", file.name));
            file.is_loaded_by_every_figure() || is_topic
        });
        files.retain(|file| file.functions.iter().any(|id| prints_floats(self.name(*id))));
        files.into_iter().map(|file| file.name).collect()
    }

    /// A file for each module, the main module first.
    pub fn in_modules(&self, modules: &ModuleChunks) -> Vec<File> {
        let app = BTreeSet::from([APP.to_string()]);
        let common_functions = common(modules, |chunks| self.functions_of(chunks));
        let common_chunks = common(modules, BTreeSet::clone);
        let main = File {
            name: APP.into(),
            functions: &self.functions_of(&app) | &common_functions,
            constants: &app | &common_chunks,
        };

        let mut files = Vec::new();
        for (module, chunks) in modules {
            // A module leaves out what its base and the main module have.
            let base_chunks = base_of(module).map(|base| modules[base].clone()).unwrap_or_default();
            let functions = &self.functions_of(chunks) - &self.functions_of(&base_chunks);
            let constants = chunks - &base_chunks;
            files.push(File {
                name: module.clone(),
                functions: &functions - &main.functions,
                constants: &constants - &main.constants,
            });
        }
        files.insert(0, main);
        files
    }
}
