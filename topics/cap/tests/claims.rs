//! Conditional writes: which designs let only one claim succeed.

use super::runs::{broken, value_of};

#[test]
fn only_a_design_with_one_decider_has_one_winner() {
    for (design, winners) in
        [("leader", 1.0), ("chain", 1.0), ("majority", 2.0), ("anywhere", 2.0), ("causal", 2.0)]
    {
        let link = format!("cap?design={design}&do=0s:claim(2,x);0s:claim(3,x)&t=1s");
        assert_eq!(
            (value_of(&link, "answered"), value_of(&link, "written")),
            (2.0, winners),
            "{design}"
        );
        let expected: &[&str] = if winners > 1.0 { &["linearizable", "sequential"] } else { &[] };
        assert_eq!(broken(&link), expected, "{design}");
    }
}

#[test]
fn a_late_claim_is_refused_and_changes_nothing() {
    for design in ["leader", "chain", "majority", "anywhere", "causal"] {
        let link = format!("cap?design={design}&do=0s:claim(1,x);400ms:claim(3,x)&t=1s");
        assert_eq!(
            ["answered", "written", "frankfurt"].map(|key| value_of(&link, key)),
            [2.0, 1.0, 1.0],
            "{design}"
        );
        assert_eq!(broken(&link), [""; 0], "{design}");
    }
}

#[test]
fn a_chain_refuses_only_once_the_tail_has_the_winner() {
    // The refusal takes the short way from head to tail, and the read follows it at once.
    let link = "cap?design=chain&west-europe=10&do=0s:claim(1,x);1ms:claim(3,x);2ms:read(3,x)&t=1s";
    assert_eq!((value_of(link, "answered"), value_of(link, "last-read")), (3.0, 1.0));
    assert_eq!(broken(link), [""; 0]);
}

#[test]
fn lost_and_reordered_messages_never_give_a_leader_or_a_chain_two_winners() {
    let actions =
        "0s:claim(2,x);0s:claim(3,x);70ms:claim(1,x);80ms:read(1,x);80ms:read(3,x);90ms:claim(2,x)";
    for design in ["leader", "chain"] {
        for seed in 1..=40 {
            let link = format!(
                "cap?design={design}&seed={seed}&loss=20&delay=30&spread=exponential&do={actions}&\
                 t=3s"
            );
            assert!(value_of(&link, "written") <= 1.0, "{link}");
            assert!(!broken(&link).contains(&"linearizable"), "{link}");
        }
    }
}
