//! The search for failures.

#[test]
fn the_search_finds_the_known_answers() {
    testkit::failures::the_search_finds_the_known_answers(&crate::REGISTRATION);
}
