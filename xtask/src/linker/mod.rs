//! Puts the app's functions into the modules that browsers load.
//!
//! `wasm_split` finds out which module of the app can reach which function, and makes a small file,
//! a chunk, for each set of modules. There are hundreds of chunks, and they call each other through
//! the app's table of functions. `read` takes the chunks apart, `fold` removes duplicates, `plan`
//! decides which functions each file gets, and `write` makes the files. A call within a file is
//! direct; a call to another file goes through the table. `locals` and `order` make the files
//! compress better.

mod fold;
mod locals;
mod order;
mod padding;
pub mod plan;
mod read;
#[cfg(test)]
mod tests;
pub mod write;

use std::collections::{BTreeMap, BTreeSet};

use wasmparser::FuncType;

/// The name of the main chunk, and of the module that the page loads first.
pub const APP: &str = "app_bg";

/// An index into `Program::functions`. The functions of the main chunk come first and keep their
/// indices.
type FunctionId = u32;

/// An instruction whose encoding depends on the file that it is written to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Call {
    Direct(FunctionId),
    /// A call of a function pointer, with the index of its type.
    Indirect(u32),
    /// A call through a constant slot of the table. `Program::read` replaces these by direct calls.
    Slot(u32),
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct CallSite {
    /// The position in `Function::code`.
    at: usize,
    call: Call,
}

#[derive(Default)]
struct Function {
    name: String,
    type_index: u32,
    /// The encoded locals and instructions, without the calls.
    code: Vec<u8>,
    calls: Vec<CallSite>,
    /// The slots of the table that the program uses as pointers to this function.
    pointers: Vec<u32>,
    /// Whether the function must be in the main module: it is imported, exported, or uses what only
    /// that module has.
    is_pinned: bool,
}

/// Bytes of the initial memory, with their address.
type Segment = (u32, Vec<u8>);

#[derive(Default)]
struct Chunk {
    functions: BTreeSet<FunctionId>,
    /// Constants may be written to memory any number of times, so several files can have the same
    /// ones.
    constants: Vec<Segment>,
}

#[derive(Default)]
pub struct Program {
    /// The main chunk as it was read. Its imports, exports, tables and globals are copied to the
    /// main module.
    main: Vec<u8>,
    imported_functions: u32,
    types: Vec<FuncType>,
    /// The first index of each type in `types`.
    type_indices: BTreeMap<FuncType, u32>,
    /// The types whose indices are encoded in `Function::code`.
    block_types: BTreeSet<u32>,
    functions: Vec<Function>,
    chunks: BTreeMap<String, Chunk>,
    /// The initial values of all variables. They are written once, by the main module.
    variables: Vec<Segment>,
    /// The first slot of the table that no chunk uses.
    free_slot: u32,
}

impl Function {
    fn callees(&self) -> impl Iterator<Item = FunctionId> {
        self.calls
            .iter()
            .filter_map(|site| if let Call::Direct(id) = site.call { Some(id) } else { None })
    }
}

impl Program {
    fn function(&self, id: FunctionId) -> &Function {
        &self.functions[id as usize]
    }

    pub fn name(&self, id: FunctionId) -> &str {
        &self.function(id).name
    }
}
