//! What a topic's article shows of its lessons, and on which page.

use super::{Depth, Lesson, Step};

/// The name of the lesson whose one step is the article's first screen.
const IN_SHORT: &str = "in-short";

/// How a step appears in an article. The step's `Article` property sets it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ArticleMode {
    /// A question stands in the prose, and its answer under the figure.
    #[default]
    Whole,
    /// Only the sentences that lead up to the question are told.
    NoQuestion,
    Skipped,
}

impl ArticleMode {
    pub const ALL: [ArticleMode; 3] =
        [ArticleMode::Whole, ArticleMode::NoQuestion, ArticleMode::Skipped];

    /// As a lesson's file has it.
    pub fn word(self) -> &'static str {
        match self {
            ArticleMode::Whole => "",
            ArticleMode::NoQuestion => "no question",
            ArticleMode::Skipped => "skip",
        }
    }
}

#[derive(Clone, Copy)]
pub struct Outline {
    /// It is the last lesson, so that step by step it sums up, and gives no prediction away.
    pub in_short: Option<&'static Lesson>,
    /// The chapters of the main way.
    pub main: &'static [Lesson],
    /// The chapters with pages of their own, including the retired ones.
    pub deeper: &'static [Lesson],
}

impl Outline {
    pub fn of(lessons: &'static [Lesson]) -> Outline {
        let (in_short, chapters) = match lessons.split_last() {
            Some((last, others)) if last.is_in_short() => (Some(last), others),
            _ => (None, lessons),
        };
        let (main, deeper) =
            chapters.split_at(chapters.iter().take_while(|it| it.depth == Depth::Main).count());
        Outline { in_short, main, deeper }
    }

    pub fn chapters(self) -> impl Iterator<Item = &'static Lesson> {
        self.main.iter().chain(self.deeper)
    }

    /// The deeper chapters that readers are offered.
    pub fn offered(self) -> impl Iterator<Item = &'static Lesson> {
        self.deeper.iter().filter(|lesson| !lesson.is_retired())
    }

    /// The figures of the main way, with that of the first screen.
    pub fn figures(self) -> usize {
        1 + self.main.iter().map(|lesson| lesson.told_steps().len()).sum::<usize>()
    }
}

impl Lesson {
    pub fn is_in_short(&self) -> bool {
        self.slug == IN_SHORT
    }

    /// The steps that the article shows, with their indexes, in its order.
    pub fn told_steps(&self) -> Vec<(usize, &'static Step)> {
        self.reading_order().into_iter().filter(|(_, step)| step.is_told()).collect()
    }
}

impl Step {
    pub fn is_told(&self) -> bool {
        self.metadata.article_mode != ArticleMode::Skipped && !self.metadata.is_retired
    }

    /// What the article has of the question or the task.
    pub fn told_prompt(&self) -> &str {
        match &self.ask {
            Some(ask) if self.metadata.article_mode == ArticleMode::NoQuestion => ask.parts().0,
            _ => self.prompt(),
        }
    }
}
