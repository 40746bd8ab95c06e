//! Keeps the parsers that most links do not need out of the page's first download.
//!
//! A link that the page has written has plain integers as its settings' values. Reading `ttl=2min`,
//! explaining a wrong value, or reading an author's custom names and note takes much more code. So
//! these parsers are called through a table of function pointers. In a browser, that is a minimal
//! table at first. The full one is installed with a topic's [extras](crate::player), or alone for a
//! link that needs it.

use crate::overlay::{self, Overlay};
use crate::{Kind, SettingSpec};
use link::Link;
use std::cell::Cell;

/// The result of `SettingSpec::read`. An error has the nearest valid value, if any, and a message.
type SettingValue = Result<i64, (Option<i64>, String)>;
/// The signature of `Overlay::read`.
type ReadOverlay = fn(&mut Overlay, &str, &str, &[&'static str]) -> Result<(), String>;

pub(crate) struct LinkParsers {
    pub number: fn(&SettingSpec, &str) -> SettingValue,
    pub range_error: fn(&SettingSpec, &str) -> Option<String>,
    pub overlay: ReadOverlay,
}

const FULL: LinkParsers = LinkParsers {
    number: SettingSpec::read_number,
    range_error: SettingSpec::range_error,
    overlay: Overlay::read,
};

const MINIMAL: LinkParsers = LinkParsers {
    number: read_integer,
    range_error: |_, _| None,
    overlay: |_, _, _, _| Err("the code for names and notes has not been loaded".into()),
};

thread_local! {
    static INSTALLED: Cell<&'static LinkParsers> =
        const { Cell::new(if cfg!(target_arch = "wasm32") { &MINIMAL } else { &FULL }) };
}

/// Makes all links readable. The module that calls this contains the parsers' code.
pub fn install() {
    INSTALLED.set(&FULL);
}

pub(crate) fn installed() -> &'static LinkParsers {
    INSTALLED.get()
}

/// Whether `install` must be called before this link is opened.
pub fn are_needed(schema: &[SettingSpec], link: &Link) -> bool {
    link.parts.iter().any(|(key, value)| needs_full_parsers(schema, key, value))
}

fn needs_full_parsers(schema: &[SettingSpec], key: &str, value: &str) -> bool {
    match schema.iter().find(|spec| spec.key == key) {
        Some(spec) => {
            matches!(spec.kind, Kind::Number { .. }) && read_integer(spec, value).is_err()
        }
        // A figure needs them because its controls list values of settings.
        None => overlay::is_key(key) || link::figure::is_key(key),
    }
}

/// Accepts only a plain integer within the setting's range.
fn read_integer(spec: &SettingSpec, text: &str) -> SettingValue {
    let parsed = spec.plain_integer(text);
    let nearest = parsed.map(|value| spec.clamp(value));
    if let Some(value) = parsed
        && parsed == nearest
    {
        return Ok(value);
    }
    let (min, max) = spec.range();
    Err((nearest, format!("write a whole number from {} to {}", spec.write(min), spec.write(max))))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TTL: SettingSpec = SettingSpec {
        key: "ttl",
        label: "Time to live",
        kind: Kind::log(1, 600).with_unit("s"),
        default: 1,
    };

    fn are_needed_for(query: &str) -> bool {
        let (link, _) = link::parse(&format!("#/cache?{query}"));
        are_needed(&[TTL], &link)
    }

    #[test]
    fn a_value_needs_the_parsers_if_they_read_it_differently() {
        for text in ["1", "600", "007", "0", "601", "-5", "5s", "2min", "1.5", "soon"] {
            let differs = (MINIMAL.number)(&TTL, text) != (FULL.number)(&TTL, text);
            if differs {
                assert!(are_needed_for(&format!("ttl={text}")), "{text}");
            }
        }
        assert!(!are_needed_for("ttl=600&seed=2&do=1s:crash(1)"));
    }

    #[test]
    fn names_and_notes_need_the_parsers() {
        for query in ["names.keys=a,b", "picture.note=", "picture.things=plain"] {
            assert!(are_needed_for(query), "{query}");
        }
    }
}
