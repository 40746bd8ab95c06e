//! Draws servers in racks, in the colour of their bottleneck. Those that the hour's load leaves
//! idle are pale. If there are too many, one slot represents a power of ten of them. Below the
//! racks are a key, and bars for how many servers each resource needs.

use super::bill::share_of;
use super::{Painter, baseline_style};
use crate::bottleneck::{Bottleneck, holds_data, resource, round_up};
use crate::formula::{choice, rounded_to_multiple};
use draw::scene::{Ink, Token};
use estimate::number::{magnitude, ten, words};
use sketch::sizes::{CELL_CORNER, HAIRLINE, THICK, THIN};
use sketch::{Area, Em, Look, Place, Point, Sketch, Style, Text, Track, WIRE};

/// The room that one server needs at least, in square pixels.
const LEAST_ROOM: f32 = 30.0;
const MOST_DRAWN: f32 = 600.0;
const RACK_SLOTS: usize = 12;
/// The slots of a low rack.
const LOW_RACK_SLOTS: usize = 4;
/// Up to this many servers are drawn in low racks, so that they are large.
const FEW_SERVERS: usize = 24;
/// A slot's width, divided by its height.
const SLOT_ASPECT: f32 = 4.6;
/// How many times wider or higher a rack may become to fill its room.
const MOST_STRETCH: f32 = 1.8;
const MAX_RACK_WIDTH: Em = Em(11.0);
const MIN_RACK_HEIGHT: Em = Em(3.2);
/// From this height on, each limit has a bar under the racks.
const MIN_HEIGHT_WITH_BARS: Em = Em(12.0);
const BARS_HEIGHT: Em = Em(3.6);
const IDLE_ALPHA: u8 = 95;
/// Each power of ten in a slot's worth adds this many rows behind the racks.
const ROWS_PER_POWER: f32 = 5.0;
const ROW_OFFSET_PX: f32 = 3.0;
/// The share of the racks' room that those rows may take.
const MOST_DEPTH: f32 = 0.4;

/// Servers that are needed for one reason.
struct Group {
    /// How many servers this group and those before it have.
    up_to: f64,
    colour: Token,
    reason: String,
}

impl Painter<'_> {
    /// Returns the area that the racks take, and a point for a note. `key_width` is the room for
    /// the words under them.
    pub fn racks(
        &self,
        sketch: &mut Sketch,
        body: Area,
        key_width: f32,
        line: usize,
    ) -> (Area, Option<Point>) {
        let mut servers = self.eval.number(line);
        if servers < 1.0 {
            return (part_of_one(sketch, body, servers as f32, self.eval.colour(line)), None);
        }
        let mut groups = self.groups(line);
        let busy = self.busy_servers(line).unwrap_or(servers);
        if let Some(found) = self.mistake(line).filter(|found| found.value > servers) {
            let reason = format!("{} too many", words(found.value - servers));
            groups.push(Group { up_to: found.value, colour: Token::Red, reason });
            servers = found.value;
        }

        // The needs of the two tightest resources get bars if there is room, and otherwise go into
        // the key.
        let needs = Bottleneck::of(self.eval, line)
            .map_or(Vec::new(), |bottleneck| vec![bottleneck.next, bottleneck.binding]);
        let has_bars = !needs.is_empty() && body.h >= MIN_HEIGHT_WITH_BARS * sketch.em;
        let in_key = if has_bars { &[] } else { &needs[..] };
        // The earlier servers keep their slots, unless those that remain would not fill one.
        let earlier = self
            .earlier(line)
            .filter(|earlier| machines_per_slot(body, *earlier) <= servers)
            .unwrap_or(0.0);
        let per_slot = machines_per_slot(body, servers.max(earlier));
        let has_key = per_slot > 1.0
            || (groups.len() + in_key.len() > 1
                && body.h > MIN_RACK_HEIGHT * sketch.em + sketch.em);
        let bars = Track::fixed(BARS_HEIGHT * sketch.em).only_if(has_bars);
        let [room, key, bars] =
            body.rows(sketch.space.tiny, [Track::rest(), sketch.lines(1).only_if(has_key), bars]);

        let ink = |slot: usize| {
            let before = slot as f64 * per_slot;
            let group = groups.iter().find(|group| before < group.up_to)?;
            Some(Ink::with_alpha(group.colour, if before < busy { u8::MAX } else { IDLE_ALPHA }))
        };
        let [count, outlined] =
            [servers, earlier].map(|servers| libm::ceil(servers / per_slot) as usize);
        let rows_behind = (ROWS_PER_POWER * magnitude(per_slot) as f32)
            .min(MOST_DEPTH * room.shorter_side() / ROW_OFFSET_PX) as u32;
        let depth = ROW_OFFSET_PX * rows_behind as f32;
        let used = draw_racks(
            sketch,
            room.bottom_part(room.h - depth).left_part(room.w - depth),
            count,
            outlined,
            &ink,
        );
        draw_rows_behind(sketch, used, rows_behind);

        if has_key {
            let scale = if per_slot > 1.0 {
                format!("1 slot = {}", self.eval.in_unit_of(line, per_slot))
            } else {
                String::new()
            };
            let reason = |group: &Group| Text::soft(&group.reason).ink(group.colour).optional();
            let limits = in_key.iter().map(|need| self.need_words(*need));
            let text = limits
                .chain(groups.iter().skip(1).map(reason))
                .fold(Text::soft(&scale), Text::then);
            sketch.label(text.optional(), Place::left_in(Area { w: key_width, ..key }));
        }

        let tip = if has_bars {
            self.need_bars(sketch, Area { w: key_width, ..bars }, &needs)
        } else if has_key {
            None
        } else {
            Some(used.bottom_left().right(used.shorter_side() / 2.0))
        };
        (used.union(used.moved(depth, -depth)), tip)
    }

    /// Such as “network needs 47”.
    fn need_words(&self, need: usize) -> Text {
        let limit = resource(self.eval, need);
        let servers = words(round_up(self.eval.number(need)));
        let verb = if limit.ends_with('s') { " need " } else { " needs " };
        Text::soft(&format!("{}{verb}{servers}", limit.trim_start_matches("the ")))
            .ink(self.eval.colour(need))
            .optional()
    }

    /// The servers that each limit alone would take. Returns a point on the last bar, which is the
    /// longest.
    fn need_bars(&self, sketch: &mut Sketch, area: Area, needs: &[usize]) -> Option<Point> {
        let binding = *needs.last()?;
        let area = area.split_top(sketch.space.medium).1;
        let texts: Vec<_> = needs.iter().map(|need| self.need_words(*need).bold()).collect();
        let [names, bars] =
            area.columns(sketch.space.medium, [sketch.column_for(&texts), Track::rest()]);
        let mut bar = bars;
        for (nth, (need, text)) in needs.iter().zip(texts).enumerate() {
            let row = bars.row(nth, needs.len());
            bar =
                row.flattened_to(sketch.em).left_part(row.w * share_of(self.eval, *need, binding));
            sketch.rect(bar, CELL_CORNER * sketch.em, Style::filled(self.eval.colour(*need)));
            sketch.label(text, Place::left_in(names.in_row(row)));
        }
        Some(bar.point(0.2, 0.5))
    }

    /// The needed servers, and any that the line adds.
    fn groups(&self, line: usize) -> Vec<Group> {
        let eval = self.eval;
        let all = round_up(eval.number(line));
        let binding = Bottleneck::of(eval, line).map(|bottleneck| bottleneck.binding);
        let needed = binding.map_or(all, |need| round_up(eval.number(need)).min(all));
        let mut groups = vec![Group {
            up_to: needed,
            colour: eval.colour(binding.unwrap_or(line)),
            reason: String::new(),
        }];
        if all > needed {
            let is_rounding = eval.expression(line).and_then(rounded_to_multiple).is_some();
            let purpose = if is_rounding { "to round up" } else { "spare" };
            groups.push(Group {
                up_to: all,
                colour: Token::Soft,
                reason: format!("+ {} {purpose}", words(all - needed)),
            });
        }
        groups
    }

    /// How many servers this hour needs: for its load, or for data, which stays all day. `None` if
    /// no days go by.
    pub fn busy_servers(&self, line: usize) -> Option<f64> {
        let eval = self.eval;
        if self.day().is_none() || !self.world.plays || !self.world.is_example {
            return None;
        }
        let limits = match choice(eval, line).filter(|choice| choice.largest) {
            Some(mut choice) => {
                choice.others.push(choice.chosen);
                choice.others
            }
            None => vec![line],
        };
        let need_now = |limit: usize| {
            eval.number(limit) * if holds_data(eval, limit) { 1.0 } else { f64::from(self.load()) }
        };
        Some(round_up(limits.into_iter().map(need_now).fold(0.0, f64::max)))
    }
}

/// How many machines one slot has to represent, so that all fit in an area: a power of ten.
pub fn machines_per_slot(area: Area, machines: f64) -> f64 {
    let most = f64::from((area.w * area.h / LEAST_ROOM).clamp(60.0, MOST_DRAWN));
    if machines > most { ten(magnitude(machines / most) + 1) } else { 1.0 }
}

/// Racks with at least `count` slots, each of which is empty or has an ink. The first `outlined`
/// slots were in use in the baseline. Returns the area that the racks take.
pub fn draw_racks(
    sketch: &mut Sketch,
    room: Area,
    count: usize,
    outlined: usize,
    ink: &dyn Fn(usize) -> Option<Ink>,
) -> Area {
    let count = count.max(outlined).clamp(1, MOST_DRAWN as usize);
    let slots = if count <= FEW_SERVERS { LOW_RACK_SLOTS } else { RACK_SLOTS };
    let racks = count.div_ceil(slots);
    let aspect = SLOT_ASPECT / slots as f32;
    let grid = room.packed(racks, aspect, 0.0);
    let cell = grid.cell(0).narrowed_to(MAX_RACK_WIDTH * sketch.em);
    let cell = cell
        .narrowed_to(cell.h * aspect * MOST_STRETCH)
        .flattened_to(cell.w / aspect * MOST_STRETCH);
    let used =
        Area { w: cell.w * grid.columns as f32, ..room.flattened_to(cell.h * grid.rows as f32) };

    for (nth, place) in
        used.grid(grid.columns, grid.rows, cell.w / 12.0).cells().take(racks).enumerate()
    {
        let outline = if place.w > sketch.em { THIN } else { HAIRLINE };
        sketch.rect(
            place,
            place.w / 14.0,
            Style::filled(Token::Wash).outlined(Token::Soft, outline),
        );
        for slot in 0..slots {
            let area = place.inset(place.shorter_side() / 14.0).row(slots - 1 - slot, slots);
            draw_slot(sketch, area.padded(0.0, area.h / 10.0), ink(nth * slots + slot));
        }
        let earlier = outlined.saturating_sub(nth * slots).min(slots);
        if earlier > 0 {
            sketch.rect(
                place.bottom_part(place.h * earlier as f32 / slots as f32).grown(HAIRLINE),
                0.0,
                baseline_style(),
            );
        }
    }
    used
}

/// The edges of further rows, so that ten times the servers do not look the same.
fn draw_rows_behind(sketch: &mut Sketch, front: Area, rows: u32) {
    for row in 1..=rows {
        let offset = ROW_OFFSET_PX * row as f32;
        let edge = front.moved(offset, -offset);
        for end in [edge.top_left(), edge.bottom_right()] {
            sketch.line(edge.top_right(), end, Style::line(Token::Soft, HAIRLINE));
        }
    }
}

/// A server, or without ink an empty slot.
fn draw_slot(sketch: &mut Sketch, area: Area, ink: Option<Ink>) {
    const LOWEST_WITH_DETAIL_PX: f32 = 5.0;
    let has_detail = area.h >= LOWEST_WITH_DETAIL_PX;
    if let Some(ink) = ink {
        sketch.rect(area, area.h / 5.0, Style::filled(ink));
        if has_detail {
            sketch.circle(area.point(0.13, 0.5), area.h / 7.0, Style::filled(Token::Card));
        }
    } else if has_detail {
        sketch.rect(area, area.h / 5.0, Style::filled(Token::Card));
    }
}

/// One machine, with a bar for the share of it that is used.
fn part_of_one(sketch: &mut Sketch, body: Area, share: f32, colour: Token) -> Area {
    let machine = body.top_part(body.w / SLOT_ASPECT);
    sketch.rect(machine, CELL_CORNER * sketch.em, Look::Plain.style());
    let (lamp, bar) = machine.inset(machine.h / 5.0).split_left(machine.h / 2.0);
    sketch.circle(lamp.point(0.3, 0.5), lamp.w / 6.0, Style::filled(Token::Green));
    sketch.rect(bar, 0.0, Style::filled(Token::Card).outlined(WIRE, HAIRLINE));
    sketch.rect(bar.left_part((bar.w * share).max(THICK)), 0.0, Style::filled(colour));
    machine
}
