//! Writes the planned files as WebAssembly modules.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result};
use wasm_encoder::reencode::{Reencode, RoundtripReencoder};
use wasm_encoder::{
    CodeSection, ConstExpr, DataSection, ElementSection, Elements, ExportSection, FunctionSection,
    GlobalSection, GlobalType, ImportSection, InstructionSink, MemorySection, MemoryType, Module,
    RefType, TableSection, TableType, TypeSection, ValType,
};
use wasmparser::{ExternalKind, Parser, Payload};

use super::plan::File;
use super::read::STACK;
use super::{APP, Call, CallSite, FunctionId, Program, order, padding};

/// The name under which other modules import the main module's exports.
const MAIN: &str = "app";
const VARIABLE: GlobalType = GlobalType { val_type: ValType::I32, mutable: true, shared: false };

/// The modules by their file names. `files` begins with the main module.
pub fn modules(program: &Program, files: &[File]) -> Result<BTreeMap<String, Vec<u8>>> {
    let orders: Vec<_> = files.iter().map(|file| function_order(program, file)).collect();
    let slots = new_slots(program, files, &orders);
    let mut modules = BTreeMap::new();
    for (file, order) in files.iter().zip(orders) {
        // Imported functions keep their indices. The file's own follow them, in their order.
        let imported = if file.name == APP { program.imported_functions } else { 0 };
        let indices = (0..imported).chain(order.iter().copied()).zip(0..).collect();

        let module = Writer { program, file, slots: &slots, order, indices }.module()?;
        wasmparser::validate(&module)
            .with_context(|| format!("the linker has made {} invalid", file.name))?;
        modules.insert(format!("{}.wasm", file.name), module);
    }
    Ok(modules)
}

/// A slot for each function that is called from a file without it, unless the function has one
/// already.
fn new_slots(
    program: &Program,
    files: &[File],
    orders: &[Vec<FunctionId>],
) -> BTreeMap<FunctionId, u32> {
    let mut called = BTreeSet::new();
    for file in files {
        let callees = file.functions.iter().flat_map(|id| program.function(*id).callees());
        called.extend(callees.filter(|id| {
            !file.functions.contains(id) && program.function(*id).pointers.is_empty()
        }));
    }
    // Functions of the same files get neighbouring slots, so that a file fills few runs of slots.
    let in_order = (0..program.imported_functions).chain(orders.iter().flatten().copied());
    let mut called: Vec<_> = in_order.filter(|id| called.remove(id)).collect();
    called.sort_by_cached_key(|id| {
        files.iter().map(|file| !file.functions.contains(id)).collect::<Vec<_>>()
    });
    called.into_iter().zip(program.free_slot..).collect()
}

/// The functions that a file defines.
fn function_order(program: &Program, file: &File) -> Vec<FunctionId> {
    let mut ids: Vec<_> = file.functions.range(program.imported_functions..).copied().collect();
    ids.sort_by_key(|id| (program.function(*id).type_index, &program.function(*id).code));
    order::by_similarity(program, &ids)
}

/// Writes one file.
struct Writer<'a> {
    program: &'a Program,
    file: &'a File,
    /// The result of `new_slots`.
    slots: &'a BTreeMap<FunctionId, u32>,
    /// The functions that the file defines.
    order: Vec<FunctionId>,
    /// The index in this file of each function that it imports or defines.
    indices: BTreeMap<FunctionId, u32>,
}

impl Writer<'_> {
    fn module(&self) -> Result<Vec<u8>> {
        let mut types = TypeSection::new();
        let mut functions = FunctionSection::new();
        let mut code = CodeSection::new();
        // Types have the same indices in all files. An unused type is left empty, which compresses
        // to almost nothing.
        let used = self.used_types();
        for (index, signature) in (0..).zip(&self.program.types) {
            if used.contains(&index) {
                let padded = RoundtripReencoder.func_type(padding::padded_type(signature))?;
                types.ty().func_type(&padded);
            } else {
                types.ty().function([], []);
            }
        }

        for id in &self.order {
            functions.function(self.program.function(*id).type_index);
            code.raw(&self.body(*id));
        }
        let mut module = Module::new();
        module.section(&types).section(&self.imports()?).section(&functions);
        if self.file.name == APP {
            self.definitions(&mut module)?;
        }
        module.section(&self.elements()).section(&code).section(&self.data());
        Ok(module.finish())
    }

    fn used_types(&self) -> BTreeSet<u32> {
        let mut used = self.program.block_types.clone();
        for function in self.indices.keys().map(|id| self.program.function(*id)) {
            used.insert(function.type_index);
            used.extend(function.calls.iter().map(|site| self.type_of(site.call)));
        }
        used
    }

    fn type_of(&self, call: Call) -> u32 {
        match call {
            Call::Direct(callee) => self.program.function(callee).type_index,
            Call::Indirect(type_index) => type_index,
            Call::Slot(_) => unreachable!("`Program::read` has resolved all slots"),
        }
    }

    fn imports(&self) -> Result<ImportSection> {
        let mut imports = ImportSection::new();
        if self.file.name == APP {
            for payload in Parser::new(0).parse_all(&self.program.main) {
                if let Payload::ImportSection(section) = payload? {
                    RoundtripReencoder.parse_import_section(&mut imports, section)?;
                }
            }
        } else {
            let memory = MemoryType {
                minimum: 1,
                maximum: None,
                memory64: false,
                shared: false,
                page_size_log2: None,
            };
            let table = TableType {
                element_type: RefType::FUNCREF,
                minimum: 0,
                maximum: None,
                table64: false,
                shared: false,
            };
            imports.import(MAIN, "memory", memory).import(MAIN, "__indirect_function_table", table);
            imports.import(MAIN, STACK, VARIABLE);
        }
        Ok(imports)
    }

    /// Copies the tables, memory, globals and exports of the main chunk, with the new slots.
    fn definitions(&self, module: &mut Module) -> Result<()> {
        let mut tables = TableSection::new();
        let mut memories = MemorySection::new();
        let mut globals = GlobalSection::new();
        let mut exports = ExportSection::new();
        for payload in Parser::new(0).parse_all(&self.program.main) {
            match payload? {
                Payload::TableSection(section) => {
                    for table in section {
                        let mut table = RoundtripReencoder.table_type(table?.ty)?;
                        // The first table is that of functions.
                        if tables.is_empty() {
                            table.minimum += self.slots.len() as u64;
                            table.maximum = Some(table.minimum);
                        }
                        tables.table(table);
                    }
                }
                Payload::MemorySection(section) => {
                    RoundtripReencoder.parse_memory_section(&mut memories, section)?
                }
                Payload::GlobalSection(section) => {
                    RoundtripReencoder.parse_global_section(&mut globals, section)?
                }
                Payload::ExportSection(section) => {
                    for export in section {
                        let export = export?;
                        let index = if export.kind == ExternalKind::Func {
                            self.indices[&export.index]
                        } else {
                            export.index
                        };
                        exports.export(
                            export.name,
                            RoundtripReencoder.export_kind(export.kind)?,
                            index,
                        );
                    }
                }
                _ => {}
            }
        }
        module.section(&tables).section(&memories).section(&globals).section(&exports);
        Ok(())
    }

    /// The slots of a function in the table.
    fn slots_of(&self, id: FunctionId) -> &[u32] {
        self.slots.get(&id).map_or(&self.program.function(id).pointers, std::slice::from_ref)
    }

    /// A function's code, with its calls put back in.
    fn body(&self, id: FunctionId) -> Vec<u8> {
        let function = self.program.function(id);
        let mut body = Vec::new();
        let mut copied = 0;
        for CallSite { at, call } in &function.calls {
            body.extend(&function.code[copied..*at]);
            copied = *at;
            self.call(*call, InstructionSink::new(&mut body));
            padding::drop_results(&self.program.types[self.type_of(*call) as usize], &mut body);
        }
        body.extend(&function.code[copied..]);
        body
    }

    /// Writes a direct call if the callee is in this file, and else a call through the table.
    fn call(&self, call: Call, mut code: InstructionSink) {
        match call {
            Call::Direct(callee) => match self.indices.get(&callee) {
                Some(index) => code.call(*index),
                None => code
                    .i32_const(self.slots_of(callee)[0] as i32)
                    .call_indirect(0, self.type_of(call)),
            },
            _ => code.call_indirect(0, self.type_of(call)),
        };
    }

    fn elements(&self) -> ElementSection {
        let filled = self
            .indices
            .iter()
            .flat_map(|(id, index)| self.slots_of(*id).iter().map(|slot| (*slot, vec![*index])));
        let mut section = ElementSection::new();
        for (start, run) in joined(filled.collect()) {
            section.active(
                None,
                &ConstExpr::i32_const(start as i32),
                Elements::Functions(run.into()),
            );
        }
        section
    }

    fn data(&self) -> DataSection {
        let mut segments = Vec::new();
        for chunk in &self.file.constants {
            segments.extend_from_slice(&self.program.chunks[chunk].constants);
        }
        if self.file.name == APP {
            segments.extend_from_slice(&self.program.variables);
        }

        let mut section = DataSection::new();
        for (address, bytes) in joined(segments) {
            section.active(0, &ConstExpr::i32_const(address as i32), bytes);
        }
        section
    }
}

/// Sorts pieces by their offsets, and joins those that follow each other without a gap.
fn joined<T>(mut pieces: Vec<(u32, Vec<T>)>) -> Vec<(u32, Vec<T>)> {
    pieces.sort_by_key(|piece| piece.0);
    let mut runs: Vec<(u32, Vec<T>)> = Vec::new();
    for (offset, piece) in pieces {
        match runs.last_mut().filter(|(start, run)| start + run.len() as u32 == offset) {
            Some((_, run)) => run.extend(piece),
            None => runs.push((offset, piece)),
        }
    }
    runs
}
