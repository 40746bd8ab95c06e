//! Runs the shared test of the search for failures, which looks for actions that break a check.

#[test]
fn the_search_finds_the_known_answers() {
    testkit::failures::the_search_finds_the_known_answers(&quorum::REGISTRATION);
}
