//! Removes functions that only forward to another one, and all but one of several equal functions.

use std::collections::BTreeMap;

use super::{Call, CallSite, Function, FunctionId, Program};

// Bytes of WebAssembly's binary format.
const LOCAL_GET: u8 = 0x20;
const NO_LOCALS: u8 = 0;
const END: u8 = 0x0b;

/// How many functions of a chain of forwarding functions are followed. A circle has no end.
const LONGEST_CHAIN: usize = 16;

impl Function {
    /// Whether only direct calls lead to this function.
    fn is_removable(&self) -> bool {
        self.pointers.is_empty() && !self.is_pinned
    }
}

impl Program {
    pub(super) fn fold(&mut self) {
        self.bypass_forwarding_functions();
        self.merge_equal_functions();
    }

    fn ids(&self) -> std::ops::Range<FunctionId> {
        0..self.functions.len() as FunctionId
    }

    fn bypass_forwarding_functions(&mut self) {
        let targets: Vec<FunctionId> = self.ids().map(|id| self.end_of_forwarding(id)).collect();
        self.redirect_calls(&targets);
        for chunk in self.chunks.values_mut() {
            chunk.functions.retain(|id| {
                let is_bypassed = targets[*id as usize] != *id;
                !(is_bypassed && self.functions[*id as usize].is_removable())
            });
        }
    }

    /// The function that does the work when `start` is called.
    fn end_of_forwarding(&self, start: FunctionId) -> FunctionId {
        let mut current = start;
        for _ in 0..LONGEST_CHAIN {
            match self.forwards_to(current) {
                Some(next) => current = next,
                None => return current,
            }
        }
        // Functions that forward to each other in a circle stay.
        start
    }

    fn merge_equal_functions(&mut self) {
        let mut remaining: Vec<FunctionId> =
            self.chunks.values().flat_map(|chunk| &chunk.functions).copied().collect();
        remaining.retain(|id| self.function(*id).is_removable());
        // Of equal functions, the one with the first name stays, whatever the order of the chunks.
        remaining.sort_by_cached_key(|id| self.name(*id));

        // Functions may become equal once their callees have been merged, so repeat.
        loop {
            let mut first_with_body = BTreeMap::new();
            let mut targets: Vec<_> = self.ids().collect();
            for &id in &remaining {
                let Function { type_index, code, calls, .. } = self.function(id);
                let body = (code, type_index, calls);
                targets[id as usize] = *first_with_body.entry(body).or_insert(id);
            }
            let has_duplicates = self.ids().any(|id| targets[id as usize] != id);
            if !has_duplicates {
                return;
            }

            remaining.retain(|id| targets[*id as usize] == *id);
            self.redirect_calls(&targets);
            for chunk in self.chunks.values_mut() {
                chunk.functions = chunk.functions.iter().map(|id| targets[*id as usize]).collect();
            }
        }
    }

    /// The function to which this one passes its arguments, if it does nothing else.
    fn forwards_to(&self, id: FunctionId) -> Option<FunctionId> {
        let function = self.function(id);
        let [CallSite { at, call: Call::Direct(target) }] = function.calls[..] else {
            return None;
        };
        // `code` is stored without its calls, so a forwarder only pushes its parameters and ends.
        let parameter_count = self.types[function.type_index as usize].params().len() as u8;
        let push_parameters = (0..parameter_count).flat_map(|index| [LOCAL_GET, index]);
        let expected = std::iter::once(NO_LOCALS).chain(push_parameters).chain([END]);

        let calls_last = at + 1 == function.code.len();
        let only_forwards = calls_last && function.code.iter().copied().eq(expected);
        (only_forwards && self.function(target).type_index == function.type_index).then_some(target)
    }

    /// Makes each direct call of function `id` call `targets[id]` instead.
    fn redirect_calls(&mut self, targets: &[FunctionId]) {
        for CallSite { call, .. } in
            self.functions.iter_mut().flat_map(|function| &mut function.calls)
        {
            if let Call::Direct(id) = call {
                *id = targets[*id as usize];
            }
        }
    }
}
