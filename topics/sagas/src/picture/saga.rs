//! Lays out the picture of a saga: the order service on top, the three services with their ledgers
//! below, the messages between them, and a one-sentence note at the bottom.

use super::{colour, latest, network, saga_log, services};
use crate::model::books::{Outcome, PRICE, Repeat, Service};
use crate::model::saga::{STEPS, Saga, Status};
use crate::{captions, words};
use sketch::sizes::THICK;
use sketch::{Em, Place, Sketch, Style, Text, Track};

/// The order service holds its name and two orders.
const MIN_ORDER_SERVICE_HEIGHT: Em = Em(4.8);

const MIN_WIRES_HEIGHT: Em = Em(4.0);

pub fn draw(sketch: &mut Sketch, saga: &Saga, travelled: f32) {
    let [parts, band] = sketch.stage().rows(sketch.em, [Track::rest(), sketch.note_row(1)]);
    let orders_weight = if saga.orders.len() > 1 { 1.6 } else { 1.0 };
    let services_weight = if saga.is_orchestrated() { 3.0 } else { 2.0 };
    let [orders, wires, services] = parts.rows(
        0.0,
        [
            Track::share(orders_weight).at_least(MIN_ORDER_SERVICE_HEIGHT * sketch.em),
            Track::rest().at_least(MIN_WIRES_HEIGHT * sketch.em),
            Track::share(services_weight),
        ],
    );
    saga_log::draw(sketch, orders, saga);

    // A note about the reader's action takes the place of one about a service.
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
        if let Some((service, words)) = &note
            && let Some(target) = latest_line
            && *service == saga.service(step)
        {
            sketch.note(band, Text::note(words), target);
        }
    }
    network::draw(sketch, wires, saga, travelled);
}

/// A close-up of the stock service: its entries from left to right, each under the customer who
/// caused it.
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
        let is_named = true;
        newest = services::draw_entry(sketch, cell, Service::Stock, *line, is_named);
    }

    let words = match note(saga) {
        Some((Service::Stock, words)) => words,
        _ => "Every order sees the same stock.".into(),
    };
    sketch.note(band, Text::note(&words), newest.bottom_middle());
}

/// What the latest action has done, or will do.
fn action_note(saga: &Saga) -> Option<Text> {
    if let Some(news) = saga.news
        && !saga.is_quiet()
    {
        let captions::Caption { head, text, .. } = captions::of_saga(saga, news.happening);
        return Some(Text::note(&format!("{head}. {text}")).or(&format!("{head}.")));
    }
    Some(Text::note(&(words::announce_armed_fault(saga.next_fault?) + ".")))
}

/// The most notable fact about a service, and that service.
fn note(saga: &Saga) -> Option<(Service, String)> {
    let payment = saga.book(Service::Payment);

    // Payment has kept the money of an order that failed.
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

    // Stock has refused an order just before another gave its item back.
    if let [.., refusal, release] = saga.book(Service::Stock).lines[..]
        && (refusal.outcome, release.outcome) == (Outcome::Refused, Outcome::Undone)
    {
        return Some((
            Service::Stock,
            format!("The item is back, too late for order {}.", refusal.order),
        ));
    }

    // The only order was charged, and then refunded.
    if let [order] = &saga.orders[..]
        && let [_charge, refund] = &payment.lines[..]
        && order.status == Status::Undone
        && (refund.outcome, refund.repeat) == (Outcome::Undone, Repeat::First)
    {
        return Some((Service::Payment, "A step failed, so the money goes back.".into()));
    }

    // Otherwise, describe a service's last line. One that is not an ordinary request comes first.
    let ends_in_repeat = |service: &Service| {
        saga.book(*service).lines.last().is_some_and(|line| line.repeat != Repeat::First)
    };
    let service = (0..STEPS).map(|step| saga.service(step)).find(ends_in_repeat).or(saga.latest)?;
    let line = *saga.book(service).lines.last()?;
    Some((service, captions::of_line(service, line) + "."))
}
