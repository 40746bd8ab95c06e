use crate::{Notation, Unit};

#[test]
fn reads_what_a_person_has_typed() {
    // In this field, "m" means minutes. The standard units need no entry.
    let notation = Notation::typed(&[("m", Unit::MINUTE)]);
    assert_eq!(notation.value("1m 30s", Unit::SECOND), Some(90.0));
    assert_eq!(notation.value("5 MB", Unit::SECOND), None);

    let rate = notation.parse("1.2k requests/s").unwrap();
    assert_eq!(rate.in_unit(Unit::PER_SECOND), Some(1_200.0));
    assert_eq!(rate.noun, Some("requests"));

    let error = notation.parse("many").unwrap_err();
    assert_eq!(error.to_string(), "“many” is not a number");
}
