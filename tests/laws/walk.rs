//! A user of Explore who presses at random, in one tab with its browser history.

use super::pick;
use explainer::Kind;
use explainer::player::HistoryDirection;
use moving_parts::state::explore::{
    action_buttons, asking, comparing, demonstration, own_simulation, planning,
};
use moving_parts::state::tests::{open, play_for};
use moving_parts::state::{HistoryEntry, PageState, Side, editor};
use questions::change::Edit;
use questions::{Command, Scale};
use sim::random::Stream;

/// How long the user watches a run that plays, before they pause it.
const WATCHED_MS: f64 = 1_500.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Press {
    Question,
    YourSimulation,
    ChangeAnythingElse,
    BackToQuestion,
    Chart,
    Layer,
    Select,
    Seek,
    BrowserBack,
    Control,
    Story,
    Action,
    Setting,
    Compare,
    Side,
    Example,
    Typing,
    Paste,
    Slider,
    PlanStep,
    Order,
    Undo,
    Redo,
}

use Press::*;

/// The presses that only look at something.
pub const LOOKING: [Press; 9] = [
    Question,
    YourSimulation,
    ChangeAnythingElse,
    BackToQuestion,
    Chart,
    Layer,
    Select,
    Seek,
    BrowserBack,
];
const CHANGING: [Press; 14] = [
    Control, Story, Action, Setting, Compare, Side, Example, Typing, Paste, Slider, PlanStep,
    Order, Undo, Redo,
];
/// These come twice as often as the others.
const COMMON: [Press; 5] = [Question, Control, Setting, Typing, PlanStep];

pub struct Tab {
    pub state: PageState,
    /// The fragments to which the browser's Back button leads. The nearest is last.
    earlier: Vec<String>,
    pub presses: Vec<Press>,
}

fn fragment_of(entry: HistoryEntry) -> String {
    entry.complete.unwrap_or(entry.fragment)
}

impl Tab {
    pub fn open(fragment: &str) -> Tab {
        Tab { state: open(fragment), earlier: Vec::new(), presses: Vec::new() }
    }

    /// What a reload would open.
    pub fn fragment(&self) -> String {
        fragment_of(self.state.history_entry())
    }

    /// Makes one of the presses that the screen offers, and lets the page come to rest. A text that
    /// is typed or pasted has the word `mark`.
    pub fn press_something(&mut self, random: &mut Stream, mark: &str) -> Press {
        loop {
            let press = pick(random, LOOKING.into_iter().chain(CHANGING).chain(COMMON)).unwrap();
            if press == BrowserBack {
                let Some(fragment) = self.earlier.pop() else { continue };
                self.state = open(&fragment);
            } else {
                let (done, changes) = self.state.command(|it| perform(it, press, random, mark));
                self.earlier.extend(changes.left.map(fragment_of));
                if done.is_none() {
                    continue;
                }
            }
            self.state.command(come_to_rest);
            self.presses.push(press);
            return press;
        }
    }
}

fn come_to_rest(state: &mut PageState) {
    state.follow_text();
    state.end_series();
    state.finish_work();
    play_for(state, WATCHED_MS);
    state.pause();
}

/// `None` if the screen does not offer this press.
fn perform(state: &mut PageState, press: Press, random: &mut Stream, mark: &str) -> Option<()> {
    let question = state.question();
    let is_own = question.is_none();
    let text = state.has_text().then(|| state.edited_run().annotated_text().text);
    match press {
        Question => asking::ask(state, pick(random, questions::of(state.topic.entry()?))?),
        YourSimulation => own_simulation::open(state),
        ChangeAnythingElse if !is_own => own_simulation::open_with_this_run(state),
        BackToQuestion if is_own => own_simulation::back_to_question(state),
        Chart => asking::chart_by(state, pick(random, question?.charted_settings())?.key),
        Layer if is_own => {
            let all = state.run().parts();
            let part = pick(random, all.iter().filter(|part| part.has_button()))?;
            state.set_parts(state.parts().toggled(all, part));
        }
        Select => state.select(Some(pick(random, state.extras()?.followable())?)),
        Seek if state.run().is_playable() => {
            state.pause_at(state.runs.end() / 8 * u64::from(random.below(4)))
        }
        Control => {
            let setting = pick(random, &question?.settings)?;
            let scale = Scale::of(question?, setting, state.edited_extras()?)?;
            asking::choose_stop(state, &scale, pick(random, 0..scale.stops.len())?);
        }
        Story if question?.story.is_some() => asking::play_story(state),
        Action => state.act(&offered_action(state, random)?),
        Setting if is_own => change_setting(state, random)?,
        Compare if state.runs.are_compared() || (is_own && state.has_settings()) => {
            comparing::toggle_side_by_side(state)
        }
        Side if state.runs.are_compared() => state.set_side(pick(random, Side::BOTH)?),
        Example => {
            let index = questions::example_setting(state.extras()?)?;
            let (_, last) = state.run().schema()[index].range();
            demonstration::choose_setting(state, index, pick(random, 0..=last)?);
        }
        Typing => _ = editor::type_text(state, &format!("{}\n# {mark}", text?)),
        Paste if !state.has_form() => {
            let last_line = text?.lines().last()?.to_string();
            editor::type_text(
                state,
                &format!("# {mark} is a whole new sheet, {mark}\n{last_line}"),
            );
        }
        Slider if state.has_sliders() => {
            let run = state.edited_extras()?;
            let nth = pick(random, 0..run.sliders()?.len())?;
            let value = pick(random, run.slider_values(nth))?;
            editor::slide(state, nth, &value).ok()?;
        }
        PlanStep => {
            let rehearsal = planning::rehearsal(state)?;
            let index = pick(random, 0..rehearsal.steps.len()).unwrap_or(0);
            let add = Edit::Add(pick(random, rehearsal.offers)?.action);
            planning::edit(state, pick(random, [add, Edit::Remove(index), Edit::MoveDown(index)])?);
        }
        Order => planning::choose_order(state, pick(random, &state.latest_question()?.orders)?),
        Undo if state.can_revert(HistoryDirection::Back) => state.revert(HistoryDirection::Back),
        Redo if state.can_revert(HistoryDirection::Forward) => {
            state.revert(HistoryDirection::Forward)
        }
        _ => return None,
    }
    Some(())
}

fn offered_action(state: &PageState, random: &mut Stream) -> Option<String> {
    let Some(asked) = action_buttons::asked_actions(state) else {
        return Some(pick(random, action_buttons::current_buttons(state.run()))?.button.act);
    };
    match pick(random, asked)?.button(state.extras()?)?.command? {
        Command::Act(action) => Some(action),
        Command::AnotherSample => None,
    }
}

/// A number stays near its value, because the largest runs take seconds.
fn change_setting(state: &mut PageState, random: &mut Stream) -> Option<()> {
    let run = state.edited_run();
    let index = pick(random, (0..run.schema().len()).filter(|it| run.setting_matters(*it)))?;
    let spec = &run.schema()[index];
    let present = run.setting_value(index);
    let value = match spec.kind {
        Kind::Choice(_) => pick(random, 0..=spec.range().1)?,
        Kind::Number { .. } => pick(random, [present / 2, present + spec.scale(), spec.default])?,
    };
    demonstration::choose_setting(state, index, value);
    Some(())
}
