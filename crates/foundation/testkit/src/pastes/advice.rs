//! Checks the form of the advice in findings about pasted data. A risky step, such as a restart,
//! must be presented as the user's decision, after a check, and with a link to its procedure.
//! Whether it is right and harmless, only somebody who reads the approved answers can tell.

use super::is_sentence;
use crate::released::is_released_step;
use explainer::own_data::{Advice, Finding, Rank};
use parsers::paste::Answer;

/// A sentence that begins with one of these prescribes what must be a decision.
const RISKY_VERBS: [&str; 15] = [
    "Restart",
    "Reboot",
    "Kill",
    "Wipe",
    "Delete",
    "Drop",
    "Flush",
    "Truncate",
    "Promote",
    "Decommission",
    "Repair",
    "Rebuild",
    "Rebalance",
    "Defragment",
    "Reset",
];

pub fn faults(answer: &Answer) -> Vec<String> {
    let findings = answer.result.iter().flat_map(|imported| &imported.findings);
    let describe = |finding: &Finding| {
        let fault = fault(finding, answer.lesson(finding))?;
        Some(format!("“{}” {fault}", finding.head))
    };
    findings.filter_map(describe).collect()
}

fn fault(finding: &Finding, lesson: Option<&str>) -> Option<&'static str> {
    let texts: Vec<_> =
        finding.advice.iter().flat_map(Advice::labelled_texts).map(|(_, text)| text).collect();
    let mut sentences =
        texts.iter().copied().chain([&*finding.reason]).flat_map(|text| text.split(". "));
    let procedures: Vec<_> = finding.advice.iter().filter_map(Advice::procedure).collect();
    let begins_with_check = matches!(finding.advice.first(), Some(Advice::Check(_)));
    let first_word_is_risky =
        |sentence: &str| sentence.split(' ').next().is_some_and(|word| RISKY_VERBS.contains(&word));

    if !texts.iter().all(|text| is_sentence(text)) {
        Some("has advice without a full stop")
    } else if sentences.any(first_word_is_risky) {
        Some("prescribes a risky step; name it as a decision")
    } else if !procedures.iter().all(|url| url.starts_with("https://")) {
        Some("has a decision without the URL of a procedure")
    } else if !procedures.is_empty() && !begins_with_check {
        Some("has a decision without a check before it")
    } else if finding.rank == Rank::Fault && finding.advice.is_empty() {
        Some("is a fault without a check or a remedy")
    } else if lesson.is_some_and(|step| !step_exists(step)) {
        Some("links to a step that does not exist")
    } else {
        None
    }
}

/// `address` looks like `quorum/majority.2`.
fn step_exists(address: &str) -> bool {
    address.split_once('/').is_some_and(|(topic, step)| is_released_step(topic, step))
}

#[test]
fn a_risky_step_must_be_a_decision_after_a_check() {
    let down = || Finding::fault("It is down.");
    let deciding = |finding: Finding| {
        finding.decision("Whether to restart it.", "Data loss.", "https://example.org")
    };
    let good = deciding(down().check("`ping` shows whether it runs."));
    assert_eq!(fault(&good, Some("kafka/order.1")), None);
    assert!(fault(&good, Some("kafka/order.99")).is_some());
    for bad in [down(), down().remedy("Wait. Restart it."), deciding(down())] {
        assert!(fault(&bad, None).is_some(), "{bad:?}");
    }
}
