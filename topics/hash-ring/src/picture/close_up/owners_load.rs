//! A server's load as a stacked bar, and the card beside the close-up of a hot key that compares
//! two such bars for the key's owner: without and with the bound on loads, or if the run has no
//! bound, without and with the hot key.

use super::hot_key::{HOT, HotKeyFlow};
use crate::picture::Picture;
use crate::picture::appearance::pale;
use crate::picture::cards::draw_card_background;
use crate::world::World;
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Area, Place, Sketch, Style, Text, Track, tint};

/// The requests per second that one server gets.
#[derive(Clone, Copy)]
pub struct Load {
    for_other_keys: u64,
    for_hot_key: u64,
}

impl Load {
    /// A server's present load, of which this part is for the hot key.
    pub fn of_server(world: &World, id: u16, for_hot_key: u64) -> Load {
        Load { for_other_keys: world.load_of(id).saturating_sub(for_hot_key), for_hot_key }
    }

    fn total(self) -> u64 {
        self.for_other_keys + self.for_hot_key
    }
}

impl Picture<'_> {
    /// Stacks the hot key's requests on the others, and hatches what is above the server's
    /// capacity. `full_load` would fill the room. Returns the solid part for the hot key.
    pub(super) fn draw_load(
        &self,
        sketch: &mut Sketch,
        room: Area,
        full_load: f32,
        id: u16,
        load: Load,
    ) -> Area {
        let share_from_top = |requests: u64| 1.0 - (requests as f32 / full_load).min(1.0);
        let band = |from: u64, to: u64| {
            Area::between(
                room.point(0.0, share_from_top(to)),
                room.point(1.0, share_from_top(from)),
            )
        };
        let total = load.total();
        let served = total.min(self.world.setup.capacity.unwrap_or(total));
        let served_for_other_keys = load.for_other_keys.min(served);

        let hot_band = band(served_for_other_keys, served);
        sketch.rect(band(0, served_for_other_keys), 0.0, Style::filled(pale(self.colour(id))));
        sketch.rect(hot_band, 0.0, Style::filled(HOT));
        if total > served {
            let overload = band(served, total);
            sketch.rect(overload, 0.0, Style::filled(tint(HOT)).outlined(HOT, HAIRLINE));
            sketch.hatch(overload, 2.0 * THICK, Style::line(HOT, HAIRLINE));
        }
        hot_band
    }

    pub(super) fn draw_owners_load(&self, sketch: &mut Sketch, card: Area, flow: &HotKeyFlow) {
        let world = self.world;
        let Some(owner) = flow.owner else { return };
        let has_bound = world.load_bound.is_some();
        let unbounded = Load { for_other_keys: owner.other_requests, for_hot_key: flow.requests };
        let (compared, load_without) = if has_bound {
            ("bound", unbounded)
        } else {
            ("hot key", Load { for_hot_key: 0, ..unbounded })
        };
        let load_with = Load::of_server(world, owner.id, flow.taken_by(owner.id).unwrap_or(0));

        draw_card_background(sketch, card);
        // The second row leaves room for the number above a full bar.
        let tracks = [sketch.lines(1), sketch.lines(1), Track::rest(), sketch.lines(2)];
        let [title_row, _, plot, captions] =
            card.inset(sketch.space.small).rows(sketch.space.medium, tracks);
        let title = Text::name(&format!("{}’s load", self.name_in_sentence(owner.id))).or("Load");
        sketch.label(title, Place::inside(title_row));

        let capacity = world.setup.capacity;
        let full_load =
            unbounded.total().max(world.load_of(owner.id)).max(capacity.unwrap_or(1)) as f32;
        let filled_by =
            |room: Area, requests: u64| room.bottom_part(room.h * requests as f32 / full_load);
        for (column, (prefix, load)) in
            [("no", load_without), ("with", load_with)].into_iter().enumerate()
        {
            let bar = plot.column(column, 2).padded(sketch.space.medium, 0.0);
            self.draw_load(sketch, bar, full_load, owner.id, load);
            sketch.label(
                Text::name(&number(load.total())),
                Place::above(filled_by(bar, load.total())),
            );
            let caption = Text::soft(prefix).over(Text::soft(compared));
            sketch.label(caption, Place::inside(captions.column(column, 2)));
        }

        if let Some(capacity) = capacity {
            let up_to_capacity = filled_by(plot, capacity);
            let style = Style::line(Token::Ink, THIN);
            sketch.line_behind_labels(up_to_capacity.top_left(), up_to_capacity.top_right(), style);

            // There is room for the label above the lower bar.
            let lower_bar = if has_bound { 1 } else { 0 };
            let label = Text::new("capacity").small().optional();
            sketch.label(label, Place::above(up_to_capacity.column(lower_bar, 2)));
        }
    }
}
