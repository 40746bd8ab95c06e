//! The numbers beside the picture, the checks, and the chart of how slow responses (*hiccups*) add
//! up when a query asks many shards. A readout with an empty label is only for lessons.

use crate::settings::MOST_SHARDS;

use crate::world::{Invariant, World, is_hiccup};
use draw::chart::{Axis, Chart, Series};
use draw::scene::Token;
use explainer::{Check, KeyResult, Ranked, Readout, Readouts};

const SAMPLED_QUERIES: u32 = 1_000;

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("mean-asked", "mean shards per query"),
        Ranked::neutral("all-moved", "rows moved in all"),
        Ranked::lower_is_better("busiest", "top load at the end"),
        Ranked::lower_is_better("lost", "lost rows"),
        Ranked::lower_is_better("doubled", "duplicated rows"),
        Ranked::lower_is_better("fullest", "largest shard’s share"),
        Ranked::lower_is_better("mean-wait", "mean query latency"),
        Ranked::lower_is_better("delayed", "delayed writes"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let percent = |key, share: Option<f64>, label| {
            Readout::number(key, share.map(|share| 100.0 * share), 0, "%", label)
        };
        let count = |key, count: Option<usize>, label| {
            Readout::number(key, count.map(|count| count as f64), 0, "", "").labelled(label)
        };
        let query = self.query.as_ref().filter(|query| query.is_answered);
        let fullest = self.store.shards.iter().map(|shard| shard.rows.len()).max();
        let of_table = |rows: usize| rows as f64 / f64::from(self.written.max(1));
        let has_hiccups = self.settings.hiccups.fraction() > 0.0;
        let tail = query.map(|query| slow_share(self, query.visits.len() as u32));
        vec![
            percent(
                "busiest",
                self.busiest().map(|(_, load)| load),
                "of recent writes go to the busiest machine",
            ),
            percent("fullest", fullest.map(of_table), "of the rows are in the fullest shard"),
            count("asked", query.map(|query| query.shards()), "shards were asked"),
            Readout::ms("wait", query.map(|query| query.ends - query.begins), "until the response"),
            count("rounds", query.map(|query| query.plan.rounds.len()), ""),
            count("found", query.map(|query| query.plan.rows.len()), ""),
            count(
                "written",
                query.map(|query| query.rows_written()),
                "rows were written by the request",
            ),
            percent(
                "tail",
                tail,
                if has_hiccups { "of such queries meet a slow shard, in theory" } else { "" },
            ),
            percent(
                "moved",
                self.moved.as_ref().map(|rows| of_table(rows.len())),
                "of the rows changed their machine",
            ),
            Readout::count("delayed", self.delayed as usize, "writes have waited for a move"),
            Readout::count("lost", self.audit.lost.len(), "rows were lost"),
            Readout::count("doubled", self.audit.doubled.len(), "rows were duplicated"),
        ]
    }

    fn key_results(&self) -> Vec<KeyResult> {
        let totals = self.totals;
        let mut all = self.readouts();
        all.push(Readout::count("all-moved", totals.rows_moved as usize, ""));
        if totals.queries > 0 {
            let shards = f64::from(totals.shards_asked) / f64::from(totals.queries);
            all.push(Readout::number("mean-asked", Some(shards), 1, "", ""));
            all.push(Readout::ms("mean-wait", Some(totals.waited / u64::from(totals.queries)), ""));
        }
        explainer::summary::ranked(Self::RANKING, &all)
    }

    fn checks(&self) -> Vec<Check> {
        let claims: &[_] = if self.table().is_shop() {
            Invariant::ALL
        } else {
            &[Invariant::Kept, Invariant::Once, Invariant::Even]
        };
        self.violations.check_each(claims)
    }

    fn charts(&self) -> Vec<Chart> {
        let share = self.settings.hiccups.fraction();
        if share == 0.0 {
            return Vec::new();
        }
        let mut random = sim::random::stream(self.seed, "sampled queries");
        let mut sampled = |shards: u32| {
            let mut slow = 0_u32;
            for _ in 0..SAMPLED_QUERIES {
                if (0..shards).any(|_| is_hiccup(&mut random, share)) {
                    slow += 1;
                }
            }
            (f64::from(shards), 100.0 * f64::from(slow) / f64::from(SAMPLED_QUERIES))
        };
        let theory =
            (1..=MOST_SHARDS).map(|shards| (f64::from(shards), 100.0 * slow_share(self, shards)));
        let series = vec![
            Series::measured(
                "1,000 queries each",
                Token::Blue,
                (1..=MOST_SHARDS).map(&mut sampled).collect(),
            ),
            Series::theory("theory", theory.collect()),
        ];
        let x = Axis::from_zero("shards asked");
        let y = Axis::from_zero("slow queries, %");
        vec![Chart::lines(
            "tail",
            "Slow queries",
            "One slow shard makes the whole query slow. Dashed: theory.",
            x,
            y,
            series,
        )]
    }
}

/// The share of queries that meet at least one slow answer, if each asks this many shards.
fn slow_share(world: &World, shards: u32) -> f64 {
    let one_quick = 1.0 - world.settings.hiccups.fraction();
    let all_quick = (0..shards).fold(1.0, |product, _| product * one_quick);
    1.0 - all_quick
}
