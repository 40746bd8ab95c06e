//! What each node has believed about one member over time, with an arrow for each time that one
//! node told another. The top lane is the truth about the member.

use super::beliefs::{self, entry_style};
use super::history::{LABELS_WIDTH, Timeline};
use crate::World;
use crate::model::State;
use crate::trace::{Belief, Topic, Update};
use cluster::NodeId;
use draw::scene::Token;
use sim::Micros;
use sketch::sizes::{CELL_CORNER, HAIRLINE, LINE_HEIGHT, THIN};
use sketch::{Area, Em, Place, Point, Sketch, Style, Text, tint};

const MOST_LANES: usize = 20;
/// Of a member that comes and goes all the time, only this many of the latest changes are drawn.
const MOST_CHANGES: usize = 160;
/// With more lanes, the arrows are plain lines.
const MOST_WITH_ARROWS: usize = 10;
const LOWEST_LANE: Em = Em(0.35);
const HIGHEST_LANE: Em = Em(3.2);
/// A lane takes this share of its row, or more if it needs that for its words.
const LANE_OF_ROW: f32 = 0.72;
const LANE_WITH_WORDS: Em = Em(1.2);
/// How far an arrow reaches into its lane, and the radius of the dot at its tail.
const ARROW_END_PX: f32 = 2.0;

pub fn fit(sketch: &Sketch, world: &World, panel: Area) -> bool {
    let below_title_and_above_axis = panel.padded(0.0, LINE_HEIGHT * sketch.em);
    world.count() <= MOST_LANES
        && below_title_and_above_axis.row(0, world.count()).h >= LOWEST_LANE * sketch.em
}

/// Returns the moment of a false return, or else of the member's latest change, on the top lane.
pub fn draw(sketch: &mut Sketch, world: &World, timeline: &Timeline) -> Point {
    let subject = world.record.story.subject;
    let em = sketch.em;
    let scale = timeline.scale;
    let lanes = scale.plot.split_bottom(sketch.space.tiny).0;
    let pitch = lanes.row(0, world.count()).h;
    let height =
        (pitch * LANE_OF_ROW).max(pitch.min(LANE_WITH_WORDS * em) - THIN).min(HIGHEST_LANE * em);
    let lane = |id: NodeId| {
        let place = if id == subject { 0 } else { usize::from(id) + usize::from(id < subject) };
        lanes.row(place, world.count()).flattened_to(height)
    };
    let all = &world.record.trace.updates;
    let first = all
        .partition_point(|update| update.at < scale.from)
        .max(all.len().saturating_sub(MOST_CHANGES));
    let updates: Vec<_> = all.from(first).collect();
    let start = first
        .checked_sub(1)
        .and_then(|before| all.get(before))
        .map_or(scale.from, |update| update.at);

    let noted = beliefs::false_return(world).map(|update| (update.at, update.node));
    // One lane names the colours for all.
    let named = noted.map_or(NodeId::from(subject == 0), |(_, node)| node);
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
        let is_noted = noted == Some((update.at, update.node));
        if is_noted || update.node == subject {
            target = to.in_row(lane(subject)).top_middle();
        }
        // An objection reaches all at almost the same moment, so its arrows would cover each other.
        let has_arrow = is_noted || (noted.is_none() && !matches!(update.belief, Belief::Alive(_)));
        let Some(from) = update.teller.filter(|_| has_arrow).map(|teller| to.in_row(lane(teller)))
        else {
            continue;
        };
        let to = to.padded(0.0, ARROW_END_PX);
        let [tail, tip] = if from.y < to.y {
            [from.bottom_middle(), to.top_middle()]
        } else {
            [from.top_middle(), to.bottom_middle()]
        };
        if world.count() <= MOST_WITH_ARROWS {
            sketch.arrow(tail, tip, Style::line(Token::Ink, THIN));
        } else {
            sketch.line(tail, tip, Style::line(Token::Soft, HAIRLINE));
        }
        sketch.circle(tail, ARROW_END_PX, Style::filled(Token::Ink));
    }
    target
}

struct Stripe<'a> {
    sketch: &'a mut Sketch,
    timeline: &'a Timeline,
    lane: Area,
    has_words: bool,
}

impl Stripe<'_> {
    /// Colours the lane between two moments. The words stand where no arrow crosses them, if there
    /// is such a place.
    fn paint(&mut self, from: Micros, to: Micros, (style, ink): (Style, Token), text: Text) {
        let area = self.timeline.scale.during(from, to.min(self.timeline.now), self.lane);
        self.sketch.rect(area, CELL_CORNER * self.sketch.em, style);
        if !self.has_words {
            return;
        }
        // The arrows gather where a change begins, so its words prefer the other end.
        let end =
            if from <= self.timeline.scale.from && to < self.timeline.now { 0.0 } else { 1.0 };
        let room = area.padded(self.sketch.space.small, 0.0);
        let place = Place::aligned_in(room, end, 0.5)
            .or(Place::inside(room))
            .or(Place::aligned_in(room, 1.0 - end, 0.5));
        self.sketch.label(text.small().ink(ink).optional(), place);
    }
}

fn draw_beliefs(
    stripe: &mut Stripe,
    world: &World,
    id: NodeId,
    start: Micros,
    updates: &[&Update],
) {
    let Some(node) = world.node(id) else { return };
    if updates.is_empty() && !(world.is_up(id) && node.state(id).is_listed()) {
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
    let mut belief = match updates.first().map(|update| update.was) {
        None => Belief::about(world.record.story.subject, node),
        Some(State::Alive) => Belief::Alive(0),
        Some(State::Suspect) => Belief::Suspect(0),
        Some(State::Dead) => Belief::Dead,
        Some(State::Unknown) => Belief::Nothing,
    };
    let mut since = start;
    for (until, next) in
        updates.iter().map(|update| (update.at, update.belief)).chain([(world.now, belief)])
    {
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
    let story = &world.record.story;
    let faulty = (Style::filled(tint(Token::Red)), Token::Red);
    let sound = (Style::filled(Token::Wash), Token::Soft);
    let mut since = story.began;
    let mut fault = world.fault_label(story.subject);
    if let Topic::Pause(until) = world.record.trace.topic {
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
