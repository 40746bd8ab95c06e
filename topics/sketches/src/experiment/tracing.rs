//! Opens the turns in which the Bloom filter reports the lines of its algorithm, and reports the
//! bits that the lesson “The algorithm” shows.

use super::Experiment;
use crate::model::Bloom;
use crate::picture::CELLS;
use explainer::words::number;
use sim::trace::{self, TurnGuard};
use sim::{Micros, trace_state};

/// More bits do not fit beside a line of the rules.
const MOST_LISTED_BITS: u32 = 32;

pub fn turn(at: Micros) -> TurnGuard {
    trace::turn(at, CELLS.kind, CELLS.id)
}

impl Experiment {
    pub(super) fn trace_start(&self) {
        let _turn = turn(0);
        self.report_bits();
    }

    pub(super) fn report_bits(&self) {
        if let Some(filter) = self.summary.filter() {
            trace_state!("bits", "{}", bits_text(filter));
        }
    }
}

/// The bits from position 0 in groups of eight, or how many of them are set.
fn bits_text(filter: &Bloom) -> String {
    if filter.shape().bits() > MOST_LISTED_BITS {
        return format!("{} set", number(filter.ones()));
    }
    let mut text = String::new();
    for (position, is_set) in filter.bits().enumerate() {
        if position > 0 && position % 8 == 0 {
            text.push(' ');
        }
        text.push(if is_set { '1' } else { '0' });
    }
    text
}
