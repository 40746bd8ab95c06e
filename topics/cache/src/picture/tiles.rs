//! Draws a cache with too many nodes for shelves. Each node is a *tile*, which fills from the
//! bottom as the node does, and has the colour of a request that is at the node.

use super::{Picture, Shelved, pieces};
use crate::subjects;
use crate::world::World;
use draw::scene::Token;
use explainer::words::count;
use sketch::sizes::{CELL_CORNER, HAIRLINE, THICK};
use sketch::{Area, Grid, Look, Place, Sketch, Style, Text, WIRE, tint};

/// More nodes than this are drawn as tiles.
pub const MOST_SHELVES: usize = 4;
const GAP_PX: f32 = 3.0;

impl World {
    /// Whether the nodes are too many to show their entries.
    pub(crate) fn has_tiles(&self) -> bool {
        self.settings().shards() > MOST_SHELVES as u64 && self.settings().has_cache()
    }
}

pub fn grid(area: Area, nodes: usize) -> Grid {
    area.packed(nodes, 1.0, GAP_PX)
}

/// Draws a node that is `filled` to a share from 0 to 1. A `Look::Tinted` gives it a frame.
pub fn draw_tile(sketch: &mut Sketch, tile: Area, look: Look, filled: f32) {
    let corner = CELL_CORNER * sketch.em;
    if look == Look::Down {
        sketch.rect(tile, corner, Style::filled(tint(Token::Red)).outlined(Token::Red, HAIRLINE));
        return sketch.cross(tile.middle(), tile.shorter_side() / 4.0);
    }
    sketch.rect(tile.bottom_part(tile.h * filled), corner, Style::filled(tint(Token::Blue)));
    let frame = match look {
        Look::Tinted(colour) => Style::line(colour, THICK),
        _ => Style::line(WIRE, HAIRLINE),
    };
    sketch.rect(tile, corner, frame);
}

/// Draws all nodes. Returns the tiles of the cached keys that the clients have last asked for.
pub fn draw(sketch: &mut Sketch, picture: &Picture) -> Vec<Shelved> {
    let Picture { world, layout, trips, .. } = picture;
    let grid = layout.tiles();
    for (node, id) in world.nodes.iter().zip(0..) {
        let tile = grid.cell(id.into());
        let visitor = trips.iter().find(|trip| world.cache_for(trip.request) == Some(id));
        let look = if node.up {
            visitor.map_or(Look::Plain, |trip| Look::Tinted(pieces::colour_of(world, trip.request)))
        } else {
            Look::Down
        };
        sketch.hit_area(tile, subjects::node(id), &world.naming.cache(id));
        draw_tile(sketch, tile, look, node.used as f32 / world.capacity as f32);
        if node.up {
            sketch.label(Text::soft(&(id + 1).to_string()).optional(), Place::inside(tile));
        }
    }

    let state = match world.nodes.iter().filter(|node| !node.up).count() {
        0 => Text::soft("each key is on one; blue shows how full it is").or("blue: how full"),
        down => Text::soft(&format!("{down} down")).ink(Token::Red),
    };
    let name = Text::name(&count(world.nodes.len(), "cache node")).then(state.optional());
    sketch.label(name, Place::left_in(layout.head));

    let mut shelved = Vec::new();
    for key in trips.iter().map(|trip| trip.request.key) {
        if let Some(id) = world.home(key)
            && world.entry(key).is_some()
        {
            shelved.push(Shelved { key, cell: grid.cell(id.into()) });
        }
    }
    shelved
}
