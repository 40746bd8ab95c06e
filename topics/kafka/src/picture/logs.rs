//! A partition as a row of cells, with its read head, its bookmark and its lag.

use super::consumers::Seat;
use super::{Extra, Picture, held_since, previous_owner, second_group};
use crate::names::colour_of;
use crate::queries::PartitionView;
use crate::types::{ConsumerId, PartitionId};
use draw::motion::{between, ease};
use draw::scene::Token;
use explainer::words::number;
use sim::{MS, Micros, SECOND};
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, MARK_ARM, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Path, Place, Point, Size, Sketch, Style, Text, WIRE, faded};

/// Below this height of a row, partitions are drawn as a crowd.
const LOWEST_ROW: Em = Em(1.15);
/// From this height on, a row has a line for words above its cells.
const ROOMY_ROW: Em = Em(3.1);
const HIGHEST_CELL: Em = Em(5.0);
/// A cell's width, as a share of its height.
const CELL_ASPECT: f32 = 0.78;
/// How many cells a log has room for at least, if it is wide and if it is narrow.
const FEWEST_CELLS: [f32; 2] = [14.0, 10.0];
const CLOSE_UP_CELLS: f32 = 8.5;
const NARROW_LOG: Em = Em(24.0);
const TORN_EDGE: Em = Em(0.5);
const BOOKMARK_HEIGHT: Em = Em(1.15);
/// The least that shows of a bracket beside its words. A shorter one is left out.
const BRACKET_ARMS: Em = Em(2.6);
const WIRE_DROP: Em = Em(0.85);
/// The room for names beside low rows: for a number, and for a name with its topic.
const NAME_WIDTH: [Em; 2] = [Em(1.6), Em(6.6)];
/// A frame without its left side, where a read head stands.
const OPEN_FRAME: [(f32, f32); 4] = [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0)];
const SLIDE: Micros = 180 * MS;
/// How long a partition says from whom its reader has it.
pub const MOVE_IS_NEWS: Micros = 8 * SECOND;

/// Where a partition's records stand. If more wait than fit, they are squeezed.
pub struct Log<'a> {
    pub id: PartitionId,
    pub partition: PartitionView<'a>,
    /// The room for the cells and for the slot at their end.
    pub band: Area,
    /// The room under the cells for the second group.
    pub second_lane: Area,
    /// The offset of the first record that is drawn.
    pub first: u64,
    /// The offset of the read head.
    pub head: u64,
    /// The width of a record.
    pub pitch: f32,
    /// Whether its cells show their offsets.
    pub has_offsets: bool,
    /// Where the first record begins. While it slides out, that is left of `left_x`, where it is
    /// cut off.
    first_x: f32,
    left_x: f32,
    /// The room for the bookmark and the lag.
    above: Area,
    name: Area,
    wire_y: f32,
    is_roomy: bool,
}

impl Log<'_> {
    fn x(&self, offset: u64) -> f32 {
        (self.first_x + offset.saturating_sub(self.first) as f32 * self.pitch)
            .max(self.left_x)
            .min(self.band.right())
    }

    /// The cells from one offset up to another.
    pub fn cells(&self, from: u64, to: u64) -> Area {
        Area { x: self.x(from), w: (self.x(to) - self.x(from)).max(0.0), ..self.band }
    }

    /// The place of the next record.
    pub fn slot(&self) -> Area {
        let x = self.x(self.partition.end());
        Area { x, w: (CELL_ASPECT * self.band.h).min(self.band.right() - x), ..self.band }
    }

    pub fn waiting(&self) -> Area {
        self.cells(self.head, self.partition.end())
    }

    fn is_squeezed(&self) -> bool {
        self.pitch < self.band.h / 2.0 && self.waiting().w > self.band.w / 4.0
    }

    pub fn bookmark_top(&self) -> Point {
        Point::new(self.x(self.partition.done_to()), self.above.y)
    }

    pub fn read_head(&self) -> Area {
        let cell = if self.head < self.partition.end() {
            self.cells(self.head, self.head + 1)
        } else {
            self.slot()
        };
        cell.grown(MEDIUM)
    }
}

impl<'a> Picture<'a> {
    /// One log for each partition, or none if they do not fit.
    pub(super) fn logs(&self, sketch: &Sketch, area: Area) -> Vec<Log<'a>> {
        let row_height = area.h / self.rows.len().max(1) as f32;
        if row_height < LOWEST_ROW * sketch.em {
            return Vec::new();
        }
        let lane = if self.has_second_group() {
            (second_group::LANE_HEIGHT * sketch.em).min(0.35 * row_height)
        } else {
            0.0
        };
        let row_height = row_height - lane;
        let shows_whole = self.shows(Extra::WholeLogs) || self.has_second_group();
        let is_roomy = row_height >= ROOMY_ROW * sketch.em;
        let has_long_names = self.world.cluster().topics.len() > 1
            || (sketch.size != Size::Phone && area.w > sketch.frame().w / 2.0);
        let name_width =
            if is_roomy { 0.0 } else { NAME_WIDTH[usize::from(has_long_names)] * sketch.em };
        let (names, area) = area.split_left(name_width.min(area.w / 2.0));
        let top = if is_roomy { LINE_HEIGHT * sketch.em } else { 0.2 * row_height };
        let fewest = FEWEST_CELLS[usize::from(area.w < NARROW_LOG * sketch.em)];
        let widest_cell = area.w / if self.shows(Extra::CloseUp) { CLOSE_UP_CELLS } else { fewest };
        let height =
            (0.7 * (row_height - top)).min(HIGHEST_CELL * sketch.em).min(widest_cell / CELL_ASPECT);
        let drop = (0.6 * (row_height - top - height)).min(WIRE_DROP * sketch.em);
        let edge = TORN_EDGE * sketch.em;
        let room = (area.w - edge - CELL_ASPECT * height).max(1.0);
        let offset_width = self.offset_width(sketch, height);
        let narrowest = offset_width.map_or(1.0, |width| width + THICK);
        let fitting = (room / (CELL_ASPECT * height).max(narrowest)).max(1.0) as u64;
        let longest =
            self.rows.iter().map(|(_, partition)| partition.log.len() as u64).max().unwrap_or(0);

        let mut logs = Vec::new();
        for (index, &(id, partition)) in self.rows.iter().enumerate() {
            let (above, rest) = area
                .row(index, self.rows.len())
                .flattened_to(top + height + lane + drop)
                .split_top(top);
            let band = rest.top_part(height);
            let head = self.world.read_head(id);
            let oldest = if self.shows(Extra::Bookmarks) || self.shows(Extra::Lag) {
                head.min(partition.done_to())
            } else {
                head
            };
            let needed = (partition.end() - oldest).saturating_add(1);
            let places = needed.max(fitting).max(if shows_whole { longest } else { 0 });
            let first = partition.end().saturating_sub(places);
            let pitch = room / places as f32;
            let newest = partition.log.last().filter(|_| first > 0 && places == fitting);
            let slide = newest.map_or(0.0, |it| 1.0 - ease(between(self.at, it.at, it.at + SLIDE)));
            let name = if is_roomy { above } else { names.in_row(band) };
            let left_x = band.x + edge;
            let (first, first_x) = if slide > 0.0 {
                (first - 1, left_x - (1.0 - slide) * pitch)
            } else {
                (first, left_x)
            };
            logs.push(Log {
                id,
                partition,
                band,
                second_lane: rest.split_top(height).1.top_part(lane),
                first,
                head,
                pitch,
                has_offsets: offset_width.is_some_and(|width| width <= pitch),
                first_x,
                left_x,
                above,
                name,
                wire_y: rest.bottom(),
                is_roomy,
            });
        }
        logs
    }

    pub(super) fn draw_partitions(
        &self,
        sketch: &mut Sketch,
        area: Area,
        logs: &[Log],
        seats: &[Seat],
    ) {
        if logs.is_empty() {
            self.draw_crowd(sketch, area);
        }
        logs.iter().for_each(|log| self.draw_name(sketch, log));
        let keyless = if logs.is_empty() { Vec::new() } else { self.keyless() };
        for log in logs.iter().filter(|log| keyless.contains(&log.id)) {
            let words = Text::soft("no key goes here").or("no key").on_patch().optional();
            sketch.label(words, Place::at(log.band.middle()).within(log.band.w / 2.0));
        }
        // On a phone, the second log's bracket takes the room of the first read head's name.
        let has_bracket = |log: &Log| self.shows(Extra::Lag) || log.is_squeezed();
        let is_tight = sketch.size == Size::Phone && logs.get(1).is_some_and(has_bracket);
        for (index, log) in logs.iter().enumerate() {
            self.partition_thing(
                sketch,
                Area::between(log.name.top_left(), log.slot().bottom_right()),
                log.id,
                log.partition,
            );
            draw_ground(sketch, log);
            self.draw_records(sketch, log);
            let under_head =
                self.head_owner(log.partition).map_or(0.0, |_| log.read_head().w - MEDIUM);
            if self.is_unread(log.partition) && log.waiting().w > under_head {
                let frame = Path::in_area(log.waiting().split_left(under_head).1, &OPEN_FRAME);
                sketch.path(
                    &if under_head > 0.0 { frame } else { frame.close() },
                    Style::line(Token::Red, THICK),
                );
            }
            if self.world.cluster().is_read(&log.partition) {
                self.draw_reader(sketch, log, seats, index == 0 && !is_tight);
                self.draw_lag(sketch, log);
                if self.shows(Extra::Bookmarks) {
                    draw_bookmark(sketch, log, index == 0 && !self.shows(Extra::CloseUp));
                }
            }
        }
    }

    fn draw_name(&self, sketch: &mut Sketch, log: &Log) {
        let name =
            if self.is_one_log() && !self.world.setup.is_pasted && !self.shows(Extra::CloseUp) {
                // The bracket of a squeezed log takes the room of its name.
                if log.is_squeezed() {
                    return;
                }
                self.world.naming().topic_heading().unwrap_or("log".into())
            } else if !self.world.cluster().is_read(&log.partition) {
                "dead letters".into()
            } else {
                self.partition_label(log.id)
            };
        let name = self.or_shorter(Text::soft(&name), log.partition).optional();

        let is_news =
            !self.shows(Extra::NewcomerNote) && self.at < held_since(log.partition) + MOVE_IS_NEWS;
        let before = previous_owner(log.partition)
            .filter(|it| is_news && log.partition.holder().reader().is_some_and(|now| now != *it));
        let from = before.map_or(Text::new(""), |who| {
            Text::name(&format!("from {}", self.consumer_name(who)))
                .small()
                .ink(colour_of(who))
                .optional()
        });
        if !log.is_roomy {
            sketch.label(
                name,
                Place::ending_at(log.name.right_middle().left(THICK)).within(log.name.w),
            );
            let slot = log.slot().grown(THICK);
            let place = Place::right_of(slot)
                .within(log.band.right() - slot.right())
                .or(Place::inside(log.band));
            return sketch.label(from.on_patch(), place);
        }
        let start = log.name.point(0.0, 0.4).right(THICK);
        let bookmark = log.bookmark_top().x - TORN_EDGE * sketch.em;
        if self.shows(Extra::Lag) && !self.shows(Extra::CloseUp) && bookmark > start.x + sketch.em {
            return sketch
                .label(name.then(from), Place::starting_at(start).within(bookmark - start.x));
        }
        let after_bookmark = Point::new(log.x(log.partition.done_to()), start.y)
            .right(TORN_EDGE * sketch.em + THICK);
        sketch.label(
            name.then(from),
            Place::starting_at(start).or(Place::starting_at(after_bookmark)),
        );
    }

    /// Whose read head stands on a partition: its owner's, or that of the consumer who will get it.
    fn head_owner(&self, partition: PartitionView) -> Option<ConsumerId> {
        partition
            .holder()
            .owner()
            .or(self.giver(partition).filter(|it| it.is_running()).and(self.heir))
    }

    /// The read head with its wire. Both are dashed while their consumer does not read.
    fn draw_reader(&self, sketch: &mut Sketch, log: &Log, seats: &[Seat], is_named: bool) {
        let socket = |who: ConsumerId| seats.get(who.index()).and_then(Seat::socket);
        let giver = self.giver(log.partition).filter(|it| it.is_running());
        // A phone has no room for the cut wire beside the heir's.
        if let Some(giver) = giver
            && (sketch.size != Size::Phone || self.heir.is_none())
            && let Some(from) = socket(giver.id)
        {
            let from = from.down(sketch.space.medium.copysign(log.wire_y - from.y));
            let arm = (MARK_ARM * sketch.em).min(log.band.h / 5.0);
            let cut = Point::new(log.name.x - arm, log.band.middle().y);
            let ink = faded(colour_of(giver.id));
            sketch.path(
                &Path::at(from).line_to(neck(sketch, log, from)).sweep_to(cut.left(arm)),
                Style::line(ink, THIN).dashed(),
            );
            sketch.path(&Path::default().with_cross(cut, arm), Style::line(ink, MEDIUM));
        }
        let Some(who) = self.head_owner(log.partition) else { return };
        let style = Style::line(colour_of(who), if log.is_roomy { THICK } else { MEDIUM });
        let style = if self.is_unread(log.partition) { style.dashed() } else { style };
        let head = log.read_head();
        sketch.rect(head, head.h / 7.0, style);
        let corner = Point::new(head.middle().x, log.wire_y);
        if let Some(seat) = seats.get(who.index()).filter(|_| self.is_one_log()) {
            let neck = seat.top().up(sketch.space.medium);
            sketch.path(&Path::at(head.bottom_middle()).sweep_upright_to(neck), style);
            sketch.arrow(neck, seat.top(), style);
            // A wire that runs to the right takes the room of the name.
            if corner.x < neck.x {
                return;
            }
        } else if let Some(socket) = socket(who) {
            let route = [head.bottom_middle(), corner, Point::new(log.name.x, log.wire_y)];
            let neck = neck(sketch, log, socket);
            sketch.path(&Path::rounded(&route, log.wire_y - head.bottom()).sweep_to(neck), style);
            sketch.arrow(neck, socket, style);
        }
        if is_named && log.is_roomy && !self.shows(Extra::Readers) {
            let name = Text::soft("position").ink(colour_of(who)).optional();
            if self.shows(Extra::CloseUp) {
                return sketch.label(name, Place::below(corner.down(sketch.em)));
            }
            sketch.label(
                name,
                Place::right_of(corner.moved(THICK, sketch.space.small))
                    .within(sketch.stage().right() - corner.x)
                    .or(Place::below(corner))
                    .or(Place::above(head)),
            );
        }
    }

    /// A bracket as long as the lag. Without that part, squeezed records still get their number.
    fn draw_lag(&self, sketch: &mut Sketch, log: &Log) {
        let is_squeezed = log.is_squeezed();
        let (span, words) = match log.partition.lag() {
            lag @ 1.. if self.shows(Extra::Lag) => (
                log.cells(log.partition.done_to(), log.partition.high_watermark),
                format!("lag {}", number(lag)),
            ),
            _ if is_squeezed && !self.shows(Extra::NewcomerNote) => {
                (log.waiting(), format!("{} waiting", number(self.world.waiting_in(log.id))))
            }
            _ => return,
        };
        let (text, style) = match self.is_unread(log.partition) {
            true => (Text::name(&words).small().ink(Token::Red), Style::line(Token::Red, MEDIUM)),
            false => (Text::soft(&words), Style::line(Token::Soft, THIN)),
        };
        let arm = log.above.h / 5.0;
        let end = span.top_right().up(0.62 * log.above.h);
        let bookmark = Area::of_disc(end.left(span.w), TORN_EDGE * sketch.em);
        if log.is_roomy && span.w < sketch.width_of(&text) + BRACKET_ARMS * sketch.em {
            let after = Place::right_of(bookmark).within(log.band.right() - bookmark.right());
            return sketch.label(text.optional(), after.or(Place::left_of(bookmark)));
        }
        sketch.line(end.up(arm), end.down(arm), style);
        let is_from_bookmark = self.shows(Extra::Bookmarks) && self.shows(Extra::Lag);
        let gap = if is_from_bookmark { bookmark.w / 2.0 } else { 0.0 };
        sketch.line_behind_labels(end.left((span.w - gap).max(0.0)), end, style);
        if log.is_roomy {
            let on_bracket =
                |share: f32| Place::at(end.left(share * span.w)).within(span.w - sketch.em);
            let place = on_bracket(0.47)
                .or(on_bracket(0.25))
                .or(Place::right_of(end))
                .or(Place::left_of(bookmark));
            sketch.label(text.optional(), place);
        } else if is_squeezed || self.world.setup.is_pasted {
            let place = if span.w > log.band.w / 2.0 {
                Place::at(span.middle())
            } else {
                Place::left_of(span.grown(THICK))
            };
            sketch.label(text.on_patch().optional(), place);
        }
    }
}

/// Where a wire to a socket begins to run straight, so that it keeps clear of the consumers' names.
fn neck(sketch: &Sketch, log: &Log, socket: Point) -> Point {
    socket.right(
        (log.name.x - socket.x - sketch.space.huge - sketch.space.medium).max(sketch.space.medium),
    )
}

/// The paper under the records, which is torn where older ones are left out, and the slot for the
/// next.
fn draw_ground(sketch: &mut Sketch, log: &Log) {
    const TEETH: u8 = 6;
    let all = log.cells(log.first, log.partition.end());
    let tooth = |index: u8| {
        let x = if log.first == 0 {
            all.x
        } else {
            log.band.x + f32::from(index % 2) * (TORN_EDGE * sketch.em) / 2.0
        };
        Point::new(x, all.y + all.h * f32::from(index) / f32::from(TEETH))
    };
    let outline = Path::through((0..=TEETH).map(tooth))
        .line_to(all.bottom_right())
        .line_to(all.top_right())
        .close();
    sketch.path(&outline, Style::filled(Token::Wash));
    sketch.rect(log.waiting(), 0.0, Style::filled(Token::Card));
    sketch.path(&outline, Style::line(WIRE, THIN));
    sketch.rect(
        log.slot().padded(THIN, 0.0),
        CELL_CORNER * sketch.em,
        Style::line(WIRE, HAIRLINE).dashed(),
    );
}

/// A bookmark's ribbon, which hangs down from a point. Returns its area.
pub fn draw_ribbon(sketch: &mut Sketch, top: Point, height: f32, colour: Token) -> Area {
    const RIBBON: [(f32, f32); 5] = [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.5, 0.7), (0.0, 1.0)];
    let ribbon = Area::around(top.down(height / 2.0), 0.7 * height, height);
    sketch.keep_clear(ribbon);
    sketch.path(&Path::in_area(ribbon, &RIBBON).close(), Style::filled(colour));
    ribbon
}

fn draw_bookmark(sketch: &mut Sketch, log: &Log, is_named: bool) {
    let height = (BOOKMARK_HEIGHT * sketch.em).min(1.3 * log.above.h);
    let top = log.bookmark_top();
    sketch.line(
        top.down(height / 2.0),
        Point::new(top.x, log.band.bottom()),
        Style::line(Token::Ink, MEDIUM),
    );
    let ribbon = draw_ribbon(sketch, top, height, Token::Ink);
    if is_named && log.is_roomy {
        sketch.label(
            Text::new("committed").small().optional(),
            Place::left_of(ribbon).within(ribbon.x - log.band.x).or(Place::right_of(ribbon)),
        );
    }
}
