//! Chooses the picture of the pattern that runs (saga, outbox or event log), and has the colours
//! and small shapes that the three pictures share.

mod event_log;
mod network;
mod outbox;
mod saga;
mod saga_log;
mod services;
mod tables;

use crate::model::Downtime;
use crate::shop::{Cause, Shop};
use crate::{Settings, World};
use draw::scene::{Scene, Token};
use explainer::{Drawing, Part, View};
use sim::Micros;
use sketch::sizes::{MEDIUM, THIN};
use sketch::{Area, Em, Look, Path, Place, Sketch, Style, Text, WIRE, hue};

const ORDER_DISC_RADIUS: Em = Em(0.75);
const CRASH_BADGE_RADIUS: Em = Em(0.7);
const VAN_ASPECT: f32 = 1.5;
const ENVELOPE_ASPECT: f32 = 1.35;

explainer::parts! {
    pub enum Extra {
        OnlyStock = Part::for_steps("only-stock"),
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let moment = &self.moment();
        let mut sketch = Sketch::new(view);

        // How far messages have got on their wires, from 0 to 1. They move only during a beat.
        let is_beat = moment.step().is_some_and(|step| step.detail == Cause::Beat);
        let travelled = if is_beat { moment.motion() } else { 1.0 };
        match (moment.before, moment.after) {
            (_, Shop::Saga(saga)) if view.parts.has(Extra::OnlyStock) => {
                saga::draw_stock(&mut sketch, saga)
            }
            (_, Shop::Saga(saga)) => saga::draw(&mut sketch, saga, travelled),
            (_, Shop::Outbox(outbox)) => outbox::draw(&mut sketch, outbox, travelled),
            (Shop::EventLog(before), Shop::EventLog(log)) => {
                let position = draw::motion::lerp(
                    before.position as f32,
                    log.position as f32,
                    moment.motion(),
                );
                event_log::draw(&mut sketch, log, position);
            }
            _ => {}
        }
        sketch.finish()
    }
}

/// The colour of an order. Orders are numbered from 1.
fn colour(order: u32) -> Token {
    hue(order.saturating_sub(1) as usize)
}

/// The last items, as many as there is room for.
fn latest<T>(items: &[T], room: usize) -> &[T] {
    &items[items.len().saturating_sub(room)..]
}

/// The arrows between the parts.
fn wire_style() -> Style {
    Style::line(WIRE, MEDIUM)
}

fn machine_look(is_down: bool) -> Look {
    if is_down { Look::Down } else { Look::Plain }
}

/// The label "down" or "restarted" for a component. It is empty if the component has never crashed.
fn crash_mark(downtime: Downtime) -> Text {
    let word = if !downtime.has_crashed {
        ""
    } else if downtime.is_down() {
        "down"
    } else {
        "restarted"
    };
    Text::name(word).small().ink(Token::Red)
}

/// A delivery van, which represents a shipped parcel, in the middle of `room`.
fn draw_van(sketch: &mut Sketch, room: Area, look: Look, number: &str) {
    const OUTLINE: [(f32, f32); 7] = [
        (0.0, 0.8),
        (0.0, 0.05),
        (0.64, 0.05),
        (0.64, 0.27),
        (0.85, 0.27),
        (1.0, 0.53),
        (1.0, 0.8),
    ];

    let van = room.fitted(VAN_ASPECT);
    sketch.path(&Path::in_area(van, &OUTLINE).close(), look.style());
    let tyre = if matches!(look, Look::Solid(_)) { Token::Ink } else { Token::Soft };
    for axle in [van.point(0.22, 0.83), van.point(0.78, 0.83)] {
        sketch.circle(axle, 0.16 * van.h, Style::filled(tyre).outlined(Token::Card, THIN));
    }

    let load = Area::between(van.point(0.0, 0.1), van.point(0.64, 0.64));
    sketch.label(Text::name(number).ink(look.text()).shrinking().optional(), Place::inside(load));
}

/// An order's number on a disc of its colour.
fn draw_order_disc(sketch: &mut Sketch, area: Area, order: u32) {
    let radius = (area.h / 2.0).min(ORDER_DISC_RADIUS * sketch.em);
    sketch.circle(area.middle(), radius, Style::filled(colour(order)));
    sketch.label(
        Text::name(&order.to_string()).small().ink(colour(order).text_on()),
        Place::at(area.middle()),
    );
}
