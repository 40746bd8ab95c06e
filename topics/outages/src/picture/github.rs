//! A database on each coast, filled with its writes. The primary wears the crown.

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

const MAP: Edges = [0, 0, 100, 90];
const WEST: Edges = [0, 15, 35, 73];
const EAST: Edges = [65, 15, 100, 73];
const CUT: Edges = [47, 16, 47, 75];
const APP: Edges = [77, 79, 88, 89];
const NOTE: Edges = [0, 93, 100, 100];
/// Within a database.
const CROWN: Edges = [28, 0, 72, 0];
const CONTENT: Edges = [7, 25, 93, 80];
const NAME: Edges = [0, 84, 100, 93];
const WIDEST_DATABASE: Em = Em(12.0);
const CABLE_HEIGHT_SHARE: f32 = 0.18;
const COLUMNS: usize = 10;
const ROWS: usize = 8;
const FEWEST_WRITES_PER_DOT: u64 = 10;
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
        let in_first = |count: usize| seconds.iter().take(count).map(|it| it.figures.writes).sum();
        let failover = seconds.iter().position(|it| it.figures.lost > 0);
        let by_east = failover.map_or(totals.writes, |second| in_first(second + 1));
        let only_east = match world.primary_region() {
            Region::East if world.is_cut() => {
                by_east.saturating_sub(in_first((TRIGGER / SECOND) as usize))
            }
            _ => totals.lost,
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
        map(sketch, replay.place(MAP));
    }
    let [west, east] =
        [WEST, EAST].map(|edges| replay.place(edges).narrowed_to(WIDEST_DATABASE * sketch.em));
    let writes = Writes::of(world);
    let has_moved = world.primary_region() == Region::West;
    let cable = network(
        sketch,
        replay,
        east.point(0.0, CABLE_HEIGHT_SHARE),
        west.point(1.0, CABLE_HEIGHT_SHARE),
    );
    let detour = app(sketch, replay, if has_moved { west } else { east });
    replay.part(sketch, if has_moved { west } else { east }, "database");
    let machines = world.machines("database");
    for (machine, (region, drum)) in
        machines.iter().zip([(Region::East, east), (Region::West, west)])
    {
        database(sketch, drum, machine, region, world.primary_region());
    }
    let stranded = contents(sketch, [east, west], &writes);
    if has_moved {
        failover(sketch, replay, east, west);
    }
    if detour.is_some() && writes.only_east > 0 {
        sketch.label(Text::soft("unreplicated").ink(Token::Red), Place::left_of(stranded));
    }
    let (words, target) = if detour.is_some() {
        ("Every write now crosses the continent.".into(), detour.map(|it| it.down(sketch.em / 2.0)))
    } else if writes.only_east > 0 {
        (
            format!("{} never left the east.", count(writes.only_east, "confirmed write")),
            Some(stranded.bottom_left()),
        )
    } else if machines.get(usize::from(has_moved)).is_some_and(|it| it.health == Health::Crashed) {
        (
            "The primary is down, so writes fail.".into(),
            Some(if has_moved { west } else { east }.point(0.1, 0.96)),
        )
    } else {
        (
            if world.is_cut() {
                "No write crosses the partition."
            } else {
                "Each write is replicated to the west."
            }
            .into(),
            Some(cable),
        )
    };
    replay.note(sketch, replay.place(NOTE), &words, target);
}

fn map(sketch: &mut Sketch, area: Area) {
    let border: Vec<_> =
        UNITED_STATES.iter().map(|(x, y)| (f32::from(*x) / 255.0, f32::from(*y) / 255.0)).collect();
    sketch.path(&Path::in_area(area, &border).close(), Style::filled(Token::Wash));
}

/// The cable between the coasts. Returns a point on it.
fn network(sketch: &mut Sketch, replay: &Replay, east: Point, west: Point) -> Point {
    let style = Style::line(Token::Soft, 2.0 * MEDIUM);
    if replay.world.is_cut() {
        let cut = replay.place(CUT);
        sketch.line(cut.top_left(), cut.bottom_left(), Style::line(Token::Card, sketch.em));
        sketch.zigzag(cut.top_left(), cut.bottom_left());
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

/// The app and its writes. Returns a point on their way if they cross the continent.
fn app(sketch: &mut Sketch, replay: &Replay, primary: Area) -> Option<Point> {
    let rack = replay.place(APP).fitted(1.1);
    let users = replay.figures("users");
    let strength = share(users.answered, MOST_CALLS);
    let is_far = replay.world.primary_region() == Region::West;
    let corner = primary.in_row(rack).middle();
    let detour = (is_far && !replay.world.is_cut()).then(|| corner.along(rack.middle(), 0.5));
    if let Some(middle) = detour {
        let route =
            Path::rounded(&[rack.left_middle(), corner, primary.bottom_middle()], BEND * sketch.em);
        replay.stream(sketch, &route, strength, Token::Green);
        let delay =
            Text::name(&format!("+{}", milliseconds(Region::East.round_trip(Region::West))));
        let failing =
            Text::name(&format!("{}% fail", replay.failing("users", 100))).ink(Token::Red);
        let words = if users.refused > 0 { delay.over(failing) } else { delay };
        sketch.label(words, Place::above(middle.up(sketch.em)));
    } else {
        let route = Path::at(rack.top_middle()).line_to(replay.place(EAST).bottom_middle());
        replay.stream(sketch, &route, if is_far { 0.0 } else { strength }, Token::Blue);
    }
    replay.part(sketch, rack.moved(rack.w, 0.0), "users");
    sketch.person(rack.middle().right(rack.w), rack.h / 1.5, Token::Soft);
    replay.racks(sketch, rack, "app");
    sketch.label(
        Text::name("App"),
        Place::left_of(rack.point(0.0, if detour.is_some() { -0.1 } else { 0.5 })),
    );
    detour
}

fn database(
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

/// The writes in both databases, as dots. A ring is a write that only the other has. Returns where
/// the stranded ones are.
fn contents(sketch: &mut Sketch, drums: [Area; 2], writes: &Writes) -> Area {
    let all = writes.on_both + writes.only_east + writes.only_west;
    let per_dot = all.div_ceil((ROWS * COLUMNS) as u64).max(FEWEST_WRITES_PER_DOT);
    let [shared, by_east, dots] =
        [writes.on_both, all - writes.only_west, all].map(|it| (it / per_dot) as usize);
    let place = |drum, dot: usize| {
        within(drum, CONTENT)
            .row((ROWS - 1).saturating_sub(dot / COLUMNS), ROWS)
            .column(dot % COLUMNS, COLUMNS)
    };
    let rows = place(drums[0], shared).union(place(drums[0], by_east.saturating_sub(1)));
    let bracket = drums[0].in_row(rows).left_part(sketch.em / 2.0).moved(-sketch.em, 0.0);
    if by_east > shared {
        sketch.path(
            &Path::in_area(bracket, &[(1.0, 0.0), (0.0, 0.0), (0.0, 1.0), (1.0, 1.0)]),
            Style::line(Token::Red, THICK),
        );
        if sketch.size != Size::Phone {
            sketch.label(
                Text::soft("missing").ink(Token::Red),
                Place::right_of(drums[1].in_row(rows)),
            );
        }
    }
    for dot in 0..dots {
        let (colour, holders) = match dot {
            _ if dot < shared => (Token::Blue, [true, true]),
            _ if dot < by_east => (Token::Red, [true, false]),
            _ => (Token::Green, [false, true]),
        };
        for (drum, is_held) in drums.into_iter().zip(holders) {
            let ink = if dot < shared { faded(colour) } else { colour.into() };
            let style =
                if is_held { Style::filled(ink) } else { Style::line(faded(colour), HAIRLINE) };
            let cell = place(drum, dot);
            sketch.circle(cell.middle(), cell.shorter_side() / 2.5, style);
        }
    }
    bracket
}

/// The crown's flight.
fn failover(sketch: &mut Sketch, replay: &Replay, east: Area, west: Area) {
    let from = east.point(0.22, -0.08);
    let to = west.point(0.78, -0.08);
    let top = replay.area.top_middle();
    let flight = Path::at(from).curve_to(
        Point::new(from.along(to, 0.25).x, top.y),
        Point::new(from.along(to, 0.75).x, top.y),
        to,
    );
    sketch.arrow_along(&flight, Style::line(Token::Blue, THICK).dashed());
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
