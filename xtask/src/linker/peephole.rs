//! Replaces short sequences of instructions by shorter ones that do the same.

use wasmparser::BlockType;
use wasmparser::Operator::{self, *};

pub fn shorten<'a>(operators: Vec<Operator<'a>>) -> Vec<Operator<'a>> {
    let mut code = Vec::with_capacity(operators.len());
    // The position of the innermost `block`, as long as no control flow has followed it.
    let mut fresh_block = None;
    for operator in operators {
        match operator {
            Block { blockty: BlockType::Empty } => fresh_block = Some(code.len()),
            // `block A br_if 0 B end` becomes `A eqz if B end`.
            BrIf { relative_depth: 0 } => {
                if let Some(block) = fresh_block.take() {
                    code.remove(block);
                    negate(&mut code);
                    code.push(If { blockty: BlockType::Empty });
                    continue;
                }
            }
            Block { .. }
            | Loop { .. }
            | If { .. }
            | End
            | Br { .. }
            | BrIf { .. }
            | BrTable { .. } => fresh_block = None,
            // `const a; add; const b; add` becomes `const a+b; add`.
            I32Add => {
                if let [.., I32Const { value: sum }, I32Add, I32Const { value }] = &mut code[..] {
                    *sum = sum.wrapping_add(*value);
                    code.pop();
                    continue;
                }
            }
            _ => {}
        }
        code.push(operator);
    }
    code
}

/// Negates the condition with which the code ends. Comparisons of floats have no opposites, because
/// of NaN.
fn negate(code: &mut Vec<Operator>) {
    const OPPOSITES: [[Operator; 2]; 8] = [
        [I32Eq, I32Ne],
        [I32LtS, I32GeS],
        [I32LtU, I32GeU],
        [I32GtS, I32LeS],
        [I32GtU, I32LeU],
        [I64Eq, I64Ne],
        [I64LtU, I64GeU],
        [I64GtU, I64LeU],
    ];
    let Some(last) = code.pop() else { return };
    if last == I32Eqz {
        // Removing a negation negates.
        return;
    }
    match OPPOSITES.into_iter().find(|pair| pair.contains(&last)) {
        Some([one, other]) => code.push(if last == one { other } else { one }),
        None => code.extend([last, I32Eqz]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BLOCK: Operator = Block { blockty: BlockType::Empty };
    const IF: Operator = If { blockty: BlockType::Empty };
    const LEAVE: Operator = BrIf { relative_depth: 0 };

    #[test]
    fn a_block_that_is_skipped_becomes_an_if() {
        assert_eq!(shorten(vec![BLOCK, I32Eqz, LEAVE, Nop, LEAVE, End]), [IF, Nop, LEAVE, End]);
        assert_eq!(shorten(vec![BLOCK, I32GeU, LEAVE, End]), [I32LtU, IF, End]);
        assert_eq!(shorten(vec![BLOCK, F64Lt, LEAVE, End]), [F64Lt, I32Eqz, IF, End]);
        let with_earlier_branch = vec![BLOCK, BrIf { relative_depth: 1 }, I32Eqz, LEAVE, End];
        assert_eq!(shorten(with_earlier_branch.clone()), with_earlier_branch);
    }

    #[test]
    fn two_offsets_become_one() {
        let add = |value| [I32Const { value }, I32Add];
        assert_eq!(shorten([add(64), add(-8)].concat()), add(56));
    }
}
