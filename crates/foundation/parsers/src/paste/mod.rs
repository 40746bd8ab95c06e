//! Imports pasted text and dropped files. Decodes the input, strips surrounding noise such as shell
//! prompts, and detects the data format regardless of which import tab is open.

mod answer;
mod decoder;
pub mod echo;
mod feed;
mod report;
mod terminal;
mod unexplained;
mod wrapping;

use crate::{proxy, records};
use explainer::own_data::{Choice, Fit, Import, InputMode};

pub use answer::Answer;
use decoder::Decoder;
use feed::Feed;
pub use report::{import_report, import_report_with, kinds};
pub use terminal::without_escape_sequences;
use wrapping::Wrapping;

/// How many leading bytes are examined to detect the data format and any wrapping, such as prompts
/// or Markdown fences.
pub const HEAD: usize = 64 << 10;

const EMPTY: &str = "There is no text here yet: paste it, or choose a file.";
const BINARY: &str = "This is a binary or compressed file: unpack it, or export it as text.";

/// How a JSON Web Token usually begins.
const START_OF_TOKEN: &str = "eyJ";

fn with_newlines(text: &[u8]) -> Vec<u8> {
    text.iter().map(|byte| if *byte == b'\r' { b'\n' } else { *byte }).collect()
}

/// The decoded start of an input.
struct Head {
    /// With line feeds, and without a byte order mark.
    bytes: Vec<u8>,
    /// The same without its wrapping.
    text: String,
    wrapping: Wrapping,
    returns: bool,
}

impl Head {
    fn of(bytes: &[u8]) -> Head {
        let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
        let returns = bytes.contains(&b'\r') && !bytes.contains(&b'\n');
        let bytes = if returns { with_newlines(bytes) } else { bytes.to_vec() };
        let mut lines: Vec<&[u8]> = bytes.split(|byte| *byte == b'\n').collect();
        if bytes.len() >= HEAD && lines.len() > 1 {
            // The last line of the examined bytes may be incomplete, so it is left out.
            lines.pop();
        }
        let wrapping = Wrapping::of(&lines);
        let text = wrapping.clone().unwrap(&String::from_utf8_lossy(&bytes));
        // A command without any output is pasted for the token in it.
        if text.trim().is_empty() && String::from_utf8_lossy(&bytes).contains(START_OF_TOKEN) {
            let text = String::from_utf8_lossy(&bytes).into_owned();
            return Head { bytes, text, wrapping: Wrapping::default(), returns };
        }
        Head { bytes, text, wrapping, returns }
    }
}

/// What `Import::fit` is given for the start of an input.
pub fn bare_text(head: &[u8]) -> String {
    Head::of(&Decoder::default().decode(head)).text
}

/// Reads an input as one kind of data and no other.
pub fn read(import: &'static Import, bytes: &[u8]) -> Answer {
    Paste::of(import).read(bytes)
}

/// Reads pasted text or a file with any kind of data that an explainer accepts.
pub struct Paste {
    imports: &'static [Import],
    chosen: usize,
    choices: Vec<Choice>,
    decoder: Decoder,
    /// The start of the text, until it has shown its format.
    held: Vec<u8>,
    feed: Option<Feed>,
    /// Whether lines end with a carriage return alone, as on old Macs.
    returns: bool,
}

impl Paste {
    /// `chosen` is the kind of data that the user has chosen, as an index into `imports`.
    pub fn new(imports: &'static [Import], chosen: usize) -> Paste {
        let of_file = imports.get(chosen).filter(|import| import.input_mode == InputMode::File);
        let feed = of_file.map(|import| Feed::new(import, Wrapping::default(), &[]));
        Paste {
            imports,
            chosen,
            choices: Vec::new(),
            decoder: Decoder::default(),
            held: Vec::new(),
            feed,
            returns: false,
        }
    }

    /// For one kind of data and no other.
    pub fn of(import: &'static Import) -> Paste {
        Paste::new(std::slice::from_ref(import), 0)
    }

    /// Sets which fields of a log or table the user wants to be read.
    pub fn choosing(self, choices: &[Choice]) -> Paste {
        Paste { choices: choices.to_vec(), ..self }
    }

    fn push_decoded(&mut self, bytes: &[u8]) {
        match &mut self.feed {
            Some(feed) if self.returns => feed.push(&with_newlines(bytes)),
            Some(feed) => feed.push(bytes),
            None => {
                self.held.extend_from_slice(bytes);
                if self.held.len() >= HEAD {
                    self.begin();
                }
            }
        }
    }

    /// Decides the kind of data and its wrapping.
    fn begin(&mut self) {
        let Head { bytes, text, wrapping, returns } = Head::of(&std::mem::take(&mut self.held));
        let is_certain = |index: &usize| {
            self.imports.get(*index).is_some_and(|it| (it.fit)(&text) == Fit::Certain)
        };
        let others = (0..self.imports.len()).filter(|index| *index != self.chosen);
        let certain = std::iter::once(self.chosen).chain(others).find(is_certain);
        self.chosen = certain.unwrap_or(self.chosen);
        self.returns = returns;
        let Some(import) = self.imports.get(self.chosen) else { return };
        let feed = self.feed.insert(Feed::new(import, wrapping, &self.choices));
        if text.trim().is_empty() && bytes.len() < HEAD {
            feed.refuse(EMPTY.into());
        } else if certain.is_none() && records::is_binary(&bytes) {
            feed.refuse(BINARY.into());
        } else if certain.is_none()
            && let Some(configuration) = proxy::read(&text)
        {
            feed.refuse(configuration.refusal(", which cannot be used here"));
        }
        feed.push(&bytes);
    }

    /// Whether further bytes would change nothing, so that the rest of a file need not be read.
    pub fn has_stopped(&self) -> bool {
        self.feed.as_ref().is_some_and(Feed::has_stopped)
    }

    /// Takes the next bytes of the text or file, in pieces of any size.
    pub fn push(&mut self, bytes: &[u8]) {
        match &mut self.feed {
            Some(feed) if feed.has_stopped() => {}
            Some(feed) if feed.takes_file() => feed.push(bytes),
            _ => {
                let text = self.decoder.decode(bytes);
                self.push_decoded(&text);
            }
        }
    }

    pub fn finish(mut self) -> Answer {
        let rest = self.decoder.finish();
        self.push_decoded(&rest);
        if self.feed.is_none() {
            self.begin();
        }
        self.feed.map_or_else(
            || Answer::refusal("This explainer reads no data."),
            |feed| feed.finish(self.chosen),
        )
    }

    /// Reads a whole input at once.
    pub fn read(mut self, bytes: &[u8]) -> Answer {
        bytes.chunks(HEAD).for_each(|piece| self.push(piece));
        self.finish()
    }
}
