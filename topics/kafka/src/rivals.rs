//! Runs the same records and actions three times: under each rebalance protocol, or with each way
//! to deploy.

use crate::deploy::Deploy;
use crate::import::Data;
use crate::model::{Assignor, Protocol};
use crate::settings::{AssignorChoice, Settings, SideBySide};
use crate::world::World;
use explainer::Simulation;
use sim::{Micros, SECOND};

/// The longest time for which three deploys go on, so that all can finish.
const MAX_COMPARED_DEPLOY: Micros = 1_800 * SECOND;

/// One of the runs that stand side by side.
pub struct Variant {
    pub name: &'static str,
    /// A few words that say what the name means, if it needs them.
    pub meaning: &'static str,
    /// The keys of the readouts with its longest pause, and with the sum of its pauses.
    pub readouts: [&'static str; 2],
    change: Change,
}

enum Change {
    /// The protocol of this assignor.
    Protocol(AssignorChoice),
    Deploy {
        surge: bool,
        static_membership: bool,
    },
}

const PROTOCOLS: &[Variant] = &[
    Variant {
        name: "Eager",
        meaning: "",
        readouts: ["longest-eager", "unread-eager"],
        change: Change::Protocol(AssignorChoice::Range),
    },
    Variant {
        name: "Cooperative",
        meaning: "",
        readouts: ["longest-cooperative", "unread-cooperative"],
        change: Change::Protocol(AssignorChoice::CooperativeSticky),
    },
    Variant {
        name: "KIP-848",
        meaning: "",
        readouts: ["longest-848", "unread-848"],
        change: Change::Protocol(AssignorChoice::Uniform),
    },
];

const DEPLOYS: &[Variant] = &[
    Variant {
        name: "Rolling",
        meaning: "stop one, then start it",
        readouts: ["longest-rolling", "unread-rolling"],
        change: Change::Deploy { surge: false, static_membership: false },
    },
    Variant {
        name: "Surge",
        meaning: "start a new one first",
        readouts: ["longest-surge", "unread-surge"],
        change: Change::Deploy { surge: true, static_membership: false },
    },
    Variant {
        name: "Static",
        meaning: "rolling, with fixed names",
        readouts: ["longest-static", "unread-static"],
        change: Change::Deploy { surge: false, static_membership: true },
    },
];

fn protocol(assignor: AssignorChoice) -> Protocol {
    Assignor::from(assignor).protocol()
}

impl Variant {
    fn fits(&self, settings: &Settings) -> bool {
        match self.change {
            Change::Protocol(assignor) => protocol(assignor) == protocol(settings.assignor),
            Change::Deploy { surge, static_membership } => {
                (surge, static_membership) == (settings.surge, settings.static_membership)
            }
        }
    }

    fn applied_to(&self, settings: &Settings) -> Settings {
        match self.change {
            Change::Protocol(assignor) => Settings { assignor, ..settings.alone() },
            Change::Deploy { surge, static_membership } => {
                Settings { surge, static_membership, ..settings.alone() }
            }
        }
    }
}

impl World {
    fn variants(&self) -> &'static [Variant] {
        match self.settings().side_by_side {
            SideBySide::Off => &[],
            SideBySide::Protocols => PROTOCOLS,
            SideBySide::Deploys => DEPLOYS,
        }
    }

    pub(super) fn new_rivals(&self, data: &Data) -> Vec<World> {
        let others = self.variants().iter().filter(|variant| !variant.fits(self.settings()));
        others
            .map(|it| {
                World::named(
                    &it.applied_to(self.settings()),
                    self.setup.seed,
                    data,
                    &self.setup.names,
                )
            })
            .collect()
    }

    /// Whether deploys are compared, and the run has to go on because one of them is not done.
    pub(super) fn awaits_compared_deploy(&self) -> bool {
        let is_awaited = |deploy: &Deploy| {
            deploy.is_under_way() && self.now < deploy.began + MAX_COMPARED_DEPLOY
        };
        self.settings().side_by_side == SideBySide::Deploys
            && self.side_by_side().iter().any(|(_, run)| is_awaited(&run.rollout))
    }

    /// The name of this run among those that stand side by side, if any do.
    pub(super) fn own_run_name(&self) -> Option<&'static str> {
        let own = self.variants().iter().find(|variant| variant.fits(self.settings()));
        (!self.rivals.is_empty()).then(|| own.map_or("Static surge", |variant| variant.name))
    }

    /// Each variant with its run, which is this one or a rival. Empty if nothing is side by side.
    pub(super) fn side_by_side(&self) -> Vec<(&'static Variant, &World)> {
        let run = |variant: &Variant| {
            self.rivals.iter().find(|it| variant.fits(it.settings())).unwrap_or(self)
        };
        self.variants().iter().map(|variant| (variant, run(variant))).collect()
    }
}

#[cfg(test)]
mod tests {
    use crate::picture::tests::world;
    use crate::settings::Action;

    fn assert_same_as_alone(beside: &str, variants: [(&str, &str); 3], actions: &[(f64, Action)]) {
        let alone = variants.map(|it| sim::digest(&world(&[it], actions, 20.0).observer));
        for chosen in variants {
            let all = world(&[chosen, ("beside", beside)], actions, 20.0);
            assert_eq!(
                all.side_by_side()
                    .iter()
                    .map(|(_, run)| sim::digest(&run.observer))
                    .collect::<Vec<_>>(),
                alone
            );
        }
    }

    #[test]
    fn each_run_beside_the_others_is_the_run_alone() {
        let assignors = ["range", "cooperative-sticky", "uniform"].map(|it| ("assignor", it));
        assert_same_as_alone("on", assignors, &[(2.0, Action::Slow(1, 10)), (3.0, Action::Join)]);
        let deploys = [("surge", "off"), ("surge", "on"), ("static", "on")];
        assert_same_as_alone("deploys", deploys, &[(2.0, Action::Deploy)]);
    }
}
