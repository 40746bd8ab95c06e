//! The simulation's state: the same site in seven stores, one for each layout.
//!
//! An action runs an operation, or a *mix* of many, on all stores at once. It is animated by adding
//! steps to a `Story`: each call of `story.record` records the current state, with a caption and a
//! duration.

use crate::choice::{Comparison, Needs, Question, Round};
use crate::import::{EMPTY, Mix, Requirements, Task};
use crate::model::{
    Collection, Cost, Field, Layout, Operation, Place, Site, Store, Touch, Trace, Value,
};
use crate::readouts::Invariant;
use crate::settings::{Action, Settings};
use crate::words;
use explainer::Tone;
use explainer::settings::Choice;
use explainer::words::count;
use sim::random::stream;
use sim::{MS, Micros};
use std::collections::BTreeMap;
use std::rc::Rc;
use steps::{Step, Story, Structure};

/// The durations of the animation's steps.
const RUNNING: Micros = 2_500 * MS;
const BATCH: Micros = 700 * MS;
const TOUR_STOP: Micros = 2_000 * MS;
const ROUND: Micros = 800 * MS;
const RESULT: Micros = 400 * MS;

#[derive(Clone, Hash)]
pub struct Stores {
    pub settings: Settings,
    pub seed: u64,
    pub mix: Mix,
    pub needs: Needs,
    /// How far the choice of a store has come, while that is shown.
    pub round: Option<Round>,
    /// The data as it should be, against which answers are checked.
    pub site: Rc<Site>,
    /// In the order of `Layout::EVERY`.
    pub stores: Rc<Vec<Store>>,
    pub activity: Activity,
    /// The layout at which the tour of all layouts has last stopped.
    pub toured: Option<Layout>,
    /// Whether the activity has run to its end.
    pub is_done: bool,
    /// The layouts that have given a wrong answer in this activity.
    pub wrong: Vec<Layout>,
}

/// The latest thing that ran. Its lists have an entry for each layout.
#[derive(Clone, Hash)]
pub enum Activity {
    None,
    One { operation: Operation, answer: Vec<Value>, traces: Rc<Vec<Trace>> },
    Mix { task: Task, usages: Rc<Vec<Usage>> },
}

/// What has been touched in one store.
#[derive(Clone, Default, Hash)]
pub struct Usage {
    pub cost: Cost,
    pub cells: BTreeMap<Place, CellUsage>,
}

/// How one cell has been used.
#[derive(Clone, Copy, Default, Hash)]
pub struct CellUsage {
    pub times: u32,
    pub is_written: bool,
    pub is_jump: bool,
}

impl Usage {
    fn add(&mut self, touches: &[Touch]) {
        self.cost.add(touches);
        for touch in touches {
            let usage = self.cells.entry(touch.place).or_default();
            usage.times += 1;
            usage.is_written |= touch.is_write;
            usage.is_jump |= touch.is_jump;
        }
    }
}

impl Structure for Stores {
    type Settings = Settings;
    type Operation = Action;
    type Detail = ();
    type Data = Requirements;

    fn new(settings: &Settings, seed: u64, requirements: &Requirements) -> Stores {
        let Requirements { mix, needs } = *requirements;
        let site = Site::random(settings.users, settings.posts, seed);
        let stores = Layout::EVERY
            .map(|layout| Store::new(layout, &site, settings.indexes, settings.copies));
        let site = Rc::new(site);
        let stores = Rc::new(stores.to_vec());
        let settings = settings.clone();
        Stores {
            settings,
            seed,
            mix,
            needs,
            round: None,
            site,
            stores,
            activity: Activity::None,
            toured: None,
            is_done: false,
            wrong: Vec::new(),
        }
    }

    fn introduction(&self) -> (String, String) {
        let text = "Users live in cities, follow each other and write posts. A post has its \
                    author’s colour.";
        ("A small site".into(), text.into())
    }
}

impl Stores {
    pub fn store(&self, layout: Layout) -> Option<&Store> {
        self.stores.get(layout as usize)
    }

    /// The cells that a single operation has touched when a share of its time has passed. All
    /// layouts touch cells at the same speed, so the one with the fewest is done first.
    fn touches(&self, layout: Layout, progress: f32) -> &[Touch] {
        let Activity::One { traces, .. } = &self.activity else { return &[] };
        let all =
            |layout: Layout| traces.get(layout as usize).map_or(&[][..], |trace| &trace.touches);
        let longest =
            self.settings.shown().into_iter().map(|layout| all(layout).len()).max().unwrap_or(0);
        let so_far = (progress * (longest + 1) as f32) as usize;
        match all(layout).get(..so_far) {
            Some(touched) if !self.is_done => touched,
            _ => all(layout),
        }
    }

    /// The cells of a store that have been touched, when this share of the current step has passed.
    pub fn usage(&self, layout: Layout, progress: f32) -> Usage {
        let mut usage = match &self.activity {
            Activity::Mix { usages, .. } => {
                usages.get(layout as usize).cloned().unwrap_or_default()
            }
            _ => Usage::default(),
        };
        usage.add(self.touches(layout, progress));
        usage
    }

    pub fn cost(&self, layout: Layout, progress: f32) -> Cost {
        let mut cost = match &self.activity {
            Activity::Mix { usages, .. } => {
                usages.get(layout as usize).map(|usage| usage.cost).unwrap_or_default()
            }
            _ => Cost::default(),
        };
        cost.add(self.touches(layout, progress));
        cost
    }

    /// The shown layouts with the lowest cost, once the activity is over. A wrong answer does not
    /// win.
    pub fn cheapest(&self) -> Vec<Layout> {
        let total = |layout: Layout| self.cost(layout, 1.0).total(self.settings.jump);
        if !self.is_done {
            return Vec::new();
        }
        let mut layouts = self.settings.shown();
        layouts.retain(|layout| !self.wrong.contains(layout));
        let least = layouts.iter().map(|layout| total(*layout)).min();
        layouts.retain(|layout| Some(total(*layout)) == least);
        layouts
    }

    /// The grounds for choosing a store, once the whole mix has run.
    pub fn comparison(&self) -> Option<Comparison> {
        if !self.is_done || !matches!(self.activity, Activity::Mix { .. }) {
            return None;
        }
        Some(Comparison {
            needs: self.needs,
            mix: self.mix,
            indexes: self.settings.indexes,
            costs: Layout::EVERY.map(|layout| self.cost(layout, 1.0).total(self.settings.jump)),
            wrong: self.wrong.clone(),
        })
    }

    /// Like `comparison`, but `None` while the animation of the choice has not reached its last
    /// round.
    pub fn finished_comparison(&self) -> Option<Comparison> {
        match self.round {
            None | Some(Round::Costs) => self.comparison(),
            Some(Round::Start | Round::Asked(_)) => None,
        }
    }

    /// Whether the activity is a single operation that writes nothing.
    pub fn is_query(&self) -> bool {
        let Activity::One { operation, answer, .. } = &self.activity else { return false };
        words::answer(*operation, answer).is_some()
    }

    /// Whether a cell is a copy of a city that its author has left.
    pub fn is_stale(&self, place: Place, value: Value) -> bool {
        let is_copy = value.field == Field::City
            && matches!(place.collection, Collection::Posts | Collection::CopiedCities);
        let post = self.site.posts.get(place.record as usize);
        is_copy && post.is_some_and(|post| self.site.city_of(post.author) != Some(value.number))
    }

    /// The number of the user with this letter.
    pub fn user(&self, name: &str) -> Result<u32, String> {
        let users = self.site.users.len() as u32;
        let user = (0..users).find(|user| words::user(*user).eq_ignore_ascii_case(name.trim()));
        user.ok_or_else(|| {
            format!("a user is one letter from A to {}", words::user(users.saturating_sub(1)))
        })
    }

    /// Runs an operation in every store. Returns the right answer, and what each store did.
    fn run(&mut self, operation: Operation) -> (Vec<Value>, Vec<Trace>) {
        let answer = Rc::make_mut(&mut self.site).run(operation);
        let traces: Vec<_> =
            Rc::make_mut(&mut self.stores).iter_mut().map(|store| store.run(operation)).collect();
        for (layout, trace) in Layout::EVERY.into_iter().zip(&traces) {
            if trace.answer != answer && !self.wrong.contains(&layout) {
                self.wrong.push(layout);
            }
        }
        (answer, traces)
    }

    pub fn play_operation(&mut self, operation: Operation, story: &mut Story<Stores>) {
        self.is_done = false;
        self.wrong = Vec::new();
        self.round = None;
        let (answer, traces) = self.run(operation);
        let why = words::disagreement(operation, &answer, &traces);
        self.activity = Activity::One { operation, answer, traces: Rc::new(traces) };
        story
            .record(self, step(RUNNING).saying(words::title(operation), words::purpose(operation)));
        self.play_result(why, story);
    }

    /// Introduces the layouts one after the other.
    pub fn play_tour(&mut self, story: &mut Story<Stores>) {
        self.activity = Activity::None;
        self.is_done = false;
        self.wrong = Vec::new();
        self.round = None;
        for layout in Layout::EVERY {
            self.toured = Some(layout);
            story.record(self, step(TOUR_STOP).saying(layout.label(), words::arrangement(layout)));
        }
    }

    pub fn play_mix(&mut self, story: &mut Story<Stores>) -> Result<(), String> {
        let why = self.run_mix(self.needs, &mut |stores, task| {
            let times = count(stores.mix.times(task) as usize, "time");
            let text = format!("This part of the mix runs {times} in every layout.");
            story.record(stores, step(BATCH).saying(task.label(), text));
        })?;
        self.play_result(why, story);
        Ok(())
    }

    /// Runs the mix without showing it, and then shows the rounds in which a store is chosen.
    pub fn play_choice(&mut self, needs: Needs, story: &mut Story<Stores>) -> Result<(), String> {
        if let Some(why) = self.run_mix(needs, &mut |_, _| {})? {
            story.violate(Invariant::Same, why);
        }
        self.is_done = true;
        let comparison = self.comparison().ok_or(EMPTY)?;

        let mut rounds = vec![Round::Start];
        rounds.extend(Question::all().map(Round::Asked));
        rounds.push(Round::Costs);
        for round in rounds {
            self.round = Some(round);
            let (head, text) = comparison.caption(round);
            story.record(self, step(ROUND).saying(head, text));
        }
        Ok(())
    }

    /// Starts again with these needs, and runs the mix. Returns the first disagreement between the
    /// layouts.
    fn run_mix(
        &mut self,
        needs: Needs,
        after_task: &mut dyn FnMut(&Stores, Task),
    ) -> Result<Option<String>, String> {
        let mix = self.mix;
        if mix.tasks().next().is_none() {
            return Err(EMPTY.into());
        }
        *self = Stores::new(&self.settings, self.seed, &Requirements { mix, needs });
        let mut usages = vec![Usage::default(); Layout::EVERY.len()];
        let mut why = None;
        for (task, times) in mix.tasks() {
            let mut random = stream(self.seed, task.word());
            for _ in 0..times {
                let operation = task.random(&self.site, &mut random);
                let (answer, traces) = self.run(operation);
                why = why.or_else(|| words::disagreement(operation, &answer, &traces));
                for (usage, trace) in usages.iter_mut().zip(&traces) {
                    usage.add(&trace.touches);
                }
            }
            self.activity = Activity::Mix { task, usages: Rc::new(usages.clone()) };
            after_task(self, task);
        }
        Ok(why)
    }

    fn play_result(&mut self, disagreement: Option<String>, story: &mut Story<Stores>) {
        self.is_done = true;
        let result = match disagreement {
            Some(why) => {
                story.violate(Invariant::Same, why.clone());
                step(RESULT).saying("The answers differ", why).in_tone(Tone::Bad)
            }
            None => {
                let (head, text) = words::result(self);
                step(RESULT).saying(head, text)
            }
        };
        story.record(self, result);
    }
}

fn step(duration: Micros) -> Step<()> {
    Step::new(steps::Touch::Visited, ()).lasting(duration)
}
