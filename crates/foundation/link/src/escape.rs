//! Percent-encoding, used only for characters that would change a link's meaning or that browsers
//! rewrite.

pub fn encode(text: &str) -> String {
    encode_except(text, b"")
}

/// Percent-encodes the value of a setting. Commas are not encoded, so that people can still read
/// lists.
pub fn encode_value(text: &str) -> String {
    encode_except(text, b",")
}

fn encode_except(text: &str, also: &[u8]) -> String {
    let mut out = String::with_capacity(text.len());
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b"-_.:~/*@!".contains(&byte) || also.contains(&byte) {
            out.push(char::from(byte));
        } else {
            let hex = |n: u8| char::from(b"0123456789ABCDEF"[usize::from(n & 15)]);
            out.extend(['%', hex(byte >> 4), hex(byte)]);
        }
    }
    out
}

/// Decodes a percent-encoded string. A `%` not followed by two hex digits is kept as is, and
/// invalid UTF-8 becomes U+FFFD.
pub fn decode(text: &str) -> String {
    let bytes = text.as_bytes();
    let mut out = Vec::with_capacity(bytes.len());
    let mut i = 0;
    while let Some(&byte) = bytes.get(i) {
        let digit = |at: usize| bytes.get(at).and_then(|b| char::from(*b).to_digit(16));
        match (byte, digit(i + 1), digit(i + 2)) {
            (b'%', Some(high), Some(low)) => {
                out.push((high * 16 + low) as u8);
                i += 3;
            }
            _ => {
                out.push(byte);
                i += 1;
            }
        }
    }
    String::from_utf8_lossy(&out).into_owned()
}
