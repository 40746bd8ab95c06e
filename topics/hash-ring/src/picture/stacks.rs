//! Servers under stacks of their products.

use super::cards::{card_parts, draw_card};
use super::handover::{Tally, progress};
use super::piles::{Fate, Growth, Piles, Replica};
use super::{Picture, pale};
use crate::settings::KeyPlacement;
use crate::subjects;
use crate::world::World;
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track};

const WIDEST_COLUMN: Em = Em(11.0);
const LARGEST_PRODUCT: Em = Em(4.6);
const SMALLEST_PRODUCT: Em = Em(1.15);
/// The share of all keys for which a stack beside a ring has room.
const TALLEST_STACK: f32 = 0.46;
/// Stacks beside a ring settle this many times as fast as its keys fly, so that they do not draw
/// the eye from it.
const CARD_PACE: u64 = 3;
const SHELF_ALPHA: u8 = 16;
const RACK_ASPECT: f32 = 1.4;
const HASH_WIDTH: Em = Em(1.6);
/// A hash is shown as its remainder by this number, which each number of servers up to six divides.
const SHORT_HASHES: u64 = 60;

pub struct Stacks {
    /// The id of each server, with its rack and the room for its words.
    racks: Vec<(u16, Area, Area)>,
    /// The place for the next server.
    spare: Option<Area>,
    pub piles: Piles,
}

impl Stacks {
    /// Beside a ring, the stacks stand in a card. Without one, they are the picture.
    pub fn new(
        sketch: &Sketch,
        world: &World,
        room: Area,
        ids: &[u16],
        columns: usize,
        replicas: Vec<Replica>,
    ) -> Stacks {
        let is_card = world.setup.settings.ring_like();
        let room = if is_card { card_parts(sketch, room).1 } else { room };
        let room = room.narrowed_to(WIDEST_COLUMN * sketch.em * columns as f32);
        let rack = Track::fixed((0.82 * room.w / columns as f32 / RACK_ASPECT).min(0.17 * room.h));
        let words = sketch
            .lines(if is_card { 1 } else { 2 })
            .only_if(!is_card || room.h > sketch.stage().h / 2.0);
        let [piles, racks, words] = room.rows(sketch.space.small, [Track::rest(), rack, words]);
        let rack = |index| racks.column(index, columns).fitted(RACK_ASPECT);
        let mut trays = vec![Area::default(); world.servers.len()];
        let mut racks = Vec::new();
        let shift = if world.setup.settings.placement == KeyPlacement::ModN {
            HASH_WIDTH * sketch.em / 2.0
        } else {
            0.0
        };
        for (index, id) in ids.iter().enumerate() {
            trays[usize::from(*id)] =
                piles.column(index, columns).padded(sketch.space.tiny, 0.0).moved(-shift, 0.0);
            racks.push((*id, rack(index), words.column(index, columns)));
        }
        // Products get smaller to stay in single file, which leaves room for each hash and is easy
        // to compare.
        let highest = if is_card {
            replicas.len() as f32 * TALLEST_STACK
        } else {
            highest_stack(ids, &replicas) as f32
        };
        let largest = match piles.h / highest {
            single_file if single_file < SMALLEST_PRODUCT * sketch.em => LINE_HEIGHT * sketch.em,
            single_file => {
                single_file.min(LARGEST_PRODUCT * sketch.em).min(0.5 * room.w / columns as f32)
            }
        };
        let spare = (ids.len() < columns).then(|| rack(ids.len()));
        Stacks { racks, spare, piles: Piles::new(replicas, &trays, Growth::Up, 0, largest) }
    }
}

/// The most replicas that a server has before or after the latest change.
fn highest_stack(ids: &[u16], replicas: &[Replica]) -> usize {
    let height = |id: &u16| {
        replicas
            .iter()
            .filter(|it| it.from == *id)
            .count()
            .max(replicas.iter().filter(|it| it.to == *id).count())
    };
    ids.iter().map(height).fold(1, usize::max)
}

/// Under hash mod N: a small number that leaves the same remainder as the key's hash, if there is
/// one.
pub fn short_hash(world: &World, key: &[u8]) -> Option<u64> {
    let settings = &world.setup.settings;
    let fits = settings.placement == KeyPlacement::ModN
        && SHORT_HASHES.is_multiple_of(world.live.len() as u64);
    fits.then(|| settings.hash().hash(key) % SHORT_HASHES)
}

impl Picture<'_> {
    pub(super) fn draw_stacks(&self, sketch: &mut Sketch) {
        let Some(stacks) = &self.stage.stacks else { return };
        if self.stage.ring.is_some() {
            let result = match self.server_change() {
                Some(change) if change.lost_keys > 0 => {
                    let lost = self.world.lost.len();
                    let all = self.world.setup.keys.len();
                    Text::name(&format!("{lost} of {all}"))
                        .ink(Token::Red)
                        .then(Text::soft("keys lost").or("lost").optional())
                }
                Some(_) => {
                    let words =
                        Text::soft(&format!("{} move", self.world.unit().noun())).or("move");
                    self.moving_share(self.world.copied(), Token::Ink, words)
                }
                None => Text::soft(&self.world.unit().text(stacks.piles.replicas.len() as u64)),
            };
            draw_card(sketch, self.stage.side, Text::name("On the ring"), result);
        } else if let Some(spare) = stacks.spare {
            super::posts::draw_spare(sketch, spare);
        }
        let tally = Tally::new(self.world, self.moment_in_stacks());
        for (id, rack, words) in stacks.racks.iter().copied() {
            if self.stage.ring.is_none() {
                let shelf =
                    words.in_row(self.stage.side).padded(sketch.space.tiny, -sketch.space.small);
                sketch.rect(
                    shelf,
                    CARD_CORNER * sketch.em,
                    Style::filled(Ink::with_alpha(self.hue(id), SHELF_ALPHA)),
                );
            }
            sketch.hit_area(rack, subjects::server(id), &self.tip(id));
            if self.stage.ring.is_none() {
                let text = self.name(sketch, id, words.w).over(self.number_in_list(id).optional());
                sketch.label(text, Place::aligned_in(words, 0.5, 0.0));
            } else if !words.is_empty() {
                sketch.label(
                    Text::name(&number(tally.held_by(self.world, id))),
                    Place::inside(words),
                );
            }
        }
        self.draw_products(sketch, stacks);
    }

    /// Beside a ring, the stacks run ahead of the handover.
    fn moment_in_stacks(&self) -> sim::Micros {
        let begun = match &self.world.change {
            Some(change) if self.stage.ring.is_some() => change.at,
            _ => self.at,
        };
        begun + self.at.saturating_sub(begun) * CARD_PACE
    }

    /// A product that the latest change moves is a disc in the colour of the server that it comes
    /// from.
    pub(super) fn draw_products(&self, sketch: &mut Sketch, Stacks { racks, piles, .. }: &Stacks) {
        for (id, rack, _) in racks {
            sketch.server(*rack, self.look(*id));
        }
        let radius = 0.47 * piles.pitch;
        let now = self.moment_in_stacks();
        for travels in [false, true] {
            for (nth, replica) in
                piles.replicas.iter().filter(|replica| replica.travels() == travels).enumerate()
            {
                let nth = if travels { nth } else { piles.travelling };
                let way = progress(self.world, now, nth, piles.travelling);
                let at = replica.start.along(replica.end, way);
                let key = self.key_bytes(replica.rank);
                let colour = self.hue(replica.from);
                self.key_thing(sketch, at, 0.85 * radius, replica.rank);
                match replica.fate {
                    Fate::Lost => sketch.cross(at, radius / 2.0),
                    Fate::Stays if piles.travelling > 0 => {
                        self.draw_shape(sketch, at, 1.6 * radius, key, pale(colour))
                    }
                    Fate::Stays => self.draw_shape(sketch, at, 1.6 * radius, key, colour.into()),
                    Fate::Moves | Fate::Copied => self.draw_disc(sketch, at, radius, key, colour),
                }
                if piles.abreast == 1
                    && let Some(hash) = short_hash(self.world, key)
                {
                    sketch.label(
                        Text::new(&number(hash)).optional(),
                        Place::right_of(at.right(1.1 * radius)),
                    );
                }
            }
        }
    }

    /// A server's name in its colour. If that would be hard to read, it is black.
    pub(super) fn name(&self, sketch: &Sketch, id: u16, width: f32) -> Text {
        let ink = match self.look(id) {
            Look::Down | Look::Ghost(_) => Token::Soft,
            look if look.colour().text_on() == Token::Night => Token::Ink,
            look => look.colour(),
        };
        if let Some(names) = &self.stage.names {
            return sketch.name_within(names, id.into(), width).ink(ink);
        }
        let name = Text::name(self.world.server_name(id)).ink(ink);
        // The example's names may differ only at their ends, so a name that is cut begins with the
        // server's number.
        if sketch.width_of(&name) <= width {
            name.or(&self.initials(id))
        } else {
            sketch.clipped(
                Text::name(&format!("{} {}", id + 1, self.world.server_name(id))).ink(ink),
                width,
            )
        }
    }
}
