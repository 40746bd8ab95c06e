//! XML files, built with the same elements as HTML.

use crate::markup::Html;

/// An XML file.
pub fn document(root: Html) -> String {
    format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{}\n", element(root))
}

/// An element, without the characters that XML forbids.
pub fn element(element: Html) -> String {
    let is_forbidden =
        |letter| matches!(letter, '\0'..='\u{8}' | '\u{b}'..='\u{1f}' | '\u{fffe}' | '\u{ffff}');
    element.written().replace(is_forbidden, "")
}

/// The names and values in a start tag that `draw::svg` has written, after the tag's name.
pub fn attributes(text: &str) -> impl Iterator<Item = (&str, &str)> {
    // Splitting at the quotes gives names and values in turn.
    let mut words = text.split('"');
    std::iter::from_fn(move || Some((words.next()?.trim_matches([' ', '=']), words.next()?)))
}
