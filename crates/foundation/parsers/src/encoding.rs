//! Turns the bytes of a user's file into text, with `encoding_rs`. Its tables are large, so no
//! plain figure may call this module.
//!
//! A byte order mark announces UTF-16, as PowerShell's `>` writes it. Without one, each line is
//! UTF-8 or else Windows-1252, as in Excel's CSV. Lines are judged singly, because a large file is
//! streamed, and one damaged line of a log must not garble the others. `chardetng` would not help:
//! it takes a table with `µs` for Big5.

use encoding_rs::{Encoding, UTF_8, WINDOWS_1252};
use std::borrow::Cow;

const LONGEST_BYTE_ORDER_MARK: usize = 3;

/// The text of a lesson, backup or other document, which must not be misread. So it has to be
/// valid UTF-8 or UTF-16.
pub fn document_text(bytes: &[u8]) -> Result<String, &'static str> {
    let (text, _, is_malformed) = UTF_8.decode(bytes);
    if is_malformed || text.contains('\0') {
        return Err("this is not text in UTF-8; save it as that");
    }
    Ok(text.into_owned())
}

/// The text of a whole file of data, in any of the encodings.
pub fn data_text(bytes: &[u8]) -> String {
    Transcoder::whole(bytes).split_inclusive(|byte| *byte == b'\n').map(line_text).collect()
}

/// The text of a line that a [`Transcoder`] has passed on. Different bytes stay different letters.
pub(crate) fn line_text(line: &[u8]) -> Cow<'_, str> {
    match UTF_8.decode_without_bom_handling_and_without_replacement(line) {
        Some(text) => text,
        None => WINDOWS_1252.decode_without_bom_handling(line).0,
    }
}

/// Prepares a stream for being split into lines: drops its byte order mark, and converts UTF-16 to
/// UTF-8.
pub(crate) enum Transcoder {
    /// The first bytes, which are too few to show a byte order mark.
    Undecided(Vec<u8>),
    Utf16(encoding_rs::Decoder),
    Unchanged,
}

impl Default for Transcoder {
    fn default() -> Transcoder {
        Transcoder::Undecided(Vec::new())
    }
}

impl Transcoder {
    /// Converts an input that is one chunk.
    pub fn whole(bytes: &[u8]) -> Vec<u8> {
        Transcoder::Undecided(bytes.to_vec()).flush()
    }

    /// Converts the next chunk, which may end in the middle of a character.
    pub fn push<'a>(&mut self, chunk: &'a [u8]) -> Cow<'a, [u8]> {
        match self {
            Transcoder::Undecided(start) => {
                start.extend_from_slice(chunk);
                let is_long_enough = start.len() >= LONGEST_BYTE_ORDER_MARK;
                Cow::Owned(if is_long_enough { self.flush() } else { Vec::new() })
            }
            Transcoder::Utf16(decoder) => {
                let capacity = decoder.max_utf8_buffer_length(chunk.len()).unwrap_or_default();
                let mut text = String::with_capacity(capacity);
                // With this capacity, the decoder takes the whole chunk.
                let _ = decoder.decode_to_string(chunk, &mut text, false);
                Cow::Owned(text.into_bytes())
            }
            Transcoder::Unchanged => Cow::Borrowed(chunk),
        }
    }

    /// Stops waiting for a byte order mark, and converts the bytes that were held back for it.
    pub fn flush(&mut self) -> Vec<u8> {
        let Transcoder::Undecided(start) = self else { return Vec::new() };
        let start = std::mem::take(start);
        let (encoding, mark_length) = Encoding::for_bom(&start).unwrap_or((UTF_8, 0));
        *self = if encoding == UTF_8 {
            Transcoder::Unchanged
        } else {
            Transcoder::Utf16(encoding.new_decoder_without_bom_handling())
        };
        self.push(&start[mark_length..]).into_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "café;5 µs\n😀\n";

    fn unicode_forms() -> [Vec<u8>; 4] {
        let marked = format!("\u{feff}{TEXT}");
        [
            TEXT.into(),
            marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            marked.into(),
        ]
    }

    #[test]
    fn unicode_is_the_same_text_wherever_it_is_cut_into_chunks() {
        for bytes in unicode_forms() {
            assert_eq!(document_text(&bytes).as_deref(), Ok(TEXT));
            for length in 1..=bytes.len() {
                let mut transcoder = Transcoder::default();
                let chunks = bytes.chunks(length).map(|chunk| transcoder.push(chunk).into_owned());
                assert_eq!(chunks.flatten().collect::<Vec<u8>>(), TEXT.as_bytes());
            }
        }
    }

    #[test]
    fn a_line_of_excel_leaves_the_other_lines_alone() {
        let bytes = b"caf\xc3\xa9\n5 \xb5s;7 \x80\ncaf\xc3\xa9";
        assert_eq!(data_text(bytes), "café\n5 µs;7 €\ncafé");
    }

    #[test]
    fn a_file_may_be_shorter_than_a_byte_order_mark() {
        assert_eq!(data_text(b"a\n"), "a\n");
        assert_eq!(data_text(b"\xff\xfe"), "");
    }

    #[test]
    fn a_document_in_another_encoding_is_refused() {
        for bytes in [&b"# caf\xe9"[..], b"#\0 \0a\0"] {
            assert!(document_text(bytes).is_err_and(|why| why.contains("UTF-8")));
        }
    }
}
