//! Makes the world of any `Topic` an `Explainer`, which is the interface through which the page
//! runs, draws and describes a topic. Most methods forward to the topic's first *lane*, the primary
//! one of the variants that run side by side. A `Subject` is an object in the picture.
//!
//! A call such as `self.advance(to)` goes to the
//! method of `World` itself, because Rust prefers that to the method of a trait.

use crate::arrivals::ImportedArrivals;
use crate::traffic::{KEYS, OWN_TIMES};
use crate::world::Lane;
use crate::{HasTraffic, Place, SubjectInfo, Topic, World, import, readouts};
use draw::chart::Chart;
use draw::scene::{Scene, Subject, Token};
use explainer::words::count;
use explainer::{
    ActionButton, Assignment, Check, Event, Explainer, Import, Meta, OwnData, Part, Ranked,
    Readout, Related, Run, SettingSpec, SettingsSchema, SharedInput, Studies, Study, View,
};
use sim::Micros;

impl<T: Topic> World<T> {
    fn subjects(&self) -> impl Iterator<Item = SubjectInfo> {
        self.first().topic.subjects(&self.first().system).into_iter()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        self.subjects().find(|info| info.subject == subject)
    }
}

impl<T: Topic> Explainer for World<T> {
    const META: Meta = T::META;
    const RELATED: &'static [Related] = T::RELATED;
    const STUDIES: Option<&'static dyn Studies<Self>> = Some(&TopicStudies);
    const SHARED_INPUT: Option<SharedInput> = Some(SharedInput { name: "traffic", keys: KEYS });
}

impl<T: Topic> explainer::Simulation for World<T> {
    type Settings = T::Settings;
    type Action = T::Action;
    type Data = Own<T>;

    fn new(settings: &T::Settings, seed: u64, own: &Own<T>) -> World<T> {
        World::build(settings, seed, own)
    }
    fn advance(&mut self, to: Micros) {
        self.advance(to);
    }
    fn settled(&self) -> Micros {
        self.end()
    }
    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl<T: Topic> explainer::Actions for World<T> {
    fn act(&mut self, _at: Micros, action: &T::Action) -> Result<(), String> {
        self.act(action)
    }
    fn action_buttons(&self) -> Vec<ActionButton<Self::Action>> {
        let Lane { topic, system } = self.first();
        [topic.action_buttons(system), system.fault_buttons(T::FEATURED_SERVER)].concat()
    }
    fn latest(settings: &T::Settings) -> Micros {
        settings.traffic().latest()
    }
    fn replaces(action: &T::Action, setting: <T::Settings as SettingsSchema>::Setting) -> bool {
        T::replaces(action, setting)
    }
    fn present_values(&self) -> Vec<Assignment> {
        let Lane { topic, system } = self.first();
        topic.present_values(system)
    }
}

impl<T: Topic> explainer::Drawing for World<T> {
    type ViewCache = ();
    const PARTS: &'static [Part] = T::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        T::scene(self, view)
    }
}

impl<T: Topic> explainer::Readouts for World<T> {
    const RANKING: &'static [Ranked] = T::RANKING;

    fn readouts(&self) -> Vec<Readout> {
        let Lane { topic, system } = self.first();
        let mut all = [topic.readouts(system), readouts::readouts(system)].concat();
        // Queueing theory assumes the traffic of the settings.
        if self.has_imported_arrivals() {
            all.retain(|readout| readout.key != "theory");
        }
        // A readout without a label is not shown.
        for readout in &mut all {
            if !T::HAS_STATIONS && readouts::ABOUT_STATIONS.contains(&readout.key) {
                readout.label.clear();
            }
        }
        if let Some(second) = self.lanes.get(1) {
            all.extend(readouts::second_lane(system, &second.system));
        }
        all
    }
    fn checks(&self) -> Vec<Check> {
        self.first().system.violations.checks(T::CHECKS)
    }
    fn charts(&self) -> Vec<Chart> {
        let Lane { topic, system } = self.first();
        let (level_name, _) = topic.level(system);
        readouts::charts(system, &topic.lane_name(), level_name)
    }
}

impl<T: Topic> explainer::Subjects for World<T> {
    const KINDS: &'static [&'static str] = T::KINDS;

    fn followable(&self) -> Vec<Subject> {
        self.subjects()
            .map(|info| info.subject)
            .filter(|subject| *subject != Place::Clients.subject())
            .collect()
    }
    fn name(&self, subject: Subject) -> Option<String> {
        self.subject_info(subject).map(|info| info.name)
    }
    fn state(&self, subject: Subject) -> Option<String> {
        self.subject_info(subject).map(|info| info.state)
    }
    fn describe(&self, _at: Micros) -> String {
        let lane = |Lane { topic, system }: &Lane<T>| {
            let name = topic.lane_name();
            let total = system.stats.total;
            format!(
                "{name}: of {} attempts, {} passed, {} were refused and {} failed.",
                total.sent, total.good, total.refused, total.failed
            )
        };
        let subjects =
            self.followable().into_iter().take(8).filter_map(|subject| self.about(subject));
        let sentences: Vec<String> = self.lanes.iter().map(lane).chain(subjects).collect();
        sentences.join(" ")
    }
    fn ink(&self, subject: Subject) -> Option<Token> {
        self.subject_info(subject)?.hue
    }
}

struct TopicStudies;

impl<T: Topic> Studies<World<T>> for TopicStudies {
    fn studies(&self, _run: &Run<World<T>>) -> Vec<Box<dyn Study>> {
        T::studies()
    }
}

/// The reader's own request times, and what the topic keeps of a pasted configuration.
#[derive(Clone)]
pub struct Own<T: Topic> {
    pub(crate) times: ImportedArrivals,
    pub(crate) setup: T::Setup,
}

impl<T: Topic> Default for Own<T> {
    fn default() -> Own<T> {
        Own { times: ImportedArrivals::default(), setup: T::Setup::default() }
    }
}

impl<T: Topic> OwnData for Own<T> {
    const IMPORTS: &'static [Import] = T::IMPORTS;
    fn adopt(&mut self, made: Box<dyn std::any::Any>) {
        match made.downcast() {
            Ok(times) => self.times = *times,
            Err(other) => self.setup.adopt(other),
        }
    }
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let (mut parts, mut left_out) = self.setup.to_link();
        match self.times.len() {
            0 => {}
            1..=import::MOST_IN_LINK => parts.push((OWN_TIMES, import::to_link(&self.times))),
            many => left_out = Some(count(many, "request time")),
        }
        (parts, left_out)
    }
    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        match key {
            OWN_TIMES => Some(import::from_link(value).map(|read| self.times = read)),
            _ => self.setup.read_link(key, value),
        }
    }
    fn replaces(&self, setting: &SettingSpec) -> bool {
        (!self.times.is_empty() && matches!(setting.key, "rate" | "users" | "heavy"))
            || self.setup.replaces(setting)
    }
    fn setting_chosen(&mut self, setting: &SettingSpec) {
        if setting.key == "arrivals" {
            self.times = ImportedArrivals::default();
        }
        self.setup.setting_chosen(setting);
    }
}
