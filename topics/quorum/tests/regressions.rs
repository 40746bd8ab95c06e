//! Bugs that random walks, soak tests and surveys of settings have found. Each test opens the link
//! that showed the bug.

use sim::time;

/// Anti-entropy that never pauses (`entropy=1`) must not keep the run from ending.
#[test]
fn replicas_that_compare_all_the_time_do_not_hold_the_run_open() {
    let busy = "#/quorum?delay=ymmr&entropy=1&do=0.02s:write(1,x);0.03s:slow(1,100)";
    let (player, complaints) = (quorum::ENTRY.open)(&link::parse(busy).0);
    assert_eq!(complaints, []);
    assert!(player.end() < 10 * time::SECOND, "{} s", player.end() / time::SECOND);
}

/// Operations in a counterexample are found by their links, not by the word “operation”.
#[test]
fn a_client_called_operation_is_not_taken_for_one() {
    let names = explainer::overlay::names_key("clients");
    let address = format!(
        "#/quorum?skew=200&{names}=operation%209&do=10ms:write(2,x);100ms:write(1,x);200ms:read(1,\
         x)&t=0.4"
    );
    let (player, complaints) = (quorum::ENTRY.open)(&link::parse(&address).0);
    assert_eq!(complaints, []);
    let check = player.checks().into_iter().find(|check| check.key == "linearizable").unwrap();
    let explainer::Verdict::Broken(_, why) = check.verdict else {
        panic!("the history is linearizable")
    };
    assert!(why.contains("operation 9’s read ([operation 3](op-3))"), "{why}");
    let event =
        player.events().iter().find(|event| event.head.contains("not linearizable")).unwrap();
    assert!(
        event.text.contains("operation 9’s read returned $8") && !event.text.contains('('),
        "{}",
        event.text
    );
}

/// All text in the picture of a lesson's step, counted from 1.
fn labels_of_step(lesson: &str, number: usize) -> Vec<String> {
    use draw::scene::Shape;
    use teaching::{handout, snapshots};
    let step = teaching::lesson::archive::step_named(&quorum::ENTRY, lesson, number).expect(lesson);
    let scene = snapshots::of_step(
        &mut *handout::explained(&quorum::ENTRY, step),
        step,
        snapshots::Screen::ARTICLE,
    );
    scene
        .shapes()
        .filter_map(
            |shape| if let Shape::Text { text, .. } = shape { Some(text.clone()) } else { None },
        )
        .collect()
}

#[test]
fn both_latency_axes_have_milliseconds_and_a_p99() {
    let labels = labels_of_step("tail", 5);
    assert_eq!(
        ["0 ms", "p99"].map(|label| labels.iter().filter(|text| *text == label).count()),
        [2, 2],
        "{labels:?}"
    );
}

#[test]
fn quorums_are_limited_by_the_replicas_and_replicas_by_the_nodes() {
    let limits = |link| {
        let run = super::runs::run(link);
        ["w", "r", "n"].map(|key| {
            run.setting_limit(run.schema().iter().position(|spec| spec.key == key).unwrap())
        })
    };
    assert_eq!(limits("quorum?nodes=6&n=5"), [Some(5), Some(5), Some(6)]);
    assert_eq!(limits("quorum?nodes=4&n=7"), [Some(4); 3]);
    assert_eq!(limits("quorum?nodes=4&n=7&wl=quorum"), [Some(4), Some(4), None]);
}

#[test]
fn the_description_leaves_out_nodes_that_are_not_drawn() {
    let text = super::runs::run("quorum?nodes=7&n=5&do=0:cut(17)&t=1ms").describe();
    assert!(
        text.contains("E holds") && !text.contains("F holds") && text.contains(": A on one side"),
        "{text}"
    );
}

#[test]
fn writes_and_reads_tolerate_their_own_numbers_of_crashes() {
    let spare = ["write-spare", "read-spare", "spare"]
        .map(|key| super::runs::value_of("quorum?n=5&w=4&r=2", key));
    assert_eq!(spare, [1.0, 3.0, 1.0]);
}
