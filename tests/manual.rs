//! The README and the manual agree with the code.

use super::tidy::{files, root};
use moving_parts::explainers::REGISTRY;
use std::collections::BTreeSet;
use std::fs;

fn read(file: &str) -> String {
    fs::read_to_string(root().join(file)).expect(file)
}

#[test]
fn the_readme_lists_every_topic_in_its_category() {
    const HEAD: &str = "| category | topics |\n| --- | --- |\n";
    let readme = read("README.md");
    let (before, rest) = readme.split_once(HEAD).expect("the table of topics");
    let (_, after) = rest.split_once("\n\n").expect("text after the table");
    let mut rows = String::new();
    for (category, topics) in moving_parts::front::page::categories() {
        let links: Vec<_> = topics
            .iter()
            .map(|meta| format!("[{}](topics/{}/README.md)", meta.title, meta.slug))
            .collect();
        rows += &format!("| {} | {} |\n", category.title(), links.join(" · "));
    }

    let current = format!("{before}{HEAD}{rows}\n{after}");
    if testkit::files::is_updating() {
        return fs::write(root().join("README.md"), current).expect("the README");
    }
    assert!(readme == current, "its table is stale: run UPDATE_GOLDEN=1 cargo test --lib readme");
}

#[test]
fn the_page_on_kits_lists_their_topics() {
    let topics_with = |kit: &str| {
        let is_on_kit = |slug: &&str| {
            read(&format!("topics/{slug}/src/lib.rs")).contains(&format!("= {kit}::World<"))
        };
        let slugs: BTreeSet<_> =
            REGISTRY.iter().map(|entry| entry.meta.slug).filter(is_on_kit).collect();
        slugs.iter().map(|slug| format!("`{slug}`")).collect::<Vec<_>>().join(", ")
    };
    let row =
        format!("| its topics | {} |", ["cluster", "flow", "steps"].map(topics_with).join(" | "));
    assert!(read("docs/kits.md").contains(&row), "docs/kits.md should have the row: {row}");
}

#[test]
fn the_map_has_a_line_for_each_shared_crate() {
    let map = read("docs/architecture.md");
    let mut manifests = Vec::new();
    files(&root().join("crates"), "Cargo.toml", &mut manifests);
    assert!(manifests.len() > 20);
    for manifest in manifests {
        let folders: Vec<_> = manifest.iter().map(|name| name.to_string_lossy()).collect();
        let [.., group, name, _] = &folders[..] else { panic!("{manifest:?}") };
        assert!(map.contains(&format!("| `{group}/{name}` |")), "add {name} to the map");
    }
}

#[test]
fn the_example_of_a_picture_is_the_template_s_code() {
    let page = read("docs/pictures.md");
    let example = page
        .split("```rust\n")
        .nth(1)
        .and_then(|rest| rest.split("```").next())
        .expect("an example");
    assert!(
        example.contains("fn scene") && read("topics/template/src/picture.rs").contains(example)
    );
}

#[test]
fn the_examples_for_contributors_are_the_template_s() {
    let template = ["actions", "picture", "settings"]
        .map(|name| read(&format!("topics/template/src/{name}.rs")))
        .concat();
    let template = template + &read("topics/template/tests/main.rs");
    let guide = read("CONTRIBUTING.md");
    let examples: Vec<_> =
        guide.split("```rust\n").skip(1).filter_map(|rest| rest.split("```").next()).collect();
    assert!(!examples.is_empty());
    for line in examples.iter().flat_map(|example| example.lines()) {
        assert!(template.contains(line.trim()), "the template no longer has: {line}");
    }
}

#[test]
fn every_link_in_the_manual_leads_to_a_file() {
    let mut pages = Vec::from(
        ["README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md"]
            .map(|page| root().join(page)),
    );
    files(&root().join("docs"), ".md", &mut pages);
    files(&root().join("topics"), "README.md", &mut pages);
    for page in pages {
        let text = fs::read_to_string(&page).expect("a page");
        // Drop all code, which is enclosed in three backticks, two, or one.
        let outside = |text: String, sign: &str| text.split(sign).step_by(2).collect::<String>();
        let outside_code = ["```", "``", "`"].into_iter().fold(text, outside);
        for target in
            outside_code.split("](").skip(1).filter_map(|rest| rest.split([')', '#']).next())
        {
            let exists = target.starts_with("http")
                || page.with_file_name(target).exists()
                || target.is_empty();
            assert!(exists, "{} links to {target}", page.display());
        }
    }
}
