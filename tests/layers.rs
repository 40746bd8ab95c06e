//! The code in `src/web` has layers, and its imports make no circle. The imports are found by
//! searching the source text for paths.

use super::tidy::{files, root};
use std::collections::BTreeSet;
use std::fs;

/// The folders of `src/web`, the lowest first.
const LAYERS: [&str; 9] =
    ["dom", "loading", "paint", "worker", "state", "widgets", "tools", "screens", "app"];

/// A layer, and a file or folder in it.
type Unit = (String, String);

/// The first name of a path such as `dom::keys`, or all names in a list such as `{dom, paint};`.
fn names(path: &str) -> Vec<&str> {
    let is_gap = |letter: char| !letter.is_alphanumeric() && letter != '_';
    match path.strip_prefix('{') {
        Some(list) => {
            list.split(';').next().unwrap().split(is_gap).filter(|name| !name.is_empty()).collect()
        }
        None => path.split(is_gap).take(1).collect(),
    }
}

/// Each pair of a unit and a unit that it uses.
fn imports() -> BTreeSet<(Unit, Unit)> {
    let mut all = BTreeSet::new();
    for layer in LAYERS {
        let folder = root().join("src/web").join(layer);
        let mut paths = Vec::new();
        files(&folder, ".rs", &mut paths);
        for path in paths {
            let inner = path.strip_prefix(&folder).unwrap().with_extension("");
            let module: Vec<_> = inner
                .iter()
                .map(|name| name.to_str().unwrap())
                .filter(|name| *name != "mod")
                .collect();
            let from = (layer.to_string(), module.first().copied().unwrap_or_default().to_string());
            // Make the paths that leave this unit absolute.
            let mut text = fs::read_to_string(&path)
                .unwrap()
                .replace(&"super::".repeat(module.len() + 1), "crate::web::");
            if !module.is_empty() {
                text = text
                    .replace(&"super::".repeat(module.len()), &format!("crate::web::{layer}::"));
            }
            for rest in text.split("crate::web::").skip(1) {
                for to in names(rest) {
                    let units = rest.strip_prefix(&format!("{to}::")).map_or(vec![""], names);
                    all.extend(
                        units.into_iter().map(|unit| (from.clone(), (to.into(), unit.into()))),
                    );
                }
            }
        }
    }
    all.retain(|(from, to)| from != to);
    assert!(all.len() > 100);
    all
}

#[test]
fn no_layer_knows_a_higher_one_and_no_screen_another() {
    let height = |(layer, _): &Unit| LAYERS.iter().position(|known| known == layer).expect(layer);
    for (from, to) in imports() {
        let are_screens = from.0 == "screens" && to.0 == "screens";
        assert!(height(&to) <= height(&from) && !are_screens, "{from:?} uses {to:?}");
    }
}

/// Two layers are exempt: the files of `state` are one type's methods, and those of `dom` wrap one
/// browser.
#[test]
fn no_imports_make_a_circle() {
    let mut left = imports();
    left.retain(|((layer, _), _)| layer != "state" && layer != "dom");
    // Keep removing the imports of units that import nothing. Only a circle stops that.
    while !left.is_empty() {
        let importers: BTreeSet<_> = left.iter().map(|(from, _)| from.clone()).collect();
        let before = left.len();
        left.retain(|(_, to)| importers.contains(to));
        assert!(left.len() < before, "there is a circle among these imports: {left:#?}");
    }
}
