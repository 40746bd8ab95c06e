//! Draws a picture's note: the one sentence that says what happens now.
//!
//! The note is written in a band, a row that the picture keeps free for it. A horizontal rule runs
//! along the text. From there, a thin leader line goes to a dot (its tip) on the target, the place
//! where it happens. An author who embeds the picture may remove the note, or replace it by one
//! below the picture.

use crate::sizes::HAIRLINE;
use crate::{Area, Em, Path, Place, Point, Sketch, Style, Text};
use draw::scene::{Scene, Shape, Token};
use explainer::overlay::NotePlace;
use std::rc::Rc;

/// The longest slanted piece of a note's line.
const SLANT: Em = Em(2.0);
/// How much wider than half of its words a note of two lines is, so that they break evenly.
const SLACK: Em = Em(5.0);
/// The gap between a note's text and its rule.
const RULE_GAP_PX: f32 = 4.0;
const TIP_RADIUS_PX: f32 = 2.8;

/// The side of the text that has the rule. It faces the target, so that the line never crosses the
/// text.
#[derive(Clone, Copy)]
enum RuleSide {
    Above,
    Below,
}

impl Sketch {
    /// Whether the picture keeps room for its note. It does not if an author has replaced or
    /// removed the note.
    pub fn has_note_room(&self) -> bool {
        self.note_place == NotePlace::Inside
    }

    /// Writes a `Text::note` in the part of a band that is nearest to its target, and joins the two
    /// by a line. The band is usually a `note_row`. For a note without a line, use `label`.
    pub fn note(&mut self, band: Area, text: Text, target: Point) {
        if self.hides_note {
            return;
        }
        match self.note_place {
            NotePlace::Inside => self.note_in_band(band, text, target),
            NotePlace::Below(width) => self.point_from_below(width, band, target),
            NotePlace::Nowhere => {}
        }
    }

    fn note_in_band(&mut self, band: Area, text: Text, target: Point) {
        let side = if target.y < band.y { RuleSide::Above } else { RuleSide::Below };

        // Two lines of similar length are preferred to one long line.
        let full_width = self.width_of(&text);
        let room_of_width =
            |width: f32| Area::around(target, width.min(band.w), band.h).moved_into(band);
        let for_two_lines = room_of_width(full_width / 2.0 + SLACK * self.em);
        let for_one_line = room_of_width(full_width + self.em);
        let top_left_in = |room: Area| Place::aligned_in(room, 0.0, 0.0);

        let mut wording = text.clone();
        loop {
            for factor in wording.shrink_factors() {
                for room in [for_two_lines, for_one_line] {
                    let block = self.typeset(&wording, factor, room.w);
                    if let Some(spot) = top_left_in(room).spots.first()
                        && let Some(text_area) = self.area_at(spot, &block)
                    {
                        self.label(wording, top_left_in(Area { w: room.w, ..text_area }));
                        self.point_at(text_area, side, target);
                        return;
                    }
                }
            }
            if !wording.shorten() {
                self.leave_out(&text);
                return;
            }
        }
    }

    /// The line of a note that has no band, but is placed as a label.
    pub fn note_line(&mut self, from: Point, target: Point) {
        if self.hides_note || !self.has_note_room() {
            return;
        }
        self.note_lines.push([from, target]);
        self.draw_tip(target);
    }

    /// Draws the line for an author's note, which is below the picture and `width` wide. That is
    /// done only if the picture's own note would be at the bottom too. Otherwise the line would
    /// cross the picture.
    fn point_from_below(&mut self, width: f32, band: Area, target: Point) {
        let is_band_at_bottom = band.bottom() + self.em >= self.stage().bottom();
        if target.y <= band.y && is_band_at_bottom {
            let bottom_edge = self.frame().bottom_part(0.0);
            self.point_at(bottom_edge.narrowed_to(width), RuleSide::Above, target);
        }
    }

    /// Adds the rule along a text, and the line from there to the target. The line runs
    /// horizontally, then at 45°, and then vertically.
    fn point_at(&mut self, text_area: Area, side: RuleSide, target: Point) {
        let y = match side {
            RuleSide::Above => text_area.y - RULE_GAP_PX,
            RuleSide::Below => text_area.bottom() + RULE_GAP_PX,
        };
        let rule = [Point::new(text_area.x, y), Point::new(text_area.right(), y)];

        let start = Point::new(target.x.max(text_area.x).min(text_area.right()), y);
        let dx = target.x - start.x;
        let dy = target.y - start.y;
        let slant = dx.abs().min(dy.abs()).min(SLANT * self.em);
        let slant_start = Point::new(target.x - slant.copysign(dx), y);
        let slant_end = Point::new(target.x, y + slant.copysign(dy));

        self.note_lines.extend([
            rule,
            [start, slant_start],
            [slant_start, slant_end],
            [slant_end, target],
        ]);
        self.draw_tip(target);
    }

    fn draw_tip(&mut self, target: Point) {
        let centre = self.disc_inside(target, TIP_RADIUS_PX);
        self.circle(centre, TIP_RADIUS_PX, Style::filled(Token::Ink));
    }

    /// A straight line above all shapes, with a gap wherever it passes a label.
    pub fn line_behind_labels(&mut self, from: Point, to: Point, style: Style) {
        self.lines_behind_labels.push(([from, to], style));
    }

    /// Draws the lines of notes, and the others that pass behind labels.
    pub(crate) fn draw_note_lines(&mut self, labels: &[Area]) {
        for (line, style) in std::mem::take(&mut self.lines_behind_labels) {
            self.path(&self.with_gaps(&[line], labels), style);
        }
        let lines = std::mem::take(&mut self.note_lines);
        self.path(&self.with_gaps(&lines, labels), Style::line(Token::Ink, HAIRLINE));
    }

    /// The lines as one path, without the pieces that pass through labels.
    fn with_gaps(&self, lines: &[[Point; 2]], labels: &[Area]) -> Path {
        const STEP_PX: f32 = 2.0;

        let mut path = Path::default();
        for &[from, to] in lines {
            let from = self.disc_inside(from, 0.0);
            let to = self.disc_inside(to, 0.0);
            let surroundings = Area::between(from, to).grown(STEP_PX);
            let with_margins = labels.iter().map(|label| label.grown(1.0));
            let nearby: Vec<Area> =
                with_margins.filter(|label| label.overlaps(surroundings)).collect();

            // Walk along the line in small steps, and add each visible piece when it ends.
            let steps = (from.distance_to(to) / STEP_PX).ceil().max(1.0) as u32;
            let mut piece_start = None;
            for step in 0..=steps {
                let point = from.along(to, step as f32 / steps as f32);
                let is_hidden = nearby.iter().any(|label| label.contains(point));
                match piece_start {
                    Some(start) if is_hidden || step == steps => {
                        path = path.jump_to(start).line_to(point);
                        piece_start = None;
                    }
                    None if !is_hidden => piece_start = Some(point),
                    _ => {}
                }
            }
        }
        path
    }
}

/// Recognises the dot at the end of a note's line by its size and colour.
fn is_tip(shape: &Shape) -> bool {
    let Shape::Circle { r, fill, .. } = shape else { return false };
    *r == TIP_RADIUS_PX && *fill == Some(Token::Ink.into())
}

/// Takes all texts out of a finished picture, and the lines of its notes.
pub fn remove_words(scene: &mut Scene) {
    if scene.shapes().any(is_tip) {
        // The lines of all notes are one path, which is drawn last.
        scene.live.items.pop();
    }
    let is_text_or_tip = |shape: &Shape| matches!(shape, Shape::Text { .. }) || is_tip(shape);
    for layer in [Rc::make_mut(&mut scene.base), &mut scene.live] {
        layer.items.retain(|item| !is_text_or_tip(&item.shape));
    }
}
