//! The rules that diagnose one machine's `ntpq -p`. People paste it because ntpd has selected no
//! *peer* (time server), or because the clock is wrong although it has.

use super::peer::{Machine, Peer};
use crate::import::answer::{
    CHECK_RIVALS, CHECK_UPSTREAM, STEP_RISK, distance, high_stratum, span,
};
use explainer::own_data::{Finding, Located, Rule};
use explainer::words::count;

pub const RULES: &[Rule<Machine>] = &[
    unsynchronised_clock,
    far_off,
    poor_source,
    disagreement,
    missed_polls,
    jitter,
    silent_servers,
    unknown_error,
];

/// ntpd steps a clock with a larger offset, in microseconds.
const STEP_THRESHOLD: f64 = 128e3;
/// ntpd gives up at a larger offset, in microseconds.
const PANIC_THRESHOLD: f64 = 1e9;
const LARGE_JITTER: f64 = 10e3;
/// A source that has missed this many polls is unreliable.
const MANY_POLLS: u32 = 3;
/// Values of `refid` that say why a server gives no time.
const KISS_CODES: [(&[&str], &str); 5] = [
    (&["DENY", "RSTR"], "A server denies access, as its restrict lines can"),
    (&["RATE"], "A server refuses because it is asked too often"),
    (&["AUTH", "CRYP", "NKEY", "NTSN"], "Authentication with a server fails"),
    (&["STEP"], "No server has answered since the clock was stepped"),
    (&["DNS"], "The name of a server is not resolved"),
];

fn unsynchronised_clock(machine: &Machine) -> Option<Finding> {
    let head = match machine.selected() {
        None => "The clock is not synchronised, so its error has no bound.",
        Some(peer) if peer.is_own_clock() => {
            "The machine follows its own clock (LOCAL), so its error has no bound."
        }
        Some(peer) if !peer.gives_time() => {
            "The selected source no longer answers, so the error has no bound."
        }
        Some(_) => return None,
    };

    let cells = machine
        .peers
        .iter()
        .flat_map(|peer| ["refid", "reach", "offset"].map(|column| peer.at(column)));
    let finding = Finding::fault(head).because(evidence(&machine.peers) + ".").on(cells).check(
        "`ntpq -c associations` shows whether each server is reached and accepted. In `ntpq -c \
         'rv ASSID'`, flash and rootdisp say why one is rejected.",
    );
    if !machine.peers.iter().any(|peer| peer.gives_time() && peer.ahead.abs() > PANIC_THRESHOLD) {
        return Some(finding);
    }

    let choice = "Whether to let ntpd step the clock (its option -g), once you know that the \
                  server is right.";
    Some(finding.decision(
        choice,
        STEP_RISK,
        "https://www.ntp.org/documentation/4.2.8-series/clock/",
    ))
}

/// The likely reason why ntpd follows none of its servers.
fn evidence(peers: &[Peer]) -> String {
    let offsets: Vec<_> =
        peers.iter().filter(|peer| peer.gives_time()).map(|peer| peer.ahead).collect();
    let extreme = |pick: fn(f64, f64) -> f64| offsets.iter().copied().reduce(pick);
    let Some((least, most)) = extreme(f64::min).zip(extreme(f64::max)) else {
        let kiss = KISS_CODES
            .iter()
            .find(|(codes, _)| peers.iter().any(|peer| codes.contains(&&*peer.refid)));
        let otherwise = if peers.iter().any(Peer::is_server) {
            "No server gives it the time: UDP port 123 may be blocked, or the servers are not \
             synchronised"
        } else {
            "No server is listed: ntp.conf has none, or DNS fails"
        };
        return kiss.map_or(otherwise, |(_, cause)| cause).into();
    };

    let nearest = least.abs().min(most.abs());
    if most - least > STEP_THRESHOLD.max(nearest / 2.0) {
        return format!("Its servers disagree by {}", span(most - least));
    }
    let servers = if offsets.len() == 1 {
        "only server that answers".into()
    } else {
        count(offsets.len(), "server")
    };
    let cause = if nearest > PANIC_THRESHOLD {
        "That is more than ntpd corrects by itself"
    } else if peers.iter().any(|peer| peer.gives_time() && peer.reach == u8::MAX) {
        "ntpd rejects the answers, often because a server admits a large error"
    } else {
        "After a start, ntpd needs some minutes to select a server"
    };
    format!("It is about {} the {servers}. {cause}", distance(least.midpoint(most)))
}

fn far_off(machine: &Machine) -> Option<Finding> {
    let source = machine.source().filter(|source| source.ahead.abs() > STEP_THRESHOLD)?;
    let finding = Finding::risk(format!(
        "The clock is {} off, although ntpd has a source.",
        span(source.ahead)
    ))
    .because("By default, ntpd makes the clock jump if more than 128 ms persist.")
    .check(CHECK_RIVALS);
    Some(finding.on([source.at("offset")]))
}

fn poor_source(machine: &Machine) -> Option<Finding> {
    let source = machine.source()?;
    if !source.has_local_reference() {
        return high_stratum(Located { value: source.stratum, at: source.at("st") });
    }
    let finding =
        Finding::risk("The source follows its own clock, so its time can be wrong by any amount.");
    Some(finding.check(CHECK_UPSTREAM).on([source.at("refid")]))
}

fn disagreement(machine: &Machine) -> Option<Finding> {
    let source = machine.source()?;
    let gap = |peer: &Peer| (peer.ahead - source.ahead).abs();
    // The tally code `x` marks a falseticker, but may also be the first letter of a name.
    let tolerance = |peer: &Peer| if peer.remote.starts_with('X') { 0.0 } else { STEP_THRESHOLD };
    let disagrees = |peer: &&Peer| {
        peer.gives_time() && gap(peer) > tolerance(peer).max(peer.delay.midpoint(source.delay))
    };
    let others = machine.peers.iter().filter(disagrees);
    let widest = others.clone().map(gap).reduce(f64::max)?;
    let servers = count(others.clone().count(), "other server");
    let finding =
        Finding::risk(format!("The source differs from {servers} by up to {}.", span(widest)));
    Some(finding.check(CHECK_UPSTREAM).on(others.chain([source]).map(|peer| peer.at("offset"))))
}

fn missed_polls(machine: &Machine) -> Option<Finding> {
    let source = machine.source()?;
    // Leading zeros may be polls from before ntpd started.
    let missed = source.reach.count_zeros() - source.reach.leading_zeros();
    let finding = Finding::risk(format!("The source has missed {missed} of its last 8 polls."));
    (missed >= MANY_POLLS)
        .then(|| finding.check("`ping SERVER` shows packet loss.").on([source.at("reach")]))
}

fn jitter(machine: &Machine) -> Option<Finding> {
    let limit = machine.estimate()?.bound.max(LARGE_JITTER);
    let source = machine.source().filter(|source| source.jitter > limit)?;
    let finding = Finding::risk("The clock or the network is unsteady.");
    Some(
        finding
            .because(format!("The measurements scatter by {}.", span(source.jitter)))
            .quoting(source.at("jitter")),
    )
}

fn silent_servers(machine: &Machine) -> Option<Finding> {
    let silent: Vec<_> = machine
        .peers
        .iter()
        .filter(|peer| peer.is_server() && !peer.gives_time())
        .map(|peer| peer.at("reach"))
        .collect();
    let finding =
        Finding::note(format!("No time comes from {}.", count(silent.len(), "listed server")));
    (machine.source().is_some() && !silent.is_empty()).then(|| finding.on(silent))
}

fn unknown_error(machine: &Machine) -> Option<Finding> {
    let coded = if machine.has_coded_refids {
        "Its refid is not judged, so it may follow its own clock."
    } else {
        ""
    };
    machine.source().map(|_| {
        Finding::limit("The source’s own error comes on top; “ntpq -p” does not show it.")
            .because(coded)
    })
}
