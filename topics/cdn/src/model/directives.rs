//! Reads the directives of `Cache-Control`, such as `public, max-age=60`: as RFC 9111 says, or as
//! the npm library `http-cache-semantics` does.

use super::{Headers, SECOND, Time};

/// RFC 9111 lets a cache read any larger number of seconds as this one.
const MOST_SECONDS: i64 = 1 << 31;

pub struct Directives<'a> {
    all: Vec<(&'a str, Option<&'a str>)>,
    /// `http-cache-semantics` knows only names in lower case, takes the last of two values, and
    /// ignores what follows a number.
    as_library: bool,
}

impl<'a> Directives<'a> {
    /// Reads the directives as RFC 9111 says.
    pub fn of(headers: &'a Headers) -> Directives<'a> {
        Directives::read(headers, false)
    }

    pub(super) fn read(headers: &'a Headers, as_library: bool) -> Directives<'a> {
        let directive = |text: &'a str| match text.split_once('=') {
            Some((name, value)) => (name.trim(), Some(value.trim().trim_matches('"'))),
            None => (text.trim(), None),
        };
        let texts = headers.all("cache-control").flat_map(|line| line.split(','));
        Directives {
            all: texts.map(directive).filter(|(name, _)| !name.is_empty()).collect(),
            as_library,
        }
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.all.iter().map(|(name, _)| *name)
    }

    /// `None` if the directive is missing, and `Some(None)` if it has no value.
    fn find(&self, name: &str) -> Option<Option<&str>> {
        let found = if self.as_library {
            self.all.iter().rfind(|(key, _)| *key == name)
        } else {
            self.all.iter().find(|(key, _)| key.eq_ignore_ascii_case(name))
        };
        found.map(|(_, value)| *value)
    }

    pub fn has(&self, name: &str) -> bool {
        self.find(name).is_some()
    }

    /// Whether the directive is there without a value.
    pub fn is_bare(&self, name: &str) -> bool {
        self.find(name) == Some(None)
    }

    /// The directive's value. One that is not a number of seconds counts as 0.
    pub fn time(&self, name: &str) -> Option<Time> {
        let value = self.find(name)?.unwrap_or_default();
        if !self.as_library {
            return Some(whole_seconds(value).unwrap_or(0));
        }
        let (sign, digits) = value.strip_prefix('-').map_or((1, value), |rest| (-1, rest));
        let (time, _) = leading_seconds(digits);
        Some(sign * time)
    }
}

/// The number of seconds with which a text begins, and the rest.
pub(super) fn leading_seconds(text: &str) -> (Time, &str) {
    let rest = text.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let digits = text.bytes().take(text.len() - rest.len());
    let seconds =
        digits.fold(0, |sum, digit| (sum * 10 + i64::from(digit - b'0')).min(MOST_SECONDS));
    (seconds * SECOND, rest)
}

fn whole_seconds(text: &str) -> Option<Time> {
    let (time, rest) = leading_seconds(text);
    rest.is_empty().then_some(time)
}
