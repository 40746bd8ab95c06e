//! Moments of a run as people write them: `12.4`, `30ms`, `2min`, `1m30s`.

use quantity::{Notation, Unit};
use sim::{Micros, time};

const NOTATION: Notation = Notation::printed(&[("m", Unit::MINUTE)]);

/// Parses a moment from 0 to one day, in whole microseconds. A number without a unit counts
/// `bare_unit`, such as `sim::SECOND`. `1,500` is refused, because it has two readings.
pub fn parse_moment(text: &str, bare_unit: Micros) -> Option<Micros> {
    let moment = NOTATION.parse(text).ok().filter(|moment| moment.number.alternative.is_none())?;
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
        assert_eq!(
            (link.at, link.actions[0].0, complaints.len()),
            (Some(120 * SECOND), 90 * SECOND, 0)
        );
        for text in ["", "-1", "25h", "1,500", "1ns", "2 MB", "1m30"] {
            assert_eq!(parse_moment(text, SECOND), None, "{text}");
        }
    }

    proptest! {
        #[test]
        fn released_moments_keep_their_values(text in r"[0-9]{1,5}(\.[0-9]{0,6})?s?|[0-9]{1,8}(\.[0-9]{0,3})?ms") {
            prop_assert_eq!(parse_moment(&text, SECOND), time::parse(&text));
        }
    }
}
