//! Draws a heat map of simulation results, with one cell for each combination of two settings. The
//! columns are labelled at the top, and the rows on the left.

use super::hover;
use super::labels::{FONT_SIZE, label_at, label_width, shortened};
use crate::pen::Area;
use crate::scene::{Anchor, BOLD, Ink, Layer, REGULAR, Shape, Stroke, Token};

// All lengths are in pixels.
const HEADER_HEIGHT: f32 = 20.0;
const LINE_HEIGHT: f32 = 15.0;
/// The gap between the label of a row and its first cell.
const LABEL_GAP: f32 = 8.0;
/// A cell's text is this much narrower and lower than the cell.
const CELL_PADDING: f32 = 6.0;
/// The distance from the middle of a text down to its baseline.
const MIDDLE_TO_BASELINE: f32 = FONT_SIZE * 0.36;

/// A heat map cell: its values, one per line, and its shade from 0 (light) to 1 (dark).
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    pub lines: Vec<String>,
    pub heat: f64,
    /// Whether the cell matches the current settings, in which case it is outlined.
    pub here: bool,
    /// The cell's full text, shown on hover.
    pub name: String,
}

/// The labels of the columns and of the rows.
#[derive(Clone, Debug, PartialEq)]
pub struct Heads {
    /// One for each column.
    pub across: Vec<String>,
    /// One for each row.
    pub down: Vec<String>,
}

/// The preferred height of the table.
pub(super) fn height(heads: &Heads, lines_per_cell: usize) -> f32 {
    let row_height = lines_per_cell.max(1) as f32 * LINE_HEIGHT + 14.0;
    HEADER_HEIGHT + heads.down.len() as f32 * row_height
}

/// Draws the table; `cells` are in order, row by row.
pub(super) fn draw(layer: &mut Layer, (width, height): (f32, f32), heads: &Heads, cells: &[Cell]) {
    let columns = heads.across.len().max(1);
    let rows = heads.down.len().max(1);
    let left = heads.down.iter().map(|label| label_width(label)).fold(0.0, f32::max) + LABEL_GAP;
    let cell_width = (width - left - 1.0) / columns as f32;
    let cell_height = (height - HEADER_HEIGHT - 1.0) / rows as f32;

    for (column, label) in heads.across.iter().enumerate() {
        let x = left + (column as f32 + 0.5) * cell_width;
        let label = shortened(label, cell_width - 2.0, REGULAR);
        layer.add(label_at((x, HEADER_HEIGHT - 7.0), Anchor::Middle, REGULAR, Token::Soft, &label));
    }
    for (row, label) in heads.down.iter().enumerate() {
        let y = HEADER_HEIGHT + (row as f32 + 0.5) * cell_height + MIDDLE_TO_BASELINE;
        layer.add(label_at((left - LABEL_GAP, y), Anchor::End, REGULAR, Token::Soft, label));
    }

    for (index, cell) in cells.iter().enumerate().take(columns * rows) {
        let x = left + (index % columns) as f32 * cell_width;
        let y = HEADER_HEIGHT + (index / columns) as f32 * cell_height;
        let area = Area { x, y, w: cell_width, h: cell_height };
        draw_background(layer, cell, area);
        draw_text(layer, cell, area);
    }
}

fn draw_background(layer: &mut Layer, cell: &Cell, area: Area) {
    // The shade stays light enough for the text to be read.
    const MAX_ALPHA: f64 = 130.0;

    let heat = if cell.heat.is_finite() { cell.heat.clamp(0.0, 1.0) } else { 0.0 };
    let outline =
        if cell.here { Stroke::new(Token::Ink, 2.0) } else { Stroke::new(Token::Line, 1.0) };
    let inset = outline.width;
    let background = Shape::Rect {
        x: area.x + inset,
        y: area.y + inset,
        w: (area.w - inset * 2.0).max(1.0),
        h: (area.h - inset * 2.0).max(1.0),
        r: 4.0,
        fill: Some(Ink::with_alpha(Token::Orange, (heat * MAX_ALPHA) as u8)),
        stroke: Some(outline),
    };
    layer.add_hit(background, &hover(None, cell.name.clone()));
}

/// Centres as many of the cell's lines in it as fit. The first one is bold.
fn draw_text(layer: &mut Layer, cell: &Cell, area: Area) {
    let line_count = (((area.h - CELL_PADDING) / LINE_HEIGHT) as usize).min(cell.lines.len());
    let (x, middle_y) = area.middle();
    let first_baseline =
        middle_y - (line_count as f32 - 1.0) * LINE_HEIGHT / 2.0 + MIDDLE_TO_BASELINE;

    for (index, line) in cell.lines.iter().take(line_count).enumerate() {
        let weight = if index == 0 { BOLD } else { REGULAR };
        let line = shortened(line, area.w - CELL_PADDING, weight);
        let y = first_baseline + index as f32 * LINE_HEIGHT;
        layer.add(label_at((x, y), Anchor::Middle, weight, Token::Ink, &line));
    }
}
