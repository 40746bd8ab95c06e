//! Draws the recent past of one key as lanes along a time axis, with a note above and a legend
//! below. There are two such pictures:
//!
//! - [`draw_clients`] has a lane for each client, with a bar for each of its operations.
//! - [`draw_replicas`] has a lane for each replica, with a bar for each value (price) that it held.

use super::looks;
use super::shown::Shown;
use crate::invariant::Invariant;
use crate::model::entry::Entry;
use crate::model::version;
use crate::subjects;
use crate::types::{ClientId, MessageKind, NodeId, Op, OpKind, Outcome, Value};
use draw::scene::Token;
use sim::{MS, Micros, order};
use sketch::sizes::{DOT_RADIUS, HAIRLINE, THIN};
use sketch::{Area, Em, Key, Lanes, Look, Place, Size, Sketch, Style, Text, TimeScale, Track};

/// The length of the time axis.
const WINDOW: Micros = 140 * MS;
/// How far the axis goes on after the last message.
const AFTERMATH: Micros = 15 * MS;
const MAX_LANE_HEIGHT: Em = Em(5.0);
const BAR_HEIGHT: Em = Em(2.2);

fn operations<'a>(shown: &'a Shown, kind: OpKind) -> impl Iterator<Item = &'a Op> {
    shown.world.ops.iter().map(|op| &**op).filter(move |op| op.key == shown.key && op.kind == kind)
}

/// The operations that have succeeded, each with its end.
fn successes<'a>(shown: &'a Shown, kind: OpKind) -> impl Iterator<Item = (&'a Op, Micros)> {
    operations(shown, kind)
        .filter(|op| op.outcome == Some(Outcome::Ok))
        .filter_map(|op| Some((op, op.completed?)))
}

fn name_letters(sketch: &Sketch) -> usize {
    if sketch.size == Size::Phone { 12 } else { 24 }
}

/// Draws the note (a bold line and a plain one), the names of the lanes, the axis and the legend.
fn draw_frame(
    sketch: &mut Sketch,
    shown: &Shown,
    note: [&str; 2],
    names: Vec<Text>,
    keys: Vec<Key>,
) -> Lanes {
    let body = Track::rest().at_most(MAX_LANE_HEIGHT * sketch.em * names.len() as f32);
    let [head, body, legend] =
        sketch.stage().rows(sketch.space.medium, [sketch.note_row(2), body, sketch.lines(1)]);
    sketch.label(
        Text::note(note[0]).bold().over(Text::note(note[1]).optional()),
        Place::left_in(head),
    );
    sketch.legend(legend, keys);

    // The axis moves only while messages do, so that the picture is still when `still_until` says
    // so.
    let messages = shown.world.ops.iter().flat_map(|op| &op.messages);
    let last_arrival =
        messages.map(|message| message.lost.unwrap_or(message.arrives)).max().unwrap_or(0);
    let end = (shown.at.min(last_arrival) + AFTERMATH).max(WINDOW);
    sketch.lanes(
        body,
        end - WINDOW,
        end,
        names.into_iter().map(|name| (name, Track::rest())).collect(),
    )
}

/// Draws the line of a lane, and returns the room for its bars.
fn draw_track(sketch: &mut Sketch, lanes: &Lanes, index: usize) -> Area {
    let row = lanes.row(index);
    sketch.line(row.left_middle(), row.right_middle(), Style::line(Token::Line, HAIRLINE));
    row.flattened_to((BAR_HEIGHT * sketch.em).min(0.7 * row.h))
}

fn draw_bar(sketch: &mut Sketch, bar: Area, look: Look, text: Text) {
    if !bar.is_empty() {
        sketch.rect(bar, 0.0, Style::filled(Token::Card));
        sketch.labelled_bar(bar, look, text.optional());
    }
}

/// Draws a bar for each operation. If the history is linearizable, a last lane shows the values of
/// a single server that would have given the same answers.
pub fn draw_clients(sketch: &mut Sketch, shown: &Shown) {
    let world = shown.world;
    let clients = world.clients.len();
    let letters = name_letters(sketch);
    let (note, changes) = if world.checker().is_broken(Invariant::Linearizable) {
        (["Not linearizable:", "no single server gives these answers."], Vec::new())
    } else {
        (
            ["Linearizable so far:", "one server could give these answers."],
            linearization_points(shown),
        )
    };
    let names = (0..clients as ClientId)
        .map(|client| Text::name(&world.naming.client_within(client, letters)));
    let moment = Style::line(Token::Ink, THIN).dashed();
    let keys =
        vec![Key::line(Text::soft(&format!("the {} changes", world.naming.value_noun())), moment)];
    let lanes =
        draw_frame(sketch, shown, note, names.chain([Text::soft("one server")]).collect(), keys);

    let server = draw_track(sketch, &lanes, clients);
    for client in 0..clients as ClientId {
        let row = draw_track(sketch, &lanes, client.into());
        sketch.hit_area(
            lanes.names.in_row(row),
            subjects::client(client),
            &world.naming.client(client),
        );
        for op in world.ops.iter().filter(|op| op.key == shown.key && op.client == client) {
            let (verb, result) = match (op.kind, op.completed) {
                (OpKind::Write, _) => ("writes ", world.written_text(op.value)),
                (OpKind::Read, Some(_)) => ("reads ", looks::answer_text(&world.naming, op)),
                (OpKind::Read, None) => ("reads ", "…".into()),
            };
            let bar = lanes.scale.during(op.invoked, op.completed.unwrap_or(shown.at), row);
            let text = Text::name(&format!("{verb}{result}")).or(&result);
            draw_bar(sketch, bar, Look::Tinted(looks::colour(op.kind, client)), text);
        }
    }

    // The single server's lane, with a dashed line up from each change.
    for (index, (since, value)) in changes.iter().enumerate() {
        let next = changes.get(index + 1);
        let bar = lanes.scale.during(*since, next.map_or(lanes.scale.to, |(at, _)| *at), server);
        let look = if next.is_some() { Look::Plain } else { Look::Solid(Token::Orange) };
        draw_bar(sketch, bar, look, Text::name(&world.written_text(*value)));
        if lanes.scale.shows(*since) {
            sketch.line_behind_labels(
                bar.in_row(lanes.scale.plot).top_left(),
                bar.top_left(),
                moment,
            );
        }
    }
}

/// For each acknowledged write, a moment at which it can be said to take effect: after all reads of
/// older values began, and before any other read ended.
fn linearization_points(shown: &Shown) -> Vec<(Micros, Value)> {
    let mut points: Vec<(Micros, Value)> = Vec::new();
    for (write, mut latest) in successes(shown, OpKind::Write) {
        let mut earliest = write.invoked.max(points.last().map_or(0, |(at, _)| *at));
        for (read, end) in successes(shown, OpKind::Read) {
            if read.versions.iter().any(|entry| entry.value >= write.value) {
                latest = latest.min(end);
            } else {
                earliest = earliest.max(read.invoked);
            }
        }
        if earliest <= latest {
            // Any moment between the two will do. A late one keeps clear of the words on the
            // write's bar.
            points.push((latest - (latest - earliest) / 8, write.value));
        }
    }
    points
}

/// Draws the values of each replica, in red while it was behind. A last lane has a dot for each
/// read.
pub fn draw_replicas(sketch: &mut Sketch, shown: &Shown) {
    let world = shown.world;
    let replicas = world.replicas(shown.key);
    let letters = name_letters(sketch);
    let newest = world.newest_on_running_replicas(shown.key);
    let state = if replicas.iter().all(|node| *world.stored_versions(*node, shown.key) == newest) {
        format!("Now they all have {}.", world.naming.versions(&newest))
    } else {
        "Now they differ.".into()
    };
    let names = replicas
        .iter()
        .map(|node| Text::name(&world.naming.node_within(*node, letters)))
        .chain([Text::soft("reads")]);
    let keys = vec![
        Key::square(
            Text::soft(&format!("lacks an acknowledged {}", world.naming.value_noun()))
                .or("behind"),
            Style::filled(Token::Red),
        ),
        Key::cross(Text::soft("stale read")),
    ];
    let lanes = draw_frame(
        sketch,
        shown,
        ["Replicas fall behind, and catch up.", &state],
        names.collect(),
        keys,
    );

    for (index, node) in replicas.iter().enumerate() {
        let row = draw_track(sketch, &lanes, index);
        sketch.hit_area(
            lanes.names.in_row(row),
            subjects::node(*node),
            &format!("node {}", world.naming.node(*node)),
        );
        draw_prices(sketch, shown, *node, TimeScale { plot: row, ..lanes.scale }, &newest);
    }

    let row = draw_track(sketch, &lanes, replicas.len());
    let radius = DOT_RADIUS * sketch.em;
    for (read, _) in
        successes(shown, OpKind::Read).filter(|(read, _)| lanes.scale.shows(read.invoked))
    {
        let centre = lanes.scale.point(read.invoked, row);
        if world.is_stale(read) {
            sketch.cross(centre, radius);
        } else {
            sketch.circle(centre, radius, Style::filled(Token::Blue));
        }
    }
}

/// Draws a replica's lane. A bar turns red once a write that it lacks has been acknowledged.
fn draw_prices(
    sketch: &mut Sketch,
    shown: &Shown,
    node: NodeId,
    lane: TimeScale,
    newest: &[Entry],
) {
    let history = stored_history(shown, node);
    for (index, (since, held)) in history.iter().enumerate() {
        let until = history.get(index + 1).map_or(lane.to, |(at, _)| *at);
        if until <= lane.from {
            continue;
        }
        let is_missing =
            |write: &Op| write.versions.iter().any(|entry| !version::covers(held, entry));
        let missed = successes(shown, OpKind::Write).filter(|(write, _)| is_missing(write));
        let behind_from = missed.map(|(_, end)| end).fold(until, Micros::min).max(*since);
        let look = if held == newest { Look::Tinted(Token::Orange) } else { Look::Plain };
        let text = || Text::name(&looks::tag_text(&shown.world.naming, held));
        draw_bar(sketch, lane.during(*since, behind_from, lane.plot), look, text());
        draw_bar(
            sketch,
            lane.during(behind_from, until, lane.plot),
            Look::Solid(Token::Red),
            text(),
        );
    }
}

/// Each moment at which a message changed a replica's versions, with the versions from then on.
fn stored_history(shown: &Shown, node: NodeId) -> Vec<(Micros, Vec<Entry>)> {
    use MessageKind::{Repair, Replay, Stream, Write};
    let world = shown.world;
    let messages = world
        .ops
        .iter()
        .flat_map(|op| &op.messages)
        .chain(world.background.iter().map(|message| &**message));
    let arrived: Vec<_> = messages
        .filter(|message| {
            let brings_price = message.key == shown.key
                && matches!(message.kind, Write | Repair | Replay | Stream);
            brings_price
                && message.replica() == Some(node)
                && message.lost.is_none()
                && message.arrives <= shown.at
        })
        .collect();

    let mut held = Vec::new();
    let mut history = Vec::new();
    for message in order::sorted_by_key(arrived, |message| message.arrives) {
        if version::merge_all(&mut held, &message.versions) {
            history.push((message.arrives, held.clone()));
        }
    }
    history
}
