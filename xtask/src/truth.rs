//! `cargo xtask truth TOPIC --seed N`: records what the real system answers, and compares the
//! topic's model with that.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use anyhow::{Context, Result, bail, ensure};

use crate::commands::run;
use crate::site::{Files, read_tree};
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
        self.validate()?;
        let answers = self.record()?;
        let recorded = read_tree(&answers)?;
        ensure!(
            !recorded.is_empty(),
            "the recorder has written no answers to {}",
            answers.display()
        );

        let mut tests = self.replay_tests();
        let replay = tests.env("RECORDED_ANSWERS", &answers).stderr(Stdio::inherit()).output()?;
        if self.link.is_some() {
            return report_on_link(&replay, &answers);
        }
        report_on_seed(&replay, &answers)?;

        if self.store {
            self.store(recorded)?;
        }
        Ok(())
    }

    fn validate(&self) -> Result<()> {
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
        Ok(())
    }

    fn folder(&self) -> PathBuf {
        Path::new("topics").join(&self.topic)
    }

    /// Runs the topic's recorder, and returns the folder with the real system's answers.
    fn record(&self) -> Result<PathBuf> {
        let folder = self.folder();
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
        Ok(answers)
    }

    /// The command for the topic's tests that compare the model with recorded answers.
    fn replay_tests(&self) -> Command {
        let mut cargo = Command::new("cargo");
        cargo.args(["test", "--quiet", "--tests", "--package", &self.topic, "recorded"]);
        // With one thread, a test would inherit what the one before it has read.
        cargo.args(["--", "--nocapture", "--test-threads=2"]);
        cargo
    }

    fn store(&self, recorded: Files) -> Result<()> {
        let folder = self.folder();
        for (name, bytes) in recorded {
            let file = folder.join("tests/truth").join(name);
            fs::create_dir_all(file.parent().unwrap_or(&folder))?;
            fs::write(file, bytes)?;
        }
        // This counts the stored cases again for “About this model”.
        run(self.replay_tests().env("UPDATE_GOLDEN", "1"))
    }
}

/// Prints the model's outcome beside the real one, and fails if they differ.
fn report_on_link(replay: &Output, answers: &Path) -> Result<()> {
    let printed = String::from_utf8_lossy(&replay.stdout);
    let tables = fs::read_to_string(answers.join(TABLES))
        .with_context(|| format!("{printed}\nno test has compared the outcomes"))?;
    print!("\n{tables}");
    ensure!(replay.status.success(), "the model and the real system differ in the rows marked ≠");
    println!("The model agrees with the real system");
    Ok(())
}

/// Prints how many answers were compared, or the output of the test that failed.
fn report_on_seed(replay: &Output, answers: &Path) -> Result<()> {
    let printed = String::from_utf8_lossy(&replay.stdout);
    let answers = answers.display();
    ensure!(replay.status.success(), "{printed}\na test failed with the answers in {answers}");
    println!("{}", counts_by_origin(&printed)?);
    println!("The model agrees with the answers in {answers}");
    Ok(())
}

/// The link in a URL that was copied from the browser.
fn fragment(url: &str) -> &str {
    url.find('#').map_or(url, |start| &url[start..]).trim()
}

/// Groups the counts that `testkit::agreement` has printed. Only new answers say anything about
/// inputs that nobody has seen.
fn counts_by_origin(printed: &str) -> Result<String> {
    let section = |mark: &str, heading: &str| {
        let counts = printed.lines().filter_map(|line| line.split_once(mark));
        let lines: String = counts.map(|(_, count)| format!(" {count}\n")).collect();
        if lines.is_empty() { lines } else { format!("{heading}:\n{lines}") }
    };
    let new = section("[new]", "Newly recorded");
    let mixed = section("[mixed]", "Newly recorded and stored, in one count");
    let stored = section("[stored]", "Stored, and only replayed");
    ensure!(
        !new.is_empty() || !mixed.is_empty(),
        "no test has compared the model with the new answers"
    );
    Ok(format!("{new}{mixed}{stored}"))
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
        run(Command::new("python3").args(["-m", "venv"]).arg(environment))
            .context("recorders need Python 3.14 with its module venv (on Debian: python3-venv)")?;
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
    fn counts_of_new_answers_are_listed_separately_and_required() {
        let report =
            counts_by_origin("running 2 tests\n[stored] 9 runs: A\n.[new] 4 keys: B\n").unwrap();
        assert_eq!(
            report,
            "Newly recorded:\n  4 keys: B\nStored, and only replayed:\n  9 runs: A\n"
        );
        assert!(counts_by_origin("[stored] 9 runs: A").is_err());
    }
}
