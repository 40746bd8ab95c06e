//! The objects that the reader can point at, in words: nodes, clients and messages. A topic's
//! `Subjects` is made of these methods.

use crate::network::Flight;
use crate::{CLIENTS, MOST_LETTERED, NodeId, Protocol, SubjectKind, World, node};
use draw::scene::{Subject, Token};
use explainer::words::count;
use explainer::{SubjectInfo, Subjects, View};

/// The list of nodes to follow has this many first nodes, and later ones only if they are opened or
/// have a fault.
const ALWAYS_FOLLOWABLE: NodeId = 30;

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

    /// The node that the reader points at or follows, or else `Protocol::opened`.
    pub fn chosen(&self, view: &View) -> NodeId {
        let chosen =
            [view.focus, view.follow].into_iter().find_map(|subject| self.node_of(subject?));
        chosen.map_or(P::opened(self), |(id, _)| id)
    }

    /// For `Subjects::followable`.
    pub fn nodes_and_clients(&self) -> Vec<Subject> {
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

    /// For `Subjects::subject_info`. `facts` lists what the picture shows of a node beside its
    /// status and its fault, in a few words each.
    pub fn info(
        &self,
        subject: Subject,
        facts: impl FnOnce(&Self, NodeId, &P::Node) -> Vec<String>,
    ) -> Option<SubjectInfo> {
        if let Some((id, node)) = self.node_of(subject) {
            let mut all: Vec<_> = self.fault_label(id).into_iter().collect();
            if self.is_up(id) {
                all.push(P::status(self, id, node).word.into());
            }
            all.extend(facts(self, id, node));
            all.retain(|fact| !fact.is_empty());
            let name = format!("{} {}", P::NODE, self.name(id));
            return Some(SubjectInfo { name, state: all.join(", ") });
        }
        if let Some(client) = CLIENTS.iter().position(|id| node(*id) == subject) {
            let activity = P::client(self, client).filter(|activity| !activity.is_empty());
            let state = activity.unwrap_or_else(|| "idle".into());
            return Some(SubjectInfo { name: self.name(CLIENTS[client]), state });
        }
        let flight = self.flight_of(subject)?;
        let state = match flight.lost {
            Some(_) => "lost on its way".into(),
            None => format!("takes {}", sim::time::with_unit(flight.arrives - flight.sent)),
        };
        Some(SubjectInfo { name: flight.name(self.count()), state })
    }

    /// For `Subjects::ink`: the colour of a running node's status.
    pub fn node_ink(&self, subject: Subject) -> Option<Token> {
        let (id, node) = self.node_of(subject).filter(|(id, _)| self.is_up(*id))?;
        P::status(self, id, node).hue
    }

    /// For `Subjects::describe`. `heading` sums up the cluster's state in one line.
    pub fn description(&self, heading: &str) -> String
    where
        Self: Subjects,
    {
        let mut text = format!("{heading}. There are {}.", count(self.count(), P::NODE));
        let described = if self.count() <= MOST_LETTERED {
            self.nodes_and_clients()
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
}
