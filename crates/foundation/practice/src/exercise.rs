//! An exercise as its file has it, before any number is drawn.

use teaching::StepName;
use teaching::lesson::draft::LineError;

/// An exercise that takes at most this many seconds needs no paper.
const QUICK_SECONDS: u32 = 20;

/// Where an exercise comes from. A link holds this, and the exercise can be loaded from it.
#[derive(Clone, Debug, PartialEq)]
pub enum Origin {
    /// The topic and the file's name without its number: `quorum/smallest-read`.
    Ours(String),
    /// A teacher's own, as Markdown.
    Own(String),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Exercise {
    pub origin: Origin,
    /// Shown in lists, but not beside the question.
    pub title: String,
    pub topic: String,
    /// How long it takes somebody who has understood the lesson.
    pub seconds: u32,
    /// The names of a lesson and of its step.
    pub taught_in: Option<(String, StepName)>,
    /// The `remember::Takeaway::name` of what it practises; may be empty.
    pub remembers: String,
    /// The lines of the form `- Key: text`, in the order of the file.
    pub(crate) lines: Vec<(Key, Template)>,
    pub(crate) question: Template,
    /// Each numbered answer, with the remark under it.
    pub(crate) options: Vec<(Template, Option<Template>)>,
    pub(crate) explanation: Template,
}

impl Exercise {
    /// The name under which progress is kept. A teacher's own exercise has none.
    pub fn id(&self) -> Option<&str> {
        match &self.origin {
            Origin::Ours(id) => Some(id),
            Origin::Own(_) => None,
        }
    }

    pub fn is_quick(&self) -> bool {
        self.seconds <= QUICK_SECONDS
    }

    pub(crate) fn all(&self, key: Key) -> impl Iterator<Item = &Template> {
        self.lines.iter().filter(move |(known, _)| *known == key).map(|(_, line)| line)
    }

    pub(crate) fn get(&self, key: Key) -> Option<&Template> {
        self.all(key).next()
    }

    pub(crate) fn require(&self, key: Key) -> Result<&Template, LineError> {
        self.get(key).ok_or_else(|| {
            self.question.error(format!("this exercise needs a line “- {}:”", key.name()))
        })
    }
}

/// A text with gaps such as `{n}`, and the number of its line.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Template {
    pub line: usize,
    pub text: String,
}

impl Template {
    pub fn error(&self, why: impl Into<String>) -> LineError {
        (self.line, why.into())
    }

    /// The text without the backticks around it.
    pub fn code(&self) -> &str {
        self.text.trim_matches('`')
    }

    /// Another text with the same line number, so that its errors point to this line.
    pub fn with_text(&self, text: &str) -> Template {
        Template { line: self.line, text: text.trim().into() }
    }
}

/// The name of a line such as `- Run: …`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Key {
    Exercise,
    Explainer,
    Takes,
    TaughtIn,
    Remember,
    Draw,
    Let,
    OnlyIf,
    Run,
    Until,
    Parts,
    Picture,
    Before,
    PartsBefore,
    Answer,
    Goal,
    Field,
    Control,
    Within,
    OnPaper,
    Mistake,
    Caption,
}

impl Key {
    pub const ALL: [(Key, &str); 22] = [
        (Key::Exercise, "Exercise"),
        (Key::Explainer, "Explainer"),
        (Key::Takes, "Takes"),
        (Key::TaughtIn, "Taught in"),
        (Key::Remember, "Remember"),
        (Key::Draw, "Draw"),
        (Key::Let, "Let"),
        (Key::OnlyIf, "Only if"),
        (Key::Run, "Run"),
        (Key::Until, "Until"),
        (Key::Parts, "Parts"),
        (Key::Picture, "Picture"),
        (Key::Before, "Before"),
        (Key::PartsBefore, "Parts before"),
        (Key::Answer, "Answer"),
        (Key::Goal, "Goal"),
        (Key::Field, "Field"),
        (Key::Control, "Control"),
        (Key::Within, "Within"),
        (Key::OnPaper, "On paper"),
        (Key::Mistake, "Mistake"),
        (Key::Caption, "Caption"),
    ];

    pub fn name(self) -> &'static str {
        Key::ALL.iter().find(|(key, _)| *key == self).map_or("", |(_, name)| name)
    }

    pub fn may_repeat(self) -> bool {
        matches!(self, Key::Draw | Key::Let | Key::OnlyIf | Key::OnPaper | Key::Mistake)
    }
}
