//! Lessons, which explain a simulation step by step. They are Markdown files; `docs/lessons.md` has
//! the format.
//!
//! A [`Lesson`] is a list of [`Step`]s. Each step plays a piece of a simulation run and explains
//! it. It may first ask the reader to predict a *readout* (a metric of the run), or set a task to
//! solve with its controls. The simulation computes the right answer; the file never states it.
//!
//! *Built-in* lessons are in a topic's folder `lessons/`, and are also the chapters of that topic's
//! article. What leaves them moves to its [`archive`]. A teacher's [`own`] lesson is stored in a
//! link.
//!
//! [`parse`] turns Markdown into an editable [`draft`], [`write()`] turns it back, and [`verify()`]
//! runs the steps to find the mistakes that parsing cannot.

pub mod alternatives;
pub mod archive;
pub mod authoring;
mod built_in;
pub mod control;
pub mod draft;
pub mod glossary;
pub mod library;
pub mod lines;
mod markdown;
mod mistakes;
mod names;
mod outline;
pub mod own;
pub mod properties;
pub mod repository;
mod sheet_number;
mod stops;
mod task;
#[cfg(test)]
mod tests;
pub mod timing;
mod variation;
mod verify;
mod verify_table;
mod write;

pub use control::{Attempt, Control, Input};
pub(crate) use markdown::OUT_OF_PLACE;
pub use markdown::{
    FORMAT, IN_PRACTICE, RECAP, is_language_tag, is_wrapped, parse, quotation, read, slug_of,
};
pub use names::StepName;
pub use outline::{ArticleMode, Outline};
pub use sheet_number::SheetNumber;
pub use stops::Stops;
pub use task::{Condition, Task};
pub use variation::Variation;
pub use verify::{StepRun, faults_without_run, verify};
pub use write::write;

use crate::algorithm::Rules;
use crate::prose::blocks::{Block, blocks};
use explainer::Guess;
use link::Link;
use sim::Micros;
use std::fmt;

/// An error in a lesson or exercise file, with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileError {
    pub file: String,
    /// Counted from 1.
    pub line: usize,
    pub why: String,
}

impl fmt::Display for FileError {
    fn fmt(&self, to: &mut fmt::Formatter) -> fmt::Result {
        write!(to, "{}:{}: {}", self.file, self.line, self.why)
    }
}

#[derive(Clone, Copy)]
pub struct Lesson {
    /// The name of the lesson's file, such as `01-elect.md`.
    pub file: &'static str,
    /// The lesson's name in links: the file's name without number and ending.
    pub slug: &'static str,
    pub title: &'static str,
    /// Terms that people search for, separated by commas. The lesson's titles and texts are
    /// searched anyway.
    pub terms: &'static str,
    /// Set for a teacher's own lesson, and `None` for a built-in one.
    pub own: Option<Own>,
    /// In reading order. To find a step by its name, call [`Lesson::step`].
    pub steps: &'static [Step],
    /// The text before the first step. It may be empty, like the next two.
    pub opening: &'static str,
    /// The section “What to remember”.
    pub recap: &'static str,
    /// The section “In real systems”.
    pub in_practice: &'static str,
    /// The headings of these two sections, which an author may have translated.
    pub recap_title: &'static str,
    pub in_practice_title: &'static str,
    /// The language tag of the lesson's words; empty if the lesson names none.
    pub language: &'static str,
    pub depth: Depth,
}

/// Whether a newcomer needs a lesson.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Depth {
    #[default]
    Main,
    /// An advanced lesson. It has a page of its own, to which the article links after its recap.
    Deeper,
}

/// The lesson that a link or an embed opens if it names none. An introduction is skipped: it was
/// added in front of released lessons, and old links must open the same lesson as before.
pub fn default_of(lessons: &[Lesson]) -> Option<&Lesson> {
    lessons.iter().find(|lesson| !lesson.is_introduction()).or(lessons.first())
}

/// What only a teacher's own lesson has.
#[derive(Clone, Copy)]
pub struct Own {
    /// May be empty.
    pub author: &'static str,
    /// The Markdown.
    pub text: &'static str,
    /// The same text, compressed for links.
    pub packed: &'static str,
}

/// A lesson step: a simulation run, a short explanation, and the parts of the picture to show.
pub struct Step {
    pub name: StepName,
    /// The line of the step's title in the lesson's file.
    pub line: usize,
    pub kind: StepKind,
    /// The step's title. It appears above the question, so it must not reveal the answer.
    pub title: &'static str,
    /// The text before the question, the task or the line `---`. It may be empty.
    pub lead: &'static str,
    /// The explanation. If the step asks a question, the explanation appears after the reader's
    /// answer. `[words](server-6)` links to an element of the picture; `{moved}` is the value of a
    /// readout at the end of the step.
    pub text: &'static str,
    /// The slug of the step's topic. A step without a run borrows the topic of a neighbouring step,
    /// because the page always has some run loaded.
    pub topic: &'static str,
    /// The step's settings and actions, in URL fragment syntax.
    pub state: &'static str,
    /// The simulation time at which the step's playback stops. 0 means that the step is not
    /// animated.
    pub until: Micros,
    /// The question that the reader answers before the step plays.
    pub ask: Option<Predict>,
    /// The keys of checks that fail in this step on purpose.
    pub breaks: &'static [&'static str],
    /// The keys of the charts that the step shows. The charts take the lower half of the picture
    /// area.
    pub charts: &'static [&'static str],
    /// The keys of the picture's optional layers (`Drawing::PARTS`) to draw.
    pub parts: &'static [&'static str],
    pub picture: Picture,
    pub fact: Fact,
    pub controls: Vec<Control>,
    pub task: Option<Task>,
    /// How long the step plays after an action of the reader.
    pub after_action: Option<Micros>,
    pub metadata: StepMetadata,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StepKind {
    /// A run, with words by the lesson's author.
    #[default]
    Run,
    /// An unchanged built-in step in a teacher's lesson. A file cannot claim this kind: only
    /// `DraftStep::resolved` sets it.
    BuiltIn,
    /// A slide with a large title, and perhaps a few words under it.
    Title,
    /// A slide with a heading and a text.
    Text,
}

impl StepKind {
    fn has_run(self) -> bool {
        matches!(self, StepKind::Run | StepKind::BuiltIn)
    }

    /// The kind of a slide that has neither a run nor the line `Layout`.
    fn usual_for(text: &str) -> StepKind {
        if text.trim().is_empty() { StepKind::Title } else { StepKind::Text }
    }
}

/// A step's optional properties, mostly for the article and for presenting. Each string may be
/// empty.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepMetadata {
    /// The label of the button that plays the step again.
    pub replay: String,
    /// For the speaker. Empty lines separate paragraphs.
    pub notes: String,
    /// What the projector shows under the picture, in place of the question. It may have several
    /// lines.
    pub slide: String,
    /// Set if the step's last picture is its lesson's thumbnail: the left, top, right and bottom
    /// edges of the crop, in per cent.
    pub thumbnail: Option<[u8; 4]>,
    pub article_mode: ArticleMode,
    /// The lines `Guess`, `Guess from` and `Guess reply`, which `Variation` reads.
    pub guess: String,
    pub guess_from: String,
    pub guess_reply: String,
    /// Feedback for a reader who misses the task's goal, from the lines `Not yet`: a condition, and
    /// the text to show if the reader's run meets it. The fallback has an empty condition.
    pub not_yet: Vec<(String, String)>,
    pub table: alternatives::TableLines,
}

/// Which picture a lesson's step shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Picture {
    /// The topic's main picture.
    #[default]
    Stage,
    /// The explainer's second picture, such as a sequence diagram.
    Diagram,
}

/// Selects the readout or check shown beside a lesson step's caption.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Fact<Text = &'static str> {
    /// Uses the readout that the step's question asks for. Falls back to the failing check, then to
    /// the first readout in the step's text.
    #[default]
    Auto,
    /// The readout with this key, with its usual label.
    Readout(Text),
    /// The readout with this key, with another label for this step, such as “partitions stop being
    /// read”.
    Named(Text, Text),
    Check(Text),
    None,
}

impl<Text> Fact<Text> {
    fn map<Other>(self, convert: impl Fn(Text) -> Other) -> Fact<Other> {
        match self {
            Fact::Auto => Fact::Auto,
            Fact::Readout(key) => Fact::Readout(convert(key)),
            Fact::Named(key, label) => Fact::Named(convert(key), convert(label)),
            Fact::Check(key) => Fact::Check(convert(key)),
            Fact::None => Fact::None,
        }
    }
}

/// The question of a step. The right answer is a readout's value at the end of the step.
pub struct Predict {
    /// The text of the question. Its last sentence is the question itself, and the sentences before
    /// introduce it.
    pub question: &'static str,
    /// The answers to choose from, each with its label and its value. If there are none, the reader
    /// types a number.
    pub options: &'static [(&'static str, f64)],
    /// For each option, the feedback for a reader who chooses it. It may be empty.
    pub remarks: &'static [&'static str],
    /// The key of the readout that is the answer.
    pub readout: &'static str,
    /// How to read and judge a typed answer. `None`: the answer is a plain number, and right if it
    /// is off by at most 15%.
    pub guess: Option<&'static Guess>,
}

impl Step {
    /// Without a run, a step is a title slide or a text slide.
    pub fn has_run(&self) -> bool {
        self.kind.has_run()
    }

    /// The moment of the run at which the step begins, in microseconds.
    pub fn start(&self) -> Micros {
        self.link().at.unwrap_or(0)
    }

    /// The moment of the run at which the step ends, in microseconds.
    pub fn end(&self) -> Micros {
        self.until
    }

    /// The step's run, at the moment at which the step begins.
    pub fn link(&self) -> Link {
        run_link(self.topic, self.state)
    }

    /// The step's run before the reader has changed anything.
    pub fn attempt(&self) -> Attempt {
        Attempt::new(self.link(), self.until)
    }

    /// The step's run with the solution of its task applied.
    pub fn solution(&self, entry: &explainer::Entry) -> Option<Attempt> {
        self.with_moves(entry, &self.task.as_ref()?.solution)
    }

    /// The step's run after some moves: settings such as `burst=9`, and actions such as `crash(2)`.
    /// `None` if one of them is impossible.
    pub fn with_moves(&self, entry: &explainer::Entry, moves: &[String]) -> Option<Attempt> {
        let allow_any_move = |_: &mut dyn explainer::Player, _: &str| Ok(());
        self.attempt()
            .after_moves(moves, entry, &self.controls, self.after_action, &allow_any_move)
            .ok()
    }

    /// The question or the task; empty if the step has neither.
    pub fn prompt(&self) -> &str {
        match (&self.ask, &self.task) {
            (Some(ask), _) => ask.question,
            (None, Some(task)) => &task.text,
            (None, None) => "",
        }
    }

    /// The algorithm that the step's explanation shows beside the picture, if any.
    pub fn rules(&self) -> Option<Rules<'static>> {
        Rules::in_text(self.text)
    }

    /// Whether the reader goes through the step event by event, beside its rules. It then opens at
    /// its first event, and does not play by itself.
    pub fn is_stepped(&self) -> bool {
        self.has_run() && self.until > 0 && self.prompt().is_empty() && self.rules().is_some()
    }

    /// The explanation's blocks before its rules, and after them.
    pub fn blocks_around_rules(&self) -> (Vec<Block<'static>>, Vec<Block<'static>>) {
        let mut all = blocks(self.text).into_iter();
        let before = all.by_ref().take_while(|block| !matches!(block, Block::Rules(_))).collect();
        (before, all.collect())
    }

    /// The texts before and after the step's figure.
    pub fn texts(&self) -> (&'static str, &'static str) {
        if self.lead.is_empty() && self.prompt().is_empty() && self.rules().is_none() {
            (self.text, "")
        } else {
            (self.lead, self.text)
        }
    }
}

/// The link to a step's run. An author may have pasted a link to a whole lesson as the run, so
/// everything that opens a lesson is removed.
fn run_link(topic: &str, state: &str) -> Link {
    let (mut link, _complaints) = link::parse(&format!("#/{topic}?{state}"));
    own::take_text(&mut link);
    Link { lesson: None, back: None, ..link }
}

impl Lesson {
    pub fn is_introduction(&self) -> bool {
        self.file.starts_with("00-")
    }

    /// The slug of a built-in lesson's topic. For a teacher's lesson, the slug of its first step's
    /// topic.
    pub fn topic(&self) -> &'static str {
        self.steps.first().map_or("", |step| step.topic)
    }

    /// The link that opens a step, and names no run of its own.
    pub fn link(&self, step: StepName) -> Link {
        let slug = self.live_step(step).map_or(self.topic(), |step| step.topic).into();
        let parts = match self.own {
            Some(own) => vec![(own::KEY.to_string(), own.packed.to_string())],
            None => Vec::new(),
        };
        Link { slug, parts, lesson: Some((self.slug.into(), step.0)), ..Link::default() }
    }

    /// Credits the author of a teacher's lesson. `None` for a built-in lesson.
    pub fn byline(&self) -> Option<String> {
        let name = self.own?.author;
        let author = if name.is_empty() { "this lesson’s author" } else { name };
        Some(format!("Words by {author}, not by Moving Parts."))
    }

    /// Credits the author of one step of a teacher's lesson. `None` in a built-in lesson.
    pub fn byline_of(&self, step: &Step) -> Option<String> {
        match step.kind {
            StepKind::BuiltIn => {
                self.own.map(|_| "A step by Moving Parts, in a teacher’s own lesson.".into())
            }
            StepKind::Run | StepKind::Title | StepKind::Text => self.byline(),
        }
    }
}

impl Predict {
    /// The index of the option whose value is nearest to the given one.
    pub fn right(&self, value: f64) -> Option<usize> {
        nearest(self.options.iter().map(|(_, value)| *value), value)
    }
}

/// The index of the value that is nearest to `wanted`.
pub fn nearest(values: impl Iterator<Item = f64>, wanted: f64) -> Option<usize> {
    let distances = values.map(|value| (value - wanted).abs()).enumerate();
    distances.min_by(|(_, a), (_, b)| a.total_cmp(b)).map(|(index, _)| index)
}
