//! The system at one moment, and the actions that change it.
//!
//! Nothing happens by itself. Each action changes the [`System`], evaluates the sheet of loads
//! again (see `crate::sheet`), and logs one event.

use crate::settings::{Growth, MOST_USERS, Settings};
use crate::sheet::{Estimate, format_three_digits};
use crate::stages::{STAGES, Stage};
use crate::subjects;
use estimate::number;
use explainer::map::Component;
use explainer::words::within;
use explainer::{Event, Simulation, Tone};
use link::Link;
use serde::{Deserialize, Serialize};
use sim::{Micros, SECOND};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Action {
    /// Sets the number of daily users.
    Users(u32),
    /// Builds the stage with this key.
    Add(String),
    /// Causes the failure with this key.
    Crash(String),
    Repair,
    /// Sends this percentage of all writes to a single row.
    Hot(u32),
    /// Replaces every machine by one with this many times the capacity that the settings name.
    Resize(u32),
}

impl explainer::LinkAction for Action {}

/// The size of the largest machine that can be bought, as a multiple of the first one.
pub const MAX_MACHINE_SIZE: u32 = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Failure {
    Web,
    Database,
    Cache,
    Site,
}

impl Failure {
    pub const ALL: [Failure; 4] = [Failure::Web, Failure::Database, Failure::Cache, Failure::Site];

    /// The argument of `Action::Crash`.
    pub fn key(self) -> &'static str {
        match self {
            Failure::Web => "web",
            Failure::Database => "database",
            Failure::Cache => "cache",
            Failure::Site => "site",
        }
    }

    pub fn name(self) -> &'static str {
        match self {
            Failure::Web => "A web server crashes",
            Failure::Database => "A primary database crashes",
            Failure::Cache => "The cache restarts empty",
            Failure::Site => "The data centre fails",
        }
    }

    /// The action that causes this failure.
    pub fn action(self) -> Action {
        Action::Crash(self.key().into())
    }
}

#[derive(Clone, Debug, Hash)]
pub struct System {
    pub users: u32,
    /// The components that stages have added, one bit for each.
    built: u16,
    pub failure: Option<Failure>,
    /// The percentage of all writes that go to a single row.
    pub hot_percent: u32,
    /// The capacity of each machine, as a multiple of what the settings name.
    pub machine_size: u32,
}

fn bit_of(stage: &Stage) -> u16 {
    1 << stage.adds as u16
}

impl System {
    /// Whether a component is built. For the database: whether it has a machine of its own.
    pub fn has(&self, component: Component) -> bool {
        Stage::of(component).is_none_or(|stage| self.built & bit_of(stage) != 0)
    }

    fn build(&mut self, stage: &Stage) {
        self.built |= bit_of(stage);
    }

    /// Whether a component is in the picture.
    pub fn shows(&self, component: Component) -> bool {
        component == Component::Database || self.has(component)
    }
}

/// The system as it was before the latest action. The picture animates the change from it.
#[derive(Clone)]
pub struct Before {
    pub system: System,
    pub estimate: Rc<Estimate>,
}

#[derive(Clone)]
pub struct World {
    pub settings: Settings,
    pub system: System,
    pub estimate: Rc<Estimate>,
    /// The component that the latest event has added.
    pub newest: Option<Component>,
    /// `None` until an action comes after the start of the run.
    pub before: Option<Before>,
    pub events: Rc<Vec<Event>>,
}

impl Hash for World {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.settings, &self.system, &self.events).hash(state);
    }
}

impl Simulation for World {
    type Settings = Settings;
    type Action = Action;
    type Data = ();

    fn new(settings: &Settings, _seed: u64, (): &()) -> World {
        let system = System {
            users: settings.users,
            built: 0,
            failure: None,
            hot_percent: 0,
            machine_size: 1,
        };
        let estimate = Rc::new(Estimate::of(settings, &system));
        let mut world = World {
            settings: settings.clone(),
            system,
            estimate,
            newest: None,
            before: None,
            events: Rc::default(),
        };
        // Even with manual growth, the system starts with all that its users need.
        world.grow(0, Growth::Automatic);
        world
    }

    fn advance(&mut self, _to: Micros) {}

    fn settled(&self) -> Micros {
        self.events.last().map_or(0, |event| event.at) + 3 * SECOND
    }

    fn events(&self) -> &[Event] {
        &self.events
    }
}

impl World {
    pub fn apply(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let mut newest = None;
        let head = match action {
            Action::Users(users) => {
                self.system.users = within(*users, 1..=MOST_USERS, "the number of users")?;
                self.compute();
                self.grow(at, self.settings.growth);
                return Ok(());
            }
            Action::Add(key) => {
                let stage = find_stage(key)?;
                self.may_add(stage)?;
                self.system.build(stage);
                newest = Some(stage.adds);
                format!("The system gets {}.", stage.name)
            }
            Action::Crash(key) => self.crash(key)?,
            Action::Repair => {
                if self.system.failure.take().is_none() {
                    return Err("nothing has failed, so there is nothing to repair".into());
                }
                "The failure is repaired.".into()
            }
            Action::Hot(percent) => {
                self.system.hot_percent =
                    within(*percent, 0..=100, "the percentage of writes to one row")?;
                match percent {
                    0 => "Writes are spread evenly again.".into(),
                    _ => format!("One row gets {percent}% of all writes."),
                }
            }
            Action::Resize(size) => {
                self.system.machine_size =
                    within(*size, 1..=MAX_MACHINE_SIZE, "the size of a machine")?;
                match *size {
                    1 => "Machines have their first size again.".into(),
                    MAX_MACHINE_SIZE => {
                        format!("The largest machine on sale: {size} times the capacity.")
                    }
                    _ => format!("A larger machine: {size} times the capacity."),
                }
            }
        };

        self.newest = newest;
        self.compute();
        self.log(at, head, self.status_sentence());
        Ok(())
    }

    /// Causes the failure with this key, and returns the heading of its event.
    fn crash(&mut self, key: &str) -> Result<String, String> {
        let failure = Failure::ALL.into_iter().find(|failure| failure.key() == key);
        let failure = failure.ok_or("name what fails: web, database, cache or site")?;
        self.may_fail(failure)?;
        self.system.failure = Some(failure);

        let is_only_machine = !self.system.has(Component::Database)
            && matches!(failure, Failure::Web | Failure::Database);
        Ok(if is_only_machine {
            "The only machine crashes.".into()
        } else {
            format!("{}.", failure.name())
        })
    }

    /// Checks that a stage is not built yet, and that the stage which it needs is.
    pub fn may_add(&self, stage: &Stage) -> Result<(), String> {
        if self.system.has(stage.adds) {
            return Err(format!("the system already has {}; choose another part", stage.name));
        }
        let needed = match stage.adds {
            Component::Balancer | Component::Replicas | Component::Functions => {
                Stage::of(Component::Database)
            }
            Component::Shards => Stage::of(Component::Functions),
            _ => None,
        };
        match needed.filter(|needed| !self.system.has(needed.adds)) {
            Some(needed) => {
                Err(format!("this part needs another one; use add({}) first", needed.key))
            }
            None => Ok(()),
        }
    }

    pub fn may_fail(&self, failure: Failure) -> Result<(), &'static str> {
        if self.system.failure.is_some() {
            return Err("only one part can fail at a time; repair the failed one first");
        }
        if failure == Failure::Cache && !self.system.has(Component::Cache) {
            return Err("the system has no cache; add one first");
        }
        Ok(())
    }

    /// Evaluates the sheet for the present system.
    fn compute(&mut self) {
        self.estimate = Rc::new(Estimate::of(&self.settings, &self.system));
    }

    /// How many machines the system would have if it got all that its users need.
    pub fn machines_needed(&self) -> f64 {
        let settings = Settings { users: self.system.users, ..self.settings.clone() };
        World::new(&settings, 0, &()).estimate.value("machines")
    }

    /// The stages that are needed but not built.
    pub fn missing(&self) -> impl Iterator<Item = &'static Stage> {
        STAGES
            .iter()
            .filter(|stage| stage.is_needed(&self.estimate) && !self.system.has(stage.adds))
    }

    /// Logs an event for the current number of users. With automatic growth, it first adds the
    /// components that they need.
    fn grow(&mut self, at: Micros, growth: Growth) {
        let added: Vec<&Stage> = match growth {
            Growth::Automatic => self.missing().collect(),
            Growth::Manual => Vec::new(),
        };
        for stage in &added {
            self.system.build(stage);
        }
        self.compute();

        // The event names the stage whose limit was passed last, which is the one least exceeded.
        let latest = if self.settings.adds_parts() {
            let ratio = |stage: &Stage| stage.load_ratio(&self.estimate);
            added.into_iter().min_by(|a, b| ratio(a).total_cmp(&ratio(b)))
        } else {
            None
        };
        self.newest = latest.map(|stage| stage.adds);
        let users = users_in_words(self.system.users);
        let (head, text) = match latest {
            Some(stage) => (format!("{users}: {}.", stage.name), stage.reason(&self.estimate)),
            None if self.system.built == 0 => {
                (format!("{users}: one server."), self.status_sentence())
            }
            None => (users + ".", self.status_sentence()),
        };
        self.log(at, head, text);
    }

    fn log(&mut self, at: Micros, head: String, text: String) {
        let tone = if self.unreachable() > 0.0 || self.overload().is_some() {
            Tone::Bad
        } else {
            Tone::Plain
        };
        Rc::make_mut(&mut self.events).push(Event {
            at,
            head,
            text,
            tone,
            subject: self.newest.map(subjects::subject),
        });
    }

    /// The share of all requests that find no machine to answer them.
    pub fn unreachable(&self) -> f64 {
        match self.system.failure {
            Some(Failure::Web) if !self.system.has(Component::Balancer) => 1.0,
            Some(Failure::Site) if !self.system.has(Component::SecondSite) => 1.0,
            Some(Failure::Database) if !self.system.has(Component::Replicas) => {
                1.0 / self.estimate.value("primaries")
            }
            _ => 0.0,
        }
    }

    /// The share of all sessions that were stored only on a crashed web server.
    pub fn logged_out(&self) -> f64 {
        let loses =
            self.system.failure == Some(Failure::Web) && !self.system.has(Component::Sessions);
        if loses { 1.0 / self.estimate.value("web_servers") } else { 0.0 }
    }

    /// A sentence about the first part that needs more than its capacity.
    pub fn overload(&self) -> Option<String> {
        let web = if self.system.has(Component::Database) { "A web server" } else { "The machine" };
        let parts = [
            ("web_load", web),
            ("database_load", "A database machine"),
            ("link_load", "The internet link"),
        ];
        let (line, name) =
            parts.into_iter().find(|(line, _)| self.estimate.value(line) > 1.0 + 1e-9)?;
        let template = format!("{name} is overloaded: it needs {{{line}}} of its capacity.");
        Some(self.estimate.fill_template(&template))
    }

    /// How the system copes, in a sentence.
    pub fn status_sentence(&self) -> String {
        let percent = |share: f64| format_three_digits(100.0 * share);
        if self.unreachable() > 0.0 {
            return format!(
                "No other machine can take over, so {}% of the requests fail.",
                percent(self.unreachable())
            );
        }
        if let Some(overload) = self.overload() {
            return overload;
        }
        match self.system.failure {
            Some(Failure::Web) if self.logged_out() > 0.0 => {
                format!(
                    "The site stays up, but {}% of the users lose their session.",
                    percent(self.logged_out())
                )
            }
            Some(Failure::Web) => {
                "The other servers take over, and read the sessions from the store.".into()
            }
            Some(Failure::Database) => "A replica is promoted, and takes the writes.".into(),
            Some(Failure::Site) => "DNS sends all users to the second data centre.".into(),
            Some(Failure::Cache) | None => self.calm_sentence(),
        }
    }

    fn calm_sentence(&self) -> String {
        // With manual growth, finding the limit is the reader's task.
        if self.system.built == 0 && self.settings.adds_parts() {
            let most = format_three_digits(STAGES[0].threshold(&self.estimate));
            return format!(
                "One machine runs the web server and the database. It is enough for {most} daily \
         users."
            );
        }
        self.estimate
            .fill_template("Every part copes with the peak of {requests} requests a second.")
    }

    /// The first round number of users that needs a stage. `None`: the stage is never needed within
    /// `MOST_USERS`.
    pub fn users_for(&self, stage: &Stage) -> Option<u32> {
        // One per cent more than the threshold, so that load and limit differ in the three digits
        // that are shown.
        let least = Some(stage.threshold(&self.estimate) * 1.01)
            .filter(|users| *users < f64::from(MOST_USERS))?;
        // Round up to two significant digits.
        let step = number::ten((number::magnitude(least) - 1).max(0));
        Some((libm::ceil(least / step) * step) as u32)
    }
}

fn find_stage(key: &str) -> Result<&'static Stage, String> {
    STAGES.iter().find(|stage| stage.key == key).ok_or_else(|| {
        let keys = STAGES.each_ref().map(|stage| stage.key).join(", ");
        format!("name one of these parts: {keys}")
    })
}

pub fn users_in_words(users: u32) -> String {
    number::words(f64::from(users)) + if users == 1 { " user" } else { " users" }
}

impl World {
    /// A link that opens the assumptions behind this system in the capacity explainer.
    pub fn sheet_link(&self) -> String {
        let parts = vec![
            ("show".into(), "quantities".into()),
            ("sheet".into(), self.estimate.needs.clone()),
        ];
        link::write(&Link { slug: "capacity".into(), parts, ..Link::default() })
    }
}
