//! The shapes that `assignment.rs` and `reconciliation.rs` share. Both draw partitions as playing
//! cards on a table. Each consumer has a column, with a gear and its name at the top. A “hand” is a
//! cell of that column, in which cards lie side by side.

use super::Picture;
use crate::names::colour_of;
use crate::queries::PartitionView;
use crate::subjects;
use crate::system::consumer::Consumer;
use crate::types::{ConsumerId, PartitionId};
use draw::scene::{Ink, Token};
use explainer::words::number;
use sketch::sizes::{CARD_CORNER, CELL_CORNER, HAIRLINE, LINE_HEIGHT};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track};

pub const HIGHEST_HAND: Em = Em(5.4);
const LARGEST_GEAR: Em = Em(3.4);
/// A card's width, as a share of its height.
const CARD_ASPECT: f32 = 0.72;
/// The height of a card whose number has the size of ordinary text.
const SMALL_CARD: Em = Em(2.8);
const GROUND_ALPHA: u8 = 90;
/// The largest group that fits on the table.
const MOST_CONSUMERS: usize = 6;
const MOST_CARDS: usize = 12;

/// The area of card `index` of `count` cards. They are centred in the hand, and sized so that
/// `capacity` cards would fit.
pub fn card_in(sketch: &Sketch, hand: Area, index: usize, count: usize, capacity: usize) -> Area {
    let hand = hand.inset(sketch.space.small);
    let pitch =
        (hand.w / capacity.max(count).max(1) as f32).min(hand.h * CARD_ASPECT + sketch.space.small);
    let slot = hand.narrowed_to(pitch * count as f32).column(index, count);
    slot.padded(sketch.space.small / 2.0, 0.0).fitted(CARD_ASPECT)
}

/// Draws the pale background of a hand.
pub fn draw_hand_background(sketch: &mut Sketch, area: Area) {
    let style =
        Style::filled(Ink::with_alpha(Token::Wash, GROUND_ALPHA)).outlined(Token::Line, HAIRLINE);
    sketch.rect(area, CARD_CORNER * sketch.em, style);
}

/// The row for the consumers' gears and names.
pub fn members_track(sketch: &Sketch) -> Track {
    let line = LINE_HEIGHT * sketch.em;
    Track::rest().at_least(2.0 * line).at_most(LARGEST_GEAR * sketch.em + line)
}

impl Picture<'_> {
    pub(super) fn fits_on_table(&self) -> bool {
        self.world.consumers().len() <= MOST_CONSUMERS && self.rows.len() <= MOST_CARDS
    }

    pub(super) fn column_of(&self, sketch: &Sketch, row: Area, who: ConsumerId) -> Area {
        row.column(who.index(), self.world.consumers().len()).padded(sketch.space.small, 0.0)
    }

    /// The consumer that owned a partition before the latest rebalance.
    pub fn owner_before(&self, partition: PartitionView) -> Option<ConsumerId> {
        let began =
            self.world.observer.rebalances.last().map_or(self.at, |rebalance| rebalance.began);
        let latest_first = partition.history.holds.iter().rev();
        latest_first.filter(|hold| hold.from <= began).find_map(|hold| hold.holder.owner())
    }

    pub(super) fn draw_card(&self, sketch: &mut Sketch, area: Area, id: PartitionId, look: Look) {
        let Some(partition) = self.world.partition(id) else { return };
        sketch.hit_area(area, subjects::partition(id), &self.world.naming().partition_name(id));
        sketch.card(area, CELL_CORNER * sketch.em, look);
        let scale = (area.h / (SMALL_CARD * sketch.em)).max(1.0);
        let text = Text::name(&number(partition.number)).scaled(scale).ink(look.text());
        sketch.label(text.optional(), Place::inside(area));
    }

    /// A consumer's gear over its name, in its column of a row.
    pub(super) fn draw_member(&self, sketch: &mut Sketch, row: Area, who: &Consumer, status: Text) {
        let seat = self.column_of(sketch, row, who.id);
        let name = self.world.naming().consumer_name(who.id);
        let colour = colour_of(who.id);
        let (gear, caption) = seat.split_bottom(LINE_HEIGHT * sketch.em);
        let radius = gear.inset(sketch.space.tiny).shorter_side() / 2.0;
        sketch.hit_area(seat, subjects::consumer(who.id), &name);

        if who.is_running() {
            sketch.gear(gear.middle(), radius, 0.0, Look::Tinted(colour));
            sketch.circle(gear.middle(), radius / 2.0, Style::filled(Token::Card));
        } else {
            sketch.gear(gear.middle(), radius, 0.0, Look::Ghost(Token::Soft));
        }
        sketch.label(
            self.consumer_label(sketch, who.id, caption.w).ink(colour).then(status.optional()),
            Place::inside(caption),
        );
    }
}
