//! Parity as a sum: four stacks of blocks, and a fifth that is as high as all of them together.

use super::pixels::{CORNER_PX, DATA, PARITY};
use super::{mark_main_subject, racks::draw_cabinet};
use crate::settings::Action;
use crate::store::{NUMBERS, Store};
use draw::scene::Token;
use sketch::sizes::THICK;
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track};
use steps::Moment;

const SIGN_WIDTH: Em = Em(1.4);
const NUMBER_SCALE: f32 = 1.6;

/// Returns the foot of the lost rack, once its number is known.
pub fn draw(sketch: &mut Sketch, room: Area, moment: &Moment<Store>) -> Option<Point> {
    let sum = moment.after.sum;
    let total: u32 = NUMBERS.iter().sum();
    let gap = SIGN_WIDTH * sketch.em;
    let racks = room.grid(NUMBERS.len() + 1, 1, gap);
    let [names, stacks, numbers] =
        room.rows(0.0, [sketch.lines(2), Track::rest(), sketch.lines(2)]);
    let space = sketch.space;
    let block = |rack: Area, level: u32| {
        rack.in_row(stacks)
            .row((total - 1 - level) as usize, total as usize)
            .padded(space.large, space.tiny)
    };
    let parity = racks.cell(NUMBERS.len());
    mark_main_subject(sketch, parity, moment.after);
    for ((index, value), rack) in (0..).zip(NUMBERS.into_iter().chain([total])).zip(racks.cells()) {
        let is_lost = sum.lost == Some(index);
        let is_parity = rack == parity;
        // A lost rack is as high as the sum, so that its height does not give its number away.
        let levels = if is_lost { sum.recovered.unwrap_or(total) } else { value };
        let top = block(rack, levels.max(1) - 1).y - names.h;
        let cabinet = rack.bottom_part(rack.bottom() - top);
        draw_cabinet(sketch, cabinet, is_lost);
        let (name, colour) = if is_parity {
            ("parity".into(), PARITY)
        } else {
            (format!("rack {}", index + 1), DATA)
        };
        sketch.label(Text::name(&name), Place::inside(cabinet.top_part(names.h)));
        let (shown, ink) =
            if is_lost { (sum.recovered, Token::Green) } else { (Some(value), colour) };
        let number = shown.map_or(Text::name("?"), |value| Text::name(&value.to_string()).ink(ink));
        sketch.label(number.scaled(NUMBER_SCALE), Place::inside(rack.in_row(numbers)));
        if !is_lost {
            for level in 0..value {
                sketch.rect(block(rack, level), CORNER_PX, Look::Solid(colour).style());
            }
        }

        if !is_parity {
            let sign = if index as usize + 1 == NUMBERS.len() { "=" } else { "+" };
            sketch.label(
                Text::name(sign),
                Place::at(rack.in_row(numbers).right_middle().right(gap / 2.0)),
            );
            sketch.action_button(rack, "Destroy this rack", &Action::Lose(index + 1));
        }
    }

    // The top blocks of the sum move to the lost rack.
    let (lost, recovered) = sum.lost.zip(sum.recovered)?;
    let from = parity.in_row(block(parity, total - 1)).left_middle();
    let to = block(racks.cell(lost as usize), recovered.max(1) - 1).top_middle().up(names.h);
    sketch.arrow_along(
        &Path::rounded(&[from, Point::new(to.x, from.y), to], gap),
        Style::line(Token::Green, THICK),
    );
    sketch.label(
        Text::name("the rest of the sum").ink(Token::Green),
        Place::ending_at(from.moved(-sketch.em, -sketch.em)),
    );
    for level in 0..recovered {
        let from = block(parity, total - recovered + level);
        sketch.card(from, CORNER_PX, Look::Tinted(Token::Green));
        let area = from.blended(block(racks.cell(lost as usize), level), moment.motion());
        sketch.rect(area, CORNER_PX, Look::Solid(Token::Green).style());
    }
    Some(racks.cell(lost as usize).bottom_middle())
}
