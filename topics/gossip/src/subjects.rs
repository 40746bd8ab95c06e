//! Names and descriptions of the nodes and their messages, for tooltips, the sequence diagram and
//! screen readers. In a message's label, `@` is replaced by the name of the node given to `of`.

use crate::World;
use crate::member::{Body, Detector, MONITOR, Message, Node};
use crate::model::State;
use crate::model::swim::{Kind, incarnation};
use crate::record::{self, UpdateKind};
use crate::settings::{Method, Settings};
use cluster::{Label, NodeId, Status, names};
use draw::scene::{Subject, Token};
use explainer::words::count;
use explainer::{SubjectInfo, Subjects};
use sim::Micros;

impl Subjects<Settings> for World {
    const KINDS: &'static [&'static str] = cluster::SubjectKind::KEYS;

    fn followable(&self) -> Vec<Subject> {
        self.nodes_and_clients()
    }

    fn subject_info(&self, subject: Subject) -> Option<SubjectInfo> {
        self.info(subject, facts)
    }

    fn describe(&self, _at: Micros) -> String {
        let heading = match self.record.tracked.news {
            UpdateKind::None => "No news".into(),
            UpdateKind::Dead => {
                format!("What each node thinks of {}", self.name(self.record.tracked.subject))
            }
            _ => format!("Who has heard {}", record::news_in_words(self)),
        };
        self.description(&heading)
    }

    fn ink(&self, subject: Subject) -> Option<Token> {
        self.node_ink(subject)
    }
}

pub fn status(world: &World, id: NodeId, node: &Node) -> Status {
    let tracked = &world.record.tracked;
    let considers_itself_dead = !node.state(id).is_listed();
    if considers_itself_dead {
        return Status::marked("stopped", Token::Ink);
    }
    match tracked.news {
        UpdateKind::None if world.settings.method == Method::Monitor && id == MONITOR => {
            Status::marked("monitor", Token::Green)
        }
        UpdateKind::None => Status::plain("running"),
        UpdateKind::Dead if id == tracked.subject => Status::marked("running", Token::Green),
        UpdateKind::Dead if tracked.is_known_by(node) => Status::marked("says dead", Token::Pink),
        UpdateKind::Dead if node.state(tracked.subject) == State::Suspect => {
            Status::marked("says suspect", Token::Orange)
        }
        UpdateKind::Dead => Status::plain("says alive"),
        UpdateKind::Rumour(_) | UpdateKind::Alive => {
            if tracked.is_known_by(node) {
                Status::marked("has heard", Token::Blue)
            } else {
                Status::plain("not yet")
            }
        }
    }
}

fn facts(world: &World, id: NodeId, node: &Node) -> Vec<String> {
    let in_state = |state| -> Vec<NodeId> {
        (0..world.count() as NodeId).filter(|other| node.state(*other) == state).collect()
    };
    let dead = in_state(State::Dead);
    let suspects = in_state(State::Suspect);

    let mut lines = Vec::new();
    if let Detector::Swim(member) = &node.detector {
        let incarnation = incarnation(member.version(id));
        if member.state(id).is_listed() && incarnation > 0 {
            lines.push(format!("incarnation {incarnation}"));
        }
    }
    if !dead.is_empty() {
        lines.push(format!("dead: {}", names(&dead, world.count())));
    }
    if !suspects.is_empty() {
        lines.push(format!("suspect: {}", names(&suspects, world.count())));
    }
    lines.push(format!("lists {}", count(in_state(State::Alive).len() + suspects.len(), "node")));
    lines
}

pub fn label(message: &Message) -> Label {
    let has_update = match &message.body {
        Body::Swim(packet) => !packet.updates.is_empty() || message.rumour > 0,
        _ => false,
    };
    match &message.body {
        Body::Swim(packet) => match packet.kind {
            Kind::Ping(probe) if probe.is_indirect => {
                Label::request("indirect ping of @", Token::Sky).of(probe.target)
            }
            Kind::Ack(probe) if probe.is_indirect => {
                Label::reply("indirect ack from @", Token::Green).of(probe.target)
            }
            Kind::Ping(_) if has_update => Label::request("ping + update", Token::Blue),
            Kind::Ack(_) if has_update => Label::reply("ack + update", Token::Blue),
            Kind::Ping(_) => Label::request("ping", Token::Soft),
            Kind::Ack(_) => Label::reply("ack", Token::Soft),
            Kind::Alive => Label::request("Alive", Token::Green),
            Kind::Join => Label::request("hello", Token::Soft),
            Kind::Members => Label::reply("members", Token::Green),
            Kind::YouAreDead => Label::reply("you are dead", Token::Red),
        },
        Body::Counters(_) => Label::request("counters", Token::Soft),
        Body::Heartbeat(_) => Label::request("heartbeat", Token::Soft),
        Body::Request(_) => Label::request("request", Token::Ink),
        Body::Answer(_) => Label::reply("answer", Token::Green),
    }
}
