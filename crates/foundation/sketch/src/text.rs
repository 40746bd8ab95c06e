//! What a label says, how it looks, and how it gives way where room is short.

use crate::sizes::{LINE_HEIGHT, PILL_HEIGHT};
use crate::{Area, Em, Look, Size, Sketch, Style, Track};
use draw::note::NoteMark;
use draw::pen::wrap;
use draw::scene::{Anchor, Face, Ink, Shape, Token, text_width};
use explainer::ShortNames;
use explainer::words::shortened;

const SMALLEST_PX: f32 = 13.0;
/// The size of small text, as a share of ordinary text: 13 px beside 14.
const SMALL: f32 = SMALLEST_PX / 14.0;
const NOTE: f32 = 1.15;
const REGULAR: u16 = 400;
const BOLD: u16 = 650;
/// The gap between two phrases of one line.
const WORD_GAP: Em = Em(0.35);
const PILL_PADDING: Em = Em(0.45);
const BOX_PADDING: Em = Em(0.25);
/// The share of a line's height that is above its baseline.
const ASCENT: f32 = 0.85;

#[derive(Clone, Debug)]
pub struct Text {
    phrases: Vec<Phrase>,
    pub(crate) importance: Importance,
    pub(crate) ground: Ground,
    pub(crate) is_heading: bool,
    wraps: bool,
    shrinks: bool,
}

/// A part of a text with one look.
#[derive(Clone, Debug)]
struct Phrase {
    /// From the longest to the shortest. There is at least one.
    wordings: Vec<String>,
    scale: f32,
    weight: u16,
    is_note: bool,
    ink: Ink,
    begins_line: bool,
    is_optional: bool,
}

impl Phrase {
    fn face(&self) -> Face {
        if self.is_note { Face::Serif } else { Face::Sans }
    }
}

/// Labels get their room in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Importance {
    Important,
    Normal,
    Optional,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Ground {
    None,
    /// A patch of the picture's background, which hides what passes behind the text.
    Patch,
    Pill(Look),
    Box(Style),
}

impl Text {
    /// Ordinary text. If it is empty, nothing is drawn and nothing is missed.
    pub fn new(words: &str) -> Text {
        let phrase = Phrase {
            wordings: vec![words.into()],
            scale: 1.0,
            weight: REGULAR,
            is_note: false,
            ink: Token::Ink.into(),
            begins_line: false,
            is_optional: false,
        };
        let phrases = if words.is_empty() { Vec::new() } else { vec![phrase] };
        let importance = Importance::Normal;
        Text {
            phrases,
            importance,
            ground: Ground::None,
            is_heading: false,
            wraps: false,
            shrinks: false,
        }
    }

    /// The name of a thing.
    pub fn name(words: &str) -> Text {
        Text::new(words).bold()
    }

    /// The name of a group's member, with its short forms as further wordings.
    fn name_from_level(names: &ShortNames, index: usize, level: usize) -> Text {
        let mut forms = names.forms(index).skip(level);
        let longest = Text::name(forms.next().unwrap_or_default());
        forms.fold(longest, Text::or)
    }

    /// Small and grey: a remark, a unit, an axis.
    pub fn soft(words: &str) -> Text {
        Text::new(words).small().ink(Token::Soft)
    }

    /// A few words in a pill, which hides the lines behind it.
    pub fn tag(words: &str, look: Look) -> Text {
        Text { ground: Ground::Pill(look), ..Text::name(words).small().ink(look.text()) }
    }

    /// The sentence that says what happens now.
    pub fn note(words: &str) -> Text {
        let mut text = Text::new(words).scaled(NOTE).wrapping().shrinking().important();
        text.phrases.iter_mut().for_each(|phrase| phrase.is_note = true);
        text
    }

    /// A title or a warning. It looks like a note, but stays when an author replaces or removes the
    /// note.
    pub fn heading(words: &str) -> Text {
        Text { is_heading: true, ..Text::note(words) }
    }

    /// A shorter wording to try. It must mean the same: “3 reads” may become “3”, but not “reads
    /// 3”.
    pub fn or(mut self, shorter: &str) -> Text {
        if let Some(phrase) = self.phrases.last_mut().filter(|_| !shorter.is_empty()) {
            phrase.wordings.push(shorter.into());
        }
        self
    }

    /// Adds words with a look of their own to the line. They are shortened first, and go first if
    /// they are optional.
    pub fn then(mut self, more: Text) -> Text {
        let is_optional = more.importance == Importance::Optional;
        self.phrases.extend(
            more.phrases
                .into_iter()
                .map(|it| Phrase { is_optional: is_optional || it.is_optional, ..it }),
        );
        self
    }

    /// Like `then`, on a line below.
    pub fn over(self, mut below: Text) -> Text {
        below.phrases.iter_mut().take(1).for_each(|phrase| phrase.begins_line = true);
        self.then(below)
    }

    pub fn bold(mut self) -> Text {
        self.phrases.iter_mut().for_each(|phrase| phrase.weight = BOLD);
        self
    }

    pub fn small(self) -> Text {
        self.scaled(SMALL)
    }

    /// A multiple of the ordinary size. It is never smaller than `small`.
    pub fn scaled(mut self, scale: f32) -> Text {
        self.phrases.iter_mut().for_each(|phrase| phrase.scale = scale.max(SMALL));
        self
    }

    pub fn ink(self, ink: impl Into<Ink>) -> Text {
        self.with_ink(ink.into())
    }

    fn with_ink(mut self, ink: Ink) -> Text {
        self.phrases.iter_mut().for_each(|phrase| phrase.ink = ink);
        self
    }

    /// It gets its room before other labels.
    pub fn important(self) -> Text {
        Text { importance: Importance::Important, ..self }
    }

    /// The picture can be understood without it. It gets its room last, and no law fails if there
    /// is none.
    pub fn optional(self) -> Text {
        Text { importance: Importance::Optional, ..self }
    }

    pub fn optional_if(self, is_optional: bool) -> Text {
        if is_optional { self.optional() } else { self }
    }

    /// It breaks into lines as wide as its place.
    pub fn wrapping(self) -> Text {
        Text { wraps: true, ..self }
    }

    /// It gets smaller, down to `small`, before a shorter wording is tried.
    pub fn shrinking(self) -> Text {
        Text { shrinks: true, ..self }
    }

    /// It stands on a patch of the picture's background, which hides the lines behind it.
    pub fn on_patch(self) -> Text {
        Text { ground: Ground::Patch, ..self }
    }

    /// It stands in a small box, like a value beside its thing. Unlike a tag, it avoids lines if it
    /// has several places.
    pub fn boxed(self, style: Style) -> Text {
        Text { ground: Ground::Box(style), ..self }
    }

    pub(crate) fn is_note(&self) -> bool {
        self.phrases.iter().any(|phrase| phrase.is_note)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.phrases.is_empty()
    }

    /// The longest wording.
    pub(crate) fn words(&self) -> String {
        self.phrases
            .iter()
            .filter_map(|it| it.wordings.first().map(String::as_str))
            .collect::<Vec<_>>()
            .join(" ")
    }

    /// The phrases that the text has lost, if only so many are left.
    pub(crate) fn words_after(&self, phrases: usize) -> impl Iterator<Item = &String> {
        self.phrases.iter().skip(phrases).filter_map(|phrase| phrase.wordings.first())
    }

    /// The next shorter form of the text: the last phrase that can give way does so. `false` if
    /// there is none.
    pub(crate) fn shorten(&mut self) -> bool {
        for index in (0..self.phrases.len()).rev() {
            let is_last = index + 1 == self.phrases.len();
            let phrase = &mut self.phrases[index];
            if phrase.wordings.len() > 1 {
                phrase.wordings.remove(0);
                return true;
            }
            if phrase.is_optional && is_last && index > 0 {
                self.phrases.pop();
                return true;
            }
        }
        false
    }

    pub(crate) fn phrase_count(&self) -> usize {
        self.phrases.len()
    }

    /// The factors by which the text may be made smaller, from 1 down.
    pub(crate) fn shrink_factors(&self) -> impl Iterator<Item = f32> + use<> {
        const STEP: f32 = 0.92;
        let largest = if self.shrinks {
            self.phrases.iter().fold(0.0, |most, it| it.scale.max(most))
        } else {
            0.0
        };
        std::iter::successors(Some(1.0), move |factor| {
            (largest * factor > SMALL).then_some(factor * STEP)
        })
    }
}

/// A text that is set in lines.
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
    h: f32,
}

struct Run<'a> {
    phrase: &'a Phrase,
    words: String,
    size: f32,
    /// From the start of the line.
    x: f32,
    w: f32,
}

/// The height of lines, without room above the first and below the last.
fn height_of(lines: &[Line]) -> f32 {
    let leading = lines.last().map_or(0.0, |last| LINE_HEIGHT * last.h - last.h);
    lines.iter().map(|line| LINE_HEIGHT * line.h).sum::<f32>() - leading
}

impl Block<'_> {
    /// The shapes of the text in an area of the block's size. Short lines stand left at
    /// `share_left` 0, and right at 1.
    pub(crate) fn shapes(&self, area: Area, share_left: f32) -> Vec<Shape> {
        let room = area.padded(self.padding, 0.0);
        let share_left = if self.padding > 0.0 { 0.5 } else { share_left };
        let mut top = area.middle().y - height_of(&self.lines) / 2.0;
        let mut shapes = Vec::new();
        for line in &self.lines {
            let left = room.x + (room.w - line.w) * share_left;
            for (index, run) in line.runs.iter().enumerate() {
                // Widths are estimates, so each run is anchored where an error shows least.
                let (anchor, share) = match line.runs.len() {
                    1 if share_left == 0.5 => (Anchor::Middle, 0.5),
                    _ if index == 0 && share_left >= 0.5 => (Anchor::End, 1.0),
                    _ => (Anchor::Start, 0.0),
                };
                let Phrase { weight, is_note, ink: fill, .. } = *run.phrase;
                let face = run.phrase.face();
                let x = left + run.x + run.w * share;
                let y = top + ASCENT * line.h;
                if is_note {
                    shapes.push(NoteMark { at: (x, y) }.shape());
                }
                shapes.push(Shape::Text {
                    x,
                    y,
                    size: run.size,
                    weight,
                    face,
                    anchor,
                    fill,
                    text: run.words.clone(),
                });
            }
            top += LINE_HEIGHT * line.h;
        }
        shapes
    }
}

impl Sketch {
    /// Sets the first wording of a text, smaller by a factor. A wrapping text breaks at
    /// `most_width`.
    pub(crate) fn set<'a>(&self, text: &'a Text, factor: f32, most_width: f32) -> Block<'a> {
        let mut lines: Vec<Line> = Vec::new();
        for phrase in &text.phrases {
            let Some(words) = phrase.wordings.first() else { continue };
            let largest = if phrase.is_note && self.size == Size::Phone { 1.0 } else { f32::MAX };
            let size = ((phrase.scale * factor).min(largest).max(SMALL) * self.em).max(SMALLEST_PX);
            let pieces = if text.wraps {
                wrap(words, most_width, size, phrase.weight)
            } else {
                vec![words.clone()]
            };
            for words in pieces {
                if lines.is_empty() || phrase.begins_line || text.wraps {
                    lines.push(Line::default());
                }
                let Some(line) = lines.last_mut() else { continue };
                let x = if line.runs.is_empty() { 0.0 } else { line.w + WORD_GAP * self.em };
                let w = text_width(&words, size, phrase.weight, phrase.face());
                line.w = x + w;
                line.h = line.h.max(size);
                line.runs.push(Run { phrase, words, size, x, w });
            }
        }
        let w = lines.iter().fold(0.0, |widest, line| line.w.max(widest));
        let h = height_of(&lines);
        match text.ground {
            Ground::Pill(_) => {
                let padding = PILL_PADDING * self.em;
                Block {
                    lines,
                    w: w + 2.0 * padding,
                    h: h + (PILL_HEIGHT.0 - SMALL) * self.em,
                    padding,
                }
            }
            Ground::Box(_) => {
                let padding = BOX_PADDING * self.em;
                Block { lines, w: w.max(h) + 2.0 * padding, h: h + 2.0 * padding, padding }
            }
            Ground::None | Ground::Patch => Block { lines, w, h, padding: 0.0 },
        }
    }

    /// The width of a text's longest wording.
    pub fn width_of(&self, text: &Text) -> f32 {
        self.set(text, 1.0, f32::MAX).w
    }

    /// The height of a text's longest wording, if it may be this wide.
    pub fn height_of(&self, text: &Text, most_width: f32) -> f32 {
        self.set(text, 1.0, most_width).h
    }

    /// The text, with its end replaced by “…” as far as it is too wide. For words of any length,
    /// such as the reader's.
    pub fn clipped(&self, mut text: Text, width: f32) -> Text {
        loop {
            let needed = self.width_of(&text);
            let Some(words) =
                text.phrases.last_mut().and_then(|phrase| phrase.wordings.first_mut())
            else {
                break;
            };
            let letters = words.chars().count();
            if needed <= width || letters <= 1 {
                break;
            }
            *words = shortened(
                words,
                ((letters as f32 * width / needed).ceil() as usize).min(letters - 1),
            );
        }
        text
    }

    /// The name of a group's member. All of the group are shortened alike, until the longest fits
    /// the width.
    pub fn name_within(&self, names: &ShortNames, index: usize, width: f32) -> Text {
        let fits = |form: &String| text_width(form, self.em, BOLD, Face::Sans) <= width;
        let level = names.levels().iter().position(|level| level.iter().all(fits));
        Text::name_from_level(names, index, level.unwrap_or(names.levels().len().saturating_sub(1)))
    }

    /// Like `clipped`, but a name that begins like others of `all` keeps what tells it from them.
    pub fn clipped_among(
        &self,
        name: &str,
        all: &[String],
        width: f32,
        text_of: &dyn Fn(&str) -> Text,
    ) -> Text {
        let form =
            ShortNames::among_alike(name, all, &|form| self.width_of(&text_of(form)) <= width);
        self.clipped(text_of(&form), width)
    }

    /// A column for these texts: as wide as their longest wordings if there is room, and at least
    /// as their shortest.
    pub fn column_for(&self, texts: &[Text]) -> Track {
        let mut least = 0.0;
        let mut most = 0.0;
        for mut text in texts.iter().cloned() {
            most = self.width_of(&text).max(most);
            while text.shorten() {}
            least = self.width_of(&text).max(least);
        }
        Track::content(least, most)
    }

    /// A row for so many lines of ordinary text.
    pub fn lines(&self, count: usize) -> Track {
        Track::fixed(LINE_HEIGHT * self.em * count as f32)
    }

    /// A row for a note of so many lines. It is left out if an author has replaced or removed the
    /// note.
    pub fn note_row(&self, lines: usize) -> Track {
        let scale = if self.size == Size::Phone { 1.0 } else { NOTE };
        Track::fixed(LINE_HEIGHT * (scale * self.em) * lines as f32).only_if(self.has_note_room())
    }
}
