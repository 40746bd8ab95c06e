//! Writes the macro `every_topic!`, from the dependencies in `Cargo.toml` whose path is in
//! `topics/`. So a topic is named in one list only. Also sets what differs between the kinds of
//! build.

use std::{env, fs, io, path::Path};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=Cargo.toml");
    configure();
    write_topics()
}

fn configure() {
    let is_page = env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    let is_development = env::var_os("CARGO_FEATURE_DEVELOPMENT").is_some();

    // `cfg(prerenders)` marks the code that writes articles and the site's other generated files.
    println!("cargo::rustc-check-cfg=cfg(prerenders)");
    if !is_page || is_development {
        println!("cargo::rustc-cfg=prerenders");
    }

    if is_page && is_development {
        // The development build's `loader.js` calls back through the table of functions.
        println!("cargo::rustc-link-arg-cdylib=--export-table");
        // wasm-bindgen reads this section, which `strip` would remove.
        println!("cargo::rustc-link-arg-cdylib=--keep-section=target_features");
    } else if is_page {
        // Relocations tell the build tool which function needs which, so that it can split the app.
        println!("cargo::rustc-link-arg-cdylib=--emit-relocs");
    }
}

fn write_topics() -> io::Result<()> {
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
