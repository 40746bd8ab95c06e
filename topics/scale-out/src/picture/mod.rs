//! The picture. Requests flow from a crowd on the left through a data centre to its databases on
//! the right. Every quantity is a shape: users are a crowd, traffic is the width of a stream, and
//! load is a level against a limit.
//!
//! Each submodule adds methods to [`Picture`] for one part of it. They read their numbers from the
//! *sheet* (see `crate::sheet`) by the name of a line, as in `self.value("web_load")`.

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
    /// How far the animation from `World::before` has come, from 0 to 1.
    progress: f32,
    /// For each of `COMPONENTS` that has been drawn: where the line of a note about it ends.
    note_targets: [Option<Point>; COMPONENTS.len()],
}

impl Picture<'_> {
    /// Draws streams before the components that cover their ends, and important labels before the
    /// others.
    fn draw(&mut self) {
        let web = self.web_area();
        match self.layout.zoom {
            Zoom::WholeSite => self.draw_whole_site(web),
            Zoom::Machine | Zoom::Servers => {
                self.draw_request_streams(web);
                self.draw_session_store(web);
                self.draw_web_servers(web);
                self.draw_near_users();
                self.draw_balancer();
            }
            Zoom::Data => {
                let databases = self.database_plan();
                self.draw_query_streams(web, &databases);
                self.draw_cache(&databases);
                self.draw_databases(&databases);
                self.draw_web_servers(web);
                self.draw_query_rates(&databases);
            }
            Zoom::Shards => {
                self.draw_shards(web);
                self.draw_web_servers(web);
            }
        }
        self.draw_limits();
        self.draw_note();
    }

    fn draw_whole_site(&mut self, web: Area) {
        let databases = self.database_plan();
        self.draw_ocean();
        self.draw_data_centre();
        self.draw_request_streams(web);
        self.draw_query_streams(web, &databases);
        self.draw_static_files();
        self.draw_slow_jobs(web);
        self.draw_session_store(web);
        self.draw_cache(&databases);
        self.draw_databases(&databases);
        self.draw_web_servers(web);
        self.draw_near_users();
        self.draw_balancer();
        self.draw_dns();
        self.draw_distant_continent();
        self.draw_query_rates(&databases);
        self.draw_data_centre_footer();
    }

    fn has(&self, component: Component) -> bool {
        self.world.system.has(component)
    }

    fn has_failed(&self, failure: Failure) -> bool {
        self.world.system.failure == Some(failure)
    }

    /// The value of a line of the sheet.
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

    /// A value of the sheet, animated from what it was before the latest action. Shapes use this,
    /// while labels show the new value at once.
    fn animated(&self, line: &str) -> f32 {
        lerp(self.value_before(line), self.value(line), self.progress)
    }

    /// A number of machines, animated in the same way.
    fn animated_count(&self, line: &str) -> usize {
        libm::roundf(self.animated(line)) as usize
    }

    /// Lets the reader point at a component. Call it before the component is drawn.
    fn mark_subject(&mut self, component: Component, area: Area) {
        self.sketch.hit_area(area, subjects::subject(component), &self.description(component));
    }

    fn description(&self, component: Component) -> String {
        format!("{}: {}", component.names()[0], self.world.detail(component))
    }

    /// Makes a click on an area cause a failure, or repair it.
    fn failure_handle(&mut self, area: Area, failure: Failure, label: &str) {
        if self.has_failed(failure) {
            self.sketch.action_button(area, "Repair the failure", &Action::Repair);
        } else if self.world.may_fail(failure).is_ok() {
            self.sketch.action_button(area, label, &failure.action());
        }
    }

    /// Records where a note about this component should point.
    fn set_note_target(&mut self, component: Component, at: Point) {
        self.note_targets[component as usize] = Some(at);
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
            note_targets: Default::default(),
        };
        picture.draw();
        picture.sketch.finish()
    }
}
