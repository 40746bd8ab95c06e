//! Removes calls of empty functions, functions that only forward to another one, and all but one of
//! several equal functions.

use std::collections::BTreeMap;

use super::{Call, CallSite, Function, FunctionId, Program};

const LOCAL_GET: u8 = 0x20;
const NO_LOCALS: u8 = 0;
const END: u8 = 0x0b;

impl Function {
    /// Whether only direct calls lead to this function.
    fn is_removable(&self) -> bool {
        self.pointers.is_empty() && !self.is_pinned
    }
}

impl Program {
    pub(super) fn fold(&mut self) {
        let ids = 0..self.functions.len() as u32;
        let last = |id| {
            std::iter::successors(Some(id), |id| self.forwards_to(*id))
                .take(16)
                .last()
                .unwrap_or(id)
        };
        // Functions that forward to each other in a circle stay.
        let target =
            |id| Some(last(id)).filter(|last| self.forwards_to(*last).is_none()).unwrap_or(id);
        let targets: Vec<FunctionId> = ids.clone().map(target).collect();
        self.redirect_calls(&targets);
        for chunk in self.chunks.values_mut() {
            chunk.functions.retain(|id| {
                targets[*id as usize] == *id || !self.functions[*id as usize].is_removable()
            });
        }
        let mut alive: Vec<FunctionId> =
            self.chunks.values().flat_map(|chunk| &chunk.functions).copied().collect();
        alive.retain(|id| self.function(*id).is_removable());
        // Of equal functions, the one with the first name stays, whatever the order of the chunks.
        alive.sort_by_cached_key(|id| self.name(*id));
        // Functions may become equal once their callees have been folded.
        loop {
            let mut known = BTreeMap::new();
            let mut targets: Vec<_> = ids.clone().collect();
            for &id in &alive {
                let Function { type_index, code, calls, .. } = self.function(id);
                targets[id as usize] = *known.entry((code, type_index, calls)).or_insert(id);
            }
            if targets.iter().copied().eq(ids.clone()) {
                return;
            }
            alive.retain(|id| targets[*id as usize] == *id);
            self.redirect_calls(&targets);
            for chunk in self.chunks.values_mut() {
                chunk.functions = chunk.functions.iter().map(|id| targets[*id as usize]).collect();
            }
        }
    }

    /// The compiler cannot see that a function of another crate is empty, such as the one that
    /// drops a string's bytes. Returns whether a call was removed, which may have emptied its
    /// caller.
    pub(super) fn remove_empty_calls(&mut self) -> bool {
        let parameters_if_empty: Vec<_> = self
            .functions
            .iter()
            .map(|function| {
                let is_empty = function.calls.is_empty() && function.code == [NO_LOCALS, END];
                is_empty.then_some(self.types[function.type_index as usize].params().len())
            })
            .collect();
        let mut has_changed = false;
        for Function { code, calls, .. } in &mut self.functions {
            let mut removed_bytes = 0;
            calls.retain_mut(|site| {
                site.at -= removed_bytes;
                let Call::Direct(callee) = site.call else { return true };
                let length = match (parameters_if_empty[callee as usize], site.plain_argument) {
                    (Some(0), _) => 0,
                    (Some(1), Some(length)) => length,
                    _ => return true,
                };
                code.drain(site.at - length..site.at);
                removed_bytes += length;
                has_changed = true;
                false
            });
        }
        has_changed
    }

    /// The function to which this one passes its arguments, if it does nothing else.
    fn forwards_to(&self, id: FunctionId) -> Option<FunctionId> {
        let function = self.function(id);
        let [CallSite { at, call: Call::Direct(target), .. }] = function.calls[..] else {
            return None;
        };
        let count = self.types[function.type_index as usize].params().len() as u8;
        let expected =
            std::iter::once(NO_LOCALS).chain((0..count).flat_map(|i| [LOCAL_GET, i])).chain([END]);
        let only_forwards =
            at + 1 == function.code.len() && function.code.iter().copied().eq(expected);
        (only_forwards && self.function(target).type_index == function.type_index).then_some(target)
    }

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
