//! What the lessons of this topic must keep to, besides the laws.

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
    for at in steps(&crate::REGISTRATION) {
        let ended = at.ended();
        if let Some(ask) = &at.step.ask
            && let Some(answer) = shown_value(&*ended, ask.readout)
        {
            let earlier = before
                .filter(|_| at.number > 1)
                .and_then(|player| shown_value(&*player, ask.readout));
            assert_ne!(
                shown_value(&*at.begun(), ask.readout),
                Some(answer.clone()),
                "{}: with the question",
                at.place
            );
            assert_ne!(earlier, Some(answer), "{}: before the question", at.place);
        }
        before = Some(ended);
    }
}

#[test]
fn the_ruler_keeps_every_earlier_answer_and_hides_the_open_one() {
    let mut answers = Vec::new();
    for at in steps(&crate::REGISTRATION) {
        let Some(ask) = at.step.ask.as_ref().filter(|_| at.step.parts.contains(&"ruler")) else {
            continue;
        };
        let flagged = |mut player: Box<dyn Player>, answers: &[String]| {
            let view = at.view(&*player, (802.0, 586.0, 14.0));
            let scene = player.scene(&view);
            let shows = |time: &str| {
                scene
                    .shapes()
                    .any(|it| matches!(it, Shape::Text { text, .. } if text.ends_with(time)))
            };
            answers.iter().filter(|time| shows(time)).count()
        };
        answers
            .push(ask.correct_answer(&at.ended().readouts()).unwrap().shown.replace('\u{a0}', " "));
        assert_eq!(flagged(at.begun(), &answers), answers.len() - 1, "{}", at.place);
        assert_eq!(flagged(at.ended(), &answers), answers.len(), "{}", at.place);
    }
    assert_eq!(answers.len(), crate::guess::ASKED.len());
}
