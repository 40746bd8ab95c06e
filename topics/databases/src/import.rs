//! The user's description of a site, and how it is stored in a link: its *mix*, which says how
//! often each kind of query and write (*task*) runs, and its other needs.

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
    /// A number of runs of this task in words, such as “20 searches”.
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
    pub fn random(self, site: &Site, random: &mut Stream) -> Operation {
        let posts = site.posts.len() as u32;
        let user = random.below(site.users.len() as u32);
        let post = random.below(posts);
        match self {
            Task::Publish => Operation::Publish { id: posts, post: Post::random(user, random) },
            Task::Like => Operation::Like(post),
            Task::Move => next_move(site, user),
            Task::Post => Operation::Post(post),
            Task::Profile => Operation::Profile(user),
            Task::Friends => Operation::Friends(user),
            Task::Word => Operation::Word(random.below(WORDS.len() as u32)),
            Task::Total => Operation::Total,
        }
    }
}

/// The operation by which a user moves to the next city in the list.
pub fn next_move(site: &Site, user: u32) -> Operation {
    let city = site.city_of(user).unwrap_or(0);
    Operation::Move { user, city: (city + 1) % CITIES.len() as u32 }
}

/// How often each task runs, in the order of `Task`. A link writes it as `post-20.like-5`, and the
/// tasks that it does not name do not run.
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

        // Defaults are left out of the link.
        let mut pairs = Vec::new();
        if self.mix != Mix::default() {
            pairs.push(("mix", text));
        }
        for question in Question::all() {
            let answer = self.needs.answer(question);
            if answer != Needs::default().answer(question) {
                pairs.push((question.word(), answer.word.into()));
            }
        }
        (pairs, None)
    }

    fn read_link(&mut self, key: &str, value: &str) -> Option<Result<(), String>> {
        if key == "mix" {
            return Some(Mix::read(value).map(|mix| self.mix = mix));
        }
        let is_question = Question::all().any(|question| question.word() == key);
        if is_question { Some(self.needs.set(key, value)) } else { None }
    }
}
