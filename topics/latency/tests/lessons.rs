//! Checks that the lessons of this topic do not give away their answers.

use draw::scene::Shape;
use explainer::Player;
use testkit::steps::steps;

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
    for lesson_step in steps(&crate::REGISTRATION) {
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
    for lesson_step in steps(&crate::REGISTRATION) {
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
    assert_eq!(answers.len(), crate::guess::ASKED.len());
}
