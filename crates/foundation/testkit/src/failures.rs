//! Compares the search for failures with a topic's `tests/known_failures.txt`, a table of answers
//! from papers and manuals. A row is:
//!
//! ```text
//! SETTINGS | KINDS OF FAULT | ANSWERS | SOURCE
//! ```
//!
//! The kinds are `default`, `none`, or names between commas. Semicolons separate the answers, each
//! of which is `CHECK holds`, `CHECK breaks`, `CHECK breaks unless REMEDY` or
//! `CHECK is not judged`.

use crate::tier;
use explainer::{Registration, Verdict};
use failure_search::{Counterexample, Finding, Offer, RUNS, Report, Search, Stage};
use link::Link;

const MOST_STEPS: usize = 8;

/// With `--nocapture`, prints each counterexample. `ROW=text` selects the rows that contain that
/// text.
pub fn the_search_finds_the_known_answers(topic: &Registration) {
    let file = explainer::topic_folder(topic.entry.meta.slug).join("tests/known_failures.txt");
    let table = std::fs::read_to_string(file).expect("a table of known answers");
    let rows = table.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let rows = match std::env::var("ROW") {
        Ok(text) => rows.filter(|row| row.contains(&text)).collect::<Vec<_>>(),
        Err(_) => tier::sparse_sample(rows).collect::<Vec<_>>(),
    };
    assert!(!rows.is_empty(), "the table has no such row");
    let wrong: Vec<_> = rows.into_iter().flat_map(|row| wrong_answers(topic, row)).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn wrong_answers(topic: &Registration, row: &str) -> Vec<String> {
    let [settings, kinds, answers, source] = row.split('|').map(str::trim).collect::<Vec<_>>()[..]
    else {
        panic!("a row has four cells: {row}");
    };
    assert!(!source.is_empty(), "a row names its source: {row}");
    println!("\n{settings} | {kinds}");
    let report = search(topic, settings, kinds, answers.contains(" unless "));
    for finding in &report.findings {
        println!(
            "  {}: {} (run {}); {:?}",
            finding.check,
            finding.verdict(),
            finding.runs,
            finding.offer
        );
        if let Some(counterexample) = &finding.counterexample {
            assert_minimal_and_replayable(topic, finding.check, counterexample);
        }
    }

    // “Holds” means little if a kind of fault was never tried.
    if answers.contains(" holds") {
        let idle = report.kinds_where(|kind| kind.is_allowed && !kind.was_tried);
        assert!(
            idle.is_empty() || report.findings.iter().all(|finding| finding.runs < RUNS),
            "{row}: {idle:?} never happened"
        );
    }
    let found: Vec<_> = report.findings.iter().flat_map(true_answers).collect();
    let wrong =
        answers.split(';').map(str::trim).filter(|answer| !found.iter().any(|said| said == answer));
    wrong
        .map(|answer| format!("{settings} | {kinds}: expected “{answer}”, found {found:?}"))
        .collect()
}

fn search(topic: &Registration, settings: &str, kinds: &str, needs_remedies: bool) -> Report {
    let kinds = match kinds {
        "default" => None,
        "none" => Some(Vec::new()),
        names => Some(names.split(',').map(|name| name.trim().into()).collect()),
    };
    let (run, complaints) =
        (topic.entry.open)(&link::parse(&format!("#/{}?{settings}", topic.entry.meta.slug)).0);
    assert_eq!(complaints, []);
    let mut search =
        Search::new(&run.version(), topic.faults.expect("the topic declares its faults"), kinds);
    if !needs_remedies {
        search.find_counterexamples();
        return search.report();
    }
    let report = search.finish();
    assert_eq!(report.stage, Stage::Done);
    report
}

/// Every answer, in the table's notation, that this finding bears out.
fn true_answers(
    Finding { check, basis, runs, counterexample, offer, .. }: &Finding,
) -> Vec<String> {
    match (counterexample, offer) {
        (None, _) if !basis.is_judged() => vec![format!("{check} is not judged")],
        (None, _) if *runs == RUNS => vec![format!("{check} holds")],
        (None, _) => vec![format!("{check} was checked in {runs} runs only")],
        (_, Offer::Remedy(remedy)) => {
            vec![format!("{check} breaks"), format!("{check} breaks unless {}", remedy.name)]
        }
        _ => vec![format!("{check} breaks")],
    }
}

fn assert_minimal_and_replayable(topic: &Registration, check: &str, found: &Counterexample) {
    let fragment = link::write(&found.link);
    println!("    {fragment}");
    found.steps.iter().for_each(|step| println!("    [{}] {}", step.what.label, step.sentence));
    println!("    {}", found.why);
    let is_broken = |link: &Link| {
        let (run, _) = (topic.entry.open)(link);
        run.checks().iter().any(|found| found.key == check && found.verdict != Verdict::Holds)
    };
    let link = link::parse(&fragment).0;
    assert_eq!((topic.entry.open)(&link).1, [], "{fragment}");
    assert!(is_broken(&link), "{fragment} does not show the failure");
    assert!(found.steps.len() <= MOST_STEPS, "{fragment} is too long to retell");
    for index in 0..link.actions.len() {
        let mut shorter = link.clone();
        shorter.actions.remove(index);
        assert!(!is_broken(&shorter), "{fragment} does not need step {}", index + 1);
    }
}
