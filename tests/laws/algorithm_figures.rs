//! An algorithm's figure has one run and one cursor. A button acts at the cursor, drops what came
//! later, and plays on until its own result. A disabled one changes nothing.

use super::{assert_no_faults, pick, random_for, topics};
use moving_parts::state::steps::figure::Left;
use moving_parts::state::steps::{pressing, walkthrough};
use moving_parts::state::tests::{open_figure, play_for};
use moving_parts::state::{PageState, Place};
use sim::random::Stream;
use teaching::algorithm::Walkthrough;
use teaching::lesson::Input;
use teaching::{Lesson, Step};
use testkit::tier;

const MOVES: u32 = 40;

/// A figure, as the page keeps it: it records the events anew whenever the run has changed.
struct Figure {
    place: Place,
    step: &'static Step,
    state: PageState,
    events: Walkthrough,
}

impl Figure {
    fn open(place: Place, left: &Left) -> Figure {
        let state = open_figure(place, left);
        let step = place.get().unwrap();
        Figure { place, step, events: walkthrough::record(&state, step), state }
    }

    fn named(topic: &str, step: usize) -> Figure {
        let lessons = teaching::lessons_of(moving_parts::explainers::find(topic).unwrap());
        let lesson = lessons.iter().find(|lesson| lesson.slug == "algorithm").unwrap();
        Figure::open(Place { lesson, step: teaching::StepName(step) }, &Left::default())
    }

    fn come_to_rest(&mut self) {
        self.events = walkthrough::record(&self.state, self.step);
        walkthrough::rest_at_events(&mut self.state, &self.events);
        play_for(&mut self.state, f64::INFINITY);
    }

    /// Goes to the event with this number, counted from 1.
    fn go_to(&mut self, number: usize) {
        walkthrough::show_event(&mut self.state, &self.events, self.events.steps(None)[number - 1]);
    }

    fn press(&mut self, action: &str) {
        self.state.act(action);
        self.come_to_rest();
    }

    fn narration(&self) -> String {
        self.events.beside(self.state.run()).narrate(&self.step.rules().unwrap())
    }

    fn actions(&self) -> Vec<(u64, String)> {
        self.state.run().link().actions
    }

    /// What the reader sees of the run, and whether Undo is offered.
    fn shown(&self) -> impl PartialEq + use<> {
        let can_undo = pressing::can_undo_press(&self.state);
        (self.narration(), self.actions(), self.state.extras().unwrap().digest(), can_undo)
    }

    fn check_press(&mut self, action: &str) -> Result<(), String> {
        let (before, cursor) = (self.shown(), self.state.runs.now());
        let mut kept = self.actions();
        kept.retain(|(at, _)| *at <= cursor);
        let mut past_before = event_times(&self.events);
        past_before.retain(|at| *at <= cursor);
        let is_disabled = pressing::why_disabled(&self.state, action).is_some();
        self.press(action);
        if is_disabled {
            return demand(self.shown() == before, "a disabled button has changed the figure");
        }

        let mut actions = self.actions();
        let (acted_at, done) = actions.pop().ok_or("the run has no action")?;
        demand(done == action && actions == kept, "the run is not the one up to the cursor")?;
        let times = event_times(&self.events);
        let past = times.iter().filter(|at| **at < acted_at);
        demand(
            past.eq(&past_before),
            "the events before the action are not those up to the cursor",
        )?;

        // An algorithm with timers never ends, so its step says how long an action plays.
        let run = self.state.extras().unwrap();
        let whole = event_times(&Walkthrough::of_step(self.step, run, run.end()));
        let has_ended = whole.last().is_none_or(|at| *at <= run.now());
        demand(has_ended || self.step.after_action.is_some(), "it rests before its last event")?;

        let after = self.shown();
        pressing::undo_press(&mut self.state);
        self.come_to_rest();
        demand(self.shown() == before, "Undo does not lead back")?;
        self.press(action);
        demand(self.shown() == after, "the same press has another result")
    }

    fn check_scrolling(&mut self) -> Result<(), String> {
        let before = self.shown();
        *self = Figure::open(self.place, &Left::of(&self.state));
        demand(self.shown() == before, "the figure is not as it was left")
    }

    /// Returns what it has done, and how that went.
    fn check_a_move(&mut self, random: &mut Stream) -> (String, Result<(), String>) {
        let schema = self.state.run().schema();
        let buttons = self.step.controls.iter().filter_map(|control| match control.input(schema) {
            Ok(Input::Button { action }) => Some(action.to_string()),
            Ok(Input::Text { start }) => Some(teaching::lesson::control::with_typed(start, "fig")),
            _ => None,
        });
        match (random.below(5), pick(random, buttons)) {
            (0..=1, Some(action)) => (action.clone(), self.check_press(&action)),
            (2, _) => ("scrolling".into(), self.check_scrolling()),
            _ => {
                let number = pick(random, 1..=self.events.steps(None).len()).unwrap();
                self.go_to(number);
                (format!("event {number}"), Ok(()))
            }
        }
    }
}

fn event_times(events: &Walkthrough) -> Vec<u64> {
    events.steps(None).into_iter().map(|step| events.stop_after(step).unwrap().at).collect()
}

fn demand(holds: bool, fault: &str) -> Result<(), String> {
    if holds { Ok(()) } else { Err(fault.into()) }
}

fn first_fault(lesson: &'static Lesson, step: &Step) -> Option<String> {
    let name = format!("#/{}/{}.{}", step.topic, lesson.slug, step.name);
    let random = &mut random_for(&name);
    let mut figure = Figure::open(Place { lesson, step: step.name }, &Left::default());
    let mut moves = Vec::new();
    for _ in 0..tier::count(MOVES) {
        let (done, outcome) = figure.check_a_move(random);
        moves.push(done);
        if let Err(fault) = outcome {
            return Some(format!("{name}: {fault}, after {}", moves.join(", ")));
        }
    }
    None
}

#[test]
fn a_button_acts_at_the_cursor() {
    let mut faults = Vec::new();
    for lesson in topics().flat_map(teaching::lessons_of) {
        let stepped = lesson.steps.iter().filter(|step| step.is_stepped());
        faults.extend(stepped.filter_map(|step| first_fault(lesson, step)));
    }
    assert_no_faults(&faults);
}

#[test]
fn a_read_in_the_stale_window_gets_the_stale_price() {
    let mut figure = Figure::named("cache", 1);
    figure.go_to(11);
    figure.press("read(2,1)");
    let narrations = (12..=figure.events.steps(None).len()).map(|number| {
        figure.go_to(number);
        figure.narration()
    });
    let answers: Vec<_> = narrations.filter(|it| it.contains("return its value")).collect();
    assert!(matches!(&answers[..], [answer] if answer.contains("$8")), "{answers:?}");
}

#[test]
fn a_write_without_a_quorum_plays_to_its_timeout_and_the_next_has_to_wait_for_that() {
    let mut figure = Figure::named("quorum", 3);
    figure.press("crash(2)");
    figure.go_to(1);
    figure.state.act("crash(3)");
    figure.state.act("crash(2)");
    figure.come_to_rest();
    assert!(figure.narration().contains("answer Timeout"), "{}", figure.narration());

    figure.go_to(2);
    let why = pressing::why_disabled(&figure.state, "write(1,x)");
    assert_eq!(why.as_deref(), Some("the previous write is still under way"));
}

#[test]
fn going_back_before_a_press_drops_it() {
    let mut figure = Figure::named("hash-ring", 1);
    let script = figure.actions().len();
    figure.press("leave(1)");
    let previous = figure.events.beside(figure.state.run()).previous().unwrap();
    walkthrough::show_event(&mut figure.state, &figure.events, previous);
    figure.press("add");
    let actions: Vec<_> = figure.actions().into_iter().map(|(_, action)| action).collect();
    assert!(actions.len() < script && actions.iter().all(|it| it == "add"), "{actions:?}");
}

#[test]
fn an_event_cannot_be_added_before_the_cursor() {
    let mut figure = Figure::named("clocks", 1);
    assert_eq!(pressing::why_disabled(&figure.state, "event(2,20)"), None);
    for number in [5, figure.events.steps(None).len()] {
        figure.go_to(number);
        let why = pressing::why_disabled(&figure.state, "event(2,20)").unwrap();
        assert!(why.contains("go back to an earlier event"), "{why}");
    }
}

/// This step's last event is the very end of its run.
#[test]
fn both_clients_can_act_after_the_last_event() {
    for action in ["read(2,1)", "write(1,1)"] {
        let mut figure = Figure::named("cache", 1);
        figure.go_to(figure.events.steps(None).len());
        assert_eq!(pressing::why_disabled(&figure.state, action), None);
        assert_eq!(figure.check_press(action), Ok(()));
    }
}
