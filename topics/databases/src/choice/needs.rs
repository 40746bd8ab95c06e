//! The three questions about a site's needs that can rule a store out, and the user's answers.

use explainer::settings::Choice;

explainer::choice! {
    pub enum Question {
        Size = ("size", "Size"),
        Transactions = ("transactions", "Transactions"),
        Consistency = ("consistency", "Consistency"),
    }
}

explainer::choice! {
    pub enum Size {
        Small = ("small", "small"),
        Full = ("full", "fills a machine"),
        Many = ("many", "many machines"),
    }
}

explainer::choice! {
    pub enum Transactions {
        No = ("no", "not needed"),
        Yes = ("yes", "across users"),
    }
}

explainer::choice! {
    pub enum Consistency {
        Lag = ("lag", "eventual"),
        Fresh = ("fresh", "strong"),
    }
}

impl Question {
    pub fn in_full(self) -> &'static str {
        match self {
            Question::Size => {
                "Size: how much room do the data and the load need? A small site leaves most of \
                 one machine idle."
            }
            Question::Transactions => {
                "Transactions: must the records of several users be checked and changed together, \
                 as in a payment?"
            }
            Question::Consistency => {
                "Consistency: may a read lag behind for a moment (eventual), or must it show every \
                 finished write (strong)?"
            }
        }
    }

    /// The word in links and the label of each answer.
    pub fn answers(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Question::Size => Size::OPTIONS,
            Question::Transactions => Transactions::OPTIONS,
            Question::Consistency => Consistency::OPTIONS,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Needs {
    pub size: Size,
    pub transactions: Transactions,
    pub consistency: Consistency,
}

impl Default for Needs {
    fn default() -> Needs {
        Needs { size: Size::Small, transactions: Transactions::No, consistency: Consistency::Lag }
    }
}

#[derive(PartialEq)]
pub struct Answer {
    /// Its place among the question's answers, from 0.
    pub index: i64,
    pub word: &'static str,
    pub label: &'static str,
}

impl Answer {
    fn of(option: impl Choice) -> Answer {
        Answer { index: option.to_integer(), word: option.word(), label: option.label() }
    }
}

impl Needs {
    /// Whether the answer to a question asks anything of a store.
    pub fn includes(self, question: Question) -> bool {
        match question {
            Question::Size => true,
            Question::Transactions => self.transactions == Transactions::Yes,
            Question::Consistency => self.consistency == Consistency::Fresh,
        }
    }

    pub fn answer(self, question: Question) -> Answer {
        match question {
            Question::Size => Answer::of(self.size),
            Question::Transactions => Answer::of(self.transactions),
            Question::Consistency => Answer::of(self.consistency),
        }
    }

    /// Sets an answer. Both it and its question are spelled as in links, such as `size` and `many`.
    pub fn set(&mut self, question: &str, answer: &str) -> Result<(), String> {
        match read("question", question)? {
            Question::Size => self.size = read("answer", answer)?,
            Question::Transactions => self.transactions = read("answer", answer)?,
            Question::Consistency => self.consistency = read("answer", answer)?,
        }
        Ok(())
    }
}

/// The option that links spell as `word`. `what` names it in the error message.
fn read<C: Choice>(what: &str, word: &str) -> Result<C, String> {
    C::all().find(|option| option.word() == word).ok_or_else(|| {
        let words: Vec<&str> = C::all().map(C::word).collect();
        format!("the {what} must be one of these: {}", words.join(", "))
    })
}
