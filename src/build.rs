//! Writes the macro `every_topic!`, from the dependencies in `Cargo.toml` whose path is in
//! `topics/`. So a topic is named in one list only. Also sets `cfg(headline_only)` for the package
//! `xtask/headline`, which has few of the topics.

use std::{env, fs, io, path::Path};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=Cargo.toml");
    println!("cargo::rustc-check-cfg=cfg(headline_only)");
    if env::var("CARGO_PKG_NAME").is_ok_and(|name| name == "headline") {
        println!("cargo::rustc-cfg=headline_only");
    }
    // Finds lines such as `hash-ring = { path = "topics/hash-ring" }`.
    let mut topics = String::new();
    for line in fs::read_to_string("Cargo.toml")?.lines().filter(|line| !line.starts_with('#')) {
        let Some((name, source)) = line.split_once('=') else { continue };
        if source.contains("topics/") && source.contains("path =") {
            let name = name.trim().replace('-', "_");
            topics += &format!("{name} + {name}_extras, ");
        }
    }
    let text =
        format!("macro_rules! every_topic {{ ($each:ident) => {{ $each! {{ {topics} }} }}; }}\n");
    fs::write(Path::new(&env::var_os("OUT_DIR").unwrap_or_default()).join("topics.rs"), text)
}
