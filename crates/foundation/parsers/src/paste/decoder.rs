//! The first stage for a paste or file: converts UTF-16 to UTF-8, and removes a terminal's escape
//! sequences. The input comes in chunks, which may end in the middle of a character.

use super::terminal::EscapeFilter;
use std::borrow::Cow;
use std::ops::Range;

/// The UTF-16 code units that are the first half of a pair.
const HIGH_SURROGATES: Range<u16> = 0xd800..0xdc00;

#[derive(Clone, Copy)]
enum Encoding {
    /// UTF-8, or another encoding whose bytes can be passed on as they are.
    Bytes,
    /// As written by PowerShell's `>` redirection.
    Utf16(ByteOrder),
}

#[derive(Clone, Copy)]
enum ByteOrder {
    LittleEndian,
    BigEndian,
}

#[derive(Default)]
pub struct Decoder {
    /// `None` until the first two bytes have arrived.
    encoding: Option<Encoding>,
    /// The end of the last chunk, if it could not be decoded yet.
    pending_bytes: Vec<u8>,
    /// The first half of a surrogate pair, if the last chunk ended with one.
    pending_surrogate: Option<u16>,
    escape_filter: EscapeFilter,
}

impl Decoder {
    /// Decodes the next chunk, as far as that is possible yet.
    pub fn decode<'a>(&mut self, chunk: &'a [u8]) -> Cow<'a, [u8]> {
        match self.encoding {
            None => Cow::Owned(self.decode_start(chunk)),
            Some(Encoding::Bytes) => self.escape_filter.clean(chunk),
            Some(Encoding::Utf16(byte_order)) => {
                let utf8 = self.utf16_to_utf8(chunk, byte_order);
                Cow::Owned(self.escape_filter.clean(&utf8).into_owned())
            }
        }
    }

    /// Recognises the encoding by its byte order mark, and decodes what follows that.
    fn decode_start(&mut self, chunk: &[u8]) -> Vec<u8> {
        self.pending_bytes.extend_from_slice(chunk);
        if self.pending_bytes.len() < 2 {
            return Vec::new();
        }

        let start = std::mem::take(&mut self.pending_bytes);
        let (encoding, content) = match start.as_slice() {
            [0xff, 0xfe, content @ ..] => (Encoding::Utf16(ByteOrder::LittleEndian), content),
            [0xfe, 0xff, content @ ..] => (Encoding::Utf16(ByteOrder::BigEndian), content),
            content => (Encoding::Bytes, content),
        };
        self.encoding = Some(encoding);
        self.decode(content).into_owned()
    }

    /// Ends the input, and returns the bytes that were still held back.
    pub fn finish(&mut self) -> Vec<u8> {
        let mut rest = Vec::new();
        if self.encoding.is_none() {
            // The whole input has at most one byte.
            rest = self.escape_filter.clean(&self.pending_bytes).into_owned();
        }
        rest.extend(self.escape_filter.finish());
        rest
    }

    /// An incomplete character at the end of the chunk waits for the next one.
    fn utf16_to_utf8(&mut self, chunk: &[u8], byte_order: ByteOrder) -> Vec<u8> {
        self.pending_bytes.extend_from_slice(chunk);
        let (pairs, odd_byte) = self.pending_bytes.as_chunks::<2>();

        let mut units: Vec<u16> = self.pending_surrogate.take().into_iter().collect();
        units.extend(pairs.iter().map(|pair| match byte_order {
            ByteOrder::LittleEndian => u16::from_le_bytes(*pair),
            ByteOrder::BigEndian => u16::from_be_bytes(*pair),
        }));

        self.pending_bytes = odd_byte.to_vec();
        self.pending_surrogate = units.pop_if(|last| HIGH_SURROGATES.contains(last));
        String::from_utf16_lossy(&units).into_bytes()
    }
}
