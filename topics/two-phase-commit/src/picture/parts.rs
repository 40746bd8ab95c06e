//! Pieces of the picture that coordinators, databases and Percolator's rows share: cards, cells,
//! logs, timers and queues.

use super::Stage;
use crate::captions::entry_words;
use crate::model::{Entry, Outcome};
use crate::record;
use crate::server::{Node, Timer};
use crate::subjects::{IN_DOUBT, PRECOMMIT, outcome_colour};
use cluster::NodeId;
use draw::motion::between;
use draw::scene::{Ink, Token};
use sketch::sizes::{BADGE_RADIUS, CARD_CORNER, ICON, THIN};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, WIRE, faded};

/// The look of a crashed node. Its crash badge is drawn separately, because a small icon has no
/// room for it beside its name.
pub const CRASHED: Look = Look::Ghost(Token::Soft);

/// Draws a node's card, and returns the room inside it.
pub fn draw_card(sketch: &mut Sketch, stage: &Stage, id: NodeId, colour: Option<Token>) -> Area {
    let style = if !stage.world.is_up(id) {
        Style::filled(Token::Wash).outlined(Token::Red, THIN).dashed()
    } else if let Some(colour) = colour {
        Style::filled(Ink::with_alpha(colour, 12)).outlined(faded(colour), THIN)
    } else {
        Style::line(WIRE, THIN)
    };
    let card = stage.layout.card(id);
    sketch.rect(card, CARD_CORNER * sketch.em, style);
    card.inset(stage.layout.padding)
}

/// The text in a size that suits the height of an area.
pub fn scale_to_height(sketch: &Sketch, text: Text, area: Area) -> Text {
    const SHARE_OF_HEIGHT: f32 = 0.48;
    const MAX_TEXT_SCALE: f32 = 1.2;
    text.scaled((SHARE_OF_HEIGHT * area.h / sketch.em).min(MAX_TEXT_SCALE)).shrinking()
}

pub fn draw_database(sketch: &mut Sketch, stage: &Stage, id: NodeId, area: Area, look: Look) {
    const MOST_HEIGHT_PER_WIDTH: f32 = 1.15;
    sketch.database(area.flattened_to(MOST_HEIGHT_PER_WIDTH * area.w), look, &stage.world.name(id));
}

pub fn draw_crash_badge(sketch: &mut Sketch, area: Area) {
    if !area.is_empty() {
        sketch.failure_badge(area.middle(), BADGE_RADIUS * sketch.em);
    }
}

/// The share of its timeout that a node has left, if it waits for a message.
pub fn patience(stage: &Stage, id: NodeId) -> Option<f32> {
    let (_, from, until) = stage.world.timers(id).find(|(timer, ..)| *timer == Timer::Patience)?;
    Some(1.0 - between(stage.world.now, from, until))
}

pub fn draw_timeout_ring(sketch: &mut Sketch, area: Area, patience: Option<f32>) {
    if let Some(left) = patience
        && !area.is_empty()
    {
        sketch.timer_ring(area.middle(), area.shorter_side() / 2.0, left, Token::Soft);
    }
}

pub fn corner_radius(sketch: &Sketch, cell: Area) -> f32 {
    const SHARE_OF_HEIGHT: f32 = 0.2;
    (SHARE_OF_HEIGHT * cell.h).min(CARD_CORNER * sketch.em)
}

pub fn draw_empty_cell(sketch: &mut Sketch, area: Area) {
    sketch.rect(area, corner_radius(sketch, area), Style::filled(Ink::with_alpha(Token::Soft, 24)));
}

pub fn draw_cell(sketch: &mut Sketch, area: Area, look: Look, text: Text) {
    const SHARE_OF_WORDS: f32 = 0.88;
    sketch.card(area, corner_radius(sketch, area), look);
    sketch.label(
        scale_to_height(sketch, text.ink(look.text()), area),
        Place::inside(area).within(SHARE_OF_WORDS * area.w),
    );
}

/// The latest entry of a log: solid on disk, pale in memory, and dashed on the way to the disk.
pub fn draw_log(sketch: &mut Sketch, stage: &Stage, id: NodeId, node: &Node, area: Area) {
    let is_up = stage.world.is_up(id);
    if is_up && let Some(entry) = node.writing {
        let text = Text::soft("log: writing").or("writing");
        return draw_cell(sketch, area, Look::Ghost(entry_colour(entry)), text);
    }
    let kept = if is_up { &node.log } else { node.disk() };
    let Some(&entry) = kept.last() else {
        return draw_cell(
            sketch,
            area,
            Look::Ghost(Token::Soft),
            Text::soft("log: empty").or("empty"),
        );
    };

    let colour = entry_colour(entry);
    let look = if kept.len() <= node.durable { Look::Solid(colour) } else { Look::Tinted(colour) };
    let words = entry_words(entry);
    draw_cell(sketch, area, look, Text::name(&format!("log: {words}")).or(&words));
}

fn entry_colour(entry: Entry) -> Token {
    match entry {
        Entry::Prepared | Entry::Accepted(_, Outcome::Commit) => IN_DOUBT,
        Entry::Precommit => PRECOMMIT,
        Entry::Decided(outcome) | Entry::Accepted(_, outcome) => outcome_colour(outcome),
        Entry::End => Token::Soft,
        Entry::Promised(_) => Token::Gold,
    }
}

/// The transactions that wait for a row, with their number above or beside them.
pub fn draw_queue(sketch: &mut Sketch, stage: &Stage, id: NodeId, area: Area) {
    let count = record::waiting(stage.world, id);
    let released = if stage.is_table() { stage.world.record.row(id).released } else { 0 };
    if !stage.shows_queues || count + released == 0 || area.is_empty() {
        return;
    }

    if count == 0 {
        return sketch.label(
            Text::soft(&format!("{released} went on")).wrapping().optional(),
            Place::aligned_in(area, 0.5, 1.0),
        );
    }

    let text = Text::soft(&format!("{count} {}", if count == 1 { "waits" } else { "wait" }))
        .ink(Token::Blue)
        .optional();
    if area.h > area.w {
        let crowd = draw_crowd(sketch, area, count);
        sketch.label(text, Place::above(crowd));
    } else {
        let width = sketch.width_of(&text) + sketch.space.medium;
        let (words, crowd) = area.split_left(if area.w > 2.0 * width { width } else { 0.0 });
        draw_crowd(sketch, crowd, count);
        sketch.label(text, Place::aligned_in(words, 0.0, 1.0));
    }
}

/// Draws a person for each waiting transaction, from the bottom up. A larger crowd has smaller
/// people, and finally dots.
/// Returns its area.
fn draw_crowd(sketch: &mut Sketch, area: Area, count: u32) -> Area {
    const MOST_DRAWN: usize = 120;
    const MIN_PERSON_SIZE: Em = Em(0.5);
    /// The size of a person or a dot, as a share of its place.
    const FILLING: f32 = 0.84;
    let count = MOST_DRAWN.min(count as usize);
    let size = area.packed(count, 1.0, 0.0).cell(0).shorter_side().min(ICON * sketch.em);
    let across = (((area.w + 1.0) / size) as usize).max(1);
    let first = area.bottom_part(size).left_part(size).middle();
    let places = (0..count)
        .map(|place| first.moved(size * (place % across) as f32, -size * (place / across) as f32));
    if size < MIN_PERSON_SIZE * sketch.em {
        sketch.dots(places, FILLING * size / 2.0, Token::Blue);
    } else {
        places.for_each(|at| sketch.person(at, FILLING * size, Token::Blue));
    }
    area.bottom_part(size * count.div_ceil(across) as f32)
}
