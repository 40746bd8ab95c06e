//! The picture of an order of machines. From the top: the total with its rent, what the order
//! withstands, a row for each kind of machine, and remarks. A row shows the machines by zone or by
//! shard, coloured by their purpose, and *meters* (bars) for their utilisation.

use super::racks::{draw_racks, machines_per_slot};
use super::{Extra, Painter};
use crate::bottleneck::{holds_data, share_used};
use crate::order::{Database, Fleet, Order};
use crate::subjects;
use draw::scene::{Ink, Scene, Token};
use estimate::{Base, Dim, show};
use explainer::words::{count, number};
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Look, Place, Size, Sketch, Style, Text, Track, WIRE};

const NEEDED: Token = Token::Blue;
const HEADROOM: Token = Token::Pink;
const SPARE: Token = Token::Gold;
const DATA: Token = Token::Green;
const OMITTED: Token = Token::Orange;
const HEADLINE_SCALE: f32 = 1.5;
const MIN_ROW_HEIGHT: Em = Em(5.0);
const MAX_ROW_HEIGHT: Em = Em(21.0);
const METERS_WIDTH: Em = Em(13.0);
/// The share of a row that the meters may take.
const WIDEST_METERS: f32 = 0.46;
/// In a row of this height, a phone has the meters under the machines.
const METERS_BELOW_FROM: Em = Em(10.0);
const METER_HEIGHT: Em = Em(0.6);
/// With less room, a meter has only its words.
const THINNEST_METER: Em = Em(0.25);
/// The height that a meter needs with its words.
const METER_ROW: Em = Em(2.0);
/// The share of the picture's height that the remarks may take.
const HIGHEST_REMARKS: f32 = 0.2;
const MIN_SHARDS_HEIGHT: Em = Em(3.0);
const MAX_SHARD_HEIGHT: Em = Em(4.0);
/// The room that one database server needs at least, in square pixels.
const LEAST_DATABASE_ROOM: f32 = 130.0;
/// A database server's width, divided by its height.
const DATABASE_ASPECT: f32 = 0.85;

/// A share of a limit, and the words that say of which, in a long and a short form.
type Meter<'a> = (f64, [&'a str; 2]);

impl Painter<'_> {
    /// Draws the order, or says what the sheet lacks for one.
    pub fn order_scene(&self, order: &Result<Order, String>) -> Scene {
        let mut sketch = Sketch::new(self.view);
        match order {
            Ok(order) => self.order(&mut sketch, order),
            Err(missing) => {
                let note = match self.lit_line_note() {
                    Some(note) if sketch.has_note_room() => note,
                    _ => Text::heading(missing).or("There is no order yet."),
                };
                sketch.label(note.wrapping(), Place::inside(sketch.stage()));
            }
        }
        sketch.finish()
    }

    fn order(&self, sketch: &mut Sketch, order: &Order) {
        let stage = sketch.stage();
        let scale = if sketch.size == Size::Phone { 1.0 } else { HEADLINE_SCALE };
        let headline = Text::name(&order.headline()).scaled(scale).shrinking();
        let danger = order.danger(self.eval);
        let verdict = match &danger {
            Some(danger) => {
                Text::heading(danger).or("The loss may destroy data.").ink(Token::Red).wrapping()
            }
            None => Text::note(&order.plan.promise()).wrapping().optional(),
        };
        let omission = order.omission(self.eval);
        let left_out = Text::new(omission.as_deref().unwrap_or_default())
            .small()
            .ink(OMITTED)
            .wrapping()
            .optional();
        let height = |text: &Text| sketch.height_of(text, stage.w) + sketch.space.small;
        let left_out_height =
            if omission.is_some() { height(&left_out).min(stage.h * HIGHEST_REMARKS) } else { 0.0 };
        let headline_height = LINE_HEIGHT * sketch.em * scale;

        // If the remarks do not fit, they are dropped from the end.
        let all_remarks = if self.view.parts.has(Extra::Result) {
            self.eval.price_notice().map(|notice| notice.text()).into_iter().collect::<Vec<_>>()
        } else {
            order.remarks(self.eval)
        };
        let fewer = (1..all_remarks.len()).rev().map(|kept| all_remarks[..kept].join(" ") + " …");
        let remarks = fewer
            .fold(Text::soft(&all_remarks.join(" ")), |text, shorter| text.or(&shorter))
            .wrapping();

        let [head, note, rows, foot] = stage.rows(
            sketch.space.medium,
            [
                Track::fixed(headline_height + left_out_height),
                Track::fixed(height(&verdict)).only_if(danger.is_some() || sketch.has_note_room()),
                Track::rest(),
                Track::fixed(height(&remarks).min(stage.h * HIGHEST_REMARKS))
                    .only_if(!all_remarks.is_empty()),
            ],
        );

        let rent = self.rent_text(order);
        let (head, below_head) = head.split_top(headline_height);
        sketch.label(headline.then(rent.ink(Token::Soft).optional()), Place::left_in(head));
        sketch.label(left_out, Place::left_in(below_head));
        let answer = self.goal_note().or_else(|| self.lit_line_note());
        let note_text = if danger.is_some() { verdict } else { answer.unwrap_or(verdict) };
        sketch.label(note_text, Place::left_in(note));
        sketch.label(remarks.optional(), Place::left_in(foot));
        self.order_rows(sketch, rows, order);
    }

    /// What follows the headline: the order's rent, or which price is missing.
    fn rent_text(&self, order: &Order) -> Text {
        match order.rent(self.eval) {
            Some(Ok(rent)) => {
                let short = format!("for {}", rent.text);
                let has_other_costs =
                    self.panels.iter().any(|panel| self.eval.is_bill_beyond_machines(panel.line));
                if has_other_costs {
                    Text::new(&format!("{short} (machines only)")).or(&short)
                } else {
                    Text::new(&short)
                }
            }
            Some(Err(missing)) => Text::new(&format!("no price yet for the {}", missing.kind))
                .or("a price is missing"),
            None => Text::new(""),
        }
    }

    /// Draws a row for each kind of machine, as far as they fit.
    fn order_rows(&self, sketch: &mut Sketch, area: Area, order: &Order) {
        let kinds = order.fleets.len() + order.database.iter().len();
        let shown = kinds.min(((area.h / (MIN_ROW_HEIGHT * sketch.em)) as usize).max(1));
        let [area, more] = area.rows(0.0, [Track::rest(), sketch.lines(1).only_if(shown < kinds)]);
        let rows = area.rows_of(
            sketch.space.large,
            vec![Track::rest().at_most(MAX_ROW_HEIGHT * sketch.em); shown],
        );
        for (nth, row) in rows.into_iter().enumerate() {
            match (order.fleets.get(nth), &order.database) {
                (Some(fleet), _) => self.fleet_row(sketch, row, order, fleet),
                (None, Some(database)) => self.database_row(sketch, row, order, database),
                (None, None) => {}
            }
        }
        if shown < kinds {
            let left_out = format!("and {} of machine", count(kinds - shown, "more kind"));
            sketch.label(Text::soft(&left_out).optional(), Place::left_in(more));
        }
    }

    fn fleet_row(&self, sketch: &mut Sketch, row: Area, order: &Order, fleet: &Fleet) {
        let eval = self.eval;
        let [needed, headroom, spares] = fleet.parts().map(|part| Text::new(&part).small());
        let parts = needed.ink(NEEDED).then(headroom.ink(HEADROOM)).then(spares.ink(SPARE));
        let body = self.row_heading(
            sketch,
            row,
            fleet.line,
            &fleet.title(eval),
            parts,
            &fleet.reason(eval),
        );

        let of_size = fleet
            .bytes_per_machine
            .map(|bytes| format!("of {} each", show(bytes, &Dim::of(Base::Data)).text()));
        let usual = if holds_data(eval, fleet.limit) {
            [of_size.as_deref().unwrap_or("full"), "full"]
        } else if fleet.has_peak(eval) {
            ["used at the peak", "used"]
        } else {
            ["used", "used"]
        };
        let mut meters = vec![(fleet.utilisation(), usual)];
        if order.plan.loss().is_some() && fleet.keeps_data(eval, order.plan) {
            meters.push((fleet.utilisation_after_loss(), ["after the loss", "after loss"]));
        }
        let room = draw_meters(sketch, body, &meters, order.plan.target, NEEDED);
        draw_zones(sketch, room, fleet, order.plan.zones);
    }

    fn database_row(&self, sketch: &mut Sketch, row: Area, order: &Order, database: &Database) {
        let tolerance =
            Text::new(&database.tolerance().unwrap_or_default()).small().ink(SPARE).optional();
        let parts = Text::new(&database.layout()).small().ink(DATA).then(tolerance);
        let line = database.lines.first().copied().unwrap_or_default();
        let body = self.row_heading(
            sketch,
            row,
            line,
            &database.title(),
            parts,
            &format!("decided by {}", database.limit()),
        );

        let busy =
            if order.plan.loss().is_some() { "busy after the loss" } else { "busy at the peak" };
        let disks = (database.disk_utilisation(), ["of the disks full", "full"]);
        let mut meters = vec![disks, (database.utilisation_after_loss(), [busy, "busy at most"])];
        meters.retain(|(share, _)| *share > 0.0);
        let lowest =
            (METER_ROW * sketch.em * meters.len() as f32).max(MIN_SHARDS_HEIGHT * sketch.em);
        let [body, demands] = body
            .rows(0.0, [Track::rest().at_least(lowest.min(body.h)), sketch.lines(1).optional()]);
        let room = draw_meters(sketch, body, &meters, order.plan.target, DATA);
        draw_shards(sketch, room, database);
        let words = Text::soft(&format!("for {}", database.demands(self.eval))).optional();
        sketch.label(words, Place::left_in(demands));
    }

    /// Writes the title and its parts in one line or two. Returns the room below them.
    fn row_heading(
        &self,
        sketch: &mut Sketch,
        row: Area,
        line: usize,
        title: &str,
        parts: Text,
        reason: &str,
    ) -> Area {
        if self.eval.named(line) {
            sketch.hit_area(row, subjects::line_subject(line), title);
        }
        let title = sketch.clipped(Text::name(title), row.w);
        let reason = Text::soft(reason).optional();
        let [title_width, parts_width, reason_width] =
            [&title, &parts, &reason].map(|text| sketch.width_of(text) + sketch.space.large);

        let (first, mut body) = row.split_top(LINE_HEIGHT * sketch.em);
        let mut parts_area = first.split_left(title_width).1;
        if title_width + parts_width + reason_width > row.w {
            (parts_area, body) = body.split_top(LINE_HEIGHT * sketch.em);
        }
        sketch.label(title, Place::left_in(first));
        sketch.label(parts.optional(), Place::left_in(parts_area));
        if !self.view.parts.has(Extra::Result) {
            sketch.label(reason, Place::right_in(first.split_left(title_width).1));
        }
        body.split_top(sketch.space.small).1
    }
}

/// Draws bars at the right or the foot of an area, each with a mark at the target. Returns the room
/// that remains.
fn draw_meters(
    sketch: &mut Sketch,
    area: Area,
    meters: &[Meter],
    target: f64,
    colour: Token,
) -> Area {
    let width = Track::fixed((METERS_WIDTH * sketch.em).min(area.w * WIDEST_METERS));
    let height = LINE_HEIGHT * sketch.em + METER_HEIGHT * sketch.em + sketch.space.medium;
    let (room, grid) = if sketch.size == Size::Phone && area.h >= METERS_BELOW_FROM * sketch.em {
        let [room, row] = area.rows(sketch.space.large, [Track::rest(), Track::fixed(height)]);
        (room, row.grid(meters.len(), 1, sketch.space.huge))
    } else {
        let [room, column] = area.columns(sketch.space.large, [Track::rest(), width]);
        (room, column.flattened_to(height * meters.len() as f32).grid(1, meters.len(), 0.0))
    };

    for ((share, [long, short]), cell) in meters.iter().zip(grid.cells()) {
        let (words, below) = cell.split_top(LINE_HEIGHT * sketch.em);
        sketch.label(
            Text::name(&share_used(*share)).small().then(Text::soft(long).or(short)).optional(),
            Place::left_in(words),
        );
        let bar = below.top_part(METER_HEIGHT * sketch.em);
        if !bar.is_empty() && bar.h >= THINNEST_METER * sketch.em {
            sketch.meter(bar, *share as f32, colour);
            sketch.line(
                bar.point(target as f32, 0.0),
                bar.point(target as f32, 1.0),
                Style::line(Token::Ink, MEDIUM),
            );
        }
    }
    room
}

/// A fleet in racks. The last zone is the largest, and has the colour of the spares, which make up
/// for its loss.
fn draw_zones(sketch: &mut Sketch, area: Area, fleet: &Fleet, zones: Option<u64>) {
    if area.shorter_side() < sketch.em {
        return;
    }
    let machines = fleet.machines();
    let per_slot = machines_per_slot(area, machines as f64) as u64;
    let [area, key] = area.rows(0.0, [Track::rest(), sketch.lines(1).only_if(per_slot > 1)]);
    if per_slot > 1 {
        sketch.label(
            Text::soft(&format!("1 slot = {}", count(per_slot, "machine"))).optional(),
            Place::left_in(key),
        );
    }

    // Machines are ranked: first the needed ones, then the headroom, then the spares.
    let colour_of = |rank: u64| {
        if rank < fleet.needed {
            Ink::from(NEEDED)
        } else if rank < fleet.survivors() {
            Ink::from(HEADROOM)
        } else {
            Ink::from(SPARE)
        }
    };
    let Some(zones) = zones else {
        let ink = |slot: usize| {
            Some(slot as u64 * per_slot).filter(|rank| *rank < machines).map(colour_of)
        };
        draw_racks(sketch, area, machines.div_ceil(per_slot) as usize, 0, &ink);
        return;
    };

    let largest = machines.div_ceil(zones);
    for (zone, frame) in (0..zones).zip(area.grid(zones as usize, 1, sketch.space.medium).cells()) {
        let is_lost = zone + 1 == zones;

        // Machines are spread evenly, and the later zones get the remainder.
        let size = (machines + zone) / zones;
        let outline =
            if is_lost { Style::line(SPARE, THIN).dashed() } else { Style::line(WIRE, HAIRLINE) };
        sketch.rect(frame, CARD_CORNER * sketch.em, outline);
        let tracks = [Track::rest().at_least(sketch.em), sketch.lines(1).optional()];
        let [racks, caption] = frame.inset(sketch.space.small).rows(0.0, tracks);
        let ink = |slot: usize| {
            let nth = Some(slot as u64 * per_slot).filter(|nth| *nth < size)?;
            // The zones that remain take turns, the larger ones first.
            Some(if is_lost {
                SPARE.into()
            } else {
                colour_of(nth * (zones - 1) + (zones - 2 - zone))
            })
        };
        draw_racks(sketch, racks, largest.div_ceil(per_slot) as usize, 0, &ink);
        let short = format!("zone {}: {}", zone + 1, number(size));
        let long = if is_lost { format!("{short}, may fail") } else { short.clone() };
        let short = if is_lost { format!("{} may fail", number(size)) } else { short };
        sketch.label(
            Text::soft(&long).or(&short).or(&number(size)).optional(),
            Place::inside(caption),
        );
    }
}

/// A box for each shard, with its primary, its replicas, and last those that it may lose.
fn draw_shards(sketch: &mut Sketch, area: Area, database: &Database) {
    const MOST_DRAWN: u64 = 400;
    if area.shorter_side() < sketch.em {
        return;
    }
    let servers = database.servers_per_shard;
    let fitting =
        (((area.w * area.h / LEAST_DATABASE_ROOM) as u64).min(MOST_DRAWN) / servers).max(1);
    let shown = database.shards.min(fitting);
    let [area, key] =
        area.rows(0.0, [Track::rest(), sketch.lines(1).only_if(shown < database.shards)]);
    if shown < database.shards {
        let words = format!("and {}", count(database.shards - shown, "more shard"));
        sketch.label(Text::soft(&words).optional(), Place::left_in(key));
    }

    let aspect = DATABASE_ASPECT * servers as f32;
    let grid = area.packed(shown as usize, aspect, 0.0);
    let cell = grid.cell(0).flattened_to(MAX_SHARD_HEIGHT * sketch.em).fitted(aspect);
    let used =
        Area { w: cell.w * grid.columns as f32, ..area.flattened_to(cell.h * grid.rows as f32) };

    for place in used.grid(grid.columns, grid.rows, 0.0).cells().take(shown as usize) {
        let frame = place.inset(place.h / 14.0);
        sketch.rect(
            frame,
            CELL_CORNER * sketch.em,
            Style::filled(Token::Wash).outlined(WIRE, HAIRLINE),
        );
        for nth in 0..servers {
            let look = if nth == 0 {
                Look::Solid(DATA)
            } else if nth < database.survivors_per_shard {
                Look::Tinted(DATA)
            } else {
                Look::Tinted(SPARE)
            };
            let server =
                frame.inset(frame.h / 10.0).column(nth as usize, servers as usize).scaled(0.84);
            sketch.database(server, look, "");
        }
    }
}
