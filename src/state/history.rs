//! The history of the user's edits, for Undo and Redo.

use explainer::player::HistoryDirection;

/// How many edits can be undone.
const MOST_VERSIONS: usize = 200;

/// An input that makes many changes, which are undone together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Series {
    Typing,
    /// The slider with this index is dragged.
    Dragging(usize),
}

/// The versions before and after the current one, which its owner has. The nearest is the last of
/// its list.
#[derive(Clone)]
pub struct History<V> {
    earlier: Vec<V>,
    later: Vec<V>,
    series: Option<Series>,
}

impl<V> Default for History<V> {
    fn default() -> History<V> {
        History { earlier: Vec::new(), later: Vec::new(), series: None }
    }
}

impl<V> History<V> {
    /// Whether an edit of this series belongs to the latest step.
    pub fn continues(&self, series: Option<Series>) -> bool {
        series.is_some() && self.series == series
    }

    /// Keeps the version from before an edit, unless that edit continues a series.
    pub fn record(&mut self, before: V, series: Option<Series>) {
        if self.continues(series) {
            return;
        }
        if self.earlier.len() == MOST_VERSIONS {
            self.earlier.remove(0);
        }
        self.earlier.push(before);
        self.later.clear();
        self.series = series;
    }

    /// Makes the next edit a step of its own.
    pub fn end_series(&mut self) {
        self.series = None;
    }

    /// The version to which `step` would lead.
    pub fn peek(&self, direction: HistoryDirection) -> Option<&V> {
        match direction {
            HistoryDirection::Back => self.earlier.last(),
            HistoryDirection::Forward => self.later.last(),
        }
    }

    /// The versions to which Undo leads, the oldest first.
    pub fn earlier(&self) -> &[V] {
        &self.earlier
    }

    /// Exchanges the current version for the previous or the next one.
    pub fn step(&mut self, direction: HistoryDirection, current: V) -> Option<V> {
        let (from, to) = match direction {
            HistoryDirection::Back => (&mut self.earlier, &mut self.later),
            HistoryDirection::Forward => (&mut self.later, &mut self.earlier),
        };
        let version = from.pop()?;
        to.push(current);
        self.series = None;
        Some(version)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use HistoryDirection::{Back, Forward};

    #[test]
    fn a_drag_is_one_step_and_the_next_drag_another() {
        let mut history = History::default();
        for before in [1, 2, 3] {
            history.record(before, Some(Series::Dragging(0)));
        }
        history.end_series();
        history.record(4, Some(Series::Dragging(0)));
        assert_eq!([5, 4, 1].map(|current| history.step(Back, current)), [Some(4), Some(1), None]);
        assert_eq!(
            [1, 4, 5].map(|current| history.step(Forward, current)),
            [Some(4), Some(5), None]
        );
    }

    #[test]
    fn an_edit_after_undo_leaves_nothing_to_redo() {
        let mut history = History::default();
        history.record("a", Some(Series::Typing));
        history.step(Back, "ab");
        history.record("a", Some(Series::Typing));
        assert_eq!((history.peek(Back), history.peek(Forward)), (Some(&"a"), None));
    }

    #[test]
    fn only_the_oldest_versions_are_forgotten() {
        let mut history = History::default();
        (0..MOST_VERSIONS + 5).for_each(|before| history.record(before, None));
        assert_eq!(std::iter::from_fn(|| history.step(Back, 0)).last(), Some(5));
    }
}
