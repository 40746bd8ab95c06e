//! The picture: the router's map of the keys at the top, the machines with their shards at the
//! bottom, and requests on the wires between them. Each row is a dot in its shard, and on a wide
//! screen also above its key. It has the colour of its machine.

mod activity;
mod dragging;
mod keys;
mod layout;
mod legend;
mod machines;
mod note;
mod rows;

pub use dragging::Dragging;

use crate::model::{MachineId, RowId, ShardId};
use crate::router::Cut;
use crate::settings::Products;
use crate::world::{Query, World};
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, View};
use layout::Layout;
use rows::{Mark, marks};
use sim::Micros;
use sketch::{Point, Sketch, hue};

explainer::parts! {
    pub enum Extra {
        Load = Part::button("load", "Load").shown_first(),
        Index = Part::button("index", "Index"),
        Products = Part::button("products", "Products"),
    }
}

impl Drawing for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let sketch = Sketch::new(view);
        let query = self.query.as_ref();
        let has_extras = self.table().is_shop() && !matches!(self.router.cut, Cut::Function);
        let uses_products = |query: &Query| !query.plan.products.is_empty();
        let has_part = |part| view.parts.has(part);
        let mut picture = Picture {
            layout: Layout::new(&sketch, self),
            sketch,
            world: self,
            at,
            query,
            shows_load: has_part(Extra::Load),
            shows_index: has_extras
                && (has_part(Extra::Index) || query.and_then(Query::index_visit).is_some()),
            shows_products: has_extras
                && (has_part(Extra::Products) || query.is_some_and(uses_products)),
            shows_view: self.settings.products == Products::View,
            marks: marks(self, at),
        };
        picture.draw_request();
        picture.draw_phases();
        picture.draw_title();
        picture.draw_key_space();
        picture.draw_wires();
        picture.draw_writes();
        picture.draw_machines();
        picture.draw_move();
        picture.draw_visits();
        picture.draw_salts();
        picture.draw_note();
        if let Some(drag) = view.drag {
            picture.draw_drag(drag.from.into(), drag.to.into());
        }
        picture.sketch.finish()
    }
}

pub fn colour(machine: MachineId) -> Token {
    hue(machine as usize)
}

struct Picture<'a> {
    sketch: Sketch,
    layout: Layout,
    world: &'a World,
    at: Micros,
    query: Option<&'a Query>,
    shows_load: bool,
    shows_index: bool,
    shows_products: bool,
    shows_view: bool,
    /// The look of each row that has been written.
    marks: Vec<Mark>,
}

impl Picture<'_> {
    fn shard_colour(&self, shard: ShardId) -> Token {
        colour(self.world.store.routed_machine(shard))
    }

    fn mark(&self, row: RowId) -> Mark {
        self.marks.get(row as usize).copied().unwrap_or(Mark::Plain)
    }

    fn draw_rows(&mut self, dots: &[(Point, Mark)], radius: f32, colour: Token) {
        rows::draw(&mut self.sketch, dots, radius, colour, self.query.is_some());
    }
}
