//! Finds the operation, the message and the key that the user points at.
//!
//! A `Subject` is anything that can be hovered over (`view.focus`) or selected (`view.follow`). It
//! has a kind and an id, which counts from 1.

use super::looks;
use crate::subjects::SubjectKind;
use crate::types::*;
use crate::world::World;
use draw::scene::Subject;
use explainer::words::milliseconds_number;
use explainer::{Verdict, View};

/// A message's subject id is `op * IDS_PER_OP + index + 1`.
const IDS_PER_OP: u32 = 64;
/// Only this many messages of an operation have an id, and so can be highlighted.
const MOST_MESSAGES: usize = IDS_PER_OP as usize - 1;

/// The `Subject` (highlight target) for message number `index` of operation `op`.
pub fn message(op: OpId, index: usize) -> Option<Subject> {
    if index >= MOST_MESSAGES {
        return None;
    }
    Some(SubjectKind::Message.subject(op.wrapping_mul(IDS_PER_OP).wrapping_add(index as u32 + 1)))
}

/// The inverse of [`message`].
fn op_and_index(subject: Subject) -> Option<(OpId, usize)> {
    if !SubjectKind::Message.includes(subject) {
        return None;
    }
    let id = index(subject)?;
    Some((id / IDS_PER_OP, (id % IDS_PER_OP) as usize))
}

/// Resolves a message `Subject` to its operation and its index in `Op::messages`.
pub fn message_of(world: &World, subject: Subject) -> Option<(&Op, usize)> {
    let (op_id, index) = op_and_index(subject)?;
    let op = world.op(op_id)?;
    (index < op.messages.len()).then_some((op, index))
}

/// The display name of a message. Also works before the message is sent, because a URL may already
/// refer to it.
pub fn name(world: &World, subject: Subject) -> Option<String> {
    let (op_id, index) = op_and_index(subject)?;
    Some(match message_of(world, subject) {
        Some((op, index)) => message_name(world, op.messages.get(index)?),
        None => format!("message {} of operation {}", index + 1, op_id + 1),
    })
}

/// Describes when a message was sent and how long its delivery takes.
pub fn state(world: &World, subject: Subject) -> Option<String> {
    let (op, index) = message_of(world, subject)?;
    let message = op.messages.get(index)?;
    let sent = message.sent.saturating_sub(op.invoked);
    let what = if message.lost.is_some() { "lost; it would have taken" } else { "it takes" };
    let takes = milliseconds_number(message.arrives.saturating_sub(message.sent));
    Some(format!("sent after {} ms, {what} {takes} ms", milliseconds_number(sent)))
}

fn index(subject: Subject) -> Option<u32> {
    subject.id.checked_sub(1)
}

/// Whether a node coordinates `op` or was sent a request for it.
fn takes_part(op: &Op, id: NodeId) -> bool {
    op.coordinator == id || has(op.asked, id) || op.tried.contains(&id)
}

/// The operations in the counterexample of a failed consistency check, in the order in which its
/// text links to them.
fn ops_of_counterexample(world: &World, check: u32) -> Vec<OpId> {
    let Some(Verdict::Broken(_, why)) =
        world.consistency_checks().into_iter().nth(check as usize).map(|check| check.verdict)
    else {
        return Vec::new();
    };
    // The explanation links to each operation, as in `[operation 7](op-7)`.
    let targets = why.split("](").skip(1).filter_map(|rest| rest.split(')').next());
    let ids = targets.filter_map(|target| index(Subject::read(target, &[SubjectKind::Op.key()])?));
    let mut known: Vec<OpId> = Vec::new();
    for id in ids.filter(|id| world.op(*id).is_some()) {
        if !known.contains(&id) {
            known.push(id);
        }
    }
    known
}

/// Whether a subject is an operation, or a failed check, which leads to one.
pub fn names_op(subject: Subject) -> bool {
    matches!(SubjectKind::of(subject), Some(SubjectKind::Op | SubjectKind::Check))
}

/// The operation that a highlighted subject belongs to. For a node, a client or a key, this is its
/// latest operation.
pub fn op_of(world: &World, subject: Subject) -> Option<&Op> {
    let id = index(subject)?;
    let latest =
        |fits: &dyn Fn(&Op) -> bool| world.ops.iter().rev().map(|op| &**op).find(|op| fits(op));
    match SubjectKind::of(subject)? {
        SubjectKind::Op => world.op(id).map(|op| &**op),
        SubjectKind::Message => message_of(world, subject).map(|(op, _)| op),
        // The first operation of a counterexample is the one that the others contradict.
        SubjectKind::Check => {
            ops_of_counterexample(world, id).first().and_then(|id| world.op(*id)).map(|op| &**op)
        }
        SubjectKind::Node => latest(&|op| takes_part(op, id as NodeId)),
        SubjectKind::Client => latest(&|op| u32::from(op.client) == id),
        SubjectKind::Key => latest(&|op| u32::from(op.key) == id),
        SubjectKind::Set => None,
    }
}

/// The operation to show in detail. In order of preference: highlighted, followed, or most recently
/// started by the user.
pub fn shown_op<'a>(world: &'a World, view: &View) -> Option<&'a Op> {
    let asked =
        [view.focus, view.follow].into_iter().flatten().find_map(|subject| op_of(world, subject));
    let latest_manual = || world.ops.iter().rev().find(|op| op.is_manual).map(|op| &**op);
    asked.or_else(latest_manual).or_else(|| world.ops.back().map(|op| &**op))
}

/// The key whose versions the nodes display. It comes from the highlighted or followed subject, or
/// else from the user's latest operation. Random operations are ignored, because they would switch
/// keys many times a second.
pub fn key_shown(world: &World, view: &View) -> KeyId {
    let key_of = |subject: Subject| match SubjectKind::of(subject)? {
        SubjectKind::Key => index(subject).map(|id| id as KeyId),
        SubjectKind::Op | SubjectKind::Message | SubjectKind::Check => {
            op_of(world, subject).map(|op| op.key)
        }
        _ => None,
    };
    let asked = [view.focus, view.follow].into_iter().flatten().find_map(key_of);
    let known = |key: &KeyId| usize::from(*key) < world.setup.replicas.len();
    asked
        .filter(known)
        .or_else(|| world.ops.iter().rev().find(|op| op.is_manual).map(|op| op.key))
        .unwrap_or(0)
}

/// Whether the reader points at an operation of this client, or at a failed check that names one.
pub fn involves(world: &World, view: &View, client: ClientId) -> bool {
    let Some(lit) = view.lit() else { return false };
    let ops = match (SubjectKind::of(lit), index(lit)) {
        (Some(SubjectKind::Check), Some(check)) => ops_of_counterexample(world, check),
        (Some(SubjectKind::Op | SubjectKind::Message), _) => {
            op_of(world, lit).map(|op| op.id).into_iter().collect::<Vec<_>>()
        }
        _ => Vec::new(),
    };
    ops.into_iter().any(|id| world.op(id).is_some_and(|op| op.client == client))
}

/// What a message says and where it goes, such as “write $9, A to C”.
pub fn message_name(world: &World, message: &Message) -> String {
    use MessageKind as Kind;
    let who = |place| match place {
        Endpoint::Client(id) => world.naming.client(id),
        Endpoint::Node(id) => world.naming.node(id),
    };
    let op = message.op.and_then(|id| world.op(id));
    let prices = world.naming.versions(&message.versions);
    let says = match message.kind {
        Kind::Request => "request".into(),
        Kind::Answer => op.map(|op| looks::answer_text(&world.naming, op)).unwrap_or_default(),
        Kind::Refused => "refused".into(),
        Kind::Write => format!("write {prices}"),
        Kind::HintedWrite(owner) => format!("write {prices} for {}", world.naming.node(owner)),
        Kind::Ack | Kind::RepairAck | Kind::ReplayAck => "acknowledgement".into(),
        Kind::Read => "read".into(),
        Kind::DigestRead => "read digest".into(),
        Kind::Response => prices,
        Kind::Digest => "digest".into(),
        Kind::Repair | Kind::Stream => format!("repair {prices}"),
        Kind::Replay => format!("hint {prices}"),
        Kind::Merkle => "Merkle tree".into(),
    };
    format!("{says}, {} to {}", who(message.from), who(message.to))
}
