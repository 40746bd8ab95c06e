//! The smallest topic: a server that completes requests at a fixed rate until the user crashes it.
//! `topics/template` is a complete one.

use crate::player::{Results, Timeline};
use crate::{
    ActionButton, Actions, Assignment, Drawing, Event, Explainer, Kind, LinkAction, Meta, Readout,
    Readouts, Session, SettingRules, Simulation, Subjects, Tone, View,
};
use draw::scene::{Scene, Subject};
use serde::{Deserialize, Serialize};
use sim::{Micros, SECOND};

#[test]
fn a_link_opens_a_run_in_which_the_user_can_seek() {
    // Five requests a second, a crash after 2 s, and the clock at 3 s.
    let (link, _) = link::parse("#/server?rate=5&do=2s:crash&t=3");
    let (mut run, complaints) = Session::<World>::open(&link);
    assert!(complaints.is_empty());
    assert_eq!(run.readouts()[0].text, "10");

    run.seek(SECOND);
    assert_eq!(run.readouts()[0].text, "5");
}

crate::settings! {
    struct Settings {
        /// How many requests the server completes in a second.
        #[setting("rate", "Requests a second", Kind::linear(1, 100))]
        rate: u64 = 1,
    }
}

impl SettingRules for Settings {
    fn versus() -> Vec<Assignment> {
        vec![Setting::Rate.to(10)]
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Action {
    Crash,
}

impl LinkAction for Action {}

#[derive(Clone, Hash)]
struct World {
    rate: u64,
    now: Micros,
    crashed_at: Option<Micros>,
    events: Vec<Event>,
}

fn event(at: Micros, head: &str) -> Event {
    Event { at, head: head.into(), text: String::new(), tone: Tone::Plain, subject: None }
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = ();

    fn new(settings: &Settings, _seed: u64, _data: &()) -> World {
        let events = vec![event(0, "The server starts")];
        World { rate: settings.rate, now: 0, crashed_at: None, events }
    }

    fn advance(&mut self, to: Micros) {
        self.now = to;
    }

    fn settled(&self) -> Micros {
        self.crashed_at.unwrap_or(0)
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl Actions for World {
    fn act(&mut self, at: Micros, _crash: &Action) -> Result<(), String> {
        if self.crashed_at.is_some() {
            return Err("the server has already crashed".into());
        }
        self.crashed_at = Some(at);
        self.events.push(event(at, "The server crashes"));
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        match self.crashed_at {
            Some(_) => Vec::new(),
            None => vec![ActionButton::new("Crash the server", Action::Crash, 'c')],
        }
    }
}

impl Readouts for World {
    fn readouts(&self) -> Vec<Readout> {
        let uptime = self.crashed_at.unwrap_or(self.now);
        let completed = self.rate * uptime / SECOND;
        vec![Readout::count("completed", completed as usize, "requests were completed")]
    }
}

// This topic draws nothing, so its picture has no objects to name either.
impl Drawing for World {
    type ViewCache = ();

    fn scene(&self, _at: Micros, _view: &View, _view_cache: &mut ()) -> Scene {
        Scene::default()
    }
}

impl Subjects for World {
    const KINDS: &'static [&'static str] = &[];

    fn followable(&self) -> Vec<Subject> {
        Vec::new()
    }

    fn name(&self, _subject: Subject) -> Option<String> {
        None
    }

    fn state(&self, _subject: Subject) -> Option<String> {
        None
    }

    fn describe(&self, _at: Micros) -> String {
        "An empty picture.".into()
    }
}

impl Explainer for World {
    const META: Meta = Meta {
        slug: "server",
        title: "One server",
        question: "How many requests does a server complete before it crashes?",
        claim: "A crashed server completes no requests.",
        pace: SECOND,
        first: "",
        opening: "",
        sources: &[],
        simplified: &[],
        agreement: "",
        corrections: &[],
    };
}
