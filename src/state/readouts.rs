//! The numbers below an author's figure. The figure may stop before an action has had its whole
//! effect, so a number that is still changing comes with its final value.

use super::PageState;
use explainer::{Entry, KeyResult, PlainPlayer, Player};
use teaching::figure::readouts::{self, Reading};
use teaching::{Step, handout};

/// A result of the author's run, without the actions that the figure never plays.
#[derive(Clone)]
pub struct AuthorsResult {
    /// At the moment at which the figure comes to rest.
    pub at_rest: KeyResult,
    at_end: KeyResult,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ShownResult {
    pub now: Reading,
    /// `None` while the figure plays, and if nothing changes any more.
    pub at_end: Option<Reading>,
}

impl ShownResult {
    /// The text “in the end …”, with the final value. The unit is left out if the current value has
    /// the same unit, so that the text fits a phone.
    pub fn final_words(&self) -> String {
        let Some(at_end) = &self.at_end else { return String::new() };
        let unit = if at_end.unit == self.now.unit { "" } else { at_end.unit };
        format!("in the end {}{} {unit}", before_arrow(at_end), at_end.value)
    }
}

/// The simulator's limits that any of these runs exceeds. A result must not be shown without them.
pub fn limits_of<'a>(runs: impl Iterator<Item = &'a dyn PlainPlayer>) -> Vec<String> {
    let mut limits = Vec::new();
    for limit in runs.flat_map(|run| run.simulator_limits()) {
        if !limits.contains(&limit) {
            limits.push(limit);
        }
    }
    limits
}

/// The text `12 → ` for a reading that is compared with an earlier value of 12; else nothing.
pub fn before_arrow(reading: &Reading) -> String {
    reading.before.as_ref().map_or(String::new(), |before| format!("{before} → "))
}

impl AuthorsResult {
    /// Leaves out the ids that the step's run lacks.
    pub fn all(entry: &Entry, step: &Step, ids: &[String]) -> Vec<AuthorsResult> {
        if ids.is_empty() {
            return Vec::new();
        }
        let run = handout::run(entry, step);
        let final_results = run.final_results();
        let with_end = |at_rest: KeyResult| {
            let at_end = final_results
                .iter()
                .find(|result| result.id() == at_rest.id())
                .unwrap_or(&at_rest)
                .clone();
            AuthorsResult { at_rest, at_end }
        };
        ids.iter().filter_map(|id| readouts::find(&*run, id).ok()).map(with_end).collect()
    }

    /// The result at the current time of a run that no reader has changed.
    pub fn in_authors_run(&self, run: &dyn Player, is_at_rest: bool) -> ShownResult {
        let mut shown =
            self.among(&run.key_results(), std::slice::from_ref(&self.at_end), is_at_rest);
        shown.now.before = None;
        shown
    }

    /// The result among the `current` and the `final_results` of a run.
    fn among(
        &self,
        current: &[KeyResult],
        final_results: &[KeyResult],
        is_at_rest: bool,
    ) -> ShownResult {
        let mut now = Reading::of(&self.at_rest, current);
        let at_end = Reading::of(&self.at_end, final_results);
        let is_final = now == at_end;
        if !is_at_rest && !is_final {
            now.before = None;
        }
        ShownResult { now, at_end: (is_at_rest && !is_final).then_some(at_end) }
    }
}

/// One result for each of the author's. A reader's value is compared with the author's once the
/// figure rests, or as soon as it is final.
pub fn shown_results(state: &PageState, authors: &[AuthorsResult]) -> Vec<ShownResult> {
    if state.runs.is_busy() {
        // Nothing is known of the reader's run until it is computed.
        let unknown = |result: &AuthorsResult| {
            let now = Reading { before: None, ..Reading::of(&result.at_rest, &[]) };
            ShownResult { now, at_end: None }
        };
        return authors.iter().map(unknown).collect();
    }
    let Some(run) = state.extras() else { return Vec::new() };
    let is_at_rest = state.is_at_end_of_step();
    if state.lesson.attempt.is_none() {
        return authors.iter().map(|result| result.in_authors_run(run, is_at_rest)).collect();
    }
    let (current, final_results) = (run.key_results(), run.final_results());
    authors.iter().map(|result| result.among(&current, &final_results, is_at_rest)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::tests::open;
    use teaching::figure::Figure;

    /// The figure of a link at rest, with one readout.
    fn figure(fragment: &str, id: &str) -> (PageState, Vec<AuthorsResult>) {
        let mut state = open(fragment);
        let step = &*Box::leak(Box::new(Figure::default().step(state.run())));
        state.show_own_figure(step);
        let authors = AuthorsResult::all(state.topic.entry().unwrap(), step, &[id.into()]);
        state.pause_at(step.until);
        state.finish_work();
        (state, authors)
    }

    fn final_text(fragment: &str, id: &str) -> String {
        let state = open(fragment);
        state
            .extras()
            .unwrap()
            .final_results()
            .into_iter()
            .find(|result| result.id() == id)
            .unwrap()
            .text
    }

    #[test]
    fn a_pause_that_has_not_begun_is_shown_with_its_final_length() {
        let run = "#/kafka?partitions=4&consumers=2&net=250&do=13s:join";
        let [uniform, range] = ["uniform", "range"]
            .map(|assignor| final_text(&format!("{run}&assignor={assignor}"), "longest"));
        // The figure never plays the crash, so its long pause must not count.
        let (mut state, authors) =
            figure(&format!("{run};30s:crash(1)&assignor=uniform&t=13.1"), "longest");
        let at_end = shown_results(&state, &authors).remove(0).at_end.unwrap();
        assert_eq!((at_end.before, &at_end.value), (None, &uniform));

        state.attempt_setting("assignor", "range");
        state.finish_work();
        let at_end = shown_results(&state, &authors).remove(0).at_end.unwrap();
        assert_eq!((at_end.before, at_end.value), (Some(uniform), range));
    }

    #[test]
    fn a_calculators_result_is_compared_while_its_picture_plays() {
        let (mut state, authors) = figure("#/capacity?preset=photo-sharing&t=5", "cost");
        assert_eq!(shown_results(&state, &authors)[0].at_end, None);
        state.act_in_step(state.lesson.own_figure.unwrap(), "multiply(daily_users,10)", "");
        state.finish_work();
        assert!(!state.is_at_end_of_step());
        assert_eq!(
            shown_results(&state, &authors)[0].now.before.as_ref(),
            Some(&authors[0].at_rest.text)
        );
    }
}
