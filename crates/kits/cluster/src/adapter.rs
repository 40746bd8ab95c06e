//! Makes the world of any `Protocol` an `Explainer`, which is the interface through which the page
//! runs, draws and describes a topic. Most methods only forward to the protocol. A `Subject` is an
//! object in the picture that the reader can point at: here a node, a client or a message.
//!
//! A call such as `self.advance(to)` goes to the
//! method of `World` itself, because Rust prefers that to the method of a trait.

use crate::diagram::{Node, Traffic};
use crate::network::Flight;
use crate::{CLIENTS, MOST_LETTERED, NodeId, Protocol, SubjectKind, World, diagram, node, side};
use draw::chart::Chart;
use draw::scene::{Scene, Subject, Token};
use explainer::words::count;
use explainer::{
    ActionButton, Assignment, Check, Diagram, Drawn, Event, Explainer, Import, Meta, OwnData, Part,
    Ranked, Readout, Related, Run, SettingsSchema, Strokes, Studies, Study, TextAction, TextField,
    View,
};
use sim::Micros;
use std::marker::PhantomData;

/// The list of nodes to follow has this many first nodes, and later ones only if they are opened or
/// have a fault.
const ALWAYS_FOLLOWABLE: NodeId = 30;

/// The pasted data of a cluster explainer. It stores nothing, because the protocol's imports only
/// change settings.
#[derive(Clone)]
pub struct SettingsOnly<P>(PhantomData<P>);

impl<P> Default for SettingsOnly<P> {
    fn default() -> Self {
        SettingsOnly(PhantomData)
    }
}

impl<P: Protocol> OwnData for SettingsOnly<P> {
    const IMPORTS: &'static [Import] = P::IMPORTS;
}

impl<P: Protocol> World<P> {
    fn flight_of(&self, subject: Subject) -> Option<&Flight> {
        if SubjectKind::Message.includes(subject) { self.network.flight(subject.id) } else { None }
    }

    pub(super) fn node_of(&self, subject: Subject) -> Option<(NodeId, &P::Node)> {
        if !SubjectKind::Node.includes(subject) {
            return None;
        }
        let id = subject.id.checked_sub(1)?.try_into().ok()?;
        Some((id, self.node(id)?))
    }

    /// The node that the reader points at or follows, or else `Drawing::opened`.
    pub fn chosen(&self, view: &View) -> NodeId {
        let chosen =
            [view.focus, view.follow].into_iter().find_map(|subject| self.node_of(subject?));
        chosen.map_or(P::opened(self), |(id, _)| id)
    }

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

fn client_of(subject: Subject) -> Option<usize> {
    CLIENTS.iter().position(|id| node(*id) == subject)
}

impl<P: Protocol> Explainer for World<P> {
    const META: Meta = P::META;
    const RELATED: &'static [Related] = P::RELATED;
    const DIAGRAM: Option<&'static dyn Diagram<Self>> = Some(&Sequence);
    const STROKES: Option<&'static dyn Strokes<Self>> = Some(&Cutting);
    const STUDIES: Option<&'static dyn Studies<Self>> = Some(&ProtocolStudies);
}

impl<P: Protocol> explainer::Simulation for World<P> {
    type Settings = P::Settings;
    type Action = P::Action;
    type Data = SettingsOnly<P>;

    fn new(settings: &P::Settings, seed: u64, _data: &SettingsOnly<P>) -> World<P> {
        World::build(settings, seed)
    }
    fn advance(&mut self, to: Micros) {
        self.advance(to);
    }
    fn settled(&self) -> Micros {
        self.settled()
    }
    fn events(&self) -> &[Event] {
        &self.events
    }
    fn bytes(&self, earlier: &World<P>) -> usize {
        self.bytes(earlier)
    }
}

impl<P: Protocol> explainer::Actions for World<P> {
    const TEXT_ACTIONS: &'static [TextAction] = &[TextAction {
        label: "Cut off",
        hint: "write the nodes of one side, such as AB or 1-3",
        act: "cut",
        is_main: false,
    }];

    fn act(&mut self, at: Micros, action: &P::Action) -> Result<(), String> {
        self.advance(at);
        self.act(action)
    }
    fn action_buttons(&self) -> Vec<ActionButton<Self::Action>> {
        let mut all = P::action_buttons(self);
        all.extend(self.fault_buttons());
        all
    }
    fn text_fields(&self) -> Vec<TextField> {
        P::text_fields(self)
    }
    fn latest(settings: &P::Settings) -> Micros {
        P::latest(settings)
    }
    fn replaces(action: &P::Action, setting: <P::Settings as SettingsSchema>::Setting) -> bool {
        P::replaces(action, setting)
    }
    fn present_values(&self) -> Vec<Assignment> {
        P::present_values(self)
    }
}

impl<P: Protocol> explainer::Drawing for World<P> {
    type ViewCache = ();
    const PARTS: &'static [Part] = P::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        P::scene(self, view)
    }
}

impl<P: Protocol> explainer::Readouts for World<P> {
    const RANKING: &'static [Ranked] = P::RANKING;

    fn readouts(&self) -> Vec<Readout> {
        P::readouts(self)
    }
    fn checks(&self) -> Vec<Check> {
        P::checks(self)
    }
    fn charts(&self) -> Vec<Chart> {
        P::charts(self)
    }
}

impl<P: Protocol> explainer::Subjects for World<P> {
    const KINDS: &'static [&'static str] = SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        let is_listed = |id: &NodeId| {
            *id < ALWAYS_FOLLOWABLE || *id == P::opened(self) || self.fault_label(*id).is_some()
        };
        let clients = (0..CLIENTS.len()).filter(|client| P::client(self, *client).is_some());
        (0..self.count() as NodeId)
            .filter(is_listed)
            .chain(clients.map(|client| CLIENTS[client]))
            .map(node)
            .collect()
    }
    fn name(&self, subject: Subject) -> Option<String> {
        if let Some((id, _)) = self.node_of(subject) {
            return Some(format!("{} {}", P::NODE, self.name(id)));
        }
        if let Some(client) = client_of(subject) {
            return Some(self.name(CLIENTS[client]));
        }
        self.flight_of(subject).map(|flight| flight.name(self.count()))
    }
    fn state(&self, subject: Subject) -> Option<String> {
        if let Some((id, node)) = self.node_of(subject) {
            let mut facts: Vec<_> = self.fault_label(id).into_iter().collect();
            if self.is_up(id) {
                facts.push(P::status(self, id, node).word.into());
            }
            facts.extend(P::facts(self, id, node));
            facts.retain(|fact| !fact.is_empty());
            return Some(facts.join(", "));
        }
        if let Some(client) = client_of(subject) {
            let activity = P::client(self, client).filter(|activity| !activity.is_empty());
            return Some(activity.unwrap_or_else(|| "idle".into()));
        }
        let flight = self.flight_of(subject)?;
        Some(match flight.lost {
            Some(_) => "lost on its way".into(),
            None => format!("takes {}", sim::time::with_unit(flight.arrives - flight.sent)),
        })
    }
    fn describe(&self, _at: Micros) -> String {
        let mut text = format!("{}. There are {}.", P::heading(self), count(self.count(), P::NODE));
        let described = if self.count() <= MOST_LETTERED {
            self.followable()
        } else {
            vec![node(P::opened(self))]
        };
        for about in described.into_iter().filter_map(|subject| self.about(subject)) {
            // “server A is …” becomes “A is …”.
            text.push(' ');
            text += about.trim_start_matches(P::NODE).trim_start();
        }
        if let Some(side) = &self.network.side {
            text += &format!(
                " A network partition separates {} from the others.",
                side.names(true, self.count())
            );
        }
        text
    }
    fn ink(&self, subject: Subject) -> Option<Token> {
        let (id, node) = self.node_of(subject).filter(|(id, _)| self.is_up(*id))?;
        P::status(self, id, node).hue
    }
}

/// The optional sequence diagram.
struct Sequence;

impl<P: Protocol> Diagram<World<P>> for Sequence {
    fn draw(&self, world: &World<P>, _at: Micros, view: &View) -> Option<Scene> {
        if !view.parts.has_listed(P::PARTS, &crate::SEQUENCE) {
            return None;
        }
        let span = diagram::longest_span(P::META.pace);
        Some(diagram::scene(&world.traffic(view, span), &world.events, span, view))
    }
    fn placeholder(&self) -> &'static str {
        "The messages between the nodes appear here, time downwards."
    }
    fn description(&self) -> &'static str {
        "The latest messages between the nodes, time downwards."
    }
}

/// Turns a line that the reader draws across the picture into a network partition.
struct Cutting;

impl<P: Protocol> Strokes<World<P>> for Cutting {
    fn stroke(
        &self,
        world: &World<P>,
        _at: Micros,
        view: &View,
        from: (f32, f32),
        to: (f32, f32),
    ) -> Result<Drawn<P::Action>, &'static str> {
        let places = P::places(world, view);
        match side::cut_along(&places, from, to) {
            Some(side) => Ok(Drawn::Act(crate::Fault::Cut(side).into())),
            None => Err("all nodes are on one side of it, so it cuts nothing"),
        }
    }
    fn hint(&self, _settings: &P::Settings) -> &'static str {
        "Draw a line across the picture to partition the network there."
    }
}

struct ProtocolStudies;

impl<P: Protocol> Studies<World<P>> for ProtocolStudies {
    fn studies(&self, run: &Run<World<P>>) -> Vec<Box<dyn Study>> {
        P::studies(run.settings)
    }
}
