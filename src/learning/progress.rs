//! Which lessons a reader has finished, which predictions they have missed, and what they have
//! practised. It is stored and saved as the same text: a first line with the version, then one
//! record on each line, with tabs between its fields.

use super::LessonRef;
use super::course::{Course, Item};
use super::memory::Memory;
use link::{decode, encode};
use teaching::StepName;
use teaching::lesson::draft::LineError;

const HEAD: &str = "Moving Parts progress, format ";
const FORMAT: u32 = 2;
/// A missed prediction is asked again after this many days.
pub const DAYS_UNTIL_ASKED_AGAIN: u32 = 3;
pub const DAY: Minutes = 24 * 60;

/// A moment, in minutes since 1970.
pub type Minutes = u32;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Progress {
    /// The latest visit is the last.
    pub lessons: Vec<Visit>,
    /// The title and the fragment of the course from which the reader last opened a lesson.
    pub course: Option<(String, String)>,
    /// In the order of the exercises' ids.
    exercises: Vec<(String, Memory)>,
}

/// What the reader has done in one lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Visit {
    pub lesson: LessonRef,
    pub title: String,
    /// The step at which the reader has left.
    pub step: StepName,
    pub is_finished: bool,
    /// A bit for each step that the reader has reached step by step.
    reached: u128,
    pub at: Minutes,
    pub missed: Vec<Missed>,
}

/// A step's question that the reader has answered wrongly.
#[derive(Clone, Debug, PartialEq)]
pub struct Missed {
    pub step: StepName,
    pub question: String,
    pub due: Minutes,
}

/// When a question is due that the reader has since got right. Its record stays, so that an older
/// backup does not bring it back.
const SETTLED: Minutes = Minutes::MAX;

/// How the question of a guess is stored. Only the article asks it, while a step's own question is
/// asked step by step.
pub const GUESS_PREFIX: &str = "Guess: ";

fn is_guess(question: &str) -> bool {
    question.starts_with(GUESS_PREFIX)
}

impl Missed {
    pub fn is_guess(&self) -> bool {
        is_guess(&self.question)
    }

    /// A step has at most one question of its own and one guess, whatever their words are by now.
    fn is_about(&self, step: StepName, question: &str) -> bool {
        self.step == step && self.is_guess() == is_guess(question)
    }
}

impl Progress {
    pub fn is_empty(&self) -> bool {
        self.lessons.is_empty() && self.course.is_none() && self.exercises.is_empty()
    }

    pub fn memory(&self, exercise_id: &str) -> Option<&Memory> {
        self.place_of(exercise_id).ok().map(|index| &self.exercises[index].1)
    }

    pub fn memories(&self) -> impl Iterator<Item = &Memory> {
        self.exercises.iter().map(|(_, memory)| memory)
    }

    pub fn practised(&mut self, exercise_id: &str, is_right: bool, now: Minutes) {
        self.remember(exercise_id, Memory::after(self.memory(exercise_id), is_right, now));
    }

    fn remember(&mut self, exercise_id: &str, memory: Memory) {
        match self.place_of(exercise_id) {
            Ok(index) => self.exercises[index].1 = memory,
            Err(index) => self.exercises.insert(index, (exercise_id.into(), memory)),
        }
    }

    fn place_of(&self, exercise_id: &str) -> Result<usize, usize> {
        self.exercises.binary_search_by(|(id, _)| id.as_str().cmp(exercise_id))
    }

    pub fn of(&self, lesson: &LessonRef) -> Option<&Visit> {
        self.lessons.iter().find(|visit| visit.lesson.is_same(lesson))
    }

    pub fn has_finished(&self, lesson: &LessonRef) -> bool {
        self.of(lesson).is_some_and(|visit| visit.is_finished)
    }

    pub fn has_begun_item(&self, item: &Item) -> bool {
        item.accepted_lessons().any(|lesson| self.of(lesson).is_some())
    }

    pub fn has_finished_item(&self, item: &Item) -> bool {
        item.accepted_lessons().any(|lesson| self.has_finished(lesson))
    }

    pub fn has_begun(&self, course: &Course) -> bool {
        course.items().any(|item| self.has_begun_item(item))
    }

    /// How many lessons of a course are finished.
    pub fn finished_in(&self, course: &Course) -> usize {
        course.items().filter(|item| self.has_finished_item(item)).count()
    }

    /// The first lesson of a course that is not finished.
    pub fn next_in<'a>(&self, course: &'a Course) -> Option<&'a Item> {
        course.items().find(|item| !self.has_finished_item(item))
    }

    /// The lesson that the reader has opened last, if they have not finished it.
    pub fn unfinished(&self) -> Option<&Visit> {
        self.lessons.last().filter(|visit| !visit.is_finished)
    }

    /// Every missed prediction that is not settled, with its lesson.
    pub fn missed(&self) -> impl Iterator<Item = (&Visit, &Missed)> {
        let all =
            self.lessons.iter().flat_map(|visit| visit.missed.iter().map(move |it| (visit, it)));
        all.filter(|(_, missed)| missed.due != SETTLED)
    }

    /// Notes that the reader is at a step, and returns the record of that lesson.
    pub fn visit(
        &mut self,
        lesson: LessonRef,
        title: &str,
        step: StepName,
        now: Minutes,
    ) -> &mut Visit {
        let known = self.lessons.iter().position(|visit| visit.lesson.is_same(&lesson));
        let earlier = known.map(|index| self.lessons.remove(index));
        let (is_finished, reached, missed) = earlier
            .map(|visit| (visit.is_finished, visit.reached, visit.missed))
            .unwrap_or_default();
        self.lessons.push_mut(Visit {
            lesson,
            title: title.into(),
            step,
            is_finished,
            reached,
            at: now,
            missed,
        })
    }

    /// Adds what another browser knows. Nothing that is finished or missed in either is lost. Of an
    /// exercise, the later answer counts.
    pub fn merge(&mut self, other: Progress) {
        self.course = self.course.take().or(other.course);
        for (id, memory) in other.exercises {
            if self.memory(&id).is_none_or(|known| known.answered_at < memory.answered_at) {
                self.remember(&id, memory);
            }
        }
        for mut visit in other.lessons {
            let known = self.lessons.iter().position(|known| known.lesson.is_same(&visit.lesson));
            if let Some(index) = known {
                visit = visit.merged_with(self.lessons.remove(index));
            }
            let place = self.lessons.partition_point(|known| known.at <= visit.at);
            self.lessons.insert(place, visit);
        }
    }

    pub fn write(&self) -> String {
        let mut lines = vec![format!("{HEAD}{FORMAT}")];
        if let Some((title, fragment)) = &self.course {
            lines.push(format!("course\t{}\t{fragment}", encode(title)));
        }
        for Visit { lesson, title, step, is_finished, reached, at, missed } in &self.lessons {
            let state = if *is_finished { "finished" } else { "begun" };
            lines.push(format!(
                "lesson\t{state}\t{at}\t{}\t{}",
                encode(title),
                lesson.fragment(*step)
            ));
            if *reached != 0 {
                lines.push(format!("reached\t{reached}"));
            }
            for Missed { step, question, due } in missed {
                lines.push(format!("missed\t{step}\t{due}\t{}", encode(question)));
            }
        }
        for (id, memory) in &self.exercises {
            lines.push(format!("exercise\t{}\t{}", encode(id), memory.write()));
        }
        lines.join("\n") + "\n"
    }

    /// Reads as much as it can, and names the first line that it could not read.
    pub fn read(text: &str) -> (Progress, Option<LineError>) {
        let mut progress = Progress::default();
        let mut lines = text
            .trim_start_matches('\u{feff}')
            .split(['\n', '\r'])
            .map(str::trim)
            .filter(|line| !line.is_empty());

        let format = lines.next().and_then(|first| first.strip_prefix(HEAD)?.parse::<u32>().ok());
        let refusal = match format {
            Some(1..=FORMAT) => None,
            Some(0) | None => Some("this is not a file of progress from Moving Parts"),
            Some(_) => {
                Some("this progress was saved by a newer version of Moving Parts; open it there")
            }
        };
        if let Some(why) = refusal {
            return (progress, Some((1, why.into())));
        }
        let mut damaged = None;
        for (line, number) in lines.zip(2..) {
            if progress.add(line).is_none() {
                damaged = damaged.or(Some((number, "this line is damaged".into())));
            }
        }
        (progress, damaged)
    }

    /// Adds the record on one line. `None` if the line is damaged. A line `missed` or `reached`
    /// belongs to the lesson above it.
    fn add(&mut self, line: &str) -> Option<()> {
        match line.split('\t').collect::<Vec<_>>()[..] {
            // The fragment becomes the target of a link, so it must be one within this page.
            ["course", title, fragment] if fragment.starts_with("#/") => {
                self.course = Some((decode(title), fragment.into()));
            }
            ["lesson", state @ ("finished" | "begun"), at, title, fragment] => {
                let (lesson, step) = LessonRef::in_address(fragment)?;
                self.visit(lesson, &decode(title), step, at.parse().ok()?).is_finished =
                    state == "finished";
            }
            ["missed", step, due, question] => {
                let step = StepName::read(step)?;
                self.lessons.last_mut()?.missed.push(Missed {
                    step,
                    question: decode(question),
                    due: due.parse().ok()?,
                });
            }
            ["reached", steps] => self.lessons.last_mut()?.reached = steps.parse().ok()?,
            ["exercise", id, ref memory @ ..] => self.remember(&decode(id), Memory::read(memory)?),
            _ => return None,
        }
        Some(())
    }
}

impl Visit {
    /// The later of two visits to a lesson, with all that was reached or missed in the earlier one.
    fn merged_with(self, other: Visit) -> Visit {
        let (mut newer, mut older) = if other.at > self.at { (other, self) } else { (self, other) };
        newer.is_finished |= older.is_finished;
        newer.reached |= older.reached;
        older
            .missed
            .retain(|old| !newer.missed.iter().any(|it| it.is_about(old.step, &old.question)));
        newer.missed.append(&mut older.missed);
        newer
    }
    /// Notes that the reader has come to the current step. The lesson is finished once they have
    /// been at all of `steps`.
    pub fn reach(&mut self, steps: impl IntoIterator<Item = StepName>) {
        self.reached |= bit(self.step);
        self.is_finished |= steps.into_iter().all(|step| self.has_reached(step));
    }

    fn has_reached(&self, step: StepName) -> bool {
        self.reached & bit(step) != 0
    }

    /// Marks the lesson as finished or not, by hand. Its reached steps are then counted anew.
    pub fn set_finished(&mut self, is_finished: bool) {
        self.is_finished = is_finished;
        self.reached = 0;
    }

    /// A wrong answer is asked again after some days. A right one settles that only when those days
    /// have passed, since the reader has just seen the answer.
    pub fn answered(&mut self, question: &str, is_right: bool, now: Minutes) {
        let step = self.step;
        if is_right {
            let is_due = |it: &&mut Missed| it.is_about(step, question) && it.due <= now;
            self.missed.iter_mut().filter(is_due).for_each(|missed| missed.due = SETTLED);
        } else {
            self.missed.retain(|missed| !missed.is_about(step, question));
            let due = now.saturating_add(DAYS_UNTIL_ASKED_AGAIN * DAY);
            self.missed.push(Missed { step, question: question.into(), due });
        }
    }
}

/// The lowest bit stands for step 1.
fn bit(StepName(number): StepName) -> u128 {
    const { assert!(link::MAX_STEP <= u128::BITS as usize) };
    1u128.unbounded_shl(number.saturating_sub(1) as u32)
}

pub fn is_progress(text: &str) -> bool {
    text.trim_start_matches('\u{feff}').trim_start().starts_with(HEAD)
}

#[cfg(test)]
mod tests {
    use super::*;

    const STORED: &str = include_str!("../../tests/samples/progress-format-2.txt");
    const EXERCISE: &str = "quorum/smallest-read";
    const ANSWERED_AT: Minutes = 29_970_030;

    #[test]
    fn format_2_opens_whole_and_damage_is_named() {
        let (progress, damage) = Progress::read(STORED);
        assert_eq!((progress.write(), damage), (STORED.into(), None));
        assert_eq!(progress.memory(EXERCISE).unwrap().due(), ANSWERED_AT + 2 * DAY);
        // 2306500 is the exercise's stability, on line 8. The three lessons survive its damage.
        for stability in ["0", "2.3", "18446744073709551615"] {
            let (rest, damage) = Progress::read(&STORED.replace("2306500", stability));
            assert_eq!(
                (rest.memory(EXERCISE), rest.lessons.len(), damage.unwrap().0),
                (None, 3, 8)
            );
        }
    }

    #[test]
    fn the_later_answer_counts_in_a_merge() {
        for (at, was_right) in [(ANSWERED_AT - 1, true), (ANSWERED_AT + 1, false)] {
            let mut here = Progress::default();
            here.practised(EXERCISE, false, at);
            here.practised("cache/other", true, at);
            here.merge(Progress::read(STORED).0);
            assert_eq!(
                (here.memory(EXERCISE).unwrap().was_right, here.memories().count()),
                (was_right, 2)
            );
        }
    }

    #[test]
    fn an_older_backup_does_not_bring_back_a_settled_guess() {
        let lesson = LessonRef::Ours { topic: "raft".into(), slug: "elect".into() };
        let mut progress = Progress::default();
        let mut answer = |is_right, now| {
            let visit = progress.visit(lesson.clone(), "Elect", StepName(2), now);
            visit.answered("Guess: who leads?", is_right, now);
            Progress::read(&progress.write()).0
        };
        let backup = answer(false, 0);
        let mut settled = answer(true, DAYS_UNTIL_ASKED_AGAIN * DAY);
        assert_eq!(backup.missed().count(), 1);
        settled.merge(backup);
        assert_eq!(settled.missed().count(), 0);
    }

    #[test]
    fn a_lesson_is_finished_when_every_step_was_reached() {
        let lesson = LessonRef::Ours { topic: "raft".into(), slug: "elect".into() };
        let mut progress = Progress::default();
        let reach = |step| {
            progress.visit(lesson.clone(), "Elect", StepName(step), 0).reach((1..=3).map(StepName));
            progress = Progress::read(&progress.write()).0;
            progress.has_finished(&lesson)
        };
        assert_eq!([3, 1, 3, 2, 1].map(reach), [false, false, false, true, true]);
    }
}
