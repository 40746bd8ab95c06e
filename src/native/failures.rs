//! `native break`: the search for failures, in a terminal.

use super::{links, print_line};
use explainer::faults::{Instruction, Recipe};
use explainer::words::listed;
use failure_search::{Offer, Search, Stage};
use moving_parts::explainers::TOPICS;
use std::io::{Error, Result, Write};

/// Prints a line for each guarantee. What was tried, what a verdict rests on and the remedies go to
/// the standard error.
pub fn search(fragment: &str, kinds: &[&str]) -> Result<()> {
    let mut search = prepare(fragment, kinds)?;
    search.find_counterexamples();
    print_findings(&search)?;
    print_remedies(search);
    Ok(())
}

/// The search on a link's run, with these kinds of faults, or the usual ones if none is given.
fn prepare(fragment: &str, kinds: &[&str]) -> Result<Search> {
    let (link, complaints) = links::parse(fragment);
    let searchable = || TOPICS.iter().filter_map(|topic| Some((topic.entry, topic.faults?)));
    let Some((entry, planner)) = searchable().find(|(entry, _)| entry.meta.slug == link.slug)
    else {
        let topics = listed(&searchable().map(|(entry, _)| entry.meta.slug).collect::<Vec<_>>());
        return Err(Error::other(format!(
            "“{}” has no search for failures; these have one: {topics}",
            link.slug
        )));
    };
    if link.lesson.is_some() && !explainer::revision::names_run(&link) {
        return Err(Error::other(
            "this link names a lesson; open its run in Explore, and use that link",
        ));
    }
    // As on the page, a link that names only the topic opens its first question.
    let link = match questions::of(entry).first() {
        Some(question) if !explainer::revision::names_run(&link) => question.run.clone(),
        _ => link,
    };
    let (run, more) = (entry.open)(&link);
    links::ensure_valid(&[complaints, more].concat())?;
    let input = run.version();
    let kinds = if kinds.is_empty() {
        None
    } else {
        Some(kinds.iter().map(|name| name.to_string()).collect())
    };
    Ok(Search::new(&input, planner, kinds))
}

fn print_findings(search: &Search) -> Result<()> {
    let report = search.report();
    if let Stage::Refused(why) = report.stage {
        return Err(Error::other(why));
    }
    eprintln!("{}", report.setup);
    report.replaced_settings.iter().for_each(|setting| eprintln!("Searched with {setting}"));
    eprintln!("Tried: {}", report.kinds_where(|kind| kind.was_tried).join(", "));
    eprintln!("Not tried: {}", report.kinds_where(|kind| !kind.was_tried).join(", "));
    for finding in &report.findings {
        let link =
            finding.counterexample.as_ref().map(|found| format!(": {}", link::write(&found.link)));
        print_line!("{:20} {}{}", finding.check, finding.verdict(), link.unwrap_or_default());
        let remark = finding.remark();
        if !remark.is_empty() {
            eprintln!("    {remark}");
        }
    }
    Ok(())
}

/// Finishes the search, which looks for remedies last.
fn print_remedies(search: Search) {
    for finding in search.finish().findings {
        let Offer::Remedy(remedy) = finding.offer else { continue };
        eprintln!("A remedy for {}: {}", finding.check, remedy.name);
        let Some(Recipe { instructions, cost, risk }) = remedy.recipe else { continue };
        for instruction in instructions {
            match instruction {
                Instruction::Lines(lines) => eprintln!("{lines}"),
                Instruction::Manual { text, url } => eprintln!("    {text} Manual: {url}"),
            }
        }
        eprintln!("    Cost: {cost}\n    At worst: {risk}");
    }
}
