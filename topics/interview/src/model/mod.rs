//! The problems, the record of an interview, and how it is judged.

pub mod advice;
pub mod decisions;
pub mod estimates;
pub mod facts;
pub mod goals;
pub mod problem;
pub mod question;
pub mod record;
pub mod reference;
pub mod report;
pub mod trial;

/// The one of `all` that has this key, or a message that lists the keys.
pub(crate) fn named<T: Copy>(
    key: &str,
    all: &[T],
    key_of: fn(T) -> &'static str,
) -> Result<T, String> {
    let keys = || all.iter().map(|it| key_of(*it)).collect::<Vec<_>>().join(", ");
    all.iter()
        .copied()
        .find(|it| key_of(*it) == key)
        .ok_or_else(|| format!("write one of {}", keys()))
}
