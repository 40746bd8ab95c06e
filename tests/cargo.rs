//! Plain Cargo commands do what a newcomer expects. That they compile is shown by these tests being
//! compiled.

use super::tidy::root;
use std::process::{Command, Output};

fn cargo(arguments: &str) -> Output {
    Command::new(env!("CARGO"))
        .args(arguments.split(' '))
        .current_dir(root())
        .output()
        .expect("cargo")
}

/// The names of the packages that Cargo compiles with these options.
fn packages(options: &str) -> Vec<String> {
    let output = cargo(&format!("tree --prefix=none {options}"));
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout)
        .lines()
        .filter_map(|line| line.split(' ').next())
        .map(String::from)
        .collect()
}

#[test]
fn only_the_page_needs_the_libraries_of_the_browser() {
    let wasm = "--package=moving-parts --edges=normal --target=wasm32-unknown-unknown";
    let page = packages(wasm);
    let native = packages("--workspace");
    for library in ["leptos", "web-sys", "js-sys", "wasm-bindgen"].map(String::from) {
        assert!(page.contains(&library) && !native.contains(&library), "{library}");
    }
    assert!(!packages(&format!("{wasm} --no-default-features")).contains(&"leptos".into()));
}

#[test]
fn a_change_to_the_lessons_compiles_no_topic() {
    let users = packages("--workspace --edges=normal --invert=teaching");
    assert!(users.contains(&"moving-parts".into()));
    for entry in moving_parts::explainers::REGISTRY {
        assert!(!users.contains(&entry.meta.slug.into()), "{}", entry.meta.slug);
    }
}

#[test]
fn cargo_run_says_how_to_start_the_site() {
    let said = String::from_utf8(cargo("run --quiet").stderr).expect("text");
    assert!(said.contains("run `cargo xtask serve`"), "{said}");
}
