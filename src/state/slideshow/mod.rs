//! The current slide of a presentation, and what a remote's Forward and Back keys do.
//!
//! A slide has up to three *beats*: its start, its played step, and its solved task. A long text
//! has one for each page, and an algorithm one for each event. A *what if* is a teacher's own change
//! to a slide's run; either key first restores the slide.
//!
//! Only Present uses this, so it is no part of `PageState`, which every figure downloads.

use super::{Leaf, PageState, Place, SPEEDS};
use crate::slides::{self, Part, Slide, Timing};
use crate::state::steps::navigation;
use crate::state::steps::order;
use crate::state::steps::walkthrough;
use sim::Micros;
use std::ops::RangeInclusive;
use std::sync::Arc;
use teaching::algorithm::{Cursor, Walkthrough};
use teaching::lesson::Attempt;
use teaching::{Lesson, Step, StepName};

/// How many of a topic's general actions a “what if” offers.
pub const MOST_WHAT_IF_ACTIONS: usize = 8;

/// How far a slide has got. Each beat takes one press of the remote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Beat {
    Start,
    /// The step plays or has played, which answers its question.
    Played,
    /// The solution of the step's task plays or has played.
    Solved,
    /// A further page of a long text. `Start` shows page 0.
    Page(usize),
    /// An event of an algorithm: the last of the walkthrough's steps up to this one. `Start` leads
    /// to the first.
    Event(usize),
}

impl Beat {
    fn plays(self) -> bool {
        matches!(self, Beat::Played | Beat::Solved)
    }

    /// Which page of the slide's text is shown, counted from 0.
    pub fn page(self) -> usize {
        if let Beat::Page(page) = self { page } else { 0 }
    }
}

#[derive(Clone, Copy, PartialEq)]
pub struct Position {
    /// The step whose run the page holds. For an opening it is the first, and for a summary the
    /// last.
    pub place: Place,
    pub part: Part,
    pub beat: Beat,
}

/// A press that has cut an animation short.
#[derive(Clone, Copy, PartialEq)]
struct Skip {
    position: Position,
    from: Micros,
    was_playing: bool,
}

#[derive(Clone, PartialEq)]
pub struct Slideshow {
    pub position: Position,
    /// The slide's own change of the step's run, which is the solution of a task.
    own_attempt: Option<Attempt>,
    /// Latest last, so that Back can undo them.
    skips: Vec<Skip>,
    /// The events of a slide with rules. Empty for any other.
    walkthrough: Arc<Walkthrough>,
}

impl Position {
    pub fn start_of(lesson: &'static Lesson, part: Part) -> Position {
        let step = match part {
            Part::Opening => lesson.first_step(),
            Part::Step(step) => step,
            Part::Recap(_) => lesson.last_step(),
        };
        Position { place: Place { lesson, step }, part, beat: Beat::Start }
    }

    /// `None` for an opening and a summary.
    pub fn step(self) -> Option<&'static Step> {
        match self.part {
            Part::Step(_) => self.place.get(),
            Part::Opening | Part::Recap(_) => None,
        }
    }

    fn has_events(self) -> bool {
        self.step().is_some_and(Step::is_stepped)
    }

    /// Without events, which only the slide's run knows.
    fn beats(self) -> Vec<Beat> {
        let mut beats = vec![Beat::Start];
        let Some(step) = self.step().filter(|step| !step.is_stepped()) else { return beats };
        if !step.has_run() {
            beats.extend((1..Slide::of_step(step, None).pages().len()).map(Beat::Page));
        }
        if step.ask.is_some() || step.end() > step.start() {
            beats.push(Beat::Played);
        }
        if step.task.is_some() {
            beats.push(Beat::Solved);
        }
        beats
    }

    /// The beat as a number, to store it.
    pub fn beat_index(self) -> usize {
        match self.beat {
            Beat::Event(event) => event,
            beat => self.beats().iter().position(|other| *other == beat).unwrap_or(0),
        }
    }

    /// The inverse of `beat_index`.
    pub fn at_beat(self, index: usize) -> Option<Position> {
        let beat = if self.has_events() { Beat::Event(index) } else { *self.beats().get(index)? };
        Some(Position { beat, ..self })
    }

    fn at_last_beat(self) -> Position {
        if self.has_events() {
            return Position { beat: Beat::Event(usize::MAX), ..self };
        }
        Position { beat: self.beats().pop().unwrap_or(Beat::Start), ..self }
    }

    fn beat_beside(self, distance: isize) -> Option<Position> {
        Some(Position { beat: beside(&self.beats(), &self.beat, distance)?, ..self })
    }

    /// The slides of this lesson.
    pub fn deck(self, state: &PageState) -> Vec<Part> {
        slides::deck_of(self.place.lesson, &order::step_order(state, self.place))
    }

    /// This slide's place in its deck, counted from 0.
    pub fn index(self, state: &PageState) -> usize {
        self.deck(state).iter().position(|part| *part == self.part).unwrap_or(0)
    }

    /// The numbers of the deck's slides. A teacher's lecture counts as its editor does, which has
    /// no slide for the opening.
    pub fn numbers(self, state: &PageState) -> RangeInclusive<usize> {
        let deck = self.deck(state);
        let has_uncounted_opening =
            self.place.lesson.own.is_some() && deck.first() == Some(&Part::Opening);
        if has_uncounted_opening { 0..=deck.len() - 1 } else { 1..=deck.len() }
    }

    pub fn number(self, state: &PageState) -> usize {
        self.numbers(state).start() + self.index(state)
    }

    /// The start of the next slide (1) or the previous one (−1), which may be in another of the
    /// topic's lessons.
    pub fn slide_beside(self, state: &PageState, distance: isize) -> Option<Position> {
        if let Some(part) = beside(&self.deck(state), &self.part, distance) {
            return Some(Position::start_of(self.place.lesson, part));
        }
        let lessons = order::offered_lessons(state);
        let index = lessons.iter().position(|lesson| self.place.is_in(lesson))?;
        let lesson = *lessons.get(index.checked_add_signed(distance)?)?;
        let deck = Position::start_of(lesson, Part::Opening).deck(state);
        let part = if distance > 0 { deck.first()? } else { deck.last()? };
        Some(Position::start_of(lesson, *part))
    }
}

/// The element that comes `distance` places after `item`, or before it.
fn beside<T: Copy + PartialEq>(all: &[T], item: &T, distance: isize) -> Option<T> {
    let index = all.iter().position(|other| other == item)?;
    all.get(index.checked_add_signed(distance)?).copied()
}

impl Slideshow {
    /// Begins with the step that is open, or else with the topic's first lesson.
    pub fn begin(state: &mut PageState) -> Option<Slideshow> {
        if state.lesson.place.is_none() {
            state.enter(Place::start_of(order::lesson_here(state)?));
        }
        let place = state.lesson.place?;
        let part = match state.lesson.leaf {
            Leaf::Opening => Part::Opening,
            Leaf::Step => Part::Step(place.step),
            Leaf::Recap => Part::Recap(0),
        };
        let position = Position { place, part, beat: Beat::Start };
        let mut slideshow = Slideshow {
            position,
            own_attempt: None,
            skips: Vec::new(),
            walkthrough: Arc::default(),
        };
        // A link with settings of its own opens as a “what if”.
        if !state.lesson.is_altered {
            slideshow.restore(state);
        }
        Some(slideshow)
    }

    /// Whether the teacher has changed the slide's run.
    pub fn is_what_if(&self, state: &PageState) -> bool {
        state.lesson.is_altered || state.lesson.attempt != self.own_attempt
    }

    /// Whether the slide's own run has shown the answer or the solution.
    pub fn is_revealed(&self, state: &PageState) -> bool {
        self.position == self.position.at_last_beat()
            && !self.is_under_way(state)
            && !self.is_what_if(state)
    }

    fn is_under_way(&self, state: &PageState) -> bool {
        self.position.beat.plays() && !state.is_at_end_of_step()
    }

    fn cursor(&self, state: &PageState) -> Cursor<'_> {
        self.walkthrough.beside(state.run())
    }

    /// The event that the slide's rules show, in words. `None` for other slides and in a “what if”.
    pub fn event_in_words(&self, state: &PageState) -> Option<String> {
        if !self.position.has_events() || self.is_what_if(state) {
            return None;
        }
        Some(self.cursor(state).narrate(&self.position.step()?.rules()?))
    }

    fn show_event(&mut self, state: &mut PageState, event: usize) {
        self.position.beat = Beat::Event(event);
        walkthrough::show_event(state, &self.walkthrough, event);
    }

    /// What `forward` would do now.
    pub fn forward_label(&self, state: &PageState) -> &'static str {
        if self.is_what_if(state) {
            return "Restore the slide";
        }
        if self.is_under_way(state) {
            return "Skip to the end";
        }
        if self.cursor(state).next().is_some() {
            return "Next event";
        }
        let has_question = self.position.step().is_some_and(|step| step.ask.is_some());
        match self.position.beat_beside(1).map(|next| next.beat) {
            Some(Beat::Solved) => "Show the solution",
            Some(Beat::Page(_)) => "Next page",
            Some(_) if has_question => "Reveal",
            Some(_) => "Play the step",
            None if self.position.slide_beside(state, 1).is_some() => "Next slide",
            None => "That was the last slide",
        }
    }

    pub fn forward(&mut self, state: &mut PageState) {
        let position = self.position;
        if self.is_what_if(state) {
            self.restore(state);
        } else if self.is_under_way(state) {
            self.skips.push(Skip {
                position,
                from: state.runs.now(),
                was_playing: state.playback.is_playing,
            });
            state.pause_at(state.lesson.step_end());
        } else if let Some(event) = self.cursor(state).next() {
            self.show_event(state, event);
        } else if let Some(next) = position.beat_beside(1) {
            self.open(state, next);
            if next.beat.plays() {
                play(state);
            }
        } else if let Some(next) = position.slide_beside(state, 1) {
            self.open(state, next);
        }
    }

    /// Undoes one `forward`.
    pub fn back(&mut self, state: &mut PageState) {
        let position = self.position;
        if self.is_what_if(state) {
            self.restore(state);
        } else if let Some(skip) = self.skips.pop_if(|skip| skip.position == position) {
            state.pause_at(skip.from);
            if skip.was_playing {
                play(state);
            }
        } else if let Some(event) = self.cursor(state).previous() {
            self.show_event(state, event);
        } else if let Some(before) = position
            .beat_beside(-1)
            .or_else(|| position.slide_beside(state, -1).map(Position::at_last_beat))
        {
            self.position = before;
            self.restore(state);
        }
    }

    /// Opens a step of the current lesson.
    pub fn jump(&mut self, state: &mut PageState, step: StepName) {
        self.show(state, Position::start_of(self.position.place.lesson, Part::Step(step)));
    }

    /// Opens the slide with this number in the current lesson, or says which numbers there are.
    pub fn jump_to_number(&mut self, state: &mut PageState, number: usize) -> Result<(), String> {
        let numbers = self.position.numbers(state);
        let index = number.checked_sub(*numbers.start());
        let Some(part) = index.and_then(|index| self.position.deck(state).get(index).copied())
        else {
            return Err(format!("type a number from 1 to {}", numbers.end()));
        };
        self.show(state, Position::start_of(self.position.place.lesson, part));
        Ok(())
    }

    /// Opens a slide as its beat leaves it.
    pub fn show(&mut self, state: &mut PageState, position: Position) {
        self.skips.clear();
        self.position = position;
        self.restore(state);
    }

    /// Shows the slide's own run, as the current beat leaves it.
    pub fn restore(&mut self, state: &mut PageState) {
        self.open(state, self.position);
        if self.is_under_way(state) {
            state.pause_at(state.lesson.step_end());
        }
    }

    /// Opens the run of a beat, paused at its start.
    fn open(&mut self, state: &mut PageState, position: Position) {
        self.position = position;
        state.enter(position.place);
        navigation::turn_to(
            state,
            match position.part {
                Part::Opening => Leaf::Opening,
                Part::Step(_) => Leaf::Step,
                Part::Recap(_) => Leaf::Recap,
            },
        );
        self.own_attempt = match position.step() {
            Some(step) if position.beat == Beat::Solved => {
                state.topic.entry().and_then(|entry| step.solution(entry))
            }
            _ => None,
        };
        if let Some(solution) = &self.own_attempt {
            state.lesson.set_attempt(Some(solution.clone()));
            state.open_run(&solution.link);
            state.finish_work();
        }
        self.open_events(state);
    }

    fn open_events(&mut self, state: &mut PageState) {
        let stepped = self.position.step().filter(|step| step.is_stepped());
        self.walkthrough =
            Arc::new(stepped.map(|step| walkthrough::record(state, step)).unwrap_or_default());
        let wanted = if let Beat::Event(event) = self.position.beat { event } else { 0 };
        let events = self.cursor(state).steps();
        if let Some(event) = events.iter().rfind(|event| **event <= wanted).or(events.first()) {
            self.show_event(state, *event);
        }
    }

    /// Plays again what the slide has played. It gives no answer away that is still to come.
    pub fn replay(&mut self, state: &mut PageState) {
        if let Some(step) = self.position.step()
            && self.has_begun(state)
        {
            state.pause_at(step.start());
            play(state);
        }
    }

    pub fn toggle_pause(&mut self, state: &mut PageState) {
        if state.playback.is_playing {
            state.pause();
        } else if self.has_begun(state) {
            play(state);
        }
    }

    fn has_begun(&self, state: &PageState) -> bool {
        self.position.beat.plays() || self.position.has_events() || self.is_what_if(state)
    }

    /// Leaves the step as a reader finds it, with its question open.
    pub fn end(&mut self, state: &mut PageState) {
        state.playback.reset_speed();
        self.open(state, Position { beat: Beat::Start, ..self.position });
    }
}

fn timing(state: &PageState) -> Option<Timing> {
    Some(Timing::of(state.extras()?, state.lesson.step()?.start(), state.lesson.step_end()))
}

fn play(state: &mut PageState) {
    state.finish_work();
    if let Some(timing) = timing(state)
        && !state.is_at_end_of_step()
    {
        state.seek(state.runs.now().max(timing.start));
        state.finish_work();
        state.play_until(Some(timing.end));
        set_slide_speed(state);
    }
}

/// The speed of the slide's `Timing` at this moment, times the one that the teacher has chosen, in
/// per cent. `None` unless the slide plays.
pub fn slide_speed(state: &PageState) -> Option<u64> {
    if !state.playback.is_playing {
        return None;
    }
    let slide_percent = timing(state)?.percent_at(state.runs.now());
    let chosen_percent = SPEEDS[state.playback.speed()];
    Some((slide_percent * chosen_percent / 100).max(1))
}

pub fn set_slide_speed(state: &mut PageState) {
    state.playback.step_speed = slide_speed(state);
}

#[cfg(test)]
mod tests;
