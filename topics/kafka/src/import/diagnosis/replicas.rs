//! Fits the run that demonstrates a known error to the pasted replication factor.
//!
//! A run is the query of a link, such as `copies=!3&min-isr=!2&do=2s:fail(1);2s:fail(3)`. `copies`
//! is the replication factor. A value with `!` holds whatever the paste says, and one without gives
//! way to a pasted value.

use crate::settings::{Setting, Settings};
use parsers::configuration::Configuration;

/// The brokers in the order in which they fail. The second one is the group's coordinator.
const FAILURE_ORDER: [usize; 5] = [1, 3, 4, 5, 2];

/// `run` is from `errors.tsv`, where it has one or three replicas. `None` if the paste states no
/// replication factor.
pub fn fitted(run: &str, configuration: &Configuration<Settings>) -> Option<String> {
    let _stated = configuration.pasted(Setting::ReplicationFactor)?;
    let settings = &configuration.settings;
    let replicas = settings.replication_factor;

    // The first partition is on the first brokers.
    let failures = |count: usize| {
        let failing = FAILURE_ORDER.iter().filter(|broker| **broker <= replicas).take(count);
        let actions: Vec<String> = failing.map(|broker| format!("2s:fail({broker})")).collect();
        actions.join(";")
    };

    let run = if run.contains("copies=!1") {
        // The error needs all replicas to fail.
        run.replace("copies=!1", "copies=1").replace("2s:fail(1)", &failures(replicas))
    } else if replicas == 1 {
        // The other errors about replicas need a follower.
        run.into()
    } else if run.contains("min-isr=!2") {
        // Just enough brokers fail to leave fewer than the minimum in sync.
        let minimum = settings.min_in_sync.clamp(2, replicas);
        let run = run
            .replace("copies=!3", "copies=3")
            .replace("min-isr=!2", &format!("min-isr=!{minimum}"));
        run.replace("2s:fail(1);2s:fail(3)", &failures(replicas - minimum + 1))
    } else {
        run.replace("copies=!3", "copies=3")
    };
    Some(if replicas > settings.brokers { format!("brokers={replicas}&{run}") } else { run })
}
