//! The plan for “Try to break it”, which injects random faults into short runs with the user's
//! settings, in search of one that breaks a guarantee.
//!
//! `episodes` has the faults, `guarantees` what is judged, `remedies` the changes that may restore
//! a guarantee, and `recipes` the lines that apply them in each client.

mod episodes;
mod guarantees;
mod recipes;
mod remedies;
mod wording;

use crate::client::Client;
use crate::settings::{Acks, Action, OffsetReset, Setting, Settings};
use episodes::Episodes;
use explainer::faults::{Move, Plan, settings_of};
use explainer::pasted::Pasted;
use explainer::words::count;
use explainer::{Event, Millis, Player, Seconds};
use sim::SECOND;

/// In records a second. More would make the search slow.
const HIGHEST_RATE: u32 = 50;
/// Producers write for two broker sessions and this many seconds, which covers two failovers in a
/// row.
const EXTRA_PRODUCTION: u64 = 12;
/// Producers have to find added partitions before they stop.
const LONGEST_METADATA_AGE: Seconds = Seconds(15);
/// Without acks=all, a crash loses the records that are on their way to the followers. On a faster
/// network, random crashes seldom meet one.
const SHORTEST_LATENCY: Millis = Millis(20);
const USUAL_REPLICAS: usize = 3;

pub fn plan(run: &dyn Player) -> Result<Plan, String> {
    let settings: Settings = settings_of(run);

    // The search changes these settings, so that its runs are short and faults meet records.
    let mut workload_settings = vec![
        Setting::ProductionTime
            .to(Seconds(2 * settings.broker_session_timeout.0 + EXTRA_PRODUCTION)),
        Setting::Rate.to(settings.rate.min(HIGHEST_RATE)),
        Setting::SideBySide.to(settings.for_single_run().side_by_side),
    ];
    if settings.reset == OffsetReset::Latest && settings.metadata_max_age > LONGEST_METADATA_AGE {
        workload_settings.push(Setting::MetadataMaxAge.to(LONGEST_METADATA_AGE));
    }
    if settings.acks != Acks::All && settings.network_latency < SHORTEST_LATENCY {
        workload_settings.push(Setting::NetworkLatency.to(SHORTEST_LATENCY));
    }

    Ok(Plan {
        setup: setup(&settings, run.has_own_data()),
        workload_settings,
        guarantees: guarantees::all(&settings, Pasted::of(run).as_ref()),
        // The producers write by themselves.
        workload: Vec::new(),
        operations: 0,
        faults: Episodes { run, settings: &settings }.kinds(),
        most_faults: 5,
        window: 3 * SECOND..9 * SECOND,
        sentence,
    })
}

/// One line that sums up what is judged.
fn setup(settings: &Settings, is_pasted: bool) -> String {
    let client = if settings.client == Client::Unknown {
        "Unknown client"
    } else {
        settings.client.release()
    };
    let replicas = count(settings.replicas(), "replica");
    let cluster = if is_pasted { "your group" } else { &replicas };
    format!(
        "{client}, {cluster}, {}, {}",
        settings.acks.property(),
        guarantees::commits_in_words(settings)
    )
}

/// Explains a move of a run that has broken a guarantee.
fn sentence(step: &Move, _events: &[Event]) -> String {
    let label = &step.label;
    match link::call::read(&step.action) {
        Ok(Action::Fail(_)) => {
            format!("Broker {label}. It no longer takes, copies or acknowledges records.")
        }
        Ok(Action::Repair(_)) => {
            format!("Broker {label}, with only the records from before its crash.")
        }
        Ok(Action::Wipe(number)) => {
            format!("Broker B{number} loses its disk, and every record on it.")
        }
        Ok(Action::Replace(_)) => format!("Broker {label} with a new, empty disk."),
        Ok(Action::Crash(_)) => {
            format!("{label}. The next reader will begin at the committed offset.")
        }
        Ok(Action::Hang(_, seconds)) => {
            format!("{label} for {seconds} s, so the group takes the partitions away.")
        }
        Ok(Action::Slow(_, seconds)) => format!("{label}: one record takes {seconds} s longer."),
        Ok(Action::Rate(rate)) => format!("{label} to {} a second.", count(rate, "record")),
        Ok(Action::Grow(_, more)) => {
            format!("The topic gets {}, without a committed offset.", count(more, "new partition"))
        }
        _ => format!("{label}."),
    }
}
