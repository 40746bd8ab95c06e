//! A history panel with one horizontal lane for each node, coloured by what that node believed
//! about the tracked member at each time. The top lane shows what the member really did. A vertical
//! arrow between two lanes means that one node told another.

use super::beliefs::{self, entry_style};
use super::history::{LABELS_WIDTH, Timeline};
use crate::World;
use crate::model::State;
use crate::trace::{Belief, Situation, Update};
use cluster::NodeId;
use draw::scene::Token;
use sim::Micros;
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Em, Place, Point, Sketch, Style, Text, tint};
use std::cmp::Ordering;

const MAX_LANES: usize = 20;
/// Of a member that comes and goes all the time, only this many of the latest changes are drawn.
const MAX_CHANGES: usize = 160;
/// With more lanes, the arrows are plain lines.
const MAX_WITH_ARROWS: usize = 10;
const MIN_LANE_HEIGHT: Em = Em(0.35);
const MAX_LANE_HEIGHT: Em = Em(3.2);
/// A lane takes this share of its row, or more if it needs that for its words.
const LANE_OF_ROW: f32 = 0.72;
const LANE_WITH_WORDS: Em = Em(1.2);
/// How far an arrow reaches into its lane, and the radius of the dot at its tail.
const ARROW_END_PX: f32 = 2.0;

/// Whether the panel is high enough for a lane for each node.
pub fn fit(sketch: &Sketch, world: &World, panel: Area) -> bool {
    let below_title_and_above_axis = panel.padded(0.0, LINE_HEIGHT * sketch.em);
    world.count() <= MAX_LANES
        && below_title_and_above_axis.row(0, world.count()).h >= MIN_LANE_HEIGHT * sketch.em
}

/// Returns a point on the top lane for a note: the moment at which a node wrongly revived the
/// member, or else the moment of the member's latest change.
pub fn draw(sketch: &mut Sketch, world: &World, timeline: &Timeline) -> Point {
    let subject = world.record.tracked.subject;
    let em = sketch.em;
    let scale = timeline.scale;
    let lanes = scale.plot.split_bottom(sketch.space.tiny).0;
    let pitch = lanes.row(0, world.count()).h;
    let height =
        (pitch * LANE_OF_ROW).max(pitch.min(LANE_WITH_WORDS * em) - THIN).min(MAX_LANE_HEIGHT * em);
    let lane = |id: NodeId| {
        // The tracked member moves to the top, and the others keep their order.
        let row = match id.cmp(&subject) {
            Ordering::Equal => 0,
            Ordering::Less => usize::from(id) + 1,
            Ordering::Greater => usize::from(id),
        };
        lanes.row(row, world.count()).flattened_to(height)
    };

    // Only the latest changes within the time axis are drawn.
    let all = &world.record.trace.updates;
    let first = all
        .partition_point(|update| update.at < scale.from)
        .max(all.len().saturating_sub(MAX_CHANGES));
    let updates: Vec<_> = all.from(first).collect();
    let start = first
        .checked_sub(1)
        .and_then(|before| all.get(before))
        .map_or(scale.from, |update| update.at);

    let revival = beliefs::false_revival(world).map(|update| (update.at, update.node));
    // Besides the top lane, only one has labels, which explain the colours of all.
    let first_other = if subject == 0 { 1 } else { 0 };
    let named = revival.map_or(first_other, |(_, node)| node);
    for id in 0..world.count() as NodeId {
        let lane = lane(id);
        let name = world.name(id);
        let label = lane.moved(-(LABELS_WIDTH * em), 0.0).left_part(LABELS_WIDTH * em);
        sketch.hit_area(label.inset(sketch.space.small), cluster::node(id), &name);
        sketch.label(
            Text::name(&name).small().optional_if(id != subject && pitch < em),
            Place::left_of(lane),
        );
        sketch.rect(lane, CELL_CORNER * em, Style::line(Token::Line, HAIRLINE));
        let mut stripe = Stripe { sketch, timeline, lane, has_words: id == subject || id == named };
        let own: Vec<_> = updates.iter().copied().filter(|update| update.node == id).collect();
        if id == subject {
            draw_truth(&mut stripe, world, &own);
        } else {
            draw_beliefs(&mut stripe, world, id, start, &own);
        }
    }

    let mut target = lane(subject).top_middle();
    for update in updates {
        let to = scale.during(update.at, update.at, lane(update.node));
        let is_revival = revival == Some((update.at, update.node));
        if is_revival || update.node == subject {
            target = to.in_row(lane(subject)).top_middle();
        }

        // A refutation reaches all at almost the same moment, so its arrows would cover each other.
        let is_refutation = matches!(update.belief, Belief::Alive(_));
        let has_arrow = is_revival || (revival.is_none() && !is_refutation);
        if has_arrow && let Some(informant) = update.informant {
            draw_arrow(sketch, world, to.in_row(lane(informant)), to);
        }
    }
    target
}

/// A vertical arrow from a moment in one lane to the same moment in another.
fn draw_arrow(sketch: &mut Sketch, world: &World, from: Area, to: Area) {
    let to = to.padded(0.0, ARROW_END_PX);
    let [tail, tip] = if from.y < to.y {
        [from.bottom_middle(), to.top_middle()]
    } else {
        [from.top_middle(), to.bottom_middle()]
    };
    if world.count() <= MAX_WITH_ARROWS {
        sketch.arrow(tail, tip, Style::line(Token::Ink, THIN));
    } else {
        sketch.line(tail, tip, Style::line(Token::Soft, HAIRLINE));
    }
    sketch.circle(tail, ARROW_END_PX, Style::filled(Token::Ink));
}

/// Paints the spans of one lane.
struct Stripe<'a> {
    sketch: &'a mut Sketch,
    timeline: &'a Timeline,
    lane: Area,
    has_words: bool,
}

impl Stripe<'_> {
    /// Colours the lane between two moments, and labels the span where no arrow crosses it, if
    /// possible.
    fn paint(&mut self, from: Micros, to: Micros, (style, ink): (Style, Token), text: Text) {
        let area = self.timeline.scale.during(from, to.min(self.timeline.now), self.lane);
        self.sketch.rect(area, CELL_CORNER * self.sketch.em, style);
        if !self.has_words {
            return;
        }
        // The arrows gather where a change begins, so its words prefer the other end.
        let is_first_and_over = from <= self.timeline.scale.from && to < self.timeline.now;
        let end = if is_first_and_over { 0.0 } else { 1.0 };
        let room = area.padded(self.sketch.space.small, 0.0);
        let place = Place::aligned_in(room, end, 0.5)
            .or(Place::inside(room))
            .or(Place::aligned_in(room, 1.0 - end, 0.5));
        self.sketch.label(text.small().ink(ink).optional(), place);
    }
}

/// The lane of node `id` from `start` on. `updates` are that node's changes of belief.
fn draw_beliefs(
    stripe: &mut Stripe,
    world: &World,
    id: NodeId,
    start: Micros,
    updates: &[&Update],
) {
    let Some(node) = world.node(id) else { return };
    let is_active = world.is_up(id) && node.state(id).is_listed();
    if updates.is_empty() && !is_active {
        let (text, style) = if world.is_up(id) {
            (
                Text::name("expelled"),
                (Style::filled(tint(Token::Red)).outlined(Token::Red, THIN), Token::Red),
            )
        } else {
            (Text::new("down"), (Style::filled(Token::Wash), Token::Soft))
        };
        stripe.has_words = true;
        return stripe.paint(start, world.now, style, text);
    }

    // The belief with which the lane begins.
    let mut belief = match updates.first().map(|update| update.was) {
        None => Belief::about(world.record.tracked.subject, node),
        Some(State::Alive) => Belief::Alive(0),
        Some(State::Suspect) => Belief::Suspect(0),
        Some(State::Dead) => Belief::Dead,
        Some(State::Unknown) => Belief::Nothing,
    };
    let mut since = start;
    let changes = updates.iter().map(|update| (update.at, update.belief));
    // The extra entry ends the last span at the present.
    for (until, next) in changes.chain([(world.now, belief)]) {
        let word = beliefs::word(belief);
        let text = match belief {
            Belief::Alive(number @ 1..) => {
                Text::new(&format!("alive, incarnation {number}")).or("alive again").or(word)
            }
            Belief::Joined => Text::new("alive again").or(word),
            Belief::Nothing => Text::new(word).or("forgot"),
            _ => Text::new(word),
        };
        stripe.paint(since, until, entry_style(belief), text);
        since = until;
        belief = next;
    }
}

/// The member's own lane: its fault, and what it has done about the others' suspicions.
fn draw_truth(stripe: &mut Stripe, world: &World, updates: &[&Update]) {
    let tracked = &world.record.tracked;
    let faulty = (Style::filled(tint(Token::Red)), Token::Red);
    let sound = (Style::filled(Token::Wash), Token::Soft);
    let mut since = tracked.began;
    let mut fault = world.fault_label(tracked.subject);
    if let Situation::Pause(until) = world.record.trace.situation {
        stripe.paint(since, until, faulty, Text::new("paused"));
        since = until.min(world.now);
        fault = None;
    }

    let mut style = if fault.is_some() { faulty } else { sound };
    let mut text = Text::new(fault.as_deref().unwrap_or("running"));
    for update in updates {
        stripe.paint(since, update.at, style, text);
        since = update.at;
        style = (Style::filled(tint(beliefs::colour(update.belief))), Token::Ink);
        text = match update.belief {
            Belief::Alive(number) => Text::new(&format!("incarnation {number}")),
            Belief::Joined => Text::new("new identity").or("new"),
            _ => Text::new("stopped"),
        };
    }
    stripe.paint(since, world.now, style, text);
}
