//! Links tiny handmade modules: a main chunk, and one other chunk. Their functions call each other
//! through the table, as those of `wasm_split` do. `MAIN` fills the slots 1 and 2, and the other
//! chunk the slots 3 to 7.

use std::collections::{BTreeMap, BTreeSet};

use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, ElementSection, Elements, Function, FunctionSection,
    GlobalSection, GlobalType, MemorySection, MemoryType, Module, NameMap, NameSection, RefType,
    TableSection, TableType, TypeSection, ValType,
};

use super::plan::ModuleChunks;
use super::{Program, write};

/// A function's name, a constant that makes its code unique (0: none), and the slots that it calls.
type Sample = (&'static str, i32, &'static [i32]);

const MAIN: [Sample; 2] = [("start", 1, &[2, 3]), ("on_click", 2, &[])];
const RING: [Sample; 5] = [
    ("open", 3, &[4, 5]),
    ("forwards", 0, &[6]),
    ("twin_a", 4, &[]),
    ("twin_b", 4, &[]),
    ("pointed_at", 4, &[]),
];

fn define_table_memory_and_stack(module: &mut Module) {
    let table = TableType {
        element_type: RefType::FUNCREF,
        minimum: 8,
        maximum: None,
        table64: false,
        shared: false,
    };
    let memory = MemoryType {
        minimum: 1,
        maximum: None,
        memory64: false,
        shared: false,
        page_size_log2: None,
    };
    let stack = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
    module.section(TableSection::new().table(table)).section(MemorySection::new().memory(memory));
    module.section(GlobalSection::new().global(stack, &ConstExpr::i32_const(0)));
}

/// A module whose functions with the indices `in_table` fill the slots from `first_slot` on.
fn module(functions: &[Sample], first_slot: i32, in_table: &[u32]) -> Vec<u8> {
    let mut types = TypeSection::new();
    let mut list = FunctionSection::new();
    let mut code = CodeSection::new();
    let mut names = NameMap::new();
    let mut name_section = NameSection::new();
    types.ty().function([], []);
    for (index, (name, constant, slots)) in (0..).zip(functions) {
        let mut body = Function::new([]);
        if *constant != 0 {
            body.instructions().i32_const(*constant).drop();
        }
        for slot in *slots {
            body.instructions().i32_const(*slot).call_indirect(0, 0);
        }
        body.instructions().end();
        list.function(0);
        code.function(&body);
        names.append(index, name);
    }
    name_section.functions(&names);
    let mut module = Module::new();
    module.section(&types).section(&list);
    let is_main = first_slot == 1;
    if is_main {
        define_table_memory_and_stack(&mut module);
    }
    module.section(ElementSection::new().active(
        None,
        &ConstExpr::i32_const(first_slot),
        Elements::Functions(in_table.into()),
    ));
    module.section(&code).section(&name_section);
    module.finish()
}

/// The program of `MAIN` and one chunk, whose last function is used as a pointer.
fn program_with(chunk: &[Sample; 5]) -> Program {
    let unsplit = module(&[&MAIN[..], chunk].concat(), 1, &[6]);
    let chunks = BTreeMap::from([("chunk".to_string(), module(chunk, 3, &[0, 1, 2, 3, 4]))]);
    assert!(Program::read(&unsplit, b"<!doctype html>".into(), &chunks).is_err());
    Program::read(&unsplit, module(&MAIN, 1, &[0, 1]), &chunks).unwrap()
}

/// An app with two topics, in which `users` need the chunk.
fn modules(users: &[&str]) -> ModuleChunks {
    let mut modules = ModuleChunks::new();
    for module in ["figure", "lesson", "raft", "raft_extras", "ring", "ring_extras"] {
        let mut chunks = BTreeSet::new();
        if users.contains(&module) {
            chunks.insert("chunk".to_string());
        }
        modules.insert(module.to_string(), chunks);
    }
    modules
}

#[test]
fn code_is_in_the_main_module_if_a_figure_would_load_it_anyway() {
    let program = program_with(&RING);
    let main = "app_bg: start on_click";
    let chunk = "open twin_a pointed_at";
    for (users, expected) in [
        (&["figure"][..], format!("{main}; figure: {chunk}")),
        (&["figure", "ring"], format!("{main} {chunk}")),
        (&["raft", "ring"], format!("{main} {chunk}")),
        (&["lesson", "ring", "ring_extras"], format!("{main}; lesson: {chunk}; ring: {chunk}")),
    ] {
        let files = program.in_modules(&modules(users));
        let mut contents = Vec::new();
        for file in files.iter().filter(|file| !file.functions.is_empty()) {
            let names: Vec<_> = file.functions.iter().map(|id| program.name(*id)).collect();
            contents.push(format!("{}: {}", file.name, names.join(" ")));
        }
        assert_eq!(contents.join("; "), expected);
        for (name, module) in write::modules(&program, &files).unwrap() {
            assert_eq!(
                wasmparser::validate(&module).err().map(|why| why.to_string()),
                None,
                "{name}"
            );
        }
    }
}

#[test]
fn a_topic_that_prints_floats_is_named() {
    let mut chunk = RING;
    chunk[4].0 = "<f64 as core[c593]::fmt::Debug>::fmt";
    assert_eq!(
        program_with(&chunk).float_printers(&modules(&["lesson", "raft_extras", "ring"])),
        ["ring"]
    );
}

#[test]
fn no_function_has_seven_more_parameters_than_results() {
    let mut types = TypeSection::new();
    let mut list = FunctionSection::new();
    let mut code = CodeSection::new();
    types.ty().function([ValType::I32; 10], [ValType::F32]);
    // The function calls itself, and ends in three ways: by `return`, by a branch, and at its end.
    let mut body = Function::new([]);
    let mut steps = body.instructions();
    for parameter in 0..10 {
        steps.local_get(parameter);
    }
    steps.call(0).local_get(0).br_if(0);
    steps.local_get(1).if_(BlockType::Empty).f32_const(1.0.into()).return_().end().end();
    let mut module = Module::new();
    module.section(&types).section(list.function(0));
    define_table_memory_and_stack(&mut module);
    module.section(code.function(&body));
    let module = module.finish();
    let program = Program::read(&module, module.clone(), &BTreeMap::new()).unwrap();
    let written = write::modules(&program, &program.in_modules(&BTreeMap::new())).unwrap();
    let known = wasmparser::validate(&written["app_bg.wasm"]).unwrap();
    let of = known[known.as_ref().core_type_at_in_module(0)].unwrap_func();
    assert_eq!((of.params().len(), of.results().len()), (10, 4));
}
