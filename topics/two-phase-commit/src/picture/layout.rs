//! The layout: a card for each node, with the coordinators above the databases (or Percolator's
//! client left of its rows), the note, and the optional *strips* above and below the nodes.

use super::Extra;
use crate::model::{FIRST_PARTICIPANT, Setup, Variant};
use cluster::NodeId;
use explainer::Parts;
use sketch::sizes::{LINE_HEIGHT, PILL_HEIGHT};
use sketch::{Area, Em, Size, Sketch, Track};

/// The room for the line of the note.
const ABOVE_NOTE: Em = Em(1.15);
const MIN_NODES_HEIGHT: Em = Em(12.0);
const SHARDS: Em = Em(6.8);
const MIN_HEIGHT_ABOVE_SHARDS: Em = Em(16.0);
const MIN_COORDINATOR_HEIGHT: Em = Em(3.5);
const MAX_COORDINATOR_WIDTH: Em = Em(15.5);
const TIMELINE: Em = Em(5.0);
const MIN_HEIGHT_ABOVE_TIMELINE: Em = Em(24.0);
const MIN_COIN_WIDTH: Em = Em(3.5);
const MIN_WIRES_HEIGHT: Em = Em(2.3);
const QUEUE_BESIDE: Em = Em(4.2);
const QUEUE_BELOW: Em = Em(2.0);
const MIN_BANK_WIDTH_WITH_QUEUE: Em = Em(14.0);
const MAX_BANK_WIDTH: Em = Em(15.5);
/// The most that a lone coordinator takes of the width.
const COORDINATOR_SHARE: f32 = 0.7;
/// The padding of a card, as a share of the height of all nodes.
const PADDING_SHARE: f32 = 0.018;
const MIN_CLIENT_WIDTH: Em = Em(2.9);
const CLIENT_WORDS: Em = Em(2.0 * LINE_HEIGHT.0);
/// The room between Percolator's client and its rows, which the longest message needs.
const MIN_WIRES_WIDTH: Em = Em(5.4);

/// How the two halves of a strip are arranged.
#[derive(Clone, Copy, PartialEq)]
pub enum Halves {
    Stacked,
    SideBySide,
}

pub struct Layout {
    /// The strips are empty unless they are shown.
    pub points: Area,
    pub costs: Area,
    pub shards: Area,
    pub timeline: Area,
    pub halves: Halves,
    /// The room between the coordinators and the databases.
    pub wires: Area,
    pub note: Area,
    pub padding: f32,
    /// One for each node.
    cards: Vec<Area>,
    /// One for each database.
    queues: Vec<Area>,
}

impl Layout {
    pub fn new(sketch: &Sketch, setup: &Setup, parts: Parts) -> Layout {
        let (halves, strip_lines, note_lines) = match sketch.size {
            Size::Phone => (Halves::SideBySide, 1.0, 2),
            _ => (Halves::Stacked, 2.0, 1),
        };
        let strip = |part, line: Em| {
            Track::fixed(line * sketch.em * strip_lines).optional().only_if(parts.has(part))
        };
        let shards = Track::fixed(SHARDS * sketch.em).optional().only_if(parts.has(Extra::Shards));
        let [run, shards] = sketch.stage().rows(
            sketch.space.medium,
            [Track::rest().at_least(MIN_HEIGHT_ABOVE_SHARDS * sketch.em), shards],
        );
        let has = |part| parts.has(part);
        let timeline = Track::fixed(TIMELINE * sketch.em).optional().only_if(has(Extra::Timeline));
        let [run, timeline] = run.rows(
            sketch.space.small,
            [Track::rest().at_least(run.h.min(MIN_HEIGHT_ABOVE_TIMELINE * sketch.em)), timeline],
        );

        let note = sketch.note_row(note_lines);
        let is_above = has(Extra::Decision);
        let [above, body, below] = run.rows(
            ABOVE_NOTE * sketch.em,
            [note.only_if(is_above), Track::rest(), note.only_if(!is_above)],
        );
        let note = if is_above { above } else { below };
        let nodes = Track::rest().at_least(MIN_NODES_HEIGHT * sketch.em);
        let [points, costs, nodes] = body.rows(
            sketch.space.medium,
            [strip(Extra::Points, PILL_HEIGHT), strip(Extra::Costs, LINE_HEIGHT), nodes],
        );

        let padding = (PADDING_SHARE * nodes.h).min(sketch.space.medium);
        let (wires, cards, queues) = match setup.variant {
            Variant::Percolator => table(sketch, nodes, setup, padding),
            _ => tiers(sketch, nodes, setup, padding, has(Extra::Queues)),
        };
        Layout { points, costs, shards, halves, wires, note, padding, cards, timeline, queues }
    }

    pub fn queue(&self, id: NodeId) -> Area {
        self.queues.get(usize::from(id.wrapping_sub(1))).copied().unwrap_or_default()
    }

    pub fn card(&self, id: NodeId) -> Area {
        self.cards.get(usize::from(id)).copied().unwrap_or(self.note)
    }
}

/// The coordinators above the databases. Returns the room for the wires, the cards, and the queues.
fn tiers(
    sketch: &Sketch,
    area: Area,
    setup: &Setup,
    gap: f32,
    has_queues: bool,
) -> (Area, Vec<Area>, Vec<Area>) {
    let top = Track::rest().at_least(MIN_COORDINATOR_HEIGHT * sketch.em);
    let [mut top, wires, bottom] = area.rows(
        0.0,
        [top, Track::share(0.8).at_least(MIN_WIRES_HEIGHT * sketch.em), Track::share(3.7)],
    );

    // The first coordinator goes in the middle.
    let mut coordinators = setup.coordinators();
    coordinators[..=usize::from(setup.tolerated)].rotate_left(1);
    if coordinators.len() == 1 {
        top = top.narrowed_to((MAX_COORDINATOR_WIDTH * sketch.em).min(COORDINATOR_SHARE * top.w));
    }

    let bank = |id| bank_and_queue(sketch, bottom, setup, id, has_queues);
    let card = |id: NodeId| match coordinators.iter().position(|other| *other == id) {
        Some(place) => top.grid(coordinators.len(), 1, gap).cell(place),
        None => bank(id).0,
    };
    (
        wires,
        (0..setup.nodes()).map(card).collect(),
        setup.participants().map(|id| bank(id).1).collect(),
    )
}

/// The areas of a bank and of its queue. The first bank pays, and a gap for the coin separates it
/// from the others. A queue is on the side away from that gap, or
/// else below its bank.
fn bank_and_queue(
    sketch: &Sketch,
    row: Area,
    setup: &Setup,
    id: NodeId,
    has_queues: bool,
) -> (Area, Area) {
    let count = usize::from(setup.participants);
    let coin = (row.w / (count * count + 1) as f32).max(MIN_COIN_WIDTH * sketch.em);
    let is_payer = id == FIRST_PARTICIPANT;
    let side = if is_payer { row.left_part(row.w - coin) } else { row.right_part(row.w - coin) };
    let plot = side.column(usize::from(id - 1), count).padded(sketch.space.small, 0.0);
    if !has_queues {
        return (plot.narrowed_to(MAX_BANK_WIDTH * sketch.em), Area::default());
    }

    if plot.w < MIN_BANK_WIDTH_WITH_QUEUE * sketch.em {
        let (bank, queue) = plot.split_bottom(QUEUE_BELOW * sketch.em);
        return (
            bank,
            queue.right_part(queue.w - sketch.space.large).moved(0.0, sketch.space.small),
        );
    }
    let width = QUEUE_BESIDE * sketch.em;
    let (left, right) = if is_payer { plot.split_left(width) } else { plot.split_right(width) };
    let (bank, queue) = if is_payer { (right, left) } else { (left, right) };
    (bank, queue.split_top(queue.h / 4.0).1.padded(sketch.space.small, 0.0))
}

/// The client left of the rows, which have a line of headings. Returns the room for the wires, and
/// the cards.
fn table(sketch: &Sketch, area: Area, setup: &Setup, gap: f32) -> (Area, Vec<Area>, Vec<Area>) {
    let [_headings, body] = area.rows(0.0, [sketch.lines(1), Track::rest()]);
    let client = Track::rest().at_least(MIN_CLIENT_WIDTH * sketch.em);
    let wires = Track::share(2.0).at_least(MIN_WIRES_WIDTH * sketch.em);
    let line_of_note = Track::fixed(sketch.space.medium);
    let [client, wires, rows, _] =
        body.columns(0.0, [client, wires, Track::share(9.5), line_of_note]);
    let mut cards = vec![client.flattened_to(client.w + CLIENT_WORDS * sketch.em)];
    cards.extend(rows.grid(1, setup.participants.into(), gap).cells());
    (wires, cards, Vec::new())
}
