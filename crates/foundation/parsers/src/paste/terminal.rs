//! Strips terminal escape sequences (colours, cursor movement, window titles) from text.

use std::borrow::Cow;

/// The byte that starts every escape sequence.
const ESCAPE: u8 = 0x1b;
/// The first byte of a non-breaking space in UTF-8. `SPACE_END` is the second one.
const SPACE_START: u8 = 0xc2;
const SPACE_END: u8 = 0xa0;

/// The state of the escape sequence parser.
#[derive(Clone, Copy, Default, PartialEq)]
enum Place {
    #[default]
    Text,
    /// Just after an `ESC` byte.
    Escape,
    /// Inside a control sequence such as `ESC [ 1 ; 32 m`, which ends with a letter.
    Control,
    /// In a window’s title, `ESC ] 0 ; TITLE BEL`.
    Title,
    /// Before the last byte of a code such as `ESC ( B`, which selects a character set.
    CharacterSet,
    /// After the first byte of a character that may be a non-breaking space.
    Space,
}

/// A streaming filter that strips escape sequences and turns non-breaking spaces into plain spaces.
/// A sequence may span two chunks.
#[derive(Default)]
pub struct Terminal {
    place: Place,
}

impl Terminal {
    pub fn clean<'a>(&mut self, text: &'a [u8]) -> Cow<'a, [u8]> {
        let special = |byte: &u8| matches!(*byte, ESCAPE | SPACE_START);
        if self.place == Place::Text && !text.iter().any(special) {
            return Cow::Borrowed(text);
        }
        let mut out = Vec::with_capacity(text.len() + 1);
        for &byte in text {
            self.take(byte, &mut out);
        }
        Cow::Owned(out)
    }

    /// Ends the input. Returns the byte held back as the possible start of an escape sequence or
    /// non-breaking space.
    pub fn finish(&mut self) -> Option<u8> {
        match std::mem::take(&mut self.place) {
            Place::Escape => Some(ESCAPE),
            Place::Space => Some(SPACE_START),
            _ => None,
        }
    }

    fn take(&mut self, byte: u8, out: &mut Vec<u8>) {
        // Escape sequences never span lines, so a line break terminates a malformed sequence.
        let ends_line = matches!(byte, b'\n' | b'\r');
        self.place = match (self.place, byte) {
            (Place::Escape, b'[') => Place::Control,
            (Place::Escape, b']') => Place::Title,
            (Place::Escape, b'(' | b')') => Place::CharacterSet,
            // The sequence `ESC \` ends a title.
            (Place::Escape, b'\\') => Place::Text,
            (Place::Space, SPACE_END) => {
                out.push(b' ');
                Place::Text
            }
            (Place::Control, b'@'..=b'~') | (Place::Title, 7) => Place::Text,
            (Place::CharacterSet, _) if !ends_line => Place::Text,
            (Place::Control | Place::Title, _) if !ends_line && byte != ESCAPE => self.place,
            (place, _) => {
                match place {
                    Place::Escape => out.push(ESCAPE),
                    Place::Space => out.push(SPACE_START),
                    _ => {}
                }
                match byte {
                    ESCAPE => Place::Escape,
                    SPACE_START => Place::Space,
                    _ => {
                        out.push(byte);
                        Place::Text
                    }
                }
            }
        };
    }
}

/// Strips the escape sequences from a text that the user goes on editing, so its non-breaking
/// spaces stay.
pub fn without_escape_sequences(text: &str) -> String {
    const NON_BREAKING_SPACE: &str = "\u{a0}";
    let stripped = |piece: &str| {
        let mut terminal = Terminal::default();
        let mut bytes = terminal.clean(piece.as_bytes()).into_owned();
        bytes.extend(terminal.finish());
        String::from_utf8_lossy(&bytes).into_owned()
    };
    text.split(NON_BREAKING_SPACE).map(stripped).collect::<Vec<_>>().join(NON_BREAKING_SPACE)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cleaned(text: &[u8], length: usize) -> Vec<u8> {
        let mut terminal = Terminal::default();
        let mut out: Vec<u8> =
            text.chunks(length).flat_map(|piece| terminal.clean(piece).into_owned()).collect();
        out.extend(terminal.finish());
        out
    }

    #[test]
    fn codes_and_non_breaking_spaces_go_wherever_the_text_is_cut() {
        for (text, plain) in [
            ("\u{1b}[1;32mUp\u{1b}[0m\u{a0}Normal\u{1b}[K", "Up Normal"),
            ("\u{1b}]0;ann@host\u{7}a\u{1b}]0;b\u{1b}\\c", "ac"),
            ("\u{1b}(B\u{1b}[mé\u{a0}\u{a0}b", "é  b"),
            ("plain \u{1b}", "plain \u{1b}"),
            ("\u{1b}[1;3\nb", "\nb"),
            ("a\u{1b}b", "a\u{1b}b"),
        ] {
            for length in 1..=text.len() {
                assert_eq!(
                    cleaned(text.as_bytes(), length),
                    plain.as_bytes(),
                    "{text:?} in pieces of {length}"
                );
            }
        }
    }
}
