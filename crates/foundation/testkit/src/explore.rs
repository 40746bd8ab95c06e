//! What must hold for the questions of Explore.

use crate::screen::assert_none;
use crate::{files, tier};
use explainer::Registration;
use explainer::lesson::library;
use questions::review::Review;
use questions::{Question, strip};
use std::collections::BTreeSet;

/// The questions and charts that links and figures may name, one in each line. The list only grows.
const RELEASED: &str = "tests/released_questions.txt";

fn questions_of(topic: &Registration) -> &'static [Question] {
    let text = library::questions(topic.entry).expect("the topic needs a questions.md");
    questions::parse(text, topic.entry.meta.slug).expect("questions.md").leak()
}

/// Every button and setting has an answer, and every chart has the shape that its author has
/// declared and agrees with the picture.
pub fn no_control_of_a_question_teaches_the_opposite(topic: &Registration) {
    let entry = topic.entry;
    let offered: Vec<&Question> =
        questions_of(topic).iter().filter(|question| question.successor.is_none()).collect();
    assert!(!offered.is_empty());
    if let Some(folder) = strip::folder_for(entry) {
        // `cargo xtask sheet --questions` wants pictures, and no checks.
        let _ = std::fs::remove_dir_all(&folder);
        for question in offered {
            strip::write(&folder, entry, question).expect("a strip");
        }
        return;
    }

    let mut faults = Vec::new();
    for question in tier::sample(offered) {
        let mut review = Review::of(entry, question);
        question.charted_settings().for_each(|setting| review.check_chart(setting));
        faults.extend(review.faults);
    }
    assert_none(faults);
}

pub fn every_released_question_and_chart_still_opens(topic: &Registration) {
    let all = questions_of(topic);
    let mut names = BTreeSet::new();
    for question in all {
        let charts = question.settings.iter().filter(|setting| setting.has_chart());
        names.extend(
            charts.map(|setting| question.chart_name(setting)).chain([question.name.into()]),
        );
        if let Some(successor) = question.successor {
            let is_offered =
                all.iter().any(|other| other.name == successor && other.successor.is_none());
            assert!(
                is_offered,
                "“{}” is replaced by “{successor}”, which Explore does not offer",
                question.name
            );
        }
    }
    let released = files::read(topic, RELEASED);
    let gone = released.lines().filter(|name| !names.contains(*name));
    assert_none(
        gone.map(|name| format!("“{name}” is gone; retire it as docs/questions.md says")).collect(),
    );

    let list: String = names.iter().map(|name| format!("{name}\n")).collect();
    if files::is_updating() {
        std::fs::write(files::path(topic, RELEASED), list).expect("a file");
    } else {
        assert!(
            list == released,
            "there are new questions or charts; run: {}",
            files::update_command(topic, "released_question")
        );
    }
}
