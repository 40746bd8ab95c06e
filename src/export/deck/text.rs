//! A lesson's text as paragraphs, and the room that they take.

use draw::scene::{Face, text_width};
use teaching::prose::blocks::{Block, LINE_BREAK};
use teaching::prose::list::Item;
use teaching::prose::{InlineStyle, Piece, pieces};

/// These lengths are multiples of the font size. `assets/printed-slides.css` has them too.
pub const LINE_HEIGHT: f32 = 1.2;
pub const PARAGRAPH_GAP: f32 = 0.5;
pub const LIST_INDENT: f32 = 1.4;

/// Office limits a hyperlink to about 2,080 characters.
const MOST_LINK_BYTES: usize = 2_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Style {
    pub is_bold: bool,
    pub is_italic: bool,
    pub is_code: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Span {
    pub text: String,
    pub style: Style,
    pub link: Option<String>,
}

impl Span {
    pub fn plain(text: &str) -> Span {
        // Text from other programs has control characters for line breaks, which XML forbids.
        Span { text: text.replace(['\n', '\r', '\u{b}', '\u{c}'], " "), ..Span::default() }
    }

    pub fn bold(text: &str) -> Span {
        Span { style: Style { is_bold: true, ..Style::default() }, ..Span::plain(text) }
    }

    fn code(text: &str) -> Span {
        Span { style: Style { is_code: true, ..Style::default() }, ..Span::plain(text) }
    }

    /// Only the words, if the address is too long.
    pub fn link(text: &str, address: &str) -> Span {
        Span {
            link: Some(as_uri(address)).filter(|uri| uri.len() <= MOST_LINK_BYTES),
            ..Span::plain(text)
        }
    }

    fn width(&self, part: &str, size: f32, face: Face) -> f32 {
        let face = if self.style.is_code { Face::Mono } else { face };
        text_width(part, size, if self.style.is_bold { 700 } else { 400 }, face)
    }
}

/// Percent-encodes what a URI must not contain. A browser would do that itself, but a package's
/// links must be valid.
fn as_uri(address: &str) -> String {
    let bytes = address.as_bytes();
    let host_end = end_of_host(address);
    let mut uri = String::new();
    for (index, &byte) in bytes.iter().enumerate() {
        let is_allowed = match byte {
            b'%' => bytes
                .get(index + 1..index + 3)
                .is_some_and(|digits| digits.iter().all(u8::is_ascii_hexdigit)),
            // They enclose an IPv6 address (RFC 3986, section 3.2.2).
            b'[' | b']' => index < host_end,
            b'#' => !uri.contains('#'),
            _ => byte.is_ascii_alphanumeric() || b"-._~:/?@!$&'()*+,;=".contains(&byte),
        };
        if is_allowed {
            uri.push(char::from(byte));
        } else {
            uri.push_str(&format!("%{byte:02X}"));
        }
    }
    uri
}

/// The index at which the path, the query or the fragment begins. 0 for an address without a host.
fn end_of_host(address: &str) -> usize {
    let Some((_, rest)) = address.split_once("://") else { return 0 };
    let after_host = rest.trim_start_matches(|letter| !matches!(letter, '/' | '?' | '#'));
    address.len() - after_host.len()
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    #[default]
    Prose,
    Bullet,
    Numbered(usize),
    /// A further line of a paragraph, an item or a block of code, with no gap above it.
    NextLine,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Paragraph {
    pub kind: Kind,
    /// How many times the text is indented by `LIST_INDENT`. An item's bullet or number is in
    /// the last of them.
    pub indents: usize,
    pub spans: Vec<Span>,
}

impl Paragraph {
    pub fn of(spans: impl Into<Vec<Span>>) -> Paragraph {
        Paragraph { kind: Kind::Prose, indents: 0, spans: spans.into() }
    }

    pub fn plain(text: &str) -> Paragraph {
        Paragraph::of([Span::plain(text)])
    }

    /// A line with a lesson's markup. A text slide has no run, and so no readouts.
    pub fn marked_up(text: &str) -> Paragraph {
        let mut style = Style::default();
        let mut spans = Vec::new();
        for piece in pieces(text) {
            let span = match piece {
                Piece::Begin(changed) | Piece::End(changed) => {
                    let flag = if changed == InlineStyle::Strong {
                        &mut style.is_bold
                    } else {
                        &mut style.is_italic
                    };
                    *flag = !*flag;
                    continue;
                }
                Piece::Code(code) => Span::code(code),
                Piece::Link(words, address) if !address.starts_with('#') => {
                    Span::link(words, address)
                }
                Piece::Plain(words)
                | Piece::About(words, _)
                | Piece::Term(words, _)
                | Piece::Link(words, _) => Span::plain(words),
                Piece::Readout(name, _) => Span::plain(&format!("{{{name}}}")),
            };
            if !span.text.is_empty() {
                spans.push(Span { style: Style { is_code: span.style.is_code, ..style }, ..span });
            }
        }
        Paragraph::of(spans)
    }

    /// Plain text with a paragraph for each of its lines.
    pub fn plain_lines(text: &str) -> Vec<Paragraph> {
        Paragraph::plain(&text.replace('\n', &LINE_BREAK.to_string())).split_at_line_breaks()
    }

    fn split_at_line_breaks(self) -> Vec<Paragraph> {
        let mut lines = Vec::new();
        let mut line = Paragraph { spans: Vec::new(), ..self };
        for span in self.spans {
            for (index, text) in span.text.split(LINE_BREAK).enumerate() {
                if index > 0 {
                    let next = Paragraph {
                        kind: Kind::NextLine,
                        indents: self.indents,
                        spans: Vec::new(),
                    };
                    lines.push(std::mem::replace(&mut line, next));
                }
                line.spans.push(Span { text: text.into(), ..span.clone() });
            }
        }
        lines.push(line);
        lines
    }

    pub fn is_list_item(&self) -> bool {
        matches!(self.kind, Kind::Bullet | Kind::Numbered(_))
    }

    /// The width of the paragraph on one line.
    pub fn width(&self, size: f32, face: Face) -> f32 {
        self.spans.iter().map(|span| span.width(&span.text, size, face)).sum()
    }

    pub fn height(&self, room: f32, size: f32, face: Face) -> f32 {
        self.lines(room, size, face) as f32 * LINE_HEIGHT * size
    }

    /// An estimate that errs upwards, because the fonts come from the computer that shows the
    /// slide.
    fn lines(&self, room: f32, size: f32, face: Face) -> usize {
        let room = (room - self.indents as f32 * LIST_INDENT * size).max(size);
        let mut lines = 1;
        let mut used = 0.0;
        for span in &self.spans {
            for word in span.text.split_inclusive(' ') {
                if used > 0.0 && used + span.width(word.trim_end(), size, face) > room {
                    lines += 1;
                    used = 0.0;
                }
                // A word that is longer than a line is broken.
                let broken_lines = (span.width(word.trim_end(), size, face) / room) as usize;
                lines += broken_lines;
                used += span.width(word, size, face) - broken_lines as f32 * room;
            }
        }
        lines
    }
}

/// The height of paragraphs that wrap at the width `room`.
pub fn height(paragraphs: &[Paragraph], room: f32, size: f32, face: Face) -> f32 {
    let text: f32 = paragraphs.iter().map(|paragraph| paragraph.height(room, size, face)).sum();
    let gaps =
        paragraphs.iter().skip(1).filter(|paragraph| paragraph.kind != Kind::NextLine).count();
    text + gaps as f32 * PARAGRAPH_GAP * size
}

/// A table's rows become lines.
pub fn paragraphs_of(block: &Block) -> Vec<Paragraph> {
    match block {
        Block::Paragraph(text) => Paragraph::marked_up(text).split_at_line_breaks(),
        Block::List(list) => list.items.iter().flat_map(paragraphs_of_item).collect(),
        Block::Table(rows) => {
            rows.iter().map(|cells| Paragraph::marked_up(&cells.join(" | "))).collect()
        }
        Block::Code(lines) => paragraphs_of_code(lines.iter().map(|line| line.text)),
        Block::Rules(rules) => paragraphs_of_code(rules.plain_lines().iter().map(String::as_str)),
    }
}

pub fn paragraphs_of_code<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<Paragraph> {
    let paragraph = |(index, line)| Paragraph {
        kind: if index == 0 { Kind::Prose } else { Kind::NextLine },
        ..Paragraph::of([Span::code(line)])
    };
    lines.enumerate().map(paragraph).collect()
}

fn paragraphs_of_item(item: &Item) -> Vec<Paragraph> {
    let kind = item.number.map_or(Kind::Bullet, Kind::Numbered);
    Paragraph { kind, indents: item.depth + 1, ..Paragraph::marked_up(&item.text) }
        .split_at_line_breaks()
}
