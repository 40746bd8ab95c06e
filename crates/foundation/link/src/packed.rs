//! Compresses long texts for links, such as a lesson's Markdown. A packed text is `z1.`, followed
//! by a zlib stream in base64url without padding.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};

const PREFIX: &str = "z1.";
const BEST_COMPRESSION: u8 = 9;
/// A short link can unpack to a huge text. No text that the page accepts is nearly this long.
const MOST_BYTES: usize = 1_000_000;

const DAMAGED: &str = "this link is cut off or damaged; ask its author for the file";
const TOO_LONG: &str =
    "this link holds more than 1 MB of text, which is too much; ask its author to split it";

pub fn pack(text: &str) -> String {
    let compressed = compress_to_vec_zlib(text.as_bytes(), BEST_COMPRESSION);
    let encoded = URL_SAFE_NO_PAD.encode(compressed);
    format!("{PREFIX}{encoded}")
}

/// Undoes [`pack`]. A value without the prefix is returned as it is. The error is a message for the
/// user.
pub fn unpack(value: &str) -> Result<String, &'static str> {
    let Some(packed) = value.strip_prefix(PREFIX) else { return Ok(value.into()) };
    let stream = URL_SAFE_NO_PAD.decode(packed).map_err(|_| DAMAGED)?;
    match decompress_to_vec_zlib_with_limit(&stream, MOST_BYTES) {
        Ok(bytes) => String::from_utf8(bytes).map_err(|_| DAMAGED),
        Err(error) if error.status == TINFLStatus::HasMoreOutput => Err(TOO_LONG),
        Err(_) => Err(DAMAGED),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str =
        "# Größe\n\nA write goes to all three replicas, and a read asks two replicas.\n";

    #[test]
    fn a_packed_text_needs_no_escapes_and_unpacks_to_the_original() {
        let packed = pack(TEXT);
        assert_eq!(crate::encode(&packed), packed);
        assert_eq!(unpack(&packed).as_deref(), Ok(TEXT));
        assert_eq!(unpack(TEXT).as_deref(), Ok(TEXT));
    }

    /// Python's `zlib.compress` has made this value.
    #[test]
    fn a_value_from_another_program_is_read() {
        assert_eq!(unpack("z1.eJxTVvDNzEvlAgAG_wHX").as_deref(), Ok("# Mine\n"));
    }

    #[test]
    fn a_link_that_is_cut_off_anywhere_is_refused() {
        let packed = pack(TEXT);
        for end in PREFIX.len()..packed.len() {
            assert_eq!(unpack(&packed[..end]), Err(DAMAGED), "{end}");
        }
    }

    #[test]
    fn a_huge_text_is_refused() {
        assert_eq!(unpack(&pack(&"a".repeat(MOST_BYTES + 1))), Err(TOO_LONG));
    }
}
