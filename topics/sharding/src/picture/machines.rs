//! Draws the lower half of the picture: the machines, each with its name and load at its foot, and
//! in them a *cell* for each shard. A cell shows the shard's rows as dots, and if they matter its
//! products as squares, its materialised view as diamonds, and its index as a triangle.

use super::layout::Cell;
use super::rows::{Mark, Stack};
use super::{Picture, colour};
use crate::model::{MachineId, RowId};
use crate::router::{Cut, PRODUCTS_SHARD, USERS_SHARD};
use crate::table::{PRODUCTS, USERS};
use crate::words::{cell_name, machine_letter, machine_name, shard_name};
use crate::world::{Request, Visit, Work, machine_subject, shard_subject};
use draw::scene::{Ink, Token};
use explainer::words::whole_percent;
use sketch::sizes::{CARD_CORNER, HAIRLINE, MEDIUM, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track};
use std::collections::BTreeSet;

/// Dots are sized for a multiple of this many rows in a shard, so that they seldom change their
/// size.
const CAPACITY_STEP: usize = 20;
const MAX_PITCH: Em = Em(1.3);
const SHARD_CORNER: Em = Em(0.35);
const LOAD_BAR_HEIGHT: Em = Em(0.24);
/// A higher cell has room over its name for half of a tag.
const LOW_CELL: Em = Em(6.0);
const NARROW_CELL: Em = Em(5.0);
/// The height of a cell's rows, as a multiple of its products and index.
const ROWS_TO_EXTRAS: f32 = 2.3;
/// The width of a cell's products, as a multiple of its index.
const PRODUCTS_TO_INDEX: f32 = 2.3;
/// The sizes of signs, as multiples of their squares in the stack.
const SIGN_SIZE: f32 = 0.8;
const TOUCHED_DIAMOND_SIZE: f32 = 1.3;
/// The colour of products, indexes and further tables that the request does not use.
pub const UNTOUCHED: Ink = Ink::with_alpha(Token::Soft, 120);

/// The symbol of an index: a triangle, like a tree.
pub fn index_sign(area: Area) -> Path {
    Path::through([area.top_middle(), area.bottom_right(), area.bottom_left()]).close()
}

fn with_polygon(path: Path, [first, rest @ ..]: [Point; 4]) -> Path {
    rest.into_iter().fold(path.jump_to(first), Path::line_to).close()
}

/// Adds the sign for a row of a further table: the view, or the users.
pub fn diamond(path: Path, area: Area) -> Path {
    with_polygon(
        path,
        [area.top_middle(), area.right_middle(), area.bottom_middle(), area.left_middle()],
    )
}

/// The width to allow a text, so that it is shortened exactly when `widest` would be in `room`.
/// Labels of one kind then all use the same wording.
fn room_like(sketch: &Sketch, room: f32, text: &Text, widest: &Text) -> f32 {
    room - (sketch.width_of(widest) - sketch.width_of(text)).max(0.0)
}

struct CellParts {
    name: Area,
    rows: Area,
    view: Area,
    /// The products and the index.
    extras: Area,
}

impl Picture<'_> {
    pub(super) fn draw_machines(&mut self) {
        for machine in 0..self.world.machines() {
            self.draw_machine(machine);
        }
        let pitch = self.pitch();
        for cell in self.layout.cells.clone() {
            self.draw_cell(cell, pitch);
        }
    }

    fn draw_machine(&mut self, machine: MachineId) {
        let Picture { sketch, layout, world, .. } = self;
        let outline = layout.machine(machine);
        let is_hot = self.shows_load && world.hot_machine().is_some_and(|(hot, _)| hot == machine);
        let body = Style::filled(Token::Wash);
        let style = if is_hot {
            body.outlined(Token::Red, THICK)
        } else {
            body.outlined(UNTOUCHED, HAIRLINE)
        };
        sketch.hit_area(outline, machine_subject(machine), &machine_name(machine));
        sketch.rect(outline, CARD_CORNER * sketch.em, style);

        let foot = outline.bottom_part(layout.foot).padded(sketch.space.small + THIN, 0.0);
        let (line, _) =
            foot.split_bottom(if self.shows_load { sketch.space.small + THICK } else { 0.0 });
        // All machines are named alike, so the narrowest one decides.
        let least_width = layout.machines.iter().fold(outline.w, |least, other| least.min(other.w));
        let narrowest = least_width - (outline.w - foot.w);
        let mut name_room = narrowest;
        if self.shows_load
            && let Some(load) = world.load(machine)
        {
            let share = whole_percent(load);
            let text = Text::new(&format!("{share} of writes")).or(&share).small();
            let widest = Text::new("100% of writes").small();
            let room = room_like(sketch, narrowest - sketch.em, &text, &widest);
            name_room -= sketch.width_of(&widest) + sketch.space.small;
            sketch.label(
                text.ink(if is_hot { Token::Red } else { Token::Ink }),
                Place::right_in(line).within(room),
            );

            let bar = foot.bottom_part(LOAD_BAR_HEIGHT * sketch.em).moved(0.0, -THICK);
            let fill = Style::filled(if is_hot { Token::Red } else { colour(machine) });
            sketch.rect(bar.left_part(bar.w * load as f32), bar.h, fill);
        }

        let name = machine_name(machine);
        let letter = machine_letter(machine);
        if world.is_machine_slow(machine) {
            let text =
                Text::name(&format!("{name}: slow")).or(&format!("{letter}: slow")).or(&letter);
            sketch.label(text.small().ink(Token::Red), Place::left_in(line));
        } else {
            sketch.label(
                Text::name(&name).or(&letter).small(),
                Place::left_in(line).within(name_room.max(sketch.em)),
            );
        }
    }

    /// The line under a cell's name that says what it has found, if the query is simple and the
    /// cell large.
    pub(super) fn answer_line(&self, cell: Area) -> Option<Area> {
        let em = self.sketch.em;
        let only_finds =
            self.query?.visits.iter().all(|visit| matches!(visit.work, Work::FindsRows(_)));
        let has_room = cell.h > LOW_CELL * em && cell.w > NARROW_CELL * em;
        (only_finds && has_room).then(|| cell.top_part(em).moved(0.0, PILL_HEIGHT * em))
    }

    /// The middle of a tag on a cell's upper edge.
    pub(super) fn tag_spot(&self, cell: Area) -> Point {
        let em = self.sketch.em;
        let may_overlap_cell = cell.h > LOW_CELL * em && self.answer_line(cell).is_none();
        let lift = if may_overlap_cell { 0.0 } else { PILL_HEIGHT * em / 2.0 - HAIRLINE };
        cell.top_middle().up(lift)
    }

    fn cell_parts(&self, cell: Area) -> CellParts {
        let sketch = &self.sketch;
        let under_tag = self.tag_spot(cell).y + PILL_HEIGHT * sketch.em / 2.0 - cell.y;
        let answer = self.answer_line(cell);
        let has_tag = answer.is_none() && (self.query.is_some() || self.world.router.salt > 1);
        let (_, below_tag) = cell.split_top(if has_tag { under_tag } else { THICK });
        let (inside, _) = below_tag.split_bottom(THICK);
        let extras = Track::rest().only_if(self.shows_index || self.shows_products);
        let answer = sketch.lines(1).only_if(answer.is_some());
        let [name, _, rows, extras] =
            inside.rows(0.0, [sketch.lines(1), answer, Track::share(ROWS_TO_EXTRAS), extras]);

        let margin = sketch.space.tiny + HAIRLINE;
        let (_, extras) = extras.split_top(THIN);
        let extras = extras.padded(margin, 0.0);
        let rows = rows.padded(margin, 0.0);
        let [rows, view] = rows
            .columns(sketch.space.small, [Track::rest(), Track::rest().only_if(self.shows_view)]);
        CellParts { name, rows, view, extras }
    }

    /// The distance between rows, which is the same in all cells.
    fn pitch(&self) -> f32 {
        let store = &self.world.store;
        let in_move =
            store.last_move.iter().map(|last| last.copy.len().max(last.left_behind.len()));
        let fullest =
            store.shards.iter().map(|shard| shard.rows.len()).chain(in_move).max().unwrap_or(0);
        let fewest =
            if matches!(self.world.router.cut, Cut::Function) { USERS as usize } else { 1 };
        let capacity = fullest.max(fewest).next_multiple_of(CAPACITY_STEP);
        let pitch = |cell: &Cell| {
            Stack::pitch_for(self.cell_parts(cell.area).rows, capacity, MAX_PITCH * self.sketch.em)
        };
        let narrowest = self
            .layout
            .cells
            .iter()
            .reduce(|least, cell| if cell.area.w < least.area.w { cell } else { least });
        narrowest.map_or(1.0, pitch)
    }

    /// The visits of the current query to a shard.
    fn visits_to(&self, shard: u32) -> impl Iterator<Item = &Visit> {
        let visits = self.query.iter().flat_map(|query| &query.visits);
        visits.filter(move |visit| visit.shard == shard)
    }

    /// Draws a shard on its owner, or the copy or remainder of a moving shard on another machine.
    fn draw_cell(&mut self, Cell { shard, machine, area }: Cell, pitch: f32) {
        let world = self.world;
        let is_owner = world.store.machine_of(shard) == machine;
        let is_asked = self.visits_to(shard).any(|visit| visit.begins <= self.at);
        let rows: &[RowId] = match &world.store.last_move {
            Some(moving) if !is_owner && moving.has_switched() => &moving.left_behind,
            Some(moving) if !is_owner => &moving.copy,
            _ => world.store.rows(shard),
        };

        let style = if is_owner {
            let outline = if is_asked { Token::Ink } else { colour(machine) };
            Style::filled(Token::Card).outlined(outline, MEDIUM)
        } else {
            Look::Ghost(colour(machine)).style()
        };
        self.sketch.hit_area(area.inset(THICK), shard_subject(shard), &shard_name(world, shard));
        self.sketch.rect(area, SHARD_CORNER * self.sketch.em, style);
        let parts = self.cell_parts(area);
        self.name_cell(parts.name, shard, is_owner);

        let stack = Stack::new(parts.rows, pitch);
        // A duplicated row is drawn once, as a double dot.
        let mut doubled = BTreeSet::new();
        let rows =
            rows.iter().filter(|row| self.mark(**row) != Mark::Doubled || doubled.insert(**row));
        let dots: Vec<_> =
            rows.enumerate().map(|(index, row)| (stack.place(index), self.mark(*row))).collect();
        self.draw_rows(&dots, stack.radius(), colour(machine));
        if !is_owner {
            return;
        }
        if self.shows_view {
            self.draw_view(shard, Stack::new(parts.view, pitch));
        }
        // If each table has its own shard, the other two tables are drawn in place of orders.
        match world.router.cut {
            Cut::Function if shard == PRODUCTS_SHARD => {
                self.draw_products(shard, parts.rows, PRODUCTS)
            }
            Cut::Function if shard == USERS_SHARD => {
                let users = (0..USERS as usize)
                    .map(|index| stack.square_at(index))
                    .fold(Path::default(), diamond);
                self.sketch.path(&users, Style::filled(UNTOUCHED));
            }
            _ => self.draw_extras(shard, parts.extras),
        }
    }

    fn name_cell(&mut self, line: Area, shard: u32, is_owner: bool) {
        let world = self.world;
        let name = cell_name(world, shard);
        let number = (shard + 1).to_string();
        if is_owner {
            let text = Text::name(&name).or(&number).small();
            let last =
                Text::name(&cell_name(world, world.router.shards().saturating_sub(1))).small();
            let room = room_like(&self.sketch, line.w - 2.0 * THICK, &text, &last);
            self.sketch.label(text, Place::inside(line).within(room.max(self.sketch.em)));
        } else {
            let role = if world.store.last_move.as_ref().is_some_and(|last| last.has_switched()) {
                "old"
            } else {
                "copy"
            };
            let text = Text::soft(&format!("{name}: {role}")).or(role).or(&number);
            self.sketch.label(text.bold(), Place::inside(line));
        }
    }

    /// A row of the view for each order, in the same place further right.
    fn draw_view(&mut self, shard: u32, stack: Stack) {
        let uses_view =
            |visit: &&Visit| matches!(visit.work, Work::ReadsView(_) | Work::WritesView(_));
        let visit = self.visits_to(shard).find(uses_view);
        let has_answered = visit.is_some_and(|visit| visit.ends <= self.at);

        let mut plain = Path::default();
        let mut touched = Path::default();
        for (index, row) in self.world.store.rows(shard).iter().enumerate() {
            let square = stack.square_at(index);
            let query = self.query.filter(|query| visit.is_some() && query.plan.rows.contains(row));
            match query.map(|query| query.request) {
                Some(_) if has_answered => {
                    touched = diamond(touched, square.scaled(TOUCHED_DIAMOND_SIZE));
                }
                // A new order is not in the view yet.
                Some(Request::Write(_)) => {}
                _ => plain = diamond(plain, square),
            }
        }
        self.sketch.path(&plain, Style::filled(UNTOUCHED));
        self.sketch.path(&touched, Style::filled(Token::Ink));
    }

    /// Draws a shard's products and index, below its rows.
    fn draw_extras(&mut self, shard: u32, area: Area) {
        let products = Track::share(PRODUCTS_TO_INDEX).only_if(self.shows_products);
        let [products, index] =
            area.columns(0.0, [products, Track::rest().at_most(area.h).only_if(self.shows_index)]);
        if self.shows_products {
            let own = |shard| {
                (1..=PRODUCTS).filter(|product| self.world.has_product(shard, *product)).count()
                    as u32
            };
            self.draw_products(
                shard,
                products,
                (0..self.world.router.shards()).map(own).max().unwrap_or(1),
            );
        }
        if self.shows_index {
            let uses_global = self
                .visits_to(shard)
                .any(|visit| visit.begins <= self.at && visit.work.uses_index());
            // A request that needs only one round has used the shard's local index.
            let uses_local = self.query.is_some_and(|query| {
                query.plan.rounds.len() == 1
                    && matches!(query.request, Request::Product(_) | Request::Write(_))
                    && query.asks(shard)
            });
            let ink = if uses_global || uses_local { Token::Ink.into() } else { UNTOUCHED };
            let sign = index.fitted(1.0).scaled(SIGN_SIZE);
            self.sketch.path(&index_sign(sign), Style::filled(ink));
        }
    }

    /// Draws a square for each product that a shard has, dark if the query has used it. The squares
    /// are sized for `capacity` of them.
    fn draw_products(&mut self, shard: u32, area: Area, capacity: u32) {
        let stack = Stack::new(area, Stack::pitch_for(area, capacity as usize, self.sketch.em));
        let needs_lookup = |work| {
            matches!(work, Work::FindsProducts(_) | Work::WritesProduct)
                || self.query.is_some_and(|query| query.plan.rounds.len() == 1)
        };
        let has_answered =
            self.visits_to(shard).any(|visit| visit.ends <= self.at && needs_lookup(visit.work));

        let mut plain = Path::default();
        let mut touched = Path::default();
        let products = (1..=PRODUCTS).filter(|product| self.world.has_product(shard, *product));
        for (index, product) in products.enumerate() {
            let is_touched = has_answered
                && self.query.is_some_and(|query| query.plan.products.contains(&product));
            let square = stack.square_at(index).scaled(SIGN_SIZE);
            let path = if is_touched { &mut touched } else { &mut plain };
            let corners = [
                square.top_left(),
                square.top_right(),
                square.bottom_right(),
                square.bottom_left(),
            ];
            *path = with_polygon(std::mem::take(path), corners);
        }
        self.sketch.path(&plain, Style::filled(UNTOUCHED));
        self.sketch.path(&touched, Style::filled(Token::Ink));
    }
}
