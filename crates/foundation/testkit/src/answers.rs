//! Checks the run that a topic opens with (its “first view”): every button has a visible effect,
//! whenever it is pressed, and the run has results to compare.

use crate::tier;
use explainer::{Ranked, Registration, View};
use questions::review::answers_soon;
use teaching::snapshots::{Screen, first_view};

pub fn every_button_of_the_first_view_soon_changes_the_picture(topic: &Registration) {
    let mut run = first_view(topic.entry);
    let view = View { parts: run.first_parts(), ..Screen::EXPLORE.view() };
    let mut moments = vec![run.now()];
    moments.extend(tier::sample([run.end(), run.end() / 3, run.end() * 2 / 3]));
    let mut unanswered = Vec::new();
    for moment in moments {
        run.seek(moment);
        for button in run.action_buttons().into_iter().filter(|button| button.subject.is_none()) {
            if let Err(why) = answers_soon(&*run, &button.act, &view) {
                unanswered.push(format!(
                    "“{}” ({}) at {}: {why}",
                    button.label,
                    button.act,
                    sim::time::with_unit(moment)
                ));
            }
        }
    }
    assert!(unanswered.is_empty(), "{}", unanswered.join("\n"));
}

pub fn the_first_view_has_ranked_results(topic: &Registration) {
    let run = first_view(topic.entry);
    let results = run.final_results();
    assert!(
        results.iter().any(|result| result.value.is_some()),
        "`Readouts::RANKING` names no readout of this run"
    );
    for (index, result) in results.iter().enumerate() {
        assert!(
            results[..index].iter().all(|earlier| earlier.name != result.name),
            "two results are called “{}”",
            result.name
        );
        assert!(
            result.name.chars().count() <= Ranked::MOST_LETTERS,
            "“{}” is too long",
            result.name
        );
    }
}
