//! The picture. The settings choose one of its layouts, and each layout draws counters with
//! `mechanism`.
//!
//! - `stage`: one large limiter above a road from the user to the server, or two side by side.
//! - `users`: a row for each of several users.
//! - `fleet`: several gateways.
//! - `rows`: a row for each *lane*, which is one of the algorithms that are compared.

mod cart;
mod counter;
mod fleet;
mod glow;
mod headers;
mod history;
mod marks;
mod mechanism;
mod notes;
mod road;
mod rows;
mod stage;
mod users;

use crate::gateways::Gateways;
use crate::{Settings, World};
use draw::scene::Scene;
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::{Sketch, Track};

type Lane = flow::Lane<Gateways>;

explainer::parts! {
    pub enum Extra {
        History = Part::button("history", "Requests over time").shown_first(),
        Level = Part::button("level", "Allowance over time").shown_first(),
        Headers = Part::button("headers", "Headers of a refusal"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let lane = self.first();
        let gateways = lane.topic.settings.gateways;
        let users = users::count(self);
        let response = headers::row(&sketch).only_if(view.parts.has(Extra::Headers));
        let [area, response] = sketch.stage().rows(sketch.space.small, [Track::rest(), response]);
        match self.lanes.len() {
            1 if gateways > 1 => fleet::draw(&mut sketch, area, lane, view.parts, users),
            1 if users == 1 || stage::can_show_neighbour(&sketch, lane, users) => {
                stage::draw(&mut sketch, area, self, view.parts, users)
            }
            1 => users::draw(&mut sketch, area, lane, users),
            2 if gateways == 1 && users == 1 && stage::has_room_for_two(&sketch, area) => {
                stage::draw_two(&mut sketch, area, self)
            }
            _ => rows::draw_lanes(&mut sketch, area, &self.lanes, users),
        }
        if !response.is_empty() {
            headers::draw(&mut sketch, response, lane);
        }
        sketch.finish()
    }
}
