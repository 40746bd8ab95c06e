//! The parsers that most links do without: of a setting with a unit or a mistake, and of an
//! author's names and note. In a browser, they come with a topic's extras, or alone for a link that
//! needs them.

use crate::overlay::{self, Overlay};
use crate::{Kind, SettingSpec};
use link::Link;
use std::cell::Cell;

/// The result of `SettingSpec::read`.
type SettingValue = Result<i64, (Option<i64>, String)>;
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

const PLAIN: LinkParsers = LinkParsers {
    number: read_integer,
    range_error: |_, _| None,
    overlay: |_, _, _, _| Err("the code for names and notes has not been loaded".into()),
};

thread_local! {
    static INSTALLED: Cell<&'static LinkParsers> =
        const { Cell::new(if cfg!(target_arch = "wasm32") { &PLAIN } else { &FULL }) };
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
    link.parts.iter().any(|(key, value)| match schema.iter().find(|spec| spec.key == key) {
        Some(spec) => {
            matches!(spec.kind, Kind::Number { .. }) && read_integer(spec, value).is_err()
        }
        // The controls of an author's figure list values of settings.
        None => overlay::is_key(key) || link::figure::is_key(key),
    })
}

fn read_integer(spec: &SettingSpec, text: &str) -> SettingValue {
    let value = text.parse().ok();
    let nearest = value.map(|value| spec.clamp(value));
    let (min, max) = spec.range();
    value
        .filter(|_| value == nearest)
        .ok_or_else(|| (nearest, format!("write a whole number from {min} to {max}")))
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
        are_needed(&[TTL], &link::parse(&format!("#/cache?{query}")).0)
    }

    #[test]
    fn a_value_needs_the_parsers_if_they_read_it_differently() {
        for text in ["1", "600", "007", "0", "601", "-5", "5s", "2min", "1.5", "soon"] {
            let differs = (PLAIN.number)(&TTL, text) != (FULL.number)(&TTL, text);
            assert!(are_needed_for(&format!("ttl={text}")) || !differs, "{text}");
        }
        assert!(!are_needed_for("ttl=600&seed=2&do=1s:crash(1)"));
    }

    #[test]
    fn names_and_notes_need_the_parsers() {
        assert!(
            ["names.keys=a,b", "picture.note=", "picture.things=plain"]
                .into_iter()
                .all(are_needed_for)
        );
    }
}
