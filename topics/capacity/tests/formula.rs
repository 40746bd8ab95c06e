//! Tests of how a line of the sheet is written as a formula.

use capacity::eval::Eval;
use capacity::formula::*;
use capacity::presets::Preset;

#[test]
fn continued_lines_and_sums_are_written_in_full() {
    let eval =
        Eval::new("a = 5\nb = 7\ntotal\n* 3", Preset::Empty, capacity::prices::PriceList::Own, &[]);
    assert_eq!([2, 3].map(|line| formula(&eval, line, &|_| true)), ["total", "12 * 3"]);
}
