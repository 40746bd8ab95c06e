//! The readouts and checks.

use crate::budget::{Budget, Standing};
use crate::calls;
use crate::costs::{
    calculated, median, p99, part_times, shown_times, slow_percent, slow_share, slowest, steps,
    unread_lines,
};
use crate::model::show::{MS, humanised, part, time, two};
use crate::model::table::{NUMBERS, Number};
use crate::story;
use crate::subjects;
use crate::world::World;
use explainer::summary::ranked;
use explainer::{Check, KeyResult, Ranked, Readout, Readouts, Verdict, grouped};

/// Latency ratios used in lesson questions: (readout key, slower number's key, faster number's
/// key).
const RATIOS: [(&str, &str, &str); 3] = [
    ("memory-per-l1", "memory", "l1"),
    ("ssd-per-memory", "ssd", "memory"),
    ("seek-per-ssd", "seek", "ssd"),
];

explainer::checks! {
    pub enum Invariant {
        Read = ("read", "Every line of the path is understood", "A line of the path is not understood"),
        Light = ("light", "No step is faster than light in a fibre", "A step is faster than light in a fibre"),
        Budget = (
            "budget",
            "99 of 100 requests finish within the budget",
            "More than 1 of 100 requests miss the budget",
        ),
    }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("median", "median latency"),
        Ranked::lower_is_better("p99", "p99 latency"),
        Ranked::higher_is_better("within", "within the budget"),
        Ranked::neutral("trips", "operations"),
        Ranked::neutral("at-once", "calls at once"),
        Ranked::neutral("share", "longest step’s share"),
    ];

    /// The times are rounded as in the picture, so that a difference which it does not show is no
    /// gain.
    fn key_results(&self) -> Vec<KeyResult> {
        let setup = &self.setup;
        // Key results are read only once, so an early estimate would stay beside the picture's
        // final number.
        setup.samples.finish();
        let varies = setup.path.varies();
        let [median_ns, p99_ns] = shown_times(setup);
        let exact_ns = setup.outcome().median;
        let (ns, said) = if self.has_rows() && !varies {
            (exact_ns, calculated(exact_ns))
        } else {
            (median_ns, median(self))
        };
        let mut all = vec![self.time_readout("median", ns, said, String::new())];
        if varies {
            all.push(self.time_readout("p99", p99_ns, p99(self), String::new()));
        }
        all.extend(self.most_calls_at_once().map(|calls| Readout::count("at-once", calls, "")));
        all.extend(self.budget_readouts());
        let has_only_trips = setup.legs.iter().all(|leg| leg.depth == 0 && leg.site().is_some());
        let is_meaningful =
            |it: &Readout| (it.key == "trips" && has_only_trips) || (it.key == "share" && !varies);
        all.extend(self.step_readouts().into_iter().filter(is_meaningful));
        // A request does not become faster because one of its lines is not understood.
        if unread_lines(self).is_some() || setup.legs.is_empty() {
            let neutral: Vec<_> =
                Self::RANKING.iter().map(|it| Ranked::neutral(it.key, it.name)).collect();
            return ranked(&neutral, &all);
        }
        ranked(Self::RANKING, &all)
    }

    fn readouts(&self) -> Vec<Readout> {
        let user_ns = self.setup.settings.user.round_trip_ns();
        let mut all = self.request_readouts();
        all.extend(self.budget_readouts());
        all.extend(self.step_readouts());
        all.push(self.time_readout("to-california", user_ns, time(user_ns), String::new()));
        all.extend(self.current_number_readouts());
        let table: Vec<_> = (0..NUMBERS.len()).filter_map(|place| self.number(place)).collect();
        all.extend(
            RATIOS
                .into_iter()
                .filter_map(|(key, longer, shorter)| ratio_readout(&table, key, longer, shorter)),
        );
        // Add a readout for every latency number, so that lessons can quote it by key.
        all.extend(table.iter().map(|it| number_readout(it.key, it, String::new())));
        all
    }

    fn checks(&self) -> Vec<Check> {
        let path = &self.setup.path;
        let verdict =
            |broken: Option<String>| broken.map_or(Verdict::Holds, |why| Verdict::Broken(0, why));
        let link = |line: usize| {
            let label = path.lines.get(line).map_or("", |line| line.label.as_str());
            format!(
                "[{}]({})",
                label.replace(['[', ']', '(', ')'], ""),
                subjects::step(line).word()
            )
        };
        let budget = Budget::of(&self.setup);
        let missed = budget.as_ref().and_then(|budget| {
            let why = match budget.standing {
                Standing::Kept => return None,
                Standing::TooClose => {
                    format!(
                        "too close to call: p99 is {}, the budget {}, and {}",
                        p99(self),
                        budget.time(),
                        budget.uncertainty()
                    )
                }
                Standing::Missed => {
                    format!("p99 is {}, {} over the budget", p99(self), budget.margin())
                }
            };
            let most = slowest(self)
                .map(|line| format!("; slow requests spend most of their time in {}", link(line)));
            let without = unread_lines(self).map(|without| format!(" ({without})"));
            Some([why, most.unwrap_or_default(), without.unwrap_or_default()].concat())
        });
        let fast = path.lines.iter().position(|line| line.too_fast);
        let faults = path.faults().count();
        let fault = path.faults().next().map(|(line, fault)| {
            let rest = if faults > 1 {
                "; the results leave out this line and the other faulty ones"
            } else {
                "; the results leave out this line"
            };
            format!("line {}: {}{rest}", (line + 1), fault.why)
        });
        let mut all = vec![Invariant::Read.judged(verdict(fault))];
        // After a parse error the request is incomplete, so show the remaining checks only if they
        // fail.
        if faults == 0 || fast.is_some() {
            let why = fast.map(|line| format!("{} is faster than light", link(line)));
            all.push(Invariant::Light.judged(verdict(why)));
        }
        if let Some(budget) = budget.filter(|_| faults == 0 || missed.is_some()) {
            let mut check = Invariant::Budget.judged(verdict(missed));
            if matches!(budget.standing, Standing::TooClose) {
                check.claim = "It is certain that 99 of 100 requests finish within the budget";
                check.breach =
                    "It is too close to say whether 99 of 100 requests finish within the budget";
            }
            all.push(check);
        }
        all
    }
}

impl World {
    /// The calls of the widest fan-out, with those to its replicas.
    fn most_calls_at_once(&self) -> Option<usize> {
        let fan_outs = self.setup.legs.iter().filter(|leg| leg.is_parallel());
        fan_outs.map(|leg| leg.count.saturating_mul(leg.replicas.unwrap_or(1)) as usize).max()
    }

    /// A time in milliseconds, or a dash while the request has no step.
    fn time_readout(&self, key: &'static str, ns: f64, said: String, label: String) -> Readout {
        if steps(self).next().is_none() {
            return Readout { key, value: None, text: "–".into(), unit: "", label };
        }
        let (text, unit) = split_unit(said);
        Readout { key, value: Some(ns / MS), text, unit, label }
    }

    /// How long the whole request takes.
    fn request_readouts(&self) -> Vec<Readout> {
        let outcome = self.setup.outcome();
        let mut median_label = match outcome.requests {
            1 => "how long the request takes".to_string(),
            // If a formula gives the median, it is exact, so the label does not mention samples.
            _ if outcome.median_error == 0.0 => "the request’s median".to_string(),
            n => format!("the request’s median, from {} samples", grouped(n as i64)),
        };
        let mut p99_label = if outcome.p99 <= outcome.median {
            "99th percentile: at most one request in a hundred takes longer"
        } else if outcome.p99_error > 0.0 {
            "99th percentile: about one request in a hundred takes longer"
        } else {
            "99th percentile: one request in a hundred takes longer"
        }
        .to_string();
        if outcome.requests == 1 {
            p99_label = "99th percentile: every request takes the same time".into();
        } else if self.setup.path.waits() > 1.0 {
            p99_label += ", if steps are slow independently";
        }
        if steps(self).next().is_none() {
            median_label = "no step yet".into();
            p99_label = median_label.clone();
        } else if let Some(without) = unread_lines(self) {
            median_label = format!("{median_label}, {without}");
        }
        vec![
            self.time_readout("median", outcome.median, median(self), median_label),
            self.time_readout("p99", outcome.p99, p99(self), p99_label),
            self.time_readout("mean", outcome.mean, time(outcome.mean), String::new()),
            self.time_readout("rounded-p99", shown_times(&self.setup)[1], p99(self), String::new()),
        ]
    }

    fn budget_readouts(&self) -> Vec<Readout> {
        let Some(budget) = Budget::of(&self.setup) else { return Vec::new() };
        let label = match budget.standing {
            Standing::TooClose => {
                format!(
                    "between p99 and the budget: too close to call, as {}",
                    budget.uncertainty()
                )
            }
            Standing::Kept => "p99 is below the budget by this time".into(),
            Standing::Missed => "p99 is over the budget by this time".into(),
        };
        let within = self.setup.outcome().within.unwrap_or(0.0);
        vec![
            self.time_readout("over", budget.excess, budget.margin(), label),
            Readout {
                key: "within",
                value: Some(within * 100.0),
                text: part(within),
                unit: "%",
                label: String::new(),
            },
        ]
    }

    /// Where the request spends its time, and how many trips it makes.
    fn step_readouts(&self) -> Vec<Readout> {
        let outcome = self.setup.outcome();
        let mut all = Vec::new();
        if let Some((line, row)) =
            slowest(self).and_then(|line| Some((line, outcome.rows.get(line)?)))
        {
            let name = self.setup.path.lines.get(line).map_or("", |line| line.label.as_str());
            let label = format!("of the time of slow requests is spent in: {name}");
            all.push(Readout {
                key: "share",
                value: Some(slow_share(&outcome, row.slow.counts) * 100.0),
                text: slow_percent(&outcome, row.slow.counts),
                unit: "%",
                label,
            });
        }
        let parts = calls::parts(&self.setup);
        for (key, is_parallel) in [("series-p99", false), ("parallel-p99", true)] {
            let leg = parts.iter().find(|leg| leg.is_parallel() == is_parallel);
            if parts.len() > 1
                && let Some(leg) = leg
                && let Some(row) = outcome.rows.get(leg.line)
            {
                let [_, said] = part_times(&self.setup, row);
                all.push(self.time_readout(
                    key,
                    row.p99,
                    said,
                    format!("p99 of this part alone: {}", leg.arranged_label()),
                ));
            }
        }
        let outermost = || self.setup.legs.iter().filter(|leg| leg.depth == 0);
        all.push(Readout::count("trips", outermost().map(|leg| leg.count as usize).sum(), ""));
        let widest =
            outermost().filter(|leg| leg.is_parallel()).map(|leg| leg.count as usize).max();
        all.push(Readout::count("at-once", widest.unwrap_or(1), ""));
        all.extend(self.most_calls_at_once().map(|calls| Readout::count("calls-sent", calls, "")));
        all
    }

    fn current_number_readouts(&self) -> Vec<Readout> {
        let Some(it) = &self.number(self.current_number()) else { return Vec::new() };
        let long = humanised(it.ns);
        let label = format!(
            "{}{}{}; {long} if a nanosecond were a second",
            story::aside(self),
            it.name,
            story::conditions(it)
        );
        // A readout without a label is not shown. These two are shown only while the picture has
        // their numbers.
        let is_drawn = self.shows_numbers() && story::moved_trip(self).is_none();
        let if_drawn = |label: String| if is_drawn { label } else { String::new() };
        let mut all = vec![number_readout("looked", it, if_drawn(label))];
        all.push(Readout {
            key: "human",
            value: Some(it.ns),
            text: long,
            unit: "",
            label: String::new(),
        });
        if let Some(before) = self.compared_with().and_then(|place| self.number(place)) {
            let times = it.ns / before.ns;
            let label = if_drawn(format!("as long as {}", before.name));
            all.push(Readout {
                key: "times",
                value: Some(times),
                text: two(times),
                unit: "×",
                label,
            });
        }
        all
    }
}

fn ratio_readout(
    table: &[Number],
    key: &'static str,
    longer: &str,
    shorter: &str,
) -> Option<Readout> {
    let ns_of = |wanted: &str| table.iter().find(|it| it.key == wanted).map(|it| it.ns);
    let times = ns_of(longer)? / ns_of(shorter)?;
    Some(Readout { key, value: Some(times), text: two(times), unit: "×", label: String::new() })
}

/// Splits “150 ms” into “150” and “ms”.
fn split_unit(text: String) -> (String, &'static str) {
    let unit = [" ns", " µs", " ms", " s"]
        .into_iter()
        .find(|unit| text.ends_with(unit))
        .unwrap_or_default();
    (text.strip_suffix(unit).unwrap_or(&text).to_string(), unit.trim_start())
}

fn number_readout(key: &'static str, it: &Number, label: String) -> Readout {
    let (text, unit) = split_unit(time(it.ns));
    Readout { key, value: Some(it.ns), text, unit, label }
}
