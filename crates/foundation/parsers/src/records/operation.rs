//! What a request does with its key.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    Read,
    Write,
    Delete,
}

const WORDS: [(Operation, &str); 3] = [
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
    /// The operation with exactly this name.
    pub fn named(word: &str) -> Option<Operation> {
        let is_among =
            |all: &str| all.split_ascii_whitespace().any(|known| known.eq_ignore_ascii_case(word));
        WORDS.into_iter().find(|(_, all)| is_among(all)).map(|(operation, _)| operation)
    }

    /// Also reads a compound name, such as `cache_get`, in which the first known word decides.
    pub fn within(text: &str) -> Option<Operation> {
        let mut words =
            text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| word.len() > 1);
        Operation::named(text).or_else(|| words.find_map(Operation::named))
    }
}
