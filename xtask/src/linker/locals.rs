//! Renumbers the locals of a function, so that similar code has the same bytes in all functions and
//! compresses better.
//!
//! The compiler numbers locals in the order of their first use, after the parameters. Here the
//! frame pointer always gets the same index, and the others follow by type, the most used first.

use std::cmp::Reverse;

use wasm_encoder::ValType;
use wasmparser::Operator;

/// The index that the frame pointer gets. Few functions have more parameters than this; in those
/// with fewer, unused locals fill the gap.
const FRAME_POINTER: usize = 6;

/// Changes the indices in `operators`, and returns the types of the new locals.
pub fn renumber(parameters: usize, locals: &[ValType], operators: &mut [Operator]) -> Vec<ValType> {
    // A function with a stack frame begins by reading the stack pointer, and keeps the frame in its
    // first local.
    let has_frame = matches!(operators.first(), Some(Operator::GlobalGet { global_index: 0 }));
    let uses: Vec<_> = operators
        .iter_mut()
        .filter_map(index_in)
        .filter(|index| **index as usize >= parameters)
        .collect();
    let mut counts = vec![0; locals.len()];
    for index in &uses {
        counts[**index as usize - parameters] += 1;
    }
    let mut order: Vec<_> = (0..locals.len()).collect();
    order.sort_by_key(|&local| {
        let is_frame_pointer = has_frame && local == 0;
        (Reverse(is_frame_pointer), locals[local], Reverse(counts[local]))
    });

    let first = if has_frame { FRAME_POINTER } else { FRAME_POINTER + 1 };
    let gap = if locals.is_empty() { 0 } else { first.saturating_sub(parameters) };
    let mut types = vec![ValType::I32; gap];
    let mut new_indices = vec![0; locals.len()];
    for local in order {
        new_indices[local] = (parameters + types.len()) as u32;
        types.push(locals[local]);
    }
    for index in uses {
        *index = new_indices[*index as usize - parameters];
    }
    types
}

fn index_in<'a>(operator: &'a mut Operator) -> Option<&'a mut u32> {
    match operator {
        Operator::LocalGet { local_index }
        | Operator::LocalSet { local_index }
        | Operator::LocalTee { local_index } => Some(local_index),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ValType::{F64, I32};

    fn reading(locals: [u32; 6]) -> Vec<Operator<'static>> {
        let reads = locals.map(|local_index| Operator::LocalGet { local_index });
        [Operator::GlobalGet { global_index: 0 }].into_iter().chain(reads).collect()
    }

    #[test]
    fn parameters_stay_and_locals_keep_their_types() {
        let mut operators = reading([3, 4, 5, 6, 7, 7]);
        assert_eq!(
            renumber(4, &[I32, F64, I32, I32], &mut operators),
            [I32, I32, I32, I32, I32, F64]
        );
        assert_eq!(operators, reading([3, 6, 9, 8, 7, 7]));
    }
}
