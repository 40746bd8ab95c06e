//! The reader's actions. Each button does what a click or a drag in the picture does, at a free
//! place near the present.

use crate::model::{Kind, LATEST, Lane, Machine, Mark, Ms, Run, SERVER_TIME, machine_name};
use crate::settings::Action;
use crate::world::{self, World, machine_subject, mark_subject};
use crate::{captions, examples};
use explainer::{ActionButton, Actions, Event, Tone};
use sim::Micros;
use std::rc::Rc;

/// How long a message that a button adds is on its way, if there is room.
const MESSAGE_DELAY: Ms = 14;
/// How far the buttons "earlier" and "later" move a mark.
const NUDGE: Ms = 8;
/// How far a button sets a clock back.
const JUMP_MS: u32 = 20;

impl Actions for World {
    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        if *action == Action::Replay {
            self.origin = at;
            self.played = 0;
            self.log.push(captions::start(at, self.settings.scheme()));
            return Ok(());
        }

        // Edit a copy, so that a refused action changes nothing. Then compute the whole run anew.
        let mut plan = self.plan.clone();
        let id = self.edit(&mut plan, action)?;
        let old_name = captions::mark_name(self, id);
        let new_run = Rc::new(Run::of(&plan, self.settings.rules()));
        let old_run = std::mem::replace(&mut self.run, new_run);
        self.plan = plan;
        self.last_edit = at;
        // An edit of the past changes events that have been played already.
        self.report_events(&|event| event.at <= self.played && !old_run.events.contains(event));
        if self.spotlight.is_none_or(|id| self.run.event(id).is_none()) {
            self.spotlight = examples::spotlight(self.settings.example, &self.plan);
        }

        let (name, verb) = match action {
            Action::Remove(_) => (old_name, "removed"),
            Action::Move(..) => (captions::mark_name(self, id), "moved"),
            _ => (captions::mark_name(self, id), "added"),
        };
        if matches!(action, Action::Event(..)) {
            self.spotlight = Some(id);
        }

        let adds_message = matches!(action, Action::Send(..) | Action::Message(..));
        let receive = if adds_message { self.run.event(id) } else { None };
        let head = match receive.and_then(|event| Some((self.run.sender(event)?, event))) {
            Some((sender, event)) => {
                format!("{} is added, with a message from {}", event.name(), sender.name())
            }
            None => format!("{} is {verb}", name.unwrap_or_default()),
        };
        let subject = self.plan.mark(id).ok().map(|_| world::mark_subject(id));
        self.log.push(Event {
            at,
            head,
            text: captions::after_edit(self, id),
            tone: Tone::Plain,
            subject,
        });
        Ok(())
    }

    /// An edit of the past changes events that the rules have gone through already.
    fn reason_to_wait(&self, _now: Micros, action: &Action) -> Option<String> {
        let (Action::Event(_, at)
        | Action::Write(_, at)
        | Action::Send(_, _, at)
        | Action::Message(_, at, ..)) = *action
        else {
            return None;
        };
        let is_past = Ms::from(at) <= self.played;
        is_past.then(|| format!("that happens at {at} ms, so go back to an earlier event first"))
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let machines = || 0..self.plan.machines();
        let marks_on = |machine: Machine| {
            self.plan.marks().iter().filter(|mark| mark.machine == machine).count()
        };
        let emptiest = machines().min_by_key(|machine| marks_on(*machine)).unwrap_or(0);

        // Prefers the machine with the fewest marks, and otherwise takes any that has room.
        let anywhere = |act: fn(&World, Machine) -> Option<Action>| {
            act(self, emptiest).or_else(|| machines().find_map(|machine| act(self, machine)))
        };
        let mut buttons = Vec::new();
        buttons.extend(button("Add an event", anywhere(event), 'e'));
        buttons.extend(button("Send a message", anywhere(message), 'm'));
        buttons.extend(button("Write x", anywhere(write), 'w'));
        buttons.push(ActionButton::new("Replay with edits", Action::Replay, 'a'));
        let is_physical = self.run.rules.scheme.reads_wall_clock();
        if is_physical {
            buttons.extend(button("Set a clock back", anywhere(set_back), 'b'));
            buttons.extend(button("Ask a time server", anywhere(ask_time), 't'));
        }

        for machine in machines() {
            let mut acts = vec![
                ("Add an event here", event(self, machine), 'i'),
                ("Write x here", write(self, machine), 'x'),
            ];
            if is_physical {
                acts.push(("Set this clock back", set_back(self, machine), 'y'));
                acts.push(("Correct this clock by NTP", ask_time(self, machine), 'o'));
            }
            for (label, act, key) in acts {
                if let Some(button) = button(label, act, key) {
                    buttons.push(button.about(machine_subject(machine)));
                }
            }
        }

        for mark in self.plan.marks() {
            buttons.extend(
                for_mark(self, mark).into_iter().map(|button| button.about(mark_subject(mark.id))),
            );
        }
        buttons
    }
}

/// A button for an action, unless the diagram has no room for the action.
fn button(label: &str, action: Option<Action>, key: char) -> Option<ActionButton<Action>> {
    Some(ActionButton::new(label, action?, key))
}

/// The buttons that appear when the reader selects a mark.
fn for_mark(world: &World, mark: &Mark) -> Vec<ActionButton<Action>> {
    let mut buttons = Vec::new();
    buttons.extend(button("Move it earlier", nudge(world, mark, -1), 'i'));
    buttons.extend(button("Move it later", nudge(world, mark, 1), 'o'));
    for (receiver, key) in (0..world.plan.machines()).zip(['1', '2', '3', '4']) {
        let is_new = world.plan.effects(mark.id).all(|effect| effect.machine != receiver);
        if mark.kind.is_event() && receiver != mark.machine && is_new {
            let act = arrival(world, receiver, mark.at)
                .map(|at| Action::Send(mark.id, number(receiver), at as u32));
            buttons.extend(button(&format!("Send to {}", machine_name(receiver)), act, key));
        }
    }
    buttons.push(ActionButton::new("Remove it", Action::Remove(mark.id), 'x'));
    buttons
}

/// The times at which a new mark could go, best first: from just after the present to the right
/// edge, and then backwards. Near the right edge, they begin in the widest gap of the machine's
/// line instead, so that new marks do not crowd there.
fn times(world: &World, machine: Machine) -> impl Iterator<Item = Ms> {
    let soon = world.now() + 4;
    let first = if soon + MESSAGE_DELAY <= LATEST { soon } else { roomiest_time(world, machine) };
    (first..=LATEST - 3).chain((4..first).rev())
}

/// The time that is farthest from every mark of a machine and from both edges.
fn roomiest_time(world: &World, machine: Machine) -> Ms {
    let taken =
        || world.plan.marks().iter().filter(|mark| mark.machine == machine).map(|mark| mark.at);
    let room = |at: &Ms| taken().chain([0, LATEST]).map(|other| (other - at).abs()).min();
    (4..LATEST - MESSAGE_DELAY).max_by_key(room).unwrap_or(4)
}

/// A free time on a machine's line, preferably with room for a timestamp on both sides.
fn free_time(world: &World, machine: Machine) -> Option<Ms> {
    let is_free = |at: Ms| world.plan.has_room(Lane::Machine(machine), at);
    let is_roomy = |at: &Ms| [-3, 0, 3].into_iter().all(|shift| is_free(at + shift));
    times(world, machine).find(is_roomy).or_else(|| times(world, machine).find(|at| is_free(*at)))
}

/// A free time on the receiver's line for a message to arrive: preferably after the usual delay.
fn arrival(world: &World, receiver: Machine, sent: Ms) -> Option<Ms> {
    let mut times = (sent + MESSAGE_DELAY..=LATEST).chain((sent + 4..sent + MESSAGE_DELAY).rev());
    times.find(|at| world.plan.has_room(Lane::Machine(receiver), *at))
}

/// Actions count machines from 1.
fn number(machine: Machine) -> u32 {
    u32::from(machine) + 1
}

fn event(world: &World, machine: Machine) -> Option<Action> {
    free_time(world, machine).map(|at| Action::Event(number(machine), at as u32))
}

fn write(world: &World, machine: Machine) -> Option<Action> {
    free_time(world, machine).map(|at| Action::Write(number(machine), at as u32))
}

fn set_back(world: &World, machine: Machine) -> Option<Action> {
    free_time(world, machine).map(|at| Action::Back(number(machine), at as u32, JUMP_MS))
}

fn message(world: &World, machine: Machine) -> Option<Action> {
    let receiver = (machine + 1) % world.plan.machines();
    if receiver == machine {
        return None;
    }
    let mut free =
        times(world, machine).filter(|at| world.plan.has_room(Lane::Machine(machine), *at));
    let (at, arrives) = free.find_map(|at| Some((at, arrival(world, receiver, at)?)))?;
    Some(Action::Message(number(machine), at as u32, number(receiver), arrives as u32))
}

fn ask_time(world: &World, machine: Machine) -> Option<Action> {
    const ONE_WAY: Ms = 8;
    if world.plan.marks().iter().any(|mark| mark.machine == machine && mark.kind == Kind::Ask) {
        return None;
    }
    let is_free = |at: Ms| world.plan.has_room(Lane::Machine(machine), at);
    let mut exchanges =
        times(world, machine).map(|at| (at, at + ONE_WAY, at + 2 * ONE_WAY + SERVER_TIME));
    let (asked, served, answered) = exchanges.find(|&(asked, served, answered)| {
        is_free(asked)
            && is_free(answered)
            && world.plan.clone().add_exchange(machine, asked, served, answered).is_ok()
    })?;
    Some(Action::Ntp(number(machine), asked as u32, served as u32, answered as u32))
}

/// Moves a mark by a few milliseconds, or past its neighbour if the neighbour is in the way.
fn nudge(world: &World, mark: &Mark, direction: Ms) -> Option<Action> {
    let mut plan = world.plan.clone();
    let distances = [NUDGE, NUDGE / 2, 2 * NUDGE, 3 * NUDGE, 4 * NUDGE, 1];
    let at = distances
        .map(|by| mark.at + direction * by)
        .into_iter()
        .find(|at| plan.move_to(mark.id, *at).is_ok())?;
    Some(Action::Move(mark.id, at as u32))
}
