//! The modules of `src/` have layers, and so have the folders of `src/web`, whose imports also make
//! no circle. The imports are found by searching the source text for paths.

use super::tidy::{files, root};
use std::collections::BTreeSet;
use std::fs;

/// The modules of `src/`, the lowest layer first. Those of one layer may use each other.
const LAYERS: [&[&str]; 12] = [
    &["explainers"],
    &["benchmarks"],
    &["markup"],
    &["thumbnails"],
    &["exam", "export", "learning", "slides", "state", "work"],
    &["recognition"],
    &["article"],
    &["front"],
    &["previews"],
    &["prerender"],
    &["web"],
    &["build", "lib", "models", "native"],
];

/// The folders of `src/web`, the lowest first.
const WEB_LAYERS: [&str; 9] =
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

/// The modules of `src/` that a file in it uses, apart from its tests. `depth` is the number of
/// modules between the crate's root and the file's items.
fn used_modules(source: &str, depth: usize) -> Vec<String> {
    let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
    let code = code.replace(&"super::".repeat(depth), "crate::");
    let used = code.split("crate::").skip(1).flat_map(names);
    used.map(String::from).collect()
}

#[test]
fn no_module_knows_a_higher_one() {
    let height = |module: &str| LAYERS.iter().position(|layer| layer.contains(&module));
    let folder = root().join("src");
    let mut paths = Vec::new();
    files(&folder, ".rs", &mut paths);

    let mut import_count = 0;
    for path in paths {
        let file = path.strip_prefix(&folder).unwrap().with_extension("");
        let modules: Vec<_> =
            file.iter().map(|name| name.to_str().unwrap()).filter(|name| *name != "mod").collect();
        if modules.contains(&"tests") {
            continue;
        }
        let from = modules[0];
        assert!(height(from).is_some(), "add {from} to LAYERS");
        for to in used_modules(&fs::read_to_string(&path).unwrap(), modules.len()) {
            assert!(height(&to) <= height(from), "{} uses {to}", path.display());
            import_count += 1;
        }
    }
    assert!(import_count > 100);
}

/// Each pair of a unit of `src/web` and a unit that it uses.
fn web_imports() -> BTreeSet<(Unit, Unit)> {
    let mut all = BTreeSet::new();
    for layer in WEB_LAYERS {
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
fn no_web_layer_knows_a_higher_one_and_no_screen_another() {
    let height =
        |(layer, _): &Unit| WEB_LAYERS.iter().position(|known| known == layer).expect(layer);
    for (from, to) in web_imports() {
        let are_screens = from.0 == "screens" && to.0 == "screens";
        assert!(height(&to) <= height(&from) && !are_screens, "{from:?} uses {to:?}");
    }
}

/// Two layers are exempt: the files of `state` are one type's methods, and those of `dom` wrap one
/// browser.
#[test]
fn no_web_imports_make_a_circle() {
    let mut left = web_imports();
    left.retain(|((layer, _), _)| layer != "state" && layer != "dom");
    // Keep removing the imports of units that import nothing. Only a circle stops that.
    while !left.is_empty() {
        let importers: BTreeSet<_> = left.iter().map(|(from, _)| from.clone()).collect();
        let before = left.len();
        left.retain(|(_, to)| importers.contains(to));
        assert!(left.len() < before, "there is a circle among these imports: {left:#?}");
    }
}
