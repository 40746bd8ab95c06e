//! The readouts and checks.

use crate::World;
use crate::model::durability::nines;
use crate::model::prices::{CLASSES, cheapest};
use crate::settings::{Settings, Stage};
use crate::store::{Answer, one_in};
use explainer::{Check, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Kept = ("kept", "The photo can always be recovered", "The photo could not be recovered"),
        Correct = ("correct", "No download has wrong bytes", "A download had wrong bytes"),
        Together = ("together", "No folder is left half renamed", "A folder was left half renamed"),
    }
}

fn megabytes(key: &'static str, value: u32, label: &str) -> Readout {
    Readout::number(key, Some(value.into()), 0, "MB", label)
}

fn word(key: &'static str, value: u32, text: &str, label: &str) -> Readout {
    Readout::word(key, Some((value.into(), text.into())), label)
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::neutral("photo", "state of the photo"),
        Ranked::neutral("space", "disk space"),
        Ranked::neutral("traffic", "rebuild traffic"),
        Ranked::neutral("intact", "intact shards/copies"),
        Ranked::neutral("number", "recovered number"),
        Ranked::neutral("fewest", "fewest shards/copies"),
        Ranked::higher_is_better("nines", "nines of durability"),
        Ranked::neutral("sent", "data sent"),
        Ranked::neutral("held", "data stored"),
        Ranked::neutral("allowed", "the last request"),
        Ranked::neutral("requests", "requests to rename"),
        Ranked::neutral("cheapest", "cheapest class"),
        Ranked::lower_is_better("archive", "Deep Archive a month"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let store = self.shown();
        let shards = store.settings.noun(2);
        match store.settings.stage {
            Stage::Racks => {
                let (value, state) = match store.object.read() {
                    None => (0, "lost"),
                    Some(file) if *file != *store.photo => (1, "damaged"),
                    Some(_) if store.is_deleted => (2, "hidden"),
                    Some(_) => (2, "whole"),
                };
                vec![
                    Readout::count(
                        "intact",
                        store.object.intact() as usize,
                        &format!("{shards} are intact"),
                    ),
                    megabytes(
                        "space",
                        store.space_mb(),
                        &format!("of disk space for all {shards}"),
                    ),
                    megabytes("traffic", store.rebuild_read_mb, "read for rebuilds"),
                    word("photo", value, state, "is the state of the photo"),
                ]
            }
            Stage::Sum => {
                vec![Readout::number(
                    "number",
                    store.sum.recovered.map(f64::from),
                    0,
                    "",
                    "is the lost number",
                )]
            }
            Stage::Race => {
                let fewest = store.settings.race().fewest_until(store.race_hour);
                vec![Readout::count(
                    "fewest",
                    fewest as usize,
                    &format!("{shards} at the worst moment"),
                )]
            }
            Stage::Nines => {
                let loss = store.yearly_loss();
                vec![
                    Readout::count("nines", nines(loss) as usize, "nines of durability"),
                    Readout::word(
                        "odds",
                        Some((loss, one_in(loss))),
                        "is the chance of a loss in a year",
                    ),
                ]
            }
            Stage::Upload => {
                vec![
                    megabytes("sent", store.upload.sent_mb(), "sent"),
                    megabytes("held", store.upload.held_mb, "in the store"),
                ]
            }
            Stage::Link => {
                let shown = |answer| {
                    if answer == Answer::Photo {
                        (1.0, "allowed".into())
                    } else {
                        (0.0, "refused".into())
                    }
                };
                vec![Readout::word("allowed", store.link.answer().map(shown), "by the store")]
            }
            Stage::Folder => {
                vec![Readout::count(
                    "requests",
                    store.folder.requests as usize,
                    "requests for the rename",
                )]
            }
            Stage::Prices => {
                let archive = CLASSES.last().map(|class| class.monthly_bill(store.billed_gb));
                let class = cheapest(store.billed_gb);
                vec![
                    word("cheapest", class as u32, CLASSES[class].name, "is the cheapest class"),
                    Readout::number("archive", archive, 2, "dollars", "a month in Deep Archive"),
                ]
            }
        }
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(match self.shown().settings.stage {
            Stage::Racks => const { &[Invariant::Kept.claim(), Invariant::Correct.claim()] },
            Stage::Race => const { &[Invariant::Kept.claim()] },
            Stage::Folder => const { &[Invariant::Together.claim()] },
            _ => &[],
        })
    }
}
