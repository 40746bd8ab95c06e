//! Percent-encoding, used only for characters that would change a link's meaning or that browsers
//! rewrite.

/// The punctuation that is safe anywhere in a link.
const SAFE_PUNCTUATION: &[u8] = b"-_.:~/*@!";

/// Percent-encodes everything but ASCII letters, digits and safe punctuation.
pub fn encode(text: &str) -> String {
    encode_except(text, b"")
}

/// Percent-encodes the value of a setting. Commas are not encoded, so that people can still read
/// lists.
pub fn encode_value(text: &str) -> String {
    encode_except(text, b",")
}

fn encode_except(text: &str, also_safe: &[u8]) -> String {
    let hex_digit = |value: u8| char::from(b"0123456789ABCDEF"[usize::from(value)]);

    let mut encoded = String::with_capacity(text.len());
    for byte in text.bytes() {
        let is_safe = byte.is_ascii_alphanumeric()
            || SAFE_PUNCTUATION.contains(&byte)
            || also_safe.contains(&byte);
        if is_safe {
            encoded.push(char::from(byte));
        } else {
            encoded.extend(['%', hex_digit(byte / 16), hex_digit(byte % 16)]);
        }
    }
    encoded
}

/// Decodes a percent-encoded string. A `%` not followed by two hex digits is kept as is, and
/// invalid UTF-8 becomes U+FFFD.
pub fn decode(text: &str) -> String {
    let bytes = text.as_bytes();
    let hex_digit_at = |index: usize| char::from(*bytes.get(index)?).to_digit(16);

    let mut decoded = Vec::with_capacity(bytes.len());
    let mut index = 0;
    while let Some(&byte) = bytes.get(index) {
        if byte == b'%'
            && let Some(high) = hex_digit_at(index + 1)
            && let Some(low) = hex_digit_at(index + 2)
        {
            decoded.push((high * 16 + low) as u8);
            index += 3;
        } else {
            decoded.push(byte);
            index += 1;
        }
    }
    String::from_utf8_lossy(&decoded).into_owned()
}
