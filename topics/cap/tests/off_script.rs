//! What the user sees after leaving the script of the first view.

use super::runs::texts;

#[track_caller]
fn assert_says(query: &str, words: &str) {
    let all = texts(&format!("cap?{query}")).join(" ").replace('\u{a0}', " ");
    assert!(all.contains(words), "“{words}” is not in: {all}");
}

#[test]
fn the_note_follows_a_request_among_automatic_ones() {
    assert_says(
        "traffic=on&spread=constant&do=1200ms:write(1,x)&t=1280ms",
        "Client 1 asks to write x=",
    );
    assert_says("traffic=on&spread=constant&do=1200ms:write(1,x)&t=1330ms", "after 120 ms");
}

#[test]
fn a_later_crash_does_not_change_what_a_request_waited_for() {
    assert_says("spread=constant&do=0:write(1,x);500ms:crash(1)", "120 ms for a majority");
}

#[test]
fn only_a_tested_guarantee_has_a_tick() {
    for (actions, untested) in [
        ("0:cut(3)", 2),
        ("0:read(1,x)", 0),
        ("0:read(3,x);10ms:cut(3);20ms:write(1,x);30ms:read(1,x)", 2),
        ("0:cut(3);20ms:write(1,x);30ms:read(3,x)", 0),
    ] {
        let texts = texts(&format!("cap?design=anywhere&spread=constant&do={actions}&t=200ms"));
        assert_eq!(texts.iter().filter(|text| *text == "?").count(), untested, "{actions}");
    }
}
