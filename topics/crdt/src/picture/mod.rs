//! The picture: a phone for each replica, with what it held before its latest merge. Its entries
//! flow down into a slip of paper with what it holds now. Replicas that hold the same share one
//! slip.

mod entries;
mod footer;
mod phones;
mod present;
mod signs;
mod slips;
mod tiles;
mod wires;

use crate::model::Author;
use crate::workload;
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::{Size, Sketch, Track, hue};

explainer::parts! {
    pub enum Extra {
        Orders = Part::button("orders", "Every order of merging"),
        Growth = Part::button("growth", "Tombstones over time"),
        Present = Part::for_steps("present"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let stage = footer::draw(&mut sketch, self, at, view);
        let gap = Track::fixed(sketch.em);
        let note = sketch.note_row(if sketch.size == Size::Phone { 2 } else { 1 });
        if view.parts.has(Extra::Present) {
            present::draw(&mut sketch, self, at, stage, note);
            return sketch.finish();
        }
        let [top, _, bottom, _, note] =
            stage.rows(0.0, [Track::share(3.0), Track::rest(), Track::share(3.3), gap, note]);

        let phones = phones::draw(&mut sketch, self, at, top);
        for slip in slips::draw(&mut sketch, self, bottom, note) {
            wires::draw_flows(&mut sketch, self, &phones, &slip);
        }
        wires::draw_messages(&mut sketch, self, at, &|from, to| {
            wires::to_slip(&phones, bottom, from, to)
        });
        sketch.finish()
    }

    fn still_until(&self, at: Micros) -> Micros {
        let is_moving = self.settings.has_clocks() || !self.network.travelling.is_empty();
        if is_moving { at } else { workload::next_moment(self).unwrap_or(sim::time::MAX) }
    }
}

pub fn colour(author: Author) -> Token {
    if author == Author::Server { Token::Soft } else { hue(author.index()) }
}
