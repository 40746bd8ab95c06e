//! Classifies the name of a command or an HTTP method, such as `get`, `HSET` or `PURGE`, by what it
//! does with its key.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    Read,
    Write,
    Delete,
}

/// The names of each operation, separated by spaces.
const NAMES: [(Operation, &str); 3] = [
    (
        Operation::Read,
        "get gets gat gats mget read r rd hget head load lookup fetch request hit miss select",
    ),
    (
        Operation::Write,
        "set add put write w wr update store insert replace cas append prepend incr decr touch \
         hset post patch mset options propfind mkcol report",
    ),
    (Operation::Delete, "delete del remove evict invalidate purge unlink expire"),
];

impl Operation {
    /// The operation with exactly this name, in any case.
    pub fn named(word: &str) -> Option<Operation> {
        let (operation, _) = NAMES.into_iter().find(|(_, names)| {
            names.split_ascii_whitespace().any(|name| name.eq_ignore_ascii_case(word))
        })?;
        Some(operation)
    }

    /// Like `named`, but also reads a compound name, such as `cache_get`, in which the first known
    /// word decides.
    pub fn within(text: &str) -> Option<Operation> {
        let words = text.split(|letter: char| !letter.is_ascii_alphanumeric());
        // `r` and `w` count only as whole names.
        let mut longer_words = words.filter(|word| word.len() > 1);
        Operation::named(text).or_else(|| longer_words.find_map(Operation::named))
    }
}
