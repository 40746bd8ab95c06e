//! A layered graph layout for diagrams of systems. *Parts* are the boxes, and *wires* the arrows
//! between them. Requests flow one way, and no wire runs through a part.
//!
//! Each part is assigned to a layer after its sources. A wire that skips layers gets a narrow slot
//! in each of them. Then the slots of each layer are placed near the slots that lead to them.
//! *Depth* is measured along the flow, and *breadth* across it.

use sketch::{Area, Path, Point};

/// The room of a wire that passes through a layer, as a share of the room of a part.
const PASSAGE: f32 = 0.3;
/// The share of a layer's depth that a part may take. The rest is for the wires.
const DEPTH_USED: f32 = 0.74;
const BREADTH_USED: f32 = 0.94;
/// With this share of its wanted width, a part has room for its name. Requests then flow to the
/// right.
const GOOD_FIT: f32 = 0.66;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Right,
    Down,
}

/// The size of a part, in pixels.
#[derive(Clone, Copy, Debug)]
pub struct Extent {
    pub w: f32,
    pub h: f32,
}

pub struct Layout {
    pub direction: Direction,
    /// The area of each part.
    pub places: Vec<Area>,
    /// The route of each wire, from its first part to its second.
    pub routes: Vec<Path>,
    /// The points of each route: its ends, and where it enters and leaves each layer between them.
    pub stations: Vec<Vec<Point>>,
}

/// A place in a layer: a part, or a wire on its way through.
struct Slot {
    layer: usize,
    /// The breadth that it needs, where a part needs 1.
    room: f32,
    /// The slots of the layer before that lead here.
    sources: Vec<usize>,
    /// From 0 to 1 across the layer.
    across: f32,
}

impl Layout {
    /// Of two joined parts, the one with the lower number lies in an earlier layer. A part is as
    /// large as `wanted` if there is room. Every wire must join two different parts below `count`.
    pub fn of(count: usize, wires: &[(usize, usize)], area: Area, wanted: Extent) -> Layout {
        Layout::place(count, wires, area, wanted, None)
    }

    /// The same, in a direction that the caller has chosen.
    pub fn towards(
        direction: Direction,
        count: usize,
        wires: &[(usize, usize)],
        area: Area,
        wanted: Extent,
    ) -> Layout {
        Layout::place(count, wires, area, wanted, Some(direction))
    }

    pub fn layer_count(count: usize, wires: &[(usize, usize)]) -> usize {
        layers(count, wires).into_iter().max().unwrap_or(0) + 1
    }

    fn place(
        count: usize,
        wires: &[(usize, usize)],
        area: Area,
        wanted: Extent,
        direction: Option<Direction>,
    ) -> Layout {
        let mut slots: Vec<_> = layers(count, wires)
            .into_iter()
            .map(|layer| Slot { layer, room: 1.0, sources: Vec::new(), across: 0.5 })
            .collect();
        let chains: Vec<_> =
            wires.iter().map(|&(a, b)| chain(&mut slots, a.min(b), a.max(b))).collect();
        let layer_count = slots.iter().map(|slot| slot.layer + 1).max().unwrap_or(1);
        let room_of =
            |layer| slots.iter().filter(|slot| slot.layer == layer).map(|slot| slot.room).sum();
        let rooms: Vec<f32> = (0..layer_count).map(room_of).collect();
        let most_room = rooms.iter().copied().fold(1.0, f32::max);

        // Flow to the right, unless the parts of the fullest layer fit better the other way.
        let depth = DEPTH_USED / layer_count as f32;
        let size = |direction, breadth: f32| match direction {
            Direction::Right => Extent { w: area.w * depth, h: area.h * BREADTH_USED / breadth },
            Direction::Down => Extent { w: area.w * BREADTH_USED / breadth, h: area.h * depth },
        };
        let fit = |direction| {
            let Extent { w, h } = size(direction, most_room);
            (w / wanted.w).min(2.0 * h / wanted.h).min(GOOD_FIT)
        };
        let best = if fit(Direction::Right) >= fit(Direction::Down) {
            Direction::Right
        } else {
            Direction::Down
        };
        let direction = direction.unwrap_or(best);

        // The parts of a crowded layer are smaller than the others.
        let comfortable =
            if direction == Direction::Right { area.h / wanted.h } else { area.w / wanted.w };
        let breadth = |layer: usize| rooms[layer].max(most_room.min(comfortable)).max(1.0);
        for layer in 0..layer_count {
            spread(&mut slots, layer, breadth(layer));
        }

        let place = |slot: &Slot| {
            let along = (slot.layer as f32 + 0.5) / layer_count as f32;
            let middle = match direction {
                Direction::Right => area.point(along, slot.across),
                Direction::Down => area.point(slot.across, along),
            };
            let Extent { w, h } = size(direction, breadth(slot.layer));
            Area::around(middle, w.min(wanted.w), h.min(wanted.h))
        };
        let stations_of = |(chain, (from, to)): (Vec<usize>, &(usize, usize))| {
            let sides = |index: usize| direction.sides(place(&slots[index]));
            // A wire only leaves its first slot, and only enters its last.
            let mut points: Vec<_> = chain.into_iter().flat_map(sides).skip(1).collect();
            points.pop();
            if from > to {
                points.reverse();
            }
            points
        };
        let stations: Vec<_> = chains.into_iter().zip(wires).map(stations_of).collect();
        let routes = stations.iter().map(|points| direction.sweep(points)).collect();
        Layout { direction, places: slots[..count].iter().map(place).collect(), routes, stations }
    }
}

impl Direction {
    /// Where wires enter an area, and where they leave it.
    fn sides(self, area: Area) -> [Point; 2] {
        match self {
            Direction::Right => [area.left_middle(), area.right_middle()],
            Direction::Down => [area.top_middle(), area.bottom_middle()],
        }
    }

    /// A point's coordinate across the flow.
    pub fn across(self, point: Point) -> f32 {
        if self == Direction::Right { point.y } else { point.x }
    }

    /// Turns a point of the picture into one whose `x` is along the flow, or back.
    pub fn turned(self, point: Point) -> Point {
        if self == Direction::Right { point } else { Point::new(point.y, point.x) }
    }

    pub fn turned_area(self, area: Area) -> Area {
        Area::between(self.turned(area.top_left()), self.turned(area.bottom_right()))
    }

    /// A point that is moved across the flow.
    pub fn aside(self, point: Point, pixels: f32) -> Point {
        if self == Direction::Right { point.down(pixels) } else { point.right(pixels) }
    }

    /// The angle of the flow in full turns, clockwise from up.
    pub fn heading(self) -> f32 {
        if self == Direction::Right { 0.25 } else { 0.5 }
    }

    /// A route that passes each point along the flow.
    pub fn sweep(self, points: &[Point]) -> Path {
        let Some((first, rest)) = points.split_first() else { return Path::default() };
        rest.iter().fold(Path::at(*first), |path, to| match self {
            Direction::Right => path.sweep_to(*to),
            Direction::Down => path.sweep_upright_to(*to),
        })
    }
}

/// The layer of each part: the first one behind all its sources. A part without sources moves up to
/// its nearest target.
fn layers(count: usize, wires: &[(usize, usize)]) -> Vec<usize> {
    let forward = || wires.iter().map(|&(a, b)| (a.min(b), a.max(b)));
    let mut layers = vec![0; count];
    for part in 0..count {
        let sources = forward().filter(|(_, to)| *to == part);
        layers[part] = sources.map(|(from, _)| layers[from] + 1).max().unwrap_or(0);
    }
    for part in (0..count).filter(|part| forward().all(|(_, to)| to != *part)) {
        let targets = forward().filter(|(from, _)| *from == part);
        layers[part] = targets.map(|(_, to)| layers[to] - 1).min().unwrap_or(0);
    }
    layers
}

/// The slots of a wire from end to end. It gets one in each layer that it passes.
fn chain(slots: &mut Vec<Slot>, from: usize, to: usize) -> Vec<usize> {
    let mut chain = vec![from];
    let mut last = from;
    for layer in slots[from].layer + 1..slots[to].layer {
        slots.push(Slot { layer, room: PASSAGE, sources: vec![last], across: 0.5 });
        last = slots.len() - 1;
        chain.push(last);
    }
    slots[to].sources.push(last);
    chain.push(to);
    chain
}

/// Puts each slot of a layer as near to the middle of its sources as its neighbours allow.
fn spread(slots: &mut [Slot], layer: usize, breadth: f32) {
    let wish = |slot: &Slot| match slot.sources.len() {
        0 => 0.5,
        sources => {
            slot.sources.iter().map(|source| slots[*source].across).sum::<f32>() / sources as f32
        }
    };
    // The wanted position and the index of each slot, in the order of those positions.
    let mut members: Vec<(f32, usize)> = Vec::new();
    for (index, slot) in slots.iter().enumerate().filter(|(_, slot)| slot.layer == layer) {
        members.insert(
            members.partition_point(|(other, _)| *other <= wish(slot)),
            (wish(slot), index),
        );
    }

    // Slots that want the same room form a group, which lies where its members want to be on
    // average.
    struct Group {
        count: usize,
        room: f32,
        start: f32,
    }
    let mut groups: Vec<Group> = Vec::new();
    for (wish, index) in &members {
        let room = slots[*index].room / breadth;
        let mut group =
            Group { count: 1, room, start: (wish - room / 2.0).min(1.0 - room).max(0.0) };
        while let Some(before) = groups.pop_if(|before| before.start + before.room > group.start) {
            let count = before.count + group.count;
            let room = before.room + group.room;
            let starts = before.start * before.count as f32
                + (group.start - before.room) * group.count as f32;
            group = Group { count, room, start: (starts / count as f32).min(1.0 - room).max(0.0) };
        }
        groups.push(group);
    }

    let mut members = members.into_iter();
    for Group { count, mut start, .. } in groups {
        for (_, index) in members.by_ref().take(count) {
            let room = slots[index].room / breadth;
            slots[index].across = start + room / 2.0;
            start += room;
        }
    }
}
