//! Draws a participant as a classical bank building. From the top: its name in the roof, its state
//! on the lintel, its account as a stack of coins in the hall, the balance on the base, and its
//! log. Transactions that wait for its lock queue beside it.

use super::{Stage, money, parts};
use crate::captions::state_word;
use crate::model::{BALANCE, Outcome, State};
use crate::record::Incident;
use crate::server::Node;
use crate::subjects::state_colour;
use cluster::{Condition, NodeId};
use draw::scene::Token;
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT, THIN};
use sketch::{Em, Look, Path, Place, Size, Sketch, Style, Text, Track};

const MIN_ROOF_HEIGHT: Em = Em(1.6);
const MIN_HALL_HEIGHT: Em = Em(5.0);
/// A pillar's width, as a share of the bank's.
const PILLAR: f32 = 0.06;

pub fn draw(sketch: &mut Sketch, stage: &Stage, id: NodeId, node: &Node) {
    let bank = stage.layout.card(id);
    let beam = Track::fixed(LINE_HEIGHT * sketch.em + sketch.space.small);
    let roof = Track::rest().at_least(MIN_ROOF_HEIGHT * sketch.em);
    let is_busy = stage.setup.tolerated > 0 || !stage.layout.timeline.is_empty();
    let has_log =
        sketch.size != Size::Phone && !is_busy && bank.h > 2.0 * (MIN_HALL_HEIGHT * sketch.em);
    let [roof, lintel, hall, base, log] =
        bank.rows(0.0, [roof, beam, Track::share(3.4), beam, beam.only_if(has_log)]);

    let is_up = stage.world.is_up(id);
    let stone = Style::filled(Token::Wash).outlined(Token::Soft, THIN);
    let stone = if is_up { stone } else { stone.outlined(Token::Red, THIN).dashed() };
    let pillar = PILLAR * bank.w;
    let hall = hall.padded(pillar / 2.0, 0.0);
    for block in [hall.left_part(pillar), hall.right_part(pillar), base] {
        sketch.rect(block, THIN, stone);
    }
    sketch.path(&Path::in_area(roof, &[(0.0, 1.0), (0.5, 0.0), (1.0, 1.0)]).close(), stone);

    let name = stage.world.name(id);
    let title = Text::name(&format!("Bank {name}")).or(&name);
    sketch.label(
        title,
        Place::aligned_in(roof, 0.5, 0.82)
            .within((roof.w * (1.0 - MIN_ROOF_HEIGHT * sketch.em / roof.h)).max(sketch.em)),
    );
    let (status, colour) = status(stage, id, node.state());
    sketch.card(lintel, CELL_CORNER * sketch.em, Look::Tinted(colour));
    sketch.label(status.shrinking(), Place::inside(lintel));

    // A crash loses a change that was not prepared, and its lock.
    let is_locked = stage.setup.holds_lock(node.state()) && (is_up || node.state().is_in_doubt());
    let now = money::balance(stage, id);
    let new = stage.setup.new_balance(id);
    let vault = hall.padded(pillar, sketch.space.small);
    money::draw_stack(sketch, vault, now, is_locked.then_some(new));
    let balance = if is_locked { format!("{BALANCE} → {new}") } else { now.to_string() };
    sketch
        .label(Text::name(&balance).or(&balance.replace(' ', "")).shrinking(), Place::inside(base));
    if stage.shows_timers {
        parts::draw_timeout_ring(
            sketch,
            roof.top_part(sketch.em).right_part(sketch.em),
            parts::patience(stage, id),
        );
    }

    if has_log {
        parts::draw_log(sketch, stage, id, node, log.moved(0.0, sketch.space.tiny));
    }
    parts::draw_queue(sketch, stage, id, stage.layout.queue(id));
}

fn status(stage: &Stage, id: NodeId, state: State) -> (Text, Token) {
    if let Some(fault) = stage.world.condition(id) {
        let short = if matches!(fault, Condition::Slow { .. }) { "slow" } else { "" };
        return (Text::name(&fault.label()).or(short), Token::Red);
    }

    let has_given_up = stage.world.record.row(id).incident == Some(Incident::GaveUp);
    let word = Text::name(state_word(stage.setup.variant, state));
    let text = match state {
        State::Ended(Outcome::Abort) if has_given_up => {
            Text::name("its timer ran out").or("timed out")
        }
        State::Ended(Outcome::Abort) if stage.has_voted_no(id) => {
            return (Text::name("voted no"), Token::Red);
        }
        State::Ended(Outcome::Commit) => word.or("commit"),
        State::Precommitted => Text::name("pre-commit").or("in doubt"),
        _ => word,
    };
    (text, state_colour(state))
}
