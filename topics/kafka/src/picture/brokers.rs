//! Draws the brokers as columns beside the logs. A column has a server at its top, and a mark in
//! the row of each partition of which the broker has a replica: a crown for the leader, a tick for
//! a follower in sync, a cross for a lost disk, or in red the number of records that were lost
//! there.

use super::log_layout::Log;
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
    /// Whether brokers are drawn. They appear by themselves once one has failed, or while writes
    /// are refused, except on a phone, which lacks the room.
    pub(super) fn has_brokers(&self, size: Size) -> bool {
        let has_trouble = self.world.cluster().brokers.iter().any(|broker| broker.incarnation > 0)
            || self.rows.iter().any(|(id, _)| self.world.refuses_writes(*id));
        self.shows(Extra::Brokers) || (size != Size::Phone && has_trouble)
    }

    /// Lets the reader crash a broker, or bring it back.
    pub(super) fn broker_handle(&self, sketch: &mut Sketch, area: Area, id: BrokerId) {
        let (label, act) = self.world.broker_toggle(id);
        sketch.action_button(area, &label, &act);
    }

    pub(super) fn draw_brokers(&self, sketch: &mut Sketch, area: Area, logs: &[Log]) {
        let cluster = self.world.cluster();
        for (broker, id) in cluster.brokers.iter().zip(cluster.broker_ids()) {
            let column = area.column(id.index(), cluster.brokers.len());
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
                self.draw_replica_mark(sketch, column, log, id);
            }
        }
    }

    /// Draws nothing if the broker has no replica of this log.
    fn draw_replica_mark(&self, sketch: &mut Sketch, column: Area, log: &Log, id: BrokerId) {
        let Some(replica) = log.partition.replica(id) else { return };
        let broker = self.world.cluster().broker(id);
        let lost = self.lost_records_on(log, replica);
        let is_in_sync = broker.up && log.partition.isr.contains(&id);

        let mark =
            column.in_row(log.band).padded(sketch.space.tiny, 0.0).flattened_to(0.8 * column.w);
        let look = if lost > 0 {
            Look::Solid(Token::Red)
        } else if is_in_sync {
            Look::Plain
        } else {
            Look::Ghost(Token::Soft)
        };
        sketch.card(mark, CELL_CORNER * sketch.em, look);

        if lost > 0 {
            let text = Text::name(&number(lost)).small().ink(look.text()).optional();
            sketch.label(text, Place::inside(mark));
        } else if broker.disk == Disk::Lost {
            sketch.cross(mark.middle(), mark.shorter_side() / 5.0);
        } else if log.partition.leader == Some(id) {
            let colour = if broker.up { Token::Ink } else { Token::Red };
            sketch.crown(mark.middle(), 0.7 * mark.shorter_side(), colour);
        } else if is_in_sync {
            sketch.tick(mark.middle(), mark.shorter_side() / 5.0);
        }
    }

    /// The number of lost records that a replica still has, unlike its leader, or had on a lost
    /// disk.
    fn lost_records_on(&self, log: &Log, replica: usize) -> usize {
        let statuses = &self.world.observer.fates;
        let divergent = log.partition.followers[replica].divergent.iter().map(|record| record.id);
        let erased = log.partition.history.erased(replica).iter().copied();
        divergent
            .chain(erased)
            .filter(|id| statuses.get(*id as usize).is_some_and(|status| status.lost))
            .count()
    }
}
