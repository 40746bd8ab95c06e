//! Draws one operation as a waterfall diagram, with time from left to right. The top lane is the
//! client's wait. Below it, each replica has a lane with a bar for each message to or from it. A
//! title is above the lanes, and the time axis and a legend are below.

use super::highlight::{self, shown_op};
use super::looks::{self, REPAIR};
use crate::observer::event_texts::kind_text;
use crate::subjects;
use crate::types::{MessageKind, NodeId, Op, Outcome, has, members, set_of};
use crate::world::World;
use draw::scene::{Scene, Token};
use explainer::View;
use explainer::words::milliseconds;
use sim::{MS, Micros};
use sketch::sizes::{MARK_ARM, PILL_HEIGHT, THIN};
use sketch::{Area, Em, Key, Look, Place, Sketch, Style, Text, TimeScale, Track};

const MAX_LANE_HEIGHT: Em = Em(5.5);
const ICON_COLUMN: Em = Em(3.0);
/// The room at the right for the last answer.
const ANSWER_COLUMN: Em = Em(4.0);
/// The largest share of the width for custom names of nodes.
const NAME_SHARE: f32 = 0.18;
const MIN_AXIS_SPAN: Micros = 40 * MS;

pub struct Waterfall;

impl explainer::Diagram<World> for Waterfall {
    fn draw(&self, world: &World, at: Micros, view: &View) -> Option<Scene> {
        let mut sketch = Sketch::new(view);
        match shown_op(world, view) {
            Some(op) => draw(&mut sketch, world, at, op),
            None => {
                let text =
                    Text::soft("Write or read a key. The messages will appear here.").wrapping();
                sketch.label(text, Place::inside(sketch.stage()));
            }
        }
        Some(sketch.finish())
    }

    fn is_on_request(&self) -> bool {
        true
    }

    fn placeholder(&self) -> &'static str {
        "Click a message, a node or a client to follow it."
    }

    fn description(&self) -> &'static str {
        "The messages of one operation, with a lane for each replica and time from left to right."
    }
}

fn draw(sketch: &mut Sketch, world: &World, at: Micros, op: &Op) {
    let em = sketch.em;
    let colour = looks::colour(op.kind, op.client);
    let name = world.naming.client(op.client);

    // The key's replicas, and any other node that was asked.
    let nodes = op.asked | set_of(world.replicas(op.key));
    let lanes = 1 + nodes.count_ones() as usize;

    let line = || sketch.lines(1);
    let body = Track::rest().at_most(MAX_LANE_HEIGHT * em * lanes as f32);
    let [title, body, _axis, legend] =
        sketch.stage().rows(sketch.space.small, [line(), body, line(), line()]);
    let own_names = &world.naming.custom_nodes;
    let name_width = own_names.width(sketch, NAME_SHARE * body.w);
    let tracks = [
        Track::fixed(name_width).only_if(own_names.exist()),
        Track::fixed(ICON_COLUMN * em),
        Track::rest(),
        Track::fixed(ANSWER_COLUMN * em),
    ];
    let [names, icons, plot, _] = body.columns(sketch.space.medium, tracks);

    // The axis ends with the last event so far.
    let last = op
        .messages
        .iter()
        .map(|message| message.lost.unwrap_or(message.arrives))
        .fold(op.completed.unwrap_or(at), Micros::max);
    let length =
        last.min(at).saturating_sub(op.invoked).max(if last < at { MS } else { MIN_AXIS_SPAN });
    let scale = TimeScale { plot, from: op.invoked, to: op.invoked + length };

    draw_title(sketch, world, op, title);
    sketch.line(plot.bottom_left(), plot.bottom_right(), Style::line(Token::Soft, THIN));
    sketch.time_axis(TimeScale { plot, from: 0, to: length });
    let icon = |lane: usize| icons.row(lane, lanes).inset(sketch.space.tiny).fitted(0.9);
    let icons: Vec<_> = (0..lanes).map(icon).collect();
    // The first lane has no node, since it is the client's.
    let lane_nodes = [None].into_iter().chain(members(nodes).map(Some));

    for (lane, (icon, node)) in icons.into_iter().zip(lane_nodes).enumerate() {
        let row = plot.row(lane, lanes).padded(0.0, 1.0).flattened_to(PILL_HEIGHT * em);
        let Some(node) = node else {
            sketch.hit_area(icon, subjects::client(op.client), &name);
            looks::client(sketch, &world.naming, icon.middle(), icon.w, op.client);
            draw_wait(sketch, world, at, op, scale, row);
            continue;
        };
        sketch.hit_area(icon, subjects::node(node), &format!("node {}", world.naming.node(node)));
        let look = if has(op.counted, node) { Look::Tinted(colour) } else { Look::Plain };
        let look = if world.is_up(node) { look } else { Look::Ghost(Token::Red) };
        if let Some(name) = own_names.label(sketch, node.into(), name_width) {
            sketch.database(icon, look, "");
            sketch.label(name.optional(), Place::right_in(names.row(lane, lanes)));
        } else {
            sketch.database(icon, look, &world.naming.node(node));
        }
        draw_messages(sketch, world, at, op, node, TimeScale { plot: row, ..scale });
    }
    draw_legend(sketch, op, colour, legend);
}

fn draw_title(sketch: &mut Sketch, world: &World, op: &Op, area: Area) {
    let kind = kind_text(op.kind);
    let words = format!("{}’s {kind}", world.naming.client(op.client));
    sketch.hit_area(area, subjects::op(op.id), &words);

    let number = format!("operation {}", op.id + 1);
    let coordinator = world.naming.node(op.coordinator);
    let details = Text::soft(&format!("via coordinator {coordinator}, {number}")).or(&number);
    sketch.label(Text::name(&words).or(kind).then(details.optional()), Place::left_in(area));
}

fn draw_legend(sketch: &mut Sketch, op: &Op, colour: Token, legend: Area) {
    let key = |words, look: Look| Key::square(Text::soft(words).optional(), look.style());
    let mut keys = vec![key("request", Look::Tinted(colour)), key("response", Look::Solid(colour))];
    if op.messages.iter().any(|message| message.kind == MessageKind::Repair) {
        keys.push(key("repair", Look::Tinted(REPAIR)));
    }
    keys.push(key("not needed", Look::Plain));
    sketch.legend(legend, keys);
}

/// The client's wait, its result, and a line at the moment at which the coordinator decided.
fn draw_wait(sketch: &mut Sketch, world: &World, at: Micros, op: &Op, scale: TimeScale, row: Area) {
    let bar = scale.during(op.invoked, op.completed.unwrap_or(at), row);
    sketch.rect(bar.flattened_to(bar.h / 3.0), bar.h, Style::filled(Token::Ink));
    if let Some(decided) = op.decided {
        let top = scale.point(decided, row);
        sketch.line(
            top,
            top.down(scale.plot.bottom() - top.y),
            Style::line(Token::Ink, THIN).dashed(),
        );
    }

    let Some(took) = op.latency() else { return };
    let is_good = op.outcome == Some(Outcome::Ok) && !world.is_stale(op);
    let answer = looks::answer_text(&world.naming, op);
    let result = if world.is_stale(op) { format!("stale {answer}") } else { answer };
    let text = Text::name(&result).ink(if is_good { Token::Ink } else { Token::Red }).small();
    sketch
        .label(text.over(Text::name(&milliseconds(took)).small().optional()), Place::right_of(bar));
}

fn draw_messages(
    sketch: &mut Sketch,
    world: &World,
    at: Micros,
    op: &Op,
    node: NodeId,
    lane: TimeScale,
) {
    let messages = || op.messages.iter().enumerate().filter(|(_, it)| it.replica() == Some(node));
    if op.asked != 0 && !has(op.asked, node) {
        return sketch.label(Text::soft("not asked").on_patch(), Place::left_in(lane.plot));
    }
    sketch.line(lane.plot.left_middle(), lane.plot.right_middle(), Style::line(Token::Line, THIN));
    for (index, message) in messages() {
        let bar =
            lane.during(message.sent, message.lost.unwrap_or(message.arrives).min(at), lane.plot);
        let colour = looks::colour(op.kind, op.client);
        let (look, words) = match message.kind {
            MessageKind::Repair => {
                (Look::Tinted(REPAIR), looks::tag_text(&world.naming, &message.versions))
            }
            MessageKind::RepairAck => (Look::Solid(REPAIR), "ok".into()),
            MessageKind::Ack => (Look::Solid(colour), "ok".into()),
            MessageKind::Digest => (Look::Solid(colour), "digest".into()),
            MessageKind::Response => {
                (Look::Solid(colour), looks::tag_text(&world.naming, &message.versions))
            }
            MessageKind::Read | MessageKind::DigestRead => (Look::Tinted(colour), "?".into()),
            _ => (Look::Tinted(colour), looks::tag_text(&world.naming, &message.versions)),
        };

        // The answer was not needed for the operation to succeed.
        let is_spare =
            op.outcome == Some(Outcome::Ok) && !has(op.counted, node) && look.colour() != REPAIR;
        if let Some(subject) = highlight::message(op.id, index) {
            sketch.hit_area(bar, subject, &highlight::message_name(world, message));
        }
        sketch.labelled_bar(
            bar,
            if is_spare { Look::Plain } else { look },
            Text::name(&words).optional(),
        );
        if message.is_lost(at) {
            sketch.cross(bar.right_middle().right(sketch.em / 2.0), MARK_ARM * sketch.em);
        }
    }
}
