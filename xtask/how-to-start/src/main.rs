//! What `cargo run` and `trunk serve` say, because neither can start the site.

use std::process::{Command, ExitCode};
use std::{env, io};

fn main() -> io::Result<ExitCode> {
    let arguments: Vec<_> = env::args_os().skip(1).collect();
    if arguments.is_empty() {
        eprintln!(
            "To start the site, run `cargo xtask serve`, or open prebuilt/moving-parts.html (the \
             latest release)."
        );
        // A failure stops Trunk's build.
        return Ok(ExitCode::FAILURE);
    }
    // `cargo run -- COMMAND` is a released way to call `native`.
    let status = Command::new("cargo")
        .args(["run", "--quiet", "--bin", "native", "--"])
        .args(arguments)
        .status()?;
    Ok(status
        .code()
        .and_then(|code| u8::try_from(code).ok())
        .map_or(ExitCode::FAILURE, ExitCode::from))
}
