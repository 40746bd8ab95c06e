//! How pasted texts are recognised and read as documents.

use explainer::Fit;
use search::REGISTRATION;

#[test]
fn lines_tables_and_json_are_told_apart() {
    for (text, expected) in [
        ("Wait, then retry\nStop, then start", "2 documents, one in each"),
        ("title\nRed fig\nRipe pear", "2 documents"),
        ("text,label\nRed fig,positive\nPear,negative", "text: column 1"),
        (
            "name,photo\nFig,https://example.org/fig\nPear,https://example.org/pear",
            "text: column 1",
        ),
        ("[{\"text\":\"Red fig\"},{\"text\":\"Ri", "cut off"),
    ] {
        let (answer, _) =
            parsers::paste::import_report(&REGISTRATION, "documents", text.as_bytes());
        assert!(answer.contains(expected), "{text}: {answer}");
    }
}

#[test]
fn only_suitable_texts_fit() {
    for (text, expected) in [
        ("id,body\n1,Backups run every night", Fit::Likely),
        ("Drain the node before an upgrade", Fit::No),
        (
            "Drain the node before an upgrade\n\
             Backups run every night\n\
             Rotate the keys once a year",
            Fit::Possible,
        ),
        ("HTTP/1.1 200 OK\nAge: 4\nVary: *", Fit::No),
        ("time,latency\n1.5,20\n2.5,31", Fit::No),
    ] {
        assert_eq!((REGISTRATION.imports[0].fit)(text), expected, "{text}");
    }
}
