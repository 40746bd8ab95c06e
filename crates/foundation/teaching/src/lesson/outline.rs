//! How a topic's lessons make up its article, a scrolling page with one chapter for each lesson.
//!
//! The article opens with the lesson “In short”, and goes on with the main chapters. Advanced
//! (“deeper”) chapters have pages of their own.

use super::{Depth, Lesson, Step};

/// The name of the lesson whose one step is the article's first screen.
const IN_SHORT: &str = "in-short";

/// How a step appears in an article. The step's `Article` property sets it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ArticleMode {
    /// A question is part of the prose, and its answer is under the figure.
    #[default]
    Whole,
    /// Only the sentences that lead up to the question are shown.
    NoQuestion,
    /// The article leaves the step out.
    Skipped,
}

impl ArticleMode {
    pub const ALL: [ArticleMode; 3] =
        [ArticleMode::Whole, ArticleMode::NoQuestion, ArticleMode::Skipped];

    /// The value of the line `Article:` in a lesson's file.
    pub fn word(self) -> &'static str {
        match self {
            ArticleMode::Whole => "",
            ArticleMode::NoQuestion => "no question",
            ArticleMode::Skipped => "skip",
        }
    }
}

/// A topic's lessons, grouped by their place in its article.
#[derive(Clone, Copy)]
pub struct Outline {
    /// The article's first screen. It is the last of the lessons, so that for a reader who goes
    /// step by step, it is a summary, and gives no answer away.
    pub in_short: Option<&'static Lesson>,
    /// The chapters on the article's main page.
    pub main: &'static [Lesson],
    /// The chapters with pages of their own.
    pub deeper: &'static [Lesson],
}

impl Outline {
    pub fn of(lessons: &'static [Lesson]) -> Outline {
        let (in_short, chapters) = match lessons.split_last() {
            Some((last, others)) if last.is_in_short() => (Some(last), others),
            _ => (None, lessons),
        };
        let main_count = chapters.iter().take_while(|lesson| lesson.depth == Depth::Main).count();
        let (main, deeper) = chapters.split_at(main_count);
        Outline { in_short, main, deeper }
    }

    pub fn chapters(self) -> impl Iterator<Item = &'static Lesson> {
        self.main.iter().chain(self.deeper)
    }

    /// An *essay* is an article whose main chapters are one argument, which ends in a table of
    /// alternatives.
    pub fn is_essay(self) -> bool {
        let mut steps = self.main.iter().flat_map(|lesson| lesson.steps);
        steps.any(|step| !step.metadata.table.rows.is_empty())
    }

    /// The chapter whose recap closes an essay, which shows no other recaps. `None` for other
    /// articles.
    pub fn advice(self) -> Option<&'static Lesson> {
        self.main.last().filter(|_| self.is_essay())
    }

    /// The number of figures on the main page: one for the first screen, and one for each step.
    pub fn figures(self) -> usize {
        1 + self.main.iter().map(|lesson| lesson.article_steps().len()).sum::<usize>()
    }
}

impl Lesson {
    pub fn is_in_short(&self) -> bool {
        self.slug == IN_SHORT
    }

    /// The steps that the article shows, in its order.
    pub fn article_steps(&self) -> Vec<&'static Step> {
        self.steps.iter().filter(|step| step.is_in_article()).collect()
    }
}

impl Step {
    /// Whether the article shows this step.
    pub fn is_in_article(&self) -> bool {
        self.metadata.article_mode != ArticleMode::Skipped
    }

    /// As much of the question or the task as the article shows.
    pub fn article_prompt(&self) -> &str {
        if let Some(ask) = &self.ask
            && self.metadata.article_mode == ArticleMode::NoQuestion
        {
            let (introduction, _question) = ask.parts();
            return introduction;
        }
        self.prompt()
    }
}
