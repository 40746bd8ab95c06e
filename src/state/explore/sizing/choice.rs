//! Which line of the estimate stands for each input of a simulator, and the link that results.

use super::{SIMULATORS, Simulator, inputs};
use crate::state::edits::Edit;
use crate::state::{Changed, PageState};
use explainer::page::{Amount, Meaning};
use link::{ESTIMATE_KEY, Link, QUESTION_KEY};
use std::collections::BTreeMap;

/// With a meaning's name after it, the link parameter with the name of the line that the reader has
/// picked for that meaning. An empty name picks none.
const PICK_PREFIX: &str = "explore.pick.";

pub fn is_pick(key: &str) -> bool {
    key.starts_with(PICK_PREFIX)
}

fn key_of_pick(meaning: Meaning) -> String {
    format!("{PICK_PREFIX}{}", inputs::name(meaning))
}

/// The numbers of the open sheet.
#[derive(Clone, Default, PartialEq)]
pub struct Estimate {
    amounts: Vec<Amount>,
    picks: BTreeMap<Meaning, String>,
    /// The parameters of its own link.
    query: String,
}

impl Estimate {
    pub fn is_open(state: &PageState) -> bool {
        state.topic.meta().slug == super::SOURCE
    }

    pub fn of(state: &PageState) -> Estimate {
        let entry = state.history_entry();
        let fragment = entry.complete.unwrap_or(entry.fragment);
        let picked = |meaning| Some((meaning, state.parameter(&key_of_pick(meaning))?.into()));
        Estimate {
            picks: SIMULATORS.iter().flat_map(Simulator::inputs).filter_map(picked).collect(),
            amounts: state.extras().map(|run| run.amounts()).unwrap_or_default(),
            query: fragment.split_once('?').map_or("", |(_, query)| query).into(),
        }
    }

    /// The lines whose unit suits this meaning.
    pub fn candidates(&self, meaning: Meaning) -> impl Iterator<Item = &Amount> {
        self.amounts.iter().filter(move |amount| inputs::fits(meaning, amount))
    }

    /// The reader's pick, or else the line that has this meaning in an example.
    pub fn line(&self, meaning: Meaning) -> Option<&Amount> {
        let picked = self.picks.get(&meaning);
        if picked.is_some_and(String::is_empty) {
            return None;
        }
        let of_example = || self.candidates(meaning).find(|it| it.meanings.contains(&meaning));
        self.candidates(meaning).find(|it| Some(&it.name) == picked).or_else(of_example)
    }

    /// `None` while the simulator lacks the line that it needs.
    pub fn link(&self, simulator: &Simulator) -> Option<String> {
        let with_line = |meaning: &Meaning| Some((*meaning, self.line(*meaning)?));
        let needed = simulator.needs.iter().find_map(with_line)?;

        let mut parts = vec![(QUESTION_KEY.into(), simulator.question.into())];
        for (meaning, line) in
            [needed].into_iter().chain(simulator.takes.iter().filter_map(with_line))
        {
            let value = sim::decimal::trimmed(line.value, 9);
            parts.push((inputs::key(meaning), format!("{value}:{}", line.name)));
        }
        parts.push((ESTIMATE_KEY.into(), self.query.clone()));
        Some(link::write(&Link { slug: simulator.slug.into(), parts, ..Link::default() }))
    }
}

/// Makes the reader's pick a part of their sheet. Of the inputs between which a simulator lets them
/// choose, one remains.
pub fn pick(state: &mut PageState, simulator: &Simulator, meaning: Meaning, name: &str) {
    state.edit(Edit::Data, None, |state| {
        if simulator.needs.contains(&meaning) {
            simulator.needs.iter().for_each(|other| state.set_parameter(&key_of_pick(*other), ""));
        }
        state.set_parameter(&key_of_pick(meaning), name);
    });
    state.changes.add(&[Changed::Input]);
}
