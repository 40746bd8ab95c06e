//! The producers, and the records on their way to the ends of the logs.

use super::Picture;
use super::logs::Log;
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
/// The widths of the diamond and of an arrow's straight end, on a desk and on a phone.
const SWITCH: [Em; 2] = [Em(3.4), Em(2.7)];
const GATE: [Em; 2] = [Em(1.0), Em(0.6)];
/// How long an arrow keeps the colour of the record that it has brought.
const AFTERGLOW: Micros = 250 * MS;
const MOST_ON_ONE_WAY: usize = 3;

impl Picture<'_> {
    pub(super) fn draw_producers(&self, sketch: &mut Sketch, area: Area, logs: &[Log]) {
        let name = Text::name(if self.world.system.producers.all.len() == 1 {
            "Producer"
        } else {
            "Producers"
        });
        let em = sketch.em;
        let is_phone = sketch.size == Size::Phone;
        let width = |widths: [Em; 2]| widths[usize::from(is_phone)] * em;
        let line = LINE_HEIGHT * em;
        let heading = area.top_part(line).right_middle();
        sketch.label(if is_phone { name.optional() } else { name }, Place::ending_at(heading));
        let mut column = area.right_part(width(SWITCH)).padded(0.0, ICON * em);
        if self.world.producers_stopped().is_some() {
            sketch.label(Text::name("stopped").optional(), Place::ending_at(heading.down(line)));
            column = column.padded(0.0, line);
        }
        let source = self.draw_people(sketch, column.moved(0.0, sketch.space.tiny));
        if logs.is_empty() {
            sketch.arrow(
                source,
                Point::new(area.x + sketch.space.small, source.y),
                Style::line(WIRE, THIN),
            );
        }
        for log in logs.iter().filter(|log| self.world.cluster().is_source(&log.partition)) {
            let gate = Point::new(area.x + width(GATE), log.band.middle().y);
            let end = if self.has_brokers(sketch.size) { area.x } else { log.slot().right() };
            let tip = Point::new(end + sketch.space.tiny, gate.y);
            self.draw_way(sketch, log, &Path::at(source).sweep_to(gate).line_to(tip));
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

    /// Producers above and below the switch that picks a partition. Returns the point at which
    /// records leave.
    fn draw_people(&self, sketch: &mut Sketch, column: Area) -> Point {
        const DIAMOND: [(f32, f32); 4] = [(0.5, 0.0), (1.0, 0.5), (0.5, 1.0), (0.0, 0.5)];
        let switch = column.fitted(1.0);
        let count = self.world.system.producers.all.len();

        sketch.path(&Path::in_area(switch, &DIAMOND).close(), Look::Plain.style());
        sketch.label(
            Text::new(if self.world.settings().keys > 0 { "key" } else { "any" })
                .small()
                .optional(),
            Place::inside(switch),
        );
        let on_each_side = count.div_ceil(2).max(1) as f32;
        let reach = ((column.h - switch.h) / 2.0).min(PERSON * sketch.em * (on_each_side + 2.0));
        let size = (0.7 * reach / on_each_side).min(PERSON * sketch.em);
        for index in 0..count {
            let (tip, direction) = if index % 2 == 0 {
                (switch.top_middle(), -1.0)
            } else {
                (switch.bottom_middle(), 1.0)
            };
            let distance = reach - size * (on_each_side - (index / 2) as f32);
            self.draw_person(
                sketch,
                Area::around(tip.down(direction * (distance + size / 2.0)), size, size),
                index,
            );
            if index < 2 {
                sketch.arrow(
                    tip.down(direction * (distance - sketch.space.small)),
                    tip,
                    Style::line(WIRE, THIN),
                );
            }
        }
        switch.left_middle()
    }

    pub(super) fn draw_person(&self, sketch: &mut Sketch, area: Area, index: usize) {
        sketch.hit_area(area, subjects::producer(ProducerId::from_index(index)), "a producer");
        sketch.person(area.middle(), 0.95 * area.h, Token::Soft);
        if let Some(act) = self.world.faster_rate() {
            sketch.handle(area.scaled(0.5), FASTER, &act);
        }
    }

    pub(super) fn draw_way(&self, sketch: &mut Sketch, log: &Log, route: &Path) {
        let style = match log.partition.log.last().filter(|it| self.at < it.at + AFTERGLOW) {
            _ if self.world.cluster().leader(log.id).is_none()
                || self.world.refuses_writes(log.id) =>
            {
                Style::line(Token::Red, THIN).dashed()
            }
            Some(record) => Style::line(self.record_colour(record.key), MEDIUM),
            None => Style::line(WIRE, THIN),
        };
        sketch.arrow_along(route, style);
        let flying = self
            .world
            .in_flight(self.at)
            .filter(|it| it.kind == MessageKind::Produce && it.partition == Some(log.id));
        for sent in flying.take(MOST_ON_ONE_WAY) {
            let Some(fate) = sent.record.and_then(|id| self.world.observer.fates.get(id as usize))
            else {
                continue;
            };
            let middle = route.point_at(0.1 + 0.9 * between(self.at, sent.sent, sent.arrives));
            let card = sketch.inside(Area::around(middle, 0.65 * log.band.h, 0.8 * log.band.h));
            if self.world.naming().is_plain() {
                sketch.rect(card, CELL_CORNER * sketch.em, Style::filled(Token::Card));
                sketch.record(card.middle(), card.h, self.record_colour(fate.key));
                continue;
            }
            sketch.rect(
                card,
                CELL_CORNER * sketch.em,
                Style::filled(Token::Card).outlined(WIRE, HAIRLINE),
            );
            self.draw_key(sketch, card, fate.key, self.record_colour(fate.key).into());
        }
    }
}
