//! Typesets a [`Text`]: breaks it into lines, measures it, and turns it into shapes.

use super::{Background, MIN_FONT_SIZE_PX, Phrase, SMALL, Text};
use crate::sizes::{LINE_HEIGHT, PILL_HEIGHT};
use crate::{Area, Em, Size, Sketch};
use draw::note::NoteMark;
use draw::pen::wrap;
use draw::scene::{Anchor, Shape, text_width};

/// The gap between two phrases of one line.
const WORD_GAP: Em = Em(0.35);
const PILL_PADDING: Em = Em(0.45);
const BOX_PADDING: Em = Em(0.25);
/// The share of a line's font size that is above its baseline.
const ASCENT: f32 = 0.85;

/// A text that has been typeset, but has no position yet. Lengths are in pixels.
pub(crate) struct Block<'a> {
    lines: Vec<Line<'a>>,
    pub w: f32,
    pub h: f32,
    /// The room at each side, within `w`.
    padding: f32,
}

#[derive(Default)]
struct Line<'a> {
    runs: Vec<Run<'a>>,
    w: f32,
    /// The largest font size among the runs.
    font_size: f32,
}

/// The part of a phrase that is on one line.
struct Run<'a> {
    phrase: &'a Phrase,
    words: String,
    font_size: f32,
    /// From the start of the line.
    x: f32,
    w: f32,
}

/// The height of lines, without room above the first and below the last.
fn height_of(lines: &[Line]) -> f32 {
    let with_spacing: f32 = lines.iter().map(|line| LINE_HEIGHT * line.font_size).sum();
    let last_spacing =
        lines.last().map_or(0.0, |last| LINE_HEIGHT * last.font_size - last.font_size);
    with_spacing - last_spacing
}

impl Block<'_> {
    /// The shapes of the text in an area of the block's size. `alignment` places the shorter lines:
    /// 0 is left, 0.5 centred and 1 right.
    pub(crate) fn shapes(&self, area: Area, alignment: f32) -> Vec<Shape> {
        let room = area.padded(self.padding, 0.0);
        // Text in a pill or a box is always centred.
        let alignment = if self.padding > 0.0 { 0.5 } else { alignment };

        let mut top = area.middle().y - height_of(&self.lines) / 2.0;
        let mut shapes = Vec::new();
        for line in &self.lines {
            let left = room.x + (room.w - line.w) * alignment;
            let y = top + ASCENT * line.font_size;
            for (index, run) in line.runs.iter().enumerate() {
                // Widths are estimates, so each run is anchored where an error shows least.
                let (anchor, share_before_anchor) = if line.runs.len() == 1 && alignment == 0.5 {
                    (Anchor::Middle, 0.5)
                } else if index == 0 && alignment >= 0.5 {
                    (Anchor::End, 1.0)
                } else {
                    (Anchor::Start, 0.0)
                };
                let x = left + run.x + run.w * share_before_anchor;

                if run.phrase.is_note {
                    shapes.push(NoteMark { at: (x, y) }.shape());
                }
                shapes.push(Shape::Text {
                    x,
                    y,
                    size: run.font_size,
                    weight: run.phrase.weight,
                    face: run.phrase.face(),
                    anchor,
                    fill: run.phrase.ink,
                    text: run.words.clone(),
                });
            }
            top += LINE_HEIGHT * line.font_size;
        }
        shapes
    }
}

impl Sketch {
    /// Typesets the current wording of a text, with its font size multiplied by `factor`. A
    /// wrapping text breaks at `max_width`.
    pub(crate) fn typeset<'a>(&self, text: &'a Text, factor: f32, max_width: f32) -> Block<'a> {
        let lines = self.break_into_lines(text, factor, max_width);
        let w = lines.iter().fold(0.0, |widest, line| line.w.max(widest));
        let h = height_of(&lines);
        match text.background {
            Background::None | Background::Patch => Block { lines, w, h, padding: 0.0 },
            Background::Pill(_) => {
                let padding = PILL_PADDING * self.em;
                // With this, a pill with one line of small text has the standard height.
                let extra_height = (PILL_HEIGHT.0 - SMALL) * self.em;
                Block { lines, w: w + 2.0 * padding, h: h + extra_height, padding }
            }
            Background::Box(_) => {
                // A box is at least as wide as it is high.
                let padding = BOX_PADDING * self.em;
                Block { lines, w: w.max(h) + 2.0 * padding, h: h + 2.0 * padding, padding }
            }
        }
    }

    fn break_into_lines<'a>(&self, text: &'a Text, factor: f32, max_width: f32) -> Vec<Line<'a>> {
        let mut lines: Vec<Line> = Vec::new();
        for phrase in &text.phrases {
            let Some(wording) = phrase.wordings.first() else { continue };
            let font_size = self.font_size(phrase, factor);
            let pieces = if text.wraps {
                wrap(wording, max_width, font_size, phrase.weight)
            } else {
                vec![wording.clone()]
            };

            for words in pieces {
                if lines.is_empty() || phrase.begins_line || text.wraps {
                    lines.push(Line::default());
                }
                let Some(line) = lines.last_mut() else { continue };
                let x = if line.runs.is_empty() { 0.0 } else { line.w + WORD_GAP * self.em };
                let w = text_width(&words, font_size, phrase.weight, phrase.face());
                line.w = x + w;
                line.font_size = line.font_size.max(font_size);
                line.runs.push(Run { phrase, words, font_size, x, w });
            }
        }
        lines
    }

    /// The font size of a phrase, in pixels.
    fn font_size(&self, phrase: &Phrase, factor: f32) -> f32 {
        // On a phone, a note is no larger than ordinary text.
        let max_scale = if phrase.is_note && self.size == Size::Phone { 1.0 } else { f32::MAX };
        let scale = (phrase.scale * factor).min(max_scale).max(SMALL);
        (scale * self.em).max(MIN_FONT_SIZE_PX)
    }
}
