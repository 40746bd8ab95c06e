//! An author's note. It has a band of its own at the foot of the picture, because our notes come,
//! go and move, and their room is made for their own length.

use crate::View;
use draw::note::NoteMark;
use draw::pen::{is_wide, measure_text, wrap};
use draw::scene::{Anchor, Face, Item, Scene, Shape, Token};

/// The limit for `note_length`: about four lines on a phone.
pub const MOST_NOTE_LETTERS: usize = 160;
pub const MOST_NOTE_LINES: usize = 3;

/// A picture at least this wide has a larger note. Like the next three, it is a multiple of the
/// text's size.
const WIDE_PICTURE: f32 = 38.0;
const LARGE_NOTE: f32 = 1.15;
const LINE_HEIGHT: f32 = 1.3;
const MARGIN: f32 = 0.5;
const REGULAR: u16 = 400;
const BOLD: u16 = 650;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum NoteChoice {
    #[default]
    Ours,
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
    text.chars().map(|letter| 1 + usize::from(is_wide(letter))).sum()
}

/// The note of a finished picture with its headings, as plain text.
pub fn note_of(scene: &Scene) -> Option<String> {
    let mut note = String::new();
    let mut previous = None;
    let mut is_marked = false;
    for Item { shape, .. } in scene.base.items.iter().chain(&scene.live.items) {
        if matches!(shape, Shape::Text { size: 0.0, .. }) {
            is_marked = NoteMark::is(shape);
            continue;
        }
        if std::mem::take(&mut is_marked)
            && let Shape::Text { text, x, .. } = shape
        {
            // A note may go on from a large number that is centred above it: “253”, “of 1,000 keys
            // moved”.
            if let Some(&Shape::Text {
                face: Face::Sans,
                weight: BOLD,
                x: middle,
                text: ref number,
                ..
            }) = previous
                && (middle - x).abs() < 0.5
                && number.starts_with(|it: char| it.is_ascii_digit())
                && !text.starts_with(|it: char| it.is_ascii_uppercase())
            {
                note += number;
            }
            let needs_no_space =
                note.is_empty() || (note.ends_with(is_wide) && text.starts_with(is_wide));
            note += if needs_no_space { "" } else { " " };
            note += text;
        }
        previous = Some(shape);
    }
    Some(note).filter(|note| !note.is_empty())
}

impl NoteChoice {
    pub(super) fn read(typed: &str) -> Result<NoteChoice, String> {
        let printable: String =
            typed.chars().map(|it| if it.is_control() && it != '\n' { ' ' } else { it }).collect();
        let lines: Vec<_> =
            printable.split('\n').map(str::trim).filter(|line| !line.is_empty()).collect();
        let text = lines.join("\n");
        match note_length(&text) {
            0 => Ok(NoteChoice::Hidden),
            length if length > MOST_NOTE_LETTERS => {
                let wide = if text.contains(is_wide) { " (wide ones count twice)" } else { "" };
                Err(format!(
                    "this note has {length} characters{wide}: shorten it to {MOST_NOTE_LETTERS}"
                ))
            }
            _ if lines.len() > MOST_NOTE_LINES => {
                Err(format!("a note has at most {MOST_NOTE_LINES} lines"))
            }
            _ => Ok(NoteChoice::Own(text)),
        }
    }

    /// The view that is left for the picture.
    pub(crate) fn view_above(&self, view: &View) -> View {
        let NoteChoice::Own(text) = self else { return self.second_view(view) };
        let band = Band::new(text, view);
        let height = (view.height - band.height()).max(view.height / 2.0);
        View { height, note: NotePlace::Below(band.width()), ..view.clone() }
    }

    /// The view for a second picture, which does not repeat the author's note.
    pub(crate) fn second_view(&self, view: &View) -> View {
        View {
            note: if *self == NoteChoice::Ours { view.note } else { NotePlace::Nowhere },
            ..view.clone()
        }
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

struct Band {
    size: f32,
    /// Each line with its weight.
    lines: Vec<(String, u16)>,
}

impl Band {
    fn new(text: &str, view: &View) -> Band {
        let size =
            if view.width < WIDE_PICTURE * view.text { view.text } else { LARGE_NOTE * view.text };
        let mut weight = if text.contains('\n') { BOLD } else { REGULAR };
        let mut lines = Vec::new();
        for paragraph in text.split('\n') {
            for line in wrap(paragraph, view.width - 2.0 * MARGIN * size, size, weight) {
                lines.push((line, weight));
            }
            weight = REGULAR;
        }
        Band { size, lines }
    }

    fn height(&self) -> f32 {
        ((LINE_HEIGHT * self.lines.len() as f32 + MARGIN) * self.size).ceil()
    }

    fn width(&self) -> f32 {
        self.lines
            .iter()
            .fold(0.0, |widest, (line, weight)| measure_text(line, self.size, *weight).max(widest))
    }
}
