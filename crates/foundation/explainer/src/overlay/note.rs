//! A picture's *note* is the sentence in it that says what is happening. The author of a figure can
//! hide the topic's note, or replace it.
//!
//! An author's note is drawn in a band of its own below the picture. It cannot take the place of
//! the topic's notes, because these appear, disappear and move, and have only as much room as their
//! own text needs.

use crate::View;
use draw::note::NoteMark;
use draw::pen::{is_wide, measure_text, wrap};
use draw::scene::{Anchor, Face, Item, Scene, Shape, Token};

/// The limit for `note_length`: about four lines on a phone.
pub const MOST_NOTE_LETTERS: usize = 160;
pub const MOST_NOTE_LINES: usize = 3;

// These four are multiples of the text's size.
/// A picture at least this wide has a larger note.
const WIDE_PICTURE: f32 = 38.0;
const LARGE_NOTE: f32 = 1.15;
const LINE_HEIGHT: f32 = 1.3;
const MARGIN: f32 = 0.5;

// Font weights.
const REGULAR: u16 = 400;
const BOLD: u16 = 650;

/// Which note the author has chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum NoteChoice {
    /// The topic's own notes.
    #[default]
    Ours,
    /// The author's text. If it has several lines, the first is a bold heading.
    Own(String),
    Hidden,
}

/// What a picture needs to know of the author's choice.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum NotePlace {
    /// The picture draws its own note.
    Inside,
    /// The author's note is centred below the picture, and this many pixels wide.
    Below(f32),
    Nowhere,
}

/// The number of characters, where a wide one, as in Chinese, counts twice.
pub fn note_length(text: &str) -> usize {
    text.chars().map(|letter| if is_wide(letter) { 2 } else { 1 }).sum()
}

/// Extracts the note of a finished picture with its headings, as plain text. In a scene, each piece
/// of the note comes directly after an invisible [`NoteMark`].
pub fn note_of(scene: &Scene) -> Option<String> {
    let mut note = String::new();
    let mut previous_visible = None;
    let mut is_marked = false;
    for Item { shape, .. } in scene.base.items.iter().chain(&scene.live.items) {
        // Marks of all kinds are stored as texts of size 0.
        if matches!(shape, Shape::Text { size: 0.0, .. }) {
            is_marked = NoteMark::is(shape);
            continue;
        }

        if is_marked && let Shape::Text { text, x, .. } = shape {
            if let Some(number) =
                previous_visible.and_then(|above| number_continued_by(above, text, *x))
            {
                note += number;
            }
            // Chinese and Japanese have no spaces between words.
            let joins_wide_letters = note.ends_with(is_wide) && text.starts_with(is_wide);
            if !note.is_empty() && !joins_wide_letters {
                note.push(' ');
            }
            note += text;
        }
        is_marked = false;
        previous_visible = Some(shape);
    }
    if note.is_empty() { None } else { Some(note) }
}

/// A note may continue a bold number that is centred above it: “253”, and then “of 1,000 keys
/// moved”. Returns that number, if `shape` is one for the note's `text` at `text_x`.
fn number_continued_by<'a>(shape: &'a Shape, text: &str, text_x: f32) -> Option<&'a str> {
    let Shape::Text { face: Face::Sans, weight: BOLD, x, text: number, .. } = shape else {
        return None;
    };
    let is_aligned = (x - text_x).abs() < 0.5;
    let is_number = number.starts_with(|first: char| first.is_ascii_digit());
    let begins_sentence = text.starts_with(|first: char| first.is_ascii_uppercase());
    if is_aligned && is_number && !begins_sentence { Some(number) } else { None }
}

impl NoteChoice {
    /// Reads the note that an author has typed. An empty one hides the note.
    pub(super) fn read(typed: &str) -> Result<NoteChoice, String> {
        let printable = typed.replace(|letter: char| letter.is_control() && letter != '\n', " ");
        let lines: Vec<_> =
            printable.split('\n').map(str::trim).filter(|line| !line.is_empty()).collect();
        let text = lines.join("\n");

        let length = note_length(&text);
        if length == 0 {
            return Ok(NoteChoice::Hidden);
        }
        if length > MOST_NOTE_LETTERS {
            let wide = if text.contains(is_wide) { " (wide ones count twice)" } else { "" };
            return Err(format!(
                "this note has {length} characters{wide}: shorten it to {MOST_NOTE_LETTERS}"
            ));
        }
        if lines.len() > MOST_NOTE_LINES {
            return Err(format!("a note has at most {MOST_NOTE_LINES} lines"));
        }
        Ok(NoteChoice::Own(text))
    }

    /// The view that is left for the picture above the author's note, which is at least half of the
    /// height.
    pub(crate) fn view_above(&self, view: &View) -> View {
        let NoteChoice::Own(text) = self else { return self.view_without_band(view) };
        let band = Band::new(text, view);
        let height = (view.height - band.height()).max(view.height / 2.0);
        View { height, note: NotePlace::Below(band.width()), ..view.clone() }
    }

    /// The view for a picture that has no band below it, such as a second picture. It draws the
    /// topic's note only if the author has neither replaced nor hidden that.
    pub(crate) fn view_without_band(&self, view: &View) -> View {
        let note = if *self == NoteChoice::Ours { view.note } else { NotePlace::Nowhere };
        View { note, ..view.clone() }
    }

    /// Adds the author's note to a picture that was drawn for `view_above(view)`.
    pub(crate) fn add_to(&self, mut scene: Scene, view: &View) -> Scene {
        let NoteChoice::Own(text) = self else { return scene };
        let band = Band::new(text, view);
        let size = band.size;
        let x = view.width / 2.0;
        let mut y = scene.height + size;
        scene.height += band.height();

        for (text, weight) in band.lines {
            let fill = Token::Ink.into();
            scene.live.add(NoteMark { at: (x, y) }.shape());
            scene.live.add(Shape::Text {
                x,
                y,
                size,
                weight,
                face: Face::Serif,
                anchor: Anchor::Middle,
                fill,
                text,
            });
            y += LINE_HEIGHT * size;
        }
        scene
    }
}

/// The layout of an author's note, wrapped to the picture's width.
struct Band {
    /// The font size in pixels.
    size: f32,
    /// Each line with its font weight.
    lines: Vec<(String, u16)>,
}

impl Band {
    fn new(text: &str, view: &View) -> Band {
        let size =
            if view.width < WIDE_PICTURE * view.text { view.text } else { LARGE_NOTE * view.text };
        let width = view.width - 2.0 * MARGIN * size;
        let has_heading = text.contains('\n');

        let mut lines = Vec::new();
        for (index, paragraph) in text.split('\n').enumerate() {
            let weight = if has_heading && index == 0 { BOLD } else { REGULAR };
            for line in wrap(paragraph, width, size, weight) {
                lines.push((line, weight));
            }
        }
        Band { size, lines }
    }

    fn height(&self) -> f32 {
        ((LINE_HEIGHT * self.lines.len() as f32 + MARGIN) * self.size).ceil()
    }

    /// The width of the longest line.
    fn width(&self) -> f32 {
        self.lines
            .iter()
            .fold(0.0, |widest, (line, weight)| measure_text(line, self.size, *weight).max(widest))
    }
}
