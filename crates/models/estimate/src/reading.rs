//! Chooses between the meanings of `10m`, `3B` and `1.700`.

use super::dim::singular;
use super::shorthand::is_among;
use super::units;
use sim::spelling::Lowercase;

/// How numbers with two meanings are read. In a sheet, this depends on the name of the line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// `10m` means ten million, not ten minutes.
    pub m_is_million: bool,
    /// `3B` means three billion, not three bytes.
    pub b_is_billion: bool,
    /// The last `B` still means bytes, as in `1B × 100B`.
    pub last_b_is_bytes: bool,
    /// `1.700` means 1700, and `1,700` means 1.7.
    pub swaps_separators: bool,
    /// The first operand is the line above, as in `× 30 days`.
    pub continues: bool,
}

/// If the name of a line has one of these words, the line's value is a measure such as a size or a
/// time, and not a count.
const MEASURES: &str = "size length byte memory storage disk bandwidth payload data cache ram \
                        traffic egress ingress throughput time timeout latency duration ttl \
                        retention interval delay window session downtime minute age cpu";
/// Words in a line's name that imply a large quantity, so that `3B` is unlikely to mean three
/// bytes.
const LOADS: &str = "user customer person people visitor viewer subscriber account member player \
                     dau mau wau request query read write post message event operation qps rps tps";

impl Reading {
    /// What the letters `m` and `B` mean in a line with this name.
    pub fn of(name: &str) -> Reading {
        let words =
            name.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty());
        let words: Vec<String> = words.map(str::lowercase).collect();
        let has_any = |list: &str| words.iter().any(|word| is_among(&singular(word), list));
        if has_any(MEASURES) {
            return Reading::default();
        }

        let is_load = has_any(LOADS);
        let has_plural =
            words.iter().any(|word| singular(word) != *word && units::is_counted(word));
        let counts_parameters = words.iter().any(|word| word == "params" || word == "parameters");
        Reading {
            m_is_million: is_load || has_plural,
            b_is_billion: is_load || counts_parameters,
            ..Reading::default()
        }
    }
}
