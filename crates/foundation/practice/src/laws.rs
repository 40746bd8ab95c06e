//! Checks the quality of an exercise by generating its variants for many seeds: the answers must be
//! consistent, must vary, and must not be visible in the question or its picture. The tests run
//! this on our exercises, and `native check` on a teacher's.

use crate::exercise::Key;
use crate::typed::{self, Reading};
use crate::{Answer, Exercise, QuestionKind, Variant, remember};
use draw::scene::Shape;
use explainer::{Entry, Player};
use quantity::{Number, Separators};
use std::collections::{BTreeMap, BTreeSet};
use teaching::fact::reveals_answer;
use teaching::lesson::Outline;
use teaching::lesson::draft::LineError;
use teaching::prose::{self, Piece, pieces};
use teaching::snapshots::Screen;

pub const SEEDS: u64 = 60;
/// Always giving one answer, or always copying one number, may succeed in at most this share of the
/// variants.
const MOST_LUCK: f64 = 0.6;
const LEAST_VARIANTS: usize = 8;
const MOST_QUESTION_LETTERS: usize = 300;
const MOST_EXPLANATION_LETTERS: usize = 360;

/// The first fault of a single variant, or else those that only show over all seeds.
pub fn faults(exercise: &Exercise, entry: &Entry, seeds: u64) -> Vec<LineError> {
    let mut variants = Vec::new();
    // For each place in the texts, in how many variants the right answer is there.
    let mut giveaways = BTreeMap::<String, usize>::new();
    for seed in 1..=seeds {
        let checked = exercise.variant(entry, seed).and_then(|variant| {
            check_answers(exercise, &variant)?;
            Ok((seen_texts(exercise, &variant, entry)?, variant))
        });
        let (texts, variant) = match checked {
            Ok(checked) => checked,
            Err((line, why)) => return vec![(line, format!("with seed {seed}: {why}"))],
        };
        for place in places_of_answer(&variant, &texts) {
            *giveaways.entry(place).or_default() += 1;
        }
        variants.push(variant);
    }
    let is_often = |count: usize| count as f64 > MOST_LUCK * seeds as f64;
    let mut faults = Vec::new();
    for (place, count) in &giveaways {
        if is_often(*count) {
            faults.push(format!("the answer can be read off {place}"));
        }
    }

    let times_right = |answer| variants.iter().filter(|variant| variant.accepts(answer)).count();
    let mostly_right = variants.iter().find(|variant| is_often(times_right(variant.right.answer)));
    if let Some(variant) = mostly_right {
        faults.push(format!("the answer hardly varies: “{}” is mostly right", variant.right.words));
    }

    let links: BTreeSet<_> =
        variants.iter().map(|variant| link::write(&variant.right.run.attempt.link)).collect();
    let different = links.len();
    if different < LEAST_VARIANTS {
        faults
            .push(format!("{seeds} seeds give only {different} different runs; draw more numbers"));
    }
    faults.into_iter().map(|why| exercise.question.error(why)).collect()
}

/// Checks that the formulas for paper give the model's answer, and that the typical mistakes do
/// not.
fn check_answers(exercise: &Exercise, variant: &Variant) -> Result<(), LineError> {
    let right = variant.in_words(variant.right.answer);
    for (line, answer) in exercise.all(Key::OnPaper).zip(&variant.on_paper) {
        if !variant.accepts(*answer) {
            let given = variant.in_words(*answer);
            return Err(line.error(format!("this gives {given}, but the model {right}")));
        }
    }
    for (line, (answer, _)) in exercise.all(Key::Mistake).zip(&variant.mistakes) {
        if variant.accepts(*answer) {
            let given = variant.in_words(*answer);
            return Err(line.error(format!("this mistake gives {given}, which counts as right")));
        }
    }
    check_candidates(variant, &right).map_err(|why| exercise.question.error(why))
}

/// `right` is the right answer as the page shows it.
fn check_candidates(variant: &Variant, right: &str) -> Result<(), String> {
    let candidates = &variant.candidates;
    if variant.question_kind == QuestionKind::Choice {
        let wordings: BTreeSet<_> = candidates.iter().map(|candidate| &candidate.words).collect();
        if wordings.len() < candidates.len() {
            return Err("two answers have the same words".into());
        }
        return Ok(());
    }

    // One unbroken range of good values has at most two ends.
    let ends = candidates.windows(2).filter(|pair| pair[0].meets_goal != pair[1].meets_goal);
    if ends.count() > 2 {
        return Err("the values that meet the goal have gaps between them".into());
    }
    if !is_accepted(variant, right) {
        return Err(format!(
            "the answer is shown as {right}, which would count as wrong; add a line “Within”"
        ));
    }
    Ok(())
}

/// What a reader sees or hears before answering. Fails if the words point at a thing that is not
/// there.
fn seen_texts(
    exercise: &Exercise,
    variant: &Variant,
    entry: &Entry,
) -> Result<Vec<String>, LineError> {
    let solved = variant.right.run.open(entry)?;
    if let Some(thing) = [&variant.question, &variant.explanation]
        .iter()
        .find_map(|text| missing_thing(text, &*solved))
    {
        return Err(exercise.question.error(format!("“{thing}” is not in the picture")));
    }
    let mut texts = vec![prose::plain(&variant.question, &[])];
    let Some(before) = &variant.before else { return Ok(texts) };
    let mut player = before.open(entry)?;
    texts.push(player.describe());
    for screen in Screen::OPENING {
        let scene = before.scene(&mut *player, screen);
        let is_drawn = |thing: &str| {
            scene.hits().any(|(_, hit)| hit.subject.is_some_and(|subject| subject.word() == thing))
        };
        for (_, thing) in variant.candidates.iter().filter_map(|candidate| candidate.thing()) {
            if !is_drawn(thing) {
                let why = format!("“{thing}” cannot be pointed at on {}", screen.name);
                return Err(exercise.question.error(why));
            }
        }
        texts.extend(scene.shapes().filter_map(|shape| match shape {
            Shape::Text { text, size, .. } if *size > 0.0 => Some(text.clone()),
            _ => None,
        }));
    }
    Ok(texts)
}

/// The first object that a text links to, as in `[Cedar](server-1)`, and that the run lacks.
fn missing_thing<'a>(text: &'a str, run: &dyn Player) -> Option<&'a str> {
    let exists = |thing: &str| {
        run.parse_subject(thing).is_some_and(|subject| run.subject_name(subject).is_some())
    };
    pieces(text).into_iter().find_map(|piece| match piece {
        Piece::About(_, thing) if !exists(thing) => Some(thing),
        _ => None,
    })
}

/// Whether a reader who types this text is right, if need be after choosing its English reading.
fn is_accepted(variant: &Variant, text: &str) -> bool {
    let value = match typed::read(text, &variant.field()) {
        Ok(Reading::Ambiguous(all)) => all.first().map(|meaning| meaning.value),
        other => other.ok().and_then(|reading| reading.value()),
    };
    value.is_some_and(|value| variant.accepts(Answer::Number(value)))
}

/// Where the texts have the answer. A small number is often there by chance, so each place has a
/// name that is the same in all variants: the words before it.
fn places_of_answer(variant: &Variant, texts: &[String]) -> BTreeSet<String> {
    let mut places = BTreeSet::new();
    let mut counts = BTreeMap::<String, usize>::new();
    for text in texts {
        for (before, answer) in answers_in(variant, text) {
            let words = last_two_words(before);
            let count = counts.entry(words.clone()).or_default();
            *count += 1;
            if variant.accepts(answer) {
                places.insert(format!("“{words} …” (occurrence {count})"));
            }
        }
    }
    places
}

fn last_two_words(text: &str) -> String {
    let words: Vec<_> =
        text.split(|c: char| !c.is_alphabetic()).filter(|word| word.len() > 1).collect();
    words[words.len().saturating_sub(2)..].join(" ")
}

/// Everything in a text that could be copied as an answer, each with the text before it.
fn answers_in<'a>(variant: &Variant, text: &'a str) -> Vec<(&'a str, Answer)> {
    let mut all = Vec::new();
    for (at, _) in text.char_indices() {
        let (before, rest) = text.split_at(at);
        let is_inside_word = before.ends_with(|c: char| c.is_alphanumeric() || ".,".contains(c));
        if !is_inside_word && let Some(answer) = answer_at_start(variant, rest) {
            all.push((before, answer));
        }
    }
    all
}

/// The option or the number with which a text begins.
fn answer_at_start(variant: &Variant, text: &str) -> Option<Answer> {
    if variant.question_kind == QuestionKind::Choice {
        let mut options = variant.candidates.iter().map(|candidate| candidate.answer);
        return options.find(|option| {
            let words = variant.in_words(*option);
            text.starts_with(&words) && reveals_answer(text, &words)
        });
    }

    if !text.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    let digits = text.split(|c: char| !c.is_ascii_digit() && !".,".contains(c)).next()?;
    let number = Number::parse(digits.trim_end_matches(['.', ',']), Separators::Printed).ok()?;
    Some(Answer::Number(number.value))
}

/// What we ask of our own exercises besides: they are complete and short, and cover the article's
/// things to remember.
pub fn faults_of_topic(exercises: &[Exercise], entry: &Entry) -> Vec<String> {
    let outline = Outline::of(teaching::lessons_of(entry));
    let takeaways: Vec<_> = outline.main.iter().flat_map(remember::takeaways).collect();

    let mut all = Vec::new();
    for takeaway in &takeaways {
        if !exercises.iter().any(|exercise| exercise.remembers == takeaway.name) {
            all.push(format!("no exercise has “Remember: `{}`”", takeaway.name));
        }
    }

    let lessons = outline.main.iter().map(|lesson| lesson.slug).collect::<Vec<_>>().join(", ");
    let not_taught = format!(
        "“Taught in” must name a step on the article’s first page, whose lessons are: {lessons}. \
         Deeper lessons and skipped steps have no exercises"
    );
    let names: Vec<_> = takeaways.iter().map(|takeaway| takeaway.name.as_str()).collect();
    let not_remembered = format!(
        "“Remember” must name an item under “What to remember”; there are: {}",
        names.join(", ")
    );

    for exercise in exercises {
        let mut demand = |is_so: bool, why: &str| {
            if !is_so {
                all.push(format!("{}: {why}", exercise.id().unwrap_or(&exercise.title)));
            }
        };
        let taught_in = exercise.taught_in.as_ref();
        let step = taught_in.and_then(|(slug, step)| {
            outline.main.iter().find(|lesson| lesson.slug == slug)?.live_step(*step)
        });
        demand(step.is_some_and(|step| step.is_in_article()), &not_taught);
        demand(names.contains(&exercise.remembers.as_str()), &not_remembered);
        let same_name = exercises.iter().filter(|other| other.origin == exercise.origin);
        demand(same_name.count() == 1, "another file has its name");

        let Ok(variant) = exercise.variant(entry, 1) else { continue };
        let letters = |text: &str| prose::blocks::plain(text, &[]).chars().count();
        demand(
            !variant.on_paper.is_empty() || variant.is_pointed_at(),
            "it needs a line “On paper”",
        );
        demand(
            !variant.mistakes.is_empty() || variant.is_pointed_at(),
            "it needs a “Mistake”, or remarks on its answers",
        );
        demand(letters(&variant.question) <= MOST_QUESTION_LETTERS, "its question is too long");
        demand(
            letters(&variant.explanation) <= MOST_EXPLANATION_LETTERS,
            "its explanation is too long",
        );
        demand(
            exercise.explanation.text.contains('{'),
            "its explanation must use the variant’s numbers",
        );
    }
    all
}
