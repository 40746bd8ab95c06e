//! A round of practice: which questions come in which order, and what the reader has answered.

use super::LessonRef;
use super::progress::{Minutes, Progress};
use practice::{Answer, Exercise, formatting};
use sim::decimal;

pub const QUESTIONS: usize = 10;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Round {
    pub turns: Vec<Turn>,
    /// The index of the open turn. Past the last, the round is over.
    pub place: usize,
}

/// One question of a round: an exercise, with the seed of its numbers.
#[derive(Clone, Debug, PartialEq)]
pub struct Turn {
    pub exercise: Exercise,
    pub seed: u64,
    pub reply: Option<Reply>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Reply {
    /// `None`: “I don't know”.
    pub answer: Option<Answer>,
    pub is_right: bool,
}

/// The most urgent comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Urgency {
    DueSince(Minutes),
    /// With its place within its topic, so that topics are mixed and begin with their easiest.
    New(usize),
    DueAt(Minutes),
}

/// What is due, and what has never been asked although the reader has been at its lesson.
pub fn worth_asking(all: &[Exercise], progress: &Progress, now: Minutes) -> Vec<Exercise> {
    let is_worth = |exercise: &&Exercise| match exercise.id().and_then(|id| progress.memory(id)) {
        Some(memory) => memory.is_due(now),
        None => exercise.taught_in.as_ref().is_some_and(|(lesson, _)| {
            progress
                .of(&LessonRef::Ours { topic: exercise.topic.clone(), slug: lesson.clone() })
                .is_some()
        }),
    };
    all.iter().filter(is_worth).cloned().collect()
}

impl Round {
    /// Takes the most urgent exercises. Quick ones alternate with calculations while there are
    /// both.
    pub fn plan(pool: Vec<Exercise>, progress: &Progress, now: Minutes, seed: u64) -> Round {
        let mut order: Vec<_> = pool.iter().enumerate().collect();
        order.sort_by_key(|(index, exercise)| {
            match exercise.id().and_then(|id| progress.memory(id)) {
                Some(memory) if memory.is_due(now) => Urgency::DueSince(memory.due()),
                Some(memory) => Urgency::DueAt(memory.due()),
                None => {
                    let is_alike = |other: &&Exercise| {
                        other.topic == exercise.topic && other.is_quick() == exercise.is_quick()
                    };
                    Urgency::New(pool[..*index].iter().filter(is_alike).count())
                }
            }
        });
        order.truncate(QUESTIONS);
        let mut turns: Vec<Turn> = Vec::new();
        while !order.is_empty() {
            let wants_quick = turns.last().is_none_or(|last| !last.exercise.is_quick());
            let wanted = order.iter().position(|(_, exercise)| exercise.is_quick() == wants_quick);
            let (_, exercise) = order.remove(wanted.unwrap_or(0));
            turns.push(Turn {
                exercise: exercise.clone(),
                seed: seed.wrapping_add(turns.len() as u64),
                reply: None,
            });
        }
        Round { turns, place: 0 }
    }

    pub fn current(&self) -> Option<&Turn> {
        self.turns.get(self.place)
    }

    /// Whether the open exercise comes again in this round.
    pub fn returns(&self) -> bool {
        self.current().is_some_and(|open| {
            self.turns[self.place + 1..].iter().any(|turn| turn.exercise == open.exercise)
        })
    }

    pub fn is_at_last(&self) -> bool {
        self.place + 1 == self.turns.len()
    }

    /// An exercise that is missed at the first try returns at the end, with `new_seed`.
    pub fn answer(&mut self, reply: Reply, new_seed: u64) {
        let Some(turn) = self.turns.get_mut(self.place) else { return };
        turn.reply = Some(reply);
        let exercise = turn.exercise.clone();
        let times_asked = self.turns.iter().filter(|turn| turn.exercise == exercise).count();
        if !reply.is_right && times_asked == 1 {
            self.turns.push(Turn { exercise, seed: new_seed, reply: None });
        }
    }

    /// Asks the open exercise once more, now.
    pub fn ask_another(&mut self, seed: u64) {
        if let Some(exercise) = self.current().map(|turn| turn.exercise.clone()) {
            self.place += 1;
            self.turns.insert(self.place, Turn { exercise, seed, reply: None });
        }
    }

    pub fn stop(&mut self) {
        self.place = self.turns.len();
    }

    /// Each exercise that has been answered, and whether its first answer was right.
    pub fn first_tries(&self) -> Vec<(&Exercise, bool)> {
        let mut all: Vec<(&Exercise, bool)> = Vec::new();
        for Turn { exercise, reply, .. } in &self.turns {
            if let Some(reply) = reply
                && all.iter().all(|(known, _)| *known != exercise)
            {
                all.push((exercise, reply.is_right));
            }
        }
        all
    }

    /// The text to store: the index of the open turn, and then a line for each turn, such as
    /// `quorum/smallest-read 7 true 3`. An option is written as `#1`.
    pub fn write(&self) -> String {
        let line = |Turn { exercise, seed, reply }: &Turn| {
            let answer = match reply.and_then(|reply| reply.answer) {
                Some(Answer::Number(value)) => formatting::exact(value),
                Some(Answer::Option(index)) => format!("#{index}"),
                None => String::new(),
            };
            let is_right = reply.map(|reply| reply.is_right.to_string()).unwrap_or_default();
            format!("\n{} {seed} {is_right} {answer}", name_of(exercise))
        };
        self.place.to_string() + &self.turns.iter().map(line).collect::<String>()
    }

    /// `None` if the text is damaged, or names an exercise that the pool lacks.
    pub fn read(text: &str, pool: &[Exercise]) -> Option<Round> {
        let turn = |line: &str| {
            let [name, seed, is_right, answer] = line.split(' ').collect::<Vec<_>>()[..] else {
                return None;
            };
            let answer = match answer.strip_prefix('#') {
                Some(index) => Some(Answer::Option(index.parse().ok()?)),
                None => decimal::parse(answer).map(Answer::Number),
            };
            let exercise = pool.iter().find(|exercise| name_of(exercise) == name)?.clone();
            Some(Turn {
                exercise,
                seed: seed.parse().ok()?,
                reply: is_right.parse().ok().map(|is_right| Reply { answer, is_right }),
            })
        };
        let mut lines = text.lines();
        Some(Round {
            place: lines.next()?.parse().ok()?,
            turns: lines.map(turn).collect::<Option<_>>()?,
        })
    }
}

fn name_of(exercise: &Exercise) -> String {
    match &exercise.origin {
        practice::Origin::Ours(id) => id.clone(),
        practice::Origin::Own(text) => sim::digest(text).to_string(),
    }
}
