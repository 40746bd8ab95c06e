//! The brokers as columns beside the logs, with a mark for each replica that they hold.

use super::logs::Log;
use super::{Extra, Picture};
use crate::subjects;
use crate::system::cluster::Disk;
use crate::types::BrokerId;
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT};
use sketch::{Area, Em, Look, Place, Size, Sketch, Text};

/// The height of a broker with its name.
pub const HEAD_HEIGHT: Em = Em(3.0);

impl Picture<'_> {
    /// Once a broker has failed, or while writes are refused, brokers show unasked. A phone lacks
    /// the room.
    pub(super) fn has_brokers(&self, size: Size) -> bool {
        let has_trouble = self.world.cluster().brokers.iter().any(|it| it.incarnation > 0)
            || self.rows.iter().any(|(id, _)| self.world.refuses_writes(*id));
        self.shows(Extra::Brokers) || (size != Size::Phone && has_trouble)
    }

    /// Lets the reader crash a broker, or bring it back.
    pub(super) fn broker_handle(&self, sketch: &mut Sketch, area: Area, id: BrokerId) {
        let (label, act) = self.world.broker_toggle(id);
        sketch.handle(area, &label, &act);
    }

    pub(super) fn draw_brokers(&self, sketch: &mut Sketch, area: Area, logs: &[Log]) {
        for (broker, id) in
            self.world.cluster().brokers.iter().zip(self.world.cluster().broker_ids())
        {
            let column = area.column(id.index(), self.world.cluster().brokers.len());
            let (caption, server) =
                column.top_part(HEAD_HEIGHT * sketch.em).split_top(LINE_HEIGHT * sketch.em);
            let name = format!("B{}", id.number());
            sketch.hit_area(column, subjects::broker(id), &name);
            sketch.label(Text::name(&name).small().optional(), Place::inside(caption));
            sketch.server(server.fitted(1.1), if broker.up { Look::Plain } else { Look::Down });
            self.broker_handle(sketch, server, id);
            if id == BrokerId(0) {
                sketch.label(Text::name("Brokers").optional(), Place::left_of(server));
            }
            for log in logs {
                let Some(replica) = log.partition.replica(id) else { continue };
                let mark = column
                    .in_row(log.band)
                    .padded(sketch.space.tiny, 0.0)
                    .flattened_to(0.8 * column.w);
                let is_lost =
                    |id| self.world.observer.fates.get(id as usize).is_some_and(|fate| fate.lost);
                let divergent =
                    log.partition.followers[replica].divergent.iter().map(|record| record.id);
                let records =
                    divergent.chain(log.partition.history.erased(replica).iter().copied());
                let lost = records.filter(|record| is_lost(*record)).count();
                let is_in_sync = broker.up && log.partition.isr.contains(&id);
                let look = match lost {
                    1.. => Look::Solid(Token::Red),
                    0 if is_in_sync => Look::Plain,
                    0 => Look::Ghost(Token::Soft),
                };
                sketch.card(mark, CELL_CORNER * sketch.em, look);
                if lost > 0 {
                    sketch.label(
                        Text::name(&number(lost)).small().ink(look.text()).optional(),
                        Place::inside(mark),
                    );
                } else if broker.disk == Disk::Lost {
                    sketch.cross(mark.middle(), mark.shorter_side() / 5.0);
                } else if log.partition.leader == Some(id) {
                    sketch.crown(
                        mark.middle(),
                        0.7 * mark.shorter_side(),
                        if broker.up { Token::Ink } else { Token::Red },
                    );
                } else if is_in_sync {
                    sketch.tick(mark.middle(), mark.shorter_side() / 5.0);
                }
            }
        }
    }
}
