//! Installs missing parts of the Rust toolchain with rustup. Without rustup, the error message
//! names them.

use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

use anyhow::{Context, Result, bail};
use cargo_metadata::{Metadata, MetadataCommand};

pub const TARGET: &str = "wasm32-unknown-unknown";

/// Where this workspace and its `target` folder are.
pub fn metadata() -> &'static Metadata {
    static METADATA: LazyLock<Metadata> = LazyLock::new(|| {
        let read = |folder: &str| {
            let found = MetadataCommand::new().no_deps().current_dir(folder).exec();
            found.unwrap_or_else(|why| panic!("could not run `cargo metadata`: {why}"))
        };
        // In a package's folder, Cargo takes only that package for the default members.
        read(read(".").workspace_root.as_str())
    });
    &METADATA
}

/// The names of the topics in links.
pub fn topics() -> Vec<&'static str> {
    let folder = metadata().workspace_root.join("topics");
    let dependencies = metadata().root_package().into_iter().flat_map(|app| &app.dependencies);
    dependencies
        .filter(|it| it.path.as_ref().is_some_and(|path| path.starts_with(&folder)))
        .map(|topic| topic.name.as_str())
        .collect()
}

pub fn app_version() -> Result<String> {
    Ok(metadata().root_package().context("there is no Cargo.toml")?.version.to_string())
}

pub fn ensure_wasm_target() -> Result<()> {
    // rustc is asked instead of rustup, because Rust may come from a system package.
    let libraries = Command::new("rustc")
        .args(["--print", "target-libdir", "--target", TARGET])
        .output()
        .context("could not run rustc; install Rust with rustup, see https://rustup.rs")?;
    if Path::new(String::from_utf8_lossy(&libraries.stdout).trim()).is_dir() {
        return Ok(());
    }
    println!("Adding the Rust target {TARGET} (rustup target add {TARGET})");
    rustup(&["target", "add", TARGET], &format!("the Rust target {TARGET}"))
}

/// Installs rustfmt or clippy, which rustup's minimal profile lacks.
pub fn ensure_component(subcommand: &str, component: &str) -> Result<()> {
    let there = Command::new("cargo")
        .args([subcommand, "--version"])
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .status()
        .is_ok_and(|status| status.success());
    if there {
        return Ok(());
    }
    println!("Adding the Rust component {component} (rustup component add {component})");
    rustup(&["component", "add", component], &format!("the Rust component {component}"))
}

fn rustup(arguments: &[&str], what: &str) -> Result<()> {
    match Command::new("rustup").args(arguments).status() {
        Ok(status) if status.success() => Ok(()),
        Ok(_) => {
            bail!("rustup could not add {what}; its message is above. Then run this command again")
        }
        Err(_) => bail!(
            "{what} is missing, and so is rustup, which would add it. Either install rustup \
             (https://rustup.rs) and \
             run this command again, or install {what} as your system packages it"
        ),
    }
}
