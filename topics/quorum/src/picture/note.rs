//! The sentence about what matters most in a frame.

use super::layout::Layout;
use super::shown::{Form, Shown};
use super::{Extra, highlight, merkle};
use crate::holding::HOLD;
use crate::model::version;
use crate::naming::{sentence, visible_versions};
use crate::observer::Freshness;
use crate::observer::event_texts::verb_ending;
use crate::promise::Pool;
use crate::settings::Action;
use crate::types::{Message, MessageKind, NodeSet, Op, OpKind, Outcome, Phase, members, set_of};
use draw::scene::Token;
use explainer::words::{capitalised, count, milliseconds, number};
use sim::{MS, Micros};
use sketch::sizes::HAIRLINE;
use sketch::{Area, Place, Point, Size, Sketch, Style, Text};

/// Where a disk's upright wall ends, as a share of its height.
const FOOT_OF_WALL: f32 = 0.88;
/// The lengths of an author's names that a note tries if it is too wide.
const SHORTER_NAMES: [usize; 2] = [14, 9];
const MOST_NAMED_NODES: u32 = 3;
/// How long the note stays with an action while random operations go on.
const ACTION_NOTE_TIME: Micros = 40 * MS;

/// A bold line, the line under it, and the nodes that they are about.
struct Note(String, String, NodeSet);

fn text_of(shown: &Shown) -> (Text, NodeSet) {
    let Note(head, rest, about) = of_action(shown).unwrap_or_else(|| match shown.form {
        Form::Crowd => of_crowd(shown),
        Form::Tree => of_tree(shown),
        Form::Single => of_operations(shown),
    });
    (Text::note(&sentence(head)).bold().over(Text::note(&rest).optional()), about)
}

pub fn draw(sketch: &mut Sketch, shown: &Shown, layout: &Layout) {
    let (mut text, about) = text_of(shown);
    for name_letters in SHORTER_NAMES {
        if sketch.width_of(&text) > layout.note.w
            && sketch.height_of(&text, layout.note.w) > layout.note.h
        {
            text = text_of(&Shown { name_letters, ..*shown }).0;
        }
    }
    // In a band of just this size, the note keeps its place and its line breaks.
    let width = layout.note.w.min(sketch.width_of(&text) + sketch.em);
    let band = layout.note.top_part(layout.note.h.min(sketch.height_of(&text, width)));
    let disk = members(about).find_map(|node| layout.disk(node));
    let (Some(disk), Some(reader)) = (disk, layout.desks.last()) else {
        return sketch.label(text, Place::aligned_in(layout.note, 0.0, 0.0));
    };
    let is_phone = sketch.size == Size::Phone;
    let foot = disk.point(0.0, FOOT_OF_WALL);
    let mut answering =
        members(reader.op.map_or(0, |read| read.counted)).filter_map(|node| layout.disk(node));
    let is_behind_wires =
        foot.x > reader.card.middle().x || answering.any(|other| other.x < disk.x);
    if layout.is_note_alone {
        sketch.note(band, text, disk.point(1.0, FOOT_OF_WALL));
    } else if is_phone && reader.op.is_some_and(|read| shown.world.is_stale(read)) {
        sketch.note(band, text, reader.line.bottom_middle());
    } else if is_behind_wires
        || (layout.has_footer
            && foot.x <= reader.card.x
            && !(layout.rule.is_empty() && layout.calendar.is_empty()))
    {
        sketch.label(text, Place::aligned_in(layout.note, 0.0, 0.0));
    } else if layout.has_footer && foot.x > reader.card.x {
        // The line rises beside the reader's card.
        let knee = reader.card.top_left().moved(-sketch.space.medium, -sketch.space.medium);
        sketch.line(Point { y: band.y, ..knee }, knee, Style::line(Token::Ink, HAIRLINE));
        sketch.note_line(knee, foot);
        sketch.label(text, Place::aligned_in(layout.note, 0.0, 0.0));
    } else {
        // The names of the sets make way for the line.
        let top = disk.bottom_left().down(sketch.space.huge);
        let bottom = band.y - sketch.space.medium;
        if !is_phone && top.y < bottom && shown.world.setup.settings.data_centres == 1 {
            sketch.keep_clear(Area::between(top, Point::new(top.x + HAIRLINE, bottom)));
        }
        sketch.note(band.left_part(width), text, foot);
    }
}

/// The latest action and its effect, unless it is an operation, or its consequences have a note of
/// their own.
fn of_action(shown: &Shown) -> Option<Note> {
    let world = shown.world;
    let (action, event) = world.latest_action()?;
    let op = shown.last_op();
    let is_old = world.ops.back().is_some_and(|op| op.invoked > event.at + ACTION_NOTE_TIME);
    let has_failed_since = op.is_some_and(|op| {
        op.is_manual && op.completed > Some(event.at) && op.outcome != Some(Outcome::Ok)
    });
    let is_about_op = shown.view.lit().is_some_and(highlight::names_op);
    if is_old || has_failed_since || is_about_op {
        return None;
    }
    let effect = match action {
        Action::Write(..) | Action::Read(..) | Action::Delete(..) | Action::Sync(..) => {
            return None;
        }
        Action::Crash(_) | Action::CrashCentre(_) | Action::Cut(_) | Action::CutLink(..) => {
            quorums_left(shown)
        }
        Action::Restart(_) | Action::RestartCentre(_) | Action::Heal | Action::Wipe(_) => {
            let is_handing_over = shown.background().any(|it| {
                it.kind == MessageKind::Replay && it.lost.is_none() && it.sent >= event.at
            });
            let has_lost_data = matches!(action, Action::Wipe(_)) && of_loss(shown).is_some();
            if is_handing_over || has_lost_data {
                return None;
            }
            match world.replicas_with_resurrected_value(shown.key) {
                0 => replicas_behind(shown)
                    .map_or_else(|| quorums_left(shown), |(text, _)| text + "."),
                nodes => format!(
                    "The deleted {} is on {}.",
                    world.naming.value_noun(),
                    shown.node_names(nodes)
                ),
            }
        }
        Action::Hold(_) => {
            world.messages_in_flight(shown.at).find(|it| world.is_held(it, shown.at))?;
            format!("It will be {} late.", milliseconds(HOLD))
        }
        Action::Wait(_)
            if op
                .and_then(|op| {
                    of_purged_tombstone(shown, op).or_else(|| of_coming_resurrection(shown, op))
                })
                .is_some() =>
        {
            return None;
        }
        Action::Wait(_) => format!("It is day {}.", world.calendar.today),
        Action::Via(..) if of_move(shown).is_some() => return None,
        Action::Via(..) | Action::Slow(..) | Action::Skew(..) => {
            "This applies to new requests.".into()
        }
    };
    Some(Note(event.head.clone(), op.and_then(|op| countdown(shown, op)).unwrap_or(effect), 0))
}

/// Whether the writer and the reader can still reach enough replicas.
fn quorums_left(shown: &Shown) -> String {
    let world = shown.world;
    let [(writer, can_write), (reader, can_read)] =
        [(OpKind::Write, shown.write), (OpKind::Read, shown.read)].map(|(kind, op)| {
            let client = op.map_or_else(|| shown.idle_client(kind), |op| op.client);
            (shown.client_name(client), world.reaches_quorum(client, kind, shown.key))
        });
    let verdict = match (can_write, can_read) {
        (true, true) => "enough",
        (true, false) => "no read quorum",
        (false, true) => "no write quorum",
        (false, false) => "no quorum",
    };
    if world.partition.is_fully_connected() {
        let pool = world.quorum_pool(world.replicas(shown.key));
        let all = count(pool.count_ones(), if world.has_stand_ins() { "node" } else { "replica" });
        return format!("{} of {all} up: {verdict}.", (pool & !world.nodes_down()).count_ones());
    }
    let verdict = if can_write && can_read { "a quorum" } else { verdict };
    if can_write == can_read && writer != reader {
        format!("{writer} and {reader} reach {verdict}.")
    } else {
        format!("{} reaches {verdict}.", if can_write { reader } else { writer })
    }
}

/// The time left for an operation that the messages which are moving cannot complete.
fn countdown(shown: &Shown, op: &Op) -> Option<String> {
    let world = shown.world;
    let mut moving =
        op.messages.iter().filter(|it| it.is_in_flight(shown.at) && !world.is_held(it, shown.at));
    let is_doomed = |it: &Message| {
        it.lost.is_some()
            || it.replica().is_some_and(|node| {
                !world.is_up(op.coordinator) || (!it.is_reply() && !world.is_up(node))
            })
    };
    if op.completed.is_some() || !moving.all(is_doomed) {
        return None;
    }
    let left = world.deadline(op).saturating_sub(shown.at).div_ceil(MS);
    Some(format!("{}: timeout in {} ms.", shown.op_name(op), number(left)))
}

fn of_wait(shown: &Shown, op: &Op) -> Note {
    let world = shown.world;
    let Some(countdown) = countdown(shown, op) else {
        let rest = if op.needed > 0 {
            format!("It has {}.", world.answers_text(op))
        } else {
            String::new()
        };
        return Note(format!("{} is waiting.", shown.op_name(op)), rest, 0);
    };
    let has_coordinator =
        matches!(op.phase, Phase::Gathering | Phase::Comparing | Phase::Repairing);
    let silent = if has_coordinator { op.waiting | op.repairing } else { 1 << op.coordinator };
    let who = match silent.count_ones() {
        ..=MOST_NAMED_NODES => shown.node_names(silent),
        many => count(many, "node"),
    };
    Note(format!("No response from {who}."), countdown, 0)
}

fn of_crowd(shown: &Shown) -> Note {
    let stats = shown.world.stats();
    let failed = stats.finished() - stats.succeeded();
    let (head, rest) = match (stats.ok_reads, stats.stale) {
        _ if shown.has_part(Extra::Waits) => {
            ("The further right a dot is,".into(), "the higher its latency.")
        }
        (_, 0) if failed > 0 => (
            format!("{} of {} failed", number(failed), count(stats.finished(), "operation")),
            "for lack of responses.",
        ),
        (0, _) => ("Each request".into(), "will leave a dot."),
        (_, 0) => ("So far, no read has missed".into(), "an acknowledged write."),
        (reads, stale) => (
            format!("{} of {} missed", number(stale), count(reads, "read")),
            "an acknowledged write.",
        ),
    };
    Note(head, rest.into(), 0)
}

fn of_tree(shown: &Shown) -> Note {
    let value = shown.world.naming.value_noun();
    match shown.world.stats().hashes.filter(|_| !merkle::is_unfolding(shown.world, shown.at)) {
        None => Note("Each circle is a hash".into(), format!("of all the {value}s below it."), 0),
        Some(1) => {
            Note("The top hashes are equal,".into(), format!("so all shared {value}s are."), 0)
        }
        Some(hashes) => Note(
            format!("{hashes} comparisons find what differs."),
            "Below an equal hash, all is equal.".into(),
            0,
        ),
    }
}

fn of_operations(shown: &Shown) -> Note {
    let Some(op) = shown.last_op() else {
        let replicas = count(shown.world.replicas(shown.key).len(), "replica");
        return Note(
            format!(
                "{} has no {} yet.",
                shown.world.naming.the_key(shown.key),
                shown.world.naming.value_noun()
            ),
            format!("{replicas} will store it."),
            0,
        );
    };
    // A read that began before the write stays in the picture, but the note is about the write.
    let shown = &Shown { read: shown.read.filter(|read| read.id == op.id), ..*shown };
    let Some(end) = op.completed else {
        let repair = of_repair(shown, op)
            .filter(|_| op.phase == Phase::Repairing && countdown(shown, op).is_none());
        return of_failure(shown, op).or(repair).unwrap_or_else(|| of_wait(shown, op));
    };
    let special = of_purged_tombstone(shown, op)
        .or_else(|| of_loss(shown))
        .or_else(|| of_failure(shown, op))
        .or_else(|| of_lost_disk(shown))
        .or_else(|| of_coming_resurrection(shown, op))
        .or_else(|| of_move(shown))
        .or_else(|| of_failover(shown, op))
        .or_else(|| {
            of_earlier_read(shown, shown.read?, &|it| it.is_manual && it.client == op.client)
        })
        .or_else(|| of_timed_out_write(shown).filter(|_| !shown.has_part(Extra::NoteRepair)))
        .or_else(|| of_replicas_down(shown, op).filter(|_| shown.has_part(Extra::NoteDown)))
        .or_else(|| of_merge(shown).filter(|_| shown.has_part(Extra::NoteMerge)))
        .or_else(|| of_repair(shown, op))
        .or_else(|| of_replicas_behind(shown, op));
    special.unwrap_or_else(|| match shown.read {
        Some(read) => of_read(shown, read),
        None => {
            let head = format!("{} took {}.", shown.op_name(op), milliseconds(end - op.invoked));
            Note(head, format!("It needed {}.", count(op.counted_reply_count(), "response")), 0)
        }
    })
}

/// What is left of a delete after its grace period.
fn of_purged_tombstone(shown: &Shown, op: &Op) -> Option<Note> {
    let world = shown.world;
    let key = shown.key;
    shown
        .write
        .filter(|write| world.checker().purged(key).iter().any(|it| it.value == write.value))?;
    let value = world.naming.value_noun();
    let with_old_price = world.replicas_with_resurrected_value(key);
    let is_everywhere = with_old_price.count_ones() as usize == world.replicas(key).len();
    let head = if is_everywhere { "The repair came too late," } else { "The tombstone is purged," };
    let rest = match shown.read {
        Some(_) if op.outcome != Some(Outcome::Ok) => return None,
        Some(read) if shown.world.is_stale(read) => {
            format!(
                "so {} gets the deleted {}.",
                shown.client_name(read.client),
                world.naming.versions(&read.versions)
            )
        }
        _ if is_everywhere => format!("so the deleted {value} is back."),
        _ if with_old_price != 0 => {
            format!("but the old {value} is on {}.", shown.node_names(with_old_price))
        }
        Some(read) => {
            format!(
                "and {} gets {}.",
                shown.client_name(read.client),
                world.naming.versions(visible_versions(&read.versions))
            )
        }
        None if world.on_disk(key).all(|it| it.is_tombstone) => {
            format!("and no replica has the {value}.")
        }
        None => format!("but a {value} is still stored."),
    };
    Some(Note(head.into(), rest, 0))
}

fn of_coming_resurrection(shown: &Shown, op: &Op) -> Option<Note> {
    let (behind, day) =
        shown.world.coming_resurrection(shown.key).filter(|_| op.completed.is_some())?;
    let head = format!("No repair reaches {} in time,", shown.node_names(behind));
    Some(Note(
        head,
        format!("so the {} can return on day {day}.", shown.world.naming.value_noun()),
        0,
    ))
}

/// The reader has moved to a data centre, and nothing has begun since.
fn of_move(shown: &Shown) -> Option<Note> {
    let world = shown.world;
    let reader = shown.idle_client(OpKind::Read);
    let has_just_moved =
        shown.read.is_none() && world.has_moved_since(reader, world.ops.back()?.id);
    let head = format!(
        "{} is in centre {} now,",
        shown.client_name(reader),
        world.dc_of_client(reader) + 1
    );
    let rest = if shown.overlap().is_sure() {
        "where the quorums must overlap."
    } else {
        "where a read can be stale."
    };
    (has_just_moved && world.setup.settings.data_centres > 1).then(|| Note(head, rest.into(), 0))
}

/// An operation that another data centre than the client's own has served.
fn of_failover(shown: &Shown, op: &Op) -> Option<Note> {
    let world = shown.world;
    let dc = shown.world.dc(op.coordinator);
    let is_away = world.dc(world.clients.get(usize::from(op.client))?.home) != dc;
    let is_failover = is_away
        && !world.has_moved_since(op.client, op.id)
        && op.completed.is_some()
        && !shown.world.is_stale(op);
    let head = format!("{} has turned to centre {}.", shown.client_name(op.client), dc + 1);
    is_failover.then(|| Note(head, "By default, Cassandra’s driver would fail.".into(), 0))
}

/// An acknowledged price that no disk has.
fn of_loss(shown: &Shown) -> Option<Note> {
    let on_disk = || shown.world.on_disk(shown.key).chain(shown.world.checker().purged(shown.key));
    let write =
        shown.write.filter(|write| write.value >= shown.world.checker().newest(shown.key))?;
    let concurrent =
        shown.rival.filter(|rival| rival.completed.is_none_or(|end| end > write.invoked));
    let is_gone = |op: &&Op| {
        op.outcome == Some(Outcome::Ok)
            && on_disk().all(|it| it.value != op.value && it.value <= write.value)
    };
    let lost = [Some(write), concurrent].into_iter().flatten().find(is_gone)?;
    let rest = match on_disk().find(|held| lost.versions.iter().all(|it| held.covers(it))) {
        Some(winner) => {
            format!("but {} has a later timestamp.", shown.world.written_text(winner.value))
        }
        None => "but no disk has it now.".into(),
    };
    Some(Note(
        format!(
            "{}’s {} was acknowledged,",
            shown.client_name(lost.client),
            shown.world.written_text(lost.value)
        ),
        rest,
        lost.counted,
    ))
}

fn of_failure(shown: &Shown, op: &Op) -> Option<Note> {
    let (head, result) = match op.outcome? {
        Outcome::Ok => return None,
        Outcome::Timeout if op.decided.is_none() => {
            ("The coordinator is silent,".into(), "times out")
        }
        Outcome::Timeout if op.repairing != 0 => {
            ("The repair is not confirmed,".into(), "times out")
        }
        Outcome::Timeout => (cause_of_timeout(shown, op), "times out"),
        Outcome::Unavailable if op.missing == 0 => {
            ("There are too few replicas,".into(), "is refused")
        }
        Outcome::Unavailable if shown.world.is_local(op.kind) => (
            format!("Too few seem alive in centre {},", shown.world.dc(op.coordinator) + 1),
            "is refused",
        ),
        Outcome::Unavailable => ("Too few replicas seem alive,".into(), "is refused"),
        Outcome::Failed => ("No node can be reached,".into(), "fails"),
    };
    Some(Note(head, format!("so {} {result}.", shown.op_name(op)), 0))
}

fn cause_of_timeout(shown: &Shown, op: &Op) -> String {
    let world = shown.world;
    let lost = op.messages.iter().filter(|it| it.lost.is_some()).filter_map(Message::replica);
    let silent = set_of(&lost.into_iter().collect::<Vec<_>>());
    let would_do = |nodes: NodeSet| {
        world.answers_lacking(op.kind, op.key, op.coordinator, nodes & !silent) == 0
    };
    let reachable = set_of(world.replicas(op.key)) & !world.unreachable_from(op.coordinator);
    let has_source_of_value = op.asked & !op.digests & !silent != 0;
    if would_do(op.asked) && has_source_of_value && op.counted & silent == 0 {
        format!("Responses take over {} ms,", number(world.setup.settings.timeout.0))
    } else if op.kind == OpKind::Read && silent != 0 && would_do(reachable) {
        format!("The read relies on {},", shown.node_names(silent))
    } else if op.counted == 0 {
        "No response came,".into()
    } else {
        format!("{} came,", capitalised(&world.answers_text(op)))
    }
}

/// A write that replaces the siblings which its client has read.
fn of_merge(shown: &Shown) -> Option<Note> {
    let write = shown.write.filter(|write| write.outcome == Some(Outcome::Ok))?;
    let read = shown
        .latest(&|op| op.kind == OpKind::Read && op.client == write.client && op.id < write.id)?;
    if read.versions.len() < 2
        || !read.versions.iter().all(|it| version::covers(&write.versions, it))
    {
        return None;
    }
    let head = format!(
        "{} had read {},",
        shown.client_name(write.client),
        shown.world.naming.versions(&read.versions)
    );
    Some(Note(
        head,
        format!("so {} replaces them.", shown.world.naming.versions(&write.versions)),
        write.counted,
    ))
}

/// A read that misses a write because a replica of both sets has lost its disk.
fn of_lost_disk(shown: &Shown) -> Option<Note> {
    let (write, read) = shown.write.zip(shown.read)?;
    let freshness = shown.world.freshness(read);
    if !freshness.stale || freshness.missed != write.value {
        return None;
    }
    let between = Some(write.invoked)..read.completed;
    let node = members(shown.in_both())
        .find(|id| shown.world.node(*id).is_some_and(|it| between.contains(&it.wiped_at)))?;
    let rest = format!(
        "so {} misses {}.",
        shown.client_name(read.client),
        shown.world.written_text(write.value)
    );
    Some(Note(format!("The disk of {} was lost,", shown.node_name(node)), rest, 1 << node))
}

fn of_timed_out_write(shown: &Shown) -> Option<Note> {
    let (write, read) = shown.write.zip(shown.read)?;
    let is_over = write.outcome == Some(Outcome::Timeout) && read.completed.is_some();
    let link = if read.versions == write.versions {
        "yet"
    } else {
        read.versions.is_empty().then_some("and")?
    };
    let rest = format!(
        "{link} {} gets {}.",
        shown.client_name(read.client),
        shown.world.naming.versions(visible_versions(&read.versions))
    );
    is_over.then(|| {
        Note(format!("{}’s write timed out,", shown.client_name(write.client)), rest, read.counted)
    })
}

/// Replicas without which an operation has succeeded, with sets that are sure to overlap.
fn of_replicas_down(shown: &Shown, op: &Op) -> Option<Note> {
    let down = set_of(shown.world.replicas(shown.key)) & shown.world.nodes_down();
    let has_done_without = down != 0
        && down & op.counted == 0
        && op.outcome == Some(Outcome::Ok)
        && !shown.world.is_stale(op);
    let rest = format!("but {} will do.", count(op.counted_reply_count(), "response"));
    (has_done_without && shown.overlap().is_sure())
        .then(|| Note(format!("{} crashed,", shown.node_names(down)), rest, down))
}

/// Replicas that run, but lack an acknowledged price that is not on its way to them either.
fn replicas_behind(shown: &Shown) -> Option<(String, NodeSet)> {
    let world = shown.world;
    let is_purged =
        |write: &Op| world.checker().purged(shown.key).iter().any(|it| it.value == write.value);
    let write = shown.write.filter(|it| it.outcome == Some(Outcome::Ok) && !is_purged(it))?;
    let is_coming = |node| {
        write.messages.iter().any(|it| it.replica() == Some(node) && it.is_in_flight(shown.at))
    };
    let lacks = |node| {
        write
            .versions
            .iter()
            .any(|it| !version::covers(&world.readable_versions(node, shown.key), it))
    };
    let behind = world
        .replicas(shown.key)
        .iter()
        .filter(|it| world.is_up(**it) && lacks(**it) && !is_coming(**it));
    let behind: NodeSet = behind.fold(0, |set, node| set | 1 << node);
    let text = format!(
        "{} lack{} {}",
        shown.node_names(behind),
        verb_ending(behind),
        world.written_text(write.value)
    );
    (behind != 0).then_some((text, behind))
}

fn of_replicas_behind(shown: &Shown, op: &Op) -> Option<Note> {
    let (text, behind) = replicas_behind(shown).filter(|_| !shown.world.is_stale(op))?;
    let rest = match op.kind {
        OpKind::Read => {
            format!(
                "but {} gets {}.",
                shown.client_name(op.client),
                shown.world.naming.versions(visible_versions(&op.versions))
            )
        }
        OpKind::Write => format!("but {} succeeded.", shown.op_name(op)),
    };
    Some(Note(text + ",", rest, behind))
}

fn of_repair(shown: &Shown, op: &Op) -> Option<Note> {
    let mut messages = op.messages.iter().chain(shown.background()).filter(|it| it.lost.is_none());
    let bringer = |message: &Message| match message.kind {
        MessageKind::Repair => Some("Read repair"),
        MessageKind::Replay => Some("A hint"),
        MessageKind::Stream if message.versions.iter().any(|it| it.is_tombstone) => {
            Some("The repair")
        }
        _ => None,
    };
    if let Some((message, by)) = messages.find_map(|it| Some((it, bringer(it)?))) {
        let node = message.replica()?;
        let carried = shown.world.naming.versions(&message.versions);
        return Some(Note(
            format!("{} had missed {carried}.", shown.node_name(node)),
            format!("{by} brings it there."),
            1 << node,
        ));
    }
    let (hint, holder) =
        shown.world.nodes.iter().zip(0..).find_map(|(node, id)| Some((node.hints.first()?, id)))?;
    let rest = format!("until it can reach {}.", shown.node_name(hint.owner));
    shown
        .read
        .is_none()
        .then(|| Note(format!("{} keeps a hint", shown.node_name(holder)), rest, 1 << holder))
}

/// A read that lacks what an earlier one has returned.
fn of_earlier_read(shown: &Shown, read: &Op, fits: &dyn Fn(&Op) -> bool) -> Option<Note> {
    let earlier = shown.latest(&|op| {
        let is_earlier_read =
            op.kind == read.kind && op.completed.is_some_and(|end| end < read.invoked);
        is_earlier_read
            && fits(op)
            && op.versions.iter().any(|it| !version::covers(&read.versions, it))
    })?;
    let naming = &shown.world.naming;
    let head = format!(
        "{} has already read {},",
        shown.client_name(earlier.client),
        naming.versions(&earlier.versions)
    );
    let rest = format!(
        "but now {} gets {}.",
        shown.client_name(read.client),
        naming.versions(visible_versions(&read.versions))
    );
    Some(Note(head, rest, 0))
}

fn of_read(shown: &Shown, read: &Op) -> Note {
    let &Freshness { newest, stale, missed, .. } = shown.world.freshness(read);
    let reader = shown.client_name(read.client);
    let got = shown.world.naming.versions(&read.versions);
    let both = shown.in_both();
    let write = shown.write.filter(|write| write.value == newest && shown.has_sets());
    let has_its_price = write.is_some_and(|write| write.versions == read.versions);
    let has_caught_up = members(read.counted).all(|node| {
        shown.world.readable_versions(node, read.key).iter().any(|it| it.value == missed)
    });
    let gets = |link: &str| {
        format!(
            "{link} {reader} gets {}.",
            shown.world.naming.versions(visible_versions(&read.versions))
        )
    };
    let overlap = shown.overlap();
    let apart = "No replica is in both quorums,";
    let writer_dc = shown.dc_at_desk(OpKind::Write, write);
    let reader_dc = shown.world.dc(read.coordinator);
    let is_sure_at_home = shown.world.overlap(read.key, writer_dc, writer_dc).is_sure();
    let promised_elsewhere = write.filter(|_| is_sure_at_home && !overlap.is_sure() && both == 0);
    let overtaken = shown.write.filter(|write| {
        let is_unseen = write.versions.iter().any(|it| !version::covers(&read.versions, it));
        is_unseen && write.outcome == Some(Outcome::Ok) && write.completed > Some(read.invoked)
    });
    if read.versions.len() > 1 {
        Note("Neither write saw the other,".into(), gets("so"), 0)
    } else if let Some(write) = promised_elsewhere.filter(|_| stale || has_its_price) {
        let price = shown.world.written_text(write.value);
        let rest = if stale {
            format!("so {reader} misses {price} in centre {}.", reader_dc + 1)
        } else {
            format!("but it reached centre {} in time.", reader_dc + 1)
        };
        Note(format!("{price} is promised only in centre {},", writer_dc + 1), rest, read.counted)
    } else if stale && has_caught_up {
        Note(
            format!(
                "{} answered before {} came,",
                shown.node_names(read.counted),
                shown.world.written_text(missed)
            ),
            gets("so"),
            read.counted,
        )
    } else if stale && write.is_some() && both == 0 {
        Note(
            apart.into(),
            format!("so {reader} misses {}.", shown.world.written_text(missed)),
            read.counted,
        )
    } else if stale {
        Note(
            format!("{} was acknowledged,", shown.world.written_text(missed)),
            gets("but"),
            read.counted,
        )
    } else if let Some(note) = of_earlier_read(shown, read, &|_| true) {
        note
    } else if let Some(write) = overtaken {
        let rest = format!("so it may miss {}.", shown.world.written_text(write.value));
        Note(format!("The read began before {}’s ok,", shown.client_name(write.client)), rest, 0)
    } else if has_its_price && both != 0 {
        let nodes = if overlap.pool == Pool::WithStandIns { "nodes" } else { "replicas" };
        // The bars of the rule show the least overlap, which this read may exceed.
        let exceeds_least = overlap.is_sure() && both.count_ones() > u32::from(overlap.shared());
        let head = match both.count_ones() {
            1 => format!("{} is in both quorums,", shown.node_names(both)),
            more if exceeds_least => format!("This time, {more} are in both quorums,"),
            more => format!("{more} {nodes} are in both quorums,"),
        };
        let name =
            shown.read_number(read).map_or("the read".into(), |number| format!("read {number}"));
        let rest = match overlap.pool {
            Pool::WithStandIns => "but a sloppy quorum is not sure.".into(),
            _ if exceeds_least => format!("at worst {}, so {name} meets {got}.", overlap.shared()),
            _ if overlap.is_sure() => format!("so {name} meets {got}."),
            _ => "but only by luck.".into(),
        };
        Note(head, rest, both)
    } else if has_its_price {
        Note(apart.into(), format!("but {got} arrived in time."), read.counted)
    } else if read.counted_reply_count() == 1 {
        Note(
            format!("{} answers the read,", shown.node_names(read.counted)),
            gets("and"),
            read.counted,
        )
    } else if read.versions.is_empty() {
        Note(format!("No response has a {},", shown.world.naming.value_noun()), gets("so"), 0)
    } else {
        Note("The newest response wins,".into(), gets("so"), 0)
    }
}
