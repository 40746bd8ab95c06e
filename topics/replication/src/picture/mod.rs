//! Draws the picture. With one leader, each server is a row with its log, in which new entries
//! appear on the right. The clients' wires reach the servers from the left, and the servers' own
//! wires are on the right. `layout` has a sketch of this.
//!
//! Two leaders have a picture of their own, in `regions`.

mod building;
mod clients;
mod gate;
mod layout;
mod logs;
mod markers;
mod modes;
mod network;
mod notes;
mod panels;
mod regions;
mod servers;
mod strips;
mod traffic;
mod watchers;
mod window;

use crate::World;
use crate::history::Positions;
use crate::server::Node;
use crate::settings::{Leaders, Settings};
use cluster::{NodeId, Places};
use draw::scene::Scene;
use explainer::{Drawing, Part, Parts, View};
use layout::{Layout, Row};
use sim::{MS, Micros};
use sketch::{Area, Sketch};
use strips::Strips;
use window::Window;

/// How long a marker or a gate takes to glide to its next entry.
const GLIDE: Micros = 6 * MS;
/// The value that is shown as a user's mistake if `Extra::Mistake` is on.
const MISTAKE: u32 = 2;
// Headings, in turns.
const RIGHTWARDS: f32 = 0.25;
const LEFTWARDS: f32 = 0.75;

/// The context for drawing one frame of the picture with one leader.
struct Stage<'a> {
    world: &'a World,
    layout: Layout,
    window: Window,
    parts: Parts,
}

/// A server with its place in the picture.
#[derive(Clone, Copy)]
struct Server<'a> {
    id: NodeId,
    node: &'a Node,
    row: &'a Row,
    is_up: bool,
}

impl Stage<'_> {
    fn shows(&self, part: Extra) -> bool {
        self.parts.has(part)
    }

    /// Whether a value is drawn as one that the client should not have written.
    fn is_mistake(&self, value: u32) -> bool {
        value == MISTAKE && self.shows(Extra::Mistake)
    }

    fn server(&self, id: NodeId) -> Option<Server<'_>> {
        let node = self.world.node(id)?;
        let row = self.layout.rows.get(usize::from(id))?;
        Some(Server { id, node, row, is_up: self.world.is_up(id) })
    }

    fn servers(&self) -> impl Iterator<Item = Server<'_>> {
        (0..self.world.settings.servers()).filter_map(|id| self.server(id))
    }

    /// Whether the only writes are the user's own. Then there is room to keep finished messages in
    /// view.
    fn has_no_automatic_writes(&self) -> bool {
        self.world.settings.writes_per_second == 0
    }

    /// The x coordinate of one of a server's log positions. It is a moving average, so that it
    /// glides from entry to entry.
    fn gliding_x(&self, id: NodeId, position: fn(Positions) -> u32) -> f32 {
        let history = &self.world.record.history;
        let smoothed = history.mean(self.world.now, GLIDE, &|sample| position(sample.of(id)));
        self.window.x(smoothed)
    }

    /// The cell of an entry, if it is in the window.
    fn cell(&self, id: NodeId, index: usize) -> Option<Area> {
        self.window.cell(self.server(id)?.row, index)
    }
}

impl Server<'_> {
    fn is_leading(&self) -> bool {
        self.is_up && self.node.replica.is_leader
    }

    /// Whether the server has taken writes as a leader, or is the first one. Only then does it need
    /// a lane and a gate.
    fn has_ack_lane(&self) -> bool {
        let replica = &self.node.replica;
        self.has_led() && replica.log.last().is_none_or(|entry| entry.epoch == replica.epoch)
    }

    /// Whether the server's log ends with its own time as a leader, even if it has crashed or
    /// stepped down since.
    fn has_led(&self) -> bool {
        let epoch = self.node.replica.epoch;
        epoch.number > 0 && epoch.leader == self.id
    }

    /// The index of the entry with this value, if it is among the latest.
    fn index_of(&self, value: u32) -> Option<usize> {
        const SEARCHED: usize = 512;
        let mut latest = self.node.replica.log.iter().enumerate().rev().take(SEARCHED);
        latest.find(|(_, entry)| entry.value == value).map(|(index, _)| index)
    }
}

explainer::parts! {
    pub enum Extra {
        Gate = Part::button("gate", "Commit point").shown_first(),
        Markers = Part::button("markers", "Followers’ markers"),
        Modes = Part::button("modes", "Other modes"),
        Risk = Part::button("risk", "Writes at risk"),
        Lag = Part::button("lag", "Lag"),
        Trip = Part::button("trip", "Write latency"),
        Outage = Part::button("outage", "Time without a leader"),
        Sequence = cluster::SEQUENCE,
        Building = Part::button("building", "Building of A and B"),
        Mistake = Part::button("mistake", "v2 as a mistake"),
        Freeze = Part::button("freeze", "Freeze and timeout"),
        NoWatcher = Part::for_steps("no-watcher"),
        LowNote = Part::for_steps("low-note"),
        Legend = Part::for_steps("legend"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        match self.settings.leaders {
            Leaders::One => draw_rows(&mut sketch, self, view.parts),
            Leaders::Two => regions::draw(&mut sketch, self),
        }
        sketch.finish()
    }
}

pub fn places(world: &World, view: &View) -> Places {
    let sketch = Sketch::new(view);
    if world.settings.leaders == Leaders::Two {
        return regions::places(&sketch);
    }
    let layout = Layout::new(&sketch, world, view.parts);
    let servers = layout.rows.iter().map(|row| row.database.middle());
    servers
        .chain(layout.watchers.iter().map(|place| place.figure.middle()))
        .map(|at| Some(at.into()))
        .collect()
}

fn draw_rows(sketch: &mut Sketch, world: &World, parts: Parts) {
    let layout = Layout::new(sketch, world, parts);
    let stage = &Stage { world, window: Window::new(world, &layout, sketch.em), layout, parts };
    let strips = &mut Strips::new(sketch, stage);

    // From back to front.
    if stage.shows(Extra::Building) {
        building::draw(sketch, stage);
    }
    servers::make_pointable(sketch, stage);
    network::draw_stream(sketch, stage);
    clients::draw_wires(sketch, stage);
    if stage.shows(Extra::Gate) {
        gate::draw_lanes(sketch, stage);
    }
    logs::draw(sketch, stage);
    network::draw_cuts(sketch, stage);
    servers::draw(sketch, stage, strips);
    watchers::draw(sketch, stage, strips);
    clients::draw(sketch, stage, strips);
    if stage.shows(Extra::Gate) {
        clients::draw_ack_trails(sketch, stage, strips);
        modes::draw(sketch, stage);
        gate::draw(sketch, stage);
    }
    markers::draw(sketch, stage, strips);
    panels::draw(sketch, stage);
    notes::draw(sketch, stage);
    logs::label_risk(sketch, stage);
    traffic::draw(sketch, stage);
}
