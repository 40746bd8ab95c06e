//! The picture with two leaders: two regions side by side, with an ocean between them that the
//! replication messages cross.
//!
//! From top to bottom, each region has its client, its leader with a clock, the latest entries of
//! its log, and the value that a read returns there. A note below says how conflicting writes were
//! resolved.

use super::layout::IconPlace;
use super::traffic::{self, has_label, is_flying};
use super::{clients, logs, notes, servers};
use crate::World;
use crate::clients::names;
use crate::model::conflicts::Resolution;
use crate::model::{Entry, Epoch, Replica};
use crate::record::KeyEvent;
use crate::subjects::{COPY, colour};
use cluster::{CLIENTS, Flight, NodeId};
use draw::motion::between;
use draw::scene::Token;
use sim::{MS, SECOND};
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, DOT_RADIUS, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Grid, Look, Place, Point, Sketch, Style, Text, Track, WIRE, faded};

/// Where the parts of one region are drawn.
struct Region {
    id: NodeId,
    land: Area,
    /// `land` without its margin. The title is in its upper left corner.
    inner: Area,
    client: IconPlace,
    database: Area,
    clock: Area,
    fault: Area,
    /// Empty in a low picture.
    log_title: Area,
    /// A cell for each entry that is in view.
    log: Grid,
    value: Area,
}

struct Map {
    regions: [Region; 2],
    ocean: Area,
    note: Area,
}

impl Map {
    fn new(sketch: &Sketch) -> Map {
        const MIN_OCEAN_WIDTH: Em = Em(3.0);
        /// A region keeps this width, even if the ocean gets narrow.
        const MIN_LAND_WIDTH: Em = Em(12.2);
        let whole = sketch.frame().inset(sketch.space.small);
        let [world, note] = whole.rows(sketch.space.large, [Track::rest(), sketch.note_row(2)]);
        let land = Track::share(2.0).at_least(MIN_LAND_WIDTH * sketch.em);
        let [west, ocean, east] =
            world.columns(0.0, [land, Track::rest().at_least(MIN_OCEAN_WIDTH * sketch.em), land]);
        let note = note.padded(sketch.space.small, 0.0);
        Map { regions: [Region::new(sketch, 0, west), Region::new(sketch, 1, east)], ocean, note }
    }
}

impl Region {
    fn new(sketch: &Sketch, id: NodeId, land: Area) -> Region {
        /// The least and the greatest height of each row.
        const PERSON: [Em; 2] = [Em(1.9), Em(3.2)];
        const DATABASE: [Em; 2] = [Em(2.6), Em(5.5)];
        const LOG: [Em; 2] = [Em(2.7), Em(4.8)];
        const VALUE: [Em; 2] = [Em(1.8), Em(3.2)];
        const ARROWS: [Em; 2] = [Em(1.1), Em(6.0)];
        const DATABASE_ASPECT: f32 = 0.92;
        const CLIENT_WORDS: Em = Em(5.5);
        const CLOCK_WIDTH: Em = Em(5.0);
        /// An entry is wide enough for its timestamp.
        const MIN_ENTRY_WIDTH: Em = Em(4.8);
        let em = sketch.em;
        let inner = land.inset(sketch.space.medium);
        let line = sketch.lines(1);
        let between =
            |[least, most]: [Em; 2]| Track::share(most.0).at_least(least * em).at_most(most * em);
        let arrows = between(ARROWS);
        let [_, client, wires, database, fault, _, log_title, log, _, value] = inner.rows(
            0.0,
            [
                line,
                between(PERSON),
                arrows,
                between(DATABASE),
                line,
                Track::share(2.0),
                line.optional(),
                between(LOG),
                arrows,
                between(VALUE),
            ],
        );
        let width = DATABASE_ASPECT * database.h;
        let east = Track::rest().at_least(CLIENT_WORDS * em);
        let [west, column, east] = inner.columns(0.0, [Track::rest(), Track::fixed(width), east]);

        // The clock is on the side that faces away from the ocean.
        let inland = if id == 0 {
            west.right_part(CLOCK_WIDTH * em)
        } else {
            east.left_part(CLOCK_WIDTH * em)
        };
        let entries = ((log.w / (MIN_ENTRY_WIDTH * em)) as usize).clamp(2, 4);
        Region {
            id,
            land,
            inner,
            client: IconPlace::with_words_until(
                sketch,
                column.in_row(client).fitted(1.0),
                inner.right(),
            ),
            database: column.in_row(database),
            clock: inland.in_row(wires.bottom_part(sketch.space.medium).union(database)),
            fault: column.in_row(fault),
            log_title,
            log: log.grid(entries, 1, sketch.space.small),
            value,
        }
    }

    /// The latest entries of the log, with their indexes and cells.
    fn cells<'a>(&self, replica: &'a Replica) -> impl Iterator<Item = (usize, &'a Entry, Area)> {
        let latest =
            replica.log.iter().enumerate().skip(replica.log.len().saturating_sub(self.log.columns));
        latest.zip(self.log.cells()).map(|((index, entry), cell)| (index, entry, cell))
    }
}

pub fn places(sketch: &Sketch) -> Vec<Option<(f32, f32)>> {
    Map::new(sketch).regions.iter().map(|region| Some(region.database.middle().into())).collect()
}

pub fn draw(sketch: &mut Sketch, world: &World) {
    let map = Map::new(sketch);
    sketch.ocean(map.ocean.inset(THICK));
    for region in &map.regions {
        sketch.rect(region.land, CARD_CORNER * sketch.em, Style::line(Token::Line, THIN));
    }
    draw_wires(sketch, world, &map);
    for region in &map.regions {
        let Some(replica) = world.node(region.id).map(|node| &node.replica) else { continue };
        draw_leader(sketch, world, region);
        draw_log(sketch, world, region, replica);
        draw_value(sketch, world, region);
    }
    let (words, target) = note(world, &map);
    sketch.note(map.note, Text::note(&words), target);
    draw_messages(sketch, world, &map);
}

/// The ends of the wire between two nodes or clients. Each direction has its own.
fn wire(map: &Map, from: NodeId, to: NodeId) -> Option<(Point, Point)> {
    let region = |id: NodeId| {
        // Client n and server n are both in region n.
        let index = if id >= CLIENTS[0] { id - CLIENTS[0] } else { id };
        map.regions.get(usize::from(index))
    };
    let start = region(from)?;
    let end = region(to)?;

    // `side` and `down` are shares of the database icon's width and height. The clients' wires pass
    // on both sides of the crown on top of it.
    let top = |region: &Region, side: f32| region.database.point(side, 0.0);
    let feet = |region: &Region, side: f32| Point {
        y: region.client.figure.bottom() + THICK,
        ..top(region, side)
    };
    let across = |region: &Region, side: f32, down: f32| {
        region.database.padded(-THICK, 0.0).point(side, down)
    };
    Some(if CLIENTS.contains(&from) {
        (feet(start, 0.14), top(end, 0.14))
    } else if CLIENTS.contains(&to) {
        (top(start, 0.86), feet(end, 0.86))
    } else if from == 0 {
        (across(start, 1.0, 0.25), across(end, 0.0, 0.25))
    } else {
        (across(start, 0.0, 0.75), across(end, 1.0, 0.75))
    })
}

fn draw_wires(sketch: &mut Sketch, world: &World, map: &Map) {
    for (id, other) in [(0, 1), (1, 0)] {
        let client = CLIENTS[usize::from(id)];
        for (start, end) in [wire(map, client, id), wire(map, id, client)].into_iter().flatten() {
            sketch.arrow(start, end, Style::line(WIRE, THIN));
        }
        let (Some((start, end)), Some(node)) = (wire(map, id, other), world.node(id)) else {
            continue;
        };
        let epoch = Epoch { leader: id, ..node.replica.epoch };
        sketch.arrow(start, end, Style::line(faded(colour(world, epoch)), MEDIUM));
        if world.network.is_cut(id, other) {
            sketch.cross(start.along(end, 0.5), MARK_ARM * sketch.em);
        }
    }
    if world.network.is_cut(0, 1) && world.network.is_cut(1, 0) {
        sketch.zigzag(map.ocean.top_middle(), map.ocean.bottom_middle());
    }
}

fn draw_leader(sketch: &mut Sketch, world: &World, region: &Region) {
    let id = region.id;
    sketch.label(
        Text::soft(&format!("Region {}", id + 1)),
        Place::aligned_in(region.inner, 0.0, 0.0),
    );
    clients::draw_client(sketch, world, usize::from(id), region.client);
    sketch.hit_area(region.database, cluster::node(id), &world.title(id));
    servers::draw_database(sketch, world, id, region.database);
    draw_clock(sketch, world, id, region.clock);
    sketch.label(
        servers::warning(&world.fault_label(id).unwrap_or_default()),
        Place::at(region.fault.middle()),
    );
}

/// A clock whose hand goes round once a second, above the time that it shows.
fn draw_clock(sketch: &mut Sketch, world: &World, id: NodeId, area: Area) {
    const MAX_SIZE: Em = Em(2.9);
    const HOURS: u8 = 12;
    /// How far the hand and the hours are from the centre, in radii.
    const REACH: f32 = 0.75;
    const HOUR_RADIUS_PX: f32 = 0.8;
    let [face, reading] =
        area.rows(0.0, [Track::rest().at_most(MAX_SIZE * sketch.em), sketch.lines(1)]);
    let centre = face.middle();
    let radius = face.shorter_side() / 2.0;
    let time = world.time_of_day(id);
    let ink = if time == world.now { Token::Soft } else { Token::Red };
    let on_face = |turn: f32| centre.on_circle(REACH * radius, turn);
    sketch.circle(centre, radius, Style::filled(Token::Card).outlined(ink, THIN));
    sketch.dots(
        (0..HOURS).map(|hour| on_face(f32::from(hour) / f32::from(HOURS))),
        HOUR_RADIUS_PX,
        WIRE,
    );
    sketch.line(centre, on_face((time % SECOND) as f32 / SECOND as f32), Style::line(ink, MEDIUM));
    sketch.label(
        Text::soft(&format!("{} ms", time / MS)).ink(ink).optional(),
        Place::at(reading.middle()),
    );
}

/// The values that a read returns at this leader.
fn shown(world: &World, id: NodeId) -> &[u32] {
    world.record.shown.get(usize::from(id)).map_or(&[], |shown| &shown.values)
}

/// Whether a read returns this entry's value.
fn is_shown(world: &World, region: &Region, index: usize, entry: &Entry) -> bool {
    let is_applied = world.node(region.id).is_some_and(|node| index < node.replica.applied);
    is_applied
        && (world.settings.resolution() == Some(Resolution::Merge)
            || shown(world, region.id).contains(&entry.value))
}

fn draw_log(sketch: &mut Sketch, world: &World, region: &Region, replica: &Replica) {
    let has_stamps = world.settings.resolution() == Some(Resolution::LastWriterWins);
    if !region.log_title.is_empty() {
        let short = format!("log of {}", world.name(region.id));
        let long = if has_stamps { format!("{short}, with timestamps") } else { short.clone() };
        sketch.label(Text::soft(&long).or(&short), Place::aligned_in(region.log_title, 0.0, 0.0));
    }
    for empty in region.log.cells().skip(replica.log.len()) {
        sketch.log_cell(empty, None);
    }
    for (index, entry, cell) in region.cells(replica) {
        let colour = colour(world, entry.epoch);
        let is_shown = is_shown(world, region, index, entry);
        let is_lost = logs::is_lost(world, entry) && !is_shown && index < replica.applied;
        let usual_look = logs::entry_look(replica, index, colour);
        let is_superseded = matches!(usual_look, Look::Solid(_)) && !is_shown;
        let look = if is_lost {
            Look::Tinted(Token::Red)
        } else if is_superseded {
            Look::Tinted(colour)
        } else {
            usual_look
        };
        let stamp = format!("{} ms", entry.timestamp / MS);
        logs::draw_cell(
            sketch,
            cell,
            entry.value,
            Text::soft(if has_stamps { &stamp } else { "" }),
            look,
        );
        if is_lost {
            sketch.failure_badge(cell.inset(THIN).bottom_right(), BADGE_RADIUS * sketch.em);
        }
        if is_shown {
            let from = cell.bottom_middle();
            sketch.arrow(from, Point::new(from.x, region.value.y), Style::line(colour, MEDIUM));
        }
    }
}

fn draw_value(sketch: &mut Sketch, world: &World, region: &Region) {
    const VALUE_SCALE: f32 = 1.3;
    let Some(shown) = world.record.shown.get(usize::from(region.id)) else { return };
    sketch.rect(
        region.value,
        CARD_CORNER * sketch.em,
        Style::filled(Token::Wash).outlined(WIRE, THIN),
    );
    let value = match (&shown.values[..], world.settings.resolution()) {
        (_, _) if shown.count > 2 => format!("{} items", shown.count),
        ([one, other], Some(Resolution::Merge)) => format!("v{one} + v{other}"),
        ([one, other], _) => format!("v{one} or v{other}?"),
        (values, _) => names(values),
    };
    let line = region.value.padded(sketch.space.medium, 0.0);
    let label = Text::soft(&format!("{} shows", world.name(region.id)));
    let (left, right) = line.split_left(sketch.width_of(&label) + sketch.space.small);
    sketch.label(label, Place::left_in(left));
    sketch.label(Text::name(&value).scaled(VALUE_SCALE).shrinking(), Place::right_in(right));
}

fn draw_messages(sketch: &mut Sketch, world: &World, map: &Map) {
    const MOST_PILLS: usize = 16;
    let flights = world.recent_flights(0);
    let flying =
        flights.iter().filter(|flight| is_flying(flight, world.now) && !flight.label.is_routine());
    let place = |flight: &Flight| {
        let (start, end) = wire(map, flight.from, flight.to)?;
        Some(start.along(end, between(world.now, flight.sent, flight.arrives)))
    };
    let mut dots = Vec::new();
    for (count, flight) in flying.enumerate() {
        let Some(at) = place(flight) else { continue };
        if count >= MOST_PILLS {
            dots.push(at);
            continue;
        }
        let (words, look) = match world.node(flight.from) {
            Some(node) if has_label(flight, COPY) => (
                format!("v{}", flight.label.number()),
                Look::Solid(colour(world, node.replica.epoch)),
            ),
            _ => (flight.label.text(world.count()), traffic::look(flight)),
        };
        traffic::draw_pill(sketch, world, flight, at, &words, look);
    }
    sketch.dots(dots, DOT_RADIUS * sketch.em, Token::Soft);
}

/// The note's sentence, and the point at which its line ends.
fn note(world: &World, map: &Map) -> (String, Point) {
    if let Some(note) = ambiguous_read_note(world, map) {
        return note;
    }
    let in_ocean = map.ocean.point(0.5, 0.97);
    if !world.network.is_whole() {
        let words = "The regions are cut off from each other, and both keep taking writes.";
        return (words.into(), in_ocean);
    }

    let conflict = map.regions.iter().rev().find_map(|region| conflict_note(world, region));
    let routine = "Each leader sends its ack at once, and passes the write on afterwards.";
    conflict.unwrap_or_else(|| (routine.into(), in_ocean))
}

/// A read has just returned two conflicting values.
fn ambiguous_read_note(world: &World, map: &Map) -> Option<(String, Point)> {
    let has_just_read = matches!(notes::fresh_key_event(world), Some(KeyEvent::Read));
    if !has_just_read || world.settings.resolution() != Some(Resolution::Ask) {
        return None;
    }
    let read = world.record.last_read.as_ref()?;
    let [one, other] = read.values[..] else { return None };

    let client = read.client + 1;
    let words =
        format!("One read returns both v{one} and v{other}. Client {client} has to choose.");
    let region = map.regions.get(usize::from(read.answered_by))?;
    Some((words, region.value.point(0.8, 1.0)))
}

/// What a region has made of two writes that conflict.
fn conflict_note(world: &World, region: &Region) -> Option<(String, Point)> {
    let replica = &world.node(region.id)?.replica;
    let shown = world.record.shown.get(usize::from(region.id))?;
    let below_value = region.value.point(0.8, 1.0);

    match (world.settings.resolution()?, &shown.values[..]) {
        (Resolution::LastWriterWins, [winner]) => {
            let (_, winner, _) =
                region.cells(replica).find(|(_, entry, _)| entry.value == *winner)?;
            let is_loser = |(_, entry, _): &(usize, &Entry, Area)| {
                entry != &winner && logs::is_lost(world, entry)
            };
            let (_, loser, cell) = region.cells(replica).filter(is_loser).last()?;
            let won = winner.value;
            let lost = loser.value;
            let words = if lost > won {
                let ms = winner.timestamp / MS;
                format!(
                    "The later write v{lost} is lost: v{won} has the higher timestamp, {ms} ms."
                )
            } else {
                format!(
                    "The higher timestamp wins, so v{won} stays. Write v{lost} is lost, despite \
                     its ack."
                )
            };
            Some((words, cell.bottom_middle()))
        }
        (Resolution::Merge, [_, _, ..]) => Some((
            format!("The merged set holds {} items, in whichever order they came.", shown.count),
            below_value,
        )),
        (Resolution::Ask, [one, other]) => Some((
            format!("Neither of v{one} and v{other} knew of the other, so the leaders keep both."),
            below_value,
        )),
        _ => None,
    }
}
