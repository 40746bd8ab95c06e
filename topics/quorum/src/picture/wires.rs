//! The wires between coordinators and replicas, and the messages on them.

use super::highlight;
use super::layout::{Desk, Layout};
use super::looks::{self, REPAIR};
use super::replicas;
use super::shown::{Form, Shown};
use crate::settings::Action;
use crate::types::{self, Message, MessageKind, Op, OpKind, has};
use draw::scene::{Ink, Subject, Token};
use sketch::sizes::{BADGE_RADIUS, DOT_RADIUS, MARK_ARM, MEDIUM, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Look, Path, Place, Point, Size, Sketch, Style, Text, faded};

/// A cubic Bézier curve, from the node that asks to the node that answers.
#[derive(Clone, Copy)]
struct Wire([Point; 4]);

impl Wire {
    fn upright(from: Point, to: Point) -> Wire {
        let bend = from.along(to, 0.35).y;
        Wire([from, Point::new(from.x, from.along(to, 0.6).y), Point::new(to.x, bend), to])
    }

    /// The part from the start up to a share.
    fn until(self, share: f32) -> Wire {
        let [a, b, c, d] = self.0;
        let first = a.along(b, share);
        let middle = b.along(c, share);
        let last = c.along(d, share);
        let second = first.along(middle, share);
        Wire([a, first, second, second.along(middle.along(last, share), share)])
    }

    fn at(self, share: f32) -> Point {
        self.until(share).0[3]
    }

    fn reversed(mut self) -> Wire {
        self.0.reverse();
        self
    }

    fn taken_by(self, message: &Message) -> Wire {
        if message.is_reply() { self.reversed() } else { self }
    }

    fn path(self) -> Path {
        let [from, first, second, to] = self.0;
        Path::at(from).curve_to(first, second, to)
    }
}

/// A message on its way.
pub struct Traveller<'a> {
    message: &'a Message,
    subject: Option<Subject>,
    at: Point,
    colour: Token,
}

/// The wire from a coordinator to the nth node. Wires leave the card in the order of the nodes, so
/// that none cross.
fn wire(shown: &Shown, layout: &Layout, desk: &Desk, nth: usize, disk: Area) -> Wire {
    let card = desk.card;
    let count = layout.stands.len();
    let is_far = |disk: Area| {
        desk.kind == OpKind::Write
            && shown.rival.is_none()
            && disk.middle().x > card.right() + 1.5 * card.h
    };
    let ports = layout.stands.iter().filter(|stand| !is_far(stand.disk)).count();
    let port = card.padded(0.04 * card.w, 0.0).column(nth, ports.max(1));
    if desk.kind == OpKind::Read {
        return Wire::upright(port.top_middle(), disk.bottom_middle().down(THICK));
    }
    if shown.rival.is_some() {
        return Wire::upright(
            port.bottom_middle(),
            disk.point(if desk.person.x < card.x { 0.3 } else { 0.7 }, 0.0),
        );
    }
    let to = disk.top_middle().up(THICK);
    if !is_far(disk) {
        return Wire::upright(port.bottom_middle(), to);
    }
    let from = card.point(1.0, 0.45 + 0.9 * (count - 1 - nth).min(count / 2) as f32 / count as f32);
    let corner = Point::new(to.x, from.y);
    Wire([from, from.along(corner, 0.7), to.along(corner, 0.7), to])
}

/// Draws the wires, and returns the messages that are to be drawn on top of everything else.
pub fn draw<'a>(sketch: &mut Sketch, shown: &Shown<'a>, layout: &Layout<'a>) -> Vec<Traveller<'a>> {
    let mut travellers = Vec::new();
    for desk in &layout.desks {
        let mut wires = Vec::new();
        for (nth, stand) in layout.stands.iter().enumerate() {
            let wire = wire(shown, layout, desk, nth, stand.disk);
            wires.push((stand.node, wire));
            match desk.op.filter(|op| has(op.asked, stand.node)) {
                Some(op) => draw_exchange(sketch, shown, op, stand.node, wire, &mut travellers),
                None if shown.form == Form::Crowd => sketch.path(&wire.path(), quiet(desk.colour)),
                None if shown.write.is_none()
                    && shown.world.replicas(shown.key).contains(&stand.node) =>
                {
                    sketch.path(&wire.path(), Style::line(Token::Line, THIN));
                }
                None => {}
            }
        }
        if shown.rival.is_none() || desk.kind == OpKind::Read {
            draw_other_operations(sketch, shown, desk, &wires);
        }
    }
    draw_background(sketch, shown, layout, &mut travellers);
    travellers
}

fn quiet(colour: Token) -> Style {
    Style::line(Ink::with_alpha(colour, 80), THIN)
}

/// What has passed between a coordinator and one replica. The arrow shows the way of the price, and
/// is thick if the replica's answer counted.
fn draw_exchange<'a>(
    sketch: &mut Sketch,
    shown: &Shown,
    op: &'a Op,
    node: types::NodeId,
    wire: Wire,
    travellers: &mut Vec<Traveller<'a>>,
) {
    let colour = looks::colour(op.kind, op.client);
    for (index, message) in
        op.messages.iter().enumerate().filter(|(_, it)| it.replica() == Some(node))
    {
        let is_repair = matches!(message.kind, MessageKind::Repair | MessageKind::RepairAck);
        let (wire, colour) = if is_repair {
            (Wire(wire.0.map(|it| it.right(sketch.em))), REPAIR)
        } else {
            (wire, colour)
        };
        let way = wire.taken_by(message);
        let is_ack = matches!(message.kind, MessageKind::Ack | MessageKind::RepairAck);
        let is_counted = has(op.counted, node);
        let style = match message.kind {
            MessageKind::Repair => Some(Style::line(colour, THICK)),
            _ if message.is_write() => {
                Some(Style::line(colour, if is_counted { THICK } else { THIN }))
            }
            MessageKind::Response | MessageKind::Digest if is_counted => {
                Some(Style::line(colour, THICK))
            }
            _ if message.is_lost(shown.at) => Some(Style::line(faded(colour), THIN)),
            _ => None,
        };
        match style {
            Some(style) => draw_trail(sketch, shown, message, way, style),
            None if message.is_in_flight(shown.at) && !is_ack => {
                sketch.path(&way.path(), quiet(colour))
            }
            None => {}
        }
        if message.is_in_flight(shown.at) {
            let at = way.at(shown.world.progress(message, shown.at));
            travellers.push(Traveller {
                message,
                subject: highlight::message(op.id, index),
                at,
                colour,
            });
        } else if message.kind == MessageKind::Repair && message.lost.is_none() {
            let beside =
                Place::starting_at(Point { y: way.at(0.3).y, ..way.at(0.6) }.right(sketch.em));
            sketch.label(
                Text::tag("repair", Look::Tinted(REPAIR)).optional(),
                beside.or(Place::at(way.at(0.4))),
            );
        }
    }
}

/// An arrow that is solid as far as its message has come, and ends in a cross if the message is
/// lost.
fn draw_trail(sketch: &mut Sketch, shown: &Shown, message: &Message, way: Wire, style: Style) {
    const CLEAR_OF_ENDS: f32 = 0.2;
    /// A wire from below ends behind the tag that says what is wrong with its node.
    const CLEAR_OF_TAG: f32 = 0.6;
    let share = shown.world.progress(message, shown.at);
    if message.is_lost(shown.at) {
        let rises = way.at(1.0).y < way.at(0.0).y;
        let share =
            share.min(1.0 - if rises { CLEAR_OF_TAG } else { CLEAR_OF_ENDS }).max(CLEAR_OF_ENDS);
        sketch.path(&way.until(share).path(), style);
        sketch.path(&way.path(), quiet(Token::Soft).dashed());
        sketch.cross(way.at(share), MARK_ARM * sketch.em);
    } else if message.is_in_flight(shown.at) {
        sketch.path(&way.until(share).path(), style);
        sketch.path(&way.reversed().until(1.0 - share).path(), style.dashed());
    } else {
        sketch.arrow_along(&way.path(), style);
    }
}

fn draw_other_operations(
    sketch: &mut Sketch,
    shown: &Shown,
    desk: &Desk,
    wires: &[(types::NodeId, Wire)],
) {
    let is_other = |op: &Op| {
        op.pending_events > 0 && op.kind == desk.kind && desk.op.is_none_or(|own| own.id != op.id)
    };
    let messages = shown.world.ops.iter().filter(|op| is_other(op)).flat_map(|op| &op.messages);
    let dots = messages.filter(|message| message.is_in_flight(shown.at)).filter_map(|message| {
        let (_, wire) = wires.iter().find(|(node, _)| message.replica() == Some(*node))?;
        Some(wire.taken_by(message).at(shown.world.progress(message, shown.at)))
    });
    sketch.dots(dots, DOT_RADIUS * sketch.em, faded(desk.colour));
}

/// Hints and anti-entropy, in arcs from disk to disk. The latest price that each node got in this
/// way leaves a trail.
fn draw_background<'a>(
    sketch: &mut Sketch,
    shown: &Shown<'a>,
    layout: &Layout,
    travellers: &mut Vec<Traveller<'a>>,
) {
    let mut reached = 0;
    for message in shown.background().filter(|message| !message.is_reply()) {
        let (types::Endpoint::Node(from), types::Endpoint::Node(to)) = (message.from, message.to)
        else {
            continue;
        };
        let Some((sender, receiver)) = layout.disk(from).zip(layout.disk(to)) else { continue };
        let is_above = shown.form == Form::Tree;
        let (edge, bow) =
            if is_above { (0.0, layout.middle.y) } else { (1.0, layout.middle.bottom()) };
        let [start, end] = [sender, receiver].map(|disk| disk.point(0.5, edge));
        let way = Wire([start, Point::new(start.x, bow), Point::new(end.x, bow), end]);
        if message.is_in_flight(shown.at) {
            let at = way.at(shown.world.progress(message, shown.at));
            travellers.push(Traveller { message, subject: None, at, colour: REPAIR });
        } else if message.versions.is_empty() || message.lost.is_some() || has(reached, to) {
            continue;
        } else {
            let name = if message.kind == MessageKind::Replay { "hint" } else { "repair" };
            sketch.label(Text::tag(name, Look::Tinted(REPAIR)).optional(), Place::at(way.at(0.5)));
        }
        reached |= 1 << to;
        draw_trail(sketch, shown, message, way, Style::line(REPAIR, THICK));
    }
}

/// Each message carries its content. One that would cover another is only a dot.
pub fn draw_travellers(
    sketch: &mut Sketch,
    shown: &Shown,
    layout: &Layout,
    travellers: &[Traveller],
) {
    let radius = DOT_RADIUS * sketch.em;
    travellers.iter().for_each(|it| sketch.circle(it.at, radius, Style::filled(it.colour)));
    let mut taken: Vec<Area> = Vec::new();
    let mut is_explained = false;
    let plates = replicas::name_plates(sketch, shown, layout);
    for &Traveller { message, subject, at, colour } in travellers.iter().rev() {
        let is_price = !message.versions.is_empty() && message.kind != MessageKind::Digest;
        let words = match message.kind {
            MessageKind::Ack | MessageKind::RepairAck => String::new(),
            MessageKind::Read | MessageKind::DigestRead => "?".into(),
            MessageKind::Digest | MessageKind::Merkle => "#".into(),
            _ => looks::tag_text(&shown.world.naming, &message.versions),
        };
        let disc = Area::of_disc(at, 0.45 * (PILL_HEIGHT * sketch.em));
        let area = if is_price { sketch.price_tag_at(at, &words) } else { disc };
        let area = sketch.inside(clear_of_ends(layout, clear_of_plates(&plates, area)));
        if let Some(subject) = subject {
            sketch.hit_area(area, subject, &highlight::message_name(shown.world, message));
        }
        if let Some(node) = message.replica().filter(|_| shown.world.can_hold(message)) {
            sketch.handle(
                area,
                &format!("Hold up the write to {}", shown.world.naming.node(node)),
                &Action::Hold(u32::from(node) + 1),
            );
        }
        if taken.iter().any(|other| other.overlaps(area.inset(MEDIUM))) {
            continue;
        }
        taken.push(area);
        if is_price && shown.world.naming.is_plain {
            looks::price_tag(
                sketch,
                &shown.world.naming,
                area,
                1.0,
                &words,
                shown.look_of(&message.versions),
            );
        } else if is_price {
            sketch.price_tag(area, &words, shown.look_of(&message.versions));
        } else {
            sketch.pill(area, Look::Tinted(colour), Text::new(&words).optional());
        }
        if words.is_empty() {
            looks::tick(sketch, area, colour);
        }
        if shown.world.is_held(message, shown.at) {
            let radius = BADGE_RADIUS * sketch.em;
            sketch
                .pause_badge(sketch.disc_inside(area.right_middle().right(radius), radius), radius);
        } else if message.is_write()
            && !is_explained
            && shown.write.is_some_and(|op| op.completed.is_some())
        {
            is_explained = true;
            let text = Text::new(if sketch.size == Size::Phone {
                "on its way"
            } else {
                "still on its way"
            })
            .small()
            .ink(colour)
            .optional();
            let over = |point: Point| Place::starting_at(point.up(sketch.em));
            let place =
                over(area.top_middle()).or(over(area.top_right())).or(Place::right_of(area));
            sketch.label(text, place);
        }
    }
}

/// Moves a message above or below the name of a data centre that would cover it.
fn clear_of_plates(plates: &[Area], area: Area) -> Area {
    match plates.iter().find(|plate| plate.overlaps(area)) {
        None => area,
        Some(plate) if area.middle().y < plate.middle().y => Area { y: plate.y - area.h, ..area },
        Some(plate) => Area { y: plate.bottom(), ..area },
    }
}

/// Moves a message off the card or the disk that it is leaving or reaching.
fn clear_of_ends(layout: &Layout, area: Area) -> Area {
    let mut ends = layout
        .desks
        .iter()
        .map(|desk| desk.card)
        .chain(layout.stands.iter().map(|stand| stand.disk));
    match ends.find(|end| end.overlaps(area)) {
        None => area,
        Some(end) if area.middle().y < end.y + 1.0 => Area { y: end.y - area.h, ..area },
        Some(end) if area.middle().y > end.bottom() - 1.0 => Area { y: end.bottom(), ..area },
        Some(end) => Area { x: end.right(), ..area },
    }
}
