//! The clients: they send requests to a replica in their own region, and wait for the answer or the
//! timeout.

use crate::model::{Key, Operation, Request, Version};
use crate::record::{Call, Outcome, assignment};
use crate::settings::Action;
use crate::{World, replicas, subjects, verdicts};
use cluster::NodeId;
use explainer::words::no_such;
use explainer::{ActionButton, Tone};
use sim::{MS, Micros};

/// The checkers of the weaker guarantees take no longer history.
pub const MOST_REQUESTS: u32 = histories::order::MOST_OPS as u32;
/// Automatic requests come in rounds, in which each client sends one.
const ROUND: Micros = 400 * MS;
const ROUNDS: u32 = 30;

#[derive(Clone, Copy, Debug, Hash)]
pub enum Alarm {
    /// The automatic request with this number is due.
    Traffic(u32),
    /// The request with this id reaches a replica that was paused.
    Deliver(u32),
    Timeout(u32),
    /// All messages may have arrived, so it is time to see whether the replicas agree.
    Quiet,
}

pub fn open(world: &mut World) {
    for (id, client) in (0..).zip(&mut world.record.clients) {
        client.replica = id;
    }
    if world.settings.has_traffic {
        world.record.uses_y = true;
        world.set_alarm(ROUND / 8, Alarm::Traffic(0));
    }
}

pub fn can_request(world: &World) -> bool {
    world.record.requests < MOST_REQUESTS
}

pub fn client_of(world: &World, number: u32) -> Result<u16, String> {
    cluster::id_of(number, world.count()).map_err(|_| no_such("client", number, world.count()))
}

pub fn move_client(world: &mut World, number: u32, replica: u32) -> Result<(), String> {
    let client = usize::from(client_of(world, number)?);
    let replica = cluster::id_of(replica, world.count())
        .map_err(|_| no_such("replica", replica, world.count()))?;
    if world.record.clients[client].replica == replica {
        return Err(format!(
            "client {number} already uses replica {}; choose another",
            world.name(replica)
        ));
    }
    world.record.clients[client].replica = replica;
    world.record.own_request = None;
    let head = format!("Client {number} now uses replica {}.", world.name(replica));
    world.log_event(Tone::Plain, Some(replica), &head, "A load balancer can do that at any time.");
    Ok(())
}

/// What a client wants to do. A write or a claim gets the key's next value when it is planned.
#[derive(Clone, Copy)]
pub enum Intent {
    Write,
    Claim,
    Read(Operation),
}

/// Queues a request at a client, which sends it once its earlier ones have ended.
pub fn plan(world: &mut World, client: u16, key: Key, intent: Intent) {
    let record = &mut world.record;
    let mut next_value = || {
        record.written[key as usize] += 1;
        record.written[key as usize]
    };
    let operation = match intent {
        Intent::Write => Operation::Write(next_value()),
        Intent::Claim => Operation::Claim(next_value()),
        Intent::Read(read) => read,
    };
    record.requests += 1;
    record.uses_y |= key == Key::Y;
    record.clients[usize::from(client)].planned.push((key, operation));
    send_next(world, client);
}

fn send_next(world: &mut World, client: u16) {
    let record = &mut world.record;
    let is_waiting = record.last_call_of(client).is_some_and(|call| call.ended().is_none());
    let sender = &mut record.clients[usize::from(client)];
    if is_waiting || sender.planned.is_empty() {
        return;
    }

    let (key, operation) = sender.planned.remove(0);
    let request = Request { id: record.calls.len() as u32, via: sender.replica, key, operation };
    let call = Call { client, request, begun: record.moment(world.now), outcome: Outcome::Waiting };
    record.calls.push(call);
    deliver(world, request);
    if waiting_call(world, request.id).is_some() {
        subjects::log_call(world, &call);
        world.set_alarm(world.settings.timeout.micros(), Alarm::Timeout(request.id));
    }
}

fn waiting_call(world: &World, id: u32) -> Option<Call> {
    world.record.calls.get(id as usize).filter(|call| call.ended().is_none()).copied()
}

fn deliver(world: &mut World, request: Request) {
    if let Some(until) = world.paused_until(request.via) {
        world.set_alarm(until - world.now, Alarm::Deliver(request.id));
    } else if world.is_up(request.via) {
        world.run(request.via, |context| replicas::request(context, request));
    }
}

pub fn record_answer(world: &mut World, id: u32, version: Version) {
    if let Some(call) = waiting_call(world, id) {
        let outcome = Outcome::Answered(world.record.moment(world.now), version);
        end(world, Call { outcome, ..call });
    }
}

/// Notes that a replica has dropped the value `old` in a conflict with `new`.
pub fn overwritten(world: &mut World, replica: NodeId, key: Key, old: u32, new: u32) {
    let Some(&Call { client, request, .. }) = world.record.write_of(key, old) else { return };
    if !world.record.overwritten.contains(&request.id) {
        world.record.overwritten.push(request.id);
        let head = format!(
            "{} overwrites {} with {}.",
            world.title(replica),
            assignment(key, old),
            assignment(key, new)
        );
        let text = format!("The later write wins, and client {} is not told.", client + 1);
        world.log_event(Tone::Warn, Some(replica), &head, &text);
    }
}

fn end(world: &mut World, call: Call) {
    world.record.calls[call.request.id as usize] = call;
    verdicts::judge(world, &call);
    subjects::log_call(world, &call);
    send_next(world, call.client);
}

pub fn alarm(world: &mut World, alarm: Alarm) {
    match alarm {
        Alarm::Traffic(number) => send_automatically(world, number),
        Alarm::Quiet => verdicts::judge_agreement(world),
        Alarm::Deliver(id) => {
            if let Some(call) = waiting_call(world, id) {
                deliver(world, call.request);
            }
        }
        Alarm::Timeout(id) => {
            if let Some(call) = waiting_call(world, id) {
                world.run(call.request.via, |context| context.node.abandon(id));
                end(world, Call { outcome: Outcome::TimedOut(world.now), ..call });
            }
        }
    }
}

/// The replicas use no random numbers themselves, so every design meets the same requests.
fn send_automatically(world: &mut World, number: u32) {
    let clients = world.count() as u32;
    let client = (number % clients) as u16;
    let mut is_write = false;
    let mut is_y = false;
    world.run(client, |context| {
        is_write = context.random.below(5) < 2;
        is_y = context.random.below(4) == 0;
    });
    if can_request(world) {
        let intent = if is_write { Intent::Write } else { Intent::Read(world.settings.read()) };
        plan(world, client, if is_y { Key::Y } else { Key::X }, intent);
    }
    if number + 1 < ROUNDS * clients {
        world.set_alarm(ROUND / Micros::from(clients), Alarm::Traffic(number + 1));
    }
}

/// The requests of the clients that use a replica. They show while that replica is selected.
pub fn request_buttons(world: &World, replica: NodeId) -> Vec<ActionButton<Action>> {
    let mut buttons = Vec::new();
    for (number, _) in (1..=world.count() as u32)
        .zip(&world.record.clients)
        .filter(|(_, client)| client.replica == replica)
    {
        let requests = [
            ("writes x", Action::Write(number, "x".into())),
            ("reads x", Action::Read(number, "x".into())),
            ("writes y", Action::Write(number, "y".into())),
            ("reads y", Action::Read(number, "y".into())),
            ("claims x", Action::Claim(number, "x".into())),
        ];
        for (request, act) in requests {
            let label = format!("Client {number} {request}");
            buttons.push(ActionButton {
                label,
                act,
                subject: Some(cluster::node(replica)),
                key: None,
            });
        }
    }
    buttons
}
