//! Draws HyperLogLog: the last bits of an item's hash choose a register, and the zeros before them
//! are its rank. Each register is a pile as high as its highest rank.

use super::parts::{BAR_CORNER, CHIP_HEIGHT, QUIET, Thinned, between_levels, bricks, slim, thread};
use super::{FOLLOWED, Note, OTHERS, Stage};
use crate::experiment::{Focus, Phase, Verb, size_in_words};
use crate::model::{HyperLogLog, Split};
use draw::motion::lerp;
use draw::scene::Token;
use explainer::words::{bytes, number};
use sketch::sizes::{CELL_CORNER, LINE_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Place, Point, Sketch, Style, Text, Track, faded, tint};

/// The colour of the bits that give the rank.
pub const RANK: Token = OTHERS;
const SCALE_WIDTH: Em = Em(4.6);
const MIN_REGISTER_WIDTH_PX: f32 = 10.0;
/// With more registers than this, they have no backgrounds.
const MOST_BACKGROUNDS: u32 = 16;
/// The scale reaches at least this rank.
const LEAST_TOP: u8 = 4;

pub fn draw(sketch: &mut Sketch, stage: &Stage, registers: &HyperLogLog) -> Note {
    let em = sketch.em;
    let hash = Track::fixed(CHIP_HEIGHT * em + LINE_HEIGHT * em);
    let [_, hash, _, body] =
        stage.area.rows(0.0, [Track::share(0.5), hash, Track::share(1.5), Track::share(10.0)]);
    let (plot, scale) = body.padded(THICK, 0.0).split_right(SCALE_WIDTH * em);
    let cells = Thinned::new(registers.registers().len() as u32, plot.w / MIN_REGISTER_WIDTH_PX);
    let split = stage.focus.map(|focus| registers.split(focus.item.as_bytes()));
    let drawn = cells.places().chain(split.map(|hash| hash.register));
    let ranks = drawn.map(|place| registers.register(place)).chain(split.map(|hash| hash.rank));
    let highest = ranks.fold(LEAST_TOP, u8::max);
    let levels = u32::from(highest) + 1;
    let unit = plot.h / levels as f32;

    let name =
        if cells.stride > 1 { "registers".into() } else { size_in_words(&stage.now.summary) };
    stage.side_label(sketch, plot, &name, &cells.remark().unwrap_or("highest ranks".into()));
    draw_scale(sketch, plot, scale, levels);
    let ink = if split.is_some() { QUIET } else { faded(FOLLOWED) };
    for place in cells.places() {
        let column = cells.column(plot, place);
        if cells.drawn <= MOST_BACKGROUNDS {
            sketch.rect(column, BAR_CORNER, Style::filled(Token::Wash));
        }
        // The followed item's column is drawn last, in its own colour.
        if split.is_none_or(|hash| hash.register / cells.stride != place / cells.stride) {
            bricks(sketch, column, unit, 0.0..registers.register(place).into(), ink);
        }
    }

    if !stage.follows_item {
        draw_estimate(
            sketch,
            stage.area.top_part(hash.bottom() - stage.area.y),
            stage.now.truth.distinct() as u64,
            registers.count(),
        );
        let frame = plot.grown(THICK);
        sketch.rect(frame, CELL_CORNER * em, Style::line(FOLLOWED, THIN));
        sketch.arrow(
            frame.top_middle(),
            plot.in_row(hash).bottom_middle().down(THICK),
            Style::line(FOLLOWED, THIN),
        );
        let all = size_in_words(&stage.now.summary);
        let memory = bytes(stage.now.used_bytes());
        let words = match cells.stride {
            1 => format!("These {all} take {memory}."),
            _ => format!("{} of {all}. All fit in {memory}.", cells.drawn),
        };
        return Some((Text::note(&words), frame.bottom_middle()));
    }

    let (focus, split) = stage.focus.zip(split)?;
    let exit = draw_hash(sketch, stage, hash, split, registers.precision());
    let column = cells.column(plot, split.register);
    let old = stage.before.summary.cell(split.register);
    let new = u32::from(registers.register(split.register));
    let height = if stage.done().is_some() {
        lerp(old as f32, new as f32, stage.motion)
    } else {
        new as f32
    };
    let offered = between_levels(column, unit, 0.0..split.rank.into());
    bricks(sketch, column, unit, 0.0..height, FOLLOWED.into());
    thread(sketch, exit, column.top_middle(), 2.0 * stage.reach() - 1.0);
    if stage.reach() >= 1.0 {
        thread(
            sketch,
            column.top_middle(),
            offered.union(between_levels(column, unit, 0.0..new as f32)).top_middle(),
            1.0,
        );
        sketch.rect(offered, CELL_CORNER * em, Style::line(RANK, THICK));
    }
    Some((note(focus, split.rank.into(), old, new)?, column.bottom_middle()))
}

/// The true count over the estimate, as two bars.
fn draw_estimate(sketch: &mut Sketch, area: Area, truth: u64, estimate: u64) {
    let rows = area.grid(1, 2, sketch.space.small).cells();
    for (row, (name, items, colour)) in
        rows.zip([("distinct items", truth, Token::Soft), ("estimate", estimate, FOLLOWED)])
    {
        let bar = row.left_part(row.w * items as f32 / truth.max(estimate).max(1) as f32);
        sketch.rect(
            bar,
            CELL_CORNER * sketch.em,
            Style::filled(tint(colour)).outlined(colour, THIN),
        );
        sketch.label(
            Text::name(&format!("{name}: {}", number(items))),
            Place::left_in(row.padded(sketch.em, 0.0)),
        );
    }
}

/// `old` and `new` are the register's values before and after the step.
fn note(focus: &Focus, rank: u32, old: u32, new: u32) -> Option<Text> {
    if focus.phase == Phase::Finding {
        return None;
    }
    Some(match focus.verb {
        Verb::Add if focus.phase == Phase::Batch && rank == new => {
            Text::note(&format!("Rank {new} is this register’s maximum."))
        }
        Verb::Add if focus.phase == Phase::Done && new > old => {
            Text::note(&format!("One hash in {} has rank {rank}: a new maximum here.", odds(rank)))
                .or(&format!("Rank {rank} is a new maximum here."))
        }
        Verb::Add => Text::note(&format!("Rank {rank} does not beat {new}, so nothing changes.")),
        _ => Text::note("The register does not say which item raised it."),
    })
}

/// One hash in this many has the rank.
pub fn odds(rank: u32) -> String {
    number(1u64 << rank.min(62))
}

/// The ranks beside the registers.
fn draw_scale(sketch: &mut Sketch, plot: Area, scale: Area, levels: u32) {
    const TICK_SPACING: Em = Em(3.0);
    let unit = plot.h / levels as f32;
    let every = ((TICK_SPACING * sketch.em / unit) as usize).saturating_add(1).max(2);
    for rank in (0..levels).step_by(every).skip(1) {
        let below = plot.bottom_part(unit * rank as f32);
        let text = Text::soft(&format!("rank {rank}"));
        sketch.label(
            text.optional(),
            Place::right_of(below.top_right().right(THICK)).within(scale.w),
        );
    }
}

/// The last bits of the hash, with the lowest on the right. Returns the point from which the
/// register is reached.
fn draw_hash(
    sketch: &mut Sketch,
    stage: &Stage,
    area: Area,
    split: Split,
    precision: u32,
) -> Point {
    const LEAST_RANK_BITS: u32 = 4;
    let used = precision + u32::from(split.rank);
    let count = used.max(precision + LEAST_RANK_BITS).min(u64::BITS);
    let (row, names) =
        area.narrowed_to(CHIP_HEIGHT * sketch.em * count as f32).split_top(CHIP_HEIGHT * sketch.em);
    let cell = |bit: u32| row.column((count - 1).saturating_sub(bit) as usize, count as usize);
    stage.side_label(sketch, area, "hash", &format!("last {count} bits"));
    thread(sketch, stage.origin, row.top_middle(), 2.0 * stage.reach());
    for bit in 0..count {
        let colour = if bit < precision { Some(FOLLOWED) } else { (bit < used).then_some(RANK) };
        let style = colour.map_or(Style::filled(Token::Wash), |colour| {
            Style::filled(tint(colour)).outlined(colour, THIN)
        });
        let digit = if (split.hash >> bit) & 1 == 1 { "1" } else { "0" };
        let text =
            if colour.is_some() { Text::name(digit).small() } else { Text::soft(digit).optional() };
        sketch.rect(slim(cell(bit)), CELL_CORNER * sketch.em, style);
        sketch.label(text, Place::inside(cell(bit)));
    }

    let border = cell(precision).in_row(names).right_middle();
    let register =
        Text::name(&format!("register {}", number(split.register))).small().ink(FOLLOWED);
    let exit = Point::new(border.x + sketch.width_of(&register) / 2.0, names.bottom());
    sketch.label(
        Text::name(&format!("rank {}", split.rank)).small().ink(RANK),
        Place::left_of(border),
    );
    sketch.label(register, Place::right_of(border));
    exit
}
