//! Tests what a blog author can change in a picture without changing its run: the note in it, the
//! names of its servers or keys, and whether it shows the example shop's goods or plain things.

use crate::steps::steps;
use draw::scene::{Scene, Shape};
use explainer::overlay::{self, NOTE_KEY, PLAIN, THINGS_KEY, names_key, note_of};
use explainer::{NameGroup, Parts, Player, Registration, ShortNames, Verdict, View};
use link::Link;
use std::collections::BTreeMap;
use teaching::prose;
use teaching::snapshots::Screen;

const SCREENS: [Screen; 2] =
    [Screen::ARTICLE_PHONE, Screen { width: Screen::EXPLORE.width, ..Screen::ARTICLE }];
const NOTE: &str =
    "Hier schlug unser Alarm an.\n这就是一致性哈希的代价，也是我们在星期一扩容时看到的情况。";

/// Opens a link with further parts, which the run must write back.
fn open_with(topic: &Registration, link: &Link, parts: &[(String, String)]) -> Box<dyn Player> {
    let (player, bad) =
        (topic.entry.open)(&Link { parts: [&link.parts, parts].concat(), ..link.clone() });
    assert!(bad.is_empty(), "{bad:?}");
    let written = link::parse(&link::write(&player.link())).0;
    assert!(
        parts.iter().all(|part| written.parts.contains(part)),
        "{written:?} lacks one of {parts:?}"
    );
    player
}

pub fn an_own_note_is_always_there_and_covers_no_text(topic: &Registration) {
    let mut player =
        open_with(topic, &topic.entry.meta.first_link(), &[(NOTE_KEY.into(), NOTE.into())]);
    assert!(player.schema().iter().all(|spec| !overlay::is_key(spec.key)));
    let letters = |text: &str| text.replace([' ', '\n'], "");
    for at in [0, player.end() / 2, player.end()] {
        player.seek(at);
        for screen in SCREENS {
            let scene = player.scene(&View { parts: player.first_parts(), ..screen.view() });
            let note = note_of(&scene).unwrap_or_default();
            assert!(letters(&note).ends_with(&letters(NOTE)), "{} at {at}: {note}", screen.name);
            assert_eq!(draw::legible::first_overlap(&scene), None, "{} at {at}", screen.name);
        }
    }
}

pub fn own_names_replace_ours_and_change_no_result(topic: &Registration) {
    let first_link = topic.entry.meta.first_link();
    let first = open_with(topic, &first_link, &[]);
    // Each run to try: its name, link, moment and optional layers.
    let mut runs = vec![("explore".to_string(), first_link, first.end() / 2, first.first_parts())];
    let main_lesson = teaching::lessons_of(topic.entry).first().map(|lesson| lesson.slug);
    for at in steps(topic).filter(|at| Some(at.lesson.slug) == main_lesson) {
        let place = at.name();
        runs.push((
            place,
            at.step.link(),
            at.step.end(),
            Parts::named(first.parts(), at.step.parts),
        ));
    }
    let mut faults = BTreeMap::new();
    for (place, link, end, parts) in runs {
        let link = Link { at: link.at.max(Some(end)), ..link };
        let mut ours = open_with(topic, &link, &[]);
        let mut choices: Vec<_> = ours
            .name_groups()
            .iter()
            .map(|group| (names_key(group.key), similar_names(group)))
            .collect();
        choices.push((THINGS_KEY.into(), PLAIN.into()));
        let mut named = open_with(topic, &link, &choices);
        assert_eq!(results(&*named), results(&*ours), "{place}: names have changed the run");
        for fault in faults_of(&mut *ours, &mut *named, parts) {
            faults.entry(fault).or_insert(place.clone());
        }
    }
    let lines: String =
        faults.iter().take(40).map(|(fault, place)| format!("{place}: {fault}\n")).collect();
    assert!(faults.is_empty(), "{} faults:\n{lines}", faults.len());
}

/// Long names that differ only near their ends.
fn similar_names(group: &NameGroup) -> String {
    format!(
        "{0}-prod-fra-01..02, {0}-prod-ams-01..{1}",
        group.key,
        group.defaults.len().clamp(1, overlay::MOST_NAMES - 2)
    )
}

/// The state's digest, and the exact bits of each readout.
fn results(player: &dyn Player) -> (u64, Vec<(&'static str, Option<u64>)>) {
    let readouts = player.readouts();
    let values = readouts.iter().map(|readout| (readout.key, readout.value.map(f64::to_bits)));
    (player.digest(), values.collect())
}

/// Compares a run that has the default names (`ours`) with one that has an author's (`named`). The
/// new names must fit, and no default name may be left anywhere.
fn faults_of(ours: &mut dyn Player, named: &mut dyn Player, parts: Parts) -> Vec<String> {
    let groups = ours.name_groups();
    let mut faults = Vec::new();
    let mut said = words_around_picture(named);
    for screen in SCREENS {
        let view = View { follow: ours.followed(), parts, ..screen.view() };
        let before = ours.scene(&view);
        let after = named.scene(&view);
        let mut found: Vec<_> = draw::legible::first_overlap(&after).into_iter().collect();
        if missing_labels(&after).len() > missing_labels(&before).len() {
            found.push(format!("no room for {:?}", missing_labels(&after)));
        }
        for group in &groups {
            let names = (0..group.defaults.len())
                .filter_map(|index| named.overlay().names.get(group.key, index));
            let short = ShortNames::of(names.collect());
            for (index, default) in group.defaults.iter().enumerate() {
                let is_drawn = |form| texts(&after).iter().any(|text| has_word(text, form));
                if texts(&before).contains(default) && !short.forms(index).any(is_drawn) {
                    found.push(format!("the name in place of “{default}” is not drawn"));
                }
            }
        }
        faults.extend(found.iter().map(|fault| format!("at {} px, {fault}", screen.width)));
        said.extend(texts(&after));
        said.extend(after.hits().map(|(_, hit)| hit.label.clone()));
    }
    // A name such as “A” or “orders” is also an ordinary word.
    let is_telling =
        |name: &&str| name.len() > 1 && name.contains(|c: char| c.is_uppercase() || c.is_numeric());
    let defaults =
        groups.iter().flat_map(|group| &group.defaults).map(String::as_str).filter(is_telling);
    for word in defaults.chain(ours.shop_words().iter().copied()) {
        let text =
            said.iter().find(|text| has_word(text, word) || has_word(text, &format!("{word}s")));
        faults.extend(text.map(|text| format!("“{word}” is still in “{text}”")));
    }
    faults
}

fn words_around_picture(player: &dyn Player) -> Vec<String> {
    let mut all = vec![player.describe()];
    all.extend(
        player.all_events().iter().flat_map(|event| [event.head.clone(), event.text.clone()]),
    );
    all.extend(player.action_buttons().into_iter().map(|button| button.label));
    all.extend(
        player.followable().into_iter().filter_map(|subject| player.describe_subject(subject)),
    );
    for check in player.checks() {
        if let Verdict::Broken(_, why) = check.verdict {
            all.push(why);
        }
    }
    all.iter().map(|text| prose::plain(text, &[])).collect()
}

fn texts(scene: &Scene) -> Vec<String> {
    let text_of = |shape: &Shape| match shape {
        Shape::Text { text, .. } => Some(text.clone()),
        _ => None,
    };
    scene.shapes().filter_map(text_of).collect()
}

fn missing_labels(scene: &Scene) -> Vec<&str> {
    scene.left_out().filter(|label| !label.is_optional).map(|label| label.words).collect()
}

/// A sign such as “$” counts wherever it stands.
fn has_word(text: &str, word: &str) -> bool {
    let is_sign = !word.contains(char::is_alphanumeric);
    text.match_indices(word).any(|(at, _)| {
        is_sign
            || (!text[..at].ends_with(char::is_alphanumeric)
                && !text[at + word.len()..].starts_with(char::is_alphanumeric))
    })
}
