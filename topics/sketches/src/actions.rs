//! The reader's actions and their buttons.

use crate::World;
use crate::experiment::{Experiment, Focus, Union, Verb};
use crate::import::checked_item;
use crate::settings::{Action, Method, Settings};
use explainer::{ActionButton, Actions, TextAction, Tone};
use sim::Micros;
use steps::{Step, Story, Touch};

const NO_ITEMS: &str =
    "this sketch takes response times and knows no items; choose another sketch to ask for one";

impl Actions<Settings> for World {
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

    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let experiment = self.latest();
        let method = experiment.settings.method;
        let is_filter = experiment.settings.is_filter();
        if experiment.settings.is_timed() {
            return vec![
                ActionButton::new("Add a slow response", Action::Add("900".into()), 'a'),
                ActionButton::new("Add a fast response", Action::Add("5".into()), 'r'),
                ActionButton::new(
                    if experiment.is_slow {
                        "Let the service recover"
                    } else {
                        "Slow the service down"
                    },
                    Action::Slow,
                    's',
                ),
            ];
        }

        let absent = experiment.absent_items().next().unwrap_or_default();
        let present = experiment.truth.items().next().map(|(item, _)| String::from(item));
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
        if !experiment.servers.is_empty() {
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

fn perform(
    experiment: &mut Experiment,
    action: &Action,
    story: &mut Story<Experiment>,
) -> Result<(), String> {
    let is_timed = experiment.settings.is_timed();
    match action {
        Action::Add(text) => {
            let item = checked_item(text)?;
            let expected =
                "this sketch takes response times: write whole milliseconds from 0 to 65535";
            let time = if is_timed { item.parse().map_err(|_| expected)? } else { 0 };
            experiment.add(Focus { time, ..Focus::new(Verb::Add, item) }, story, |truth| {
                truth.change_by_hand(item, 1)
            });
        }
        Action::Ask(_) | Action::Worst if is_timed => return Err(NO_ITEMS.into()),
        Action::Ask(text) => experiment.ask(checked_item(text)?, story),
        Action::Worst => experiment.ask_worst(story)?,
        Action::Remove(text) => experiment.remove(checked_item(text)?, story)?,
        Action::Merge => experiment.unite(Union::Merged, story)?,
        Action::Intersect => experiment.unite(Union::Intersected, story)?,
        Action::Slow if !is_timed => {
            return Err("only DDSketch and frugal streaming look at response times; choose \
                        one of them"
                .into());
        }
        Action::Slow => {
            experiment.is_slow = !experiment.is_slow;
            let (head, text) = if experiment.is_slow {
                ("The service slows down.", "From now on, each response takes three times as long.")
            } else {
                ("The service recovers.", "From now on, responses are as fast as at first.")
            };
            story.record(
                experiment,
                Step::new(Touch::Moved, None).saying(head, text).in_tone(Tone::Warn),
            );
        }
    }
    Ok(())
}
