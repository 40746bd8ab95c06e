//! The saga: the order service on top, the three services with their books below, and the messages
//! between them.

use super::{colour, latest, network, saga_log, services};
use crate::model::books::{Outcome, PRICE, Repeat, Service};
use crate::model::saga::{STEPS, Saga, Status};
use crate::{captions, words};
use sketch::sizes::THICK;
use sketch::{Em, Place, Sketch, Style, Text, Track};

/// The order service holds its name and two orders.
const LOWEST_ORDER_SERVICE: Em = Em(4.8);

const LOWEST_WIRES: Em = Em(4.0);

pub fn draw(sketch: &mut Sketch, saga: &Saga, travelled: f32) {
    let [parts, band] = sketch.stage().rows(sketch.em, [Track::rest(), sketch.note_row(1)]);
    let orders = Track::share(if saga.orders.len() > 1 { 1.6 } else { 1.0 })
        .at_least(LOWEST_ORDER_SERVICE * sketch.em);
    let [orders, wires, services] = parts.rows(
        0.0,
        [
            orders,
            Track::rest().at_least(LOWEST_WIRES * sketch.em),
            Track::share(if saga.is_orchestrated() { 3.0 } else { 2.0 }),
        ],
    );

    saga_log::draw(sketch, orders, saga);
    let note = match action_note(saga) {
        Some(text) => {
            sketch.label(text, Place::inside(band));
            None
        }
        None => note(saga),
    };
    for (step, column) in
        (0..STEPS).zip(services.grid(STEPS.into(), 1, sketch.space.medium).cells())
    {
        let latest_line = services::draw(sketch, column, saga, step);
        if let Some(((service, words), target)) = note.as_ref().zip(latest_line)
            && *service == saga.service(step)
        {
            sketch.note(band, Text::note(words), target);
        }
    }
    network::draw(sketch, wires, saga, travelled);
}

/// Stock alone: its entries from left to right, each under the customer who caused it.
pub fn draw_stock(sketch: &mut Sketch, saga: &Saga) {
    const PLACES: usize = 3;
    let [names, people, _, stock, band] = sketch.stage().rows(
        sketch.em / 2.0,
        [sketch.lines(1), Track::rest(), Track::share(0.5), Track::share(3.4), sketch.note_row(1)],
    );
    let stock = stock.split_bottom(sketch.em / 2.0).0.narrowed_to(2.6 * stock.h);
    let step = saga.step_of(Service::Stock);
    let books = services::draw_database(sketch, stock, saga, step);
    let mut newest = stock;
    for (place, line) in latest(&saga.book(Service::Stock).lines, PLACES).iter().enumerate() {
        let cell = books.column(place, PLACES);
        let colour = colour(line.order);
        let deed = if line.outcome == Outcome::Undone { "fails" } else { "asks" };
        sketch.label(
            Text::name(&format!("order {} {deed}", line.order)).ink(colour),
            Place::inside(cell.in_row(names)),
        );
        let customer = cell.in_row(people);
        sketch.person(customer.middle(), customer.h, colour);
        sketch.arrow(
            customer.bottom_middle().down(sketch.space.medium),
            cell.in_row(stock).top_middle(),
            Style::line(colour, THICK),
        );
        newest = services::draw_entry(sketch, cell, Service::Stock, *line, true);
    }

    let words = match note(saga) {
        Some((Service::Stock, words)) => words,
        _ => "Every order sees the same stock.".into(),
    };
    sketch.note(band, Text::note(&words), newest.bottom_middle());
}

/// What the latest action has done, or will do.
fn action_note(saga: &Saga) -> Option<Text> {
    if let Some(news) = saga.news.filter(|_| !saga.is_quiet()) {
        let captions::Caption { head, text, .. } = captions::of_saga(saga, news.happening);
        return Some(Text::note(&format!("{head}. {text}")).or(&format!("{head}.")));
    }
    Some(Text::note(&(words::armed(saga.next_fault?) + ".")))
}

/// The service that deserves the note: for money that it should not have, a repeated request, an
/// order that it found sold out, or else the latest commit.
fn note(saga: &Saga) -> Option<(Service, String)> {
    let payment = saga.book(Service::Payment);
    let mut failed = saga
        .orders
        .iter()
        .filter(|order| !order.status.is_open() && order.status != Status::Complete);
    if let Some(order) = failed.find(|order| payment.total_of(order.number) > 0) {
        let kept = payment.total_of(order.number) * PRICE;
        let status = words::status(order.status);
        return Some((
            Service::Payment,
            format!("Payment keeps ${kept}, but order {} is {status}.", order.number),
        ));
    }

    if let [.., refusal, release] = saga.book(Service::Stock).lines[..]
        && (refusal.outcome, release.outcome) == (Outcome::Refused, Outcome::Undone)
    {
        return Some((
            Service::Stock,
            format!("The item is back, too late for order {}.", refusal.order),
        ));
    }

    if let ([order], [_, refund]) = (&saga.orders[..], &payment.lines[..])
        && order.status == Status::Undone
        && (refund.outcome, refund.repeat) == (Outcome::Undone, Repeat::First)
    {
        return Some((Service::Payment, "A step failed, so the money goes back.".into()));
    }
    let ends_in_repeat = |service: &Service| {
        saga.book(*service).lines.last().is_some_and(|line| line.repeat != Repeat::First)
    };
    let service = (0..STEPS).map(|step| saga.service(step)).find(ends_in_repeat).or(saga.latest)?;
    Some((service, captions::of_line(service, *saga.book(service).lines.last()?) + "."))
}
