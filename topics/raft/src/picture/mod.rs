//! Draws a Raft cluster.
//!
//! The usual picture has the servers (`servers`), each with a few lines of text (`badge`), and the
//! links and messages between them (`network`, `messages`). Optional parts add the clients
//! (`clients`), a table of the logs (`logs`), a time line (`timeline`) and the lock service
//! (`lock`). One sentence says what is happening (`note`), and `layout` places everything.
//!
//! Some lessons use a simpler picture instead: see `Form`.

mod badge;
mod clients;
mod layout;
mod lock;
mod logs;
mod messages;
mod network;
mod note;
mod redlock;
mod servers;
mod timeline;
mod values;

use crate::World;
use crate::model::{Role, Server, ServerSet, Servers};
use crate::server::node_of;
use crate::settings::{ReadMode, Settings};
use crate::subjects::current_members;
use cluster::{NodeId, Places};
use draw::scene::Scene;
use explainer::{Drawing, Part, View};
use layout::{Arrangement, Layout};
use sim::Micros;
use sketch::{Sketch, Text};

explainer::parts! {
    /// The optional parts of the picture, which the user or a lesson switches on.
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
        RpcNames = Part::for_steps("rpc-names"),
    }
}

/// How the servers are drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    /// The usual picture.
    Raft,
    /// As disks with their values, but without terms, timers or votes (`values`).
    Values,
    /// At the heads of their time lines, without messages (`timeline`).
    Timers,
    /// As the Redis servers that would grant the same lock (`redlock`).
    Redlock,
}

/// Which messages between servers are drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MessageFilter {
    All,
    WithoutHeartbeats,
    OnlyVotes,
}

/// What the picture shows, once conflicts between the optional parts are resolved.
#[derive(Clone, Copy)]
struct Shown {
    form: Form,
    messages: MessageFilter,
    /// Whether the label of an AppendEntries has that name.
    rpc_names: bool,
    logs: bool,
    votes: bool,
    clients: bool,
    timeline: bool,
    lock: bool,
}

impl Shown {
    fn of(world: &World, view: &View) -> Shown {
        let has = |part| view.parts.has(part);
        let logs = has(Extra::Table);
        let lock = has(Extra::Lock) || has(Extra::Redlock) || world.record.lock.is_in_use;
        // The picture of the lock has the clients in it, and needs the room of the time line.
        let clients = has(Extra::Clients) && !lock;
        let timeline = has(Extra::Timeline) && !lock;

        let form = if logs {
            Form::Raft
        } else if has(Extra::Redlock) {
            Form::Redlock
        } else if has(Extra::Values) && !lock {
            Form::Values
        } else if has(Extra::Timers) && timeline {
            Form::Timers
        } else {
            Form::Raft
        };
        let messages = if has(Extra::OnlyVotes) {
            MessageFilter::OnlyVotes
        } else if has(Extra::NoHeartbeats) {
            MessageFilter::WithoutHeartbeats
        } else {
            MessageFilter::All
        };
        let rpc_names = has(Extra::RpcNames);
        Shown { form, messages, rpc_names, logs, votes: has(Extra::Votes), clients, timeline, lock }
    }

    /// Whether there is a part with one row for each server.
    fn has_tables(self) -> bool {
        self.logs || self.timeline
    }
}

/// All that is needed to draw one frame of the animation.
struct Frame<'a> {
    world: &'a World,
    shown: Shown,
    layout: Layout,
    /// The current members. Servers that were removed are still drawn.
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

    fn is_ring(&self) -> bool {
        self.layout.arrangement == Arrangement::Ring
    }

    fn shows_only_votes(&self) -> bool {
        self.shown.messages == MessageFilter::OnlyVotes
    }

    fn is_member(&self, server: &Server) -> bool {
        self.members.contains(server.id)
    }

    /// Whether a server is running and believes that it leads.
    fn is_running_leader(&self, server: &Server) -> bool {
        server.role == Role::Leader && self.world.is_up(node_of(server.id))
    }

    fn uses_leases(&self) -> bool {
        self.world.settings.read_mode == ReadMode::Lease
    }
}

impl Drawing<Settings> for World {
    type ViewCache = ();
    const PARTS: &'static [Part] = Extra::PARTS;

    fn scene(&self, _at: Micros, view: &View, _view_cache: &mut ()) -> Scene {
        let mut sketch = Sketch::new(view);
        let frame = Frame::new(self, view);
        match frame.shown.form {
            Form::Raft => draw_cluster(&mut sketch, &frame),
            Form::Values => values::draw(&mut sketch, &frame),
            Form::Timers => timeline::draw_alone(&mut sketch, &frame),
            Form::Redlock => redlock::draw(&mut sketch, &frame),
        }
        sketch.finish()
    }
}

/// Where each server is drawn, so that the user can draw a partition between them.
pub fn places(world: &World, view: &View) -> Places {
    let Frame { layout, shown, .. } = Frame::new(world, view);
    let place = |centre: sketch::Point| match shown.form {
        Form::Raft | Form::Timers => Some(centre.into()),
        Form::Values | Form::Redlock => None,
    };
    layout.centres.into_iter().map(place).collect()
}

fn draw_cluster(sketch: &mut Sketch, frame: &Frame) {
    let note = note::choose(frame.world, frame.members);

    // Lines come first, so that they pass behind the things that they join.
    network::draw(sketch, frame);
    clients::draw_requests(sketch, frame);
    messages::draw(sketch, frame);

    // A part that shows the note's target returns the point at which the note's line could end.
    let at_server = servers::draw(sketch, frame, note.target.server());
    clients::draw(sketch, frame);
    let at_entry = logs::draw(sketch, frame, note.target);
    timeline::draw(sketch, frame);
    let at_lock = lock::draw(sketch, frame, note.target);

    let end_of_line = at_lock.or(at_entry).unwrap_or(at_server);
    sketch.note(frame.layout.note, Text::note(&note.text), end_of_line);
}
