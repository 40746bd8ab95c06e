//! Runs the chosen model, and applies the reader's actions to it.
//!
//! The `steps` crate plays a run as a [`Story`]: a series of states, each with a caption. Every
//! beat (one tick of a model) adds a step to it, and so does every action.

use crate::captions::{self, Caption};
use crate::model::books::Service;
use crate::model::event_log::{self, EventLog};
use crate::model::outbox::Outbox;
use crate::model::saga::{self, Fault, Flaw, News, Node, Saga};
use crate::settings::{Action, Pattern, Settings};
use crate::words;
use sim::{Micros, SECOND};
use steps::{Step, Story, Structure, Touch};

const BEAT: Micros = SECOND;
/// The dollars that the reader deposits or withdraws.
pub const AMOUNT: i32 = 40;
/// For how many beats after an action the picture's note still mentions it.
const NEWS_BEATS: u8 = 2;
const MOST_MESSAGES: usize = 24;
/// How far the play bar looks ahead.
const MOST_BEATS: Micros = 200;

/// The model of the pattern that runs.
#[derive(Clone, Hash)]
pub enum Shop {
    Saga(Saga),
    Outbox(Outbox),
    EventLog(EventLog),
}

/// What has caused a step. Messages travel during a beat, and stand still while an action is shown.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub enum Cause {
    Beat,
    Action,
}

impl Structure for Shop {
    type Settings = Settings;
    type Operation = Action;
    type Detail = Cause;
    type Data = ();

    fn new(settings: &Settings, _seed: u64, _data: &()) -> Shop {
        match settings.pattern {
            Pattern::Saga => {
                let rules = saga::Rules {
                    lead: settings.lead,
                    sequence: settings.sequence,
                    on_timeout: settings.on_timeout,
                    has_keys: settings.keys,
                    has_log: settings.log,
                    refuses_late: settings.refuses_late,
                    stock: settings.stock,
                };
                Shop::Saga(Saga::new(rules, settings.orders, settings.flaw))
            }
            Pattern::Outbox => {
                let outbox =
                    Outbox::new(settings.publish, settings.keys, settings.orders, settings.slow);
                Shop::Outbox(outbox)
            }
            Pattern::EventSourcing => {
                let rules = event_log::Rules {
                    basis: settings.basis,
                    beats_per_event: settings.apply,
                    queries_wait: settings.wait,
                    expects_version: settings.expects_version,
                };
                Shop::EventLog(EventLog::new(rules, settings.commands, settings.bug))
            }
        }
    }

    fn introduction(&self) -> (String, String) {
        let (head, text) = match self {
            Shop::Saga(_) => {
                ("The shop is open", "Payment, stock and shipping each have their own database.")
            }
            Shop::Outbox(_) => {
                ("The shop is open", "Shipping learns of an order only by an event in the broker.")
            }
            Shop::EventLog(_) => (
                "The account is empty",
                "Commands append to the log, and queries ask the read model.",
            ),
        };
        (head.into(), text.into())
    }

    fn work(&mut self, story: &mut Story<Shop>) {
        if self.is_quiet() {
            return;
        }
        let captions: Vec<Caption> = match self {
            Shop::Saga(saga) => saga
                .beat()
                .into_iter()
                .map(|happening| captions::of_saga(saga, happening))
                .collect(),
            Shop::Outbox(outbox) => outbox
                .beat()
                .into_iter()
                .map(|happening| captions::of_outbox(outbox, happening))
                .collect(),
            Shop::EventLog(log) => {
                log.beat().into_iter().map(|happening| captions::of_log(log, happening)).collect()
            }
        };
        self.record_step(story, Cause::Beat, Caption::joined(captions));
    }

    /// The time until nothing more happens, found by running a copy.
    fn work_left(&self) -> Micros {
        let mut shop = self.clone();
        let mut beats = 0;
        while !shop.is_quiet() && beats < MOST_BEATS {
            match &mut shop {
                Shop::Saga(saga) => drop(saga.beat()),
                Shop::Outbox(outbox) => drop(outbox.beat()),
                Shop::EventLog(log) => drop(log.beat()),
            }
            beats += 1;
        }
        beats * BEAT
    }
}

impl Shop {
    fn is_quiet(&self) -> bool {
        match self {
            Shop::Saga(saga) => saga.is_quiet(),
            Shop::Outbox(outbox) => outbox.is_quiet(),
            Shop::EventLog(log) => log.is_quiet(),
        }
    }

    /// Adds the present state to the story as a step, and reports the invariants that it violates.
    pub fn record_step(&self, story: &mut Story<Shop>, cause: Cause, caption: Option<Caption>) {
        let breaches = match self {
            Shop::Saga(saga) => saga.breaches(),
            Shop::Outbox(outbox) => outbox.breaches(),
            Shop::EventLog(log) => log.breaches(),
        };

        // The last caption of a run says what has remained wrong.
        let caption = match (caption, breaches.last()) {
            (Some(_), Some(breach)) if self.is_quiet() => Some(captions::of_breach(breach)),
            (caption, _) => caption,
        };
        for (invariant, why) in breaches {
            story.violate(invariant, why);
        }
        let mut step = Step::new(Touch::Written, cause).lasting(BEAT);
        if let Some(Caption { head, text, tone }) = caption {
            step = step.saying(head, text).in_tone(tone);
        }
        story.record(self, step);
    }
}

const OTHER_PATTERN: &str =
    "this action belongs to another pattern; change the setting “Pattern” first";

fn no_such_part(names: &str) -> String {
    format!("this pattern has no part of that name; write {names}")
}

pub fn act_on_saga(saga: &mut Saga, action: &Action) -> Result<Caption, String> {
    let place = |saga: &mut Saga, flaw| {
        let order = saga.place(flaw)?;
        // A waiting fault hits the order's first message, and is then what the caption reports.
        let happening = saga.strike_next().unwrap_or(saga::Happening::Placed(order));
        Ok(announce(saga, happening))
    };
    match action {
        Action::Order => place(saga, Flaw::None),
        Action::BadAddress => place(saga, Flaw::Address),
        Action::BadCard => place(saga, Flaw::Card),
        Action::Lose => Ok(strike(saga, Fault::Loss)),
        Action::Delay => Ok(strike(saga, Fault::Delay)),
        Action::Duplicate if saga.messages.len() >= MOST_MESSAGES => {
            Err(format!("{MOST_MESSAGES} messages are on their way; let some of them arrive first"))
        }
        Action::Duplicate => Ok(strike(saga, Fault::Duplicate)),
        Action::Crash(name) if name == "orders" => {
            saga.crash_order_service()?;
            Ok(announce(saga, saga::Happening::Crashed(Node::Orders)))
        }
        Action::Crash(name) => {
            let service = match name.as_str() {
                "payment" => Service::Payment,
                "stock" => Service::Stock,
                "shipping" => Service::Shipping,
                _ => return Err(no_such_part("orders, payment, stock or shipping")),
            };
            let node = Node::Step(saga.step_of(service));
            saga.crash_service(service)?;
            Ok(announce(saga, saga::Happening::Crashed(node)))
        }
        _ => Err(OTHER_PATTERN.into()),
    }
}

/// Returns the caption for the effect of an action, and keeps that effect for the picture's note.
fn announce(saga: &mut Saga, happening: saga::Happening) -> Caption {
    saga.news = Some(News { happening, beats_left: NEWS_BEATS });
    captions::of_saga(saga, happening)
}

/// Applies a fault to the oldest message in flight, or else to the next one that is sent.
fn strike(saga: &mut Saga, fault: Fault) -> Caption {
    saga.news = None;
    saga.next_fault = Some(fault);
    match saga.strike_next() {
        Some(happening) => announce(saga, happening),
        None => {
            Caption::warning(words::announce_armed_fault(fault), "No message is on its way yet.")
        }
    }
}

pub fn act_on_outbox(outbox: &mut Outbox, action: &Action) -> Result<Caption, String> {
    match action {
        Action::Order | Action::SlowOrder => {
            let id = outbox.place(*action == Action::SlowOrder)?;
            Ok(captions::of_outbox(outbox, crate::model::outbox::Happening::Began(id)))
        }
        Action::Crash(name) => match name.as_str() {
            "orders" => outbox.crash_service().map(|()| captions::crash("The order service")),
            "relay" => outbox.crash_relay().map(|()| captions::crash("The relay")),
            _ => Err(no_such_part("orders or relay")),
        },
        _ => Err(OTHER_PATTERN.into()),
    }
}

pub fn act_on_log(log: &mut EventLog, action: &Action) -> Result<Caption, String> {
    match action {
        Action::Deposit => log.command(AMOUNT).map(|happening| captions::of_log(log, happening)),
        Action::Withdraw => log.command(-AMOUNT).map(|happening| captions::of_log(log, happening)),
        Action::Race => {
            log.race(-AMOUNT)?;
            let text = "Servers A and B both read the same balance.";
            Ok(Caption::plain("Two withdrawals arrive at once", text))
        }
        Action::Query => Ok(match log.ask() {
            Some(answer) => captions::of_log(log, answer),
            None => Caption::plain(
                "The query waits",
                format!("It needs the read model at event {}.", log.version()),
            ),
        }),
        Action::Rebuild => {
            log.rebuild();
            Ok(Caption::warning(
                "The read model is emptied",
                "The projector starts again at the first event.",
            ))
        }
        Action::Crash(name) if name == "projector" => {
            log.crash_projector().map(|()| captions::crash("The projector"))
        }
        Action::Crash(_) => Err(no_such_part("projector")),
        _ => Err(OTHER_PATTERN.into()),
    }
}
