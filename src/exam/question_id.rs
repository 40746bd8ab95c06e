//! How a hand-in names the question that the student saw, so that marking notices a changed
//! exercise or model. The id is a digest of the links of the question's runs.

use super::short_digest;
use explainer::Meta;
use link::Link;
use practice::{Exercise, Variant};
use teaching::formats::exams::run_up_to_1_1;

const REVISION: &str = ", model ";

/// Tests keep the answers to our exercises the same. Nobody does that for a teacher's own, so their
/// ids also have the model's revision.
pub fn of(exercise: &Exercise, meta: &Meta, variant: &Variant) -> String {
    let digest = digest(runs(variant));
    if exercise.id().is_some() {
        digest
    } else {
        format!("{digest}{REVISION}{}", meta.corrections.len() + 1)
    }
}

/// Whether a stored id names this question.
pub fn matches(id: &str, exercise: &Exercise, variant: &Variant) -> bool {
    let stored = id.split_once(REVISION).map_or(id, |(digest, _)| digest);
    let name = exercise.id().unwrap_or_default();
    let earlier_runs = runs(variant).map(|run| run_up_to_1_1(name, run));
    stored == digest(runs(variant)) || stored == digest(earlier_runs)
}

/// The latest correction of the model that may have changed the answer since this id was stored.
pub fn correction_since(
    id: &str,
    exercise: &Exercise,
    meta: &Meta,
    variant: &Variant,
) -> Option<&'static str> {
    if exercise.id().is_some() {
        return None;
    }
    let revision: usize =
        id.split_once(REVISION).and_then(|(_, number)| number.parse().ok()).unwrap_or(1);
    // Revision 1 is the model without any correction.
    let since = meta.corrections.get(revision.saturating_sub(1)..)?;
    since
        .iter()
        .rfind(|correction| runs(variant).any(|run| correction.affects(&run)))
        .map(|correction| correction.what)
}

/// The runs of all candidates, so that their digest does not tell the right one.
fn runs(variant: &Variant) -> impl Iterator<Item = Link> {
    variant.candidates.iter().map(|candidate| Link {
        at: None,
        follow: None,
        ..candidate.run.attempt.link.clone()
    })
}

fn digest(runs: impl Iterator<Item = Link>) -> String {
    short_digest(&runs.map(|run| link::write(&run)).collect::<String>())
}
