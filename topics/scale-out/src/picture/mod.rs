//! The picture. Requests flow from a crowd on the left through a data centre to its databases on
//! the right. Every quantity is a shape: users are a crowd, traffic is the width of a stream, and
//! load is a level against a limit.

mod cache;
mod crowd;
mod databases;
mod files;
mod jobs;
mod labels;
mod layout;
mod limits;
mod machines;
mod notes;
mod ocean;
mod sessions;
mod shards;
mod site;
mod streams;
mod web;

use crate::subjects;
use crate::world::{Action, Failure, World};
use draw::motion::{between, ease, lerp};
use draw::scene::{Scene, Token};
use explainer::map::{COMPONENTS, Component};
use explainer::{Drawing, Part, View};
use layout::{Layout, Zoom};
use sim::{MS, Micros};
use sketch::{Area, Point, Sketch};

const REQUESTS: Token = Token::Blue;
const READS: Token = Token::Sky;
const WRITES: Token = Token::Orange;
const FILES: Token = Token::Pink;
const JOBS: Token = Token::Gold;
const CELEBRITY: Token = Token::Pink;

/// How long shapes take to reach their new size after an action.
const CHANGE: Micros = 800 * MS;

struct Picture<'a> {
    sketch: Sketch,
    em: f32,
    world: &'a World,
    layout: Layout,
    at: Micros,
    /// The time since the latest event.
    age: Micros,
    /// How far the shapes have come from `World::before`, from 0 to 1.
    progress: f32,
    /// For each of `COMPONENTS` that has been drawn: where the line of a note about it ends.
    spots: [Option<Point>; COMPONENTS.len()],
}

impl Picture<'_> {
    /// Streams come before the things in which they end, and important labels before the others.
    fn draw(&mut self) {
        let web = self.web_area();
        match self.layout.zoom {
            Zoom::WholeSite => self.whole_site(web),
            Zoom::Machine | Zoom::Servers => {
                self.request_streams(web);
                self.session_store(web);
                self.web_servers(web);
                self.near_users();
                self.balancer();
            }
            Zoom::Data => {
                let databases = self.database_plan();
                self.query_streams(web, &databases);
                self.cache(&databases);
                self.databases(&databases);
                self.web_servers(web);
                self.query_rates(&databases);
            }
            Zoom::Shards => {
                self.shards(web);
                self.web_servers(web);
            }
        }
        self.limits();
        self.note();
    }

    fn whole_site(&mut self, web: Area) {
        let databases = self.database_plan();
        self.ocean();
        self.data_centre();
        self.request_streams(web);
        self.query_streams(web, &databases);
        self.static_files();
        self.slow_jobs(web);
        self.session_store(web);
        self.cache(&databases);
        self.databases(&databases);
        self.web_servers(web);
        self.near_users();
        self.balancer();
        self.dns();
        self.distant_continent();
        self.query_rates(&databases);
        self.data_centre_footer();
    }

    fn has(&self, component: Component) -> bool {
        self.world.system.has(component)
    }

    fn has_failed(&self, failure: Failure) -> bool {
        self.world.system.failure == Some(failure)
    }

    fn value(&self, line: &str) -> f32 {
        self.world.estimate.value(line) as f32
    }

    fn value_before(&self, line: &str) -> f32 {
        self.world
            .before
            .as_ref()
            .map_or(&self.world.estimate, |before| &before.estimate)
            .value(line) as f32
    }

    /// A value of the sheet on its way from before the latest action. Shapes use it; words tell the
    /// new value at once.
    fn moving(&self, line: &str) -> f32 {
        lerp(self.value_before(line), self.value(line), self.progress)
    }

    /// A number of machines, on its way like `moving`.
    fn moving_count(&self, line: &str) -> usize {
        libm::roundf(self.moving(line)) as usize
    }

    /// Lets the reader point at a component. Call it before the component is drawn.
    fn thing(&mut self, component: Component, area: Area) {
        self.sketch.hit_area(area, subjects::subject(component), &self.description(component));
    }

    fn description(&self, component: Component) -> String {
        format!("{}: {}", component.names()[0], self.world.detail(component))
    }

    /// Makes an area the handle that causes a failure, or repairs it.
    fn failure_handle(&mut self, area: Area, failure: Failure, label: &str) {
        if self.has_failed(failure) {
            self.sketch.handle(area, "Repair the failure", &Action::Repair);
        } else if self.world.may_fail(failure).is_ok() {
            self.sketch.handle(area, label, &failure.action());
        }
    }

    fn set_spot(&mut self, component: Component, at: Point) {
        self.spots[component as usize] = Some(at);
    }
}

explainer::parts! {
    pub enum Extra {
        Sessions = Part::button("sessions", "Sessions").shown_first(),
        Files = Part::button("files", "Static files").shown_first(),
        Jobs = Part::button("jobs", "Slow jobs").shown_first(),
        Ocean = Part::button("ocean", "Distant users").shown_first(),
        Trips = Part::button("trips", "Round trips"),
        Data = Part::button("data", "Databases close up"),
        Limits = Part::button("limits", "Limits ahead").shown_first(),
        Zoom = Part::for_steps("zoom"),
        RoomToGrow = Part::for_steps("room-to-grow"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, (): &mut ()) -> Scene {
        let sketch = Sketch::new(view);
        let age = at.saturating_sub(self.events.last().map_or(0, |event| event.at));
        let progress = if self.before.is_some() { ease(between(age, 0, CHANGE)) } else { 1.0 };
        let layout = Layout::of(&sketch, view, self);
        let mut picture = Picture {
            em: sketch.em,
            sketch,
            world: self,
            layout,
            at,
            age,
            progress,
            spots: Default::default(),
        };
        picture.draw();
        picture.sketch.finish()
    }
}
