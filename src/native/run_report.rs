//! `native tell`: runs the simulation of a link, and prints what happens as text.

use super::{lessons, links, print_line};
use explainer::{Entry, Player, Verdict, revision};
use link::{Complaint, Link};
use moving_parts::state::second_run;
use sim::time;
use std::io::{self, Write};
use teaching::{Step, handout, lesson::archive};

/// Prints any errors in the fragment, and for each run its warnings, its events, and its final checks
/// and readouts. Fails after that if the fragment has errors.
pub fn print(fragment: &str) -> io::Result<()> {
    let (link, mut complaints) = links::parse(fragment);
    let entry = links::topic(&link.slug)?;
    let (link, earlier_model) = revision::opened(entry.meta, &link);
    if let Some(line) = earlier_model {
        print_line!("{line}");
    }

    let mut player = match named_step(entry, &link, &mut complaints) {
        // As on the page, a link with a run of its own shows that run, and not the step's.
        Some(step) if !revision::names_run(&link) => {
            let player = handout::explained(entry, step);
            print_line!("{}", lessons::words(step, &handout::quoted(entry, step, &*player)));
            print_tables(entry, step)?;
            player
        }
        _ => {
            let (mut player, more) = (entry.open)(&link);
            complaints.extend(more);
            player.seek(link.at.unwrap_or(player.end()));
            player
        }
    };

    let second = link.versus.clone().map(|wanted| second_run(&*player, wanted, &mut complaints));
    for complaint in &complaints {
        print_line!("! {}: {}", complaint.part, complaint.why);
    }
    print_run(&mut *player);
    if let Some(mut second) = second {
        print_line!("Compared with {}", link::write(&second.link()));
        print_run(&mut *second);
    }
    links::ensure_valid(&complaints)
}

fn print_run(player: &mut dyn Player) {
    for limit in player.simulator_limits() {
        print_line!("Limit: {limit}");
    }
    for caveat in player.caveats() {
        print_line!("Note: {caveat}");
    }
    print_events_and_checks(player);
    while player.refine() {}
    print_text_and_readouts(player);
}

/// Prints a step's table of alternatives, and then the same with its fault.
fn print_tables(entry: &Entry, step: &Step) -> io::Result<()> {
    let Some(table) = step.alternatives() else { return Ok(()) };
    let mut attempt = step.attempt();
    print_line!("{}", table.markdown(entry, &attempt));
    if let Some(fault) = &table.fault {
        table.switch_fault(true, &mut attempt.link, &step.link());
        print_line!("{}:\n{}", fault.label, table.markdown(entry, &attempt));
    }
    Ok(())
}

/// The lesson's step that a link names. Adds a complaint if there is no such step.
fn named_step(
    entry: &Entry,
    link: &Link,
    complaints: &mut Vec<Complaint>,
) -> Option<&'static Step> {
    let (slug, number) = link.lesson.as_ref()?;
    let step = archive::step_named(entry, slug, *number);
    if step.is_none() {
        let why = "this lesson or step does not exist, so the link opens without it";
        complaints.push(Complaint::new(format!("lesson={slug}.{number}"), why));
    }
    step
}

fn print_events_and_checks(player: &dyn Player) {
    let moment = |at| time::label(at, player.meta().pace);
    for event in player.events() {
        print_line!("{:>12}  {} {}", moment(event.at), event.head, event.text);
    }
    for check in player.checks() {
        match check.verdict {
            Verdict::Holds => match player.pending_reason(&check) {
                Some(why) => print_line!("  pending {:20} {}: {why}", check.key, check.claim),
                None => print_line!("  holds   {:20} {}", check.key, check.claim),
            },
            Verdict::Broken(at, why) => {
                print_line!("  BROKEN  {:20} {}: {why}", check.key, moment(at));
            }
        }
    }
}

/// Prints each line of a calculator's text with its result, and then the run's readouts.
fn print_text_and_readouts(player: &mut dyn Player) {
    let page = player.annotated_text();
    for (index, line) in page.text.split('\n').enumerate() {
        let note = player.line_details(index).unwrap_or_default();
        let fault = note.error.as_ref().map_or(String::new(), |fault| format!("✗ {}", fault.why));
        let doubt = note.doubt.as_ref().map_or(String::new(), |doubt| format!(" ? {doubt}"));
        print_line!("  | {line}  → {} [{}] {}{fault}{doubt}", note.result, note.short, note.rough);
    }
    for readout in player.readouts() {
        print_line!("  {:20} {} {} ({})", readout.key, readout.text, readout.unit, readout.label);
    }
}
