//! Draws the upper half of the picture. The *key space* runs from left to right, in columns of
//! neighbouring keys. Each column has a pile of dots for its rows, and below them is the router's
//! *map*, a band in the colours of the machines. From there, funnels or wires lead down to the
//! shards.

use super::rows::{Stack, dots_along};
use super::{Picture, colour};
use crate::router::Cut;
use crate::settings::ShardKey;
use crate::world::shard_subject;
use draw::scene::{Ink, Token};
use sketch::sizes::{HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Size, Style, Text, faded, tint};

/// Dots are sized for a multiple of this many rows in a column, so that they seldom change their
/// size.
const CAPACITY_STEP: u32 = 4;
const MAX_PITCH: Em = Em(1.2);
/// The share of its column that a pile may fill.
const PILE_WIDTH: f32 = 0.92;
/// A pile is one dot wide, which keeps the keys apart, if its dots then have this share of their
/// largest size.
const SINGLE_FILE_SHARE: f32 = 0.75;
/// Up to this many columns, each has a label.
const FEW_COLUMNS: u32 = 10;
const GRIP_WIDTH: Em = Em(0.6);
/// The width of a pipe that carries all writes.
const MAX_PIPE_WIDTH: Em = Em(1.5);
const MAP_ALPHA: u8 = 64;
const COUNTRIES: [(&str, &str); 5] =
    [("BR", "Brazil"), ("DE", "Germany"), ("FR", "France"), ("IN", "India"), ("JP", "Japan")];

impl Picture<'_> {
    pub(super) fn draw_key_space(&mut self) {
        let table = self.world.table();
        let columns = table.columns();
        let is_too_narrow_for_piles =
            self.sketch.size == Size::Phone && table.is_shop() && columns > FEW_COLUMNS;
        if !is_too_narrow_for_piles {
            self.draw_key_rows();
        } else if table.is_keyed_by(ShardKey::User) {
            self.draw_users();
        }

        // Neighbouring columns of one shard form a stretch. A small directory shows each alone.
        let router = &self.world.router;
        let is_listed = columns <= FEW_COLUMNS && matches!(router.cut, Cut::Directory(_));
        let ends_stretch = |&column: &u32| {
            is_listed
                || column + 1 == columns
                || router.column_shard(column) != router.column_shard(column + 1)
        };
        let mut first = 0;
        for last in (0..columns).filter(ends_stretch) {
            self.draw_stretch(
                self.layout.columns(self.layout.map, first, last),
                router.column_shard(last),
            );
            first = last + 1;
        }
        self.draw_borders();
        self.draw_key_labels();
    }

    /// Neighbouring keys of one shard. Without a hash, a funnel leads from them to that shard.
    fn draw_stretch(&mut self, keys: Area, shard: Option<u32>) {
        let colour = shard.map_or(Token::Line, |shard| self.shard_colour(shard));
        self.sketch.rect(keys, 0.0, Style::filled(Ink::with_alpha(colour, MAP_ALPHA)));
        if let Some(shard) = shard
            && self.layout.hash.is_none()
        {
            let cell = self.layout.cell(shard, self.world.store.routed_machine(shard));
            if matches!(self.world.router.cut, Cut::Directory(_)) {
                return self.sketch.path(
                    &self.layout.wire(keys.bottom_middle(), cell.top_middle()),
                    Style::line(colour, THICK),
                );
            }
            self.draw_funnel(
                keys,
                cell.column(1, 3),
                if self.sketch.is_lit(shard_subject(shard)) { faded(colour) } else { tint(colour) },
            );
        }
    }

    fn draw_funnel(&mut self, from: Area, to: Area, ink: Ink) {
        let down =
            Path::at(from.bottom_left()).sweep_upright_to(to.top_left()).line_to(to.top_right());
        self.sketch.path(&down.sweep_upright_to(from.bottom_right()).close(), Style::filled(ink));
    }

    /// A crowd in two rows, each user above their key.
    fn draw_users(&mut self) {
        for column in 0..self.world.table().columns() {
            let place = self.layout.column(self.layout.rows, column).row(column as usize % 2, 2);
            let shard = self.world.router.column_shard(column);
            let colour = shard.map_or(Token::Ink, |shard| self.shard_colour(shard));
            let is_named =
                self.lit_keys().is_none_or(|keys| keys.in_row(place).contains(place.middle()));
            self.sketch.person(
                place.middle(),
                PILE_WIDTH * place.h,
                if is_named { colour.into() } else { Ink::with_alpha(colour, MAP_ALPHA) },
            );
        }
    }

    /// Draws a pile of dots above each column of keys, one dot for each row.
    fn draw_key_rows(&mut self) {
        let world = self.world;
        let table = world.table();
        let most_rows = table.histogram(0..world.written).into_iter().max().unwrap_or(0);
        let tallest = most_rows.next_multiple_of(CAPACITY_STEP);

        // The pitch is the distance between two dots.
        let first = self.layout.column(self.layout.rows, 0);
        let pitch = Stack::pitch_for(
            first.narrowed_to(PILE_WIDTH * first.w),
            tallest as usize,
            MAX_PITCH * self.sketch.em,
        );
        let single_file = first.h / tallest.max(1) as f32;
        let pitch =
            if single_file > SINGLE_FILE_SHARE * pitch { single_file.min(pitch) } else { pitch };
        // Piles are as narrow as the tallest one allows, so that they fill the height.
        let width = pitch * (tallest as usize).div_ceil(dots_along(first.h, pitch)) as f32;
        let stack = |column| {
            Stack::new(self.layout.column(self.layout.rows, column).narrowed_to(width), pitch)
        };

        // The dots are grouped by machine, so that each colour is drawn at once.
        let mut heights = vec![0; table.columns() as usize];
        let mut by_machine = vec![Vec::new(); world.machines() as usize];
        for row in 0..world.written {
            let column = table.column_of(row);
            let machine = world.store.routed_machine(world.router.home(row));
            if let (Some(height), Some(dots)) =
                (heights.get_mut(column as usize), by_machine.get_mut(machine as usize))
            {
                dots.push((stack(column).place(*height), self.mark(row)));
                *height += 1;
            }
        }
        let radius = stack(0).radius();
        for (machine, dots) in (0..).zip(by_machine) {
            self.draw_rows(&dots, radius, colour(machine));
        }
    }

    /// The borders between ranges, each with the grip by which the user drags it.
    fn draw_borders(&mut self) {
        let Cut::Borders(borders) = &self.world.router.cut else { return };
        let Picture { sketch, layout, .. } = self;
        for border in borders {
            let middle = layout.column(layout.map, *border).left_middle();
            let grip = sketch.inside(Area::around(
                middle,
                GRIP_WIDTH * sketch.em,
                layout.map.h + 2.0 * THIN,
            ));
            sketch.rect(grip, grip.w, Style::filled(Token::Card).outlined(Token::Ink, THIN));
            let groove = grip.row(1, 3);
            sketch.line(
                groove.top_middle(),
                groove.bottom_middle(),
                Style::line(Token::Ink, HAIRLINE),
            );
            sketch.keep_clear(grip.inset(HAIRLINE));
        }
    }

    fn draw_key_labels(&mut self) {
        let Picture { sketch, layout, world, .. } = self;
        let table = world.table();
        let keys = |column| layout.column(layout.map, column);
        let name = |column| Text::new(table.column_label(column)).small();
        if table.columns() <= FEW_COLUMNS {
            for column in 0..table.columns() {
                let label = table.column_label(column);
                let country = COUNTRIES.iter().find(|(code, _)| table.is_shop() && *code == label);
                let long = country.map_or(label, |(_, name)| name);
                sketch.label(Text::new(long).or(label).small(), Place::inside(keys(column)));
            }
            return;
        }

        // With many columns, only the first key, the borders and the last key are named.
        let starts = match &world.router.cut {
            Cut::Borders(borders) => borders.clone(),
            _ => Vec::new(),
        };
        let first = Text::new(&format!("{} {}", table.key_name, table.column_label(0)))
            .or(table.column_label(0));
        let ticks = std::iter::once((0, first.small()))
            .chain(starts.into_iter().map(|column| (column, name(column))));
        // A phone has no room for the names of all borders.
        let is_crowded = sketch.size == Size::Phone && table.is_keyed_by(ShardKey::Time);
        let ticks = ticks.step_by(if is_crowded { 3 } else { 1 });
        let past_grip = GRIP_WIDTH * sketch.em / 2.0;
        for (column, text) in ticks {
            sketch.label(
                text.optional(),
                Place::starting_at(keys(column).left_middle().right(past_grip + THICK)),
            );
        }
        let last = Text::new(table.label(table.values.len().saturating_sub(1) as u32)).small();
        sketch.label(
            last.optional(),
            Place::ending_at(layout.map.right_middle().left(sketch.space.small)),
        );
    }

    /// All keys pour into the hash function. A pipe, as wide as its share of the writes, leads on
    /// to each shard.
    pub(super) fn draw_wires(&mut self) {
        let Some(hash) = self.layout.hash else { return };
        let world = self.world;
        let widest = MAX_PIPE_WIDTH * self.sketch.em;
        self.draw_funnel(self.layout.map, Area::around(hash, widest, 0.0), tint(Token::Soft));
        if self.query.is_none() || self.shows_load {
            let recent = world.recent_rows();
            for shard in 0..world.router.shards() {
                let cell = self.layout.cell(shard, world.store.routed_machine(shard));
                let writes = recent.clone().filter(|row| world.router.home(*row) == shard).count();
                let width = THIN + widest * writes as f32 / recent.len().max(1) as f32;
                let pipe = Path::at(hash).sweep_upright_to(cell.top_middle());
                self.sketch.path(&pipe, Style::line(faded(self.shard_colour(shard)), width));
            }
        }
        self.sketch.label(Text::tag("hash", Look::Plain).optional(), Place::at(hash));
    }
}
