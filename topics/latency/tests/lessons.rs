//! Checks that the lessons of this topic do not give away their answers, and that a table agrees
//! with its pictures.

use draw::scene::Shape;
use explainer::Player;
use teaching::handout;
use teaching::lesson::alternatives::cell_text;
use teaching::snapshots::{self, Screen};
use testkit::steps::steps;
use testkit::tier;

/// The calculator shows its results at once. So neither a step with a question nor the step before
/// it may show the answer.
#[test]
fn no_request_tells_an_answer_before_the_question() {
    let shown_value = |player: &dyn Player, key: &str| {
        let shown = player
            .readouts()
            .into_iter()
            .find(|readout| readout.key == key && !readout.label.is_empty());
        shown.map(|readout| (readout.text, readout.unit))
    };
    let mut before: Option<Box<dyn Player>> = None;
    for lesson_step in steps(&latency::REGISTRATION) {
        let ended = lesson_step.ended();
        if let Some(ask) = &lesson_step.step.ask
            && let Some(answer) = shown_value(&*ended, ask.readout)
        {
            let earlier = match before {
                Some(player) if lesson_step.step.name.0 > 1 => shown_value(&*player, ask.readout),
                _ => None,
            };
            assert_ne!(
                shown_value(&*lesson_step.begun(), ask.readout),
                Some(answer.clone()),
                "{}: with the question",
                lesson_step.place
            );
            assert_ne!(earlier, Some(answer), "{}: before the question", lesson_step.place);
        }
        before = Some(ended);
    }
}

#[test]
fn the_ruler_keeps_every_earlier_answer_and_hides_the_open_one() {
    let mut answers = Vec::new();
    for lesson_step in steps(&latency::REGISTRATION) {
        let Some(ask) =
            lesson_step.step.ask.as_ref().filter(|_| lesson_step.step.parts.contains(&"ruler"))
        else {
            continue;
        };

        // How many of the answers are drawn on the ruler.
        let flagged = |mut player: Box<dyn Player>, answers: &[String]| {
            let view = lesson_step.view(&*player, (802.0, 586.0, 14.0));
            let scene = player.scene(&view);
            let shows = |time: &str| {
                scene
                    .shapes()
                    .any(|shape| matches!(shape, Shape::Text { text, .. } if text.ends_with(time)))
            };
            answers.iter().filter(|time| shows(time)).count()
        };
        answers.push(
            ask.correct_answer(&lesson_step.ended().readouts())
                .unwrap()
                .shown
                .replace('\u{a0}', " "),
        );
        assert_eq!(
            flagged(lesson_step.begun(), &answers),
            answers.len() - 1,
            "{}",
            lesson_step.place
        );
        assert_eq!(flagged(lesson_step.ended(), &answers), answers.len(), "{}", lesson_step.place);
    }
    assert_eq!(answers.len(), latency::guess::ASKED.len());
}

/// A cell is read when sampling has finished. A row's picture has the same digits from its first
/// frame on, and wherever it repeats them.
#[test]
fn each_row_of_a_table_has_the_numbers_of_its_picture() {
    let entry = &latency::ENTRY;
    let mut compared_rows = 0;
    for step in steps(&latency::REGISTRATION).map(|lesson_step| lesson_step.step) {
        let Some(table) = step.alternatives() else { continue };
        let cases = [("20", false), ("20", true), ("1", false), ("100", false)];
        for (servers, has_fault) in tier::sample(cases) {
            let mut attempt = step.attempt();
            attempt.set("servers", servers);
            table.switch_fault(has_fault, &mut attempt.link, &step.link());
            for (index, row) in table.rows.iter().enumerate() {
                let cells = table.cells(entry, index, &attempt);
                let cells: Vec<_> =
                    cells.iter().map(|cell| cell_text(cell).replace('\u{a0}', " ")).collect();
                let place = format!("{}, {servers} reads, fault {has_fault}: {cells:?}", row.label);

                let (mut run, _) = (entry.open)(&table.link_of_row(index, &attempt));
                let labels = |run: &mut dyn Player| -> Vec<String> {
                    let scene = snapshots::of_step(run, step, Screen::DESK);
                    let text_of = |shape: &Shape| match shape {
                        Shape::Text { text, .. } => Some(text.clone()),
                        _ => None,
                    };
                    scene.shapes().filter_map(text_of).collect()
                };
                let drawn = labels(&mut *run);
                handout::refine(&mut *run);
                assert_eq!(drawn, labels(&mut *run), "{place}");

                let [median, p99, _] = cells.as_slice() else { panic!("{place}") };
                let mut expected = vec![format!("median {median}"), format!("p99 {p99}")];
                if drawn.iter().any(|label| label.starts_with("typically")) {
                    expected.push(format!("typically {median}"));
                }
                if drawn.iter().any(|label| label.starts_with("reads")) {
                    expected.push(format!("{median} / {p99}"));
                }
                for label in expected {
                    assert!(drawn.contains(&label), "{place}: no “{label}” in {drawn:?}");
                }
                compared_rows += 1;
            }
        }
    }
    assert!(compared_rows > 0);
}
