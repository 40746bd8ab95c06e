//! Draws a sequence diagram of recent messages between nodes. Time runs downwards.
//!
//! Each node or client has a vertical lifeline under its name, and each message (a `Flight`) is an
//! arrow from one lifeline to another. A lost message ends in a cross. The time axis is on the
//! left. *Routine* messages, such as heartbeats, are drawn faintly or left out.

use crate::network::Flight;
use crate::{CLIENTS, MOST_LETTERED, NodeId, Status, name, node};
use draw::motion::MessageKind;
use draw::scene::{Ink, Scene, Subject, Token};
use explainer::{Event, Tone, View, grouped};
use sim::{MS, Micros, SECOND, time};
use sketch::sizes::{CELL_CORNER, DOT_RADIUS, HAIRLINE, MARK_ARM, PILL_HEIGHT, THICK, THIN};
use sketch::{Area, Em, Look, Path, Place, Point, Sketch, Style, Text, Track, faded};

/// The height that a message needs with its label, and the least distance between two times on the
/// axis.
const MESSAGE_HEIGHT: Em = Em(1.9);
const TICK_DISTANCE: Em = Em(2.4);

/// A cluster's nodes and recent messages, as plain data: the diagram is compiled once for all
/// protocols.
pub struct Traffic {
    pub nodes: Vec<Node>,
    pub clients: Vec<NodeId>,
    /// The only node that has a lifeline of its own in a large cluster.
    pub chosen: NodeId,
    pub flights: Vec<Flight>,
    pub now: Micros,
}

pub struct Node {
    pub status: Status,
    pub is_up: bool,
}

impl Node {
    fn look(&self) -> Look {
        if self.is_up {
            self.status.hue.map_or(Look::Plain, Look::Tinted)
        } else {
            Look::Ghost(Token::Soft)
        }
    }
}

impl Traffic {
    /// The lifelines from left to right: the nodes, with one client on each side.
    fn lanes(&self) -> Vec<NodeId> {
        let mut lanes = if self.nodes.len() <= MOST_LETTERED {
            (0..self.nodes.len() as NodeId).collect()
        } else {
            vec![self.chosen, OTHERS]
        };
        for &id in &self.clients {
            lanes.insert(if id == CLIENTS[0] { 0 } else { lanes.len() }, id);
        }
        lanes
    }
    fn name(&self, id: NodeId) -> String {
        name(id, self.nodes.len())
    }
}

/// The longest time that the diagram shows.
pub fn longest_span(pace: Micros) -> Micros {
    10 * pace
}

/// Chooses the time to show so that about `most` messages fill it: the latest that are not routine,
/// or else the latest routine ones. Returns its beginning and its length, which is round, so that
/// the scale seldom changes.
fn window(flights: &[&Flight], now: Micros, most: usize, longest: Micros) -> (Micros, Micros) {
    let notable: Vec<_> =
        flights.iter().copied().filter(|flight| !flight.label.is_routine()).collect();
    let chosen = if notable.is_empty() { flights } else { &notable };
    let latest = &chosen[chosen.len().saturating_sub(most)..];
    let from = latest.first().map_or(now, |flight| flight.sent);
    let to = latest.iter().map(|flight| flight.ends().min(now)).max().unwrap_or(now);

    // Add a margin of 5% at each end.
    let needed = (to.saturating_sub(from) * 11 / 10).clamp(longest / 20, longest);
    let span = ROUND_MS.iter().map(|ms| ms * MS).find(|span| *span >= needed).unwrap_or(longest);
    let since = from.saturating_sub(span / 20).max(to.saturating_sub(span));
    (since, span)
}

const ROUND_MS: [Micros; 19] =
    [1, 2, 5, 10, 20, 30, 50, 75, 100, 150, 200, 300, 500, 750, 1_000, 1_500, 2_000, 5_000, 10_000];

/// A pseudo node ID for the lifeline that, in a large cluster, represents all nodes except the
/// selected node.
const OTHERS: NodeId = CLIENTS[0] - 1;

/// Draws the latest messages within `longest`. For a large cluster, only the selected node's
/// messages are shown.
pub fn scene(traffic: &Traffic, events: &[Event], longest: Micros, view: &View) -> Scene {
    let lanes = traffic.lanes();
    let has_lane = |flight: &&Flight| lanes.contains(&flight.from) || lanes.contains(&flight.to);
    let shown: Vec<_> = traffic.flights.iter().filter(has_lane).collect();

    let mut sketch = Sketch::new(view);
    let widest_time = Track::fixed(sketch.width_of(&Text::soft("10,000 ms")));
    let [_, lifelines] = sketch.stage().columns(sketch.space.small, [widest_time, Track::rest()]);
    let [names, plot] =
        lifelines.rows(sketch.space.medium, [Track::fixed(PILL_HEIGHT * sketch.em), Track::rest()]);

    let most = (plot.h / (MESSAGE_HEIGHT * sketch.em)) as usize;
    let (since, span) = window(&shown, traffic.now, most, longest);
    let at = traffic.now.min(since + span);
    let is_in_window = |flight: &&Flight| flight.sent <= at && flight.ends() > since;
    let (mut routine, mut others): (Vec<&Flight>, Vec<&Flight>) =
        shown.into_iter().filter(is_in_window).partition(|flight| flight.label.is_routine());
    // Too many arrows are unreadable. Leave out older messages that are still in flight, and
    // heartbeats that would hide the others.
    others.drain(..others.len().saturating_sub(most));
    if !others.is_empty() && routine.len() > most {
        routine.clear();
    }

    let diagram = Diagram { traffic, lanes: &lanes, plot, since, at, span, lit: view.lit() };
    diagram.draw_axis(&mut sketch);
    diagram.draw_lifelines(&mut sketch, names);
    for flight in routine.iter().chain(&others) {
        diagram.draw_arrow(&mut sketch, flight);
    }
    diagram.draw_marks(&mut sketch, events);
    // The latest labels come first, so that they get the room.
    for flight in routine.iter().chain(&others).rev() {
        diagram.draw_label(&mut sketch, flight);
    }
    sketch.finish()
}

struct Diagram<'a> {
    traffic: &'a Traffic,
    /// The nodes and clients that have a lifeline, from left to right.
    lanes: &'a [NodeId],
    plot: Area,
    /// The time at the top of the plot.
    since: Micros,
    /// The time up to which anything is drawn.
    at: Micros,
    /// The time from the top of the plot to its bottom.
    span: Micros,
    /// The object that the reader points at or follows.
    lit: Option<Subject>,
}

#[derive(Clone, Copy, PartialEq)]
enum Emphasis {
    /// Something else is highlighted.
    Faint,
    Routine,
    Plain,
    Lit,
}

impl Diagram<'_> {
    fn column(&self, id: NodeId) -> Area {
        let lane = |id: NodeId| self.lanes.iter().position(|lane| *lane == id);
        self.plot.column(lane(id).or(lane(OTHERS)).unwrap_or(0), self.lanes.len())
    }

    /// How far down the plot a time is, from 0 to 1.
    fn share(&self, at: Micros) -> f32 {
        (at.saturating_sub(self.since) as f32 / self.span.max(1) as f32).min(1.0)
    }

    fn point(&self, id: NodeId, at: Micros) -> Point {
        self.column(id).point(0.5, self.share(at))
    }

    fn emphasis(&self, flight: &Flight) -> Emphasis {
        match self.lit {
            None if flight.label.is_routine() => Emphasis::Routine,
            None => Emphasis::Plain,
            Some(lit) if [flight.subject(), node(flight.from), node(flight.to)].contains(&lit) => {
                Emphasis::Lit
            }
            Some(_) => Emphasis::Faint,
        }
    }

    fn draw_axis(&self, sketch: &mut Sketch) {
        let room = (self.plot.h / (TICK_DISTANCE * sketch.em)).max(2.0) as Micros;
        let steps =
            [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000].map(|ms| ms * MS);
        let step = steps.into_iter().find(|step| self.span / step <= room).unwrap_or(20_000 * MS);
        let first = self.since.div_ceil(step);
        let last = (self.since + self.span) / step;
        for tick in (first..=last).map(|nth| nth * step) {
            let left = self.plot.point(0.0, self.share(tick));
            let right = self.plot.point(1.0, self.share(tick));
            sketch.line(left, right, Style::line(faded(Token::Line), HAIRLINE));
            let label = if self.span >= SECOND || self.since >= 90 * SECOND {
                format!("{} s", time::seconds(tick))
            } else {
                format!("{} ms", grouped((tick / MS) as i64))
            };
            sketch.label(Text::soft(&label).optional(), Place::left_of(left));
        }
    }

    fn draw_lifelines(&self, sketch: &mut Sketch, names: Area) {
        for &id in self.lanes {
            let column = self.column(id);
            let now = self.point(id, self.at);
            sketch.line(column.top_middle(), now, Style::line(faded(Token::Soft), THIN));
            sketch.line(now, column.bottom_middle(), Style::line(Token::Line, THIN).dashed());

            let name = if id == OTHERS { "others".into() } else { self.traffic.name(id) };
            let text = Text::name(&name).small();
            let text = if CLIENTS.contains(&id) { text.or(&node(id).id.to_string()) } else { text };
            let card = column
                .in_row(names)
                .padded(HAIRLINE, 0.0)
                .narrowed_to(sketch.width_of(&text) + sketch.em);
            if id != OTHERS {
                sketch.hit_area(card, node(id), &name);
            }
            let look = self.traffic.nodes.get(usize::from(id)).map_or(Look::Plain, Node::look);
            sketch.card(card, CELL_CORNER * sketch.em, look);
            sketch.label(text.important(), Place::inside(card));
        }
    }

    /// The start and end points of a message's arrow, clipped to the visible time range.
    fn endpoints(&self, flight: &Flight) -> [Point; 2] {
        let point = |at: Micros| {
            self.point(flight.from, at).along(self.point(flight.to, at), flight.progress(at))
        };
        let start = if flight.sent < self.since {
            point(self.since)
        } else {
            self.point(flight.from, flight.sent)
        };
        [start, point(self.at.min(flight.ends()))]
    }

    fn draw_arrow(&self, sketch: &mut Sketch, flight: &Flight) {
        let [start, end] = self.endpoints(flight);
        let (alpha, width) = match self.emphasis(flight) {
            Emphasis::Faint => (50, THIN),
            Emphasis::Routine => (90, THIN),
            Emphasis::Plain => (255, THIN),
            Emphasis::Lit => (255, THICK),
        };
        let style = Style::line(Ink::with_alpha(flight.label.hue, alpha), width);
        let style = if flight.label.look == MessageKind::Reply { style.dashed() } else { style };

        sketch.hit_line(start, end, flight.subject(), &flight.name(self.traffic.nodes.len()));
        if flight.lost.is_some_and(|lost| lost <= self.at) {
            sketch.line(start, end, style);
            sketch.cross(end, MARK_ARM * sketch.em);
        } else if flight.arrives <= self.at {
            sketch.arrow(start, end, style);
        } else {
            sketch.line(start, end, style);
        }
    }

    /// Marks each event on its node's lifeline.
    fn draw_marks(&self, sketch: &mut Sketch, events: &[Event]) {
        let recent = events.iter().rev().take_while(|event| event.at >= self.since);
        for event in recent.filter(|event| event.at <= self.at) {
            let Some(id) = self.lanes.iter().find(|id| event.subject == Some(node(**id))) else {
                continue;
            };
            let ink = match event.tone {
                Tone::Bad => Token::Red,
                Tone::Warn => Token::Orange,
                _ => Token::Ink,
            };
            sketch.circle(
                self.point(*id, event.at),
                DOT_RADIUS * sketch.em,
                Style::filled(ink).outlined(Token::Card, THIN),
            );
        }
    }

    fn draw_label(&self, sketch: &mut Sketch, flight: &Flight) {
        let emphasis = self.emphasis(flight);
        let nodes = self.traffic.nodes.len();
        if emphasis == Emphasis::Faint || (emphasis == Emphasis::Routine && nodes <= MOST_LETTERED)
        {
            return;
        }
        let mut text = flight.label.text(nodes);
        if !self.lanes.contains(&flight.from) {
            text = format!("{}: {text}", self.traffic.name(flight.from));
        } else if !self.lanes.contains(&flight.to) {
            text = format!("to {}: {text}", self.traffic.name(flight.to));
        }
        if flight.lost.is_some() {
            text += ", lost";
        }
        let above = Path::through(self.endpoints(flight).map(|end| end.up(sketch.space.medium)));
        sketch.label(Text::new(&text).small().on_patch().optional(), Place::along(&above));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Label;

    #[test]
    fn the_window_holds_what_happened_and_not_the_heartbeats_since() {
        let flight = |sent_ms: u64, hue| {
            let sent = sent_ms * MS;
            let label = Label::request("", hue);
            Flight { number: 0, from: 0, to: 1, sent, arrives: sent + 10 * MS, lost: None, label }
        };
        let all = [flight(100, Token::Blue), flight(130, Token::Blue), flight(400, Token::Soft)];
        let (since, span) = window(&all.each_ref(), 500 * MS, 10, 600 * MS);
        assert_eq!(span, 50 * MS);
        assert!(since < 100 * MS && since + span >= 140 * MS, "{since}");
    }
}
