//! API keys, scopes and quotas. Two programs call an API: a report that should only read, and a
//! checkout that places orders. Either the report is stuck in a loop, or a thief has its key.

use super::{Case, Script};
use crate::model::Status;
use crate::model::gate::{Account, Gate, Scope};
use crate::settings::{Issuing, Settings};
use explainer::settings::Choice;

pub const MOST_CALLS: usize = 8;
const CHECKOUT_CALLS: usize = 3;
/// Indices into `Keys::callers`. A thief takes the report's place.
pub const REPORT: usize = 0;
pub const CHECKOUT: usize = 1;

#[derive(Clone, Hash)]
pub struct Caller {
    pub name: &'static str,
    /// The index of its account in the gate.
    pub key: usize,
    pub calls: Vec<(Scope, Status)>,
}

impl Caller {
    /// How many of its calls succeeded.
    pub fn passed(&self) -> usize {
        self.calls.iter().filter(|(_, status)| status.is_success()).count()
    }
}

#[derive(Clone, Hash)]
pub struct Keys {
    pub gate: Gate,
    pub callers: [Caller; 2],
}

impl Keys {
    pub fn new(settings: &Settings) -> Keys {
        let account = |scopes| Account { scopes, quota: settings.quota, used: 0 };
        let accounts = match settings.issuing {
            Issuing::Shared => vec![account(Scope::all().collect())],
            Issuing::Own => vec![account(Scope::all().collect()); 2],
            Issuing::Narrow => vec![account(vec![Scope::Read]), account(vec![Scope::Order])],
        };

        let report_name = if settings.leak { "thief" } else { "report" };
        let report = Caller { name: report_name, key: 0, calls: Vec::new() };
        let checkout = Caller { name: "checkout", key: accounts.len() - 1, calls: Vec::new() };
        Keys { gate: Gate { accounts }, callers: [report, checkout] }
    }

    /// A thief tries every scope after the checkout's orders. Without a thief, the report loops
    /// first, and may use up a quota that the checkout needs.
    pub fn run(&mut self, settings: &Settings, script: &mut Script) {
        if settings.leak {
            (0..CHECKOUT_CALLS).for_each(|_| self.call(CHECKOUT, Scope::Order, script));
            Scope::all().for_each(|scope| self.call(REPORT, scope, script));
        } else {
            (0..MOST_CALLS).for_each(|_| self.call(REPORT, Scope::Read, script));
            (0..CHECKOUT_CALLS).for_each(|_| self.call(CHECKOUT, Scope::Order, script));
        }
    }

    pub fn call(&mut self, caller: usize, scope: Scope, script: &mut Script) {
        let Caller { name, key, calls } = &mut self.callers[caller];
        let status = self.gate.call(*key, scope);
        calls.push((scope, status));
        let note = format!(
            "The {name} wants to {} with key {}, and gets “{}”.",
            scope.word(),
            *key + 1,
            status.in_words()
        );
        script.push((Case::Keys(self.clone()), note));
    }

    /// The calls with the report's key that did more than read.
    pub fn abuses(&self) -> usize {
        self.callers[REPORT]
            .calls
            .iter()
            .filter(|(scope, status)| *scope != Scope::Read && status.is_success())
            .count()
    }
}
