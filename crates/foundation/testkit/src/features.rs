//! Some invariants are about a feature that only some topics have. A topic lists its features in
//! `suite!`, so that it gets no test with nothing to check.

use crate::files;
use crate::steps::open;
use explainer::Registration;
use teaching::snapshots::first_view;

/// The topic's features, in alphabetical order.
pub fn of(topic: &Registration) -> Vec<&'static str> {
    let (empty, _) = open(topic, "");
    let first = first_view(topic.entry);
    let has_files = |folder| !files::list(files::path(topic, folder)).is_empty();
    let all = [
        ("agreement", !files::read(topic, "agreement.txt").trim().is_empty()),
        ("form", empty.form().is_some()),
        ("imports", !topic.imports.is_empty()),
        ("notepad", !empty.text_label().is_empty()),
        ("own_names", !first.name_groups().is_empty() || first.has_shop()),
        ("pastes", has_files("tests/pastes")),
        ("real_names", !first.real_names().is_empty()),
        ("recordings", has_files("tests/truth")),
        ("script", !topic.entry.meta.first_link().actions.is_empty()),
        ("studies", !empty.studies().is_empty()),
        // A form has its own verdict, so its topic needs neither ranked results nor questions.
        ("summary", first.form_label().is_empty()),
    ];
    all.into_iter().filter(|(_, is_present)| *is_present).map(|(name, _)| name).collect()
}

pub fn assert_all_are_listed(topic: &Registration, listed: &[&str]) {
    let present = of(topic);
    assert!(listed == present, "in tests/main.rs, write features: [{}]", present.join(", "));
}

/// Defines the test of one feature.
#[doc(hidden)]
#[macro_export]
macro_rules! test_of_feature {
    (agreement) => {
        $crate::test_of_invariant!(agreement::every_agreement_has_its_test);
    };
    (form) => {
        $crate::test_of_invariant!(
            forms::any_sequence_of_commands_survives_its_link_and_can_be_undone
        );
    };
    (imports) => {
        $crate::test_of_invariant!(pastes::all_findings_about_pastes_are_well_formed);
    };
    (notepad) => {
        $crate::test_of_invariant!(random::a_calculator_accepts_any_text);
    };
    (own_names) => {
        $crate::test_of_invariant!(overlay::own_names_replace_ours_and_change_no_result);
    };
    (pastes) => {
        $crate::test_of_invariant!(pastes::all_pastes_have_their_approved_answers);
    };
    (real_names) => {
        $crate::test_of_invariant!(what_if::every_real_name_leads_to_a_setting_that_matters);
    };
    (recordings) => {
        $crate::test_of_invariant!(agreement::the_recorded_answers_have_been_counted);
    };
    (script) => {
        $crate::test_of_invariant!(what_if::every_slider_keeps_the_experiment_of_the_first_view);
    };
    (studies) => {
        $crate::test_of_invariant!(general::studies_resume_from_found_results);
    };
    (summary) => {
        $crate::test_of_invariant!(answers::the_first_view_has_ranked_results);
        $crate::test_of_invariant!(explore::no_control_of_a_question_teaches_the_opposite);
        $crate::test_of_invariant!(explore::every_released_question_and_chart_still_opens);
    };
}
