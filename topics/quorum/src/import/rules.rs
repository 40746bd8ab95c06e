//! The rules that judge pasted delays. Each returns a finding for the user if it applies: about
//! lost pings, a doubtful unit, spikes, or how long a request would wait for its replicas.

use super::measured::Measured;
use super::{grouped_ms, percentile};
use explainer::own_data::{Finding, Rule};
use explainer::words::number;

/// A delay of this many medians is a spike.
const SPIKE_RATIO: u32 = 4;
const ENOUGH_FOR_P99: usize = 100;
/// Two of three independent delays are below the quantile p with probability 3p² − 2p³. With this
/// p, that is 99%.
const TWO_OF_THREE_QUANTILE: f64 = 0.9411;
/// All three are below it with probability p³. With this p, that is 99%.
const ALL_THREE_QUANTILE: f64 = 0.99666;

pub const RULES: &[Rule<Measured>] =
    &[losses, like_seconds, cut_off, spikes, waiting, line_numbers, round_trips];

fn losses(delays: &Measured) -> Option<Finding> {
    let head = if delays.lost_percent >= 100.0 {
        "One run of ping lost 100% of its packets. The delays come only from the other lines."
    } else if delays.loss.is_some() {
        "Some pings got no reply, which the percentiles do not show."
    } else {
        "The numbers of the pings have a gap, so replies are lost, late or not pasted."
    };
    Some(
        Finding::risk(head)
            .on([delays.loss.or(delays.gap)?])
            .because(
                "Over TCP, a lost packet becomes a long delay, because it has to be sent again.",
            )
            .check(
                "`mtr -r HOST` shows where the loss begins. Loss at one hop that later hops lack \
                 is only a limit on its replies.",
            ),
    )
}

fn like_seconds(delays: &Measured) -> Option<Finding> {
    (delays.like_seconds == delays.all.len()).then(|| {
        Finding::risk("These numbers were read as milliseconds.")
            .on_field("Delay")
            .remedy("If they are seconds, as curl prints them, write “seconds” above them.")
    })
}

fn cut_off(delays: &Measured) -> Option<Finding> {
    delays.has_more.then(|| Finding::note("The text after 1,000,000 delays was not read."))
}

fn spikes(delays: &Measured) -> Option<Finding> {
    let median = percentile(&delays.all, 0.5).filter(|median| *median > 0)?;
    let spikes = delays.all.iter().filter(|delay| **delay / median >= SPIKE_RATIO).count();
    let slowest = format!("The slowest took {} ms.", grouped_ms(delays.slowest.value));
    let finding = match spikes {
        0 => return None,
        1 if delays.is_first_slowest => Finding::note("Only the first delay stands out.").because(
            slowest
                + " It may include setting up: an address lookup, a connection or a cold cache.",
        ),
        _ => Finding::risk(format!(
            "{} of the delays took at least {SPIKE_RATIO} times the median.",
            number(spikes)
        ))
        .because(slowest),
    };
    Some(finding.on([delays.slowest.at]))
}

/// Estimates the 99th percentile of waiting for two of three replicas, and for all three.
fn waiting(delays: &Measured) -> Option<Finding> {
    let ms_at_quantile = |share| percentile(&delays.all, share).map(grouped_ms);
    if delays.all.len() < ENOUGH_FOR_P99 {
        return Some(
            Finding::note(format!(
                "The delays range from {} to {} ms.",
                grouped_ms(*delays.all.first()?),
                ms_at_quantile(1.0)?
            ))
            .because("With fewer than 100, the 99th percentile is just the slowest one.")
            .on([delays.slowest.at]),
        );
    }
    Some(
        Finding::note(format!(
            "Of three such delays, two are over within {} ms in 99% of cases.",
            ms_at_quantile(TWO_OF_THREE_QUANTILE)?
        ))
        .on_field("Delay")
        .because(format!(
            "Waiting for all three takes up to {} ms as often, if they are independent.",
            ms_at_quantile(ALL_THREE_QUANTILE)?
        )),
    )
}

fn line_numbers(delays: &Measured) -> Option<Finding> {
    delays.has_line_numbers.then(|| Finding::note("The first column was taken for line numbers."))
}

fn round_trips(delays: &Measured) -> Option<Finding> {
    delays.is_ping.then(|| {
        Finding::limit("These are round trips, so one message takes only about half as long.")
    })
}
