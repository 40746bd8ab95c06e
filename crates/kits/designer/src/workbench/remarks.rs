//! The state of a part in a few words.

use super::run::Run;
use crate::model::{Health, Key, Kind, PartFigures, Unit, WHOLE};
use explainer::words::count;

/// Fewer waiting requests than this come and go all the time, and are not worth a remark.
const LONG_QUEUE: u64 = 10;

/// Which remarks are wanted.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Remarks {
    All,
    /// None about waiting requests or uneven load, because the picture shows those.
    BesideMachines,
}

impl Run {
    /// A part's state in remarks of a few words, the most important first.
    pub(super) fn remarks(
        &self,
        index: usize,
        figures: &PartFigures,
        wanted: Remarks,
    ) -> Vec<String> {
        let part = &self.design().parts[index];
        if part.kind == Kind::Clients {
            let rate = part.get(Key::Rate) * u64::from(self.load_percent) / 100;
            let is_as_set = figures.calls == 0 || figures.calls.abs_diff(rate) <= rate / 4 + 20;
            let mut remarks =
                vec![Unit::Count.show(if is_as_set { rate } else { figures.calls }) + "/s"];
            remarks.extend(
                (figures.refused > 0 && self.design().clients().count() > 1)
                    .then(|| format!("{} fail/s", Unit::Count.show(figures.refused))),
            );
            remarks.extend(
                (figures.retries > 0)
                    .then(|| format!("{} retries/s", Unit::Count.show(figures.retries))),
            );
            return remarks;
        }
        if !self.can_run() || self.engine.now() == 0 {
            let machines = count(part.machines() as usize, "machine");
            return vec![if part.kind.has_machines() { machines } else { part.kind.word().into() }];
        }
        let machines = self.engine.machines(index);
        let down = machines.iter().filter(|machine| machine.health == Health::Crashed).count();
        if down > 0 && down == machines.len() {
            return vec!["down".into()];
        }
        let percent = |share: u64| Unit::Count.show((share + WHOLE / 200) / (WHOLE / 100)) + "%";
        let mut remarks: Vec<_> =
            figures.hit_ratio().map(|ratio| percent(ratio) + " hits").into_iter().collect();
        if part.kind == Kind::Limiter {
            remarks.push(percent(figures.refused * WHOLE / figures.calls.max(1)) + " refused");
        }
        let waiting = Unit::Count.show(figures.waiting) + " waiting";
        remarks.extend((part.kind == Kind::Queue).then(|| waiting.clone()));
        let tells_load = remarks.is_empty() || figures.load >= WHOLE / 2;
        if tells_load {
            remarks.push(percent(figures.load) + " load");
        }
        let threads = part.get(Key::Threads) * (machines.len() - down) as u64;
        remarks.extend((2 * figures.threads > threads).then(|| {
            percent((figures.threads * WHOLE / threads.max(1)).min(WHOLE)) + " of threads"
        }));
        remarks.extend((down > 0).then(|| format!("{down} down")));
        if wanted == Remarks::BesideMachines {
            return remarks;
        }
        let is_long = figures.waiting >= LONG_QUEUE && part.kind != Kind::Queue;
        remarks.extend(is_long.then_some(waiting));
        let is_uneven = tells_load
            && part.kind != Kind::Workers
            && figures.busiest >= figures.load + WHOLE / 20;
        remarks.extend(is_uneven.then(|| format!("up to {}", percent(figures.busiest))));
        remarks
    }
}
