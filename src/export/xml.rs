//! XML files, built with the same elements as HTML.

use crate::markup::Html;

/// An XML file, without the characters that XML forbids.
pub fn document(root: Html) -> String {
    let is_forbidden =
        |letter| matches!(letter, '\0'..='\u{8}' | '\u{b}'..='\u{1f}' | '\u{fffe}' | '\u{ffff}');
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{}\n",
        root.written().replace(is_forbidden, "")
    )
}
