//! The sets of tests that run more often than all of them.

use std::str::FromStr;

use anyhow::{Error, Result, bail};

#[derive(Clone, Copy)]
pub enum Suite {
    /// The main uses. These tests pass on the development build, which has no prerendered HTML,
    /// service worker, stills or single file.
    Quick,
    /// What only the release build can show: split modules, offline use, and optimised code.
    Release,
    All,
}

const QUICK: &[&str] = &[
    // Arriving
    "smoke::the_front_page_leads_to_an_article_and_a_deeper_chapter",
    "smoke::survives_any_fragment",
    // The six headline topics
    "ring::a_join_has_a_caption_figures_and_a_link",
    "ring::a_server_is_dragged_along_the_ring_and_off_it",
    "ring::bad_links_name_their_parts",
    "ring::everything_by_keyboard",
    "ring::fits_a_phone",
    "store::a_write_and_a_read_have_captions_and_a_link",
    "quorum::dragging_the_bar_of_w_makes_the_read_stale",
    "kafka::a_join_has_events_and_a_diagram",
    "kafka::a_lesson_asks_and_answers_from_the_run",
    "cache::a_read_is_a_miss_and_then_a_hit",
    "cache::a_comparison_has_both_strips",
    "calculator::a_request_is_built_by_pressing_places",
    "calculator::sliders_and_sheet_are_one_text",
    "calculator::mistakes_are_marked_and_kept",
    "calculator::a_request_is_typed_in_the_first_view",
    "what_if::skipped_actions_come_back_with_the_old_value",
    "questions::a_question_opens_before_its_story_and_the_main_button_plays_it",
    "questions::the_charted_slider_moves_only_the_dot",
    "own_simulation::a_value_beyond_the_range_leaves_the_question_and_one_press_leads_back",
    "plans::the_obvious_order_breaks_and_the_reader_edits_the_other",
    "see_it_run::the_reader_picks_lines_of_their_own_sheet",
    "walks::quorum",
    "leftovers::a_sheet_is_one_item_under_every_question",
    // Learning
    "leftovers::a_figure_comes_alive_as_its_still_shows_it",
    "algorithm::the_rules_follow_the_readers_requests",
    "article::the_first_screen_answers_and_has_one_thing_to_press",
    "article::a_task_is_solved_by_keyboard_and_stays_solved",
    "run_marks::an_article_marks_its_text_without_moving_it",
    "practice::a_wrong_answer_is_run_by_keyboard",
    "pastes::a_calm_answer_lists_its_checks_and_totals",
    "pastes::a_risky_step_is_a_decision_with_its_procedure",
    // Publishing
    "embed::a_page_with_a_strict_policy",
    "embed::a_plain_iframe_reports_its_height",
    "embed::steps_are_chosen_in_share",
    "export::a_picture_has_the_size_that_was_chosen",
    "figure_files::an_animated_svg_plays_in_an_image_and_rests",
    // Teaching
    "class::a_slide_clicker_drives_the_presentation",
    "own_lessons::a_lesson_is_written_beside_the_picture",
    "own_words::a_question_and_its_answers_are_the_same_everywhere",
    "lectures::a_semester_survives_a_reload_and_a_move_to_another_browser",
    "lectures::a_presentation_starts_anywhere_jumps_and_survives_a_reload",
    "exam::homework_is_answered_and_marked",
    // Keeping work
    "my_work::homework_in_two_tabs_has_both_answers",
    "keeping::a_sheet_that_is_pasted_over_can_be_restored",
    "keeping::two_tabs_that_type_at_once_lose_no_letter",
    "my_work::an_earlier_releases_work_arrives_and_moves_to_another_browser",
];

/// A module's name stands for all of its tests.
const RELEASE: &[&str] = &[
    "smoke",
    "loading",
    "offline",
    "saved",
    "lectures::the_file_for_students_plays_from_a_disk",
    "my_work::the_single_file_asks_before_it_closes_on_an_unsaved_lecture",
    "shared_computer::the_single_file_stores_no_readable_answer_or_secret",
    "clean_urls",
    "algorithm::a_lesson_a_slide_and_a_figure_have_rules_and_source",
    "algorithm::other_figures_load_nothing_for_it",
    "breaking::a_counterexample_is_an_ordinary_link",
    "questions::an_author_puts_a_chart_into_a_figure",
    // These five compute too much for unoptimised code.
    "article::an_essays_table_follows_its_fault_and_its_rows",
    "courses::a_course_leads_from_lesson_to_lesson",
    "front::the_search_works_by_keyboard_and_by_pointer",
    "front::the_first_screen_has_all_in_view_and_each_figure_answers",
    "pastes::a_paste_is_shown_back_and_explained",
    "topics::hash-ring",
    "topics::quorum",
    "topics::kafka",
    "topics::cache",
    "topics::latency",
    "topics::capacity",
];

impl Suite {
    pub fn contains(self, test: &str) -> bool {
        let entries = match self {
            Suite::Quick => QUICK,
            Suite::Release => RELEASE,
            Suite::All => return true,
        };
        entries.iter().any(|entry| names(entry, test))
    }
}

fn names(entry: &str, test: &str) -> bool {
    test == entry || test.split("::").next() == Some(entry)
}

impl FromStr for Suite {
    type Err = Error;

    fn from_str(name: &str) -> Result<Suite> {
        match name {
            "quick" => Ok(Suite::Quick),
            "release" => Ok(Suite::Release),
            "all" => Ok(Suite::All),
            _ => bail!("“{name}” is no suite; choose quick, release or all"),
        }
    }
}

#[test]
fn every_entry_names_a_test() {
    for entry in QUICK.iter().chain(RELEASE) {
        assert!(
            crate::tests::all().any(|test| names(entry, &test.name)),
            "no test is called {entry}"
        );
    }
}
