//! `cargo xtask truth TOPIC --seed N`: records what the real system answers, and compares the
//! topic's model with that.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail, ensure};

use crate::commands::run;
use crate::site::read_tree;
use crate::toolchain;

const SCRIPT: &str = "recorder/record.py";
/// The folder with the Python modules that several recorders import.
const SHARED_MODULES: &str = "recorders";
/// The topics whose recorders take `--link`.
const RUNS_LINKS: [&str; 2] = ["kafka", "quorum"];
/// The file among the answers to which `testkit::comparison` writes both outcomes of each script.
const TABLES: &str = "comparison.txt";

#[derive(clap::Args)]
pub struct Truth {
    /// The topic's name in links, such as queues
    topic: String,
    /// Chooses the inputs for the real system
    #[clap(long, default_value = "1")]
    seed: u64,
    /// If the model agrees, keep these answers as the sample that every test run replays
    #[clap(long)]
    store: bool,
    /// Run only this simulation, and print our outcome beside the real one (kafka and quorum)
    #[clap(long, conflicts_with_all = ["seed", "store"])]
    link: Option<String>,
}

impl Truth {
    pub fn run(&self) -> Result<()> {
        let known = topics_with_recorders()?;
        if !known.contains(&self.topic) {
            bail!(
                "“{}” is no topic with a recorder; choose one of: {}",
                self.topic,
                known.join(", ")
            );
        }
        if self.link.is_some() && !RUNS_LINKS.contains(&self.topic.as_str()) {
            bail!(
                "the recorder of {} cannot run a link; --link is for {}",
                self.topic,
                RUNS_LINKS.join(" and ")
            );
        }
        let folder = Path::new("topics").join(&self.topic);
        let work =
            toolchain::metadata().target_directory.as_std_path().join("truth").join(&self.topic);
        let answers = work.join(if self.link.is_some() {
            "link".into()
        } else {
            format!("seed-{}", self.seed)
        });
        let cache = work.join("cache");
        if answers.exists() {
            fs::remove_dir_all(&answers)?;
        }
        fs::create_dir_all(&answers)?;
        fs::create_dir_all(&cache)?;

        let mut recorder =
            Command::new(python(&folder.join("recorder/requirements.txt"), &work.join("python"))?);
        recorder.env("PYTHONPATH", SHARED_MODULES);
        recorder.arg("-B").arg(folder.join(SCRIPT)).args(["--seed", &self.seed.to_string()]);
        recorder.args(self.link.iter().map(|link| format!("--link={}", fragment(link))));
        run(recorder.arg("--out").arg(&answers).arg("--cache").arg(&cache))?;
        let recorded = read_tree(&answers)?;
        ensure!(
            !recorded.is_empty(),
            "the recorder has written no answers to {}",
            answers.display()
        );

        let tests = || {
            let mut cargo = Command::new("cargo");
            cargo.args([
                "test",
                "--quiet",
                "--tests",
                "--package",
                &self.topic,
                "recorded",
                "--",
                "--nocapture",
            ]);
            // With one thread, a test would inherit what the one before it has read.
            cargo.arg("--test-threads=2");
            cargo
        };
        let replay = tests().env("RECORDED_ANSWERS", &answers).stderr(Stdio::inherit()).output()?;
        let printed = String::from_utf8_lossy(&replay.stdout);
        if self.link.is_some() {
            let tables = fs::read_to_string(answers.join(TABLES));
            print!(
                "\n{}",
                tables.with_context(|| format!("{printed}\nno test has compared the outcomes"))?
            );
            ensure!(
                replay.status.success(),
                "the model and the real system differ in the rows marked ≠"
            );
            println!("The model agrees with the real system");
            return Ok(());
        }
        ensure!(
            replay.status.success(),
            "{printed}\na test failed with the answers in {}",
            answers.display()
        );
        println!("{}", counts_by_origin(&printed)?);
        println!("The model agrees with the answers in {}", answers.display());
        if self.store {
            for (name, bytes) in recorded {
                let file = folder.join("tests/truth").join(name);
                fs::create_dir_all(file.parent().unwrap_or(&folder))?;
                fs::write(file, bytes)?;
            }
            // This counts the stored cases again for “About this model”.
            run(tests().env("UPDATE_GOLDEN", "1"))?;
        }
        Ok(())
    }
}

/// The link in a URL that was copied from the browser.
fn fragment(url: &str) -> &str {
    url.find('#').map_or(url, |start| &url[start..]).trim()
}

/// Sorts the counts that `testkit::agreement` has printed. Only new answers say anything about inputs
/// that nobody has seen.
fn counts_by_origin(printed: &str) -> Result<String> {
    let [new, mixed, stored] = [
        ("[new]", "Newly recorded"),
        ("[mixed]", "Newly recorded and stored, in one count"),
        ("[stored]", "Stored, and only replayed"),
    ]
    .map(|(mark, heading)| {
        let counts = printed.lines().filter_map(|line| line.split_once(mark));
        let lines: String = counts.map(|(_, count)| format!(" {count}\n")).collect();
        if lines.is_empty() { lines } else { format!("{heading}:\n{lines}") }
    });
    ensure!(
        !new.is_empty() || !mixed.is_empty(),
        "no test has compared the model with the new answers"
    );
    Ok([new, mixed, stored].concat())
}

fn topics_with_recorders() -> Result<Vec<String>> {
    let folders =
        fs::read_dir("topics")?.flatten().filter(|topic| topic.path().join(SCRIPT).exists());
    let mut names: Vec<_> =
        folders.map(|topic| topic.file_name().to_string_lossy().into_owned()).collect();
    names.sort();
    Ok(names)
}

/// A Python that has the recorder's packages. They are installed in `environment`, and nowhere
/// else.
fn python(requirements: &Path, environment: &Path) -> Result<PathBuf> {
    if !requirements.exists() {
        return Ok("python3".into());
    }
    let python = environment.join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" });
    if !python.exists() {
        run(Command::new("python3").args(["-m", "venv"]).arg(environment)).context(
            "recorders need Python 3.11 or later with its module venv (on Debian: python3-venv)",
        )?;
    }
    run(Command::new(&python)
        .args(["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "-r"])
        .arg(requirements))?;
    Ok(python)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn new_counts_stand_apart_and_must_exist() {
        let report =
            counts_by_origin("running 2 tests\n[stored] 9 runs: A\n.[new] 4 keys: B\n").unwrap();
        assert_eq!(
            report,
            "Newly recorded:\n  4 keys: B\nStored, and only replayed:\n  9 runs: A\n"
        );
        assert!(counts_by_origin("[stored] 9 runs: A").is_err());
    }
}
