//! The options of the frame, which come before the `#` in an address.

use link::frame;

/// The queries in the addresses of embedded figures, presentations and handouts.
const FRAMES: &[&str] = &[
    "?embed",
    "?embed&controls=all",
    "?embed&controls=none",
    "?embed&controls=play,scrub,step,speed,restart,actions,caption,lesson,settings,figures,checks,\
     charts,text,title",
    "?embed&theme=dark&accent=0072b2",
    "?embed&theme=light&accent=%23a04000&fit",
    "?embed&theme=auto&steps=2-5&autoplay&loop",
    "?embed&steps=3&autoplay=0&loop=0&fit=0",
    "?present",
    "?speaker",
    "?handout",
];

#[test]
fn every_released_way_to_show_the_page_is_understood() {
    for query in FRAMES {
        let (_, bad) = frame::read(query);
        assert!(bad.is_empty(), "{query}: {bad:?}");
    }
}

#[test]
fn bad_inputs_in_the_query_have_their_messages() {
    for (query, message) in [
        ("theme=pink", "write light, dark or auto"),
        (
            "controls=play,fly",
            "there is no control “fly”: the controls are play, scrub, step, speed, restart, \
             actions, caption, lesson, settings, figures, checks, charts, text, title",
        ),
        (
            "accent=red;background:url(x)",
            "write a colour as six hexadecimal digits, such as 0072b2",
        ),
        (
            "steps=5-2",
            "write one step, such as 3, or a range from low to high, such as 2-5; the first step \
             is 1",
        ),
        (
            "steps=0",
            "write one step, such as 3, or a range from low to high, such as 2-5; the first step \
             is 1",
        ),
    ] {
        assert_eq!(
            frame::read(&format!("?embed&{query}")).1,
            [link::Complaint::new(query, message)]
        );
    }
}
