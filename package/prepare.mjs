// @ts-check
// npm runs this when it installs from git, where the site is not built yet.

import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { basename } from "node:path";

// npm runs this twice in its temporary clone, and one build is enough.
const isBuilt = basename(process.cwd()).startsWith("git-clone") && existsSync("dist/embed.js");

// An unpacked archive has the built site, and no sources.
if (existsSync("Cargo.toml") && !isBuilt) {
  const build = spawnSync("cargo", ["xtask", "package"], { stdio: "inherit" });
  if (build.error) {
    console.error("Installing Moving Parts from git needs Rust, but `cargo` could not be started.");
    console.error("Get Rust from https://rustup.rs, or install moving-parts-VERSION.tgz, which is already built.");
  }
  process.exitCode = build.status ?? 1;
}
