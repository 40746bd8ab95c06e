//! Display modes of the page: normal, embedded figure, presentation or handout. These options do
//! not affect the simulation, so they go in the URL's query string, not its fragment:
//! `?embed&controls=play,scrub&theme=dark#/quorum`.

use super::{Complaint, decode, shorten};
use draw::theme::{Theme, contrast};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    #[default]
    Page,
    /// The page is a figure that is embedded in another page.
    Embed,
    /// The page presents a lesson to a class.
    Present,
    /// The page is the teacher's own window during a presentation.
    Speaker,
    /// The page shows a lesson for printing.
    Handout,
}

const KINDS: [(&str, Kind); 4] = [
    ("embed", Kind::Embed),
    ("present", Kind::Present),
    ("speaker", Kind::Speaker),
    ("handout", Kind::Handout),
];

/// Bit flags for the controls and panels that an embedded figure shows besides its picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Show(u16);

impl Show {
    pub const NONE: Show = Show(0);
    pub const PLAY: Show = Show(1);
    pub const SCRUB: Show = Show(1 << 1);
    /// The buttons for the next and previous event.
    pub const STEP: Show = Show(1 << 2);
    pub const SPEED: Show = Show(1 << 3);
    pub const RESTART: Show = Show(1 << 4);
    /// The buttons for the reader's actions, such as a crash of a server.
    pub const ACTIONS: Show = Show(1 << 5);
    pub const CAPTION: Show = Show(1 << 6);
    pub const LESSON: Show = Show(1 << 7);
    pub const SETTINGS: Show = Show(1 << 8);
    pub const FIGURES: Show = Show(1 << 9);
    pub const CHECKS: Show = Show(1 << 10);
    pub const CHARTS: Show = Show(1 << 11);
    /// The editable text of a calculator.
    pub const TEXT: Show = Show(1 << 12);
    /// The explainer's title, linked to its full page.
    pub const TITLE: Show = Show(1 << 13);
    pub const ALL: Show = Show((1 << 14) - 1);
    /// The default controls of an embedded figure whose URL has no `controls=` parameter.
    pub const USUAL: Show = Show(
        Self::PLAY.0
            | Self::SCRUB.0
            | Self::CAPTION.0
            | Self::LESSON.0
            | Self::TEXT.0
            | Self::TITLE.0,
    );
    /// All parts of the play bar.
    pub const TRANSPORT: Show =
        Show(Self::PLAY.0 | Self::SCRUB.0 | Self::STEP.0 | Self::SPEED.0 | Self::RESTART.0);

    /// Whether any flag in `of` is set.
    pub fn any(self, of: Show) -> bool {
        self.0 & of.0 != 0
    }

    pub fn bits(self) -> u16 {
        self.0
    }

    pub fn of_bits(bits: u16) -> Show {
        Show(bits & Self::ALL.0)
    }

    pub fn with(self, more: Show, on: bool) -> Show {
        Show(if on { self.0 | more.0 } else { self.0 & !more.0 })
    }
}

/// The values allowed in the `controls=` URL parameter, as (name, flag, UI label).
pub const CONTROLS: [(&str, Show, &str); 14] = [
    ("play", Show::PLAY, "play and pause"),
    ("scrub", Show::SCRUB, "time line"),
    ("step", Show::STEP, "previous and next event"),
    ("speed", Show::SPEED, "speed"),
    ("restart", Show::RESTART, "start over"),
    ("actions", Show::ACTIONS, "actions"),
    ("caption", Show::CAPTION, "caption"),
    ("lesson", Show::LESSON, "lesson"),
    ("settings", Show::SETTINGS, "settings"),
    ("figures", Show::FIGURES, "figures"),
    ("checks", Show::CHECKS, "checks"),
    ("charts", Show::CHARTS, "charts"),
    ("text", Show::TEXT, "the text of a calculator"),
    ("title", Show::TITLE, "title, with a link to the page"),
];

#[derive(Clone, Debug, PartialEq)]
pub struct Frame {
    pub kind: Kind,
    pub show: Show,
    /// The light or the dark theme; `None` if the reader's own choice applies.
    pub theme: Option<Theme>,
    /// The colour of buttons, as `#rrggbb`.
    pub accent: Option<String>,
    /// The first and last step of the lesson to show, counted from 1.
    pub steps: Option<(usize, usize)>,
    pub autoplay: bool,
    /// Whether playback restarts at the end of the run (the `loop` URL parameter).
    pub again: bool,
    /// Whether the host page fixes the figure's height, so that the picture must fit into it.
    pub fit: bool,
}

impl Default for Frame {
    fn default() -> Frame {
        Frame {
            kind: Kind::Page,
            show: Show::ALL,
            theme: None,
            accent: None,
            steps: None,
            autoplay: false,
            again: false,
            fit: false,
        }
    }
}

/// Parses a URL query string, with or without its `?`. Unknown parameters are ignored, as hosts may
/// add their own.
pub fn read(query: &str) -> (Frame, Vec<Complaint>) {
    let mut frame = Frame::default();
    let mut bad = Vec::new();
    let mut controls = None;
    // Split at `?` too: some hosts append `?secret=…` to a URL that already has a query string.
    for part in query.trim_start_matches('?').split(['&', '?']) {
        let (key, value) = part.split_once('=').unwrap_or((part, ""));
        let value = decode(value);
        let mut wrong = |why: String| bad.push(Complaint::new(shorten(&decode(part)), why));
        match key {
            "controls" => controls = Some(shown(&value, &mut wrong)),
            "theme" => match value.as_str() {
                "light" => frame.theme = Some(Theme::Light),
                "dark" => frame.theme = Some(Theme::Dark),
                "auto" | "" => frame.theme = None,
                _ => wrong("write light, dark or auto".into()),
            },
            "accent" => match colour(&value) {
                Some(colour) => frame.accent = Some(colour),
                None => wrong("write a colour as six hexadecimal digits, such as 0072b2".into()),
            },
            "steps" => match range(&value) {
                Some(steps) => frame.steps = Some(steps),
                None => wrong(
                    "write one step, such as 3, or a range from low to high, such as 2-5; the \
                     first step is 1"
                        .into(),
                ),
            },
            "autoplay" => frame.autoplay = value != "0",
            "loop" => frame.again = value != "0",
            "fit" => frame.fit = value != "0",
            _ => {
                if let Some((_, kind)) = KINDS.iter().find(|(word, _)| *word == key) {
                    frame.kind = *kind;
                }
            }
        }
    }
    if frame.kind == Kind::Embed {
        frame.show = controls.unwrap_or(Show::USUAL);
    }
    (frame, bad)
}

/// Formats `frame` as a URL query string, including the `?`.
pub fn write(frame: &Frame) -> String {
    let mut parts: Vec<String> = KINDS
        .iter()
        .filter(|(_, kind)| *kind == frame.kind)
        .map(|(word, _)| word.to_string())
        .collect();
    if frame.kind == Kind::Embed && frame.show != Show::USUAL {
        parts.push(format!("controls={}", words(frame.show)));
    }
    if let Some(theme) = frame.theme {
        parts.push(format!("theme={}", if theme == Theme::Dark { "dark" } else { "light" }));
    }
    if let Some(accent) = &frame.accent {
        parts.push(format!("accent={}", accent.trim_start_matches('#')));
    }
    if let Some((first, last)) = frame.steps {
        parts.push(format!("steps={first}-{last}"));
    }
    for (word, on) in [("autoplay", frame.autoplay), ("loop", frame.again), ("fit", frame.fit)] {
        if on {
            parts.push(word.into());
        }
    }
    if parts.is_empty() { String::new() } else { format!("?{}", parts.join("&")) }
}

/// Formats `show` as the value of the `controls=` parameter, such as `play,scrub`.
pub fn words(show: Show) -> String {
    match show {
        Show::ALL => "all".into(),
        Show::NONE => "none".into(),
        _ => {
            let named = CONTROLS
                .iter()
                .filter(|(_, control, _)| show.any(*control))
                .map(|(word, _, _)| *word);
            named.collect::<Vec<_>>().join(",")
        }
    }
}

fn shown(value: &str, wrong: &mut impl FnMut(String)) -> Show {
    let mut show = Show::NONE;
    for word in value.split([',', ' ']).filter(|word| !word.is_empty()) {
        match word {
            "all" => show = Show::ALL,
            "none" => show = Show::NONE,
            _ => match CONTROLS.iter().find(|(name, _, _)| *name == word) {
                Some((_, control, _)) => show = show.with(*control, true),
                None => {
                    let names: Vec<&str> = CONTROLS.iter().map(|(name, _, _)| *name).collect();
                    wrong(format!(
                        "there is no control “{}”: the controls are {}",
                        shorten(word),
                        names.join(", ")
                    ));
                }
            },
        }
    }
    show
}

/// Reads a colour of three or six hexadecimal digits. The result is always `#rrggbb`, so a link
/// cannot put anything else into the page's CSS.
fn colour(text: &str) -> Option<String> {
    let digits = text.strip_prefix('#').unwrap_or(text);
    if !digits.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return None;
    }
    match digits.len() {
        6 => Some(format!("#{digits}")),
        3 => Some(format!(
            "#{}",
            digits.chars().flat_map(|digit| [digit, digit]).collect::<String>()
        )),
        _ => None,
    }
}

/// Black or white, whichever is easier to read on a colour.
pub fn readable_on(colour: &str) -> &'static str {
    let value = u32::from_str_radix(colour.trim_start_matches('#'), 16).unwrap_or(0);
    let [_, r, g, b] = value.to_be_bytes();
    let against = |other| contrast([r, g, b], other);
    if against([255; 3]) >= against([0; 3]) { "#ffffff" } else { "#000000" }
}

fn range(text: &str) -> Option<(usize, usize)> {
    let (first, last) = text.split_once(['-', '–']).unwrap_or((text, text));
    let step =
        |text: &str| text.trim().parse::<usize>().ok().filter(|step| (1..=99).contains(step));
    let first = step(first)?;
    let last = step(last)?;
    (first <= last).then_some((first, last))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_figure_by_hand() {
        let (frame, bad) =
            read("?embed&controls=play,scrub&theme=dark&accent=0af&steps=2-5&utm_source=x&loop");
        assert_eq!(bad, []);
        assert_eq!((frame.kind, frame.theme), (Kind::Embed, Some(Theme::Dark)));
        assert!(
            frame.show.any(Show::PLAY)
                && frame.show.any(Show::SCRUB)
                && !frame.show.any(Show::CAPTION)
        );
        assert_eq!((frame.accent.as_deref(), frame.steps), (Some("#00aaff"), Some((2, 5))));
        assert!(frame.again && !frame.autoplay);
        assert_eq!(read("?embed?secret=abc123").0.kind, Kind::Embed);
    }

    #[test]
    fn what_cannot_be_used_is_named() {
        let (frame, bad) = read("embed&controls=play,fly&theme=pink&accent=red;x&steps=5-2");
        let parts: Vec<&str> = bad.iter().map(|bad| bad.part.as_str()).collect();
        assert_eq!(parts, ["controls=play,fly", "theme=pink", "accent=red;x", "steps=5-2"]);
        assert_eq!(frame, Frame { kind: Kind::Embed, show: Show::PLAY, ..Frame::default() });
    }

    #[test]
    fn the_page_itself_has_everything() {
        assert_eq!(read("").0, Frame::default());
        assert_eq!(read("?controls=none").0.show, Show::ALL, "only a figure leaves something out");
        assert_eq!(read("?embed").0.show, Show::USUAL);
    }

    proptest! {
        #[test]
        fn what_is_written_reads_the_same(
            kind in 0..5usize, show in 0..(1u16 << 14), dark in any::<Option<bool>>(), accent in "#[0-9a-f]{6}",
            steps in proptest::option::of((1..9usize, 0..9usize)), flags in any::<[bool; 3]>(),
        ) {
            let kind = [Kind::Page, Kind::Embed, Kind::Present, Kind::Speaker, Kind::Handout][kind];
            let frame = Frame {
                kind,
                show: if kind == Kind::Embed { Show::of_bits(show) } else { Show::ALL },
                theme: dark.map(|dark| if dark { Theme::Dark } else { Theme::Light }),
                accent: Some(accent),
                steps: steps.map(|(first, more)| (first, first + more)),
                autoplay: flags[0], again: flags[1], fit: flags[2],
            };
            prop_assert_eq!(read(&write(&frame)), (frame, vec![]));
        }

        // On any colour, black or white text reaches a contrast of at least 4.5:1.
        #[test]
        fn text_on_an_accent_can_be_read(r: u8, g: u8, b: u8) {
            let on = if readable_on(&format!("#{r:02x}{g:02x}{b:02x}")) == "#ffffff" { [255; 3] } else { [0; 3] };
            prop_assert!(contrast([r, g, b], on) >= 4.5);
        }

        #[test]
        fn any_query_is_read(query in ".*") {
            let _ = read(&query);
        }
    }
}
