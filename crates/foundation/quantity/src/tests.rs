//! Tests of the parser's public functions: separators, units, errors, and random input.

use crate::Separators::{DigitsOnly, Plain, Printed, Typed, Ungrouped};
use crate::*;
use proptest::prelude::*;

const TYPED: Notation = Notation::typed(&[]);

const ALL_SEPARATORS: [Separators; 5] = [DigitsOnly, Plain, Ungrouped, Printed, Typed];

#[test]
fn separators_depend_on_the_source() {
    // Each row has the text's value for each of `ALL_SEPARATORS`.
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
        assert_eq!(ALL_SEPARATORS.map(parse), values, "{text}");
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
}

#[test]
fn a_text_that_is_not_clearly_a_duration_has_no_value_in_seconds() {
    for text in ["5 MB", "5m", "5 secnds", "5/s", "1h 30", "1s 1h"] {
        assert_eq!(TYPED.value(text, Unit::SECOND), None, "{text}");
    }
}

#[test]
fn a_strict_notation_knows_only_its_table() {
    let notation = Notation::strict(&[("m", Unit::MINUTE), ("", Unit::SECOND)]);
    assert_eq!(notation.value("1m30", Unit::SECOND), Some(90.0));
    assert_eq!(notation.value("1min", Unit::SECOND), None);
    assert_eq!(notation.value("1k", Unit::SECOND), None);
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
    fn grouped_integers_are_exact(number: i64, separator in "[,. ’]") {
        let with_commas = sim::decimal::with_thousands_separators(&number.to_string());
        let text = with_commas.replace(',', &separator);
        prop_assert_eq!(integer(&text, Typed), Some(number));
    }

    #[test]
    fn conversions_keep_whole_numbers_whole(ms in 0..1_000_000_000_000i64) {
        let whole_ms = |text: &str| whole(TYPED.value(text, Unit::MILLISECOND)?);
        let seconds = format!("{}.{:03}", ms / 1000, ms % 1000);
        prop_assert_eq!(whole_ms(&format!("{seconds} s")), Some(ms));
        // A fourth decimal is a tenth of a millisecond.
        prop_assert_eq!(whole_ms(&format!("{seconds}1 s")), None);
    }

    /// The text is up to three numbers without a 9, each with a separator or a word after it. If it
    /// parses, then changing any digit to 9 must change the result.
    #[test]
    fn no_digit_is_dropped(text in "([1-8]{1,3}(|,|\\.| |k|h|min |s|/s| x |-| keys )){1,3}") {
        let result = TYPED.parse(&text);
        for (index, _) in text.match_indices(|character: char| character.is_ascii_digit()) {
            let mut changed = text.clone();
            changed.replace_range(index..=index, "9");
            prop_assert!(result.is_err() || result != TYPED.parse(&changed));
        }
    }

    #[test]
    fn any_text_gives_a_finite_number_or_a_message(text in "[-−+0-9.,_’ \u{a0}eµsBb%/é]{0,30}") {
        for separators in ALL_SEPARATORS {
            match TYPED.with_separators(separators).at_start(&text) {
                Ok((quantity, rest)) => {
                    prop_assert!(quantity.number.value.is_finite());
                    prop_assert!(text.ends_with(rest));
                }
                Err(error) => prop_assert!(!error.to_string().is_empty()),
            }
        }
    }
}
