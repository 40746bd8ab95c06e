//! Draws how an order's event gets from the order service to shipping.
//!
//! With an outbox, the top row has the service (a gear), its database and the relay (another gear).
//! With a dual write, the service takes the relay's place. Below, events are envelopes that move
//! leftwards through the broker (a pipe) to shipping, where each parcel is a van.

use super::{
    ENVELOPE_ASPECT, VAN_ASPECT, colour, crash_mark, draw_order_disc, draw_van, latest,
    machine_look, tables, wire_style,
};
use crate::model::Downtime;
use crate::model::outbox::{Handling, Outbox, Publish, Relay};
use crate::model::tables::State;
use crate::subjects::{BROKER, ORDERS, RELAY, SHIPPING};
use draw::motion::lerp;
use draw::scene::{Subject, Token};
use sketch::sizes::{CARD_CORNER, ICON, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, WIRE};

/// The database holds its name, two rows and its log.
const MIN_DATABASE_HEIGHT: Em = Em(10.5);
const MIN_SIDE_WIDTH: Em = Em(5.2);
/// A gear's size, as a share of its column.
const GEAR_SHARE: f32 = 0.6;
const MAX_PIPE_HEIGHT: Em = Em(7.0);
/// The width of the ellipse at the end of the broker's pipe, as a share of its height.
const PIPE_END: f32 = 0.3;
const TRAVELLING_HEIGHT: Em = Em(1.9);
// Where an event is on its way to the broker, as shares of the arrow.
const DEPARTURE: f32 = 0.2;
const ARRIVAL: f32 = 0.7;
const MOST_PARCELS: usize = 9;
const MIN_VAN_HEIGHT: Em = Em(1.5);

pub fn draw(sketch: &mut Sketch, outbox: &Outbox, travelled: f32) {
    let top = Track::share(3.0).at_least(MIN_DATABASE_HEIGHT * sketch.em);
    let [top, band, bottom] =
        sketch.stage().rows(sketch.em / 2.0, [top, sketch.note_row(2), Track::share(1.8)]);
    let bottom = bottom.split_top(sketch.space.medium).1;
    let side = Track::rest().at_least(MIN_SIDE_WIDTH * sketch.em);
    let [left, middle, right] = top.columns(0.0, [side, Track::share(3.0), side]);
    let [shipping, broker] = bottom.columns(sketch.space.huge, [Track::rest(), Track::share(1.5)]);

    let has_relay = outbox.publish.has_relay();
    let database = if has_relay { middle } else { shipping.in_row(middle) };
    let service = gear_in(left, 0.0);
    let sender = gear_in(right, 1.0);
    tables::draw(sketch, database, outbox);
    let (pipe, newest) = draw_broker(sketch, broker, outbox);
    draw_shipping(sketch, shipping, outbox);
    sketch.arrow(pipe.left_middle(), shipping.in_row(pipe).right_middle(), wire_style());

    // The arrow down to the broker is drawn as broken if a dual write has lost an event.
    let from = sender.bottom_middle();
    let to = sender.in_row(pipe).top_middle();
    let is_broken = !has_relay && !outbox.lost().is_empty() && outbox.travelling.is_empty();
    if is_broken {
        sketch.arrow(from, to, Style::line(Token::Red, THIN).dashed());
        sketch.failure_badge(from.along(to, DEPARTURE), sketch.em);
    } else {
        sketch.arrow(from, to, wire_style());
    }

    let height = TRAVELLING_HEIGHT * sketch.em;
    let envelope_at = |share| Area::around(from.along(to, share), ENVELOPE_ASPECT * height, height);
    for id in &outbox.travelling {
        sketch.envelope(
            envelope_at(lerp(DEPARTURE, ARRIVAL, travelled)),
            Look::Solid(colour(*id)),
            &id.to_string(),
        );
    }

    if has_relay {
        draw_service(sketch, service, outbox);
        sketch.arrow(service.right_middle(), database.left_middle(), wire_style());
        draw_relay(sketch, sender, database, outbox);
    } else {
        draw_service(sketch, sender, outbox);
        draw_dual_write(sketch, sender, database, envelope_at(DEPARTURE), outbox.publish);
    }
    if let Some((words, target)) = note(outbox, database.bottom_middle(), newest) {
        sketch.note(band.left_part(envelope_at(0.0).x - band.x), Text::note(&words), target);
    }
}

/// The gear of a side column. It leans to the left edge at `side` 0 and to the right one at 1, to
/// leave its arrow room.
fn gear_in(column: Area, side: f32) -> Area {
    const OFF_CENTRE: f32 = 0.03;
    let size = (GEAR_SHARE * column.w).min(column.h / 2.0);
    Area::around(column.point(lerp(0.5 - OFF_CENTRE, 0.5 + OFF_CENTRE, side), 0.5), size, size)
}

/// A process as a gear, under its name or, if the name does not fit, its short name.
fn draw_gear(
    sketch: &mut Sketch,
    gear: Area,
    subject: Subject,
    [name, short]: [&str; 2],
    downtime: Downtime,
) {
    sketch.hit_area(gear, subject, name);
    sketch.gear(gear.middle(), gear.w / 2.0, 0.0, machine_look(downtime.is_down()));
    let width =
        (gear.w / GEAR_SHARE - sketch.em).max(MIN_SIDE_WIDTH * sketch.em + sketch.space.medium);
    sketch.label(
        crash_mark(downtime).over(Text::name(name).or(short)),
        Place::above(gear).within(width),
    );
}

fn draw_service(sketch: &mut Sketch, gear: Area, outbox: &Outbox) {
    draw_gear(sketch, gear, ORDERS, ["Order service", "Service"], outbox.service_downtime);
}

/// The arrow from the service to the database, and labels with the order of the two writes.
fn draw_dual_write(
    sketch: &mut Sketch,
    service: Area,
    database: Area,
    departure: Area,
    order: Publish,
) {
    let [commit, publish] = if order == Publish::CommitFirst {
        ["1. commit", "2. publish"]
    } else {
        ["2. commit", "1. publish"]
    };
    sketch.arrow(service.left_middle(), database.right_middle(), wire_style());
    sketch.label(
        Text::soft(commit),
        Place::above(Area::between(service.left_middle(), database.right_middle())),
    );
    sketch.label(Text::soft(publish), Place::left_of(departure));
}

/// The relay, with the event that it holds or the id above which it polls.
fn draw_relay(sketch: &mut Sketch, gear: Area, database: Area, outbox: &Outbox) {
    /// Where the write-ahead log is, as a share of the database's height.
    const LOG: f32 = 0.82;
    /// The room for a label inside the gear, as a share of its size.
    const HUB: f32 = 0.8;
    let reads_log = outbox.publish == Publish::Cdc;
    draw_gear(
        sketch,
        gear,
        RELAY,
        [if reads_log { "CDC relay" } else { "Relay" }, "Relay"],
        outbox.relay_downtime,
    );

    let source = if reads_log { database.point(1.0, LOG) } else { database.right_middle() };
    sketch.arrow(source, gear.middle().towards(source, gear.w / 2.0), wire_style());
    if let Relay::Publishing(id) | Relay::Acknowledged(id) = outbox.relay {
        draw_order_disc(sketch, gear, id);
    } else if outbox.publish == Publish::LastId && !outbox.relay_downtime.is_down() {
        let bound = format!("> {}", outbox.tables.last_id);
        sketch.label(
            Text::name(&format!("id {bound}")).or(&bound).shrinking(),
            Place::inside(gear.scaled(HUB)),
        );
    }
}

/// Returns the pipe, and the upper edge of the newest event or of the gap that a lost one leaves.
fn draw_broker(sketch: &mut Sketch, area: Area, outbox: &Outbox) -> (Area, Option<Point>) {
    /// An envelope's height, as a share of the pipe's.
    const FILLED: f32 = 0.66;
    /// A duplicate must be seen beside its original.
    const FEWEST_PLACES: usize = 2;
    let pipe = Track::rest().at_most(MAX_PIPE_HEIGHT * sketch.em);
    let [pipe, caption] =
        area.padded(0.0, sketch.space.small).rows(sketch.space.tiny, [pipe, sketch.lines(1)]);
    let end = PIPE_END * pipe.h;
    let tube = Path::default()
        .arc(pipe.left_part(end), 0.5, 1.0)
        .arc(pipe.right_part(end), 0.0, 0.5)
        .close();
    sketch.hit_area(pipe, BROKER, "The broker");
    sketch.path(&tube, Style::filled(Token::Wash).outlined(WIRE, THIN));
    sketch.path(
        &Path::default().arc(pipe.left_part(end), 0.0, 1.0),
        Style::filled(Token::Card).outlined(WIRE, THIN),
    );
    sketch.label(Text::name("Broker"), Place::inside(caption));

    // Events that shipping has handled are pale. A lost one is a red outline at the end.
    let mut events = Vec::new();
    for (index, &id) in outbox.broker.iter().enumerate() {
        let is_handled = index < outbox.handled.len();
        let look = if is_handled { Look::Tinted(colour(id)) } else { Look::Solid(colour(id)) };
        events.push((id, look));
    }
    if let Some(&id) = outbox.lost().first() {
        events.push((id, Look::Ghost(Token::Red)));
    }
    let queue = pipe
        .padded(end + sketch.space.small, 0.0)
        .flattened_to((FILLED * pipe.h).max(ICON * sketch.em));
    let room =
        ((queue.w / (ENVELOPE_ASPECT * queue.h + sketch.space.medium)) as usize).max(FEWEST_PLACES);
    let mut newest = None;
    for (place, (id, look)) in latest(&events, room).iter().enumerate() {
        let envelope =
            queue.column(place, room).padded(sketch.space.small, 0.0).fitted(ENVELOPE_ASPECT);
        sketch.envelope(envelope, *look, &id.to_string());
        if matches!(look, Look::Ghost(_)) {
            sketch.label(
                Text::name("lost").small().ink(Token::Red).optional(),
                Place::right_of(envelope),
            );
        }
        newest = Some(envelope.top_middle());
    }
    (pipe, newest)
}

/// A van for each parcel, and an empty envelope for each duplicate that was ignored.
fn draw_shipping(sketch: &mut Sketch, area: Area, outbox: &Outbox) {
    sketch.hit_area(area, SHIPPING, "Shipping");
    sketch.rect(area, CARD_CORNER * sketch.em, Look::Plain.style());
    let [head, yard] = area.inset(sketch.space.small).rows(0.0, [sketch.lines(1), Track::rest()]);
    sketch.label(Text::name("Shipping"), Place::inside(head));

    let shown = latest(&outbox.handled, MOST_PARCELS);
    let phantoms = outbox.phantoms();
    if shown.is_empty() {
        return draw_van(sketch, yard.inset(sketch.em), Look::Ghost(Token::Soft), "");
    }

    let columns = shown.len().div_ceil(2).clamp(2, 3).min(shown.len());
    let places = yard.grid(columns, shown.len().div_ceil(columns), sketch.space.tiny);
    for ((id, handling), place) in shown.iter().zip(places.cells()) {
        let (look, word) = match handling {
            Handling::Shipped if phantoms.contains(id) => (Look::Solid(Token::Red), "no order"),
            Handling::Shipped => (Look::Solid(colour(*id)), "shipped"),
            Handling::Skipped => (Look::Ghost(Token::Soft), "ignored"),
            Handling::ShippedAgain => (Look::Solid(Token::Red), "again"),
        };
        let icon = Track::rest().at_least(MIN_VAN_HEIGHT * sketch.em).at_most(place.w / VAN_ASPECT);
        let [icon, caption] = place.rows(0.0, [icon, sketch.lines(1).optional()]);
        let icon = icon.padded(sketch.space.small, sketch.space.tiny);
        if *handling == Handling::Skipped {
            sketch.envelope(icon.fitted(ENVELOPE_ASPECT), look, &id.to_string());
        } else if outbox.expected_orders() == 1 {
            draw_van(sketch, icon, look, "");
        } else {
            draw_van(sketch, icon, look, &id.to_string());
        }
        sketch.label(Text::new(word).small().optional_if(places.rows > 1), Place::inside(caption));
    }
}

/// The sentence between the two rows, and where it points: to the database, or to the newest event
/// in the broker.
fn note(outbox: &Outbox, database: Point, newest: Option<Point>) -> Option<(String, Point)> {
    if let Some(id) = outbox.lost().first() {
        return Some((
            format!("Order {id} is committed, but its event will never be published."),
            newest?,
        ));
    }

    if let Some(id) = outbox.phantoms().first() {
        return Some((format!("Order {id} was rolled back, but its event is out."), database));
    }
    if let Some((id, earlier)) = outbox.broker.split_last()
        && earlier.contains(id)
    {
        return Some((format!("The relay has published event {id} again."), newest?));
    }

    let has_relay = outbox.publish.has_relay();
    let open = outbox.tables.rows.iter().find(|row| row.state == State::Open);
    if let Some(id) = open.map(|row| row.id) {
        let words = if has_relay {
            format!("One open transaction holds order {id} and event {id}.")
        } else {
            format!("The open transaction holds only order {id}.")
        };
        return Some((words, database));
    }

    if has_relay && outbox.broker.is_empty() {
        let row = outbox.tables.rows.last()?;
        let id = row.id;
        let fate = if row.state == State::Committed { "committed" } else { "rolled back" };
        return Some((format!("Order {id} and event {id} were {fate} together."), database));
    }

    let words = if has_relay && outbox.service_downtime.is_down() {
        "The service is down, but the relay has sent its event.".into()
    } else {
        format!("Event {} has reached the broker.", outbox.broker.last()?)
    };
    Some((words, newest?))
}
