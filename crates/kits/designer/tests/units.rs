//! Tests of reading a value with its unit.

use designer::model::units::Unit;

#[test]
fn a_value_has_many_spellings() {
    for (unit, texts, value) in [
        (Unit::Count, "1,100|1.1k|1.1 K|0.0011M", 1_100),
        (Unit::Rate, "2000|2k|2 k / s|2000/SEC|2kQPS|2 k rps", 2_000),
        (Unit::Time, "90s|1.5 MIN|1min30s|90,000ms", 90_000_000),
        (Unit::Time, "0|0ms", 0),
        (Unit::Share, "0.07%|.07 %", 700),
        (Unit::Factor, "1.1|x1.1|1.1×", 1_100_000),
        (Unit::Bytes, "2Mb|2000 kB", 2_000_000),
        (Unit::Bandwidth, "1Gbit/s|1 GBPS|1000mbit", 1_000),
    ] {
        for text in texts.split('|') {
            assert_eq!(unit.read(text), Ok(value), "{text}");
        }
    }
    for (unit, text) in [
        (Unit::Count, "1m"),
        (Unit::Count, "1,5"),
        (Unit::Count, "-1"),
        (Unit::Time, "5"),
        (Unit::Rate, "5s"),
    ] {
        assert!(unit.read(text).is_err(), "{text}");
    }
}
