//! Paragraphs, fonts and colours in DrawingML.

use super::package::Relationships;
use super::shapes::emu;
use crate::export::deck::text::{Kind, LINE_HEIGHT, LIST_INDENT, PARAGRAPH_GAP, Paragraph, Span};
use crate::markup::{Html, tag};
use draw::scene::{Anchor, Face, Token};

/// Windows and macOS have these fonts.
pub const SERIF: &str = "Georgia";
pub const SANS: &str = "Arial";
const MONO: &str = "Courier New";

/// The theme's colours, in the order of the schema. Slides name only these, so another theme
/// changes them.
pub const COLOURS: [(&str, Token); 12] = [
    ("a:dk1", Token::Ink),
    ("a:lt1", Token::Card),
    ("a:dk2", Token::Soft),
    ("a:lt2", Token::Line),
    ("a:accent1", Token::Blue),
    ("a:accent2", Token::Orange),
    ("a:accent3", Token::Green),
    ("a:accent4", Token::Red),
    ("a:accent5", Token::Sky),
    ("a:accent6", Token::Pink),
    ("a:hlink", Token::Blue),
    ("a:folHlink", Token::Blue),
];

/// Any identifier will do, as long as it has the form of a GUID.
const NUMBER_FIELD: &str = "{5C1B7E0A-3D52-4F6B-9A41-7E20C8D4B913}";

pub fn scheme_fill(name: &str) -> Html {
    tag("a:solidFill").child(tag("a:schemeClr").attr("val", name))
}

pub fn fill(colour: Token) -> Html {
    scheme_fill(match colour {
        Token::Soft => "tx2",
        Token::Line => "bg2",
        Token::Green => "accent3",
        _ => "tx1",
    })
}

/// A length in hundredths of a point.
pub fn centipoints(pixels: f32) -> String {
    ((pixels * 75.0).round() as u32).to_string()
}

fn theme_font(face: Face) -> Html {
    tag("a:latin").attr("typeface", if face == Face::Serif { "+mj-lt" } else { "+mn-lt" })
}

fn alignment(anchor: Anchor) -> &'static str {
    match anchor {
        Anchor::Start => "l",
        Anchor::Middle => "ctr",
        Anchor::End => "r",
    }
}

#[derive(Clone, Copy)]
pub struct Font {
    pub size: f32,
    pub face: Face,
    pub ink: Token,
    pub anchor: Anchor,
}

impl Font {
    /// The style of a master or a layout, which the text on slides inherits.
    pub fn style(self) -> Html {
        let run = tag("a:defRPr")
            .attr("sz", &centipoints(self.size))
            .child(fill(self.ink))
            .child(theme_font(self.face));
        tag("a:lvl1pPr").attr("algn", alignment(self.anchor)).child(tag("a:buNone")).child(run)
    }
}

/// Writes the shapes of one part.
pub struct Writer<'a> {
    pub related: Relationships,
    language: &'a str,
    shapes: usize,
}

impl<'a> Writer<'a> {
    pub fn new(language: &'a str) -> Writer<'a> {
        // The tree of shapes is the first one.
        Writer { related: Relationships::default(), language, shapes: 1 }
    }

    /// A new shape's identifier and name.
    pub fn identity(&mut self, name: &str) -> Html {
        self.shapes += 1;
        tag("p:cNvPr").attr("id", &self.shapes.to_string()).attr("name", name)
    }

    /// `inherited` is the font of the text's placeholder. Only what differs from it is written, so
    /// that the text follows a teacher's own design.
    pub fn paragraphs(
        &mut self,
        all: &[Paragraph],
        font: Font,
        inherited: Option<Font>,
    ) -> Vec<Html> {
        if all.is_empty() {
            return vec![tag("a:p")];
        }
        let paragraph = |(index, paragraph): (usize, &Paragraph)| {
            let has_gap = index > 0 && paragraph.kind != Kind::NextLine;
            let runs = paragraph.spans.iter().map(|span| self.run(span, font, inherited));
            tag("a:p").child(paragraph_properties(paragraph, font, has_gap)).children(runs)
        };
        all.iter().enumerate().map(paragraph).collect()
    }

    fn run(&mut self, span: &Span, font: Font, inherited: Option<Font>) -> Html {
        let mut properties = tag("a:rPr").attr("lang", self.language);
        if inherited.is_none_or(|inherited| inherited.size != font.size) {
            properties = properties.attr("sz", &centipoints(font.size));
        }
        for (name, is_set) in [("b", span.style.is_bold), ("i", span.style.is_italic)] {
            if is_set {
                properties = properties.attr(name, "1");
            }
        }
        if inherited.is_none() {
            properties = properties.child(fill(font.ink));
        }
        if span.style.is_code {
            properties = properties.child(tag("a:latin").attr("typeface", MONO));
        } else if inherited.is_none() {
            properties = properties.child(theme_font(font.face));
        }
        if let Some(address) = &span.link {
            properties =
                properties.child(tag("a:hlinkClick").attr("r:id", &self.related.add_link(address)));
        }
        tag("a:r").child(properties).child(tag("a:t").text(&span.text))
    }
}

/// The slide's number, which PowerPoint keeps up to date.
pub fn number_field(shown: &str) -> Html {
    tag("a:p").child(
        tag("a:fld")
            .attr("id", NUMBER_FIELD)
            .attr("type", "slidenum")
            .child(tag("a:t").text(shown)),
    )
}

fn paragraph_properties(paragraph: &Paragraph, font: Font, has_gap: bool) -> Html {
    // A spacing in per cent is one of the line's height.
    let gap = if has_gap { (PARAGRAPH_GAP / LINE_HEIGHT * 100_000.0) as u32 } else { 0 };
    let mut properties = tag("a:pPr");
    let indent = LIST_INDENT * font.size;
    if paragraph.indents > 0 {
        let first_line = if paragraph.is_list_item() { -indent } else { 0.0 };
        properties = properties
            .attr("marL", &emu(paragraph.indents as f32 * indent))
            .attr("indent", &emu(first_line));
    }
    if paragraph.indents > 1 {
        properties = properties.attr("lvl", &(paragraph.indents - 1).to_string());
    }
    if is_right_to_left(paragraph) {
        let anchor = if font.anchor == Anchor::Start { Anchor::End } else { font.anchor };
        properties = properties.attr("algn", alignment(anchor)).attr("rtl", "1");
    } else if font.anchor != Anchor::Start {
        properties = properties.attr("algn", alignment(font.anchor));
    }
    let marker = match paragraph.kind {
        Kind::Prose | Kind::NextLine => tag("a:buNone"),
        Kind::Bullet => tag("a:buChar").attr("char", "•"),
        Kind::Numbered(_) => tag("a:buAutoNum").attr("type", "arabicPeriod"),
    };
    properties
        .child(tag("a:spcBef").child(tag("a:spcPct").attr("val", &gap.to_string())))
        .child(marker)
}

/// The first letter decides, as with `dir="auto"` in HTML.
fn is_right_to_left(paragraph: &Paragraph) -> bool {
    const HEBREW_TO_ARABIC: std::ops::RangeInclusive<char> = '\u{590}'..='\u{8ff}';
    let mut letters = paragraph.spans.iter().flat_map(|span| span.text.chars());
    letters
        .find(|letter| letter.is_alphabetic())
        .is_some_and(|letter| HEBREW_TO_ARABIC.contains(&letter))
}
