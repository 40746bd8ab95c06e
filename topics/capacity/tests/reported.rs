//! The right results of pastes that were once misread.

use estimate::{Sheet, shown};

#[test]
fn reported_pastes_have_their_right_results() {
    let samples = testkit::pastes::samples(&capacity::REGISTRATION, "capacity");
    for (name, line, expected) in [
        ("spare-servers", 2, "95"),
        ("units-from-names", 2, "9,259 messages/s"),
        ("units-from-names", 3, "400 GB/day"),
        ("in-as-a-word", 5, "91 B"),
    ] {
        let (_, bytes) = samples.iter().find(|(sample, _)| sample == name).unwrap();
        let (sheet, _) = Sheet::read_notes(str::from_utf8(bytes).unwrap());
        let result = shown(&sheet, line).map(|result| result.text().replace('\u{a0}', " "));
        assert_eq!(result.as_deref(), Some(expected), "{name}");
    }
}
