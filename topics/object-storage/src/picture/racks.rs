//! The main picture. At the top are the photo, cut into shards, and the metadata that says where
//! they are. Wires lead to a row of racks, each with one shard. `flows` draws what is read from
//! them below. Lessons leave out parts, to show only the writing or only the reading.

use super::pixels::{self, DATA, PARITY, PHOTO_ASPECT};
use super::{Extra, flows};
use crate::model::photo::MEGABYTES;
use crate::settings::{Action, Scheme};
use crate::store::{Flow, Store};
use crate::subjects;
use draw::scene::{Ink, Token};
use explainer::{Parts, View};
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, LINE_HEIGHT, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, Track, faded, tint};
use steps::Moment;

/// Leaves a ghost of the shard that a dead rack held.
const VEIL: Ink = Ink::with_alpha(Token::Card, 210);
const MAX_RACK_WIDTH: Em = Em(16.0);
const NAME_MARGIN: Em = Em(0.6);
const UNIT_HEIGHT: Em = Em(0.8);
const MIN_SHARD_HEIGHT: Em = Em(3.0);
const MIN_TOP_HEIGHT: Em = Em(4.4);
/// Small, so that the metadata does not seem to hold the shards themselves.
const MAX_METADATA_ICON_HEIGHT: Em = Em(2.2);
const METADATA_RIM: Em = Em(0.6);
/// A lower picture has room for the original or for zones and checksums, but not for both.
const HEIGHT_FOR_ALL: Em = Em(23.0);

/// What a step shows of an object's way.
#[derive(Clone, Copy, PartialEq)]
enum Focus {
    Everything,
    Writing,
    Reading,
}

impl Focus {
    fn of(parts: Parts) -> Focus {
        match (parts.has(Extra::Writing), parts.has(Extra::Reading)) {
            (true, false) => Focus::Writing,
            (false, true) => Focus::Reading,
            _ => Focus::Everything,
        }
    }
}

/// Returns the place that the note is about.
pub fn draw(sketch: &mut Sketch, room: Area, moment: &Moment<Store>, view: &View) -> Option<Point> {
    let store = moment.after;
    let has = |part| view.parts.has(part);
    let has_zones = has(Extra::Zones)
        || store.settings.zones > 1
        || matches!(moment.operation(), Some(Action::Flood(_)));
    let has_checksums = has(Extra::Checksums);
    let focus = Focus::of(view.parts);
    let has_result = focus != Focus::Writing || store.object.is_rack_dead.contains(&true);
    let has_top = if focus == Focus::Reading {
        has(Extra::Metadata)
    } else {
        room.h >= HEIGHT_FOR_ALL * sketch.em || !(has_zones || has_checksums)
    };
    let [top, _wires, zones, row, _flows, result] = room.rows(
        0.0,
        [
            Track::share(if focus == Focus::Writing { 3.0 } else { 2.4 })
                .at_least(MIN_TOP_HEIGHT * sketch.em)
                .only_if(has_top),
            Track::share(0.9).only_if(has_top),
            sketch.lines(1).only_if(has_zones),
            Track::share(if has_checksums { 4.6 } else { 3.6 }),
            Track::share(if has_top { 1.2 } else { 1.6 }).only_if(has_result),
            Track::share(if has_top { 2.0 } else { 2.5 }).only_if(has_result),
        ],
    );

    let heading =
        [Text::name(if sketch.size == Size::Phone { "check" } else { "checksum" }).small()];
    let is_spare_idle = !has(Extra::Spare)
        && store.object.shards.iter().all(|shard| shard.rack < store.object.code.total());
    let hides_spare = focus != Focus::Everything && is_spare_idle;
    let count = if hides_spare { store.object.code.total() } else { store.object.racks() } as usize;
    let racks = Track::rest().at_most(MAX_RACK_WIDTH * sketch.em * count as f32);
    let [side, row] = row
        .columns(sketch.space.small, [sketch.column_for(&heading).only_if(has_checksums), racks]);
    let racks: Vec<_> = row.grid(count, 1, sketch.space.large).cells().collect();
    if has_checksums {
        let [heading] = heading;
        draw_checksum_legend(sketch, side, heading);
    }

    if has_zones {
        draw_zones(sketch, zones, &racks, moment);
    }
    let slots: Vec<_> = (0..)
        .zip(&racks)
        .map(|(rack, area)| draw_rack(sketch, *area, store, rack, has_checksums))
        .collect();

    // Where each shard's wire begins.
    let mut origins = Vec::new();
    if has_top {
        let database =
            Track::rest().at_most(MAX_RACK_WIDTH * sketch.em).only_if(has(Extra::Metadata));
        let [original, metadata] = top.columns(
            sketch.space.large,
            [Track::share(1.7).only_if(focus != Focus::Reading), database],
        );
        origins = if focus == Focus::Reading {
            vec![metadata; store.written.len()]
        } else {
            draw_original(sketch, original, store)
        };
        for (shard, (origin, rack)) in origins.iter().zip(&racks).enumerate() {
            let end = if has_zones { rack.in_row(zones) } else { *rack };
            let wire = Path::at(origin.bottom_middle()).sweep_upright_to(end.top_middle());
            sketch.path(&wire, Style::line(faded(pixels::colour(store, shard)), THIN));
        }

        if has(Extra::Metadata) {
            draw_metadata(sketch, metadata, store);
        }
    }

    draw_shards(sketch, &origins, &slots, moment);
    if !has_result {
        return None;
    }
    let result = flows::draw(sketch, result, &racks, moment);
    let has_note = matches!(store.flow, Flow::Download { .. } | Flow::Rebuild { .. });
    has_note.then_some(result.bottom_middle())
}

/// Names the two lines that each rack has: the checksum that was saved, and the checksum of its
/// bytes now.
fn draw_checksum_legend(sketch: &mut Sketch, side: Area, heading: Text) {
    let [saved, now] = checksum_lines(sketch, side);
    let above = Area::between(side.top_left(), saved.top_right());
    let heading =
        if sketch.size == Size::Phone { heading.over(Text::name("sum").small()) } else { heading };
    sketch.label(heading, Place::aligned_in(above, 1.0, 1.0));
    sketch.label(Text::soft("saved"), Place::right_in(saved));
    sketch.label(Text::soft("now"), Place::right_in(now));
}

/// Returns the area from which each shard leaves.
fn draw_original(sketch: &mut Sketch, room: Area, store: &Store) -> Vec<Area> {
    let code = store.object.code;
    let [names, row] = room.rows(sketch.space.tiny, [sketch.lines(1), Track::rest()]);
    if store.settings.scheme == Scheme::Copies {
        let photo = row.fitted(PHOTO_ASPECT);
        pixels::draw(sketch, photo, &store.photo);
        sketch.label(
            Text::name("You uploaded").then(Text::soft(&format!("{MEGABYTES} MB"))),
            Place::inside(names),
        );
        return vec![photo; code.total() as usize];
    }

    let gap = sketch.space.large;
    let strip = row.padded(gap, 0.0).fitted(pixels::shard_aspect(store) * code.total() as f32);
    let cells = (0..).zip(strip.grid(code.total() as usize, 1, sketch.space.tiny).cells());
    let cells: Vec<_> = cells
        .map(|(shard, cell)| cell.moved(if shard < code.data { -gap } else { gap }, 0.0))
        .collect();
    for (shard, cell) in cells.iter().enumerate() {
        pixels::draw_shard(sketch, *cell, store, shard);
    }

    let (data, parity) = cells.split_at(code.data as usize);
    for (group, name, ink) in [(data, "data", DATA), (parity, "parity", PARITY)] {
        let Some(area) = group.iter().copied().reduce(Area::union) else { continue };
        let noun = Text::soft(store.settings.noun(group.len() as u32)).optional();
        let text = Text::name(&format!("{} {name}", group.len())).ink(ink).then(noun);
        let middle = area.in_row(names).middle();
        let widest = (area.w + 3.0 * gap).max(sketch.width_of(&Text::name("3 parity ")));
        sketch.label(text, Place::at(middle).within(widest));
    }
    cells
}

/// A database with each shard's rack number: red if the shard is gone, and green if it has moved.
fn draw_metadata(sketch: &mut Sketch, area: Area, store: &Store) {
    let rim = area.top_part(METADATA_RIM * sketch.em);
    let body =
        Path::default().arc(rim, -0.25, 0.25).arc(area.bottom_part(rim.h), 0.25, 0.75).close();
    sketch.path(&body, Look::Tinted(DATA).style());
    sketch.path(&Path::default().arc(rim, 0.25, 0.75), Style::line(DATA, THIN));
    let inner = area.split_top(rim.h).1.padded(sketch.space.small, sketch.space.tiny);
    let [title, icons, numbers] =
        inner.rows(0.0, [sketch.lines(1), Track::rest(), sketch.lines(1)]);
    sketch.label(Text::name("Metadata").small(), Place::inside(title));
    if store.is_deleted {
        return sketch
            .label(Text::name("deleted").ink(Token::Red), Place::inside(icons.union(numbers)));
    }

    if matches!(store.flow, Flow::Cut | Flow::Spread) {
        return;
    }
    if store.settings.scheme == Scheme::Copies {
        let entry =
            Text::name("alps.jpg").ink(DATA).over(Text::new(&store.holding_racks()).small());
        return sketch.label(entry.shrinking(), Place::at(icons.union(numbers).middle()));
    }

    for (index, shard) in store.object.shards.iter().enumerate() {
        let column = icons.column(index, store.written.len());
        let icon = column
            .bottom_part(column.h.min(MAX_METADATA_ICON_HEIGHT * sketch.em))
            .inset(sketch.space.tiny);
        pixels::draw_shard(sketch, icon.fitted(pixels::shard_aspect(store)), store, index);
        let ink = match shard.bytes {
            None => Token::Red,
            Some(_) if shard.rack as usize != index => Token::Green,
            Some(_) => Token::Ink,
        };
        if ink != Token::Ink {
            let badge = column.in_row(numbers).fitted(1.0);
            sketch.card(badge, badge.h / 2.0, Look::Tinted(ink));
        }

        sketch.label(
            Text::name(&(shard.rack + 1).to_string()).small().ink(ink),
            Place::at(column.in_row(numbers).middle()),
        );
    }
}

fn draw_zones(sketch: &mut Sketch, names: Area, racks: &[Area], moment: &Moment<Store>) {
    let store = moment.after;
    for zone in 0..store.settings.zones {
        let members = (0..)
            .zip(racks)
            .filter(|(rack, _)| store.object.zone_of(*rack, store.settings.zones) == zone);
        let Some(area) = members.map(|(_, area)| *area).reduce(Area::union) else { continue };
        let name = area.in_row(names);
        let is_flooded =
            matches!(moment.operation(), Some(Action::Flood(number)) if *number == zone + 1);
        let ground = if is_flooded {
            Style::filled(tint(Token::Sky)).outlined(Token::Sky, THICK)
        } else {
            Style::filled(tint(Token::Soft))
        };
        let text = Text::name(&format!("zone {}", zone + 1));
        let text =
            if is_flooded { text.then(Text::new("flooded").small().optional()) } else { text };
        sketch.rect(area.union(name).grown(sketch.space.small), CARD_CORNER * sketch.em, ground);
        sketch.label(text, Place::inside(name.moved(0.0, -THICK)));
    }
}

fn checksum_lines(sketch: &Sketch, column: Area) -> [Area; 2] {
    let both = column.padded(0.0, sketch.space.tiny).bottom_part(2.0 * (LINE_HEIGHT * sketch.em));
    [both.row(0, 2), both.row(1, 2)]
}

pub fn draw_cabinet(sketch: &mut Sketch, area: Area, is_dead: bool) {
    sketch.rect(area, CARD_CORNER * sketch.em, Style::filled(Token::Card));
    let dead = Style::filled(tint(Token::Red)).outlined(Token::Red, MEDIUM).dashed();
    sketch.rect(area, CARD_CORNER * sketch.em, if is_dead { dead } else { Look::Plain.style() });
}

/// Returns the place for its shard.
fn draw_rack(
    sketch: &mut Sketch,
    area: Area,
    store: &Store,
    rack: u32,
    has_checksums: bool,
) -> Area {
    let number = rack + 1;
    let is_dead = store.object.is_rack_dead[rack as usize];
    sketch.hit_area(area, subjects::rack(rack), &format!("Rack {number}"));
    if !is_dead {
        sketch.action_button(area, "Destroy this rack", &Action::Crash(number));
    }

    draw_cabinet(sketch, area, is_dead);
    let inner = area.inset(sketch.space.small);
    let unit = Track::fixed(UNIT_HEIGHT * sketch.em).optional();
    let slot = Track::rest().at_least(MIN_SHARD_HEIGHT * sketch.em);
    let tracks = [sketch.lines(1), unit, slot, sketch.lines(2).only_if(has_checksums)];
    let [name, unit, slot, _checksums] = inner.rows(sketch.space.small, tracks);
    let text = Text::new(&format!("rack {number}")).or(&number.to_string()).small();
    let text = if sketch.size == Size::Phone { text } else { text.bold() };
    sketch.label(
        text.ink(if is_dead { Token::Red } else { Token::Ink }),
        Place::at(name.middle()).within(area.w - NAME_MARGIN * sketch.em),
    );
    if !unit.is_empty() && !is_dead {
        sketch.server(unit, Look::Plain);
    }

    let slot = slot.inset(sketch.space.tiny).fitted(pixels::shard_aspect(store));
    match store.object.shard_in(rack).map(|shard| &store.object.shards[shard]) {
        None if is_dead => {
            if rack < store.object.code.total() {
                pixels::draw_shard(sketch, slot, store, rack as usize);
                sketch.rect(slot.grown(THIN), pixels::CORNER_PX, Style::filled(VEIL));
            }
            sketch.cross(slot.middle(), slot.shorter_side() / 3.0);
        }
        None if rack == store.object.code.total() => {
            sketch.label(Text::soft("spare").optional(), Place::inside(area.in_row(slot)));
        }
        None => pixels::draw_empty(sketch, slot),
        Some(shard) if has_checksums => {
            let now = hashes::crc32(shard.bytes.as_deref().unwrap_or_default());
            for (checksum, line) in
                [shard.checksum, now].into_iter().zip(checksum_lines(sketch, area))
            {
                let text = Text::soft(&format!("{:03}", checksum % 1_000));
                sketch.label(
                    if checksum == shard.checksum { text } else { text.bold().ink(Token::Red) },
                    Place::inside(line),
                );
            }
        }
        Some(_) => {}
    }
    slot
}

fn draw_shards(sketch: &mut Sketch, origins: &[Area], slots: &[Area], moment: &Moment<Store>) {
    let store = moment.after;
    for (index, shard) in store.object.shards.iter().enumerate() {
        let Some(bytes) = &shard.bytes else { continue };
        let mut area = slots[shard.rack as usize];
        let is_new = matches!(store.flow, Flow::Rebuild { rack, .. } if rack == shard.rack);
        if matches!(store.flow, Flow::Cut) || (is_new && moment.motion() < 1.0) {
            pixels::draw_empty(sketch, area);
            continue;
        }

        if let (Flow::Spread, Some(origin)) = (&store.flow, origins.get(index)) {
            area = origin.blended(area, moment.motion());
        }
        pixels::draw_compared(
            sketch,
            area,
            bytes,
            &store.written[index],
            pixels::colour(store, index),
        );

        let is_repaired =
            matches!(&store.flow, Flow::Scrub { repaired } if repaired.contains(&(index as u32)));
        if is_new || is_repaired {
            sketch.rect(area, THICK, Style::line(Token::Green, THICK));
        }
        if matches!(store.flow, Flow::Scrub { .. }) && !store.object.is_trusted(shard) {
            sketch.failure_badge(area.right_middle(), BADGE_RADIUS * sketch.em);
        }
    }
}
