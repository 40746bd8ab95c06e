//! The card beside a ring that compares: with hash mod N, or, in a run that counts bytes, with the
//! time before a change.

use super::Picture;
use super::piles::{Fate, Replica};
use super::stacks::Stacks;
use super::stage::{Servers, slots};
use crate::amounts::{Balance, Unit, ratio_text};
use crate::change::{mod_n_places, sources};
use crate::world::{Cause, Change, World};
use draw::scene::Token;
use explainer::words::number;
use sketch::sizes::{CARD_CORNER, HAIRLINE, LINE_HEIGHT};
use sketch::{Area, Em, Place, Sketch, Style, Text};

const METER_HEIGHT: Em = Em(0.45);

/// The room for a card's two lines of words, and the rest of it.
pub fn card_parts(sketch: &Sketch, card: Area) -> (Area, Area) {
    card.inset(sketch.space.medium).split_top(2.0 * (LINE_HEIGHT * sketch.em) + sketch.space.tiny)
}

pub fn draw_ground(sketch: &mut Sketch, card: Area) {
    sketch.rect(
        card,
        CARD_CORNER * sketch.em,
        Style::filled(Token::Paper).outlined(Token::Line, HAIRLINE),
    );
}

pub fn draw_card(sketch: &mut Sketch, card: Area, title: Text, result: Text) {
    draw_ground(sketch, card);
    let (words, _) = card_parts(sketch, card);
    sketch.label(title, Place::left_in(words.row(0, 2)));
    sketch.label(result, Place::left_in(words.row(1, 2)));
}

fn balance_title(world: &World) -> Text {
    let tokens = world.tokens_text().unwrap_or("no tokens");
    // The first space of the tokens' words does not break, so that a line ends before the bracket.
    Text::soft(&format!("Fullest node vs. average ({})", tokens.replacen(' ', "\u{a0}", 1)))
        .wrapping()
}

pub fn balance_height(sketch: &Sketch, world: &World, width: f32) -> f32 {
    let margins = 2.0 * sketch.space.medium;
    sketch.height_of(&balance_title(world), width - margins)
        + sketch.space.tiny
        + LINE_HEIGHT * sketch.em
        + margins
}

impl Picture<'_> {
    pub(super) fn draw_comparison(&self, sketch: &mut Sketch) {
        match self.world.unit() {
            _ if self.stage.comparison.is_empty() => {}
            Unit::Bytes => self.draw_balance(sketch),
            Unit::Keys | Unit::Replicas => self.draw_mod_n(sketch),
        }
    }

    fn draw_balance(&self, sketch: &mut Sketch) {
        let times = |balance: Balance| ratio_text(balance.peak) + "×";
        let Some(now) = self.world.balance(World::stored).map(times) else { return };
        let result = match self.world.balance_before.map(times) {
            Some(before) => Text::name(&format!("{before} before, {now} after"))
                .or(&format!("{before} → {now}"))
                .or(&format!("{} → {now}", before.trim_end_matches('×')))
                .shrinking(),
            None => Text::name(&now),
        };
        draw_ground(sketch, self.stage.comparison);
        let (title, line) =
            self.stage.comparison.inset(sketch.space.medium).split_bottom(LINE_HEIGHT * sketch.em);
        sketch.label(balance_title(self.world), Place::left_in(title));
        sketch.label(result, Place::left_in(line));
    }

    /// “6 of 24 keys move”.
    pub(super) fn moving_share(&self, moved: u64, colour: Token, words: Text) -> Text {
        let share = match self.stage.servers {
            Servers::Rows | Servers::Cells => number(moved),
            _ => format!("{moved} of {}", self.world.total()),
        };
        Text::name(&share).ink(colour).then(words.optional())
    }

    fn draw_mod_n(&self, sketch: &mut Sketch) {
        let room = self.stage.comparison;
        let world = self.world;
        let has_stacks = self.stage.servers == Servers::Stacks;
        // The card is about one change, so it cannot stand beside a handover of several. It also
        // counts all keys, while the ring cannot move those that were lost earlier.
        let is_compared = |it: &&Change| {
            it.servers_before != it.servers_after
                && it.servers_after > 0
                && world.merged_changes(it).is_none()
                && world.lost.len() == it.lost_keys as usize
        };
        let change = world.change.as_ref().filter(is_compared);
        if change.is_none() && !has_stacks {
            return;
        }
        let title = Text::name("With hash mod N").or("Hash mod N");
        let words = match world.unit() {
            Unit::Replicas => Text::soft("replicas would move").or("would move"),
            _ => Text::soft("would move"),
        };
        let moves_more = change.is_some_and(|change| change.moved_by_mod_n > change.moved);
        let colour = if moves_more { Token::Red } else { Token::Ink };
        let result = match change {
            Some(change) => {
                self.moving_share(change.moved_by_mod_n.into(), colour, words.or("move"))
            }
            None if self.server_change().is_some() => Text::soft("not compared"),
            None => Text::soft(&world.unit().text(world.total())),
        };
        if self.stage.servers == Servers::Legend {
            return sketch.label(
                Text::soft("With hash mod N,").or("Mod N:").then(result),
                Place::inside(room),
            );
        }
        draw_card(sketch, room, title, result);
        if has_stacks {
            let columns = slots(world, self.stage.shown.len());
            let stacks = Stacks::new(
                sketch,
                world,
                room,
                &self.stage.shown,
                columns,
                replicas_by_mod_n(world, change),
            );
            self.draw_products(sketch, &stacks);
        } else if let Some(change) = change {
            let meter = card_parts(sketch, room).1.flattened_to(METER_HEIGHT * sketch.em);
            sketch.meter(meter, change.moved_by_mod_n as f32 / world.total() as f32, colour);
        }
    }
}

/// Where hash mod N would have the replicas, if the server that joins or leaves were the last of
/// its list.
fn replicas_by_mod_n(world: &World, change: Option<&Change>) -> Vec<Replica> {
    let last = change.map(|change| change.cause).map(Cause::server);
    let list: Vec<_> =
        world.live.iter().copied().filter(|id| Some(*id) != last).chain(last).collect();
    let after = world.live.len() as u32;
    let before = change.map_or(after, |change| change.servers_before);
    let holders = |hash: u64, servers: u32| {
        let places = mod_n_places(hash, servers, world.setup.settings.replication_factor);
        places.filter_map(|place| list.get(place as usize).copied()).collect::<Vec<_>>()
    };
    let mut all = Vec::new();
    for (rank, hash) in (0..).zip(&world.setup.mod_n_hashes) {
        let old = holders(*hash, before);
        let new = holders(*hash, after);
        all.extend(
            new.iter()
                .filter(|id| old.contains(id))
                .map(|id| Replica::new(rank, Fate::Stays, *id, *id)),
        );
        for (from, to) in sources(&old, &new, |_| true).into_iter().flatten() {
            all.push(Replica::new(
                rank,
                if new.contains(&from) { Fate::Copied } else { Fate::Moves },
                from,
                to,
            ));
        }
    }
    all
}
