//! The reader's actions and their buttons.

use crate::settings::{Action, List, Settings};
use crate::subjects::{SubjectKind, nth};
use crate::world::discovery::INSTANCES;
use crate::world::locations::{Lookup, check_path, sample_path};
use crate::world::release::Stage;
use crate::world::shop::PARTS;
use crate::world::{LATEST, Mechanism, World};
use explainer::words::{no_such, shortened};
use explainer::{ActionButton, Actions, TextAction, Tone};
use sim::Micros;

impl Actions for World {
    const TEXT_ACTIONS: &'static [TextAction] =
        &[TextAction { label: "Request a path", hint: "/orders/7", act: "get", is_main: true }];

    fn act(&mut self, at: Micros, action: &Action) -> Result<(), String> {
        let is_fault = matches!(action, Action::Crash(_) | Action::Lose(_) | Action::Hang);
        let verb = if is_fault { "crashes" } else { "runs again" };
        let (head, text) = match (&mut self.mechanism, action) {
            (Mechanism::Shop(shop), Action::Crash(number) | Action::Restart(number)) => {
                let part = index("part", *number, PARTS.len())?;
                check_change(PARTS[part], shop.has_bug[part], is_fault)?;
                shop.has_bug[part] = is_fault;
                let working = shop.working(self.settings.build);
                (
                    format!("{} {verb}", PARTS[part]),
                    format!("{working} of {} parts can answer.", PARTS.len()),
                )
            }
            (Mechanism::Discovery(discovery), Action::Crash(number) | Action::Restart(number)) => {
                let instance = index("instance", *number, INSTANCES)?;
                check_change(
                    "this instance",
                    discovery.instances[instance].crashed_at.is_some(),
                    is_fault,
                )?;
                discovery.set_running(instance, !is_fault, at, self.settings.list);
                (format!("Instance {number} {verb}"), "The gateway does not know that yet.".into())
            }
            (Mechanism::Discovery(discovery), Action::Lose(number))
                if self.settings.list == List::Registry =>
            {
                discovery.instances[index("instance", *number, INSTANCES)?].heartbeats_to_lose += 1;
                (
                    format!("A heartbeat of instance {number} will be lost"),
                    "Its lease keeps running down.".into(),
                )
            }
            (Mechanism::Release(release), Action::Release) => {
                if release.stage != Stage::Before {
                    return Err("version 2 has already been released; go back in time to try \
                                again"
                        .into());
                }
                release.begin(at, self.settings.strategy);
                ("The release begins".into(), "Version 2 is to replace version 1.".into())
            }
            (Mechanism::Bulkhead(bulkhead), Action::Hang | Action::Recover) => {
                check_change("Photos", bulkhead.photos_hangs, is_fault)?;
                bulkhead.photos_hangs = is_fault;
                let head = if is_fault { "Photos hangs" } else { "Photos recovers" };
                (head.into(), "Each call holds a thread until it is answered.".into())
            }
            (Mechanism::Locations(locations), Action::Get(path)) => {
                check_path(path)?;
                let lookup = locations.lookup.insert(Lookup::new(&locations.blocks, path, at));
                (
                    "nginx routes a request".into(),
                    format!("The path {}.", lookup.sentence(&locations.blocks)),
                )
            }
            _ => {
                return Err(format!(
                    "this action belongs to another picture; set {}",
                    needed_settings(action)
                ));
            }
        };
        self.log.report(at, if is_fault { Tone::Bad } else { Tone::Plain }, &head, &text);
        self.last_action = at;
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        match &self.mechanism {
            Mechanism::Shop(shop) => {
                (0..PARTS.len()).map(|part| toggle_part(part, shop.has_bug[part])).collect()
            }
            Mechanism::Discovery(discovery) => {
                let mut buttons = Vec::new();
                for (index, instance) in discovery.instances.iter().enumerate() {
                    buttons.push(toggle_instance(index, instance.crashed_at.is_some()));
                }
                if self.settings.list == List::Registry {
                    buttons.extend((0..INSTANCES).map(lose));
                }
                buttons
            }
            Mechanism::Release(release) if release.stage == Stage::Before => vec![begin_release()],
            Mechanism::Bulkhead(bulkhead) => vec![toggle_photos(bulkhead.photos_hangs)],
            Mechanism::Locations(locations) => {
                let blocks = locations.blocks.iter().enumerate();
                blocks.filter_map(|(index, block)| Some(get(index, &sample_path(block)?))).collect()
            }
            _ => Vec::new(),
        }
    }

    fn latest(_settings: &Settings) -> Micros {
        LATEST
    }
}

fn needed_settings(action: &Action) -> &'static str {
    match action {
        Action::Crash(_) | Action::Restart(_) => "show=shop or show=discovery",
        Action::Lose(_) => "show=discovery and list=registry",
        Action::Release => "show=release",
        Action::Hang | Action::Recover => "show=bulkhead",
        Action::Get(_) => "show=locations",
    }
}

/// The index of a part or an instance whose number counts from 1.
fn index(what: &str, number: u32, count: usize) -> Result<usize, String> {
    (number as usize)
        .checked_sub(1)
        .filter(|index| *index < count)
        .ok_or_else(|| no_such(what, number, count))
}

/// Refuses to break what is broken, or to repair what works.
fn check_change(name: &str, is_broken: bool, breaks: bool) -> Result<(), String> {
    match (is_broken, breaks) {
        (true, true) => Err(format!("{name} is already broken; bring it back first")),
        (false, false) => Err(format!("{name} is not broken, so there is nothing to bring back")),
        _ => Ok(()),
    }
}

/// Crashes a part of the shop, or restarts it.
pub fn toggle_part(index: usize, has_crashed: bool) -> ActionButton<Action> {
    toggle(PARTS[index], index, has_crashed)
}

/// Crashes an instance of a service, or restarts it.
pub fn toggle_instance(index: usize, has_crashed: bool) -> ActionButton<Action> {
    toggle(&format!("instance {}", index + 1), index, has_crashed)
}

fn toggle(name: &str, index: usize, has_crashed: bool) -> ActionButton<Action> {
    let number = index as u32 + 1;
    let (verb, act) = if has_crashed {
        ("Restart", Action::Restart(number))
    } else {
        ("Crash", Action::Crash(number))
    };
    ActionButton { label: format!("{verb} {name}"), act, subject: None, key: None }
}

pub fn lose(index: usize) -> ActionButton<Action> {
    ActionButton::new("Lose its next heartbeat", Action::Lose(index as u32 + 1), 'h')
        .about(nth(SubjectKind::Instance, index))
}

pub fn begin_release() -> ActionButton<Action> {
    ActionButton::new("Release version 2", Action::Release, 'v')
}

pub fn toggle_photos(hangs: bool) -> ActionButton<Action> {
    if hangs {
        ActionButton::new("Let Photos recover", Action::Recover, 'h')
    } else {
        ActionButton::new("Make Photos hang", Action::Hang, 'h')
    }
}

pub fn get(block: usize, path: &str) -> ActionButton<Action> {
    ActionButton::new(
        &format!("Request {}", shortened(path, 30)),
        Action::Get(path.trim().into()),
        'g',
    )
    .about(nth(SubjectKind::Location, block))
}
