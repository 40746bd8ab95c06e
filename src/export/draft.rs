//! What an author has typed and chosen in the figure editor, and the link that results.

use explainer::overlay::{self, NOTE_KEY, PLAIN, THINGS_KEY};
use link::Link;
use link::frame::{self, Frame, Kind, Show};
use sim::Micros;
use std::collections::BTreeMap;
use teaching::Picture;
use teaching::figure::{self, Figure, Opens};
use teaching::lesson::Control;

/// The caption's key in `Draft::texts`. Names and the note have the keys of their link parts.
pub const CAPTION: &str = "caption";

/// What is embedded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Content {
    #[default]
    Figure,
    /// The run with a play bar, and with any of Explore's rows and panels.
    Simulator,
    Lesson,
}

/// Which note the picture has: the built-in one, the author's own, or none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Note {
    #[default]
    Ours,
    Own,
    Hidden,
}

/// In pixels. `None` means full width or automatic height.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Size {
    pub width: Option<u32>,
    pub height: Option<u32>,
}

/// The choices that an embed code has besides its link.
#[derive(Clone, Debug, PartialEq)]
pub struct Options {
    pub content: Content,
    pub frame: Frame,
    pub size: Size,
}

impl Default for Options {
    fn default() -> Options {
        let frame = Frame { kind: Kind::Embed, show: Show::USUAL, ..Frame::default() };
        Options { content: Content::Figure, frame, size: Size::default() }
    }
}

/// The poster that the author has saved last.
#[derive(Clone, Debug, PartialEq)]
pub struct SavedPoster {
    pub file: String,
    /// A digest of the figure at that time. A figure with another one has no poster.
    pub version: u32,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    /// The text fields as they were typed, with any mistakes.
    pub texts: BTreeMap<String, String>,
    /// Whether the picture shows plain keys and values in place of the example shop's goods.
    pub is_plain: bool,
    pub note: Note,
    pub controls: Vec<Control>,
    pub readouts: Vec<String>,
    pub chart: Option<String>,
    /// The results of the chart to show. Empty means all.
    pub results: Vec<String>,
    pub opens: Opens,
    pub moment: Micros,
    /// These three are `None` while they follow the figure that the editor has started from.
    pub plays_from: Option<Micros>,
    pub picture: Option<Picture>,
    pub layers: Option<Vec<String>>,
    /// Whether the next poster plays the figure once.
    pub has_moving_poster: bool,
    pub poster: Option<SavedPoster>,
    pub options: Options,
    /// An index in `DESTINATIONS`.
    pub destination: usize,
}

/// Whether a link part holds one of an author's choices.
pub fn is_authors_key(key: &str) -> bool {
    overlay::is_key(key) || figure::is_key(key)
}

impl Draft {
    /// The draft that gives this figure of this run.
    pub fn of(run: &Link, figure: &Figure) -> Draft {
        let mut draft = Draft {
            controls: figure.controls.clone(),
            readouts: figure.readouts.clone(),
            chart: figure.chart.clone(),
            results: figure.results.clone(),
            opens: figure.opens,
            moment: run.at.unwrap_or(0),
            ..Draft::default()
        };
        draft.texts.insert(CAPTION.into(), figure.caption.clone());
        for (key, value) in run.parts.iter().filter(|(key, _)| overlay::is_key(key)) {
            if key == THINGS_KEY {
                draft.is_plain = value == PLAIN;
                continue;
            }
            if key == NOTE_KEY {
                draft.note = if value.is_empty() { Note::Hidden } else { Note::Own };
            }
            draft.texts.insert(key.clone(), value.clone());
        }
        draft
    }

    pub fn text(&self, key: &str) -> &str {
        self.texts.get(key).map_or("", String::as_str)
    }

    /// Whether the result has the text of this field. The field keeps its text either way.
    pub fn uses_text(&self, key: &str) -> bool {
        if self.options.content == Content::Lesson {
            return false;
        }
        match key {
            CAPTION => self.options.content == Content::Figure,
            NOTE_KEY => self.note == Note::Own,
            _ => true,
        }
    }

    pub fn shows_result(&self, name: &str) -> bool {
        self.results.is_empty() || self.results.iter().any(|shown| shown == name)
    }

    /// The run at the chosen moment, with the author's names, things and note.
    pub fn run_link(&self, run: &Link) -> Link {
        let mut link =
            Link { at: Some(self.moment), lesson: None, back: None, play: false, ..run.clone() };
        link.parts.retain(|(key, _)| !is_authors_key(key));
        for (key, text) in &self.texts {
            if key != CAPTION && key != NOTE_KEY && !text.trim().is_empty() {
                link.parts.push((key.clone(), text.trim().into()));
            }
        }
        if self.is_plain {
            link.parts.push((THINGS_KEY.into(), PLAIN.into()));
        }
        match self.note {
            Note::Ours => {}
            Note::Own => link.parts.push((NOTE_KEY.into(), self.text(NOTE_KEY).trim().into())),
            Note::Hidden => link.parts.push((NOTE_KEY.into(), String::new())),
        }
        link
    }

    /// The caption in one line.
    pub fn caption(&self) -> String {
        self.text(CAPTION).trim().replace('\n', " ")
    }

    /// Where playback starts. `source` is the figure that the editor has started from.
    pub fn start(&self, source: &Figure) -> Micros {
        let start = self.plays_from.unwrap_or(source.plays_from);
        let is_too_late = self.opens == Opens::Moment && (1..=start).contains(&self.moment);
        if is_too_late { 0 } else { start }
    }

    pub fn figure(&self, source: &Figure) -> Figure {
        Figure {
            caption: self.caption(),
            controls: self.controls.clone(),
            readouts: self.readouts.clone(),
            chart: self.chart.clone(),
            results: self.results.clone(),
            opens: self.opens,
            plays_from: self.start(source),
            picture: self.picture.unwrap_or(source.picture),
            parts: self.layers.clone().or(source.parts.clone()),
        }
    }

    pub fn figure_link(&self, run: &Link, source: &Figure) -> Link {
        self.figure(source).link(&self.run_link(run))
    }

    /// The draft as text for the browser's storage. Unlike the figure's link, it keeps mistakes and
    /// unused texts. The format is a link's query, and enums are written as their indices.
    pub fn write(&self) -> String {
        let Options { content, frame, size } = &self.options;
        let numbers = [
            ("plain", Some(u32::from(self.is_plain))),
            ("note", Some(self.note as u32)),
            ("opens", Some(self.opens as u32)),
            ("content", Some(*content as u32)),
            ("destination", Some(self.destination as u32)),
            ("width", size.width),
            ("height", size.height),
            ("picture", self.picture.map(|picture| picture as u32)),
            ("moving-poster", self.has_moving_poster.then_some(1)),
        ];
        let mut parts: Vec<_> = self.texts.clone().into_iter().collect();
        parts.extend(
            numbers.into_iter().filter_map(|(key, number)| Some((key.into(), number?.to_string()))),
        );
        parts.push(("frame".into(), frame::write(frame)));
        parts.extend(self.plays_from.map(|at| ("from".into(), at.to_string())));
        parts.extend(self.layers.as_ref().map(|keys| ("layers".into(), keys.join(","))));
        if let Some(SavedPoster { file, version }) = &self.poster {
            parts.push(("poster".into(), format!("{version}\n{file}")));
        }
        parts.extend(self.readouts.iter().map(|id| ("readout".into(), id.clone())));
        parts.extend(self.chart.clone().map(|name| ("chart".into(), name)));
        parts.extend(self.results.iter().map(|name| ("result".into(), name.clone())));
        for Control { target, label } in &self.controls {
            parts.push(("control".into(), format!("{target}\n{label}")));
        }
        link::write(&Link { parts, at: Some(self.moment), ..Link::default() })
    }

    pub fn read(text: &str) -> Draft {
        let (link, _) = link::parse(text);
        let mut draft = Draft { moment: link.at.unwrap_or(0), ..Draft::default() };
        for (key, value) in link.parts {
            let number = value.parse::<u32>().ok();
            let index = number.unwrap_or(0) as usize;
            match key.as_str() {
                "plain" => draft.is_plain = index == 1,
                "note" => draft.note = nth(&[Note::Ours, Note::Own, Note::Hidden], index),
                "opens" => draft.opens = nth(&[Opens::Moment, Opens::Start], index),
                "content" => {
                    draft.options.content =
                        nth(&[Content::Figure, Content::Simulator, Content::Lesson], index)
                }
                "destination" => draft.destination = index,
                "width" => draft.options.size.width = number,
                "height" => draft.options.size.height = number,
                "frame" => draft.options.frame = frame::read(&value).0,
                "picture" => draft.picture = Some(nth(&[Picture::Stage, Picture::Diagram], index)),
                "moving-poster" => draft.has_moving_poster = index == 1,
                "from" => draft.plays_from = value.parse().ok(),
                "layers" => {
                    draft.layers = Some(value.split_terminator(',').map(String::from).collect())
                }
                "poster" => {
                    draft.poster = value.split_once('\n').and_then(|(version, file)| {
                        Some(SavedPoster { file: file.into(), version: version.parse().ok()? })
                    })
                }
                "readout" => draft.readouts.push(value),
                "chart" => draft.chart = Some(value),
                "result" => draft.results.push(value),
                "control" => {
                    let (target, label) = value.split_once('\n').unwrap_or((&value, ""));
                    draft.controls.push(Control { target: target.into(), label: label.into() });
                }
                _ => drop(draft.texts.insert(key, value)),
            }
        }
        draft
    }
}

fn nth<T: Copy + Default>(choices: &[T], index: usize) -> T {
    choices.get(index).copied().unwrap_or_default()
}

/// A label with the author's names. `renames` pairs our name with theirs; only whole words are
/// replaced.
pub fn apply_renames(label: &str, renames: &[(String, String)]) -> String {
    let is_in_word = |letter: char| letter.is_alphanumeric() || "-_.".contains(letter);
    let mut result = String::new();
    let mut rest = label;
    while let Some(letter) = rest.chars().next() {
        // A name of one letter, such as “A”, cannot be told from a word.
        let found = renames.iter().filter(|(ours, _)| ours.len() > 1).find_map(|(ours, theirs)| {
            let after = rest.strip_prefix(ours)?;
            (!result.ends_with(is_in_word) && !after.starts_with(is_in_word))
                .then_some((theirs.as_str(), after))
        });
        let (word, after) = found.unwrap_or_else(|| rest.split_at(letter.len_utf8()));
        result.push_str(word);
        rest = after;
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    fn edited() -> Draft {
        let texts = [
            (CAPTION, "50% & <b>“延迟”</b> #1"),
            (NOTE_KEY, "One\nTwo"),
            ("names.consumers", "tracker-1..3"),
        ];
        Draft {
            texts: texts.iter().map(|(key, text)| (key.to_string(), text.to_string())).collect(),
            is_plain: true,
            note: Note::Own,
            controls: vec![Control { target: "partitions=1..8".into(), label: "Shards".into() }],
            readouts: vec!["lag".into()],
            chart: Some("consumers.consumers".into()),
            results: vec!["idle".into()],
            opens: Opens::Start,
            moment: 4_500_000,
            ..Draft::default()
        }
    }

    #[test]
    fn a_figures_link_gives_its_draft_back() {
        let (run, _) = link::parse(
            "#/kafka?partitions=4&names.topics=old&figure.caption=Old&back=rebalance.2",
        );
        let (link, _) = link::parse(&link::write(&edited().figure_link(&run, &Figure::default())));
        assert_eq!(Draft::of(&link, &Figure::of(&link).unwrap()), edited());
        assert!(link.parts.contains(&("partitions".into(), "4".into())));
    }

    #[test]
    fn a_stored_draft_keeps_mistakes_and_unused_texts() {
        let mut draft = Draft {
            note: Note::Hidden,
            destination: 3,
            plays_from: Some(0),
            picture: Some(Picture::Diagram),
            layers: Some(Vec::new()),
            has_moving_poster: true,
            poster: Some(SavedPoster { file: "a b.svg".into(), version: u32::MAX }),
            ..edited()
        };
        draft.texts.insert(CAPTION.into(), "too long ".repeat(90));
        draft.options = Options {
            content: Content::Lesson,
            frame: frame::read("embed&controls=play&theme=dark&steps=2-4&loop").0,
            size: Size { width: None, height: Some(420) },
        };
        assert_eq!(Draft::read(&draft.write()), draft);
        assert!(!link::write(&draft.run_link(&Link::default())).contains("Two"));
    }

    #[test]
    fn only_whole_names_are_replaced() {
        let renames = [("C1", "C2"), ("C2", "zoë"), ("A", "fra")]
            .map(|(ours, theirs)| (ours.into(), theirs.into()));
        assert_eq!(
            apply_renames("A crash of C1, C2’s, C12 or RC1", &renames),
            "A crash of C2, zoë’s, C12 or RC1"
        );
    }
}
