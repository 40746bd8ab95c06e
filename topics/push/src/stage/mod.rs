//! The five scenes. A stage holds a whole run of its model, and answers questions about any moment
//! of it. An action makes a new stage with the same past.

pub mod deploy;
pub mod lanes;
pub mod relay;
pub mod server;
pub mod tabs;

use crate::model::Ms;
use crate::settings::{Action, Settings, Show};
use draw::scene::Subject;
use explainer::words::bytes_and_unit;
use explainer::{ActionButton, Check, Event, Readout, Tone, View};
use sim::{MS, Micros};
use sketch::Sketch;
use std::rc::Rc;

/// Every run ends after five minutes.
pub const END: Ms = 300_000;

/// A new stage, and the caption of the action that made it.
pub type Acted = Result<(Rc<dyn Stage>, Event), String>;

/// Something in the picture that the reader can follow, with its state in words.
pub struct Followable {
    pub subject: Subject,
    pub name: String,
    pub state: String,
}

pub trait Stage {
    /// The run that results if the reader acts at a moment, or why the action is impossible.
    fn after(&self, at: Ms, action: Action) -> Acted;
    /// The captions of the whole run, in any order. The first is at time 0.
    fn captions(&self) -> Vec<Event>;
    /// When nothing more happens.
    fn settled(&self) -> Ms {
        END
    }
    fn followables(&self, now: Ms) -> Vec<Followable>;
    fn checks(&self, now: Ms) -> Vec<Check>;
    fn readouts(&self, now: Ms) -> Vec<Readout>;
    fn action_buttons(&self, now: Ms) -> Vec<ActionButton<Action>>;
    fn draw(&self, sketch: &mut Sketch, view: &View, now: Ms);
}

pub fn new(settings: &Settings, seed: u64) -> Rc<dyn Stage> {
    match settings.show {
        Show::Lanes => Rc::new(lanes::Lanes::new(settings, seed)),
        Show::Tabs => Rc::new(tabs::Tabs::new(settings)),
        Show::Deploy => Rc::new(deploy::Deploy::new(settings, seed, deploy::FIRST)),
        Show::Relay => Rc::new(relay::Room::new(settings)),
        Show::Server => Rc::new(server::Server::new(settings, seed)),
    }
}

pub fn micros(at: Ms) -> Micros {
    Micros::from(at) * MS
}

pub fn millis(length: Micros) -> Ms {
    (length / MS) as Ms
}

pub fn seconds(length: Ms) -> String {
    explainer::words::seconds(micros(length))
}

pub fn duration(length: Ms) -> String {
    explainer::words::duration(micros(length))
}

/// A readout whose value is in bytes, and whose text is in the unit that fits.
fn size_readout(key: &'static str, bytes: u64, label: &str) -> Readout {
    let (text, unit) = bytes_and_unit(bytes);
    Readout { key, value: Some(bytes as f64), text, unit, label: label.into() }
}

fn caption(at: Ms, tone: Tone, head: impl Into<String>, text: impl Into<String>) -> Event {
    Event { at: micros(at), head: head.into(), text: text.into(), tone, subject: None }
}

fn in_other_scene(action: Action) -> Acted {
    let show = match action {
        Action::Event | Action::Offline(_) => "lanes",
        Action::Open | Action::Close(_) => "tabs",
        Action::Deploy => "deploy",
        Action::Slow(_) | Action::Burst => "server",
        Action::Say | Action::Cut(_) => "relay",
    };
    Err(format!("this action belongs to another scene; set show={show}"))
}

/// Random moments until the end of the run, or none if `mean_gap` is 0. Each gap is at least a
/// quarter of the mean, so that the moments can be told apart.
fn random_times(random: &mut sim::random::Stream, mean_gap: Ms) -> Vec<Ms> {
    let next = |at: &Ms| Some(at + mean_gap / 4 + random.below(mean_gap * 3 / 2));
    std::iter::successors(Some(0), next)
        .skip(1)
        .take_while(|at| mean_gap > 0 && *at < END)
        .collect()
}
