//! The comparison card beside a ring. It shows what hash mod N would have moved in the latest
//! change. In a run that counts Cassandra's bytes, it shows how even the servers were before and
//! after that change. Another card, under the picture, sums up all changes.

use super::Picture;
use super::layout::{ServerForm, places_with_spare};
use super::piles::{Fate, Replica};
use super::stacks::Stacks;
use crate::amounts::{Balance, Unit, ratio_text};
use crate::change::{Change, mod_n_holders};
use crate::handover::senders_and_receivers;
use crate::world::World;
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{CARD_CORNER, HAIRLINE, LINE_HEIGHT};
use sketch::{Area, Em, Place, Sketch, Style, Text};

const METER_HEIGHT: Em = Em(0.45);

/// The room inside a card.
pub struct CardParts {
    /// Two lines, for a title and a result.
    header: Area,
    pub body: Area,
}

pub fn split_card(sketch: &Sketch, card: Area) -> CardParts {
    let header_height = 2.0 * (LINE_HEIGHT * sketch.em) + sketch.space.tiny;
    let (header, body) = card.inset(sketch.space.medium).split_top(header_height);
    CardParts { header, body }
}

pub fn draw_card_background(sketch: &mut Sketch, card: Area) {
    let style = Style::filled(Token::Paper).outlined(Token::Line, HAIRLINE);
    sketch.rect(card, CARD_CORNER * sketch.em, style);
}

pub fn draw_card(sketch: &mut Sketch, card: Area, title: Text, result: Text) {
    draw_card_background(sketch, card);
    let header = split_card(sketch, card).header;
    sketch.label(title, Place::left_in(header.row(0, 2)));
    sketch.label(result, Place::left_in(header.row(1, 2)));
}

/// “Fullest node vs. average (random tokens)”.
fn balance_title(world: &World) -> Text {
    // The first space inside the brackets does not break, so that a line ends before them.
    let tokens = world.tokens_text().unwrap_or("no tokens").replacen(' ', "\u{a0}", 1);
    Text::soft(&format!("Fullest node vs. average ({tokens})")).wrapping()
}

pub fn balance_card_height(sketch: &Sketch, world: &World, width: f32) -> f32 {
    let margins = 2.0 * sketch.space.medium;
    let title_height = sketch.height_of(&balance_title(world), width - margins);
    title_height + sketch.space.tiny + LINE_HEIGHT * sketch.em + margins
}

impl Picture<'_> {
    pub(super) fn draw_summary_card(&self, sketch: &mut Sketch) {
        if let Some((card, text)) = &self.layout.summary {
            draw_card_background(sketch, *card);
            sketch.label(text.clone(), Place::inside(card.padded(sketch.space.medium, 0.0)));
        }
    }

    pub(super) fn draw_comparison(&self, sketch: &mut Sketch) {
        if self.layout.comparison.is_empty() {
            return;
        }
        match self.world.unit() {
            Unit::Bytes => self.draw_balance_card(sketch),
            Unit::Keys | Unit::Replicas => self.draw_mod_n_card(sketch),
        }
    }

    fn draw_balance_card(&self, sketch: &mut Sketch) {
        let peak_text = |balance: Balance| ratio_text(balance.peak) + "×";
        let Some(now) = self.world.balance(World::stored).map(peak_text) else { return };
        let result = match self.world.balance_before.map(peak_text) {
            Some(before) => Text::name(&format!("{before} before, {now} after"))
                .or(&format!("{before} → {now}"))
                .or(&format!("{} → {now}", before.trim_end_matches('×')))
                .shrinking(),
            None => Text::name(&now),
        };

        let card = self.layout.comparison;
        draw_card_background(sketch, card);
        let (title, last_line) =
            card.inset(sketch.space.medium).split_bottom(LINE_HEIGHT * sketch.em);
        sketch.label(balance_title(self.world), Place::left_in(title));
        sketch.label(result, Place::left_in(last_line));
    }

    /// “6 of 24”, followed by `words` such as “keys move”. Beside a list, it is only “6”.
    pub(super) fn moved_share_text(&self, moved: u64, colour: Token, words: Text) -> Text {
        let share = match self.layout.form {
            ServerForm::Rows | ServerForm::Cells => number(moved),
            _ => format!("{moved} of {}", self.world.total()),
        };
        Text::name(&share).ink(colour).then(words.optional())
    }

    /// The latest change, if a comparison with hash mod N is fair. The card is about one change, so
    /// a handover of several is not compared. It also counts all keys, while the ring cannot move
    /// those that were lost earlier.
    fn change_to_compare(&self) -> Option<&Change> {
        let world = self.world;
        let change = world.change.as_ref()?;
        let is_single = world.merged_changes(change).is_none();
        let has_earlier_losses = world.lost.len() != change.lost_keys as usize;
        let is_fair = change.is_comparable_with_mod_n() && is_single && !has_earlier_losses;
        is_fair.then_some(change)
    }

    fn draw_mod_n_card(&self, sketch: &mut Sketch) {
        let world = self.world;
        let card = self.layout.comparison;
        let change = self.change_to_compare();
        let has_stacks = self.layout.form == ServerForm::Stacks;
        if change.is_none() && !has_stacks {
            return;
        }

        let is_mod_n_worse = change.is_some_and(|change| change.moved_by_mod_n > change.moved);
        let colour = if is_mod_n_worse { Token::Red } else { Token::Ink };
        let result = self.mod_n_result(change, colour);
        // Under a legend, there is room only for one line.
        if self.layout.form == ServerForm::Legend {
            let line = Text::soft("With hash mod N,").or("Mod N:").then(result);
            sketch.label(line, Place::inside(card));
            return;
        }

        draw_card(sketch, card, Text::name("With hash mod N").or("Hash mod N"), result);
        if has_stacks {
            let ids = &self.layout.shown_servers;
            let columns = places_with_spare(world, ids.len());
            let replicas = replicas_under_mod_n(world, change);
            let stacks = Stacks::new(sketch, world, card, ids, columns, replicas);
            self.draw_icons_and_products(sketch, &stacks);
        } else if let Some(change) = change {
            let meter = split_card(sketch, card).body.flattened_to(METER_HEIGHT * sketch.em);
            sketch.meter(meter, change.moved_by_mod_n as f32 / world.total() as f32, colour);
        }
    }

    /// The card's second line, such as “18 of 24 would move”.
    fn mod_n_result(&self, compared: Option<&Change>, colour: Token) -> Text {
        let unit = self.world.unit();
        if let Some(change) = compared {
            let words = match unit {
                Unit::Replicas => Text::soft("replicas would move").or("would move"),
                _ => Text::soft("would move"),
            };
            self.moved_share_text(change.moved_by_mod_n.into(), colour, words.or("move"))
        } else if self.server_change().is_some() {
            Text::soft("not compared")
        } else {
            Text::soft(&unit.text(self.world.total()))
        }
    }
}

/// Where hash mod N would have the replicas, if the server that joins or leaves were the last of
/// its list.
fn replicas_under_mod_n(world: &World, change: Option<&Change>) -> Vec<Replica> {
    let mut list = world.live.to_vec();
    if let Some(change) = change {
        let last = change.cause.server();
        list.retain(|id| *id != last);
        list.push(last);
    }
    let holders = |hash: u64, servers: u32| -> Vec<u16> {
        let indices = mod_n_holders(hash, servers, world.replication_factor());
        indices.filter_map(|index| list.get(index as usize).copied()).collect()
    };
    let servers_after = world.live.len() as u32;
    let servers_before = change.map_or(servers_after, |change| change.servers_before);

    let mut replicas = Vec::new();
    for (rank, &hash) in (0..).zip(&world.setup.mod_n_hashes) {
        let old = holders(hash, servers_before);
        let new = holders(hash, servers_after);
        for &id in new.iter().filter(|id| old.contains(id)) {
            replicas.push(Replica::new(rank, Fate::Stays, id, id));
        }

        let has_data = |_| true;
        for (from, to) in senders_and_receivers(&old, &new, has_data).into_iter().flatten() {
            let fate = if new.contains(&from) { Fate::Copied } else { Fate::Moves };
            replicas.push(Replica::new(rank, fate, from, to));
        }
    }
    replicas
}
