//! “Your simulation”: Explore without a question. Any change that a question's own controls and
//! buttons cannot make leads there, with the same run, and one press leads back.
//!
//! What the user has made is put aside nowhere while they look at questions: it is found again in
//! the history of Undo.

use super::{asking, sizing};
use crate::state::edits::{Edit, Snapshot};
use crate::state::question::Relation;
use crate::state::{Changed, PageState, Question};
use explainer::Player;
use link::Link;

/// In a link, it names the result that the chart “Over time” shows.
pub(super) const CHART_KEY: &str = "explore.chart";

/// Empty for the first result.
pub fn charted_result(state: &PageState) -> &str {
    state.parameter(CHART_KEY).unwrap_or_default()
}

pub fn chart_result(state: &mut PageState, id: &str) {
    state.set_parameter(CHART_KEY, id);
}

fn applies(state: &PageState, question: &'static Question) -> bool {
    state.runs.iter().filter_map(|run| run.extras()).all(|run| question.applies_to(run))
}

/// Follows each change of the run: the link's question opens if it applies, and an open one closes
/// if it no longer does.
pub(in crate::state) fn follow_input(state: &mut PageState) {
    // A setting may have taken away the selected object, which the link then leaves out.
    if state.run().followed().is_some() && state.run().link().follow.is_none() {
        state.follow(None);
    }
    let Some(question) = state.charted_question().filter(|_| !state.runs.is_replacing_first())
    else {
        return;
    };
    if applies(state, question) {
        state.exploring.relation = Relation::Open;
    } else if state.question().is_some() {
        state.exploring.relation = Relation::Left;
    }
}

/// Opens or leaves the question, with the same run. The browser's Back button undoes that, too.
fn relate(state: &mut PageState, relation: Relation) {
    state.changes.left.get_or_insert(state.history_entry());
    state.edit(Edit::Visit, None, |state| state.exploring.relation = relation);
    state.changes.add(&[Changed::Results, Changed::Link, Changed::Input]);
}

/// Goes on with the question's run as the user's own simulation.
pub fn open_with_this_run(state: &mut PageState) {
    if state.question().is_some() {
        relate(state, Relation::Left);
    }
}

/// Returns to the question from which the simulation has come. Its controls keep the values that
/// they can show.
pub fn back_to_question(state: &mut PageState) {
    let (Some(question), Some(run)) = (state.latest_question(), state.extras()) else { return };
    if applies(state, question) {
        relate(state, Relation::Open);
    } else if question.takes_any_sheet {
        asking::ask(state, question);
    } else {
        let run = question.with_sizes_of(question, run);
        state.leave_address();
        asking::open_at_rest(state, question, &run, state.exploring.parameters.clone());
    }
}

/// Returns to the simulation that the user has left for a question, if there is one.
pub fn open(state: &mut PageState) {
    if state.question().is_none() {
        return;
    }
    let is_own = |made: &Snapshot| {
        made.exploring.question_if(&[Relation::Open]).is_none() || sheet_in(state, made).is_some()
    };
    let Some(mut own) = made_by_user(state).find(is_own) else { return open_with_this_run(state) };
    if own.exploring.relation == Relation::Open {
        own.exploring.relation = Relation::Left;
    }
    state.leave_address();
    state.edit(Edit::Visit, None, |state| state.restore(own.visited()));
}

/// The runs that the page has opened with or that the user's edits have led to, the latest first.
fn made_by_user(state: &PageState) -> impl Iterator<Item = Snapshot> + use<> {
    let mut made = state.snapshots_so_far();
    let mut edit_before = Edit::Run;
    made.retain(|snapshot| std::mem::replace(&mut edit_before, snapshot.edit) != Edit::Visit);
    made.into_iter().rev()
}

/// What goes along from one of a calculator's questions to the next.
#[derive(Default)]
pub(super) struct OwnSheet {
    pub sheet: Option<Link>,
    /// The parameters with its picks for “See it run”.
    pub picks: Vec<(String, String)>,
}

/// The sheet that the user has chosen or changed last, if this question can be asked of it.
pub(super) fn sheet_for(state: &PageState, question: &Question) -> OwnSheet {
    if !question.takes_any_sheet {
        return OwnSheet::default();
    }
    let is_ours = |made: &Snapshot| {
        made.exploring.question_if(&[Relation::Open]).is_some_and(|it| !it.takes_any_sheet)
    };
    let own = made_by_user(state).find(|made| !is_ours(made)).and_then(|made| {
        let sheet = Some(sheet_in(state, &made)?);
        let mut picks = made.exploring.parameters;
        picks.retain(|(key, _)| sizing::choice::is_pick(key));
        Some(OwnSheet { sheet, picks })
    });
    own.unwrap_or_default()
}

/// A calculator's sheet, unless that belongs to the snapshot's question.
fn sheet_in(state: &PageState, snapshot: &Snapshot) -> Option<Link> {
    let open = snapshot.exploring.question_if(&[Relation::Open]);
    if open.is_some_and(|question| !question.takes_any_sheet) {
        return None;
    }
    let run = calculator_of(state, snapshot)?;
    let is_questions = snapshot.exploring.question.is_some_and(|it| it.has_its_sheet_in(&*run));
    questions::sheet_of(&*run).filter(|_| !is_questions)
}

/// The snapshot's run. `None` unless the topic is a calculator.
fn calculator_of(state: &PageState, snapshot: &Snapshot) -> Option<Box<dyn Player>> {
    let present = state.extras().filter(|run| questions::example_setting(*run).is_some())?;
    let (mut run, _) = present.open_beside(&Link::default());
    run.begin_restore(&snapshot.version()?, snapshot.now);
    while run.work() {}
    Some(run)
}

#[cfg(test)]
mod tests;
