//! A lesson's Markdown as HTML. Besides the usual markup, a text may have readouts such as
//! `{moved}`, glossary terms, and words that point at a *thing* in the picture and take its colour.

use super::{Html, fragment, handle, link, tag};
use draw::scene::Token;
use explainer::{PlainPlayer, Readout};
use teaching::description::{is_proper_name, proper_names, split_at_names};
use teaching::prose::blocks::{Block, CodeLine, LINE_BREAK, blocks};
use teaching::prose::list::Item;
use teaching::prose::{InlineStyle, Piece, keep_formulas, pieces};

/// What a text is about. The default is for texts without a run.
#[derive(Clone, Copy, Default)]
pub struct Words<'a> {
    /// The values for names such as `{moved}`.
    pub readouts: &'a [Readout],
    /// The run whose things give words their colours.
    pub run: Option<&'a dyn PlainPlayer>,
}

impl Words<'_> {
    pub fn blocks(self, text: &str) -> Html {
        fragment().children(blocks(text).iter().map(|block| self.block(block)))
    }

    pub fn block(self, block: &Block) -> Html {
        match block {
            Block::Paragraph(text) => tag("p").child(self.line(text)),
            Block::List(list) => self.items(&list.items),
            Block::Table(rows) => {
                let row = |(index, cells): (usize, &Vec<&str>)| {
                    let cell = |text: &&str| {
                        tag(if index == 0 && !text.is_empty() { "th" } else { "td" })
                            .child(self.line(text))
                    };
                    tag("tr").children(cells.iter().map(cell))
                };
                tag("table").children(rows.iter().enumerate().map(row))
            }
            Block::Code(lines) => {
                let line = |CodeLine { text, lit_when }: &CodeLine| {
                    let mut span = tag("span");
                    if let Some(condition) = lit_when {
                        span = span.data(handle::WHEN, condition);
                    }
                    span.text(text).text("\n")
                };
                tag("pre").children(lines.iter().map(line))
            }
            Block::Rules(rules) => {
                let line = |text: &String| tag("span").text(text).text("\n");
                tag("pre").class("printed-rules").children(rules.plain_lines().iter().map(line))
            }
        }
    }

    /// Items of one depth, each followed by those that are nested in it. Bullets and numbers get
    /// lists of their own.
    fn items(self, items: &[Item]) -> Html {
        let depth = items.first().map_or(0, |first| first.depth);
        // A family is an item with the items that are nested in it.
        let families: Vec<(&Item, &[Item])> = items
            .chunk_by(|_, next| next.depth > depth)
            .filter_map(|family| family.split_first())
            .collect();
        let list_item = |(item, nested): &(&Item, &[Item])| {
            tag("li").child(self.line(&item.text)).child(self.items(nested))
        };
        let list = |families: &[(&Item, &[Item])]| {
            let element = match families.first().and_then(|(item, _)| item.number) {
                None => tag("ul"),
                Some(1) => tag("ol"),
                Some(first) => tag("ol").attr("start", &first.to_string()),
            };
            element.children(families.iter().map(list_item))
        };
        let same_marker =
            families.chunk_by(|(one, _), (next, _)| one.number.is_some() == next.number.is_some());
        fragment().children(same_marker.map(list))
    }

    /// A text with inline markup only.
    pub fn line(self, text: &str) -> Html {
        let mut line = fragment();
        // While `line` is a bold or italic element, these are the elements that enclose it.
        let mut around = Vec::new();
        let names = self.run.map(proper_names).unwrap_or_default();
        for piece in pieces(text) {
            line = match piece {
                Piece::Plain(text) => line.child(with_line_breaks(text, &names)),
                Piece::Code(code) => line.child(tag("code").text(code)),
                Piece::Readout(name, format) => {
                    match self.readouts.iter().find(|readout| readout.key == name) {
                        Some(readout) => {
                            line.child(tag("b").class("figure").text(&format.write(readout)))
                        }
                        None => line.text(&format!("{{{name}}}")),
                    }
                }
                Piece::Link(words, run) if run.starts_with('#') => {
                    line.child(link(run).text(words))
                }
                Piece::Link(words, site) => line.child(
                    link(site)
                        .attr("target", "_blank")
                        .attr("rel", "noopener noreferrer nofollow")
                        .text(words),
                ),
                // These two are no buttons, because reader modes remove those with their words.
                Piece::About(words, thing) => line.child(self.about(words, thing, &names)),
                Piece::Term(words, name) => {
                    line.child(tag("span").class("term").data(handle::TERM, name).text(words))
                }
                Piece::Begin(style) => {
                    around.push(line);
                    tag(if style == InlineStyle::Strong { "strong" } else { "em" })
                }
                Piece::End(_) => around.pop().unwrap_or_default().child(line),
            };
        }
        line
    }

    /// Words that point at a thing in the picture.
    fn about(self, words: &str, thing: &str, names: &[String]) -> Html {
        let span =
            tag("span").class(&format!("about {}", self.colour(thing))).data(handle::THING, thing);
        // A server that joins later in the step has no name yet.
        let name = self.run.and_then(|run| run.subject_name(run.parse_subject(thing)?));
        if is_proper_name(words) && name.is_none_or(|name| name.ends_with(words)) {
            span.attr("translate", "no").text(words)
        } else {
            span.child(with_names_kept(&keep_formulas(words), names))
        }
    }

    /// The style sheet's class for the colour of a thing; empty if it has none.
    pub fn colour(self, thing: &str) -> &'static str {
        match self.run.and_then(|run| run.subject_colour(run.parse_subject(thing)?)) {
            Some(Token::Blue) => "in-blue",
            Some(Token::Orange) => "in-orange",
            Some(Token::Green) => "in-green",
            Some(Token::Red) => "in-red",
            Some(Token::Sky) => "in-sky",
            Some(Token::Pink) => "in-pink",
            Some(Token::Gold) => "in-gold",
            _ => "",
        }
    }

    /// The colour of the first thing that a text points at.
    pub fn first_colour(self, text: &str) -> &'static str {
        let thing = |piece| if let Piece::About(_, thing) = piece { Some(thing) } else { None };
        pieces(text).into_iter().find_map(thing).map_or("", |thing| self.colour(thing))
    }
}

fn with_line_breaks(text: &str, names: &[String]) -> Html {
    let mut html = fragment();
    for (index, line) in text.split(LINE_BREAK).enumerate() {
        if index > 0 {
            html = html.child(tag("br"));
        }
        html = html.child(with_names_kept(&keep_formulas(line), names));
    }
    html
}

/// A browser cannot translate the picture, so it must not translate the picture's names in a text.
pub(super) fn with_names_kept(text: &str, names: &[String]) -> Html {
    split_at_names(text, names).into_iter().fold(fragment(), |line, (words, name)| match name {
        "" => line.text(words),
        name => line.text(words).child(tag("span").attr("translate", "no").text(name)),
    })
}
