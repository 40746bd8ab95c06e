//! Links that people have saved in posts, slides and bookmarks must open in every later version,
//! and show the same run. A topic's `tests/released_links.txt` has both ends of each setting, every
//! action, comparisons and imported data. It only grows. Each link is
//! opened as the app wrote it, with `v=1`, even if the list leaves that out.

mod record;
mod steps;

pub use steps::{every_released_step_keeps_its_run_and_its_question, is_released_step};

use crate::files;
use crate::steps::open;
use explainer::{Player, Registration, Verdict, revision};
use record::{Record, Values};
use sim::digest;
use teaching::handout;
use teaching::lesson::archive;

const LINKS: &str = "tests/released_links.txt";
/// The values that each link shows, as a `Record`.
const RUNS: &str = "tests/released_runs.txt";
const MOST_REPORTED: usize = 40;

/// The recorded links, and after them those that are still to be recorded.
fn links(topic: &Registration) -> Vec<String> {
    let slug = topic.entry.meta.slug;
    let mut all: Vec<String> = files::read(topic, LINKS).lines().map(String::from).collect();
    let mut wanted = Vec::new();
    for spec in open(topic, "").0.schema() {
        let (min, max) = spec.range();
        wanted.extend([min, max].map(|value| format!("{}={}", spec.key, spec.write(value))));
    }
    for link in wanted.iter().map(|query| format!("#/{slug}?{query}")) {
        if !all.contains(&link) {
            all.push(link);
        }
    }
    all
}

/// A value may change only together with a `Correction` that touches its link, so that the page
/// tells the reader. `UPDATE_GOLDEN` alone approves no changed value.
pub fn released_links_open_and_show_the_same_values(topic: &Registration) {
    let links = links(topic);
    let corrections = topic.entry.meta.corrections;
    let recorded = Record::read(&files::read(topic, RUNS));
    let mut current = Record { corrections: corrections.len(), ..Record::default() };
    let new_corrections =
        corrections.get(recorded.corrections..).expect("a released correction has been removed");
    let mut faults = Vec::new();
    for (number, text) in (1..).zip(&links) {
        let link = link::parse(text).0;
        match values_of(topic, text) {
            Ok(values) if values.is_empty() => {}
            Ok(values) => {
                if !new_corrections.iter().any(|correction| correction.affects(&link)) {
                    faults.extend(
                        recorded.changes(number, &values).map(|change| format!("{text}: {change}")),
                    );
                }
                current.runs.insert(number, values);
            }
            Err(why) => faults.push(format!("{text}: {why}")),
        }
    }
    let command = files::update_command(topic, "released");
    assert!(
        faults.is_empty(),
        "{} faults in released links:\n{}\n\
         If the model was wrong, add a `Correction` that touches these links \
         (docs/testing.md), and run: {command}\n\
         If no release has these links or values yet, restore {RUNS} from the last release, and \
         run the same.",
        faults.len(),
        faults[..faults.len().min(MOST_REPORTED)].join("\n"),
    );
    files::assert_approved(topic, LINKS, &(links.join("\n") + "\n"), "released");
    // A new readout or check is no change. It is recorded with the next update.
    if files::is_updating() {
        return files::write(topic, RUNS, &current.write());
    }
    let is_complete = new_corrections.is_empty() && current.runs.keys().eq(recorded.runs.keys());
    assert!(is_complete, "{RUNS} lacks a link or a correction. Run: {command}");
}

/// Opens a link, and returns what it shows, or why it is broken. A link to a lesson's step has no
/// values, because `steps` checks it.
fn values_of(topic: &Registration, text: &str) -> Result<Values, String> {
    let (link, mut complaints) = link::parse(text);
    if let Some((slug, number)) = &link.lesson
        && archive::step_named(topic.entry, slug, *number).is_none()
    {
        return Err("its step does not exist".into());
    }
    let is_only_a_step =
        link.lesson.is_some() && !revision::names_run(&link) && link.versus.is_none();
    if is_only_a_step && complaints.is_empty() {
        return Ok(Values::new());
    }
    let (mut player, more) = (topic.entry.open)(&link);
    complaints.extend(more);
    if !complaints.is_empty() {
        return Err(format!("{complaints:?}"));
    }
    let actions_done = player.link().actions.len();
    if actions_done != link.actions.len() {
        return Err(format!("{actions_done} of {} actions were done", link.actions.len()));
    }
    let mut values = Values::new();
    if let Some(settings) = link.versus.as_ref().filter(|settings| !settings.is_empty()) {
        add_run(&mut *second_run(&*player, settings)?, "vs.", &mut values);
    }
    if link.lesson.is_none() {
        add_run(&mut *player, "", &mut values);
    }
    Ok(values)
}

/// The other run of a comparison: the same link with these settings changed.
fn second_run(
    first: &dyn Player,
    settings: &[(String, String)],
) -> Result<Box<dyn Player>, String> {
    let mut link = first.link();
    for (key, value) in settings {
        if let Some(why) = first.parameter_error(key, value) {
            return Err(why);
        }
        link.parts.retain(|(known, _)| known != key);
        link.parts.push((key.clone(), value.clone()));
    }
    Ok(first.open_beside(&link).0)
}

/// Adds the moments of a run's events, and its results at the link's moment (`t.NAME`) and at the
/// end (`NAME`).
fn add_run(player: &mut dyn Player, prefix: &str, values: &mut Values) {
    let moments: Vec<_> = player.all_events().iter().map(|event| event.at).collect();
    values.insert(format!("{prefix}#events"), format!("{:016x}", digest(&moments)));
    if player.now() > 0 {
        add_results(player, &format!("{prefix}t."), values);
    }
    player.seek(player.end());
    add_results(player, prefix, values);
}

/// Adds each readout's number, exact and as shown, and each check's verdict (`NAME?`). Words may
/// change.
fn add_results(player: &mut dyn Player, prefix: &str, values: &mut Values) {
    handout::refine(player);
    for readout in player.readouts() {
        values.insert(
            format!("{prefix}{}", readout.key),
            record::readout(readout.value, &readout.text),
        );
    }
    for check in player.checks() {
        let verdict = match check.verdict {
            Verdict::Holds => "holds".into(),
            Verdict::Broken(at, _) => format!("broken@{at}"),
        };
        values.insert(format!("{prefix}{}?", check.key), verdict);
    }
}
