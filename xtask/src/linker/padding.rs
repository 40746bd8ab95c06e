//! Gives functions with many parameters extra results, which their callers drop. That avoids a
//! crash in WebKit.
//!
//! After a call, the WebAssembly interpreter of WebKit 2.50 on x86-64 pops the arguments and pushes
//! the results, and only then reads two saved registers from below the stack pointer. With seven
//! more arguments than results, they lie beyond the 128 bytes that Linux leaves alone. A signal at
//! that moment overwrites them.

use anyhow::{Result, bail};
use wasm_encoder::reencode::{Reencode, RoundtripReencoder};
use wasm_encoder::{BlockType, InstructionSink};
use wasmparser::{FuncType, ValType};

/// How many more parameters than results a function may have.
const MOST_EXCESS: usize = 6;

/// How many results are added to functions of this type.
pub fn count(of: &FuncType) -> usize {
    of.params().len().saturating_sub(of.results().len() + MOST_EXCESS)
}

pub fn padded_type(of: &FuncType) -> FuncType {
    let results = of.results().iter().copied().chain(std::iter::repeat_n(ValType::I32, count(of)));
    FuncType::new(of.params().iter().copied(), results)
}

/// Whether JavaScript can call or implement such a function without noticing the padding. A
/// function that returns nothing counts as one that returns 0.
pub fn is_invisible(of: &FuncType) -> bool {
    count(of) == 0 || (count(of) == 1 && of.results().is_empty())
}

/// Opens a block around a function's instructions, so that branches to the function's end reach the
/// extra results.
pub fn begin_body(of: &FuncType, code: &mut Vec<u8>) -> Result<()> {
    if count(of) == 0 {
        return Ok(());
    }
    let block = match of.results() {
        [] => BlockType::Empty,
        [result] => BlockType::Result(RoundtripReencoder.val_type(*result)?),
        _ => bail!("a function with many parameters and several results is unexpected"),
    };
    InstructionSink::new(code).block(block);
    Ok(())
}

pub fn push_results(of: &FuncType, code: &mut Vec<u8>) {
    for _ in 0..count(of) {
        InstructionSink::new(code).i32_const(0);
    }
}

/// Follows the function's own last `end`, which has closed the block of `begin_body`.
pub fn end_body(of: &FuncType, code: &mut Vec<u8>) {
    if count(of) > 0 {
        push_results(of, code);
        InstructionSink::new(code).end();
    }
}

pub fn drop_results(of: &FuncType, code: &mut Vec<u8>) {
    for _ in 0..count(of) {
        InstructionSink::new(code).drop();
    }
}
