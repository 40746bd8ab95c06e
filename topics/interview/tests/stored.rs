//! Tests that interviews which were saved in format 1 still open as they were.
//!
//! `format_1.txt` has a block for each: its link's query, and then a line for each question with
//! its answer. It was written by the last version that had no other format, and is never updated.

use explainer::form::Control;
use interview::model::facts::Facts;
use interview::model::goals::Goal;
use interview::model::problem::Problem;
use interview::model::question::Question;
use interview::model::versions;

#[test]
fn a_stored_interview_has_the_same_questions_and_answers() {
    for stored in include_str!("format_1.txt").split("\n\n") {
        let (query, exchanges) = stored.split_once('\n').unwrap();
        for query in [query, query.trim_start_matches("record=1&")] {
            let (player, complaints) = testkit::steps::open(&interview::REGISTRATION, query);
            assert!(
                complaints.is_empty() && link::write(&player.link()).contains("record=1&"),
                "{query}"
            );
            let form = player.form().unwrap();
            assert!(form.commands().iter().all(|command| command.key != "step/decide"));
            let Some(Control::Menu(menu)) =
                form.controls.iter().find(|control| matches!(control, Control::Menu(_)))
            else {
                panic!("{query} has no questions")
            };
            assert_eq!(menu.len(), 18);
            for exchange in exchanges.lines() {
                assert!(menu.iter().any(|button| button.label == exchange), "{query}: {exchange}");
            }
        }
    }
}

#[test]
fn a_stored_interview_gets_no_new_goal_or_question() {
    assert!(
        !Goal::all(&Facts::new(Problem::Tickets, 1, versions::rules_of("1").unwrap()))
            .contains(&Goal::SoldOnce)
    );
    assert!(Question::read("dive", versions::rules_of("1").unwrap()).is_err());
}
