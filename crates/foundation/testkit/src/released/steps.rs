//! Lectures and links refer to a step by its name, so a released name must keep opening that step.
//!
//! A topic's `tests/released_steps.txt` has each name with a digest of what makes it that step: its
//! run, and what its question or task measures. Words are not part of it, so they may change.

use crate::files;
use crate::screen::assert_none;
use crate::steps::steps;
use explainer::Registration;
use teaching::Step;
use teaching::lesson::archive;

const STEPS: &str = "tests/released_steps.txt";
/// The step that a link opens if it names no lesson.
const DEFAULT_STEP: &str = ".1";

/// `UPDATE_GOLDEN` only adds names, and approves no changed digest.
pub fn every_released_step_keeps_its_run_and_its_question(topic: &Registration) {
    let mut record = files::read(topic, STEPS);
    let mut faults = Vec::new();
    for line in record.lines() {
        let (name, recorded) = line.split_once(' ').expect("a name and a digest");
        let why = match step_named(topic, name) {
            Some(step) if digest(step) == recorded => continue,
            _ if name == DEFAULT_STEP => "links that name no lesson now open another step",
            Some(_) => {
                "this name had another run or question; archive that step, and use a new name"
            }
            None => "this step is gone; move it to archive/",
        };
        faults
            .push(format!("lesson={name}: {why} (docs/lessons.md, “Changing a released lesson”)"));
    }
    assert_none(faults);

    for name in steps(topic).map(|at| at.name()).chain([DEFAULT_STEP.into()]) {
        if !is_in_record(&record, &name) {
            record += &format!("{name} {}\n", digest(step_named(topic, &name).expect(&name)));
        }
    }
    files::assert_approved(topic, STEPS, &record, "released");
}

/// Whether a topic has a step such as `logs.4`. It reads the record, because a topic's tests do not
/// have the other topics.
pub fn is_released_step(topic: &str, name: &str) -> bool {
    let record = std::fs::read_to_string(explainer::topic_folder(topic).join(STEPS));
    is_in_record(&record.unwrap_or_default(), name)
}

fn is_in_record(record: &str, name: &str) -> bool {
    record.lines().any(|line| line.split(' ').next() == Some(name))
}

fn step_named(topic: &Registration, name: &str) -> Option<&'static Step> {
    let (lesson, step) = name.split_once('.')?;
    archive::step_named(topic.entry, lesson, step.parse().ok()?)
}

fn digest(step: &Step) -> String {
    let mut fields = vec![step.state.to_string(), step.until.to_string()];
    if let Some(ask) = &step.ask {
        fields.push(ask.readout.into());
        fields.extend(ask.options.iter().map(|(_, value)| format!("{:016x}", value.to_bits())));
    }
    if let Some(task) = &step.task {
        fields.extend(task.goal.clone());
    }

    // 32-bit FNV-1a of plain text, so that the record does not depend on any type of ours.
    let mut hash: u32 = 0x811c_9dc5;
    for byte in fields.join("\n").bytes() {
        hash = (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    }
    format!("{hash:08x}")
}
