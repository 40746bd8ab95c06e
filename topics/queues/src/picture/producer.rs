//! Draws the producer, to the right of the queue's pipe. Between the two is a heap of the messages
//! that a full queue holds back or has refused.

use super::Moment;
use super::envelopes::{self, Front, Shelf};
use super::layout::Layout;
use crate::settings::{Action, Overflow};
use draw::motion::ease;
use draw::scene::Token;
use explainer::grouped;
use sim::{MS, Micros};
use sketch::sizes::{ICON, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

const BOUNCING: Micros = 350 * MS;

pub fn draw(sketch: &mut Sketch, moment: Moment, layout: &Layout) {
    const MAX_PERSON_SIZE: Em = Em(3.2);
    let Sketch { em, space, .. } = *sketch;
    let area = layout.producer;
    let colour = if moment.broker.blocked.is_empty() { Token::Soft } else { Token::Orange };
    let [person, name] =
        area.rows(space.tiny, [Track::rest().at_most(MAX_PERSON_SIZE * em), Track::fixed(em)]);
    let person = person.fitted(1.0);
    sketch.hit_area(area, flow::Place::Clients.subject(), "Producer");
    sketch.person(person.middle(), person.h, colour);
    sketch.label(Text::name("Producer").small(), Place::at(name.middle()));
    sketch.action_button(person, "Send a burst", &Action::Burst(20));

    let has_heap = !layout.turned_away_area.is_empty() && turned_away(moment) > 0;
    for queue in &layout.queues {
        let tip = queue.mouth().right(if moment.is_close_up() { em - THIN } else { space.medium });
        if queue.index > 0 {
            // The arrow to a second subscriber's queue goes down and around.
            let start = area.bottom_middle().down(space.small);
            sketch.arrow_along(
                &Path::rounded(&[start, Point { x: start.x, ..tip }, tip], em),
                Style::line(WIRE, THIN),
            );
        } else if !has_heap {
            sketch.arrow(area.left_middle().right(em / 2.0), tip, Style::line(WIRE, THIN));
        }
    }
    if has_heap {
        draw_turned_away(sketch, moment, layout.turned_away_area);
    }
}

/// How many messages are held back now, or have been refused so far.
fn turned_away(moment: Moment) -> usize {
    match moment.settings.overflow {
        Overflow::Block => moment.broker.blocked.len(),
        _ => moment.broker.queues[0].refused.count,
    }
}

fn draw_turned_away(sketch: &mut Sketch, moment: Moment, area: Area) {
    const LEAST_CAPACITY: usize = 12;
    let count = turned_away(moment);
    let (colour, fate, front) = match moment.settings.overflow {
        Overflow::Block => (Token::Orange, "held back", Front::Left),
        _ => (Token::Red, "refused", Front::Right),
    };
    let (heap, words) = area.split_bottom(sketch.em + sketch.space.tiny);
    let shelf = Shelf::holding(count.max(LEAST_CAPACITY), heap, front);
    shelf.fill_small(sketch, count, &mut std::iter::repeat(colour));
    let number = grouped(count as i64);
    let text = Text::name(&format!("{number} {fate}")).or(&number).small().ink(colour);
    sketch.label(text, Place::inside(words.padded(-sketch.space.medium, 0.0)));

    // The latest refused message bounces off the pipe onto the heap.
    if let Some((at, request)) = moment.broker.queues[0].refused.latest
        && moment.now < at + BOUNCING
    {
        let place =
            heap.left_middle().along(shelf.place(count - 1), ease(moment.progress(at, BOUNCING)));
        envelopes::draw(
            sketch,
            place,
            heap.h.min(ICON * sketch.em),
            Look::Solid(Token::Red),
            request.id,
        );
    }
}
