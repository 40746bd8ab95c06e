//! The text of a label: what it says, how it looks, and how it is shortened if room is short.
//!
//! A [`Text`] is a sequence of *phrases*, each with its own size, weight and colour. Each phrase
//! has one or more *wordings*, from the longest to the shortest. This text has two phrases with two
//! wordings each: `Text::name("Server 1").or("1").then(Text::soft("is down").or("down"))`.

mod block;

pub(crate) use block::Block;

use crate::sizes::LINE_HEIGHT;
use crate::{Look, Size, Sketch, Style, Track};
use draw::scene::{Face, Ink, Token, text_width};
use explainer::ShortNames;
use explainer::words::shortened;

/// No text has a smaller font size.
const MIN_FONT_SIZE_PX: f32 = 13.0;
/// The size of small text, as a share of ordinary text: 13 px beside 14.
const SMALL: f32 = MIN_FONT_SIZE_PX / 14.0;
/// The size of a note, as a multiple of ordinary text.
const NOTE: f32 = 1.15;

// Font weights, as in CSS.
const REGULAR: u16 = 400;
const BOLD: u16 = 650;

#[derive(Clone, Debug)]
pub struct Text {
    phrases: Vec<Phrase>,
    pub(crate) importance: Importance,
    pub(crate) background: Background,
    pub(crate) is_heading: bool,
    wraps: bool,
    shrinks: bool,
}

/// A part of a text in one style.
#[derive(Clone, Debug)]
struct Phrase {
    /// From the longest to the shortest. There is at least one.
    wordings: Vec<String>,
    /// The font size, as a multiple of the ordinary size.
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

/// What is drawn behind a text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Background {
    None,
    /// A patch of the picture's background, which hides what passes behind the text.
    Patch,
    Pill(Look),
    Box(Style),
}

impl Text {
    /// Ordinary text. If it is empty, nothing is drawn or recorded as left out.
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
        Text {
            phrases: if words.is_empty() { Vec::new() } else { vec![phrase] },
            importance: Importance::Normal,
            background: Background::None,
            is_heading: false,
            wraps: false,
            shrinks: false,
        }
    }

    /// Bold text, for the name of an object.
    pub fn name(words: &str) -> Text {
        Text::new(words).bold()
    }

    /// The name of a group's member, already shortened `level` times, with its still shorter forms
    /// as further wordings.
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
        Text { background: Background::Pill(look), ..Text::name(words).small().ink(look.text()) }
    }

    /// The sentence that says what happens now.
    pub fn note(words: &str) -> Text {
        let text = Text::new(words).scaled(NOTE).wrapping().shrinking().important();
        text.with_each_phrase(|phrase| phrase.is_note = true)
    }

    /// A title or a warning. It looks like a note, but stays when an author replaces or removes the
    /// note.
    pub fn heading(words: &str) -> Text {
        Text { is_heading: true, ..Text::note(words) }
    }

    /// A shorter wording to try. It must mean the same: “3 reads” may become “3”, but not “reads
    /// 3”.
    pub fn or(mut self, shorter: &str) -> Text {
        if !shorter.is_empty()
            && let Some(phrase) = self.phrases.last_mut()
        {
            phrase.wordings.push(shorter.into());
        }
        self
    }

    /// Appends text in a style of its own to the line. It is shortened first, and is dropped first
    /// if it is optional.
    pub fn then(mut self, more: Text) -> Text {
        for mut phrase in more.phrases {
            if more.importance == Importance::Optional {
                phrase.is_optional = true;
            }
            self.phrases.push(phrase);
        }
        self
    }

    /// Like `then`, on a line below.
    pub fn over(self, mut below: Text) -> Text {
        if let Some(first) = below.phrases.first_mut() {
            first.begins_line = true;
        }
        self.then(below)
    }

    pub fn bold(self) -> Text {
        self.with_each_phrase(|phrase| phrase.weight = BOLD)
    }

    pub fn small(self) -> Text {
        self.scaled(SMALL)
    }

    /// A multiple of the ordinary size. It is never smaller than `small`.
    pub fn scaled(self, scale: f32) -> Text {
        self.with_each_phrase(|phrase| phrase.scale = scale.max(SMALL))
    }

    /// Sets the colour.
    pub fn ink(self, ink: impl Into<Ink>) -> Text {
        self.with_ink(ink.into())
    }

    /// This part of `ink` is not generic, so that it is compiled only once.
    fn with_ink(self, ink: Ink) -> Text {
        self.with_each_phrase(|phrase| phrase.ink = ink)
    }

    fn with_each_phrase(mut self, change: impl FnMut(&mut Phrase)) -> Text {
        self.phrases.iter_mut().for_each(change);
        self
    }

    /// The label is placed before other labels.
    pub fn important(self) -> Text {
        Text { importance: Importance::Important, ..self }
    }

    /// The picture can be understood without the label. It is placed last, and no test fails if it
    /// finds no room.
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

    /// It is drawn on a patch of the picture's background, which hides the lines behind it.
    pub fn on_patch(self) -> Text {
        Text { background: Background::Patch, ..self }
    }

    /// It is drawn in a small box, like a value beside its key. Unlike a tag, it avoids lines if it
    /// has several places.
    pub fn boxed(self, style: Style) -> Text {
        Text { background: Background::Box(style), ..self }
    }

    pub(crate) fn is_note(&self) -> bool {
        self.phrases.iter().any(|phrase| phrase.is_note)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.phrases.is_empty()
    }

    /// The longest wording.
    pub(crate) fn words(&self) -> String {
        let longest = self.phrases.iter().filter_map(|phrase| phrase.wordings.first());
        let longest: Vec<&str> = longest.map(String::as_str).collect();
        longest.join(" ")
    }

    /// The longest wordings of the phrases that are dropped if only the first `kept` are shown.
    pub(crate) fn dropped_phrases(&self, kept: usize) -> impl Iterator<Item = &String> {
        self.phrases.iter().skip(kept).filter_map(|phrase| phrase.wordings.first())
    }

    /// Makes the text one step shorter, starting from its end: a phrase takes its next wording, or
    /// an optional phrase at the end is dropped. Returns `false` if neither is possible.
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
        let largest_scale = self.phrases.iter().map(|phrase| phrase.scale).fold(0.0, f32::max);
        let shrinks = self.shrinks;
        std::iter::successors(Some(1.0), move |factor| {
            let can_shrink = shrinks && largest_scale * factor > SMALL;
            can_shrink.then_some(factor * STEP)
        })
    }
}

impl Sketch {
    /// The width of a text's longest wording.
    pub fn width_of(&self, text: &Text) -> f32 {
        self.typeset(text, 1.0, f32::MAX).w
    }

    /// The height of a text's longest wording, if it may be this wide.
    pub fn height_of(&self, text: &Text, max_width: f32) -> f32 {
        self.typeset(text, 1.0, max_width).h
    }

    /// The text, with its end replaced by “…” as far as it is too wide. For text of any length,
    /// such as what the reader has typed.
    pub fn clipped(&self, mut text: Text, width: f32) -> Text {
        loop {
            let needed = self.width_of(&text);
            let Some(last_phrase) = text.phrases.last_mut() else { break };
            let Some(words) = last_phrase.wordings.first_mut() else { break };
            let letters = words.chars().count();
            if needed <= width || letters <= 1 {
                break;
            }
            // Estimate how many letters fit, but remove at least one, so that the loop ends.
            let estimate = (letters as f32 * width / needed).ceil() as usize;
            *words = shortened(words, estimate.min(letters - 1));
        }
        text
    }

    /// The name of a group's member. All of the group are shortened alike, until the longest fits
    /// the width.
    pub fn name_within(&self, names: &ShortNames, index: usize, width: f32) -> Text {
        let fits = |form: &String| text_width(form, self.em, BOLD, Face::Sans) <= width;
        // Each level has one form of every name, and is shorter than the level before it.
        let levels = names.levels();
        let first_that_fits = levels.iter().position(|forms| forms.iter().all(fits));
        let shortest = levels.len().saturating_sub(1);
        Text::name_from_level(names, index, first_that_fits.unwrap_or(shortest))
    }

    /// Like `clipped`, but if other names in `all` begin like this one, the part that distinguishes
    /// it is kept. `text_of` gives a form of the name its style.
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
        let mut min_width = 0.0;
        let mut max_width = 0.0;
        for mut text in texts.iter().cloned() {
            max_width = self.width_of(&text).max(max_width);
            // Go to the shortest form.
            while text.shorten() {}
            min_width = self.width_of(&text).max(min_width);
        }
        Track::content(min_width, max_width)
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
