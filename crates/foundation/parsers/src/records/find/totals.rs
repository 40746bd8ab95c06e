//! Recognises a table of totals, as `GROUP BY` gives it. In `user:7,120`, the row represents 120
//! records, and not one.

use crate::records::names::{self, COUNT};
use crate::records::{Field, Notation, Sample};

/// A record with more fields describes one event, whatever else it counts.
const MOST_FIELDS: usize = 5;
const COUNTING_WORDS: &str =
    "count counts cnt rows rowcount records freq frequency occurrences requests hits pageviews";
/// Words that go with those, as in `num_rows` or DuckDB's `count_star()`.
const FILLER_WORDS: &str = "total num number n of row record doc hit request star sum 1";

/// The field that says how many records each row represents.
pub fn totals<'s>(sample: &'s Sample) -> Option<&'s Field> {
    let mut fields: Vec<&Field> = sample.columns_and_members().collect();
    if fields.is_empty() {
        fields = sample.positional();
    }
    if sample.len() < 2 || !(2..=MOST_FIELDS).contains(&fields.len()) {
        return None;
    }
    fields.iter().copied().find(|field| is_total(sample, field, &fields))
}

fn is_total(sample: &Sample, field: &Field, all_fields: &[&Field]) -> bool {
    let numbers: Vec<u64> = field.filled().filter_map(Notation::whole).collect();
    let has_mostly_whole_numbers = numbers.len() * 2 > sample.len();
    if !has_mostly_whole_numbers || field.is_counter() {
        return false;
    }
    let name = &field.name;
    if is_named_as_count(name) {
        return true;
    }

    // Weaker evidence is enough if the only other field never repeats, like the key of a group.
    let is_group_key =
        |other: &&Field| other.place != field.place && other.distinct() == sample.len();
    let is_beside_group_key = all_fields.len() == 2 && all_fields.iter().any(is_group_key);
    let name_hints_at_count =
        names::has_word(name, COUNTING_WORDS) || names::has_word(name, "total num");
    let has_other_meaning =
        names::is_known(name) || names::has_word(name, "id") || field.is_status();
    is_beside_group_key && (name_hints_at_count || (is_ranking(&numbers) && !has_other_meaning))
}

fn is_named_as_count(name: &str) -> bool {
    let fits_a_count = |word: &String| {
        names::has_word(word, COUNTING_WORDS) || names::has_word(word, FILLER_WORDS)
    };
    COUNT.fits_well(name)
        || name.to_ascii_lowercase().starts_with("count(")
        || (names::has_word(name, COUNTING_WORDS) && names::words(name).iter().all(fits_a_count))
}

/// Whether numbers fall to at most half of the first, as after `ORDER BY count DESC`.
fn is_ranking(numbers: &[u64]) -> bool {
    let [first, _, .., last] = *numbers else { return false };
    numbers.is_sorted_by(|earlier, later| earlier >= later) && last <= first / 2
}
