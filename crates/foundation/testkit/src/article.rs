//! Checks a topic's article, which shows its lessons as one scrolling page: it is short, it can be
//! read without answering a question, and whatever its text points at is in its pictures.
//!
//! The *main way* is the article without its deeper chapters. It opens with the lesson “In short”.

use crate::screen::{assert_none, extremes, fault};
use crate::steps::{LessonStep, steps};
use draw::svg::svg;
use explainer::{Player, Registration, View};
use teaching::handout;
use teaching::lesson::alternatives::cell_text;
use teaching::lesson::{Attempt, Input, Outline, Variation, timing};
use teaching::prose::{self, Piece, blocks::blocks};
use teaching::snapshots::{self, Screen};

const MOST_MINUTES: u32 = 15;
const MOST_FIGURES: usize = 15;
/// The limits of an essay, which compares all alternatives.
const MOST_MINUTES_OF_ESSAY: u32 = 25;
const MOST_FIGURES_OF_ESSAY: usize = 20;
// How many characters fit on a phone: in the opening text, in its caption, and in the question of a
// guess (the reader predicts what a change does).
const MOST_LETTERS_IN_SHORT: usize = 260;
const MOST_LETTERS_IN_CAPTION: usize = 90;
const MOST_LETTERS_IN_GUESS: usize = 110;

/// The run at the moment at which its playback stops.
fn at_rest(topic: &Registration, attempt: &Attempt) -> Box<dyn Player> {
    (topic.entry.open)(&attempt.link_at(attempt.until)).0
}

/// The runs that one move of one control makes.
fn single_moves(topic: &Registration, at: &LessonStep) -> Vec<Attempt> {
    let mut all = Vec::new();
    for control in &at.step.controls {
        match control.input(at.begun().schema()) {
            Ok(Input::Button { action }) => {
                all.extend(at.step.with_moves(topic.entry, &[action.into()]))
            }
            _ => all.extend(extremes(at, control)),
        }
    }
    all
}

pub fn the_first_screen_has_three_sentences_and_one_thing_to_press(topic: &Registration) {
    for at in steps(topic).filter(|at| at.is_live && at.lesson.is_in_short()) {
        let place = &at.place;
        let step = at.step;
        assert!(
            Outline::of(teaching::lessons_of(topic.entry)).in_short.is_some(),
            "{place}: this must be the last lesson"
        );
        assert!(
            at.lesson.steps.len() == 1 && step.prompt().is_empty(),
            "{place}: write one step, without question or task"
        );
        assert_eq!(step.controls.len(), 1, "{place}: controls");
        assert_eq!(blocks(step.lead).len(), 3, "{place}: paragraphs before the line ---");
        for (text, most) in
            [(step.lead, MOST_LETTERS_IN_SHORT), (step.text, MOST_LETTERS_IN_CAPTION)]
        {
            let letters = prose::blocks::plain(text, &at.ended().readouts()).chars().count();
            assert!(letters <= most, "{place}: “{text}” has {letters} letters, more than {most}");
        }
        for attempt in single_moves(topic, &at).iter().chain([&step.attempt()]) {
            let mut run = at_rest(topic, attempt);
            for screen in Screen::OPENING {
                assert_eq!(
                    fault(&snapshots::of_step(&mut *run, step, screen), screen),
                    None,
                    "{place}: {}",
                    screen.name
                );
            }
        }
    }
}

/// This holds for each topic that has a lesson “In short”.
pub fn the_main_way_is_short(topic: &Registration) {
    let outline = Outline::of(teaching::lessons_of(topic.entry));
    let pace = topic.entry.meta.pace;
    if outline.in_short.is_some() {
        let seconds = timing::main_way_seconds(outline, pace);
        let minutes = timing::main_way_minutes(outline, pace);
        let (most_minutes, most_figures) = if outline.is_essay() {
            (MOST_MINUTES_OF_ESSAY, MOST_FIGURES_OF_ESSAY)
        } else {
            (MOST_MINUTES, MOST_FIGURES)
        };
        assert!(seconds <= u64::from(60 * most_minutes), "the main way takes {seconds} s");
        assert!(minutes <= most_minutes, "the contents add up to {minutes} minutes");
        let figures = outline.figures();
        assert!(figures <= most_figures, "the main way has {figures} figures");
    }
}

pub fn a_chapter_has_a_figure_and_at_most_one_guess(topic: &Registration) {
    for lesson in teaching::lessons_of(topic.entry) {
        assert!(
            !lesson.article_steps().is_empty(),
            "{}: the article skips every step",
            lesson.file
        );
        let guesses = lesson.steps.iter().filter(|step| !step.metadata.guess.is_empty()).count();
        assert!(guesses <= 1, "{} has {guesses} guesses", lesson.file);
    }
    for at in steps(topic) {
        let place = &at.place;
        let step = at.step;
        let Ok(Some(guess)) = Variation::read(&step.metadata) else { continue };
        assert!(
            step.is_in_article() && step.task.is_none(),
            "{place}: a task or a skipped step shows no guess"
        );
        assert!(
            prose::plain(guess.question, &[]).chars().count() <= MOST_LETTERS_IN_GUESS,
            "{place}: a long guess"
        );
        let mut changed = at_rest(topic, &step.with_moves(topic.entry, &guess.moves).expect(place));
        assert_ne!(changed.digest(), at.ended().digest(), "{place}: the guess changes nothing");
        for screen in [Screen::ARTICLE, Screen::ARTICLE_PHONE] {
            assert_eq!(
                fault(&snapshots::of_step(&mut *changed, step, screen), screen),
                None,
                "{place}: its guess"
            );
        }
    }
}

/// An essay's text leans on the step before it, so a slide needs words of its own.
pub fn every_step_of_an_essay_has_words_for_its_slide(topic: &Registration) {
    let lacking = steps(topic).filter(|at| at.is_in_essay() && at.step.metadata.slide.is_empty());
    assert_none(lacking.map(|at| format!("{}: add a line “Slide:”", at.place)).collect());
}

/// Each column of a table tells its rows apart, and its fault and each control change some cell.
pub fn every_part_of_a_table_matters(topic: &Registration) {
    for at in steps(topic) {
        let Some(table) = at.step.alternatives() else { continue };
        let place = &at.place;
        let texts = |attempt: &Attempt| -> Vec<Vec<String>> {
            let rows = table.all_cells(topic.entry, attempt);
            rows.iter().map(|cells| cells.iter().map(cell_text).collect()).collect()
        };
        let own = texts(&at.step.attempt());
        let mut with_fault = at.step.attempt();
        table.switch_fault(true, &mut with_fault.link, &at.step.link());
        let faulty = texts(&with_fault);
        assert!(table.fault.is_none() || faulty != own, "{place}: the fault changes no cell");

        for (column, (key, _)) in table.columns.iter().enumerate() {
            let differs =
                |rows: &[Vec<String>]| rows.iter().any(|it| it[column] != rows[0][column]);
            assert!(differs(&own) || differs(&faulty), "{place}: “{key}” is the same in all rows");
        }
        let moves = single_moves(topic, &at);
        let has_effect = moves.is_empty() || moves.iter().any(|moved| texts(moved) != own);
        assert!(has_effect, "{place}: the controls change no cell");
    }
}

/// A thing is drawn if the reader can point at it, or if pointing at its name changes the picture.
fn is_drawn(run: &mut dyn Player, at: &LessonStep, thing: &str, screen: Screen) -> bool {
    let Some(subject) = run.parse_subject(thing) else { return false };
    let view = View { follow: None, ..at.view(run, (screen.width, screen.height, screen.text)) };
    let plain = handout::picture(run, at.step, &view);
    if plain.hits().any(|(_, hit)| hit.subject == Some(subject)) {
        return true;
    }
    let lit = handout::picture(run, at.step, &View { focus: Some(subject), ..view });
    svg(&lit, Default::default(), "") != svg(&plain, Default::default(), "")
}

/// Checks links such as `[Cedar](server-1)`, on a desktop and on a phone. The text before a figure
/// may be about its first frame.
pub fn what_a_text_points_at_is_drawn(topic: &Registration) {
    let mut wrong = Vec::new();
    for at in steps(topic) {
        let (before, after) = at.step.texts();
        let screens = if at.lesson.is_in_short() {
            Screen::OPENING
        } else {
            [Screen::in_article(at.step), Screen::ARTICLE_PHONE]
        };
        let texts = [
            ([before, at.step.prompt()].join(" "), vec![at.ended(), at.begun()]),
            (after.into(), vec![handout::explained(topic.entry, at.step)]),
        ];
        for (text, mut runs) in texts {
            for piece in prose::pieces(&text) {
                let Piece::About(words, thing) = piece else { continue };
                let lacks = |screen: &Screen| {
                    !runs.iter_mut().any(|run| is_drawn(&mut **run, &at, thing, *screen))
                };
                if let Some(screen) = screens.into_iter().find(lacks) {
                    wrong.push(format!(
                        "{}: [{words}]({thing}) is not drawn on {}",
                        at.place, screen.name
                    ));
                }
            }
        }
    }
    assert_none(wrong);
}
