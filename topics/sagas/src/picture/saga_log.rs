//! Draws the order service as a card with a row for each order.
//!
//! An orchestrator's row has a pill for each of the three steps, joined by arrows forward and,
//! after a failure, back. In a choreography, the row is a single pill with the order's status.

use super::{CRASH_BADGE_RADIUS, colour, crash_mark, draw_order_disc, latest, machine_look};
use crate::model::books::{Line, Outcome, Repeat};
use crate::model::saga::{Node, Order, STEPS, Saga, Status, TIMEOUT};
use crate::subjects::ORDERS;
use crate::words;
use draw::scene::Token;
use sketch::sizes::{CARD_CORNER, MEDIUM, THICK};
use sketch::{Area, Em, Look, Place, Sketch, Style, Text, Track};

const MOST_ORDERS: usize = 4;
const MIN_ROW_HEIGHT: Em = Em(1.45);
const MAX_ROW_HEIGHT: Em = Em(2.1);
/// The width of a step, as a share of its row.
const STEP_SHARE: f32 = 0.205;
const MAX_STEP_WIDTH: Em = Em(8.0);
const TIMER_SIZE: Em = Em(1.4);

pub fn draw(sketch: &mut Sketch, area: Area, saga: &Saga) {
    let is_down = saga.is_down(Node::Orders);
    sketch.hit_area(area, ORDERS, words::leader(saga));
    sketch.rect(area, CARD_CORNER * sketch.em, machine_look(is_down).style());
    if is_down {
        sketch.failure_badge(area.top_right(), CRASH_BADGE_RADIUS * sketch.em);
    }

    let [head, body] =
        area.padded(0.0, sketch.space.small).rows(0.0, [sketch.lines(1), Track::rest()]);
    let room = ((body.h / (MIN_ROW_HEIGHT * sketch.em)) as usize).clamp(1, MOST_ORDERS);
    let shown = shown_orders(saga, room);
    let head = head.padded(CARD_CORNER * sketch.em + sketch.space.small, 0.0);
    write_head(sketch, head, saga, shown.len());
    for (index, order) in shown.iter().enumerate() {
        let row = body.row(index, shown.len()).padded(0.0, sketch.space.tiny);
        draw_order(sketch, row.flattened_to(MAX_ROW_HEIGHT * sketch.em), saga, *order);
    }
}

/// The card's title, and on the right how many orders are shown, or how the only one ended.
fn write_head(sketch: &mut Sketch, head: Area, saga: &Saga, shown: usize) {
    let hides_orders = shown < saga.orders.len();
    if hides_orders {
        let share = Text::soft(&format!("{shown} of {} orders", saga.orders.len()));
        sketch.label(share, Place::right_in(head.padded(sketch.space.large, 0.0)));
    } else if let [order] = saga.orders[..]
        && saga.is_orchestrated()
        && !order.status.is_open()
    {
        let status = Text::soft(&format!("order {}", words::status(order.status)));
        sketch.label(status.optional(), Place::right_in(head));
    }

    let remark = Text::soft(if !saga.is_orchestrated() {
        "hears only the last event"
    } else if !saga.rules.has_log {
        "log only in memory"
    } else if saga.downtime(Node::Orders).has_crashed {
        "saga log on disk"
    } else {
        ""
    });
    let name = Text::name(if saga.is_orchestrated() { "Orchestrator" } else { "Order service" });
    let title =
        name.then(crash_mark(saga.downtime(Node::Orders))).then(remark.optional_if(hides_orders));
    sketch.label(title, Place::left_in(head));
}

/// The oldest open orders, and the latest others if room is left.
fn shown_orders(saga: &Saga, room: usize) -> Vec<Order> {
    let numbers = |is_open: bool| {
        let orders = saga.orders.iter().filter(move |order| order.status.is_open() == is_open);
        orders.map(|order| order.number).collect::<Vec<_>>()
    };
    let mut shown = numbers(true);
    shown.truncate(room);
    shown.extend(latest(&numbers(false), room - shown.len()));
    saga.orders.iter().filter(|order| shown.contains(&order.number)).copied().collect()
}

fn draw_order(sketch: &mut Sketch, row: Area, saga: &Saga, order: Order) {
    let width = (STEP_SHARE * row.w).min(MAX_STEP_WIDTH * sketch.em);
    let [first, second, third] =
        [0, 1, 2].map(|step| row.column(step, STEPS.into()).narrowed_to(width));
    let number = row.left_part(first.x - row.x);
    if saga.orders.len() > 1 {
        draw_order_disc(sketch, number.inset(sketch.space.tiny).fitted(1.0), order.number);
    }

    let colour = colour(order.number);

    let status = Text::name(words::status(order.status));
    if !saga.is_orchestrated() || order.status == Status::Forgotten {
        let look = match order.status {
            Status::Stuck(_) | Status::Forgotten => Look::Ghost(Token::Red),
            Status::Complete => Look::Solid(colour),
            Status::Undone => Look::Tinted(colour),
            _ => Look::Ghost(colour),
        };
        return sketch.pill(row.padded(number.w, 0.0), look, status);
    }

    for (step, cell) in (0..STEPS).zip([first, second, third]) {
        let (look, word) = step_as_known(saga, order, step);
        sketch.pill(cell, look, Text::new(word));
    }
    draw_gap(sketch, Area::between(first.top_right(), second.bottom_left()), saga, order, 1);
    draw_gap(sketch, Area::between(second.top_right(), third.bottom_left()), saga, order, 2);
}

/// Fills the gap to the left of `step`: an arrow forward, an arrow back if the order has returned,
/// and the timer of a step that waits for its answer.
fn draw_gap(sketch: &mut Sketch, area: Area, saga: &Saga, order: Order, step: u8) {
    let colour = colour(order.number);
    let mut arrow_area = area.padded(sketch.space.tiny, 0.0);

    // A timer is on the left of its step. Step 0 has no gap there, so its timer is on its right.
    if let Status::Doing(awaited) | Status::Undoing(awaited) = order.status
        && awaited.max(1) == step
        && !saga.is_down(Node::Orders)
    {
        let size = (TIMER_SIZE * sketch.em).min(arrow_area.h).min(arrow_area.w / 2.0);
        let timer =
            if awaited == 0 { arrow_area.left_part(size) } else { arrow_area.right_part(size) };
        arrow_area = if awaited == 0 {
            arrow_area.right_part(arrow_area.w - size)
        } else {
            arrow_area.left_part(arrow_area.w - size)
        };
        draw_timer(sketch, timer.flattened_to(size).inset(MEDIUM), order);
    }

    let (look, _) = step_as_known(saga, order, step);
    let is_reached = look != Look::Down;
    if !is_reached {
        return;
    }
    let (previous_look, _) = step_as_known(saga, order, step - 1);
    let is_previous_still_done = previous_look == Look::Solid(colour);
    let has_returned = order.failed_step.is_some() && !is_previous_still_done;
    let arrow_area = arrow_area.padded(sketch.space.tiny, 0.0);
    let there = if has_returned { arrow_area.row(0, 2) } else { arrow_area };
    sketch.arrow(there.left_middle(), there.right_middle(), Style::line(colour, THICK));
    if has_returned {
        let back = arrow_area.row(1, 2);
        sketch.arrow(back.right_middle(), back.left_middle(), Style::line(Token::Ink, MEDIUM));
    }
}

fn draw_timer(sketch: &mut Sketch, ring: Area, order: Order) {
    let left = f32::from(order.timer) / f32::from(TIMEOUT);
    sketch.circle(ring.middle(), ring.w / 2.0, Style::filled(Token::Card));
    sketch.timer_ring(ring.middle(), ring.w / 2.0, left, colour(order.number));
}

/// The look and word of a step's pill, as the orchestrator knows it. The ledgers may say otherwise.
///
/// A step is `Down` if it was not reached, `Ghost` while it is awaited, `Solid` when it is done,
/// and `Tinted` when it has failed or is undone.
fn step_as_known(saga: &Saga, order: Order, step: u8) -> (Look, &'static str) {
    let words = words::of(saga.service(step));
    let colour = colour(order.number);
    match (order.status, order.failed_step) {
        (_, Some(failed)) if step == failed => {
            let is_refusal = |line: &Line| {
                line.order == order.number
                    && line.outcome == Outcome::Refused
                    && line.repeat == Repeat::First
            };
            let is_refused = saga.book(saga.service(step)).lines.iter().any(is_refusal);
            (Look::Tinted(Token::Red), if is_refused { "refused" } else { "gave up" })
        }
        (_, Some(failed)) if step > failed => (Look::Down, words.command),
        (Status::Doing(current), _) if step > current => (Look::Down, words.command),
        (Status::Doing(current), _) if step == current => (Look::Ghost(colour), words.command),
        (Status::Undoing(current), _) if step == current => (Look::Ghost(colour), words.undo),
        (Status::Stuck(current), _) if step == current => (Look::Ghost(Token::Red), words.undo),
        (Status::Undoing(current) | Status::Stuck(current), _) if step > current => {
            (Look::Tinted(colour), words.undone)
        }
        (Status::Undone, _) => (Look::Tinted(colour), words.undone),
        _ => (Look::Solid(colour), words.done),
    }
}
