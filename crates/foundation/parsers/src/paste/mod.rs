//! The entry point for pasted text and dropped files.
//!
//! A topic has an [`Import`] for each format that it reads. A [`Paste`] takes the input in chunks,
//! so that a large file does not block the page, and passes it through these stages:
//!
//! 1. `encoding` converts UTF-16, and `terminal` removes escape sequences.
//! 2. The first bytes, the *head*, show the format, regardless of which import's tab is open. They
//!    also show the `wrapping`: what was copied along with the data, such as shell prompts.
//! 3. `feed` decodes each line, removes its wrapping and any broken `colour_codes`, and runs the
//!    import's parser.
//!
//! The result is an [`Answer`], which [`echo`] prepares for display.

mod answer;
mod colour_codes;
pub mod echo;
mod feed;
mod report;
mod terminal;
mod unexplained;
mod wrapping;

use crate::encoding::{Transcoder, line_text};
use crate::{proxy, records};
use explainer::own_data::{Choice, Fit, Import, InputMode};
use std::borrow::Cow;

pub use answer::Answer;
use feed::Feed;
pub use report::{import_report, import_report_with, kinds};
use terminal::EscapeFilter;
pub use terminal::without_escape_sequences;
use wrapping::Wrapping;

/// How many leading bytes are examined to detect the data format and any wrapping, such as prompts
/// or Markdown fences.
pub const HEAD: usize = 64 << 10;

const EMPTY_INPUT: &str = "There is no text here yet: paste it, or choose a file.";
const BINARY_INPUT: &str = "This is a binary or compressed file: unpack it, or export it as text.";

const NON_BREAKING_SPACE: char = '\u{a0}';
/// How a JSON Web Token usually begins.
const START_OF_JWT: &str = "eyJ";

fn carriage_returns_to_line_feeds(text: &[u8]) -> Vec<u8> {
    text.iter().map(|byte| if *byte == b'\r' { b'\n' } else { *byte }).collect()
}

/// The text of a line, with ordinary spaces and without colour codes.
fn plain_line(bytes: &[u8]) -> Cow<'_, str> {
    let mut line = line_text(bytes);
    if line.contains(NON_BREAKING_SPACE) {
        line = line.replace(NON_BREAKING_SPACE, " ").into();
    }
    if let Cow::Owned(without_colours) = colour_codes::remove_from(&line) {
        line = without_colours.into();
    }
    line
}

/// The decoded start of an input.
struct Head {
    /// With line feeds, and without a byte order mark.
    bytes: Vec<u8>,
    /// The same without its wrapping.
    text: String,
    wrapping: Wrapping,
    /// Whether the input's lines end with a carriage return alone, as on old Macs.
    has_mac_line_ends: bool,
}

impl Head {
    fn of(bytes: &[u8]) -> Head {
        let has_mac_line_ends = bytes.contains(&b'\r') && !bytes.contains(&b'\n');
        let bytes =
            if has_mac_line_ends { carriage_returns_to_line_feeds(bytes) } else { bytes.to_vec() };

        let plain_lines: Vec<_> = bytes.split(|byte| *byte == b'\n').map(plain_line).collect();
        let wrapped_text = plain_lines.join("\n");

        let mut lines: Vec<&[u8]> = plain_lines.iter().map(|line| line.as_bytes()).collect();
        if bytes.len() >= HEAD && lines.len() > 1 {
            // The last line of the examined bytes may be incomplete, so it is left out.
            lines.pop();
        }
        let mut wrapping = Wrapping::of(&lines);
        let mut text = wrapping.clone().remove_from(&wrapped_text);

        // If a command without any output has a token in it, the command itself is the data.
        if text.trim().is_empty() && wrapped_text.contains(START_OF_JWT) {
            text = wrapped_text;
            wrapping = Wrapping::default();
        }
        Head { bytes, text, wrapping, has_mac_line_ends }
    }

    /// Why a paste that no import has recognised is not worth parsing.
    fn refusal_of_unrecognised(&self) -> Option<String> {
        if records::is_binary(&self.bytes) {
            return Some(BINARY_INPUT.into());
        }
        let configuration = proxy::read(&self.text)?;
        Some(configuration.refusal(", which cannot be used here"))
    }
}

/// The start of an input, decoded and without its wrapping, as `Import::fit` gets it.
pub fn bare_text(head: &[u8]) -> String {
    Head::of(&EscapeFilter::default().clean(&Transcoder::whole(head))).text
}

/// Reads a whole input with this import and no other.
pub fn read(import: &'static Import, bytes: &[u8]) -> Answer {
    Paste::of(import).read(bytes)
}

/// Reads pasted text or a file with whichever of a topic's imports fits it.
pub struct Paste {
    imports: &'static [Import],
    /// An index into `imports`.
    chosen: usize,
    choices: Vec<Choice>,
    transcoder: Transcoder,
    escape_filter: EscapeFilter,
    /// Collects the start of the text, until that is long enough to show its format.
    head: Vec<u8>,
    /// `None` until the format is decided.
    feed: Option<Feed>,
    /// Whether lines end with a carriage return alone, as on old Macs.
    has_mac_line_ends: bool,
}

impl Paste {
    /// `chosen` is the import that the user has chosen, as an index into `imports`.
    pub fn new(imports: &'static [Import], chosen: usize) -> Paste {
        // An import of exact bytes needs neither decoding nor the detection of a format.
        let file_import = imports.get(chosen).filter(|import| import.input_mode == InputMode::File);
        let feed = file_import.map(|import| Feed::new(import, Wrapping::default(), &[]));
        Paste {
            imports,
            chosen,
            choices: Vec::new(),
            transcoder: Transcoder::default(),
            escape_filter: EscapeFilter::default(),
            head: Vec::new(),
            feed,
            has_mac_line_ends: false,
        }
    }

    /// For one import and no other.
    pub fn of(import: &'static Import) -> Paste {
        Paste::new(std::slice::from_ref(import), 0)
    }

    /// Sets which fields of a log or table the user wants to be read.
    pub fn choosing(self, choices: &[Choice]) -> Paste {
        Paste { choices: choices.to_vec(), ..self }
    }

    /// Whether further bytes would change nothing, so that the rest of a file need not be read.
    pub fn has_stopped(&self) -> bool {
        self.feed.as_ref().is_some_and(Feed::has_stopped)
    }

    /// Takes the next bytes of the text or file, in chunks of any size.
    pub fn push(&mut self, bytes: &[u8]) {
        match &mut self.feed {
            Some(feed) if feed.has_stopped() => {}
            Some(feed) if feed.takes_file() => feed.push(bytes),
            _ => {
                let transcoded = self.transcoder.push(bytes);
                let clean = self.escape_filter.clean(&transcoded);
                self.push_decoded(&clean);
            }
        }
    }

    fn push_decoded(&mut self, bytes: &[u8]) {
        let Some(feed) = &mut self.feed else {
            self.head.extend_from_slice(bytes);
            if self.head.len() >= HEAD {
                self.start_feed();
            }
            return;
        };

        if self.has_mac_line_ends {
            feed.push(&carriage_returns_to_line_feeds(bytes));
        } else {
            feed.push(bytes);
        }
    }

    /// Decides the import and the wrapping from the bytes so far, and passes these bytes on.
    fn start_feed(&mut self) {
        let head = Head::of(&std::mem::take(&mut self.head));
        self.has_mac_line_ends = head.has_mac_line_ends;
        let recognised = self.import_that_recognises(&head.text);
        self.chosen = recognised.unwrap_or(self.chosen);
        let Some(import) = self.imports.get(self.chosen) else { return };

        let mut feed = Feed::new(import, head.wrapping.clone(), &self.choices);
        if head.text.trim().is_empty() && head.bytes.len() < HEAD {
            feed.refuse(EMPTY_INPUT.into());
        } else if recognised.is_none()
            && let Some(why) = head.refusal_of_unrecognised()
        {
            feed.refuse(why);
        }
        feed.push(&head.bytes);
        self.feed = Some(feed);
    }

    /// The index of the first import that is certain about a text. The chosen one is asked first.
    fn import_that_recognises(&self, text: &str) -> Option<usize> {
        let is_certain = |index: &usize| {
            self.imports.get(*index).is_some_and(|import| (import.fit)(text) == Fit::Certain)
        };
        let others = (0..self.imports.len()).filter(|index| *index != self.chosen);
        std::iter::once(self.chosen).chain(others).find(is_certain)
    }

    /// Ends the input.
    pub fn finish(mut self) -> Answer {
        let mut rest = self.escape_filter.clean(&self.transcoder.flush()).into_owned();
        rest.extend(self.escape_filter.finish());
        self.push_decoded(&rest);
        if self.feed.is_none() {
            self.start_feed();
        }

        match self.feed {
            Some(feed) => feed.finish(self.chosen),
            None => Answer::refusal("This topic reads no data."),
        }
    }

    /// Reads a whole input at once.
    pub fn read(mut self, bytes: &[u8]) -> Answer {
        for chunk in bytes.chunks(HEAD) {
            self.push(chunk);
        }
        self.finish()
    }
}
