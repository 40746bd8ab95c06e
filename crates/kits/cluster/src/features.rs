//! The optional features that a topic on this kit names in its `Explainer`.

use crate::diagram::{self, Node, Traffic};
use crate::{CLIENTS, Fault, Protocol, SEQUENCE, World, side};
use draw::scene::Scene;
use explainer::{Diagram, Drawing, Drawn, Explainer, Strokes, View};
use sim::Micros;

/// The sequence diagram. It is offered if `SEQUENCE` is among the topic's `Drawing::PARTS`.
pub struct Sequence;

impl<P: Protocol> Diagram<World<P>> for Sequence
where
    World<P>: Explainer,
{
    fn draw(&self, world: &World<P>, _at: Micros, view: &View) -> Option<Scene> {
        if !view.parts.has_listed(World::<P>::PARTS, &SEQUENCE) {
            return None;
        }
        let span = diagram::longest_span(World::<P>::META.pace);
        Some(diagram::scene(&world.traffic(view, span), &world.events, span, view))
    }
    fn placeholder(&self) -> &'static str {
        "The messages between the nodes appear here, time downwards."
    }
    fn description(&self) -> &'static str {
        "The latest messages between the nodes, time downwards."
    }
}

impl<P: Protocol> World<P> {
    /// What the sequence diagram needs of the last `span` microseconds.
    fn traffic(&self, view: &View, span: Micros) -> Traffic {
        let look = |(id, node)| Node { status: P::status(self, id, node), is_up: self.is_up(id) };
        let is_drawn = |client: &usize| P::client(self, *client).is_some();
        Traffic {
            nodes: self.nodes().map(look).collect(),
            clients: (0..CLIENTS.len()).filter(is_drawn).map(|client| CLIENTS[client]).collect(),
            chosen: self.chosen(view),
            flights: self.recent_flights(span),
            now: self.now,
        }
    }
}

/// Where the picture draws each node, if it does.
pub type Places = Vec<Option<(f32, f32)>>;

/// Turns a line that the reader draws between the nodes into a network partition.
pub struct Cutting<P: Protocol>(pub fn(&World<P>, &View) -> Places);

impl<P: Protocol> Strokes<World<P>> for Cutting<P>
where
    World<P>: Explainer<Settings = P::Settings, Action = P::Action>,
{
    fn stroke(
        &self,
        world: &World<P>,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<P::Action>, &'static str> {
        let Cutting(places) = self;
        match side::cut_along(&places(world, view), from, to) {
            Some(side) => Ok(Drawn::Act(Fault::Cut(side).into())),
            None => Err("all nodes are on one side of it, so it cuts nothing"),
        }
    }
    fn hint(&self, _settings: &P::Settings) -> &'static str {
        "Draw a line across the picture to partition the network there."
    }
}
