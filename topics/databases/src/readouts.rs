//! The numbers beside the picture (each layout's costs, and the chosen store), and the check that
//! all layouts answer alike. A readout with an empty label is not listed, but lessons can use it.

use crate::choice::Question;
use crate::model::Layout;
use crate::stores::Stores;
use crate::{Settings, World, subjects};
use explainer::settings::Choice;
use explainer::words::number;
use explainer::{Check, KeyResult, Ranked, Readout, Readouts};

explainer::checks! {
    pub enum Invariant {
        Same = ("same", "All layouts give the same answer", "The layouts gave different answers"),
    }
}

/// The keys of each layout's readouts: cells, jumps, written cells and cost.
macro_rules! readout_keys {
    ($($word:literal),*) => {
        [$([
            $word,
            concat!($word, "-jumps"),
            concat!($word, "-written"),
            concat!($word, "-cost"),
        ]),*]
    };
}

impl Readouts<Settings> for World {
    const RANKING: &'static [Ranked] = &[
        Ranked::neutral("choice", "chosen store"),
        Ranked::neutral("tables-cost", "last cost: tables"),
        Ranked::neutral("documents-cost", "last cost: documents"),
        Ranked::neutral("best", "cheapest, last time"),
        Ranked::neutral("keys-cost", "last cost: key-value"),
        Ranked::neutral("wide-cost", "last cost: wide-column"),
        Ranked::neutral("columns-cost", "last cost: columns"),
        Ranked::neutral("graph-cost", "last cost: graph"),
        Ranked::neutral("search-cost", "last cost: search"),
        Ranked::lower_is_better("wrong", "wrong answers"),
    ];

    fn readouts(&self) -> Vec<Readout> {
        let moment = &self.moment();
        let stores = moment.after;
        let progress = moment.progress;
        const KEYS: [[&str; 4]; 7] =
            readout_keys!("tables", "documents", "keys", "wide", "columns", "graph", "search");

        let shown = stores.settings.shown();
        let cheapest = stores.cheapest();
        let best = cheapest
            .first()
            .map(|best| (f64::from(subjects::layout(*best).id), best.label().into()));
        let label =
            if cheapest.len() > 1 { "is one of the cheapest" } else { "has the lowest cost" };
        let mut readouts =
            vec![Readout::word("best", best, if shown.len() > 1 { label } else { "" })];

        for (layout, [cells, jumps, written, total]) in Layout::EVERY.into_iter().zip(KEYS) {
            let cost = stores.cost(layout, progress);
            // Seven layouts list only their costs.
            let has_details = shown.len() <= 2;
            for (key, value, what, is_listed) in [
                (total, cost.total(stores.settings.jump), "cells of work", true),
                (cells, cost.cells, "cells touched", has_details),
                (jumps, cost.jumps, "seeks", has_details),
                (written, cost.written, "cells written", has_details),
            ] {
                let is_listed = is_listed && shown.contains(&layout);
                let label =
                    if is_listed { format!("{what} in {}", layout.label()) } else { String::new() };
                readouts.push(Readout::count(key, value as usize, &label));
            }
        }

        let wrong = if stores.is_done { stores.wrong.len() } else { 0 };
        readouts.push(Readout::count("wrong", wrong, "layouts gave a wrong answer"));
        readouts.extend(of_choice(stores));
        readouts
    }

    fn key_results(&self) -> Vec<KeyResult> {
        let mut listed = self.readouts();
        listed.retain(|readout| !readout.label.is_empty());
        explainer::summary::ranked(Self::RANKING, &listed)
    }

    fn checks(&self) -> Vec<Check> {
        self.violations.checks(Invariant::CLAIMS)
    }
}

/// The chosen store with its cost and saving, and the answers to the three questions.
fn of_choice(stores: &Stores) -> Vec<Readout> {
    let comparison = stores.finished_comparison();
    let saving = comparison
        .as_ref()
        .map(|comparison| f64::from(comparison.saving_percent(comparison.winner())));
    let chosen =
        comparison.map(|comparison| (comparison.winner(), comparison.cost(comparison.winner())));
    let label = |words| if stores.round.is_some() || chosen.is_some() { words } else { "" };
    let name =
        chosen.map(|(layout, _)| (f64::from(subjects::layout(layout).id), layout.label().into()));
    let cost = chosen.map(|(_, cost)| (f64::from(cost), number(cost as usize)));
    let mut readouts = vec![
        Readout::word("choice", name, label("is the choice")),
        Readout::word("choice-cost", cost, label("cells of work in the chosen store")),
        Readout::number("choice-saving", saving, 0, "%", label("saved against the tables")),
    ];
    readouts.extend(Question::all().map(|question| {
        let answer = stores.needs.answer(question);
        Readout::word(question.word(), Some((answer.index as f64, answer.label.into())), "")
    }));
    readouts
}
