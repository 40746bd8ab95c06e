//! Which design the reader works on, and how it is stored in a link: `example=chat`,
//! `challenge=busy`, or `design=` with the whole text.

use crate::examples::{EXAMPLES, Example};
use crate::model::{CHALLENGES, Challenge, MOST_BYTES};
use crate::settings::Setting;
use explainer::{Fit, OwnData, SettingSpec, Typed};

/// The key of the design's text in a link.
pub const TEXT: &str = "design";

#[derive(Clone, Default)]
pub struct Data {
    pub start: Start,
    /// The reader's text, if it is not that of the start.
    text: Option<String>,
}

/// The design that the reader has started from.
#[derive(Clone, Copy, Default)]
pub enum Start {
    #[default]
    Usual,
    Example(&'static Example),
    Challenge(&'static Challenge),
}

impl Start {
    fn text(self) -> &'static str {
        match self {
            Start::Usual => EXAMPLES[0].text,
            Start::Example(example) => example.text,
            Start::Challenge(challenge) => challenge.start,
        }
    }

    /// Reads `example=` or `challenge=`. `None` for any other key.
    pub fn read(key: &str, slug: &str) -> Option<Result<Start, String>> {
        let (found, slugs): (_, Vec<&str>) = match key {
            "example" => (
                Example::find(slug).map(Start::Example),
                EXAMPLES.iter().map(|example| example.slug).collect(),
            ),
            "challenge" => (
                Challenge::find(slug).map(Start::Challenge),
                CHALLENGES.iter().map(|challenge| challenge.slug).collect(),
            ),
            _ => return None,
        };
        Some(
            found.ok_or_else(|| {
                format!("there is no such {key}: the {key}s are {}", slugs.join(", "))
            }),
        )
    }
}

impl Data {
    pub fn at(start: Start) -> Data {
        Data { start, text: None }
    }

    pub fn text(&self) -> &str {
        self.text.as_deref().unwrap_or(self.start.text())
    }

    pub fn is_edited(&self) -> bool {
        self.text() != self.start.text()
    }

    /// An edited example is the reader's own design. An edited challenge is still that challenge.
    pub fn write(&mut self, text: &str) {
        if text != self.text() && self.challenge().is_none() {
            self.start = Start::Usual;
        }
        self.text = (text != self.start.text()).then(|| text.into());
    }

    pub fn challenge(&self) -> Option<&'static Challenge> {
        if let Start::Challenge(challenge) = self.start { Some(challenge) } else { None }
    }
}

/// Whether a pasted text is a design. Every design has a line such as `users: clients -> app`.
fn fit(text: &str) -> Fit {
    let has_clients =
        |(_, rest): (&str, &str)| rest.trim_start().starts_with("clients ") && rest.contains("->");
    Fit::Certain.only_if(text.lines().filter_map(|line| line.split_once(':')).any(has_clients))
}

impl OwnData for Data {
    const TYPED: Option<Typed> = Some(Typed { title: "The text of a design", fit });

    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let mut parts = match self.start {
            Start::Usual => Vec::new(),
            Start::Example(example) => vec![("example", example.slug.into())],
            Start::Challenge(challenge) => vec![("challenge", challenge.slug.into())],
        };
        if self.text().len() > MOST_BYTES {
            return (Vec::new(), Some("your design, which is too long for a link".into()));
        }
        parts.extend(self.text.clone().map(|text| (TEXT, text)));
        (parts, None)
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key != TEXT {
            return Some(Start::read(key, value)?.map(|start| self.start = start));
        }
        if value.len() > MOST_BYTES {
            return Some(Err(format!(
                "a design has at most {MOST_BYTES} bytes; shorten names or remarks"
            )));
        }
        self.text = Some(value.into());
        Some(Ok(()))
    }

    fn replaces(&self, setting: &SettingSpec) -> bool {
        setting.is(Setting::Load) && self.challenge().is_some()
    }
}
