//! Display modes of the page: normal, embedded figure, presentation or handout. These options do
//! not affect the simulation, so they go in the URL's query string, not its fragment:
//! `?embed&controls=play,scrub&theme=dark#/quorum`.

use super::{Complaint, decode, parse_step_number, query_string, shorten};
use draw::theme::{Theme, contrast};

/// The display mode.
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

/// The URL parameter that selects each mode. The normal page needs none.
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
    /// The time line, on which the reader drags to another moment.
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
    /// The panel of key numbers.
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

    /// Whether any of these flags is set.
    pub fn any(self, flags: Show) -> bool {
        (self.0 & flags.0) != 0
    }

    pub fn bits(self) -> u16 {
        self.0
    }

    pub fn of_bits(bits: u16) -> Show {
        Show(bits & Self::ALL.0)
    }

    /// A copy in which these flags are set or cleared.
    pub fn with(self, flags: Show, is_on: bool) -> Show {
        Show(if is_on { self.0 | flags.0 } else { self.0 & !flags.0 })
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

/// How the page is displayed: all options of the query string.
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
    let mut complaints = Vec::new();
    let mut controls = None;

    // Split at `?` too: some hosts append `?secret=…` to a URL that already has a query string.
    for part in query.trim_start_matches('?').split(['&', '?']) {
        let (key, value) = part.split_once('=').unwrap_or((part, ""));
        let value = decode(value);
        let mut complain = |why: &str| complaints.push(Complaint::new(shorten(&decode(part)), why));
        match key {
            "controls" => controls = Some(parse_controls(&value, &mut complain)),
            "theme" => match value.as_str() {
                "light" => frame.theme = Some(Theme::Light),
                "dark" => frame.theme = Some(Theme::Dark),
                "auto" | "" => frame.theme = None,
                _ => complain("write light, dark or auto"),
            },
            "accent" => match parse_colour(&value) {
                Some(colour) => frame.accent = Some(colour),
                None => complain("write a colour as six hexadecimal digits, such as 0072b2"),
            },
            "steps" => match parse_steps(&value) {
                Some(steps) => frame.steps = Some(steps),
                None => complain(
                    "write one step, such as 3, or a range from low to high, such as 2-5; the \
                     first step is 1",
                ),
            },
            "autoplay" => frame.autoplay = value != "0",
            "loop" => frame.again = value != "0",
            "fit" => frame.fit = value != "0",
            _ => {
                if let Some((_, kind)) = KINDS.iter().find(|(name, _)| *name == key) {
                    frame.kind = *kind;
                }
            }
        }
    }

    // Only an embedded figure can leave out controls.
    if frame.kind == Kind::Embed {
        frame.show = controls.unwrap_or(Show::USUAL);
    }
    (frame, complaints)
}

/// Formats `frame` as a URL query string, including the `?`. Defaults are left out.
pub fn write(frame: &Frame) -> String {
    let mut parts = Vec::new();
    if let Some((name, _)) = KINDS.iter().find(|(_, kind)| *kind == frame.kind) {
        parts.push(name.to_string());
    }
    if frame.kind == Kind::Embed && frame.show != Show::USUAL {
        parts.push(format!("controls={}", words(frame.show)));
    }
    if let Some(theme) = frame.theme {
        parts.push(format!("theme={}", theme_name(theme)));
    }
    if let Some(accent) = &frame.accent {
        parts.push(format!("accent={}", accent.trim_start_matches('#')));
    }
    if let Some((first, last)) = frame.steps {
        parts.push(format!("steps={first}-{last}"));
    }
    for (name, is_on) in [("autoplay", frame.autoplay), ("loop", frame.again), ("fit", frame.fit)] {
        if is_on {
            parts.push(name.into());
        }
    }
    query_string(&parts)
}

/// The value of the `theme=` parameter.
pub(crate) fn theme_name(theme: Theme) -> &'static str {
    if theme == Theme::Dark { "dark" } else { "light" }
}

/// Formats `show` as the value of the `controls=` parameter, such as `play,scrub`.
pub fn words(show: Show) -> String {
    match show {
        Show::ALL => "all".into(),
        Show::NONE => "none".into(),
        _ => control_names(show).join(","),
    }
}

fn control_names(show: Show) -> Vec<&'static str> {
    CONTROLS.iter().filter(|(_, flag, _)| show.any(*flag)).map(|(name, _, _)| *name).collect()
}

/// Reads the value of the `controls=` parameter, and complains about each unknown name in it.
fn parse_controls(value: &str, complain: &mut impl FnMut(&str)) -> Show {
    let mut show = Show::NONE;
    for word in value.split([',', ' ']).filter(|word| !word.is_empty()) {
        if word == "all" {
            show = Show::ALL;
        } else if word == "none" {
            show = Show::NONE;
        } else if let Some((_, flag, _)) = CONTROLS.iter().find(|(name, _, _)| *name == word) {
            show = show.with(*flag, true);
        } else {
            let unknown = shorten(word);
            let names = control_names(Show::ALL).join(", ");
            complain(&format!("there is no control “{unknown}”: the controls are {names}"));
        }
    }
    show
}

/// Reads a colour of three or six hexadecimal digits. The result is always `#rrggbb`, so a link
/// cannot put anything else into the page's CSS.
fn parse_colour(text: &str) -> Option<String> {
    let digits = text.strip_prefix('#').unwrap_or(text);
    if !digits.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return None;
    }
    match digits.len() {
        6 => Some(format!("#{digits}")),
        3 => {
            let doubled: String = digits.chars().flat_map(|digit| [digit, digit]).collect();
            Some(format!("#{doubled}"))
        }
        _ => None,
    }
}

/// Black or white, whichever is easier to read on a colour. Both are written as `#rrggbb`, and an
/// invalid colour counts as black.
pub fn readable_on(colour: &str) -> &'static str {
    let rgb = u32::from_str_radix(colour.trim_start_matches('#'), 16).unwrap_or(0);
    let [_, r, g, b] = rgb.to_be_bytes();
    let against_white = contrast([r, g, b], [255; 3]);
    let against_black = contrast([r, g, b], [0; 3]);
    if against_white >= against_black { "#ffffff" } else { "#000000" }
}

/// Reads one step, such as `3`, or a range, such as `2-5`, as (first, last).
fn parse_steps(text: &str) -> Option<(usize, usize)> {
    let (first, last) = text.split_once(['-', '–']).unwrap_or((text, text));
    let first = parse_step_number(first.trim())?;
    let last = parse_step_number(last.trim())?;
    (first <= last).then_some((first, last))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn reads_a_query_that_was_written_by_hand() {
        let (frame, complaints) =
            read("?embed&controls=play,scrub&theme=dark&accent=0af&steps=2-5&utm_source=x&loop");

        assert_eq!(complaints, []);
        let expected = Frame {
            kind: Kind::Embed,
            show: Show::PLAY.with(Show::SCRUB, true),
            theme: Some(Theme::Dark),
            accent: Some("#00aaff".into()),
            steps: Some((2, 5)),
            again: true,
            ..Frame::default()
        };
        assert_eq!(frame, expected);
    }

    #[test]
    fn a_second_question_mark_is_a_separator() {
        let (frame, _) = read("?embed?secret=abc123");
        assert_eq!(frame.kind, Kind::Embed);
    }

    #[test]
    fn invalid_parameters_are_reported_and_valid_ones_apply() {
        let (frame, complaints) = read("embed&controls=play,fly&theme=pink&accent=red;x&steps=5-2");

        let parts: Vec<&str> = complaints.iter().map(|complaint| complaint.part.as_str()).collect();
        assert_eq!(parts, ["controls=play,fly", "theme=pink", "accent=red;x", "steps=5-2"]);
        assert_eq!(frame, Frame { kind: Kind::Embed, show: Show::PLAY, ..Frame::default() });
    }

    #[test]
    fn only_an_embedded_figure_leaves_out_controls() {
        let frame_of = |query| read(query).0;
        assert_eq!(frame_of(""), Frame::default());
        assert_eq!(frame_of("?controls=none").show, Show::ALL);
        assert_eq!(frame_of("?embed").show, Show::USUAL);
    }

    proptest! {
        #[test]
        fn reads_what_it_writes(
            kind in proptest::sample::select(
                &[Kind::Page, Kind::Embed, Kind::Present, Kind::Speaker, Kind::Handout],
            ),
            show_bits in 0..=Show::ALL.bits(),
            is_dark in any::<Option<bool>>(),
            accent in "#[0-9a-f]{6}",
            steps in proptest::option::of((1..9usize, 0..9usize)),
            [autoplay, again, fit] in any::<[bool; 3]>(),
        ) {
            let frame = Frame {
                kind,
                show: if kind == Kind::Embed { Show::of_bits(show_bits) } else { Show::ALL },
                theme: is_dark.map(|is_dark| if is_dark { Theme::Dark } else { Theme::Light }),
                accent: Some(accent),
                steps: steps.map(|(first, further)| (first, first + further)),
                autoplay,
                again,
                fit,
            };
            prop_assert_eq!(read(&write(&frame)), (frame, vec![]));
        }

        // On any colour, black or white text reaches a contrast of at least 4.5:1.
        #[test]
        fn text_on_an_accent_can_be_read(r: u8, g: u8, b: u8) {
            let is_white = readable_on(&format!("#{r:02x}{g:02x}{b:02x}")) == "#ffffff";
            let text_colour = if is_white { [255; 3] } else { [0; 3] };
            prop_assert!(contrast([r, g, b], text_colour) >= 4.5);
        }

        #[test]
        fn no_query_causes_a_panic(query in ".*") {
            let _ = read(&query);
        }
    }
}
