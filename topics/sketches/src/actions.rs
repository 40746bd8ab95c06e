//! The reader's actions and their buttons.

use crate::experiment::{Experiment, Focus, Union, Verb};
use crate::import::checked_item;
use crate::settings::{Action, Method};
use explainer::{ActionButton, TextAction, Tone};
use steps::{Actions, Step, Story, Touch};

const NO_ITEMS: &str =
    "this sketch takes response times and knows no items; choose another sketch to ask for one";

impl Actions for Experiment {
    const TEXT_ACTIONS: &'static [TextAction] = &[
        TextAction {
            label: "Add an item",
            hint: "any text, such as kiwi; for percentiles, a time in ms",
            act: "add",
            is_main: false,
        },
        TextAction {
            label: "Look up an item",
            hint: "any text, such as kiwi",
            act: "ask",
            is_main: false,
        },
        TextAction {
            label: "Remove an item",
            hint: "an item of a Bloom filter, such as fig",
            act: "remove",
            is_main: false,
        },
    ];

    fn perform(&mut self, action: &Action, story: &mut Story<Self>) -> Result<(), String> {
        let is_timed = self.settings.is_timed();
        match action {
            Action::Add(text) => {
                let item = checked_item(text)?;
                let expected =
                    "this sketch takes response times: write whole milliseconds from 0 to 65535";
                let time = if is_timed { item.parse().map_err(|_| expected)? } else { 0 };
                self.add(Focus { time, ..Focus::new(Verb::Add, item) }, story, |truth| {
                    truth.change_by_hand(item, 1)
                });
            }
            Action::Ask(_) | Action::Worst if is_timed => return Err(NO_ITEMS.into()),
            Action::Ask(text) => self.ask(checked_item(text)?, story),
            Action::Worst => self.ask_worst(story)?,
            Action::Remove(text) => self.remove(checked_item(text)?, story)?,
            Action::Merge => self.unite(Union::Merged, story)?,
            Action::Intersect => self.unite(Union::Intersected, story)?,
            Action::Slow if !is_timed => {
                return Err("only DDSketch and frugal streaming look at response times; choose \
                            one of them"
                    .into());
            }
            Action::Slow => {
                self.is_slow = !self.is_slow;
                let (head, text) = if self.is_slow {
                    (
                        "The service slows down.",
                        "From now on, each response takes three times as long.",
                    )
                } else {
                    ("The service recovers.", "From now on, responses are as fast as at first.")
                };
                story.record(
                    self,
                    Step::new(Touch::Moved, None).saying(head, text).in_tone(Tone::Warn),
                );
            }
        }
        Ok(())
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let method = self.settings.method;
        let is_filter = self.settings.is_filter();
        if self.settings.is_timed() {
            return vec![
                ActionButton::new("Add a slow response", Action::Add("900".into()), 'a'),
                ActionButton::new("Add a fast response", Action::Add("5".into()), 'r'),
                ActionButton::new(
                    if self.is_slow { "Let the service recover" } else { "Slow the service down" },
                    Action::Slow,
                    's',
                ),
            ];
        }

        let absent = self.absent_items().next().unwrap_or_default();
        let present = self.truth.items().next().map(|(item, _)| String::from(item));
        let mut buttons =
            vec![ActionButton::new("Add a new item", Action::Add(absent.clone()), 'a')];
        if matches!(method, Method::HyperLogLog | Method::List) {
            if let Some(item) = present.clone() {
                buttons.push(ActionButton::new("Add an item again", Action::Add(item), 'r'));
            }
        } else {
            buttons.push(ActionButton::new(
                if is_filter { "Find a false positive" } else { "Find the worst estimate" },
                Action::Worst,
                'w',
            ));
        }

        buttons.push(ActionButton::new("Look up a new item", Action::Ask(absent), 'q'));
        if !self.servers.is_empty() {
            buttons.push(ActionButton::new("Merge the sketches", Action::Merge, 'm'));
            if method == Method::HyperLogLog {
                buttons.push(ActionButton::new("Count shared items", Action::Intersect, 'i'));
            }
        } else if is_filter && let Some(item) = present {
            buttons.push(ActionButton::new("Remove the oldest item", Action::Remove(item), 'r'));
        }
        buttons
    }
}
