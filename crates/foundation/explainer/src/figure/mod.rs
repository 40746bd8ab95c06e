//! An author's own figure: a run with a caption and a few controls. It travels in the run's link,
//! and is shown as a lesson's step without words.

pub mod choice;
mod offered;
pub mod readouts;
#[cfg(test)]
mod tests;

pub use link::figure::{is_in, is_key};
pub use offered::{ControlKind, Offered, label_of, name_of, offered, suggested};

use crate::lesson::control::PLAYS_SECONDS;
use crate::lesson::{Control, Input, StepKind, StepMetadata};
use crate::words::shortened;
use crate::{Fact, Parts, Picture, Player, Step, prose};
use link::figure::{
    CAPTION_KEY, CHART_KEY, CONTROL_KEY, KEY, LABEL_KEY, PARTS_KEY, PICTURE_KEY, READOUT_KEY,
};
use link::{Complaint, Link, shorten};
use sim::Micros;

pub const MOST_CONTROLS: usize = 3;
pub const MOST_READOUTS: usize = 3;
pub const MOST_CAPTION_LETTERS: usize = 300;
pub const MOST_LABEL_LETTERS: usize = 60;
/// A control's target may list values with labels of their own.
const MOST_TARGET_LETTERS: usize = 1_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Opens {
    /// At the moment of the link.
    #[default]
    Moment,
    Start,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figure {
    /// Plain text, like the labels of the controls.
    pub caption: String,
    pub controls: Vec<Control>,
    /// The `KeyResult::id` of each number below the picture.
    pub readouts: Vec<String>,
    /// A question of Explore and one of its settings, such as `balance.vnodes`.
    pub chart: Option<String>,
    pub opens: Opens,
    /// The keys of the picture's optional parts. `None`: those with which Explore opens.
    pub parts: Option<Vec<String>>,
    pub picture: Picture,
}

pub fn caption_error(caption: &str) -> Option<String> {
    length_error("a caption", caption, MOST_CAPTION_LETTERS)
}

pub fn label_error(label: &str) -> Option<String> {
    length_error("a label", label, MOST_LABEL_LETTERS)
}

fn length_error(what: &str, text: &str, most: usize) -> Option<String> {
    let letters = text.chars().count();
    (letters > most).then(|| {
        format!("{what} has at most {most} characters, and this one has {letters}; shorten it")
    })
}

/// Replaces line breaks and control characters, which an SVG file cannot hold, by single spaces.
fn on_one_line(text: &str) -> String {
    let words = text.split(|letter: char| letter == ' ' || letter.is_control());
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Escapes whatever a lesson would read as markup.
fn as_markup(text: &str) -> String {
    let mut escaped = String::new();
    for letter in text.chars() {
        if letter.is_ascii_punctuation() {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped
}

impl Figure {
    /// `None` if the link is that of a plain run or of a lesson.
    pub fn of(link: &Link) -> Option<Figure> {
        is_in(link).then(|| Figure::read(link).0)
    }

    /// Reads as much as it can. A text that is too long is cut.
    pub fn read(link: &Link) -> (Figure, Vec<Complaint>) {
        let mut figure = Figure::default();
        let mut bad = Vec::new();
        for (key, value) in link.parts.iter().filter(|(key, _)| is_key(key)) {
            if let Err(why) = figure.read_part(key, &on_one_line(value)) {
                bad.push(Complaint::new(shorten(&format!("{key}={value}")), why));
            }
        }
        // Controls are left out only now, so that no label goes to another control than its own.
        figure.controls.retain(|control| control.target.chars().count() <= MOST_TARGET_LETTERS);
        if figure.controls.len() > MOST_CONTROLS {
            figure.controls.truncate(MOST_CONTROLS);
            let why =
                format!("a figure has at most {MOST_CONTROLS} controls; the others were left out");
            bad.push(Complaint::new(CONTROL_KEY, why));
        }
        (figure, bad)
    }

    fn read_part(&mut self, key: &str, value: &str) -> Result<(), String> {
        let mut too_long = None;
        match (key, value) {
            (KEY, "moment" | "") => self.opens = Opens::Moment,
            (KEY, "start") => self.opens = Opens::Start,
            (KEY, _) => return Err("write moment or start".into()),
            (PICTURE_KEY, "stage") => self.picture = Picture::Stage,
            (PICTURE_KEY, "diagram") => self.picture = Picture::Diagram,
            (PICTURE_KEY, _) => return Err("write stage or diagram".into()),
            (PARTS_KEY, _) => {
                self.parts = Some(value.split_terminator(',').map(|it| it.trim().into()).collect())
            }
            (CAPTION_KEY, _) => {
                self.caption = shortened(value, MOST_CAPTION_LETTERS);
                too_long = caption_error(value);
            }
            (CONTROL_KEY, _) => {
                self.controls.push(Control { target: value.into(), label: String::new() });
                too_long = length_error("a control", value, MOST_TARGET_LETTERS);
            }
            (READOUT_KEY, _) if self.readouts.len() == MOST_READOUTS => {
                return Err(format!("a figure has at most {MOST_READOUTS} readouts"));
            }
            (READOUT_KEY, _) => self.readouts.push(value.into()),
            (CHART_KEY, _) => self.chart = Some(value.into()),
            (LABEL_KEY, _) => {
                let control =
                    self.controls.last_mut().ok_or("write a label after its figure.control")?;
                control.label = shortened(value, MOST_LABEL_LETTERS);
                too_long = label_error(value);
            }
            _ => {
                return Err("after “figure.”, write caption, control, label, readout, chart, \
                            parts or picture"
                    .into());
            }
        }
        too_long.map_or(Ok(()), Err)
    }

    /// A figure that looks like a lesson's step.
    pub fn of_step(step: &Step) -> Figure {
        let plain = |control: &Control| Control {
            target: control.target.clone(),
            label: shortened(&prose::plain(&control.label, &[]), MOST_LABEL_LETTERS),
        };
        Figure {
            controls: step.controls.iter().take(MOST_CONTROLS).map(plain).collect(),
            parts: Some(step.parts.iter().map(|key| key.to_string()).collect()),
            picture: step.picture,
            ..Figure::default()
        }
    }

    /// The link that shows a run as this figure.
    pub fn link(&self, run: &Link) -> Link {
        let mut link = Link { lesson: None, back: None, play: false, ..run.clone() };
        link.parts.retain(|(key, _)| {
            !is_key(key) && key != crate::lesson::own::KEY && key != link::QUESTION_KEY
        });
        let mut add = |key: &str, value: &str| link.parts.push((key.into(), on_one_line(value)));
        add(KEY, if self.opens == Opens::Start { "start" } else { "moment" });
        if !self.caption.trim().is_empty() {
            add(CAPTION_KEY, &self.caption);
        }
        for control in &self.controls {
            add(CONTROL_KEY, &control.target);
            if !control.label.is_empty() {
                add(LABEL_KEY, &control.label);
            }
        }
        for id in &self.readouts {
            add(READOUT_KEY, id);
        }
        if let Some(chart) = &self.chart {
            add(CHART_KEY, chart);
        }
        if let Some(parts) = &self.parts {
            add(PARTS_KEY, &parts.join(","));
        }
        if self.picture == Picture::Diagram {
            add(PICTURE_KEY, "diagram");
        }
        link
    }

    /// What the figure names that its run does not have.
    pub fn mistakes(&self, run: &dyn Player) -> Vec<Complaint> {
        let mut all = Vec::new();
        let mut add = |key: &str, value: &str, why: &str| {
            all.push(Complaint::new(shorten(&format!("{key}={value}")), why))
        };
        for control in &self.controls {
            if let Some(why) = control.error(run) {
                add(CONTROL_KEY, &control.target, &why);
            }
        }
        for id in &self.readouts {
            if let Err(why) = readouts::find(run, id) {
                add(READOUT_KEY, id, &why);
            }
        }
        let known = Parts::keys(run.parts());
        for part in self.parts.iter().flatten().filter(|part| !known.contains(&part.as_str())) {
            add(PARTS_KEY, part, &format!("the parts of this picture are {}", known.join(", ")));
        }
        if self.picture != self.picture_in(run) {
            add(PICTURE_KEY, "diagram", "this run has no second picture");
        }
        all
    }

    pub fn picture_in(&self, run: &dyn Player) -> Picture {
        if run.has_diagram() { self.picture } else { Picture::Stage }
    }

    /// The keys of the optional parts that are drawn.
    pub fn parts_in(&self, run: &dyn Player) -> Vec<&'static str> {
        let Some(chosen) = &self.parts else {
            let first =
                run.parts().iter().filter(|part| run.first_parts().has_listed(run.parts(), part));
            return first.map(|part| part.key).collect();
        };
        Parts::keys(run.parts())
            .into_iter()
            .filter(|key| chosen.iter().any(|it| it == key))
            .collect()
    }

    /// The moment at which the figure comes to rest. That is the author's, of which the caption
    /// speaks. A figure that opens at the start plays all of the author's actions.
    fn until(&self, run: &dyn Player) -> Micros {
        if self.opens == Opens::Moment && run.now() > 0 {
            return run.now();
        }
        let last_action = run.link().actions.last().map_or(0, |(at, _)| *at);
        let watched = last_action + PLAYS_SECONDS * run.meta().pace;
        let rests =
            if run.settled_at() > last_action { run.settled_at().min(watched) } else { watched };
        rests.max(run.now()).min(run.end())
    }

    /// The step that shows the figure, without the controls that do not fit. `run` is at the
    /// author's moment.
    pub fn step(&self, run: &dyn Player) -> Step {
        let until = self.until(run);
        let mut link = Link { at: None, ..run.link() };
        // The reader's actions come after all of the step's, so one that is never played would make
        // the picture jump.
        link.actions.retain(|(at, _)| *at <= until);
        let state =
            link::write(&link).split_once('?').map_or(String::new(), |(_, state)| state.into());
        let for_step = |control: &Control| match control.input(run.schema()) {
            // A toggle's labels are no markup.
            Ok(Input::Toggle { .. }) => control.clone(),
            _ => Control { target: control.target.clone(), label: as_markup(&control.label) },
        };
        Step {
            line: 0,
            kind: StepKind::Run,
            title: "",
            lead: "",
            text: "",
            topic: run.meta().slug,
            state: state.leak(),
            until,
            ask: None,
            breaks: &[],
            charts: &[],
            parts: self.parts_in(run).leak(),
            picture: self.picture_in(run),
            fact: Fact::None,
            controls: self
                .controls
                .iter()
                .filter(|control| control.error(run).is_none())
                .map(for_step)
                .collect(),
            task: None,
            after_action: None,
            metadata: StepMetadata::default(),
        }
    }
}

/// Whether the figure of a link needs its explainer's extras, which have the readouts and the
/// sliders of a sheet.
pub fn needs_extras(link: &Link) -> bool {
    link.parts.iter().any(|(key, target)| {
        key == READOUT_KEY
            || key == CHART_KEY
            || (key == CONTROL_KEY && target.starts_with(Control::SHEET))
    })
}
