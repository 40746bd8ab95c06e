//! Rules of the reader that have many cases.

use explainer::Fit;
use proximity::REGISTRATION;

#[test]
fn each_text_gets_its_answer() {
    for (text, expected) in [
        (
            "name\tspot\nA\tPOINT Z (151.25 -33.5 4)\nB\tPOINT Z (151.25 -33.5 4)",
            "2 places, the first at 33.5° S, 151.25° E",
        ),
        (
            "name\tspot\nA\tPoint(151.25 -33.5)\nB\tPoint(151.25 -33.5)",
            "2 places, the first at 33.5° S, 151.25° E",
        ),
        (
            "name\tspot\nA\t-33.5,151.25\nB\t-33.5,151.25",
            "2 places, the first at 33.5° S, 151.25° E",
        ),
        (
            "name\tspot\nA\t[151.25, -33.5]\nB\t[151.25, -33.5]",
            "2 places, the first at 33.5° S, 151.25° E",
        ),
        (
            "name\tspot\nA\t33.5° S, 151.25° E\nB\t33.5° S, 151.25° E",
            "2 places, the first at 33.5° S, 151.25° E",
        ),
        (
            "name\tspot\nA\tPier Road (-33.5, 151.25)\nB\tPier Road (-33.5, 151.25)",
            "2 places, the first at 33.5° S, 151.25° E",
        ),
        ("name;lng_lat\nA;9.5,45.5\nB;9.6,45.6", "45.5° N"),
        ("lat,lon\n0,0\n1,2", "unknown"),
    ] {
        let (answer, _) = parsers::paste::import_report(&REGISTRATION, "places", text.as_bytes());
        assert!(answer.contains(expected), "{text}: {answer}");
    }
}

#[test]
fn only_suitable_texts_fit() {
    for (text, expected) in [
        ("lat,lon\n1.5,2.5", Fit::Likely),
        ("POINT (1 2)", Fit::Likely),
        ("1.5,2.5\n1.6,2.7", Fit::Possible),
        ("HTTP/1.1 200 OK\nAge: 4\nVary: *", Fit::No),
        ("time,latency\n1.5,20\n2.5,31", Fit::No),
    ] {
        assert_eq!((REGISTRATION.imports[0].fit)(text), expected, "{text}");
    }
}
