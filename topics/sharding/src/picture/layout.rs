//! The areas of the picture. From the top: the title, the request, the rows piled above their keys,
//! the router's map, the wires, the machines with their shards, and the note.

use crate::model::{MachineId, ShardId};
use crate::router::Cut;
use crate::settings::ShardKey;
use crate::world::World;
use sketch::sizes::{LINE_HEIGHT, MEDIUM, PILL_HEIGHT};
use sketch::{Area, Em, Path, Point, Size, Sketch, Track};

/// The heights of the rows over their keys and of the machines, as multiples of the wires between
/// them.
const ROWS_TO_WIRES: f32 = 0.8;
const MACHINES_TO_WIRES: f32 = 1.75;
const MIN_ROWS_HEIGHT: Em = Em(2.2);
/// Two answers of a shard fit above each other.
const MIN_WIRES_LENGTH: Em = Em(2.8);
const MIN_MACHINE_HEIGHT: Em = Em(6.6);
/// How far down the wires the hash function is drawn.
const HASH_DEPTH: f32 = 0.3;
/// The room for the rule over the note.
const OVER_NOTE: Em = Em(0.8);

/// The place of a shard on a machine. A shard that moves has two.
#[derive(Clone, Copy)]
pub struct Cell {
    pub shard: ShardId,
    pub machine: MachineId,
    pub area: Area,
}

pub struct Layout {
    /// It is empty in a very low picture.
    pub title: Area,
    /// The row for the request, or for the phases of a move.
    pub request: Area,
    /// The piles of rows above their keys.
    pub rows: Area,
    /// The hash function, through which all wires pass if there is one.
    pub hash: Option<Point>,
    /// The band that shows the router's map.
    pub map: Area,
    pub machines: Vec<Area>,
    /// The height of a machine's lower edge, which has its name and load.
    pub foot: f32,
    pub cells: Vec<Cell>,
    /// The width that a tag on a cell may have.
    pub slot: f32,
    pub note: Area,
    columns: u32,
}

impl Layout {
    pub fn new(sketch: &Sketch, world: &World) -> Layout {
        let em = sketch.em;
        let piles = if sketch.size != Size::Phone {
            Track::share(ROWS_TO_WIRES).at_least(MIN_ROWS_HEIGHT * em)
        } else if world.table().is_keyed_by(ShardKey::Time) {
            Track::fixed(sketch.space.large)
        } else {
            Track::fixed(MIN_ROWS_HEIGHT * em)
        };
        let tracks = [
            Track::content(LINE_HEIGHT * em, PILL_HEIGHT * em).optional(),
            Track::fixed(PILL_HEIGHT * em),
            piles,
            sketch.lines(1),
            Track::rest().at_least(MIN_WIRES_LENGTH * em),
            Track::share(MACHINES_TO_WIRES).at_least(MIN_MACHINE_HEIGHT * em),
            Track::fixed(OVER_NOTE * em),
            sketch.note_row(1),
        ];
        let page = sketch.frame().padded(sketch.space.medium, sketch.space.small);
        let [title, request, rows, map, wires, floor, _, note] =
            page.rows(sketch.space.tiny, tracks);

        // The piles of countries also get the request's room while that is empty.
        let is_quiet = world.query.is_none() && world.store.last_move.is_none();
        let rows = if is_quiet && world.table().is_keyed_by(ShardKey::Country) {
            rows.union(request)
        } else {
            rows
        };
        let foot = LINE_HEIGHT * em + sketch.space.medium + MEDIUM;
        let columns = world.table().columns();
        let mut layout = Layout {
            title,
            request,
            rows,
            hash: matches!(world.router.cut, Cut::Hash).then(|| wires.point(0.5, HASH_DEPTH)),
            map,
            machines: Vec::new(),
            foot,
            cells: Vec::new(),
            slot: 0.0,
            note,
            columns,
        };
        layout.place_machines(sketch, world, floor);
        layout
    }

    /// All cells are equally wide, so a machine with more shards is wider.
    fn place_machines(&mut self, sketch: &Sketch, world: &World, floor: Area) {
        let has_cell = |machine: MachineId, shard: ShardId| {
            let last_move = world.store.last_move.as_ref().filter(|last| last.shard == shard);
            world.store.machine_of(shard) == machine
                || last_move.is_some_and(|last| machine == last.from || machine == last.to)
        };
        let shards_on = |machine| {
            (0..world.router.shards()).filter(|shard| has_cell(machine, *shard)).collect::<Vec<_>>()
        };
        let shards_by_machine: Vec<_> = (0..world.machines()).map(shards_on).collect();

        // A machine without shards is as wide as one with a single shard.
        let slots = |shards: &Vec<ShardId>| shards.len().max(1) as f32;
        self.slot = floor.w / shards_by_machine.iter().map(slots).sum::<f32>() - 2.0 * MEDIUM;
        let tracks = shards_by_machine.iter().map(|shards| Track::share(slots(shards))).collect();
        self.machines = floor.columns_of(sketch.space.medium, tracks);

        for (machine, (shards, outline)) in (0..).zip(shards_by_machine.iter().zip(&self.machines))
        {
            let (inside, _) =
                outline.inset(sketch.space.small).split_bottom(self.foot - sketch.space.small);
            let areas = inside.grid(shards.len(), 1, sketch.space.small).cells();
            for (&shard, area) in shards.iter().zip(areas) {
                self.cells.push(Cell { shard, machine, area });
            }
        }
    }

    /// The part of a band that belongs to these columns of the key space.
    pub fn columns(&self, band: Area, first: u32, last: u32) -> Area {
        self.column(band, first).union(self.column(band, last))
    }

    /// The part of a band that belongs to a column of the key space.
    pub fn column(&self, band: Area, column: u32) -> Area {
        band.column(column as usize, self.columns as usize)
    }

    pub fn column_at(&self, x: f32) -> u32 {
        let before = (x - self.map.x) / self.map.w.max(1.0) * self.columns as f32;
        (before as u32).min(self.columns.saturating_sub(1))
    }

    pub fn cell(&self, shard: ShardId, machine: MachineId) -> Area {
        let found = self.cells.iter().find(|cell| (cell.shard, cell.machine) == (shard, machine));
        found.map_or(self.map, |cell| cell.area)
    }

    pub fn machine(&self, machine: MachineId) -> Area {
        self.machines.get(machine as usize).copied().unwrap_or(self.map)
    }

    /// Where the wire of a column leaves the map.
    pub fn outlet(&self, column: u32) -> Point {
        self.column(self.map, column).bottom_middle()
    }

    /// The way from the map to a shard.
    pub fn wire(&self, from: Point, to: Point) -> Path {
        match self.hash {
            Some(hash) => Path::at(from).sweep_upright_to(hash).sweep_upright_to(to),
            None => Path::at(from).sweep_upright_to(to),
        }
    }
}
