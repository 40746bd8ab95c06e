//! The functions that a line of an estimate can use, such as `max` and `ceil`.

use super::availability;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    Min,
    Max,
    Ceil,
    Floor,
    Round,
    Log2,
    Log10,
    Sqrt,
    /// The number of digits needed for a given count of unique ids in a given base:
    /// `digits(365 billion, 62)` is 7.
    Digits,
    /// The availability of a system that needs all of its parts.
    Series,
    /// The availability of a system that needs only one of its parts.
    Parallel,
    /// The availability of a system that needs a given number of its parts: `of(2; a; b; c)` needs
    /// two of three.
    Of,
    /// The availability from the mean time between failures and the mean time to repair:
    /// `up(1000 h; 2 h)`.
    Up,
    /// How many nines an availability has: 3 for 99.9%.
    Nines,
    /// The share of time that something is down: `downtime(site) in min/month`.
    Downtime,
}

/// The maximum number of function arguments. With more, `of()` would be too slow to recalculate on
/// every keystroke.
const MAX_VALUES: usize = 1_000;

/// A function's signature: (name, variant, minimum arguments, maximum arguments, description of the
/// arguments for error messages).
type Row = (&'static str, Call, usize, usize, &'static str);

const ROWS: &[Row] = &[
    ("min", Call::Min, 2, MAX_VALUES, "two values or more"),
    ("max", Call::Max, 2, MAX_VALUES, "two values or more"),
    ("ceil", Call::Ceil, 1, 1, "one value"),
    ("floor", Call::Floor, 1, 1, "one value"),
    ("round", Call::Round, 1, 1, "one value"),
    ("log2", Call::Log2, 1, 1, "one value"),
    ("log10", Call::Log10, 1, 1, "one value"),
    ("sqrt", Call::Sqrt, 1, 1, "one value"),
    ("digits", Call::Digits, 2, 2, "how many different things, and the base"),
    ("series", Call::Series, 1, MAX_VALUES, "one availability or more"),
    ("parallel", Call::Parallel, 1, MAX_VALUES, "one availability or more"),
    (
        "of",
        Call::Of,
        2,
        MAX_VALUES,
        "how many are needed, and the availability of each: of(2; a; b; c)",
    ),
    ("up", Call::Up, 2, 2, "the time between failures and the time to repair: up(1000 h; 2 h)"),
    ("nines", Call::Nines, 1, 1, "one availability"),
    ("downtime", Call::Downtime, 1, 1, "one availability"),
];

/// The function with this name, in upper or lower case.
pub fn named(word: &str) -> Option<Call> {
    let (_, call, ..) = ROWS.iter().find(|(name, ..)| name.eq_ignore_ascii_case(word))?;
    Some(*call)
}

impl Call {
    fn row(self) -> &'static Row {
        let row = ROWS.iter().find(|(_, call, ..)| *call == self);
        debug_assert!(row.is_some(), "every function has a row");
        row.unwrap_or(&ROWS[0])
    }

    pub fn name(self) -> &'static str {
        let (name, ..) = self.row();
        name
    }

    /// An error message if the function does not accept `given` arguments; otherwise `None`.
    pub fn refuses(self, given: usize) -> Option<String> {
        let (name, _, least, most, wants) = self.row();
        if (*least..=*most).contains(&given) {
            return None;
        }
        if *most == MAX_VALUES && given > MAX_VALUES {
            let given = super::number::words(given as f64);
            return Some(format!(
                "“{name}” takes 1,000 values at most, and these are {given}: put some into a line \
                 of their own"
            ));
        }
        Some(format!("“{name}” takes {wants}"))
    }

    pub fn rounds(self) -> bool {
        matches!(self, Call::Ceil | Call::Floor | Call::Round)
    }

    /// Whether the result of the function is an availability. Such a result is stored as the share
    /// of time that the system is down.
    pub fn is_availability(self) -> bool {
        matches!(self, Call::Series | Call::Parallel | Call::Of | Call::Up)
    }

    /// Whether the function takes availabilities. They are passed as shares of time that a part is
    /// down.
    pub fn takes_availabilities(self) -> bool {
        matches!(self, Call::Series | Call::Parallel | Call::Of | Call::Nines | Call::Downtime)
    }
}

fn is_share(value: f64) -> bool {
    (0.0..=1.0).contains(&value)
}

/// Snaps a near-integer to that integer, so that floating-point error cannot make `ceil` add a
/// whole server.
fn near_whole(value: f64) -> f64 {
    let nearest = libm::round(value);
    if (value - nearest).abs() <= nearest.abs() * 1e-12 { nearest } else { value }
}

/// The fewest digits in this base that give `ids` distinct ids.
fn digits_needed(ids: f64, base: f64) -> f64 {
    if base.is_nan() || base < 2.0 || !ids.is_finite() {
        return f64::NAN;
    }
    let mut digits = 1.0;
    let mut distinct_ids = base;
    while distinct_ids < ids {
        digits += 1.0;
        distinct_ids *= base;
    }
    digits
}

/// The downtime of a system that needs `needed` of the parts with these downtimes.
fn downtime_of_k_of_n(needed: f64, parts: &[f64]) -> f64 {
    let is_count = (0.0..=parts.len() as f64).contains(&needed) && libm::trunc(needed) == needed;
    if is_count && parts.iter().all(|downtime| is_share(*downtime)) {
        availability::too_few(needed as usize, parts)
    } else {
        f64::NAN
    }
}

/// Evaluates a function; NaN if it is undefined for these arguments. Rounding functions take the
/// size of the unit to round to as a second argument.
pub fn called(call: Call, given: &[f64]) -> f64 {
    let first = given.first().copied().unwrap_or(f64::NAN);
    let second = given.get(1).copied().unwrap_or(f64::NAN);
    let unit = if second.is_nan() { 1.0 } else { second };
    match call {
        Call::Min => given.iter().copied().fold(f64::INFINITY, f64::min),
        Call::Max => given.iter().copied().fold(f64::NEG_INFINITY, f64::max),
        Call::Ceil => libm::ceil(near_whole(first / unit)) * unit,
        Call::Floor => libm::floor(near_whole(first / unit)) * unit,
        Call::Round => libm::round(first / unit) * unit,
        Call::Log2 => libm::log2(first),
        Call::Log10 => libm::log10(first),
        Call::Sqrt => libm::sqrt(first),
        Call::Digits => digits_needed(first, second),
        Call::Series | Call::Parallel if !given.iter().all(|downtime| is_share(*downtime)) => {
            f64::NAN
        }
        Call::Series => availability::in_series(given),
        Call::Parallel => given.iter().product(),
        Call::Of => downtime_of_k_of_n(first, given.get(1..).unwrap_or_default()),
        Call::Up if first < 0.0 || second < 0.0 => f64::NAN,
        Call::Up => availability::down_of(first, second),
        Call::Nines if !is_share(first) => f64::NAN,
        Call::Nines => availability::nines(first),
        Call::Downtime if !is_share(first) => f64::NAN,
        Call::Downtime => first,
    }
}
