//! The small illustrations inside the parts' cards: racks for a service, a ring for a cache's hit
//! ratio, a funnel for a rate limiter, a pipe for a queue, gears for workers, and so on. Machines
//! fill with colour as their load rises.
//!
//! Coordinates such as `area.point(0.14, 0.5)` are shares of the area's width and height.

use blueprint::Sign;
use draw::scene::{Ink, Token};
use sketch::sizes::{CARD_CORNER, HAIRLINE, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Point, Sketch, Style, Track, WIRE};

pub const READ: Token = Token::Blue;
pub const WRITE: Token = Token::Orange;
pub const STALE: Token = Token::Pink;
/// From this load on, a machine is drawn as overloaded.
pub const OVERLOADED: f32 = 0.95;
const BUSY: f32 = 0.8;
/// More slots than this are not drawn one by one.
const MAX_SLOTS: u64 = 32;
/// The golden ratio's fraction. Its multiples, modulo 1, spread evenly however many are taken.
pub const GOLDEN: f32 = 0.618_034;
/// A smaller share, of the requests or of a machine's time, is not drawn.
pub const MIN_SHARE_SHOWN: f32 = 0.005;
pub const SMALL_CORNER_PX: f32 = 1.5;
/// The distance between the marks of waiting requests.
const WAITING_PITCH: Em = Em(0.52);

#[derive(Clone, Copy, Debug, Default)]
pub struct Machine {
    /// How much of its time it works, from 0 to 1.
    pub load: f32,
    pub is_down: bool,
    pub is_slow: bool,
    pub is_primary: bool,
    /// How many requests it works on at the same time.
    pub slots: u64,
}

impl Machine {
    fn look(self) -> Look {
        if self.is_down { Look::Down } else { Look::Plain }
    }

    pub fn load_ink(self) -> Ink {
        match self.load {
            load if load >= OVERLOADED => Ink::with_alpha(Token::Red, 185),
            load if load >= BUSY => Ink::with_alpha(Token::Green, 165),
            _ => Ink::with_alpha(Token::Green, 140),
        }
    }

    pub fn outline(self, area: Area) -> Style {
        let ink = if self.is_down { Token::Red } else { Token::Soft };
        Style::line(ink, (0.09 * area.shorter_side()).clamp(HAIRLINE / 2.0, THIN))
    }

    pub fn draw_case(self, sketch: &mut Sketch, area: Area) {
        let fill = self.is_down.then_some(Ink::with_alpha(Token::Red, 30));
        sketch.rect(area, CARD_CORNER * sketch.em, Style::filled(Token::Card));
        sketch.rect(area, CARD_CORNER * sketch.em, Style { fill, ..self.outline(area) });
    }

    pub fn draw_fault(self, sketch: &mut Sketch, area: Area) {
        const LARGEST_BADGE: Em = Em(0.7);
        let size = area.shorter_side();
        if self.is_down {
            sketch.cross(area.middle(), (0.3 * size).min(sketch.em));
        } else if self.is_slow {
            sketch.pause_badge(area.middle(), (0.4 * size).min(LARGEST_BADGE * sketch.em));
        }
    }
}

/// Places `count` cells in a centred grid, row by row. They are `w` wide and `h` high, or scaled
/// down to fit. It chooses the number of columns that makes them largest.
pub fn cells(area: Area, count: usize, w: f32, h: f32) -> impl Iterator<Item = Area> {
    /// Full rows are worth slightly smaller cells.
    const MERIT_OF_FULL_ROWS: f32 = 1.4;
    let rows = |columns: usize| count.div_ceil(columns).max(1);
    let scale = |columns: usize| {
        (area.w / columns as f32 / w).min(area.h / rows(columns) as f32 / h).min(1.0)
    };
    let merit = |columns: usize| {
        scale(columns) * if count.is_multiple_of(columns) { MERIT_OF_FULL_ROWS } else { 1.0 }
    };
    let columns = (1..=count)
        .fold(1, |best, columns| if merit(columns) > merit(best) { columns } else { best });
    let block = Area::around(area.middle(), w * columns as f32, h * rows(columns) as f32)
        .scaled(scale(columns));
    block.grid(columns, rows(columns), 0.0).cells().take(count)
}

fn with_margin(cell: Area) -> Area {
    const WIDEST_PX: f32 = 3.0;
    cell.inset((0.08 * cell.shorter_side()).min(WIDEST_PX))
}

/// Each machine is a unit of a rack, which its load fills from the left.
pub fn racks(sketch: &mut Sketch, area: Area, machines: &[Machine]) {
    const WIDTH: Em = Em(8.0);
    const HEIGHT: Em = Em(3.1);
    const HEIGHT_ALONE: Em = Em(4.0);
    let height = if machines.len() == 1 { HEIGHT_ALONE } else { HEIGHT };
    for (cell, machine) in
        cells(area, machines.len(), WIDTH * sketch.em, height * sketch.em).zip(machines)
    {
        rack(sketch, with_margin(cell), *machine);
    }
}

pub fn rack(sketch: &mut Sketch, unit: Area, machine: Machine) {
    const LEAST_WITH_LAMP_PX: f32 = 9.0;
    let corner = (0.22 * unit.h).min(CARD_CORNER * sketch.em);
    sketch.rect(unit, corner, Style::filled(Token::Card));
    if !machine.is_down {
        sketch.rect(
            unit.left_part(unit.w * machine.load),
            corner,
            Style::filled(machine.load_ink()),
        );
    }
    sketch.rect(unit, corner, machine.outline(unit));
    if unit.h >= LEAST_WITH_LAMP_PX && !machine.is_down {
        sketch.circle(
            unit.point(0.14, 0.5),
            (0.1 * unit.h).min(0.04 * unit.w),
            Style::filled(Token::Soft),
        );
        sketch.line(unit.point(0.55, 0.5), unit.point(0.87, 0.5), Style::line(WIRE, THIN));
    }
    machine.draw_fault(sketch, unit);
}

/// One slot of a machine. `done` is how far the work on its request is, if it has one.
fn slot(sketch: &mut Sketch, centre: Point, radius: f32, machine: Machine, done: Option<f32>) {
    let Some(done) = done else {
        return sketch.circle(centre, radius, Style::line(Token::Line, HAIRLINE));
    };
    let colour = if machine.load >= OVERLOADED { Token::Red } else { Token::Green };
    sketch.circle(
        centre,
        radius,
        Style::filled(Ink::with_alpha(colour, 60)).outlined(colour, HAIRLINE),
    );
    sketch.sector(centre, 0.0..radius, 0.0..done, machine.load_ink());
}

/// Draws each machine with a circle for each slot, and a bar for its load. If the area is too small
/// for that, it draws nothing and returns `false`.
pub fn open_racks(sketch: &mut Sketch, area: Area, machines: &[Machine], seconds: f32) -> bool {
    const SMALLEST_SLOT: Em = Em(0.7);
    const LARGEST_SLOT: Em = Em(2.6);
    const MAX_LOAD_BAR_HEIGHT: Em = Em(0.6);
    const SLOW_PACE: f32 = 0.1;
    let em = sketch.em;
    let space = sketch.space;
    let slots = machines.first().map_or(0, |machine| machine.slots).min(MAX_SLOTS + 1) as usize;
    // A machine's case, and within it the areas of its slots and of its load bar.
    let parts = |index: usize| {
        let unit = with_margin(area.row(index, machines.len()));
        let load_bar = Track::fixed((0.1 * unit.h).min(MAX_LOAD_BAR_HEIGHT * em));
        let [grid, load_bar] = unit
            .inset((0.08 * unit.h).min(space.medium))
            .rows(space.tiny, [Track::rest(), load_bar]);
        [unit, grid, load_bar]
    };
    let slots_in = |grid: Area| cells(grid, slots, LARGEST_SLOT * em, LARGEST_SLOT * em);
    let [_, grid, _] = parts(0);
    if slots as u64 > MAX_SLOTS
        || slots_in(grid).next().is_none_or(|cell| cell.w < SMALLEST_SLOT * em)
    {
        return false;
    }
    for (index, machine) in machines.iter().enumerate() {
        let [unit, grid, load_bar] = parts(index);
        machine.draw_case(sketch, unit);
        if machine.is_down {
            machine.draw_fault(sketch, unit);
            continue;
        }
        let load = machine.load.min(1.0);
        let pace = if machine.is_slow { SLOW_PACE } else { 1.0 };
        for (number, cell) in slots_in(grid).enumerate() {
            let is_busy = (number as f32) < (load * slots as f32).round();
            // The progress is only an animation, with another phase for each slot.
            let done = (pace * seconds + GOLDEN * (number + 5 * index) as f32).fract();
            slot(sketch, cell.middle(), 0.4 * cell.w, *machine, is_busy.then_some(done));
        }
        sketch.rect(load_bar, load_bar.h, Style::filled(Token::Line));
        sketch.rect(
            load_bar.left_part(load_bar.w * load),
            load_bar.h,
            Style::filled(machine.load_ink()),
        );
        machine.draw_fault(sketch, unit);
    }
    true
}

/// Draws a part's machines under or beside its icon, and returns the room for the icon.
pub fn beside_machines(sketch: &mut Sketch, area: Area, machines: &[Machine]) -> Area {
    /// In an area with a flatter shape than this, the machines go beside the icon.
    const FLAT: f32 = 1.5;
    /// The height of the icon, as a multiple of its width.
    const TALLEST_ICON: f32 = 1.7;
    const SHARE_OF_RACKS: f32 = 0.3;
    const ONE_ROW: Em = Em(2.0);
    const TWO_ROWS: Em = Em(3.6);
    if machines.is_empty() {
        return area.fitted(1.0);
    }
    let [icon, rest] = if area.w > FLAT * area.h {
        area.columns(sketch.space.tiny, [Track::fixed(area.h), Track::rest()])
    } else {
        let height = (SHARE_OF_RACKS * area.h)
            .min(if machines.len() > 2 { TWO_ROWS } else { ONE_ROW } * sketch.em);
        area.rows(
            sketch.space.tiny,
            [Track::rest().at_most(TALLEST_ICON * area.w), Track::fixed(height)],
        )
    };
    racks(sketch, rest, machines);
    icon
}

/// The ring is the share of reads that hit. Returns the room inside it.
pub fn hit_ring(sketch: &mut Sketch, area: Area, hit_ratio: f32) -> Area {
    let radius = area.shorter_side() / 2.0;
    let radii = 0.8 * radius..radius;
    sketch.sector(area.middle(), radii.clone(), 0.0..1.0, Token::Line.into());
    sketch.sector(area.middle(), radii, 0.0..hit_ratio.min(1.0), READ.into());
    Area::of_disc(area.middle(), radius / 2.0)
}

/// The entries of a cache. Each machine has its share of them, which is gone when it is down.
pub fn entries(sketch: &mut Sketch, area: Area, machines: &[Machine]) {
    const PITCH_PX: f32 = 9.0;
    let side = ((area.w / PITCH_PX) as usize).clamp(2, 5);
    for (entry, cell) in area.grid(side, side, 0.0).cells().enumerate() {
        let is_gone = machines
            .get(entry * machines.len() / (side * side))
            .is_none_or(|machine| machine.is_down);
        let ink = if is_gone { Token::Line.into() } else { Ink::with_alpha(READ, 120) };
        sketch.rect(cell.scaled(0.8), SMALL_CORNER_PX, Style::filled(ink));
    }
}

pub fn globe(sketch: &mut Sketch, area: Area, machine: Machine) {
    let globe = area.scaled(1.1);
    let style = Style::line(Token::Soft, HAIRLINE);
    sketch.circle(globe.middle(), globe.w / 2.0, Style { fill: Some(Token::Card.into()), ..style });
    sketch.path(&Path::default().arc(globe.fitted(0.45), 0.0, 1.0), style);
    sketch.line(globe.left_middle(), globe.right_middle(), style);
    machine.draw_fault(sketch, area);
}

/// Draws a balancer: a hub with a branch for each machine behind it. Requests take the branches in
/// turn: the whole part of `turn` counts them, and its fraction is the current one's progress.
pub fn fan(sketch: &mut Sketch, area: Area, targets: &[Machine], turn: Option<f32>) {
    const MOST_BRANCHES: usize = 8;
    const LARGEST_REQUEST_PX: f32 = 4.0;
    let branches = targets.len().clamp(1, MOST_BRANCHES);
    let hub = area.point(0.17, 0.5);
    let hub_radius = 0.15 * area.w;
    let end_radius = (0.3 / branches as f32).min(0.07) * area.w;
    let stream = Style::line(Ink::with_alpha(READ, 70), (hub_radius / branches as f32).max(THIN));
    let mut usable_routes = Vec::new();
    for index in 0..branches {
        let end = area.row(index, branches).point(0.9, 0.5);
        let route = Path::at(hub).sweep_to(end);
        let is_down = targets.get(index).is_none_or(|target| target.is_down);
        sketch.path(
            &route,
            if is_down || turn.is_none() { Style::line(WIRE, THIN).dashed() } else { stream },
        );
        sketch.circle(
            end,
            end_radius,
            Style::filled(if is_down { Token::Red } else { Token::Soft }),
        );
        if !is_down {
            usable_routes.push(route);
        }
    }
    let taken = turn.and_then(|turn| {
        Some((turn.fract(), usable_routes.get(turn as usize % usable_routes.len().max(1))?))
    });
    if let Some((share, route)) = taken {
        sketch.circle(
            route.point_at(share),
            (hub_radius / 3.0).min(LARGEST_REQUEST_PX),
            Style::filled(READ),
        );
    }
    sketch.circle(hub, hub_radius, Style::filled(Token::Card).outlined(Token::Soft, THIN));
    // The hand of the hub points at the branch whose turn it is.
    if let Some((_, route)) = taken {
        sketch.line(
            hub,
            hub.towards(route.point_at(1.0), hub_radius - THIN),
            Style::line(READ, MEDIUM),
        );
    }
}

/// A funnel. The share that it refuses bounces off.
pub fn funnel(sketch: &mut Sketch, area: Area, refused: f32, phase: f32) {
    const MOST_BOUNCES: f32 = 5.0;
    let outline = [(0.22, 0.08), (0.66, 0.4), (0.98, 0.4), (0.98, 0.6), (0.66, 0.6), (0.22, 0.92)];
    let bounces =
        if refused < MIN_SHARE_SHOWN { 0 } else { (MOST_BOUNCES * refused).ceil() as usize };
    let look = Look::Tinted(if bounces > 0 { Token::Gold } else { Token::Soft });
    sketch.path(&Path::in_area(area, &outline).close(), look.style());
    for bounce in 0..bounces {
        let flown = (phase + GOLDEN * bounce as f32).fract();
        sketch.cross(area.point(0.2 - 0.14 * flown, 0.14 + 0.18 * bounce as f32), 0.05 * area.w);
    }
}

/// A pipe with the messages that wait, the oldest at its end.
pub fn pipe(sketch: &mut Sketch, area: Area, backlog: u64) {
    let pipe = area.flattened_to(0.7 * area.h);
    sketch.rect(pipe, sketch.space.small, Style::filled(Token::Card).outlined(Token::Soft, THIN));
    let inside = pipe.inset(2.0 * THIN);
    let pitch = (WAITING_PITCH * sketch.em).min(inside.h).max(1.0);
    let rows = ((inside.h / pitch) as usize).max(1);
    let columns = (inside.w / pitch) as usize;
    for column in 1..columns {
        let top = inside.top_right().left(pitch * column as f32);
        sketch.line(top, top.down(inside.h), Style::line(Token::Line, HAIRLINE));
    }
    let row = |job: usize| inside.row(rows - 1 - job % rows, rows);
    let place = |job: usize| row(job).right_middle().left(pitch * ((job / rows) as f32 + 0.5));
    let messages: Vec<_> = (0..marks_for(backlog).min(rows * columns)).map(place).collect();
    diamonds(sketch, &messages, 0.45 * pitch);
}

/// A gear for each machine of the workers, with its load in the middle.
pub fn gears(sketch: &mut Sketch, area: Area, workers: &[Machine], turns: f32) {
    const LARGEST: Em = Em(4.5);
    const LEAST_WITH_TEETH: Em = Em(0.9);
    for (cell, worker) in
        cells(area, workers.len(), LARGEST * sketch.em, LARGEST * sketch.em).zip(workers)
    {
        let turned = if worker.is_down || worker.load < MIN_SHARE_SHOWN { 0.0 } else { turns };
        if cell.w >= LEAST_WITH_TEETH * sketch.em {
            sketch.gear(cell.middle(), 0.46 * cell.w, turned, worker.look());
        }
        if !worker.is_down {
            let radius = 0.3 * cell.w;
            sketch.circle(cell.middle(), radius, Style::filled(Token::Line));
            sketch.sector(cell.middle(), 0.0..radius, 0.0..worker.load.min(1.0), worker.load_ink());
        }
        worker.draw_fault(sketch, cell);
    }
}

/// A bucket of files, which fills a square.
pub fn bucket(sketch: &mut Sketch, area: Area, machine: Machine) {
    for (across, down, side) in [(0.36, 0.26, 0.24), (0.62, 0.22, 0.28)] {
        let file = Area::around(area.point(across, down), side * area.w, 1.2 * side * area.w);
        sketch.rect(
            file,
            SMALL_CORNER_PX,
            Style::filled(Token::Card).outlined(Token::Soft, HAIRLINE),
        );
    }
    let outline = [(0.1, 0.32), (0.9, 0.32), (0.78, 0.94), (0.22, 0.94)];
    sketch.path(&Path::in_area(area, &outline).close(), machine.look().style());
    machine.draw_fault(sketch, area.bottom_part(0.7 * area.h));
}

/// Draws an outside service as a cloud, in a square area.
pub fn cloud(sketch: &mut Sketch, area: Area, machine: Machine) {
    Sign::Cloud.draw(
        sketch,
        area,
        if machine.load >= OVERLOADED { Look::Tinted(Token::Red) } else { Look::Plain },
    );
    machine.draw_fault(sketch, area);
}

/// How many marks represent a number: one each up to 16, and then twice as many for four times the
/// number.
fn marks_for(count: u64) -> usize {
    count.min((16 * count.min(1 << 40)).isqrt()) as usize
}

/// The requests that wait in front of a part, as far as the area holds their dots.
pub fn pile(sketch: &mut Sketch, area: Area, waiting: u64, ink: Token) {
    const LEAST_PITCH_PX: f32 = 2.0;
    let pitch = (WAITING_PITCH * sketch.em).min(area.w / 2.0).max(LEAST_PITCH_PX);
    let columns = ((area.w / pitch) as usize).max(1);
    let rows = (area.h / pitch) as usize;
    let first = area.bottom_right().moved(-pitch / 2.0, -pitch / 2.0);
    let place =
        |dot: usize| first.left(pitch * (dot % columns) as f32).up(pitch * (dot / columns) as f32);
    sketch.dots((0..marks_for(waiting).min(columns * rows)).map(place), 0.42 * pitch, ink);
}

/// The mark of a write. A read is a dot.
pub fn diamonds(sketch: &mut Sketch, at: &[Point], radius: f32) {
    let with_diamond = |path: Path, at: &Point| {
        path.jump_to(at.left(radius))
            .line_to(at.up(radius))
            .line_to(at.right(radius))
            .line_to(at.down(radius))
            .close()
    };
    sketch.path(&at.iter().fold(Path::default(), with_diamond), Style::filled(WRITE));
}
