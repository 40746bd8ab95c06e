//! What must hold for every explainer: for its runs, its pictures and its lessons.

use crate::steps::{LessonStep, assert_legible, open, steps};
use crate::tier;
use draw::svg::svg;
use draw::theme::Theme;
use explainer::Registration;
use explainer::player::Change;
use explainer::{Parts, Player, RelatedLink, View};
use link::Link;
use teaching::handout::{self, CorrectAnswer};
use teaching::lesson::{Depth, Outline, library};
use teaching::prose::{
    self,
    blocks::{Block, blocks},
};

/// This includes that each task is unsolved at first, and that its solution solves it.
pub fn no_lesson_has_a_mistake(topic: &Registration) {
    let mistakes = library::mistakes(topic, None).unwrap_or_else(|error| panic!("{error}"));
    assert!(
        mistakes.is_empty(),
        "\n{}",
        mistakes.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
    );
}

pub fn every_step_has_a_caption_and_a_clear_answer(topic: &Registration) {
    for LessonStep { place, step, .. } in steps(topic) {
        let (mut player, _) = open(topic, step.state);
        for t in [player.now(), step.end().max(player.now())] {
            player.seek(t);
            let caption =
                player.events().last().unwrap_or_else(|| panic!("{place}: no caption at {t}"));
            assert!(
                !caption.head.trim().is_empty() && !caption.text.trim().is_empty(),
                "{place}: empty caption"
            );
        }
        let Some(ask) = &step.ask else { continue };
        let Some(CorrectAnswer { value, right: Some(right), .. }) =
            ask.correct_answer(&player.readouts())
        else {
            continue;
        };
        // The right option must be much nearer to the simulated value than any other one.
        let distance = |i: usize| (ask.options[i].1 - value).abs();
        let next = (0..ask.options.len())
            .filter(|i| *i != right)
            .map(distance)
            .fold(f64::INFINITY, f64::min);
        assert!(
            distance(right) < 0.6 * next,
            "{place}: {value} is not clearly “{}”",
            ask.options[right].0
        );
    }
}

/// A page begins the next change while the last one is still being computed.
pub fn changes_that_overtake_each_other_give_the_run_of_their_link(topic: &Registration) {
    let (mut player, _) = open(topic, topic.entry.meta.opening);
    let end = player.end();
    for change in [Change::Seek(end), Change::Seed(1), Change::Seek(end / 3), Change::Seed(2)] {
        player.begin(change).unwrap();
        player.work();
    }
    while player.work() {}
    assert_eq!((player.seed(), player.now()), (2, player.end().min(end / 3)));
    assert_eq!(player.digest(), (topic.entry.open)(&player.link()).0.digest());
}

pub fn a_link_gives_the_same_world_by_seeking_and_by_replaying(topic: &Registration) {
    for LessonStep { place, step, .. } in tier::sample(steps(topic)) {
        let mut direct = open(topic, step.state).0;
        let mut stepped = open(topic, step.state).0;
        let end = direct.end();
        stepped.seek(0);
        // One run goes forward in 97 small steps. The other jumps to some of these moments, from
        // the start and from the end in turn.
        for i in 0..=97 {
            stepped.seek(end * i / 97);
            if i % 13 == 0 || i == 97 {
                direct.seek(end * i / 97);
                assert_eq!(direct.digest(), stepped.digest(), "{place} at {i}/97");
                direct.seek(if i % 2 == 0 { 0 } else { end });
            }
        }
    }
}

/// A reader who opens an explainer from the front page and presses Play soon sees something happen.
pub fn runs_from_the_front_page_move(topic: &Registration) {
    let entry = topic.entry;
    let (player, bad) = open(topic, entry.meta.opening);
    assert!(bad.is_empty(), "{}: {bad:?}", entry.meta.slug);
    let now = player.now();
    let soon = now + 2 * entry.meta.pace;
    let has_event = player.all_events().iter().any(|event| (now + 1..=soon).contains(&event.at));
    assert!(has_event || player.still_until() <= soon, "{}: nothing moves", entry.meta.slug);
    let beginning = open(topic, "").0.describe();
    let same = entry.meta.opening.is_empty();
    let why = "at `META.opening` something must have happened: `describe` must differ from that \
               of the empty link";
    assert!((player.describe() == beginning) == same, "{}: {why}", entry.meta.slug);
}

/// A picture's description for screen readers is made of whole sentences, and in some step of a
/// lesson it changes.
pub fn descriptions_follow_the_run(topic: &Registration) {
    let entry = topic.entry;
    let slug = entry.meta.slug;
    let mut changes = false;
    for step in teaching::lessons_of(entry).iter().flat_map(|lesson| lesson.steps) {
        let (mut player, _) = open(topic, step.state);
        let first = player.describe();
        let begun = player.now();
        player.seek(begun + step.end().saturating_sub(begun) / 2);
        let said = player.describe();
        let ends = said.trim_end().ends_with(['.', ')', '!']);
        assert!(said.chars().count() >= 40 && ends, "{slug}, {}: {said:?}", step.title);
        for nonsense in ["NaN", "undefined", "Infinity", "  "] {
            assert!(!said.contains(nonsense), "{slug}: {said:?}");
        }
        changes |= said != first;
    }
    let why =
        "`describe` must differ between the beginning and the middle of at least one lesson step";
    assert!(changes, "{slug}: {why}");
}

/// In a printed lesson, each step has its numbers filled in, no markup for links, and an answer to
/// its question.
pub fn every_step_can_be_printed(topic: &Registration) {
    let entry = topic.entry;
    for lesson in tier::sample(teaching::lessons_of(entry)) {
        let sheets = handout::lesson(entry, lesson, handout::Room { width: 480.0, height: 380.0 });
        assert_eq!(sheets.len(), lesson.steps.len());
        for (sheet, step) in sheets.iter().zip(lesson.steps) {
            let at = format!("{} {}.{}", entry.meta.slug, lesson.slug, sheet.number);
            let ask = sheet.question.as_ref();
            assert_eq!(ask.is_some(), step.ask.is_some(), "{at}");
            let mut texts = vec![&sheet.text];
            if let Some(ask) = ask {
                texts.extend([&ask.words, &ask.answer]);
            }
            for text in texts {
                assert!(!text.is_empty(), "{at}: a text is empty");
                // The braces of `{tag}` may stay in the text, because Redis writes them around a
                // part of a key.
                let text = text.replace("{tag}", "");
                assert!(!text.contains(['{', '}']) && !text.contains("]("), "{at}: {text}");
                assert!(
                    !text.contains("–.") && !text.contains("is –"),
                    "{at}: a number is missing: {text}"
                );
            }
            if let (Some(ask), Some(predict)) = (ask, &step.ask) {
                assert_eq!(ask.options.len(), predict.options.len(), "{at}");
                let truth = predict
                    .correct_answer(&sheet.readouts)
                    .unwrap_or_else(|| panic!("{at} has no answer"));
                let right = truth.right.map_or(&*truth.shown, |option| predict.options[option].0);
                assert!(
                    ask.answer.contains(right),
                    "{at}: the answer “{}” does not say “{right}”",
                    ask.answer
                );
            }
            assert_legible(&sheet.scene, &at);
            sheet.result.iter().for_each(|scene| assert_legible(scene, &at));
        }
    }
}

/// If the text of a step mentions a chart, `Step::charts` must name it, and the step's run must
/// have it. Otherwise the chart would be missing in presentations and on paper.
pub fn a_step_that_mentions_a_chart_shows_it(topic: &Registration) {
    let entry = topic.entry;
    for LessonStep { place: at, step, .. } in steps(topic) {
        let text = step.text.to_lowercase();
        let mut words = text.split(|c: char| !c.is_alphabetic());
        let mentions_chart =
            words.any(|word| ["chart", "charts", "grid", "curve", "curves"].contains(&word));
        assert!(
            !mentions_chart || !step.charts.is_empty(),
            "{at}: no chart is named, but the text says: {text}"
        );
    }
    for LessonStep { place: at, step, .. } in
        tier::sample(steps(topic).filter(|at| !at.step.charts.is_empty()))
    {
        let mut plots = handout::Plots::of(entry, step);
        let mut rounds = 0;
        while plots.work() {
            rounds += 1;
            assert!(rounds < 100_000, "{at}: the computation of its charts does not end");
        }
        let charts = plots.charts();
        assert_eq!(charts.iter().map(|chart| chart.key).collect::<Vec<_>>(), step.charts, "{at}");
        for chart in charts {
            let tall = draw::chart::height(&chart);
            assert_legible(&draw::chart::draw(&chart, 340.0, tall, None), &at);
            assert_legible(&draw::chart::draw(&chart, 680.0, tall, None), &at);
            assert!(!draw::chart::describe(&chart).is_empty(), "{at}");
        }
    }
}

pub fn no_lesson_says_a_unit_twice(topic: &Registration) {
    let mut found = Vec::new();
    for LessonStep { place, step, .. } in steps(topic) {
        let mut player = open(topic, step.state).0;
        for t in [player.now(), step.end().max(player.now())] {
            player.seek(t);
            let readouts = player.readouts();
            let texts = [step.text, step.ask.as_ref().map_or("", |ask| ask.question)].map(blocks);
            for span in texts.iter().flatten().flat_map(Block::spans) {
                let said = prose::plain(span, &readouts);
                for pair in repeated_words(&said) {
                    found.push(format!("{place}: “{pair}” in: {said}"));
                }
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

/// Finds repeated units such as “TB TB” and “1,157 posts/s posts”, but not across punctuation.
fn repeated_words(text: &str) -> Vec<String> {
    let spaced = text.replace('%', " %");
    let words: Vec<_> = spaced.split([' ', '\u{a0}']).filter(|word| !word.is_empty()).collect();

    let mut repeated = Vec::new();
    for pair in words.windows(2) {
        let unit = bare_unit(pair[0]);
        let is_word = unit.chars().any(char::is_alphabetic) || unit == "%";
        let ends_clause = pair[0].ends_with(['.', ',', ';', ':', '?', '!']);
        if is_word && !ends_clause && unit == bare_unit(pair[1]) {
            repeated.push(pair.join(" "));
        }
    }
    repeated
}

/// “post” for “posts/s”.
fn bare_unit(word: &str) -> &str {
    let word = word.trim_matches(|c: char| !c.is_alphanumeric() && c != '%');
    let word = word.split('/').next().unwrap_or_default();
    word.strip_suffix('s').filter(|singular| singular.len() > 2).unwrap_or(word)
}

pub fn every_lesson_has_four_to_nine_steps_and_a_question(topic: &Registration) {
    let entry = topic.entry;
    let outline = Outline::of(teaching::lessons_of(entry));
    for lesson in outline.chapters() {
        // This chapter is a reference, with one step for each algorithm.
        if lesson.slug == teaching::algorithm::CHAPTER {
            assert!(lesson.steps.iter().all(|step| step.rules().is_some()), "a step has no rules");
            continue;
        }
        // An essay asks only where the answer surprises, and its argument decides its chapters.
        if outline.is_essay() && lesson.depth == Depth::Main {
            assert!(lesson.steps.len() <= 9, "{} must have at most 9 steps", lesson.file);
            continue;
        }
        let least = if lesson.is_introduction() { 2 } else { 4 };
        let steps = lesson.steps;
        assert!(
            lesson.steps_by_name().len() >= least && steps.len() <= 9,
            "{} must have {least} to 9 steps",
            lesson.file
        );
        assert!(steps.iter().any(|step| step.ask.is_some()), "{} asks nothing", lesson.file);
    }
    assert!(
        !entry.meta.sources.is_empty() && !entry.meta.simplified.is_empty(),
        "name a source and a simplification"
    );
}

pub fn every_scene_stays_in_its_frame_and_no_label_on_another(topic: &Registration) {
    for LessonStep { place, step, .. } in tier::sample(steps(topic)) {
        let (mut player, _) = open(topic, step.state);
        let moments =
            [player.now(), step.end().max(player.now()) * 2 / 3, step.end().max(player.now())];
        for (width, height) in [
            (320.0, 640.0),
            (360.0, 640.0),
            (500.0, 700.0),
            (640.0, 600.0),
            (815.0, 560.0),
            (1_240.0, 800.0),
        ] {
            for t in moments {
                player.seek(t);
                let scene = player.scene(&View::sized(width, height));
                assert_legible(&scene, &format!("{place} at {t} µs, {width} px"));
                if let Some(scene) = player.diagram(&View::sized(width.min(600.0), height)) {
                    assert_legible(&scene, &format!("{place} at {t} µs, diagram at {width} px"));
                }
            }
        }
    }
}

pub fn a_frame_does_not_depend_on_earlier_frames(topic: &Registration) {
    let frame =
        |player: &mut dyn Player| svg(&player.scene(&View::sized(815.0, 560.0)), Theme::Light, "");
    for LessonStep { place, step, .. } in tier::sample(steps(topic)) {
        let mut played = open(topic, step.state).0;
        let end = played.end();
        // Twentieths of the run: forwards, and then back twice.
        for (nth, i) in [0, 3, 5, 8, 9, 11, 14, 20, 6, 2].into_iter().enumerate() {
            played.seek(end * i / 20);
            let seen = frame(&mut *played);
            // A first picture is slow, so the steps of a lesson take turns with the moments that
            // they compare.
            if (nth + step.name.0) % 3 != 0 {
                continue;
            }
            let mut fresh = open(topic, step.state).0;
            fresh.seek(end * i / 20);
            assert!(
                seen == frame(&mut *fresh),
                "{place} at {i}/20: the picture still has something from an earlier frame"
            );
        }
    }
}

pub fn pointing_at_a_thing_highlights_it(topic: &Registration) {
    let entry = topic.entry;
    let (mut player, _) = (entry.open)(&Link { slug: entry.meta.slug.into(), ..Link::default() });
    let mut look = |focus| {
        let view = View { focus, ..View::sized(815.0, 560.0) };
        svg(&player.scene(&view), Theme::Light, "")
    };
    let plain = look(None);
    let (other, _) = (entry.open)(&Link { slug: entry.meta.slug.into(), ..Link::default() });
    for subject in other.followable() {
        assert!(
            look(Some(subject)) != plain,
            "{}: pointing at {subject:?} does not change the picture",
            entry.meta.slug
        );
    }
}

pub fn every_action_in_the_picture_is_also_a_button(topic: &Registration) {
    for LessonStep { step, .. } in steps(topic) {
        let (mut player, _) = open(topic, step.state);
        let scene = player.scene(&View::sized(815.0, 560.0));
        let buttons = player.action_buttons();
        for (_, hit) in scene.hits() {
            assert!(!hit.label.is_empty());
            if let Some(act) = &hit.act
                && hit.door().is_none()
            {
                assert!(
                    buttons.iter().any(|button| button.act == *act),
                    "{act} is only in the picture"
                );
            }
        }
    }
}

/// Some objects in a picture lead to another topic. Users of a keyboard need the same link in the
/// list of related topics.
pub fn every_link_in_a_picture_is_also_listed(topic: &Registration) {
    for LessonStep { step, place, .. } in steps(topic) {
        let (mut player, _) = open(topic, step.state);
        let view =
            View { parts: Parts::ALL.with_buttons(player.parts()), ..View::sized(815.0, 560.0) };
        let related = player.related();
        for scene in [Some(player.scene(&view)), player.diagram(&view)].into_iter().flatten() {
            for door in scene.hits().filter_map(|(_, hit)| hit.door()) {
                let is_listed = related
                    .iter()
                    .any(|entry| matches!(entry, RelatedLink::Link(_, link) if link == door));
                assert!(is_listed, "{place}: {door} is only in the picture");
            }
        }
    }
}

pub fn every_button_works_and_survives_its_link(topic: &Registration) {
    // Each lesson tries each kind of action once, where it is offered first. Trying every key and
    // node at every step would take minutes.
    let mut known: Vec<(&str, String)> = Vec::new();
    for LessonStep { place, lesson, step, .. } in tier::sample(steps(topic)) {
        let (player, _) = open(topic, step.state);
        for button in player.action_buttons() {
            let kind = (lesson.slug, button.act.split('(').next().unwrap_or_default().to_string());
            if known.contains(&kind) {
                continue;
            }
            known.push(kind);
            let (mut trial, _) = open(topic, step.state);
            trial.act(&button.act).unwrap_or_else(|why| panic!("{place}: {} {why}", button.act));
            let text = link::write(&trial.link());
            let (copy, bad) = open(topic, text.split_once('?').map_or("", |(_, query)| query));
            assert!(bad.is_empty(), "{text}: {bad:?}");
            assert_eq!(copy.digest(), trial.digest(), "{text}");
        }
    }
}

pub fn acting_in_the_past_keeps_the_other_branch(topic: &Registration) {
    let entry = topic.entry;
    let (mut player, _) = (entry.open)(&Link { slug: entry.meta.slug.into(), ..Link::default() });
    // The virtual time that passes in one second of playback.
    let second = entry.meta.pace;
    let action = player.action_buttons()[0].act.clone();
    player.seek(4 * second);
    player.act(&action).expect("offered");
    player.seek(9 * second);
    let before = player.digest();
    player.seek(2 * second);
    player.act(&action).expect("offered");
    assert_eq!(player.branches().len(), 2);
    player.apply(Change::Branch(0)).unwrap();
    player.seek(9 * second);
    assert_eq!(player.digest(), before);
    assert_eq!(player.branches().iter().filter(|branch| branch.current).count(), 1);
}

/// A worker sends the page only the numbers from `Study::found`, so they must be enough to resume
/// the study.
pub fn studies_resume_from_found_results(topic: &Registration) {
    let entry = topic.entry;
    let link = Link { slug: entry.meta.slug.into(), ..Link::default() };
    let player = (entry.open)(&link).0;
    let other = (entry.open)(&link).0;
    for (mut here, mut there) in tier::sample(player.studies().into_iter().zip(other.studies())) {
        assert_eq!(here.key(), there.key());
        for _ in 0..3 {
            here.step();
        }
        there.resume(&here.found());
        assert_eq!((there.progress(), there.chart()), (here.progress(), here.chart()));
        let mut before = here.progress();
        while here.step() {
            assert!(here.progress() >= before && here.progress() <= 1.0);
            before = here.progress();
        }
        there.resume(&here.found());
        assert_eq!(
            (1.0, here.chart()),
            (there.progress(), there.chart()),
            "{}",
            here.chart().title
        );
    }
}
