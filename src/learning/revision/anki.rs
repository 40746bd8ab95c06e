//! A revision sheet as a text file of flashcards that Anki imports:
//! <https://docs.ankiweb.net/importing/text-files.html>. A card hides a *gap*, which Anki calls a
//! cloze deletion and writes as `{{c1::text}}`.

use super::Sheet;
use teaching::prose::{InlineStyle, Piece, pieces};

const HEADERS: &str = "#separator:Tab\n\
                       #html:true\n\
                       #notetype:Cloze\n\
                       #tags:moving-parts\n\
                       #guid column:1\n\
                       #deck column:2\n";
/// These mean something in HTML, in a gap, or as `[sound:…]` and `\(…\)`.
const SIGNS: &str = "&<>\"{}:[\\";

/// Each thing to remember is a note, and each bold phrase in it the gap of one card. Without any,
/// all of it is the gap.
pub fn write(sheet: &Sheet) -> String {
    let mut file = String::from(HEADERS);
    for group in &sheet.groups {
        let deck = group.title.replace(char::is_control, " ");
        let title = escaped(&group.title);
        for (line, number) in group.lines.iter().zip(1..) {
            let text = match with_gaps(&line.text) {
                (text, 0) => format!("Thing to remember {number}: {{{{c1::{text}}}}}"),
                (text, _) => text,
            };
            file += &format!(
                "moving-parts/{}\tMoving Parts::{deck}\t<small>{title}</small><br>{text}\n",
                line.id
            );
        }
    }
    file
}

/// A text as HTML, and the number of its gaps.
fn with_gaps(text: &str) -> (String, usize) {
    let mut html = String::new();
    let mut gaps = 0;
    for piece in pieces(text) {
        html += &match piece {
            Piece::Plain(words)
            | Piece::About(words, _)
            | Piece::Link(words, _)
            | Piece::Term(words, _) => escaped(words),
            Piece::Readout(name, _) => escaped(&format!("{{{name}}}")),
            Piece::Code(code) => format!("<code>{}</code>", escaped(code)),
            Piece::Begin(InlineStyle::Strong) => {
                gaps += 1;
                format!("{{{{c{gaps}::")
            }
            Piece::End(InlineStyle::Strong) => "}}".into(),
            Piece::Begin(_) => "<i>".into(),
            Piece::End(_) => "</i>".into(),
        };
    }
    (html, gaps)
}

fn escaped(text: &str) -> String {
    let mut html = String::new();
    for letter in text.chars() {
        if SIGNS.contains(letter) || letter.is_control() {
            html += &format!("&#{};", u32::from(letter));
        } else {
            html.push(letter);
        }
    }
    html
}
