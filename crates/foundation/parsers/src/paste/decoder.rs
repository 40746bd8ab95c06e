//! Turns the bytes of a paste or file into text without a terminal's escape sequences, piece by
//! piece.

use super::terminal::Terminal;
use std::borrow::Cow;

/// The encoding of a text, which is recognised by the first two bytes.
#[derive(Clone, Copy, Default, PartialEq)]
enum Coding {
    #[default]
    Unknown,
    /// UTF-8, or another encoding whose bytes can be read as they are.
    Bytes,
    /// UTF-16, as written by PowerShell's `>` redirection. The flag is `true` for big-endian.
    Wide(bool),
}

#[derive(Default)]
pub struct Decoder {
    coding: Coding,
    /// Undecoded bytes carried over to the next piece. `half` likewise holds a pending UTF-16 high
    /// surrogate.
    cut: Vec<u8>,
    half: Option<u16>,
    terminal: Terminal,
}

impl Decoder {
    pub fn decode<'a>(&mut self, bytes: &'a [u8]) -> Cow<'a, [u8]> {
        match self.coding {
            Coding::Bytes => self.terminal.clean(bytes),
            Coding::Wide(big) => {
                let text = self.utf16_to_utf8(bytes, big);
                self.terminal.clean(&text).into_owned().into()
            }
            Coding::Unknown => {
                let head = [&std::mem::take(&mut self.cut), bytes].concat();
                let (coding, text) = match head.as_slice() {
                    [] | [_] => {
                        self.cut = head;
                        return Cow::default();
                    }
                    [0xff, 0xfe, text @ ..] => (Coding::Wide(false), text),
                    [0xfe, 0xff, text @ ..] => (Coding::Wide(true), text),
                    text => (Coding::Bytes, text),
                };
                self.coding = coding;
                self.decode(text).into_owned().into()
            }
        }
    }

    /// The bytes that were still held back at the end of the input.
    pub fn finish(&mut self) -> Vec<u8> {
        let only_byte = if self.coding == Coding::Unknown { self.cut.as_slice() } else { &[] };
        let mut rest = self.terminal.clean(only_byte).into_owned();
        rest.extend(self.terminal.finish());
        rest
    }

    /// Converts UTF-16 to UTF-8. An incomplete character at the end waits for the bytes that
    /// follow.
    fn utf16_to_utf8(&mut self, bytes: &[u8], big: bool) -> Vec<u8> {
        self.cut.extend_from_slice(bytes);
        let units = self.cut.chunks_exact(2);
        let rest = units.remainder().to_vec();
        let unit = |pair: &[u8]| {
            let pair = [pair.first().copied().unwrap_or(0), pair.get(1).copied().unwrap_or(0)];
            if big { u16::from_be_bytes(pair) } else { u16::from_le_bytes(pair) }
        };
        let mut units: Vec<u16> = self.half.take().into_iter().chain(units.map(unit)).collect();
        if units.last().is_some_and(|unit| (0xd800..0xdc00).contains(unit)) {
            self.half = units.pop();
        }
        self.cut = rest;
        String::from_utf16_lossy(&units).into_bytes()
    }
}
