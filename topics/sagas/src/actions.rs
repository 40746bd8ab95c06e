//! Performs the reader's actions, and lists the buttons of each pattern. The last argument of a
//! button is its keyboard shortcut.

use crate::model::books::Service;
use crate::settings::{Action, Settings};
use crate::shop::{self, AMOUNT, Cause, Shop};
use crate::subjects::{SHIPPING, subject};
use crate::{World, words};
use explainer::{ActionButton, Actions};
use sim::Micros;
use steps::Story;

impl Actions<Settings> for World {
    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, Shop::perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let order = ActionButton::new("Place an order", Action::Order, 'o');
        match self.latest() {
            Shop::Saga(saga) => vec![
                order,
                ActionButton::new("Order with a bad address", Action::BadAddress, 'a'),
                ActionButton::new("Lose a message", Action::Lose, 'x'),
                ActionButton::new(
                    &format!("Crash {}", words::leader(saga).to_lowercase()),
                    Action::Crash("orders".into()),
                    'c',
                ),
                ActionButton::new("Duplicate a message", Action::Duplicate, 'd'),
                ActionButton::new("Order with a bad card", Action::BadCard, 'b'),
                ActionButton::new("Delay a message", Action::Delay, 'w'),
                ActionButton::new("Crash payment", Action::Crash("payment".into()), 'y')
                    .about(subject(Service::Payment)),
                ActionButton::new("Crash stock", Action::Crash("stock".into()), 'k')
                    .about(subject(Service::Stock)),
                ActionButton::new("Crash shipping", Action::Crash("shipping".into()), 'g')
                    .about(SHIPPING),
            ],
            Shop::Outbox(outbox) => {
                let mut buttons = vec![
                    order,
                    ActionButton::new(
                        "Crash the order service",
                        Action::Crash("orders".into()),
                        'c',
                    ),
                    ActionButton::new("Order that commits late", Action::SlowOrder, 'a'),
                ];
                if outbox.publish.has_relay() {
                    let crash = Action::Crash("relay".into());
                    buttons.push(ActionButton::new("Crash the relay", crash, 'x'));
                }
                buttons
            }
            Shop::EventLog(_) => vec![
                ActionButton::new(&format!("Withdraw ${AMOUNT}"), Action::Withdraw, 'w'),
                ActionButton::new("Query the balance", Action::Query, 'q'),
                ActionButton::new("Rebuild the read model", Action::Rebuild, 'b'),
                ActionButton::new(&format!("Deposit ${AMOUNT}"), Action::Deposit, 'd'),
                ActionButton::new("Crash the projector", Action::Crash("projector".into()), 'c'),
                ActionButton::new("Two withdrawals at once", Action::Race, 'x'),
            ],
        }
    }
}

impl Shop {
    fn perform(&mut self, action: &Action, story: &mut Story<Self>) -> Result<(), String> {
        let caption = match self {
            Shop::Saga(saga) => shop::act_on_saga(saga, action),
            Shop::Outbox(outbox) => shop::act_on_outbox(outbox, action),
            Shop::EventLog(log) => shop::act_on_log(log, action),
        }?;
        self.record_step(story, Cause::Action, Some(caption));
        Ok(())
    }
}
