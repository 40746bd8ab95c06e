//! The checks, readouts and charts of a gossip run, with theoretical predictions for comparison.

use crate::World;
use crate::record::{UpdateKind, active, news_in_words};
use crate::settings::{Action, Method, Settings};
use crate::trace::phi;
use draw::chart::{Axis, Chart, Series};
use draw::scene::Token;

use explainer::sweep::Sweep;
use explainer::{
    Check, Ranked, Readout, Readouts, Run, Seconds, SettingsSchema, Simulation, Studies, Study,
    grouped,
};
use sim::decimal::fixed;
use sim::{Micros, SECOND, digest};

explainer::checks! {
    pub enum Invariant {
        Listed = (
            "listed",
            "Every live node is on all lists by the deadline",
            "A live node was missing from a list at the deadline",
        ),
        Removed = (
            "removed",
            "Every dead node is off all lists by the deadline",
            "A dead node was still on a list at the deadline",
        ),
        Accurate = ("accurate", "No live node is declared dead", "A live node was declared dead"),
    }
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("undetected", "crash undetected for"),
        Ranked::lower_is_better("load", "messages/s per node"),
        Ranked::lower_is_better("false-alarms", "false positives"),
        Ranked::neutral("told", "nodes told a rumour"),
        Ranked::neutral("running", "nodes running"),
        Ranked::lower_is_better("false-suspicions", "false suspicions"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let record = &self.record;
        let tracked = &self.record.tracked;
        let settings = &self.settings;
        let nodes = self.count() as f64;
        let theory = match settings.method {
            // Adds two 1 s periods: about one until the crashed node is pinged, and one until that
            // probe fails.
            Method::Swim => settings.suspicion_time.0 + 2,
            Method::Counters | Method::Monitor | Method::AllToAll => settings.heartbeat_timeout.0,
        };
        let spread = tracked.spread_time();
        let log = fixed(libm::log2(nodes), 1);
        let others = grouped(nodes as i64 - 1);
        let answered = record.requests.iter().filter(|is_answered| **is_answered).count();
        let listed = self
            .node(0)
            .map_or(0, |first| self.nodes().filter(|(id, _)| first.state(*id).is_listed()).count());
        let heartbeats = phi::watched_member(self).map(|(_, arrivals)| arrivals);
        // A false alarm has no crash from which to measure.
        let detection_time = if self.is_up(tracked.subject) { None } else { tracked.declared };

        vec![
            Readout::number(
                "rounds",
                spread.map(seconds),
                1,
                "",
                &format!("rounds from one node to all; log₂ n is {log}"),
            ),
            Readout::seconds(
                "declared",
                detection_time,
                &format!("until the node was declared dead; theory: about {theory} s"),
            ),
            Readout::number(
                "load",
                load(self),
                1,
                "",
                &format!("messages per node and second; all to all: {others}"),
            ),
            Readout::count("false-alarms", record.false_alarms, "live nodes were declared dead"),
            Readout::count(
                "false-suspicions",
                record.false_suspicions,
                "times a live node was suspected",
            ),
            Readout::count(
                "know",
                tracked.informed_count(),
                &format!("nodes have heard {}", news_in_words(self)),
            ),
            Readout::count(
                "answered",
                answered,
                &format!("of {} requests were answered", record.requests.len()),
            ),
            // The page lists no readout without a label. Lessons and comparisons refer to these by
            // key.
            Readout::seconds("suspected", tracked.suspected, ""),
            Readout::count("missed", tracked.audience - tracked.informed_count(), ""),
            Readout::count("returns", record.returns, ""),
            Readout::count("listed", listed, ""),
            Readout::number("phi", heartbeats.map(|arrivals| arrivals.phi(self.now)), 1, "", ""),
            Readout::seconds("silence", heartbeats.map(|arrivals| arrivals.silence(self.now)), ""),
            Readout::seconds("undetected", Some(record.time_undetected(self.now)), ""),
            Readout::count("told", self.nodes().filter(|(_, node)| node.rumour > 0).count(), ""),
            Readout::count("running", active(self).count(), ""),
        ]
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(Invariant::CLAIMS)
    }

    fn charts(&self) -> Vec<Chart> {
        let tracked = &self.record.tracked;
        if tracked.news == UpdateKind::None {
            return Vec::new();
        }
        let now = (self.now - tracked.began, tracked.informed_count());
        // The chart has about 100 points at most, and ends with the last change and the present.
        let samples = tracked
            .curve
            .iter()
            .step_by(tracked.curve.len() / 100 + 1)
            .chain(tracked.curve.last())
            .chain([&now]);
        let points = samples.map(|&(at, informed)| (seconds(at), informed as f64)).collect();
        let series = vec![Series::measured("nodes", Token::Blue, points)];
        let x = Axis::from_zero("seconds");
        let y = Axis { max: self.count() as f64, ..Axis::from_zero("") };
        let title = format!("Nodes that have heard {}", news_in_words(self));
        vec![Chart::lines("spread", &title, "in this run", x, y, series)]
    }
}

/// The charts that need many runs.
pub struct Sweeps;

impl Studies<World> for Sweeps {
    fn studies(&self, _run: &Run<World>) -> Vec<Box<dyn Study>> {
        vec![rounds_by_size(Settings::new()), false_alarms_by_loss(Settings::new())]
    }
}

fn seconds(time: Micros) -> f64 {
    time as f64 / SECOND as f64
}

/// How many messages a node has sent per second, on average.
pub fn load(world: &World) -> Option<f64> {
    if world.now < SECOND {
        return None;
    }
    Some(f64::from(world.network.sent) / world.count() as f64 / seconds(world.now))
}

/// Applies `action` to a new cluster and simulates until `is_over` returns true, for at most 30 s.
fn trial(settings: &Settings, seed: u64, action: Action, is_over: fn(&World) -> bool) -> World {
    let mut world = World::build(settings, seed);
    let is_done = world.apply(&action, crate::actions::perform).is_ok();
    while is_done && !is_over(&world) && world.now < 30 * SECOND {
        world.advance(world.now + SECOND);
    }
    world
}

/// A study of many runs: how the time to spread a rumour grows with the cluster.
fn rounds_by_size(settings: Settings) -> Box<dyn Study> {
    const SIZES: &[f64] = &[5.0, 10.0, 30.0, 100.0, 300.0, 1_000.0];
    let theory = Series::theory("log₂ n", SIZES.iter().map(|n| (*n, libm::log2(*n))).collect());
    let series = vec![Series::measured("measured", Token::Blue, Vec::new()), theory];
    let x = Axis { log: true, min: 5.0, ..Axis::from_zero("nodes") };
    let y = Axis::from_zero("");
    let chart = Chart::lines(
        "rounds",
        "Rounds until all nodes know a rumour",
        "with SWIM; mean of 3 runs",
        x,
        y,
        series,
    );
    let key = digest(&("rounds", &settings));
    let run = move |_, nodes, seed| {
        let settings = Settings { nodes: nodes as usize, ..settings.clone() };
        let world = trial(&settings, seed, Action::Rumour(1), |world| {
            world.record.tracked.known_by_all.is_some()
        });
        seconds(world.record.tracked.known_by_all.unwrap_or(world.now))
    };
    Sweep::boxed(key, chart, SIZES, 3, Box::new(run))
}

/// A study of many runs: how suspicion and indirect probes protect a node that loses messages.
fn false_alarms_by_loss(settings: Settings) -> Box<dyn Study> {
    /// Each series' name, suspicion time and number of indirect probes.
    const VARIANTS: [(&str, Seconds, usize); 4] = [
        ("neither", Seconds(0), 0),
        ("suspicion", Seconds(3), 0),
        ("indirect", Seconds(0), 3),
        ("both", Seconds(3), 3),
    ];
    let series = VARIANTS
        .iter()
        .zip(Token::HUES)
        .map(|((name, ..), ink)| Series::measured(name, ink, Vec::new()))
        .collect();
    let x = Axis::from_zero("% of its messages lost");
    let y = Axis { max: 100.0, ..Axis::from_zero("") };
    let note = "in % of 20 runs of 30 s, with SWIM on ten nodes";
    let chart =
        Chart::lines("false-alarms", "How often a lossy node is declared dead", note, x, y, series);
    let key = digest(&("false positives", &settings));
    let run = move |variant: usize, loss, seed| {
        let (_, suspicion_time, indirect_probes) = VARIANTS[variant];
        let settings = Settings { nodes: 10, suspicion_time, indirect_probes, ..settings.clone() };
        let is_declared = |world: &World| world.record.tracked.declared.is_some();
        let world = trial(&settings, seed, Action::Lossy(1, loss as u32), is_declared);
        if is_declared(&world) { 100.0 } else { 0.0 }
    };
    Sweep::boxed(key, chart, &[2.0, 10.0, 20.0, 35.0, 50.0], 20, Box::new(run))
}
