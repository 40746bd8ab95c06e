//! Draws a Raft cluster: the servers and their messages, the logs, the clients, a time line, and
//! the lock service.

mod badge;
mod clients;
mod flights;
mod layout;
mod lock;
mod logs;
mod network;
mod note;
mod redlock;
mod servers;
mod timeline;
mod values;

use crate::model::Servers;
use crate::subjects::current_members;
use crate::{Rules, World};
use cluster::{Drawing, NodeId};
use draw::scene::Scene;
use explainer::{Part, View};
use layout::Layout;
use sketch::{Sketch, Text};

/// How the servers are drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Raft,
    /// As disks with their values, but without terms, timers or votes.
    Values,
    /// At the heads of their time lines, without messages.
    Timers,
    /// As the Redis servers that would grant the same lock.
    Redlock,
}

/// Which messages between servers are drawn.
#[derive(Clone, Copy)]
enum Messages {
    All,
    WithoutHeartbeats,
    AboutVotes,
}

/// The optional parts that a picture has.
#[derive(Clone, Copy)]
struct Shown {
    form: Form,
    messages: Messages,
    logs: bool,
    votes: bool,
    clients: bool,
    timeline: bool,
    lock: bool,
}

impl Shown {
    fn of(world: &World, view: &View) -> Shown {
        let [logs, votes, clients, timeline, lock, values, redlock] = [
            Extra::Table,
            Extra::Votes,
            Extra::Clients,
            Extra::Timeline,
            Extra::Lock,
            Extra::Values,
            Extra::Redlock,
        ]
        .map(|part| view.parts.has(part));
        // The picture of the lock has the clients in it, and needs the room of the time line.
        let lock = lock || redlock || world.record.lock.is_alarm_set;
        let form = match logs {
            false if redlock => Form::Redlock,
            false if values && !lock => Form::Values,
            false if timeline && !lock && view.parts.has(Extra::Timers) => Form::Timers,
            _ => Form::Raft,
        };
        let messages =
            match [Extra::OnlyVotes, Extra::NoHeartbeats].map(|part| view.parts.has(part)) {
                [true, _] => Messages::AboutVotes,
                [_, true] => Messages::WithoutHeartbeats,
                _ => Messages::All,
            };
        Shown {
            form,
            messages,
            logs,
            votes,
            clients: clients && !lock,
            timeline: timeline && !lock,
            lock,
        }
    }

    fn has_tables(self) -> bool {
        self.logs || self.timeline
    }
}

/// What every part of one frame is drawn from.
struct Frame<'a> {
    world: &'a World,
    shown: Shown,
    layout: Layout,
    members: Servers,
}

impl<'a> Frame<'a> {
    fn new(world: &'a World, view: &View) -> Frame<'a> {
        let shown = Shown::of(world, view);
        let layout = Layout::new(&Sketch::new(view), world.count(), shown);
        Frame { world, shown, layout, members: current_members(world) }
    }

    fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        0..self.world.count() as NodeId
    }
}

fn draw_cluster(sketch: &mut Sketch, frame: &Frame) {
    let note = note::choose(frame.world, frame.members);
    // Lines come first, so that they pass behind the things that they join.
    network::draw(sketch, frame);
    clients::draw_requests(sketch, frame);
    flights::draw(sketch, frame);
    let server = servers::draw(sketch, frame, note.target.server());
    clients::draw(sketch, frame);
    let entry = logs::draw(sketch, frame, note.target);
    timeline::draw(sketch, frame);
    let part_of_lock = lock::draw(sketch, frame, note.target);
    sketch.note(
        frame.layout.note,
        Text::note(&note.words),
        part_of_lock.or(entry).unwrap_or(server),
    );
}

explainer::parts! {
    pub enum Extra {
        Table = Part::button("table", "Logs").shown_first(),
        Votes = Part::button("votes", "Roles and votes").shown_first(),
        Clients = Part::button("clients", "Clients").shown_first(),
        Timeline = Part::button("timeline", "Time line").shown_first(),
        Lock = Part::button("lock", "Lock"),
        Sequence = cluster::SEQUENCE,
        Values = Part::button("values", "Values, if logs are off"),
        Redlock = Part::button("redlock", "Redlock, if logs are off"),
        OnlyVotes = Part::button("only-votes", "Only messages about votes"),
        NoHeartbeats = Part::button("no-heartbeats", "Hide heartbeats"),
        Timers = Part::for_steps("timers"),
    }
}

impl Drawing for Rules {
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(world: &World, view: &View) -> Scene {
        let mut sketch = Sketch::new(view);
        let frame = Frame::new(world, view);
        match frame.shown.form {
            Form::Raft => draw_cluster(&mut sketch, &frame),
            Form::Values => values::draw(&mut sketch, &frame),
            Form::Timers => timeline::draw_alone(&mut sketch, &frame),
            Form::Redlock => redlock::draw(&mut sketch, &frame),
        }
        sketch.finish()
    }

    fn places(world: &World, view: &View) -> Vec<Option<(f32, f32)>> {
        let Frame { layout, shown, .. } = Frame::new(world, view);
        layout
            .centres
            .into_iter()
            .map(|centre| matches!(shown.form, Form::Raft | Form::Timers).then(|| centre.into()))
            .collect()
    }
}
