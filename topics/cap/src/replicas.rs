//! Runs the model's replicas on the simulated network, with a timer for resending.

use crate::model::{Effect, FIRST, Key, Message, Operation, Replica, Request, Version};
use crate::settings::Settings;
use crate::{Context, Rules, World};
use cluster::{NodeId, Nodes};
use sim::{MS, Micros};

const RESEND_AFTER: Micros = 250 * MS;

pub enum Report {
    Answered(u32, Version),
    /// A key had the first value, and now has the second, whose writer did not know of the first.
    Overwrote(Key, u32, u32),
    /// The read with this id has a bound on staleness, and has found a copy of this age.
    CopyAge(u32, Micros),
    /// The replica has handled a request or a message, so its values may have changed.
    Worked,
}

impl Nodes for Rules {
    type Settings = Settings;
    type Node = Replica;
    type Message = Message;
    /// The only timer: a replica resends its unconfirmed writes.
    type Timer = ();
    type Report = Report;

    fn nodes(settings: &Settings) -> usize {
        settings.replicas().into()
    }

    fn extra_delay(settings: &Settings, from: NodeId, to: NodeId) -> Micros {
        settings.distance(from, to)
    }

    fn start(settings: &Settings, id: NodeId, disk: Option<&Replica>) -> Replica {
        disk.map_or_else(
            || Replica::new(settings.design(), id, settings.replicas()),
            Replica::restarted,
        )
    }

    fn begin(context: &mut Context) {
        resend(context);
    }

    fn receive(context: &mut Context, from: NodeId, message: Message) {
        let clock = context.time_of_day();
        let was_resending = context.node.has_unconfirmed();
        let before = Key::ALL.map(|key| context.node.version(key));
        let effects = context.node.receive(from, message.clone(), clock);
        if let Message::Copy(updates) = message
            && context.settings.design().answers_alone()
        {
            for update in updates {
                let key = update.request.key;
                let old = before[update.request.key as usize];
                if update.overrules(old) && context.node.version(key) == update.version {
                    context.report(Report::Overwrote(key, old.value, update.version.value));
                }
            }
        }
        perform(context, effects, was_resending);
    }

    fn timer(context: &mut Context, (): ()) {
        resend(context);
    }
}

pub fn request(context: &mut Context, request: Request) {
    let clock = context.time_of_day();
    let was_resending = context.node.has_unconfirmed();
    if matches!(request.operation, Operation::ReadWithin(_))
        && request.via != FIRST
        && let Some(age) = context.node.copy_age(clock)
    {
        context.report(Report::CopyAge(request.id, age));
    }
    let effects = context.node.request(request, clock);
    perform(context, effects, was_resending);
}

pub fn resend(context: &mut Context) {
    if context.settings.resends {
        perform(context, context.node.resend(), false);
    }
}

fn perform(context: &mut Context, effects: Vec<Effect>, is_timer_running: bool) {
    for effect in effects {
        match effect {
            Effect::Send(to, message) => context.send(to, message),
            Effect::Answer(request, version) => {
                context.report(Report::Answered(request.id, version))
            }
        }
    }
    context.report(Report::Worked);
    if !context.node.has_unconfirmed() {
        context.stop(());
    } else if context.settings.resends && !is_timer_running {
        context.set((), RESEND_AFTER);
    }
}

/// Whether some replica will still send a write again.
pub fn will_resend(world: &World) -> bool {
    world.settings.resends && world.nodes().any(|(_, replica)| replica.has_unconfirmed())
}

/// Whether all replicas hold the same values.
pub fn agree(world: &World) -> bool {
    let values = |replica: &Replica| Key::ALL.map(|key| replica.version(key).value);
    world.nodes().all(|(_, replica)| Some(values(replica)) == world.node(0).map(values))
}
