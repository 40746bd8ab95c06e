//! How pasted ids are recognised, and which findings they get.

use explainer::Fit;
use ids::REGISTRATION;

#[test]
fn order_gaps_and_duplicates_are_reported() {
    for (text, expected) in [
        ("1\n2\n5", "are in ascending"),
        ("7\n8\n1008", "jumps from 8 to 1,008"),
        ("2147483640", "only 7 more ids"),
        ("5\n2\n1", "are in descending"),
        ("9\n8\n6\n7\n5", "not in descending order. The 4th"),
        ("1951337379264471040\n1951337379264466945", "another machine"),
        ("1951337379264462853\n1951337379264462849", "same machine"),
        ("69b000005be07a11c4310002\n69b000005be07a11c4310001", "same process"),
        ("69b000005be07a11c4310001\n69b000005be07a11c4310001", "1 duplicate"),
        ("69b000005be07a11c4310001", "2026-03-10 11:26:56"),
        (
            "69b000005be07a11c4310001 69b000005be07a11c431 69b000005be07a11c4310003",
            "2 ObjectIds.\n1. 1 line",
        ),
        ("[{\"id\":1},{\"id\":2},{\"id\"", "cut off"),
        ("name,page_id\na,1\nb,1\nc,2", "? Is this"),
    ] {
        let (answer, _) = parsers::paste::import_report(&REGISTRATION, "ids", text.as_bytes());
        assert!(answer.contains(expected), "{text}: {answer}");
    }
}

#[test]
fn only_suitable_texts_fit() {
    for (text, expected) in [
        ("69b000005be07a11c4310001", Fit::Likely),
        ("id,name\n1,a\n2,b", Fit::Possible),
        ("HTTP/1.1 200 OK\nAge: 4\nVary: *", Fit::No),
        ("time,latency\n1.5,20\n2.5,31", Fit::No),
    ] {
        assert_eq!((REGISTRATION.imports[0].fit)(text), expected, "{text}");
    }
}
