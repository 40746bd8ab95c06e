//! The rules that judge a pasted list of keys. Each returns a finding if something can keep the
//! keys from spreading evenly over the servers.

use crate::import::KeyList;
use explainer::own_data::{Finding, Rule};
use explainer::words::{count, number};
use link::shorten;
use std::collections::BTreeMap;

/// With fewer keys, chance alone makes the shares of a few servers differ visibly.
const ENOUGH_KEYS: usize = 1_000;

pub const RULES: &[Rule<KeyList>] = &[common_tag, cut_off, repeated, too_few_keys];

/// Warns if more than a quarter of the keys have the same hash tag, the part between `{` and `}`.
fn common_tag(list: &KeyList) -> Option<Finding> {
    let tag_of = |key| Some(std::str::from_utf8(key).ok()?.split_once('{')?.1.split_once('}')?.0);
    let mut tags = BTreeMap::new();
    for tag in list.keys.iter().filter_map(tag_of).filter(|tag| !tag.is_empty()) {
        *tags.entry(tag).or_insert(0) += 1;
    }

    let (tag, keys) = tags.into_iter().max_by_key(|(_, keys)| *keys)?;
    if keys <= 1 || 4 * keys <= list.keys.len() {
        return None;
    }
    Some(
        Finding::risk(format!(
            "{} of the keys share the hash tag {{{}}}.",
            number(keys),
            shorten(tag)
        ))
        .because(
            "Redis Cluster hashes only the tag, so one master gets them all. A new tag makes a \
             new key.",
        )
        .on_field("Key")
        .lesson("hash-ring/others.10")
        .check(
            "Look up which commands and scripts use these keys together: only those need a common \
             tag.",
        ),
    )
}

fn cut_off(list: &KeyList) -> Option<Finding> {
    list.is_full.then(|| Finding::note("The text after the limit was not read."))
}

fn repeated(list: &KeyList) -> Option<Finding> {
    if list.repeated == 0 {
        return None;
    }
    Some(
        Finding::note(format!("{} repeated a key.", count(list.repeated, "line")))
            .because("Each key is placed once, so a hot key does not show."),
    )
}

fn too_few_keys(list: &KeyList) -> Option<Finding> {
    if list.keys.len() >= ENOUGH_KEYS {
        return None;
    }
    Some(Finding::note("With this few keys, chance decides how evenly they spread.").check(
        "The simulation shows where each one lands. Paste a thousand or more to judge the balance.",
    ))
}
