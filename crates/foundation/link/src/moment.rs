//! Parses a point in simulated time as people write it: `12.4`, `30ms`, `2min`, `1m30s`.

use quantity::{Notation, Unit};
use sim::{Micros, time};

const NOTATION: Notation = Notation::printed(&[("m", Unit::MINUTE)]);

/// Parses a moment from 0 to one day, in whole microseconds. A number without a unit is a multiple
/// of `bare_unit`, such as `sim::SECOND`. `1,500` is refused, because it may mean 1500 or 1.5.
pub fn parse_moment(text: &str, bare_unit: Micros) -> Option<Micros> {
    let moment = NOTATION.parse(text).ok()?;
    let is_ambiguous = moment.number.alternative.is_some();
    if is_ambiguous {
        return None;
    }

    let unit = moment.unit.unwrap_or(Unit::MICROSECOND.times(bare_unit as f64));
    let micros = quantity::whole(unit.convert(moment.number.value, Unit::MICROSECOND)?)?;
    Micros::try_from(micros).ok().filter(|micros| *micros <= time::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use sim::SECOND;

    #[test]
    fn a_link_takes_any_unit_of_time() {
        let (link, complaints) = crate::parse("#/kafka?t=2%20min&do=1m30s:join");
        assert_eq!(complaints, []);
        assert_eq!(link.at, Some(120 * SECOND));
        assert_eq!(link.actions, [(90 * SECOND, "join".into())]);
    }

    #[test]
    fn invalid_and_ambiguous_moments_are_refused() {
        for text in ["", "-1", "25h", "1,500", "1ns", "2 MB", "1m30"] {
            assert_eq!(parse_moment(text, SECOND), None, "{text}");
        }
    }

    proptest! {
        /// `time::parse` defines the syntax of times in links that have already been released.
        #[test]
        fn released_moments_keep_their_values(
            text in r"[0-9]{1,5}(\.[0-9]{0,6})?s?|[0-9]{1,8}(\.[0-9]{0,3})?ms",
        ) {
            prop_assert_eq!(parse_moment(&text, SECOND), time::parse(&text));
        }
    }
}
