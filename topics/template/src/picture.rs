//! Draws the servers side by side, below an annotation. A crashed server has a progress bar for its
//! repair.

use crate::subjects::{name, subject};
use crate::world::{Repair, World};
use draw::scene::{Scene, Token};
use explainer::words::seconds;
use explainer::{Drawing, View};
use sim::Micros;
use sketch::{Area, Em, Look, Place, Sketch, Text, Track};

const MAX_RACK_HEIGHT: Em = Em(13.0);
/// A rack's width divided by its height.
const RACK_ASPECT: f32 = 0.75;
const METER_HEIGHT: Em = Em(0.5);

impl Drawing for World {
    type ViewCache = ();

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let [note, servers] =
            sketch.stage().rows(sketch.space.large, [sketch.note_row(2), Track::rest()]);
        let columns = servers.grid(self.group.size(), 1, sketch.space.large);
        for (server, column) in columns.cells().enumerate() {
            let repair = self.repairs.iter().find(|repair| repair.server == server);
            let repaired = repair.map(|repair| share_done(self, repair, at));
            let rack = draw_server(&mut sketch, column, server, repaired);
            if let Some(first) = self.repairs.front()
                && first.server == server
            {
                let remaining = seconds(first.ends.saturating_sub(at));
                let words = format!("{} is down for another {remaining}.", name(server));
                sketch.note(note, Text::note(&words), rack.top_middle());
            }
        }
        sketch.finish()
    }
}

/// Draws a server as a rack with its name, and returns the rack's area. `repaired` is the progress
/// of its repair from 0 to 1, or `None` if the server is running.
fn draw_server(sketch: &mut Sketch, column: Area, server: usize, repaired: Option<f32>) -> Area {
    let rack = Track::rest().at_most((MAX_RACK_HEIGHT * sketch.em).min(column.w / RACK_ASPECT));
    let bar = Track::fixed(METER_HEIGHT * sketch.em);
    let [rack, caption, bar] = column.rows(sketch.space.small, [rack, sketch.lines(1), bar]);
    let rack = rack.fitted(RACK_ASPECT);

    sketch.hit_area(rack, subject(server), &name(server));
    sketch.server(rack, if repaired.is_some() { Look::Down } else { Look::Plain });
    sketch.label(Text::name(&name(server)).or(&(server + 1).to_string()), Place::inside(caption));
    if let Some(share) = repaired {
        sketch.meter(rack.in_row(bar), share, Token::Blue);
    }
    rack
}

fn share_done(world: &World, repair: &Repair, at: Micros) -> f32 {
    1.0 - repair.ends.saturating_sub(at) as f32 / world.settings.repair.micros() as f32
}
