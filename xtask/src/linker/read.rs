//! Reads the chunks of `wasm_split` into one `Program`.
//!
//! Each chunk is a WebAssembly module that numbers its functions and types from 0. Reading gives
//! them numbers that hold for the whole program. A chunk calls another one through a slot of the
//! shared table of functions; reading turns those calls back into direct ones.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;

use anyhow::{Context, Result, bail, ensure};
use wasm_encoder::Encode;
use wasm_encoder::reencode::{Error, Reencode};
use wasmparser::{
    ConstExpr, DataKind, DataSectionReader, ElementItems, ElementKind, ElementSectionReader,
    ExportSectionReader, ExternalKind, FuncType, FunctionBody, ImportSectionReader, KnownCustom,
    Name, NameSectionReader, Operator, Parser, Payload, TypeRef, TypeSectionReader,
};

use super::{APP, Call, CallSite, Chunk, Function, FunctionId, Program, locals, padding};

/// The name under which the main module exports its first global, the stack pointer.
pub const STACK: &str = "__wasm_split_shared0";

/// The function in each slot of the table of functions.
type Table = BTreeMap<u32, FunctionId>;

impl Program {
    /// `unsplit` is the compiler's output, and `chunks` are all chunks but the main one, by their
    /// names.
    pub fn read(
        unsplit: &[u8],
        main: Vec<u8>,
        chunks: &BTreeMap<String, Vec<u8>>,
    ) -> Result<Program> {
        let mut program = Program::default();
        let mut table = program.add(APP, &main).context("could not read the main module")?;
        for (name, chunk) in chunks {
            let slots = program.add(name, chunk);
            table.extend(slots.with_context(|| format!("could not read {name}"))?);
        }
        program.main = main;

        program.resolve_slots(&table)?;
        program.record_pointers(&table, &only_called(unsplit)?);
        program.ensure_padding_is_invisible()?;

        program.fold();
        Ok(program)
    }

    /// Replaces each call through a constant slot of the table by a direct call.
    fn resolve_slots(&mut self, table: &Table) -> Result<()> {
        for site in self.functions.iter_mut().flat_map(|function| &mut function.calls) {
            if let Call::Slot(slot) = site.call {
                let callee = table.get(&slot).context("a function calls an empty slot")?;
                site.call = Call::Direct(*callee);
            }
        }
        Ok(())
    }

    /// Records the slots that must stay as they are, because Rust code uses them as pointers.
    fn record_pointers(&mut self, table: &Table, only_called: &BTreeSet<String>) {
        for (slot, id) in table {
            let function = &mut self.functions[*id as usize];
            if !only_called.contains(&function.name) {
                function.pointers.push(*slot);
            }
        }
    }

    fn ensure_padding_is_invisible(&self) -> Result<()> {
        for function in self.functions.iter().filter(|function| function.is_pinned) {
            ensure!(
                padding::is_invisible(&self.types[function.type_index as usize]),
                "{} has too many parameters for WebKit: see padding.rs",
                function.name
            );
        }
        Ok(())
    }

    /// Adds the functions and the data of a chunk. Returns the slots that it fills.
    fn add(&mut self, name: &str, module: &[u8]) -> Result<Table> {
        let is_main = name == APP;
        let labels = Labels::read(module)?;
        let first = self.functions.len() as FunctionId;
        let mut reader = BodyReader { first, ..BodyReader::default() };
        let mut chunk = Chunk::default();
        // The function that the next entry of the code section belongs to.
        let mut next_body = self.functions.len();

        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::TypeSection(section) => reader.types = self.add_types(section, is_main)?,
                Payload::ImportSection(section) => {
                    self.add_imports(section, is_main)?;
                    // Imported functions come first, and have no body.
                    next_body = self.functions.len();
                }
                Payload::FunctionSection(section) => {
                    for type_in_chunk in section {
                        let index_in_chunk = self.functions.len() as u32 - first;
                        let name = labels.functions.get(&index_in_chunk);
                        self.functions.push(Function {
                            name: name.cloned().unwrap_or_default(),
                            type_index: reader.types[type_in_chunk? as usize],
                            ..Function::default()
                        });
                    }
                }
                Payload::TableSection(section) => {
                    let table = section.into_iter().next().context("there is no table")??;
                    self.free_slot = table.ty.initial as u32;
                }
                Payload::ExportSection(section) => self.pin_exports(section, first)?,
                Payload::StartSection { .. } => bail!("a start function is unexpected"),
                Payload::CodeSectionEntry(body) => {
                    let function = &mut self.functions[next_body];
                    let signature = &self.types[function.type_index as usize];
                    reader.read(&body, signature, function)?;
                    next_body += 1;
                }
                Payload::DataSection(section) => self.add_data(section, &labels, &mut chunk)?,
                _ => {}
            }
        }

        self.block_types.extend(reader.block_types);
        chunk.functions = (first..self.functions.len() as u32).collect();
        self.chunks.insert(name.into(), chunk);
        Ok(labels.table.into_iter().map(|(slot, index)| (slot, first + index)).collect())
    }

    /// Returns the index in the program of each of the chunk's types.
    fn add_types(&mut self, section: TypeSectionReader, is_main: bool) -> Result<Vec<u32>> {
        let mut indices = Vec::new();
        for signature in section.into_iter_err_on_gc_types() {
            let signature = signature?;
            // The main chunk's types keep their indices, because its imports are copied unchanged.
            if !is_main && let Some(index) = self.type_indices.get(&signature) {
                indices.push(*index);
                continue;
            }
            let index = self.types.len() as u32;
            indices.push(index);
            self.type_indices.entry(signature.clone()).or_insert(index);
            self.types.push(signature);
        }
        Ok(indices)
    }

    /// Only the main chunk imports functions, from JavaScript.
    fn add_imports(&mut self, section: ImportSectionReader, is_main: bool) -> Result<()> {
        for import in section.into_imports() {
            let import = import?;
            match import.ty {
                TypeRef::Func(type_index) if is_main => {
                    self.functions.push(Function {
                        name: import.name.into(),
                        type_index,
                        is_pinned: true,
                        ..Function::default()
                    });
                    self.imported_functions += 1;
                }
                TypeRef::Table(_) | TypeRef::Memory(_) => {}
                _ => ensure!(import.name == STACK, "the import {} is unexpected", import.name),
            }
        }
        Ok(())
    }

    /// Keeps exported functions in the main module. `first` is the id of the chunk's function 0.
    fn pin_exports(&mut self, section: ExportSectionReader, first: FunctionId) -> Result<()> {
        for export in section {
            let export = export?;
            if export.name == STACK {
                ensure!(export.index == 0, "the stack pointer is not the first global");
            }
            if export.kind == ExternalKind::Func {
                self.functions[(first + export.index) as usize].is_pinned = true;
            }
        }
        Ok(())
    }

    /// Adds constants to the chunk, and initial values of variables to the program.
    fn add_data(
        &mut self,
        section: DataSectionReader,
        labels: &Labels,
        chunk: &mut Chunk,
    ) -> Result<()> {
        for (index, data) in (0..).zip(section) {
            let data = data?;
            // Memory starts with zeros.
            if data.data.iter().all(|byte| *byte == 0) {
                continue;
            }
            let DataKind::Active { offset_expr, .. } = data.kind else {
                bail!("passive data is unexpected")
            };
            let segment = (constant(&offset_expr)?, data.data.into());
            if labels.constants.contains(&index) {
                chunk.constants.push(segment);
            } else {
                self.variables.push(segment);
            }
        }
        Ok(())
    }
}

/// The names of functions that the Rust code never uses as function pointers. Such a function is in
/// the function table only because `wasm_split` calls it from another chunk.
fn only_called(unsplit: &[u8]) -> Result<BTreeSet<String>> {
    let labels = Labels::read(unsplit)?;
    let pointed_at: BTreeSet<&String> =
        labels.table.values().filter_map(|index| labels.functions.get(index)).collect();
    Ok(labels.functions.values().filter(|name| !pointed_at.contains(name)).cloned().collect())
}

fn constant(expression: &ConstExpr) -> Result<u32> {
    let Operator::I32Const { value } = expression.get_operators_reader().read()? else {
        bail!("an offset is not constant")
    };
    Ok(value as u32)
}

/// The names and the table of a module, by the module's own indices.
#[derive(Default)]
struct Labels {
    functions: BTreeMap<u32, String>,
    /// The data segments that the compiler has named `.rodata`.
    constants: BTreeSet<u32>,
    table: BTreeMap<u32, u32>,
}

impl Labels {
    fn read(module: &[u8]) -> Result<Labels> {
        let mut labels = Labels::default();
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::ElementSection(section) => labels.read_table(section)?,
                Payload::CustomSection(section) => {
                    if let KnownCustom::Name(names) = section.as_known() {
                        labels.read_names(names)?;
                    }
                }
                _ => {}
            }
        }
        Ok(labels)
    }

    fn read_table(&mut self, section: ElementSectionReader) -> Result<()> {
        for element in section {
            let element = element?;
            // `wasm_split` writes its placeholders as expressions.
            let ElementItems::Functions(functions) = element.items else { continue };
            let ElementKind::Active { table_index: None | Some(0), offset_expr } = element.kind
            else {
                bail!("an element segment is unexpected")
            };
            for (slot, function) in (constant(&offset_expr)?..).zip(functions) {
                self.table.insert(slot, function?);
            }
        }
        Ok(())
    }

    fn read_names(&mut self, section: NameSectionReader) -> Result<()> {
        for subsection in section {
            match subsection? {
                Name::Function(functions) => {
                    for function in functions.into_iter().flatten() {
                        let name = rustc_demangle::demangle(function.name).to_string();
                        self.functions.insert(function.index, name);
                    }
                }
                Name::Data(segments) => {
                    for segment in segments.into_iter().flatten() {
                        if segment.name == ".rodata" {
                            self.constants.insert(segment.index);
                        }
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }
}

/// Reads the functions' bodies of one chunk, and cuts the calls out of them.
#[derive(Default)]
struct BodyReader {
    /// The id of the chunk's first function.
    first: FunctionId,
    /// Maps the chunk's type indices to those of the linked program.
    types: Vec<u32>,
    block_types: BTreeSet<u32>,
}

impl BodyReader {
    /// Encodes a body again, which also shortens the numbers that the compiler has padded.
    fn read(&mut self, body: &FunctionBody, of: &FuncType, function: &mut Function) -> Result<()> {
        let Function { code, calls, is_pinned, .. } = function;
        let mut types = Vec::new();
        for group in body.get_locals_reader()? {
            let (count, of) = group?;
            types.extend(std::iter::repeat_n(self.val_type(of)?, count as usize));
        }
        let mut operators =
            body.get_operators_reader()?.into_iter().collect::<Result<Vec<_>, _>>()?;
        let types = locals::renumber(of.params().len(), &types, &mut operators);
        *code = wasm_encoder::Function::new_with_locals_types(types).into_raw_body();
        padding::begin_body(of, code)?;
        // The position in `code` of the operator before the current one.
        let mut previous_start = 0;
        for (index, operator) in operators.iter().enumerate() {
            let at = code.len();
            match (operator.clone(), &operators[..index]) {
                (Operator::Call { function_index }, _) => {
                    calls.push(CallSite { at, call: Call::Direct(self.first + function_index) });
                }
                (
                    Operator::CallIndirect { table_index: 0, .. },
                    [.., Operator::I32Const { value: slot }],
                ) => {
                    // The constant is the slot, and so belongs to the call.
                    code.truncate(previous_start);
                    calls.push(CallSite { at: previous_start, call: Call::Slot(*slot as u32) });
                }
                (Operator::CallIndirect { table_index: 0, type_index }, _) => {
                    calls.push(CallSite {
                        at,
                        call: Call::Indirect(self.types[type_index as usize]),
                    });
                }
                (
                    Operator::RefFunc { .. }
                    | Operator::ReturnCall { .. }
                    | Operator::ReturnCallIndirect { .. }
                    | Operator::MemoryInit { .. }
                    | Operator::TableInit { .. },
                    _,
                ) => bail!("an instruction is unexpected"),
                (operator, _) => {
                    *is_pinned |= needs_main_module(&operator);
                    if matches!(operator, Operator::Return) {
                        padding::push_results(of, code);
                    }
                    self.instruction(operator)?.encode(code);
                }
            }
            previous_start = at;
        }
        padding::end_body(of, code);
        Ok(())
    }
}

/// Other modules can use no global but the stack pointer, and the table only for calls.
fn needs_main_module(operator: &Operator) -> bool {
    matches!(
        operator,
        Operator::GlobalGet { global_index: 1.. }
            | Operator::GlobalSet { global_index: 1.. }
            | Operator::TableGet { .. }
            | Operator::TableSet { .. }
            | Operator::TableGrow { .. }
            | Operator::TableSize { .. }
            | Operator::TableFill { .. }
            | Operator::TableCopy { .. }
    )
}

impl Reencode for BodyReader {
    type Error = Infallible;

    fn type_index(&mut self, old: u32) -> Result<u32, Error<Infallible>> {
        self.block_types.insert(self.types[old as usize]);
        Ok(self.types[old as usize])
    }

    /// Alignment is only a hint, and 0 is always valid. Code compresses better if all loads and
    /// stores have the same.
    fn mem_arg(
        &mut self,
        old: wasmparser::MemArg,
    ) -> Result<wasm_encoder::MemArg, Error<Infallible>> {
        Ok(wasm_encoder::MemArg { offset: old.offset, align: 0, memory_index: old.memory })
    }
}
