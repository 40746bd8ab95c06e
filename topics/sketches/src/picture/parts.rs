//! The small parts that several of the mechanisms have.

use draw::scene::{Ink, Token};
use sketch::sizes::{CELL_CORNER, HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Em, Path, Place, Point, Sketch, Style, Text, tint};
use std::ops::Range;

/// The ground of what is stored, but not followed now.
pub const QUIET: Ink = Ink::with_alpha(Token::Soft, 110);
pub const CHIP_HEIGHT: Em = Em(1.6);
/// A column that is narrower than this, in pixels, has no outline, ground or bricks of its own.
pub const MIN_BOX_WIDTH: f32 = 8.0;
/// The corner radius of a bar, in pixels.
pub const BAR_CORNER: f32 = 1.5;

/// A few words in a box, which has a colour if it matters now.
pub fn chip(sketch: &mut Sketch, area: Area, colour: Option<Token>, text: Text) {
    let plain = Style::filled(Token::Wash).outlined(Token::Line, HAIRLINE);
    let style = colour.map_or(plain, |colour| Style::filled(tint(colour)).outlined(colour, THIN));
    sketch.rect(area, CELL_CORNER * sketch.em, Style::filled(Token::Card));
    sketch.rect(area, CELL_CORNER * sketch.em, style);
    sketch.label(text.small(), Place::inside(area.padded(THIN, 0.0)));
}

/// A chip with as much of an item's name as fits.
pub fn item_chip(sketch: &mut Sketch, area: Area, colour: Option<Token>, item: &str) {
    chip(
        sketch,
        area,
        colour,
        sketch.clipped(Text::new(item).small(), area.w - sketch.space.small),
    );
}

/// The followed item's way to one of its cells, as far as it has come.
pub fn thread(sketch: &mut Sketch, from: Point, to: Point, share: f32) {
    sketch.path(&fall(from, to, share), Style::line(super::FOLLOWED, MEDIUM));
}

/// The first share, from 0 to 1, of an S-shaped way that leaves and arrives upright.
pub fn fall(from: Point, to: Point, share: f32) -> Path {
    if share <= 0.0 {
        return Path::default();
    }
    // De Casteljau's construction cuts the curve short.
    let part = |from: Point, to: Point| from.along(to, share.min(1.0));
    let y = from.y.midpoint(to.y);
    let first = part(from, Point { y, ..from });
    let middle = part(Point { y, ..from }, Point { y, ..to });
    let second = part(first, middle);
    Path::at(from).curve_to(first, second, part(second, part(middle, part(Point { y, ..to }, to))))
}

/// The cells that are drawn of a row that may have too many: every `stride`th one.
#[derive(Clone, Copy)]
pub struct Thinned {
    pub stride: u32,
    pub drawn: u32,
}

impl Thinned {
    pub fn new(cells: u32, room: f32) -> Thinned {
        let stride = cells.div_ceil((room as u32).max(1)).max(1);
        Thinned { stride, drawn: cells.div_ceil(stride) }
    }

    /// The part of a row that stands for a cell, without the gaps to its neighbours.
    pub fn column(self, row: Area, place: u32) -> Area {
        slim(row.column((place / self.stride) as usize, self.drawn as usize))
    }

    pub fn places(self) -> impl Iterator<Item = u32> {
        (0..self.drawn).map(move |index| index * self.stride)
    }

    pub fn remark(self) -> Option<String> {
        (self.stride > 1).then(|| "a sample".into())
    }
}

/// A column without the gaps to its neighbours.
pub fn slim(column: Area) -> Area {
    const GAP_SHARE: f32 = 0.12;
    const GAP_PX: Range<f32> = 0.8..5.0;
    column.narrowed_to(column.w - (GAP_SHARE * column.w).clamp(GAP_PX.start, GAP_PX.end))
}

/// The part of a column between two heights, which are counted in `unit`s from its foot.
pub fn between_levels(column: Area, unit: f32, levels: Range<f32>) -> Area {
    column.bottom_part(levels.end * unit).split_bottom(levels.start * unit).0
}

/// A pile of bricks between two heights, or one bar if bricks would be too small.
pub fn bricks(sketch: &mut Sketch, column: Area, unit: f32, levels: Range<f32>, ink: Ink) {
    const MIN_BRICK_HEIGHT_PX: f32 = 6.0;
    const JOINT_PX: f32 = 1.5;
    if levels.is_empty() {
        return;
    }

    if unit < MIN_BRICK_HEIGHT_PX || column.w < MIN_BOX_WIDTH {
        return sketch.rect(between_levels(column, unit, levels), BAR_CORNER, Style::filled(ink));
    }
    let mut level = levels.start;
    while level < levels.end && level * unit < column.h {
        let (_, brick) =
            between_levels(column, unit, level..levels.end.min(level + 1.0)).split_top(JOINT_PX);
        sketch.rect(brick, CELL_CORNER * sketch.em, Style::filled(ink));
        level += 1.0;
    }
}
