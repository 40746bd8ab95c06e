//! Draws the scene. Three pictures have the reader's phone on the right, and on the left where its
//! posts come from: timelines (`fan_out`), the accounts' own posts (`merge`), or the whole feed
//! (`paging`). Three more are about the graph of followers: `tail`, `friends` and `network`.

mod costs;
mod fan_out;
mod friends;
mod merge;
pub mod network;
mod note;
mod paging;
mod phone;
pub mod plan;
mod posts;
mod queue;
mod tail;
mod timelines;

pub use tail::DraggedThreshold;

use crate::settings::Show;
use crate::world::{SHOWN_FOR, World};
use draw::motion::between;
use draw::scene::Scene;
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::{Area, Em, Place, Point, Size, Sketch, Text, Track};

/// The least width of the phone, without its margins.
const MIN_PHONE_WIDTH: Em = Em(4.8);
/// With two pages, a card has only one line for its time and its fault.
const MIN_PAGING_PHONE_WIDTH: Em = Em(7.7);
const MAX_PHONE_WIDTH: Em = Em(10.2);
/// The stage's width, as a multiple of the phone's.
const STAGE_TO_PHONE: f32 = 4.0;
/// The height that the mechanism keeps. In a lower picture, the costs are left out.
const MIN_MECHANISM_HEIGHT: Em = Em(27.0);

/// How much of the fan-out a lesson's step shows.
#[derive(Clone, Copy, PartialEq)]
enum Focus {
    All,
    /// Copies go straight to the timelines, without the queue and its workers.
    Copies,
    /// Without the reader's phone.
    Jobs,
}

struct Picture<'a> {
    sketch: Sketch,
    world: &'a World,
    at: Micros,
    em: f32,
    focus: Focus,
}

/// The layout of a picture with a phone.
#[derive(Clone, Copy)]
struct Regions {
    /// The band for the note, at the top.
    note: Area,
    /// Where the posts come from. The gap between it and the phone is for wires.
    stage: Area,
    phone: Area,
}

impl Picture<'_> {
    /// How much of a read or a hop that began at this moment has been shown, from 0 to 1.
    fn shown_since(&self, began: Micros) -> f32 {
        between(self.at, began, began + SHOWN_FOR)
    }

    fn regions(&self, area: Area, narrowest_phone: Em) -> Regions {
        let space = self.sketch.space;
        let margins = 2.0 * space.medium + space.small;
        let phone = Track::rest()
            .at_least(narrowest_phone * self.em + margins)
            .at_most(MAX_PHONE_WIDTH * self.em);
        let for_wires = if self.sketch.size == Size::Desk {
            2.0 * space.huge
        } else {
            space.huge + space.large
        };
        let [left, right] = area.columns(for_wires, [Track::share(STAGE_TO_PHONE), phone]);
        let lines = if self.sketch.size == Size::Phone { 2 } else { 1 };
        let [note, below] = area.rows(space.large, [self.sketch.note_row(lines), Track::rest()]);
        Regions { note, stage: left.in_row(below), phone: right.in_row(below) }
    }

    fn draw_feed(&mut self, shows_costs: bool) {
        let mechanism = Track::rest().at_least(MIN_MECHANISM_HEIGHT * self.em);
        let costs = Track::fixed(costs::HEIGHT * self.em).optional().only_if(shows_costs);
        let [mechanism, costs] =
            self.sketch.stage().rows(self.sketch.space.medium, [mechanism, costs]);
        let regions = self.regions(mechanism, MIN_PHONE_WIDTH);
        if self.world.settings.has_timelines() {
            self.draw_fan_out(regions);
        } else {
            self.draw_merge(regions);
        }
        if !costs.is_empty() {
            self.draw_costs(costs);
        }
    }

    /// Writes the note in a band, with a line if it has a target. The caption of a recent action
    /// takes its place if it is empty, or if traffic keeps changing it.
    fn note(&mut self, band: Area, words: &str, target: Option<Point>) {
        let prefers_action = self.world.settings.is_busy() || words.is_empty();
        if prefers_action && let Some(text) = self.action_note() {
            return self.sketch.label(text, Place::aligned_in(band, 0.0, 0.0));
        }
        match target {
            Some(target) if !words.is_empty() => self.sketch.note(band, Text::note(words), target),
            _ => self.sketch.label(Text::note(words), Place::aligned_in(band, 0.0, 0.0)),
        }
    }
}

explainer::parts! {
    pub enum Extra {
        Costs = Part::button("costs", "Costs"),
        Requirements = blueprint::REQUIREMENTS,
        Estimate = blueprint::ESTIMATE,
        Map = blueprint::MAP,
        Copies = Part::for_steps("copies"),
        Jobs = Part::for_steps("jobs"),
        Piles = Part::for_steps("piles"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let sketch = Sketch::new(view);
        let has = |part| view.parts.has(part);
        let focus = if has(Extra::Copies) {
            Focus::Copies
        } else if has(Extra::Jobs) {
            Focus::Jobs
        } else {
            Focus::All
        };

        let mut picture = Picture { em: sketch.em, focus, sketch, world: self, at };
        let shows_costs = has(Extra::Costs);
        match self.settings.show {
            Show::Tail => picture.draw_tail(view.drag, !has(Extra::Piles), shows_costs),
            Show::Friends => picture.draw_friends(),
            Show::Graph => {
                if let Some(people) = &self.network {
                    network::draw(&mut picture.sketch, &self.settings, people, at);
                }
            }
            Show::Pages => {
                picture.draw_paging(picture.regions(picture.sketch.stage(), MIN_PAGING_PHONE_WIDTH))
            }
            Show::Feed => picture.draw_feed(shows_costs),
        }
        picture.sketch.finish()
    }
}
