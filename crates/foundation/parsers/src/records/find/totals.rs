//! Tells totals, as `GROUP BY` gives them, from the records that were counted.

use crate::records::names::{self, COUNT};
use crate::records::{Field, Notation, Place, Sample};

/// A record with more fields describes one thing, whatever else it counts.
const MOST_FIELDS: usize = 5;
const COUNTING: &str =
    "count counts cnt rows rowcount records freq frequency occurrences requests hits pageviews";
/// Words that go with those, as in `num_rows` or DuckDB's `count_star()`.
const FILLERS: &str = "total num number n of row record doc hit request star sum 1";

/// The field that says how many records each row stands for.
pub fn totals<'s>(sample: &'s Sample) -> Option<&'s Field> {
    let own: Vec<_> = sample
        .fields
        .iter()
        .filter(|it| matches!(it.place, Place::Column(_) | Place::Member(_)))
        .collect();
    let fields = if own.is_empty() { sample.positional() } else { own };
    let is_beside_unique = |field: &Field| {
        fields.len() == 2
            && fields
                .iter()
                .any(|other| other.place != field.place && other.distinct() == sample.len())
    };
    let counts = |field: &&Field| {
        let name = &field.name;
        let words = names::words(&field.name);
        let is_counting =
            |word: &String| names::has_word(word, COUNTING) || names::has_word(word, FILLERS);
        let is_named = COUNT.fits_well(name)
            || name.to_ascii_lowercase().starts_with("count(")
            || (names::has_word(name, COUNTING) && words.iter().all(is_counting));
        let numbers: Vec<_> = field.filled().filter_map(Notation::whole).collect();
        let is_ranking = numbers.len() > 2
            && numbers.is_sorted_by(|one, next| one >= next)
            && numbers.first().map(|first| first / 2) >= numbers.last().copied();
        let is_likely = names::has_word(name, COUNTING)
            || names::has_word(name, "total num")
            || (is_ranking
                && !names::is_known(name)
                && !names::has_word(name, "id")
                && !field.is_status());
        numbers.len() * 2 > sample.len()
            && !field.is_counter()
            && (is_named || (is_likely && is_beside_unique(field)))
    };
    fields
        .iter()
        .copied()
        .find(counts)
        .filter(|_| sample.len() > 1 && (2..=MOST_FIELDS).contains(&fields.len()))
}
