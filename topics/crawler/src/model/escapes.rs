//! Percent-encoding, as in `%20` for a space.

/// Escapes all bytes but letters, digits, `-._~` and those in `safe`.
pub fn encode(bytes: &[u8], safe: &[u8]) -> String {
    let mut text = String::new();
    for byte in bytes {
        if byte.is_ascii_alphanumeric() || b"-._~".contains(byte) || safe.contains(byte) {
            text.push(char::from(*byte));
        } else {
            text.extend(escape(*byte).map(char::from));
        }
    }
    text
}

/// Undoes escapes. The bytes in `kept` stay escaped, in capitals.
pub fn decode(text: &str, kept: &[u8]) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut rest = text.as_bytes();
    while let Some(first) = rest.first() {
        let escaped = leading_escape(rest);
        match escaped {
            Some(byte) if kept.contains(&byte) => bytes.extend(escape(byte)),
            _ => bytes.push(escaped.unwrap_or(*first)),
        }
        rest = &rest[if escaped.is_some() { 3 } else { 1 }..];
    }
    bytes
}

fn escape(byte: u8) -> [u8; 3] {
    const DIGITS: &[u8; 16] = b"0123456789ABCDEF";
    [b'%', DIGITS[usize::from(byte / 16)], DIGITS[usize::from(byte % 16)]]
}

fn leading_escape(bytes: &[u8]) -> Option<u8> {
    let [b'%', high, low, ..] = *bytes else { return None };
    Some((char::from(high).to_digit(16)? * 16 + char::from(low).to_digit(16)?) as u8)
}
