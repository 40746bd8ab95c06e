//! What is written under the picture of replicas (`replicas.rs`): a sentence on the state of the
//! partition, and a chart of how long a producer waits with acks=0, acks=1 and acks=all.

use super::replicas::PRODUCER_WIDTH;
use super::warning;
use crate::picture::Picture;
use crate::picture::notes::note_text;
use crate::queries::PartitionView;
use crate::settings::Acks;
use crate::system::cluster::Disk;
use crate::types::PartitionId;
use draw::scene::Token;
use explainer::words::{count, number};
use sketch::sizes::{HAIRLINE, THIN};
use sketch::{Area, Place, Sketch, Style, Text, faded, tint};

const HATCH_STEP_PX: f32 = 7.0;

impl Picture<'_> {
    /// Names the worst trouble of the partition. Without any, it explains the producer's setting.
    pub(super) fn replicas_note(&self, id: PartitionId, partition: PartitionView) -> Text {
        let cluster = self.world.cluster();
        let stats = &self.world.observer.stats;
        let acks = self.world.settings().acks;
        let has_lost_disk = cluster.brokers.iter().any(|broker| broker.disk == Disk::Lost);
        let has_changed_leader = partition.leader_epoch > 0;

        let (head, detail) = if stats.lost > 0 {
            let head = format!("The crash has cost {}.", count(stats.lost, "record"));
            (head, "The producer does not know.")
        } else if has_lost_disk && acks != Acks::None {
            ("A disk is gone.".into(), "No acknowledged record is lost so far.")
        } else if cluster.leader(id).is_none() {
            ("The leader is down.".into(), "Nobody can write, or read.")
        } else if stats.copies > 0 {
            let head = format!("Retries have left {}.", count(stats.copies, "duplicate"));
            (head, "Only the acks were missing.")
        } else if partition.isr.len() < partition.min_isr {
            let detail = if acks == Acks::All {
                "The leader refuses new records."
            } else {
                "Nothing new can be read."
            };
            (format!("Fewer than {} replicas are in sync.", number(partition.min_isr)), detail)
        } else if partition.isr.len() == 1 {
            ("Only the leader is in sync.".into(), "New records are on a single disk.")
        } else if has_changed_leader && acks != Acks::None {
            ("No acknowledged record is lost.".into(), "Records without an ack are sent again.")
        } else {
            self.explain_acks(partition)
        };
        note_text(&head, detail)
    }

    /// The headline and the detail of a note.
    fn explain_acks(&self, partition: PartitionView) -> (String, &'static str) {
        let newest_replicated =
            partition.high_watermark.checked_sub(1).and_then(|offset| partition.record(offset));
        match (self.world.settings().acks, newest_replicated) {
            (Acks::None, _) => ("The producer waits for nobody.".into(), "Sent counts as written."),
            (Acks::Leader, _) => {
                ("The leader acknowledges at once.".into(), "The followers fetch later.")
            }
            (Acks::All, None) => {
                ("The leader holds back each ack.".into(), "It waits for the followers.")
            }
            (Acks::All, Some(record)) => (
                format!("Every in-sync replica has the {}.", self.product_name(record.id)),
                "Only then does its ack leave.",
            ),
        }
    }
}

/// A bar for each value of `acks`, along the stages that a record passes. It is green as long as
/// the producer waits, and hatched where a crash can still lose the record after that.
pub fn draw_ack_modes(sketch: &mut Sketch, area: Area, chosen: Acks) {
    /// Each value, the share of the bar for which it waits, and the stage that it waits for.
    const MODES: [(Acks, f32, &str); 3] = [
        (Acks::None, 0.0, "sent"),
        (Acks::Leader, 0.35, "on the leader"),
        (Acks::All, 1.0, "on all in-sync replicas"),
    ];
    let (names, bars) = area.split_left(PRODUCER_WIDTH.px(sketch));
    // Row 0 has the names of the stages.
    let row = |index| bars.row(index, MODES.len() + 1);

    for (index, (acks, share, stage)) in (1..).zip(MODES) {
        let bar = row(index).padded(0.0, THIN);
        let (waiting, at_risk) = bar.split_left(share * bar.w);
        sketch.label(Text::soft(stage), Place::aligned_in(row(0), share, 0.5));
        sketch.rect(waiting, THIN, Style::filled(tint(Token::Green)));
        if acks != Acks::All {
            sketch.rect(at_risk, THIN, Style::line(faded(Token::Red), HAIRLINE));
            sketch.hatch(at_risk, HATCH_STEP_PX, Style::line(faded(Token::Red), HAIRLINE));
        }

        let name =
            if acks == chosen { Text::name(acks.property()) } else { Text::soft(acks.property()) };
        sketch.label(name, Place::left_in(names.in_row(row(index))));
        match acks {
            Acks::None => {}
            Acks::Leader => {
                let risk = warning("a crash can lose it unnoticed").on_patch();
                sketch.label(risk, Place::at(at_risk.middle()));
            }
            Acks::All => {
                sketch.label(Text::new("the producer waits").small(), Place::at(waiting.middle()))
            }
        }
    }
}
