//! Draws the *wires*, which are curves between a coordinator's card and the replicas' disks, and
//! the messages that move along them. The writer's card is above the disks, and the reader's is
//! below. A `share` is a position along a wire, from 0 to 1.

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
    /// An S-shaped wire that leaves and arrives vertically.
    fn upright(from: Point, to: Point) -> Wire {
        let bend = from.along(to, 0.35).y;
        Wire([from, Point::new(from.x, from.along(to, 0.6).y), Point::new(to.x, bend), to])
    }

    /// The part from the start up to `share`, by de Casteljau's construction.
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

    /// The wire in the direction in which a message travels.
    fn taken_by(self, message: &Message) -> Wire {
        if message.is_reply() { self.reversed() } else { self }
    }

    fn path(self) -> Path {
        let [from, first, second, to] = self.0;
        Path::at(from).curve_to(first, second, to)
    }
}

/// A message in flight, with its position on the screen.
pub struct MovingMessage<'a> {
    message: &'a Message,
    subject: Option<Subject>,
    at: Point,
    colour: Token,
}

/// The wire from a coordinator to the nth node. Wires leave the card in the order of the nodes, so
/// that none cross.
fn wire(shown: &Shown, layout: &Layout, desk: &Desk, nth: usize, disk: Area) -> Wire {
    let card = desk.card;
    let count = layout.node_places.len();

    // Wires to disks far to the right of the writer's card leave from its right side. The others
    // share its edge.
    let is_far = |disk: Area| {
        desk.kind == OpKind::Write
            && shown.rival.is_none()
            && disk.middle().x > card.right() + 1.5 * card.h
    };
    let ports = layout.node_places.iter().filter(|place| !is_far(place.disk)).count();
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

    // The further away the disk is, the higher its wire leaves the card.
    let from = card.point(1.0, 0.45 + 0.9 * (count - 1 - nth).min(count / 2) as f32 / count as f32);
    let corner = Point::new(to.x, from.y);
    Wire([from, from.along(corner, 0.7), to.along(corner, 0.7), to])
}

/// Draws the wires, and returns the messages that are to be drawn on top of everything else.
pub fn draw<'a>(
    sketch: &mut Sketch,
    shown: &Shown<'a>,
    layout: &Layout<'a>,
) -> Vec<MovingMessage<'a>> {
    let mut moving = Vec::new();
    for desk in &layout.desks {
        let mut wires = Vec::new();
        for (nth, place) in layout.node_places.iter().enumerate() {
            let wire = wire(shown, layout, desk, nth, place.disk);
            wires.push((place.node, wire));
            match desk.op.filter(|op| has(op.asked, place.node)) {
                Some(op) => draw_exchange(sketch, shown, op, place.node, wire, &mut moving),
                None if shown.form == Form::Crowd => sketch.path(&wire.path(), quiet(desk.colour)),
                None if shown.write.is_none()
                    && shown.world.replicas(shown.key).contains(&place.node) =>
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
    draw_background(sketch, shown, layout, &mut moving);
    moving
}

/// The style of a faint wire.
fn quiet(colour: Token) -> Style {
    Style::line(Ink::with_alpha(colour, 80), THIN)
}

/// Draws what has passed between a coordinator and one replica. The arrow points the way that the
/// value went, and is thick if the replica's answer counted.
fn draw_exchange<'a>(
    sketch: &mut Sketch,
    shown: &Shown,
    op: &'a Op,
    node: types::NodeId,
    wire: Wire,
    moving: &mut Vec<MovingMessage<'a>>,
) {
    let colour = looks::colour(op.kind, op.client);
    for (index, message) in
        op.messages.iter().enumerate().filter(|(_, it)| it.replica() == Some(node))
    {
        let is_repair = matches!(message.kind, MessageKind::Repair | MessageKind::RepairAck);
        let (wire, colour) = if is_repair {
            (Wire(wire.0.map(|point| point.right(sketch.em))), REPAIR)
        } else {
            (wire, colour)
        };
        let route = wire.taken_by(message);
        let is_ack = matches!(message.kind, MessageKind::Ack | MessageKind::RepairAck);
        match arrow_style(shown, message, colour, has(op.counted, node)) {
            Some(style) => draw_trail(sketch, shown, message, route, style),
            None if message.is_in_flight(shown.at) && !is_ack => {
                sketch.path(&route.path(), quiet(colour))
            }
            None => {}
        }
        if message.is_in_flight(shown.at) {
            let at = route.at(shown.world.progress(message, shown.at));
            moving.push(MovingMessage {
                message,
                subject: highlight::message(op.id, index),
                at,
                colour,
            });
        } else if message.kind == MessageKind::Repair && message.lost.is_none() {
            let beside =
                Place::starting_at(Point { y: route.at(0.3).y, ..route.at(0.6) }.right(sketch.em));
            sketch.label(
                Text::tag("repair", Look::Tinted(REPAIR)).optional(),
                beside.or(Place::at(route.at(0.4))),
            );
        }
    }
}

/// The style of the arrow that a message leaves behind, if it leaves one.
fn arrow_style(shown: &Shown, message: &Message, colour: Token, is_counted: bool) -> Option<Style> {
    let is_read_answer = matches!(message.kind, MessageKind::Response | MessageKind::Digest);
    if message.kind == MessageKind::Repair {
        Some(Style::line(colour, THICK))
    } else if message.is_write() {
        Some(Style::line(colour, if is_counted { THICK } else { THIN }))
    } else if is_read_answer && is_counted {
        Some(Style::line(colour, THICK))
    } else if message.is_lost(shown.at) {
        Some(Style::line(faded(colour), THIN))
    } else {
        None
    }
}

/// An arrow that is solid as far as its message has come, and ends in a cross if the message is
/// lost.
fn draw_trail(sketch: &mut Sketch, shown: &Shown, message: &Message, route: Wire, style: Style) {
    const CLEAR_OF_ENDS: f32 = 0.2;
    /// A wire from below ends behind the tag that says what is wrong with its node.
    const CLEAR_OF_TAG: f32 = 0.6;
    let share = shown.world.progress(message, shown.at);
    if message.is_lost(shown.at) {
        let rises = route.at(1.0).y < route.at(0.0).y;
        let share =
            share.min(1.0 - if rises { CLEAR_OF_TAG } else { CLEAR_OF_ENDS }).max(CLEAR_OF_ENDS);
        sketch.path(&route.until(share).path(), style);
        sketch.path(&route.path(), quiet(Token::Soft).dashed());
        sketch.cross(route.at(share), MARK_ARM * sketch.em);
    } else if message.is_in_flight(shown.at) {
        sketch.path(&route.until(share).path(), style);
        sketch.path(&route.reversed().until(1.0 - share).path(), style.dashed());
    } else {
        sketch.arrow_along(&route.path(), style);
    }
}

/// Draws the messages of operations other than the desk's own as faint dots.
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

/// Draws hints and anti-entropy as arcs from disk to disk. The latest value that each node got in
/// this way leaves an arrow.
fn draw_background<'a>(
    sketch: &mut Sketch,
    shown: &Shown<'a>,
    layout: &Layout,
    moving: &mut Vec<MovingMessage<'a>>,
) {
    // The nodes that have an arrow already, as a bit mask.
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
        let route = Wire([start, Point::new(start.x, bow), Point::new(end.x, bow), end]);
        if message.is_in_flight(shown.at) {
            let at = route.at(shown.world.progress(message, shown.at));
            moving.push(MovingMessage { message, subject: None, at, colour: REPAIR });
        } else if message.versions.is_empty() || message.lost.is_some() || has(reached, to) {
            continue;
        } else {
            let name = if message.kind == MessageKind::Replay { "hint" } else { "repair" };
            sketch
                .label(Text::tag(name, Look::Tinted(REPAIR)).optional(), Place::at(route.at(0.5)));
        }
        types::insert(&mut reached, to);
        draw_trail(sketch, shown, message, route, Style::line(REPAIR, THICK));
    }
}

/// Draws each message in flight with its content. One that would cover another is only a dot.
pub fn draw_moving(sketch: &mut Sketch, shown: &Shown, layout: &Layout, moving: &[MovingMessage]) {
    let radius = DOT_RADIUS * sketch.em;
    moving
        .iter()
        .for_each(|statement| sketch.circle(statement.at, radius, Style::filled(statement.colour)));
    let mut taken: Vec<Area> = Vec::new();
    let mut is_explained = false;
    let plates = replicas::name_plates(sketch, shown, layout);
    for &MovingMessage { message, subject, at, colour } in moving.iter().rev() {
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
        if let Some(node) = message.replica()
            && shown.world.can_hold(message)
        {
            sketch.action_button(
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

        // Only one write that is still in flight after its operation has ended gets a caption.
        if shown.world.is_held(message, shown.at) {
            let radius = BADGE_RADIUS * sketch.em;
            sketch
                .pause_badge(sketch.disc_inside(area.right_middle().right(radius), radius), radius);
        } else if message.is_write()
            && !is_explained
            && shown.write.is_some_and(|op| op.completed.is_some())
        {
            is_explained = true;
            draw_late_caption(sketch, area, colour);
        }
    }
}

fn draw_late_caption(sketch: &mut Sketch, message: Area, colour: Token) {
    let words = if sketch.size == Size::Phone { "on its way" } else { "still on its way" };
    let over = |point: Point| Place::starting_at(point.up(sketch.em));
    let place =
        over(message.top_middle()).or(over(message.top_right())).or(Place::right_of(message));
    sketch.label(Text::new(words).small().ink(colour).optional(), place);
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
        .chain(layout.node_places.iter().map(|place| place.disk));
    match ends.find(|end| end.overlaps(area)) {
        None => area,
        Some(end) if area.middle().y < end.y + 1.0 => Area { y: end.y - area.h, ..area },
        Some(end) if area.middle().y > end.bottom() - 1.0 => Area { y: end.bottom(), ..area },
        Some(end) => Area { x: end.right(), ..area },
    }
}
