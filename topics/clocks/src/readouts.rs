//! The numbers beside the picture (*readouts*), and the invariants that a diagram can violate.

use crate::model::{Event, Kind, Ms, Relation, Scheme, machine_name};
use crate::words;
use crate::world::World;
use explainer::report::Violations;
use explainer::{Check, KeyResult, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Order = (
            "order",
            "Timestamps agree with “happened before”",
            "Timestamps contradict “happened before”",
        ),
        Kept = (
            "kept",
            "No write loses to one that was done before it began",
            "A write lost to one that was done before it began",
        ),
        Causal = (
            "causal",
            "Messages are delivered in causal order",
            "A message was delivered before its cause",
        ),
    }
}

impl Readouts for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::lower_is_better("inversions", "misordered timestamps"),
        Ranked::lower_is_better("lost", "lost writes"),
        Ranked::lower_is_better("wait", "last commit wait"),
        Ranked::lower_is_better("held", "longest hold-back"),
        Ranked::lower_is_better("apart", "final clock skew"),
        Ranked::lower_is_better("bound", "NTP error bound"),
        Ranked::neutral("concurrent", "concurrent at the end"),
        Ranked::neutral("stamp", "last timestamp"),
    ];

    /// A readout that does not apply has no label, so the page does not list it.
    fn readouts(&self) -> Vec<Readout> {
        let mut all = order_readouts(self);
        all.append(&mut write_readouts(self));
        all.append(&mut clock_readouts(self));
        all
    }

    fn key_results(&self) -> Vec<KeyResult> {
        let mut listed = self.readouts();
        listed.retain(|readout| !readout.label.is_empty());
        explainer::summary::ranked(Self::RANKING, &listed)
    }

    /// The checks are about the diagram as it is now, so an edit can mend one.
    fn checks(&self) -> Vec<Check> {
        let run = &*self.run;
        let now = self.now();
        let mut violations = Violations::default();
        if let Some(&inversion) = run.inversions(now).first() {
            violations.add_with(Invariant::Order, self.moment(inversion.effect.at), || {
                words::inversion(run, inversion)
            });
        }

        if let Some(&lost) = run.lost_writes(now).first() {
            violations
                .add_with(Invariant::Kept, self.moment(lost.at), || words::lost_write(run, lost));
        }
        if let Some(&overtaking) = run.overtakings(now).first() {
            violations.add_with(Invariant::Causal, self.moment(overtaking.early.at), || {
                words::overtaking(run, overtaking)
            });
        }

        let applicable = [
            (run.rules.scheme != Scheme::CommitWait).then_some(Invariant::Order),
            self.plan.has(Kind::is_write).then_some(Invariant::Kept),
            self.plan.has(|kind| matches!(kind, Kind::Receive(_))).then_some(Invariant::Causal),
        ];
        violations.check_each(&applicable.into_iter().flatten().collect::<Vec<_>>())
    }
}

fn label_if(applies: bool, label: &str) -> &str {
    if applies { label } else { "" }
}

fn millis(key: &'static str, micros: Option<i64>, label: &str) -> Readout {
    let decimals = u32::from(micros.is_some_and(|micros| micros % 1_000 != 0));
    let readout =
        Readout::number(key, micros.map(|micros| micros as f64 / 1_000.0), decimals, "ms", label);
    Readout { text: readout.text.replace('-', "−"), ..readout }
}

/// A timestamp as one number, which a lesson compares with its answers. Its parts become decimal
/// digits: the vector [2,0,1] is 201.
fn stamp_number(world: &World, event: &Event) -> Ms {
    match world.run.rules.scheme {
        Scheme::Wall => event.wall,
        Scheme::Lamport => event.lamport.counter.into(),
        Scheme::Vector => (0..world.plan.machines())
            .fold(0, |digits, machine| 10 * digits + Ms::from(event.vector.get(machine))),
        Scheme::Hybrid => 10 * event.hybrid.time + Ms::from(event.hybrid.counter),
        Scheme::CommitWait => world.run.commit_timestamp(event),
    }
}

fn order_readouts(world: &World) -> Vec<Readout> {
    let run = &*world.run;
    let now = world.now();
    let is_stamped =
        |event: &&Event| run.rules.scheme != Scheme::CommitWait || event.value.is_some();
    let latest = run.events_until(now).rfind(is_stamped);
    let stamp = latest.map(|event| (stamp_number(world, event) as f64, words::stamp(run, event)));
    let spotlight = world.spotlight.and_then(|id| run.event(id)).map(Event::name);
    let related = |key, relation, words: &str| match (world.spotlight_event(), &spotlight) {
        (Some(event), Some(name)) => {
            Readout::count(key, run.count_related(event, relation, now), &[words, name].concat())
        }
        (None, Some(name)) => Readout::word(key, None, &[words, name].concat()),
        _ => Readout::word(key, None, ""),
    };

    let held = run.events_until(now).map(|event| (event.at - event.arrived) * 1_000).max();
    let stamps_all = run.rules.scheme != Scheme::CommitWait;
    vec![
        Readout::word("stamp", stamp, "is the latest timestamp"),
        Readout::count(
            "inversions",
            run.inversions(now).len(),
            label_if(stamps_all, "timestamps are out of order"),
        ),
        related("past", Relation::Before, "events happened before "),
        related("future", Relation::After, "events happened after "),
        related("concurrent", Relation::Concurrent, "events are concurrent with "),
        millis(
            "held",
            held,
            label_if(run.rules.delivers_causally, "from arrival to delivery, at most"),
        ),
    ]
}

fn write_readouts(world: &World) -> Vec<Readout> {
    let run = &*world.run;
    let now = world.now();
    let has_writes = world.plan.has(Kind::is_write);
    let kept = run.kept(0, now);

    // Lessons compare numbers. With the sum, "1 and 2" differs from both "1" and "2".
    let sum: u32 = kept.iter().filter_map(|id| run.event(*id)?.value).sum();
    let value = (!kept.is_empty()).then(|| (f64::from(sum), words::values(run, kept, " and ")));
    let waited = run.events.iter().rfind(|event| event.value.is_some() && event.done <= now);
    let waits = has_writes && run.rules.scheme == Scheme::CommitWait;
    vec![
        Readout::word("value", value, label_if(has_writes, "is the value of x on A")),
        Readout::count(
            "lost",
            run.lost_writes(now).len(),
            label_if(has_writes, "writes were lost to an earlier one"),
        ),
        millis(
            "wait",
            waited.map(|write| (write.done - write.at) * 1_000),
            label_if(waits, "of commit wait for a write"),
        ),
    ]
}

fn clock_readouts(world: &World) -> Vec<Readout> {
    let run = &*world.run;
    let now = world.now();
    let is_physical = run.rules.scheme.reads_wall_clock();
    let errors =
        || (0..world.plan.machines()).map(|machine| run.clock_error_micros(machine, now * 1_000));
    let apart = errors().max().zip(errors().min()).map(|(most, least)| most - least);
    let sample = run
        .exchanges
        .iter()
        .rfind(|exchange| exchange.answered <= now)
        .map(|exchange| exchange.sample);
    let has_ntp = is_physical && !run.exchanges.is_empty();

    let last = run.events_until(now).next_back();
    // The last event and its direct cause, between which a duration is measured.
    let step = last.and_then(|event| Some((run.sender(event).or(run.previous(event))?, event)));
    let measured =
        step.map(|(from, to)| format!("from {} to {}, by the wall clock", from.name(), to.name()));
    let measured = measured.unwrap_or("from one event to the next, by the wall clock".into());
    let between = if world.plan.machines() == 2 {
        "of skew between the two clocks"
    } else {
        "between the clocks that differ most"
    };
    let lead = last.map(|event| (event.hybrid.time - event.wall) * 1_000);
    let leader = machine_name(last.map_or(0, |event| event.machine));
    vec![
        millis("apart", apart, label_if(is_physical && world.plan.machines() > 1, between)),
        millis("error", errors().next(), label_if(is_physical, "is the error of A’s clock")),
        millis(
            "offset",
            sample.map(|sample| sample.offset_micros()),
            label_if(has_ntp, "is the offset that NTP measured"),
        ),
        millis(
            "bound",
            sample.map(|sample| sample.error_bound_micros()),
            label_if(has_ntp, "is the most that NTP can be off"),
        ),
        millis(
            "measured",
            step.map(|(from, to)| (to.wall - from.wall) * 1_000),
            label_if(run.rules.scheme == Scheme::Wall, &measured),
        ),
        millis("elapsed", step.map(|(from, to)| (to.at - from.at) * 1_000), ""),
        millis(
            "lead",
            lead,
            label_if(
                run.rules.scheme == Scheme::Hybrid,
                &format!("between {leader}’s latest timestamp and its clock"),
            ),
        ),
    ]
}
