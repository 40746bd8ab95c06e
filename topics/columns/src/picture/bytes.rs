//! The bytes of a record, in the colours of their fields. Names and tags are solid, and values are
//! pale.

use crate::model::record::{Format, Message, Piece, Role};
use crate::subjects::{SubjectKind, subject};
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, HAIRLINE, THICK};
use sketch::{Area, Em, Place, Sketch, Style, Text, tint};

/// The narrowest cell with room for two hexadecimal digits.
pub const READABLE_BYTE: Em = Em(1.4);
const READABLE_LETTER: Em = Em(0.95);

/// Fills an area as a piece’s bytes are filled. Returns the colour for text on it.
pub fn draw_ground(sketch: &mut Sketch, area: Area, piece: &Piece, colours: &[Token]) -> Token {
    let colour = match piece.field {
        Some(field) if piece.role != Role::Mark => colours[field],
        _ => Token::Soft,
    };
    let (style, ink) = match piece.role {
        Role::Name | Role::Tag => (Style::filled(colour), colour.text_on()),
        _ => (Style::filled(tint(colour)), Token::Ink),
    };
    let is_lit = piece.field.is_some_and(|field| sketch.is_lit(subject(SubjectKind::Field, field)));
    sketch.rect(
        area,
        CELL_CORNER * sketch.em,
        if is_lit { style.outlined(colour, THICK) } else { style },
    );
    ink
}

/// One byte as a letter if it is one, and otherwise in hexadecimal.
pub fn draw_byte(
    sketch: &mut Sketch,
    cell: Area,
    message: &Message,
    piece: &Piece,
    offset: usize,
    colours: &[Token],
) {
    let ink = draw_ground(sketch, cell.padded(HAIRLINE, 0.0), piece, colours);
    let byte = message.bytes[offset];
    let is_letter =
        (message.format == Format::Json || piece.role == Role::Letters) && byte.is_ascii_graphic();
    let text = if is_letter {
        Text::name(&char::from(byte).to_string())
    } else {
        Text::new(&format!("{byte:02x}"))
    };
    sketch.label(text.ink(ink).shrinking().optional(), Place::inside(cell));
}

/// The bytes of a piece side by side, as far as `written` bytes of the message exist. Narrow bytes
/// become one block.
pub fn draw_piece(
    sketch: &mut Sketch,
    area: Area,
    message: &Message,
    piece: &Piece,
    written: usize,
    colours: &[Token],
) {
    let length = piece.bytes.len();
    if area.w / length as f32 >= READABLE_LETTER * sketch.em {
        for (index, offset) in
            piece.bytes.clone().enumerate().filter(|(_, offset)| *offset < written)
        {
            draw_byte(sketch, area.column(index, length), message, piece, offset, colours);
        }
    } else if piece.bytes.start < written {
        let ink = draw_ground(sketch, area, piece, colours);
        if matches!(piece.role, Role::Name | Role::Letters) && area.w >= sketch.em / 2.0 {
            let words = String::from_utf8_lossy(&message.bytes[piece.bytes.clone()])
                .replace(char::is_control, " ");
            sketch.label(Text::soft(&words).ink(ink).optional(), Place::inside(area));
        }
    }
}

/// Where some bytes lie in a row that has room for `capacity` of them.
pub fn span_in(row: Area, bytes: &std::ops::Range<usize>, capacity: usize) -> Area {
    row.column(bytes.start, capacity).union(row.column(bytes.end - 1, capacity))
}
