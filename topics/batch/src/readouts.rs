//! The numbers below the picture (readouts), and the invariants that are checked. All are about the
//! current job.

use crate::model::Stage;
use crate::run::Reason;
use crate::world::World;
use explainer::report::Violations;
use explainer::words::{duration, number};
use explainer::{Check, Ranked, Readout, Readouts};
use sim::{Micros, SECOND};

explainer::checks! {
    pub enum Invariant {
        Exact = (
            "exact",
            "Every record is in the result exactly once",
            "A record is missing from the result, or counted twice",
        ),
        Balanced = (
            "balanced",
            "No reducer gets more than twice the average",
            "A reducer got more than twice the average",
        ),
        Worthwhile = (
            "worthwhile",
            "The job is no slower than one machine alone",
            "The job was slower than one machine alone",
        ),
    }
}

fn seconds(key: &'static str, time: Micros, label: &str) -> Readout {
    let decimals = if time.is_multiple_of(SECOND) { 0 } else { 1 };
    Readout::number(key, Some(time as f64 / SECOND as f64), decimals, "s", label)
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("time", "job time"),
        Ranked::lower_is_better("moved", "records moved"),
        Ranked::lower_is_better("largest", "most reducer records"),
        Ranked::lower_is_better("copies", "backup tasks"),
        Ranked::lower_is_better("repeated", "map tasks rerun"),
        Ranked::lower_is_better("remote", "remote reads"),
        Ranked::neutral("counted", "records in the result"),
        Ranked::neutral("crashed", "crashed workers"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let run = &self.run;
        let at = self.elapsed;
        vec![
            seconds("time", if self.is_done() { at } else { at - at % SECOND }, "spent on the job"),
            seconds("alone", run.time_alone(), "for one machine alone"),
            Readout::count("moved", run.moved(at), "records were moved"),
            Readout::count(
                "largest",
                run.plan.largest_partition(),
                "records go to the busiest reducer",
            ),
            Readout::count("counted", run.counted(at), "records are in the result"),
            Readout::count("slow", run.count_attempts(at, &|it| it.is_slow(at)), "tasks were slow"),
            Readout::count(
                "copies",
                run.count_attempts(at, &|attempt| attempt.reason == Reason::Backup),
                "backups were started",
            ),
            Readout::count("crashed", run.crashes(at).count(), "workers have crashed"),
            Readout::count("repeated", run.repeated(Stage::Map, at), "map tasks were repeated"),
            Readout::count(
                "remote",
                run.count_attempts(at, &|attempt| attempt.is_remote),
                "splits were read over the network",
            ),
        ]
    }

    fn checks(&self) -> Vec<Check> {
        let run = &self.run;
        let mut violations = Violations::default();
        let counted = run.counted(self.elapsed);
        let records = run.file.records.len();
        let end = self.started + run.end;
        if self.is_done() && counted != records {
            violations.add(
                Invariant::Exact,
                end,
                format!(
                    "The result has {} records, the file {}.",
                    number(counted),
                    number(records)
                ),
            );
        }

        if self.is_done() && run.end > run.time_alone() {
            let why = format!(
                "The job took {}; one machine needs {}.",
                duration(run.end),
                duration(run.time_alone())
            );
            violations.add(Invariant::Worthwhile, end, why);
        }

        let first_reducer =
            run.begun(self.elapsed).iter().find(|attempt| attempt.task.stage == Stage::Reduce);
        if let Some(first) = first_reducer
            && run.plan.is_skewed()
        {
            let reducers = number(run.plan.partitions.len());
            let most = number(run.plan.largest_partition());
            let all = number(run.plan.shuffled());
            let why = format!("One of {reducers} reducers gets {most} of {all} records.");
            violations.add(Invariant::Balanced, self.started + first.assigned, why);
        }
        violations.checks(Invariant::CLAIMS)
    }
}
