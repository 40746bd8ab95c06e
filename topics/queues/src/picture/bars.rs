//! Horizontal bars made of equal blocks, each with a label and a value, for the panels that compare
//! a few numbers.

use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track};

pub struct Bar {
    pub label: &'static str,
    pub value: String,
    /// Words after the value, such as its unit. They are left out where there is no room.
    pub remark: Text,
    /// The stretches of the bar, each with its length in blocks.
    pub stretches: Vec<(f64, Look)>,
    /// How many blocks the full width has.
    pub scale: f64,
}

/// Draws a title and bars. Returns the track of each bar.
pub fn draw(sketch: &mut Sketch, area: Area, title: &str, bars: &[Bar]) -> Vec<Area> {
    const MAX_ROW_HEIGHT: Em = Em(4.2);
    /// A lower row has its words beside the bar.
    const MIN_STACKED_ROW_HEIGHT: Em = Em(2.2);
    const MAX_BAR_HEIGHT: Em = Em(1.7);
    const WORDS_WIDTH: Em = Em(11.0);
    let Sketch { em, space, .. } = *sketch;
    let body = Track::rest().at_most(MAX_ROW_HEIGHT * em * bars.len() as f32);
    let [head, body] = area.rows(0.0, [sketch.lines(1), body]);
    sketch.label(Text::name(title).shrinking(), Place::left_in(head));

    let draw_row = |(nth, bar): (usize, &Bar)| {
        let row = body.row(nth, bars.len());
        let (words, track) = if row.h >= MIN_STACKED_ROW_HEIGHT * em {
            row.flattened_to(LINE_HEIGHT * em + MAX_BAR_HEIGHT * em).split_top(LINE_HEIGHT * em)
        } else {
            let (words, track) = row.split_left((row.w / 2.0).max(WORDS_WIDTH * em));
            (words, track.padded(0.0, space.small))
        };
        let text =
            Text::soft(bar.label).then(Text::name(&bar.value)).then(bar.remark.clone().optional());
        sketch.label(text, Place::left_in(words));
        draw_blocks(sketch, track, bar);
        track
    };
    bars.iter().enumerate().map(draw_row).collect()
}

fn draw_blocks(sketch: &mut Sketch, track: Area, bar: &Bar) {
    const MIN_BLOCK_WIDTH: f32 = 9.0;
    const GAP: f32 = 3.0;
    let block = track.w / bar.scale.max(1.0) as f32;
    let corner = CELL_CORNER * sketch.em;
    sketch.rect(track, corner, Style::filled(Token::Wash));

    let mut rest = track;
    for &(length, look) in &bar.stretches {
        let mut stretch;
        (stretch, rest) = rest.split_left(length as f32 * block);

        // Blocks that would be too narrow merge into one.
        let step = if block >= MIN_BLOCK_WIDTH { block } else { stretch.w };
        while stretch.w > 0.5 {
            let piece;
            (piece, stretch) = stretch.split_left(step);
            sketch.rect(Area { w: (piece.w - GAP).max(1.0), ..piece }, corner, look.style());
        }
    }
}
