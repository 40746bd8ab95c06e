//! Describes the state of a part in short remarks, such as “85% hits” or “1 down”, for its card,
//! its tooltip and its line in the text editor.

use super::run::Run;
use crate::model::{Health, Key, Kind, Part, PartFigures, Unit, WHOLE, whole_percent};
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
            return self.remarks_on_clients(part, figures);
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

        // First what is special to the part's kind.
        let percent = |share: u64| Unit::Count.show(whole_percent(share)) + "%";
        let waiting = || Unit::Count.show(figures.waiting) + " waiting";
        let mut remarks = Vec::new();
        if let Some(ratio) = figures.hit_ratio() {
            remarks.push(percent(ratio) + " hits");
        }
        if part.kind == Kind::Limiter {
            remarks.push(percent(figures.refused * WHOLE / figures.calls.max(1)) + " refused");
        }
        if part.kind == Kind::Queue {
            remarks.push(waiting());
        }

        let shows_load = remarks.is_empty() || figures.load >= WHOLE / 2;
        if shows_load {
            remarks.push(percent(figures.load) + " load");
        }
        let threads = part.get(Key::Threads) * (machines.len() - down) as u64;
        if 2 * figures.threads > threads {
            let in_use = (figures.threads * WHOLE / threads.max(1)).min(WHOLE);
            remarks.push(percent(in_use) + " of threads");
        }
        if down > 0 {
            remarks.push(format!("{down} down"));
        }
        if wanted == Remarks::BesideMachines {
            return remarks;
        }

        if figures.waiting >= LONG_QUEUE && part.kind != Kind::Queue {
            remarks.push(waiting());
        }
        let is_uneven = part.kind != Kind::Workers && figures.busiest >= figures.load + WHOLE / 20;
        if shows_load && is_uneven {
            remarks.push(format!("up to {}", percent(figures.busiest)));
        }
        remarks
    }

    fn remarks_on_clients(&self, clients: &Part, figures: &PartFigures) -> Vec<String> {
        // The measured rate varies by chance, so it is shown only if it is far from the set one.
        let set_rate = clients.get(Key::Rate) * u64::from(self.load_percent) / 100;
        let is_as_set = figures.calls == 0 || figures.calls.abs_diff(set_rate) <= set_rate / 4 + 20;
        let rate = if is_as_set { set_rate } else { figures.calls };

        let mut remarks = vec![Unit::Count.show(rate) + "/s"];
        if figures.refused > 0 && self.design().clients().count() > 1 {
            remarks.push(format!("{} fail/s", Unit::Count.show(figures.refused)));
        }
        if figures.retries > 0 {
            remarks.push(format!("{} retries/s", Unit::Count.show(figures.retries)));
        }
        remarks
    }
}
