//! Items, as captions and pictures write them.

use explainer::words::shortened;

/// An item's name, short enough for a sentence. It never looks like the markup of a link.
pub fn brief(item: &str) -> String {
    shortened(item, 18).replace("](", "] (")
}

/// “a”, “a and b”, “a, b and c”, “a, b, c and 4 more”.
pub fn list_in_words(words: &[String]) -> String {
    match words {
        [first, second, third, rest @ ..] if rest.len() > 1 => {
            format!("{first}, {second}, {third} and {} more", rest.len())
        }
        _ => explainer::words::listed(words),
    }
}
