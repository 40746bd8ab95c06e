//! What an assignor has decided: the cards that it deals to a new group, or the hands before and
//! after a rebalance.

use super::Picture;
use super::cards::{HIGHEST_HAND, card_in, draw_ground, members_track};
use super::notes::note_text;
use crate::names::colour_of;
use crate::observer::rebalances::Rebalance;
use crate::queries::PartitionView;
use crate::types::{ConsumerId, PartitionId};
use draw::motion::{between, ease};
use draw::scene::Token;
use explainer::words::{count, listed, number};
use sim::{MS, Micros};
use sketch::sizes::{CARD_CORNER, LINE_HEIGHT, MEDIUM};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track};

/// The time from the first card's start to the last one's, and the time for which each is under
/// way.
const DEALING: Micros = 1_100 * MS;
const FLIGHT: Micros = 500 * MS;
const HIGHEST_TOPIC: Em = Em(7.5);
const HIGHEST_ARROWS: Em = Em(7.0);

/// A card's hand: its consumer, and its row of the table.
type Hand = Option<(ConsumerId, usize)>;

/// The most cards in one hand.
fn largest(hands: &[Hand]) -> usize {
    hands.iter().flatten().map(|hand| cards_in(hands, Some(*hand))).max().unwrap_or(0)
}

fn cards_in(hands: &[Hand], hand: Hand) -> usize {
    hands.iter().filter(|it| **it == hand).count()
}

impl Picture<'_> {
    pub(super) fn draw_assignment(&self, sketch: &mut Sketch) {
        if !self.fits_on_table() {
            self.draw(sketch);
        } else if self.rows.iter().any(|(_, partition)| self.owner_before(*partition).is_some()) {
            self.draw_before_and_after(sketch);
        } else {
            self.draw_first_deal(sketch);
        }
    }

    fn draw_first_deal(&self, sketch: &mut Sketch) {
        let topics = &self.world.cluster().topics;
        let line = LINE_HEIGHT * sketch.em;
        let all_topics = Track::share(1.5 * topics.len() as f32)
            .at_most(HIGHEST_TOPIC * sketch.em * topics.len() as f32);
        let [members, body, note] = sketch
            .stage()
            .rows(sketch.space.medium, [members_track(sketch), all_topics, sketch.note_row(2)]);
        let [packs, table] = body.columns(sketch.space.large, [Track::rest(), Track::share(3.0)]);
        let rows: Vec<Area> =
            table.padded(0.0, sketch.space.small).grid(1, topics.len(), 0.0).cells().collect();
        let in_pack = |sketch: &Sketch, topic: usize, index: usize| {
            let size = topics.get(topic).map_or(1, |it| it.partitions.len());
            card_in(sketch, packs.row(topic, topics.len()).split_top(line).1, index, size, size)
        };
        for index in 0..topics.len() {
            let pack = packs.in_row(in_pack(sketch, index, 0));
            sketch
                .label(self.topic_label(sketch, index as u16, pack.w).small(), Place::above(pack));
        }
        for who in self.world.consumers() {
            let hand = self.column_of(sketch, table, who.id);
            draw_ground(sketch, hand);
            self.draw_member(sketch, table.in_row(members), who, Text::soft(""));
            if self.is_dealt() && who.claims.is_empty() {
                sketch.label(Text::name("idle").optional(), Place::inside(hand));
            }
        }
        let hands = self.hands(&|partition| {
            Some((self.owner_after(partition)?, usize::from(partition.tp.topic)))
        });
        for (index, &(id, partition)) in self.rows.iter().enumerate() {
            let from =
                in_pack(sketch, usize::from(partition.tp.topic), partition.tp.index as usize);
            match self
                .place_card(sketch, &rows, &hands, index, largest(&hands))
                .filter(|_| self.flown(index) > 0.0)
            {
                Some((who, to)) => {
                    self.draw_card(sketch, from, id, Look::Ghost(colour_of(who)));
                    self.draw_flight(sketch, [from, to], index, id, Look::Tinted(colour_of(who)));
                }
                None => self.draw_card(sketch, from, id, Look::Plain),
            }
        }
        sketch.label(self.first_deal_note(), Place::inside(note));
    }

    /// A card keeps the colour of its old consumer, so those that have moved stand out.
    fn draw_before_and_after(&self, sketch: &mut Sketch) {
        let hand = || Track::rest().at_most(HIGHEST_HAND * sketch.em);
        let arrows = Track::rest().at_most(HIGHEST_ARROWS * sketch.em);
        let [members, upper, _, lower, note] = sketch.stage().rows(
            sketch.space.medium,
            [members_track(sketch), hand(), arrows, hand(), sketch.note_row(2)],
        );
        let names = [Text::soft("before"), Text::soft("after")];
        let [margin, table] = upper
            .union(lower)
            .columns(sketch.space.small, [sketch.column_for(&names), Track::rest()]);
        let rows = [table.in_row(upper), table.in_row(lower)];
        for (name, row) in names.into_iter().zip(rows) {
            sketch.label(name, Place::right_in(margin.in_row(row)));
        }
        for who in self.world.consumers() {
            self.draw_member(sketch, table.in_row(members), who, Text::soft(""));
            let [old_hand, new_hand] = rows.map(|row| self.column_of(sketch, row, who.id));
            draw_ground(sketch, old_hand);
            if who.is_running() {
                draw_ground(sketch, new_hand);
            } else {
                sketch.card(new_hand, CARD_CORNER * sketch.em, Look::Ghost(Token::Line));
                sketch.label(Text::soft("gone").optional(), Place::inside(new_hand));
            }
        }
        let before = self.hands(&|partition| Some((self.owner_before(partition)?, 0)));
        let after = self.hands(&|partition| Some((self.owner_after(partition)?, 1)));
        let capacity = largest(&before).max(largest(&after));
        for (index, &(id, _)) in self.rows.iter().enumerate() {
            let old = self.place_card(sketch, &rows, &before, index, capacity);
            let new = self
                .place_card(sketch, &rows, &after, index, capacity)
                .filter(|_| self.flown(index) > 0.0);
            let Some((giver, from)) = old.or(new) else { continue };
            let colour = colour_of(giver);
            self.draw_card(sketch, from, id, Look::Tinted(colour));
            let Some((taker, to)) = old.and(new) else { continue };
            if taker != giver && self.flown(index) >= 1.0 {
                sketch.arrow(
                    from.in_row(upper).bottom_middle(),
                    to.in_row(lower).top_middle(),
                    Style::line(colour, MEDIUM),
                );
            }
            let look = if taker == giver { Look::Tinted(colour) } else { Look::Solid(colour) };
            self.draw_flight(sketch, [from, to], index, id, look);
        }
        sketch.label(self.moves_note(), Place::inside(note));
    }

    fn finished_rebalance(&self) -> Option<&Rebalance> {
        self.world.observer.rebalances.last().filter(|it| it.ended.is_some())
    }

    fn owner_after(&self, partition: PartitionView) -> Option<ConsumerId> {
        self.finished_rebalance().and(partition.holder().owner())
    }

    fn hands(&self, hand_of: &dyn Fn(PartitionView) -> Hand) -> Vec<Hand> {
        self.rows.iter().map(|(_, partition)| hand_of(*partition)).collect()
    }

    /// The consumer that holds the card with this index, and the card's area in its hand.
    fn place_card(
        &self,
        sketch: &Sketch,
        rows: &[Area],
        hands: &[Hand],
        index: usize,
        capacity: usize,
    ) -> Option<(ConsumerId, Area)> {
        let hand = *hands.get(index)?;
        let (who, row) = hand?;
        let area = self.column_of(sketch, *rows.get(row)?, who);
        Some((
            who,
            card_in(
                sketch,
                area,
                cards_in(hands.get(..index)?, hand),
                cards_in(hands, hand),
                capacity,
            ),
        ))
    }

    /// The share of its way that a card has flown. The cards set out in turn when the rebalance has
    /// ended.
    fn flown(&self, index: usize) -> f32 {
        let Some(ended) = self.finished_rebalance().and_then(|it| it.ended) else { return 0.0 };
        let start = ended + DEALING * index as Micros / self.rows.len().max(1) as Micros;
        ease(between(self.at, start, start + FLIGHT))
    }

    fn is_dealt(&self) -> bool {
        self.flown(self.rows.len()) >= 1.0
    }

    fn draw_flight(
        &self,
        sketch: &mut Sketch,
        [from, to]: [Area; 2],
        index: usize,
        id: PartitionId,
        look: Look,
    ) {
        let share = self.flown(index);
        let top_left = from.point(0.0, 0.0).along(to.point(0.0, 0.0), share);
        self.draw_card(
            sketch,
            Area::between(top_left, from.bottom_right().along(to.bottom_right(), share)),
            id,
            look,
        );
    }

    fn first_deal_note(&self) -> Text {
        if !self.is_dealt() {
            return note_text(
                "Each card is a partition.",
                "They are dealt once the group has formed.",
            );
        }
        let consumers = self.world.consumers();
        let most = consumers.iter().map(|it| it.claims.len()).max().unwrap_or(0);
        let fewest = consumers.iter().map(|it| it.claims.len()).min().unwrap_or(0);
        let share = |cards: usize| {
            let holders = consumers.iter().filter(|it| it.claims.len() == cards);
            let names: Vec<String> = holders.map(|it| self.consumer_name(it.id)).collect();
            let (verb, each) = if names.len() == 1 { ("gets", "") } else { ("get", " each") };
            let amount =
                if cards == 0 { "nothing".into() } else { count(cards, "partition") + each };
            format!("{} {verb} {amount}.", listed(&names))
        };
        match fewest {
            _ if fewest == most => {
                note_text(&format!("Each consumer gets {}.", count(most, "partition")), "")
            }
            0 => note_text(&share(fewest), &share(most)),
            _ => note_text(&share(most), &share(fewest)),
        }
    }

    fn moves_note(&self) -> Text {
        let Some(rebalance) = self.world.observer.rebalances.last() else {
            return note_text("Each card is a partition.", "");
        };
        if !self.is_dealt() {
            return note_text(
                &(self.world.naming().with_names(&rebalance.cause) + "."),
                "The assignor deals again.",
            );
        }
        let head = format!("The assignor has moved {}.", count(rebalance.moved, "partition"));
        if rebalance.moved > rebalance.least {
            note_text(&head, &format!("Moving {} would have been enough.", number(rebalance.least)))
        } else {
            note_text(&head, "The others stay where they were.")
        }
    }
}
