//! Reads the chunks of `wasm_split` into one `Program`.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;

use anyhow::{Context, Result, bail, ensure};
use wasm_encoder::Encode;
use wasm_encoder::reencode::{Error, Reencode};
use wasmparser::{
    ConstExpr, DataKind, ElementItems, ElementKind, ExternalKind, FuncType, FunctionBody,
    KnownCustom, Name, Operator, Parser, Payload, TypeRef,
};

use super::{APP, Call, CallSite, Chunk, Function, FunctionId, Program, locals, padding, peephole};
use crate::site::Profile;

/// The name under which the main module exports its first global, the stack pointer.
pub const STACK: &str = "__wasm_split_shared0";
/// In a development build, each chunk imports a global with this prefix, to prove that it belongs
/// to the main chunk. No code reads it.
const CANARY: &str = "__canary_";

impl Program {
    /// `unsplit` is the compiler's output, and `chunks` are all chunks but the main one, by their
    /// names.
    pub fn read(
        unsplit: &[u8],
        main: Vec<u8>,
        chunks: &BTreeMap<String, Vec<u8>>,
        profile: Profile,
    ) -> Result<Program> {
        let mut program = Program::default();
        let mut table =
            program.add(APP, &main, profile).context("could not read the main module")?;
        for (name, chunk) in chunks {
            table.extend(
                program
                    .add(name, chunk, profile)
                    .with_context(|| format!("could not read {name}"))?,
            );
        }
        for CallSite { call, .. } in
            program.functions.iter_mut().flat_map(|function| &mut function.calls)
        {
            if let Call::Slot(slot) = call {
                *call = Call::Direct(*table.get(slot).context("a function calls an empty slot")?);
            }
        }
        let only_called = only_called(unsplit)?;
        for (slot, id) in table {
            let function = &mut program.functions[id as usize];
            function.pointers.extend((!only_called.contains(&function.name)).then_some(slot));
        }
        for function in program.functions.iter().filter(|function| function.is_pinned) {
            let of = &program.types[function.type_index as usize];
            ensure!(
                padding::is_invisible(of),
                "{} has too many parameters for WebKit: see padding.rs",
                function.name
            );
        }
        program.main = main;
        while profile == Profile::Release && program.remove_empty_calls() {}
        program.fold();
        Ok(program)
    }

    /// Adds the functions and the data of a chunk. Returns the slots that it fills.
    fn add(
        &mut self,
        name: &str,
        module: &[u8],
        profile: Profile,
    ) -> Result<BTreeMap<u32, FunctionId>> {
        let labels = Labels::read(module)?;
        let first = self.functions.len() as u32;
        let mut reader = BodyReader { first, ..BodyReader::default() };
        let mut chunk = Chunk::default();
        let mut next_body = self.functions.len();
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::TypeSection(section) => {
                    for of in section.into_iter_err_on_gc_types() {
                        let of = of?;
                        // The main chunk's types keep their indices, because its imports are copied
                        // as they are.
                        let known = self.type_indices.get(&of).copied().filter(|_| name != APP);
                        let index = known.unwrap_or(self.types.len() as u32);
                        reader.types.push(index);
                        if known.is_none() {
                            self.type_indices.entry(of.clone()).or_insert(index);
                            self.types.push(of);
                        }
                    }
                }
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        let import = import?;
                        match import.ty {
                            TypeRef::Func(type_index) if name == APP => {
                                let name = import.name.into();
                                self.functions.push(Function {
                                    name,
                                    type_index,
                                    is_pinned: true,
                                    ..Function::default()
                                });
                                self.imported_functions += 1;
                                next_body += 1;
                            }
                            TypeRef::Table(_) | TypeRef::Memory(_) => {}
                            TypeRef::Global(_) if import.name.starts_with(CANARY) => {}
                            _ => ensure!(
                                import.name == STACK,
                                "the import {} is unexpected",
                                import.name
                            ),
                        }
                    }
                }
                Payload::FunctionSection(section) => {
                    for of in section {
                        let name = labels
                            .functions
                            .get(&(self.functions.len() as u32 - first))
                            .cloned()
                            .unwrap_or_default();
                        self.functions.push(Function {
                            name,
                            type_index: reader.types[of? as usize],
                            ..Function::default()
                        });
                    }
                }
                Payload::TableSection(section) => {
                    self.free_slot =
                        section.into_iter().next().context("there is no table")??.ty.initial as u32;
                }
                Payload::ExportSection(section) => {
                    for export in section {
                        let export = export?;
                        ensure!(
                            export.name != STACK || export.index == 0,
                            "the stack pointer is not the first global"
                        );
                        if export.kind == ExternalKind::Func {
                            self.functions[(first + export.index) as usize].is_pinned = true;
                        }
                    }
                }
                Payload::StartSection { .. } => bail!("a start function is unexpected"),
                Payload::CodeSectionEntry(body) => {
                    let function = &mut self.functions[next_body];
                    reader.read(
                        &body,
                        &self.types[function.type_index as usize],
                        function,
                        profile,
                    )?;
                    next_body += 1;
                }
                Payload::DataSection(section) => {
                    for (index, data) in (0..).zip(section) {
                        let data = data?;
                        let segments = if labels.constants.contains(&index) {
                            &mut chunk.constants
                        } else {
                            &mut self.variables
                        };
                        match data.kind {
                            // Memory starts with zeros.
                            _ if data.data.iter().all(|byte| *byte == 0) => {}
                            DataKind::Active { offset_expr, .. } => {
                                segments.push((constant(&offset_expr)?, data.data.into()))
                            }
                            DataKind::Passive => bail!("passive data is unexpected"),
                        }
                    }
                }
                _ => {}
            }
        }
        self.block_types.extend(reader.block_types);
        chunk.functions = (first..self.functions.len() as u32).collect();
        self.chunks.insert(name.into(), chunk);
        Ok(labels.table.into_iter().map(|(slot, index)| (slot, first + index)).collect())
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
                Payload::ElementSection(section) => {
                    for element in section {
                        let element = element?;
                        // `wasm_split` writes its placeholders as expressions.
                        let ElementItems::Functions(all) = element.items else { continue };
                        let ElementKind::Active { table_index: None | Some(0), offset_expr } =
                            element.kind
                        else {
                            bail!("an element segment is unexpected")
                        };
                        for (slot, function) in (constant(&offset_expr)?..).zip(all) {
                            labels.table.insert(slot, function?);
                        }
                    }
                }
                Payload::CustomSection(section) => {
                    let KnownCustom::Name(subsections) = section.as_known() else { continue };
                    for names in subsections {
                        match names? {
                            Name::Function(names) => {
                                labels.functions.extend(names.into_iter().flatten().map(|it| {
                                    (it.index, rustc_demangle::demangle(it.name).to_string())
                                }))
                            }
                            Name::Data(names) => labels.constants.extend(
                                names
                                    .into_iter()
                                    .flatten()
                                    .filter(|it| it.name == ".rodata")
                                    .map(|it| it.index),
                            ),
                            _ => {}
                        }
                    }
                }
                _ => {}
            }
        }
        Ok(labels)
    }
}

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
    fn read(
        &mut self,
        body: &FunctionBody,
        of: &FuncType,
        function: &mut Function,
        profile: Profile,
    ) -> Result<()> {
        let Function { code, calls, is_pinned, .. } = function;
        let mut types = Vec::new();
        for group in body.get_locals_reader()? {
            let (count, of) = group?;
            types.extend(std::iter::repeat_n(self.val_type(of)?, count as usize));
        }
        let mut operators =
            body.get_operators_reader()?.into_iter().collect::<Result<Vec<_>, _>>()?;
        if profile == Profile::Release {
            operators = peephole::shorten(operators);
            types = locals::renumber(of.params().len(), &types, &mut operators);
        }
        *code = wasm_encoder::Function::new_with_locals_types(types).into_raw_body();
        padding::begin_body(of, code)?;
        // The position of each operator in `code`.
        let mut starts = Vec::with_capacity(operators.len());
        for (index, operator) in operators.iter().enumerate() {
            starts.push(code.len());
            let site = |index: usize, call| {
                let at = starts[index];
                CallSite {
                    at,
                    call,
                    plain_argument: plain_operand(&operators[..index])
                        .map(|first| at - starts[first]),
                }
            };
            match (operator.clone(), &operators[..index]) {
                (Operator::Call { function_index }, _) => {
                    calls.push(site(index, Call::Direct(self.first + function_index)));
                }
                (
                    Operator::CallIndirect { table_index: 0, .. },
                    [.., Operator::I32Const { value: slot }],
                ) => {
                    code.truncate(starts[index - 1]);
                    calls.push(site(index - 1, Call::Slot(*slot as u32)));
                }
                (Operator::CallIndirect { table_index: 0, type_index }, _) => {
                    calls.push(site(index, Call::Indirect(self.types[type_index as usize])));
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
                    *is_pinned |= matches!(
                        operator,
                        Operator::GlobalGet { global_index: 1.. }
                            | Operator::GlobalSet { global_index: 1.. }
                            | Operator::TableGet { .. }
                            | Operator::TableSet { .. }
                            | Operator::TableGrow { .. }
                            | Operator::TableSize { .. }
                            | Operator::TableFill { .. }
                            | Operator::TableCopy { .. }
                    );
                    if matches!(operator, Operator::Return) {
                        padding::push_results(of, code);
                    }
                    self.instruction(operator)?.encode(code);
                }
            }
        }
        padding::end_body(of, code);
        Ok(())
    }
}

/// If the operators end by pushing a local, perhaps plus a constant: the index of the first one
/// that does so.
fn plain_operand(operators: &[Operator]) -> Option<usize> {
    match operators {
        [before @ .., Operator::LocalGet { .. }]
        | [before @ .., Operator::LocalGet { .. }, Operator::I32Const { .. }, Operator::I32Add] => {
            Some(before.len())
        }
        _ => None,
    }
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
