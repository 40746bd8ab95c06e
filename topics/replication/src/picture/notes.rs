//! The note: one sentence between the servers' rows that says what matters now, with a line to the
//! server or log entry that it is about.
//!
//! Each rule below recognises one situation and returns a sentence for it. They are tried in order,
//! and the first that applies is shown.

use super::markers::Marker;
use super::{Extra, Server, Stage, clients, gate, watchers};
use crate::clients::{Activity, Read, Write, names};
use crate::history::{has_backlog, is_overloaded};
use crate::model::Commit;
use crate::record::{KeyEvent, NEWS_FOR, lag, newest_leader, slowest_follower};
use crate::server::Replay;
use crate::{World, subjects};
use cluster::{CLIENTS, NodeId};
use explainer::words::{count, seconds};
use sim::{MS, SECOND, decimal};
use sketch::{Point, Sketch, Text};
use std::cmp::Reverse;

/// How many widths of text surely fit into two lines.
const TWO_RAGGED_LINES: f32 = 1.9;

/// The words of a note, and the point at which its line ends.
type Note = (String, Point);

pub fn draw(sketch: &mut Sketch, stage: &Stage) {
    let rules = [
        without_leader,
        after_freeze,
        amid_traffic,
        after_key_event,
        two_leaders,
        lone_suspicion,
        out_of_reach,
        backlog,
        at_the_gate,
        after_write,
    ];
    let Some((words, target)) = rules.into_iter().find_map(|rule| rule(stage)) else { return };
    let text = Text::note(&words);

    // If it fits there, the note keeps to the left of the line from a leader's gate to a follower.
    let mut band = stage.layout.note;
    let has_line = |server: &Server| {
        server.has_ack_lane() && gate::deciding_follower(stage, *server).is_some()
    };
    if stage.has_no_automatic_writes()
        && let Some(leader) = stage.servers().find(has_line)
    {
        let left = band.left_part(gate::gate_x(stage, leader) - band.x - sketch.space.medium);
        if sketch.width_of(&text) < TWO_RAGGED_LINES * left.w {
            band = left;
        }
    }
    sketch.note(band, text, target);
}

/// The latest key event. With automatic writes, it expires after a while.
pub fn fresh_key_event(world: &World) -> Option<KeyEvent> {
    let (at, turn) = world.record.key_event?;
    (world.settings.writes_per_second == 0 || world.now < at + NEWS_FOR).then_some(turn)
}

/// A point on a server's database, or above a watcher's words. A line to it passes between the
/// entries.
fn node(stage: &Stage, id: NodeId) -> Option<Point> {
    let Some(server) = stage.server(id) else {
        let watcher = stage.layout.watchers.get(usize::from(id) - stage.layout.rows.len())?;
        let above = watcher.words.point(0.7, 0.0);
        return Some(Point::new(stage.window.nearest_border(above.x), above.y));
    };
    let database = server.row.database;
    Some(if database.y < stage.layout.note.y {
        database.point(0.85, 0.95)
    } else {
        database.point(0.95, 0.1)
    })
}

/// A point on the side of an entry's cell that faces the note. If the cell is out of view, a point
/// at the server.
fn cell(stage: &Stage, id: NodeId, index: usize) -> Option<Point> {
    let Some(cell) = stage.cell(id, index) else { return node(stage, id) };
    let note = stage.layout.note;
    // The line has to pass between the entries of any row that is in its way.
    let is_blocked = stage.layout.rows.iter().any(|row| (note.y..cell.y).contains(&row.log.y));
    let edge = cell.point(0.14, if cell.y < note.y { 1.0 } else { 0.0 });
    Some(if is_blocked {
        Point { x: stage.window.x(index as f32), ..cell.point(0.0, 0.2) }
    } else {
        edge
    })
}

fn last_cell(stage: &Stage, server: Server) -> Option<Point> {
    cell(stage, server.id, server.node.replica.log.len().saturating_sub(1))
}

/// Of the nodes that consider the leader dead, the one with most votes, and then with the lowest
/// id.
fn suspicious(world: &World) -> Option<NodeId> {
    let all = world.running().filter(|(_, node)| node.failover.is_suspicious);
    all.max_by_key(|(id, node)| (node.failover.votes, Reverse(*id))).map(|(id, _)| id)
}

fn without_leader(stage: &Stage) -> Option<Note> {
    let world = stage.world;
    if stage.servers().any(|server| server.is_leading()) {
        return None;
    }
    let old = stage.servers().map(|server| server.node.replica.epoch).max()?.leader;
    if stage.servers().all(|server| !server.is_up) {
        return Some(("All servers are down, so none can take over.".into(), node(stage, old)?));
    }
    let voters = world.settings.failover_voters();
    let Some(voter) = suspicious(world) else {
        if voters.clone().any(|id| world.is_up(id)) {
            let timeout = world.settings.failure_timeout.0;
            let words = format!(
                "No server takes writes. After {timeout} ms of silence, a failover begins."
            );
            return Some((words, node(stage, old)?));
        }
        let candidate = stage.servers().find(|server| server.is_up).map_or(old, |server| server.id);
        let words = "No server takes writes until you promote a follower.";
        return Some((words.into(), node(stage, candidate)?));
    };

    let (votes, majority) = watchers::votes(world, voter);
    let name = subjects::title(world, voter);
    let words = if votes >= majority {
        format!("{name} considers {} dead, and asks how far each follower is.", world.name(old))
    } else {
        let voters = voters.len();
        format!(
            "{name} has {votes} of {voters} votes. A failover needs {majority}, so no server leads."
        )
    };
    Some((words, node(stage, voter)?))
}

fn after_freeze(stage: &Stage) -> Option<Note> {
    let world = stage.world;
    let freeze = world.record.last_freeze?;
    let has_just_ended = (freeze.until..freeze.until + NEWS_FOR).contains(&world.now);
    if !stage.shows(Extra::Freeze) || !has_just_ended {
        return None;
    }

    let (newest, _) = newest_leader(world)?;
    let is_newest = newest == freeze.leader;
    let fate = if is_newest { "and still leads" } else { "but it has been replaced" };
    Some((
        format!("{} was only frozen, {fate}.", world.title(freeze.leader)),
        node(stage, freeze.leader)?,
    ))
}

/// Keeps the user's action from being lost among the automatic writes, until it leads to a key
/// event.
fn amid_traffic(stage: &Stage) -> Option<Note> {
    let world = stage.world;
    if stage.has_no_automatic_writes() {
        return None;
    }
    user_write(stage).or_else(|| {
        let event = world
            .fresh_action()
            .filter(|event| world.record.key_event.is_none_or(|(at, _)| at < event.at))?;
        let id = world.node_in(event).or(newest_leader(world).map(|(id, _)| id))?;
        Some((event.head.clone(), node(stage, id)?))
    })
}

fn user_write(stage: &Stage) -> Option<Note> {
    let world = stage.world;
    if world.record.key_event.is_some() {
        return None;
    }
    let value = world.record.user_write?;
    let write = world.record.writes.get(value as usize - 1)?;
    let words = match write.acknowledged {
        Some(at) if world.is_news(at) => {
            format!("Your write v{value} has its ack after {} ms.", (at - write.sent) / MS)
        }
        None if world.now < write.sent + NEWS_FOR => {
            format!(
                "Your write v{value} goes to {}, and waits for its ack.",
                world.name(write.leader)
            )
        }
        _ => return None,
    };
    let target = match stage.server(write.leader)?.index_of(value) {
        Some(index) => cell(stage, write.leader, index),
        None => node(stage, write.leader),
    };
    Some((words, target?))
}

/// A client cannot reach the running leader.
fn out_of_reach(stage: &Stage) -> Option<Note> {
    let world = stage.world;
    let leader = stage.servers().find(Server::is_leading)?.id;
    let (client, _) = CLIENTS.into_iter().zip(&world.record.clients).find(|(id, client)| {
        matches!(client.activity, Some(Activity::NoLeader)) && world.network.is_cut(*id, leader)
    })?;
    let words = format!(
        "{} is cut off from leader {}, so its requests fail.",
        world.name(client),
        world.name(leader)
    );
    Some((words, node(stage, leader)?))
}

fn after_key_event(stage: &Stage) -> Option<Note> {
    let world = stage.world;
    match fresh_key_event(world)? {
        KeyEvent::Promoted(id) => {
            two_leaders(stage).or_else(|| promotion_note(stage, stage.server(id)?))
        }
        KeyEvent::SteppedDown(id) => stepped_down(stage, stage.server(id)?),
        KeyEvent::Dropped(id) => {
            let gap = (*world.record.gaps.get(usize::from(id))?)?;
            let words = format!(
                "{} drops v{}, because the new leader does not have it.",
                world.title(id),
                gap.value
            );
            Some((words, cell(stage, id, gap.index)?))
        }
        KeyEvent::Lost { first, count } => lost(stage, first, count),
        KeyEvent::Read => read(stage, world.record.last_read.as_ref()?),
        KeyEvent::CaughtUp(id) => {
            let took = seconds(world.record.history.catch_up?.duration(world.now));
            let words = format!(
                "Follower {} has caught up, {took} after the overload ended.",
                world.name(id)
            );
            Some((words, last_cell(stage, stage.server(id)?)?))
        }
    }
}

fn promotion_note(stage: &Stage, leader: Server) -> Option<Note> {
    let world = stage.world;
    let name = world.title(leader.id);
    let is_unpromised = |(value, write): &(u32, &Write)| {
        write.leader != leader.id
            && write.acknowledged.is_none()
            && leader.index_of(*value).is_none()
    };
    if let Some((value, write)) = clients::last_write(world).filter(is_unpromised) {
        let words = format!(
            "{name} leads without v{value}. No ack was sent for it, so no promise is broken."
        );
        let old_index = stage.server(write.leader)?.index_of(value);
        return Some((
            words,
            old_index.map_or(node(stage, leader.id), |index| cell(stage, write.leader, index))?,
        ));
    }
    let words = format!("{name} is the new leader.");
    Some((words, node(stage, leader.id)?))
}

fn stepped_down(stage: &Stage, server: Server) -> Option<Note> {
    let replica = &server.node.replica;
    let name = stage.world.title(server.id);
    let epoch = server.node.promised;
    let why = if epoch > 1 {
        format!("{name} hears of epoch {epoch} and steps down.")
    } else {
        format!("{name} steps down.")
    };

    if server.has_led()
        && let Some(unacknowledged) = replica.log.get(replica.acknowledged)
    {
        let words = format!("{why} Its v{} never gets an ack.", unacknowledged.value);
        return Some((words, cell(stage, server.id, replica.acknowledged)?));
    }
    Some((why, node(stage, server.id)?))
}

fn lost(stage: &Stage, first: u32, writes: usize) -> Option<Note> {
    let world = stage.world;
    let leader = stage
        .servers()
        .filter(Server::is_leading)
        .max_by_key(|server| server.node.replica.epoch)?;
    let name = world.name(leader.id);
    let which = if world.record.promotions == 0 { "restarted" } else { "new" };
    let words = match writes {
        1 => format!(
            "The client got the ack for v{first}, but the {which} leader {name} does not have it."
        ),
        _ => format!(
            "The client got acks for {writes} writes that the {which} leader {name} does not have."
        ),
    };

    // Point at the lost write in a log that still has it.
    let kept = stage.servers().find_map(|server| cell(stage, server.id, server.index_of(first)?));

    Some((words, kept.or(node(stage, leader.id))?))
}

fn read(stage: &Stage, read: &Read) -> Option<Note> {
    let world = stage.world;
    let got = names(&read.values);
    let client = read.client + 1;
    let server = world.name(read.answered_by);
    let words = if read.values.iter().any(|value| stage.is_mistake(*value)) {
        format!("Server {server} has applied the bad {got} like any other write.")
    } else if read.missed_write().is_some_and(|own| stage.is_mistake(own)) {
        format!("Server {server} has not applied the bad write yet, and still returns {got}.")
    } else if let Some(own) = read.missed_write() {
        format!("Client {client} wrote v{own} but reads {got}: {server} has not applied v{own}.")
    } else if let Some(earlier) = read.missed_read() {
        format!(
            "Client {client} read v{earlier}, and now {got} from {server}. It has gone back in \
             time."
        )
    } else if read.asked != read.answered_by {
        format!(
            "Follower {} lacks a write that the client knows, so it forwards the read to {server}.",
            world.name(read.asked)
        )
    } else if read.is_stale() {
        format!(
            "Client {client} reads {got} from {server}, which is {} ms out of date.",
            read.age / MS
        )
    } else {
        format!(
            "Client {client} reads {got} from {server}. At that moment, no newer write had its \
             ack."
        )
    };
    Some((words, cell(stage, read.answered_by, read.applied.saturating_sub(1))?))
}

fn two_leaders(stage: &Stage) -> Option<Note> {
    let leaders = || stage.servers().filter(Server::is_leading);
    let old = leaders().min_by_key(|server| server.node.replica.epoch)?;
    let new = leaders().max_by_key(|server| server.node.replica.epoch)?;
    if old.id == new.id {
        return None;
    }

    let old_name = stage.world.title(old.id);
    let new_name = stage.world.name(new.id);
    let words = format!("{old_name} has not heard that {new_name} replaced it. Both take writes.");
    Some((words, node(stage, old.id)?))
}

/// A node considers the leader dead, although it runs.
fn lone_suspicion(stage: &Stage) -> Option<Note> {
    let world = stage.world;
    let voter = suspicious(world)?;
    let leader = stage.servers().find(Server::is_leading)?;
    let (votes, majority) = watchers::votes(world, voter);
    let name = world.name(leader.id);
    if votes >= majority {
        let words =
            format!("{} cannot hear {name}, and considers it dead.", subjects::title(world, voter));
        return Some((words, node(stage, voter)?));
    }
    let voter = world.name(voter);
    let voters = world.settings.failover_voters().len();
    let words = format!(
        "Server {name} still leads: {voter} has only {votes} of {voters} votes. A failover needs \
         {majority}."
    );
    Some((words, node(stage, leader.id)?))
}

/// A follower is behind because it applies writes too slowly or not at all.
fn backlog(stage: &Stage) -> Option<Note> {
    let world = stage.world;
    let catching_up = world
        .record
        .history
        .catch_up
        .filter(|catch_up| catch_up.ended.is_none())
        .map(|catch_up| catch_up.follower);
    let follower = stage.server(catching_up.or(slowest_follower(world).map(|(id, _)| id))?)?;
    if catching_up.is_none() && !has_backlog(follower.node) {
        return None;
    }
    let name = world.name(follower.id);

    let arrive = world.settings.writes_per_second;
    let applies = decimal::trimmed(
        SECOND as f64 / follower.node.replay_time(&world.settings).max(1) as f64,
        1,
    );
    let behind = lag(world, &follower.node.replica);
    let words = if follower.node.replay == Replay::PausedWithoutStream {
        format!(
            "Follower {name} does not connect again while its replay is paused. It is {behind} \
             behind."
        )
    } else if follower.node.replay == Replay::Paused {
        format!(
            "Follower {name} applies nothing, because its replay is paused. It is {behind} behind."
        )
    } else if is_overloaded(world, follower.node) {
        format!(
            "Follower {name} applies {applies} writes a second, but {arrive} arrive. It is \
             {behind} behind."
        )
    } else if catching_up.is_some() {
        format!(
            "Follower {name} applies {applies} writes a second, and now {arrive} arrive. It is \
             {behind} behind."
        )
    } else {
        format!(
            "Follower {name} has {} on disk that it must still apply.",
            count(follower.node.replica.flushed - follower.node.replica.applied, "write")
        )
    };
    Some((words, cell(stage, follower.id, follower.node.replica.applied)?))
}

/// Says what the oldest unacknowledged write is waiting for.
fn at_the_gate(stage: &Stage) -> Option<Note> {
    let world = stage.world;
    let leader = stage.servers().find(Server::is_leading)?;
    let replica = &leader.node.replica;
    let name = world.name(leader.id);
    if replica.has_fallen_back {
        let timeout = world.settings.semi_sync_timeout.0;
        let words = format!(
            "No follower confirmed within {timeout} ms, so {name} stops waiting for followers."
        );
        return Some((words, last_cell(stage, leader)?));
    }
    let marker = Marker::of(world.settings.commit());
    if marker.is_none() && !stage.has_no_automatic_writes() {
        return without_waiting(stage, leader);
    }
    let index = replica.acknowledged;
    let value = replica.log.get(replica.acknowledged)?.value;
    // With automatic writes, the note would flicker if it also followed each flush.
    let waits_for_own_disk = stage.has_no_automatic_writes() && index >= replica.flushed;
    let awaited_marker = if waits_for_own_disk { None } else { marker };
    let Some(marker) = awaited_marker else {
        return Some((
            format!("The ack for v{value} waits until {name} has the write on its own disk."),
            cell(stage, leader.id, index)?,
        ));
    };
    let Some(follower) = gate::deciding_follower(stage, leader) else {
        return Some((
            format!("The ack for v{value} waits, but too few servers follow {name}."),
            cell(stage, leader.id, index)?,
        ));
    };

    let other = world.name(follower.id);
    let words = if !follower.is_up {
        format!("{other} is down and cannot confirm v{value}.")
    } else if world.network.is_cut(leader.id, follower.id)
        || world.network.is_cut(follower.id, leader.id)
    {
        format!("Follower {other} is cut off and cannot confirm v{value}. So the ack has to wait.")
    } else if follower.node.replay == Replay::PausedWithoutStream {
        format!(
            "Follower {other} does not connect again while its replay is paused. So the ack has \
             to wait."
        )
    } else {
        let has = match marker {
            Marker::Received => "has received the write",
            Marker::OnDisk => "has the write on disk",
            Marker::Applied => "has applied the write",
        };
        format!("The ack for v{value} waits until {other} confirms that it {has}.")
    };
    let blames_follower = !follower.is_up && stage.shows(Extra::LowNote);
    let target =
        if blames_follower { node(stage, follower.id) } else { cell(stage, leader.id, index) };
    Some((words, target?))
}

/// A stream of writes whose acks wait for no follower.
fn without_waiting(stage: &Stage, leader: Server) -> Option<Note> {
    let replica = &leader.node.replica;
    let name = stage.world.name(leader.id);
    let words = match stage.world.settings.commit() {
        Commit::Off => "The ack leaves at once, while the write is only in memory.".into(),
        _ => format!(
            "The ack leaves once a write is on {name}’s disk, whether or not a follower has it."
        ),
    };
    Some((words, cell(stage, leader.id, replica.acknowledged.checked_sub(1)?)?))
}

/// No ack is waiting, so the note says how safe the last write is.
fn after_write(stage: &Stage) -> Option<Note> {
    let world = stage.world;
    let leader = stage.servers().find(Server::is_leading)?;
    let name = world.name(leader.id);
    let Some((value, write)) = clients::last_write(world) else {
        return Some((
            format!("Server {name} takes the writes, and streams its log to the followers."),
            node(stage, leader.id)?,
        ));
    };
    let Some(index) = leader.index_of(value) else {
        let to = world.name(write.leader);
        if write.leader != leader.id || write.is_lost {
            return Some((
                format!("Leader {name} does not have v{value}, which was sent to {to}."),
                node(stage, leader.id)?,
            ));
        }
        return Some((
            format!("Client {} sends v{value} to {to}.", write.client + 1),
            node(stage, write.leader)?,
        ));
    };

    let has_on_disk = |server: &Server| {
        server.index_of(value).is_some_and(|index| index < server.node.replica.flushed)
    };
    let disks: Vec<_> = stage.servers().filter(has_on_disk).map(|server| server.id).collect();
    let place = match disks[..] {
        [] => "on no disk yet".into(),
        [only] => format!("only on {}’s disk", world.name(only)),
        _ => format!("on {} disks", disks.len()),
    };
    let has_waited = write.commit.waits_for_followers() && disks.len() > 1;
    let words = match write.acknowledged {
        Some(_) if has_waited => "The ack left only after a follower had confirmed.".into(),
        Some(_) => format!("The client has its ack, and v{value} is {place}."),
        None => format!("The ack is on its way, and v{value} is {place}."),
    };
    Some((words, cell(stage, leader.id, index)?))
}
