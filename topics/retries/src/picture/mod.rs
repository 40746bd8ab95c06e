//! Draws the picture. Its *stage* shows the path of an attempt from left to right: clients,
//! defences, queue and server. Under the stage are the optional parts: the load over time, a time
//! line of all attempts, and a ledger of payments.
//!
//! A *lane* is one variant of the system. If there are several, `lanes` stacks them.

mod attempts;
pub mod breaker;
mod budget;
pub mod clients;
mod heaps;
mod lanes;
mod ledger;
mod load;
mod notes;
mod pipe;
mod queue;
mod server;
mod stage;
mod timeline;
mod tree;

use crate::calls::Calls;
use crate::records::NAMES;
use crate::{Settings, World};
use draw::scene::Scene;
use explainer::{Drawing, Part, Parts, View};
use flow::{HasTraffic, Pattern, System};
use sim::Micros;
use sketch::{Area, Em, Point, Size, Sketch, Track};

const MIN_CHART_HEIGHT: Em = Em(5.4);
/// With several servers, the capacity is a third line with a label.
const MIN_CHART_HEIGHT_WITH_CAPACITY: Em = Em(6.2);
const MAX_CHART_HEIGHT: Em = Em(11.0);
const MIN_STAGE_HEIGHT: Em = Em(5.2);
/// The chart is left out if the stage, the note and the details would together be lower than this.
const MIN_HEIGHT_WITH_DETAILS: Em = Em(22.0);
const MAX_LEDGER_WIDTH: Em = Em(20.0);

/// One variant of the system, and how it is to be drawn.
#[derive(Clone, Copy)]
pub struct Lane<'a> {
    calls: &'a Calls,
    system: &'a System,
    /// All variants, this one included. They share their scales and their columns.
    all: &'a [flow::Lane<Calls>],
    parts: Parts,
}

impl<'a> Lane<'a> {
    fn now(&self) -> Micros {
        self.system.now
    }

    fn shows(&self, part: Extra) -> bool {
        self.parts.has(part)
    }

    /// All lanes, including this one.
    fn each(self) -> impl Iterator<Item = Lane<'a>> {
        self.all.iter().map(move |lane| Lane { calls: &lane.topic, system: &lane.system, ..self })
    }

    fn is_alone(&self) -> bool {
        self.all.len() == 1
    }

    fn compares_breakers(&self) -> bool {
        !self.is_alone() && self.each().all(|lane| lane.calls.breaker.is_some())
    }

    /// Whether the only requests are those that the reader sends.
    fn is_manual(&self) -> bool {
        self.calls.settings.traffic().pattern == Pattern::Manual
    }

    /// Whether requests are so few that clients have names and colours. Otherwise they are a crowd.
    fn has_names(&self) -> bool {
        const MOST_A_SECOND: u64 = 2;
        if self.is_manual() {
            self.calls.records.clients.all().len() <= NAMES.len()
        } else {
            self.calls.settings.rate <= MOST_A_SECOND
        }
    }
}

/// The places at which a note can point. A place is `None` if the picture does not show it.
#[derive(Default)]
struct Spots {
    breaker: Option<Point>,
    budget: Option<Point>,
    servers: Vec<ServerSpots>,
    timeline: Option<Point>,
    ledger: Option<Point>,
    batch: Option<Point>,
    tree: Option<Point>,
}

#[derive(Clone, Copy)]
struct ServerSpots {
    /// Where attempts enter the queue.
    mouth: Point,
    /// A point on the server's icon.
    gear: Point,
    /// The attempt that is next in the queue.
    head: Point,
    /// The place of the queue's limit.
    limit: Option<Point>,
}

explainer::parts! {
    pub enum Extra {
        Load = Part::button("load", "Load over time"),
        Discarded = Part::button("discarded", "Wasted responses").shown_first(),
        Timeline = Part::button("timeline", "Time line of attempts"),
        Ledger = Part::button("ledger", "Ledger"),
        Tree = Part::button("tree", "Calls of one request"),
        Errors = Part::button("errors", "Failed requests"),
        Latency = Part::button("latency", "Mean latency"),
        OnePanel = Part::for_steps("one-panel"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let first = self.first();
        let all =
            if view.parts.has(Extra::OnePanel) { std::slice::from_ref(first) } else { &self.lanes };
        let lane = Lane { calls: &first.topic, system: &first.system, all, parts: view.parts };
        let mut spots = Spots::default();
        let draw = if lane.is_alone() { draw_alone } else { lanes::draw };
        let note = draw(&mut sketch, lane, &mut spots);

        let about_action =
            self.recent_action().and_then(|recent| notes::action(lane, &spots, &recent));
        if let Some((text, target)) = about_action.or_else(|| notes::choose(lane, &spots)) {
            sketch.note(note, text, target);
        }
        sketch.finish()
    }
}

/// Draws the only lane, and returns the area that is left for the note.
fn draw_alone(sketch: &mut Sketch, lane: Lane, spots: &mut Spots) -> Area {
    let Sketch { em, space, .. } = *sketch;
    let has_details =
        (lane.shows(Extra::Timeline) || lane.shows(Extra::Ledger)) && !lane.shows(Extra::Tree);

    // A lesson can show the details without the stage.
    if has_details && lane.shows(Extra::OnePanel) {
        let row = sketch.note_row(2);
        let is_below = lane.shows(Extra::Ledger);
        let [above, details, below] = sketch
            .stage()
            .rows(space.large, [row.only_if(!is_below), Track::rest(), row.only_if(is_below)]);
        draw_details(sketch, details, lane, spots);
        return if is_below { below } else { above };
    }

    // From the bottom up: the scores, the chart, and then the rest.
    let has_chart =
        lane.shows(Extra::Load) && !(lane.shows(Extra::OnePanel) && sketch.size == Size::Phone);
    let lowest_chart = if lane.system.stations.len() > 1 {
        MIN_CHART_HEIGHT_WITH_CAPACITY
    } else {
        MIN_CHART_HEIGHT
    };
    let chart = Track::share(1.0)
        .at_least(lowest_chart * em)
        .at_most(MAX_CHART_HEIGHT * em)
        .only_if(has_chart);
    let [body, scores] =
        sketch.stage().rows(space.small, [Track::share(4.0), load::scores_row(sketch, lane)]);
    load::draw_scores(sketch, scores, lane);

    let lowest = if has_details {
        MIN_HEIGHT_WITH_DETAILS * em
    } else if lane.shows(Extra::Tree) {
        tree::MIN_BAND_HEIGHT * em * (lane.calls.settings.layers + 2) as f32
    } else {
        MIN_STAGE_HEIGHT * em + MIN_CHART_HEIGHT * em
    };
    let gap = if lane.shows(Extra::OnePanel) { space.large } else { space.small };
    let [body, chart] = body.rows(gap, [Track::share(3.0).at_least(lowest), chart.optional()]);
    if !chart.is_empty() {
        load::draw(sketch, chart, lane);
    }

    if lane.shows(Extra::Tree) {
        let [tree, note] = body.rows(space.large, [Track::rest(), sketch.note_row(1)]);
        spots.tree = tree::draw(sketch, tree, lane);
        return note;
    }
    if !has_details && stage::holds_note(sketch, body, lane) {
        return stage::draw(sketch, body, None, lane, spots);
    }
    let details = Track::share(if lane.has_names() { 1.35 } else { 2.8 }).only_if(has_details);
    let tracks = [Track::share(1.0).at_least(MIN_STAGE_HEIGHT * em), sketch.note_row(2), details];
    let [stage, note, details] = body.rows(space.medium, tracks);
    stage::draw(sketch, stage, None, lane, spots);
    if has_details {
        draw_details(sketch, details, lane, spots);
    }
    note
}

/// The time line or the payments of one request, and beside them the ledger.
fn draw_details(sketch: &mut Sketch, area: Area, lane: Lane, spots: &mut Spots) {
    let paper =
        Track::share(2.0).at_most(MAX_LEDGER_WIDTH * sketch.em).only_if(lane.shows(Extra::Ledger));
    let [attempts, paper] = if lane.shows(Extra::Ledger) && lane.shows(Extra::OnePanel) {
        let [attempts, paper] = area.rows(sketch.space.large, [Track::share(1.3), Track::rest()]);
        [attempts, paper.narrowed_to(MAX_LEDGER_WIDTH * sketch.em)]
    } else {
        area.columns(sketch.space.large, [Track::share(3.0), paper])
    };
    if lane.shows(Extra::Timeline) {
        let [rows, axis] = attempts.rows(0.0, [Track::rest(), sketch.lines(1)]);
        spots.timeline = if lane.has_names() {
            timeline::draw(sketch, rows, lane, Some(axis))
        } else {
            heaps::draw(sketch, rows, lane)
        };
    } else {
        spots.batch = ledger::draw_batch(sketch, attempts, lane);
    }
    if !paper.is_empty() {
        spots.ledger = ledger::draw(sketch, paper, lane);
    }
}
