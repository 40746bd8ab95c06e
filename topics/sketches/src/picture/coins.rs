//! The idea of HyperLogLog without its registers: the bits that give each item's rank, as tosses of
//! a coin.

use super::hyperloglog::{RANK, odds};
use super::parts::{CHIP_HEIGHT, item_chip};
use super::{FOLLOWED, Note, QUEUE_PITCH, Stage};
use crate::model::HyperLogLog;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, THIN};
use sketch::{Area, Look, Place, Sketch, Style, Text, Track};

const COIN_SHARE: f32 = 0.86;
const DIGIT_SCALE: f32 = 1.5;
const FEWEST_ROWS: usize = 3;
const MOST_ROWS: usize = 5;
const FEWEST_COINS: u8 = 4;

pub fn draw(sketch: &mut Sketch, stage: &Stage, registers: &HyperLogLog) -> Note {
    let truth = &stage.now.truth;
    let items: Vec<_> = truth
        .items()
        .skip(truth.distinct().saturating_sub(MOST_ROWS))
        .map(|(item, _)| item)
        .collect();
    let highest = registers.registers().iter().copied().max().unwrap_or(0);
    let list = stage.area.padded(sketch.space.medium, 0.0);
    let mut record = None;
    stage.side_label(sketch, list, "tosses", "1 is heads");
    for (index, item) in items.iter().enumerate() {
        let side = Track::fixed(QUEUE_PITCH * sketch.em);
        let row = list.row(index, items.len().max(FEWEST_ROWS));
        let [name, coins, result] = row.columns(sketch.space.medium, [side, Track::rest(), side]);
        let is_followed = stage.focus.is_some_and(|focus| *focus.item == **item);
        item_chip(
            sketch,
            name.flattened_to(CHIP_HEIGHT * sketch.em),
            is_followed.then_some(FOLLOWED),
            item,
        );

        let rank = registers.split(item.as_bytes()).rank;
        draw_tosses(sketch, coins, rank, highest.max(FEWEST_COINS));
        let ink = if rank == highest { RANK } else { Token::Soft };
        sketch
            .label(Text::name(&format!("rank {rank}")).ink(ink).shrinking(), Place::inside(result));
        if rank == highest {
            let frame = row.padded(-sketch.space.medium, 0.0);
            sketch.rect(frame, CARD_CORNER * sketch.em, Style::line(RANK, THIN));
            record = Some(frame.bottom_right().left(sketch.space.small));
        }
    }
    let words = format!("Only 1 item in {} has rank {highest}.", odds(highest.into()));
    Some((Text::note(&words), record?))
}

fn draw_tosses(sketch: &mut Sketch, row: Area, rank: u8, places: u8) {
    for toss in 0..rank {
        let coin = row.column(toss.into(), places.into()).fitted(1.0).scaled(COIN_SHARE);
        let (look, digit) =
            if toss + 1 == rank { (Look::Solid(RANK), "1") } else { (Look::Plain, "0") };
        sketch.circle(coin.middle(), coin.w / 2.0, look.style());
        sketch.circle(coin.middle(), COIN_SHARE * coin.w / 2.0, Style::line(Token::Card, THIN));
        sketch.label(
            Text::name(digit).ink(look.text()).scaled(DIGIT_SCALE).shrinking().optional(),
            Place::inside(coin),
        );
    }
}
