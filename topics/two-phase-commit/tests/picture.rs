//! What the picture shows.

use super::runs::run;
use draw::scene::Shape;
use explainer::{Parts, View};

#[test]
fn percolator_has_timestamps_only_on_request() {
    let mut player =
        run("two-phase-commit?spread=constant&protocol=percolator&timeout=400&t=365ms");
    for (parts, record) in [(Parts::NONE, "use new"), (Parts::ALL, "8: data at 7")] {
        let scene = player.scene(&View { parts, ..View::sized(1_000.0, 700.0) });
        assert_eq!(
            scene
                .shapes()
                .filter(|shape| matches!(shape, Shape::Text { text, .. } if text == record))
                .count(),
            3
        );
    }
}

#[test]
fn what_follows_a_crash_leaves_a_trace() {
    for (protocol, crash, trace) in [
        ("1pc&databases=2", "told-one", "its timer ran out"),
        ("paxos", "voted", "new leader"),
        ("paxos", "answered", "D2 carries on"),
    ] {
        let has_trace = |more: &str| {
            let mut player = run(&format!(
                "two-phase-commit?spread=constant&timeout=400&protocol={protocol}{more}&t=900ms"
            ));
            let scene = player.scene(&View { parts: Parts::ALL, ..View::sized(1_000.0, 700.0) });
            scene.shapes().any(|shape| matches!(shape, Shape::Text { text, .. } if text == trace))
        };
        assert!(has_trace(&format!("&crash={crash}")) && !has_trace(""), "{trace}");
    }
}
