//! The numbers below a figure's picture: the values of its controls, and its readouts. Nobody can
//! press a file, so a control is only its label and its value, and a button is left out.

use super::texts::{NUMBER, SOFT};
use super::{Description, MARGIN};
use crate::markup::controls::value_of;
use draw::scene::{Layer, Scene};
use explainer::Player;
use explainer::words::capitalised;
use teaching::figure::{Figure, label_of};

const LEAST_COLUMN_WIDTH: f32 = 150.0;
const GAP: f32 = 12.0;

/// The label and the value of each control that has a value.
pub fn controls(figure: &Figure, run: &dyn Player) -> Vec<(String, String)> {
    let working = figure.controls.iter().filter(|control| control.error(run).is_none());
    working.filter_map(|control| Some((label_of(control, run), value_of(control, run)?))).collect()
}

pub struct Number {
    pub name: String,
    pub value: String,
    /// What a readout says of its final value, which may be nothing. `None` for a control.
    final_words: Option<String>,
}

/// The controls' values, and the readouts at the current time of `run`.
pub fn all(figure: &Description, run: &dyn Player) -> Vec<Number> {
    let mut numbers = Vec::new();
    for (label, value) in &figure.controls {
        numbers.push(Number { name: label.clone(), value: value.clone(), final_words: None });
    }
    for readout in &figure.readouts {
        let shown = readout.in_authors_run(run, run.now() == figure.times.to);
        numbers.push(Number {
            name: capitalised(&readout.at_rest.name),
            value: format!("{} {}", shown.now.value, shown.now.unit).trim_end().into(),
            final_words: Some(shown.final_words()),
        });
    }
    numbers
}

/// Each number is a column. `None` if the figure has no numbers.
pub fn scene(figure: &Description, run: &dyn Player, width: f32) -> Option<Scene> {
    let numbers = all(figure, run);
    if numbers.is_empty() {
        return None;
    }

    let room = width - 2.0 * MARGIN + GAP;
    let columns = ((room / LEAST_COLUMN_WIDTH) as usize).clamp(1, numbers.len());
    let pitch = room / columns as f32;
    let mut live = Layer::default();
    let mut top = GAP / 2.0;
    for row in numbers.chunks(columns) {
        let mut bottom = top;
        for (column, Number { name, value, final_words }) in row.iter().enumerate() {
            let x = MARGIN + column as f32 * pitch;
            let mut y = SOFT.paragraph(&mut live, name, (x, top), pitch - GAP);
            y = NUMBER.paragraph(&mut live, value, (x, y), pitch - GAP);
            // The line is reserved, so that nothing shifts when a film comes to rest.
            if let Some(words) = final_words {
                let reserved = y + SOFT.line_height();
                y = SOFT.paragraph(&mut live, words.trim_end(), (x, y), pitch - GAP).max(reserved);
            }
            bottom = bottom.max(y);
        }
        top = bottom + GAP;
    }
    Some(Scene { width, height: top, live, ..Scene::default() })
}
