//! Reads logs and tables of unknown layout: JSON, logfmt, tables with or without a header, and
//! lines of text.
//!
//! Whatever the format, an input is a series of *records*: rows, JSON objects or lines. A *field*
//! is the same column, member or part of a line in each record. A topic wants fields for certain
//! *roles*, such as the time and the client of a request.
//!
//! 1. A [`Sample`] decides the format from the [`first_lines`], and lists the fields.
//! 2. The functions of [`find`] guess which field has which role, by name and by content.
//! 3. A [`Picker`] lets the user's choices overrule the guesses, and records what to show and what
//!    to ask.
//! 4. [`Records`] splits the whole input, and the topic reads the chosen fields of each [`Row`].
//!
//! The crate's example goes through these steps.

mod balancer;
mod columns;
mod coverage;
mod envelope;
mod filter;
pub mod find;
mod json;
mod layout;
mod locator;
pub mod log;
mod moment;
pub mod names;
mod notation;
mod operation;
mod parser;
mod picker;
mod printed;
mod row;
mod sample;
mod table;
#[cfg(test)]
mod tests;
mod timeline;

pub use filter::Filter;
pub use layout::Format;
pub use log::Part;
pub use notation::Notation;
pub use operation::Operation;
pub use parser::Records;
pub use picker::{Guess, Picker};
pub use printed::{is_margin, is_remark, is_rule, row_count};
pub use row::{Place, Row, is_missing};
pub use sample::{Field, Sample};
pub use table::{is_comment, is_decoration};
pub use timeline::Timeline;

use explainer::own_data::{Fit, Text};

/// How many leading bytes of an input are examined.
pub(crate) const HEAD: usize = 512 << 10;
/// The largest tolerated share of invalid bytes in the input, such as letters in a legacy encoding.
const MAX_INVALID_SHARE: f64 = 0.1;

/// The usual size limit for imports of logs and tables.
pub const MOST_BYTES: usize = 64 << 20;

/// The lines for a `Sample`: the first ones that are not blank. Fails for JSON that has no records,
/// such as a reply with only an error.
pub fn first_lines(text: &Text) -> Result<Vec<&str>, String> {
    let text = text.as_str();
    let head = &text[..text.floor_char_boundary(HEAD)];
    let mut lines: Vec<_> = head.lines().collect();
    if head.len() < text.len() {
        // The last line may be cut off. If it is most of the head, it is JSON without line breaks,
        // and must stay.
        lines.pop_if(|last| last.len() < HEAD / 2);
    }
    lines.retain(|line| !line.trim_ascii().is_empty());

    match envelope::refusal(&lines) {
        Some(why) => Err(why.into()),
        None => Ok(lines),
    }
}

/// Helps to implement `Import::fit`. `judge` gets a sample of the text, and the lines of that
/// sample. It is not called for an empty or binary text.
pub fn fit(text: &str, judge: impl Fn(&Sample, &[&str]) -> Fit) -> Fit {
    const MOST_LINES: usize = 120;
    let lines: Vec<_> =
        text.lines().filter(|line| !line.trim_ascii().is_empty()).take(MOST_LINES).collect();
    if lines.is_empty() || is_binary(text.as_bytes()) {
        Fit::No
    } else {
        judge(&Sample::of(&lines), &lines)
    }
}

/// Whether too many bytes are control characters or invalid UTF-8.
pub(crate) fn is_binary(head: &[u8]) -> bool {
    const ESCAPE: u8 = 0x1b;
    let is_unusual_control =
        |byte: &&u8| byte.is_ascii_control() && !matches!(**byte, b'\n' | b'\t' | b'\r' | ESCAPE);
    let control_bytes = head.iter().filter(is_unusual_control).count();
    let invalid_bytes: usize = head.utf8_chunks().map(|chunk| chunk.invalid().len()).sum();
    (control_bytes + invalid_bytes) as f64 > MAX_INVALID_SHARE * head.len() as f64
}
