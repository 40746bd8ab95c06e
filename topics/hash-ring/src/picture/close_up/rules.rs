//! One key above a row of servers: its jumps under jump hash, or its scores under rendezvous
//! hashing.

use super::draw_heading;
use crate::lookup::Lookup;
use crate::model::{jump_path, rendezvous_score};
use crate::picture::handover::progress;
use crate::picture::{Picture, pale};
use crate::start::RENDEZVOUS_SEED;
use crate::subjects;
use crate::world::NONE;
use draw::motion::{between, ease};
use draw::scene::Token;
use explainer::words::{capitalised, number};
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT, MEDIUM, THICK};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track};

const HIGHEST_JUMPS: Em = Em(26.0);
/// The height of a rack and the radius of the key, as shares of the room's height.
const RACK_SHARE: f32 = 0.19;
const KEY_SHARE: f32 = 0.07;
/// The width of a rack or a bar, as a share of its column.
const COLUMN_SHARE: f32 = 0.66;
/// Scores are shown on a scale from 0 to this.
const TOP_SCORE: f32 = 100.0;

fn jump_arc(from: Point, to: Point, highest: f32) -> Path {
    let rise = from.distance_to(to).min(highest);
    Path::at(from).curve_to(from.along(to, 0.2).up(rise), from.along(to, 0.8).up(rise), to)
}

impl Picture<'_> {
    /// How far the lookup has come, from 0 to 1.
    pub(super) fn lookup_progress(&self, lookup: &Lookup) -> f32 {
        between(self.at, lookup.at, lookup.found_at())
    }

    /// The key's owner by now, which differs from the lookup's after a change.
    pub(super) fn present_owner(&self, lookup: &Lookup) -> u16 {
        self.world
            .placement
            .owner(lookup.key.as_bytes())
            .map_or(NONE, |index| self.world.id_of(index))
    }

    fn draw_column_foot(&self, sketch: &mut Sketch, rack: Area, name: Area, id: u16) {
        sketch.hit_area(rack, subjects::server(id), &self.tip(id));
        sketch.server(rack, self.look(id));
        sketch.label(self.name(sketch, id, f32::MAX).small(), Place::inside(name));
    }

    pub(super) fn draw_jumps(&self, sketch: &mut Sketch, lookup: &Lookup) {
        let world = self.world;
        let key = lookup.key.as_bytes();
        let path = jump_path(world.setup.settings.hash().hash(key), u32::MAX);
        let (stops, beyond) =
            path.split_at(path.partition_point(|stop| (*stop as usize) < world.live.len()));
        let Some((last, next)) = stops.last().zip(beyond.first()) else { return };
        let owner = self.present_owner(lookup);
        let way = self.lookup_progress(lookup);
        let name = capitalised(&self.world.spoken_key(key));
        let room = if way < 1.0 {
            draw_heading(
                sketch,
                &format!("{name} starts at number 1."),
                "Its hash decides each jump.",
            )
        } else {
            let rest = if owner == lookup.owner {
                format!("Its next jump needs a server {}.", number(next + 1))
            } else {
                format!(
                    "It moves from {} to {}.",
                    self.short_name(lookup.owner),
                    self.short_name(owner)
                )
            };
            draw_heading(sketch, &format!("{name} stops at number {}.", last + 1), &rest)
        };
        let room = room.flattened_to(HIGHEST_JUMPS * sketch.em);
        let tracks =
            [Track::rest(), sketch.lines(1), Track::fixed(RACK_SHARE * room.h), sketch.lines(1)];
        let [air, numbers, racks, names] = room.rows(sketch.space.small, tracks);
        let columns = world.servers.len() + 1;
        let rack = |index: usize| {
            racks.column(index, columns).narrowed_to(COLUMN_SHARE * room.w / columns as f32)
        };
        let radius = KEY_SHARE * room.h;
        let landing =
            |index: usize| air.column(index, columns).bottom_middle().up(2.0 * radius + THICK);
        for (id, _) in (0..).zip(&world.servers) {
            let column = usize::from(id);
            self.draw_column_foot(sketch, rack(column), names.column(column, columns), id);
            let text = match world.live.binary_search(&id) {
                Ok(index) if index == column => Text::name(&number(index + 1)),
                Ok(index) => Text::name(&format!("{}→{}", column + 1, index + 1)).ink(Token::Red),
                Err(_) => Text::soft("gone"),
            };
            sketch.label(text, Place::inside(numbers.column(column, columns)));
        }
        let landings: Vec<_> =
            stops.iter().map(|stop| landing(world.id_of(*stop).into())).collect();
        let mut at = landings[0];
        for (nth, pair) in landings.windows(2).enumerate() {
            let done = way * (landings.len() - 1) as f32 - nth as f32;
            if done > 0.0 {
                let arc = jump_arc(pair[0], pair[1], air.h - 2.0 * radius);
                sketch.circle(pair[0].down(radius), radius / 3.0, Style::filled(Token::Soft));
                sketch.arrow_along(&arc, Style::line(Token::Ink, THICK));
                at = arc.point_at(ease(done.min(1.0)));
            }
        }
        if way >= 1.0 {
            let spare = columns - 1;
            let arc = jump_arc(at.right(radius / 2.0), landing(spare), air.h - 2.0 * radius);
            sketch.arrow_along(&arc, Style::line(Token::Soft, MEDIUM).dashed());
            sketch.card(rack(spare), CELL_CORNER * sketch.em, Look::Ghost(Token::Soft));
            sketch.label(
                Text::soft(&number(next + 1)).optional(),
                Place::inside(numbers.column(spare, columns)),
            );
            at = self.handed_over(landing(usize::from(lookup.owner).min(spare)), at);
        }
        self.draw_disc(
            sketch,
            at.down(radius + THICK),
            radius,
            key,
            if way < 1.0 { Token::Ink } else { self.hue(owner) },
        );
    }

    /// Where the key is on its way to a new owner.
    fn handed_over(&self, from: Point, to: Point) -> Point {
        from.along(to, progress(self.world, self.at, 0, 1))
    }

    pub(super) fn draw_scores(&self, sketch: &mut Sketch, lookup: &Lookup) {
        let world = self.world;
        let key = lookup.key.as_bytes();
        let owner = self.present_owner(lookup);
        let way = ease(self.lookup_progress(lookup));
        let rest = match self.short_name(owner) {
            _ if way < 1.0 => "The highest score wins.".into(),
            name if owner == lookup.owner => format!("{name} has the highest, and gets it."),
            name => format!("No score changes, but now {name} wins."),
        };
        let room = draw_heading(
            sketch,
            &format!("Each server’s score for {}", self.world.spoken_key(key)),
            &rest,
        );
        let radius = KEY_SHARE * room.h;
        let headroom = 2.0 * radius + LINE_HEIGHT * sketch.em + sketch.space.small;
        let tracks =
            [Track::fixed(headroom), Track::rest(), Track::fixed(2.0 * radius), sketch.lines(1)];
        let [_, plot, racks, names] = room.rows(sketch.space.small, tracks);
        let column = |row: Area, id: u16| row.column(id.into(), world.servers.len());
        let width = (COLUMN_SHARE * column(plot, 0).w).min(3.0 * radius);
        let score = |id: u16| {
            rendezvous_score(world.hashed_name(id), key, RENDEZVOUS_SEED) as f32 / u32::MAX as f32
        };
        let bar =
            |id: u16| column(plot, id).narrowed_to(width).bottom_part(plot.h * score(id) * way);
        for (id, _) in (0..).zip(&world.servers) {
            let style = match self.hue(id) {
                _ if !world.live.contains(&id) => Look::Ghost(Token::Soft).style(),
                colour if id == owner && way >= 1.0 => Style::filled(colour),
                colour => Style::filled(pale(colour)),
            };
            sketch.rect(bar(id), MEDIUM, style);
            sketch.label(
                Text::name(&number((score(id) * way * TOP_SCORE) as u32)),
                Place::above(bar(id)),
            );
            self.draw_column_foot(
                sketch,
                column(racks, id).narrowed_to(width),
                column(names, id),
                id,
            );
        }
        if way >= 1.0 {
            let top = |id: u16| bar(id).top_middle().up(headroom - radius);
            let former = if lookup.owner == NONE { owner } else { lookup.owner };
            self.draw_disc(
                sketch,
                self.handed_over(top(former), top(owner)),
                radius,
                key,
                self.hue(owner),
            );
        }
    }
}
