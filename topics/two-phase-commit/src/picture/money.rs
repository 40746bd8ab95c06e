//! The stacks of coins in the banks, and the payment that hangs between the payer and the others.

use super::Stage;
use crate::model::{BALANCE, FIRST_PARTICIPANT, Outcome, State};
use crate::record;
use cluster::NodeId;
use draw::scene::Token;
use sketch::sizes::{HAIRLINE, MEDIUM, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Shackle, Sketch, Style, Text, faded};

const COIN_VALUE: u32 = 10;
/// The height of a vault, in coins.
const VAULT_COINS: f32 = 14.0;
const CHAIN_LINKS: u8 = 12;
const MAX_COIN_SIZE: Em = Em(4.0);

pub fn balance(stage: &Stage, id: NodeId) -> u32 {
    if record::state(stage.world, id) == State::Ended(Outcome::Commit) {
        stage.setup.new_balance(id)
    } else {
        BALANCE
    }
}

/// With a `pending` balance, the stack is locked, and the coins that may leave or come are dashed.
pub fn draw_stack(sketch: &mut Sketch, vault: Area, balance: u32, pending: Option<u32>) {
    let stack = vault.narrowed_to((0.62 * vault.w).min(vault.h));
    let thickness = vault.h / VAULT_COINS;
    let other = pending.unwrap_or(balance);
    for coin in 0..balance.max(other) / COIN_VALUE {
        let foot = stack
            .bottom_part(3.0 * thickness)
            .moved(THICK * (coin % 2) as f32, -thickness * coin as f32);
        let face = foot.moved(0.0, -thickness);
        let value_below = coin * COIN_VALUE;
        let style = if value_below >= balance.min(other) {
            Style::line(Token::Orange, HAIRLINE).dashed()
        } else if value_below >= BALANCE {
            Style::filled(faded(Token::Green)).outlined(Token::Green, THIN)
        } else {
            Style::filled(faded(Token::Orange)).outlined(Token::Orange, THIN)
        };

        // A coin is a flat cylinder between two ellipses. The angles are in turns.
        let outline = Path::default().arc(face, -0.25, 0.25).arc(foot, 0.25, 0.75).close();
        sketch.path(&outline, Style::filled(Token::Card));
        sketch.path(&outline, style);
        sketch.path(&Path::default().arc(face, 0.25, 0.75), Style { fill: None, ..style });
    }

    let radius = stack.w / 3.8;
    let lock = Area::of_disc(vault.point(0.5, 0.55).down(0.7 * radius), radius);
    if pending.is_some() {
        let chain = Path::at(vault.point(0.0, 0.45))
            .bend_to(vault.point(0.5, 0.65), vault.point(1.0, 0.45));
        let links = f32::from(CHAIN_LINKS);
        for link in 0..CHAIN_LINKS {
            let link = Area::around(
                chain.point_at((f32::from(link) + 0.5) / links),
                vault.w / links,
                2.0 * THICK,
            );
            sketch.rect(link, THICK, Style::line(Token::Ink, THIN));
        }
        sketch.padlock(lock, Token::Ink, Shackle::Closed);
    } else {
        sketch.padlock(lock.scaled(0.75), Token::Soft, Shackle::Open);
    }
}

/// Draws the payment as a coin between the banks, under the sum of all balances. If the banks have
/// ended differently, the coin shows the money that was lost or created.
pub fn draw_payment(sketch: &mut Sketch, stage: &Stage) {
    let [payer, payee] = [FIRST_PARTICIPANT, FIRST_PARTICIPANT + 1].map(|id| stage.layout.card(id));
    let gap = Area::between(payer.top_right(), payee.bottom_left());
    let total: u32 = stage.setup.participants().map(|id| balance(stage, id)).sum();
    let due = BALANCE * u32::from(stage.setup.participants);
    let is_open = stage.setup.participants().any(|id| match record::state(stage.world, id) {
        State::Working => stage.world.is_up(id),
        state => state.is_in_doubt(),
    });
    let (look, fate) = if is_open {
        (Look::Solid(Token::Orange), "")
    } else if total != due {
        (Look::Ghost(Token::Red), if total < due { "lost" } else { "extra" })
    } else if balance(stage, FIRST_PARTICIPANT) == BALANCE {
        (Look::Ghost(Token::Soft), "stays")
    } else {
        (Look::Solid(Token::Green), "paid")
    };

    let amount = if total == due {
        BALANCE - stage.setup.new_balance(FIRST_PARTICIPANT)
    } else {
        total.abs_diff(due)
    };

    let side = (0.68 * gap.w).min(MAX_COIN_SIZE * sketch.em);
    let coin = Area::around(gap.point(0.5, 0.58), side, side);
    let way = gap.grown(sketch.space.tiny).in_row(coin);
    sketch.line(way.left_middle(), coin.left_middle(), Style::line(look.colour(), MEDIUM));
    sketch.circle(coin.middle(), side / 2.0, look.style());
    if let Look::Solid(colour) = look {
        sketch.arrow(coin.right_middle(), way.right_middle(), Style::line(colour, MEDIUM));
        sketch.circle(coin.middle(), side / 2.0 - THICK, Style::line(Token::Card, HAIRLINE));
    }

    sketch.label(
        Text::name(&amount.to_string()).scaled(side / sketch.em / 2.7).ink(look.text()),
        Place::at(coin.middle()),
    );
    if !is_open {
        sketch.label(Text::name(fate).small().ink(look.colour()).optional(), Place::below(coin));
    }

    let sum_colour = if total == due { Token::Ink } else { Token::Red };
    let sum = Text::name(&total.to_string()).scaled(1.25).ink(sum_colour);
    sketch.label(
        sum.over(Text::soft("in all")).optional(),
        Place::aligned_in(gap.top_part(coin.y - gap.y), 0.5, 0.5),
    );
}
