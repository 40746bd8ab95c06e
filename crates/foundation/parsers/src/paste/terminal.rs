//! Strips terminal escape sequences (colours, cursor movement, window titles) from text, so that
//! `ESC[1;32mUp ESC[0m` becomes `Up `.

use std::borrow::Cow;

/// The byte that starts every escape sequence.
const ESCAPE: u8 = 0x1b;
const BELL: u8 = 0x07;

/// The state of the escape sequence parser.
#[derive(Clone, Copy, Default, PartialEq)]
enum State {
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
}

impl State {
    /// The byte that has led to this state, if it may still turn out to be ordinary text.
    fn held_byte(self) -> Option<u8> {
        (self == State::Escape).then_some(ESCAPE)
    }
}

/// A streaming filter that strips escape sequences. A sequence may span two chunks.
#[derive(Default)]
pub struct EscapeFilter {
    state: State,
}

impl EscapeFilter {
    /// Filters the next chunk.
    pub fn clean<'a>(&mut self, chunk: &'a [u8]) -> Cow<'a, [u8]> {
        if self.state == State::Text && !chunk.contains(&ESCAPE) {
            return Cow::Borrowed(chunk);
        }

        let mut out = Vec::with_capacity(chunk.len() + 1);
        for &byte in chunk {
            self.state = next_state(self.state, byte, &mut out);
        }
        Cow::Owned(out)
    }

    /// Ends the input. Returns the byte held back as the possible start of an escape sequence.
    pub fn finish(&mut self) -> Option<u8> {
        std::mem::take(&mut self.state).held_byte()
    }
}

/// Consumes one byte, and appends what has turned out to be text to `out`.
fn next_state(state: State, byte: u8, out: &mut Vec<u8>) -> State {
    // Escape sequences never span lines, so a line break terminates a malformed sequence.
    let ends_line = matches!(byte, b'\n' | b'\r');
    match (state, byte) {
        (State::Escape, b'[') => State::Control,
        (State::Escape, b']') => State::Title,
        (State::Escape, b'(' | b')') => State::CharacterSet,
        // The sequence `ESC \` ends a title.
        (State::Escape, b'\\') => State::Text,
        (State::Control, b'@'..=b'~') | (State::Title, BELL) => State::Text,
        (State::CharacterSet, _) if !ends_line => State::Text,
        (State::Control | State::Title, _) if !ends_line && byte != ESCAPE => state,
        _ => {
            // No sequence goes on, so a byte that was held back is text after all.
            out.extend(state.held_byte());
            if byte == ESCAPE {
                return State::Escape;
            }
            out.push(byte);
            State::Text
        }
    }
}

/// Strips the escape sequences from a whole text.
pub fn without_escape_sequences(text: &str) -> String {
    let mut filter = EscapeFilter::default();
    let mut bytes = filter.clean(text.as_bytes()).into_owned();
    bytes.extend(filter.finish());
    String::from_utf8_lossy(&bytes).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cleaned(text: &[u8], chunk_length: usize) -> Vec<u8> {
        let mut filter = EscapeFilter::default();
        let mut out = Vec::new();
        for chunk in text.chunks(chunk_length) {
            out.extend_from_slice(&filter.clean(chunk));
        }
        out.extend(filter.finish());
        out
    }

    #[test]
    fn the_result_is_the_same_wherever_the_text_is_cut_into_chunks() {
        for (text, plain) in [
            ("\u{1b}[1;32mUp\u{1b}[0m Normal\u{1b}[K", "Up Normal"),
            ("\u{1b}]0;ann@host\u{7}a\u{1b}]0;b\u{1b}\\c", "ac"),
            ("\u{1b}(B\u{1b}[mé\u{a0}b", "é\u{a0}b"),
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
