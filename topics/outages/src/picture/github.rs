//! The picture of GitHub's network partition, on a map of the United States.
//!
//! Each coast has a database, and a cable joins the two. A crown marks the primary. The dots in a
//! database are its writes: blue ones are in both, red ones only in the east, and green ones only
//! in the west. The app is at the bottom right, and sends its writes to the primary.

use super::replay::{BEND, Edges, Replay, share, within};
use crate::model::TRIGGER;
use crate::world::World;
use designer::model::choices::Region;
use designer::model::{Health, MachineState};
use draw::scene::Token;
use explainer::words::{count, milliseconds};
use sim::SECOND;
use sketch::sizes::{HAIRLINE, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, faded};

// Each area is [left, top, right, bottom], in per cent.
const MAP: Edges = [0, 0, 100, 90];
const WEST: Edges = [0, 15, 35, 73];
const EAST: Edges = [65, 15, 100, 73];
/// The line along which the network is partitioned.
const CUT: Edges = [47, 16, 47, 75];
const APP: Edges = [77, 79, 88, 89];
const NOTE: Edges = [0, 93, 100, 100];

// These three are in per cent of a database.
const CROWN: Edges = [28, 0, 72, 0];
const CONTENT: Edges = [7, 25, 93, 80];
const NAME: Edges = [0, 84, 100, 93];

const MAX_DATABASE_WIDTH: Em = Em(12.0);
/// How far down a database's side the cable is attached.
const CABLE_HEIGHT_SHARE: f32 = 0.18;
/// A database holds a grid of dots with this many columns and rows.
const COLUMNS: usize = 10;
const ROWS: usize = 8;
const FEWEST_WRITES_PER_DOT: u64 = 10;
/// The calls a second at which a stream is widest.
const MOST_CALLS: u64 = 600;

/// The confirmed writes, by where they are.
struct Writes {
    on_both: u64,
    only_east: u64,
    only_west: u64,
}

impl Writes {
    fn of(world: &World) -> Writes {
        let totals = world.run.engine().totals();
        let seconds = world.run.engine().seconds();
        let writes_in_first = |count: usize| -> u64 {
            seconds.iter().take(count).map(|second| second.figures.writes).sum()
        };

        // The east confirmed all writes up to the failover, at which the engine counts some as
        // lost.
        let failover = seconds.iter().position(|second| second.figures.lost > 0);
        let by_east = failover.map_or(totals.writes, |second| writes_in_first(second + 1));

        // Before the failover nothing is lost yet, but no write since the cut has reached the west.
        let only_east = if world.primary_region() == Region::East && world.is_cut() {
            let before_cut = writes_in_first((TRIGGER / SECOND) as usize);
            by_east.saturating_sub(before_cut)
        } else {
            totals.lost
        };
        Writes {
            on_both: by_east.saturating_sub(only_east),
            only_east,
            only_west: totals.writes - by_east,
        }
    }
}

pub fn draw(sketch: &mut Sketch, replay: &Replay) {
    let world = replay.world;
    if sketch.size != Size::Phone {
        draw_map(sketch, replay.place(MAP));
    }

    let west = replay.place(WEST).narrowed_to(MAX_DATABASE_WIDTH * sketch.em);
    let east = replay.place(EAST).narrowed_to(MAX_DATABASE_WIDTH * sketch.em);
    let has_failed_over = world.primary_region() == Region::West;
    let primary = if has_failed_over { west } else { east };

    let east_end = east.point(0.0, CABLE_HEIGHT_SHARE);
    let west_end = west.point(1.0, CABLE_HEIGHT_SHARE);
    let cable_point = draw_cable(sketch, replay, east_end, west_end);
    let detour_point = draw_app(sketch, replay, primary);

    replay.part(sketch, primary, "database");
    let machines = world.machines("database");
    let sites = [(Region::East, east), (Region::West, west)];
    for (machine, (region, area)) in machines.iter().zip(sites) {
        draw_database(sketch, area, machine, region, world.primary_region());
    }

    let writes = Writes::of(world);
    let bracket = draw_write_dots(sketch, east, west, &writes);
    if has_failed_over {
        draw_failover_arrow(sketch, replay, east, west);
    }
    let takes_detour = detour_point.is_some();
    if takes_detour && writes.only_east > 0 {
        sketch.label(Text::soft("unreplicated").ink(Token::Red), Place::left_of(bracket));
    }

    let primary_machine = if has_failed_over { machines.get(1) } else { machines.first() };
    let is_primary_down = primary_machine.is_some_and(|machine| machine.health == Health::Crashed);
    let (text, target) = if let Some(point) = detour_point {
        ("Every write now crosses the continent.".into(), point.down(sketch.em / 2.0))
    } else if writes.only_east > 0 {
        let unreplicated = count(writes.only_east, "confirmed write");
        (format!("{unreplicated} never left the east."), bracket.bottom_left())
    } else if is_primary_down {
        ("The primary is down, so writes fail.".into(), primary.point(0.1, 0.96))
    } else if world.is_cut() {
        ("No write crosses the partition.".into(), cable_point)
    } else {
        ("Each write is replicated to the west.".into(), cable_point)
    };
    replay.note(sketch, replay.place(NOTE), &text, Some(target));
}

fn draw_map(sketch: &mut Sketch, area: Area) {
    let border: Vec<_> =
        UNITED_STATES.iter().map(|(x, y)| (f32::from(*x) / 255.0, f32::from(*y) / 255.0)).collect();
    sketch.path(&Path::in_area(area, &border).close(), Style::filled(Token::Wash));
}

/// Draws the cable between the coasts: torn, replicating, or idle after the failover. Returns a
/// point on it.
fn draw_cable(sketch: &mut Sketch, replay: &Replay, east: Point, west: Point) -> Point {
    let style = Style::line(Token::Soft, 2.0 * MEDIUM);
    if replay.world.is_cut() {
        let cut = replay.place(CUT);
        sketch.line(cut.top_left(), cut.bottom_left(), Style::line(Token::Card, sketch.em));
        sketch.zigzag(cut.top_left(), cut.bottom_left());

        // One loose end curls up, and the other down.
        for (start, droop) in [(east, -sketch.em), (west, sketch.em)] {
            let end = Point::new(cut.x, start.y).towards(start, sketch.em);
            sketch.path(
                &Path::at(start).bend_to(end.towards(start, sketch.em), end.down(droop)),
                style,
            );
        }
        sketch.label(Text::name("partition").small().ink(Token::Red), Place::below(cut));
    } else if replay.world.primary_region() == Region::East {
        let copies = share(replay.figures("users").answered, MOST_CALLS);
        replay.stream(sketch, &Path::at(east).line_to(west), copies, Token::Blue);
    } else {
        sketch.line(east, west, style);
        sketch.label(
            Text::soft("reconnected"),
            Place::below(east.along(west, 0.5).down(sketch.space.small)),
        );
    }
    east.along(west, 0.15)
}

/// Draws the app, its users and its writes. If the writes take the detour to the west, returns a
/// point on it.
fn draw_app(sketch: &mut Sketch, replay: &Replay, primary: Area) -> Option<Point> {
    let rack = replay.place(APP).fitted(1.1);
    let strength = share(replay.figures("users").answered, MOST_CALLS);
    let has_failed_over = replay.world.primary_region() == Region::West;

    let detour_point = if has_failed_over && !replay.world.is_cut() {
        Some(draw_detour(sketch, replay, rack, primary, strength))
    } else {
        let route = Path::at(rack.top_middle()).line_to(replay.place(EAST).bottom_middle());
        replay.stream(sketch, &route, if has_failed_over { 0.0 } else { strength }, Token::Blue);
        None
    };

    replay.part(sketch, rack.moved(rack.w, 0.0), "users");
    sketch.person(rack.middle().right(rack.w), rack.h / 1.5, Token::Soft);
    replay.racks(sketch, rack, "app");

    // The detour leaves the rack on its left, so the name moves up.
    let name_height = if detour_point.is_some() { -0.1 } else { 0.5 };
    sketch.label(Text::name("App"), Place::left_of(rack.point(0.0, name_height)));
    detour_point
}

/// Draws the writes from the app across the continent, with what that costs. Returns the middle of
/// their level stretch.
fn draw_detour(
    sketch: &mut Sketch,
    replay: &Replay,
    app: Area,
    primary: Area,
    strength: f32,
) -> Point {
    let corner = primary.in_row(app).middle();
    let middle = corner.along(app.middle(), 0.5);
    let corners = [app.left_middle(), corner, primary.bottom_middle()];
    replay.stream(sketch, &Path::rounded(&corners, BEND * sketch.em), strength, Token::Green);

    let round_trip = milliseconds(Region::East.round_trip(Region::West));
    let mut cost = Text::name(&format!("+{round_trip}"));
    if replay.figures("users").refused > 0 {
        let percent = replay.failing("users", 100);
        cost = cost.over(Text::name(&format!("{percent}% fail")).ink(Token::Red));
    }
    sketch.label(cost, Place::above(middle.up(sketch.em)));
    middle
}

/// An empty drum with its name and role. The old primary keeps a grey crown.
fn draw_database(
    sketch: &mut Sketch,
    drum: Area,
    machine: &MachineState,
    region: Region,
    primary: Region,
) {
    let lid = drum.top_part(drum.h / 5.0);
    let body = Path::default()
        .arc(lid, -0.25, 0.25)
        .arc(drum.bottom_part(lid.h / 2.0), 0.25, 0.75)
        .close();
    sketch.path(&body, Style::filled(Token::Card).outlined(Token::Soft, MEDIUM));
    sketch.path(&Path::default().arc(lid, 0.0, 1.0), Look::Plain.style());

    let crown = within(drum, CROWN);
    let mut name = Text::name(if region == Region::East { "East" } else { "West" });
    if region == primary {
        sketch.crown(crown.middle(), crown.w, Token::Blue);
        name = name.then(Text::soft("primary"));
    } else if region == Region::East {
        sketch.crown(crown.middle(), crown.w, Token::Line);
        name = name.then(Text::soft("old primary").or("old"));
    } else {
        name = name.then(Text::soft("replica"));
    }

    if machine.health == Health::Crashed {
        sketch.failure_badge(lid.point(0.85, 0.5), sketch.em);
    }
    sketch.label(name, Place::at(within(drum, NAME).middle()).within(drum.w - sketch.space.small));
}

/// Draws the writes in both databases as dots, the oldest at the bottom. A ring is a write that
/// only the other database has. Returns the area of the bracket beside the unreplicated writes.
fn draw_write_dots(sketch: &mut Sketch, east: Area, west: Area, writes: &Writes) -> Area {
    let total = writes.on_both + writes.only_east + writes.only_west;
    let writes_per_dot = total.div_ceil((ROWS * COLUMNS) as u64).max(FEWEST_WRITES_PER_DOT);
    let dots_for = |write_count: u64| (write_count / writes_per_dot) as usize;

    // The writes on both come first, then those only in the east, then those only in the west.
    let shared_end = dots_for(writes.on_both);
    let east_end = dots_for(total - writes.only_west);

    let unreplicated = cell_of(east, shared_end).union(cell_of(east, east_end.saturating_sub(1)));
    let bracket = east.in_row(unreplicated).left_part(sketch.em / 2.0).moved(-sketch.em, 0.0);
    if east_end > shared_end {
        let shape = Path::in_area(bracket, &[(1.0, 0.0), (0.0, 0.0), (0.0, 1.0), (1.0, 1.0)]);
        sketch.path(&shape, Style::line(Token::Red, THICK));
        if sketch.size != Size::Phone {
            let place = Place::right_of(west.in_row(unreplicated));
            sketch.label(Text::soft("missing").ink(Token::Red), place);
        }
    }

    let ring = |colour: Token| Style::line(faded(colour), HAIRLINE);
    for dot in 0..dots_for(total) {
        let (in_east, in_west) = if dot < shared_end {
            let shared = Style::filled(faded(Token::Blue));
            (shared, shared)
        } else if dot < east_end {
            (Style::filled(Token::Red), ring(Token::Red))
        } else {
            (ring(Token::Green), Style::filled(Token::Green))
        };
        for (drum, style) in [(east, in_east), (west, in_west)] {
            let cell = cell_of(drum, dot);
            sketch.circle(cell.middle(), cell.shorter_side() / 2.5, style);
        }
    }
    bracket
}

/// The cell of a dot in a database, which fills row by row from the bottom.
fn cell_of(drum: Area, dot: usize) -> Area {
    let row = (ROWS - 1).saturating_sub(dot / COLUMNS);
    within(drum, CONTENT).row(row, ROWS).column(dot % COLUMNS, COLUMNS)
}

/// A dashed arrow that arches from the old primary to the new one.
fn draw_failover_arrow(sketch: &mut Sketch, replay: &Replay, east: Area, west: Area) {
    let from = east.point(0.22, -0.08);
    let to = west.point(0.78, -0.08);
    let top = replay.area.top_middle();
    let arch = Path::at(from).curve_to(
        Point::new(from.along(to, 0.25).x, top.y),
        Point::new(from.along(to, 0.75).x, top.y),
        to,
    );
    sketch.arrow_along(&arch, Style::line(Token::Blue, THICK).dashed());
    sketch.label(Text::name("failover").ink(Token::Blue), Place::below(top.down(sketch.em)));
}

/// The border, from 0 to 255 across and down.
#[rustfmt::skip]
const UNITED_STATES: &[(u8, u8)] = &[
    (157, 33), (134, 25), (98, 22), (61, 15), (22, 0), (21, 11), (13, 2), (12, 24), (4, 56),
    (3, 69), (0, 80), (1, 95), (4, 109), (5, 124), (8, 143), (18, 154), (22, 170), (34, 173),
    (52, 191), (67, 195), (67, 190), (76, 192), (83, 206), (85, 215), (92, 222), (96, 215), (102, 216),
    (111, 239), (114, 250), (124, 255), (123, 237), (137, 220), (144, 216), (153, 218), (159, 222), (167, 221),
    (165, 211), (181, 206), (188, 212), (194, 207), (202, 216), (203, 230), (214, 251), (218, 249), (218, 234),
    (207, 199), (208, 185), (221, 162), (231, 144), (227, 128), (230, 111), (232, 91), (240, 81), (248, 71),
    (242, 65), (244, 52), (255, 35), (250, 29), (247, 15), (241, 15), (239, 34), (236, 42), (222, 48),
    (217, 64), (206, 70), (206, 76), (196, 90), (188, 91), (191, 77), (185, 57), (178, 53), (180, 47),
    (166, 46), (163, 39), (153, 47), (147, 46),
];
