//! The picture. The coordinators stand above the databases, which are banks with padlocked coins
//! and queues. Percolator has a table of its own, in `table`.

mod coordinators;
mod databases;
mod layout;
mod money;
mod notes;
mod parts;
mod shards;
mod strips;
mod table;
mod timeline;
mod traffic;

use crate::model::{COORDINATOR, Setup, Variant};
use crate::{Settings, World};
use cluster::{NodeId, Places};
use draw::scene::Scene;
use explainer::{Drawing, Part, View};
use layout::Layout;
use sim::Micros;
use sketch::Sketch;

/// What all parts of the picture need.
struct Stage<'a> {
    world: &'a World,
    setup: Setup,
    layout: Layout,
    shows_queues: bool,
    shows_timers: bool,
    shows_timestamps: bool,
}

impl Stage<'_> {
    fn is_table(&self) -> bool {
        self.setup.variant == Variant::Percolator
    }

    fn has_voted_no(&self, id: NodeId) -> bool {
        self.world.node(COORDINATOR).is_some_and(|node| cluster::has(node.no_votes, id))
    }

    fn is_participant(&self, id: NodeId) -> bool {
        self.setup.participants().contains(&id)
    }
}

explainer::parts! {
    pub enum Extra {
        Queues = Part::button("queues", "Waiting transactions").shown_first(),
        Points = Part::button("points", "Crash points"),
        Costs = Part::button("costs", "Costs"),
        Sequence = cluster::SEQUENCE,
        Timestamps = Part::button("timestamps", "Percolator’s timestamps"),
        Shards = Part::button("shards", "Sketch of Spanner"),
        Timeline = Part::for_steps("timeline"),
        Decision = Part::for_steps("decision"),
        HideTimers = Part::for_steps("hide-timers"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let setup = self.settings.setup();
        let layout = Layout::new(&sketch, &setup, view.parts);
        let [shows_queues, shows_timestamps] =
            [Extra::Queues, Extra::Timestamps].map(|part| view.parts.has(part));
        let shows_timers = !view.parts.has(Extra::HideTimers);
        let stage =
            &Stage { world: self, shows_timers, setup, layout, shows_queues, shows_timestamps };
        strips::draw_points(&mut sketch, stage);
        strips::draw_costs(&mut sketch, stage);
        traffic::draw_wires(&mut sketch, stage);
        for (id, node) in self.nodes() {
            sketch.hit_area(stage.layout.card(id), cluster::node(id), &self.title(id));
            match (stage.is_table(), stage.is_participant(id)) {
                (true, true) => table::draw_row(&mut sketch, stage, id, node),
                (true, false) => table::draw_client(&mut sketch, stage),
                (false, true) => databases::draw(&mut sketch, stage, id, node),
                (false, false) => coordinators::draw(&mut sketch, stage, id, node),
            }
        }

        if stage.is_table() {
            table::draw_pointers(&mut sketch, stage);
        } else {
            money::draw_payment(&mut sketch, stage);
        }
        shards::draw(&mut sketch, stage);
        timeline::draw(&mut sketch, stage);
        traffic::draw_cuts(&mut sketch, stage);
        traffic::draw_messages(&mut sketch, stage);
        notes::draw(&mut sketch, stage);
        sketch.finish()
    }
}

pub fn places(world: &World, view: &View) -> Places {
    let layout = Layout::new(&Sketch::new(view), &world.settings.setup(), view.parts);
    world.nodes().map(|(id, _)| Some(layout.card(id).middle().into())).collect()
}
