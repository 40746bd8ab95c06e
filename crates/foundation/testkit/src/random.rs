//! Laws that are tried on random inputs.

use crate::steps::{assert_legible, open};
use crate::tier;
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

/// Simulates a reader who changes settings, seeks and performs offered actions at random.
fn wander(player: &mut dyn Player, picks: &[(u16, u16)]) {
    for (i, value) in picks {
        let schema = player.schema();
        let which = usize::from(*i) % (schema.len() + 4);
        match schema.get(which) {
            Some(spec) => {
                // Small numbers make the test quicker, and the laws are the same for large ones.
                let (min, max) = spec.range();
                let max =
                    if matches!(spec.kind, Kind::Number { .. }) { max.min(min + 60) } else { max };
                player.set_setting(which, min + i64::from(*value) % (max - min + 1));
            }
            None if which == schema.len() => {
                player.seek(u64::from(*value) * player.meta().pace / 5_000)
            }
            None => {
                let offers = player.action_buttons();
                let Some(offer) = offers.get(usize::from(*value) % offers.len().max(1)) else {
                    continue;
                };
                let act = offer.act.clone();
                player.seek(player.now() + player.meta().pace / 4);
                let _ = player.act(&act);
            }
        }
    }
}

pub fn random_walks_survive_their_links_and_stay_drawable(topic: &Registration) {
    proptest!(cases(48), |(picks in prop::collection::vec((any::<u16>(), any::<u16>()), 0..30), seed in any::<u64>())| {
        let entry = topic.entry;
        let (mut player, _) = (entry.open)(&Link { slug: entry.meta.slug.into(), seed: Some(seed), ..Link::default() });
        wander(&mut *player, &picks);
        let text = link::write(&player.link());
        let (parsed, bad) = link::parse(&text);
        prop_assert!(bad.is_empty(), "{} {:?}", text, bad);
        let (copy, bad) = (entry.open)(&parsed);
        prop_assert!(bad.is_empty(), "{} {:?}", text, bad);
        prop_assert_eq!(copy.digest(), player.digest(), "{}", &text);
        prop_assert_eq!(link::write(&copy.link()), text);
        let mut known = BTreeSet::new();
        for subject in player.followable() {
            prop_assert!(player.subject_name(subject).is_some());
            prop_assert!(known.insert(subject.word()), "`followable` lists {} twice", subject.word());
        }
        let end = player.end();
        for t in [0, end / 3, end] {
            player.seek(t);
            let mut view = View::sized(360.0, 640.0);
            view.focus = player.followable().last().copied();
            assert_legible(&player.scene(&view), &link::write(&player.link()));
            prop_assert!(!player.events().is_empty());
            let _ = (player.checks(), player.readouts(), player.charts());
        }
    });
}

/// Values that a parser of numbers and units gets further with than with random letters.
const ALMOST_NUMBERS: &str =
    r"-?(0|1|2|0\.5|1,5|1e99|1e-99|1/0|NaN|inf|9{19,22})(ms|s|%|B|/s|/day)?";

pub fn no_link_panics(topic: &Registration) {
    let (player, _) = open(topic, "");
    let keys: Vec<_> =
        player.schema().iter().map(|spec| spec.key).chain(["t", "seed", "follow"]).collect();
    let verb = |act: &str| act.split('(').next().unwrap_or_default().to_string();
    let verbs: Vec<_> = player
        .action_buttons()
        .iter()
        .map(|button| verb(&button.act))
        .collect::<BTreeSet<_>>()
        .into_iter()
        .collect();
    let parts = (select(keys), select(verbs), prop_oneof!["[ -~]{0,24}", ALMOST_NUMBERS]);
    proptest!(cases(48), |(text in "\\PC{0,80}", (key, verb, value) in parts)| {
        let entry = topic.entry;
        for query in [text.clone(), format!("{key}={value}"), format!("do=1s:{value}"), format!("do=1s:{verb}({value})")] {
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
        let keys = player.schema().iter().map(|spec| spec.key).chain(["t", "seed", "v", "rev", "follow", "do", &word]);
        let mut parts = Vec::from_iter(keys.map(|key| format!("{key}={word}")));
        parts.push(format!("do=1s:{word}"));
        let (_, complaints) = open(topic, &parts.join("&"));
        for part in parts {
            let is_named = complaints.iter().any(|it| it.part == part && !it.why.is_empty());
            prop_assert!(is_named, "nothing complains of {}: {:?}", part, complaints);
        }
    });
}

/// After a calculator's text has been replaced, the reader may still point at, follow or measure a
/// subject from the old text.
pub fn a_calculator_accepts_any_text(topic: &Registration) {
    // Few cases, because each one writes five texts.
    proptest!(cases(12), |(pieces in prop::collection::vec((0usize..26, any::<u16>()), 0..24), typed in "\\PC{0,60}", cut in any::<u16>())| {
        const PARTS: &[&str] = &[
            "a", "b = ", "a = ", "x = b", " + ", " × ", " / ", "3..40 M users", "2 kB/user/day", "\n", "\n", "\n    ", " in TB",
            "series(a; b)", "of(2; a; b; b)", "99.9%", " # published: 3 TB", "budget 20 ms", "all of 100 × ", "10 ms p99 60 ms",
            "cache 1 ms, hit 90%, else:", "fibre Paris to Tokyo", "first of 2 × ", "1..30 ms", "(", "-",
        ];
        let entry = topic.entry;
        let (mut player, _) = (entry.open)(&Link { slug: entry.meta.slug.into(), ..Link::default() });
        let before = player.followable();
        player.set_follow(before.last().copied());
        let text: String = pieces.iter().map(|(part, n)| PARTS[(part + usize::from(*n % 2)) % PARTS.len()]).collect();
        let whole = player.annotated_text().text;
        let at = whole.char_indices().map(|(i, _)| i).nth(usize::from(cut) % whole.chars().count().max(1)).unwrap_or(0);
        for text in [text, whole[..at].to_string(), typed.clone(), String::new(), whole[at..].to_string()] {
            player.set_text(&text);
            for probe in player.probes() {
                player.store_measurement(probe.key, Measured { low: f64::NAN, middle: f64::from(cut), high: f64::INFINITY });
            }
            for _ in 0..4 {
                player.refine();
            }
            let page = player.annotated_text();
            prop_assert_eq!(&page.text, &text);
            prop_assert!(page.notes.len() >= text.lines().count());
            for (line, note) in text.split('\n').zip(&page.notes) {
                if let Some(fault) = &note.error {
                    prop_assert!(fault.from <= fault.to && fault.to <= line.len() + 1, "{fault:?} of {line:?}");
                }
            }
            let now = player.followable();
            for focus in before.iter().chain(&now).copied().map(Some).chain([None]).step_by(3) {
                for width in [360.0, 815.0] {
                    let view = View { focus, ..View::sized(width, 420.0) };
                    assert_legible(&player.scene(&view), &text);
                    if let Some(diagram) = player.diagram(&view) {
                        assert_legible(&diagram, &text);
                    }
                }
                let _ = focus.map(|subject| (player.subject_name(subject), player.subject_state(subject), player.subject_colour(subject)));
            }
            let _ = (player.table(), player.checks(), player.readouts(), player.charts(), player.describe());
            for study in &mut player.studies() {
                study.step();
                let _ = study.chart();
            }
            let (again, bad) = link::parse(&link::write(&player.link()));
            prop_assert!(bad.is_empty());
            if player.data_missing_from_link().is_none() {
                prop_assert_eq!((entry.open)(&again).0.annotated_text().text, text);
            }
        }
    });
}
