//! What a good exercise keeps to, over many seeds. The tests hold ours to it, and `native check` a
//! teacher's.

use crate::exercise::Key;
use crate::typed::{self, Reading};
use crate::{Answer, Exercise, QuestionKind, Variant, remember};
use draw::scene::Shape;
use explainer::fact::reveals_answer;
use explainer::lesson::Outline;
use explainer::lesson::draft::LineError;
use explainer::prose::{self, Piece, pieces};
use explainer::snapshots::Screen;
use explainer::{Entry, Player};
use quantity::{Number, Separators};
use std::collections::{BTreeMap, BTreeSet};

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
    let mut telling = BTreeMap::<String, usize>::new();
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
            *telling.entry(place).or_default() += 1;
        }
        variants.push(variant);
    }
    let is_often = |count: usize| count as f64 > MOST_LUCK * seeds as f64;
    let told = telling.iter().filter(|(_, count)| is_often(**count));
    let mut all: Vec<_> =
        told.map(|(place, _)| format!("the answer can be read off {place}")).collect();
    let mostly_right = variants
        .iter()
        .find(|one| is_often(variants.iter().filter(|it| it.accepts(one.right.answer)).count()));
    all.extend(
        mostly_right
            .map(|it| format!("the answer hardly varies: “{}” is mostly right", it.right.words)),
    );
    let different = variants
        .iter()
        .map(|it| link::write(&it.right.run.attempt.link))
        .collect::<BTreeSet<_>>()
        .len();
    if different < LEAST_VARIANTS {
        all.push(format!("{seeds} seeds give only {different} different runs; draw more numbers"));
    }
    all.into_iter().map(|why| exercise.question.error(why)).collect()
}

fn check_answers(exercise: &Exercise, variant: &Variant) -> Result<(), LineError> {
    let right = variant.in_words(variant.right.answer);
    for (line, answer) in exercise.all(Key::OnPaper).zip(&variant.on_paper) {
        if !variant.accepts(*answer) {
            return Err(line.error(format!(
                "this gives {}, but the model {right}",
                variant.in_words(*answer)
            )));
        }
    }
    for (line, (answer, _)) in exercise.all(Key::Mistake).zip(&variant.mistakes) {
        if variant.accepts(*answer) {
            return Err(line.error(format!(
                "this mistake gives {}, which counts as right",
                variant.in_words(*answer)
            )));
        }
    }
    let changes = variant
        .candidates
        .windows(2)
        .filter(|pair| pair[0].meets_goal != pair[1].meets_goal)
        .count();
    let different =
        variant.candidates.iter().map(|candidate| &candidate.words).collect::<BTreeSet<_>>().len();
    let why = match variant.question_kind {
        QuestionKind::Choice if different < variant.candidates.len() => {
            "two answers have the same words".into()
        }
        QuestionKind::Choice => return Ok(()),
        _ if changes > 2 => "the values that meet the goal have gaps between them".into(),
        _ if !is_accepted(variant, &right) => {
            format!(
                "the answer is shown as {right}, which would count as wrong; add a line “Within”"
            )
        }
        _ => return Ok(()),
    };
    Err(exercise.question.error(why))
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
            scene.hits().any(|(_, hit)| hit.subject.is_some_and(|it| it.word() == thing))
        };
        if let Some((_, thing)) = variant
            .candidates
            .iter()
            .filter_map(|it| it.thing())
            .find(|(_, thing)| !is_drawn(thing))
        {
            return Err(exercise
                .question
                .error(format!("“{thing}” cannot be pointed at on {}", screen.name)));
        }
        texts.extend(scene.shapes().filter_map(|shape| match shape {
            Shape::Text { text, size, .. } if *size > 0.0 => Some(text.clone()),
            _ => None,
        }));
    }
    Ok(texts)
}

fn missing_thing<'a>(text: &'a str, run: &dyn Player) -> Option<&'a str> {
    pieces(text).into_iter().find_map(|piece| match piece {
        Piece::About(_, thing)
            if run.parse_subject(thing).and_then(|it| run.subject_name(it)).is_none() =>
        {
            Some(thing)
        }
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
            let mut words: Vec<_> =
                before.split(|it: char| !it.is_alphabetic()).filter(|it| it.len() > 1).collect();
            let words = words.split_off(words.len().saturating_sub(2)).join(" ");
            let count = counts.entry(words.clone()).or_default();
            *count += 1;
            if variant.accepts(answer) {
                places.insert(format!("“{words} …” (occurrence {count})"));
            }
        }
    }
    places
}

/// All in a text that could be copied as an answer, each with the text before it.
fn answers_in<'a>(variant: &Variant, text: &'a str) -> Vec<(&'a str, Answer)> {
    let mut all = Vec::new();
    for (at, _) in text.char_indices() {
        let (before, rest) = text.split_at(at);
        if before.ends_with(|it: char| it.is_alphanumeric() || ".,".contains(it)) {
            continue;
        }
        if variant.question_kind == QuestionKind::Choice {
            let stands_here =
                |words: String| rest.starts_with(&words) && reveals_answer(rest, &words);
            let option =
                variant.candidates.iter().find(|it| stands_here(variant.in_words(it.answer)));
            all.extend(option.map(|it| (before, it.answer)));
        } else if rest.starts_with(|it: char| it.is_ascii_digit()) {
            let digits = rest
                .split(|it: char| !it.is_ascii_digit() && !".,".contains(it))
                .next()
                .unwrap_or_default();
            let number = Number::parse(digits.trim_end_matches(['.', ',']), Separators::Printed);
            all.extend(number.map(|it| (before, Answer::Number(it.value))));
        }
    }
    all
}

/// What we ask of our own exercises besides: they are complete and short, and cover the article's
/// things to remember.
pub fn faults_of_topic(exercises: &[Exercise], entry: &Entry) -> Vec<String> {
    let outline = Outline::of((entry.lessons)());
    let things: Vec<_> = outline.main.iter().flat_map(remember::takeaways).collect();
    let unasked = things
        .iter()
        .filter(|thing| exercises.iter().all(|exercise| exercise.remembers != thing.name));
    let mut all: Vec<_> =
        unasked.map(|thing| format!("no exercise has “Remember: `{}`”", thing.name)).collect();
    let lessons = outline.main.iter().map(|lesson| lesson.slug).collect::<Vec<_>>().join(", ");
    let not_taught = format!(
        "“Taught in” must name a step on the article’s first page, whose lessons are: {lessons}. \
         Deeper lessons and skipped steps have no exercises"
    );
    let names = things.iter().map(|thing| thing.name.as_str()).collect::<Vec<_>>().join(", ");
    let not_remembered =
        format!("“Remember” must name an item under “What to remember”; there are: {names}");
    for exercise in exercises {
        let mut demand = |is_so: bool, why: &str| {
            if !is_so {
                all.push(format!("{}: {why}", exercise.id().unwrap_or(&exercise.title)));
            }
        };
        let taught_in = exercise.taught_in.as_ref();
        let step = taught_in.and_then(|(slug, step)| {
            outline.main.iter().find(|it| it.slug == slug)?.steps.get(*step)
        });
        demand(step.is_some_and(|step| step.is_told()), &not_taught);
        demand(things.iter().any(|thing| thing.name == exercise.remembers), &not_remembered);
        demand(
            exercises.iter().filter(|it| it.origin == exercise.origin).count() == 1,
            "another file has its name",
        );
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
