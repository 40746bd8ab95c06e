//! The one reader for logs and tables: JSON, logfmt, tables with or without a header, and lines of
//! text.
//!
//! 1. A [`Sample`] decides the format from the [`first_lines`].
//! 2. The modules of [`find`] guess which field has which role, by name and by content.
//! 3. A [`Picker`] lets the user's choices overrule the guesses, and records what to show and what
//!    to ask.
//! 4. [`Records`] splits the whole input, and the explainer reads the settled fields of each
//!    [`Row`].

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
mod picker;
mod printed;
mod row;
mod sample;
mod table;
#[cfg(test)]
mod tests;
mod timeline;

pub use filter::Filter;
pub use layout::{Format, Records};
pub use log::Part;
pub use notation::Notation;
pub use operation::Operation;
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

/// The usual limit for a log or table.
pub const MOST_BYTES: usize = 64 << 20;

/// The lines for a `Sample`. Refuses a reply that has only an error.
pub fn first_lines(text: &Text) -> Result<Vec<&str>, String> {
    let (head, rest) = text.as_str().split_at(text.as_str().floor_char_boundary(HEAD));
    let mut lines: Vec<_> = head.lines().collect();
    // The last line may be cut off. If it is most of the text, it is JSON without line breaks.
    lines.pop_if(|last| !rest.is_empty() && last.len() < HEAD / 2);
    lines.retain(|line| !line.trim_ascii().is_empty());
    envelope::refusal(&lines).map_or(Ok(lines), |why| Err(why.into()))
}

/// How well the start of a text fits, as `judge` says from its first records and its first lines
/// that are not blank.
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

pub(crate) fn is_binary(head: &[u8]) -> bool {
    let control = |byte: &&u8| {
        (**byte < b' ' && !matches!(**byte, b'\n' | b'\t' | b'\r' | 0x1b)) || **byte == 0x7f
    };
    let broken: usize = head.utf8_chunks().map(|chunk| chunk.invalid().len()).sum();
    (head.iter().filter(control).count() + broken) as f64 > MAX_INVALID_SHARE * head.len() as f64
}
