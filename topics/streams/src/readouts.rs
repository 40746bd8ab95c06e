//! The numbers beside the picture, the chart, and the checks, which compare the stream job's counts
//! of video views with the counts of a batch job that sees all views at once.

use crate::model::dataflow::Dataflow;
use crate::model::windows::Fate;
use crate::settings::{MAX_LAG_SECONDS, Settings};
use crate::workload::END_MS;
use crate::world::windowing::{Windowing, in_seconds, span};
use crate::world::{Job, World};
use draw::chart::{Axis, Chart, Series};
use draw::scene::Token;
use explainer::{Check, Ranked, Readout, Readouts, Seconds, Verdict};
use sim::{MS, Micros};

explainer::checks! {
    pub enum Invariant {
        Batch = (
            "batch",
            "The final counts equal a batch job’s",
            "The final counts differ from a batch job’s",
        ),
        Once = (
            "once",
            "In the end, the workers have counted each view exactly once",
            "The workers missed a view, or counted it twice",
        ),
    }
}

fn total(key: &'static str, counts: impl IntoIterator<Item = u32>, label: &str) -> Readout {
    Readout::count(key, counts.into_iter().sum::<u32>() as usize, label)
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("dropped", "dropped views"),
        Ranked::lower_is_better("wait", "first result’s delay"),
        Ranked::neutral("corrected", "late corrections"),
        Ranked::neutral("closed", "windows emitted"),
        Ranked::neutral("kept", "windows kept at end"),
        Ranked::lower_is_better("error", "miscounted views"),
        Ranked::lower_is_better("rows", "rows per query"),
        Ranked::neutral("shown", "views shown"),
        Ranked::neutral("stored", "views in the database"),
        Ranked::neutral("views", "views arrived"),
        Ranked::lower_is_better("again", "replayed views"),
        Ranked::lower_is_better("backlog", "backlog at the end"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        match &self.job {
            Job::Windows(run) => window_readouts(run),
            Job::Storage(storage) => vec![
                total("shown", [storage.shown_total()], "views are shown on the page"),
                total("views", [storage.true_total()], "views have arrived"),
                total(
                    "error",
                    [storage.shown_total().abs_diff(storage.true_total())],
                    "views too many or too few",
                ),
                total("rows", [storage.rows_read()], "rows are read for each visitor"),
            ],
            Job::Workers(flow) => worker_readouts(flow),
        }
    }

    fn checks(&self) -> Vec<Check> {
        // Compares two lists of counts, but only once the job is done.
        let at_end = |place: &str, found: &[u32], wanted: &[u32]| {
            if !self.job.is_done() || found == wanted {
                return Verdict::Holds;
            }
            let [found, wanted] = [found, wanted].map(|counts| counts.iter().sum::<u32>());
            let why = if found == wanted {
                format!("The counts {place} are too high for some videos, and too low for others.")
            } else {
                format!("The counts {place} add up to {found}, for {wanted} views.")
            };
            Verdict::Broken(self.stepped, why)
        };

        match &self.job {
            Job::Windows(run) => vec![Invariant::Batch.judged(window_verdict(run))],
            Job::Storage(storage) => {
                let verdict =
                    at_end("on the page", &[storage.shown_total()], &[storage.true_total()]);
                vec![Invariant::Batch.judged(verdict)]
            }
            Job::Workers(flow) => vec![
                Invariant::Batch.judged(at_end("in the database", &flow.database, &flow.batch())),
                Invariant::Once.judged(at_end("of the workers", &flow.counts, &flow.batch())),
            ],
        }
    }

    fn charts(&self) -> Vec<Chart> {
        match &self.job {
            Job::Windows(run) if run.settings.has_watermark() => vec![dropped_by_lag(run)],
            _ => Vec::new(),
        }
    }
}

fn window_readouts(run: &Windowing) -> Vec<Readout> {
    let panes = run.panes();
    let first = run.sent.first();
    let wait = first.map(|sent| (sent.at - sent.pane.window.end).max(0) as Micros * MS);
    vec![
        Readout::count("dropped", run.count_of(Fate::Dropped), "views were dropped by a window"),
        Readout::seconds("wait", wait, "from the first window’s end to its count"),
        Readout::count(
            "corrected",
            run.count_of(Fate::Corrects),
            "late views have corrected a count",
        ),
        Readout::count("closed", run.results().len(), "windows have sent a count"),
        Readout::count("kept", run.counter.windows_in_memory(), "windows are in memory"),
        Readout::count("views", run.fates.len(), "views have arrived"),
        Readout::count("windows", panes.len(), ""),
        total("sum", panes.iter().map(|pane| pane.count), ""),
        total(
            "first",
            panes.iter().min_by_key(|pane| pane.window.start).map(|pane| pane.count),
            "",
        ),
    ]
}

fn worker_readouts(flow: &Dataflow) -> Vec<Readout> {
    vec![
        total("stored", flow.database, "views are in the database’s counts"),
        total("counted", flow.counts, "views are in the workers’ counts"),
        total("views", flow.batch(), "views have arrived"),
        total("backlog", [flow.backlog()], "views are waiting or on their way"),
        total("again", [flow.read_again], "views are read again"),
        total("saved-read", flow.saved.positions, ""),
        total("saved-counted", flow.saved.counts.into_iter().flatten(), ""),
    ]
}

/// A dropped view breaks the check at once. Other differences are judged when the input ends.
fn window_verdict(run: &Windowing) -> Verdict {
    if let Some((view, _)) = run.fates.iter().find(|(_, fate)| *fate == Fate::Dropped) {
        let times = run.views[*view as usize];
        let why = format!(
            "[The view from second {}](view-{}) was dropped.",
            in_seconds(times.happened),
            view + 1
        );
        return Verdict::Broken(times.arrived as Micros * MS, why);
    }

    let results = run.results();
    match run.batch().iter().find(|pane| run.is_done() && !results.contains(pane)) {
        Some(pane) => {
            let why = format!(
                "A batch job counts {} in window {}, and the stream job does not.",
                pane.count,
                span(pane.window)
            );
            Verdict::Broken(END_MS as Micros * MS, why)
        }
        None => Verdict::Holds,
    }
}

fn dropped_by_lag(run: &Windowing) -> Chart {
    let point = |lag: i64| {
        let settings = Settings { lag: Seconds(lag as u64), ..run.settings.clone() };
        (lag as f64, run.rerun(&settings, END_MS).count_of(Fate::Dropped) as f64)
    };
    Chart::lines(
        "completeness",
        "What waiting buys",
        "The same views, counted to the end with each lag.",
        Axis::from_zero("watermark lag, in seconds"),
        Axis::from_zero("dropped views"),
        vec![Series::measured("dropped", Token::Red, (0..=MAX_LAG_SECONDS).map(point).collect())],
    )
}
