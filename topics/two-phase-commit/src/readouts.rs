//! The readouts and checks of the current transaction.

use crate::model::{BALANCE, Outcome, State};
use crate::record::Invariant;
use crate::{Settings, World, record};
use explainer::{Check, Ranked, Readout, Readouts};

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("blocked", "longest time in doubt"),
        Ranked::lower_is_better("open", "transaction open for"),
        Ranked::neutral("committed", "participants committed"),
        Ranked::lower_is_better("split", "split outcomes"),
        Ranked::lower_is_better("in-doubt", "still in doubt"),
        Ranked::lower_is_better("messages", "messages"),
        Ranked::lower_is_better("forced", "forced writes"),
        Ranked::lower_is_better("waiting", "waiting for a lock"),
        Ranked::neutral("total", "sum of the balances"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let setup = self.settings.setup();
        let committed = record::ended_with(self, Outcome::Commit);
        let aborted = record::ended_with(self, Outcome::Abort);
        let longest_doubt = setup.participants().map(|id| record::time_in_doubt(self, id)).max();
        let waiting: u32 = setup.participants().map(|id| record::waiting(self, id)).sum();
        let balance = |id| if committed.contains(&id) { setup.new_balance(id) } else { BALANCE };
        let ends: Option<Vec<_>> =
            setup.participants().map(|id| self.record.row(id).ended_at).collect();
        let took = ends.and_then(|ends| ends.into_iter().max()).map(|end| end - self.record.began);
        vec![
            Readout::count("messages", record::messages(self) as usize, "messages"),
            Readout::count("forced", self.record.forced_writes as usize, "forced log writes"),
            Readout::ms("blocked", longest_doubt, "is the longest time in doubt"),
            Readout::count("waiting", waiting as usize, "transactions wait for a lock"),
            Readout::count("committed", committed.len(), "participants have committed"),
            Readout::count("aborted", aborted.len(), "participants have aborted"),
            Readout::count(
                "in-doubt",
                record::participants_that(self, State::is_in_doubt).len(),
                "participants are in doubt",
            ),
            Readout::ms("took", took, "until all have the outcome"),
            Readout::count(
                "total",
                setup.participants().map(balance).sum::<u32>() as usize,
                "is the sum of the balances",
            ),
            Readout::ms("open", Some(took.unwrap_or(self.now - self.record.began)), ""),
            Readout::count("split", usize::from(!committed.is_empty() && !aborted.is_empty()), ""),
        ]
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(Invariant::CLAIMS)
    }
}
