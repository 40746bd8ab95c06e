//! The one sentence that says what happens now, with a thin line to where it happens.

use crate::sizes::HAIRLINE;
use crate::{Area, Em, Path, Place, Point, Sketch, Style, Text};
use draw::scene::{Scene, Shape, Token};
use explainer::overlay::NotePlace;
use std::rc::Rc;

/// The longest slanted piece of a note's line.
const SLANT: Em = Em(2.0);
/// How much wider than half of its words a note of two lines is, so that they break evenly.
const SLACK: Em = Em(5.0);
const RULE_GAP_PX: f32 = 4.0;
const TIP_RADIUS_PX: f32 = 2.8;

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
            NotePlace::Inside => {}
            NotePlace::Below(width) => return self.point_from_below(width, band, target),
            NotePlace::Nowhere => return,
        }
        let whole = self.width_of(&text);
        let two_lines = (whole / 2.0 + SLACK * self.em).min(band.w);
        let near = |width: f32| Area::around(target, width, band.h).moved_into(band);
        // The rule is on the side of the text that faces the target, so that the line never crosses
        // the text.
        let is_above = target.y < band.y;
        let place = |room: Area| Place::aligned_in(room, 0.0, 0.0);
        let rooms = [near(two_lines), near((whole + self.em).min(band.w))];
        let mut wording = text.clone();
        loop {
            for factor in wording.shrink_factors() {
                for room in rooms {
                    let block = self.set(&wording, factor, room.w);
                    if let Some(used) =
                        place(room).spots.first().and_then(|spot| self.area_at(spot, &block))
                    {
                        self.label(wording, place(Area { w: room.w, ..used }));
                        return self.point_at(used, is_above, target);
                    }
                }
            }
            if !wording.shorten() {
                return self.leave_out(&text);
            }
        }
    }

    /// The line of a note that has no band, but is placed as a label.
    pub fn note_line(&mut self, from: Point, target: Point) {
        if self.hides_note || !self.has_note_room() {
            return;
        }
        self.note_lines.push([from, target]);
        self.circle(
            self.disc_inside(target, TIP_RADIUS_PX),
            TIP_RADIUS_PX,
            Style::filled(Token::Ink),
        );
    }

    /// An author's note takes over our note's line if that also came from the foot. From elsewhere
    /// it would cross things.
    fn point_from_below(&mut self, width: f32, band: Area, target: Point) {
        let foot = self.frame().bottom_part(0.0);
        if target.y <= band.y && band.bottom() + self.em >= self.stage().bottom() {
            self.point_at(foot.narrowed_to(width), true, target);
        }
    }

    fn point_at(&mut self, words: Area, is_above: bool, target: Point) {
        let y = if is_above { words.y - RULE_GAP_PX } else { words.bottom() + RULE_GAP_PX };
        let start = Point::new(target.x.max(words.x).min(words.right()), y);
        let across = target.x - start.x;
        let down = target.y - start.y;
        let slant = across.abs().min(down.abs()).min(SLANT * self.em);
        let bend = Point::new(target.x - slant.copysign(across), y);
        let upright = Point::new(target.x, y + slant.copysign(down));
        let rule = [Point::new(words.x, y), Point::new(words.right(), y)];
        self.note_lines.extend([rule, [start, bend], [bend, upright], [upright, target]]);
        self.circle(
            self.disc_inside(target, TIP_RADIUS_PX),
            TIP_RADIUS_PX,
            Style::filled(Token::Ink),
        );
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

    fn with_gaps(&self, lines: &[[Point; 2]], labels: &[Area]) -> Path {
        const STEP_PX: f32 = 2.0;
        let mut path = Path::default();
        for [from, to] in lines.iter().copied() {
            let [from, to] = [from, to].map(|end| self.disc_inside(end, 0.0));
            let near = Area::between(from, to).grown(STEP_PX);
            let passed: Vec<_> = labels
                .iter()
                .map(|area| area.grown(1.0))
                .filter(|area| area.overlaps(near))
                .collect();
            let steps = (from.distance_to(to) / STEP_PX).ceil().max(1.0) as u32;
            let mut start = None;
            for step in 0..=steps {
                let point = from.along(to, step as f32 / steps as f32);
                let is_hidden = passed.iter().any(|area| area.contains(point));
                if let Some(start) = start.take_if(|_| is_hidden || step == steps) {
                    path = path.jump_to(start).line_to(point);
                } else if !is_hidden {
                    start.get_or_insert(point);
                }
            }
        }
        path
    }
}

/// Takes all texts out of a finished picture, and the lines of its notes.
pub fn remove_words(scene: &mut Scene) {
    let is_tip = |shape: &Shape| matches!(shape, Shape::Circle { r, fill, .. } if *r == TIP_RADIUS_PX && *fill == Some(Token::Ink.into()));
    if scene.shapes().any(is_tip) {
        // The lines of all notes are one path, which is drawn last.
        scene.live.items.pop();
    }
    for layer in [Rc::make_mut(&mut scene.base), &mut scene.live] {
        layer
            .items
            .retain(|item| !matches!(item.shape, Shape::Text { .. }) && !is_tip(&item.shape));
    }
}
