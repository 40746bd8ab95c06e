//! A figure that an author makes to embed elsewhere: a simulation run with a caption and a few
//! controls for its readers.
//!
//! The figure is stored in the run's link, as parameters such as
//! `figure=start&figure.caption=Three%20servers&figure.control=vnodes&figure.label=Points`. To show
//! it, the page turns it into a lesson step without text ([`Figure::step`]).

pub mod choice;
mod offered;
pub mod readouts;
#[cfg(test)]
mod tests;

pub use link::figure::{is_in, is_key};
pub use offered::{ControlKind, Offered, label_of, name_of, offered, suggested};

use crate::lesson::control::PLAYS_SECONDS;
use crate::lesson::{Control, Input, StepKind, StepMetadata};
use crate::{Fact, Picture, Step, StepName, prose};
use explainer::words::shortened;
use explainer::{Parts, PlainPlayer};
use link::figure::{
    CAPTION_KEY, CHART_KEY, CONTROL_KEY, FROM_KEY, KEY, LABEL_KEY, PARTS_KEY, PICTURE_KEY,
    READOUT_KEY, RESULT_KEY,
};
use link::{Complaint, Link, shorten};
use sim::{Micros, time};

pub const MOST_CONTROLS: usize = 3;
pub const MOST_READOUTS: usize = 3;
pub const MOST_CAPTION_LETTERS: usize = 300;
pub const MOST_LABEL_LETTERS: usize = 60;
/// A control's target may list values with labels of their own.
const MOST_TARGET_LETTERS: usize = 1_000;

/// The time of its run at which a figure opens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Opens {
    /// At the time that the link gives.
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
    /// The chart to show, named by a question of the Explore screen and the setting on its axis,
    /// such as `balance.vnodes`.
    pub chart: Option<String>,
    /// The names of the chart's results to draw. Empty means all.
    pub results: Vec<String>,
    pub opens: Opens,
    /// Where the author's story begins, and so where the play button starts.
    pub plays_from: Micros,
    /// The keys of the picture's optional layers to draw. `None` means the topic's default layers.
    pub parts: Option<Vec<String>>,
    pub picture: Picture,
}

pub fn caption_error(caption: &str) -> Option<String> {
    length_error("a caption", caption, MOST_CAPTION_LETTERS)
}

pub fn label_error(label: &str) -> Option<String> {
    length_error("a label", label, MOST_LABEL_LETTERS)
}

/// The message for a text with more than `most` characters. `what` names the text.
fn length_error(what: &str, text: &str, most: usize) -> Option<String> {
    let letters = text.chars().count();
    if letters <= most {
        return None;
    }
    Some(format!("{what} has at most {most} characters, and this one has {letters}; shorten it"))
}

/// A complaint about the link's parameter `key=value`.
fn complaint_about(key: &str, value: &str, why: impl Into<String>) -> Complaint {
    Complaint::new(shorten(&format!("{key}={value}")), why)
}

/// Replaces line breaks and control characters, which an SVG file cannot hold, by single spaces.
fn on_one_line(text: &str) -> String {
    let is_blank = |letter: char| letter == ' ' || letter.is_control();
    let words: Vec<&str> = text.split(is_blank).filter(|word| !word.is_empty()).collect();
    words.join(" ")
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
    /// The figure in a link. `None` if the link opens a plain run or a lesson.
    pub fn of(link: &Link) -> Option<Figure> {
        if !is_in(link) {
            return None;
        }
        let (figure, _complaints) = Figure::read(link);
        Some(figure)
    }

    /// Reads as much of a figure as it can, and complains about the rest. A text that is too long
    /// is cut.
    pub fn read(link: &Link) -> (Figure, Vec<Complaint>) {
        let mut figure = Figure::default();
        let mut complaints = Vec::new();
        for (key, value) in link.parts.iter().filter(|(key, _)| is_key(key)) {
            if let Err(why) = figure.read_parameter(key, &on_one_line(value)) {
                complaints.push(complaint_about(key, value, why));
            }
        }

        // A label belongs to the control before it, so controls are dropped only after all labels
        // have been read.
        figure.controls.retain(|control| control.target.chars().count() <= MOST_TARGET_LETTERS);
        if figure.controls.len() > MOST_CONTROLS {
            figure.controls.truncate(MOST_CONTROLS);
            let why =
                format!("a figure has at most {MOST_CONTROLS} controls; the others were left out");
            complaints.push(Complaint::new(CONTROL_KEY, why));
        }
        (figure, complaints)
    }

    /// Applies one parameter of the link. A text that is too long is an error, but is stored
    /// anyway.
    fn read_parameter(&mut self, key: &str, value: &str) -> Result<(), String> {
        let mut too_long = None;
        match (key, value) {
            (KEY, "moment" | "") => self.opens = Opens::Moment,
            (KEY, "start") => self.opens = Opens::Start,
            (KEY, _) => return Err("write moment or start".into()),
            (PICTURE_KEY, "stage") => self.picture = Picture::Stage,
            (PICTURE_KEY, "diagram") => self.picture = Picture::Diagram,
            (PICTURE_KEY, _) => return Err("write stage or diagram".into()),
            (PARTS_KEY, _) => {
                let layers = value.split_terminator(',').map(|layer| layer.trim().into());
                self.parts = Some(layers.collect());
            }
            (CAPTION_KEY, _) => {
                self.caption = shortened(value, MOST_CAPTION_LETTERS);
                too_long = caption_error(value);
            }
            (CONTROL_KEY, _) => {
                self.controls.push(Control { target: value.into(), label: String::new() });
                too_long = length_error("a control", value, MOST_TARGET_LETTERS);
            }
            (READOUT_KEY, _) => {
                if self.readouts.len() == MOST_READOUTS {
                    return Err(format!("a figure has at most {MOST_READOUTS} readouts"));
                }
                self.readouts.push(value.into());
            }
            (CHART_KEY, _) => self.chart = Some(value.into()),
            (RESULT_KEY, _) => self.results.push(value.into()),
            (FROM_KEY, _) => {
                self.plays_from = time::parse(value).ok_or("write a time, such as 12s")?;
            }
            (LABEL_KEY, _) => {
                let control =
                    self.controls.last_mut().ok_or("write a label after its figure.control")?;
                control.label = shortened(value, MOST_LABEL_LETTERS);
                too_long = label_error(value);
            }
            _ => {
                let why = "after “figure.”, write caption, control, label, readout, chart, \
                           result, from, parts or picture";
                return Err(why.into());
            }
        }
        too_long.map_or(Ok(()), Err)
    }

    /// A figure that looks like a lesson's step.
    pub fn of_step(step: &Step) -> Figure {
        let without_markup = |control: &Control| Control {
            target: control.target.clone(),
            label: shortened(&prose::plain(&control.label, &[]), MOST_LABEL_LETTERS),
        };
        Figure {
            controls: step.controls.iter().take(MOST_CONTROLS).map(without_markup).collect(),
            parts: Some(step.parts.iter().map(|key| key.to_string()).collect()),
            picture: step.picture,
            plays_from: if step.until > 0 { step.link().at.unwrap_or(0) } else { 0 },
            ..Figure::default()
        }
    }

    /// The link that shows a run as this figure.
    pub fn link(&self, run: &Link) -> Link {
        let mut link = Link { lesson: None, back: None, play: false, ..run.clone() };
        // Drops an earlier figure, the text of a lesson, and the question of the Explore screen.
        link.parts.retain(|(key, _)| {
            !is_key(key) && key != crate::lesson::own::KEY && !link::is_of_explore(key)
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
            for name in &self.results {
                add(RESULT_KEY, name);
            }
        }
        if self.plays_from > 0 {
            add(FROM_KEY, &time::with_unit(self.plays_from));
        }
        if let Some(parts) = &self.parts {
            add(PARTS_KEY, &parts.join(","));
        }
        if self.picture == Picture::Diagram {
            add(PICTURE_KEY, "diagram");
        }
        link
    }

    /// Complains about each control, readout, layer or picture that the figure names but its run
    /// does not have.
    pub fn mistakes(&self, run: &dyn PlainPlayer) -> Vec<Complaint> {
        let mut complaints = Vec::new();
        for control in &self.controls {
            if let Some(why) = control.error(run) {
                complaints.push(complaint_about(CONTROL_KEY, &control.target, why));
            }
        }
        for id in &self.readouts {
            if let Some(run) = run.extras()
                && let Err(why) = readouts::find(run, id)
            {
                complaints.push(complaint_about(READOUT_KEY, id, why));
            }
        }

        let layers = Parts::keys(run.parts());
        for layer in self.parts.iter().flatten() {
            if !layers.contains(&layer.as_str()) {
                let why = format!("the parts of this picture are {}", layers.join(", "));
                complaints.push(complaint_about(PARTS_KEY, layer, why));
            }
        }
        if self.picture != self.picture_in(run) {
            complaints.push(complaint_about(
                PICTURE_KEY,
                "diagram",
                "this run has no second picture",
            ));
        }
        complaints
    }

    /// The picture that is drawn: the chosen one, or the main one if the run has no other.
    pub fn picture_in(&self, run: &dyn PlainPlayer) -> Picture {
        if run.has_diagram() { self.picture } else { Picture::Stage }
    }

    /// The keys of the optional layers that are drawn.
    pub fn parts_in(&self, run: &dyn PlainPlayer) -> Vec<&'static str> {
        let layers = run.parts();
        let Some(chosen) = &self.parts else {
            let defaults =
                layers.iter().filter(|layer| run.first_parts().has_listed(layers, layer));
            return defaults.map(|layer| layer.key).collect();
        };
        let mut keys = Parts::keys(layers);
        keys.retain(|key| chosen.iter().any(|chosen_key| chosen_key == key));
        keys
    }

    /// The time at which the figure stops playing. That is the time that the author chose, since
    /// the caption describes it. A figure that opens at the start plays all of the author's
    /// actions, and a little more.
    fn until(&self, run: &dyn PlainPlayer) -> Micros {
        if self.opens == Opens::Moment && run.now() > 0 {
            return run.now();
        }
        let last_action = run.link().actions.last().map_or(0, |(at, _)| *at);
        let latest_stop = last_action + PLAYS_SECONDS * run.meta().pace;
        let settled_at = run.settled_at();
        let stop = if settled_at > last_action { settled_at.min(latest_stop) } else { latest_stop };
        stop.max(run.now()).min(run.end())
    }

    /// The controls that fit the run, with their labels escaped for a lesson step.
    fn step_controls(&self, run: &dyn PlainPlayer) -> Vec<Control> {
        let mut controls = Vec::new();
        for control in self.controls.iter().filter(|control| control.error(run).is_none()) {
            // A step reads every label as markup, except a toggle's label.
            let is_toggle = matches!(control.input(run.schema()), Ok(Input::Toggle { .. }));
            let label = if is_toggle { control.label.clone() } else { as_markup(&control.label) };
            controls.push(Control { target: control.target.clone(), label });
        }
        controls
    }

    /// The lesson step that shows this figure. `run` must be at the time that the author chose.
    pub fn step(&self, run: &dyn PlainPlayer) -> Step {
        let until = self.until(run);
        let start = Some(self.plays_from).filter(|start| (1..until).contains(start));
        let mut link = Link { at: start, ..run.link() };
        // A reader's action is placed after all of the step's own. If one of those were later than
        // `until`, the picture would jump ahead to it.
        link.actions.retain(|(at, _)| *at <= until);
        let query =
            link::write(&link).split_once('?').map_or(String::new(), |(_, query)| query.into());

        Step {
            name: StepName::DEFAULT,
            line: 0,
            kind: StepKind::Run,
            title: "",
            lead: "",
            text: "",
            topic: run.meta().slug,
            state: query.leak(),
            until,
            ask: None,
            breaks: &[],
            charts: &[],
            parts: self.parts_in(run).leak(),
            picture: self.picture_in(run),
            fact: Fact::None,
            controls: self.step_controls(run),
            task: None,
            after_action: None,
            metadata: StepMetadata::default(),
        }
    }
}

/// Whether the figure in a link needs its topic's lazily loaded [extras](explainer::player), which
/// compute readouts and the sliders of a calculator.
pub fn needs_extras(link: &Link) -> bool {
    link.parts.iter().any(|(key, target)| {
        key == READOUT_KEY
            || key == CHART_KEY
            || (key == CONTROL_KEY && target.starts_with(Control::SHEET))
    })
}
