//! Draws the producers as people in the right column, above and below a diamond that stands for the
//! partitioner. From there an arrow leads to the end of each log, and records travel along it.

use super::log_layout::Log;
use super::{Length, Picture};
use crate::observer::messages::MessageKind;
use crate::queries::buttons::FASTER;
use crate::subjects;
use crate::types::ProducerId;
use draw::motion::between;
use draw::scene::Token;
use sim::{MS, Micros};
use sketch::sizes::{CELL_CORNER, HAIRLINE, ICON, LINE_HEIGHT, MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Size, Sketch, Style, Text, WIRE};

const PERSON: Em = Em(2.6);
const DIAMOND_WIDTH: Length = Length { wide: Em(3.4), phone: Em(2.7) };
/// How far from the column's left edge the arrows turn to run straight.
const STRAIGHT_END: Length = Length { wide: Em(1.0), phone: Em(0.6) };
/// How long an arrow keeps the colour of the record that it has brought.
const AFTERGLOW: Micros = 250 * MS;
const MOST_RECORDS_ON_ARROW: usize = 3;

impl Picture<'_> {
    pub(super) fn draw_producers(&self, sketch: &mut Sketch, area: Area, logs: &[Log]) {
        let is_single = self.world.system.producers.all.len() == 1;
        let name = Text::name(if is_single { "Producer" } else { "Producers" });
        let is_phone = sketch.size == Size::Phone;
        let line = LINE_HEIGHT * sketch.em;
        let heading = area.top_part(line).right_middle();
        sketch.label(if is_phone { name.optional() } else { name }, Place::ending_at(heading));

        let mut column = area.right_part(DIAMOND_WIDTH.px(sketch)).padded(0.0, ICON * sketch.em);
        if self.world.producers_stopped().is_some() {
            sketch.label(Text::name("stopped").optional(), Place::ending_at(heading.down(line)));
            column = column.padded(0.0, line);
        }
        let source = self.draw_people(sketch, column.moved(0.0, sketch.space.tiny));

        // Partitions that are drawn as tiles share one arrow.
        if logs.is_empty() {
            let tip = Point::new(area.x + sketch.space.small, source.y);
            sketch.arrow(source, tip, Style::line(WIRE, THIN));
        }
        for log in logs.iter().filter(|log| self.world.cluster().is_source(&log.partition)) {
            let turn = Point::new(area.x + STRAIGHT_END.px(sketch), log.band.middle().y);
            let end = if self.has_brokers(sketch.size) { area.x } else { log.slot().right() };
            let tip = Point::new(end + sketch.space.tiny, turn.y);
            self.draw_producer_arrow(sketch, log, &Path::at(source).sweep_to(turn).line_to(tip));
        }
    }

    /// Adds to the producers' name that they have stopped, if they have.
    pub(super) fn with_stop(&self, name: Text) -> Text {
        if self.world.producers_stopped().is_some() {
            name.then(Text::name("stopped"))
        } else {
            name
        }
    }

    /// Draws the diamond and the producers. Returns the point at which records leave the diamond.
    fn draw_people(&self, sketch: &mut Sketch, column: Area) -> Point {
        const DIAMOND: [(f32, f32); 4] = [(0.5, 0.0), (1.0, 0.5), (0.5, 1.0), (0.0, 0.5)];
        let diamond = column.fitted(1.0);
        sketch.path(&Path::in_area(diamond, &DIAMOND).close(), Look::Plain.style());
        let rule = if self.world.settings().keys > 0 { "key" } else { "any" };
        sketch.label(Text::new(rule).small().optional(), Place::inside(diamond));

        // The producers alternate between above and below. On each side they form a stack, whose
        // far end is `reach` away from the diamond.
        let count = self.world.system.producers.all.len();
        let on_each_side = count.div_ceil(2).max(1) as f32;
        let reach = ((column.h - diamond.h) / 2.0).min(PERSON * sketch.em * (on_each_side + 2.0));
        let size = (0.7 * reach / on_each_side).min(PERSON * sketch.em);
        for index in 0..count {
            let (tip, direction) = if index % 2 == 0 {
                (diamond.top_middle(), -1.0)
            } else {
                (diamond.bottom_middle(), 1.0)
            };
            let place_in_stack = index / 2;
            let distance = reach - size * (on_each_side - place_in_stack as f32);
            let centre = tip.down(direction * (distance + size / 2.0));
            self.draw_person(sketch, Area::around(centre, size, size), index);

            if place_in_stack == 0 {
                let start = tip.down(direction * (distance - sketch.space.small));
                sketch.arrow(start, tip, Style::line(WIRE, THIN));
            }
        }
        diamond.left_middle()
    }

    pub(super) fn draw_person(&self, sketch: &mut Sketch, area: Area, index: usize) {
        sketch.hit_area(area, subjects::producer(ProducerId::from_index(index)), "a producer");
        sketch.person(area.middle(), 0.95 * area.h, Token::Soft);
        if let Some(action) = self.world.faster_rate() {
            sketch.action_button(area.scaled(0.5), FASTER, &action);
        }
    }

    /// The arrow to a log, with the records that are on their way there.
    pub(super) fn draw_producer_arrow(&self, sketch: &mut Sketch, log: &Log, route: &Path) {
        let is_blocked =
            self.world.cluster().leader(log.id).is_none() || self.world.refuses_writes(log.id);
        let just_appended =
            log.partition.log.last().filter(|record| self.at < record.at + AFTERGLOW);
        let style = if is_blocked {
            Style::line(Token::Red, THIN).dashed()
        } else if let Some(record) = just_appended {
            Style::line(self.record_colour(record.key), MEDIUM)
        } else {
            Style::line(WIRE, THIN)
        };
        sketch.arrow_along(route, style);

        let requests = self.world.in_flight(self.at).filter(|message| {
            message.kind == MessageKind::Produce && message.partition == Some(log.id)
        });
        let statuses = &self.world.observer.fates;
        for request in requests.take(MOST_RECORDS_ON_ARROW) {
            let Some(record) = request.record.and_then(|id| statuses.get(id as usize)) else {
                continue;
            };
            let middle =
                route.point_at(0.1 + 0.9 * between(self.at, request.sent, request.arrives));
            let card = sketch.inside(Area::around(middle, 0.65 * log.band.h, 0.8 * log.band.h));
            let colour = self.record_colour(record.key);
            let paper = Style::filled(Token::Card);
            if self.world.naming().is_plain() {
                sketch.rect(card, CELL_CORNER * sketch.em, paper);
                sketch.record(card.middle(), card.h, colour);
            } else {
                sketch.rect(card, CELL_CORNER * sketch.em, paper.outlined(WIRE, HAIRLINE));
                self.draw_key(sketch, card, record.key, colour.into());
            }
        }
    }
}
