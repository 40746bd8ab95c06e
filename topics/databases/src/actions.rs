//! The user's actions and their buttons: run one query or write on the example site, run a whole
//! mix of them, or choose a store. Each action adds its animation steps to a `Story`.

use crate::import::next_move;
use crate::model::{Field, Operation, Post, WORDS};
use crate::settings::{Action, Settings};
use crate::stores::Stores;
use crate::{World, subjects};
use explainer::words::no_such;
use explainer::{ActionButton, Actions, TextAction};
use sim::Micros;
use sim::random::stream;
use steps::Story;

const MOST_POSTS: u32 = 120;

impl Actions<Settings> for World {
    const TEXT_ACTIONS: &'static [TextAction] = &[
        TextAction {
            label: "Show a post",
            hint: "its number, such as 7",
            act: "post",
            is_main: false,
        },
        TextAction {
            label: "Show a profile",
            hint: "a letter, such as B",
            act: "profile",
            is_main: false,
        },
        TextAction {
            label: "Search for a word",
            hint: "such as cat, sun or ice",
            act: "word",
            is_main: false,
        },
    ];

    fn act(&mut self, _at: Micros, action: &Action) -> Result<(), String> {
        self.apply(action, perform)
    }

    fn action_buttons(&self) -> Vec<ActionButton<Action>> {
        let mut buttons = vec![
            ActionButton::new("Show A’s profile", Action::Profile("A".into()), 'a'),
            ActionButton::new("Add up all likes", Action::Total, 'u'),
            ActionButton::new("Search for “tea”", Action::Word("tea".into()), 't'),
            ActionButton::new("Show post #5", Action::Post(5), 'o'),
            ActionButton::new("A’s friends of friends", Action::Friends("A".into()), 'd'),
            ActionButton::new("A writes a post", Action::Publish("A".into()), 'w'),
            ActionButton::new("Like post #5", Action::Like(5), 'i'),
            ActionButton::new("A moves", Action::Move("A".into()), 'v'),
            ActionButton::new("Run the mix", Action::Mix, 'x'),
            ActionButton {
                label: "Choose a store".into(),
                act: Action::Choose,
                subject: None,
                key: None,
            },
        ];

        // Each user and each post has buttons of its own.
        for value in subjects::users_and_posts(self.latest()) {
            let actions = match value.field {
                Field::Post => vec![
                    ("Show this post", Action::Post(value.number + 1)),
                    ("Like it", Action::Like(value.number + 1)),
                ],
                _ => vec![
                    ("Show the profile", Action::Profile(value.label())),
                    ("Friends of friends", Action::Friends(value.label())),
                    ("Write a post", Action::Publish(value.label())),
                    ("Move", Action::Move(value.label())),
                ],
            };
            let subject = subjects::named_by(value);
            for (label, act) in actions {
                buttons.push(ActionButton { label: label.into(), act, subject, key: None });
            }
        }
        buttons
    }
}

fn perform(stores: &mut Stores, action: &Action, story: &mut Story<Stores>) -> Result<(), String> {
    let posts = stores.site.posts.len() as u32;
    // Users count posts from 1, and the model from 0.
    let post = |number: u32| {
        number
            .checked_sub(1)
            .filter(|id| *id < posts)
            .ok_or_else(|| no_such("post", number, posts as usize))
    };
    let operation = match action {
        Action::Post(number) => Operation::Post(post(*number)?),
        Action::Like(number) => Operation::Like(post(*number)?),
        Action::Profile(name) => Operation::Profile(stores.user(name)?),
        Action::Friends(name) => Operation::Friends(stores.user(name)?),
        Action::Move(name) => next_move(&stores.site, stores.user(name)?),
        Action::Total => Operation::Total,
        Action::Word(word) => {
            let index = WORDS.iter().position(|listed| listed.eq_ignore_ascii_case(word.trim()));
            let index = index
                .ok_or_else(|| format!("the posts use only these words: {}", WORDS.join(", ")))?;
            Operation::Word(index as u32)
        }
        Action::Publish(_) if posts >= MOST_POSTS => {
            return Err(format!(
                "the site is full with {MOST_POSTS} posts; start again to write more"
            ));
        }
        Action::Publish(name) => {
            let mut random = stream(stores.seed.wrapping_add(posts.into()), "new post");
            Operation::Publish { id: posts, post: Post::random(stores.user(name)?, &mut random) }
        }
        Action::Tour => {
            stores.play_tour(story);
            return Ok(());
        }
        Action::Mix => return stores.play_mix(story),
        Action::Choose => return stores.play_choice(stores.needs, story),
        Action::Need(question, answer) => {
            let mut needs = stores.needs;
            needs.set(question, answer)?;
            return stores.play_choice(needs, story);
        }
    };
    stores.play_operation(operation, story);
    Ok(())
}
