//! The reader's site: how often each query and write runs, and what else it needs.

use crate::choice::{Needs, Question};
use crate::model::{CITIES, Operation, Post, Site, WORDS};
use explainer::OwnData;
use explainer::settings::Choice;
use sim::random::Stream;

/// How often one kind of operation can run in a mix.
pub const MOST_TIMES: u32 = 50;
pub const EMPTY: &str = "the mix is empty; give at least one query or write a count above 0";

explainer::choice! {
    pub enum Task {
        Publish = ("publish", "Write a post"),
        Like = ("like", "Like a post"),
        Move = ("move", "Change city"),
        Post = ("post", "Show a post"),
        Profile = ("profile", "Show a profile"),
        Friends = ("friends", "Friends of friends"),
        Word = ("word", "Search for a word"),
        Total = ("total", "Add up all likes"),
    }
}

impl Task {
    /// “20 searches”.
    pub fn counted(self, times: u32) -> String {
        let (one, many) = match self {
            Task::Publish => ("new post", "new posts"),
            Task::Like => ("like", "likes"),
            Task::Move => ("move", "moves"),
            Task::Post => ("post shown", "posts shown"),
            Task::Profile => ("profile", "profiles"),
            Task::Friends => ("friend query", "friend queries"),
            Task::Word => ("search", "searches"),
            Task::Total => ("sum of likes", "sums of likes"),
        };
        format!("{times} {}", if times == 1 { one } else { many })
    }

    /// An operation of this kind, about a random user, post or word.
    pub fn random(self, site: &Site, chance: &mut Stream) -> Operation {
        let posts = site.posts.len() as u32;
        let user = chance.below(site.users.len() as u32);
        let post = chance.below(posts);
        match self {
            Task::Publish => Operation::Publish { id: posts, post: Post::random(user, chance) },
            Task::Like => Operation::Like(post),
            Task::Move => next_move(site, user),
            Task::Post => Operation::Post(post),
            Task::Profile => Operation::Profile(user),
            Task::Friends => Operation::Friends(user),
            Task::Word => Operation::Word(chance.below(WORDS.len() as u32)),
            Task::Total => Operation::Total,
        }
    }
}

pub fn next_move(site: &Site, user: u32) -> Operation {
    Operation::Move { user, city: (site.city_of(user).unwrap_or(0) + 1) % CITIES.len() as u32 }
}

/// In a link, `post-20.like-5`. Kinds that are not named do not run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Mix([u32; 8]);

impl Default for Mix {
    fn default() -> Mix {
        Mix([2, 10, 1, 20, 10, 2, 2, 1])
    }
}

impl Mix {
    pub fn times(&self, task: Task) -> u32 {
        self.0.get(task as usize).copied().unwrap_or(0)
    }

    /// The kinds that run, in the order in which they run: writes first.
    pub fn tasks(&self) -> impl Iterator<Item = (Task, u32)> {
        Task::all().map(|task| (task, self.times(task))).filter(|(_, times)| *times > 0)
    }

    pub fn set(&mut self, word: &str, times: &str) -> Result<(), String> {
        let Some((_, slot)) = Task::all().zip(&mut self.0).find(|(task, _)| task.word() == word)
        else {
            let words = Task::all().map(Task::word).collect::<Vec<_>>().join(", ");
            return Err(format!(
                "write names with counts, such as post-20.like-5; the names are {words}"
            ));
        };
        let times = times.trim().parse().ok().filter(|times| *times <= MOST_TIMES);
        *slot = times
            .ok_or_else(|| format!("the count must be a whole number from 0 to {MOST_TIMES}"))?;
        Ok(())
    }

    pub fn read(text: &str) -> Result<Mix, String> {
        let mut mix = Mix([0; 8]);
        let mut named = Vec::new();
        for part in text.split('.') {
            let (word, times) = part.split_once('-').unwrap_or((part, ""));
            mix.set(word, times)?;
            if named.contains(&word) {
                return Err(format!("“{word}” stands twice in the mix; give it one count"));
            }
            named.push(word);
        }
        Ok(mix)
    }
}

/// In a link, `mix=post-20&size=many`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Requirements {
    pub mix: Mix,
    pub needs: Needs,
}

impl OwnData for Requirements {
    fn to_link(&self) -> (Vec<(&'static str, String)>, Option<String>) {
        let parts: Vec<_> =
            self.mix.tasks().map(|(task, times)| format!("{}-{times}", task.word())).collect();
        let text = if parts.is_empty() { "post-0".into() } else { parts.join(".") };
        let mut pairs: Vec<_> =
            (self.mix != Mix::default()).then_some(("mix", text)).into_iter().collect();
        let changed =
            Question::all().filter(|it| self.needs.answer(*it) != Needs::default().answer(*it));
        pairs.extend(
            changed.map(|question| (question.word(), self.needs.answer(question).word.into())),
        );
        (pairs, None)
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        match key {
            "mix" => Some(Mix::read(value).map(|mix| self.mix = mix)),
            _ => Question::all()
                .any(|question| question.word() == key)
                .then(|| self.needs.set(key, value)),
        }
    }
}
