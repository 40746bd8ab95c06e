//! Property tests: random settings, actions, links and calculator texts.

use crate::steps::{assert_legible, open};
use crate::tier;
use draw::scene::Subject;
use explainer::{Kind, Measured, Player, Registration, View};
use link::Link;
use proptest::prelude::*;
use proptest::sample::select;
use std::collections::BTreeSet;

fn cases(full: u32) -> ProptestConfig {
    ProptestConfig {
        cases: tier::count(full),
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

/// Simulates a reader who changes settings, seeks and presses buttons at random. The first number
/// of each pick chooses what to do: each setting has one random, seeking one, and a button three.
/// The second chooses the value.
fn wander(player: &mut dyn Player, picks: &[(u16, u16)]) {
    for (i, value) in picks {
        let schema = player.schema();
        let which = usize::from(*i) % (schema.len() + 4);
        match schema.get(which) {
            Some(spec) => {
                // Small numbers make the test quicker, and the invariants are the same for large
                // ones.
                let (min, max) = spec.range();
                let max =
                    if matches!(spec.kind, Kind::Number { .. }) { max.min(min + 60) } else { max };
                player.set_setting(which, min + i64::from(*value) % (max - min + 1));
            }
            None if which == schema.len() => {
                player.seek(u64::from(*value) * player.meta().pace / 5_000)
            }
            None => {
                let buttons = player.action_buttons();
                let Some(button) = buttons.get(usize::from(*value) % buttons.len().max(1)) else {
                    continue;
                };
                let act = button.act.clone();
                player.seek(player.now() + player.meta().pace / 4);
                let _ = player.act(&act);
            }
        }
    }
}

pub fn random_walks_survive_their_links_and_stay_drawable(topic: &Registration) {
    let picks = prop::collection::vec((any::<u16>(), any::<u16>()), 0..30);
    proptest!(cases(48), |(picks in picks, seed in any::<u64>())| {
        check_random_walk(topic, &picks, seed);
    });
}

fn check_random_walk(topic: &Registration, picks: &[(u16, u16)], seed: u64) {
    let entry = topic.entry;
    let start = Link { slug: entry.meta.slug.into(), seed: Some(seed), ..Link::default() };
    let (mut player, _) = (entry.open)(&start);
    wander(&mut *player, picks);

    // The link reproduces the run, and is written back unchanged.
    let text = link::write(&player.link());
    let (parsed, complaints) = link::parse(&text);
    assert!(complaints.is_empty(), "{text} {complaints:?}");
    let (copy, complaints) = (entry.open)(&parsed);
    assert!(complaints.is_empty(), "{text} {complaints:?}");
    assert_eq!(copy.digest(), player.digest(), "{text}");
    assert_eq!(link::write(&copy.link()), text);

    let mut seen = BTreeSet::new();
    for subject in player.followable() {
        assert!(player.subject_name(subject).is_some());
        assert_eq!(player.parse_subject(&subject.word()), Some(subject), "a link cannot name it");
        assert!(seen.insert(subject.word()), "`followable` lists {} twice", subject.word());
    }

    let end = player.end();
    for time in [0, end / 3, end] {
        player.seek(time);
        let mut view = View::sized(360.0, 640.0);
        view.focus = player.followable().last().copied();
        assert_legible(&player.scene(&view), &link::write(&player.link()));
        assert!(!player.events().is_empty());
        // These must not panic.
        let _ = (player.checks(), player.readouts(), player.charts());
    }
}

/// Values that a parser of numbers and units gets further with than with random letters.
const ALMOST_NUMBERS: &str =
    r"-?(0|1|2|0\.5|1,5|1e99|1e-99|1/0|NaN|inf|9{19,22})(ms|s|%|B|/s|/day)?";

pub fn no_link_panics(topic: &Registration) {
    let (player, _) = open(topic, "");
    let keys: Vec<_> =
        player.schema().iter().map(|spec| spec.key).chain(["t", "seed", "follow"]).collect();
    let verb = |act: &str| act.split('(').next().unwrap_or_default().to_string();
    let verbs: BTreeSet<_> =
        player.action_buttons().iter().map(|button| verb(&button.act)).collect();
    let verbs: Vec<_> = verbs.into_iter().collect();

    let parts = (select(keys), select(verbs), prop_oneof!["[ -~]{0,24}", ALMOST_NUMBERS]);
    proptest!(cases(48), |(text in "\\PC{0,80}", (key, verb, value) in parts)| {
        let entry = topic.entry;
        let queries = [
            text,
            format!("{key}={value}"),
            format!("do=1s:{value}"),
            format!("do=1s:{verb}({value})"),
        ];
        for query in queries {
            let (link, bad) = link::parse(&format!("#/{}?{query}", entry.meta.slug));
            let (mut player, more) = (entry.open)(&link);
            for complaint in bad.iter().chain(&more) {
                prop_assert!(!complaint.part.is_empty() && !complaint.why.is_empty());
            }
            let _ = player.scene(&View::sized(360.0, 640.0));
        }
    });
}

/// Each part is certainly wrong, so the page must complain, and quote it.
pub fn a_bad_part_of_a_link_is_named(topic: &Registration) {
    let (player, complaints) = open(topic, "");
    assert_eq!(complaints, []);
    proptest!(cases(7), |(word in "zq[a-z]{1,8}")| {
        let settings = player.schema().iter().map(|spec| spec.key);
        let keys = settings.chain(["t", "seed", "v", "rev", "follow", "do", &word]);
        let mut parts: Vec<_> = keys.map(|key| format!("{key}={word}")).collect();
        parts.push(format!("do=1s:{word}"));
        let (_, complaints) = open(topic, &parts.join("&"));
        for part in parts {
            let is_named = complaints.iter().any(|bad| bad.part == part && !bad.why.is_empty());
            prop_assert!(is_named, "nothing complains of {}: {:?}", part, complaints);
        }
    });
}

/// Pieces of the calculators' languages, from which random texts are put together.
#[rustfmt::skip]
const FRAGMENTS: &[&str] = &[
    "a", "b = ", "a = ", "x = b", " + ", " × ", " / ", "3..40 M users", "2 kB/user/day", "\n", "\n",
    "\n    ", " in TB", "series(a; b)", "of(2; a; b; b)", "99.9%", " # published: 3 TB",
    "budget 20 ms", "all of 100 × ", "10 ms p99 60 ms", "cache 1 ms, hit 90%, else:",
    "fibre Paris to Tokyo", "first of 2 × ", "1..30 ms", "(", "-",
];

/// Replaces a calculator's text by random fragments, by random characters, and by both halves of
/// its own text.
pub fn a_calculator_accepts_any_text(topic: &Registration) {
    let fragments = prop::collection::vec(select(FRAGMENTS), 0..24);
    // Few cases, because each one writes five texts.
    proptest!(cases(12), |(fragments in fragments, typed in "\\PC{0,60}", number in any::<u16>())| {
        let (mut player, _) = open(topic, "");
        let old_subjects = player.followable();
        player.set_follow(old_subjects.last().copied());

        let whole = player.annotated_text().text;
        let cut = usize::from(number) % whole.chars().count().max(1);
        let cut = whole.char_indices().nth(cut).map_or(0, |(offset, _)| offset);
        let (first_half, second_half) = whole.split_at(cut);

        for text in [&fragments.concat(), first_half, &typed, "", second_half] {
            enter_text(&mut *player, text, f64::from(number));
            assert_lines_are_annotated(&*player, text);
            draw_and_describe(&mut *player, &old_subjects, text);
            assert_link_keeps_text(topic, &*player, text);
        }
    });
}

/// Sets the text, and gives each of its measurements a result with absurd bounds.
fn enter_text(player: &mut dyn Player, text: &str, measured: f64) {
    player.set_text(text);
    for probe in player.probes() {
        let result = Measured { low: f64::NAN, middle: measured, high: f64::INFINITY };
        player.store_measurement(probe.key, result);
    }
    for _ in 0..4 {
        player.refine();
    }
}

fn assert_lines_are_annotated(player: &dyn Player, text: &str) {
    let page = player.annotated_text();
    assert_eq!(page.text, text);
    assert!(page.notes.len() >= text.lines().count());
    for (line, note) in text.split('\n').zip(&page.notes) {
        if let Some(error) = &note.error {
            let is_inside_line = error.from <= error.to && error.to <= line.len() + 1;
            assert!(is_inside_line, "{error:?} of {line:?}");
        }
    }
}

/// Asks for all that the page may show. The reader may still point at a subject of the old text.
fn draw_and_describe(player: &mut dyn Player, old_subjects: &[Subject], text: &str) {
    let new_subjects = player.followable();
    let focuses = old_subjects.iter().chain(&new_subjects).copied().map(Some).chain([None]);
    for focus in focuses.step_by(3) {
        for width in [360.0, 815.0] {
            let view = View { focus, ..View::sized(width, 420.0) };
            assert_legible(&player.scene(&view), text);
            if let Some(diagram) = player.diagram(&view) {
                assert_legible(&diagram, text);
            }
        }
        if let Some(subject) = focus {
            player.subject_name(subject);
            player.subject_state(subject);
            player.subject_colour(subject);
        }
    }

    let _ =
        (player.table(), player.checks(), player.readouts(), player.charts(), player.describe());
    for study in &mut player.studies() {
        study.step();
        let _ = study.chart();
    }
}

fn assert_link_keeps_text(topic: &Registration, player: &dyn Player, text: &str) {
    let (link, complaints) = link::parse(&link::write(&player.link()));
    assert!(complaints.is_empty());
    if player.data_missing_from_link().is_none() {
        let (reopened, _) = (topic.entry.open)(&link);
        assert_eq!(reopened.annotated_text().text, text);
    }
}
