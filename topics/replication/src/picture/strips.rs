//! Hands out room in the strip above each server and its log, so that labels do not overlap. A
//! strip fills from the left: a fault, votes, a read, and then the markers.

use super::layout::Arrangement;
use super::{Server, Stage};
use sketch::{Place, Point, Sketch, Text};

pub struct Strips {
    /// For each server, the x at which its strip is free.
    free_from: Vec<f32>,
    gap: f32,
}

impl Strips {
    pub fn new(sketch: &Sketch, stage: &Stage) -> Strips {
        let gap = sketch.space.small;
        let start = |server: Server| {
            // A leader's strip starts further right, because its crown is above its database icon.
            let is_above_database =
                stage.layout.arrangement == Arrangement::Compact && !server.is_leading();
            if is_above_database {
                server.row.database.x
            } else {
                server.row.database.right() + gap
            }
        };
        Strips { free_from: stage.servers().map(start).collect(), gap }
    }

    pub fn free_from(&self, server: Server) -> f32 {
        self.free_from.get(usize::from(server.id)).copied().unwrap_or_default()
    }

    /// Takes the next pixels of a strip, and returns the middle of their left edge.
    pub fn take(&mut self, server: Server, width: f32) -> Point {
        let start = server.row.on_lane(self.free_from(server));
        if let Some(free_from) = self.free_from.get_mut(usize::from(server.id)) {
            *free_from += width + self.gap;
        }
        start
    }

    /// Leaves the rest of the room above the server and its caption empty.
    pub fn skip_to_log(&mut self, server: Server) {
        self.take(server, (server.row.log.x - self.free_from(server)).max(0.0));
    }

    pub fn label(&mut self, sketch: &mut Sketch, server: Server, text: Text) {
        let start = self.take(server, sketch.width_of(&text));
        sketch.label(text, Place::starting_at(start));
    }
}
