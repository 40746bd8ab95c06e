//! A few servers side by side, each as an icon under a stack of its keys, which are drawn as
//! products. Beside a ring, the stacks are in a card. Without a ring, they are the whole picture.

use super::Picture;
use super::appearance::pale;
use super::cards::{draw_card, split_card};
use super::handover::{Tally, transfer_progress};
use super::markers::draw_spare;
use super::piles::{Fate, Growth, Piles, Replica};
use crate::settings::KeyPlacement;
use crate::world::World;
use draw::scene::{Ink, Token};
use explainer::words::number;
use sim::Micros;
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT};
use sketch::{Area, Em, Place, Sketch, Style, Text, Track};

const MAX_COLUMN_WIDTH: Em = Em(11.0);
const LARGEST_PRODUCT: Em = Em(4.6);
const SMALLEST_PRODUCT: Em = Em(1.15);
/// The share of all keys for which a stack beside a ring has room.
const TALLEST_STACK: f32 = 0.46;
/// Stacks beside a ring settle this many times as fast as its keys fly, so that they do not draw
/// the eye from it.
const CARD_PACE: u64 = 3;
const COLUMN_BACKGROUND_ALPHA: u8 = 16;
/// The width of a server's icon, divided by its height.
const ICON_ASPECT: f32 = 1.4;
/// Under hash mod N, each product has its hash beside it, in this much room.
const HASH_WIDTH: Em = Em(1.6);
/// A hash is shown as its remainder by this number, which each number of servers up to six divides.
const SHORT_HASHES: u64 = 60;

/// What is under one stack.
struct Column {
    server: u16,
    icon: Area,
    /// Empty if a card has no room for labels.
    label: Area,
}

pub struct Stacks {
    columns: Vec<Column>,
    /// The place for the icon of the next server.
    spare: Option<Area>,
    pub piles: Piles,
}

impl Stacks {
    /// The servers with these ids get the first of `column_count` columns.
    pub fn new(
        sketch: &Sketch,
        world: &World,
        room: Area,
        ids: &[u16],
        column_count: usize,
        replicas: Vec<Replica>,
    ) -> Stacks {
        let em = sketch.em;
        let is_in_card = world.settings().uses_ring();
        let room = if is_in_card { split_card(sketch, room).body } else { room };
        let room = room.narrowed_to(MAX_COLUMN_WIDTH * em * column_count as f32);

        let icon_height = (0.82 * room.w / column_count as f32 / ICON_ASPECT).min(0.17 * room.h);
        let labels = if is_in_card {
            sketch.lines(1).only_if(room.h > sketch.stage().h / 2.0)
        } else {
            sketch.lines(2)
        };
        let [pile_row, icon_row, label_row] =
            room.rows(sketch.space.small, [Track::rest(), Track::fixed(icon_height), labels]);
        let icon_at = |index| icon_row.column(index, column_count).fitted(ICON_ASPECT);

        let has_hashes = world.settings().placement == KeyPlacement::ModN;
        let shift_left = if has_hashes { HASH_WIDTH * em / 2.0 } else { 0.0 };
        let mut pile_areas = vec![Area::default(); world.servers.len()];
        let mut columns = Vec::new();
        for (index, &server) in ids.iter().enumerate() {
            let pile_area = pile_row.column(index, column_count).padded(sketch.space.tiny, 0.0);
            pile_areas[usize::from(server)] = pile_area.moved(-shift_left, 0.0);
            let label = label_row.column(index, column_count);
            columns.push(Column { server, icon: icon_at(index), label });
        }

        // Products get smaller to stay in single file, which leaves room for each hash and is easy
        // to compare.
        let tallest = if is_in_card {
            replicas.len() as f32 * TALLEST_STACK
        } else {
            tallest_stack(ids, &replicas) as f32
        };
        let size_in_single_file = pile_row.h / tallest;
        let largest_product = if size_in_single_file < SMALLEST_PRODUCT * em {
            LINE_HEIGHT * em
        } else {
            size_in_single_file.min(LARGEST_PRODUCT * em).min(0.5 * room.w / column_count as f32)
        };

        let spare = if ids.len() < column_count { Some(icon_at(ids.len())) } else { None };
        let piles = Piles::new(replicas, &pile_areas, Growth::Up, 0, largest_product);
        Stacks { columns, spare, piles }
    }
}

/// The most replicas that a server has before or after the latest change, and at least 1.
fn tallest_stack(ids: &[u16], replicas: &[Replica]) -> usize {
    let mut tallest = 1;
    for &id in ids {
        let before = replicas.iter().filter(|replica| replica.from == id).count();
        let after = replicas.iter().filter(|replica| replica.to == id).count();
        tallest = tallest.max(before).max(after);
    }
    tallest
}

/// Under hash mod N: a small number that leaves the same remainder as the key's hash, if there is
/// one.
pub fn short_hash(world: &World, key: &[u8]) -> Option<u64> {
    let is_mod_n = world.settings().placement == KeyPlacement::ModN;
    if !is_mod_n || !SHORT_HASHES.is_multiple_of(world.live.len() as u64) {
        return None;
    }
    Some(world.settings().hash().hash(key) % SHORT_HASHES)
}

impl Picture<'_> {
    pub(super) fn draw_stacks(&self, sketch: &mut Sketch) {
        let Some(stacks) = &self.layout.stacks else { return };
        if self.layout.ring.is_some() {
            self.draw_stacks_card(sketch, stacks);
        } else {
            self.draw_named_columns(sketch, stacks);
        }
        self.draw_icons_and_products(sketch, stacks);
    }

    /// The card beside a ring, and the number of keys under each stack.
    fn draw_stacks_card(&self, sketch: &mut Sketch, stacks: &Stacks) {
        let summary = self.stacks_summary(stacks);
        draw_card(sketch, self.layout.server_list, Text::name("On the ring"), summary);

        let tally = Tally::new(self.world, self.time_in_stacks());
        for column in &stacks.columns {
            self.add_server_hit_area(sketch, column.icon, column.server);
            if !column.label.is_empty() {
                let keys = number(tally.held_by(self.world, column.server));
                sketch.label(Text::name(&keys), Place::inside(column.label));
            }
        }
    }

    /// “24 keys”, “6 of 24 keys move”, or “8 of 24 keys lost”.
    fn stacks_summary(&self, stacks: &Stacks) -> Text {
        let world = self.world;
        match self.server_change() {
            None => Text::soft(&world.unit().text(stacks.piles.replicas.len() as u64)),
            Some(change) if change.lost_keys > 0 => {
                let share = format!("{} of {}", world.lost.len(), world.setup.keys.len());
                let words = Text::soft("keys lost").or("lost").optional();
                Text::name(&share).ink(Token::Red).then(words)
            }
            Some(_) => {
                let words = Text::soft(&format!("{} move", world.unit().noun())).or("move");
                self.moved_share_text(world.copied(), Token::Ink, words)
            }
        }
    }

    /// Without a ring: a tinted background and a name for each stack.
    fn draw_named_columns(&self, sketch: &mut Sketch, stacks: &Stacks) {
        if let Some(spare) = stacks.spare.filter(|_| sketch.has_buttons) {
            draw_spare(sketch, spare);
        }
        for &Column { server, icon, label } in &stacks.columns {
            let whole_column = label.in_row(self.layout.server_list);
            let background = whole_column.padded(sketch.space.tiny, -sketch.space.small);
            let ink = Ink::with_alpha(self.colour(server), COLUMN_BACKGROUND_ALPHA);
            sketch.rect(background, CARD_CORNER * sketch.em, Style::filled(ink));
            self.add_server_hit_area(sketch, icon, server);

            let name = self.name_text(sketch, server, label.w);
            let text = name.over(self.list_number_text(server).optional());
            sketch.label(text, Place::aligned_in(label, 0.5, 0.0));
        }
    }

    /// The moment that the stacks show. Beside a ring, they run ahead of the handover.
    fn time_in_stacks(&self) -> Micros {
        match &self.world.change {
            Some(change) if self.layout.ring.is_some() => {
                change.at + self.at.saturating_sub(change.at) * CARD_PACE
            }
            _ => self.at,
        }
    }

    pub(super) fn draw_icons_and_products(&self, sketch: &mut Sketch, stacks: &Stacks) {
        for column in &stacks.columns {
            sketch.server(column.icon, self.icon_look(column.server));
        }

        let piles = &stacks.piles;
        let now = self.time_in_stacks();
        let progress = |nth: usize| transfer_progress(self.world, now, nth, piles.travelling);
        // The products that stay sink into the gaps after the last one has left.
        for replica in piles.replicas.iter().filter(|replica| !replica.travels()) {
            self.draw_product(sketch, piles, replica, progress(piles.travelling));
        }
        for (nth, replica) in piles.replicas.iter().filter(|replica| replica.travels()).enumerate()
        {
            self.draw_product(sketch, piles, replica, progress(nth));
        }
    }

    /// A product that the latest change moves is a disc in the colour of the server that it comes
    /// from.
    fn draw_product(&self, sketch: &mut Sketch, piles: &Piles, replica: &Replica, progress: f32) {
        let at = replica.start.along(replica.end, progress);
        let radius = 0.47 * piles.cell_size;
        let key = self.key_bytes(replica.rank);
        let colour = self.colour(replica.from);

        self.add_key_hit_area(sketch, at, 0.85 * radius, replica.rank);
        match replica.fate {
            Fate::Lost => sketch.cross(at, radius / 2.0),
            Fate::Stays => {
                let ink = if piles.travelling > 0 { pale(colour) } else { colour.into() };
                self.draw_shape(sketch, at, 1.6 * radius, key, ink);
            }
            Fate::Moves | Fate::Copied => self.draw_disc(sketch, at, radius, key, colour),
        }

        if piles.abreast == 1
            && let Some(hash) = short_hash(self.world, key)
        {
            let text = Text::new(&number(hash)).optional();
            sketch.label(text, Place::right_of(at.right(1.1 * radius)));
        }
    }
}
