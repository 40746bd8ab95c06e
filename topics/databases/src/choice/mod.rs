//! Chooses one of the seven kinds of store (*layouts*) for a site, and gives a reason for each that
//! drops out.
//!
//! The choice goes in rounds. First, each question about the site's needs rules some stores out.
//! Then the measured costs of its *mix* of operations decide among the rest. Tables are the
//! default, which another store must beat by a margin.

mod needs;
mod products;

pub use needs::{Needs, Question, Size};
pub use products::{Fit, Reason, fit, product};

use crate::import::{Mix, Task};
use crate::model::{Indexes, Layout};
use explainer::settings::Choice;
use std::cmp::Ordering;

/// A column store drops out if a larger share of the mix is about single users or posts. Counting
/// cells hides what those operations cost in packed columns.
const MOST_SINGLE_PERCENT: u32 = 25;

/// How far the choice has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Round {
    Start,
    Asked(Question),
    Costs,
}

/// The answers and the results of the run, from which the choice follows.
pub struct Comparison {
    pub needs: Needs,
    pub mix: Mix,
    pub indexes: Indexes,
    /// The cost of the mix in each store, in the order of `Layout::EVERY`.
    pub costs: [u32; 7],
    /// The stores that have given a wrong answer.
    pub wrong: Vec<Layout>,
}

/// How much of the tables' cost a store must save to replace them. No saving is worth it for a
/// small site. On many machines less is asked, because tables are harder to run there.
fn least_saving_percent(size: Size) -> Option<u32> {
    match size {
        Size::Small => None,
        Size::Full => Some(50),
        Size::Many => Some(25),
    }
}

impl Comparison {
    pub fn cost(&self, layout: Layout) -> u32 {
        self.costs.get(layout as usize).copied().unwrap_or(0)
    }

    /// The cheapest store that nothing rules out and that saves enough against the tables.
    pub fn winner(&self) -> Layout {
        let is_in = |layout: &Layout| {
            self.obstacle(*layout).is_none() && self.lack_of_gain(*layout).is_none()
        };
        Layout::all()
            .filter(is_in)
            .min_by_key(|layout| self.cost(*layout))
            .unwrap_or(Layout::Tables)
    }

    /// When and why a store drops out. Only the winner never does.
    pub fn exit(&self, layout: Layout) -> Option<(Round, Reason)> {
        let winner = self.winner();
        if layout == winner {
            return None;
        }
        let compared =
            |words: &str, short| Reason::new(&format!("{words} {}", winner.label()), short);
        let on_cost = match (self.cost(layout).cmp(&self.cost(winner)), self.lack_of_gain(layout)) {
            (Ordering::Greater, _) => compared("costs more than", "costs more"),
            (Ordering::Less, Some(too_little_gain)) => too_little_gain,
            _ => compared("no cheaper than", "no cheaper"),
        };
        self.obstacle(layout).or(Some((Round::Costs, on_cost)))
    }

    /// What rules a store out, whatever it costs.
    fn obstacle(&self, layout: Layout) -> Option<(Round, Reason)> {
        for question in Question::all() {
            if let Fit::No(reason) = fit(layout, question, self.needs) {
                return Some((Round::Asked(question), reason));
            }
        }
        if self.wrong.contains(&layout) {
            return Some((
                Round::Costs,
                Reason::new("stale copies gave wrong answers", "wrong answers"),
            ));
        }

        let all: u32 = self.mix.tasks().map(|(_, times)| times).sum();
        let on_single_rows = all - self.mix.times(Task::Total) - self.mix.times(Task::Word);
        if layout == Layout::Columns && 100 * on_single_rows > MOST_SINGLE_PERCENT * all {
            let reason = Reason::new("made for reports, not single rows", "poor at single rows");
            return Some((Round::Costs, reason));
        }
        None
    }

    /// Why a store does not save enough to replace the tables. `None` if it does.
    fn lack_of_gain(&self, layout: Layout) -> Option<Reason> {
        if layout == Layout::Tables || self.obstacle(Layout::Tables).is_some() {
            return None;
        }
        let saved = self.saving_percent(layout);
        match least_saving_percent(self.needs.size) {
            None => Some(Reason::new("cheaper, but the machine has room", "saving not needed")),
            Some(least) if saved < least => Some(Reason::new(
                &format!("saves {saved}%, but must save {least}%"),
                &format!("saves only {saved}%"),
            )),
            Some(_) => None,
        }
    }

    /// How much less than the tables a store costs.
    pub fn saving_percent(&self, layout: Layout) -> u32 {
        let tables = self.cost(Layout::Tables);
        100 * tables.saturating_sub(self.cost(layout)) / tables.max(1)
    }

    /// Why the winner wins.
    pub fn winning_reason(&self) -> Reason {
        let winner = self.winner();
        if winner == Layout::Tables {
            Reason::new("ready for new queries, too", "most flexible")
        } else if self.obstacle(Layout::Tables).is_some() {
            Reason::new("the cheapest that is left", "cheapest left")
        } else {
            let short = format!("saves {}%", self.saving_percent(winner));
            Reason::new(&format!("{short} against Tables"), &short)
        }
    }

    /// The advice to try an index that the mix would use, if the tables lack one.
    fn index_advice(&self, winner: Layout) -> Option<&'static str> {
        let lacks = |task, index| self.mix.times(task) > 0 && self.indexes != index;
        let lacks_word_index = lacks(Task::Word, Indexes::Words);
        if winner == Layout::Tables {
            lacks_word_index.then_some("Add a word index once searches get slow.")
        } else if self.indexes == Indexes::None {
            Some("First try the tables with indexes.")
        } else if lacks_word_index {
            Some("First try the tables with a word index.")
        } else if lacks(Task::Total, Indexes::Likes) {
            Some("First try the tables with an index of likes.")
        } else {
            None
        }
    }

    /// What to watch out for with the winner, the most urgent first.
    pub fn advice(&self) -> Vec<&'static str> {
        let winner = self.winner();
        let mut advice = Vec::new();
        if !self.wrong.is_empty() {
            advice.push("Mend the stale copies, then choose again.");
        }
        advice.extend(self.index_advice(winner));
        for question in Question::all() {
            if let Fit::WithCare(care) = fit(winner, question, self.needs) {
                advice.push(care);
            }
        }
        advice.extend(match winner {
            Layout::Documents => Some("Embed only lists that stay short."),
            Layout::Wide => Some("Plan the partitions around your queries."),
            Layout::Columns | Layout::Search => Some("Keep the originals in another store."),
            Layout::Keys => Some("Log each write to disk, or a crash loses the latest."),
            Layout::Tables | Layout::Graph => None,
        });
        advice
    }

    pub fn verdict(&self) -> String {
        format!("The choice: {}, such as {}", self.winner().label(), product(self.winner()))
    }

    /// A sentence for each store that drops out in one of these rounds.
    pub fn exits_in_words(&self, rounds: std::ops::RangeInclusive<Round>) -> String {
        let sentences: Vec<_> = Layout::all()
            .filter_map(|layout| {
                let (_, reason) = self.exit(layout).filter(|(round, _)| rounds.contains(round))?;
                Some(format!("{}: {}.", layout.label(), reason.long))
            })
            .collect();
        if sentences.is_empty() { "No store drops out.".into() } else { sentences.join(" ") }
    }

    /// The heading and the text of a round in the event log.
    pub fn caption(&self, round: Round) -> (String, String) {
        match round {
            Round::Start => (
                "Seven candidates".into(),
                "The mix has run in each. Three questions follow.".into(),
            ),
            Round::Asked(question) => (
                format!("{}: {}", question.label(), self.needs.answer(question).label),
                self.exits_in_words(round..=round),
            ),
            Round::Costs => {
                (self.verdict(), format!("The reason: {}.", self.winning_reason().long))
            }
        }
    }
}
