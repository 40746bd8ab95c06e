//! The number beside a server is either its weight, or how many keys it was found to have.

use super::{Server, Servers};
use crate::import::{UNEVEN_RATIO, whole_percent};
use explainer::own_data::{Finding, Text};
use explainer::words::quantity;
use link::shorten;
use parsers::records::{Guess, Picker, Sample};

/// The headings and units of measured numbers.
pub const COUNTS: [&str; 6] = ["keys", "count", "items", "entries", "requests", "hits"];
const LARGEST_USUAL_WEIGHT: f64 = 100.0;

/// What the paste says about its numbers.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Numbers {
    #[default]
    Weights,
    Unnamed,
    Counts,
}

/// Asks if large numbers have no name. Weights tend to be round, as percentages and megabytes are.
pub fn are_counts(servers: &Servers, text: &Text) -> bool {
    if servers.numbers != Numbers::Unnamed || servers.weights().all(|it| it <= LARGEST_USUAL_WEIGHT)
    {
        return servers.numbers == Numbers::Counts;
    }
    let are_round = servers.weights().all(|it| it % 50.0 == 0.0 || it % 64.0 == 0.0);
    let guess = Guess::asking_if(
        true,
        usize::from(!are_round),
        "Are these numbers weights, or measured keys?",
    );
    let mut picker = Picker::new(&Sample::of(&[]), text);
    text.interpretation.borrow_mut().format = "a list";
    picker.option("numbers", vec!["weights".into(), "measured keys".into()], guess) == 1
}

/// Gives all servers the same weight, and returns how evenly their counts were spread.
pub fn take(servers: &mut Servers, text: &Text) -> Option<Finding> {
    let finding = balance(&servers.all);
    servers.list = Default::default();
    for server in std::mem::take(&mut servers.all) {
        let line = server.at.line;
        servers.add(Server { weight: 1.0, ..server }).unwrap_or_else(|why| text.reject(line, why));
    }
    finding
}

fn balance(all: &[Server]) -> Option<Finding> {
    let fullest =
        all.iter().filter(|it| it.weight > 0.0).max_by(|a, b| a.weight.total_cmp(&b.weight))?;
    let share = fullest.weight / all.iter().map(|it| it.weight).sum::<f64>();
    let ratio = share * all.len() as f64;
    let name = shorten(&fullest.name);
    let head = format!(
        "{name} has {} of the total, {} times an even share.",
        whole_percent(share),
        quantity(ratio)
    );
    let finding = if ratio < UNEVEN_RATIO {
        Finding::note(head)
    } else {
        Finding::risk(head)
            .because(
                "With equal weights and many keys, the usual cause is too few virtual nodes. If \
                 these are requests, one hot key can do the same.",
            )
            .check(
                "The client's configuration shows the weights, and how many points each server \
                 has on the ring.",
            )
    };
    Some(finding.on([fullest.at]).lesson("hash-ring/vnodes.1"))
}
