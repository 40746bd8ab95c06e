//! Compares the digests of many runs with those in a topic's `tests/digests.txt`. A browser test
//! compares the page's digests with the same file, so both agree bit for bit, on every machine.

use crate::files;
use crate::steps::{open, steps};
use explainer::{Kind, Player, Registration};

pub fn every_run_has_its_recorded_digest(topic: &Registration) {
    let mut lines = String::new();
    for text in links(topic) {
        let (link, _) = link::parse(&text);
        let (run, _) = (topic.entry.open)(&link);
        lines += &format!("{text} {:016x}\n", run.digest());
    }
    files::assert_approved(topic, "tests/digests.txt", &lines, "digests");
}

/// Links to the end of every lesson step; those in `tests/unusual_links.txt`, if a topic has cases
/// that no lesson covers; and links that combine the options of its settings.
fn links(topic: &Registration) -> Vec<String> {
    let slug = topic.entry.meta.slug;
    let mut all = Vec::new();
    for at in steps(topic) {
        let (mut link, _) = link::parse(&format!("#/{slug}?{}", at.step.state));
        link.at = Some(at.step.end().max(at.begun().now()));
        all.push(link::write(&link));
    }
    all.extend(files::read(topic, "tests/unusual_links.txt").lines().map(String::from));
    // Each combination of options gets the same script: the first and the third button.
    let (first, _) = open(topic, "");
    let act = |at: u32, i: usize| {
        first.action_buttons().get(i).map(|button| format!("{at}s:{}", button.act))
    };
    let acts: Vec<String> = [act(1, 0), act(4, 2)].into_iter().flatten().collect();
    all.extend(
        choices(&*first)
            .iter()
            .map(|pair| format!("#/{slug}?{pair}&seed=11&do={}&t=4.7", acts.join(";"))),
    );
    let mut known = std::collections::BTreeSet::new();
    all.retain(|text| known.insert(text.clone()));
    all
}

/// Query strings that pair each option of the first `Choice` setting with each option of every
/// other applicable `Choice` setting.
fn choices(player: &dyn Player) -> Vec<String> {
    let specs = player.schema();
    let options_of = |i: usize| match specs.get(i).map(|spec| &spec.kind) {
        Some(Kind::Choice(all)) => *all,
        _ => &[],
    };
    let Some(first) = (0..specs.len()).find(|i| !options_of(*i).is_empty()) else {
        return Vec::new();
    };
    let mut out = Vec::new();
    for (nth, (name, _)) in options_of(first).iter().enumerate() {
        let head = format!("{}={name}", specs[first].key);
        let (trial, _) =
            player.open_beside(&link::parse(&format!("#/{}?{head}", player.meta().slug)).0);
        let rest: Vec<usize> = (first + 1..specs.len())
            .filter(|i| !options_of(*i).is_empty() && trial.setting_matters(*i))
            .collect();
        // In explainers built on `flow`, traffic does not depend on the first `Choice` setting, so
        // only its first option is paired with the other settings.
        if rest.is_empty() || (nth > 0 && !player.shared_parameters().is_empty()) {
            out.push(head);
            continue;
        }
        for i in rest {
            out.extend(
                options_of(i).iter().map(|(value, _)| format!("{head}&{}={value}", specs[i].key)),
            );
        }
    }
    out
}
