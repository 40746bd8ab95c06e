//! Writes tracks as SVG elements with SMIL animations.
//!
//! An element is written as it last is. Each animation shows earlier values of one attribute, one
//! after the other, and then ends. Browsers spend no time on an animation before or after that.

use super::Plays;
use super::element::Element;
use super::tracks::{Track, Tracks};
use crate::export::path_data;
use std::collections::BTreeMap;
use std::ops::Range;

/// A path of more bytes than this is defined once, and placed with `<use>`.
const LONGEST_REPEATED_PATH: usize = 24;

pub struct Writer<'a> {
    /// When each frame begins.
    starts_ms: &'a [u64],
    length_ms: u64,
    plays: Plays,
    id_prefix: &'a str,
    /// The number in the id of each defined path.
    paths: BTreeMap<&'a str, usize>,
}

/// The value of an attribute during some frames.
struct Span {
    frames: Range<usize>,
    value: String,
}

impl<'a> Writer<'a> {
    pub fn new(starts_ms: &'a [u64], length_ms: u64, plays: Plays, id_prefix: &'a str) -> Self {
        Writer { starts_ms, length_ms, plays, id_prefix, paths: BTreeMap::new() }
    }

    /// An animation without effect that lasts for one loop. All others count from its beginning.
    pub fn clock(&self) -> String {
        if self.plays == Plays::Once {
            return String::new();
        }
        let Writer { id_prefix, length_ms, .. } = self;
        format!(
            "<g><set id=\"{id_prefix}t\" attributeName=\"opacity\" to=\"1\" \
             begin=\"0s;{id_prefix}t.end\" dur=\"{length_ms}ms\"/></g>"
        )
    }

    /// Neighbours that come, move and go together, as the parts of an icon do, share a group.
    pub fn in_motion(&mut self, tracks: &'a Tracks) -> String {
        let mut written: Vec<(String, String)> = Vec::new();
        for track in tracks.iter() {
            let Some((_, last)) = track.changes.last() else { continue };
            let mut animations = String::new();
            for (index, (name, value)) in last.animated.iter().enumerate() {
                let spans = spans_of(track, &|element| element.animated[index].1.clone());
                animations += &self.animations(name, spans, value);
            }
            written.push((self.group(track, last), self.element(last, &animations)));
        }

        let mut markup = String::new();
        for neighbours in written.chunk_by(|(group, _), (other, _)| group == other) {
            let (group, _) = &neighbours[0];
            markup += group;
            markup.extend(neighbours.iter().map(|(_, element)| element.as_str()));
            markup += if group.is_empty() { "\n" } else { "</g>\n" };
        }
        markup
    }

    /// The last frame alone.
    pub fn at_rest(&mut self, tracks: &'a Tracks) -> String {
        let frames = self.starts_ms.len();
        let lasting = tracks.iter().filter(|track| track.frames.end == frames);
        let elements = lasting.filter_map(|track| track.changes.last());
        elements.map(|(_, element)| self.element(element, "")).collect()
    }

    /// The paths to which the elements so far refer.
    pub fn definitions(&self) -> String {
        let define = |(path, id)| format!("<path id=\"{}p{id}\" d=\"{path}\"/>", self.id_prefix);
        self.paths.iter().map(define).collect()
    }

    /// The start tag and the animations of a group that shows a track during its life, and moves
    /// it. Empty for a track that is always in one place.
    fn group(&self, track: &Track, last: &Element) -> String {
        let Range { start, end } = track.frames;
        let (attribute, showing) = if end == self.starts_ms.len() {
            let before = Span { frames: 0..start, value: "none".into() };
            ("", self.animations("display", vec![before], "inline"))
        } else {
            let life = Span { frames: start..end, value: "inline".into() };
            (" display=\"none\"", self.animations("display", vec![life], "none"))
        };
        // Whole units are exact enough for something that is still on its way.
        let offset = |element: &Element| {
            let [x, y] = [0, 1].map(|axis| (element.at[axis] - last.at[axis] + 5).div_euclid(10));
            format!("{x} {y}")
        };
        let moving = self.animations("transform", spans_of(track, &offset), "0 0");
        if showing.is_empty() && moving.is_empty() {
            return String::new();
        }
        format!("<g{attribute}>{showing}{moving}")
    }

    fn element(&mut self, element: &'a Element, animations: &str) -> String {
        let Element { tag, fixed, content, animated, at } = element;
        let mut tag = tag.as_str();
        let mut attributes = String::new();
        for (name, value) in animated {
            if *name == "d" && value.len() > LONGEST_REPEATED_PATH && animations.is_empty() {
                let next_id = self.paths.len();
                let id = self.paths.entry(value).or_insert(next_id);
                attributes += &format!(" href=\"#{}p{id}\"", self.id_prefix);
                tag = "use";
            } else {
                attributes += &format!(" {name}=\"{value}\"");
            }
        }
        let [x, y] = at.map(|tenths| path_data::number(tenths.into()));
        let start = format!("<{tag}{fixed}{attributes} transform=\"translate({x} {y})\"");
        if content.is_empty() && animations.is_empty() {
            start + "/>"
        } else {
            format!("{start}>{content}{animations}</{tag}>")
        }
    }

    /// The animations of an attribute whose own value is `own`. Values that follow each other at an
    /// even pace share one.
    fn animations(&self, name: &str, mut spans: Vec<Span>, own: &str) -> String {
        spans.pop_if(|last| last.value == own);
        spans.retain(|span| !span.frames.is_empty());
        let start_ms = |frame: usize| self.starts_ms.get(frame).copied().unwrap_or(self.length_ms);
        let duration_ms = |span: &Span| start_ms(span.frames.end) - start_ms(span.frames.start);
        let clock = match self.plays {
            Plays::Once => String::new(),
            Plays::InALoop => format!("{}t.begin+", self.id_prefix),
        };

        let mut markup = String::new();
        for even in spans.chunk_by(|span, next| duration_ms(span) == duration_ms(next)) {
            let values: Vec<&str> = even.iter().map(|span| span.value.as_str()).collect();
            let values = values.join(";");
            if values == own {
                continue;
            }
            let head = match (name, even.len()) {
                ("transform", _) => {
                    "animateTransform type=\"translate\" calcMode=\"discrete\" values"
                }
                (_, 1) => "set to",
                _ => "animate calcMode=\"discrete\" values",
            };
            let begin_ms = start_ms(even[0].frames.start);
            let length_ms: u64 = even.iter().map(duration_ms).sum();
            markup += &format!(
                "<{head}=\"{values}\" attributeName=\"{name}\" begin=\"{clock}{begin_ms}ms\" \
                 dur=\"{length_ms}ms\"/>"
            );
        }
        markup
    }
}

/// The values that something has during a track's life.
fn spans_of(track: &Track, value_of: &dyn Fn(&Element) -> String) -> Vec<Span> {
    let mut spans: Vec<Span> = Vec::new();
    for (frame, element) in &track.changes {
        let value = value_of(element);
        match spans.last_mut() {
            Some(latest) if latest.value == value => continue,
            Some(latest) => latest.frames.end = *frame,
            None => {}
        }
        spans.push(Span { frames: *frame..track.frames.end, value });
    }
    spans
}
