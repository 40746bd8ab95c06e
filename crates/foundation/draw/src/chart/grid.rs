//! A heat map of simulation results, with one cell for each combination of two settings.

use super::{SIZE, fit, hit, label_width, text};
use crate::scene::{Anchor, Ink, Layer, Shape, Stroke, Token};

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
    pub across: Vec<String>,
    pub down: Vec<String>,
}

/// The preferred height of the table, in pixels.
pub(super) fn height(heads: &Heads, lines: usize) -> f32 {
    let row = lines.max(1) as f32 * LEADING + 14.0;
    TOP + heads.down.len() as f32 * row
}

const TOP: f32 = 20.0;
const LEADING: f32 = 15.0;

/// Draws the table; `cells` are in order, row by row.
pub(super) fn draw(layer: &mut Layer, (width, height): (f32, f32), heads: &Heads, cells: &[Cell]) {
    let columns = heads.across.len().max(1);
    let rows = heads.down.len().max(1);
    let left = heads.down.iter().map(|label| label_width(label)).fold(0.0, f32::max) + 8.0;
    let w = (width - left - 1.0) / columns as f32;
    let h = (height - TOP - 1.0) / rows as f32;
    for (i, label) in heads.across.iter().enumerate() {
        let x = left + (i as f32 + 0.5) * w;
        layer.add(text(x, TOP - 7.0, Anchor::Middle, 400, Token::Soft, &fit(label, w - 2.0, 400)));
    }
    for (i, label) in heads.down.iter().enumerate() {
        let y = TOP + (i as f32 + 0.5) * h + SIZE * 0.36;
        layer.add(text(left - 8.0, y, Anchor::End, 400, Token::Soft, label));
    }
    for (i, cell) in cells.iter().enumerate().take(columns * rows) {
        let x = left + (i % columns) as f32 * w;
        let y = TOP + (i / columns) as f32 * h;
        let heat = if cell.heat.is_finite() { cell.heat.clamp(0.0, 1.0) } else { 0.0 };
        // The shade stays light enough for the figures to be read.
        let fill = Ink::with_alpha(Token::Orange, (heat * 130.0) as u8);
        let stroke = match cell.here {
            true => Stroke::new(Token::Ink, 2.0),
            false => Stroke::new(Token::Line, 1.0),
        };
        let inset = if cell.here { 2.0 } else { 1.0 };
        let shape = Shape::Rect {
            x: x + inset,
            y: y + inset,
            w: (w - inset * 2.0).max(1.0),
            h: (h - inset * 2.0).max(1.0),
            r: 4.0,
            fill: Some(fill),
            stroke: Some(stroke),
        };
        layer.add_hit(shape, &hit(None, cell.name.clone()));
        let room = (((h - 6.0) / LEADING) as usize).min(cell.lines.len());
        let first = y + h / 2.0 - (room as f32 - 1.0) * LEADING / 2.0 + SIZE * 0.36;
        for (line, label) in cell.lines.iter().take(room).enumerate() {
            let weight = if line == 0 { 600 } else { 400 };
            let label = fit(label, w - 6.0, weight);
            layer.add(text(
                x + w / 2.0,
                first + line as f32 * LEADING,
                Anchor::Middle,
                weight,
                Token::Ink,
                &label,
            ));
        }
    }
}
