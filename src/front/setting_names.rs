//! Compares what a reader types with the names of settings, whatever their case and punctuation.

/// The beginning of a name is enough if it has this many letters.
const SHORTEST_PREFIX: usize = 6;

/// `max.poll.records`, `MAX_POLL_RECORDS` and `max poll records` all become `maxpollrecords`.
pub fn normalised(name: &str) -> String {
    name.chars()
        .filter(char::is_ascii_alphanumeric)
        .map(|letter| letter.to_ascii_lowercase())
        .collect()
}

/// Whether a text is spelt like a key in a configuration file.
pub fn is_compound(text: &str) -> bool {
    text.contains(['.', '_', '-'])
}

/// Whether a query is this name or its beginning, or has it among other words, as a line of a
/// configuration does.
pub fn asks_for(query: &str, name: &str) -> bool {
    let wanted = normalised(name);
    let typed = normalised(query.split(['=', ':']).next().unwrap_or_default());
    let has_name = |word: &str| is_compound(word) && normalised(word).ends_with(&wanted);
    let is_beginning = typed.len() >= SHORTEST_PREFIX && wanted.starts_with(&typed);
    let is_among_words = is_compound(name) && query.split([' ', '=', ':']).any(has_name);
    typed == wanted || is_beginning || is_among_words
}
