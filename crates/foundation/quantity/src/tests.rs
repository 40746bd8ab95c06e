use crate::Separators::{DigitsOnly, Plain, Printed, Typed, Ungrouped};
use crate::*;
use proptest::prelude::*;

const TYPED: Notation = Notation::typed(&[]);

#[test]
fn separators_depend_on_the_source() {
    for (text, values) in [
        ("12", [Some(12.0); 5]),
        ("−1.5e3", [None, Some(-1500.0), Some(-1500.0), Some(-1500.0), Some(-1500.0)]),
        ("1,250", [None, None, Some(1.25), Some(1250.0), Some(1250.0)]),
        ("0,125", [None, None, Some(0.125), Some(0.125), Some(0.125)]),
        ("1.200,5", [None, None, None, Some(1200.5), Some(1200.5)]),
        ("1’200.5", [None, None, None, Some(1200.5), Some(1200.5)]),
        ("10 000", [None, None, None, None, Some(1e4)]),
        ("1.000.000", [None, None, None, None, Some(1e6)]),
        ("10,00,000", [None, None, None, None, Some(1e6)]),
    ] {
        let parse = |separators| Number::parse(text, separators).ok().map(|number| number.value);
        assert_eq!([DigitsOnly, Plain, Ungrouped, Printed, Typed].map(parse), values, "{text}");
    }
}

#[test]
fn an_ambiguous_separator_has_two_readings() {
    for (text, value, alternative) in [
        ("1.700", 1.7, Some(1700.0)),
        ("1,700", 1700.0, Some(1.7)),
        ("2,5", 2.5, None),
        ("1min 2,500s", 2560.0, Some(62.5)),
    ] {
        assert_eq!(TYPED.parse(text).unwrap().number, Number { value, alternative }, "{text}");
    }
}

#[test]
fn units_are_converted() {
    for (text, unit, value) in [
        ("2.5k", Unit::ONE, 2500.0),
        ("300000 ms", Unit::SECOND, 300.0),
        ("-1h 30min", Unit::MINUTE, -90.0),
        ("120.ms", Unit::SECOND, 0.12),
        ("8.64 million a day", Unit::PER_SECOND, 100.0),
        ("8 Mbps", Unit::BYTE.per(Unit::SECOND), 1e6),
        ("8 Mb", Unit::BYTE, 1e6),
        ("8 mb", Unit::BYTE, 8e6),
        ("2 GiB", Unit::MEBIBYTE, 2048.0),
        ("25 %", Unit::ONE, 0.25),
    ] {
        assert_eq!(TYPED.value(text, unit), Some(value), "{text}");
    }
    for text in ["5 MB", "5m", "5 secnds", "5/s", "1h 30", "1s 1h"] {
        assert_eq!(TYPED.value(text, Unit::SECOND), None, "{text}");
    }
}

#[test]
fn a_strict_notation_knows_only_its_table() {
    let notation = Notation::strict(&[("m", Unit::MINUTE), ("", Unit::SECOND)]);
    assert_eq!(
        ["1m30", "1min", "1k"].map(|text| notation.value(text, Unit::SECOND)),
        [Some(90.0), None, None]
    );
}

#[test]
fn errors_quote_their_cause() {
    assert_eq!(TYPED.parse("NaN"), Err(Error::NoNumber("NaN")));
    assert_eq!(TYPED.parse("1,2,3 s"), Err(Error::MisplacedSeparator("1,2,3")));
    assert_eq!(TYPED.parse("1e999"), Err(Error::TooLarge("1e999")));
    assert_eq!(TYPED.parse("3 s * 2"), Err(Error::Unexpected("* 2")));
}

proptest! {
    #[test]
    fn grouped_integers_are_exact(number: i64, mark in "[,. ’]") {
        let digits = sim::decimal::with_thousands_separators(&number.to_string());
        prop_assert_eq!(integer(&digits.replace(',', &mark), Typed), Some(number));
    }

    #[test]
    fn conversions_keep_whole_numbers_whole(ms in 0..1_000_000_000_000i64) {
        let in_ms = |tail: &str| whole(TYPED.value(&format!("{}.{:03}{tail} s", ms / 1000, ms % 1000), Unit::MILLISECOND)?);
        prop_assert_eq!((in_ms(""), in_ms("1")), (Some(ms), None));
    }

    #[test]
    fn no_digit_is_dropped(text in "([1-8]{1,3}(|,|\\.| |k|h|min |s|/s| x |-| keys )){1,3}") {
        for (at, _) in text.match_indices(|it: char| it.is_ascii_digit()) {
            let changed = [&text[..at], "9", &text[at + 1..]].concat();
            prop_assert!(TYPED.parse(&text).is_err() || TYPED.parse(&text) != TYPED.parse(&changed));
        }
    }

    #[test]
    fn any_text_gives_its_rest_or_a_message(text in "[-−+0-9.,_’ \u{a0}eµsBb%/é]{0,30}") {
        for separators in [DigitsOnly, Plain, Ungrouped, Printed, Typed] {
            match TYPED.with_separators(separators).at_start(&text) {
                Ok((quantity, rest)) => prop_assert!(quantity.number.value.is_finite() && text.ends_with(rest)),
                Err(error) => prop_assert!(!error.to_string().is_empty()),
            }
        }
    }
}
